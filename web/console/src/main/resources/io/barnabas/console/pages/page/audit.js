import { cluster } from '../api.js';
import { fullTime, number, time } from '../format.js';
import { ListFilter, ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { Head, html } from '../ui.js';

const kinds = {
  LOGGED_IN: { name: t('Authenticated'), tone: '' },
  LOGGED_OUT: { name: t('Logged out'), tone: '' },
  NOT_LOGGED_IN: { name: t('Authentication failed'), tone: 'bad' },
  REFUSED: { name: t('Denied'), tone: 'warn' },
  CHANGED: { name: t('Changed'), tone: 'accent' },
};

const row = (event) => html`
  <tr><td class="nowrap soft" title=${fullTime(event.timeMs)}>${time(event.timeMs)}</td>
    <td class="nowrap">${event.principal.replace('User:', '')} <span class="faint wide-only">${event.host}</span></td>
    <td class="text">${event.what}${event.count > 1 && html` <span class="faint">× ${number(event.count)}</span>`}</td>
    <td class="num"><span class="tag ${kinds[event.kind].tone}">${kinds[event.kind].name}</span></td></tr>`;

export const Audit = () => {
  const events = useList('/api/audit', { filters: ['kind'] });
  return html`
    <${Head} title=${t('Audit log')} tip=${cluster ? t('What visitors of this console have changed in this cluster.') : t('Recent authentications, denied requests and changes on this broker. Its audit log file has all of them.')} />
    <div class="stack">
      <div class="row"><${ListSearch} list=${events} />
        <${ListFilter} list=${events} name="kind" label=${t('Result')} options=${[['', t('All')], ...Object.entries(kinds).map(([kind, { name }]) => [kind, name])]} /></div>
      <${Table} list=${events} row=${row} empty=${t('No events found.')}>
        <th>${t('Time')}</th><th>${t('Principal')}</th><th>${t('Event')}</th><th class="num">${t('Result')}</th><//>
    </div>`;
};
