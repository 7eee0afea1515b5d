// Sends a new message, one again, or a copy. What was not edited keeps its bytes.
import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { t } from '../text.js';
import { Dialog, Field, html, tell } from '../ui.js';
import { Note } from './gaps.js';

/**
 * @typedef {{ kind: string, text: string, isCut: boolean, note: string }} Payload
 * @typedef {{ name: string, value: Payload }} Header
 * @typedef {{ partition: number, offset: number, key: Payload, value: Payload, headers: Header[], status?: string }} Message
 * @typedef {{ target: HTMLInputElement }} Input
 */

/** @param {string} topic @param {Message} [message] */
const pathOf = (topic, message) =>
  `/api/topics/${encodeURIComponent(topic)}/messages${message ? `/${message.partition}/${message.offset}` : ''}`;

/** Whether the text is the bytes, and not their beginning, digits or decoding. @param {Payload} payload */
const isEditable = (payload) => payload.kind !== 'binary' && !payload.isCut && !payload.note;

/** @param {Header} header */
const lineOf = ({ name, value }) =>
  `${name}: ${value.kind === 'binary' ? '0x' : ''}${value.text.slice(0, 200)}${value.text.length > 200 ? '…' : ''}`.replace(/[\r\n]/g, '↵');

/** A line that was left alone stands for its header's bytes. @param {string} text @param {Header[]} originals */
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

/** @param {{ name: string, checked: boolean, onChange: (checked: boolean) => void, children: unknown }} props */
export const Check = ({ name, checked, onChange, children }) => html`
  <label class="check"><input type="checkbox" name=${name} checked=${checked}
    onChange=${(/** @type {Input} */ event) => onChange(event.target.checked)} />${children}</label>`;

/** @param {{ of?: Message }} props */
const Uncommitted = ({ of }) =>
  ['ABORTED', 'UNSTABLE'].includes(of?.status ?? '') && html`<${Note}>${t('The original is not committed. Its copy is outside any transaction, so every consumer reads it.')}<//>`;

/** @param {{ topic: string, partitions: { partition: number }[], original?: Message, onClose: () => void, onSent: () => void }} props */
export const SendDialog = ({ topic, partitions, original, onClose, onSent }) => {
  // Each is null until it is edited.
  const [key, setKey] = useState(null);
  const [value, setValue] = useState(null);
  const [headers, setHeaders] = useState(null);
  const wasTombstone = original?.value.kind === 'none';
  const [isTombstone, setTombstone] = useState(wasTombstone);
  const [isPlain, setPlain] = useState(false);
  const [chosen, setChosen] = useState('');
  const partition = chosen === '' ? null : Number(chosen);
  /** @type {string[]} */
  const subjects = useData(`/api/topics/${encodeURIComponent(topic)}/subjects`, 0, true).data?.subjects ?? [];
  /** @param {string} subject */
  const encoding = (subject) => !isPlain && subjects.includes(subject) && t('JSON, serialized with the latest schema of {subject}.', { subject });
  const query = isPlain ? '?plain=true' : '';
  const submit = async () => {
    const headerList = headers === null ? null : headersOf(headers, original?.headers ?? []);
    const text = isTombstone ? null : (value ?? '');
    if (original) {
      await send('POST', `${pathOf(topic, original)}/resend${query}`, {
        key: key === null ? null : { text: key || null },
        value: value === null && isTombstone === wasTombstone ? null : { text },
        headers: headerList,
        partition,
      });
    } else {
      await send('POST', pathOf(topic) + query, { partition, key: key || null, value: text, headerList });
    }
    tell(t('Message produced.'));
    onSent();
  };
  const kept = t('Not editable here; the original bytes are sent.');
  const isKeyKept = original && !isEditable(original.key);
  const isValueKept = original && !isEditable(original.value);
  // A message that is cut may have more headers than it shows.
  const areHeadersKept = original?.value.isCut;
  return html`
    <${Dialog} title=${t('Produce to {topic}', { topic })} action=${t('Produce')} onDo=${submit} onClose=${onClose}>
      ${original && html`<p class="soft">${t('Unedited parts keep their bytes.')}</p>`}
      <${Uncommitted} of=${original} />
      <${Field} name=${t('Partition')}><select name="partition" value=${chosen} onChange=${(/** @type {Input} */ event) => setChosen(event.target.value)}>
        <option value="">${original && key === null ? t('As the original ({partition})', { partition: original.partition }) : t('Automatic')}</option>
        ${partitions.map((one) => html`<option value=${String(one.partition)}>${one.partition}</option>`)}</select><//>
      <${Field} name=${t('Key')} tip=${t('Empty means null. Its hash chooses the partition, unless you choose one.')} note=${isKeyKept ? kept : encoding(`${topic}-key`)}>
        <input name="key" disabled=${isKeyKept} value=${key ?? original?.key.text ?? ''} onInput=${(/** @type {Input} */ event) => setKey(event.target.value)} /><//>
      <${Field} name=${t('Value')} note=${isValueKept ? kept : encoding(`${topic}-value`)}>
        <textarea name="value" data-first disabled=${isValueKept || isTombstone} value=${value ?? original?.value.text ?? ''}
          onInput=${(/** @type {Input} */ event) => setValue(event.target.value)}></textarea><//>
      <${Check} name="tombstone" checked=${isTombstone} onChange=${setTombstone}>${t('Tombstone (null value)')}<//>
      <${Check} name="plain" checked=${isPlain} onChange=${setPlain}>${t('Plain text (ignore the schema)')}<//>
      <${Field} name=${t('Headers')} note=${areHeadersKept ? kept : t('One per line, as name: value.')}>
        <textarea name="headers" rows="2" disabled=${areHeadersKept} value=${headers ?? original?.headers.map(lineOf).join('\n') ?? ''}
          onInput=${(/** @type {Input} */ event) => setHeaders(event.target.value)}></textarea><//>
    <//>`;
};

/** @param {{ topic: string, message: Message, onClose: () => void }} props */
export const CopyDialog = ({ topic, message, onClose }) => {
  const [target, setTarget] = useState(topic);
  const [byKey, setByKey] = useState(false);
  const submit = async () => {
    await send('POST', `${pathOf(topic, message)}/copy?partitions=${byKey ? 'key' : 'keep'}`, target);
    tell(t('Message produced.'));
  };
  return html`
    <${Dialog} title=${t('Copy message')} action=${t('Produce')} ready=${target} onDo=${submit} onClose=${onClose}>
      <${Uncommitted} of=${message} />
      <${Field} name=${t('Target topic')} note=${t('Key, value, headers and timestamp are copied as they are. The target’s schema is not checked.')}>
        <input name="target" data-first value=${target} onInput=${(/** @type {Input} */ event) => setTarget(event.target.value.trim())} /><//>
      <${Check} name="byKey" checked=${byKey} onChange=${setByKey}>${t('Repartition by key')}<//>
    <//>`;
};
