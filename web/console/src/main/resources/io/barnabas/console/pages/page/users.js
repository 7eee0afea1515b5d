import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Effect, Input, Matches, parsed, useTyped } from '../form.js';
import { number } from '../format.js';
import { Column, ListSearch, Rows, useList } from '../list.js';
import { t } from '../text.js';
import { groupOf, patternOf, userOf } from '../typed.js';
import { Dialog, Field, Head, html, Icon, Loaded } from '../ui.js';
import { Note } from './gaps.js';

const roleNames = { ADMINISTRATOR: t('Administrator'), DEVELOPER: t('Developer'), GUEST: t('Guest') };
const kinds = { CLUSTER: t('Cluster'), TOPIC: t('Topics'), GROUP: t('Groups'), TRANSACTIONAL_ID: t('Transactional IDs') };
const pathOf = (name) => `/api/users/${encodeURIComponent(name)}`;

// A line has all rules about the same names. "shop.*" stands for those that begin with "shop.".
const linesOf = (rules) =>
  Object.values(Object.groupBy(rules, (rule) => `${rule.type} ${rule.prefixed} ${rule.denies} ${rule.name}`))
    .map((same) => ({
      type: same[0].type,
      names: same[0].name + (same[0].prefixed ? '*' : ''),
      denies: same[0].denies,
      operations: same.map((rule) => rule.operation).sort(),
    }))
    .sort((a, b) => Object.keys(kinds).indexOf(a.type) - Object.keys(kinds).indexOf(b.type) || a.names.localeCompare(b.names));

/** The user of a name: null if there is none, undefined while that is not known. */
export const useUser = (name) => {
  const found = useData(name && !/^\.+$/.test(name) ? pathOf(name) : '', 0, true);
  return found.isCurrent && found.data ? (found.data[0] ?? null) : undefined;
};

const rulesOf = ({ type, names, denies, operations }) => operations.map((operation) => ({ operation, type, denies, ...patternOf(type, names) }));

const emptyLine = (type) => ({ type, names: type === 'CLUSTER' ? 'kafka-cluster' : '*', denies: false, operations: [] });

const LineEditor = ({ line, operations, onChange }) => {
  const pattern = parsed(line.names, (typed) => patternOf(line.type, typed));
  const toggle = (operation, on) =>
    onChange({ ...line, operations: on ? [...line.operations, operation] : line.operations.filter((it) => it !== operation) });
  return html`
    <div class="rule">
      <div class="row">
        <select aria-label=${t('Type')} value=${line.type} onChange=${(event) => onChange({ ...emptyLine(event.target.value), denies: line.denies })}>
          ${Object.entries(kinds).map(([id, name]) => html`<option value=${id}>${name}</option>`)}</select>
        ${line.type !== 'CLUSTER' && html`<input class="grow mono" name=${line.type} aria-label=${t('Name')} value=${line.names}
          onInput=${(event) => onChange({ ...line, names: event.target.value })} />`}
        <label class="check"><input type="checkbox" name="${line.type} denies" checked=${line.denies}
          onChange=${(event) => onChange({ ...line, denies: event.target.checked })} />${t('Deny')}</label>
      </div>
      <div class="row small">${['ALL', ...operations[line.type]].map((operation) => html`
        <label class="check"><input type="checkbox" name="${line.type} ${operation}" checked=${line.operations.includes(operation)}
          onChange=${(event) => toggle(operation, event.target.checked)} />${t(operation)}</label>`)}</div>
      <div class="small soft">${!line.operations.length
        ? html`<span class="idle">${t('Without an operation, this rule is removed.')}</span>`
        : pattern.value ? line.type !== 'CLUSTER' && html`<${Matches} type=${line.type} pattern=${pattern.value} />` : html`<span class="refused">${pattern.error}</span>`}</div>
    </div>`;
};

const ruleKey = ({ operation, type, name, prefixed, denies }) => JSON.stringify([operation, type, name, !!prefixed, !!denies]);
const without = (rules, others) => rules.filter((rule) => !others.map(ruleKey).includes(ruleKey(rule)));

/** Asks before a role's ACLs end what allow.everyone.if.no.acl.found grants. */
const Closing = ({ isConfirmed, onChange }) => html`
  <${Note}>${t('Resources without an ACL may be open to everybody here (allow.everyone.if.no.acl.found). A role’s ACLs end that.')}
    <label class="check"><input type="checkbox" name="close" checked=${isConfirmed} onChange=${(event) => onChange(event.target.checked)} />${t('Cut off the clients that have no ACL')}</label><//>`;

const RoleDialog = ({ role, page, onClose }) => {
  const [lines, setLines] = useState(linesOf(page.roles[role]));
  const [closes, setCloses] = useState(false);
  const save = () => {
    const wanted = lines.flatMap(rulesOf);
    return send('POST', `/api/roles/${role}?close=${closes}`, { added: without(wanted, page.roles[role]), removed: without(page.roles[role], wanted) });
  };
  return html`
    <${Dialog} title=${roleNames[role]} action=${t('Save')} onClose=${onClose} onDo=${save}>
      <p class="soft">${t('* stands for all names, and shop.* for those that begin with “shop.”.')} ${t('A user needs DESCRIBE on the cluster to log in to the console.')}</p>
      ${lines.map((line, at) => html`<${LineEditor} line=${line} operations=${page.operations} onChange=${(changed) => setLines(lines.with(at, changed))} />`)}
      <div><button type="button" class="button" onClick=${() => setLines([...lines, emptyLine('TOPIC')])}><${Icon} name="plus" />${t('Add rule')}</button></div>
      ${page.isOpenByDefault && html`<${Closing} isConfirmed=${closes} onChange=${setCloses} />`}
      <${Effect}>${t('Users with this role: {n}. Their ACLs change at once.', { n: number(page.holders[role] ?? 0) })}<//>
    <//>`;
};

const UserDialog = ({ user: given, page, onClose }) => {
  const [user, setUser] = useState(given);
  const name = useTyped('', (typed) => groupOf(typed) ?? userOf(typed));
  const isGroup = (user?.name ?? name.value)?.startsWith('Group:');
  const existing = useUser(!user && name.value);
  const firstRole = page.closing.includes('GUEST') ? '' : 'GUEST';
  const [role, setRole] = useState(user ? (user.role ?? '') : firstRole);
  const [password, setPassword] = useState('');
  const [closes, setCloses] = useState(false);
  const changesRole = role !== (user?.role ?? '');
  const wouldClose = changesRole && page.closing.includes(role);
  const edit = () => {
    setUser(existing);
    setRole(existing.role ?? '');
    setPassword('');
  };
  // Only what was edited is sent, so that an old dialog undoes nobody's change.
  const save = () => send(
    'POST',
    `${user ? `${pathOf(user.name)}?edit=true&was=${user.role ?? ''}` : `${pathOf(name.value)}?create=true`}&close=${closes}`,
    { ...(changesRole && { role: role || null }), password });
  const isReady = !!(user || (name.value && !existing && (role || password))) && (closes || !wouldClose);
  return html`
    <${Dialog} title=${user?.name ?? t('Add user')} action=${t('Save')} ready=${isReady} onClose=${onClose} onDo=${save}>
      ${!user && html`<${Input} of=${name} name="name" data-first label=${t('Username')} note=${name.value ? `${t('Principal')}: ${isGroup ? '' : 'User:'}${name.value}` : t('For a group of your identity provider, type Group:NAME.')} />`}
      ${existing && html`<div class="notice bad" role="alert"><div class="grow">${t('The user {name} exists already.', { name: existing.name })}</div>
        ${!existing.isSuper && html`<button type="button" class="button" onClick=${edit}>${t('Edit this user')}</button>`}</div>`}
      <${Field} name=${t('Role')} note=${changesRole && user?.role && t('The ACLs of the present role go. Those that the user had before it stay.')}>
        <select name="role" value=${role} onChange=${(event) => setRole(event.target.value)}>
        ${Object.entries({ ...roleNames, '': t('No role') }).map(([id, title]) => html`<option value=${id}>${title}</option>`)}</select><//>
      ${wouldClose && html`<${Closing} isConfirmed=${closes} onChange=${setCloses} />`}
      ${!role && page.isOpenByDefault && html`<${Note}>${t('Without a role, the user may do all that no ACL covers, which may be everything (allow.everyone.if.no.acl.found).')}<//>`}
      ${(!isGroup || password) && html`<${Field} name=${t('New password')} note=${user
        ? t('For SCRAM and for this console. Left empty, the user logs in as before.')
        : t('For SCRAM and for this console. Leave it empty for a user who authenticates in another way.')}>
        <input name="password" type="password" autocomplete="new-password" value=${password} onInput=${(event) => setPassword(event.target.value)} /><//>`}
      ${user?.hasPassword && password && html`<${Note}>${t('Clients that use the old password are disconnected.')}<//>`}
    <//>`;
};

const RemoveDialog = ({ user: { name }, page, onClose }) => {
  const user = useUser(name);
  // A user without a password gets in another way, which the removal does not end.
  const [chosen, setWithDenials] = useState(null);
  const withDenials = chosen ?? !!user?.hasPassword;
  const allowances = user ? user.otherAcls - user.otherDenials : 0;
  return html`
    <${Dialog} title=${name} action=${t('Remove')} danger ready=${!!user} onClose=${onClose}
      onDo=${() => send('DELETE', `${pathOf(name)}?denials=${withDenials}&was=${encodeURIComponent(user.summary)}`)}>
      ${user === null && html`<p>${t('No users found.')}</p>`}
      ${user && html`<p>${t('This is deleted:')}</p><ul>
        ${user.hasPassword && html`<li>${t('The SCRAM password. Its connections are closed.')}</li>`}
        ${user.role && html`<li>${t('Role')}: ${roleNames[user.role]}</li>`}
        ${allowances > 0 && html`<li>${t('Other ACLs that allow: {n}', { n: number(allowances) })}</li>`}
        ${user.quotas > 0 && html`<li>${t('Quotas')}: ${number(user.quotas)}</li>`}</ul>
        ${user.otherDenials > 0 && html`<label class="check"><input type="checkbox" name="denials" checked=${withDenials}
          onChange=${(event) => setWithDenials(event.target.checked)} />${t('Also the ACLs that deny: {n}. Keep them if a certificate or a token has this name.', { n: number(user.otherDenials) })}</label>`}
        ${!user.hasPassword && html`<${Note}>${t('A PLAIN password, a certificate or a token with this name goes on working, with the ACLs of User:*.')}<//>`}
        ${page.isOpenByDefault && (user.role || user.otherAcls > 0) && html`<${Note}>${t('A resource that loses its last ACL may become open to everybody (allow.everyone.if.no.acl.found).')}<//>`}`}
    <//>`;
};

const UserRow = ({ user, open }) => html`
  <tr>
    <td><b class="name">${user.name}</b></td>
    <td><span class="tag ${user.isSuper || user.role ? 'accent' : ''}">${user.isSuper ? t('Super user') : (roleNames[user.role] ?? t('No role'))}</span></td>
    <td class="soft wide-only">${user.hasPassword ? 'SCRAM' : ''}</td>
    <td class="num soft wide-only">${user.otherAcls || ''}</td>
    <td class="num">${!user.isSuper && html`
      <button class="button quiet" onClick=${() => open(UserDialog, { user })}>${t('Edit…')}</button>
      <button class="button quiet" onClick=${() => open(RemoveDialog, { user })}>${t('Remove')}…</button>`}</td>
  </tr>`;

const summaryOf = (line) => {
  const operations = line.operations.map((operation) => t(operation)).join(', ');
  return line.denies ? t('denied: {operations}', { operations }) : operations;
};

const RoleCard = ({ role, page, open }) => html`
  <section class="card">
    <header><h2>${roleNames[role]}</h2><button class="button quiet" name=${role} onClick=${() => open(RoleDialog, { role })}>${t('Edit…')}</button></header>
    <dl class="body rules">${linesOf(page.roles[role]).map((line) => html`
      <dt class="soft">${kinds[line.type] ?? t(line.type)} ${line.names !== emptyLine(line.type).names && html`<code>${line.names}</code>`}</dt>
      <dd>${summaryOf(line)}</dd>`)}</dl>
  </section>`;

export const Users = () => {
  const state = useList('/api/users', { sort: 'name', rows: 15 });
  const [dialog, setDialog] = useState(null);
  const close = () => {
    setDialog(null);
    state.reload();
  };
  const open = (Kind, about) => setDialog(html`<${Kind} page=${state.data} ...${about} onClose=${close} />`);
  const hasRoles = Object.keys(state.data?.roles ?? {}).length > 0;
  return html`
    <${Head} title=${t('Users')} tip=${t('A role is a set of ACLs. It counts here, and for the user’s clients too.')}>
      ${hasRoles && html`<button class="button main" onClick=${() => open(UserDialog)}><${Icon} name="plus" />${t('Add user')}</button>`}
    <//>
    <${Loaded} of=${state}>${(page) => hasRoles
      ? html`<div class="stack">
          <div class="row"><${ListSearch} list=${state} /></div>
          <${Rows} list=${state} empty=${t('No users found.')} row=${(user) => html`<${UserRow} key=${user.name} user=${user} open=${open} />`}>
            <${Column} list=${state} by="name" name=${t('Username')} /><${Column} list=${state} by="role" name=${t('Role')} />
            <th class="wide-only">${t('Password')}</th><th class="num wide-only">${t('Other ACLs')}</th><th></th><//>
          <div class="three">${Object.keys(page.roles).map((role) => html`<${RoleCard} role=${role} page=${page} open=${open} />`)}</div>
        </div>`
      : html`<div class="card empty">${t('This cluster keeps no ACLs. Unless an authorizer has rules of its own, every client may do everything. To enable ACLs:')}<br /><code>bin/barnabas secure</code></div>`}<//>
    ${dialog}`;
};
