// The form that checks a new schema's compatibility and registers it.
import { useEffect, useRef, useState } from '../lib/hooks.js';
import { get, query, send, useData } from '../api.js';
import { laidOut } from '../payload.js';
import { t } from '../text.js';
import { Field, html, tell } from '../ui.js';

/**
 * @typedef {{ name: string, subject: string, version: number }} Reference
 * @typedef {{ type: string, schema: string, references: Reference[] }} SchemaText
 * @typedef {{ version: number, id: number, text: SchemaText }} Version
 * @typedef {{ compatibility?: string, reasons?: string[], error?: string }} Verdict
 * @typedef {{ target: HTMLInputElement }} Input
 */

/** Longer schemas are not pretty-printed, which would take too long. */
const maxLaidOut = 200000;

const formats = [['AVRO', 'Avro'], ['PROTOBUF', 'Protobuf'], ['JSON', 'JSON Schema']];

/** @param {string} subject @param {number | string} version */
export const versionPath = (subject, version) => `/api/subjects/${encodeURIComponent(subject)}/versions/${version}`;

/** @param {SchemaText} text */
export const readable = ({ type, schema }) => {
  if (type === 'PROTOBUF') {
    return schema;
  }
  return schema.length > maxLaidOut ? schema.replace(/"(?:\\.|[^"\\])*"|,/g, (token) => (token === ',' ? ',\n' : token)) : laidOut(schema);
};

/** @param {Reference[]} references */
const listed = (references) => (references.length ? JSON.stringify(references) : '');

/** @param {string} text */
const referencesOf = (text) => {
  try {
    return JSON.parse(text.trim() || '[]');
  } catch {
    throw new Error(t('The references are not valid JSON.'));
  }
};

/** @param {{ verdict: Verdict }} props */
const Result = ({ verdict: { compatibility: level, reasons = [], error } }) => {
  if (error) {
    return html`<div class="notice bad" role="alert"><span class="dot bad"></span><pre>${error}</pre></div>`;
  }
  return reasons.length
    ? html`<div class="notice bad" role="alert"><span class="dot bad"></span><div>
        <b>${t('The schema is incompatible under {level}:', { level })}</b>
        <ul class="reasons">${reasons.map((reason) => html`<li>${reason}</li>`)}</ul></div></div>`
    : html`<div class="notice plain" role="status"><span class="dot good"></span><b>${t('The schema is compatible under {level}.', { level })}</b></div>`;
};

/**
 * Without a subject, the form asks for one.
 * @param {{ subject?: string, versions?: { version: number, type: string, references: Reference[] }[], onRegistered: (subject: string) => void }} props
 */
export const NewSchema = ({ subject: given, versions = [], onRegistered }) => {
  const [draft, setDraft] = useState({ subject: given ?? '', type: versions[0]?.type ?? 'AVRO', schema: '', references: listed(versions[0]?.references ?? []) });
  const subject = given ?? draft.subject.trim();
  /** @type {{ subject: string }[]} */
  const similar = useData(given || !subject ? '' : query('/api/subjects', { search: subject, rows: 200 }), 0, true).data?.rows ?? [];
  const hint = similar.some((other) => other.subject === subject) ? t('This subject exists already. The schema becomes its next version.')
    : subject && !/-(key|value)$/.test(subject) && t('Serializers look for TOPIC-value and TOPIC-key by default.');
  const [isBusy, setBusy] = useState(false);
  const [verdict, setVerdict] = useState(null);
  // Counts edits, so that the result of checking an outdated draft can be discarded.
  const edits = useRef(0);
  const shown = useRef();
  useEffect(() => {
    shown.current?.scrollIntoView({ block: 'nearest' });
  }, [verdict]);
  /** @param {Partial<typeof draft>} changed */
  const edit = (changed) => {
    edits.current++;
    setVerdict(null);
    setDraft((/** @type {typeof draft} */ now) => ({ ...now, ...changed }));
  };
  /** @param {Error} error */
  const fail = (error) => setVerdict({ error: error.message });
  /** @param {Input} event */
  const startFrom = ({ target }) =>
    target.value &&
    get(versionPath(subject, target.value)).then(({ text }) => edit({ type: text.type, schema: readable(text), references: listed(text.references) }), fail);
  /** @param {Input} event */
  const open = ({ target }) => target.files?.[0]?.text().then((schema) => edit({ schema }), fail);
  /** @param {string} action */
  const post = async (action) =>
    send('POST', `/api/subjects/${encodeURIComponent(subject)}/${action}`, { type: draft.type, schema: draft.schema, references: referencesOf(draft.references) });
  const register = () => {
    setBusy(true);
    post('versions').then(({ id }) => {
      tell(t('The schema is registered with ID {id}.', { id }));
      onRegistered(subject);
    }, fail).finally(() => setBusy(false));
  };
  const isReady = subject && draft.schema.trim() && !isBusy;
  /** @param {Event} event */
  const submit = async (event) => {
    event.preventDefault();
    const asked = edits.current;
    const answer = await post('check').catch((error) => ({ error: error.message }));
    if (asked === edits.current) {
      setVerdict(answer);
    }
  };
  /** @param {'subject' | 'type' | 'schema' | 'references'} name */
  const field = (name) => ({ name, value: draft[name], onInput: (/** @type {Input} */ event) => edit({ [name]: event.target.value }) });
  return html`
    <form class="stack" onSubmit=${submit}>
      <div class="fields">
        ${!given && html`<${Field} name=${t('Subject')} note=${hint && html`<span class="idle">${hint}</span>`}>
          <input autocomplete="off" placeholder="orders-value" ...${field('subject')} /><//>`}
        <${Field} name=${t('Format')}><select ...${field('type')}>${formats.map(([type, name]) => html`<option value=${type}>${name}</option>`)}</select><//>
        ${given && html`<${Field} name=${t('Start from a version')}><select name="start" onChange=${startFrom}><option value="">–</option>
          ${versions.map(({ version }) => html`<option value=${version}>${t('Version {version}', { version })}</option>`)}</select><//>`}
        <${Field} name=${t('File')}><input type="file" name="file" onChange=${open} /><//>
      </div>
      <${Field} name=${t('Schema')}><textarea rows="14" spellcheck=${false} ...${field('schema')}></textarea><//>
      <${Field} name=${t('References')}>
        <input class="mono" spellcheck=${false} placeholder='[{"name": "money.proto", "subject": "money", "version": 1}]' ...${field('references')} /><//>
      <div class="row"><button class="button" disabled=${!isReady}>${t('Check compatibility')}</button>
        <button type="button" class="button main" disabled=${!isReady} onClick=${register}>${t('Register')}</button></div>
      ${verdict && html`<div ref=${shown}><${Result} verdict=${verdict} /></div>`}
    </form>`;
};
