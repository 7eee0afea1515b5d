// Resets and deletes the committed offsets of a group.
import { useState } from '../lib/hooks.js';
import { send } from '../api.js';
import { Effect, Input, localTime, PreviewDialog, Select, useTyped } from '../form.js';
import { number } from '../format.js';
import { t } from '../text.js';
import { wholeOf } from '../typed.js';
import { Dialog, html, tell } from '../ui.js';
import { Note } from './gaps.js';

/**
 * @typedef {{ group: { id: string, members: number }, topics: Record<string, number[]>, onClose: () => void, onDone: () => void }} Props
 * @typedef {{ topic?: string, partition: number, before: number, after: number, lag: number }} Change
 */

const targets = [['earliest', t('Earliest')], ['latest', t('Latest')], ['time', t('Timestamp')], ['offset', t('Offset')], ['shift', t('Shift by')]];

/** @param {Change[]} changes */
const show = (changes) => {
  /** @param {number} sign */
  const moved = (sign) => number(changes.reduce((sum, { before, after }) => sum + (before < 0 ? 0 : Math.max(0, sign * (after - before))), 0));
  /** @param {Change[]} some */
  const lag = (some) => number(some.reduce((sum, change) => sum + change.lag, 0));
  const fresh = changes.filter(({ before }) => before < 0);
  return html`
    <${Effect}>${t('Partitions: {n}. Messages that are read again: {back}. Messages that are skipped: {ahead}.', { n: number(changes.length), back: moved(-1), ahead: moved(1) })}${' '}
      ${fresh.length > 0 && t('Partitions without an offset: {n}, with {lag} messages to read. Their earlier messages are skipped.', { n: number(fresh.length), lag: lag(fresh) })}${' '}
      <b>${t('Messages to read afterwards: {lag}.', { lag: lag(changes) })}</b><//>
    <div class="scroll preview-rows"><table class="preview-table">
      <thead><tr><th>${t('Partition')}</th><th class="num">${t('Committed offset')}</th><th class="num">${t('New offset')}</th><th class="num">${t('Lag')}</th></tr></thead>
      <tbody>${changes.map((row) => html`
        <tr><td class="setting">${row.topic && `${row.topic}-`}${row.partition}</td><td class="num">${row.before < 0 ? '–' : number(row.before)}</td>
          <td class="num">${number(row.after)}</td><td class="num">${number(row.lag)}</td></tr>`)}</tbody>
    </table></div>`;
};

/** @param {Props} props */
export const ResetDialog = ({ group, topics, onClose, onDone }) => {
  const names = Object.keys(topics);
  const [topic, setTopic] = useState(names[0]);
  const [partition, setPartition] = useState('');
  const [to, setTo] = useState('earliest');
  const count = useTyped('', (typed) => wholeOf(typed, to === 'shift' ? Number.MIN_SAFE_INTEGER : 0));
  const moment = useTyped(localTime(Date.now() - 3600000).slice(0, 16), (typed) => new Date(typed).getTime());
  const hasCount = to === 'offset' || to === 'shift';
  const value = to === 'time' ? moment.value : hasCount ? count.value : 0;
  const where = topic ? { topic, partition: partition ? Number(partition) : null } : { topics: names };
  const wish = Number.isFinite(value) ? { ...where, to, value } : null;
  /** @param {boolean} apply */
  const ask = (apply) => send('POST', `/api/groups/${encodeURIComponent(group.id)}/${topic ? 'offsets' : 'reset'}`, { ...wish, apply });
  const done = () => {
    tell(t('Offsets of {group} reset.', { group: group.id }));
    onDone();
  };
  return html`
    <${PreviewDialog} title=${t('Reset offsets')} action=${t('Reset offsets')} wish=${wish} ask=${ask} show=${show} onDone=${done} onClose=${onClose}>
      ${group.members > 0 && html`<${Note}>${t('The group has active members. Stop them first.')}<//>`}
      <${Select} name="topic" label=${t('Topic')} value=${topic} onChange=${(/** @type {string} */ name) => (setTopic(name), setPartition(''))}
        options=${[...(names.length > 1 ? [['', t('All {n} topics', { n: names.length })]] : []), ...names.map((name) => [name])]} />
      ${topic && html`<${Select} name="partition" label=${t('Partition')} value=${partition} onChange=${setPartition}
        options=${[['', t('All partitions')], ...topics[topic].map((one) => [String(one)])]} />`}
      <${Select} name="to" label=${t('Reset to')} value=${to} options=${targets} onChange=${setTo} />
      ${to === 'time' && html`<${Input} of=${moment} name="time" type="datetime-local" label=${t('Timestamp')} note=${moment.value && new Date(moment.value).toISOString()} />`}
      ${hasCount && html`<${Input} of=${count} name="value" label=${to === 'offset' ? t('Offset') : t('Shift by')} note=${to === 'shift' && t('A negative number moves back.')} />`}
    <//>`;
};

/** @param {Props} props */
export const DeleteOffsetsDialog = ({ group, topics, onClose, onDone }) => {
  const [topic, setTopic] = useState(Object.keys(topics)[0]);
  const remove = async () => {
    await send('DELETE', `/api/groups/${encodeURIComponent(group.id)}/offsets/${encodeURIComponent(topic)}`);
    tell(t('Offsets of {group} in {topic} deleted.', { group: group.id, topic }));
    onDone();
  };
  return html`
    <${Dialog} danger title=${t('Delete offsets')} action=${t('Delete offsets')} onDo=${remove} onClose=${onClose}>
      <${Select} name="topic" label=${t('Topic')} value=${topic} options=${Object.keys(topics).map((name) => [name])} onChange=${setTopic} />
      <${Effect}>${t('The group loses its committed offsets in {topic}. If it reads that topic again, auto.offset.reset decides where it starts.', { topic })}<//>
    <//>`;
};
