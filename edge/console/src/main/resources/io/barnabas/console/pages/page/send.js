// Sends a new message, one again, or a copy. What was not edited keeps its bytes.
import { useState } from '../lib/hooks.js';
import { send } from '../api.js';
import { t } from '../text.js';
import { Dialog, Field, html, tell } from '../ui.js';

/**
 * @typedef {{ kind: string, text: string, isCut: boolean, note: string }} Payload
 * @typedef {{ name: string, value: Payload }} Header
 * @typedef {{ partition: number, offset: number, key: Payload, value: Payload, headers: Header[] }} Message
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

/** @param {{ topic: string, original?: Message, onClose: () => void, onSent: () => void }} props */
export const SendDialog = ({ topic, original, onClose, onSent }) => {
  // Each is null until it is edited.
  const [key, setKey] = useState(null);
  const [value, setValue] = useState(null);
  const [headers, setHeaders] = useState(null);
  const wasTombstone = original?.value.kind === 'none';
  const [isTombstone, setTombstone] = useState(wasTombstone);
  const [isPlain, setPlain] = useState(false);
  const query = isPlain ? '?plain=true' : '';
  const submit = async () => {
    const headerList = headers === null ? null : headersOf(headers, original?.headers ?? []);
    const text = isTombstone ? null : (value ?? '');
    if (original) {
      await send('POST', `${pathOf(topic, original)}/resend${query}`, {
        key: key === null ? null : { text: key || null },
        value: value === null && isTombstone === wasTombstone ? null : { text },
        headers: headerList,
      });
    } else {
      await send('POST', pathOf(topic) + query, { key: key || null, value: text, headerList });
    }
    tell(t('Sent.'));
    onSent();
  };
  const kept = t('It can’t be edited here, and is sent byte for byte.');
  const isKeyKept = original && !isEditable(original.key);
  const isValueKept = original && !isEditable(original.value);
  // A message that is cut may have more headers than it shows.
  const areHeadersKept = original?.value.isCut;
  return html`
    <${Dialog} title=${t('Send a message to {topic}', { topic })} action=${t('Send')} onDo=${submit} onClose=${onClose}>
      ${original && html`<p class="soft">${t('What you leave alone keeps its bytes. With the same key it goes to partition {partition} again.', { partition: original.partition })}</p>`}
      <${Field} name=${t('Key')} note=${isKeyKept ? kept : t('Messages with the same key stay in order. It may be left out.')}>
        <input name="key" disabled=${isKeyKept} value=${key ?? original?.key.text ?? ''} onInput=${(/** @type {Input} */ event) => setKey(event.target.value)} /><//>
      <${Field} name=${t('Value')} note=${isValueKept && kept}>
        <textarea name="value" data-first disabled=${isValueKept || isTombstone} value=${value ?? original?.value.text ?? ''}
          onInput=${(/** @type {Input} */ event) => setValue(event.target.value)}></textarea><//>
      <${Check} name="tombstone" checked=${isTombstone} onChange=${setTombstone}>${t('Tombstone (null value)')}<//>
      <${Check} name="plain" checked=${isPlain} onChange=${setPlain}>${t('Plain text, even if the topic has a schema')}<//>
      <${Field} name=${t('Headers')} note=${areHeadersKept ? kept : t('One a line, as name: value.')}>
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
    tell(t('Sent.'));
  };
  return html`
    <${Dialog} title=${t('Send the message as it is')} action=${t('Send')} ready=${target} onDo=${submit} onClose=${onClose}>
      <${Field} name=${t('To the topic')} note=${t('With its key, value, headers and time, byte by byte.')}>
        <input name="target" data-first value=${target} onInput=${(/** @type {Input} */ event) => setTarget(event.target.value.trim())} /><//>
      <${Check} name="byKey" checked=${byKey} onChange=${setByKey}>${t('Let the key choose the partition instead of keeping it')}<//>
    <//>`;
};
