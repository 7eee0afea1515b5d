import { bytes, duration, number } from '../format.js';
import { ListSearch, Pager, useList } from '../list.js';
import { t } from '../text.js';
import { Bar, Head, html, Loaded, Tip } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * A negative number means that the value is unknown.
 * @typedef {{ name: string, state: string, partitions: number, percent: number, lag: number, lagMs: number }} Topic
 * @typedef {{ count: number, shown: string[] }} Lines
 * @typedef {{ bytesPerSecond: number, leftMs: number }} Pace
 * @typedef {{ name: string, source: string, pace: Pace, topics: { count: number, shown: Topic[] }, problems: Lines, waitsFor: Lines, notCopied: Lines }} Link
 */

/** @type {Record<string, string[]>} the label and colour of each mirror state */
const states = {
  MIRRORING: [t('MIRRORING'), 'accent'],
  PAUSED: [t('PAUSED'), 'warn'],
  DRAINING: [t('DRAINING'), 'warn'],
  STOPPING: [t('STOPPING'), 'warn'],
  SEALING: [t('SEALING'), 'warn'],
  PROMOTED: [t('PROMOTED'), ''],
  FAILED: [t('FAILED'), 'bad'],
};

/** @param {{ of: { count: number, shown: unknown[] } }} props */
const More = ({ of }) => of.count > of.shown.length
  && html`<div class="soft">${t('Not shown: {n}. See kafka-cluster-mirrors.sh --describe.', { n: number(of.count - of.shown.length) })}</div>`;

/** @param {{ title: string, lines: Lines, kind: string }} props */
const Notice = ({ title, lines, kind }) => lines.count > 0 && html`
  <div class="notice ${kind}" role="status"><span class="dot ${kind}"></span>
    <div><strong>${title}</strong>${lines.shown.map((line) => html`<div>${line}</div>`)}<${More} of=${lines} /></div></div>`;

/** @param {{ topic: Topic }} props */
const Row = ({ topic }) => html`
  <tr><td><a class="name" href="/topics/${encodeURIComponent(topic.name)}">${topic.name}</a></td>
    <td><span class="tag ${states[topic.state][1]}">${states[topic.state][0]}</span></td>
    <td class="num">${number(topic.partitions)}</td>
    <td>${topic.percent < 0 ? '–' : html`<${Bar} part=${topic.percent / 100} />${topic.percent}%`}</td>
    <td class="num">${topic.lag < 0 ? '–' : number(topic.lag)}</td>
    <td class="num">${topic.lagMs < 0 ? '–' : duration(topic.lagMs)}</td></tr>`;

/** @param {{ link: Link }} props */
const Card = ({ link: { name, source, pace, topics, problems, waitsFor, notCopied } }) => html`
  <section class="card">
    <header>
      <div class="row"><h2>${name}</h2><span class="soft">${t('Source: {servers}', { servers: source.replaceAll(',', ', ') })}</span></div>
      <div class="row">
        ${pace.leftMs > 0 && html`<span>${t('About {time} left', { time: duration(pace.leftMs) })}</span>`}
        ${pace.bytesPerSecond >= 0 && html`<span class="soft">${bytes(pace.bytesPerSecond)}/${t('s')}</span>`}</div>
    </header>
    ${problems.count + waitsFor.count > 0 && html`<div class="body stack">
      <${Notice} title=${t('Problems')} lines=${problems} kind="bad" />
      <${Notice} title=${t('Promotion waits')} lines=${waitsFor} kind="warn" /></div>`}
    ${topics.count === 0 ? html`<div class="empty">${t('No mirror topics found.')}</div>` : html`<div class="scroll"><table>
      <thead><tr><th>${t('Topic')}</th><th><${Tip} text=${t('Only a promoted topic takes writes.')}>${t('State')}<//></th>
        <th class="num">${t('Partitions')}</th><th>${t('Progress')}</th>
        <th class="num"><${Tip} text=${t('Offsets of the source that are not yet copied.')}>${t('Lag')}<//></th>
        <th class="num"><${Tip} text=${t('The copy has all that the source had this long ago.')}>${t('Time lag')}<//></th></tr></thead>
      <tbody>${topics.shown.map((topic) => html`<${Row} key=${topic.name} topic=${topic} />`)}</tbody>
    </table></div>`}
    ${notCopied.count > 0 && html`<div class="body stack">
      <${Notice} title=${t('Not copied')} lines=${notCopied} kind="warn" /></div>`}
  </section>`;

export const Mirrors = () => {
  const loaded = useList('/api/mirrors', { everyMs: 3000, load: useCurrent });
  return html`
    <${Head} title=${t('Mirrors')} tip=${t('Links copy topics from other clusters, with their offsets. Change them with kafka-cluster-mirrors.sh.')} />
    <${Loaded} of=${loaded}>${(/** @type {Link[]} */ links) => html`
      <div class="stack">
        ${links.length === 0 && html`<div class="card empty">${t('No links found. Create one with kafka-cluster-mirrors.sh.')}</div>`}
        ${links.length > 0 && html`<div class="row"><${ListSearch} list=${loaded} label=${t('Search topics')} /></div>`}
        ${links.map((link) => html`<${Card} key=${link.name} link=${link} />`)}
        <${Pager} list=${loaded} total=${Math.max(0, ...links.map((link) => link.topics.count))} />
      </div>`}<//>`;
};
