// The history on the Migrations page.
import { select } from './api.js';
import { CHECK_NAME } from './check.js';
import { button, byId, count, duration, element, number, onClick, shorten, size } from './widgets.js';

export const STATUS_STYLES = {
  committed: 'online', failed: 'error', running: 'instant', started: 'instant', unknown: 'warning',
};
const PREAMBLE = /^(begin|start|set|show|commit|end)\b|\bDISABLE TRIGGER USER$/i;
const PAGE_ROWS = 10;
const rows = new Map();
let limit = PAGE_ROWS;
onClick(byId('older'), () => { limit += PAGE_ROWS; }, true);

const time = seconds => new Date(seconds * 1000).toLocaleString('sv');

/** Creates the row of a migration, which is then updated in place, so that it stays open and keeps the focus. */
function historyRow(id, onUndo) {
  const [badge, title, script] = [element('span.badge'), element('code'), element('pre')];
  const [facts, error] = [element('small.muted'), element('small.failure')];
  const undo = button('Undo…', () => onUndo(id));
  undo.ariaLabel = `Undo migration ${id}`;
  const node = element('div.migration',
    badge, element('details', element('summary', title), script), undo, facts, error);
  const set = (part, text) => part.textContent === text || (part.textContent = text);
  return Object.assign(node, {
    update(row) {
      const statements = JSON.parse(row.statements) ?? [];
      badge.className = `badge ${STATUS_STYLES[row.outcome] ?? ''}`;
      set(badge, row.outcome);
      const work = statements.filter(text => !PREAMBLE.test(text));
      set(title, shorten(work.join('; '), 200));
      set(script, statements.map(text => `${text};`).join('\n'));
      set(facts, [`Migration ${id} by ${row.user_name}`, time(row.started), count(statements.length, 'statement'),
        row.ended && `took ${duration((row.ended - row.started) * 1000)}`,
        row.ended && row.waited && `writers waited ${number(row.waited * 1000)} ms`,
        row.until && `restore point until ${time(row.until)}${row.bytes > 0 ? ` (${size(row.bytes)})` : ''}`,
      ].filter(Boolean).join(' · '));
      set(error, row.error_message ?? '');
      undo.hidden = row.outcome !== 'committed' || !row.until;
    },
  });
}

export async function showHistory(onUndo) {
  const latest = await select(`
    SELECT id, user_name, outcome, error_message, to_json(statements) AS statements, restore_point_bytes AS bytes,
      extract(epoch FROM started) AS started, extract(epoch FROM ended) AS ended,
      extract(epoch FROM writers_waited) AS waited, extract(epoch FROM restore_point_until) AS until
    FROM information_schema.tarn_migrations
    WHERE application_name IS DISTINCT FROM '${CHECK_NAME}' OR outcome = 'committed'
    ORDER BY id DESC LIMIT ${limit + 1}`);
  byId('older').parentNode.hidden = latest.length <= limit;
  const shown = latest.slice(0, limit);
  rows.forEach((row, id) => shown.some(other => other.id === id) || (row.remove(), rows.delete(id)));
  shown.forEach((row, i) => {
    if (!rows.has(row.id)) {
      byId('migration-history').insertBefore(
        rows.set(row.id, historyRow(row.id, onUndo)).get(row.id), byId('migration-history').children[i] ?? null);
    }
    rows.get(row.id).update(row);
  });
}
