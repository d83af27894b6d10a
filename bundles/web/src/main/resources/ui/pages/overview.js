// Is every pin safe?

import { invitation } from '../actions/add.js';
import { get } from '../core/api.js';
import { failed, nameOf, present, queued, secondsUntilFull, shortageWords, toneOf, WITHOUT_COPY } from '../core/cluster.js';
import { bytes, count, duration, number, sum } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, commands, pinsLink, time } from '../widgets/basics.js';
import { chart } from '../widgets/chart.js';
import { eventList } from '../widgets/events.js';
import { peerTable } from '../widgets/peer-table.js';

const MAX_REASONS = 4;
const DAY = 86400;

/** @type {Record<Reason, string>} */
const NEXT_STEP = {
  damaged: 'The peers repair a damaged copy from a good one.',
  failed: 'Open a failed pin to read its error.',
  away: 'Start the peer again, or remove it on the Peers page if it is gone for good.',
  daemon: 'Start the IPFS daemon again.',
  full: 'Give the daemon more room, or join another peer.',
  unallocated: 'Join another peer, or ask for fewer copies.',
  behind: 'The peers are working on it.',
  pinning: 'The peers are working on it.',
};

/** @param {Census} copies @param {unknown} age */
function lacking(copies, age) {
  const { short, reasons, unavailable } = copies;
  const parts = reasons.slice(0, MAX_REASONS).map((one, i) =>
    [i ? '; ' : '', pinsLink({ status: one.reason, peer: one.peer }, `${number(one.pins)} ${shortageWords(one, one.pins)}`)]);
  const more = reasons.length > MAX_REASONS ? `; and ${count(reasons.length - MAX_REASONS, 'more reason')}` : '';
  const losses = WITHOUT_COPY.filter(([safety]) => copies[safety])
    .map(([safety, one, many], i) => [i ? '; ' : '', pinsLink({ status: safety }, count(copies[safety], one, many))]);
  const risk = unavailable
    ? html`<strong class=${toneOf(reasons)}>${count(unavailable, 'pin has', 'pins have')} no reachable copy:</strong> ${losses}.`
    : 'Every pin still has at least one copy.';
  const step = copies.lost ? 'Add lost content again, or restore it from a backup.' : NEXT_STEP[reasons[0].reason];
  return answer(toneOf(reasons), html`${pinsLink({ status: 'short' }, `${count(short, 'pin lacks', 'pins lack')} a copy`)}: ${parts}${more}`,
    html`${risk} ${step} ${age}`);
}

function verdict() {
  const { pins, copies, peers } = state.overview;
  if (!pins) return [answer('', 'Nothing is pinned yet'), invitation()];
  const up = peers.length > 1 ? `${present().length} of ${peers.length} peers are up.` : 'This node runs alone, so each pin has one copy.';
  const age = !copies || copies.current ? '' : html`Counted ${time(copies.at)}; counting again.`;
  if (copies?.short) return lacking(copies, age);
  // An older count must not say that all is well while a peer says otherwise.
  const doubt = peers.some((peer) => peer.state === 'away' || peer.daemon?.error || failed(peer) || queued(peer));
  if (!copies?.pins || (!copies.current && doubt)) return answer('work', `Counting the copies of ${count(pins, 'pin')}…`, up);
  const all = copies.pins === 1 ? html`${pinsLink({}, 'The one pin')} has its copies` : html`All ${pinsLink({}, count(copies.pins, 'pin'))} have their copies`;
  return answer('', all, html`${up} ${age}`);
}

function forecast() {
  const [first] = present().sort((a, b) => secondsUntilFull(a) - secondsUntilFull(b));
  const seconds = first ? secondsUntilFull(first) : Infinity;
  const free = `${bytes(sum(present().map((peer) => peer.daemon?.free ?? 0)))} free.`;
  if (seconds === Infinity) return html`<p class="muted">${free} No recent growth was measured.</p>`;
  const when = seconds > 1000 * DAY ? 'more than 1,000 days' : duration(seconds);
  return html`<p class=${seconds < 7 * DAY ? 'act' : 'muted'}>${free}
    ${seconds ? `At the present rate, the first disk (${nameOf(first.peer)}) is full in ${when}.` : `The disk of ${nameOf(first.peer)} is full.`}</p>`;
}

/** @param {Growth} growth */
function curves(growth) {
  const seconds = growth.seconds.slice(1);
  /** @param {string} label @param {number[]} added @param {(value: number) => string} format */
  const curve = (label, added, format) => html`<section><h2>${label} per minute</h2>${seconds.length > 1
    ? chart({ label, seconds, format, values: added.map((value, i) => value / Math.max(1, Math.round((seconds[i] - growth.seconds[i]) / 60))) })
    : html`<p class="muted">The curve appears two minutes after the node starts.</p>`}</section>`;
  return html`<div class="columns">
    ${curve('Pins', seconds.map((_, i) => growth.pins[i + 1] - growth.pins[i]), number)}${curve('Bytes', growth.bytes_added.slice(1), bytes)}
  </div>`;
}

/** @type {Page} */
export async function overviewPage(_route, _overview, signal) {
  /** @type {[Growth, {events: MemberEvent[]}]} */
  const [growth, { events }] = await Promise.all([get('/overview/history', signal), get('/overview/events?limit=200', signal)]);
  return () => html`${verdict()}
    <section><h2>Peers</h2>${peerTable()}${forecast()}</section>
    ${curves(growth)}
    <section><h2>Lately</h2>${eventList(events, true)}</section>
    ${commands(commandsOf([{ path: '/overview', command: ['count'] }]))}`;
}
