// A subject's page: its versions, the diff between two versions, and the form for a new version.
import { useState } from '../lib/hooks.js';
import { get, query, useData } from '../api.js';
import { diff } from '../diff.js';
import { number } from '../format.js';
import { visible, Whole } from '../payload.js';
import { t } from '../text.js';
import { follow, go, Head, html, Loaded, Tabs, tell } from '../ui.js';
import { NewSchema, readable, versionPath } from './compatibility.js';
import { CompatibilityDialog, DeleteSchemaDialog } from './subject-changes.js';
import { subjectPath, TopicLink } from './subjects.js';

/**
 * @typedef {import('./compatibility.js').Reference} Reference
 * @typedef {import('./compatibility.js').Version} Version
 * @typedef {{ version: number, id: number, type: string, references: Reference[] }} Row
 * @typedef {{ subject: string, topic: string, compatibility: string, total: number, versions: Row[], hasOlder: boolean }} Page
 */

/** The number of unchanged lines shown around a change. */
const context = 8;

/** @param {{ references: Reference[] }} props */
const References = ({ references }) =>
  references.length
    ? references.map(({ name, subject, version }) => html`
        <div><a class="ref name" href=${query(subjectPath(subject), { version })}>${subject} v${version}</a> <span class="soft small">${name}</span></div>`)
    : html`<span class="faint">–</span>`;

/** @param {{ subject: string, version: number, onDelete: (version: number) => void }} props */
const Text = ({ subject, version, onDelete }) => html`
  <${Loaded} of=${useData(versionPath(subject, version), 0, true)}>${(/** @type {Version} */ shown) => html`
    <section class="card schema">
      <header><h2>${t('Version {version}', { version: shown.version })} <span class="soft">· ID ${shown.id}</span></h2>
        <button class="button quiet danger" onClick=${() => onDelete(shown.version)}>${t('Delete version…')}</button></header>
      <div class="body"><${Whole} of=${{ kind: shown.text.type === 'PROTOBUF' ? 'text' : 'json', text: shown.text.schema }} /></div>
    </section>`}<//>`;

/** @param {{ subject: string, versions: Row[], hasOlder: boolean, chosen: number, onMore: () => void, onDelete: (version: number) => void }} props */
const Versions = ({ subject, versions, hasOlder, chosen, onMore, onDelete }) => html`
  <div class="stack versions">
    <div class="card scroll"><table>
      <thead><tr><th>${t('Version')}</th><th class="num">ID</th><th>${t('Format')}</th><th>${t('References')}</th><th></th></tr></thead>
      <tbody>${versions.map(({ version, id, type, references }, at) => {
        const path = query(subjectPath(subject), { version });
        return html`
          <tr class="link ${version === chosen ? 'chosen' : ''}" key=${version} onClick=${follow(path)}>
            <td><a class="name" href=${path} aria-current=${version === chosen ? 'true' : undefined}>${version}</a></td>
            <td class="num">${id}</td><td><span class="tag">${type}</span></td>
            <td><${References} references=${references} /></td>
            <td class="num">${at + 1 < versions.length && html`
              <a class="ref nowrap" href=${query(`${subjectPath(subject)}/diff`, { from: versions[at + 1].version, version })}>${t('Diff')}</a>`}</td>
          </tr>`;
      })}</tbody>
    </table>${hasOlder && html`<div class="body"><button class="button" onClick=${onMore}>${t('Older versions')}</button></div>`}</div>
    <${Text} subject=${subject} version=${chosen} onDelete=${onDelete} />
  </div>`;

/** References are a part of a schema, so they are compared too. @param {Version} version */
const comparable = ({ text }) =>
  [...text.references.map(({ name, subject, version }) => `// ${name} → ${subject} v${version}`), readable(text)].join('\n');

/** @param {{ before: Version, after: Version }} props */
const Lines = ({ before, after }) => {
  const lines = diff(comparable(before), comparable(after));
  const changed = lines.map((line) => line.sign !== ' ');
  if (!changed.includes(true)) {
    return html`<div class="card empty">${t('The two versions are the same.')}</div>`;
  }
  const isShown = lines.map((_, at) => changed.slice(Math.max(0, at - context), at + context + 1).includes(true));
  /** @param {import('../diff.js').Line} line @param {number} at */
  const shown = ({ sign, text }, at) => {
    if (!isShown[at]) {
      return (at === 0 || isShown[at - 1]) && html`<span class="faint">⋯</span>`;
    }
    const Tag = { ' ': 'span', '-': 'del', '+': 'ins' }[sign];
    return html`<${Tag}>${sign} ${visible(text)}<//>`;
  };
  return html`<pre class="card diff">${lines.map(shown)}</pre>`;
};

/** @param {{ subject: string, versions: Row[], hasOlder: boolean, from: number, to: number, onMore: () => void }} props */
const Diff = ({ subject, versions, hasOlder, from, to, onMore }) => {
  const before = useData(versionPath(subject, from), 0, true);
  const after = useData(versionPath(subject, to), 0, true);
  const numbers = [...new Set([...versions.map(({ version }) => version), from, to])].sort((a, b) => b - a);
  /** @param {string} name @param {string} label @param {number} value */
  const choice = (name, label, value) => html`
    <select name=${name} aria-label=${label} value=${value}
      onChange=${(/** @type {{ target: HTMLSelectElement }} */ event) => go(query(`${subjectPath(subject)}/diff`, { from, version: to, [name]: event.target.value }), true)}>
      ${numbers.map((version) => html`<option value=${version}>${t('Version {version}', { version })}</option>`)}</select>`;
  return html`
    <div class="stack">
      <div class="row">${choice('from', t('Old version'), from)} → ${choice('version', t('New version'), to)}
        ${hasOlder && html`<button class="button quiet" onClick=${onMore}>${t('Older versions')}</button>`}</div>
      <${Loaded} of=${before}>${(/** @type {Version} */ first) => html`
        <${Loaded} of=${after}>${(/** @type {Version} */ second) => html`<${Lines} before=${first} after=${second} />`}<//>`}<//>
    </div>`;
};

/** @param {{ page: Page, tab: string, asked: URLSearchParams, onRegistered: () => void, onDelete: (version: number) => void }} props */
const Tab = ({ page, tab, asked, onRegistered, onDelete }) => {
  const { subject } = page;
  const [{ versions, hasOlder }, setKnown] = useState(page);
  const more = () =>
    get(query(`/api/subjects/${encodeURIComponent(subject)}`, { before: versions[versions.length - 1].version })).then(
      (older) => setKnown({ ...older, versions: [...versions, ...older.versions] }),
      (error) => tell(error.message, 'bad'),
    );
  const chosen = Number(asked.get('version')) || versions[0].version;
  const known = { subject, versions, hasOlder, onMore: more };
  if (tab === 'diff') {
    const previous = versions.find((/** @type {Row} */ row) => row.version < chosen)?.version ?? chosen;
    return html`<${Diff} ...${known} from=${Number(asked.get('from')) || previous} to=${chosen} />`;
  }
  return tab === 'check'
    ? html`<${NewSchema} subject=${subject} versions=${versions} onRegistered=${onRegistered} />`
    : html`<${Versions} ...${known} chosen=${chosen} onDelete=${onDelete} />`;
};

/** @param {{ parts: string[], query: URLSearchParams }} props */
export const Subject = ({ parts: [name, tab = ''], query: asked }) => {
  const loaded = useData(`/api/subjects/${encodeURIComponent(name)}`, 0, true);
  /** @type {Page | null} */
  const page = loaded.data;
  const [open, setOpen] = useState(null);
  const close = () => setOpen(null);
  const registered = () => {
    loaded.reload();
    go(subjectPath(name));
  };
  const tabs = [['', t('Versions')], ['diff', t('Compare')], ['check', t('Add version')]];
  const note = page && html`
    ${t('Versions: {n}', { n: number(page.total) })} · ${t('Compatibility: {level}', { level: page.compatibility })}
    ${page.topic && html` · ${t('Topic')} <${TopicLink} topic=${page.topic} />`}`;
  return html`
    <${Head} title=${name} above=${html`<a class="crumb" href="/schemas">${t('Schemas')}</a>`} note=${note}>
      ${page && html`<button class="button" onClick=${() => setOpen({ level: page.compatibility })}>${t('Compatibility')}…</button>
        <button class="button danger" onClick=${() => setOpen({})}>${t('Delete subject…')}</button>`}<//>
    <${Loaded} of=${loaded}>${() => html`
      <${Tabs} label=${t('Parts of the subject')} path=${subjectPath(name)} tabs=${tabs} current=${tab} />
      <${Tab} key="${page?.versions[0].version} ${page?.total}" page=${page} tab=${tab} asked=${asked} onRegistered=${registered}
        onDelete=${(/** @type {number} */ version) => setOpen({ version })} />`}<//>
    ${open && (open.level
      ? html`<${CompatibilityDialog} subject=${name} current=${open.level} onDone=${loaded.reload} onClose=${close} />`
      : html`<${DeleteSchemaDialog} subject=${name} version=${open.version} onDone=${open.version && page?.total !== 1 ? registered : () => go('/schemas')} onClose=${close} />`)}`;
};
