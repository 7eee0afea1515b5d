import { useState } from '../lib/hooks.js';
import { query, send, useData } from '../api.js';
import { number } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, Head, html, Icon, Loaded, Search, tell } from '../ui.js';
import { CsvLink } from './csv.js';
import { Note } from './gaps.js';
import { Check } from './send.js';

/**
 * @typedef {Record<'principal' | 'permission' | 'operation' | 'resourceType' | 'patternType' | 'resourceName' | 'host', string>} Acl
 * @typedef {{ target: HTMLInputElement }} Input
 */

const blank = { principal: 'User:', permission: 'ALLOW', resourceType: 'TOPIC', patternType: 'LITERAL', resourceName: '', host: '*' };

/** @param {{ byType: Record<string, string[]>, onDone: () => void, onClose: () => void }} props */
const CreateDialog = ({ byType, onDone, onClose }) => {
  const [acl, setAcl] = useState(blank);
  const [chosen, setChosen] = useState([]);
  const offered = ['ALL', ...byType[acl.resourceType]];
  const operations = offered.filter((operation) => chosen.includes(operation));
  const isCluster = acl.resourceType === 'CLUSTER';
  const whole = { ...acl, ...(isCluster && { resourceName: 'kafka-cluster', patternType: 'LITERAL' }), operations };
  /** @param {keyof blank} name */
  const field = (name) => ({ name, value: whole[name], autocomplete: 'off', onInput: (/** @type {Input} */ event) => setAcl({ ...acl, [name]: event.target.value }) });
  /** @param {string[]} values */
  const options = (values) => values.map((value) => html`<option value=${value}>${t(value)}</option>`);
  const create = async () => {
    await send('POST', '/api/acls', { ...whole, principal: whole.principal.trim(), resourceName: whole.resourceName.trim(), host: whole.host.trim() });
    tell(t('ACL created.'));
    onDone();
  };
  return html`
    <${Dialog} title=${t('Create ACL')} action=${t('Create')} ready=${/.:./.test(acl.principal) && whole.resourceName && operations.length} onDo=${create} onClose=${onClose}>
      <div class="fields">
        <${Field} name=${t('Principal')} tip=${t('Such as User:alice. User:* is every user.')}><input data-first ...${field('principal')} /><//>
        <${Field} name=${t('Host')} tip=${t('The client’s IP address, or * for any.')}><input ...${field('host')} /><//>
        <${Field} name=${t('Resource type')}><select ...${field('resourceType')}>${options(Object.keys(byType))}</select><//>
        <${Field} name=${t('Resource name')} tip=${t('A literal * is every name.')}><input disabled=${isCluster} ...${field('resourceName')} /><//>
        <${Field} name=${t('Pattern type')}><select disabled=${isCluster} ...${field('patternType')}>${options(['LITERAL', 'PREFIXED'])}</select><//>
        <${Field} name=${t('Permission')}><select ...${field('permission')}>${options(['ALLOW', 'DENY'])}</select><//>
      </div>
      <div class="field"><span>${t('Operations')}</span><div class="row small">${offered.map((operation) => html`
        <${Check} name=${operation} checked=${chosen.includes(operation)}
          onChange=${(/** @type {boolean} */ on) => setChosen(on ? [...operations, operation] : operations.filter((it) => it !== operation))}>${t(operation)}<//>`)}</div></div>
    <//>`;
};

/** @param {{ acl: Acl, onDone: () => void, onClose: () => void }} props */
const DeleteDialog = ({ acl: { operation, ...acl }, onDone, onClose }) => html`
  <${Dialog} danger title=${t('Delete ACL')} action=${t('Delete')} onClose=${onClose}
    onDo=${() => send('POST', '/api/acls/delete', { ...acl, operations: [operation] }).then(() => tell(t('ACL deleted.'))).then(onDone)}>
    <dl class="rules">
      <dt class="soft">${t('Principal')}</dt><dd>${acl.principal}</dd>
      <dt class="soft">${t('Permission')}</dt><dd>${t(acl.permission)} ${t(operation)}</dd>
      <dt class="soft">${t(acl.resourceType)}</dt><dd>${acl.resourceName} <span class="soft">${t(acl.patternType)}</span></dd>
      <dt class="soft">${t('Host')}</dt><dd>${acl.host}</dd></dl>
  <//>`;

/** @param {{ hasAuthorizer: boolean, total: number, rows: Acl[], onDelete: (acl: Acl) => void }} props */
const List = ({ hasAuthorizer, total, rows, onDelete }) =>
  total === 0
    ? html`<div class="card empty">${hasAuthorizer ? t('No ACLs found.') : t('This cluster keeps no ACLs. Unless an authorizer has rules of its own, every client may do everything.')}</div>`
    : html`
      ${total > rows.length && html`<${Note}>${t('{n} of {total} ACLs are shown. Search, or download all of them.', { n: number(rows.length), total: number(total) })}<//>`}
      <div class="card scroll"><table>
        <thead><tr><th>${t('Principal')}</th><th>${t('Permission')}</th><th>${t('Operation')}</th><th>${t('Resource type')}</th>
          <th>${t('Resource name')}</th><th>${t('Pattern type')}</th><th>${t('Host')}</th><th></th></tr></thead>
        <tbody>${rows.map((acl) => html`
          <tr class="nowrap"><td><span class="name">${acl.principal}</span></td><td><span class="tag ${acl.permission === 'DENY' ? 'bad' : ''}">${t(acl.permission)}</span></td>
            <td>${t(acl.operation)}</td><td>${t(acl.resourceType)}</td><td class="mono"><span class="name">${acl.resourceName}</span></td>
            <td class="soft">${t(acl.patternType)}</td><td class="mono">${acl.host}</td>
            <td class="num"><button class="button quiet" onClick=${() => onDelete(acl)}>${t('Delete…')}</button></td></tr>`)}</tbody>
      </table></div>`;

export const Acls = () => {
  const [search, setSearch] = useState('');
  const [creates, setCreates] = useState(false);
  const [deleted, setDeleted] = useState(null);
  const acls = useData(query('/api/acls', { search }));
  // A broker applies a change a moment after the controller has accepted it.
  const reload = () => setTimeout(acls.reload, 500);
  return html`
    <${Head} title=${t('ACLs')} tip=${t('All ACLs of the cluster, those of roles too.')}><${CsvLink} path="/api/acls" values=${{ search }} />
      ${acls.data?.hasAuthorizer && html`<button class="button main" onClick=${() => setCreates(true)}><${Icon} name="plus" />${t('Create ACL')}</button>`}<//>
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Search')} onInput=${setSearch} /></div>
      <${Loaded} of=${acls}>${(/** @type {object} */ list) => html`<${List} ...${list} onDelete=${setDeleted} />`}<//>
    </div>
    ${creates && acls.data && html`<${CreateDialog} byType=${acls.data.operations} onDone=${reload} onClose=${() => setCreates(false)} />`}
    ${deleted && html`<${DeleteDialog} acl=${deleted} onDone=${reload} onClose=${() => setDeleted(null)} />`}`;
};
