// The requests to the server. See RequestHandler.java.

const otherTabs = new BroadcastChannel('token');

// The token arrives in the fragment, which browsers do not send. A cookie would also reach other ports of the host.
// Returns whether the token has changed.
export function takeToken() {
  const token = location.hash.match(/^#token=([\w-]+)$/)?.[1];
  if (!token) return false;
  const changed = token !== sessionStorage.getItem('token');
  sessionStorage.setItem('token', token);
  history.replaceState(null, '', sessionStorage.getItem('migration') ? '#migrations' : '#query');
  return changed;
}

// A tab that one of the console's own links has opened asks the others for the token.
const needsToken = () => !sessionStorage.getItem('token') && document.referrer.startsWith(`${location.origin}/`);
otherTabs.onmessage = ({ data: token }) => {
  if (!token && sessionStorage.getItem('token')) {
    otherTabs.postMessage(sessionStorage.getItem('token'));
  } else if (token && needsToken()) {
    sessionStorage.setItem('token', token);
    location.reload();
  }
};
if (needsToken()) otherTabs.postMessage('');

/** Returns whether a text may contain a secret, which must stay out of the browser's storage. See Passwords.java. */
export const isSecret = text =>
  /passw|passphrase|identified|secret|crypt|credential|(api|access|private)_?key|\bkey\s*(=\s*)?['$]/i.test(text);

/** Stores a value until the tab closes. A value that does not fit is dropped. */
export function store(key, value) {
  try {
    sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    sessionStorage.removeItem(key);
  }
}
export const stored = key => JSON.parse(sessionStorage.getItem(key));

export const TIMEOUT_MILLIS = 30_000;
export const pause = millis => new Promise(resolve => setTimeout(resolve, millis));

/**
 * Returns the server's reply. Throws an error with the fields of a SQL error, and with the reply. If no reply arrives,
 * the error has the field "lost", and the server may have performed the action.
 */
export async function call(action, session = '', body = '', timeoutMillis = TIMEOUT_MILLIS) {
  const headers = {
    Authorization: `Bearer ${sessionStorage.getItem('token')}`, 'Tarn-Session': session,
    'Tarn-Request': crypto.randomUUID(),
  };
  const lost = () => Promise.reject(Object.assign(new Error('The console is not reachable.'), { lost: true }));
  const signal = timeoutMillis ? AbortSignal.timeout(timeoutMillis) : null;
  const request = { method: 'POST', headers, body, signal, keepalive: action === 'close' };
  const response = await fetch(`api/${action}`, request).catch(lost);
  if (!response.ok) throw new Error(await response.text().catch(lost));
  const reply = await response.json().catch(lost);
  if (reply.repeated) await lost();
  if (reply.error) throw Object.assign(new Error(), reply.error, { reply });
  return reply;
}

export const split = async script => (await call('split', '', script)).statements;

const openSessions = new Set();
const closing = new Set(stored('closing')); // The sessions whose end the server has not confirmed.
export const ignore = () => {};

async function close(id) {
  store('closing', [...closing.add(id)]);
  const lost = await call('close', id).then(() => false, error => error.lost);
  if (lost) return void setTimeout(close, 1000, id);
  closing.delete(id);
  store('closing', [...closing]);
}
closing.forEach(close);
setInterval(() => openSessions.forEach(session => call('ping', session.id).catch(ignore)), 30_000);
addEventListener('pagehide', () => openSessions.forEach(session => session.close()));

/** A connection, which opens when it is first used, and again after it has been lost. */
export class Session {
  inTransaction = false;

  /** Without a timeout, a request waits for as long as its statement runs. */
  constructor(setup, timeoutMillis = 0) {
    this.setup = setup;
    this.timeoutMillis = timeoutMillis;
  }

  async open() {
    if (!this.id) {
      this.id = (await call('open')).session;
      openSessions.add(this);
      if (this.setup) await this.request('run', this.setup).catch(error => (this.close(), Promise.reject(error)));
    }
  }

  async run(sql) {
    await this.open();
    return this.request('run', sql);
  }

  /** Returns the ID of the open session, and leaves it to the caller, so that a reload does not close it. */
  async detach() {
    await this.open();
    openSessions.delete(this);
    return this.id;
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
      const reply = await call(action, this.id, sql, this.timeoutMillis);
      this.inTransaction = reply.inTransaction;
      return reply;
    } catch (error) {
      this.inTransaction = error.reply?.inTransaction ?? this.inTransaction;
      error.mayHaveRun = error.lost;
      // After a lost reply, the state is unknown, and a statement may still hold locks.
      if (error.lost || error.state === '08003' || error.reply?.closed) this.close();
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
    return openSessions.delete(this) && close(id);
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
const monitor = new Session('SET search_path = pg_catalog; SET read_consistency = stale', TIMEOUT_MILLIS);
let queue = Promise.resolve();

/** Runs one of the console's own queries, after the earlier ones. */
export function select(sql) {
  const rows = queue.then(() => monitor.select(sql));
  queue = rows.catch(ignore);
  return rows;
}

export const literal = text => `E'${text.replace(/['\\]/g, '$&$&')}'`;

/** Returns the tables and views. Their names are quoted for use in SQL. */
export const relations = () => select(`
  SELECT c.oid, quote_ident(nspname) AS schema, quote_ident(relname) AS name, relkind AS kind,
    (SELECT json_agg(quote_ident(attname) ORDER BY attnum) FROM pg_attribute
     WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped) AS columns
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p', 'v', 'm') AND nspname <> 'information_schema' AND nspname !~ '^pg_'
  ORDER BY nspname, relname`);
