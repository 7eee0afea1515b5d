import { useData } from '../api.js';
import { bytes, duration, number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded, Tip } from '../ui.js';

const ms = (value) => (value < 10 ? value.toFixed(1) : number(value));

const useName = (name) => ({
  journal: t('Journal commits'),
  append: t('Appends that bypass the journal'),
  'write-back': t('Write-back to segments'),
  flush: t('Segment flushes'),
  'cold-read': t('Reads of old records'),
  recovery: t('Log recovery'),
  rebuild: t('Replica rebuilds'),
  compaction: t('Log compaction'),
  scrub: t('Background verification'),
  upload: t('Backup and tiered storage'),
  move: t('Moves between directories'),
  deletion: t('File deletion'),
  other: t('Other work'),
})[name] ?? name;

const DiskUses = ({ uses }) => html`
  <div class="scroll"><table>
    <thead><tr><th><${Tip} text=${t('In the last ten seconds. Directories on one file system show the same figures.')}>${t('Disk use')}<//></th><th class="num">${t('Throughput')}</th><th class="num">IOPS</th></tr></thead>
    <tbody>${uses.map((use) => html`
      <tr key=${use.name}><td>${useName(use.name)}</td><td class="num">${bytes(use.bytesPerSecond)}/s</td><td class="num">${number(use.requestsPerSecond)}</td></tr>`)}</tbody>
  </table></div>`;

const Directory = ({ id, directory, usage }) => {
  const used = directory.totalBytes > 0 ? 1 - directory.usableBytes / directory.totalBytes : 0;
  return html`
    <div>
      <div class="row spread"><span>${t('Broker {id}', { id })} <code class="wrap">${directory.path}</code>
          ${usage?.shortOf && html` <span class="tag warn">${usage.shortOf === 'IOPS' ? t('At its IOPS limit') : t('At its throughput limit')}</span>`}</span>
        ${directory.isWorking
          ? html`<span class="soft small">${t('Size {logs}, {free} free', { logs: bytes(directory.logBytes), free: bytes(directory.usableBytes) })}</span>`
          : html`<span class="tag bad">${t('Offline')}</span>`}</div>
      <span class="bar wide"><i class=${used > 0.9 ? 'bad' : used > 0.8 ? 'warn' : ''} style=${{ width: `${used * 100}%` }}></i></span>
      ${usage?.syncs && html`<p class="soft small"><${Tip} text=${t('Of the last 1,000 journal commits. Each acknowledgement waits for one.')}>${t('Sync time: p50 {p50} ms, p99 {p99} ms', { p50: ms(usage.syncs.p50Us / 1000), p99: ms(usage.syncs.p99Us / 1000) })}<//></p>`}
      ${usage?.uses.length > 0 && html`<${DiskUses} uses=${usage.uses} />`}
    </div>`;
};

// Each broker is asked by itself, so that one that hangs does not hide the others.
const Directories = ({ broker: { id, directories } }) => {
  const disks = useData(directories.some((it) => it.totalBytes > 0) ? `/api/brokers/${id}/disks` : '', 5000).data ?? [];
  return directories.map((directory) => html`<${Directory} id=${id} directory=${directory} usage=${disks.find((it) => it.path === directory.path)} />`);
};

const Broker = ({ broker }) => html`
  <tr>
    <td class="nowrap">${broker.address ? html`<a class="name" href="/brokers/${broker.id}">${broker.id}</a>` : broker.id}
      ${broker.isController && html` <span class="tag accent">${t('Controller')}</span>`}</td>
    <td class="nowrap"><span class="dot ${broker.address ? 'good' : 'bad'}"></span> ${broker.address ? t('Online') : t('Offline')}</td>
    <td class="mono"><span class="name">${broker.lastAddress || t('unknown')}</span></td>
    <td class="nowrap">${broker.rack ?? '–'}</td>
    <td class="num">${number(broker.leads)}</td><td class="num">${number(broker.replicas)}</td>
    <td class="num">${broker.lags > 0 ? html`<span class="tag warn">${number(broker.lags)}</span>` : 0}</td>
    <td class="num">${broker.address && html`<a class="button quiet" href="/brokers/${broker.id}">${t('Configuration')}</a>`}</td>
  </tr>`;

const Process = ({ id, process }) => html`
  <dl class="card figures">
    <div><dt>${t('This broker')}</dt><dd>${id}</dd></div>
    <div><dt>${t('Uptime')}</dt><dd>${duration(Date.now() - process.startedMs)}</dd></div>
    <div><dt>${t('Heap')}</dt><dd>${bytes(process.heapBytes)}<small> / ${bytes(process.maxHeapBytes)}</small></dd></div>
    <div><dt>${t('Version')}</dt><dd class="plain">Barnabas ${process.version}</dd></div>
  </dl>`;

const Requests = ({ requests }) => html`
  <section class="card scroll"><header><h2><${Tip} text=${t('On this broker, in the last minutes. A fetch includes its wait for data.')}>${t('Request latency (ms)')}<//></h2></header><table>
    <thead><tr><th>API</th><th class="num"><${Tip} text=${t('Since the broker started.')}>${t('Count')}<//></th><th class="num">p50</th><th class="num">p99</th><th class="num">${t('Max')}</th></tr></thead>
    <tbody>${requests.map((api) => html`
      <tr><td class="mono">${api.name}</td><td class="num">${number(api.count)}</td><td class="num">${ms(api.medianMs)}</td><td class="num">${ms(api.p99Ms)}</td><td class="num">${ms(api.maxMs)}</td></tr>`)}</tbody>
  </table></section>`;

export const Brokers = () => {
  const brokers = useData('/api/brokers', 5000);
  return html`
    <${Head} title=${t('Brokers')} />
    <${Loaded} of=${brokers}>${(data) => html`
      <div class="stack">
        <div class="card scroll"><table>
          <thead><tr><th>${t('Broker')}</th><th>${t('State')}</th><th>${t('Address')}</th><th>${t('Rack')}</th><th class="num">${t('Leaders')}</th><th class="num">${t('Replicas')}</th>
            <th class="num"><${Tip} text=${t('Replicas on this broker that are not in the ISR.')}>${t('Out of sync')}<//></th><th></th></tr></thead>
          <tbody>${data.brokers.map((broker) => html`<${Broker} key=${broker.id} broker=${broker} />`)}</tbody>
        </table></div>
        <section class="card"><header><h2>${t('Log directories')}</h2></header><div class="body stack">
          ${data.brokers.map((broker) => html`<${Directories} key=${broker.id} broker=${broker} />`)}</div></section>
        ${data.process && html`<${Process} id=${data.self} process=${data.process} /><${Requests} requests=${data.requests} />`}
      </div>`}<//>`;
};
