// The navigation. A page may export show, which is called when it opens, and refresh, which is called every second.
import * as activity from './activity.js';
import { select, takeToken } from './api.js';
import * as migrations from './migrations.js';
import * as query from './query.js';
import * as schema from './schema.js';
import * as statements from './statements.js';
import { byId, errorBox } from './widgets.js';

const PAGES = new Map(Object.entries({ query, schema, migrations, activity, statements }));
let page;
let polling = false;

function showProblem(error) {
  if (!byId('problem').textContent.startsWith(error.message)) byId('problem').replaceChildren(errorBox(error));
}

async function navigate() {
  takeToken();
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
  if (polling || document.hidden) return;
  polling = true;
  try {
    if (!byId('database').textContent) {
      const [database] = await select(`
        SELECT name, current_setting('transaction_read_only') AS read_only FROM information_schema.tarn_database`);
      document.title = `${byId('database').textContent = database.name} – Tarn`;
      byId('read-only').hidden = database.read_only === 'off';
    }
    const rows = await select('SELECT name, value FROM information_schema.tarn_metrics');
    const metrics = Object.fromEntries(rows.map(({ name, value }) => [name, Number(value)]));
    migrations.sample(metrics);
    await page.refresh?.(metrics);
    byId('problem').replaceChildren();
  } catch (error) {
    showProblem(error);
  }
  polling = false;
}

addEventListener('hashchange', navigate);
setInterval(poll, 1000);
navigate();
