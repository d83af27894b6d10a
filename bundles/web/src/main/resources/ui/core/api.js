// Requests to the node that served this page.

import { state } from './state.js';

const TIMEOUT_MS = 30_000;

export class ApiError extends Error {
  /** @param {number} status 0 if the node did not answer @param {string} message */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** @param {unknown} error @param {number} status */
export const hasStatus = (error, status) => error instanceof ApiError && error.status === status;

/** @param {string} path */
export const url = (path) => new URL(`..${path}`, location.href).href;

/** Appends the parameters that have a value. @param {string} path @param {Params} params */
export function withQuery(path, params) {
  const query = new URLSearchParams(Object.entries(params).flatMap(([name, value]) => (value ? [[name, value]] : []))).toString();
  return query ? `${path}?${query}` : path;
}

/** @returns {Record<string, string>} */
export const authorization = () => (state.token ? { Authorization: `Bearer ${state.token}` } : {});

/** @param {number} status @param {string} body */
export function errorOf(status, body) {
  try {
    return new ApiError(status, JSON.parse(body).message);
  } catch {
    // A reverse proxy answers like this for a node that is down.
    return new ApiError(status === 502 || status === 504 ? 0 : status, `the answer was HTTP ${status}`);
  }
}

/** @returns {never} */
function unanswered() {
  throw new ApiError(0, 'the node did not answer');
}

/** @param {string} path @param {RequestInit} options */
export async function open(path, options) {
  const response = await fetch(url(path), { headers: authorization(), credentials: 'omit', cache: 'no-store', ...options }).catch(unanswered);
  if (!response.ok) throw errorOf(response.status, await response.text());
  return response;
}

/** @param {string} path @param {AbortSignal} [signal] @returns {Promise<any>} */
export async function get(path, signal) {
  const timeout = AbortSignal.timeout(TIMEOUT_MS);
  return (await open(path, { signal: signal ? AbortSignal.any([signal, timeout]) : timeout })).json().catch(unanswered);
}

/** The first lines of a listing. It hangs up on the rest. @param {string} path @param {number} max @param {AbortSignal} signal @returns {Promise<any[]>} */
export async function firstLines(path, max, signal) {
  const response = await open(path, { signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]) });
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  while (reader && text.split('\n').length <= max) {
    const { done, value } = await reader.read().catch(unanswered);
    if (done) break;
    text += value;
  }
  await reader?.cancel();
  return text.split('\n').slice(0, -1).slice(0, max).map((line) => JSON.parse(line));
}

/** Makes a change. @param {Call} call @returns {Promise<any>} */
export async function send({ method, path }) {
  const text = await (await open(path, { method })).text().catch(unanswered);
  const answer = text ? JSON.parse(text) : {};
  if (answer.ok === false) throw new ApiError(answer.code, answer.message);
  return answer;
}

/** @param {string} user @param {string} password */
export async function logIn(user, password) {
  const basic = btoa(String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`)));
  const response = await open('/token?ttl=1h', { method: 'POST', headers: { Authorization: `Basic ${basic}` } });
  state.token = (await response.json()).token;
}

/** @type {Record<number, string | undefined>} */
const ADVICE = {
  0: 'A change may still have been made. It is safe to try again.',
  400: 'Correct that and try again.',
  401: 'Log in and try again.',
  403: 'Check the access settings in service.json.',
  404: 'Check that it still exists.',
  431: 'Shorten the name or the metadata.',
  503: 'Try again in a moment. The Peers page shows whether a majority is up.',
};

/** Says what happened and what to do next. @param {unknown} error */
export function explain(error) {
  const message = error instanceof Error ? error.message : String(error);
  const advice = error instanceof ApiError ? (ADVICE[error.status] ?? 'Check the Peers page and the log of the node.') : '';
  return `${message.charAt(0).toUpperCase()}${message.slice(1).replace(/\.$/, '')}. ${advice}`;
}
