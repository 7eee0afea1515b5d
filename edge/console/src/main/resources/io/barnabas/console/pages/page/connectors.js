import { send } from '../api.js';
import { t } from '../text.js';
import { Head, html, Loaded, tell } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * @typedef {{ state: string, worker: string, trace: string }} Status
 * @typedef {{ name: string, type: string, className: string, status: Status, tasks: { id: number, status: Status }[] }} Connector
 */

/** @type {Record<string, string>} */
const tones = { RUNNING: 'good', FAILED: 'bad', PAUSED: '', STOPPED: '' };

/** @param {{ name: string, status: Status, onRestart?: () => void }} props */
const Row = ({ name, status, onRestart }) => html`
  <tr><td class="nowrap">${name}</td>
    <td class="state"><span class="dot ${tones[status.state] ?? 'warn'}"></span> ${status.state}
      ${status.trace && html`<details class="trace"><summary>${status.trace.split('\n', 1)[0]}</summary><pre>${status.trace}</pre></details>`}</td>
    <td class="soft nowrap">${status.worker}</td>
    <td class="num">${onRestart && html`<button class="button quiet" onClick=${onRestart}>${t('Restart')}</button>`}</td></tr>`;

/** @param {{ connector: Connector, onDone: () => void }} props */
const Card = ({ connector, onDone }) => {
  /** @param {string} rest */
  const restart = (rest) => () =>
    send('POST', `/api/connectors/${encodeURIComponent(connector.name)}${rest}`).then(
      () => {
        tell(t('The restart was requested.'));
        onDone();
      },
      (error) => tell(error.message, 'bad'),
    );
  const hasFailed = [connector, ...connector.tasks].some(({ status }) => status.state === 'FAILED');
  return html`
    <section class="card scroll">
      <header><h2>${connector.name} <span class="soft">${connector.type} · ${connector.className.split('.').pop()}</span></h2>
        <span class="row">${hasFailed && html`<button class="button" onClick=${restart('/restart?onlyFailed=true')}>${t('Restart what failed')}</button>`}
          <button class="button quiet" onClick=${restart('/restart')}>${t('Restart all')}</button></span></header>
      <table><tbody>
        <${Row} name=${t('Connector')} status=${connector.status} />
        ${connector.tasks.map(({ id, status }) => html`<${Row} key=${id} name=${t('Task {id}', { id })} status=${status} onRestart=${restart(`/tasks/${id}/restart`)} />`)}
      </tbody></table>
    </section>`;
};

export const Connectors = () => {
  const loaded = useCurrent('/api/connectors', 3000);
  /** @param {{ url: string, problem: string, connectors: Connector[] }} page */
  const list = ({ url, problem, connectors }) => html`
    <div class="stack">
      ${url && html`<p class="soft">Kafka Connect: <span class="mono">${url}</span></p>`}
      ${problem && html`<div class="notice bad" role="alert"><span class="dot bad"></span><div>${problem}</div></div>`}
      ${!problem && connectors.length === 0 && html`<div class="card empty">${url
        ? t('There is no connector.')
        : t('No Kafka Connect is configured. Set console.connect.url for a broker, or CLUSTER.connect.url for ke.sh.')}</div>`}
      ${connectors.map((connector) => html`<${Card} key=${connector.name} connector=${connector} onDone=${loaded.reload} />`)}
    </div>`;
  return html`<${Head} title=${t('Connectors')} /><${Loaded} of=${loaded}>${list}<//>`;
};
