// The peers with their state, disk, queue and daemon.

import { byName, failed, nameOf, pinned, queued, shareOf, warnings } from '../core/cluster.js';
import { bytes, count, duration, number } from '../core/format.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge, bar, copyable, pinsLink, table } from './basics.js';

/** The most pins that this page saw on each peer since its drain began. @type {Map<string, number>} */
const drainSizes = new Map();

/** How far a peer is with handing its pins over. @param {string} id */
export function drainProgress(id) {
  const left = shareOf(id).allocated;
  const total = Math.max(left, drainSizes.get(id) ?? 0);
  drainSizes.set(id, total);
  if (!state.overview.copies) return '';
  const { everywhere } = state.overview.copies;
  if (!left) return html`<small>No pins left to move${everywhere ? `; ${count(everywhere, 'stays', 'stay')} on every peer` : ''}</small>`;
  const waiting = state.overview.copies.moving ? '' : ', waiting for another peer';
  return html`${bar('Pins moved', total - left, total)}<small>${count(left, 'pin')} left${waiting}</small>`;
}

/** @param {Peer} peer */
function condition(peer) {
  if (peer.state === 'away') return html`<span title=${peer.error ?? ''}>${badge(`Away for ${duration(peer.away_seconds ?? 0)}`, 'act')}</span>`;
  const notes = warnings(peer).map((text) => html`<small class="act">${text}</small>`);
  if (peer.state === 'up') {
    drainSizes.set(peer.peer, shareOf(peer.peer).allocated);
    return [badge('Up', ''), notes, queued(peer) ? bar('Pins fetched', pinned(peer), pinned(peer) + queued(peer)) : ''];
  }
  const draining = state.overview.copies && !shareOf(peer.peer).allocated ? 'Drained' : 'Draining';
  return [badge(peer.state === 'leaving' ? 'Leaving' : draining, 'work'), drainProgress(peer.peer), notes];
}

/** @param {Peer} peer */
function disk({ daemon }) {
  if (daemon?.used === undefined) return '';
  if (daemon.free === undefined) return bytes(daemon.used);
  const size = daemon.used + daemon.free;
  return html`${bytes(daemon.used)} <span class="muted">of ${bytes(size)}</span>${bar('Disk used', daemon.used, size)}`;
}

/** @param {Peer} peer */
function daemonWords({ daemon }) {
  if (!daemon) return '';
  if (daemon.error) return html`<small class="act">${daemon.error}</small>`;
  return html`<span class="tight">${daemon.variant === 'http' ? `kubo ${daemon.version}` : daemon.variant}</span>`;
}

/** @param {Peer} peer */
function identity({ peer }) {
  const { self, leader, peers } = state.overview;
  const roles = [peer === leader && 'leader', peer === self && 'this node'].filter((role) => role && peers.length > 1);
  return html`<bdi>${nameOf(peer)}</bdi><small>${copyable(peer)}${roles.map((role) => ` · ${role}`)}</small>`;
}

/** @param {(peer: Peer) => number} pins @param {string} status @returns {(peer: Peer) => unknown} */
const counted = (pins, status) => (peer) => {
  if (peer.state === 'away' || !peer.statuses) return '';
  const wanted = status === 'pinning' && peer.daemon?.free === 0 ? 'full' : status;
  return pins(peer) ? pinsLink({ peer: peer.peer, status: wanted }, number(pins(peer))) : html`<span class="muted">0</span>`;
};

/** Peers in trouble come first. @param {[string, string, (peer: Peer) => unknown][]} moreColumns */
export function peerTable(...moreColumns) {
  /** @param {Peer} peer */
  const trouble = (peer) => Number(peer.state === 'away' || warnings(peer).length > 0);
  return table(byName(state.overview.peers).sort((a, b) => trouble(b) - trouble(a)), (peer) => peer.peer, [
    ['Peer', 'name', identity],
    ['State', '', condition],
    ['Disk', 'tight', disk],
    ['Pinned', 'number', counted(pinned, '')],
    ['Queue', 'number', counted(queued, 'pinning')],
    ['Failed', 'number act', counted(failed, 'failed')],
    ['Daemon', '', daemonWords],
    ...moreColumns,
  ]);
}
