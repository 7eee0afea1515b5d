import { useState } from '../lib/hooks.js';
import { query, useData } from '../api.js';
import { number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded, Search } from '../ui.js';
import { CsvLink } from './csv.js';
import { Note } from './gaps.js';

/** @typedef {Record<'principal' | 'permission' | 'operation' | 'resourceType' | 'patternType' | 'resourceName' | 'host', string>} Acl */

/** @param {{ hasAuthorizer: boolean, total: number, rows: Acl[] }} list */
const List = ({ hasAuthorizer, total, rows }) =>
  total === 0
    ? html`<div class="card empty">${hasAuthorizer ? t('No ACL was found.') : t('No authorizer is configured, so every client may do everything.')}</div>`
    : html`
      ${total > rows.length && html`<${Note}>${t('{n} of {total} ACLs are shown. Search, or download all of them.', { n: number(rows.length), total: number(total) })}<//>`}
      <div class="card scroll"><table>
        <thead><tr><th>${t('Principal')}</th><th>${t('Permission')}</th><th>${t('Operation')}</th><th>${t('Resource type')}</th>
          <th>${t('Resource name')}</th><th>${t('Pattern type')}</th><th>${t('Host')}</th></tr></thead>
        <tbody>${rows.map((acl) => html`
          <tr><td class="address">${acl.principal}</td><td><span class="tag ${acl.permission === 'DENY' ? 'bad' : ''}">${acl.permission}</span></td>
            <td>${acl.operation}</td><td>${acl.resourceType}</td><td class="mono address">${acl.resourceName}</td>
            <td class="soft">${acl.patternType}</td><td class="mono">${acl.host}</td></tr>`)}</tbody>
      </table></div>`;

export const Acls = () => {
  const [search, setSearch] = useState('');
  const acls = useData(query('/api/acls', { search }));
  return html`
    <${Head} title=${t('ACLs')} note=${t('All ACLs of the cluster, those of roles too.')}><${CsvLink} path="/api/acls" values=${{ search }} /><//>
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Search')} onInput=${setSearch} /></div>
      <${Loaded} of=${acls}>${List}<//>
    </div>`;
};
