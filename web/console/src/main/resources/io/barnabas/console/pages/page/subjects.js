// The subjects of the schema registry.
import { useState } from '../lib/hooks.js';
import { cluster, useData } from '../api.js';
import { ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { follow, go, Head, html, Icon } from '../ui.js';
import { NewSchema } from './compatibility.js';
import { CompatibilityDialog } from './subject-changes.js';

/** @param {string} subject */
export const subjectPath = (subject) => `/schemas/${encodeURIComponent(subject)}`;

/** @param {{ topic: string }} props */
export const TopicLink = ({ topic }) => html`<a class="ref name" href="/topics/${encodeURIComponent(topic)}">${topic}</a>`;

/** Links to a topic's subjects. Renders nothing while loading. @param {{ topic: string }} props */
export const SubjectLinks = ({ topic }) => {
  /** @type {{ subjects?: string[], problem?: string }} */
  const { subjects = [], problem } = useData(`/api/topics/${encodeURIComponent(topic)}/subjects`, 0, true).data ?? {};
  return problem
    ? html`<a class="tag warn" title=${problem} href="/schemas">${t('schema registry unavailable')}</a>`
    : subjects.map((subject) => html`<a class="tag accent" title=${t('Subject')} href=${subjectPath(subject)}>${subject}</a>`);
};

const NoRegistry = () => html`
  <div class="card empty stack">
    <p>${t('No schema registry is set. With one, Avro, Protobuf and JSON Schema messages are decoded by their id.')}</p>
    ${cluster
      ? html`<p>${t('Add this cluster again with the URL of its registry, or, if ke.sh has it from its file, set there:')}<br />
          <code>${cluster}.schema.registry.url=http://registry:8081</code></p>`
      : html`
        <p>${t('To turn on the registry of this broker:')}<br /><code>schema.registry.port=8081</code></p>
        <p>${t('To use another registry:')}<br /><code>console.schema.registry.url=http://registry:8081</code></p>`}
  </div>`;

/** @param {{ subject: string, topic: string }} listed */
const row = ({ subject, topic }) => html`
  <tr class="link" key=${subject} onClick=${follow(subjectPath(subject))}>
    <td><a class="name" href=${subjectPath(subject)}>${subject}</a></td>
    <td>${topic ? html`<${TopicLink} topic=${topic} />` : html`<span class="faint">–</span>`}</td>
  </tr>`;

/** @param {{ query: URLSearchParams }} props */
export const Subjects = ({ query: asked }) => {
  const subjects = useList('/api/subjects', { everyMs: 0 });
  const [setsLevel, setSetsLevel] = useState(false);
  if (asked.has('register')) {
    return html`
      <${Head} title=${t('Register schema')} above=${html`<a class="crumb" href="/schemas">${t('Schemas')}</a>`} />
      <${NewSchema} onRegistered=${(/** @type {string} */ subject) => go(subjectPath(subject))} />`;
  }
  return html`
    <${Head} title=${t('Schemas')} note=${subjects.data?.url}>
      ${subjects.data?.hasRegistry && html`<button class="button" onClick=${() => setSetsLevel(true)}>${t('Default compatibility')}…</button>
        <a class="button main" href="/schemas?register"><${Icon} name="plus" />${t('Register schema')}</a>`}<//>
    <div class="stack">
      ${subjects.data?.hasRegistry === false ? html`<${NoRegistry} />` : html`
        <div class="row"><${ListSearch} list=${subjects} label=${t('Search subjects')} /></div>
        <${Table} list=${subjects} row=${row} empty=${subjects.values.search ? t('No subjects found.') : t('No subjects yet. Register a schema here, or let a serializer register it.')}>
          <th>${t('Subject')}</th><th>${t('Topic')}</th><//>`}
    </div>
    ${setsLevel && html`<${CompatibilityDialog} onDone=${subjects.reload} onClose=${() => setSetsLevel(false)} />`}`;
};
