// The Query page.
import { Session, isSecret, split, store, stored } from './api.js';
import {
  button, byId, card, clearError, count, duration, element, enable, errorBox, markError, number, onClick, scroller,
  shorten, size, sqlEditor, table,
} from './widgets.js';

const PAGE_ROWS = 100;
const session = new Session();
const editor = sqlEditor('query-editor', 'SQL', 'SELECT * FROM ...', () => submit(''));
let busy = false;
let canceled = false;

/** Runs an action unless another one is running, and shows its error. */
async function exclusively(action) {
  if (busy) return;
  const setBusy = value => {
    busy = value;
    canceled = false;
    byId('results').ariaBusy = busy;
    ['run', 'explain', 'analyze'].forEach(id => enable(byId(id), !busy));
    enable(byId('cancel'), busy);
    byId('transaction').hidden = !session.inTransaction;
  };
  setBusy(true);
  const startMillis = performance.now();
  const clock = setInterval(() => {
    byId('elapsed').textContent = `running for ${Math.round((performance.now() - startMillis) / 1000)} s`;
  }, 1000);
  await action().catch(error => byId('results').prepend(errorBox(error)));
  clearInterval(clock);
  byId('elapsed').textContent = '';
  setBusy(false);
}

/** Runs the selected statements, or all of them, until the first error. */
function submit(prefix) {
  exclusively(async () => {
    const script = editor.getSelection() || editor.getValue();
    const start = editor.somethingSelected() ? editor.indexFromPos(editor.getCursor('from')) : 0;
    clearError(editor);
    byId('results').replaceChildren();
    remember(script.trim());
    const statements = await split(script);
    for (const [i, { text, offset }] of statements.entries()) {
      if (canceled) throw new Error('The remaining statements were canceled.');
      const isLast = i === statements.length - 1;
      const run = () => isLast ? session.run(text) : session.runToEnd(text, () => canceled);
      const result = await (prefix ? runAndUndo(prefix + text) : run()).catch(error => {
        markError(editor, error, { text, offset: start + offset }, prefix);
        if (error.mayHaveRun) {
          error.message = 'The connection was lost. The statement may have run.';
          error.hint = 'Check its effect before you repeat it. The session ends, which rolls back an open transaction.';
        }
        const skipped = statements.length - 1 - i;
        if (statements.length > 1) {
          error.statement = `Statement ${i + 1} of ${statements.length}: ${shorten(text, 100)}`
            + (skipped ? `\nSkipped: ${count(skipped, 'later statement')}` : '');
        }
        throw error;
      });
      byId('results').append(resultCard(prefix + text, result, isLast));
    }
  }).then(editor.loadSchema);
}

async function runAndUndo(sql) {
  const nested = session.inTransaction;
  await session.run(nested ? 'SAVEPOINT tarn_console' : 'BEGIN');
  try {
    return await session.run(sql);
  } finally {
    const undo = nested ? 'ROLLBACK TO tarn_console; RELEASE tarn_console' : 'ROLLBACK';
    if (session.inTransaction) await session.run(undo);
  }
}

function resultCard(sql, result, isOpen) {
  const changed = !result.columns && /^(insert|update|delete|merge|copy|with)/i.test(sql);
  const outcome = `${changed ? `${count(result.count, 'row')}, ` : ''}${duration(result.millis)}`;
  const isPlan = /^explain/i.test(sql) && result.columns[0][1] === 'json';
  return card([element('code', shorten(sql, 200)), element('span.muted', outcome)],
    result.notices.map(notice => element('p.muted', notice)),
    isPlan ? planTree(JSON.parse(result.rows[0][0])[0]) : result.columns && pagedRows(result, isOpen));
}

/** Creates the table and its buttons. Only the session's open result can supply more rows. */
function pagedRows(result, isOpen) {
  result.rows ??= [];
  const columns = result.columns.map(([name, type]) => ({ name, numeric: /^(int\d|float\d|numeric)$/.test(type) }));
  const [grid, range] = [scroller('Rows'), element('span.muted', { role: 'status' })];
  const load = async rows => {
    while (isOpen && result.more && result.rows.length < rows) {
      if (canceled) throw new Error('Reading the rows was canceled.');
      await session.fetch(result);
    }
  };
  const turn = rows => exclusively(() => load(first + rows + PAGE_ROWS).then(() => show(first + rows)));
  const previous = button('Previous', () => turn(-PAGE_ROWS), true);
  const next = button('Next', () => turn(PAGE_ROWS), true);
  const save = button('Export CSV', () => exclusively(async () => {
    await load(Infinity);
    download(result);
    show(first);
  }));
  let first, last;
  function show(start) {
    // A page is short if the server has sent only a few very wide rows.
    first = Math.max(0, start > first ? last : start);
    last = Math.min(first + PAGE_ROWS, result.rows.length);
    grid.replaceChildren(table(columns, result.rows.slice(first, last), 'null'));
    grid.scrollTop = 0;
    const total = `${result.more ? 'more than ' : ''}${count(result.rows.length, 'row')}`;
    range.textContent = last > first ? `${number(first + 1)}–${number(last)} of ${total}` : total;
    enable(previous, first > 0);
    enable(next, last < result.rows.length || (isOpen && result.more === true));
    enable(save, isOpen || !result.more);
  }
  show(0);
  return [grid, element('div.bar', previous, next, range, element('span.end', save))];
}

// A spreadsheet evaluates a field that starts like a formula. See OWASP's "CSV Injection".
const FORMULA = /^([\t\r\n]|\s*[-+=@\uff0b\uff0d\uff1d\uff20])/;
const NEGATIVE_NUMBER = /^-(\d+(\.\d+)?(e[-+]?\d+)?|Infinity)$/i;

/** Encodes a value as COPY does, so only a null is an empty field without quotes. Turns a formula into text. */
function field(value) {
  if (value === null) return '';
  const text = FORMULA.test(value) && !NEGATIVE_NUMBER.test(value) ? `'${value}` : value;
  return text !== value || /^(\\\.)?$|[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

function download({ columns, rows }) {
  const lines = [columns.map(([name]) => name), ...rows].map(row => `${row.map(field).join(',')}\n`);
  const href = URL.createObjectURL(new Blob(lines, { type: 'text/csv' }));
  element('a', { href, download: 'result.csv' }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export function planTree(plan) {
  // Like an operator's time, that of a write includes its inputs.
  const millis = node => node === plan.Plan && 'Write Time' in plan ? plan['Execution Time'] : node['Total Time'];
  const total = millis(plan.Plan) ?? plan['Execution Time'];
  const blocks = node => node['Cached Blocks'] + node['Read Blocks'];
  const operator = node => element('li',
    element('div.operator',
      element('div', element('strong', node['Node Type']), element('code.muted', node.Description)),
      element('span.muted', 'Plan Rows' in node && `${count(node['Plan Rows'], 'row')} expected`),
      millis(node) !== undefined && [
        element('span', 'Total Rows' in node && count(node['Total Rows'], 'row'),
          node['Actual Loops'] > 1 && element('div.muted', `in ${count(node['Actual Loops'], 'loop')}`),
          node['Actual Loops'] === 0 && element('div.muted', 'never executed'),
          blocks(node) > 0
            && element('div.muted', `${count(blocks(node), 'block')}, ${number(node['Read Blocks'])} from files`)),
        element('span', duration(millis(node))),
        element('progress', { value: millis(node), max: total || 1, 'aria-label': 'Share of the time' })]),
    node.Plans && element('ul', node.Plans.map(operator)));
  const notes = plan.Notes?.map(note => note.trim()) ?? [];
  if ('Write Time' in plan) notes.push(`Write Time: ${duration(plan['Write Time'])}`);
  for (const key of ['Peak Memory Usage', 'Disk Usage']) {
    if (plan[key]) notes.push(`${key}: ${size(plan[key] * 1024)}`);
  }
  return [element('ul.plan', operator(plan.Plan)), notes.length > 0 && element('p.muted', notes.join('\n'))];
}

/** Adds a script to the history, unless it may contain a secret. The history ends with the tab. */
function remember(script) {
  const earlier = stored('history') ?? [];
  const keep = script && script.length < 20_000 && !isSecret(script);
  const scripts = [...new Set(keep ? [script, ...earlier] : earlier)].slice(0, 50);
  store('history', scripts);
  byId('history').replaceChildren(...scripts.map(text => button(element('code', shorten(text, 200)), () => {
    editor.setValue(text);
    editor.focus();
  })));
}

onClick(byId('run'), () => submit(''));
onClick(byId('explain'), () => submit('EXPLAIN (FORMAT JSON) '));
onClick(byId('analyze'), () => submit('EXPLAIN (ANALYZE, FORMAT JSON) '));
onClick(byId('cancel'), () => {
  canceled = true;
  session.cancel();
});
addEventListener('beforeunload', event => (busy || session.inTransaction) && event.preventDefault());
remember('');

export function show() {
  editor.refresh();
  editor.focus();
  return editor.loadSchema();
}
