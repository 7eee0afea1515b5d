import { duration, number } from '../format.js';
import { Column, ListFilter, ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { Bar, follow, Head, html } from '../ui.js';
import { CsvLink } from './csv.js';

export const lagTip = t('End offset minus committed offset. Transaction markers, aborted messages and open transactions count too.');
export const timeLagTip = t('Age of the first message after the committed offset.');

/** @param {{ state: string }} props of a group of any type */
export const GroupState = ({ state }) => html`<span class="nowrap"><span class="dot ${{ Stable: 'good', Empty: '', Dead: '' }[state] ?? 'warn'}"></span> ${t(state)}</span>`;

/** Brokers before Kafka 3.8 name no type, and have only classic groups. @param {{ protocol: string }} group */
export const typeOf = ({ protocol }) => t(protocol || 'classic');

/** By trend: its name, colour and meaning. */
export const trends = {
  STALLED: [t('Stalled'), 'bad', t('The group has members, but a committed offset has not advanced for a minute.')],
  WAITING: [t('Waits for a transaction'), 'warn', t('An open transaction holds back read_committed consumers of its partitions.')],
  GROWING: [t('Lag is growing'), 'warn', t('The group commits offsets, but producers write faster.')],
  STOPPED: [t('Stopped'), '', t('Partitions with unread messages have no consumer, and have had no commit for a minute.')],
};

/** Without a committed offset the lag is unknown, not 0. */
export const Lag = ({ of: { lag, isComplete } }) => html`${lag < 0 ? '–' : number(lag)}${!isComplete && html` <span class="tag bad">${t('incomplete')}</span>`}`;

/** A lag of transaction markers alone has no age. */
export const timeLagOf = ({ lagMs }) => (lagMs > 0 ? duration(lagMs) : '–');

export const groupPath = ({ id, protocol }) => `/${protocol === 'share' ? 'queues' : 'groups'}/${encodeURIComponent(id)}`;

export const GroupTable = ({ list, empty }) => {
  const most = Math.max(1, ...(list.data?.rows ?? []).map((group) => group.lag));
  const row = (group) => {
    const [trend, tone, meaning] = trends[group.trend] ?? [];
    return html`
      <tr class="link" key=${group.id} onClick=${follow(groupPath(group))}>
        <td><a class="name" href=${groupPath(group)}>${group.id}</a></td>
        <td><${GroupState} state=${group.state} />${trend && html` <span class="tag ${tone}" title=${meaning}>${trend}</span>`}</td>
        <td class="wide-only soft">${typeOf(group)}</td>
        <td class="num wide-only">${group.protocol === 'share' ? '–' : number(group.members)}</td>
        <td class="num">${group.lag > 0 && html`<span class="wide-only"><${Bar} part=${group.lag / most} kind="warn" /></span>`}<${Lag} of=${group} /></td>
        <td class="num wide-only">${timeLagOf(group)}</td>
      </tr>`;
  };
  return html`
    <${Table} list=${list} row=${row} empty=${empty}>
      <${Column} list=${list} by="id" name=${t('Group')} /><${Column} list=${list} by="state" name=${t('State')} /><th class="wide-only">${t('Type')}</th>
      <${Column} list=${list} num wideOnly by="members" name=${t('Members')} />
      <${Column} list=${list} num by="lag" name=${t('Lag')} tip=${lagTip} />
      <${Column} list=${list} num wideOnly by="lagMs" name=${t('Time lag')} tip=${timeLagTip} /><//>`;
};

export const Groups = () => {
  const groups = useList('/api/groups', { sort: 'lag', down: true, filters: ['trend'] });
  return html`
    <${Head} title=${t('Consumer groups')} tip=${t('Classic, consumer and streams groups. Share groups have their own page.')}>
      <${CsvLink} path="/api/groups" values=${groups.values} /><//>
    <div class="stack">
      <div class="row"><${ListSearch} list=${groups} label=${t('Search groups')} />
        <${ListFilter} list=${groups} name="trend" label=${t('State')} options=${[['', t('All')], ...Object.entries(trends).map(([id, [name]]) => [id, name])]} /></div>
      <${GroupTable} list=${groups} empty=${t('No consumer groups found.')} />
    </div>`;
};
