// The events of all members as sentences.

import { nameOf, peerOf, withNames } from '../core/cluster.js';
import { count, shorten, statusWords } from '../core/format.js';
import { html } from '../lib/lit-html/lit-html.js';
import { time } from './basics.js';

/** Every member reports a change of the pinset. Equal sentences within this time are one event. */
const SAME_EVENT_MS = 5000;
const SHOWN = 10;

/** Empty for what an operator need not read. @param {MemberEvent} event */
function sentence(event) {
  const member = nameOf(event.member);
  const reason = event.error ? `: ${withNames(event.error)}` : '';
  switch (event.kind) {
    case 'pin_added': return 'Added to the pinset, or changed';
    case 'pin_removed': return 'Removed from the pinset';
    case 'status': return `${member}: ${statusWords(event.status)[0].toLowerCase()}${reason}`;
    case 'pinset_replaced': return `${member} copied the pinset from another peer`;
    case 'pinset_compared': return ['differs', 'no_majority'].includes(event.result ?? '') ? `${member} found that the members' pinsets differ` : '';
    case 'part': return event.before ? `${member} swapped its ${event.part} from ${event.before} to ${event.variant}` : '';
    case 'ipfs_down': return `${member} lost its IPFS daemon${reason}`;
    case 'ipfs_up': return `${member} reached its IPFS daemon again`;
    case 'leader': return event.peer ? `${nameOf(event.peer)} became the leader` : '';
    case 'peer_up': return peerOf(event.peer) ? `${nameOf(event.peer)} connected` : '';
    case 'peer_down': return peerOf(event.peer) ? `${nameOf(event.peer)} disconnected` : '';
    case 'peer_removed': return `${nameOf(event.peer)} was removed from the cluster`;
    case 'drain': return `The drain of ${nameOf(event.peer)} ${event.phase === 'done' ? 'is' : 'has'} ${event.phase}`;
    case 'damage': return `${member} found damage in ${shorten(event.cid ?? '')}${reason}`;
    case 'repair': return `${member} repaired ${shorten(event.cid ?? '')}`;
    case 'pin_failed': return `${member} could not pin ${event.cid ? shorten(event.cid) : count(Number(event.count), 'more pin')}${reason}`;
    default: return '';
  }
}

/** A member that starts reports the leader and all peers, which is no news. @param {MemberEvent} event @param {MemberEvent[]} older */
function isNews({ kind, peer, phase }, older) {
  if (kind === 'leader') return older.find((other) => other.kind === kind && other.peer)?.peer !== peer;
  if (kind === 'drain') return older.find((other) => other.kind === kind && other.peer === peer)?.phase !== phase;
  return !kind.startsWith('peer_') || older.find((other) => other.kind.startsWith('peer_') && other.peer === peer)?.kind !== kind;
}

/** @param {MemberEvent[]} events the newest first @param {boolean} [linksPins] */
export function eventList(events, linksPins) {
  const lines = events
    .filter((event, i) => isNews(event, events.slice(i + 1)))
    .map((event) => ({ text: sentence(event), at: event.at, cid: event.cid }))
    .filter(({ text, at }, i, all) =>
      text && !all.slice(0, i).some((newer) => newer.text === text && Date.parse(newer.at) - Date.parse(at) < SAME_EVENT_MS));
  return lines.length
    ? html`<ul class="lines">${lines.slice(0, SHOWN).map(({ text, at, cid }) =>
      html`<li>${cid && linksPins ? html`<a href="#/pins/${cid}">${text}</a>` : html`<span>${text}</span>`}${time(at)}</li>`)}</ul>`
    : html`<p class="muted">No recent events. A peer keeps its latest events until it restarts.</p>`;
}
