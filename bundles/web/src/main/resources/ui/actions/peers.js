// Drains, takes back, removes and joins peers. Each dialog says first what will move.

import { get } from '../core/api.js';
import { byName, estimateBytes, nameOf, present, shareOf } from '../core/cluster.js';
import { bytes, count } from '../core/format.js';
import { quote } from '../core/shell.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge, command, notice } from '../widgets/basics.js';
import { act, openDialog } from '../widgets/dialog.js';
import { drainProgress } from '../widgets/peer-table.js';

const LOOPBACK = /\/(127\.|::1\/)/;

/** @param {number} pins @param {Peer[]} peers */
const amount = (pins, peers) => html`<strong>${count(pins, 'pin')}${pins ? `, about ${bytes(estimateBytes(pins, peers))},` : ''}</strong>`;

/** @param {Peer} peer @param {string} fate what happens to this peer's copies of pins that are on every peer */
function moves(peer, fate) {
  if (!state.overview.copies) return html`<p>Counting what will move…</p>`;
  const { everywhere } = state.overview.copies;
  const { allocated, immovable } = shareOf(peer.peer);
  return html`<p>${amount(allocated - immovable, peer.daemon ? [peer] : present())} will move to other peers.
    ${immovable ? `${count(immovable, 'pin is', 'pins are')} already on every peer that is up, and can move only when another peer returns or joins.` : ''}</p>
    ${everywhere ? html`<p>${count(everywhere, 'pin is', 'pins are')} set to be on every peer and will ${fate}.</p>` : ''}`;
}

/** @param {Peer} peer */
export function drain(peer) {
  const name = nameOf(peer.peer);
  act({
    title: `Drain ${name}`,
    verb: 'Drain',
    content: () => html`${moves(peer, 'stay on it')}<p>A pin leaves only when its new copy is complete, and garbage collection frees its space
      later. The peer stays a member, and you can take it back.</p>`,
    calls: () => [{ label: name, method: 'POST', path: `/peers/${peer.peer}/drain`, command: ['drain', peer.peer] }],
    done: () => badge('Gets no new pins', ''),
    meanwhile: () => drainProgress(peer.peer),
  });
}

/** @param {Peer} peer */
export function takeBack({ peer }) {
  act({
    title: `Take ${nameOf(peer)} back`,
    verb: 'Take back',
    content: () => html`<p><strong>0 pins</strong> will move. The peer keeps what it holds and gets new pins again. Rebalance to fill it sooner.</p>`,
    calls: () => [{ label: nameOf(peer), method: 'DELETE', path: `/peers/${peer}/drain`, command: ['drain', '--stop', peer] }],
    done: () => badge('Takes pins again', ''),
  });
}

/** @param {Peer} peer */
function removalRisks(peer) {
  const { copies, peers, self } = state.overview;
  const left = present().filter((other) => other.peer !== peer.peer).length;
  const sole = shareOf(peer.peer).only_here;
  return [
    peer.state === 'away' && copies?.unavailable
      ? notice('act', `${count(copies.unavailable, 'pin has', 'pins have')} no reachable copy.`, 'This peer may hold the only one. Keep its disk.') : '',
    sole ? notice('work', `It holds the only reachable copy of ${count(sole, 'pin')}.`, 'Keep its disk until the overview shows that all pins have their copies.') : '',
    left * 2 <= peers.length - 1 ? notice('act', 'The remaining peers would have no majority.', 'First start or remove the peers that are away.') : '',
    peer.peer === self ? html`<p>This peer serves this page. Afterwards, open the console of another peer.</p>` : '',
  ];
}

/** @param {Peer} peer */
export function remove(peer) {
  const name = nameOf(peer.peer);
  const order = peer.state === 'away' ? 'The peer is away, so it is removed at once.' : 'The peer hands its pins over first, then it leaves.';
  act({
    title: `Remove ${name}`,
    verb: 'Remove',
    danger: true,
    content: () => html`${moves(peer, 'have one copy less')}<p>${order}</p>${removalRisks(peer)}`,
    calls: () => [{ label: name, method: 'DELETE', path: `/peers/${peer.peer}`, command: ['holdfast:rm', peer.peer] }],
    done: () => badge('Removed', ''),
    meanwhile: () => drainProgress(peer.peer),
  });
}

export async function rebalance() {
  /** @type {Balance} */
  const plan = await get('/balance');
  act({
    title: 'Rebalance',
    verb: 'Rebalance',
    content: () => html`<p><strong>${count(plan.pins, 'pin')}, about ${bytes(plan.bytes)},</strong> will move to make the peers equally full.</p>
      <ul class="lines">${byName(plan.peers).filter((peer) => peer.pins).map((peer) => html`<li><bdi>${nameOf(peer.peer)}</bdi>
        ${peer.pins > 0 ? 'gets' : 'gives'} ${count(Math.abs(peer.pins), 'pin')}, ${bytes(Math.abs(peer.bytes))}</li>`)}</ul>`,
    calls: () => [{ label: 'All peers', method: 'POST', path: '/balance', command: ['rebalance'] }],
    done: () => badge('Started', ''),
    meanwhile: () => html`<small>${count(state.overview.copies?.moving ?? 0, 'pin is', 'pins are')} moving now.</small>`,
  });
}

/** A peer joins from its own machine, because it needs the secret, which no route gives out. */
export async function join() {
  /** @type {[{addresses: string[] | null}, {parts: Part[]}]} */
  const [{ addresses }, { parts }] = await Promise.all([get('/id'), get('/overview/parts')]);
  const address = addresses?.find((one) => !LOOPBACK.test(one)) ?? addresses?.[0];
  const alone = parts.some((part) => part.name === 'consensus' && part.serving === 'local');
  const before = new Set(state.overview.peers.map(({ peer }) => peer));
  openDialog('Join a new peer', (close) => {
    const joined = state.overview.peers.filter(({ peer }) => !before.has(peer)).map(({ peer }) => nameOf(peer));
    return html`<p>${amount(state.overview.copies?.everywhere ?? 0, present())} will be copied to the new peer: the pins that are set to be
        on every peer. Rebalance afterwards to give it a share of the others.</p>
      ${alone || !address
        ? notice('work', 'This node runs alone.', 'Add "consensus": {"raft": {}} to its service.json and restart it. Then other peers can join.')
        : html`<p>Run this on the new machine. Choose a NAME, and replace SECRET with <code>cluster.secret</code> from
            <code>${state.overview.path}/service.json</code>.</p>
          ${LOOPBACK.test(address) ? notice('work', 'This node listens only on loopback.', 'Other machines need another cluster.listen_multiaddress.') : ''}
          ${command(`CLUSTER_PEERNAME=NAME CLUSTER_SECRET=SECRET holdfast init --consensus raft\nholdfast daemon --bootstrap ${quote(address)}`)}
          <p role="status">${joined.length ? badge(`${joined.join(', ')} joined. Its row shows how far it is.`, '') : badge('Waiting for the new peer', 'work')}</p>`}
      <div class="row end"><button @click=${close}>Close</button></div>`;
  });
}
