// The pieces that pages are made of.
import htm from './lib/htm.js';
import { h } from './lib/preact.js';
import { useEffect, useRef, useState } from './lib/hooks.js';
import { signal } from './lib/signals.js';
import { cluster, prefix } from './api.js';
import { t } from './text.js';

/**
 * Pages write their links from the root; in an element they get the prefix.
 * @param {string | Function} type
 * @param {Record<string, any> | null} props
 * @param {...any} children
 */
const element = (type, props, ...children) => {
  const link = prefix && typeof type === 'string' && ['href', 'src'].find((name) => props?.[name]?.startsWith('/'));
  return h(type, link ? { ...props, [link]: prefix + props[link] } : props, ...children);
};

/** @param {string} address a path, perhaps with a query */
const withoutPrefix = (address) => {
  const rest = address.slice(prefix.length);
  return address.startsWith(prefix) && /^($|[/?])/.test(rest) ? rest.replace(/^\/?/, '/') : address;
};

export const html = htm.bind(element);

const shapes = {
  overview: 'M2.5 9.5 8 3l5.5 6.5M4.5 8v5h7V8',
  topics: 'M3 4h10M3 8h10M3 12h6',
  schemas: 'M6 2.500c-2 0-2 1-2 2.500s0 3-1.500 3C4 8 4 9.500 4 11s0 2.500 2 2.500M10 2.500c2 0 2 1 2 2.500s0 3 1.500 3C12 8 12 9.500 12 11s0 2.500-2 2.500',
  groups: 'M6 7.5a2.5 2.5 0 1 0 0-5 2.5 2.5 0 0 0 0 5M1.5 13.5c0-2.5 2-4 4.500-4s4.500 1.500 4.500 4M10.500 3a2.500 2.500 0 0 1 0 4.500M12.500 9.800c1.300.600 2 1.900 2 3.700',
  queues: 'M2.500 4.500v7M5.500 4.500v7M8.500 8h5.500M11.500 5.500 14 8l-2.500 2.500',
  brokers: 'M3 3h10v4H3zM3 9h10v4H3zM5.500 5h.010M5.500 11h.010',
  alerts: 'M4 11V7a4 4 0 0 1 8 0v4l1 1.500H3zM6.800 14h2.400',
  sql: 'M2.500 4.500 6 8l-3.500 3.500M8 12h5.500',
  audit: 'M4 2.500h8v11H4zM6.500 5.500h3M6.500 8h3M6.500 10.500h2',
  users: 'M5.500 13.500a3 3 0 1 0 0-6 3 3 0 0 0 0 6M7.700 8.300 13 3M11 5l2 2',
  clusters: 'M8 2.500 14 5.500 8 8.500 2 5.500zM2 8.200l6 3 6-3M2 10.900l6 3 6-3',
  quorum: 'M8 2a2 2 0 1 0 0 4 2 2 0 0 0 0-4M3.500 10a2 2 0 1 0 0 4 2 2 0 0 0 0-4M12.500 10a2 2 0 1 0 0 4 2 2 0 0 0 0-4M7 6l-2.500 4M9 6l2.500 4M5.500 12h5',
  reassignments: 'M2.500 5h11L11 2.500M13.500 11h-11L5 13.500',
  transactions: 'M5 2.500H3v11h2M11 2.500h2v11h-2M6 8l1.500 1.500L10 6.500',
  connectors: 'M6 2v3M10 2v3M4 5h8v2a4 4 0 0 1-8 0zM8 11v3',
  acls: 'M3.500 7h9v6.500h-9zM5.500 7V5a2.500 2.500 0 0 1 5 0v2',
  search: 'M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10M10.500 10.500 14 14',
  theme: 'M8 2.500a5.500 5.500 0 1 0 0 11zM8 2.500a5.500 5.500 0 0 1 0 11',
  plus: 'M8 3v10M3 8h10',
};

export const Icon = ({ name }) => html`
  <svg viewBox="0 0 16 16" fill="none" stroke="currentColor" stroke-width="1.5" stroke-linecap="round"
    stroke-linejoin="round" aria-hidden="true"><path d=${shapes[name]} /></svg>`;

/** Where the visitor is; changes without loading the page anew. */
export const place = signal(withoutPrefix(location.pathname + location.search));

/** Addresses name their cluster, so that a bookmark or a second tab never shows another one. */
const withCluster = (path) => {
  const address = new URL(path, location.origin);
  address.searchParams.set('cluster', cluster);
  return cluster ? address.pathname + address.search : path;
};

for (const type of ['pointerdown', 'focusin']) {
  document.addEventListener(type, (event) => {
    const link = event.target.closest('a[href^="/"]:not([target], [download])');
    link?.setAttribute('href', withCluster(link.getAttribute('href')));
  });
}

export const go = (path, replace = false) => {
  history[replace ? 'replaceState' : 'pushState'](null, '', prefix + withCluster(path));
  place.value = path;
};

addEventListener('popstate', () => {
  place.value = withoutPrefix(location.pathname + location.search);
});

document.addEventListener('click', (event) => {
  const link = event.target.closest('a[href^="/"]');
  const plain = event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey;
  if (link && plain && !link.target && !link.hasAttribute('download')) {
    event.preventDefault();
    go(withoutPrefix(link.getAttribute('href')));
  }
});

/** A row that leads somewhere; its link does the same for the keyboard. */
export const follow = (path) => (event) => {
  if (!event.target.closest('a, button, input') && !getSelection().toString()) {
    go(path);
  }
};

export const Head = ({ title, note, above, children }) => {
  const heading = useRef();
  useEffect(() => {
    document.title = `${title} · ${cluster || 'Barnabas'}`;
  }, [title]);
  return html`
    <div class="head">
      <div class="grow">${above}<h1 tabindex="-1" ref=${heading}>${title}</h1>${note && html`<p>${note}</p>`}</div>
      ${children}
    </div>`;
};

export const Search = ({ value, onInput, label }) => html`
  <div class="search"><${Icon} name="search" />
    <input type="search" value=${value} placeholder=${label} aria-label=${label} data-search
      onInput=${(event) => onInput(event.target.value)} />
  </div>`;

/** @param {{sinceMs: number, why: string}} stale */
const Stale = ({ sinceMs, why }) => html`
  <div class="notice bad stale" role="alert"><span class="dot bad"></span>
    <div><b>${t('Stale data from {time}.', { time: new Date(sinceMs).toLocaleTimeString() })}</b> <span class="soft">${why}</span></div></div>`;

/** What a page shows until its data is there, or when it can't be had. */
export const Loaded = ({ of, children }) => {
  if (of.error) {
    return html`<div class="notice bad" role="alert"><span class="dot bad"></span><div>${of.error.message}</div></div>`;
  }
  return of.data ? html`${of.stale && html`<${Stale} ...${of.stale} />`}${children(of.data)}` : html`<div class="empty" aria-busy="true">${t('One moment…')}</div>`;
};

export const Bar = ({ part, kind = '' }) => html`
  <span class="bar"><i class=${kind} style=${{ width: `${Math.max(part > 0 ? 3 : 0, Math.min(100, part * 100))}%` }}></i></span>`;

export const Sorted = ({ by, name, order, onSort, num, children }) => {
  const active = order.by === by;
  const arrow = active ? (order.down ? ' ↓' : ' ↑') : '';
  return html`<th class=${num ? 'num' : ''} aria-sort=${active ? (order.down ? 'descending' : 'ascending') : 'none'}>
    <button type="button" onClick=${() => onSort({ by, down: active ? !order.down : !!num })}>${name}${arrow}</button>${children}</th>`;
};

const message = signal(null);
let timer;

/** Tells in a corner what has been done, or why not. */
export const tell = (text, kind = 'good') => {
  clearTimeout(timer);
  message.value = { text, kind };
  timer = setTimeout(() => (message.value = null), kind === 'bad' ? 9000 : 4000);
};

export const Toast = () => message.value && html`
  <div class="toast" role="status"><span class="dot ${message.value.kind}"></span><div>${message.value.text}</div></div>`;

/** A dialog that does something; stays open and says why when that fails. */
export const Dialog = ({ title, action, danger, ready = true, onDo, onClose, children }) => {
  const dialog = useRef();
  const [failure, setFailure] = useState('');
  const [busy, setBusy] = useState(false);
  useEffect(() => {
    dialog.current.showModal();
    dialog.current.querySelector('[data-first]')?.focus();
  }, []);
  const submit = async (event) => {
    event.preventDefault();
    setBusy(true);
    setFailure('');
    try {
      await onDo();
      onClose();
    } catch (error) {
      setFailure(error.message);
      setBusy(false);
    }
  };
  return html`
    <dialog ref=${dialog} onClose=${onClose} aria-label=${title}>
      <form onSubmit=${submit}>
        <h2>${title}</h2>
        ${children}
        ${failure && html`<div class="notice bad" role="alert"><div>${failure}</div></div>`}
        <div class="end">
          <button type="button" class="button" onClick=${onClose}>${t('Cancel')}</button>
          <button class="button main ${danger ? 'danger' : ''}" disabled=${!ready || busy}>${action}</button>
        </div>
      </form>
    </dialog>`;
};

export const Field = ({ name, note, children }) => html`
  <label class="field"><span>${name}</span>${children}${note && html`<small>${note}</small>`}</label>`;
