import { useState } from '../lib/hooks.js';
import { get, send } from '../api.js';
import { t } from '../text.js';
import { Dialog, dotted, Field, Head, html, Loaded, tell } from '../ui.js';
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
    <td class="state"><span class="dot ${tones[status.state] ?? 'warn'}"></span> ${t(status.state)}
      ${status.trace && html`<details class="trace"><summary>${dotted(status.trace.split('\n', 1)[0])}</summary><pre>${status.trace}</pre></details>`}</td>
    <td class="soft nowrap wide-only">${status.worker}</td>
    <td class="num">${onRestart && html`<button class="button quiet" onClick=${onRestart}>${t('Restart')}</button>`}</td></tr>`;

/**
 * JavaScript would round a long number.
 * @param {string} _
 * @param {unknown} value
 * @param {{ source: string }} [context]
 */
const numberAsTyped = (_, value, context) => (typeof value === 'number' ? (context?.source ?? value) : value);

/**
 * The settings that differ, null for a removed one. A secret that is left as [hidden] is none of them, and so keeps its value.
 * @param {Record<string, string>} before
 * @param {string} text
 */
const changesOf = (before, text) => {
  let after;
  try {
    after = JSON.parse(text, numberAsTyped);
  } catch (error) {
    throw new Error(`${t('The configuration is not valid JSON.')} ${/** @type {Error} */ (error).message}`, { cause: error });
  }
  if (after?.constructor !== Object || Object.values(after).some((value) => typeof value === 'object')) {
    throw new Error(t('The configuration is a JSON object of strings.'));
  }
  return [
    ...Object.keys(before).filter((name) => !Object.hasOwn(after, name)).map((name) => [name, null]),
    ...Object.keys(after).filter((name) => before[name] !== String(after[name])).map((name) => [name, String(after[name])]),
  ];
};

/** @param {{ name: string, config: Record<string, string>, onDone: () => void, onClose: () => void }} props */
const ConfigDialog = ({ name, config, onDone, onClose }) => {
  const [text, setText] = useState(JSON.stringify(config, null, 2));
  const save = async () => {
    const changes = changesOf(config, text);
    if (changes.length) {
      await send('POST', `/api/connectors/${encodeURIComponent(name)}/config`, { values: Object.fromEntries(changes) });
      tell(t('{name} updated.', { name }));
      onDone();
    }
  };
  return html`
    <${Dialog} wide title=${name} action=${t('Save')} onDo=${save} onClose=${onClose}>
      <${Field} name=${t('Configuration')} note=${t('A [hidden] secret keeps its value. Saving restarts the connector.')}>
        <textarea name="config" rows="16" data-first spellcheck=${false} value=${text} onInput=${(/** @type {{ target: HTMLInputElement }} */ event) => setText(event.target.value)}></textarea><//>
    <//>`;
};

/** @param {{ connector: Connector, onEdit: () => void, onDone: () => void }} props */
const Card = ({ connector, onEdit, onDone }) => {
  /** @param {string} rest */
  const restart = (rest) => () =>
    send('POST', `/api/connectors/${encodeURIComponent(connector.name)}${rest}`).then(
      () => {
        tell(t('Restart requested.'));
        onDone();
      },
      (error) => tell(error.message, 'bad'),
    );
  const hasFailed = [connector, ...connector.tasks].some(({ status }) => status.state === 'FAILED');
  return html`
    <section class="card scroll">
      <header><h2>${connector.name} <span class="soft">${t(connector.type)} · ${connector.className.split('.').pop()}</span></h2>
        <span class="row">${hasFailed && html`<button class="button" onClick=${restart('/restart?onlyFailed=true')}>${t('Restart failed tasks')}</button>`}
          <button class="button quiet" onClick=${restart('/restart')}>${t('Restart all')}</button>
          <button class="button quiet" onClick=${onEdit}>${t('Edit configuration…')}</button></span></header>
      <table><tbody>
        <${Row} name=${t('Connector')} status=${connector.status} />
        ${connector.tasks.map(({ id, status }) => html`<${Row} key=${id} name=${t('Task {id}', { id })} status=${status} onRestart=${restart(`/tasks/${id}/restart`)} />`)}
      </tbody></table>
    </section>`;
};

export const Connectors = () => {
  const loaded = useCurrent('/api/connectors', 3000);
  const [edited, setEdited] = useState(null);
  /** @param {string} name */
  const edit = (name) => get(`/api/connectors/${encodeURIComponent(name)}/config`).then((config) => setEdited({ name, config }), (error) => tell(error.message, 'bad'));
  /** @param {{ url: string, problem: string, connectors: Connector[] }} page */
  const list = ({ url, problem, connectors }) => html`
    <div class="stack">
      ${url && html`<p class="soft">Kafka Connect: <span class="mono">${url}</span></p>`}
      ${problem && html`<div class="notice bad" role="alert"><span class="dot bad"></span><div>${problem}</div></div>`}
      ${!problem && connectors.length === 0 && html`<div class="card empty">${url
        ? t('No connectors.')
        : t('No Kafka Connect is configured. Set console.connect.url for a broker, or CLUSTER.connect.url for ke.sh.')}</div>`}
      ${connectors.map((connector) => html`<${Card} key=${connector.name} connector=${connector} onEdit=${() => edit(connector.name)} onDone=${loaded.reload} />`)}
    </div>`;
  return html`
    <${Head} title=${t('Connectors')} /><${Loaded} of=${loaded}>${list}<//>
    ${edited && html`<${ConfigDialog} ...${edited} onDone=${loaded.reload} onClose=${() => setEdited(null)} />`}`;
};
