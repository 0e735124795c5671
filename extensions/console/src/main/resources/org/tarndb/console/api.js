// The requests to the server. See RequestHandler.java.

// The token arrives in the fragment, which browsers do not send. A cookie would also reach other ports of the host.
export function takeToken() {
  const token = location.hash.match(/^#token=([\w-]+)$/)?.[1];
  if (token) {
    sessionStorage.setItem('token', token);
    history.replaceState(null, '', '#query');
  }
}

/** Returns the server's reply. Throws an error with the fields of a SQL error, and with the reply. */
async function call(action, session = '', body = '') {
  const headers = { Authorization: `Bearer ${sessionStorage.getItem('token')}`, 'Tarn-Session': session };
  const unreachable = () => Promise.reject(new Error('The console is not reachable.'));
  const response = await fetch(`api/${action}`, { method: 'POST', headers, body, keepalive: action === 'close' })
    .catch(unreachable);
  if (!response.ok) throw new Error(await response.text());
  const reply = await response.json().catch(unreachable);
  if (reply.error) throw Object.assign(new Error(), reply.error, { reply });
  return reply;
}

export const split = async script => (await call('split', '', script)).statements;

const openSessions = new Set();
const ignore = () => {};
setInterval(() => openSessions.forEach(session => call('ping', session.id).catch(ignore)), 30_000);
addEventListener('pagehide', () => openSessions.forEach(session => session.close()));

/** A connection, which opens when it is first used, and again after it has been lost. */
export class Session {
  inTransaction = false;

  constructor(setup) {
    this.setup = setup;
  }

  async run(sql) {
    if (!this.id) {
      this.id = (await call('open')).session;
      openSessions.add(this);
      if (this.setup) await this.request('run', this.setup).catch(error => (this.close(), Promise.reject(error)));
    }
    return this.request('run', sql);
  }

  /** Returns the first page of a result after reading the others, because a query can still fail in a later row. */
  async runToEnd(sql, isCanceled) {
    const result = await this.run(sql);
    for (let page = result; page.more && !isCanceled();) page = await this.request('fetch');
    return result;
  }

  /** Appends the next rows to the result of the latest statement. */
  async fetch(result) {
    const page = await this.request('fetch');
    result.rows.push(...page.rows);
    result.more = page.more;
  }

  /** Returns all rows of a query as objects. */
  async select(sql) {
    const result = await this.run(sql);
    while (result.more) await this.fetch(result);
    return (result.rows ?? []).map(row => Object.fromEntries(result.columns.map(([name], i) => [name, row[i]])));
  }

  async request(action, sql) {
    try {
      const reply = await call(action, this.id, sql);
      this.inTransaction = reply.inTransaction;
      return reply;
    } catch (error) {
      this.inTransaction = error.reply?.inTransaction ?? this.inTransaction;
      if (error.state === '08003' || error.reply?.closed) this.close();
      throw error;
    }
  }

  cancel() {
    return call('cancel', this.id).catch(ignore);
  }

  /** Closes the connection, which rolls back its transaction. */
  close() {
    const id = this.id;
    this.id = undefined;
    this.inTransaction = false;
    return openSessions.delete(this) && call('close', id).catch(ignore);
  }

  /** Calls a function with this session, and then closes the session. */
  async use(action) {
    try {
      return await action(this);
    } finally {
      await this.close();
    }
  }
}

// With this search path, no function of a user can replace a built-in one in the console's own queries.
const monitor = new Session('SET search_path = pg_catalog; SET read_consistency = stale');
let queue = Promise.resolve();

/** Runs one of the console's own queries, after the earlier ones. */
export function select(sql) {
  const rows = queue.then(() => monitor.select(sql));
  queue = rows.catch(ignore);
  return rows;
}

/** Returns the tables and views. Their names are quoted for use in SQL. */
export const relations = () => select(`
  SELECT c.oid, quote_ident(nspname) AS schema, quote_ident(relname) AS name, relkind AS kind,
    (SELECT json_agg(quote_ident(attname) ORDER BY attnum) FROM pg_attribute
     WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped) AS columns
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'v', 'm') AND nspname <> 'information_schema' AND nspname !~ '^pg_'
  ORDER BY nspname, relname`);
