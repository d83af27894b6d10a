// Chooses the page, keeps its data fresh, and draws the frame around it.

import { add, addFiles, isUploading, uploadList } from './actions/add.js';
import { explain, get, hasStatus, open } from './core/api.js';
import { nameOf, peerOf } from './core/cluster.js';
import { bus, redraw, state, toast } from './core/state.js';
import { dropped } from './core/upload.js';
import { html, render } from './lib/lit-html/lit-html.js';
import { contentPage } from './pages/content.js';
import { failure, loginForm, readinessNotice, staleNotice } from './pages/notices.js';
import { overviewPage } from './pages/overview.js';
import { partsPage } from './pages/parts.js';
import { peersPage } from './pages/peers.js';
import { pinPage } from './pages/pin.js';
import { pinsPage } from './pages/pins.js';
import { answer } from './widgets/basics.js';

const REFRESH_MS = 2000;
const EVENT_PAUSE_MS = 250;
const STALE_MS = 8000;

const TABS = [
  { path: '', title: 'Overview', page: overviewPage },
  { path: 'pins', title: 'Pins', page: pinsPage },
  { path: 'content', title: 'Content', page: contentPage },
  { path: 'peers', title: 'Peers', page: peersPage },
  { path: 'parts', title: 'Parts', page: partsPage },
];

/** @type {{view?: () => unknown, at: number, error?: unknown}} */
let shown = { at: 0 };
/** @type {AbortController | undefined} */
let loading;
/** @type {AbortController | undefined} */
let following;
let timer = 0;

function route() {
  const [path, query] = location.hash.split('?');
  const [, name = '', id = ''] = path.split('/');
  return { tab: TABS.find((tab) => tab.path === name) ?? TABS[0], id, params: Object.fromEntries(new URLSearchParams(query)) };
}

/** @param {number} ms */
function loadIn(ms) {
  clearTimeout(timer);
  timer = setTimeout(() => document.hidden || load(), ms);
}

async function load() {
  clearTimeout(timer);
  loading?.abort();
  loading = new AbortController();
  const { signal } = loading;
  const began = Date.now();
  const now = route();
  const overview = get('/overview', signal).then((/** @type {Overview} */ loaded) => {
    state.overview = loaded;
    state.clockOffset = (peerOf(loaded.self)?.clock ?? Date.now()) - Date.now();
    return loaded;
  });
  const loaded = await Promise.all([(now.id ? pinPage : now.tab.page)(now, overview, signal), overview])
    .then(([view]) => ({ view, at: Date.now() }), (error) => ({ ...shown, error }));
  if (signal.aborted) return;
  loading = undefined;
  shown = loaded;
  redraw();
  if (hasStatus(shown.error, 401)) {
    closeDialogs();
    return;
  }
  loadIn(shown.error ? REFRESH_MS : Math.max(REFRESH_MS, Date.now() - began));
  if (!shown.error && !following && !document.hidden) follow();
}

/** Loads at once when a peer, a daemon or a part changes. Pins change too often for that, so the timer covers them. */
async function follow() {
  following = new AbortController();
  try {
    const response = await open('/events?kind=peer_up,peer_down,leader,ipfs_up,ipfs_down,part,drain,peer_removed', { signal: following.signal });
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
      if (chunk.value.includes('event:') && !loading) loadIn(EVENT_PAUSE_MS);
    }
  } catch {
    // The next load shows what is wrong, and opens the stream again.
  }
  following = undefined;
}

function closeDialogs() {
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
}

function content() {
  const { view, at, error } = shown;
  if (hasStatus(error, 401)) return loginForm();
  if (!view) return error ? failure(error) : answer('', 'Loading…');
  const stale = error || Date.now() - at > STALE_MS;
  return html`${stale ? staleNotice(error, (Date.now() - at) / 1000) : readinessNotice()}<div class="view ${stale ? 'stale' : ''}">${view()}</div>`;
}

function draw() {
  const { tab } = route();
  const known = state.overview.self && !hasStatus(shown.error, 401);
  document.title = [tab.title, known && nameOf(state.overview.self), 'Holdfast'].filter(Boolean).join(' · ');
  render(html`<header>
      <span class="brand"><img src="icon.svg" alt="">Holdfast</span>
      <nav aria-label="Pages">${TABS.map((one) => html`<a href="#/${one.path}" aria-current=${one === tab ? 'page' : 'false'}>${one.title}</a>`)}</nav>
      ${known ? html`<bdi class="muted">${nameOf(state.overview.self)}</bdi>
        ${state.token ? html`<button @click=${() => location.reload()}>Log out</button>` : ''}
        <button class="primary" @click=${() => add()}>Add</button>` : ''}
    </header>
    <main tabindex="-1">${uploadList()}${content()}<div class="toast" role="status">${state.toast}</div></main>`, document.body);
}

/** @param {DragEvent} event */
function drag(event) {
  if (!event.dataTransfer?.types.includes('Files')) return;
  event.preventDefault();
  document.body.classList.toggle('dropping', event.type === 'dragover');
  if (event.type === 'drop') {
    closeDialogs();
    dropped(event.dataTransfer).then(addFiles, (error) => toast(explain(error)));
  }
}

bus.addEventListener('redraw', draw);
bus.addEventListener('reload', load);
addEventListener('dragover', drag);
addEventListener('dragleave', drag);
addEventListener('drop', drag);
addEventListener('beforeunload', (event) => isUploading() && event.preventDefault());
addEventListener('hashchange', () => {
  shown = { at: 0 };
  closeDialogs();
  draw();
  document.querySelector('main')?.focus({ preventScroll: true });
  load();
});
// A browser has six connections to a host, so a hidden tab must give its stream back.
document.addEventListener('visibilitychange', () => (document.hidden ? following?.abort() : load()));
setInterval(redraw, 1000);
draw();
load();
