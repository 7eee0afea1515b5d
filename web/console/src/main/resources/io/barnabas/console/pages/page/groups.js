import { useState } from '../lib/hooks.js';
import { useData } from '../api.js';
import { brief, duration, number } from '../format.js';
import { t } from '../text.js';
import { Bar, follow, Head, html, Loaded, Search, Sorted } from '../ui.js';
import { CsvLink } from './csv.js';

export const lagTip = t('End offset minus committed offset. Transaction markers, aborted messages and open transactions count too.');
export const timeLagTip = t('Age of the first message after the committed offset.');

/** @param {{ state: string }} props of a group of any type */
export const GroupState = ({ state }) => html`<span class="nowrap"><span class="dot ${{ Stable: 'good', Empty: '', Dead: '' }[state] ?? 'warn'}"></span> ${t(state)}</span>`;

/** Brokers before Kafka 3.8 name no type, and have only classic groups. @param {{ protocol: string }} group */
export const typeOf = ({ protocol }) => t(protocol || 'classic');

/** Without a committed offset the lag is unknown, not 0. @param {{ lag: number }[]} partitions */
export const lagOf = (partitions) => {
  const known = partitions.filter(({ lag }) => lag >= 0);
  return known.length ? brief(known.reduce((sum, { lag }) => sum + lag, 0)) : '–';
};

/** A lag of transaction markers alone has no age. @param {{ lagMs: number }[]} partitions */
export const timeLagOf = (partitions) => {
  const most = partitions.reduce((max, { lagMs }) => Math.max(max, lagMs), 0);
  return most > 0 ? duration(most) : '–';
};

export const Groups = () => {
  const [search, setSearch] = useState('');
  const [order, setOrder] = useState({ by: 'lag', down: true });
  const groups = useData('/api/groups', 5000);
  return html`
    <${Head} title=${t('Consumer groups')} tip=${t('Classic, consumer and streams groups. Share groups have their own page.')}><${CsvLink} path="/api/groups" /><//>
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
                <th>${t('State')}</th><th class="wide-only">${t('Type')}</th>
                <${Sorted} num wideOnly by="members" name=${t('Members')} order=${order} onSort=${setOrder} />
                <${Sorted} num by="lag" name=${t('Lag')} tip=${lagTip} order=${order} onSort=${setOrder} />
                <${Sorted} num wideOnly by="lagMs" name=${t('Time lag')} tip=${timeLagTip} order=${order} onSort=${setOrder} />
              </tr></thead>
              <tbody>${shown.map((group) => {
                const path = `/groups/${encodeURIComponent(group.id)}`;
                return html`<tr class="link" key=${group.id} onClick=${follow(path)}>
                  <td><a class="name" href=${path}>${group.id}</a></td>
                  <td><${GroupState} state=${group.state} /></td><td class="wide-only soft">${typeOf(group)}</td>
                  <td class="num wide-only">${number(group.members.length)}</td>
                  <td class="num">${group.lag > 0 && html`<span class="wide-only"><${Bar} part=${group.lag / most} kind="warn" /></span>`}${lagOf(group.partitions)}
                    ${group.partitions.some((partition) => partition.end < 0) && html` <span class="tag bad">${t('incomplete')}</span>`}</td>
                  <td class="num wide-only">${timeLagOf(group.partitions)}</td>
                </tr>`;
              })}</tbody></table></div>`
          : html`<div class="card empty">${t('No consumer groups found.')}</div>`;
      }}<//>
    </div>`;
};
