// What pages say: English stands in the pages, other languages beside it.
import { zh } from './text-zh.js';

const key = 'barnabas.language';
export const language = (localStorage.getItem(key) ?? navigator.language).startsWith('zh') ? 'zh' : 'en';
document.documentElement.lang = language;

export const toggleLanguage = () => {
  localStorage.setItem(key, language === 'zh' ? 'en' : 'zh');
  location.reload();
};

/** The sentence in the visitor's language; names in braces are replaced. */
export const t = (sentence, values = {}) =>
  ((language === 'zh' && zh[sentence]) || sentence).replace(/\{(\w+)\}/g, (all, name) => values[name] ?? all);
