// The details of one message.
import { inCluster, query, useData } from '../api.js';
import { bytes, fullTime, number } from '../format.js';
import { ListSearch, Table, useList } from '../list.js';
import { Inline, Whole } from '../payload.js';
import { t } from '../text.js';
import { copy, html, Tip } from '../ui.js';
import { Note } from './gaps.js';
import { groupPath, typeOf } from './groups.js';

/**
 * @typedef {import('./send.js').Message} Message
 * @typedef {{ id: string, protocol: string, committed: number, hasPassed: boolean, record: { state: string, deliveries: number } | null, failure: string }} Position
 */

/** @type {Record<string, string[]>} the label, colour and explanation of each state of a share group's record */
const shareStates = {
  AVAILABLE: [t('Available'), 'warn'],
  ACQUIRED: [t('Acquired'), 'warn'],
  ACKNOWLEDGED: [t('Acknowledged'), 'good'],
  ARCHIVING: [t('Archiving'), 'bad', t('Waiting to be written to the dead-letter topic.')],
  ARCHIVED: [t('Archived'), 'bad', t('It will not be delivered again.')],
  FINISHED: [t('Passed'), 'good', t('It was acknowledged, archived or skipped. Brokers no longer store which.')],
  UNKNOWN: [t('unknown'), '', t('The partition’s leader does not tell the state of a record. Apache Kafka never does.')],
};

/** @param {Position} position */
const stateOf = ({ committed, hasPassed, record, failure }) => {
  if (record) {
    return shareStates[record.state];
  }
  if (failure || committed < 0) {
    return failure ? [t('unknown'), 'bad', failure] : [t('No offset in this partition'), ''];
  }
  return [hasPassed ? t('Passed') : t('Not yet passed'), hasPassed ? 'good' : 'warn', `${t('Committed offset')}: ${number(committed)}`];
};

/** @param {Position} position */
const positionRow = (position) => {
  const [name, tone, meaning] = stateOf(position);
  const deliveries = position.record?.deliveries ?? -1;
  return html`
    <tr><td class="setting"><a class="ref" href=${groupPath(position)}>${position.id}</a></td><td class="wide-only soft">${typeOf(position)}</td>
      <td><span class="dot ${tone}"></span> ${name} <span class="soft">${deliveries >= 0 && t('Deliveries: {n}.', { n: deliveries })} ${meaning}</span></td></tr>`;
};

/** Shows which groups have consumed the message. @param {{ path: string }} props */
const Positions = ({ path }) => {
  const list = useList(`${path}/consumers`, { isLocal: true, rows: 10, sort: 'id' });
  return html`
    ${(list.values.search || list.data?.total > list.rows || !list.isCurrent) && list.data && html`<div class="row"><${ListSearch} list=${list} label=${t('Search groups')} /></div>`}
    ${list.data?.problem && html`<${Note}>${t('Some share groups could not be read, and may be missing here.')} ${list.data.problem}<//>`}
    <${Table} list=${list} row=${positionRow} empty=${t('No group with offsets or assigned partitions in this topic was found.')}>
      <th>${t('Group')}</th><th class="wide-only">${t('Type')}</th>
      <th><${Tip} text=${t('A group has passed a message when its committed offset is higher. It may have skipped the message.')}>${t('This message')}<//></th><//>`;
};

/** @param {import('./send.js').Payload} payload */
const noteOf = ({ note }) => note.replace('as a number:', t('as a number:'));

/** @param {{ of: import('./send.js').Payload }} props */
const Noted = ({ of }) => html`<${Inline} of=${of} />${of.note && html`<div class="soft">${noteOf(of)}</div>`}`;

/** @param {{ topic: string, message: Message, formats: import('./formats.js').Formats, onResend: (whole: Message) => void, onCopy: (message: Message) => void }} props */
export const Detail = ({ topic, message, formats, onResend, onCopy }) => {
  const path = `/api/topics/${encodeURIComponent(topic)}/messages/${message.partition}/${message.offset}`;
  const isCut = [message.key, message.value, ...message.headers.map((header) => header.value)].some((part) => part.isCut);
  const loaded = useData(isCut ? query(path, formats) : '', 0, true);
  /** @type {Message | null} */
  const whole = isCut ? loaded.data : message;
  const shown = whole ?? message;
  return html`
    <tr class="detail"><td colspan="5"><div class="stack">
      ${loaded.error && html`<${Note}>${loaded.error.message}<//>`}
      <div class="panes">
        <div>
          <${Whole} of=${formats.valueFormat === 'string' && shown.value.kind === 'json' ? { ...shown.value, kind: 'text' } : shown.value} />
          ${shown.value.isCut && whole && html`<p class="small soft">${t('Truncated. Download the value for the rest.')}</p>`}
          <div class="row">
            ${!shown.value.isCut && html`<button class="button quiet" onClick=${() => copy(shown.value.text)}>${t('Copy')}</button>`}
            <a class="button quiet" href="${inCluster(path)}/value" download>${t('Download')}</a>
            ${whole && html`<button class="button quiet" onClick=${() => onResend(shown)}>${t('Resend…')}</button>`}
            <button class="button quiet" onClick=${() => onCopy(message)}>${t('Copy to topic…')}</button>
          </div>
        </div>
        <dl>
          <dt>${t('Timestamp')}</dt><dd>${fullTime(message.time)}</dd>
          <dt>${t('Partition')}</dt><dd>${message.partition}</dd>
          <dt>${t('Offset')}</dt><dd>${message.offset}</dd>
          <dt>${t('Value size')}</dt><dd>${bytes(message.value.bytes)}</dd>
          <dt>${t('Key')}</dt><dd class="mono"><${Noted} of=${shown.key} /></dd>
          ${shown.value.note && html`<dt>${t('Value')}</dt><dd>${noteOf(shown.value)}</dd>`}
          ${[shown.key, shown.value].map(({ undecoded }) => undecoded && html`<dt>${t('Not decoded')}</dt><dd>${undecoded}</dd>`)}
        </dl>
      </div>
      ${shown.headers.length > 0 && html`<dl class="headers card" aria-label=${t('Headers')}>
        ${shown.headers.map((header) => html`<dt>${header.name}</dt><dd class="mono"><${Noted} of=${header.value} /></dd>`)}</dl>`}
      <${Positions} path=${path} />
    </div></td></tr>`;
};
