// The Migrations page.
import { Session, select, split } from './api.js';
import {
  button, byId, clearError, count, duration, element, enable, errorBox, markError, number, onClick, shorten, sqlEditor,
} from './widgets.js';

const EXPLAIN = 'EXPLAIN (ANALYZE false) ';
const editor = sqlEditor('migration-editor', 'Migration', 'Paste a migration.', () => start(false));
let session; // Set while a migration is checked or run.
let canceled;

async function start(runs) {
  if (session) return;
  const setSession = value => {
    session = value;
    ['check', 'migrate'].forEach(id => enable(byId(id), !session));
    enable(byId('abort'), Boolean(session));
  };
  const verdict = text => { byId('verdict').textContent = text; };
  const mode = byId('allow-blocking').checked ? 'prefer' : 'require';
  setSession(new Session("SET online_ddl = require; SET online_dml = on; SET lock_timeout = '1s'"));
  canceled = false;
  clearError(editor);
  verdict('checking…');
  try {
    const steps = await parse(editor.getValue());
    await session.use(() => check(steps));
    const having = method => steps.filter(step => step.method.textContent === method).length;
    const problems = [['error', 'would fail'], ['blocking', 'would block writers'], ['unknown', 'could not be checked']]
      .filter(([method]) => having(method)).map(([method, text]) => `${count(having(method), 'statement')} ${text}`);
    verdict(problems.join(', ') || (steps.length ? 'no statement blocks writers' : ''));
    if (runs && steps.length && !steps.some(step => step.invalid)) {
      verdict('running…');
      setSession(new Session(`SET online_ddl = ${mode}; SET online_dml = on`));
      verdict(`completed in ${duration(await session.use(() => run(steps)))}`);
    }
  } catch (error) {
    verdict('stopped');
    byId('steps').prepend(errorBox(error));
  }
  setSession(undefined);
}

/** Splits and lists a script. Like Flyway, it uses one transaction unless the statements cannot run in one. */
async function parse(script) {
  const steps = await split(script);
  steps.autoCommit = steps.every(step => step.online || /^(re)?set\s+(?!\s|local\b)/i.test(step.text));
  if (!steps.some(step => /^(begin|start)\b/i.test(step.text)) && !steps.autoCommit) {
    steps.implicit = true;
    steps.push({ text: 'COMMIT', offset: script.length });
  }
  byId('steps').replaceChildren(...steps.map(step => element('div.step',
    step.method = element('span.badge'), element('code', { title: shorten(step.text, 1000) }, shorten(step.text, 200)),
    step.status = element('span.muted'), step.note = element('small.muted'))));
  return steps;
}

/**
 * Explains the statements in a transaction that is never committed. Those that only change the catalog and defer their
 * locks are also executed, so that later statements can refer to new tables and columns.
 */
async function check(steps) {
  let skipped = false;
  let locked = false; // The check takes no locks, so EXPLAIN cannot see an earlier LOCK.
  for (const step of steps) {
    if (canceled) throw new Error('The check was canceled.');
    const label = (method, note = '') => {
      step.method.classList.add(step.method.textContent = method);
      step.note.textContent = note;
    };
    const inTransaction = steps.implicit || !(step.online || steps.autoCommit);
    if (inTransaction !== session.inTransaction) await session.run(inTransaction ? 'BEGIN' : 'ROLLBACK');
    try {
      const lines = (await session.select(EXPLAIN + step.text)).map(row => row['QUERY PLAN'].trim());
      const field = name => lines.filter(line => line.startsWith(`${name}: `)).map(line => line.slice(name.length + 2));
      const [[method], [writers], [reason]] = ['Method', 'Writers', 'Reason'].map(field);
      const deferred = /^do not wait|^[^.]*the cut-over/.test(writers);
      if (/^(commit|end|rollback(?![^]*\bto\b))\b/i.test(step.text)) locked = false;
      locked ||= /^lock\b/i.test(step.text) && method === 'blocking';
      if (/^(commit|end)\b/i.test(step.text)) label('commit', 'Catches up with the writers, and cuts over.');
      else if (/^(begin|start|set|reset|savepoint|release|rollback)\b/i.test(step.text)) label('instant');
      else if (!writers && !method) label('unknown', 'Whether writers wait is decided when the statement runs.');
      else if (method === 'rejected' && step.online) label('error', reason);
      else if (!deferred || /rejected|blocking/.test(method)) label('blocking', reason ?? `Writers ${writers}`);
      else if (locked && method !== 'instant') label('blocking', 'Writers wait for the earlier LOCK TABLE.');
      else label(method ?? 'online', field('Work').join('\n'));

      const affectsPlans = /^(re)?set\s+(local\s+|session\s+)?(search_path|schema|online_d[dm]l|all)\b/i.test(step.text);
      const defines = /^(create|alter|drop)\b/i.test(step.text) && method === 'instant' && deferred;
      if (affectsPlans || (session.inTransaction && defines)) {
        await session.run(step.text).catch(() => { skipped = true; }); // A read-only console can only explain.
      } else {
        skipped ||= !/^(begin|start|insert|update|delete)\b/i.test(step.text);
      }
    } catch (error) {
      if (!error.state || canceled) throw error;
      // The wrong number of values for a table has the same SQLSTATE as a syntax error.
      step.invalid = error.state === '42601' && !(skipped && error.message.startsWith('INSERT has more'));
      if (skipped && !step.invalid && /^(42|3F)/.test(error.state)) {
        label('unknown', `May depend on an earlier statement: ${error.message}`);
      } else {
        label('error', [error.message, error.hint].filter(Boolean).join('\n'));
        markError(editor, error, step, EXPLAIN);
      }
    }
  }
}

/** Runs the statements until the first error, and returns their total time in milliseconds. */
async function run(steps) {
  const startMillis = performance.now();
  for (const step of steps) {
    if (steps.implicit && !session.inTransaction) await session.run('BEGIN');
    if (canceled) throw new Error('The migration was canceled.');
    const stepMillis = performance.now();
    step.status.replaceChildren(element('progress', { 'aria-label': 'Running' }));
    try {
      await session.runToEnd(step.text, () => canceled);
      step.status.textContent = duration(performance.now() - stepMillis);
    } catch (error) {
      step.status.textContent = 'failed';
      markError(editor, error, step);
      throw error;
    }
  }
  if (session.inTransaction) throw new Error('The migration ends without COMMIT.');
  return performance.now() - startMillis;
}

onClick(byId('check'), () => start(false));
onClick(byId('migrate'), () => start(true));
onClick(byId('abort'), () => {
  canceled = true;
  session.cancel();
});
addEventListener('beforeunload', event => session && event.preventDefault());

const PHASE_STYLES = { DONE: 'online', FAILED: 'error', CANCELED: '', PAUSED: 'warning' };

/** Creates the row of a job, which is then updated in place, so that its controls keep the focus. */
function jobRow(job) {
  const alter = action => new Session().use(control => control.run(`ALTER JOB ${job.target} ${action}`))
    .then(() => byId('job-error').replaceChildren(), error => byId('job-error').replaceChildren(errorBox(error)));
  const [phase, figures] = [element('span.badge'), element('small.muted')];
  const progress = element('progress', { 'aria-label': 'Progress' });
  const pause = button('Pause', () => alter(job.phase === 'PAUSED' ? 'RESUME' : 'PAUSE'));
  const limit = element('input', { type: 'number', min: 0, step: 1000, placeholder: 'no limit' });
  limit.value = job.max_rows_per_second;
  limit.addEventListener('change', () => alter(`SET (max_rows_per_second = ${Number(limit.value) || 'DEFAULT'})`));
  const controls = element('div.controls', pause, button('Cancel job', () => alter('CANCEL')),
    element('label.end', 'Rows per second ', limit));
  const node = element('div.job',
    element('div', element('strong', job.name), element('span.muted', ` ${job.kind.toLowerCase()}`)),
    phase, progress, figures, controls);
  return Object.assign(node, {
    update(latest) {
      job = latest;
      phase.textContent = job.phase.toLowerCase();
      phase.className = `badge ${PHASE_STYLES[job.phase] ?? 'instant'}`;
      progress.value = job.rows_done / job.rows_total || 0;
      figures.textContent = job.error ?? [`${number(job.rows_done)} of ${count(job.rows_total, 'row')}`,
        job.rows_per_second > 0 && `${number(job.rows_per_second)} per second`,
        job.wait_reason && `waits for ${job.wait_reason.toLowerCase()}`].filter(Boolean).join(', ');
      pause.textContent = job.phase === 'PAUSED' ? 'Resume' : 'Pause';
      progress.hidden = controls.hidden = job.ended !== null;
    },
  });
}

const jobRows = new Map();

async function showJobs() {
  const jobs = await select(`
    SELECT *, format('%I.%I', table_schema, name) AS target FROM information_schema.tarn_jobs
    WHERE ended IS NULL OR id IN (SELECT id FROM information_schema.tarn_jobs ORDER BY ended DESC NULLS LAST LIMIT 4)
    ORDER BY started`);
  const keys = jobs.map(job => `${job.id} ${job.target}`);
  jobRows.forEach((row, key) => keys.includes(key) || (row.remove(), jobRows.delete(key)));
  keys.forEach((key, i) => {
    if (!jobRows.has(key)) byId('jobs').prepend(jobRows.set(key, jobRow(jobs[i])).get(key));
    jobRows.get(key).update(jobs[i]);
  });
}

const CHART_SECONDS = 60;
const samples = [[], [], [], []]; // Time, commits per second, and the mean and the longest latency.
let previous;

function chart(id, ...series) {
  const color = name => () => getComputedStyle(document.body).getPropertyValue(`--${name}`);
  const axis = { stroke: color('muted'), grid: { stroke: color('border'), width: 1 }, ticks: { show: false } };
  const clock = seconds => new Date(seconds * 1000).toLocaleTimeString('en-GB');
  const plot = new uPlot({
    width: 400, height: 130, cursor: { drag: { x: false }, y: false },
    scales: {
      x: { range: (_, min, max) => [max - CHART_SECONDS, max] },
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
  if (previous) {
    const commits = now.commits - previous.commits;
    const mean = commits ? (now.nanos - previous.nanos) / commits / 1e6 : null;
    [now.seconds, commits / (now.seconds - previous.seconds), mean, metrics['transactions.slowest'] / 1e6 || null]
      .forEach((value, i) => { samples[i] = [...samples[i].slice(-CHART_SECONDS), value]; });
  }
  previous = now;
}

export function refresh() {
  rateChart.setData(samples.slice(0, 2));
  latencyChart.setData([samples[0], ...samples.slice(2)]);
  return showJobs();
}

export function show() {
  editor.refresh();
  return editor.loadSchema();
}
