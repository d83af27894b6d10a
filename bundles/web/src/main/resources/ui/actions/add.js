// Adds content by CID, by path, or from files.

import { explain, withQuery } from '../core/api.js';
import { bytes, count, sum } from '../core/format.js';
import { curl, exec } from '../core/shell.js';
import { redraw, reload } from '../core/state.js';
import { chosen, upload } from '../core/upload.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge, bar, copyable } from '../widgets/basics.js';
import { act, ask } from '../widgets/dialog.js';
import { optionFields, optionParams, optionWords } from './pin-options.js';

const DEFAULT_COPIES = 'Default (every peer, unless configured)';
const MAX_FILES_IN_COMMAND = 100;

/** @type {Set<Upload>} */
const uploads = new Set();
addEventListener('hashchange', () => uploads.forEach((one) => one.cid && uploads.delete(one)));

export const isUploading = () => [...uploads].some(({ cid, error }) => !cid && !error);

/** Takes a CID, a path, or an ipfs:// address. @param {string} text */
function pathOf(text) {
  const segments = text.replace(/^(ip[fn]s):\/\//, '/$1/').split('/').filter(Boolean);
  // The browser would resolve these, and send the request to another route.
  if (segments.includes('..') || segments.includes('.')) throw new Error(`found "${text}", expected a path without . or ..`);
  return ['', ...(/^ip(fs|ns|ld)$/.test(segments[0]) ? [] : ['ipfs']), ...segments];
}

/** @param {Params} values @returns {(event: Event) => void} */
const takeFiles = (values) => (event) => {
  const input = /** @type {HTMLInputElement} */ (event.target);
  input.closest('dialog')?.close();
  addFiles(chosen(input.files ?? []), values);
};

/** @param {string} [cid] */
export function add(cid = '') {
  act({
    title: 'Add content',
    verb: 'Pin',
    values: { paths: cid },
    content: (values) => html`<div class="row">
        <label>Upload files<input type="file" multiple @change=${takeFiles(values)}></label>
        <label>Upload a folder<input type="file" webkitdirectory @change=${takeFiles(values)}></label>
      </div>
      <label>Or pin CIDs or IPFS paths, one on each line
        <textarea name="paths" rows="2" required autofocus spellcheck="false" .defaultValue=${cid}></textarea></label>
      ${optionFields({ name: '' }, DEFAULT_COPIES)}`,
    calls: (values) => (values.paths ?? '').split('\n').map((line) => line.trim()).filter(Boolean).map((line) => ({
      label: line,
      method: 'POST',
      path: withQuery(`/pins${pathOf(line).map(encodeURIComponent).join('/')}`, optionParams(values)),
      command: ['pin', pathOf(line).join('/'), ...optionWords(values)],
    })),
    done: (pin) => html`<a href="#/pins/${pin.cid}">In the pinset</a>`,
  });
}

/** @param {UploadEntry} entry */
const curlPart = ({ path, file }) =>
  ['-F', `file=${file ? `@"./${path.replace(/["\\]/g, '\\$&')}"` : ';type=application/x-directory'};filename=${encodeURIComponent(path)}`];

/** Several files or folders become one folder, so that one pin holds them all. @param {UploadEntry[]} entries @param {Params} [typed] */
export function addFiles(entries, typed) {
  if (!entries.length) return;
  const roots = [...new Set(entries.map(({ path }) => path.split('/')[0]))];
  const files = entries.flatMap(({ file }) => file ?? []);
  const total = sum(files.map((file) => file.size));
  const hidden = entries.filter(({ path, file }) => file && /\/\./.test(path)).length;
  const wrap = roots.length > 1;
  const name = wrap ? `${roots[0]} and ${roots.length - 1} more` : roots[0];
  const initial = { ...typed, name: typed?.name || name };
  const content = () => html`<p>${count(files.length, 'file')}, ${bytes(total)}, will be stored under one pin.
    ${hidden ? `This includes ${count(hidden, 'hidden file')}.` : ''}</p>${optionFields(initial, DEFAULT_COPIES)}`;
  ask({ title: 'Upload', verb: 'Upload', values: initial, content }, (values) => {
    // A browser reads no answer while it sends, so a line for each file would block a large folder.
    const path = withQuery('/add', { ...optionParams(values), 'wrap-with-directory': wrap ? 'true' : '', 'root-only': 'true' });
    return {
      commands: [
        exec(['add', ...roots.map((root) => `/path/to/${root}`), '--hidden', ...(wrap ? ['-w'] : []), ...optionWords(values)]),
        entries.length > MAX_FILES_IN_COMMAND ? '' : curl(path, entries.flatMap(curlPart)),
      ],
      run: (dialog) => {
        dialog.close();
        start(path, entries, { name: values.name || name, total, sent: 0, seconds: 0 });
      },
    };
  });
}

/** @param {string} path @param {UploadEntry[]} entries @param {Upload} progress */
async function start(path, entries, progress) {
  uploads.add(progress);
  redraw();
  try {
    progress.cid = await upload(path, entries, progress);
  } catch (error) {
    progress.error = explain(error);
  }
  reload();
}

/** @param {Upload} one */
function uploadRow(one) {
  const { name, total, sent, seconds, cid, error } = one;
  const running = !cid && !error;
  return html`<li>
    <div class="grow">
      <div role="status">${cid ? html`${badge('Added', '')} <a href="#/pins/${cid}"><bdi>${name}</bdi></a> ${copyable(cid)}`
        : html`<bdi>${name}</bdi> ${error ? badge(error, 'act') : ''}`}</div>
      ${running ? bar('Uploaded', sent, total) : ''}
      <small>${bytes(sent)} of ${bytes(total)}${seconds ? ` at ${bytes(sent / seconds)}/s` : ''}</small>
    </div>
    <button @click=${() => (running ? one.cancel?.() : uploads.delete(one) && redraw())}>${running ? 'Cancel' : 'Dismiss'}</button>
  </li>`;
}

export const uploadList = () =>
  uploads.size ? html`<section aria-label="Uploads"><ul class="lines">${[...uploads].map(uploadRow)}</ul></section>` : '';

export const invitation = () => html`<section class="empty">
  <p>Drop files or a folder anywhere on this page, or pin a CID.</p>
  <button class="primary" @click=${() => add()}>Add the first pin</button>
</section>`;
