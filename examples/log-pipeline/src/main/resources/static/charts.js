// Asks for the counts every second, and draws them.
const levels = ['ERROR', 'WARN', 'INFO'];

const element = (tag, className, ...children) => {
  const made = Object.assign(document.createElement(tag), { className });
  made.append(...children);
  return made;
};
const show = (id, ...children) => document.getElementById(id).replaceChildren(...children);
const sum = (rows) => rows.reduce((lines, row) => lines + row.lines, 0);
const sumOf = (level, rows) => sum(rows.filter((row) => row.level === level));

/** A bar with a part for each level. */
const bar = (rows, most) =>
  element('div', '', ...levels.map((level) =>
    Object.assign(element('i', level), { style: `flex: 0 0 ${(100 * sumOf(level, rows)) / most}%` })));

const drawTime = ({ seconds, overTime }) => {
  const byAge = Map.groupBy(overTime, (row) => row.age);
  const columns = Array.from({ length: seconds }, (_, age) => byAge.get(age) ?? []).reverse();
  const most = Math.max(1, ...columns.map(sum));
  show('peak', most.toLocaleString());
  show('time', ...columns.map((rows) => bar(rows, most)));
};

const drawSources = ({ bySource }) => {
  const sources = [...Map.groupBy(bySource, (row) => row.source)];
  const most = Math.max(1, ...sources.map(([, rows]) => sum(rows)));
  show('totals', ...levels.map((level) => element('div', level, element('b', '', sumOf(level, bySource).toLocaleString()), level)));
  show('sources', ...sources.flatMap(([name, rows]) =>
    [element('span', '', name), bar(rows, most), element('span', '', sum(rows).toLocaleString())]));
};

const drawErrors = ({ errors }) =>
  show('errors', ...errors.flatMap(({ timeMs, source, text }) =>
    [element('span', 'soft', new Date(timeMs).toLocaleTimeString()), element('span', '', source), element('code', '', text)]));

const refresh = async () => {
  try {
    const counts = await (await fetch('counts')).json();
    [drawTime, drawSources, drawErrors].forEach((draw) => draw(counts));
    show('state', counts.bySource.length ? 'The last two minutes.' : 'No lines lately. Ship a file to the topic logs, or start with --demo.');
  } catch {
    show('state', 'The pipeline does not answer. This page goes on by itself.');
  }
  setTimeout(refresh, 1000);
};

refresh();
