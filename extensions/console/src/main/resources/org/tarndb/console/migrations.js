// The Migrations page.
import { showLockWaits } from './activity.js';
import { Session, TIMEOUT_MILLIS, call, literal } from './api.js';
import { drawCharts } from './charts.js';
import { CHECK_NAME, EXPLAIN, check } from './check.js';
import { STATUS_STYLES, showHistory } from './history.js';
import { showJobs } from './jobs.js';
import * as outcome from './outcome.js';
import {
  button, byId, clearError, count, duration, element, enable, errorBox, markError, onClick, shorten, sqlEditor,
} from './widgets.js';

const editor = sqlEditor('migration-editor', 'Migration', 'Paste a migration.', () => start(false));
let preparing; // The session and the state of a check, or of a migration that has not started.
let run = outcome.restore(); // The latest migration.
let shown; // The check or the migration whose statements are listed.

const isBusy = () => Boolean(preparing) || (Boolean(run) && !run.ended);
const verdict = text => { if (byId('verdict').textContent !== text) byId('verdict').textContent = text; };

function updateButtons() {
  ['check', 'migrate'].forEach(id => enable(byId(id), !isBusy()));
  enable(byId('abort'), isBusy());
}

function list(source) {
  shown = source;
  verdict('');
  byId('migration-notes').replaceChildren();
  byId('steps').replaceChildren(...(source?.steps ?? []).map(step => element('div.step',
    element('span.badge.method'), element('code', { title: shorten(step.text, 1000) }, shorten(step.text, 200)),
    element('span.muted.figures'), element('span.badge.status'), element('small.muted'))));
}

function showStep(step, i) {
  const [method, , figures, status, note] = byId('steps').children[i].children;
  const set = (node, text) => node.textContent === text || (node.textContent = text);
  method.className = `badge method ${step.method ?? ''}`;
  set(method, step.method ?? '');
  const counted = step.count >= 0 && /^(insert|update|delete|merge|copy|with|select)\b/i.test(step.text);
  const timed = step.millis > 0 && step.status !== 'unknown';
  set(figures, [counted && count(step.count, 'row'), timed && duration(step.millis)].filter(Boolean).join(', '));
  status.className = `badge status ${STATUS_STYLES[step.status] ?? ''}`;
  set(status, step.status === 'committed' && !step.fingerprint ? 'done' : step.status ?? '');
  set(note, [step.note, ...step.notices ?? []].filter(Boolean).join('\n'));
}

/** Runs the part of an action that precedes a migration, and shows its error. */
async function prepare(session, failure, action) {
  if (isBusy()) return;
  preparing = { session };
  updateButtons();
  try {
    await action();
  } catch (error) {
    verdict(failure);
    byId('migration-notes').append(errorBox(error));
  }
  preparing = undefined;
  updateButtons();
}

/** Checks the editor's script, and optionally runs it. Every migration and every undo starts here. */
function start(runs, repeats = false) {
  const [checkMode, mode] = byId('allow-blocking').checked ? ['require', 'prefer'] : ['enforce', 'enforce'];
  const session = new Session(`SET application_name = '${CHECK_NAME}'; SET online_ddl = ${checkMode};
    SET online_dml = on; SET lock_timeout = '1s'`);
  return prepare(session, runs ? 'not run' : 'not checked', async () => {
    const script = editor.getValue();
    clearError(editor);
    list(undefined);
    verdict('checking…');
    const plan = await call('plan', '', script);
    const { steps } = plan;
    list(plan);
    verdict('checking…');
    let checked = 0;
    await session.use(() => check(plan, session, () => preparing.canceled, step => {
      if (step.objection) markError(editor, step.objection, step, EXPLAIN);
      showStep(step, checked++);
    }));
    if (!runs && editor.getValue() !== script) return list(undefined);
    const having = method => steps.filter(step => step.method === method).length;
    const problems = [['error', 'would fail'], ['blocking', 'would block writers'], ['unknown', 'could not be checked']]
      .filter(([method]) => having(method)).map(([method, text]) => `${count(having(method), 'statement')} ${text}`);
    if (!runs || !steps.length || steps.some(step => step.invalid)) {
      return verdict(problems.join(', ') || (steps.length ? 'no statement blocks writers' : ''));
    }
    const repetition = !repeats && await outcome.findRepetition(plan);
    if (repetition) return refuse(repetition);
    if (preparing.canceled) throw new Error('The migration was canceled.');
    run = await outcome.start(script, steps, mode);
    if (preparing.canceled) outcome.cancel(run);
    follow(run);
  });
}

function refuse({ step, committed }) {
  verdict('not run');
  const error = new Error(`An earlier run ${committed ? 'has' : 'may have'} committed this transaction.`);
  markError(editor, error, step);
  const box = errorBox(Object.assign(error, {
    detail: shorten(step.text, 200), hint: 'Remove the transaction from the script, unless you want to apply it twice.',
  }));
  box.append(element('div', button('Run it again', () => start(true, true))));
  byId('migration-notes').append(box);
}

function follow(migration) {
  let notes;
  const report = () => {
    updateButtons();
    if (shown !== migration) return;
    migration.steps.forEach(showStep);
    verdict(outcome.summary(migration));
    const failures = migration.steps.filter(step => step.error);
    const unknown = migration.steps.some(step => step.status === 'unknown' && (step.fingerprint || !migration.ended));
    const advice = unknown && (migration.ended
      ? 'The console does not know the outcome, and the history has none yet. The page keeps asking.'
      : 'The console is not reachable, and the migration may still be running. The page keeps asking.');
    if (notes === (notes = JSON.stringify([advice, failures.map(step => step.error)]))) return;
    clearError(editor);
    failures.forEach(step => markError(editor, step.error, step));
    byId('migration-notes').replaceChildren(
      ...advice ? [element('p.muted', advice)] : [], ...failures.map(step => errorBox(step.error)));
  };
  list(migration);
  report();
  outcome.follow(migration, report);
}

/** Puts the script that reverses a migration into the editor, and checks it. */
async function previewUndo(id) {
  const session = new Session('', TIMEOUT_MILLIS);
  let script;
  byId('migration-editor').scrollIntoView({ block: 'center' });
  await prepare(session, '', async () => {
    list(undefined);
    [{ script }] = await session.use(() => session.select(`SELECT pg_catalog.tarn_undo(${literal(id)}) AS script`));
  });
  if (!script) return;
  editor.setValue(script);
  editor.focus();
  await start(false);
  byId('migration-notes').prepend(element('p.muted',
    `This script undoes migration ${id}. Nothing has changed yet. Review or edit it, and then select Run migration.`));
}

onClick(byId('check'), () => start(false));
onClick(byId('migrate'), () => start(true));
onClick(byId('abort'), () => {
  if (preparing) {
    preparing.canceled = true;
    preparing.session.cancel();
  } else {
    outcome.cancel(run);
  }
});
// A prediction applies only to the script and the mode that were checked.
const dropPrediction = () => !preparing && shown !== run && list(undefined);
editor.on('change', dropPrediction);
byId('allow-blocking').addEventListener('change', dropPrediction);
if (run) follow(run);

export async function refresh(metrics) {
  drawCharts();
  await showJobs();
  await showLockWaits(byId('waits'), metrics);
  byId('waits').parentNode.hidden = !metrics['locks.waiting'];
  await showHistory(previewUndo);
}

export function show() {
  editor.refresh();
  return editor.loadSchema();
}
