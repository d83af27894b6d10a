// Changes, verifies, recovers and unpins one pin or many.

import { explain, get } from '../core/api.js';
import { nameOf } from '../core/cluster.js';
import { count, shorten, sum } from '../core/format.js';
import { toast } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { badge } from '../widgets/basics.js';
import { act } from '../widgets/dialog.js';
import { verified } from './copies.js';
import { metadataOf, optionFields } from './pin-options.js';

const NAMED = 5;

/** @param {{cid: string, name: string}} pin */
export const labelOf = (pin) => pin.name.trim() || shorten(pin.cid);

/** @param {PinRef[]} pins */
const names = (pins) => html`<ul>${pins.slice(0, NAMED).map((pin) => html`<li><bdi>${labelOf(pin)}</bdi></li>`)}
  ${pins.length > NAMED ? html`<li>and ${pins.length - NAMED} more</li>` : ''}</ul>`;

/** @param {PinRef[]} pins */
function unpin(pins) {
  act({
    title: `Unpin ${count(pins.length, 'pin')}`,
    verb: 'Unpin',
    danger: true,
    content: () => html`${names(pins)}<p>The peers release ${count(sum(pins.map((pin) => pin.holders.length)), 'copy', 'copies')}.
      Their next garbage collection deletes the content, unless another pin holds it.</p>`,
    calls: () => pins.map((pin) => ({ label: labelOf(pin), method: 'DELETE', path: `/pins/${pin.cid}`, command: ['unpin', pin.cid] })),
    done: () => badge('Unpinned', ''),
  });
}

/** @param {PinRef[]} pins */
function verify(pins) {
  act({
    title: `Verify ${count(pins.length, 'pin')}`,
    verb: 'Verify',
    content: () => html`${names(pins)}<p>Each peer reads its whole copy and checks every block. It repairs a damaged copy from the others.</p>`,
    calls: () => pins.map((pin) => ({ label: labelOf(pin), method: 'POST', path: `/pins/${pin.cid}/verify`, command: ['verify', pin.cid] })),
    done: verified,
  });
}

/** @param {{peer_map: Record<string, {status: string}>}} answer */
function recovered(answer) {
  /** @param {RegExp} statuses */
  const on = (statuses) => Object.keys(answer.peer_map).filter((id) => statuses.test(answer.peer_map[id].status)).map(nameOf).join(', ');
  if (on(/error/)) return badge(`Still fails on ${on(/error/)}`, 'act');
  return on(/queued|pinning/) ? badge(`Retrying on ${on(/queued|pinning/)}`, 'work') : badge('Nothing to retry', '');
}

/** @param {PinRef[]} pins */
function recover(pins) {
  act({
    title: `Recover ${count(pins.length, 'pin')}`,
    verb: 'Recover',
    content: () => html`${names(pins)}<p>Each peer on which a pin has failed tries again now. Complete copies stay as they are.</p>`,
    calls: () => pins.map((pin) => ({ label: labelOf(pin), method: 'POST', path: `/pins/${pin.cid}/recover`, command: ['recover', pin.cid] })),
    done: recovered,
  });
}

/**
 * The call that names only what the form changes. If the form changes nothing, it sets the name to itself.
 * @param {Pin} pin @param {Params} values
 */
function patch(pin, { name = pin.name, copies, metadata }) {
  const entries = metadataOf(metadata);
  const options = copies ? [['replication', copies]] : [];
  if (name !== pin.name || !(copies || entries.length)) options.push(['name', name]);
  const query = new URLSearchParams([...options, ...entries.map(([key, value]) => [`meta-${key}`, value])]);
  const flags = [...options, ...entries.map((entry) => ['metadata', entry.join('=')])].map(([flag, value]) => `--${flag}=${value}`);
  return { label: labelOf(pin), method: 'PATCH', path: `/pins/${pin.cid}?${query}`, command: ['change', pin.cid, ...flags] };
}

/** @param {PinRef[]} pins */
async function change(pins) {
  /** @type {Pin[]} */
  const stored = await Promise.all(pins.map((pin) => get(`/allocations/${pin.cid}`)));
  act({
    title: `Change ${count(pins.length, 'pin')}`,
    verb: 'Change',
    content: () => html`${names(pins)}${optionFields(pins.length === 1 ? { name: stored[0].name } : {}, 'Unchanged')}
      <small>Other metadata stays. A key without a value is removed.</small>`,
    calls: (values) => stored.map((pin) => patch(pin, values)),
    done: () => badge('Changed', ''),
  });
}

/** @param {PinRef[]} pins */
export const pinButtons = (pins) => html`
  <button ?disabled=${!pins.length} @click=${() => change(pins).catch((error) => toast(explain(error)))}>Change</button>
  <button ?disabled=${!pins.length} @click=${() => verify(pins)}>Verify</button>
  <button ?disabled=${!pins.length} @click=${() => recover(pins)}>Recover</button>
  <button ?disabled=${!pins.length} @click=${() => unpin(pins)}>Unpin</button>`;
