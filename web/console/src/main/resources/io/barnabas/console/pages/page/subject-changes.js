// Deletes schemas, and sets compatibility levels.
import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Check, Effect, Input, Select, useTyped } from '../form.js';
import { t } from '../text.js';
import { trimmed } from '../typed.js';
import { Dialog, html, tell } from '../ui.js';

/** @type {Record<string, string>} */
const meanings = {
  BACKWARD: t('Consumers with a new schema must be able to read data of the previous version.'),
  FORWARD: t('Consumers with the previous version must be able to read data of a new schema.'),
  FULL: t('A new schema and the previous version must be able to read each other’s data.'),
  NONE: t('Any new schema is accepted, even one that breaks consumers.'),
};

const levels = Object.keys(meanings).flatMap((level) => (level === 'NONE' ? [[level]] : [[level], [`${level}_TRANSITIVE`]]));

/** Sets a subject's compatibility level, or the default level if no subject is given. @param {{ subject?: string, current?: string, onDone: () => void, onClose: () => void }} props */
export const CompatibilityDialog = ({ subject, current, onDone, onClose }) => {
  const fallback = useData('/api/compatibility', 0, true).data ?? '';
  const [chosen, choose] = useState(current);
  const level = chosen ?? fallback;
  const save = async () => {
    await send('POST', subject ? `/api/subjects/${encodeURIComponent(subject)}/compatibility` : '/api/compatibility', { level: level || null });
    tell(t('Compatibility saved.'));
    onDone();
  };
  const [direction, transitive] = (level || fallback).split('_');
  return html`
    <${Dialog} title=${subject ?? t('Default compatibility')} action=${t('Save')} ready=${subject || level} onDo=${save} onClose=${onClose}>
      <${Select} name="level" label=${t('Compatibility')} value=${level} onChange=${choose} options=${subject ? [['', `${t('default')} (${fallback})`], ...levels] : levels} />
      <${Effect}>${meanings[direction]} ${transitive && t('The same must hold for all earlier versions.')}
        ${' '}${!subject && t('This applies to every subject that has no level of its own.')}<//>
    <//>`;
};

/** Deletes a version, or the whole subject if no version is given. @param {{ subject: string, version?: number, onDone: () => void, onClose: () => void }} props */
export const DeleteSchemaDialog = ({ subject, version, onDone, onClose }) => {
  const [isPermanent, setPermanent] = useState(false);
  const [isSoftDeleted, setSoftDeleted] = useState(false);
  const confirmation = useTyped('', trimmed);
  const path = `/api/subjects/${encodeURIComponent(subject)}${version ? `/versions/${version}` : ''}`;
  // The registry requires a soft deletion before a permanent one.
  const remove = async () => {
    if (!isSoftDeleted) {
      await send('DELETE', path);
      setSoftDeleted(true);
    }
    if (isPermanent) {
      await send('DELETE', `${path}?permanent=true`).catch((error) => {
        throw new Error(`${t('It is soft-deleted, but could not be deleted permanently.')} ${error.message}`);
      });
    }
    tell(t('Deleted.'));
    onDone();
  };
  return html`
    <${Dialog} danger title=${version ? t('Delete version {version} of {subject}', { version, subject }) : t('Delete all versions of {subject}', { subject })}
      action=${t('Delete')} ready=${!isPermanent || confirmation.value === subject} onDo=${remove} onClose=${onClose}>
      <${Check} name="permanent" checked=${isPermanent} onChange=${setPermanent}>${t('Delete permanently')}<//>
      <${Effect}>${isPermanent
        ? html`<span class="idle">${t('Messages that were written with a deleted schema can no longer be decoded, unless another subject has that schema.')}</span>`
        : t('This is a soft delete: consumers can still decode existing messages. Producers that look the schema up in this subject will no longer find it.')}<//>
      ${isPermanent && html`<${Input} of=${confirmation} name="confirm" label=${t('Type {topic} to confirm', { topic: subject })} />`}
    <//>`;
};
