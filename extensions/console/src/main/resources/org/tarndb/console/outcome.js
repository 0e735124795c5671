// The outcome of the migration that this tab has started. Only this file sets the status of a statement, and only to
// what the server (see MigrationRun.java) or the history has reported. Every other status is "unknown".
import { Session, call, ignore, isSecret, literal, pause, select, store, stored } from './api.js';
import { count, duration } from './widgets.js';

const PROGRESS_TIMEOUT_MILLIS = 5000;
const PENDING = ['waiting', 'running', 'uncommitted'];
const UNSETTLED = [...PENDING, 'unknown', 'started'];
const UNAPPLIED = ['failed', 'rolled back', 'skipped'];

/** The names in the history of this tab's transactions that were or may have been committed, as keys. */
const applied = stored('applied') ?? {};

let latest; // The migration that a reload restores.

const historyName = (run, step) => `console ${step.fingerprint} ${run.session.slice(0, 8)}-${step.transaction}`;
const isWork = step => ['online', 'nowait', 'other'].includes(step.kind);

/** Returns the steps of each transaction that has something to apply. */
function transactions({ steps }) {
  const groups = [];
  steps.forEach(step => step.fingerprint && (groups[step.transaction] ??= []).push(step));
  return groups.filter(Boolean);
}

function outcome(steps) {
  const statuses = ['unknown', ...PENDING, 'started', 'failed'];
  return statuses.find(status => steps.some(step => step.status === status))
    ?? (steps[0].status === 'rolled back' && steps.at(-1).status === 'skipped' ? 'rolled back' : steps.at(-1).status);
}

function save(run) {
  for (const steps of transactions(run)) {
    if (steps.some(step => isWork(step) && !UNAPPLIED.includes(step.status))) {
      applied[historyName(run, steps[0])] = true;
    } else {
      delete applied[historyName(run, steps[0])];
    }
  }
  store('applied', applied);
  // An error or a notice can quote its statement.
  const hide = step =>
    isSecret(step.text) ? { ...step, text: '(hidden)', note: '', notices: [], error: undefined } : step;
  if (run === latest) store('migration', { ...run, steps: run.steps.map(hide) });
}

/** Returns the latest migration of this tab from before a reload, or null. */
export function restore() {
  latest = stored('migration');
  if (latest) forgetPending(latest);
  return latest;
}

function forgetPending(run) {
  run.steps.filter(step => PENDING.includes(step.status)).forEach(step => { step.status = 'unknown'; });
}

/** Starts a migration. If this function throws, nothing has run. */
export async function start(script, steps, mode) {
  const session = await new Session(`SET online_ddl = ${mode}; SET online_dml = on`).detach();
  const run = { session, steps: steps.map(({ objection, ...step }) => ({ ...step, status: 'waiting' })) };
  latest = run;
  save(run);
  await call('migrate', session, script).catch(ignore); // The progress shows whether the request has arrived.
  return run;
}

/** Cancels a migration as soon as the server is reachable, also after a reload. */
export function cancel(run) {
  run.canceled = true;
  save(run);
}

/** Reports each change of a migration, until its outcome is known or another has replaced it. */
export async function follow(run, report) {
  for (let millis = 20; ; millis = Math.min(2 * millis, run.ended ? 1000 : 300)) {
    if (!run.ended) await askServer(run);
    for (const steps of run.ended ? transactions(run) : []) {
      if (UNSETTLED.includes(outcome(steps))) await askDatabase(run, steps).catch(ignore);
    }
    save(run);
    report();
    if (run !== latest || (run.ended && !transactions(run).some(steps => UNSETTLED.includes(outcome(steps))))) return;
    await pause(millis);
  }
}

async function askServer(run) {
  try {
    if (run.canceled) await call('cancel', run.session, '', PROGRESS_TIMEOUT_MILLIS).catch(ignore);
    const reply = await call('progress', run.session, '', PROGRESS_TIMEOUT_MILLIS);
    // The reply has no steps if the request to start has been lost. The server then rejects a late one.
    run.steps.forEach((step, i) => Object.assign(step, reply.steps[i] ?? { status: 'skipped' }));
    run.ended = reply.ended;
  } catch (error) {
    forgetPending(run);
    run.ended = error.state === '08003'; // The console has been restarted.
  }
}

/** Looks up a transaction whose outcome the server does not know. The absence of a record proves nothing. */
async function askDatabase(run, steps) {
  const last = steps.at(-1);
  const found = await askHistory(historyName(run, last), last);
  if (!found) return;
  for (const step of steps.filter(({ status }) => UNSETTLED.includes(status))) {
    step.status = found.outcome === 'committed' && step.undone ? 'rolled back' : found.outcome;
    if (step.status === 'failed' && step !== last) step.status = 'rolled back';
  }
  last.error = found.message ? found : found.outcome === 'committed' ? undefined : last.error;
  if (found.outcome !== 'committed' && last.kind !== 'rollback' && last.kind !== 'nowait') {
    // A migration stops at its first error.
    run.steps.filter(step => step.transaction > last.transaction && step.status === 'unknown')
      .forEach(step => { step.status = 'skipped'; });
  }
}

async function askHistory(name, last) {
  // One call of a routine can commit several times.
  if (last.commitsItself) return undefined;
  // Any user can choose an application name.
  const [row] = await select(`
    SELECT outcome, error_code AS state, error_message AS message FROM information_schema.tarn_migrations
    WHERE application_name = ${literal(name)} AND user_name = session_user
    ORDER BY outcome <> 'running', outcome = 'committed', id LIMIT 1`); // REINDEX has an entry for each index.
  if (row && row.outcome !== 'running') return row;
  // The history omits a transaction that only changes a few rows, but the error of its commit has its ID.
  const id = last.error?.hint?.match(/tarn_transaction_status\('([\d-]+)'\)/)?.[1];
  const [status] = id ? await select(`SELECT tarn_transaction_status('${id}') AS outcome`) : [];
  return ['committed', 'rolled back'].includes(status?.outcome) ? status : undefined;
}

/** Describes the outcome of a whole migration. */
export function summary(run) {
  const outcomes = transactions(run).map(outcome);
  if (outcomes.includes('unknown') || (!run.ended && run.steps.some(step => step.status === 'unknown'))) {
    return 'outcome not known yet';
  }
  if (!run.ended) return run.canceled ? 'canceling…' : 'running…';
  const names = outcomes.map(name => name === 'skipped' ? 'not run' : name);
  const distinct = [...new Set(names)];
  if (distinct.length > 1) {
    return distinct.map(name => `${count(names.filter(other => other === name).length, 'transaction')} ${name}`)
      .join(', ');
  }
  const millis = run.steps.reduce((sum, step) => sum + step.millis, 0);
  const timed = distinct[0] === 'committed' && run.steps.every(step => step.millis > 0 && step.kind !== 'nowait');
  return timed ? `committed in ${duration(millis)}` : distinct[0] ?? 'nothing to apply';
}

/**
 * Returns the first statement that would be applied again, and whether that is certain, or undefined. The server adds
 * the runs of other tabs, and the history those of other nodes and of earlier consoles.
 */
export async function findRepetition({ steps }) {
  const known = [
    ...Object.keys(applied).map(name => ({ name, outcome: 'unknown' })), // The port may serve another database by now.
    ...(await call('applied')).transactions,
    ...await select(`
      SELECT application_name AS name, outcome FROM information_schema.tarn_migrations
      WHERE application_name LIKE 'console % %'
        AND (user_name = session_user OR outcome IN ('running', 'committed'))`)];
  for (const group of transactions({ steps })) {
    const step = group.find(other => isWork(other) && !other.undone);
    const runs = known.filter(({ name }) => name.startsWith(`console ${step?.fingerprint} `));
    const committed = runs.some(run => run.outcome === 'committed');
    // The history can settle a run whose outcome is unknown, except for a routine that may have committed a part.
    const settles = (row, run) => row === run || (row.name === run.name && !step.commitsItself);
    if (committed || runs.some(run => !runs.some(row => UNAPPLIED.includes(row.outcome) && settles(row, run)))) {
      // Statements that differ only in their secrets have the same fingerprint.
      return { step, committed: committed && !group.some(({ text }) => isSecret(text)) };
    }
  }
  return undefined;
}
