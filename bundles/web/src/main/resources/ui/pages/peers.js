// Are the peers well?

import { drain, join, rebalance, remove, takeBack } from '../actions/peers.js';
import { explain } from '../core/api.js';
import { hasMajority, nameOf, present, warnings, withNames } from '../core/cluster.js';
import { count } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { state, toast } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, commands, notice } from '../widgets/basics.js';
import { peerTable } from '../widgets/peer-table.js';

function verdict() {
  const { peers, copies } = state.overview;
  const up = present().length;
  const odd = peers.filter((peer) => warnings(peer).length).length;
  if (peers.length === 1) return answer(odd ? 'act' : '', 'This node runs alone', 'With three peers, the cluster keeps working when one fails.');
  const spare = up - Math.floor(peers.length / 2) - 1;
  const margin = spare > 0 ? `The cluster keeps taking changes if ${count(spare, 'peer fails', 'peers fail')}.` : 'If one more peer fails, the cluster takes no changes.';
  return answer(up < peers.length || odd ? 'act' : '',
    `${up < peers.length ? `${up} of` : 'All'} ${peers.length} peers ${up === 1 ? 'is' : 'are'} up${odd ? `; ${count(odd, 'needs', 'need')} attention` : ''}`,
    `${hasMajority() ? margin : ''} ${copies?.moving ? `${count(copies.moving, 'pin is', 'pins are')} moving.` : ''}`);
}

/** @param {Peer} peer */
function buttons(peer) {
  /** @param {string} label @param {(peer: Peer) => void} action */
  const button = (label, action) => html`<button aria-label="${label} ${nameOf(peer.peer)}" @click=${() => action(peer)}>${label}</button>`;
  if (state.overview.peers.length === 1 && peer.state === 'up') return '';
  return html`<div class="row end">
    ${peer.state === 'away' ? '' : peer.state === 'up' ? button('Drain', drain) : button('Take back', takeBack)}${button('Remove', remove)}
  </div>`;
}

/** @param {Peer} peer */
function trouble(peer) {
  const cause = peer.error?.replace(/^.* of \w+: /, '');
  if (cause) return notice('act', `${nameOf(peer.peer)} does not answer. Check its process and its network.`, withNames(cause));
  if (!peer.obstacles?.length || peer.peer === state.overview.self) return '';
  return notice('act', `${nameOf(peer.peer)} says that it is not ready.`, withNames(peer.obstacles.join('; ')));
}

/** @type {Page} */
export async function peersPage() {
  /** @param {() => Promise<void>} action */
  const attempt = (action) => () => action().catch((error) => toast(explain(error)));
  return () => html`${verdict()}
    <div class="row">
      <button @click=${attempt(join)}>Join a new peer</button>
      ${state.overview.peers.length > 1 ? html`<button @click=${attempt(rebalance)}>Rebalance</button>` : ''}
    </div>
    <section>${peerTable(['Version', '', (peer) => peer.version], ['Actions', 'wide actions', buttons])}</section>
    ${state.overview.peers.map(trouble)}
    ${commands(commandsOf([{ path: '/placement', command: ['placement'] }]))}`;
}
