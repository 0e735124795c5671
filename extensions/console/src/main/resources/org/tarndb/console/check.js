// The prediction of how a migration would run.

/** The application name of a check, whose transaction appears in the history as rolled back. */
export const CHECK_NAME = 'console check';
export const EXPLAIN = 'EXPLAIN (ANALYZE false) ';

/**
 * Explains the statements in a transaction that is never committed. Those that only change the catalog and defer their
 * locks are also executed, so that later statements can refer to new tables and columns. Sets the method and the note
 * of each step, and then reports the step.
 */
export async function check({ steps, implicit }, session, isCanceled, report) {
  const isOnline = step => step.kind === 'online' || step.kind === 'nowait';
  const autoCommit = steps.every(step => isOnline(step) || step.kind === 'set');
  const readOnly = (await session.run('SHOW transaction_read_only')).rows[0][0] === 'on'; // Also on a follower.
  let skipped = false;
  let locked = false; // The check takes no locks, so EXPLAIN cannot see an earlier LOCK.
  for (const step of steps) {
    if (isCanceled()) throw new Error('The check was canceled.');
    const label = (method, note = '') => Object.assign(step, { method, note });
    const online = isOnline(step);
    const inTransaction = implicit || !(online || autoCommit);
    if (inTransaction !== session.inTransaction) await session.run(inTransaction ? 'BEGIN' : 'ROLLBACK');
    try {
      const lines = (await session.select(EXPLAIN + step.text)).map(row => row['QUERY PLAN'].trim());
      const field = name => lines.filter(line => line.startsWith(`${name}: `)).map(line => line.slice(name.length + 2));
      const [[method], [writers], [reason]] = ['Method', 'Writers', 'Reason'].map(field);
      const deferred = /^do not wait|^[^.]*the cut-over/.test(writers);
      if (step.kind === 'commit' || step.kind === 'rollback') locked = false;
      locked ||= /^lock\b/i.test(step.text) && method === 'blocking';
      if (step.kind === 'commit') label('commit', 'Catches up with the writers, and cuts over.');
      else if (/^(begin|start|set|reset|savepoint|release|rollback)\b/i.test(step.text)) label('instant');
      else if (!writers && !method) label('unknown', 'Whether writers wait is decided when the statement runs.');
      else if (method === 'rejected' && online) label('error', reason);
      else if (!deferred || /rejected|blocking/.test(method)) label('blocking', reason ?? `Writers ${writers}`);
      else if (locked && method !== 'instant') label('blocking', 'Writers wait for the earlier LOCK TABLE.');
      else label(method ?? 'online', field('Work').join('\n'));

      const affectsPlans =
        /^(re)?set\s+(local\s+|session\s+)?(search_path|schema|online_d[dm]l|all)\b/i.test(step.text);
      const defines = /^(create|alter|drop)\b/i.test(step.text) && method === 'instant' && deferred;
      if (affectsPlans || (session.inTransaction && defines && !readOnly)) {
        await session.run(step.text).catch(error => {
          if (!error.state) throw error;
          skipped = true;
        });
      } else {
        skipped ||= !/^(begin|start|insert|update|delete)\b/i.test(step.text);
      }
    } catch (error) {
      if (!error.state || isCanceled()) throw error;
      // The wrong number of values for a table has the same SQLSTATE as a syntax error.
      step.invalid = error.state === '42601' && !(skipped && error.message.startsWith('INSERT has more'));
      if (skipped && !step.invalid && /^(42|3F)/.test(error.state)) {
        label('unknown', `May depend on an earlier statement: ${error.message}`);
      } else {
        label('error', [error.message, error.hint].filter(Boolean).join('\n'));
        step.objection = error;
      }
    }
    report(step);
  }
}
