// The charts of the Migrations page.
import { byId, number } from './widgets.js';

const CHART_SECONDS = 60;
const GAP_SECONDS = 5;
const samples = [[], [], [], []]; // Time, commits per second, and the mean and the longest latency.
let previous;

function chart(id, ...series) {
  const color = name => () => getComputedStyle(document.body).getPropertyValue(`--${name}`);
  const axis = { stroke: color('muted'), grid: { stroke: color('border'), width: 1 }, ticks: { show: false } };
  const clock = seconds => new Date(seconds * 1000).toLocaleTimeString('en-GB');
  const plot = new uPlot({
    width: 400, height: 130, cursor: { drag: { x: false }, y: false },
    scales: {
      x: { range: (_, min, max) => [-CHART_SECONDS, 0].map(offset => (max ?? Date.now() / 1000) + offset) },
      y: { range: (_, min, max) => [0, max * 1.2 || 1] },
    },
    axes: [{ ...axis, size: 24, space: 90, values: (_, ticks) => ticks.map(clock) }, axis],
    series: [{ class: 'time' }, ...series.map(([label, name]) => ({
      label, class: name, stroke: color(name), width: 2, points: { show: false },
      value: (self, value, i) => number(value ?? self.data[i]?.at(-1) ?? 0),
    }))],
  }, [[], ...series.map(() => [])], byId(id));
  new ResizeObserver(([{ contentRect: { width } }]) => width && plot.setSize({ width, height: 130 })).observe(byId(id));
  return plot;
}
const rateChart = chart('rate', ['commits', 'accent']);
const latencyChart = chart('latency', ['mean', 'accent'], ['longest', 'warning']);

/** Adds the metrics to the charts. This continues on the other pages. */
export function sample(metrics) {
  const now = {
    seconds: Date.now() / 1000, commits: metrics['transactions.commits'], nanos: metrics['transactions.time'],
  };
  if (now.seconds - previous?.seconds < 0.5) return; // The rate of a short interval is imprecise.
  const add = (...values) =>
    values.forEach((value, i) => { samples[i] = [...samples[i].slice(-CHART_SECONDS), value]; });
  if (now.seconds - previous?.seconds > GAP_SECONDS) {
    add(now.seconds, null, null, null); // The line does not bridge a time without samples.
  } else if (previous) {
    const commits = now.commits - previous.commits;
    const mean = commits ? (now.nanos - previous.nanos) / commits / 1e6 : null;
    add(now.seconds, commits / (now.seconds - previous.seconds), mean, metrics['transactions.slowest'] / 1e6 || null);
  }
  previous = now;
}

export function drawCharts() {
  rateChart.setData(samples.slice(0, 2));
  latencyChart.setData([samples[0], ...samples.slice(2)]);
}
