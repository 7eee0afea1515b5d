import { useData } from '../api.js';
import { ago, bytes, number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded } from '../ui.js';

const ms = (value) => (value < 10 ? value.toFixed(1) : number(value));

const Directory = ({ directory }) => {
  const used = directory.totalBytes > 0 ? 1 - directory.usableBytes / directory.totalBytes : 0;
  return html`
    <div>
      <div class="row spread"><span class="mono">${directory.path}</span>
        ${directory.isWorking
          ? html`<span class="soft small">${t('{logs} of messages, {free} free', { logs: bytes(directory.logBytes), free: bytes(directory.usableBytes) })}</span>`
          : html`<span class="tag bad">${t('failed')}</span>`}</div>
      <span class="bar wide"><i class=${used > 0.9 ? 'bad' : used > 0.8 ? 'warn' : ''} style=${{ width: `${used * 100}%` }}></i></span>
    </div>`;
};

const Broker = ({ broker, process }) => html`
  <section class="card">
    <header><h2>${t('Broker {id}', { id: broker.id })} <span class="soft">${broker.address}</span></h2>
      <span class="row">${!broker.address && html`<span class="tag bad">${t('gone')}</span>`}${broker.isController && html`<span class="tag accent">${t('controller')}</span>`}
        ${broker.lags > 0 && html`<span class="tag warn">${t('{n} replicas lag', { n: broker.lags })}</span>`}
        ${broker.address && html`<a class="button quiet" href="/brokers/${broker.id}">${t('Settings')}</a>`}</span></header>
    <div class="body stack">
      <p class="soft">${t('Leads {leads} partitions and keeps {replicas}.', { leads: number(broker.leads), replicas: number(broker.replicas) })}
        ${process && html` ${t('Started {ago}, with {heap} of {max} heap in use.', { ago: ago(process.startedMs), heap: bytes(process.heapBytes), max: bytes(process.maxHeapBytes) })}`}</p>
      ${process && html`<p class="soft">Barnabas ${process.version}</p>`}
      ${broker.directories.map((directory) => html`<${Directory} directory=${directory} />`)}
    </div>
  </section>`;

export const Brokers = () => {
  const brokers = useData('/api/brokers', 5000);
  return html`
    <${Head} title=${t('Brokers')} />
    <${Loaded} of=${brokers}>${(data) => html`
      <div class="stack">
        ${data.brokers.map((broker) => html`<${Broker} key=${broker.id} broker=${broker} process=${broker.id === data.self ? data.process : null} />`)}
        ${data.process && html`<section class="card scroll"><header><h2>${t('Requests')} <span class="soft">${t('times of the last minutes, in milliseconds')}</span></h2></header><table>
          <thead><tr><th>${t('Request')}</th><th class="num">${t('Since the start')}</th><th class="num">${t('Half took less than')}</th><th class="num">${t('99 % took less than')}</th><th class="num">${t('Slowest')}</th></tr></thead>
          <tbody>${data.requests.map((api) => html`
            <tr><td class="mono">${api.name}</td><td class="num">${number(api.count)}</td><td class="num">${ms(api.medianMs)}</td><td class="num">${ms(api.p99Ms)}</td><td class="num">${ms(api.maxMs)}</td></tr>`)}</tbody>
        </table></section>`}
      </div>`}<//>`;
};
