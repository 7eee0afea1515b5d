import { useState } from '../lib/hooks.js';
import { query, send } from '../api.js';
import { number } from '../format.js';
import { ListSearch, Pager, useList } from '../list.js';
import { t } from '../text.js';
import { Dialog, Head, html, Loaded, tell, Tip } from '../ui.js';
import { useCurrent } from './current.js';
import { Note } from './gaps.js';
import { GroupState } from './groups.js';

/**
 * @typedef {{ inFlight: number, retrying: number, archiving: number, isBlocked: boolean }} Deliveries
 * @typedef {{ topic: string, partition: number, lag: number, startOffset: number, deliveries?: Deliveries }} Partition
 * @typedef {{ topic: string, exists: boolean, unsent: number, isComplete: boolean }} DeadLetters
 * @typedef {{ group: string, state: string, members: number, topics: string[], total: number, rows: Partition[], deadLetters?: DeadLetters, failure: string }} Queue
 */

/** @param {number | undefined} value negative if it is not known */
const count = (value) => (value === undefined || value < 0 ? '–' : number(value));

/** @param {string} topic */
const link = (topic) => html`<a class="name" href="/topics/${encodeURIComponent(topic)}">${topic}</a>`;

/**
 * Clamped at zero, because lag and deliveries are read at different times.
 * @param {Partition} partition
 */
const waiting = ({ lag, deliveries }) =>
  (lag < 0 || !deliveries ? -1 : Math.max(0, lag - deliveries.inFlight - deliveries.retrying - deliveries.archiving));

/** @param {{ partitions: Partition[] }} props */
const Partitions = ({ partitions }) => html`
  <div class="scroll"><table>
    <thead><tr><th>${t('Topic')}</th><th class="num">${t('Partition')}</th><th class="num"><${Tip} text=${t('Offsets that are not yet acknowledged or archived. Transaction markers count until a fetch passes them.')}>${t('Lag')}<//></th>
      <th class="num"><${Tip} text=${t('Waiting for a first delivery.')}>${t('Available')}<//></th>
      <th class="num"><${Tip} text=${t('Delivered to a member, and not yet acknowledged.')}>${t('Acquired')}<//></th>
      <th class="num"><${Tip} text=${t('Released or timed out, and available for another delivery.')}>${t('Released')}<//></th>
      <th class="num"><${Tip} text=${t('Waiting to be written to the dead-letter topic.')}>${t('Archiving')}<//></th>
      <th class="num"><${Tip} text=${t('The offset that holds the group back.')}>${t('Oldest unfinished')}<//></th></tr></thead>
    <tbody>${partitions.map((one) => html`
      <tr key=${`${one.topic}-${one.partition}`}><td>${link(one.topic)}</td><td class="num">${one.partition}</td>
        <td class="num">${count(one.lag)}</td><td class="num">${count(waiting(one))}</td>
        <td class="num">${count(one.deliveries?.inFlight)}</td><td class="num">${count(one.deliveries?.retrying)}</td>
        <td class="num">${one.deliveries?.isBlocked && html`<span class="tag bad">${t('blocked')}</span> `}${count(one.deliveries?.archiving)}</td>
        <td class="num">${one.lag > 0 && one.startOffset >= 0
          ? html`<a class="ref" href=${query(`/topics/${encodeURIComponent(one.topic)}`, { from: 'offset', at: one.startOffset, partition: one.partition })}>${number(one.startOffset)}</a>`
          : '–'}</td></tr>`)}</tbody>
  </table></div>`;

/** @param {{ dead: DeadLetters, onResend: () => void }} props */
const Dead = ({ dead, onResend }) => (dead.exists
  ? html`<div class="row"><span>${t('Dead letters: {n}', { n: `${dead.isComplete ? '' : '≥ '}${count(dead.unsent)}` })}</span>${link(dead.topic)}
      ${(dead.unsent > 0 || !dead.isComplete) && html`<button class="button" onClick=${onResend}>${t('Resend…')}</button>`}</div>`
  : html`<span class="tag bad">${t('The dead-letter topic {topic} does not exist', { topic: dead.topic })}</span>`);

/** @param {string} group */
export const queuePath = (group) => `/queues/${encodeURIComponent(group)}`;

/** @param {{ queue: Queue, isInList: boolean, onResend: () => void }} props */
const Card = ({ queue, isInList, onResend }) => html`
  <section class="card">
    <header>
      <div class="row"><h2><a href=${queuePath(queue.group)}>${queue.group}</a></h2><${GroupState} state=${queue.state} />
        <span class="soft">${t('Members: {n}', { n: count(queue.members) })}</span></div>
      ${queue.deadLetters && html`<${Dead} dead=${queue.deadLetters} onResend=${onResend} />`}
    </header>
    ${queue.failure ? html`<div class="body"><${Note}>${queue.failure}<//></div>` : html`<${Partitions} partitions=${queue.rows} />`}
    ${isInList && queue.total > queue.rows.length && html`
      <div class="body"><a class="ref" href=${queuePath(queue.group)}>${t('Show all {n} partitions', { n: number(queue.total) })}</a></div>`}
  </section>`;

/** @param {{ queue: Queue, onDone: () => void, onClose: () => void }} props */
const ResendDialog = ({ queue, onDone, onClose }) => {
  const from = queue.deadLetters?.topic;
  const to = queue.topics;
  const resend = async () => {
    const result = await send('POST', `/api/queues/${encodeURIComponent(queue.group)}/resend`, { from, to });
    onDone();
    const said = t('Resent: {sent}. Skipped: {skipped}. Remaining: {remaining}.',
      { sent: number(result.sent), skipped: number(result.skipped), remaining: number(result.remaining) });
    if (result.failure) {
      throw new Error(`${said} ${result.failure}`);
    }
    tell(said, result.skipped > 0 ? 'bad' : 'good');
  };
  return html`
    <${Dialog} title=${queue.group} action=${t('Resend dead letters')} onDo=${resend} onClose=${onClose}>
      <p>${t('The dead letters of this group are appended to {to} as new records, up to 10,000 at a time.', { to: to.join(', ') })}</p>
      <p class="soft">${t('Every group that reads there gets them. They also stay in {from}.', { from })}</p><//>`;
};

/** All share groups, or one with all its partitions. @param {{ parts: string[] }} props */
export const Queues = ({ parts: [group] }) => {
  const loaded = useList(group ? `/api${queuePath(group)}` : '/api/queues', { everyMs: 3000, rows: group ? 50 : 10, load: useCurrent });
  const [resent, setResent] = useState(null);
  /** @param {Queue} queue */
  const card = (queue) => html`<${Card} key=${queue.group} queue=${queue} isInList=${!group} onResend=${() => setResent(queue)} />`;
  return html`
    ${group
      ? html`<${Head} title=${group} above=${html`<a class="crumb" href="/queues">${t('Share groups')}</a>`} />`
      : html`<${Head} title=${t('Share groups')} tip=${t('Queues (KIP-932): members share partitions and acknowledge each record.')} />`}
    <div class="stack">
      <div class="row"><${ListSearch} list=${loaded} label=${group ? t('Search topics') : t('Search groups')} /></div>
      <${Loaded} of=${loaded}>${() => html`
        ${!group && loaded.data.total === 0 && html`<div class="card empty">${t('No share groups found.')}</div>`}
        ${group ? card(loaded.data) : loaded.data.rows.map(card)}
        <${Pager} list=${loaded} total=${loaded.data.total} />`}<//>
    </div>
    ${resent && html`<${ResendDialog} queue=${resent} onDone=${loaded.reload} onClose=${() => setResent(null)} />`}`;
};
