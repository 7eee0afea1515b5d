// Files of a topic: its messages out and in, and the schema that explains them.
import { useState } from '../lib/hooks.js';
import { inCluster, query, send, useData } from '../api.js';
import { Check } from '../form.js';
import { bytes, number, quoted } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, html, queryOfPlace, tell } from '../ui.js';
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

/** @param {{ of: { phase: string, done: number, total: number }, size: number }} props */
const ImportProgress = ({ of: { phase, done, total }, size }) => {
  const said = {
    UPLOADING: t('Uploading: {done} of {total}.', { done: bytes(done), total: bytes(size) }),
    CHECKING: t('Checking: {done} of {total}.', { done: bytes(done), total: bytes(size) }),
    WRITING: t('Writing: {done} of {total} messages.', { done: number(done), total: number(total) }),
  }[phase];
  return html`
    <div role="status"><div class="small soft">${said}</div>
      <div class="progress"><i style=${{ width: `${(100 * done) / (total || size || 1)}%` }}></i></div></div>`;
};

const ImportDialog = ({ path, onClose, onDone }) => {
  const [file, setFile] = useState(null);
  const [now, setNow] = useState(false);
  const [byKey, setByKey] = useState(false);
  const [job, setJob] = useState(null);
  const progress = useData(job?.path ?? '', 500);
  const submit = async () => {
    const started = { path: `${path}/import?id=${crypto.getRandomValues(new Uint32Array(2)).join('-')}`, upload: new AbortController() };
    setJob(started);
    try {
      const sent = await send('POST', `${started.path}&partitions=${byKey ? 'key' : 'keep'}${now ? '&times=now' : ''}`, file, started.upload.signal);
      tell(t('Messages imported: {n}.', { n: number(sent) }));
    } catch (error) {
      throw started.upload.signal.aborted ? new Error(t('The import was cancelled. Nothing was sent.')) : error;
    } finally {
      setJob(null);
    }
    onDone();
  };
  // Once messages are being written, the import's own response says how far it came.
  const cancel = () => send('DELETE', job.path).then(
    ({ phase }) => phase !== 'WRITING' && job.upload.abort(),
    (error) => tell(error.message, 'bad'),
  );
  return html`
    <${Dialog} title=${t('Import messages')} action=${t('Import')} ready=${file} onDo=${submit} onCancel=${job && cancel} onClose=${onClose}>
      <${Field} name=${t('File')} note=${t('JSON Lines, as exported. One bad line stops the whole import. No schema is applied or checked.')}>
        <input name="file" type="file" data-first onChange=${(event) => setFile(event.target.files[0])} /><//>
      <label class="check"><input type="checkbox" name="now" checked=${now} onChange=${(event) => setNow(event.target.checked)} />
        ${t('Use the current time as timestamp')}</label>
      <${Check} name="byKey" checked=${byKey} onChange=${setByKey}>${t('Repartition by key')}<//>
      ${job && progress.isCurrent && progress.data && html`<${ImportProgress} of=${progress.data} size=${file.size} />`}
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

export const Files = ({ topic, formats, isLog, isWholeLog, onChange }) => {
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const asked = queryOfPlace();
  const filters = isLog
    ? { ...Object.fromEntries(['from', 'at', 'partition', 'text', 'in'].map((name) => [name, asked.get(name)])), isolation: asked.get('uncommitted') && 'read_uncommitted' }
    : { text: asked.get('search'), in: asked.get('search') && 'keyOrScheduleId' };
  const isFiltered = Boolean(filters.text || filters.at || filters.partition);
  // The search's own result warns of values that were not decoded.
  const chosen = { ...withoutAuto(formats), ...filters, skipUndecoded: Boolean(filters.text), ...(isWholeLog && { all: true }) };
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
      ${isFiltered && html`<span class="small soft">${t('The export has all messages that match these filters.')}</span>`}
    </div>
    ${open === 'import' && html`<${ImportDialog} path=${path} onClose=${close} onDone=${onChange} />`}
    ${open === 'schema' && html`<${SchemaDialog} path=${path} name=${schema.data} onClose=${close} onDone=${changed} />`}`;
};
