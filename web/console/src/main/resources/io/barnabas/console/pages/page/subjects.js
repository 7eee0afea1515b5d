// The subjects of the schema registry.
import { cluster, query, useData } from '../api.js';
import { number } from '../format.js';
import { t } from '../text.js';
import { follow, go, Head, html, Icon, Loaded, Search } from '../ui.js';
import { NewSchema } from './compatibility.js';

/** @typedef {{ hasRegistry: boolean, url: string, total: number, rows: { subject: string, topic: string }[] }} Page */

const rows = 50;

/** @param {string} subject */
export const subjectPath = (subject) => `/schemas/${encodeURIComponent(subject)}`;

/** @param {{ topic: string }} props */
export const TopicLink = ({ topic }) => html`<a class="ref name" href="/topics/${encodeURIComponent(topic)}">${topic}</a>`;

/** The subjects of a topic; nothing while they are not known. @param {{ topic: string }} props */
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

/** @param {{ data: Page, page: number, onTurn: (page: number) => void }} props */
const List = ({ data, page, onTurn }) => html`
  <div class="card scroll"><table>
    <thead><tr><th>${t('Subject')}</th><th>${t('Topic')}</th></tr></thead>
    <tbody>${data.rows.map(({ subject, topic }) => html`
      <tr class="link" key=${subject} onClick=${follow(subjectPath(subject))}>
        <td><a class="name" href=${subjectPath(subject)}>${subject}</a></td>
        <td>${topic ? html`<${TopicLink} topic=${topic} />` : html`<span class="faint">–</span>`}</td>
      </tr>`)}</tbody>
  </table></div>
  <div class="row spread small soft">
    <span>${t('{from}–{to} of {total}', { from: number(page * rows + 1), to: number(page * rows + data.rows.length), total: number(data.total) })}</span>
    ${(data.total > rows || page > 0) && html`<span class="row">
      <button class="button" disabled=${!page} onClick=${() => onTurn(page - 1)}>${t('Previous')}</button>
      <button class="button" disabled=${(page + 1) * rows >= data.total} onClick=${() => onTurn(page + 1)}>${t('Next')}</button></span>`}
  </div>`;

/** @param {{ query: URLSearchParams }} props */
export const Subjects = ({ query: asked }) => {
  const search = asked.get('search') ?? '';
  const page = Number(asked.get('page') ?? 0);
  const subjects = useData(query('/api/subjects', { search, page: page || '' }), 0, true);
  /** @param {Page} data */
  const content = (data) => {
    if (!data.hasRegistry) {
      return html`<${NoRegistry} />`;
    }
    return data.total
      ? html`<${List} data=${data} page=${page} onTurn=${(/** @type {number} */ to) => go(query('/schemas', { search, page: to || '' }))} />`
      : html`<div class="card empty">${search ? t('No subjects found.') : t('No subjects yet. Register a schema here, or let a serializer register it.')}</div>`;
  };
  if (asked.has('register')) {
    return html`
      <${Head} title=${t('Register schema')} above=${html`<a class="crumb" href="/schemas">${t('Schemas')}</a>`} />
      <${NewSchema} onRegistered=${(/** @type {string} */ subject) => go(subjectPath(subject))} />`;
  }
  return html`
    <${Head} title=${t('Schemas')} note=${subjects.data?.url}>
      ${subjects.data?.hasRegistry && html`<a class="button main" href="/schemas?register"><${Icon} name="plus" />${t('Register schema')}</a>`}<//>
    <div class="stack">
      ${subjects.data?.hasRegistry !== false && html`<div class="row">
        <${Search} value=${search} label=${t('Search subjects')} onInput=${(/** @type {string} */ typed) => go(query('/schemas', { search: typed }), true)} /></div>`}
      <${Loaded} of=${subjects}>${content}<//>
    </div>`;
};
