// The pending records of a schedule topic.
import { useState } from '../lib/hooks.js';
import { send } from '../api.js';
import { fullTime, number } from '../format.js';
import { Table, useList } from '../list.js';
import { Inline } from '../payload.js';
import { t } from '../text.js';
import { Dialog, html, tell } from '../ui.js';
import { Gaps } from './gaps.js';

/** @typedef {{ dueMs: number, message: import('./send.js').Message }} Row */

/** @param {{ topic: string, target: string }} props */
export const Scheduled = ({ topic, target }) => {
  const path = `/api/topics/${encodeURIComponent(topic)}/scheduled`;
  const list = useList(path, { rows: 20, filters: ['from'], fixed: { formats: 'saved' } });
  const [chosen, setChosen] = useState(null);
  const cancel = async () => {
    await send('DELETE', `${path}/${chosen.message.partition}/${chosen.message.offset}`);
    tell(t('The scheduled message is cancelled.'));
    list.reload();
  };
  /** @param {Row} row */
  const line = (row) => html`
    <tr class="scheduled" key="${row.message.partition}/${row.message.offset}"><td class="nowrap">${fullTime(row.dueMs)}</td>
      <td class="mono"><span class="preview"><${Inline} of=${row.message.key} /></span></td>
      <td class="mono wide-only"><span class="preview">${row.message.headers.findLast(({ name }) => name === 'schedule-id')?.value.text}</span></td>
      <td class="value mono wide-only"><span class="preview"><${Inline} of=${row.message.value} /></span></td>
      <td class="num"><button class="button quiet" onClick=${() => setChosen(row)}>${t('Cancel…')}</button></td></tr>`;
  return html`
    <div class="row spread">
      <span>${t('Target')}: <a class="name" href="/topics/${encodeURIComponent(target)}">${target}</a>
        ${list.data && ` · ${t('Pending: {pending} · Overdue: {overdue}', { pending: number(list.data.pending), overdue: number(list.data.overdue) })}`}</span>
      <label class="check soft">${t('Due from')}<input type="datetime-local" step="1" name="from"
        onChange=${(/** @type {{ target: HTMLInputElement }} */ event) => list.change({ from: Date.parse(event.target.value) || '' })} /></label></div>
    ${list.data?.problems.map((/** @type {string} */ problem) => html`<div class="notice bad" role="alert"><div>${problem[0].toUpperCase() + problem.slice(1)}</div></div>`)}
    <${Gaps} unavailable=${list.data?.unavailable} />
    <${Table} list=${list} row=${line} empty=${t('No pending messages.')}>
      <th>${t('Due')}</th><th>${t('Key')}</th><th class="wide-only">ID</th><th class="wide-only">${t('Value')}</th><th></th><//>
    ${chosen && html`<${Dialog} danger title=${t('Cancel scheduled message')} action=${t('Never deliver it')} onDo=${cancel} onClose=${() => setChosen(null)}>
      <p>${t('Due')}: ${fullTime(chosen.dueMs)}</p><p class="mono scheduled-message"><${Inline} of=${chosen.message.key} /> <${Inline} of=${chosen.message.value} /></p><//>`}`;
};
