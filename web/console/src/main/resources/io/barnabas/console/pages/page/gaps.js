// Notices that warn when a list of messages is incomplete.
import { number } from '../format.js';
import { t } from '../text.js';
import { html } from '../ui.js';

export const offsetsTip = t('Counted in offsets, so transaction markers, aborted messages and gaps left by compaction are included.');

/** @param {{ children: unknown }} props */
export const Note = ({ children }) => html`<div class="notice" role="status"><span class="dot warn"></span><div>${children}</div></div>`;

/** @param {{ unavailable?: Record<string, string>, unstable?: number, skipped?: number }} gaps */
export const Gaps = ({ unavailable = {}, unstable = 0, skipped = 0 }) => {
  const partitions = Object.keys(unavailable);
  return html`
    ${partitions.length > 0 && html`
      <div class="notice bad" role="alert"><span class="dot bad"></span><div>
        <b>${partitions.length === 1
          ? t('Partition {partition} is unavailable, and is missing here.', { partition: partitions[0] })
          : t('Partitions {partitions} are unavailable, and are missing here.', { partitions: partitions.join(', ') })}</b>
        ${[...new Set(Object.values(unavailable))].slice(0, 3).map((reason) => html`<div class="small">${reason === 'it has no leader' ? t('no leader') : reason}</div>`)}
      </div></div>`}
    ${unstable > 0 && html`<${Note}>${t('{n} offsets are held back by open transactions (read_committed).', { n: number(unstable) })}<//>`}
    ${skipped > 0 && html`<${Note}>${t('The live view skipped {n} offsets to keep up. Turn it off to see every message.', { n: number(skipped) })}<//>`}`;
};

/** @param {{ of?: { count: number, reason: string } }} props */
export const Undecoded = ({ of }) =>
  of && of.count > 0 && html`
    <${Note}><b>${t('The result may be incomplete. Keys or values that could not be decoded: {n}.', { n: number(of.count) })}</b>
      <div class="small">${of.reason}</div><//>`;
