// The small pieces that all pages use.

import { withQuery } from '../core/api.js';
import { byName, nameOf } from '../core/cluster.js';
import { bytes, duration, shorten } from '../core/format.js';
import { state, toast } from '../core/state.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { html } from '../lib/lit-html/lit-html.js';

/** The sentence at the top of a page. @param {Tone} tone @param {unknown} sentence @param {unknown} [more] */
export const answer = (tone, sentence, more) => html`<div class="answer ${tone}"><h1>${sentence}</h1>${more ? html`<p>${more}</p>` : ''}</div>`;

/** @param {Tone} tone @param {unknown} title @param {unknown} text */
export const notice = (tone, title, text) => html`<div class="notice ${tone}"><strong role="alert">${title}</strong><p>${text}</p></div>`;

/** @param {string} text @param {Tone} tone */
export const badge = (text, tone) => html`<span class="state ${tone}">${text}</span>`;

/** @param {string} label @param {number} value @param {number} max */
export const bar = (label, value, max) => html`<progress aria-label=${label} max=${max || 1} value=${value}></progress>`;

/** @param {Params} params @param {unknown} text */
export const pinsLink = (params, text) => html`<a href=${withQuery('#/pins', params)}>${text}</a>`;

/** @param {string} [selected] */
export const peerOptions = (selected) =>
  byName(state.overview.peers).map(({ peer }) => html`<option value=${peer} ?selected=${peer === selected}>${nameOf(peer)}</option>`);

/** The text fields of the form that handles this event. @param {Event} event @returns {Params} */
export function formValues(event) {
  event.preventDefault();
  const fields = [...new FormData(/** @type {HTMLFormElement} */ (event.currentTarget))];
  return Object.fromEntries(fields.map(([name, value]) => [name, String(value)]));
}

/** navigator.clipboard is missing on plain HTTP, which most nodes serve. @param {string} text */
function copy(text) {
  /** @param {ClipboardEvent} event */
  const fill = (event) => {
    event.preventDefault();
    event.clipboardData?.setData('text/plain', text);
  };
  document.addEventListener('copy', fill);
  const copied = document.execCommand('copy');
  document.removeEventListener('copy', fill);
  if (copied) toast('Copied');
  else prompt('Copy this:', text);
}

/** A CID or peer ID that one click copies. @param {string} id */
export const copyable = (id) => html`<button type="button" class="plain" title="Copy ${id}" @click=${() => copy(id)}><code>${shorten(id)}</code></button>`;

/** @param {string} text */
export const command = (text) => html`<div class="command"><pre>${text}</pre><button type="button" @click=${() => copy(text)}>Copy</button></div>`;

/** @param {string[]} texts */
export const commands = (texts) =>
  html`<details ?hidden=${!texts.some(Boolean)}><summary>The same in a terminal</summary>${texts.filter(Boolean).map(command)}</details>`;

/** A relative time; pointing or clicking shows the exact one. @param {string} iso */
export function time(iso) {
  const at = new Date(iso);
  if (at.getTime() <= 0) return '';
  const seconds = (Date.now() + state.clockOffset - at.getTime()) / 1000;
  const exact = at.toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'long' });
  const relative = seconds < -5 ? `in ${duration(-seconds)}` : `${duration(seconds)} ago`;
  return html`<button type="button" class="plain" title=${exact} @click=${() => toast(exact)}><time class="muted" datetime=${iso}>${relative}</time></button>`;
}

/** @param {PinRow} pin */
export const sizeOf = ({ size, verified_at }) =>
  size === undefined ? html`<span class="muted">unknown</span>` : html`${bytes(size)}${verified_at ? '' : html`<small>as declared</small>`}`;

/** @param {PinRow} pin */
export const verifiedWhen = ({ verified_at }) => (verified_at ? time(verified_at) : html`<span class="muted">no verified copy</span>`);

/**
 * A table that turns into cards on a narrow screen. The key keeps focus and clicks on a row while others come and go.
 * @template T
 * @param {T[]} rows @param {(row: T) => string} key @param {[label: string, style: string, cell: (row: T) => unknown][]} columns
 */
export const table = (rows, key, columns) => html`<table class="list">
  <thead><tr>${columns.map(([label, style]) =>
    html`<th class=${style}><span class=${/check|actions/.test(style) ? 'unseen' : ''}>${label}</span></th>`)}</tr></thead>
  <tbody>${repeat(rows, key, (row) =>
    html`<tr>${columns.map(([label, style, cell]) => html`<td class=${style} data-label=${label}>${cell(row)}</td>`)}</tr>`)}</tbody>
</table>`;
