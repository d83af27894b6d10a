// Verifies copies, and releases kept ones.

import { nameOf, withNames } from '../core/cluster.js';
import { count, shorten, sum } from '../core/format.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge } from '../widgets/basics.js';
import { act } from '../widgets/dialog.js';

/** @typedef {{peer: string, error: string, damage?: string, verified_at?: string, released?: number}} KeeperAnswer */

/** @param {KeeperAnswer[]} answers */
const errors = (answers) =>
  answers.filter(({ error }) => error).map(({ peer, error }) => html`<small class="act">${nameOf(peer)}: ${withNames(error)}</small>`);

/** The result of a verification on all peers. @param {KeeperAnswer[]} answers */
export function verified(answers) {
  const damaged = [...new Set(answers.filter(({ damage }) => damage).map(({ peer }) => nameOf(peer)))];
  const whole = answers.filter(({ damage, verified_at }) => !damage && verified_at).length;
  const result = damaged.length ? badge(`Damaged on ${damaged.join(', ')}`, 'act')
    : whole ? badge(count(whole, 'copy is whole', 'copies are whole'), '') : badge('No copy was read', 'work');
  return [result, errors(answers)];
}

export function startScrub() {
  act({
    title: 'Verify all copies',
    verb: 'Verify',
    content: () => html`<p>Each peer reads all its copies now, and repairs the damaged ones. This keeps the disks busy until it ends.</p>`,
    calls: () => [{ label: 'All peers', method: 'POST', path: '/scrub', command: ['verify', '--all'] }],
    done: (/** @type {KeeperAnswer[]} */ answers) =>
      [badge(`Started on ${count(answers.filter(({ error }) => !error).length, 'peer')}`, ''), errors(answers)],
  });
}

/** @param {{peer: string, cid: string, name: string, kept_for?: string}} copy */
function release({ peer, cid, name, kept_for = '' }) {
  const label = name.trim() || shorten(cid);
  act({
    title: 'Release a copy without proof',
    verb: 'Release',
    danger: true,
    content: () => html`<p><bdi>${nameOf(peer)}</bdi> keeps <bdi>${label}</bdi>: ${withNames(kept_for)}.</p>
      <p><strong class="act">This may be the last copy.</strong> After the release, the peer's next garbage collection deletes it.</p>`,
    calls: () => [{ label, method: 'POST', path: `/copies/release?cid=${cid}&peer=${peer}`, command: ['release', '--force', cid, '--peer', peer] }],
    done: (/** @type {KeeperAnswer[]} */ answers) =>
      [sum(answers.map(({ released = 0 }) => released)) ? badge('Released', '') : badge('Nothing was released', 'work'), errors(answers)],
  });
}

/** @param {Parameters<typeof release>[0]} copy */
export const releaseButton = (copy) =>
  html`<button aria-label="Release ${copy.name || copy.cid} on ${nameOf(copy.peer)}" @click=${() => release(copy)}>Release</button>`;
