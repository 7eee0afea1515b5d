// Lines over time.
import uPlot from './lib/uplot.js';
import { useEffect, useRef } from './lib/hooks.js';
import { html } from './ui.js';

const colour = (name) => {
  const probe = document.createElement('i');
  probe.style.color = `var(--${name})`;
  document.body.append(probe);
  const value = getComputedStyle(probe).color;
  probe.remove();
  return value;
};

const faded = (rgb, part) => rgb.replace(/rgba?\(([^)]+)\)/, (_, parts) => `rgba(${parts.split(',').slice(0, 3)}, ${part})`);

const options = (width, height, series, format, onPoint) => {
  const axis = {
    stroke: colour('ink-faint'),
    font: '11px Inter, system-ui, sans-serif',
    grid: { stroke: colour('line'), width: 1 },
    ticks: { show: false },
  };
  return {
    width,
    height,
    cursor: { y: false, points: { size: 7 }, drag: { x: false, y: false } },
    legend: { show: false },
    padding: [8, 14, 0, 0],
    scales: { y: { range: (_, __, max) => [0, Math.max(max * 1.15, 1)] } },
    axes: [
      { ...axis, size: 26, gap: 6, grid: { show: false }, space: 64, incrs: [5, 10, 15, 30, 60, 120, 300, 900, 3600, 21600, 86400], values: [[60, '{HH}:{mm}', null, null, null, null, null, null, 1], [1, '{HH}:{mm}:{ss}', null, null, null, null, null, null, 1]] },
      { ...axis, size: 56, gap: 6, space: 42, values: (_, ticks) => ticks.map((value) => (value === 0 ? '0' : format(value))) },
    ],
    series: [
      {},
      ...series.map(({ name, tone }) => {
        const stroke = colour(tone);
        return { label: name, stroke, width: 1.75, fill: faded(stroke, 0.1), points: { show: false }, paths: uPlot.paths.spline() };
      }),
    ],
    hooks: { setCursor: [(plot) => onPoint(plot.cursor.idx)] },
  };
};

/**
 * A chart of series over the same times (seconds).
 * series: [{name, tone, values}], tone being a colour of the style sheet.
 */
export const Chart = ({ times, series, format, height = 190, label }) => {
  const box = useRef();
  const legend = useRef();
  const plot = useRef();
  const latest = useRef();
  latest.current = { times, series };
  const data = () => [latest.current.times, ...latest.current.series.map((one) => one.values)];
  const showPoint = (index) => {
    const at = index ?? latest.current.times.length - 1;
    legend.current?.querySelectorAll('b').forEach((value, i) => {
      const shown = latest.current.series[i]?.values[at];
      value.textContent = shown == null ? '–' : format(shown);
    });
  };
  useEffect(() => {
    const draw = () => {
      if (!box.current) {
        return;
      }
      plot.current?.destroy();
      plot.current = new uPlot(options(box.current.clientWidth, height, series, format, showPoint), data(), box.current);
      showPoint(null);
    };
    const watch = new ResizeObserver(([{ contentRect }]) => contentRect.width && plot.current?.setSize({ width: contentRect.width, height }));
    draw();
    watch.observe(box.current);
    const dark = matchMedia('(prefers-color-scheme: dark)');
    dark.addEventListener('change', draw);
    addEventListener('themechange', draw);
    return () => {
      watch.disconnect();
      dark.removeEventListener('change', draw);
      removeEventListener('themechange', draw);
      plot.current?.destroy();
    };
  }, [series.map((one) => one.name).join()]);
  useEffect(() => {
    plot.current?.setData(data());
    showPoint(plot.current?.cursor.idx);
  }, [times, series]);
  return html`
    <div class="legend" ref=${legend}>
      ${series.map(({ name, tone }) => html`<span><i style=${{ background: `var(--${tone})` }}></i>${name} <b></b></span>`)}
    </div>
    <div class="chart" style=${{ height: `${height}px` }} ref=${box} role="img" aria-label=${label}></div>`;
};
