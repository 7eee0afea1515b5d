import { duration, fullTime, number } from '../format.js';
import { ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { Head, html } from '../ui.js';
import { useCurrent } from './current.js';
import { Note } from './gaps.js';

/** @typedef {{ transactionalId: string, state: string, producerId: string, coordinator: number, startMs: number, timeoutMs: number, partitions: string[] }} Transaction */

/** @param {Transaction} open */
const row = (open) => html`
  <tr key=${open.transactionalId}><td><span class="name">${open.transactionalId}</span></td><td><span class="tag">${t(open.state)}</span></td>
    <td class="num" title=${fullTime(open.startMs)}>${open.startMs < 0 ? '–' : duration(Math.max(0, Date.now() - open.startMs))}</td>
    <td class="num">${duration(open.timeoutMs)}</td><td class="num">${open.producerId}</td><td class="num">${open.coordinator}</td>
    <td class="mono"><span class="inline name">${open.partitions.join(', ')}</span></td></tr>`;

export const Transactions = () => {
  const list = useList('/api/transactions', { load: useCurrent });
  return html`
    <${Head} title=${t('Transactions')} tip=${t('An open transaction holds back read_committed consumers of its partitions.')} />
    <div class="stack">
      <div class="row"><${ListSearch} list=${list} label=${t('Transactional ID')} /></div>
      ${list.data?.undescribed > 0 && html`<${Note}>${t('{n} more are open. Search for their transactional IDs.', { n: number(list.data.undescribed) })}<//>`}
      <${Table} list=${list} row=${row} empty=${list.values.search ? t('Nothing matches the search.') : t('No open transactions.')}>
        <th>${t('Transactional ID')}</th><th>${t('State')}</th><th class="num">${t('Duration')}</th><th class="num">${t('Timeout')}</th>
        <th class="num">${t('Producer ID')}</th><th class="num">${t('Coordinator')}</th><th>${t('Partitions')}</th><//>
    </div>`;
};
