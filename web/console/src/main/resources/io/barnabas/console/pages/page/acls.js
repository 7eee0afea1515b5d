import { useState } from '../lib/hooks.js';
import { cluster, send } from '../api.js';
import { Check, Effect, Input, Matches, parsed, Select, useTyped } from '../form.js';
import { Column, ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { hostOf, patternOf, principalOf } from '../typed.js';
import { Dialog, Head, html, Icon, tell } from '../ui.js';
import { CsvLink } from './csv.js';
import { useUser } from './users.js';

/** @typedef {Record<'principal' | 'permission' | 'operation' | 'resourceType' | 'patternType' | 'resourceName' | 'host', string>} Acl */

/** @param {string[]} values */
const options = (values) => values.map((value) => [value, t(value)]);

/** @param {{ acl: Acl }} props */
const Summary = ({ acl }) => {
  const name = /^User:(?!\*$|ANONYMOUS$)(.+)/.exec(acl.principal)?.[1];
  const user = useUser(name);
  return html`
    <dl class="rules">
      <dt class="soft">${t('Principal')}</dt><dd>${acl.principal}
        <div class="idle">${acl.principal === 'User:*' && t('This is every user, except super users.')}
          ${user === null && t('No user of this name has a SCRAM password or an ACL yet. Names are case-sensitive.')}
          ${user?.isSuper && t('ACLs do not apply to this super user.')}</div></dd>
      <dt class="soft">${t('Permission')}</dt><dd>${t(acl.permission)} ${t(acl.operation)}</dd>
      <dt class="soft">${t(acl.resourceType)}</dt>
      <dd>${acl.resourceType === 'CLUSTER' ? acl.resourceName : html`<${Matches} type=${acl.resourceType} pattern=${{ name: acl.resourceName, prefixed: acl.patternType === 'PREFIXED' }} />`}</dd>
      <dt class="soft">${t('Host')}</dt><dd>${acl.host}
        ${cluster && acl.host.includes('/') && html`<div class="idle">${t('A broker that lacks networks in ACLs accepts this one, but never matches it.')}</div>`}</dd></dl>`;
};

/** @param {{ byType: Record<string, string[]>, onDone: () => void, onClose: () => void }} props */
const CreateDialog = ({ byType, onDone, onClose }) => {
  const [resourceType, setResourceType] = useState('TOPIC');
  const [permission, setPermission] = useState('ALLOW');
  const [isPrefix, setPrefix] = useState(false);
  const [isVerbatim, setVerbatim] = useState(false);
  const [chosen, setChosen] = useState([]);
  const principal = useTyped('', (typed) => principalOf(typed, isVerbatim));
  const host = useTyped('*', hostOf);
  const names = useTyped('', (typed) => patternOf(resourceType, resourceType === 'USER' && !typed.includes('*') ? principalOf(typed, isVerbatim) : typed, isPrefix));
  const offered = ['ALL', ...byType[resourceType]];
  const operations = offered.filter((operation) => chosen.includes(operation));
  const isCluster = resourceType === 'CLUSTER';
  const pattern = isCluster ? { name: 'kafka-cluster', prefixed: false } : names.value;
  const patternType = (pattern?.prefixed ?? isPrefix) ? 'PREFIXED' : 'LITERAL';
  const acl = principal.value && host.value && pattern
    ? { principal: principal.value, host: host.value, permission, resourceType, resourceName: pattern.name, patternType } : null;
  const create = async () => {
    await send('POST', '/api/acls', { ...acl, operations });
    tell(t('ACL created.'));
    onDone();
  };
  return html`
    <${Dialog} title=${t('Create ACL')} action=${t('Create')} ready=${acl && operations.length} onDo=${create} onClose=${onClose}>
      <div class="fields">
        <${Input} of=${principal} name="principal" data-first placeholder="User:alice" label=${t('Principal')} tip=${t('Such as User:alice. User:* is every user.')} />
        <${Input} of=${host} name="host" label=${t('Host')} tip=${t('The client’s IP address, or * for any.')} />
        <${Select} name="resourceType" label=${t('Resource type')} value=${resourceType} options=${options(Object.keys(byType))} onChange=${setResourceType} />
        <${Input} of=${isCluster ? { typed: 'kafka-cluster' } : names} name="resourceName" disabled=${isCluster} placeholder="shop.*" label=${t('Resource name')}
          tip=${t('* stands for all names, and shop.* for those that begin with “shop.”.')} />
        <${Select} name="patternType" label=${t('Pattern type')} disabled=${isCluster || names.typed.includes('*')} value=${patternType}
          options=${options(['LITERAL', 'PREFIXED'])} onChange=${(/** @type {string} */ type) => setPrefix(type === 'PREFIXED')} />
        <${Select} name="permission" label=${t('Permission')} value=${permission} options=${options(['ALLOW', 'DENY'])} onChange=${setPermission} />
      </div>
      ${(principal.error || isVerbatim) && html`<${Check} name="verbatim" checked=${isVerbatim} onChange=${setVerbatim}>${t('Use the principal exactly as typed')}<//>`}
      <div class="field"><span>${t('Operations')}</span><div class="row small">${offered.map((operation) => html`
        <${Check} name=${operation} checked=${chosen.includes(operation)}
          onChange=${(/** @type {boolean} */ on) => setChosen(on ? [...operations, operation] : operations.filter((it) => it !== operation))}>${t(operation)}<//>`)}</div></div>
      ${acl && html`<${Effect}><${Summary} acl=${{ ...acl, operation: operations.map((it) => t(it)).join(', ') }} /><//>`}
    <//>`;
};

/** @param {{ acl: Acl, onDone: () => void, onClose: () => void }} props */
const DeleteDialog = ({ acl: { operation, ...acl }, onDone, onClose }) => html`
  <${Dialog} danger title=${t('Delete ACL')} action=${t('Delete')} onClose=${onClose}
    onDo=${() => send('POST', '/api/acls/delete', { ...acl, operations: [operation] }).then(() => tell(t('ACL deleted.'))).then(onDone)}>
    <${Summary} acl=${{ ...acl, operation }} />
  <//>`;

/** Detects an ACL that can never match. The command-line tools and earlier releases accept such ACLs. @param {Acl} acl */
const neverMatches = (acl) =>
  (/^user:/i.test(acl.principal) && !acl.principal.startsWith('User:'))
  || (!acl.host.includes('/') && parsed(acl.host.replace(/%.*/, ''), hostOf).value !== acl.host.replace(/%.*/, ''))
  || (acl.resourceType === 'TOPIC' && !(acl.resourceName === '*' && acl.patternType === 'LITERAL') && /[^\w.-]/.test(acl.resourceName));

export const Acls = () => {
  const [creates, setCreates] = useState(false);
  const [deleted, setDeleted] = useState(null);
  const acls = useList('/api/acls', { everyMs: 0, sort: 'principal' });
  // Reload after a delay, because brokers apply a change shortly after the controller accepts it.
  const reload = () => setTimeout(acls.reload, 500);
  /** @param {Acl} acl */
  const row = (acl) => html`
    <tr class="nowrap"><td><span class="name">${acl.principal}</span></td>
      <td><span class="tag ${acl.permission === 'DENY' ? 'bad' : ''}">${t(acl.permission)}</span>
        ${neverMatches(acl) && html` <span class="tag warn">${t('never matches')}</span>`}</td>
      <td>${t(acl.operation)}</td><td>${t(acl.resourceType)}</td><td class="mono"><span class="name">${acl.resourceName}</span></td>
      <td class="soft">${t(acl.patternType)}</td><td class="mono">${acl.host}</td>
      <td class="num"><button class="button quiet" onClick=${() => setDeleted(acl)}>${t('Delete…')}</button></td></tr>`;
  return html`
    <${Head} title=${t('ACLs')} tip=${t('All ACLs of the cluster, those of roles too.')}><${CsvLink} path="/api/acls" values=${acls.values} />
      ${acls.data?.hasAuthorizer && html`<button class="button main" onClick=${() => setCreates(true)}><${Icon} name="plus" />${t('Create ACL')}</button>`}<//>
    <div class="stack">
      <div class="row"><${ListSearch} list=${acls} /></div>
      <${Table} list=${acls} row=${row}
        empty=${acls.data?.hasAuthorizer ? t('No ACLs found.') : t('This cluster keeps no ACLs. Unless an authorizer has rules of its own, every client may do everything.')}>
        <${Column} list=${acls} by="principal" name=${t('Principal')} /><${Column} list=${acls} by="permission" name=${t('Permission')} />
        <th>${t('Operation')}</th><th>${t('Resource type')}</th><${Column} list=${acls} by="resourceName" name=${t('Resource name')} />
        <th>${t('Pattern type')}</th><th>${t('Host')}</th><th></th><//>
    </div>
    ${creates && acls.data && html`<${CreateDialog} byType=${acls.data.operations} onDone=${reload} onClose=${() => setCreates(false)} />`}
    ${deleted && html`<${DeleteDialog} acl=${deleted} onDone=${reload} onClose=${() => setDeleted(null)} />`}`;
};
