// What serves each interface, and does a swap fail a request?

import { get, withQuery } from '../core/api.js';
import { nameOf } from '../core/cluster.js';
import { count, number } from '../core/format.js';
import { commandsOf } from '../core/shell.js';
import { redraw, state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, badge, commands, formValues, notice, peerOptions, table } from '../widgets/basics.js';
import { chart } from '../widgets/chart.js';
import { act } from '../widgets/dialog.js';

const PROBE_PAUSE_MS = 200;
const PROBES_SHOWN = 300;
const EMPTY_CID = 'bafkqaaa';

/** @type {Record<string, string | undefined>} */
const CONSEQUENCES = {
  ipfs: 'Another daemon holds other content. The peer pins its whole share again there, and pins fail if that daemon cannot find their content.',
  state: 'The peer copies its whole pinset into the other store first.',
};

/** Asks one peer for the status of a pin again and again, until the visitor leaves the page. */
class Probe {
  answered = 0;
  failed = 0;
  /** @type {{second: number, ms: number}[]} */
  samples = [];

  /** @param {string} peer */
  async run(peer) {
    const cid = await get('/allocations?limit=1').then((pin) => pin.cid, () => EMPTY_CID);
    const path = withQuery(`/pins/${cid}`, { local: peer === state.overview.self ? 'true' : '' });
    while (probe === this) {
      if (!document.hidden) await this.#ask(path, peer);
      await new Promise((resolve) => setTimeout(resolve, PROBE_PAUSE_MS));
    }
  }

  /** @param {string} path @param {string} peer */
  async #ask(path, peer) {
    const began = performance.now();
    const good = await get(path).then((status) => status.peer_map[peer]?.status !== 'cluster_error', () => false);
    this[good ? 'answered' : 'failed']++;
    this.samples = [...this.samples.slice(-PROBES_SHOWN), { second: Date.now() / 1000, ms: performance.now() - began }];
    redraw();
  }
}

/** @type {Probe | undefined} */
let probe;
addEventListener('hashchange', () => {
  probe = undefined;
});

function requests() {
  const { answered, failed, samples } = probe ?? new Probe();
  return html`<p>${badge(`${count(answered, 'request')} answered, ${number(failed)} failed`, failed ? 'act' : '')}</p>
    ${chart({ label: 'Answer time', seconds: samples.map((s) => s.second), values: samples.map((s) => s.ms), format: (ms) => `${number(ms)} ms` })}`;
}

/** @param {string} peer @param {Part} part @param {string} variant */
function swap(peer, part, variant) {
  const consequence = CONSEQUENCES[part.name];
  act({
    title: `Swap ${part.name} on ${nameOf(peer)}`,
    verb: 'Swap',
    content: () => html`<p><strong>${variant}</strong> takes over from <strong>${part.serving || 'nothing'}</strong> while requests go on.
      If it does not start, nothing changes. To keep the choice after a restart, set it under <code>holdfast.use</code> in <code>service.json</code>.</p>
      ${consequence ? notice('work', 'Before you swap', consequence) : ''}`,
    calls: () => [{
      label: part.name,
      method: 'POST',
      path: withQuery('/overview/parts', { peer, part: part.name, variant }),
      command: peer === state.overview.self ? ['use', part.name, variant] : undefined,
    }],
    done: () => badge(`${variant} serves`, ''),
    meanwhile: requests,
  });
}

/** @param {Part} part */
const serving = (part) => html`${badge(part.serving || 'nothing', part.state === 'serving' ? '' : part.serving ? 'work' : 'act')}
  <small>${part.state === 'serving' ? part.variants.find((variant) => variant.serving)?.bundle : part.state}</small>`;

/** A member that swapped its consensus would part from the cluster. @param {Part} part */
const alternatives = (part) =>
  part.name === 'consensus' && state.overview.peers.length > 1 ? [] : part.variants.filter(({ name }) => name !== part.serving);

/** @param {Event} event */
function choosePeer(event) {
  location.hash = withQuery('#/parts', formValues(event));
}

/** @type {Page} */
export async function partsPage({ params }, overview, signal) {
  const peer = params.peer ?? (await overview).self;
  const path = withQuery('/overview/parts', { peer });
  /** @type {{parts: Part[]}} */
  const all = await get(path, signal);
  const parts = all.parts.filter((part) => part.variants.length || part.type !== 'Api');
  const idle = parts.filter((part) => !part.serving).length;
  if (!probe) {
    probe = new Probe();
    probe.run(peer);
  }
  return () => html`
    ${answer(idle ? 'act' : '', `${idle ? `${parts.length - idle} of` : 'All'} ${parts.length} parts of ${nameOf(peer)} are serving`,
      'Each part is a plug-in. Swap one, and watch the requests go on.')}
    ${state.overview.peers.length > 1
      ? html`<form class="row search narrow" @submit=${choosePeer}><label>Peer<select name="peer">${peerOptions(peer)}</select></label><button>Show</button></form>` : ''}
    <section><h2>Requests</h2><small>This page asks for the status of a pin several times a second.</small>${requests()}</section>
    <section>${table(parts.toSorted((a, b) => b.variants.length - a.variants.length), (part) => part.name, [
      ['Part', 'name', (part) => html`${part.name}<small>${part.type}</small>`],
      ['Served by', '', serving],
      ['Calls inside', 'number', (part) => number(part.calls)],
      ['Swap', 'wide actions', (part) => html`<div class="row end">${alternatives(part).map(({ name, failed }) =>
        html`<button @click=${() => swap(peer, part, name)}>Use ${name}${failed ? ' (failed last time)' : ''}</button>`)}</div>`],
    ])}</section>
    ${commands(commandsOf([{ path, command: ['parts'] }]))}`;
}
