// Finds pins, page by page.

import { invitation } from '../actions/add.js';
import { metadataOf } from '../actions/pin-options.js';
import { pinButtons } from '../actions/pins.js';
import { get, withQuery } from '../core/api.js';
import { copiesWords, lossWords, nameOf, shortageWords, toneOf } from '../core/cluster.js';
import { count, number } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { redraw, state } from '../core/state.js';
import { keyed } from '../lib/lit-html/directives/keyed.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, badge, commands, copyable, formValues, peerOptions, pinsLink, sizeOf, table, time, verifiedWhen } from '../widgets/basics.js';

const CID = /^(?:\/ipfs\/|ipfs:\/\/)?(Qm[1-9A-Za-z]{44}|ba[a-z2-7]{50,}|z[1-9A-Za-z]{46,})$/;
const NAMED = 3;

/** Each choice with its label, and the filter of the console's `status` that comes closest. */
const STATUSES = [
  ['', 'Any', ''],
  ['safe', 'Has its copies', 'pinned'],
  ['short', 'Lacks a copy', 'error,pin_queued,pinning'],
  ['unavailable', 'Has no copy', ''],
  ['lost', 'Lost', ''],
  ['never_arrived', 'Never arrived', ''],
  ['unreachable', 'Unreachable', ''],
  ['damaged', 'Damaged', ''],
  ['failed', 'Failed', 'pin_error,unexpectedly_unpinned'],
  ['pinning', 'Being pinned', 'pin_queued,pinning'],
  ['away', 'Peer is away', ''],
  ['daemon', 'Daemon is down', ''],
  ['full', 'Disk is full', 'pin_queued'],
  ['behind', 'Peer is behind', ''],
  ['unallocated', 'Too few peers', ''],
];

/** @type {Set<string>} */
const selected = new Set();
addEventListener('hashchange', () => selected.clear());

/** @param {Event} event */
function search(event) {
  const values = formValues(event);
  const cid = CID.exec(values.prefix?.trim() ?? '')?.[1];
  location.hash = cid ? `#/pins/${cid}` : withQuery('#/pins', values);
}

/** @param {Params} params */
const searchForm = ({ prefix = '', meta = '', status = '', peer }) => html`<form class="row search" role="search" @submit=${search}>
  <label>Beginning of the name, or a CID<input name="prefix" type="search" value=${prefix}></label>
  <label>Metadata<input name="meta" placeholder="key=value" pattern="[^=]+=.+" title="key=value" value=${meta}></label>
  <label>Status<select name="status">${STATUSES.map(([value, label]) =>
    html`<option value=${value} ?selected=${value === status}>${label}</option>`)}</select></label>
  <label>Peer<select name="peer"><option value="">Any</option>${peerOptions(peer)}</select></label>
  <button>Search</button>
</form>`;

/** @param {string} label @param {PinRow[]} pins */
function checkbox(label, pins) {
  const checked = pins.every(({ cid }) => selected.has(cid));
  const toggle = () => {
    for (const { cid } of pins) selected[checked ? 'delete' : 'add'](cid);
    redraw();
  };
  return html`<input type="checkbox" aria-label=${label} .checked=${checked} @change=${toggle}>`;
}

/** @param {string[]} texts @param {string} separator */
const some = (texts, separator) => texts.slice(0, NAMED).join(separator) + (texts.length > NAMED ? ` and ${texts.length - NAMED} more` : '');

/** @param {PinRow} pin */
export function copiesCell(pin) {
  const { holders, wanted, shortages, moving, shard } = pin;
  if (!wanted) return badge('All shards are safe', '');
  const reasons = [lossWords(pin), ...shortages.map((shortage) => shortageWords(shortage, 1))].filter(Boolean);
  return html`${badge(`${shard ? 'A shard has ' : ''}${copiesWords(holders.length, wanted)}`, toneOf(shortages))}
    <small>${some(reasons, '; ') || (moving ? 'is moving' : '')}</small>`;
}

/** @param {PinRow} pin */
export const nameCell = ({ cid, name, names, type }) =>
  html`<a href="#/pins/${cid}"><bdi>${name.trim() || 'Unnamed'}</bdi></a>${names.filter((other) => other !== name).map((other) =>
    html`<small>${type === 'pin' || type === 'meta-pin' ? 'also' : 'part of'} <bdi>${other}</bdi></small>`)}`;

/** @param {PinRow[]} pins */
function results(pins) {
  const chosen = pins.filter(({ cid }) => selected.has(cid));
  return html`<section>
    <div class="row">${checkbox('Select all on this page', pins)}<span class="grow muted">${number(chosen.length)} selected</span>
      <div class="row">${pinButtons(chosen)}</div></div>
    ${table(pins, (pin) => pin.cid, [
      ['Select', 'check', (pin) => checkbox(`Select ${pin.name || pin.cid}`, [pin])],
      ['Name', 'name', nameCell],
      ['Copies', '', copiesCell],
      ['Held by', '', (pin) => some(pin.holders.map(nameOf).sort(), ', ')],
      ['CID', '', (pin) => copyable(pin.cid)],
      ['Size', 'number', sizeOf],
      ['Verified', 'number', verifiedWhen],
      ['Added', 'number', (pin) => time(pin.created)],
    ])}
  </section>`;
}

/** @type {Page} */
export async function pinsPage({ params }, _overview, signal) {
  const { prefix, meta, status, peer, after } = params;
  const query = { prefix, status, peer, ...Object.fromEntries(metadataOf(meta).map(([key, value]) => [`meta.${key}`, value])) };
  /** @type {{pins: PinRow[], next?: string}} */
  let page = { pins: [], next: after };
  // The node ends a long search early, and says where to go on.
  do page = await get(withQuery('/overview/pins', { ...query, after: page.next }), signal);
  while (!page.pins.length && page.next);
  const { pins, next } = page;
  const options = { prefix, meta, after, allocation: peer, filter: STATUSES.find(([value]) => value === status)?.[2], limit: '50' };
  const command = ['status', ...Object.entries(options).flatMap(([name, value]) => (value ? [`--${name}`, value] : []))];
  const matches = `${count(pins.length, 'pin matches', 'pins match')}${next || after ? ' on this page' : ''}`;
  return () => {
    if (!state.overview.pins) return [answer('', 'Nothing is pinned yet'), invitation()];
    return html`${answer('', prefix || meta || status || peer ? matches : `${count(state.overview.pins, 'pin')} in the pinset`)}
      ${keyed(JSON.stringify(query), searchForm(params))}
      ${pins.length ? results(pins) : html`<section class="empty">No pin matches. Upper and lower case count. ${pinsLink({}, 'Show all pins')}</section>`}
      <div class="row">
        <span class="grow">${after ? pinsLink({ ...params, after: '' }, 'First page') : ''}</span>
        ${next ? pinsLink({ ...params, after: next }, 'Next page') : ''}
      </div>
      ${commands(commandsOf([{ path: withQuery('/overview/pins', { ...query, after }), command }]))}`;
  };
}
