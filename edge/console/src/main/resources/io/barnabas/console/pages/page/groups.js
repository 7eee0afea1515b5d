import { useState } from '../lib/hooks.js';
import { useData } from '../api.js';
import { brief, duration, number } from '../format.js';
import { t } from '../text.js';
import { Bar, follow, Head, html, Loaded, Search, Sorted } from '../ui.js';
import { CsvLink } from './csv.js';

export const stateTone = (state) => ({ Stable: 'good', Empty: '', Dead: '' })[state] ?? 'warn';

export const Groups = () => {
  const [search, setSearch] = useState('');
  const [order, setOrder] = useState({ by: 'lag', down: true });
  const groups = useData('/api/groups', 5000);
  return html`
    <${Head} title=${t('Groups')} note=${t('Who reads what, and how far behind.')}><${CsvLink} path="/api/groups" /><//>
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Search groups')} onInput=${setSearch} /></div>
      <${Loaded} of=${groups}>${(all) => {
        const most = Math.max(1, ...all.map((group) => group.lag));
        const value = { id: (group) => group.id, members: (group) => group.members.length, lag: (group) => group.lag, lagMs: (group) => group.lagMs }[order.by];
        const compare = (a, b) => (value(a) < value(b) ? -1 : value(a) > value(b) ? 1 : a.id < b.id ? -1 : 1) * (order.down ? -1 : 1);
        const shown = all.filter((group) => group.id.toLowerCase().includes(search.toLowerCase())).sort(compare);
        return shown.length
          ? html`<div class="card scroll"><table>
              <thead><tr>
                <${Sorted} by="id" name=${t('Group')} order=${order} onSort=${setOrder} />
                <th>${t('State')}</th>
                <${Sorted} num by="members" name=${t('Members')} order=${order} onSort=${setOrder} />
                <${Sorted} num by="lag" name=${t('Left to read')} order=${order} onSort=${setOrder} />
                <${Sorted} num by="lagMs" name=${t('Behind')} order=${order} onSort=${setOrder} />
              </tr></thead>
              <tbody>${shown.map((group) => {
                const path = `/groups/${encodeURIComponent(group.id)}`;
                return html`<tr class="link" key=${group.id} onClick=${follow(path)}>
                  <td><a class="name" href=${path}>${group.id}</a></td>
                  <td class="nowrap"><span class="dot ${stateTone(group.state)}"></span> ${t(group.state)}</td>
                  <td class="num">${number(group.members.length)}</td>
                  <td class="num">${group.lag > 0 && html`<span class="wide-only"><${Bar} part=${group.lag / most} kind="warn" /></span>`}${brief(group.lag)}
                    ${group.partitions.some((partition) => partition.end < 0) && html` <span class="tag bad">${t('incomplete')}</span>`}</td>
                  <td class="num">${group.lag ? duration(group.lagMs) : '–'}</td>
                </tr>`;
              })}</tbody></table></div>`
          : html`<div class="card empty">${search ? t('No group is called that.') : t('No group has read anything yet.')}</div>`;
      }}<//>
    </div>`;
};
