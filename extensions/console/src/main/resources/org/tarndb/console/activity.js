// The Activity page.
import { Session, select } from './api.js';
import { button, byId, card, element, errorBox, number, report, scroller, size, update } from './widgets.js';

const TILES = [
  ['Sessions', 'sessions', number], ['Open transactions', 'transactions.active', number],
  ['Lock waits', 'locks.waiting', number], ['Commits in the limbo', 'limbo.depth', number],
  ['Active jobs', 'jobs.active', number], ['Transaction memory', 'memory.transactions', size],
  ['Journal', 'journal.size', size], ['Slot backlog', 'slots.retained', size]];

const WHO = "concat_ws(', ', user_name, nullif(application_name, ''), 'process ' || pid)";
const STATE = "CASE WHEN state = 'IN PROGRESS' AND is_idle = 'YES' THEN 'idle' ELSE lower(state) END";

// A column named "End" has the process ID of a session that the user can end.
const REPORTS = {
  'Sessions in a transaction': `
    SELECT transaction_id AS "Transaction", ${WHO} AS "Session", ${STATE} AS "State", age_micros AS "Age:micros",
      changed_rows AS "Changes:number", left(statement, 300) AS "Statement", pid AS "End"
    FROM information_schema.tarn_transactions ORDER BY age_micros DESC`,
  'Lock waits': `
    SELECT object AS "Object", mode AS "Mode", left(owner, 300) AS "Waiting",
      concat_ws(', ', blocker, nullif(${WHO}, ''), CASE is_idle WHEN 'YES' THEN 'idle' END) AS "Blocked by",
      pid AS "End"
    FROM (SELECT object, mode, owner, unnest(string_to_array(waits_for, ', ')) AS blocker
        FROM information_schema.tarn_locks WHERE is_granted = 'NO') l
      LEFT JOIN (SELECT DISTINCT owner_id, pid, user_name, application_name, is_idle
        FROM information_schema.tarn_locks) o ON owner_id = blocker`,
  'Network sessions': `
    SELECT pid AS "Process", usename AS "User", client_addr AS "Client", state AS "State",
      left(query, 300) AS "Statement"
    FROM pg_stat_activity ORDER BY pid`,
  Limbo: `
    SELECT csn AS "Commit", transaction_id AS "Transaction", lower(kind) AS "Kind", age_micros AS "Age:micros",
      changed_rows AS "Changes:number", lower(waits_for) AS "Waits for"
    FROM information_schema.tarn_limbo ORDER BY csn`,
  Storage: `
    SELECT table_schema || '.' || table_name AS "Table", coalesce(index_name, column_name) AS "Index or column",
      engine AS "Engine", entries AS "Entries:number", memory_bytes AS "Memory:size", disk_bytes AS "Disk:size",
      runs AS "Runs:number", compaction_debt_bytes AS "To compact:size"
    FROM information_schema.tarn_storage ORDER BY memory_bytes + disk_bytes DESC`,
  'Replication slots': `
    SELECT slot_name AS "Slot", lower(state) AS "State", retained_bytes AS "Backlog:size", limit_bytes AS "Limit:size",
      greatest(0, extract(epoch FROM clock_timestamp() - oldest_commit) * 1000000)::bigint AS "Lag:micros"
    FROM information_schema.tarn_replication_slots ORDER BY slot_name`,
  'Cluster nodes': `
    SELECT node AS "Node", address AS "Address", lower(role) AS "Role", term AS "Term:number", csn AS "Commit:number",
      lag_entries AS "Lag:number", error AS "Error"
    FROM information_schema.tarn_cluster ORDER BY node`,
};

const panes = Object.keys(REPORTS).map(title => [title, scroller(title)]);
byId('activity-page').append(...panes.map(([title, pane]) => card(title, pane)));

/** Ends a session after a confirmation. */
function end(pid) {
  const dialog = byId('end');
  const confirm = button('End session', async () => {
    try {
      const [{ ended }] = await new Session()
        .use(session => session.select(`SELECT pg_catalog.pg_terminate_backend(${Number(pid)}) AS ended`));
      if (!/^t/.test(ended)) throw new Error('The session has already ended, or belongs to the database itself.');
      dialog.close();
    } catch (error) {
      dialog.append(errorBox(error));
    }
  });
  dialog.replaceChildren(element('h2', `End process ${pid}?`),
    element('p', 'Its connection closes, and its open transaction is rolled back.'),
    element('div.bar', button('Keep it', () => dialog.close()), confirm));
  document.activeElement.blur(); // The focus would return to the row, and keep it from being updated.
  dialog.showModal();
}

async function showReport(title, pane, metrics) {
  // The view of the locks has a row for each locked row, so it is read only if necessary.
  const rows = title === 'Lock waits' && !metrics['locks.waiting'] ? [] : await select(`${REPORTS[title]} LIMIT 100`);
  const grid = report(rows);
  rows.forEach((row, i) => row.End && grid.tBodies[0].rows[i].lastChild.replaceChildren(
    Object.assign(button('End…', () => end(row.End)), { className: 'small', ariaLabel: `End process ${row.End}` })));
  update(pane, grid);
}

export const showLockWaits = (pane, metrics) => showReport('Lock waits', pane, metrics);

export async function refresh(metrics) {
  byId('tiles').replaceChildren(...TILES.filter(([, name]) => name in metrics).map(([label, name, format]) =>
    element('div.card', element('dt.muted', label), element('dd', format(metrics[name])))));
  for (const [title, pane] of panes) await showReport(title, pane, metrics);
}
