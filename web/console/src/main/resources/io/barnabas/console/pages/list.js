// Lists that the server filters, sorts and pages.
import { useEffect, useState } from './lib/hooks.js';
import { query, useData } from './api.js';
import { number } from './format.js';
import { t } from './text.js';
import { html, Loaded, queryOfPlace, Search, setQuery, Sorted } from './ui.js';

/**
 * @typedef {object} Options
 * @property {number} [everyMs] 0 loads the list once
 * @property {number} [rows]
 * @property {string} [sort] the initial sort column
 * @property {boolean} [down]
 * @property {string[]} [filters] the names of further query parameters that the user sets
 * @property {Record<string, unknown>} [fixed] parameters that the page sets
 * @property {boolean} [isLocal] keeps the state out of the URL, for a list within another page
 * @property {(path: string, everyMs: number, evenHidden: boolean) => ReturnType<typeof useData>} [load]
 * @typedef {ReturnType<typeof useList>} List
 */

/**
 * Loads one page of a list. The search, sort order and page number are kept in the URL.
 * @param {string} path
 * @param {Options} options
 */
export const useList = (path, { everyMs = 5000, rows = 50, sort = '', down = false, filters = [], fixed = {}, isLocal = false, load = useData } = {}) => {
  const [local, setLocal] = useState({});
  const asked = isLocal ? new URLSearchParams(local) : queryOfPlace();
  const order = asked.has('sort') ? { by: asked.get('sort'), down: asked.get('down') === 'true' } : { by: sort, down };
  const page = Math.max(0, Math.floor(Number(asked.get('page'))) || 0);
  /** @type {Record<string, unknown>} */
  const values = { ...Object.fromEntries(['search', ...filters].map((name) => [name, asked.get(name) ?? ''])), sort: order.by, down: order.down, rows, ...fixed };
  /** @param {Record<string, unknown>} changed */
  const change = (changed, replace = 'search' in changed) =>
    (isLocal ? setLocal({ ...local, page: '', ...changed }) : setQuery({ page: '', ...changed }, replace));
  return { ...load(query(path, { ...values, page: page || '' }), everyMs, !everyMs), values, order, page, rows, change };
};

/** @param {{ list: List, label?: string }} props */
export const ListSearch = ({ list, label = t('Search') }) => html`
  <${Search} value=${list.values.search} label=${label} onInput=${(/** @type {string} */ search) => list.change({ search })} />`;

/** @param {{ list: List, name: string, label: string, options: string[][] }} props */
export const ListFilter = ({ list, name, label, options }) => html`
  <select name=${name} aria-label=${label} value=${list.values[name]}
    onChange=${(/** @type {{ target: HTMLSelectElement }} */ event) => list.change({ [name]: event.target.value })}>
    ${options.map(([value, title]) => html`<option value=${value}>${title}</option>`)}</select>`;

/** A column by which the list can be sorted. @param {{ list: List }} props */
export const Column = ({ list, ...column }) => html`
  <${Sorted} ...${column} order=${list.order} onSort=${(/** @type {List['order']} */ order) => list.change({ sort: order.by, down: order.down })} />`;

/** @param {{ list: List, total: number }} props */
export const Pager = ({ list: { page, rows, change, isCurrent }, total }) => {
  const last = Math.max(0, Math.ceil(total / rows) - 1);
  useEffect(() => {
    if (isCurrent && page > last) {
      change({ page: last || '' }, true);
    }
  });
  return last > 0 && html`
    <div class="row spread small soft">
      <span>${t('{from}–{to} of {total}', { from: number(page * rows + 1), to: number(Math.min(total, (page + 1) * rows)), total: number(total) })}</span>
      <span class="row">
        <button type="button" class="button" disabled=${!page} onClick=${() => change({ page: page - 1 || '' })}>${t('Previous')}</button>
        <button type="button" class="button" disabled=${page >= last} onClick=${() => change({ page: page + 1 })}>${t('Next')}</button></span>
    </div>`;
};

/**
 * The loaded rows as a table; the children are its headings.
 * @param {{ list: List, row: (row: never) => unknown, empty: unknown, children: unknown }} props
 */
export const Rows = ({ list, row, empty, children }) => html`
  ${list.data.total
    ? html`<div class="card scroll"><table><thead><tr>${children}</tr></thead><tbody>${list.data.rows.map(row)}</tbody></table></div>`
    : html`<div class="card empty">${empty}</div>`}
  <${Pager} list=${list} total=${list.data.total} />`;

/** Like Rows, but also shows the loading and error states. @param {Parameters<typeof Rows>[0]} props */
export const Table = (props) => html`<${Loaded} of=${props.list}>${() => html`<${Rows} ...${props} />`}<//>`;
