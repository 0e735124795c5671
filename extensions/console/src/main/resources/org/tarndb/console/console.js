// The navigation. A page may export show, which is called when it opens, and refresh, which is called every second.
import * as activity from './activity.js';
import { select, takeToken } from './api.js';
import { sample } from './charts.js';
import * as migrations from './migrations.js';
import * as query from './query.js';
import * as schema from './schema.js';
import * as statements from './statements.js';
import { byId, errorBox } from './widgets.js';

const PAGES = new Map(Object.entries({ query, schema, migrations, activity, statements }));
let page;
let polling = false;
let answeredMillis; // When the running poll began, or last got an answer.
const SILENCE_MILLIS = 3000;

/** Shows why the figures are not current. */
function showProblem(error) {
  document.body.classList.add('stale');
  if (!byId('problem').textContent.startsWith(error.message)) byId('problem').replaceChildren(errorBox(error));
}

async function navigate() {
  // Nothing that the pages have loaded applies to another console.
  if (takeToken() && page) return location.reload();
  const [name, argument] = location.hash.slice(1).split('/');
  page = PAGES.get(name) ?? query;
  for (const [key, other] of PAGES) {
    byId(`${key}-page`).hidden = other !== page;
    document.querySelector(`header a[href="#${key}"]`).ariaCurrent = other === page ? 'page' : null;
  }
  poll();
  await page.show?.(argument);
}

async function poll() {
  if (document.hidden) return;
  if (polling) {
    if (performance.now() - answeredMillis > SILENCE_MILLIS) showProblem(new Error('The console does not answer.'));
    return;
  }
  polling = true;
  answeredMillis = performance.now();
  try {
    // A change of leader changes the mode.
    const [database] = await select(`
      SELECT name, current_setting('transaction_read_only') AS read_only FROM information_schema.tarn_database`);
    if (byId('database').textContent !== database.name) byId('database').textContent = database.name;
    document.title = `${database.name} – Tarn`;
    byId('read-only').hidden = database.read_only === 'off';
    const rows = await select('SELECT name, value FROM information_schema.tarn_metrics');
    const metrics = Object.fromEntries(rows.map(({ name, value }) => [name, Number(value)]));
    answeredMillis = performance.now();
    sample(metrics);
    await page.refresh?.(metrics);
    byId('problem').replaceChildren();
    document.body.classList.remove('stale');
  } catch (error) {
    showProblem(error);
  }
  polling = false;
}

addEventListener('hashchange', navigate);
setInterval(poll, 1000);
navigate();
