// What all pages share. A module changes it and then calls redraw().

export const state = {
  /** @type {Overview} */
  overview: { self: '', path: '', pins: 0, peers: [] },
  /** Only here: no cookie and no storage holds it. */
  token: '',
  /** The node's clock minus the browser's, in milliseconds. */
  clockOffset: 0,
  toast: '',
};

export const bus = new EventTarget();
export const redraw = () => bus.dispatchEvent(new Event('redraw'));
export const reload = () => bus.dispatchEvent(new Event('reload'));

let toastTimer = 0;

/** @param {string} text */
export function toast(text) {
  state.toast = text;
  redraw();
  clearTimeout(toastTimer);
  toastTimer = text ? setTimeout(() => toast(''), 4000) : 0;
}
