import { cluster, useData } from '../api.js';
import { Chart } from '../chart.js';
import { brief, bytes, number, rate } from '../format.js';
import { t } from '../text.js';
import { Bar, follow, Head, html, Loaded, Tip } from '../ui.js';
import { Fold, placeOf, textOf } from './alerts.js';

// What is wrong, and what to do about it.
const sentences = {
  WITHOUT_LEADER: {
    bad: true,
    what: ({ count, about }) => (count === 1 ? t('One partition of topic {about} is offline.', { about })
      : t('{count} partitions are offline, for example in topic {about}.', { count: number(count), about })),
    then: t('An offline partition can be neither written nor read. Start the brokers that have its replicas.'),
  },
  DIRECTORY_FAILED: {
    bad: true,
    what: ({ about }) => t('Log directory {about} is offline.', { about }),
    then: t('Its replicas are offline until the disk works again.'),
  },
  DISK_FILLS: {
    what: ({ count, about }) => t('Low disk space: log directory {about} has {count}% free.', { count, about }),
    then: t('Reduce retention, delete a topic, or add disk space.'),
  },
  UNDER_REPLICATED: {
    what: ({ count, about }) => (count === 1 ? t('One partition of topic {about} is under-replicated.', { about })
      : t('{count} partitions are under-replicated, for example in topic {about}.', { count: number(count), about })),
    then: t('A broker is down, or slow to replicate.'),
  },
  TOO_FEW_RACKS: {
    what: ({ count, about }) => (count === 1 ? t('One partition of topic {about} spans too few racks.', { about })
      : t('{count} partitions span too few racks, for example in topic {about}.', { count: number(count), about })),
    then: t('The balancer reassigns such partitions; so does barnabas cluster balance.'),
  },
};

const Trouble = ({ troubles: [trouble, ...others] }) => {
  const { bad, what, then } = sentences[trouble.kind];
  return html`
    <a class="notice ${bad ? 'bad' : ''}" href=${placeOf(trouble)}>
      <span class="dot ${bad ? 'bad' : 'warn'}"></span>
      <div><b>${what(trouble)} ${others.length > 0 && t('There are {n} alerts of this kind.', { n: others.length + 1 })}</b> <span class="soft">${then}</span></div>
    </a>`;
};

const remedies = {
  QUORUM_LOST: t('Start a majority of its nodes.'),
  BROKER_GONE: t('Check its process and its log.'),
};

const News = ({ alert }) => html`
  <a class="notice ${alert.isCritical ? 'bad' : ''}" href=${placeOf(alert)}><span class="dot ${alert.isCritical ? 'bad' : 'warn'}"></span>
    <div><b>${textOf(alert)}</b> <span class="soft">${remedies[alert.kind]}</span></div></a>`;

const unknowns = {
  RACKS: t('The spread over racks could not be checked.'),
  HEALTH: t('The health of the cluster could not be checked.'),
  QUORUM: t('The quorum could not be checked; that needs DESCRIBE on the cluster.'),
  TOPICS: t('Topics and partitions could not be read in time.'),
  LOG_DIRECTORIES: t('Not every broker reported its log directories.'),
  GROUPS: t('Consumer groups could not be read in time.'),
  NODES: t('Not every node reported its alerts.'),
  LAG: t('The lag of some groups is unknown.'),
};

/**
 * The heading and its colour. Stale or missing data is never a reason to say that all is well.
 * @param {{troubles: {kind: string}[], alerts: {isCritical: boolean}[], status: {unknown: string[]}}} data
 * @param {boolean} isStale
 * @returns {[string, string]}
 */
const verdict = ({ troubles, alerts, status }, isStale) => {
  if (isStale) {
    return [t('Cluster state unknown'), 'bad'];
  }
  if (troubles.some(({ kind }) => sentences[kind].bad) || alerts.some(({ isCritical }) => isCritical)) {
    return [t('The cluster has faults'), 'bad'];
  }
  if (troubles.length || alerts.length) {
    return [t('The cluster has warnings'), 'warn'];
  }
  return status.unknown.length ? [t('Cluster state partly unknown'), 'warn'] : [t('The cluster is healthy'), 'good'];
};

/**
 * @param {{brokers: number, status: {quorum: string, controllerId: number, brokersDown: number[], unknown: string[]}}} data
 * @returns {string}
 */
const nodes = ({ brokers, status }) => {
  const up = status.unknown.includes('TOPICS') || status.unknown.includes('HEALTH') ? '' : t('Brokers up: {n}', { n: brokers });
  const down = status.brokersDown.length ? t('Brokers down: {n}', { n: status.brokersDown.length }) : '';
  const active = status.controllerId >= 0 ? t('Active controller: node {id}', { id: status.controllerId }) : t('Active controller: unknown');
  return [up, down, status.quorum === 'LOST' ? t('No active controller') : active].filter(Boolean).join(' · ');
};

const Ranking = ({ title, empty, rows, all }) => html`
  <section class="card">
    <header><h2>${title}</h2>${all && rows.length ? html`<a class="small soft" href=${all}>${t('All')}</a>` : ''}</header>
    ${rows.length
      ? html`<div class="scroll"><table class="list"><tbody>
          ${rows.map(
            ({ name, href, part, value, kind }) => html`
              <tr class="link" onClick=${follow(href)}>
                <td><a class="name" href=${href}>${name}</a></td>
                <td class="graph"><${Bar} part=${part} kind=${kind} /></td>
                <td class="num">${value}</td>
              </tr>`,
          )}
        </tbody></table></div>`
      : html`<div class="empty small">${empty}</div>`}
  </section>`;

const topicPath = (name) => `/topics/${encodeURIComponent(name)}`;
const most = (rows, value) => Math.max(1, ...rows.map(value));

const Content = ({ data, isStale }) => {
  const { traffic } = data;
  const troubles = [...data.troubles, ...(data.inTooFewRacks?.count ? [{ kind: 'TOO_FEW_RACKS', ...data.inTooFewRacks }] : [])];
  const unread = [...data.status.unknown, ...(data.inTooFewRacks ? [] : ['RACKS'])];
  const [title, tone] = verdict({ alerts: [...data.alerts, ...data.folded.flatMap(({ examples }) => examples)], troubles, status: { unknown: unread } }, isStale);
  const lacks = (part) => data.status.unknown.includes(part);
  const lacksSizes = lacks('TOPICS') || lacks('LOG_DIRECTORIES') || [...data.troubles, ...data.alerts].some(({ kind }) => kind === 'WITHOUT_LEADER');
  const unknown = html`<dd class="soft">${t('unknown')}</dd>`;
  const messagesIn = traffic.messagesIn.at(-1) ?? null;
  const news = (isCritical) => html`
    ${data.folded.filter(({ kind, examples }) => examples[0].isCritical === isCritical && !troubles.some((trouble) => trouble.kind === kind)).map((fold) => html`<${Fold} fold=${fold} />`)}
    ${data.alerts.filter((alert) => alert.isCritical === isCritical).map((alert) => html`<${News} alert=${alert} />`)}`;
  return html`
    <${Head} title=${title} note=${!isStale && nodes(data)}
      above=${html`<span class="crumb"><span class="dot ${tone}"></span> ${t('Overview')}</span>`} />
    <div class="stack">
      ${news(true)}
      ${Object.values(Object.groupBy(troubles, ({ kind }) => kind)).map((same) => html`<${Trouble} troubles=${same} />`)}
      ${news(false)}
      ${unread.length > 0 && html`
        <div class="notice plain"><span class="dot"></span><div>${unread.map((part) => unknowns[part]).join(' ')}</div></div>`}
      <dl class="card figures">
        <div><dt><${Tip} text=${t('Transaction markers may be counted too.')}>${t('Messages in')}<//></dt>${messagesIn === null ? unknown : html`<dd>${brief(messagesIn)}<small>/${t('s')}</small></dd>`}</div>
        <div><dt>${t('Topics')}</dt>${lacks('TOPICS') ? unknown : html`<dd><a href="/topics">${number(data.topics)}</a><small> · ${t('partitions: {n}', { n: number(data.partitions) })}</small></dd>`}</div>
        <div><dt>${t('Consumer groups')}</dt>${lacks('GROUPS') ? unknown : html`<dd><a href="/groups">${number(data.groups)}</a></dd>`}</div>
        <div><dt><${Tip} text=${t('On the leaders’ disks, without internal topics and other replicas.')}>${t('Size')}<//></dt>${lacksSizes ? unknown : html`<dd>${bytes(data.bytes)}</dd>`}</div>
      </dl>
      <div class=${cluster ? '' : 'two'}>
        <section class="card"><header><h2>${t('Message rate')}</h2></header><div class="body">
          <${Chart} times=${traffic.times} format=${brief} label=${t('Message rate')}
            series=${[{ name: t('In/s'), tone: 'accent', values: traffic.messagesIn }]} />
        </div></section>
        ${!cluster && html`<section class="card"><header><h2>${t('Throughput')} <span class="soft">${t('this broker only')}</span></h2></header><div class="body">
          <${Chart} times=${traffic.times} format=${bytes} label=${t('Throughput')}
            series=${[
              { name: t('In/s'), tone: 'accent', values: traffic.bytesIn },
              { name: t('Out/s'), tone: 'second', values: traffic.bytesOut },
            ]} />
        </div></section>`}
      </div>
      <div class="three">
        <${Ranking} title=${t('Busiest topics')} empty=${messagesIn === null || lacks('TOPICS') ? t('unknown') : t('No traffic.')} all="/topics?sort=perSecond&down=true"
          rows=${data.busiest.map((topic) => ({
            name: topic.name,
            href: topicPath(topic.name),
            part: topic.perSecond / most(data.busiest, (one) => one.perSecond),
            value: rate(topic.perSecond),
          }))} />
        <${Ranking} title=${t('Consumer lag')} empty=${lacks('GROUPS') || lacks('LAG') ? t('unknown') : t('No lag in consumer groups with committed offsets.')} all="/groups"
          rows=${data.behind.map((group) => ({
            name: group.id,
            href: `/groups/${encodeURIComponent(group.id)}`,
            part: group.lag / most(data.behind, (one) => one.lag),
            kind: 'warn',
            value: number(group.lag),
          }))} />
        <${Ranking} title=${t('Largest topics')} empty=${lacksSizes ? t('unknown') : t('No data.')} all="/topics?sort=bytes&down=true"
          rows=${data.largest.map((topic) => ({
            name: topic.name,
            href: topicPath(topic.name),
            part: topic.bytes / most(data.largest, (one) => one.bytes),
            value: bytes(topic.bytes),
          }))} />
      </div>
    </div>`;
};

export const Overview = () => {
  const overview = useData('/api/overview?fold=true', 5000, true);
  return html`<${Loaded} of=${overview}>${(data) => html`<${Content} data=${data} isStale=${!!overview.stale} />`}<//>`;
};
