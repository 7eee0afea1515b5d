import { cluster, useData } from '../api.js';
import { Chart } from '../chart.js';
import { brief, bytes, duration, number } from '../format.js';
import { t } from '../text.js';
import { Bar, follow, Head, html, Loaded } from '../ui.js';

// What is wrong, and what to do about it.
const sentences = {
  WITHOUT_LEADER: {
    bad: true,
    what: ({ count, about }) => t('{count} partitions have no leader, among them some of {about}.', { count, about }),
    then: 'Nobody can write to them or read them. Start the broker that has them, or look into its log.',
  },
  DIRECTORY_FAILED: {
    bad: true,
    what: ({ about }) => t('The folder {about} has failed.', { about }),
    then: 'Its partitions are offline. They come back by themselves when the disk works again.',
  },
  DISK_FILLS: {
    what: ({ count, about }) => t('The disk of {about} has {count} % left.', { count, about }),
    then: 'Keep messages for a shorter time, delete a topic, or give it a larger disk.',
  },
  UNDER_REPLICATED: {
    what: ({ count, about }) => t('{count} partitions have replicas that lag, among them some of {about}.', { count, about }),
    then: 'Look which broker is away or slow.',
  },
};

const Trouble = ({ trouble }) => {
  const { bad, what, then } = sentences[trouble.kind];
  return html`
    <div class="notice ${bad ? 'bad' : ''}">
      <span class="dot ${bad ? 'bad' : 'warn'}"></span>
      <div><b>${what(trouble)}</b> <span class="soft">${t(then)}</span></div>
    </div>`;
};

const News = ({ alert }) =>
  alert.kind !== 'GROUP_BEHIND'
    ? html`<a class="notice bad" href="/brokers"><span class="dot bad"></span>
        <div><b>${alert.text}</b> <span class="soft">${alert.kind === 'BROKER_GONE' && t('Look whether it runs; its log says why it stopped.')}</span></div></a>`
    : html`<a class="notice" href="/groups/${encodeURIComponent(alert.about)}"><span class="dot warn"></span>
        <div><b>${alert.text}</b> <span class="soft">${t('Start more members, or make them faster.')}</span></div></a>`;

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

const Content = ({ data }) => {
  const { traffic } = data;
  const last = (values) => values.at(-1) ?? 0;
  const calm = !data.troubles.length && !data.alerts.length;
  return html`
    <${Head} title=${calm ? t('All is well') : t('Something needs you')}
      above=${html`<span class="crumb"><span class="dot ${calm ? 'good' : 'warn'}"></span> ${t('Overview')}</span>`} />
    <div class="stack">
      ${data.troubles.map((trouble) => html`<${Trouble} trouble=${trouble} />`)}
      ${data.alerts.map((alert) => html`
        <${News} alert=${alert} />`)}
      <dl class="card figures">
        <div><dt>${t('Messages in')}</dt><dd>${brief(last(traffic.messagesIn))}<small> /s</small></dd></div>
        <div><dt>${t('Topics')}</dt><dd><a href="/topics">${number(data.topics)}</a><small> · ${t('{n} partitions', { n: number(data.partitions) })}</small></dd></div>
        <div><dt>${t('Groups')}</dt><dd><a href="/groups">${number(data.groups)}</a>${data.behind.length ? html`<small> · ${t('{n} behind', { n: data.behind.length })}</small>` : ''}</dd></div>
        <div><dt>${t('Kept')}</dt><dd>${bytes(data.bytes)}</dd></div>
      </dl>
      <div class=${cluster ? '' : 'two'}>
        <section class="card"><header><h2>${t('Messages a second')}</h2></header><div class="body">
          <${Chart} times=${traffic.times} format=${brief} label=${t('Messages a second')}
            series=${[{ name: t('in'), tone: 'accent', values: traffic.messagesIn }]} />
        </div></section>
        ${!cluster && html`<section class="card"><header><h2>${t('Bytes a second')}</h2></header><div class="body">
          <${Chart} times=${traffic.times} format=${bytes} label=${t('Bytes a second')}
            series=${[
              { name: t('in'), tone: 'accent', values: traffic.bytesIn },
              { name: t('out'), tone: 'second', values: traffic.bytesOut },
            ]} />
        </div></section>`}
      </div>
      <div class="three">
        <${Ranking} title=${t('Busiest topics')} empty=${t('Nothing is being written at the moment.')} all="/topics?sort=perSecond&down=true"
          rows=${data.busiest.map((topic) => ({
            name: topic.name,
            href: topicPath(topic.name),
            part: topic.perSecond / most(data.busiest, (one) => one.perSecond),
            value: `${brief(topic.perSecond)} /s`,
          }))} />
        <${Ranking} title=${t('Groups that are behind')} empty=${t('Every group has read everything.')} all="/groups"
          rows=${data.behind.map((group) => ({
            name: group.id,
            href: `/groups/${encodeURIComponent(group.id)}`,
            part: group.lag / most(data.behind, (one) => one.lag),
            kind: 'warn',
            value: duration(group.lagMs),
          }))} />
        <${Ranking} title=${t('Largest topics')} empty=${t('There is no message yet.')} all="/topics?sort=bytes&down=true"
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
  const overview = useData('/api/overview', 5000);
  return html`<${Loaded} of=${overview}>${(data) => html`<${Content} data=${data} />`}<//>`;
};
