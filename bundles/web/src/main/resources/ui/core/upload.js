// Reads dropped files and folders, and sends them to POST /add.

import { ApiError, authorization, errorOf, url } from './api.js';
import { redraw } from './state.js';

/** @param {FileSystemEntry} entry @returns {Promise<UploadEntry[]>} */
async function walk(entry) {
  const path = entry.fullPath.slice(1);
  if (entry.isFile) {
    return [{ path, file: await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (entry).file(resolve, reject)) }];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  const found = [[{ path }]];
  for (;;) {
    // A browser gives a large folder in batches.
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    if (!batch.length) return found.flat();
    found.push((await Promise.all(batch.map(walk))).flat());
  }
}

/** @param {Iterable<File>} files @returns {UploadEntry[]} */
export const chosen = (files) => [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));

/** @param {DataTransfer} drop */
export async function dropped(drop) {
  const entries = [...drop.items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.length ? (await Promise.all(entries.map(walk))).flat() : chosen(drop.files);
}

/** @param {UploadEntry[]} entries */
function formOf(entries) {
  const form = new FormData();
  const folder = new Blob([], { type: 'application/x-directory' });
  for (const { path, file } of entries) {
    form.append('file', file ?? folder, encodeURIComponent(path));
  }
  return form;
}

/**
 * Gives the root CID when it is pinned. Uses XMLHttpRequest because fetch reports no progress of an upload.
 * @param {string} path @param {UploadEntry[]} entries @param {Upload} progress @returns {Promise<string>}
 */
export function upload(path, entries, progress) {
  const request = new XMLHttpRequest();
  const began = performance.now();
  request.open('POST', url(path));
  for (const [name, value] of Object.entries(authorization())) request.setRequestHeader(name, value);
  request.upload.onprogress = (event) => {
    progress.sent = (progress.total * event.loaded) / event.total;
    progress.seconds = (performance.now() - began) / 1000;
    redraw();
  };
  progress.cancel = () => request.abort();
  return new Promise((resolve, reject) => {
    request.onload = () =>
      request.status === 200 ? resolve(JSON.parse(request.responseText).cid) : reject(errorOf(request.status, request.responseText));
    request.onerror = () => reject(new ApiError(0, 'the upload broke off, or a file changed while it was read'));
    request.onabort = () => reject(new Error('you cancelled the upload'));
    request.send(formOf(entries));
  });
}
