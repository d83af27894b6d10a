// Where is this pin, and why?

import { add } from '../actions/add.js';
import { releaseButton } from '../actions/copies.js';
import { labelOf, pinButtons } from '../actions/pins.js';
import { get, hasStatus } from '../core/api.js';
import { byName, copiesWords, lossWords, nameOf, peerOf, shortageWords, toneOf, withNames } from '../core/cluster.js';
import { bytes, count, duration, shorten, statusWords } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, badge, bar, commands, copyable, sizeOf, table, time, verifiedWhen } from '../widgets/basics.js';
import { eventList } from '../widgets/events.js';

const MOVE_MARK = 'holdfast/move';

/** @type {[RegExp, string][]} */
const CAUSES = [
  [/no space|is full|no room/i, 'The disk is full. Give the daemon more room.'],
  [/connection refused|cannot be reached|unreachable/i, 'The IPFS daemon does not answer. Start it again.'],
  [/not found|no progress|context canceled|timed? ?out|no member/i, 'Nobody delivered the content. Add it again, or start a node that has it.'],
];

/** The previous answer, from which the rates follow. @type {{cid: string, at: number, peers: PinOnPeer[]}} */
let previous = { cid: '', at: 0, peers: [] };

/** Kubo reports only blocks. @param {PinOnPeer} row @param {PinOnPeer | undefined} before @param {number} seconds */
function rate({ fetched, blocks }, before, seconds) {
  if (blocks === undefined || before?.blocks === undefined) return '';
  return fetched ? `${bytes(Math.max(0, fetched - (before.fetched ?? 0)) / seconds)}/s` : `${count(Math.max(0, blocks - before.blocks) / seconds, 'block')}/s`;
}

/** @param {PinOnPeer} row @param {number | undefined} size */
function progress({ status, fetched, blocks, damage, kept_for }, size) {
  if (!damage && (status === 'pinned' || kept_for)) return size === undefined ? 'all' : bytes(size);
  if (fetched) return [bytes(fetched), size ? bar('Fetched', fetched, size) : ''];
  return blocks === undefined ? '' : count(blocks, 'block');
}

/** @param {PinOnPeer} row @param {Pin} pin */
function status(row, pin) {
  const release = row.kept_for ? releaseButton({ ...row, cid: pin.cid, name: pin.name }) : '';
  if (row.damage) return html`${badge('Damaged', 'act')}<small>${withNames(row.damage)}</small>${release}`;
  if (row.kept_for) return html`${badge('Keeps a copy', 'work')}<small>${withNames(row.kept_for)}</small>${release}`;
  const away = peerOf(row.peer)?.away_seconds;
  if (!row.status && away !== undefined) return badge(`Away for ${duration(away)}`, 'act');
  const cause = CAUSES.find(([pattern]) => pattern.test(row.error))?.[1];
  return html`${badge(...statusWords(row.status))}${cause && row.status ? html`<div>${cause}</div>` : ''}<small title=${row.error}>${withNames(row.error)}</small>`;
}

/** @param {PinOnPeer} row */
function nextAttempt({ status, next_attempt_ms }) {
  if (next_attempt_ms !== undefined) return `in ${duration(next_attempt_ms / 1000)}`;
  return status === 'pin_error' ? 'when you recover it' : '';
}

/** @param {Pin} pin @param {Explanation} placement @param {string} id */
function reason(pin, placement, id) {
  const found = placement.peers.find(({ peer }) => peer === id);
  if (pin.type === 'meta-pin') return '';
  if (pin.replication_factor_min < 0) return 'Every peer should hold it';
  if (pin.metadata?.[MOVE_MARK] === id) return 'Hands it over to another peer';
  if (found?.allocated) return placement.place ? `Chosen under the rule ${placement.place}` : 'Chosen for a copy';
  return found?.objection ? `Not chosen: ${found.objection}` : 'Could take a copy';
}

/** The gateway is another origin, so content cannot reach this page. @param {string} cid */
function preview(cid) {
  if (!state.overview.gateway) return '';
  const address = new URL(`/ipfs/${cid}`, state.overview.gateway);
  if (address.hostname === '0.0.0.0' || address.hostname === '[::]') address.hostname = location.hostname;
  return html`<a href=${address.href} target="_blank" rel="noopener noreferrer">Open in the gateway</a>`;
}

/** @param {Pin} pin @param {PinRow} copies */
function details(pin, copies) {
  const { replication_factor_min: min, replication_factor_max: max } = pin;
  return html`<dl>
    <dt>CID</dt><dd>${copyable(pin.cid)}</dd>
    <dt>Size</dt><dd>${sizeOf(copies)}</dd>
    <dt>Verified</dt><dd>${verifiedWhen(copies)}</dd>
    <dt>Copies</dt><dd>${min < 0 ? 'on every peer' : min === max ? min : `${min} to ${max}`}</dd>
    <dt>Mode</dt><dd>${pin.mode}</dd>
    <dt>Added</dt><dd>${time(pin.timestamp)}</dd>
    <dt>Expires</dt><dd>${time(pin.expire_at) || 'never'}</dd>
    ${Object.entries(pin.metadata ?? {}).map(([key, value]) => html`<dt><code>${key}</code></dt><dd>${value}</dd>`)}
  </dl>`;
}

/** @param {PinRow} pin */
function verdict(pin) {
  const name = html`<bdi>${labelOf(pin)}</bdi>`;
  if (!pin.wanted) return answer('', html`${name} is stored in shards`, 'Each shard has its copies.');
  const copies = copiesWords(pin.holders.length, pin.wanted);
  // The table of a root does not show what is wrong with its shard.
  const reasons = [lossWords(pin), ...(pin.shard ? pin.shortages.map((shortage) => shortageWords(shortage, 1)) : [])].filter(Boolean).join('; ');
  const loss = reasons && `The ${pin.shard ? 'shard' : 'content'} ${reasons}.`;
  return answer(toneOf(pin.shortages), pin.shard ? html`<a href="#/pins/${pin.shard}">A shard</a> of ${name} has ${copies}` : html`${name} has ${copies}`, loss);
}

/** @type {Page} */
export async function pinPage({ id }, _overview, signal) {
  const cid = encodeURIComponent(id);
  /** @type {[Pin | undefined, {peers: PinOnPeer[], copies?: PinRow}, Explanation, {events: MemberEvent[]}]} */
  const [pin, { peers, copies }, placement, { events }] = await Promise.all([
    get(`/allocations/${cid}`, signal).catch((error) => (hasStatus(error, 404) ? undefined : Promise.reject(error))),
    get(`/overview/pins/${cid}`, signal),
    get(`/placement/${cid}`, signal),
    get(`/overview/events?limit=200&cid=${cid}`, signal),
  ]);
  const history = () => html`<section><h2>History</h2>${eventList(events.filter(({ kind }) => kind !== 'pin_failed'))}</section>`;
  if (!pin || !copies) {
    return () => html`${answer('work', `${shorten(id)} is not in the pinset`)}<div><button @click=${() => add(id)}>Pin it</button></div>${history()}`;
  }
  const before = previous.cid === cid ? previous.peers : [];
  const seconds = (performance.now() - previous.at) / 1000;
  previous = { cid, at: performance.now(), peers };
  const size = copies.size ?? peers.find((row) => row.size !== undefined)?.size;
  const owners = peers.filter((row) => placement.peers.some(({ peer, allocated }) => allocated && peer === row.peer));
  return () => html`${verdict(copies)}
    <div class="row">${pinButtons([copies])}<span class="grow"></span>${preview(pin.cid)}</div>
    <section>${table([...byName(owners), ...byName(peers.filter((row) => !owners.includes(row)))], (row) => row.peer, [
      ['Peer', 'name', (row) => html`<bdi>${nameOf(row.peer)}</bdi><small>${reason(pin, placement, row.peer)}</small>`],
      ['Status', 'wide', (row) => status(row, pin)],
      ['Stored', 'number', (row) => progress(row, size)],
      ['Verified', 'number', (row) => (row.verified_at ? time(row.verified_at) : '')],
      ['Rate', 'number', (row) => rate(row, before.find(({ peer }) => peer === row.peer), seconds)],
      ['Attempts', 'number', (row) => row.attempts || ''],
      ['Next attempt', 'number', nextAttempt],
    ])}</section>
    <div class="columns"><section><h2>Details</h2>${details(pin, { ...copies, size })}</section>${history()}</div>
    ${commands(commandsOf([{ path: `/overview/pins/${cid}`, command: ['status', id] }, { path: `/placement/${cid}`, command: ['explain', id] }]))}`;
}
