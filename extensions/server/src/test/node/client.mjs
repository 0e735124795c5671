// Exercises a server with node-postgres, which declares no parameter types. Usage: node client.mjs ADDRESS
import assert from 'node:assert/strict'
import pg from 'pg'

const pool = new pg.Pool({ connectionString: process.argv[2], statement_timeout: 60000 })
await pool.query('CREATE TABLE t (id int PRIMARY KEY, at timestamptz, doc jsonb, tags text[], data bytea, flag boolean)')
const row = { at: new Date(1e12), doc: { a: [1] }, tags: ['x', 'y "z"'], data: Buffer.from([0, 255]), flag: true }
const insert = id =>
  pool.query({ name: 'insert', text: 'INSERT INTO t VALUES ($1, $2, $3, $4, $5, $6)', values: [id, ...Object.values(row)] })
await Promise.all(Array.from({ length: 30 }, (_, id) => insert(id)))
await assert.rejects(insert(1), { code: '23505', constraint: 't_pkey' })

const found = await pool.query('SELECT * FROM t WHERE id = ANY($1) AND doc ? $2 ORDER BY id LIMIT $3', [[3, 4], 'a', 1])
assert.deepEqual(found.rows, [{ id: 3, ...row }])
assert.equal((await pool.query({ text: 'SELECT id FROM t', rows: 10 })).rows.length, 30)
assert.equal((await pool.query('UPDATE t SET flag = $1 WHERE id < $2', [false, 5])).rowCount, 5)
await pool.end()
console.log('ok')
