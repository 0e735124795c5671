// The scenarios of BrowserTest. Usage: node browser.mjs CHROMIUM ADDRESS SCENARIO
// The database starts with a table t (id int PRIMARY KEY) that has one row.
// Each step waits for a state, never for a time.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { chromium } from 'playwright-core';

const [executablePath, address, scenario] = process.argv.slice(2);
const { origin, port, hash } = new URL(address);
const Authorization = hash.replace('#token=', 'Bearer ');

async function call(action, session, body) {
  const headers = { Origin: origin, Authorization, 'Tarn-Session': session, Connection: 'close' };
  const reply = await (await fetch(`${origin}/api/${action}`, { method: 'POST', headers, body })).json();
  assert.equal(reply.error, undefined);
  return reply;
}
const { session } = await call('open', '');
/** Runs SQL in a session beside the page, and returns the first value. */
const sql = async text => (await call('run', session, text)).rows?.[0][0];

const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--host-resolver-rules=MAP evil.test 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
});
const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
context.setDefaultTimeout(90_000);
const page = await context.newPage();
const problems = []; // Includes violations of the content security policy.
page.on('pageerror', error => problems.push(error.stack));
page.on('console', message => message.type() === 'error' && problems.push(message.text()));
page.on('request', request => request.url().includes(origin) || problems.push(request.url()));

const see = (selector, hasText) => page.locator(selector, { hasText }).first().waitFor();
const texts = selector => page.locator(selector).allTextContents();
const press = name => page.getByRole('button', { name, exact: true }).filter({ visible: true }).press('Enter');
const idle = () => page.locator('#results[aria-busy=false]').waitFor({ state: 'attached' });
const script = () => page.locator('#query-editor .CodeMirror').evaluate(node => node.CodeMirror.getValue());
const enter = (editor, text) =>
  page.locator(`#${editor}-editor .CodeMirror`).evaluate((node, value) => node.CodeMirror.setValue(value), text);

/** Requests completions until the schema has arrived and they include a text. */
async function complete(hasText) {
  while (!await page.locator('.CodeMirror-hint', { hasText }).count()) await page.keyboard.press('Control+Space');
}

async function start() {
  await page.goto(address);
  await see('#database', 'mem:');
}

async function open(name) {
  await page.getByRole('link', { name, exact: true }).press('Enter');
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
  assert.match(await page.textContent('#verdict'), verdict, await page.textContent('#steps'));
  return texts('.step .badge');
}

async function screenshots() {
  const backgrounds = new Set();
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    backgrounds.add(await page.evaluate(() => getComputedStyle(document.body).backgroundColor));
    await page.screenshot({ path: `target/screenshots/${scenario}-${colorScheme}.png`, fullPage: true });
  }
  assert.equal(backgrounds.size, 2);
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
    await screenshots();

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
    const bars = await page.$$eval('.plan progress', all => all.map(bar => bar.position));
    assert.ok(bars[0] === 1 && bars.at(-1) > 0 && bars.at(-1) < 1, String(bars));
    await run(`SELECT (SELECT count(*) FROM generate_series(g, 1) s) FROM generate_series(1, 999) g`, 'Analyze');
    await see('.plan li li', /Function Scan.*1 rowin 999 loops/);
    assert.equal(await sql('SELECT (SELECT count(*) FROM t) + count(*) FROM invoice'), '2501');

    await run('SELECT 1 / (g - 9000) FROM generate_series(1, 9000) g; DELETE FROM t');
    await see('#results .error', '22012');
    await run("LISTEN news; NOTIFY news, 'hello'; SELECT 1; UNLISTEN news");
    await see('#results p', 'channel "news": hello');

    await sql('CREATE PUBLICATION p FOR TABLE t');
    await sql("SELECT * FROM pg_create_logical_replication_slot('relay', 'pgoutput')");
    await sql('UPDATE t SET id = id');
    await sql('SELECT pg_advisory_lock(42)');
    await enter('query', 'BEGIN; DELETE FROM t; SELECT pg_advisory_lock(42); COMMIT');
    await press('Run');
    await open('Activity');
    await see('[aria-label="Lock waits"] td', 'advisory');
    await see('[aria-label="Sessions in a transaction"] td', 'in progress');
    await see('[aria-label=Storage] td', 'public.invoice');
    await see('[aria-label="Replication slots"] tr', /^relayidle[1-9]\d* B.*[1-9][\d.,]* m?s$/);
    await page.screenshot({ path: 'target/screenshots/activity.png', fullPage: true });
    await open('Query');
    await press('Cancel');
    await see('#results .error', '57014');
    await see('#transaction');
    await run("ROLLBACK; CREATE USER ada PASSWORD 'hunter2'");

    await page.reload();
    await page.locator('#history button').last().press('Enter');
    assert.equal(await script(), 'SELECT * FROM invoice i ORDER BY i.number');
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /hunter2/);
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
    await screenshots();
    for (const name of ['log', 'log_rest', 'nothing', 'everyone', 'stored', 'person']) {
      await page.getByRole('link', { name: `public.${name}`, exact: true }).press('Enter');
      await see('#details pre', new RegExp(`(TABLE|VIEW) public\\.${name}\\b`));
      await page.goBack();
      await see('#tables [aria-current=true]', 'Overview');
    }
    await page.goForward();
    await see('[aria-label=Columns] tr', /id\s*integer\s*not null\s*nextval/);
    await see('[aria-label=Indexes] tr', /person_boss.*WHERE \(boss > 0\)/);
    await page.getByLabel('Filter tables').fill('LOG');
    assert.deepEqual(await texts('#tables a:visible'), ['Overview', 'public.log', 'public.log_rest']);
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
    await migrate(blocking, 'Run migration', /stopped/);
    await see('#steps div.error', 'would block writers');
    await migrate('ALTER TABLE t ADD a int;\nALTER TABEL t ADD b int', 'Run migration', /would fail/);
    assert.deepEqual(await texts('.error-position'), ['TABEL']);
    assert.equal(await columns(), '1');

    await migrate('SET online_ddl = off; CREATE INDEX ON t (id)', 'Check', /1 statement would block/);
    await migrate("SET lock_timeout = '5s'; CREATE INDEX CONCURRENTLY ON t (id)", 'Run migration', /completed/);
    await migrate('CREATE TABLE k (a int); COMMIT; INSERT INTO k VALUES (1); ROLLBACK', 'Run migration', /completed/);
    await migrate("DO 'BEGIN ALTER TABLE k ADD b int; END'; INSERT INTO k VALUES (2, 2)", 'Run migration', /completed/);
    assert.equal(await sql('SELECT sum(a) FROM k'), '2');

    await page.getByLabel('Allow blocking statements').press('Space');
    await migrate(blocking, 'Run migration', /completed/);
    await migrate(online, 'Run migration', /completed/);
    assert.equal(await sql('SELECT sum(twice - last) FROM t'), '5000');

    const latest = label => page.locator('.u-series', { hasText: label }).locator('.u-value').textContent();
    for (const label of ['commits', 'mean', 'longest']) {
      while (!/[1-9]/.test(await latest(label))) await sql('UPDATE t SET last = last + 1 WHERE id < 100');
    }
    await screenshots();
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
    await screenshots();
    await press('Resume');
    await see('.job .badge', 'scanning');
    await page.getByLabel('Rows per second').fill('1000000');
    await page.keyboard.press('Enter');
    await see('.job .badge', 'done');
    await see('#verdict', 'completed');

    for (const [name, button] of [['second', 'Cancel job'], ['third', 'Cancel']]) {
      await build(name);
      await press(button);
      await see('#steps div.error', '57014');
      await see('.job', new RegExp(`${name}.*canceled`));
    }
    assert.equal(await sql("SELECT string_agg(indexname, ' ' ORDER BY indexname) FROM pg_indexes WHERE tablename = 't'"),
      'first t_pkey');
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
    }, { origin, headers: { Authorization, 'Tarn-Session': session } });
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
    await screenshots();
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
    await screenshots();
  },

  async readOnly() {
    await start();
    await see('#read-only');
    await run('DELETE FROM t');
    await see('#results .error', '25006');
    await open('Migrations');
    assert.deepEqual(await migrate('CREATE INDEX ON t (id)', 'Run migration', /stopped/), ['online', 'commit']);
    await see('#steps div.error', '25006');
  },
};

try {
  await scenarios[scenario]();
  assert.deepEqual(problems, []);
} catch (error) {
  console.error(error, problems, await page.innerText('body'));
  process.exitCode = 1;
} finally {
  await browser.close();
  process.exit();
}
