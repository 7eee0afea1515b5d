// Dialogs that produce, resend or copy a message. Unedited parts keep their original bytes.
import { useState } from '../lib/hooks.js';
import { query, send, useData } from '../api.js';
import { Check, Input, useMatches, useTyped } from '../form.js';
import { t } from '../text.js';
import { topicOf } from '../typed.js';
import { Dialog, Field, html, tell } from '../ui.js';
import { formatNames } from './formats.js';
import { Note } from './gaps.js';

/**
 * @typedef {{ kind: string, text: string, isCut: boolean, note: string, bytes: number, undecoded?: string }} Payload
 * @typedef {{ name: string, value: Payload }} Header
 * @typedef {{ partition: number, offset: number, time: number, key: Payload, value: Payload, headers: Header[], status?: string }} Message
 * @typedef {{ target: HTMLInputElement }} Typing
 */

/** @param {string} topic @param {Message} [message] */
const pathOf = (topic, message) =>
  `/api/topics/${encodeURIComponent(topic)}/messages${message ? `/${message.partition}/${message.offset}` : ''}`;

/** @param {Payload} [payload] */
const hasSchema = (payload) => !!payload?.note.startsWith('read by ');

/** Whether the format turns the shown text back into the same bytes. @param {Payload} payload @param {string} format */
const isEditable = (payload, format) =>
  (payload.kind !== 'binary' || format === 'hex') && !payload.isCut && (!payload.note || hasSchema(payload)) && !(format === 'string' && payload.text.includes('\ufffd'));

/** @param {Header} header */
const lineOf = ({ name, value }) =>
  `${name}: ${value.kind === 'binary' ? '0x' : ''}${value.text.slice(0, 200)}${value.text.length > 200 ? '…' : ''}`.replace(/[\r\n]/g, '↵');

/** Parses header lines. An unedited line keeps the original header's bytes. @param {string} text @param {Header[]} originals */
const headersOf = (text, originals) => {
  const unused = originals.map(lineOf);
  return text.split('\n').filter((line) => line.trim()).map((line) => {
    const original = unused.indexOf(line);
    if (original >= 0) {
      unused[original] = '';
      return { original };
    }
    const colon = line.indexOf(':');
    if (colon < 0) {
      throw new Error(t('A header needs a colon: {line}', { line }));
    }
    return { name: line.slice(0, colon).trim(), value: line.slice(colon + 1).trim() };
  });
};

/** @param {{ of?: Message }} props */
const Uncommitted = ({ of }) =>
  ['ABORTED', 'UNSTABLE'].includes(of?.status ?? '') && html`<${Note}>${t('The original is not committed. Its copy is outside any transaction, so every consumer reads it.')}<//>`;

/** @param {{ topic: string, scheduleTarget?: string, partitions: number, formats: import('./formats.js').Formats, original?: Message, onClose: () => void, onSent: () => void }} props */
export const SendDialog = ({ topic, scheduleTarget, partitions, formats, original, onClose, onSent }) => {
  // The key, value and headers are each null until edited.
  const [key, setKey] = useState(null);
  const [value, setValue] = useState(null);
  const [headers, setHeaders] = useState(null);
  const wasTombstone = original?.value.kind === 'none';
  const [isTombstone, setTombstone] = useState(wasTombstone);
  const [isPlain, setPlain] = useState(false);
  const [chosen, setChosen] = useState('');
  const [delay, setDelay] = useState('');
  const [id, setId] = useState('');
  const consumedFrom = scheduleTarget || topic;
  const partition = chosen === '' ? null : Number(chosen);
  /** @type {string[]} */
  const subjects = useData(`/api/topics/${encodeURIComponent(consumedFrom)}/subjects`, 0, true).data?.subjects ?? [];
  /** @param {string} subject @param {string} format @param {Payload} [edited] */
  const encoding = (subject, format, edited) => {
    if (!isPlain && hasSchema(edited)) {
      return t('JSON, serialized with the original’s schema.');
    }
    return !isPlain && ['auto', 'schema'].includes(format) && subjects.includes(subject)
      ? t('JSON, serialized with the latest schema of {subject}.', { subject })
      : t('Serialized as: {format}', { format: formatNames[isPlain || format === 'auto' ? 'string' : format] });
  };
  const options = isPlain ? { plain: true } : formats;
  const submit = async () => {
    const headerList = headers === null ? null : headersOf(headers, original?.headers ?? []);
    const text = isTombstone ? null : (value ?? '');
    if (original) {
      await send('POST', query(`${pathOf(topic, original)}/resend`, options), {
        key: key === null ? null : { text: key || null },
        value: value === null && isTombstone === wasTombstone ? null : { text },
        headers: headerList,
        partition,
      });
    } else {
      const scheduling = [{ name: 'schedule-delay', value: delay.trim() }, { name: 'schedule-id', value: id.trim() }].filter((it) => it.value);
      await send('POST', query(pathOf(topic), options), { partition, key: key || null, value: text, headerList: [...(headerList ?? []), ...scheduling] });
    }
    tell(t('Message produced.'));
    onSent();
  };
  const kept = t('Not editable here; the original bytes are sent.');
  const isKeyKept = original && !isEditable(original.key, formats.keyFormat);
  const isValueKept = original && !isEditable(original.value, formats.valueFormat);
  // Headers of a truncated message can't be edited, because some may not be shown.
  const areHeadersKept = original?.value.isCut;
  return html`
    <${Dialog} title=${t('Produce to {topic}', { topic })} action=${t('Produce')} onDo=${submit} onClose=${onClose}>
      ${original && html`<p class="soft">${t('Unedited parts keep their bytes.')}</p>`}
      <${Uncommitted} of=${original} />
      ${scheduleTarget && !original && html`<div class="fields">
        <${Field} name=${t('Delay')} note=${t('Such as 90s, 1h30m or 7d.')}>
          <input name="delay" required=${!headers?.includes('schedule-')} value=${delay} onInput=${(/** @type {Typing} */ event) => setDelay(event.target.value)} /><//>
        <${Field} name="ID" note=${t('Optional, to cancel or replace it.')}>
          <input name="scheduleId" value=${id} onInput=${(/** @type {Typing} */ event) => setId(event.target.value)} /><//></div>`}
      <${Field} name=${t('Partition')}><select name="partition" value=${chosen} onChange=${(/** @type {Typing} */ event) => setChosen(event.target.value)}>
        <option value="">${original && key === null ? t('As the original ({partition})', { partition: original.partition }) : t('Automatic')}</option>
        ${Array.from({ length: partitions }, (_, one) => html`<option value=${String(one)}>${one}</option>`)}</select><//>
      <${Field} name=${t('Key')} tip=${t('Empty means null. Its hash chooses the partition, unless you choose one.')} note=${isKeyKept ? kept : encoding(`${consumedFrom}-key`, formats.keyFormat, original?.key)}>
        <input name="key" disabled=${isKeyKept} value=${key ?? original?.key.text ?? ''} onInput=${(/** @type {Typing} */ event) => setKey(event.target.value)} /><//>
      <${Field} name=${t('Value')} note=${isValueKept ? kept : encoding(`${consumedFrom}-value`, formats.valueFormat, original?.value)}>
        <textarea name="value" data-first disabled=${isValueKept || isTombstone} value=${value ?? original?.value.text ?? ''}
          onInput=${(/** @type {Typing} */ event) => setValue(event.target.value)}></textarea><//>
      <${Check} name="tombstone" checked=${isTombstone} onChange=${setTombstone}>${t('Tombstone (null value)')}<//>
      <${Check} name="plain" checked=${isPlain} onChange=${setPlain}>${t('Plain text (ignore the schema and the formats)')}<//>
      <${Field} name=${t('Headers')} note=${areHeadersKept ? kept : t('One per line, as name: value.')}>
        <textarea name="headers" rows="2" disabled=${areHeadersKept} value=${headers ?? original?.headers.map(lineOf).join('\n') ?? ''}
          onInput=${(/** @type {Typing} */ event) => setHeaders(event.target.value)}></textarea><//>
    <//>`;
};

/** @param {{ topic: string, message: Message, onClose: () => void }} props */
export const CopyDialog = ({ topic, message, onClose }) => {
  const target = useTyped(topic, topicOf);
  const found = useMatches('TOPIC', { name: target.value });
  const [byKey, setByKey] = useState(false);
  const submit = async () => {
    await send('POST', `${pathOf(topic, message)}/copy?partitions=${byKey ? 'key' : 'keep'}`, target.value);
    tell(t('Message produced.'));
  };
  return html`
    <${Dialog} title=${t('Copy message')} action=${t('Produce')} ready=${target.value && found?.total !== 0} onDo=${submit} onClose=${onClose}>
      <${Uncommitted} of=${message} />
      <${Input} of=${found?.total === 0 ? { ...target, error: t('There is no topic of this name. Create it first.') } : target} name="target" data-first label=${t('Target topic')}
        note=${t('Key, value, headers and timestamp are copied as they are. The target’s schema is not checked.')} />
      <${Check} name="byKey" checked=${byKey} onChange=${setByKey}>${t('Repartition by key')}<//>
    <//>`;
};
