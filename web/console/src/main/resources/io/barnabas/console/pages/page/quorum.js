import { duration, number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * @typedef {{ id: number, role: string, logEndOffset: number, lag: number, lastFetchAgoMs: number, lastCaughtUpAgoMs: number }} Replica
 * @typedef {{ isKraft: boolean, problem: string, leaderId: number, leaderEpoch: number, highWatermark: number, replicas: Replica[] }} State
 */

/** A replica that has not fetched for this long is flagged. Voters normally fetch twice a second. */
const maxFetchGapMs = 10000;

/** @type {Record<string, string>} */
const roles = { Leader: t('Leader'), Follower: t('Follower'), Observer: t('Observer') };

/** @param {number} value */
const known = (value) => (value < 0 ? '–' : number(value));

/** @param {number} ms */
const ago = (ms) => (ms < 0 ? '–' : t('{time} ago', { time: duration(ms) }));

/** @param {Replica} replica */
const isSilent = (replica) => replica.role !== 'Leader' && (replica.logEndOffset < 0 || replica.lastFetchAgoMs > maxFetchGapMs);

/** @param {State} state */
const Described = ({ isKraft, problem, leaderId, leaderEpoch, highWatermark, replicas }) => {
  if (!isKraft) {
    return html`<div class="card empty">${t('This cluster has no KRaft quorum. It may keep its metadata in ZooKeeper.')}</div>`;
  }
  if (problem) {
    return html`<div class="notice bad" role="alert"><span class="dot bad"></span>
      <div><b>${t('The quorum could not be described. It may have no leader.')}</b><div class="small">${problem}</div></div></div>`;
  }
  const voters = replicas.filter((replica) => replica.role !== 'Observer');
  return html`
    <div class="stack">
      <dl class="card figures">
        <div><dt>${t('Active controller')}</dt><dd>${leaderId}</dd></div>
        <div><dt>${t('Leader epoch')}</dt><dd>${number(leaderEpoch)}</dd></div>
        <div><dt>${t('High watermark')}</dt><dd>${known(highWatermark)}</dd></div>
        <div><dt>${t('Voters fetching')}</dt><dd>${voters.filter((voter) => !isSilent(voter)).length} <small>/ ${voters.length}</small></dd></div>
      </dl>
      <div class="card scroll"><table>
        <thead><tr><th>${t('Node')}</th><th>${t('Role')}</th><th class="num">${t('Log end offset')}</th><th class="num">${t('Lag')}</th>
          <th class="num">${t('Last fetch')}</th><th class="num">${t('Last caught up')}</th></tr></thead>
        <tbody>${replicas.map((replica) => html`
          <tr class="nowrap"><td>${replica.id}</td>
            <td><span class="tag ${replica.role === 'Leader' ? 'accent' : ''}">${roles[replica.role]}</span> ${isSilent(replica) && html`<span class="tag bad">${t('not fetching')}</span>`}</td>
            <td class="num">${known(replica.logEndOffset)}</td><td class="num">${known(replica.lag)}</td>
            <td class="num">${ago(replica.lastFetchAgoMs)}</td><td class="num">${ago(replica.lastCaughtUpAgoMs)}</td></tr>`)}</tbody>
      </table></div>
    </div>`;
};

export const Quorum = () => html`
  <${Head} title=${t('Quorum')} tip=${t('The controllers that keep the metadata log, and the brokers that follow it.')} />
  <${Loaded} of=${useCurrent('/api/quorum', 2000)}>${Described}<//>`;
