// The Schema page.
import { relations, select } from './api.js';
import { byId, card, count, element, errorBox, report, scroller, shorten, size } from './widgets.js';

const KINDS = { r: 'table', p: 'partitioned table', v: 'view', m: 'materialized view' };
const fullName = table => `${table.schema}.${table.name}`;

export const show = oid => load(oid).catch(error => byId('details').replaceChildren(errorBox(error)));

/** Shows the table with an OID, or else the overview. */
async function load(oid) {
  const address = location.hash;
  const tables = await relations();
  const keys = await select(`
    SELECT conrelid AS child, confrelid AS parent, pg_get_constraintdef(oid) AS definition,
      (SELECT json_agg(quote_ident(attname)) FROM pg_attribute
        WHERE attrelid = conrelid AND attnum = ANY (conkey)) AS source,
      (SELECT json_agg(quote_ident(attname)) FROM pg_attribute
        WHERE attrelid = confrelid AND attnum = ANY (confkey)) AS target
    FROM pg_constraint WHERE contype = 'f' AND (conparentid = 0 OR (${Number(oid) || 0} IN (conrelid, confrelid)
      AND (SELECT relispartition FROM pg_class WHERE oid = ${Number(oid) || 0})))
    ORDER BY conname`);
  const selected = tables.find(table => table.oid === oid);
  const related = keys.filter(key => !selected || key.child === oid || key.parent === oid);
  const drawing = card('Foreign keys',
    related.length ? diagram(tables, related, selected) : element('p.muted', 'None.'));
  const cards = selected ? await describe(selected, drawing) : [drawing, await overview()];
  if (address !== location.hash) return; // The user has chosen another table meanwhile.

  const link = (table, ...label) =>
    element('a', { href: table ? `#schema/${table.oid}` : '#schema', 'aria-current': table === selected }, ...label);
  const hadFocus = document.activeElement.closest('#tables, #details');
  byId('tables').replaceChildren(link(undefined, 'Overview'),
    ...tables.map(table => link(table, element('span.muted', `${table.schema}.`), table.name)));
  byId('details').replaceChildren(...cards);
  filter();
  if (hadFocus) byId('tables').querySelector('[aria-current=true]').focus();
}

function filter() {
  for (const link of [...byId('tables').children].slice(1)) {
    link.hidden = !link.textContent.toLowerCase().includes(byId('filter').value.toLowerCase());
  }
}
byId('filter').addEventListener('input', filter);

const overview = async () => card('Largest tables', scroller('Largest tables', report(await select(`
  SELECT c.oid::regclass AS "Table", reltuples::bigint AS "Rows:number", pg_table_size(c.oid) AS "Data:size",
    pg_indexes_size(c.oid) AS "Indexes:size", pg_total_relation_size(c.oid) AS "Total:size"
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'm') AND nspname <> 'information_schema' AND nspname !~ '^pg_'
    ORDER BY 5 DESC, 1 LIMIT 100`))));

/** Returns a subquery that sums an expression of the pg_class row p over a relation, or over its partitions. */
const total = (oid, expression) => `(
  SELECT coalesce(sum(greatest(${expression}, 0)), 0) FROM pg_class p WHERE p.relkind NOT IN ('p', 'I')
    AND p.oid IN (SELECT ${oid} UNION SELECT relid::oid FROM pg_partition_tree(${oid}::regclass)))`;

async function describe(table, drawing) {
  const oid = Number(table.oid);
  const [{ rows, bytes, parent, bound }] = await select(`
    SELECT ${total('c.oid', 'reltuples::bigint')} AS rows, ${total('c.oid', 'pg_total_relation_size(p.oid)')} AS bytes,
      (SELECT inhparent::regclass FROM pg_inherits WHERE inhrelid = c.oid) AS parent,
      pg_get_expr(relpartbound, c.oid) AS bound
    FROM pg_class c WHERE c.oid = ${oid}`);
  const partitions = table.kind !== 'p' ? [] : await select(`
    SELECT c.oid, c.oid::regclass AS "Partition", pg_get_expr(relpartbound, c.oid) AS "Bounds",
      ${total('c.oid', 'reltuples::bigint')} AS "Rows:number",
      ${total('c.oid', 'pg_total_relation_size(p.oid)')} AS "Size:size"
    FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE inhparent = ${oid} ORDER BY c.relname`);
  const partitionList = report(partitions.map(({ oid, ...row }) => row));
  partitions.forEach((row, i) => partitionList.tBodies[0].rows[i].firstChild
    .replaceChildren(element('a', { href: `#schema/${row.oid}` }, row.Partition)));
  const columns = await select(`
    SELECT attname AS "Column", format_type(atttypid, atttypmod) AS "Type",
      CASE WHEN attnotnull THEN 'not null' END AS "Nulls",
      CASE WHEN attidentity <> '' THEN 'identity'
        WHEN attgenerated <> '' THEN 'generated always as ' || pg_get_expr(adbin, adrelid)
        ELSE pg_get_expr(adbin, adrelid) END AS "Default",
      col_description(attrelid, attnum) AS "Comment"
    FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attrelid = ${oid} AND attnum > 0 AND NOT attisdropped ORDER BY attnum`);
  const indexes = await select(`
    SELECT relname AS "Index", CASE WHEN indisprimary THEN 'primary key' WHEN indisunique THEN 'unique' END AS "Kind",
      substring(pg_get_indexdef(indexrelid) FROM ' USING (.*)') AS "Definition",
      CASE WHEN indisvalid THEN 'active' ELSE 'building' END AS "State",
      ${total('indexrelid', 'pg_relation_size(p.oid)')} AS "Size:size"
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid WHERE indrelid = ${oid} ORDER BY indisprimary DESC, relname`);
  const script = await select(`SHOW CREATE ${'vm'.includes(table.kind) ? 'VIEW' : 'TABLE'} ${fullName(table)}`);
  const summary = KINDS[table.kind] + (table.kind === 'v' ? '' : `, ${count(rows, 'row')}, ${size(bytes)}`)
    + (bound ? `, partition of ${parent} ${bound}` : '');
  return [
    card([fullName(table), element('span.muted', summary)], scroller('Columns', report(columns))),
    ...table.kind === 'p' ? [card('Partitions', scroller('Partitions', partitionList))] : [],
    ...table.kind === 'v' ? [] : [card('Indexes', scroller('Indexes', report(indexes))), drawing],
    card('Definition', element('pre', script.flatMap(Object.values).join('\n')))];
}

const [BOX_WIDTH, COLUMN_GAP, LINE_HEIGHT, MARGIN] = [190, 80, 24, 20];

/**
 * Assigns positions as in Sugiyama's layered drawing. A table is to the right of those that it references. A key that
 * spans several layers gets a waypoint in each, so that its line passes between the tables. Keys
 * with the same target share their waypoints. A table moves further right if its layer is full.
 */
function layOut(boxes, keys) {
  const layers = [];
  const capacity = Math.max(8, Math.ceil(Math.sqrt(boxes.length)));
  const place = (item, layer) => (layers[item.layer = layer] ??= []).push(item);
  const visit = box => {
    if ('layer' in box) return box.layer;
    box.layer = -1; // Ends a cycle.
    box.parents = keys.filter(key => key.from === box).map(key => key.to);
    let layer = Math.max(-1, ...box.parents.map(visit)) + 1;
    while (layers[layer]?.length >= capacity) layer++;
    place(box, layer);
    return box.layer;
  };
  boxes.forEach(visit);
  for (const key of keys) {
    key.waypoints = [];
    const step = Math.sign(key.from.layer - key.to.layer);
    for (let layer = key.to.layer + step; layer !== key.from.layer; layer += step) {
      const shared = key.to.waypoints ??= [];
      if (!shared[layer]) place(shared[layer] = { parents: [key.waypoints[0] ?? key.to], height: 0 }, layer);
      key.waypoints.unshift(shared[layer]);
    }
  }
  const center = item => item.parents.reduce((sum, parent) => sum + (parent.y ?? 0), 0) / (item.parents.length || 1);
  layers.forEach((items, layer) => {
    let y = MARGIN;
    for (const item of items.sort((a, b) => center(a) - center(b))) {
      Object.assign(item, { x: MARGIN + layer * (BOX_WIDTH + COLUMN_GAP), y });
      y += item.height ? item.height + MARGIN : MARGIN / 2;
    }
  });
  const bottom = Math.max(...layers.flat().map(item => item.y + item.height));
  return { width: layers.length * (BOX_WIDTH + COLUMN_GAP), height: bottom + MARGIN };
}

/** Draws the tables with their key columns, and an arrow for each foreign key. */
function diagram(tables, foreignKeys, selected) {
  const boxes = new Map(tables.map(table => [table.oid, { table, columns: [] }]));
  const keys = foreignKeys.filter(key => boxes.has(key.child) && boxes.has(key.parent)).map(key => ({
    ...key, from: boxes.get(key.child), to: boxes.get(key.parent),
    source: JSON.parse(key.source), target: JSON.parse(key.target),
  }));
  const add = (box, columns) => {
    box.columns = [...new Set([...box.columns, ...columns])];
    box.height = (box.columns.length + 1) * LINE_HEIGHT + 6;
  };
  keys.forEach(key => add(key.to, key.target));
  keys.forEach(key => add(key.from, key.source));
  const drawn = [...boxes.values()].filter(box => box.height);
  const extent = layOut(drawn, keys);

  const rowY = (box, column) => box.y + (box.columns.indexOf(column) + 1.5) * LINE_HEIGHT + 3;
  const arrow = ({ from, to, source, target, waypoints, definition }) => {
    // A side is -1 for the left and 1 for the right. Only a key in a cycle leaves on the right.
    const [leaves, enters] = [from.layer > to.layer ? -1 : 1, from.layer < to.layer ? -1 : 1];
    const edge = (item, side) => item.x + (side > 0 ? BOX_WIDTH : 0);
    let [x, y] = [edge(from, leaves), rowY(from, source[0])];
    let d = `M${x},${y}`;
    for (const next of [...waypoints, { x: to.x, y: rowY(to, target[0]) }]) {
      const end = edge(next, enters);
      d += `C${x + leaves * COLUMN_GAP / 2},${y} ${end + enters * COLUMN_GAP / 2},${next.y} ${end},${next.y}`;
      [x, y] = [edge(next, leaves), next.y];
      d += next.parents ? `H${x}` : `m${7 * enters},-4l${-7 * enters},4l${7 * enters},4`;
    }
    return element('path', { d }, element('title', definition));
  };
  const qualifies = new Set(drawn.map(({ table }) => table.schema)).size > 1;
  const label = table =>
    qualifies ? `${shorten(table.schema, Math.max(8, 22 - table.name.length))}.${table.name}` : table.name;
  const box = ({ table, columns, x, y, height }) => element(table === selected ? 'g.selected' : 'g',
    { transform: `translate(${x},${y})` }, element('title', fullName(table)),
    element('rect', { width: BOX_WIDTH, height, rx: 6 }), element('path', { d: `M0,${LINE_HEIGHT + 2}h${BOX_WIDTH}` }),
    [label(table), ...columns].map((name, i) =>
      element('text', { x: 10, y: i * LINE_HEIGHT + (i ? 19 : 18) }, shorten(name, 23))));
  const links = drawn.map(item => element('svg:a', { href: `#schema/${item.table.oid}` }, box(item)));
  return scroller('Diagram of the foreign keys', element('svg.diagram', extent, keys.map(arrow), links));
}
