// Lets the user choose how a topic's keys and values are decoded.
import { send, useData } from '../api.js';
import { t } from '../text.js';
import { html, queryOfPlace, setQuery, tell } from '../ui.js';

/** @typedef {{ keyFormat: string, valueFormat: string }} Formats */

/** @type {Record<string, string>} */
export const formatNames = {
  auto: t('Automatic'), string: 'String', json: 'JSON', integer: 'Integer', long: 'Long', double: 'Double', uuid: 'UUID', hex: 'Hex', schema: t('Schema'),
};

/** The format parameters for a link, omitting those set to `auto`. @param {Formats | null} formats */
export const withoutAuto = (formats) => Object.fromEntries(Object.entries(formats ?? {}).filter(([, format]) => format !== 'auto'));

/**
 * The formats in the page's URL, or else the saved formats. `values` is null while loading.
 * @param {string} topic
 */
export const useFormats = (topic) => {
  const path = `/api/topics/${encodeURIComponent(topic)}/formats`;
  const { data, error, reload } = useData(path, 0, true);
  const asked = queryOfPlace();
  const values = (data || error) && { keyFormat: asked.get('keyFormat') ?? data?.key ?? 'auto', valueFormat: asked.get('valueFormat') ?? data?.value ?? 'auto' };
  /** @param {Formats} chosen */
  const choose = (chosen) => {
    setQuery(chosen, true);
    send('POST', path, { key: chosen.keyFormat, value: chosen.valueFormat }).then(reload, (failure) => tell(failure.message, 'bad'));
  };
  return { values, choose };
};

/** @param {{ formats: ReturnType<typeof useFormats> }} props */
export const FormatChoice = ({ formats: { values, choose } }) => [['keyFormat', t('Key format')], ['valueFormat', t('Value format')]].map(([name, label]) => html`
  <label class="check soft" title=${t('The console remembers this choice. If you may alter the topic’s configs, it becomes the default for other users.')}>${label}
    <select name=${name} value=${values[name]} onChange=${(/** @type {{ target: HTMLSelectElement }} */ event) => choose({ ...values, [name]: event.target.value })}>
      ${Object.entries(formatNames).map(([id, title]) => html`<option value=${id}>${title}</option>`)}</select></label>`);
