// The scenarios of BrowserTest. Usage: node browser.mjs CHROMIUM 'SCENARIO ADDRESS [SECOND_ADDRESS]'...
// The database of each scenario starts with a table t (id int PRIMARY KEY) that has one row.
// Each step waits for a state, never for a time. If TARN_SCREENSHOTS is set, target/screenshots gets pictures.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { chromium } from 'playwright-core';
import { forward } from './forwarder.mjs';

const TIMEOUT_MILLIS = 60_000;
const [executablePath, ...runs] = process.argv.slice(2);

// The state of the running scenario.
let scenario, address, secondAddress, origin, port, hash, sql, page;
let problems; // Includes violations of the content security policy.
let link; // The forwarder, if the scenario uses one.

/** Opens a session beside the page. Returns a function that runs SQL in it, and returns the first value. */
async function connect(console = address) {
  const url = new URL(console);
  const call = async (action, session, body) => {
    const headers = {
      Origin: url.origin, Authorization: url.hash.replace('#token=', 'Bearer '), 'Tarn-Session': session,
      Connection: 'close',
    };
    const reply = await (await fetch(`${url.origin}/api/${action}`, { method: 'POST', headers, body })).json();
    assert.equal(reply.error, undefined);
    return reply;
  };
  const { session } = await call('open', '');
  return Object.assign(async text => (await call('run', session, text)).rows?.[0][0], { session });
}

/** Waits until a query returns a value. */
async function until(query, expected, run = sql) {
  const deadline = Date.now() + TIMEOUT_MILLIS;
  for (let actual; (actual = await run(query)) !== expected; await pause(20)) {
    assert.ok(Date.now() < deadline, `${query} still returns ${actual}`);
  }
}

// All scenarios share one window, because the browser's own interface costs more than a small scenario.
const context = await chromium.launchPersistentContext('', {
  executablePath,
  viewport: { width: 1280, height: 800 },
  deviceScaleFactor: process.env.TARN_SCREENSHOTS ? 1 : 0.25, // The layout is the same, with fewer pixels to paint.
  args: ['--disable-gpu', '--disable-background-networking', '--disable-component-update',
    '--renderer-process-limit=1',
    '--host-resolver-rules=MAP evil.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
context.setDefaultTimeout(TIMEOUT_MILLIS);
// What the page does every second happens sooner.
await context.addInitScript(() => ['setInterval', 'setTimeout'].forEach(name => {
  const schedule = globalThis[name];
  globalThis[name] = (action, millis, ...rest) => schedule(action, millis === 1000 ? 400 : millis, ...rest);
}));

/** Gives a scenario its console, and a new tab. */
async function setUp() {
  ({ origin, port, hash } = new URL(address));
  const earlier = context.pages();
  page = await context.newPage();
  await Promise.all(earlier.map(tab => tab.close()));
  [sql, problems, link] = [await connect(), [], undefined];
  page.on('pageerror', error => problems.push(error.stack));
  const isExpected = text => link && /^Failed to load resource: (net::ERR_|.* 401)/.test(text);
  page.on('console', message => message.type() === 'error' && !isExpected(message.text())
    && problems.push(message.text()));
  page.on('request', request => [origin, link?.origin].includes(new URL(request.url()).origin)
    || problems.push(request.url()));
}

/** Waits for an element. Playwright's own wait soon looks only twice a second. */
async function see(selector, hasText) {
  const element = page.locator(selector, { hasText }).first();
  const deadline = Date.now() + TIMEOUT_MILLIS;
  while (!await element.isVisible()) {
    assert.ok(Date.now() < deadline, `${selector} does not show ${hasText}`);
    await pause(40);
  }
}
const texts = selector => page.locator(selector).allTextContents();
/** Waits until a button is enabled, and presses it. The page ignores a disabled one. */
const press = name =>
  page.press(`button:text-is("${name}"):visible:not([aria-disabled=true])`, 'Enter', { strict: true });
const idle = () => see('main:has(#results[aria-busy=false])');
const script = (editor = 'query') =>
  page.evaluate(id => document.querySelector(`#${id}-editor .CodeMirror`).CodeMirror.getValue(), editor);
const enter = (editor, text) => page.evaluate(([id, value]) =>
  document.querySelector(`#${id}-editor .CodeMirror`).CodeMirror.setValue(value), [editor, text]);

/** Requests completions until the schema has arrived and they include a text. */
async function complete(hasText) {
  do await page.keyboard.press('Control+Space'); while (!await page.locator('.CodeMirror-hint', { hasText }).count());
}

async function start() {
  await page.goto(address);
  await see('#database', 'mem:');
}

async function startForwarded() {
  link = await forward(port);
  await page.goto(`${link.origin}/${hash}`);
  await see('#database', /./);
}

/** Serves the second console on the page's port, and opens the address that it would print. */
async function restart() {
  const second = new URL(secondAddress);
  link.disconnect();
  link.reconnect(second.port);
  await Promise.all([page.waitForEvent('load'), page.evaluate(token => { location.hash = token; }, second.hash)]);
}

async function open(name) {
  await page.press(`header a:text-is("${name}")`, 'Enter');
  await see('header a[aria-current=page]', name);
}

async function run(text, button = 'Run') {
  await enter('query', text);
  await press(button);
  await idle();
}

async function migrate(text, button, verdict) {
  await enter('migration', text);
  await press(button);
  await see('#migrate[aria-disabled=false]');
  assert.match(await page.textContent('#verdict'), verdict, await page.textContent('#migrations-page'));
  return texts('.step .method');
}

const statuses = () => texts('.step .status');

/** Starts a migration, and returns once the database has a lock wait. */
async function startBlocked(text) {
  await enter('migration', text);
  await press('Run migration');
  await see('.step .status', 'running');
  // The page may still show the wait of an earlier migration.
  await until("SELECT count(*) FROM information_schema.tarn_locks WHERE is_granted = 'NO'", '1');
  await see('#waits td');
}

const screenshot = name =>
  process.env.TARN_SCREENSHOTS && page.screenshot({ path: `target/screenshots/${name}.png`, fullPage: true });

/** Checks that the page has both color schemes. */
async function colorSchemes() {
  const backgrounds = new Set();
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    backgrounds.add(await page.evaluate(() => getComputedStyle(document.body).backgroundColor));
    await screenshot(`${scenario}-${colorScheme}`);
  }
  assert.equal(backgrounds.size, 2);
}

/** Checks that the page fits each width. */
async function widths(name = scenario) {
  for (const width of [380, 640, 950, 1400, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
    await screenshot(`${name}-${width}`);
  }
}

const scenarios = {
  async query() {
    await sql("CREATE TABLE invoice AS SELECT g AS number, 'x' AS remark FROM generate_series(1, 2500) g");
    await start();
    assert.equal(new URL(page.url()).hash, '#query', 'the token leaves the address bar');

    // The editor has the focus.
    await page.keyboard.type('SELECT * FROM inv');
    await complete('invoice');
    await page.keyboard.press('Enter');
    await page.keyboard.type(' i ORDER BY i.nu');
    await page.keyboard.press('Control+Space');
    await page.keyboard.press('Enter');
    assert.equal(await script(), 'SELECT * FROM invoice i ORDER BY i.number');
    await see('.cm-keyword', 'SELECT');
    await page.keyboard.press('Control+Enter');
    await idle();
    await page.keyboard.press('Tab');
    assert.equal(await page.evaluate(() => document.activeElement.id), 'run');
    await see('#results', '1–100 of more than 1,000 rows');
    for (const button of [...Array(11).fill('Next'), 'Previous']) await press(button).then(idle);
    assert.equal((await texts('#results td'))[0], '1001');
    await colorSchemes();

    await page.getByLabel('SQL', { exact: true }).focus();
    await enter('query', '');
    await page.keyboard.type('DROP TABLE invo');
    await see('.CodeMirror-hint', 'invoice');
    await page.keyboard.press('Enter');
    assert.equal(await script(), 'DROP TABLE invo\n');

    await enter('query', 'DELETE FROM t; SELECT missing');
    await page.keyboard.press('Control+End');
    for (const _ of 'SELECT missing') await page.keyboard.press('Shift+ArrowLeft');
    for (const _ of [1, 2]) await page.keyboard.press('Control+Enter').then(idle);
    assert.equal(await sql('SELECT count(*) FROM t'), '1');

    await enter('query', "INSERT INTO invoice VALUES (0, repeat('x', 3000) || 'end') RETURNING remark");
    await page.locator('#run').click();
    await idle();
    await page.locator('#run').dispatchEvent('click', { detail: 2 });
    await idle();
    assert.equal(await sql('WITH d AS (DELETE FROM invoice WHERE number = 0 RETURNING 1) SELECT count(*) FROM d'), '1');
    await press('Show all');
    await see('dialog[open] pre', /^x{3000}end$/);
    await press('Close');

    for (const line of ['PERFORM 1 / 0;', 'PERFORM missing;', 'IF THEN;']) {
      await run(`SELECT 1;\nDO $$\nBEGIN\n  ${line}\nEND $$; SELECT 3`);
      assert.equal((await texts('.error-position')).join(''), line, await page.textContent('#results'));
      await see('#results .error', /Statement 2 of 3[^]*Skipped: 1 later statement/);
    }

    // The export continues the result. Running the statement again would repeat its changes.
    await run(`UPDATE invoice SET number = number + 1 RETURNING number, NULL AS n, '' AS e, E'a,"b"\\n' AS q`);
    const [download] = await Promise.all([page.waitForEvent('download'), press('Export CSV')]);
    const expected = Array.from({ length: 2500 }, (_, i) => `${i + 2},,"","a,""b""\n"\n`).join('');
    assert.equal(await readFile(await download.path(), 'utf8'), `number,n,e,q\n${expected}`);
    assert.equal(await sql('SELECT min(number) FROM invoice'), '2');
    await idle();

    const formulas = ['=1+1', '+1', '-1+1', '@A1', '\t=1', '\r=1', ' =1', '\uff1d1', '-1\n=1'];
    const harmless = ['-1', '-1.50', '-1e-07', '-Infinity', 'a=1'];
    await run(`SELECT v AS "=name" FROM json_array_elements_text('${JSON.stringify([...formulas, ...harmless])}') v`);
    const [neutralized] = await Promise.all([page.waitForEvent('download'), press('Export CSV')]);
    assert.equal(await readFile(await neutralized.path(), 'utf8'),
      [...['=name', ...formulas].map(text => `"'${text}"`), ...harmless, ''].join('\n'));
    await idle();

    for (const button of ['Run', 'Explain']) {
      await run("SELECT '😀;'; SELECT '😀', missing FROM t; DELETE FROM t", button);
      assert.deepEqual(await texts('.error-position'), ['missing']);
      await see('#results .error', '42703');
    }
    await run('DELETE FROM invoice WHERE number % 2 = 0', 'Analyze');
    await see('.plan li li', /Seq Scan.*1,250 rows[\d.,]+ m?s/);
    assert.doesNotMatch(await page.textContent('.plan'), /\$\d/);
    const bars = await page.$$eval('.plan progress', all => all.map(bar => bar.position));
    assert.ok(bars[0] === 1 && bars.at(-1) > 0 && bars.at(-1) < 1, String(bars));
    await run(`SELECT (SELECT count(*) FROM generate_series(g, 1) s) FROM generate_series(1, 999) g`, 'Analyze');
    await see('.plan li li', /Function Scan.*1 rowin 999 loops/);
    await widths('plan');
    assert.equal(await sql('SELECT (SELECT count(*) FROM t) + count(*) FROM invoice'), '2501');

    await run('SELECT 1 / (g - 9000) FROM generate_series(1, 9000) g; DELETE FROM t');
    await see('#results .error', '22012');
    await run("LISTEN news; NOTIFY news, 'hello'; SELECT 1; UNLISTEN news");
    await see('#results p', 'channel "news": hello');

    await sql('CREATE PUBLICATION p FOR TABLE t');
    await sql("SELECT * FROM pg_create_logical_replication_slot('relay', 'pgoutput')");
    await sql('UPDATE t SET id = id');
    await sql("SET application_name = 'cron'; SELECT pg_advisory_lock(42)");
    await enter('query', 'BEGIN; DELETE FROM t; SELECT pg_advisory_lock(42); COMMIT');
    await press('Run');
    await see('#elapsed', /running for \d+ s/);
    await open('Activity');
    await see('[aria-label="Lock waits"] tr', /advisory.*tarn, cron, process \d+, idle/);
    await see('[aria-label="Sessions in a transaction"] td', 'in progress');
    await see('[aria-label=Storage] td', 'public.invoice');
    await see('[aria-label="Replication slots"] tr', /^relayidle[1-9]\d* B.*[1-9][\d.,]* m?s$/);
    await screenshot('activity');
    await open('Query');
    await press('Cancel');
    await see('#results .error', '57014');
    await see('#transaction');
    await run("ROLLBACK; CREATE USER ada PASSWORD 'hunter2'");

    await page.reload();
    assert.equal(await script(), '');
    await page.locator('#history button').last().press('Enter');
    assert.equal(await script(), 'SELECT * FROM invoice i ORDER BY i.number');
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /hunter2/);
    await enter('query', 'SELECT unsent');
    await page.reload();
    assert.equal(await script(), 'SELECT unsent');

    const [tab] = await Promise.all([
      context.waitForEvent('page'), page.getByRole('link', { name: 'Schema' }).click({ modifiers: ['Control'] })]);
    await tab.bringToFront();
    await tab.locator('#tables a', { hasText: 'invoice' }).waitFor();
  },

  async schema() {
    await sql(`
      CREATE TABLE team (id int PRIMARY KEY REFERENCES t, leader int);
      CREATE TABLE person (id serial PRIMARY KEY, team int REFERENCES team, t int REFERENCES t,
        boss int REFERENCES person);
      ALTER TABLE team ADD FOREIGN KEY (leader) REFERENCES person;
      CREATE INDEX person_boss ON person (boss) WHERE boss > 0;
      CREATE TABLE log (person int REFERENCES person) PARTITION BY RANGE (person);
      CREATE TABLE log_rest PARTITION OF log DEFAULT;
      CREATE TABLE nothing ();
      CREATE VIEW everyone AS TABLE person;
      CREATE MATERIALIZED VIEW stored AS TABLE t`);
    await start();
    await open('Schema');
    await see('[aria-label="Largest tables"] td', 'public.person');
    assert.equal(await page.locator('.diagram > path').count(), 6);
    assert.deepEqual(await texts('.diagram g > title'), ['public.log', 'public.person', 'public.t', 'public.team']);
    assert.doesNotMatch(await page.innerHTML('.diagram'), /NaN|undefined/);
    await colorSchemes();
    for (const name of ['log', 'log_rest', 'nothing', 'everyone', 'stored', 'person']) {
      await page.locator('#tables').getByRole('link', { name: `public.${name}`, exact: true }).press('Enter');
      await see('#details pre', new RegExp(`(TABLE|VIEW) public\\.${name}\\b`));
      await page.goBack();
      await see('#tables [aria-current=true]', 'Overview');
    }
    await page.goForward();
    await see('[aria-label=Columns] tr', /id\s*integer\s*not null\s*nextval/);
    await see('[aria-label=Indexes] tr', /person_boss.*WHERE \(boss > 0\)/);
    await page.getByLabel('Filter tables').fill('LOG');
    assert.deepEqual(await texts('#tables a:visible'), ['Overview', 'public.log', 'public.log_rest']);

    await sql(`INSERT INTO person (id) VALUES (1); INSERT INTO log VALUES (1), (1), (1);
      ALTER TABLE log ADD twice int GENERATED ALWAYS AS (person * 2) STORED; CREATE INDEX log_twice ON log (twice)`);
    await page.locator('#tables a', { hasText: /log$/ }).click();
    await see('#details h2', /partitioned table, 3 rows, [1-9]/);
    await see('[aria-label=Columns] tr', /twice.*generated always as/);
    await see('[aria-label=Indexes] tr', /log_twice.*active[1-9]/);
    await widths();
    await page.locator('[aria-label=Partitions] a', { hasText: 'log_rest' }).click();
    await see('#details h2', /partition of public.log DEFAULT/);
    await page.locator('.diagram a', { hasText: 'public.person' }).click();
    await see('#details h2', 'public.person');

    await sql(`CREATE SCHEMA other; CREATE TABLE other.team (t int REFERENCES t);
      ${Array.from({ length: 100 }, (_, i) => `CREATE TABLE child${i} (t int REFERENCES t)`).join(';')}`);
    await page.getByRole('link', { name: 'Overview' }).click();
    await see('.diagram text', 'other.team');
    assert.ok(await page.getAttribute('.diagram', 'height') < 1200);
    await screenshot('schema-large');
    await page.getByLabel('Filter tables').fill('');
    await page.setViewportSize({ width: 380, height: 800 });
    assert.ok((await page.locator('#details').boundingBox()).y < 600);
  },

  async migrations() {
    await sql('CREATE SEQUENCE s; INSERT INTO t SELECT generate_series(2, 5000)');
    await start();
    await open('Migrations');
    const columns = () => sql("SELECT count(*) FROM information_schema.columns WHERE table_name = 't'");
    const online = 'ALTER TABLE t ADD twice int; UPDATE t SET twice = id * 2; CREATE INDEX ON t (twice)';
    await sql('BEGIN; DELETE FROM t WHERE id = 1'); // A check that excluded writers would time out.
    assert.deepEqual(await migrate(online, 'Check', /no statement blocks/), ['instant', 'online', 'online', 'commit']);
    await sql('ROLLBACK');

    const routine = 'CREATE FUNCTION f() RETURNS int LANGUAGE sql BEGIN ATOMIC SELECT 1; SELECT 2; END; ANALYZE t';
    assert.deepEqual(await migrate(routine, 'Check', /could not be checked/), ['instant', 'unknown', 'commit']);

    const locking = 'LOCK TABLE t; CREATE INDEX ON t (id)';
    assert.deepEqual(await migrate(locking, 'Check', /2 statements would block/), ['blocking', 'blocking', 'commit']);
    const released = 'BEGIN; LOCK TABLE t; ROLLBACK; BEGIN; CREATE INDEX ON t (id); COMMIT';
    assert.deepEqual(await migrate(released, 'Check', /1 statement would block writers$/),
      ['instant', 'blocking', 'instant', 'instant', 'online', 'commit']);

    // A check changes nothing, whatever the script contains.
    await sql("SELECT setval('s', 10)");
    await migrate(`BEGIN; ALTER SEQUENCE s RESTART; COMMIT; SET autocommit = on; DELETE FROM t; SELECT nextval('s');
      CREATE DATABASE other; TRUNCATE t; DROP TABLE t; COMMIT; SHUTDOWN`, 'Check', /could not be checked/);
    await migrate('ANALYZE DELETE FROM t', 'Check', /1 statement would fail/);
    assert.equal(await sql("SELECT count(*) || ' ' || nextval('s') FROM t"), '5000 11');

    const blocking = 'ALTER TABLE t ADD last int; UPDATE t SET last = (SELECT max(id) FROM t)';
    assert.deepEqual(await migrate(blocking, 'Check', /1 statement would block/), ['instant', 'blocking', 'commit']);
    await migrate(blocking, 'Run migration', /^failed$/);
    assert.deepEqual(await statuses(), ['rolled back', 'failed', 'skipped']);
    await see('#migration-notes .error', 'would block writers');
    await migrate('ALTER TABLE t ADD a int;\nALTER TABEL t ADD b int', 'Run migration', /would fail/);
    assert.deepEqual(await texts('.error-position'), ['TABEL']);
    assert.equal(await columns(), '1');

    const offline = 'SET online_ddl = off; CREATE INDEX ON t (id)';
    await migrate(offline, 'Check', /no statement blocks/);
    await migrate("SET lock_timeout = '5s'; CREATE INDEX CONCURRENTLY ON t (id)", 'Run migration', /^committed/);
    await migrate('CREATE TABLE k (a int); COMMIT; INSERT INTO k VALUES (1); ROLLBACK', 'Run migration',
      /^1 transaction committed, 1 transaction rolled back$/);
    await migrate("DO 'BEGIN ALTER TABLE k ADD b int; END'; INSERT INTO k VALUES (2, 2)", 'Run migration', /^committed/);
    assert.equal(await sql('SELECT sum(a) FROM k'), '2');

    // A retry of a script does not repeat its committed transaction.
    const two = "UPDATE k SET a = a + 1; DO 'BEGIN RAISE NOTICE ''hello''; END'; COMMIT; INSERT INTO t VALUES (1)";
    await migrate(two, 'Run migration', /^1 transaction committed, 1 transaction failed$/);
    assert.deepEqual(await statuses(), ['committed', 'committed', 'committed', 'failed', 'skipped']);
    await see('.step', /UPDATE k.*1 row, /);
    await see('.step small', 'hello');
    await migrate(two, 'Run migration', /^not run$/);
    assert.equal(await sql('SELECT sum(a) FROM k'), '3');
    await press('Run it again');
    await see('#verdict', '1 transaction committed');
    assert.equal(await sql('SELECT sum(a) FROM k'), '4');

    // Neither a new tab nor the history knows a small insert.
    await migrate('INSERT INTO k VALUES (0)', 'Run migration', /^committed/);
    await page.evaluate(() => ['applied', 'migration'].forEach(key => sessionStorage.removeItem(key)));
    await page.reload();
    await migrate('insert into k values (0)', 'Run migration', /^not run$/);
    await see('#migration-notes .error', 'has committed');

    await migrate('BEGIN; CREATE INDEX ON t (id)', 'Check', /^not checked$/);
    await see('#migration-notes .error', 'without COMMIT');
    await migrate('CREATE INDEX ON t (id)', 'Check', /no statement blocks/);
    await enter('migration', 'LOCK TABLE t');
    assert.deepEqual([await page.textContent('#verdict'), await texts('.step')], ['', []]);

    await page.getByLabel('Allow blocking statements').press('Space');
    await migrate(offline, 'Check', /1 statement would block/);
    await migrate(blocking, 'Run migration', /^committed/);
    await migrate(online, 'Run migration', /^committed/);
    assert.equal(await sql('SELECT sum(twice - last) FROM t'), '5000');

    const latest = label => page.locator('.u-series', { hasText: label }).locator('.u-value').textContent();
    for (const label of ['commits', 'mean', 'longest']) {
      while (!/[1-9]/.test(await latest(label))) await sql('UPDATE t SET last = last + 1 WHERE id < 100');
    }
    await colorSchemes();
  },

  /** A reload or a lost connection at each step. Each migration adds 1 to n. */
  async interruptions() {
    await sql('ALTER TABLE t ADD n int DEFAULT 0; CREATE TABLE log (n int)');
    await sql('CREATE USER ada; CREATE SCHEMA AUTHORIZATION ada');
    const writer = await connect();
    await startForwarded();
    let columns = 0;
    let applied = 0;
    const migration = (gate = '') =>
      `SET lock_timeout = '5min'; ALTER TABLE t ADD c${columns++} int; ${gate} UPDATE t SET n = n + 1`;
    const expect = async verdict => {
      await see('#migrate[aria-disabled=false]');
      await see('#verdict', verdict);
      if (verdict.test('committed')) applied++;
      assert.equal(await sql('SELECT n FROM t'), String(applied));
    };

    // After a brief loss, the browser may repeat the request.
    for (const brief of [true, false]) {
      await Promise.all([link.lose('reply', /api\/run.*INSERT/s, brief), run('INSERT INTO log VALUES (1)')]);
      await see('#results .error', 'may have run');
      link.reconnect();
      assert.equal(await sql('WITH d AS (DELETE FROM log RETURNING 1) SELECT count(*) FROM d'), '1');
    }
    await Promise.all([link.lose('reply', /api\/run.*DELETE/s), run('BEGIN; DELETE FROM t')]);
    await see('body.stale #problem');
    link.reconnect();
    await sql("SET lock_timeout = '1min'; SELECT FROM t FOR UPDATE");

    await open('Migrations');
    for (const [part, pattern, meanwhile, verdict] of [
      ['reply', /api\/plan/, /^not run/, /^not run/],
      ['reply', /EXPLAIN.*UPDATE/, /^not run/, /^not run/],
      ['request', /api\/migrate/, /not known/, /^not run/],
      ['reply', /api\/migrate/, /not known/, /^committed/],
      ['reply', /api\/progress/, /not known/, /^committed/]]) {
      await enter('migration', migration());
      await Promise.all([link.lose(part, pattern), press('Run migration')]);
      await see('#verdict', meanwhile);
      link.reconnect();
      await expect(verdict);
    }
    await press('Run migration');
    await see('#migration-notes .error', 'has committed');

    const reload = async () => {
      const before = await script('migration');
      await page.reload();
      assert.equal(await script('migration'), before);
    };
    const disconnect = async () => {
      link.disconnect();
      await see('#verdict', 'not known');
      assert.equal(await page.getAttribute('#migrate', 'aria-disabled'), 'true');
    };
    // The first gate stops a statement, and the second the commit.
    for (const [gate, hold, release] of [
      ['SELECT pg_advisory_xact_lock(1);', 'SELECT pg_advisory_lock(1)', 'SELECT pg_advisory_unlock(1)'],
      ['', 'BEGIN; INSERT INTO t (id) VALUES (2)', 'ROLLBACK']]) {
      await writer(hold);
      await startBlocked(migration(gate));
      await reload();
      await see('#verdict', 'running');
      await disconnect();
      await writer(release);
      await until('SELECT n FROM t', String(applied + 1));
      assert.match(await page.textContent('#verdict'), /not known/);
      link.reconnect();
      await expect(/^committed/);
      await reload();
      await see('#verdict', /^committed/);

      await writer(hold);
      await startBlocked(migration(gate));
      await disconnect();
      await press('Cancel');
      link.reconnect();
      await expect(/^failed$/);
      await writer(release);
    }

    // A restarted console knows nothing, so the outcome comes from the history.
    await writer("SET application_name = 'billing'; BEGIN; INSERT INTO t (id) VALUES (2)");
    await startBlocked(migration());
    await restart();
    await see('#migration-notes', 'has none yet');
    const name = await sql("SELECT application_name FROM information_schema.tarn_migrations WHERE outcome = 'running'");
    const namesake = await connect();
    await namesake(`SET SESSION AUTHORIZATION ada; SET application_name = '${name}'; SET online_ddl = prefer`);
    await namesake('BEGIN; CREATE TABLE ada.trial (); ROLLBACK');
    assert.match(await page.textContent('#verdict'), /not known/);
    await see('#waits td', /tarn, billing, process \d+, idle/);
    await page.locator('#waits button').click();
    await press('End session');
    await expect(/^committed/);
  },

  async undo() {
    await sql("ALTER TABLE t ADD name text DEFAULT 'one'; INSERT INTO t VALUES (2, 'two')");
    await sql('INSERT INTO t SELECT generate_series(3, 5000)'); // On a small table, no statement counts as blocking.
    const names = () => sql("SELECT string_agg(name, ' ' ORDER BY id) FROM t WHERE id <= 2");
    await start();
    await open('Migrations');
    await migrate('ALTER TABLE t ADD n int; INSERT INTO t VALUES (1)', 'Run migration', /^failed$/);
    await migrate("ALTER TABLE t ADD n int; UPDATE t SET name = '<img src=x>'", 'Run migration', /^committed/);
    await see('.migration:first-child', /^committed.*<img src=x>.*writers waited.*restore point until/s);
    assert.equal(await page.locator('img').count(), 1, 'only the logo');
    await see('.migration:nth-child(2)', /^(failed|rolled back)/);
    assert.equal(await page.locator('.migration button:visible').count(), 1);
    await sql("UPDATE t SET name = 'later' WHERE id = 2");

    await page.locator('.migration:first-child button').click();
    await see('#migration-notes', 'Nothing has changed yet');
    assert.equal(await names(), '<img src=x> later');
    await widths();
    const edited = (await script('migration')).replace(/COMMIT;\s*$/, "CREATE TABLE edited (); COMMIT;");
    await migrate(edited, 'Run migration', /^committed/);
    assert.equal(await names(), 'one later');
    await see('.step small', 'keeps online_ddl = enforce');
    await sql('TABLE edited');
    await see('.migration:first-child', /^committed.*CREATE TABLE edited/s);
    assert.doesNotMatch((await texts('.migration summary'))[0], /online_ddl/);
    assert.equal(await page.locator('.migration').count(), 3);
  },

  async jobs() {
    await sql('INSERT INTO t SELECT generate_series(2, 20000)');
    await start();
    await open('Migrations');
    const build = async name => {
      await enter('migration', `CREATE INDEX ${name} ON t ((-id)) WITH (max_rows_per_second = 1) ONLINE`);
      await press('Run migration');
      await see('.job', new RegExp(`${name}.*scanning`));
    };
    await build('first');
    await press('Pause');
    await see('.job .badge', 'paused');
    await colorSchemes();
    await press('Resume');
    await see('.job .badge', 'scanning');
    await see('.job', 'index on public.t');
    const limit = page.getByLabel('Rows per second');
    const shows = value => page.waitForFunction(text => document.querySelector('.job input').value === text, value);
    await sql('ALTER JOB first SET (max_rows_per_second = 50)');
    await shows('50');
    await limit.press('ArrowDown');
    await until('SELECT max_rows_per_second FROM information_schema.tarn_jobs', '49');
    await limit.fill('99999999999');
    await page.keyboard.press('Enter');
    await see('#job-error .error');
    await shows('49');
    await limit.fill('1000000');
    await page.keyboard.press('Enter');
    await see('.job .badge', 'done');
    await see('#verdict', 'committed');

    for (const [name, button] of [['second', 'Cancel job'], ['third', 'Cancel']]) {
      await build(name);
      await press(button);
      await see('#migration-notes .error', '57014');
      await see('.job', new RegExp(`${name}.*canceled`));
    }
    assert.equal(await sql("SELECT string_agg(indexname, ' ' ORDER BY indexname) FROM pg_indexes WHERE tablename = 't'"),
      'first t_pkey');

    // Only the last two rows conflict, so the job cannot fail while it is throttled.
    await enter('migration',
      'CREATE UNIQUE INDEX fourth ON t (least(id, 19999)) WITH (max_rows_per_second = 1) ONLINE NOWAIT');
    await press('Run migration');
    await see('#verdict', /^started$/);
    await sql('ALTER JOB fourth SET (max_rows_per_second = DEFAULT)');
    await see('#verdict', /^failed$/);
    await see('#migration-notes .error', '23505');
    await sql('DELETE FROM t WHERE id > 1'); // Only the history knows that this run is no repetition.
    await press('Run migration');
    await see('#verdict', /^committed$/);
  },

  /** Every name and value tries to inject both markup and SQL. */
  async hostileNames() {
    const attack = `<img src=x onerror=alert(1)>'"; DROP TABLE t; --`;
    const [name, index] = [attack, `i${attack}`].map(text => `"${text.replaceAll('"', '""')}"`);
    const value = `$$${attack}$$`;
    await sql(`
      CREATE SCHEMA ${name};
      CREATE TABLE ${name}.${name} (${name} text DEFAULT ${value} PRIMARY KEY
        REFERENCES ${name}.${name}, __proto__ int);
      COMMENT ON COLUMN ${name}.${name}.${name} IS ${value};
      INSERT INTO ${name}.${name} SELECT ${value} || g FROM generate_series(1, 20000) g;
      CREATE FUNCTION public.quote_ident(name) RETURNS text LANGUAGE sql AS 'DELETE FROM t RETURNING id::text'`);
    await sql(`CREATE INDEX ${index} ON ${name}.${name} (__proto__) WITH (max_rows_per_second = 1) ONLINE NOWAIT`);
    const asText = async selector => {
      await see(selector, '<img src=x');
      assert.equal(await page.locator('img').count(), 1, 'only the logo');
    };
    await start();
    await run(`TABLE ${name}.${name}; DO $do$ BEGIN RAISE NOTICE '%', ${value}; END $do$; SELECT ${value}::int`);
    for (const selector of ['th', 'td', 'p', 'h2', '.error']) await asText(`#results ${selector}`);
    await asText('#history');
    await run(`SELECT '[{"Plan": {"Node Type": {"onclick": "alert(1)"}}}]'::json AS "QUERY PLAN"`);
    await see('#results td', 'onclick');
    await run(`TABLE ${name}.${name}`, 'Explain');
    await asText('.plan');
    await enter('query', '');
    await page.getByLabel('SQL', { exact: true }).focus();
    await complete('<img');
    await asText('.CodeMirror-hints');
    await open('Schema');
    await asText('.diagram');
    await page.locator('#tables a', { hasText: '<img' }).press('Enter');
    for (const selector of ['#details pre', '[aria-label=Columns]', '#details h2']) await asText(selector);
    await open('Activity');
    await asText('[aria-label=Storage]');
    await open('Migrations');
    await see('.job .badge', 'scanning');
    await asText('.job');
    await press('Cancel job');
    await see('.job .badge', 'canceled');
    await migrate(`CREATE INDEX ON ${name}.${name} (__proto__)`, 'Check', /no statement blocks/);
    await asText('.step small');
    assert.equal(await sql('SELECT count(*) FROM t'), '1');

    // If a page had a flaw, the policy would still stop the injection.
    assert.deepEqual(problems, []);
    await assert.rejects(page.evaluate(markup => { document.body.innerHTML = markup; }, attack), /TrustedHTML/);
    assert.equal(await page.evaluate(url => new Promise(resolve => {
      addEventListener('securitypolicyviolation',
        event => event.blockedURI.startsWith(url) && resolve(event.effectiveDirective));
      fetch(url).catch(() => {});
    }), `http://localhost:${port}`), 'connect-src');
    page.removeAllListeners();
    problems.length = 0;
  },

  /** Another site on this host attacks a console that is open in the same browser. It even knows the token. */
  async hostileSite() {
    await start();
    const site = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<body>'));
    await new Promise(resolve => site.listen(0, '127.0.0.1', resolve));
    const attacker = await context.newPage();
    await attacker.goto(`http://127.0.0.1:${site.address().port}/`);
    const outcomes = await attacker.evaluate(async ({ origin, headers }) => {
      const post = mode => fetch(`${origin}/api/run`, { method: 'POST', mode, headers, body: 'DELETE FROM t' });
      const results = await Promise.allSettled([post('cors'), post('no-cors'), import(`${origin}/api.js`)]);
      return [results[0].status, results[2].status, document.cookie, sessionStorage.length];
    }, { origin, headers: { Authorization: hash.replace('#token=', 'Bearer '), 'Tarn-Session': sql.session } });
    assert.deepEqual(outcomes, ['rejected', 'rejected', '', 0]);
    await Promise.all([
      attacker.waitForEvent('console', message => message.text().includes('frame-ancestors')),
      attacker.evaluate(src => document.body.append(
        Object.assign(document.createElement('iframe'), { src })), address)]);
    site.close().closeAllConnections();

    const rebound = await context.newPage();
    assert.equal((await rebound.goto(`http://evil.test:${port}/`)).status(), 403);

    const stranger = await context.newPage();
    await stranger.goto(`${origin}/#schema`);
    await stranger.locator('#problem', { hasText: 'token is missing' }).waitFor();
    assert.equal(await stranger.locator('#tables a').count(), 0);
    assert.equal(await sql('SELECT count(*) FROM t'), '1');
  },

  /** ConsoleTest in cli/cluster-demo runs this on a leader that has lost its follower, with a commit in the limbo. */
  async cluster() {
    await page.goto(address);
    await open('Activity');
    await see('#tiles .card', /Commits in the limbo\s*1$/);
    await see('[aria-label=Limbo] tr', /quorum$/);
    await see('[aria-label="Cluster nodes"] tr', /^a127.*leader/);
    await see('[aria-label="Cluster nodes"] tr', /^b127.*unreachable/);
    await see('[aria-label=Storage] td', 'public.t');
    await colorSchemes();
  },

  /** ConsoleTest runs this on the leader a. The second console belongs to the follower b. */
  async failover() {
    const [onB, writer] = [await connect(secondAddress), await connect()];
    const migration = "SET lock_timeout = '5min'; ALTER TABLE t ADD IF NOT EXISTS c int; UPDATE t SET n = n + 1";
    const leads = run => until('SELECT pg_is_in_recovery()::text', 'false', run);
    await startForwarded();
    await open('Migrations');
    await writer('BEGIN; INSERT INTO t VALUES (2)');
    await startBlocked(migration);
    await sql("SELECT tarn_cluster_transfer('b')");
    await leads(onB);
    await see('#verdict', /^failed$/);
    await see('#read-only');
    // The new leader records the failure in the background. Until then, the console asks before a repetition.
    const outcome = 'SELECT outcome FROM information_schema.tarn_migrations ORDER BY id DESC LIMIT 1';
    for (const node of [onB, sql]) await until(outcome, 'failed', node);
    await migrate(migration, 'Run migration', /^failed$/);
    await see('#migration-notes .error', '25006');
    assert.equal(await onB('SELECT n FROM t'), '0');

    await restart();
    await migrate(migration, 'Run migration', /^committed/);

    // A new tab on the follower knows the migration only from the history.
    await page.goto(address);
    await open('Migrations');
    await see('.migration:first-child', /^committed/);
    await migrate(migration, 'Run migration', /^not run$/);
    await see('#migration-notes .error', 'has committed');
    assert.equal(await sql('SELECT n FROM t'), '1');
  },

  /** ConsoleBrowserTest in extensions/spring-boot runs this in an application, after Flyway has created a table. */
  async springBoot() {
    await start();
    await open('Migrations');
    await see('.migration', /^committed.*CREATE TABLE setting/s);
    await migrate('ALTER TABLE setting DROP value', 'Run migration', /^committed/);
    await page.reload();
    await see('#verdict', /^committed/);
    await page.locator('.migration:first-child button').click();
    await see('#migration-notes', 'Nothing has changed yet');
    await migrate(await script('migration'), 'Run migration', /^committed/);
  },

  async statements() {
    await start();
    await open('Statements');
    await see('#statements-page code', 'CREATE EXTENSION pg_stat_statements');
    await sql('CREATE SCHEMA "<i>"; CREATE EXTENSION pg_stat_statements SCHEMA "<i>"');
    const slow = id => `SELECT pg_sleep(0.05) AS "<b>", now() - interval '1 day' FROM t WHERE id = ${id}`;
    for (const id of [1, 2, 3]) await sql(slow(id));
    const text = 'SELECT pg_sleep($1) AS "<b>", now() - interval $2 FROM t WHERE id = $3';
    const row = page.locator('[aria-label=Statements] tr', { hasText: text });
    await row.getByRole('cell', { name: '3', exact: true }).first().waitFor();
    await row.getByRole('link', { name: 'Plan' }).press('Enter');
    await see('#statements-page h2 code', text);
    assert.match(await page.textContent('#statements-page .card'), /Key ?Lookup/i);
    await colorSchemes();

    // The server freezes, and the page's clock runs fast.
    await page.route('**/api/run', () => {});
    await page.evaluate(() => { performance.now = (millis => () => millis += 5000)(performance.now()); });
    await see('body.stale #problem', 'does not answer');
  },

  async readOnly() {
    await startForwarded();
    await see('#read-only');
    await run('DELETE FROM t');
    await see('#results .error', '25006');
    await open('Migrations');
    assert.deepEqual(await migrate('CREATE INDEX ON t (id)', 'Run migration', /^failed$/), ['online', 'commit']);
    await see('#migration-notes .error', '25006');
    await restart();
    await see('#database', 'other-database');
    assert.ok(await page.isHidden('#read-only'));
  },
};

while (runs.length) {
  [scenario, address, secondAddress] = runs.shift().split(' ');
  const startMillis = Date.now();
  await setUp();
  try {
    await scenarios[scenario]();
    assert.deepEqual(problems, []);
  } catch (error) {
    console.error(`Scenario ${scenario} has failed:`, error, problems, await page.innerText('body'));
    process.exitCode = 1;
  }
  console.log(`${scenario}: ${Date.now() - startMillis} ms`);
}
await context.close();
process.exit();
