// What follows from the overview.

import { count, duration, shorten, sum } from './format.js';
import { state } from './state.js';

const MAX_CLOCK_OFFSET_MS = 2000;

/** @param {string} [id] */
export const peerOf = (id) => state.overview.peers.find((peer) => peer.peer === id);

/** The name of a peer, with the end of its ID if the name is not unique. @param {string} [id] */
export function nameOf(id = '') {
  const name = peerOf(id)?.peername;
  if (!name) return shorten(id);
  return state.overview.peers.some((other) => other.peer !== id && other.peername === name) ? `${name} (${id.slice(-6)})` : name;
}

/** Names the peers in a message, and shortens its CIDs. @param {string} text */
export const withNames = (text) => text.replace(/\w{46,}/g, nameOf);

/** @template {{peer: string}} T @param {T[]} rows */
export const byName = (rows) => rows.toSorted((a, b) => nameOf(a.peer).localeCompare(nameOf(b.peer), 'en', { numeric: true }));

export const present = () => state.overview.peers.filter((peer) => peer.state !== 'away');
export const hasMajority = () => present().length * 2 > state.overview.peers.length;

/** @param {Peer} peer @param {...string} statuses */
const tally = (peer, ...statuses) => sum(statuses.map((status) => peer.statuses?.[status] ?? 0));
/** @param {Peer} peer */
export const pinned = (peer) => tally(peer, 'pinned');
/** @param {Peer} peer */
export const queued = (peer) => tally(peer, 'pin_queued', 'pinning');
/** @param {Peer} peer */
export const failed = (peer) => tally(peer, 'pin_error', 'unexpectedly_unpinned');

/** @param {string} id @returns {Share} */
export const shareOf = (id) => state.overview.copies?.peers[id] ?? { allocated: 0, immovable: 0, only_here: 0 };

/** Estimates the bytes of so many pins from the average on these peers. @param {number} pins @param {Peer[]} peers */
export const estimateBytes = (pins, peers) => (pins * sum(peers.map((peer) => peer.daemon?.used ?? 0))) / Math.max(1, sum(peers.map(pinned)));

/** @param {Peer} peer */
export const secondsUntilFull = (peer) =>
  peer.daemon?.free === undefined || peer.bytes_per_minute <= 0 ? Infinity : (60 * peer.daemon.free) / peer.bytes_per_minute;

/** What is wrong with a peer that answers, or differs from the peer that serves this page. @param {Peer} peer @returns {string[]} */
export function warnings(peer) {
  if (peer.state === 'away') return [];
  const own = peerOf(state.overview.self)?.version;
  const offset = Math.abs(peer.clock_offset_ms);
  return [
    peer.version === own ? '' : `Runs ${peer.version ?? 'an older version'}, not ${own}`,
    offset > MAX_CLOCK_OFFSET_MS ? `Clock is ${duration(offset / 1000)} ${peer.clock_offset_ms > 0 ? 'ahead' : 'behind'}` : '',
    peer.daemon?.free === 0 ? 'Daemon has no room' : '',
    peer.daemon?.error ? 'Daemon does not answer' : '',
    peer.obstacles?.length ? 'Not ready' : '',
  ].filter(Boolean);
}

/** @param {Shortage[]} shortages @returns {Tone} */
export function toneOf(shortages) {
  if (!shortages.length) return '';
  return shortages.every(({ reason }) => reason === 'pinning' || reason === 'behind') ? 'work' : 'act';
}

/** Ends a sentence whose subject is so many pins. @param {Shortage} shortage @param {number} pins */
export function shortageWords({ reason, peer }, pins) {
  const wait = pins === 1 ? 'waits' : 'wait';
  const where = peer ? ` on ${nameOf(peer)}` : '';
  const away = peerOf(peer)?.away_seconds;
  return {
    damaged: `${pins === 1 ? 'is' : 'are'} damaged${where}`,
    failed: `failed${where}`,
    away: `${wait} for ${nameOf(peer)}${away === undefined ? '' : `, away for ${duration(away)}`}`,
    daemon: `${wait} for the IPFS daemon${where}`,
    full: `${wait} for room${where}`,
    unallocated: `${wait} for another peer to join`,
    behind: `${wait} for ${nameOf(peer)} to catch up`,
    pinning: `${pins === 1 ? 'is' : 'are'} being pinned${where}`,
  }[reason];
}

/** @param {number} held @param {number} wanted */
export const copiesWords = (held, wanted) => `${held} of ${count(wanted, 'copy', 'copies')}`;

/** Why a pin has no copy: the words for one pin, and for many. */
export const WITHOUT_COPY = /** @type {const} */ ([
  ['lost', 'is lost', 'are lost'],
  ['never_arrived', 'has never arrived', 'have never arrived'],
  ['unreachable', 'is unreachable', 'are unreachable'],
]);

/** Empty if the pin has a copy. @param {PinRow} pin */
export const lossWords = ({ safety }) => WITHOUT_COPY.find(([value]) => value === safety)?.[1] ?? '';
