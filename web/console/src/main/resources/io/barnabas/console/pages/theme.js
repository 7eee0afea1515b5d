// Sets the theme before the first paint; without a choice the system's is used.
const key = 'barnabas.theme';

const apply = (theme) => {
  if (theme) {
    document.documentElement.dataset.theme = theme;
  } else {
    delete document.documentElement.dataset.theme;
  }
};

apply(localStorage.getItem(key));

export const isDark = () => {
  const chosen = document.documentElement.dataset.theme;
  return chosen ? chosen === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
};

export const toggleTheme = () => {
  const theme = isDark() ? 'light' : 'dark';
  localStorage.setItem(key, theme);
  apply(theme);
  dispatchEvent(new Event('themechange'));
};
