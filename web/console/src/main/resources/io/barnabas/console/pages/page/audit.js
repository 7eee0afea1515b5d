import { useState } from '../lib/hooks.js';
import { useData } from '../api.js';
import { fullTime, number, time } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded, Search } from '../ui.js';

const kinds = {
  LOGGED_IN: { name: t('Authenticated'), tone: '' },
  NOT_LOGGED_IN: { name: t('Authentication failed'), tone: 'bad' },
  REFUSED: { name: t('Denied'), tone: 'warn' },
  CHANGED: { name: t('Changed'), tone: 'accent' },
};

const textOf = (event) => `${event.principal} ${event.host} ${event.what} ${kinds[event.kind].name}`.toLowerCase();

export const Audit = () => {
  const events = useData('/api/audit', 5000);
  const [search, setSearch] = useState('');
  return html`
    <${Head} title=${t('Audit log')} tip=${t('Recent authentications, denied requests and changes on this broker. Its audit log file has all of them.')} />
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Search')} onInput=${setSearch} /></div>
      <${Loaded} of=${events}>${(all) => {
        const found = all.filter((event) => textOf(event).includes(search.toLowerCase()));
        return found.length
          ? html`<div class="card scroll"><table>
              <thead><tr><th>${t('Time')}</th><th>${t('Principal')}</th><th>${t('Event')}</th><th class="num">${t('Result')}</th></tr></thead>
              <tbody>${found.map((event) => html`
                <tr><td class="nowrap soft" title=${fullTime(event.timeMs)}>${time(event.timeMs)}</td>
                  <td class="nowrap">${event.principal.replace('User:', '')} <span class="faint wide-only">${event.host}</span></td>
                  <td class="text">${event.what}${event.count > 1 && html` <span class="faint">× ${number(event.count)}</span>`}</td>
                  <td class="num"><span class="tag ${kinds[event.kind].tone}">${kinds[event.kind].name}</span></td></tr>`)}</tbody>
            </table></div>`
          : html`<div class="card empty">${t('No events found.')}</div>`;
      }}<//>
    </div>`;
};
