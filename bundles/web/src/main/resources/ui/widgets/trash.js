// The pins that were removed last, each with a button that restores it.

import { labelOf } from '../actions/pins.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge, copyable, table, time } from './basics.js';
import { act } from './dialog.js';

/** @param {RemovedPin} removed */
function restore({ cid, pin }) {
  act({
    title: 'Restore a pin',
    verb: 'Restore',
    content: () => html`<p><bdi>${labelOf(pin)}</bdi> returns to the pinset with its options.
      If garbage collection has deleted its blocks, you must add the content again.</p>`,
    calls: () => [{ label: labelOf(pin), method: 'POST', path: `/trash/${cid}/restore`, command: ['trash', 'restore', cid] }],
    done: () => badge('Restored', ''),
  });
}

/** @param {RemovedPin[]} removed the newest first @param {number} shown */
export function trashList(removed, shown) {
  if (!removed.length) return html`<section><h2>Trash</h2><p class="muted">No pin was removed recently.</p></section>`;
  return html`<section><h2>Trash</h2>${table(removed.slice(0, shown), ({ cid }) => cid, [
    ['Name', 'name', ({ pin }) => html`<bdi>${pin.name.trim() || 'Unnamed'}</bdi>`],
    ['CID', '', ({ cid }) => copyable(cid)],
    ['Removed', 'tight', ({ removed_at }) => time(removed_at)],
    ['Replaced by', '', ({ replaced_by }) => (replaced_by ? copyable(replaced_by) : '')],
    ['Actions', 'wide actions number', (row) => html`<button aria-label="Restore ${labelOf(row.pin)}" @click=${() => restore(row)}>Restore</button>`],
  ])}${removed.length > shown ? html`<p class="muted">The command <code>trash</code> lists the older ones.</p>` : ''}</section>`;
}
