// Writes a request as commands for a POSIX shell. Names and metadata are hostile text here, too.

import { url } from './api.js';
import { state } from './state.js';

const PLAIN = /^[\w./:-]+$/;

/** @param {string} word */
export const quote = (word) => (PLAIN.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Quotes a word for the node's console, which reads one command a line and Unicode escapes even in quotes. @param {string} word */
function consoleWord(word) {
  if (/^\/?[a-zA-Z-][\w./:-]*$|^[1-9]\w*$/.test(word) && word !== 'null') return word;
  return `'${word.replace(/\p{Cc}/gu, ' ').replace(/['\\]/g, "'\\$&'")}'`;
}

const holdfast = () => `holdfast --path ${quote(state.overview.path)}`;

/** @param {string[]} words */
export const exec = (words) => `${holdfast()} exec ${quote(words.map(consoleWord).join(' '))}`;

/** @param {string} path @param {string[]} options */
export const curl = (path, options) => ['curl', ...(state.token ? ['-u', 'USER'] : []), ...options, url(path)].map(quote).join(' ');

/** The holdfast commands, then the curl commands. @param {Call[]} calls */
export function commandsOf(calls) {
  return [
    calls.map(({ command }) => command && exec(command)),
    calls.map(({ method, path }) => curl(path, method ? ['-X', method] : [])),
  ].map((lines) => lines.filter(Boolean).join('\n'));
}
