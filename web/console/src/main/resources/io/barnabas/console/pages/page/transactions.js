import { duration, fullTime, number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded } from '../ui.js';
import { useCurrent } from './current.js';
import { Note } from './gaps.js';

/** @typedef {{ transactionalId: string, state: string, producerId: string, coordinator: number, startMs: number, timeoutMs: number, partitions: string[] }} Transaction */

/** @param {{ rows: Transaction[], undescribed: number }} open */
const List = ({ rows, undescribed }) => html`
  <div class="stack">
    ${undescribed > 0 && html`<${Note}>${t('{n} more are open. List them with kafka-transactions.sh.', { n: number(undescribed) })}<//>`}
    ${rows.length === 0
      ? html`<div class="card empty">${t('No open transactions.')}</div>`
      : html`<div class="card scroll"><table>
          <thead><tr><th>${t('Transactional ID')}</th><th>${t('State')}</th><th class="num">${t('Duration')}</th><th class="num">${t('Timeout')}</th>
            <th class="num">${t('Producer ID')}</th><th class="num">${t('Coordinator')}</th><th>${t('Partitions')}</th></tr></thead>
          <tbody>${rows.map((row) => html`
            <tr key=${row.transactionalId}><td><span class="name">${row.transactionalId}</span></td><td><span class="tag">${t(row.state)}</span></td>
              <td class="num" title=${fullTime(row.startMs)}>${row.startMs < 0 ? '–' : duration(Math.max(0, Date.now() - row.startMs))}</td>
              <td class="num">${duration(row.timeoutMs)}</td><td class="num">${row.producerId}</td><td class="num">${row.coordinator}</td>
              <td class="mono"><span class="inline name">${row.partitions.join(', ')}</span></td></tr>`)}</tbody>
        </table></div>`}
  </div>`;

export const Transactions = () => html`
  <${Head} title=${t('Transactions')} tip=${t('An open transaction holds back read_committed consumers of its partitions.')} />
  <${Loaded} of=${useCurrent('/api/transactions', 5000)}>${List}<//>`;
