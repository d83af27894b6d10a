// Numbers, times and statuses in words.

/** @param {number} n */
export const number = (n) => Math.round(n).toLocaleString('en-US');

/** @param {number} n @param {string} one @param {string} [many] */
export const count = (n, one, many = `${one}s`) => `${number(n)} ${Math.round(n) === 1 ? one : many}`;

/** @param {number[]} numbers */
export const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** @param {number} n */
export function bytes(n) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];
  const rounded = Number(Math.round(n).toPrecision(3));
  const power = Math.floor(Math.log10(Math.max(1, Math.abs(rounded))) / 3);
  return `${rounded / 1000 ** power} ${units[power]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 90) return count(Math.max(1, seconds), 'second');
  if (seconds < 90 * 60) return count(seconds / 60, 'minute');
  return seconds < 48 * 3600 ? count(seconds / 3600, 'hour') : count(seconds / 86400, 'day');
}

/** @param {string} id */
export const shorten = (id) => (id.length > 18 ? `${id.slice(0, 8)}…${id.slice(-6)}` : id);

/** @type {Record<string, [string, Tone] | undefined>} */
const STATUSES = {
  pinned: ['Pinned', ''],
  pinning: ['Pinning', 'work'],
  pin_queued: ['Queued', 'work'],
  pin_error: ['Failed', 'act'],
  unexpectedly_unpinned: ['Missing from the daemon', 'act'],
  unpinning: ['Unpinning', 'work'],
  unpin_queued: ['Queued to unpin', 'work'],
  unpin_error: ['Failed to unpin', 'act'],
  unpinned: ['Not pinned', 'muted'],
  remote: ['On other peers', 'muted'],
  sharded: ['In shards', 'muted'],
};

/** @param {string} [status] a tracker's @returns {[string, Tone]} */
export const statusWords = (status) => STATUSES[status ?? ''] ?? ['No answer', 'act'];
