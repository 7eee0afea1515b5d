// The frame around the pages, and which page is shown.
import { render } from './lib/preact.js';
import { useEffect, useState } from './lib/hooks.js';
import './lib/signals.js';
import { cluster, clusters, renewSession, send, session, useData } from './api.js';
import { Brand, html, Icon, place, queryOfPlace, tell, Toast } from './ui.js';
import { language, t, toggleLanguage } from './text.js';
import { toggleTheme } from './theme.js';
import { Overview } from './page/overview.js';
import { Topics } from './page/topics.js';
import { Topic } from './page/topic.js';
import { Subjects } from './page/subjects.js';
import { Subject } from './page/subject.js';
import { Groups } from './page/groups.js';
import { Group } from './page/group.js';
import { Queues } from './page/queues.js';
import { Brokers } from './page/brokers.js';
import { BrokerSettings } from './page/broker.js';
import { Quorum } from './page/quorum.js';
import { Reassignments } from './page/reassignments.js';
import { Mirrors } from './page/mirrors.js';
import { Backup } from './page/backup.js';
import { Transactions } from './page/transactions.js';
import { Connectors } from './page/connectors.js';
import { Acls } from './page/acls.js';
import { Quotas } from './page/quotas.js';
import { Sql } from './page/sql.js';
import { Alerts, AlertsOfKind } from './page/alerts.js';
import { FaultyPartitions } from './page/partitions.js';
import { Users } from './page/users.js';
import { Audit } from './page/audit.js';
import { ClusterChoice, Clusters } from './page/clusters.js';
import { Login, PasswordDialog } from './page/login.js';
import { finishSignOn, forgetSignOn } from './page/sign-on.js';

/**
 * @typedef {object} Entry
 * @property {string} path
 * @property {string} icon
 * @property {string} name
 * @property {Function} page
 * @property {Function} [one] the page of one of its items
 * @property {string} [needs] a feature, without which the menu hides it; its address still works, and says what is missing
 * @property {boolean} [isForAdministrators]
 * @property {boolean} [isUnlisted] only links lead to it
 */

const clustersPage = { path: '/clusters', icon: 'clusters', name: t('Clusters'), page: Clusters, isForAdministrators: true };

/** @type {[string, Entry[]][]} */
const allSections = [
  ['', [
    { path: '/', icon: 'overview', name: t('Overview'), page: Overview },
    { path: '/alerts', icon: 'alerts', name: t('Alerts'), page: Alerts, one: AlertsOfKind },
    { path: '/partitions', icon: 'topics', name: t('Partitions'), page: FaultyPartitions, isUnlisted: true },
  ]],
  [t('Data'), [
    { path: '/topics', icon: 'topics', name: t('Topics'), page: Topics, one: Topic },
    { path: '/schemas', icon: 'schemas', name: t('Schemas'), page: Subjects, one: Subject, needs: 'registry' },
    { path: '/sql', icon: 'sql', name: 'SQL', page: Sql },
  ]],
  [t('Clients'), [
    { path: '/groups', icon: 'groups', name: t('Consumer groups'), page: Groups, one: Group },
    { path: '/queues', icon: 'queues', name: t('Share groups'), page: Queues, needs: 'shareGroups' },
    { path: '/transactions', icon: 'transactions', name: t('Transactions'), page: Transactions, needs: 'transactions' },
    { path: '/connectors', icon: 'connectors', name: t('Connectors'), page: Connectors, needs: 'connect', isForAdministrators: true },
  ]],
  [t('Cluster'), [
    { path: '/brokers', icon: 'brokers', name: t('Brokers'), page: Brokers, one: BrokerSettings },
    { path: '/quorum', icon: 'quorum', name: t('Quorum'), page: Quorum, needs: 'quorum' },
    { path: '/reassignments', icon: 'reassignments', name: t('Reassignments'), page: Reassignments, needs: 'reassignments' },
    { path: '/mirrors', icon: 'mirrors', name: t('Mirrors'), page: Mirrors, needs: 'mirrors' },
    { path: '/backup', icon: 'backup', name: t('Backup'), page: Backup },
    clustersPage,
  ]],
  [t('Security'), [
    { path: '/users', icon: 'users', name: t('Users'), page: Users, needs: 'authorizer', isForAdministrators: true },
    { path: '/acls', icon: 'acls', name: t('ACLs'), page: Acls, needs: 'authorizer', isForAdministrators: true },
    { path: '/quotas', icon: 'quotas', name: t('Quotas'), page: Quotas, needs: 'quotas' },
    { path: '/audit', icon: 'audit', name: t('Audit log'), page: Audit, isForAdministrators: true },
  ]],
];

const hasCluster = () => (cluster ? clusters.value.others.some((other) => other.name === cluster) : clusters.value.hasOwn);

const pageOf = (pages, path) => {
  const [first, ...rest] = path.split('/').slice(1);
  const found = pages.find((page) => page.path === `/${first}`) ?? pages[0];
  return { found, parts: rest.map(decodeURIComponent) };
};

const logOut = async () => {
  try {
    await send('DELETE', '/api/session');
  } catch (error) {
    tell(`${t('You are still logged in.')} ${error.message}`, 'bad');
    return;
  }
  forgetSignOn();
  await renewSession();
};

/** @param {{ sections: [string, Entry[]][], current: Entry, features?: Record<string, boolean> | null }} props */
const Menu = ({ sections, current, features }) => {
  /** @param {Entry} entry */
  const isShown = ({ needs, isForAdministrators, isUnlisted }) =>
    !isUnlisted && (session.value.isAdministrator || !isForAdministrators) && (!needs || (features && features[needs] !== false));
  return html`
    <nav aria-label=${t('Pages')}>${sections.filter(([, entries]) => entries.some(isShown)).map(([title, entries]) => html`
      <div role="group" aria-label=${title} key=${title}>${title && html`<span class="section">${title}</span>`}
        ${entries.filter(isShown).map((entry) => html`
          <a key=${entry.path} href=${entry.path} aria-current=${entry === current ? 'page' : undefined}><${Icon} name=${entry.icon} />${entry.name}</a>`)}
      </div>`)}
    </nav>`;
};

/** @param {{ current: Entry }} props */
const ClusterMenu = ({ current }) => {
  const { data, error } = useData('/api/features', 30000, true);
  return html`<${ClusterChoice} /><${Menu} sections=${allSections} current=${current} features=${error ? {} : data} />`;
};

const Shell = () => {
  const [setsPassword, setSetsPassword] = useState(false);
  const [isMenuOpen, setMenuOpen] = useState(false);
  const [path] = place.value.split('?');
  const sections = hasCluster() ? allSections : [['', [clustersPage]]];
  const { found, parts } = pageOf(sections.flatMap(([, entries]) => entries), path);
  const Page = parts.length && found.one ? found.one : found.page;
  useEffect(() => {
    scrollTo(0, 0);
    document.querySelector('h1')?.focus({ preventScroll: true });
  }, [path.split('/').slice(0, 3).join('/')]);
  return html`
    <a class="skip" href="#main">${t('Skip to the content')}</a>
    <div class="shell">
      <div class="side ${isMenuOpen ? 'open' : ''}" onClick=${(event) => event.target.closest('a') && setMenuOpen(false)}>
        <div class="row spread"><${Brand} />
          <button class="button toggle" aria-expanded=${isMenuOpen} onClick=${() => setMenuOpen(!isMenuOpen)}><${Icon} name="menu" />${t('Menu')}</button></div>
        ${hasCluster() ? html`<${ClusterMenu} current=${found} />` : html`<${Menu} sections=${sections} current=${found} />`}
        <div class="foot">
          ${(session.value.hasPassword || session.value.hasSignOn) && html`<div class="visitor" title=${session.value.name}>${t('Logged in as {name}', { name: session.value.name })}</div>`}
          <div class="row">
            <button class="button quiet" onClick=${toggleTheme} title=${t('Toggle theme')} aria-label=${t('Toggle theme')}><${Icon} name="theme" /></button>
            <button class="button quiet" onClick=${toggleLanguage}>${language === 'zh' ? 'English' : '中文'}</button>
          </div>
          <div class="row">
            ${session.value.ownsPassword && html`<button class="button quiet" onClick=${() => setSetsPassword(true)}>${t('Password…')}</button>`}
            ${(session.value.hasPassword || session.value.hasSignOn) && html`<button class="button quiet" onClick=${logOut}>${t('Log out')}</button>`}
          </div>
        </div>
      </div>
      <main id="main"><${Page} key=${parts[0]} parts=${parts} query=${queryOfPlace()} /></main>
    </div>
    ${setsPassword && html`<${PasswordDialog} onClose=${() => setSetsPassword(false)} />`}
    <${Toast} />`;
};

// "/" leads to the search of the page, as in many other places.
addEventListener('keydown', (event) => {
  if (event.key === '/' && !event.target.closest('input, textarea, select, dialog')) {
    const search = document.querySelector('[data-search]');
    if (search) {
      event.preventDefault();
      search.focus();
    }
  }
});

// A browser resolves the icon's relative URL anew at each change of the address.
const icon = document.querySelector('link[rel="icon"]');
icon.setAttribute('href', icon.href);

const Door = () => (session.value.name === null ? html`<${Login} />` : html`<${Shell} />`);

if (await finishSignOn()) {
  await new Promise(() => {}); // the page is being loaded again
}
await renewSession().catch(() => {}); // the pages say that the broker does not answer
render(html`<${Door} />`, document.getElementById('app'));
