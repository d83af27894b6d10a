// A curve over time. uPlot loads after the first view.

import { html } from '../lib/lit-html/lit-html.js';

/** @typedef {{label: string, seconds: number[], values: number[], format: (value: number) => string}} Curve */

class Chart extends HTMLElement {
  /** @type {import('uplot') | undefined} */
  #plot;
  /** @type {Curve} */
  #curve = { label: '', seconds: [], values: [], format: String };
  #resizes = new ResizeObserver(() => this.#plot?.setSize(this.#size()));

  /** @param {Curve} curve */
  set curve(curve) {
    this.#curve = curve;
    this.#plot?.setData([curve.seconds, curve.values]);
  }

  /** The legend takes the rest of the height. */
  #size() {
    return { width: this.clientWidth, height: this.clientHeight * 0.83 };
  }

  async connectedCallback() {
    /** @type {{default: typeof import('uplot')}} */
    const { default: Plot } = await import(import.meta.resolve('../lib/uplot/dist/uPlot.esm.js'));
    if (!this.isConnected) return;
    const style = getComputedStyle(this);
    const rem = Number.parseFloat(style.fontSize);
    /** @param {string} name */
    const colour = (name, alpha = '') => () => style.getPropertyValue(name) + alpha;
    const axis = { stroke: colour('--muted'), font: `${Math.round(rem * 0.8)}px ${style.fontFamily}`, ticks: { show: false } };
    const { label, seconds, values, format } = this.#curve;
    /** @param {number} second @param {boolean} exact */
    const clock = (second, exact) => new Date(second * 1000).toLocaleTimeString('en-GB', { timeStyle: exact ? 'medium' : 'short' });
    this.#plot = new Plot({
      ...this.#size(),
      cursor: { y: false, drag: { x: false } },
      scales: { y: { range: (_, min, max) => [Math.min(0, min * 1.1), Math.max(4, max * 1.1)] } },
      axes: [
        { ...axis, size: 2 * rem, space: 6 * rem, grid: { show: false },
          values: (_, ticks) => ticks.map((tick) => (tick % 1 ? '' : clock(tick, ticks.some((other) => other % 60)))) },
        { ...axis, size: 4.5 * rem, space: 2 * rem, grid: { stroke: colour('--line'), width: 1 }, values: (_, ticks) => ticks.map(format) },
      ],
      series: [
        { value: (_, second) => (second === null ? '–' : clock(second, true)) },
        { label, stroke: colour('--accent'), fill: colour('--accent', '22'), width: 2, points: { show: false },
          value: (_, v) => (v === null ? '–' : format(v)) },
      ],
    }, [seconds, values], this);
    this.#resizes.observe(this);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
    this.#plot?.destroy();
  }
}

customElements.define('holdfast-chart', Chart);

/** @param {Curve} curve */
export function chart(curve) {
  const { label, values, format } = curve;
  const words = `${label}: ${format(values.at(-1) ?? 0)} now, ${format(Math.max(0, ...values))} at most`;
  return html`<holdfast-chart role="img" aria-label=${words} .curve=${curve}></holdfast-chart>`;
}
