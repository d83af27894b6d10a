// Every change goes through a dialog: a summary before, and a result for each request after.

import { explain, send } from '../core/api.js';
import { commandsOf } from '../core/shell.js';
import { bus, redraw, reload } from '../core/state.js';
import { html, render } from '../lib/lit-html/lit-html.js';
import { badge, commands, formValues } from './basics.js';

/** Opens a modal dialog that follows each redraw. @param {string} title @param {(close: () => void) => unknown} content */
export function openDialog(title, content) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  const draw = () => render(html`<h2>${title}</h2>${content(() => dialog.close())}`, dialog);
  dialog.setAttribute('aria-label', title);
  dialog.onclose = () => {
    bus.removeEventListener('redraw', draw);
    dialog.remove();
  };
  bus.addEventListener('redraw', draw);
  draw();
  dialog.showModal();
  return dialog;
}

/**
 * @typedef {object} Form
 * @property {string} title
 * @property {string} verb the label of the button that confirms
 * @property {(values: Params) => unknown} content
 * @property {Params} [values] what the fields hold at first
 * @property {boolean} [danger]
 */

/**
 * Asks before a change. `plan` throws if the values are wrong.
 * @param {Form} form @param {(values: Params) => {commands: string[], run: (dialog: HTMLDialogElement) => unknown}} plan
 */
export function ask({ title, verb, content, values = {}, danger }, plan) {
  let problem = '';
  const planned = () => {
    try {
      problem = '';
      return plan(values);
    } catch (error) {
      problem = explain(error);
      return undefined;
    }
  };
  /** @param {Event} event */
  const read = (event) => {
    values = formValues(event);
    redraw();
  };
  /** @param {Event} event */
  const submit = (event) => {
    read(event);
    planned()?.run(dialog);
  };
  const dialog = openDialog(title, (close) => html`<form @input=${read} @submit=${submit}>
    ${content(values)}${commands(planned()?.commands ?? [])}
    <div class="act" role="status">${problem}</div>
    <div class="row end">
      <button type="button" @click=${close}>Cancel</button><button class="primary ${danger ? 'danger' : ''}">${verb}</button>
    </div>
  </form>`);
}

/**
 * Asks, sends the requests one after another, and shows each result. If all fail, the form stays open for a correction.
 * @param {Form & {calls: (values: Params) => Call[], done: (answer: any) => unknown, meanwhile?: () => unknown}} action
 */
export function act(action) {
  ask(action, (values) => {
    const calls = action.calls(values);
    return { commands: commandsOf(calls), run: (form) => run(calls, form) };
  });

  /** @param {Call[]} calls @param {HTMLDialogElement} form */
  async function run(calls, form) {
    /** @type {unknown[]} */
    const results = [];
    let failures = 0;
    const dialog = openDialog(action.title, (close) => html`
      <ul class="lines" aria-live="polite">${calls.map((call, i) =>
        html`<li><bdi>${call.label}</bdi><span>${results[i] ?? badge('Working', 'work')}</span></li>`)}</ul>
      ${action.meanwhile?.()}
      <div class="row end"><button @click=${close}>${failures === calls.length ? 'Back' : 'Close'}</button></div>`);
    dialog.addEventListener('close', () => failures < calls.length && form.close());
    for (const call of calls) {
      try {
        results.push(action.done(await send(call)));
      } catch (error) {
        failures++;
        results.push(badge(explain(error), 'act'));
      }
      redraw();
    }
    reload();
  }
}
