// The options of a pin as form fields, as parameters, and as words of a command.

import { count } from '../core/format.js';
import { state } from '../core/state.js';
import { html } from '../lib/lit-html/lit-html.js';

/** @param {Params} initial without a name, that field is left out @param {string} unchosen the first choice of copies */
export const optionFields = ({ name, copies, metadata = '' }, unchosen) => html`<div class="row">
    ${name === undefined ? '' : html`<label>Name<input name="name" value=${name} autocomplete="off"></label>`}
    <label>Copies<select name="copies">
      <option value="">${unchosen}</option><option value="-1" ?selected=${copies === '-1'}>On every peer</option>
      ${state.overview.peers.map((_, i) => html`<option value=${i + 1} ?selected=${Number(copies) === i + 1}>${count(i + 1, 'copy', 'copies')}</option>`)}
    </select></label>
  </div>
  <label>Metadata, one key=value on each line<textarea name="metadata" rows="2" .defaultValue=${metadata}></textarea></label>`;

/** @param {string} [text] @returns {[string, string][]} */
export const metadataOf = (text = '') =>
  text.split(/\r?\n/).filter((line) => line.trim()).map((line) => {
    const pair = /^\s*([^=\s][^=]*)=(.*)$/.exec(line);
    if (!pair) throw new Error(`metadata: found "${line}", expected key=value`);
    return [pair[1].trim(), pair[2].trim()];
  });

/** @param {Params} values @returns {Params} */
export const optionParams = ({ name, copies, metadata }) =>
  ({ name, replication: copies, ...Object.fromEntries(metadataOf(metadata).map(([key, value]) => [`meta-${key}`, value])) });

/** @param {Params} values */
export const optionWords = ({ name, copies, metadata }) => [
  ...(name ? ['--name', name] : []),
  ...(copies ? ['-rmin', copies, '-rmax', copies] : []),
  ...metadataOf(metadata).flatMap((pair) => ['--metadata', pair.join('=')]),
];
