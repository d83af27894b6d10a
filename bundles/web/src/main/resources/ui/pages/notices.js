// What the console shows when it cannot show current data.

import { explain, hasStatus, logIn } from '../core/api.js';
import { hasMajority, peerOf, withNames } from '../core/cluster.js';
import { duration } from '../core/format.js';
import { reload, state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';
import { answer, formValues, notice } from '../widgets/basics.js';

let loginProblem = '';

/** @param {Event} event */
async function submit(event) {
  const { user = '', password = '' } = formValues(event);
  loginProblem = await logIn(user, password).then(() => '', (error) => (hasStatus(error, 401) ? 'The user or the password is wrong.' : explain(error)));
  reload();
}

export const loginForm = () => html`<section class="login"><form @submit=${submit}>
  <h1>Log in</h1>
  <p class="muted">${state.token ? 'Your login has ended.' : 'Use a user of the REST API.'} A login lasts for an hour, or until you reload the page.</p>
  <label>User<input name="user" autocomplete="username" required autofocus></label>
  <label>Password<input name="password" type="password" autocomplete="current-password" required></label>
  <p class="act" role="alert">${loginProblem}</p>
  <button class="primary">Log in</button>
</form></section>`;

/** @param {unknown} error @returns {[string, string]} */
function words(error) {
  if (hasStatus(error, 0)) {
    return ['The connection to this node is lost', 'The other peers may be fine: open the console of one, or start this node again. This page keeps trying.'];
  }
  return [hasStatus(error, 503) ? 'The node is not ready' : 'This page cannot be loaded', explain(error)];
}

/** @param {unknown} error */
export const failure = (error) => answer('act', ...words(error));

/** @param {unknown} error undefined if the node is only slow @param {number} seconds */
export function staleNotice(error, seconds) {
  const [title, text] = error ? words(error) : ['This data is stale', 'The node is slow to answer.'];
  return notice(error ? 'act' : 'work', title, `What you see is ${duration(seconds)} old. ${text}`);
}

export function readinessNotice() {
  const obstacles = peerOf(state.overview.self)?.obstacles ?? [];
  if (!hasMajority()) {
    return notice('act', 'The node is not ready: the cluster has no majority',
      'Pinned content stays, but the pinset cannot change. Start the peers that are away.');
  }
  return obstacles.length ? notice('act', 'The node is not ready', withNames(obstacles.join('; '))) : '';
}
