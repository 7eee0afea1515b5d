import { Fragment } from '../lib/preact.js';
import { useEffect, useRef, useState } from '../lib/hooks.js';
import { get, listen, query } from '../api.js';
import { parsed, TimeFilter, useDraft } from '../form.js';
import { brief, number, time } from '../format.js';
import { Preview } from '../payload.js';
import { t } from '../text.js';
import { wholeOf } from '../typed.js';
import { html, queryOfPlace, Search, setQuery, tell, Tip } from '../ui.js';
import { FormatChoice, withoutAuto } from './formats.js';
import { Gaps, Note, offsetsTip, Undecoded } from './gaps.js';
import { Detail } from './message.js';
import { CopyDialog, SendDialog } from './send.js';

const maxShown = 300;
const maxFound = 500;
const idOf = (message) => `${message.partition}:${message.offset}`;

const listed = (positions) => Object.entries(positions).map((pair) => pair.join(':')).join();

const Status = ({ of }) => html`
  ${of.status === 'ABORTED' && html`<span class="tag bad">${t('aborted')}</span>`}
  ${of.status === 'UNSTABLE' && html`<span class="tag warn" title=${t('After the last stable offset: it may yet be aborted.')}>${t('unstable')}</span>`}`;

const Progress = ({ of, isOver, hasFailed, isOldestFirst, onStop }) => {
  const part = of.total ? (of.searched / of.total) * 100 : 100;
  const all = of.searched >= of.total && !hasFailed;
  const counts = { searched: brief(of.searched), total: brief(of.total), found: number(of.found) };
  const [whole, some, running] = isOldestFirst
    ? [t('Searched all {total} offsets from the start position: {found} found.', counts), t('Searched the first {searched} of {total} offsets: {found} found.', counts),
      t('Searching, oldest first: {searched} of {total} offsets, {found} found.', counts)]
    : [t('Searched all {total} offsets: {found} found.', counts), t('Searched the newest {searched} of {total} offsets: {found} found.', counts),
      t('Searching, newest first: {searched} of {total} offsets, {found} found.', counts)];
  const said = isOver ? (all ? whole : some) : running;
  return html`
    <div role="status">
      <div class="row spread small soft"><${Tip} text=${offsetsTip}>${said}<//>
        ${!isOver && html`<button class="button quiet" onClick=${onStop}>${t('Stop')}</button>`}</div>
      <div class="progress"><i style=${{ width: `${part}%` }}></i></div>
    </div>`;
};

/** Reads, searches or follows the topic; gives the messages and what is known about the way there. */
const useMessages = (topic, asked) => {
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const [state, setState] = useState({ messages: null });
  const source = useRef();
  const stop = () => {
    source.current?.close();
    setState((now) => ({ ...now, over: true }));
  };
  const failed = (error) => {
    source.current?.close();
    setState((now) => ({ ...now, messages: now.messages ?? [], over: true, error }));
  };
  const [round, setRound] = useState(0);
  const retry = useRef();
  const again = () => setRound((last) => last + 1);
  const lost = (error) => {
    failed(error);
    if (asked.live) {
      retry.current = setTimeout(again, 3000);
    }
  };
  const reading = { isolation: asked.uncommitted ? 'read_uncommitted' : '', keyFormat: asked.keyFormat, valueFormat: asked.valueFormat };
  const add = (batch) => (now) => {
    const messages = [...batch.messages, ...now.messages];
    const next = { ...now.next };
    // What falls off the end is read again by "More".
    messages.slice(maxShown).forEach(({ partition, offset }) => (next[partition] = Math.max(next[partition] ?? 0, offset + 1)));
    return { ...now, messages: messages.slice(0, maxShown), next, skipped: (now.skipped ?? 0) + batch.left };
  };
  const search = () => {
    setState({ messages: [], progress: { searched: 0, total: 0, found: 0 } });
    source.current = listen(query(`${path}/search`, { text: asked.text, in: asked.in, from: asked.from, at: asked.at, partition: asked.partition, ...reading }), {
      found: (found) => setState((now) => ({ ...now, messages: [...now.messages, ...found].sort((a, b) => (asked.from ? a.time - b.time : b.time - a.time)).slice(0, maxFound) })),
      progress: (progress) => {
        setState((now) => ({ ...now, progress, over: progress.isOver }));
        if (progress.isOver) {
          source.current.close();
        }
      },
      failed,
      error: () => failed(t('The broker does not respond.')),
    });
  };
  const read = async (stopped) => {
    try {
      const page = await get(query(`${path}/messages`, { from: asked.from, at: asked.at, partition: asked.partition, ...reading }), stopped);
      setState(page);
      if (asked.live) {
        source.current = listen(query(`${path}/live`, { partition: asked.partition, ...reading, next: listed(page.ends) }), {
          messages: (batch) => setState(add(batch)),
          // A partition that is back has older messages too, which the page lacks.
          gaps: (gaps) =>
            Object.keys(page.unavailable).some((partition) => !(partition in gaps.unavailable))
              ? (retry.current ??= setTimeout(again, 3000))
              : setState((now) => ({ ...now, ...gaps })),
          failed,
          error: () => lost(t('The broker does not respond.')),
        });
      }
    } catch (error) {
      if (!stopped.aborted) {
        lost(error.message);
      }
    }
  };
  useEffect(() => {
    const request = new AbortController();
    asked.text ? search() : read(request.signal);
    return () => {
      request.abort();
      clearTimeout(retry.current);
      retry.current = null;
      source.current?.close();
    };
  }, [topic, JSON.stringify(asked), round]);
  const more = async () => {
    try {
      const page = await get(query(`${path}/messages`, { from: asked.from, next: listed(state.next), ...reading }));
      setState((now) => ({ ...now, messages: [...now.messages, ...page.messages], next: page.next, unavailable: { ...now.unavailable, ...page.unavailable } }));
    } catch (error) {
      tell(error.message, 'bad');
    }
  };
  return { ...state, stop, more, again };
};

const places = [
  ['', t('Anywhere')],
  ['key', t('In the key')],
  ['exactKey', t('Exact key')],
  ['value', t('In the value')],
  ['header', t('In a header')],
  ['field', t('In a field')],
];

const starts = [
  ['', t('Newest first')],
  ['oldest', t('Oldest first')],
  ['offset', t('From offset')],
  ['time', t('From timestamp')],
];

/** The offset to start at. It is applied when the field is left, or on Enter. */
const StartOffset = ({ at, onChange }) => {
  const [typed, setTyped] = useDraft(at);
  const { error } = parsed(typed, wholeOf);
  const apply = ({ target }) => {
    const { value } = parsed(target.value, wholeOf);
    return Number.isFinite(value) && onChange(String(value));
  };
  return html`
    <input name="at" type="text" aria-label=${t('Offset')} aria-invalid=${!!error} value=${typed} onInput=${(event) => setTyped(event.target.value)} onChange=${apply} />
    ${error && html`<span class="refused small" role="alert">${error}</span>`}`;
};

/** The search lives in the page's address, so that it can be bookmarked and shared. */
export const Messages = ({ topic, scheduleTarget, partitions, formats }) => {
  const inAddress = Object.fromEntries(['from', 'at', 'partition', 'text', 'in', 'uncommitted'].map((name) => [name, queryOfPlace().get(name) ?? '']));
  const newest = !inAddress.from && !inAddress.text;
  const [isLive, setLive] = useState(true);
  const asked = { ...inAddress, ...formats.values, live: isLive && newest };
  const [typed, setTyped] = useDraft(asked.text);
  const [open, setOpen] = useState(null);
  const [draft, setDraft] = useState(null);
  const [copied, setCopied] = useState(null);
  const found = useMessages(topic, asked);
  const textFor = (place) => (place === 'exactKey' ? typed : typed.trim());
  const change = (changed) => {
    setOpen(null);
    // Every filter applies the text that is in the field.
    setQuery({ ...withoutAuto(formats.values), text: textFor(changed.in ?? asked.in), ...changed });
  };
  const from = (value) =>
    change({ from: value, at: value === 'offset' ? '0' : value === 'time' ? String((Math.floor(Date.now() / 60000) - 60) * 60000) : '' });
  const search = (event) => {
    event.preventDefault();
    const text = textFor(asked.in);
    text === asked.text ? found.again() : change({ text });
  };
  const undecoded = found.messages?.map(({ key, value }) => value.undecoded ?? key.undecoded).find(Boolean);
  const toggle = (message) => setOpen(open === idOf(message) ? null : idOf(message));
  const resend = (original) => setDraft({ original });
  return html`
    <div class="stack">
      ${asked.in === 'exactKey' && asked.text !== asked.text.trim() && html`<div class="small idle">${t('The searched key begins or ends with a space.')}</div>`}
      <form class="row" onSubmit=${search}>
        <${Search} value=${typed} label=${asked.in === 'field' ? 'customer.id = 42' : t('Search')}
          onInput=${(value) => (value || !asked.text ? setTyped(value) : (setTyped(''), change({ text: '' })))} />
        <select aria-label=${t('Search in')} value=${asked.in} onChange=${(event) => change({ in: event.target.value })}>
          ${places.map(([value, name]) => html`<option value=${value}>${name}</option>`)}</select>
        <select aria-label=${t('Start position')} value=${asked.from} onChange=${(event) => from(event.target.value)}>
          ${starts.map(([value, name]) => html`<option value=${value}>${name}</option>`)}</select>
        ${asked.from === 'offset' && html`<${StartOffset} at=${asked.at} onChange=${(at) => change({ at })} />`}
        ${asked.from === 'time' && html`<${TimeFilter} name="at" aria-label=${t('Timestamp')} ms=${asked.at} onChange=${(at) => at && change({ at })} />`}
        ${partitions > 1 && html`
          <select aria-label=${t('Partition')} value=${asked.partition} onChange=${(event) => change({ partition: event.target.value })}>
            <option value="">${t('All partitions')}</option>
            ${Array.from({ length: partitions }, (_, partition) => html`<option value=${String(partition)}>${t('Partition')} ${partition}</option>`)}</select>`}
        <button class="button">${t('Search')}</button>
      </form>
      <div class="row">
        <${FormatChoice} formats=${formats} />
        ${newest && html`<label class="check"><input type="checkbox" checked=${asked.live} onChange=${(event) => setLive(event.target.checked)} />${t('Live')}</label>`}
        <label class="check" title=${t('Also shows messages of aborted and open transactions (read_uncommitted).')}><input type="checkbox" name="uncommitted" checked=${!!asked.uncommitted} onChange=${(event) => change({ uncommitted: event.target.checked })} />${t('Read uncommitted')}</label>
        <span class="grow"></span>
        <button type="button" class="button" onClick=${() => setDraft({})}>${t('Produce message…')}</button>
      </div>
      ${found.progress && html`<${Progress} of=${found.progress} isOver=${found.over} hasFailed=${found.error} isOldestFirst=${asked.from} onStop=${found.stop} />`}
      ${found.over && found.progress?.found > found.messages.length && html`<p class="small soft">${asked.from
        ? t('The first {shown} matches are shown.', { shown: number(found.messages.length) })
        : t('The newest {shown} matches are shown.', { shown: number(found.messages.length) })}</p>`}
      ${found.error && html`<div class="notice bad" role="alert"><div>${found.error}</div></div>`}
      <${Undecoded} of=${found.progress?.undecoded} />
      ${undecoded && !found.progress?.undecoded?.count && html`<${Note}>${t('Some keys or values are shown undecoded:')} ${undecoded}<//>`}
      <${Gaps} unavailable=${found.unavailable} unstable=${found.progress?.unstable ?? found.unstable} skipped=${found.skipped} />
      ${!found.messages && html`<div class="empty" aria-busy="true">${t('Loading…')}</div>`}
      ${found.messages?.length
        ? html`
          <div class="card scroll"><table class="messages">
            <thead><tr><th>${t('Timestamp')}</th><th class="wide-only num">${t('Partition')}</th><th class="wide-only num">${t('Offset')}</th><th class="wide-only">${t('Key')}</th><th>${t('Value')}</th></tr></thead>
            <tbody>${found.messages.map((message) => {
              const isOpen = open === idOf(message);
              return html`<${Fragment} key=${idOf(message)}>
                <tr class="link ${isOpen ? 'open' : ''}" tabindex="0" aria-expanded=${isOpen}
                  onClick=${() => toggle(message)}
                  onKeyDown=${(event) => event.target === event.currentTarget && ['Enter', ' '].includes(event.key) && (event.preventDefault(), toggle(message))}>
                  <td class="nowrap soft">${time(message.time)} <${Status} of=${message} /></td>
                  <td class="wide-only num soft">${message.partition}</td>
                  <td class="wide-only num soft">${message.offset}</td>
                  <td class="wide-only mono nowrap"><${Preview} of=${message.key} maxChars=${40} /></td>
                  <td class="value mono"><span class="preview"><${Preview} of=${message.value} /></span></td>
                </tr>
                ${isOpen && html`<${Detail} topic=${topic} message=${message} formats=${formats.values} onResend=${resend} onCopy=${setCopied} />`}<//>`;
            })}</tbody>
          </table></div>
          ${Object.keys(found.next ?? {}).length > 0 && html`<div><button class="button" onClick=${found.more}>${t('Load more')}</button></div>`}`
        : found.messages && !found.error && !(found.progress && !found.over) && html`
          <div class="card empty">${found.progress ? t('No messages found.') : asked.uncommitted ? t('No messages.') : t('No committed messages.')}
            ${!found.progress && asked.live && html` ${t('Waiting for new ones.')}`}</div>`}
    </div>
    ${copied && html`<${CopyDialog} topic=${topic} message=${copied} onClose=${() => setCopied(null)} />`}
    ${draft && html`<${SendDialog} topic=${topic} scheduleTarget=${scheduleTarget} partitions=${partitions} formats=${formats.values} original=${draft.original} onClose=${() => setDraft(null)} onSent=${() => !asked.live && found.again()} />`}`;
};
