// Is any content lost or damaged, and what waits?

import { releaseButton, startScrub } from '../actions/copies.js';
import { labelOf } from '../actions/pins.js';
import { firstLines, get } from '../core/api.js';
import { byName, nameOf, withNames, WITHOUT_COPY } from '../core/cluster.js';
import { bytes, count, number, sum } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, badge, bar, commands, copyable, pinsLink, sizeOf, table, time } from '../widgets/basics.js';
import { trashList } from '../widgets/trash.js';
import { copiesCell, nameCell } from './pins.js';

const SHOWN = 20;

/** @param {PeerCopies[]} peers @param {'damaged' | 'kept'} kind */
const total = (peers, kind) => sum(peers.map((peer) => peer[kind] ?? 0));

/** @param {PeerCopies[]} peers */
function verdict(peers) {
  const { copies } = state.overview;
  const [damaged, kept] = [total(peers, 'damaged'), total(peers, 'kept')];
  const silent = peers.filter(({ error }) => error).length;
  const facts = [
    damaged ? `${count(damaged, 'damaged copy waits', 'damaged copies wait')} for a repair.` : 'No damage is known.',
    kept ? `${count(kept, 'copy is', 'copies are')} kept without an allocation.` : '',
    silent ? `${count(silent, 'peer has', 'peers have')} not reported.` : '',
  ].join(' ');
  const more = html`${facts} ${!copies || copies.current ? '' : html`Counted ${time(copies.at)}; counting again.`}`;
  if (!copies) return answer('work', 'Counting the copies…', more);
  const losses = WITHOUT_COPY.filter(([safety]) => copies[safety])
    .map(([safety, one, many], i) => [i ? '; ' : '', pinsLink({ status: safety }, count(copies[safety], `pin ${one}`, `pins ${many}`))]);
  if (losses.length) return answer(copies.lost || copies.unreachable ? 'act' : 'work', losses, more);
  return answer(damaged ? 'act' : '', 'Every pin has a copy', more);
}

/** @param {{pins: PinRow[], next?: string}} page */
function withoutCopy({ pins, next }) {
  if (!pins.length) return '';
  return html`<section><h2>Pins without a copy</h2>${table(pins, (pin) => pin.cid, [
    ['Name', 'name', nameCell],
    ['Copies', 'wide', copiesCell],
    ['CID', '', (pin) => copyable(pin.cid)],
    ['Size', 'number', sizeOf],
  ])}${next ? pinsLink({ status: 'unavailable' }, 'Show all') : ''}</section>`;
}

/**
 * @param {string} title @param {PeerCopies[]} peers @param {'damaged' | 'kept'} kind
 * @param {[string, string, (copy: PeerCopy & {peer: string}) => unknown][]} columns
 */
function copyList(title, peers, kind, ...columns) {
  const copies = byName(peers).flatMap((peer) => (peer[`${kind}_copies`] ?? []).map((copy) => ({ ...copy, peer: peer.peer })));
  if (!copies.length) return '';
  const more = total(peers, kind) - copies.length;
  return html`<section><h2>${title}</h2>${table(copies, ({ peer, cid }) => peer + cid, [
    ['Pin', 'name', (copy) => html`<a href="#/pins/${copy.cid}"><bdi>${labelOf(copy)}</bdi></a>`],
    ['Peer', '', (copy) => html`<bdi>${nameOf(copy.peer)}</bdi>`],
    ['Since', 'tight', (copy) => (copy.since ? time(copy.since) : '')],
    ...columns,
  ])}${more > 0 ? html`<p class="muted">And ${number(more)} more. The command <code>${kind}</code> lists them all.</p>` : ''}</section>`;
}

/** @param {PeerCopies} peer */
function pass({ scrub, error, leaving }) {
  if (!scrub) return html`${badge('No answer', 'act')}<small>${withNames(error ?? '')}</small>`;
  const stays = leaving ? html`<small class="work">Cannot leave yet: ${withNames(leaving)}</small>` : '';
  if (!scrub.begun) return [badge('Not begun', 'muted'), stays];
  if (scrub.ended) return html`${badge('Ended', '')} ${time(scrub.ended)}${stays}`;
  return html`${badge(scrub.on_demand ? 'Running on demand' : 'Running in the background', 'work')}
    ${bar('Pins verified', scrub.visited, scrub.total)}<small>${number(scrub.visited)} of ${count(scrub.total, 'pin')}</small>${stays}`;
}

/** @param {PeerCopies[]} peers */
const scrubs = (peers) => html`<section>
  <div class="row"><h2 class="grow">Scrub</h2><button @click=${startScrub}>Verify all</button></div>
  ${table(byName(peers), ({ peer }) => peer, [
    ['Peer', 'name', ({ peer }) => html`<bdi>${nameOf(peer)}</bdi>`],
    ['Latest pass', 'wide', pass],
    ['Begun', 'number', ({ scrub }) => (scrub?.begun ? time(scrub.begun) : '')],
    ['Read', 'number', ({ scrub }) => (scrub?.begun ? bytes(scrub.bytes) : '')],
    ['Damage found', 'number', ({ scrub }) => (scrub?.begun ? number(scrub.damaged) : '')],
  ])}
</section>`;

/** @type {Page} */
export async function contentPage(_route, overview, signal) {
  /** @type {[{peers: PeerCopies[]}, {pins: PinRow[], next?: string}, RemovedPin[]]} */
  const [{ peers }, lost, removed] = await Promise.all([
    get(`/overview/copies?limit=${SHOWN}`, signal),
    // The search may read the whole pinset, so it runs only if the count has found something.
    overview.then(async ({ copies }) => {
      let page = { pins: [], next: copies?.unavailable ? '' : undefined };
      while (!page.pins.length && page.next !== undefined) page = await get(`/overview/pins?status=unavailable&limit=${SHOWN}&after=${page.next}`, signal);
      return page;
    }),
    firstLines('/trash', SHOWN + 1, signal),
  ]);
  return () => html`${verdict(peers)}
    ${withoutCopy(lost)}
    ${copyList('Damaged copies', peers, 'damaged', ['Damage', 'wide', ({ damage }) => withNames(damage)])}
    ${copyList('Kept copies', peers, 'kept', ['Reason', 'wide', ({ kept_for }) => withNames(kept_for)], ['Actions', 'wide actions number', releaseButton])}
    ${scrubs(peers)}
    ${trashList(removed, SHOWN)}
    ${commands(commandsOf([{ path: '/lost', command: ['lost'] }, { path: '/copies/damaged', command: ['damaged'] },
      { path: '/copies/kept', command: ['kept'] }, { path: '/scrub', command: ['scrub'] }, { path: '/trash', command: ['trash'] }]))}`;
}
