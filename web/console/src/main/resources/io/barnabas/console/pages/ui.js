// The pieces that pages are made of.
import htm from './lib/htm.js';
import { h } from './lib/preact.js';
import { useEffect, useRef, useState } from './lib/hooks.js';
import { signal } from './lib/signals.js';
import { cluster, query, root, urlOf } from './api.js';
import { time } from './format.js';
import { t } from './text.js';

/** The URL of a page. It names its cluster, so that a bookmark or a second tab never shows another one. */
export const pageUrl = (path, ofCluster = cluster) => {
  const url = new URL(urlOf(path));
  if (ofCluster) {
    url.searchParams.set('cluster', ofCluster);
  }
  return url.href;
};

/**
 * A link whose href is a path leads to that page of the console, wherever the console's root is.
 * @type {(strings: TemplateStringsArray, ...values: unknown[]) => any}
 */
export const html = htm.bind((type, props, ...children) =>
  h(type, type === 'a' && props?.href?.startsWith('/') ? { ...props, href: pageUrl(props.href), 'data-page': '' } : props, ...children));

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
  mirrors: 'M6 6h7.500v7.500H6zM10 3.500v-1H2.500V10h1',
  backup: 'M2.500 8a5.500 5.500 0 1 0 1.600-3.900L2.500 5.700M2.500 2.700v3h3M8 5.500V8l2 1.200',
  transactions: 'M5 2.500H3v11h2M11 2.500h2v11h-2M6 8l1.500 1.500L10 6.500',
  connectors: 'M6 2v3M10 2v3M4 5h8v2a4 4 0 0 1-8 0zM8 11v3',
  acls: 'M3.500 7h9v6.500h-9zM5.500 7V5a2.500 2.500 0 0 1 5 0v2',
  quotas: 'M3.300 12.500a6 6 0 1 1 9.400 0M8 9l2.500-3',
  menu: 'M2.500 4h11M2.500 8h11M2.500 12h11',
  search: 'M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10M10.500 10.500 14 14',
  theme: 'M8 2.500a5.500 5.500 0 1 0 0 11zM8 2.500a5.500 5.500 0 0 1 0 11',
  plus: 'M8 3v10M3 8h10',
};

export const Icon = ({ name }) => html`
  <svg viewBox="0 0 16 16" fill="none" stroke="currentColor" stroke-width="1.5" stroke-linecap="round"
    stroke-linejoin="round" aria-hidden="true"><path d=${shapes[name]} /></svg>`;

const here = () => `/${location.pathname.slice(root.pathname.length)}${location.search}`;

/** Where the visitor is, below the console's root; changes without loading the page anew. */
export const place = signal(here());

const visit = (url, replace) => {
  history[replace ? 'replaceState' : 'pushState'](null, '', url);
  place.value = here();
};

export const go = (path, replace = false) => visit(pageUrl(path), replace);

/** The query of the page's address. */
export const queryOfPlace = () => new URLSearchParams(place.value.replace(/^[^?]*/, ''));

/** Changes parameters in the page's address; an empty one is removed. */
export const setQuery = (changed, replace = false) =>
  go(query(place.value.split('?')[0], { ...Object.fromEntries(queryOfPlace()), ...changed }), replace);

addEventListener('popstate', () => {
  place.value = here();
});

document.addEventListener('click', (event) => {
  const link = event.target.closest('a[data-page]');
  if (link && event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey) {
    event.preventDefault();
    visit(link.href);
  }
});

/** A row that leads somewhere; its link does the same for the keyboard. */
export const follow = (path) => (event) => {
  if (!event.target.closest('a, button, input') && !getSelection().toString()) {
    go(path);
  }
};

export const Brand = () => html`<a class="brand" href="/"><img src=${urlOf('/icon.svg')} alt="" /><span>Barnabas</span></a>`;

/** A term with its explanation as a tooltip. A touch screen has no hover, so a tap shows it too. */
export const Tip = ({ text, children }) =>
  (text ? html`<span class="tip" title=${text} onClick=${() => tell(text, 'plain')}>${children}</span>` : children);

/** A name that wraps after its dots and commas, not within its words. */
export const dotted = (name) => name.split(/(?<=[a-z]\.|,)/).map((part) => html`${part}<wbr />`);

export const Head = ({ title, tip, note, above, children }) => {
  useEffect(() => {
    document.title = `${title} · ${cluster || 'Barnabas'}`;
  }, [title]);
  return html`
    <div class="head">
      <div class="grow">${above}<h1 tabindex="-1"><${Tip} text=${tip}>${title}<//></h1>${note && html`<p>${note}</p>`}</div>
      ${children}
    </div>`;
};

export const Search = ({ value, onInput, label }) => html`
  <div class="search"><${Icon} name="search" />
    <input type="search" name="search" value=${value} placeholder=${label} aria-label=${label} data-search
      onInput=${(event) => onInput(event.target.value)} />
  </div>`;

/** @param {{sinceMs: number, why: string}} stale */
const Stale = ({ sinceMs, why }) => html`
  <div class="notice bad stale" role="alert"><span class="dot bad"></span>
    <div><b>${t('Stale data from {time}.', { time: time(sinceMs) })}</b> <span class="soft">${why}</span></div></div>`;

/** What a page shows until its data is there, or when it can't be had. */
export const Loaded = ({ of, children }) => {
  if (of.error) {
    return html`<div class="notice bad" role="alert"><span class="dot bad"></span><div>${of.error.message}</div></div>`;
  }
  return of.data ? html`${of.stale && html`<${Stale} ...${of.stale} />`}${children(of.data)}` : html`<div class="empty" aria-busy="true">${t('Loading…')}</div>`;
};

export const Bar = ({ part, kind = '' }) => html`
  <span class="bar"><i class=${kind} style=${{ width: `${Math.max(part > 0 ? 3 : 0, Math.min(100, part * 100))}%` }}></i></span>`;

export const Sorted = ({ by, name, order, onSort, num, tip, wideOnly }) => {
  const active = order.by === by;
  const arrow = active ? (order.down ? ' ↓' : ' ↑') : '';
  return html`<th class="${num ? 'num' : ''} ${wideOnly ? 'wide-only' : ''}" aria-sort=${active ? (order.down ? 'descending' : 'ascending') : 'none'}>
    <button type="button" class=${tip && 'tip'} title=${tip} onClick=${() => onSort({ by, down: active ? !order.down : !!num })}>${name}${arrow}</button></th>`;
};

const message = signal(null);
let timer;

/** Tells in a corner what has been done, or why not. */
export const tell = (text, kind = 'good') => {
  clearTimeout(timer);
  message.value = { text, kind };
  timer = setTimeout(() => (message.value = null), kind === 'good' ? 4000 : 9000);
};

/** Browsers give a page on plain HTTP no clipboard API, unless it comes from localhost. */
export const copy = async (text) => {
  const put = (event) => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', put);
  const isCopied = document.execCommand('copy') || (await navigator.clipboard?.writeText(text).then(() => true, () => false));
  document.removeEventListener('copy', put);
  tell(isCopied ? t('Copied.') : t('The browser did not allow copying. Select the text and copy it.'), isCopied ? 'good' : 'bad');
};

/** Links to the parts of a page. */
export const Tabs = ({ label, path, tabs, current }) => html`
  <nav class="tabs" aria-label=${label}>
    ${tabs.map(([part, title]) => html`<a href=${part ? `${path}/${part}` : path} aria-current=${part === current ? 'page' : undefined}>${title}</a>`)}
  </nav>`;

/** A popover, so that it shows above a dialog. */
export const Toast = () => message.value && html`
  <div class="toast" role="status" popover="manual" ref=${(toast) => toast?.togglePopover?.(true)}><span class="dot ${message.value.kind}"></span><div>${message.value.text}</div></div>`;

/**
 * A dialog that does something. It stays open if `onDo` gives false, or fails; then it says why.
 * With `onCancel`, Cancel and Escape stop the running action instead of closing the dialog.
 */
export const Dialog = ({ title, action, danger, wide, onDo, onCancel, onClose, children, ...more }) => {
  const ready = !('ready' in more) || more.ready;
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
      if ((await onDo()) !== false) {
        onClose();
      }
    } catch (error) {
      setFailure(error.message);
      if (!dialog.current?.open) {
        tell(error.message, 'bad');
      }
    }
    setBusy(false);
  };
  return html`
    <dialog ref=${dialog} class=${wide && 'wide'} onClose=${() => (onCancel?.(), onClose())} aria-label=${title}
      onCancel=${(event) => onCancel && event.target === dialog.current && (event.preventDefault(), onCancel())}>
      <form onSubmit=${submit} onKeyDown=${more.onKeyDown}>
        <h2>${title}</h2>
        ${children}
        ${failure && html`<div class="notice bad" role="alert"><div>${failure}</div></div>`}
        <div class="end">
          <button type="button" class="button" onClick=${onCancel || onClose}>${t('Cancel')}</button>
          <button class="button main ${danger ? 'danger' : ''}" disabled=${!ready || busy}>${action}</button>
        </div>
      </form>
    </dialog>`;
};

export const Field = ({ name, tip, note, children }) => html`
  <label class="field"><span><${Tip} text=${tip}>${name}<//></span>${children}${note && html`<small>${note}</small>`}</label>`;
