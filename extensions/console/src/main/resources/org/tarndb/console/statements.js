// The Statements page, which shows pg_stat_statements.
import { Session, select } from './api.js';
import { planTree } from './query.js';
import { byId, card, duration, element, errorBox, number, scroller, table, update } from './widgets.js';

const EXPLAINABLE = /^[( ]*(select|with|values|table|insert|update|delete|merge)\b/i;
const pane = scroller('Statements');
const plan = element('div');
const session = new Session();
let queue = Promise.resolve();
byId('statements-page').append(plan, card('Statements by total time', pane));

/** Returns the statements of this database that pass a condition, or null if it lacks the extension. */
async function statements(condition) {
  const [extension] = await select(
    "SELECT extnamespace::regnamespace AS schema FROM pg_extension WHERE extname = 'pg_stat_statements'");
  return extension ? select(`
    SELECT userid || '.' || queryid AS id, query, quote_ident(rolname) AS role, calls, total_exec_time AS total,
      mean_exec_time AS mean, max_exec_time AS max, rows
    FROM ${extension.schema}.pg_stat_statements(true) JOIN pg_roles r ON r.oid = userid
    WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database()) AND ${condition}
    ORDER BY total_exec_time DESC LIMIT 100`) : null;
}

export async function refresh() {
  const rows = await statements('true');
  if (!rows) {
    update(pane, element('p.muted', 'To collect statistics, run ',
      element('code', 'CREATE EXTENSION pg_stat_statements'), '.'));
    return;
  }
  const numeric = (name, format) => ({ name, numeric: true, format });
  const grid = table(
    [{ name: 'Statement' }, { name: 'User' }, numeric('Calls', number), numeric('Total', duration),
      numeric('Mean', duration), numeric('Slowest', duration), numeric('Rows', number), { name: 'Plan' }],
    rows.map(row => [row.query, row.role, row.calls, row.total, row.mean, row.max, row.rows, null]));
  rows.forEach(({ id, query }, i) => EXPLAINABLE.test(query) &&
    grid.tBodies[0].rows[i].lastChild.replaceChildren(element('a', { href: `#statements/${id}` }, 'Plan')));
  update(pane, grid);
}

/** Plans a statement as its user. Planning can call that user's functions, so the transaction is read-only. */
async function explain({ query, role }) {
  const sql = query.replace(/(?<!::)\b(date|interval|time|timestamp|timestamptz) (\$\d+)/gi, '$2::$1');
  await session.run('BEGIN READ ONLY');
  try {
    await session.run(`SET LOCAL ROLE ${role}`);
    return planTree(JSON.parse((await session.run(`EXPLAIN (GENERIC_PLAN, FORMAT JSON) ${sql}`)).rows[0][0])[0]);
  } finally {
    await session.run('ROLLBACK');
  }
}

async function showPlan(id) {
  plan.replaceChildren();
  const [row] = /^\d+\.-?\d+$/.test(id) && await statements(`userid || '.' || queryid = '${id}'`) || [];
  if (row) {
    plan.replaceChildren(card(element('code', row.query), await explain(row).catch(errorBox)));
    document.activeElement.blur();
    scrollTo(0, 0);
  }
}

export function show(id) {
  queue = queue.then(() => showPlan(id)).catch(error => plan.replaceChildren(errorBox(error)));
}
