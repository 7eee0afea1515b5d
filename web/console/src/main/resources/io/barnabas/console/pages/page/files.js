// Files of a topic: its messages out and in, and the schema that explains them.
import { useState } from '../lib/hooks.js';
import { inCluster, query, send, useData } from '../api.js';
import { Check } from '../form.js';
import { number, quoted } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, html, tell } from '../ui.js';
import { CsvLink } from './csv.js';
import { withoutAuto } from './formats.js';

const base64Of = async (file) => {
  const bytes = new Uint8Array(await file.arrayBuffer());
  let text = '';
  for (let at = 0; at < bytes.length; at += 32768) {
    text += String.fromCharCode(...bytes.subarray(at, at + 32768));
  }
  return btoa(text);
};

const ImportDialog = ({ path, onClose, onDone }) => {
  const [file, setFile] = useState(null);
  const [now, setNow] = useState(false);
  const [byKey, setByKey] = useState(false);
  const submit = async () => {
    const sent = await send('POST', `${path}/import?partitions=${byKey ? 'key' : 'keep'}${now ? '&times=now' : ''}`, file);
    tell(t('Messages imported: {n}.', { n: number(sent) }));
    onDone();
  };
  return html`
    <${Dialog} title=${t('Import messages')} action=${t('Import')} ready=${file} onDo=${submit} onClose=${onClose}>
      <${Field} name=${t('File')} note=${t('JSON Lines, as exported. One bad line stops the whole import. No schema is applied or checked.')}>
        <input name="file" type="file" data-first onChange=${(event) => setFile(event.target.files[0])} /><//>
      <label class="check"><input type="checkbox" name="now" checked=${now} onChange=${(event) => setNow(event.target.checked)} />
        ${t('Use the current time as timestamp')}</label>
      <${Check} name="byKey" checked=${byKey} onChange=${setByKey}>${t('Repartition by key')}<//>
    <//>`;
};

const SchemaDialog = ({ path, name, onClose, onDone }) => {
  const [file, setFile] = useState(null);
  const [message, setMessage] = useState('');
  const submit = async () => {
    await send('POST', `${path}/schema`, { file: file.name, message: message.trim(), base64: await base64Of(file) });
    tell(t('Values are deserialized with {name}.', { name: file.name }));
    onDone();
  };
  const remove = async () => {
    await send('DELETE', `${path}/schema`);
    onDone();
    onClose();
  };
  return html`
    <${Dialog} title=${t('Value schema file')} action=${t('Save')} ready=${file} onDo=${submit} onClose=${onClose}>
      ${name && html`<div class="row spread"><span>${t('Values are deserialized with {name}.', { name })}</span><button type="button" class="button quiet danger" onClick=${() => remove().catch((error) => tell(error.message, 'bad'))}>${t('Remove')}</button></div>`}
      <${Field} name=${t('File')} note=${t('An Avro schema (.avsc) or a .proto file. If that imports your other files, make a descriptor:')}>
        <input name="schema" type="file" data-first onChange=${(event) => setFile(event.target.files[0])} /><//>
      <code class="wrap small">protoc --include_imports --descriptor_set_out=schema.desc ${file?.name.endsWith('.proto') ? quoted(`./${file.name}`) : './*.proto'}</code>
      <${Field} name=${t('Protobuf message')} note=${t('Such as shop.Order; it may be left out where there is only one.')}>
        <input name="message" value=${message} onInput=${(event) => setMessage(event.target.value)} /><//>
    <//>`;
};

export const Files = ({ topic, formats, isWholeLog, onChange }) => {
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const chosen = { ...withoutAuto(formats), ...(isWholeLog && { all: true }) };
  const schema = useData(`${path}/schema`);
  const [open, setOpen] = useState('');
  const close = () => setOpen('');
  const changed = () => {
    schema.reload();
    onChange();
  };
  return html`
    <div class="row">
      <a class="button quiet" href=${query(`${inCluster(path)}/export`, chosen)} download>${t('Export JSON')}</a>
      <${CsvLink} path="${path}/export" values=${chosen} />
      <button class="button quiet" onClick=${() => setOpen('import')}>${t('Import…')}</button>
      <button class="button quiet" onClick=${() => setOpen('schema')}>${schema.data ? t('Schema file: {name}', { name: schema.data }) : t('Schema file…')}</button>
    </div>
    ${open === 'import' && html`<${ImportDialog} path=${path} onClose=${close} onDone=${onChange} />`}
    ${open === 'schema' && html`<${SchemaDialog} path=${path} name=${schema.data} onClose=${close} onDone=${changed} />`}`;
};
