// Installs, uses and restarts Gitea, and prints its responses and warnings.
// Usage: node gitea.mjs PROGRAM ADDRESS DIRECTORY PORT
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'

const [program, address, directory, port] = process.argv.slice(2)
const database = new URL(address)
writeFileSync(`${directory}/app.ini`, `
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[database]
DB_TYPE = postgres
HOST = ${database.host}
NAME = ${database.pathname.slice(1)}
USER = ${database.username}
PASSWD = ${database.password}
SLOW_QUERY_THRESHOLD = 1h
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
DISABLE_SSH = true
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2_v1
[indexer]
ISSUE_INDEXER_TYPE = db
[cron.update_checker]
ENABLED = false
[log]
MODE = file
LEVEL = Warn
logger.router.MODE =
`)
const options = ['--work-path', directory, '--config', `${directory}/app.ini`]
const run = command => execFileSync(program, [...options, ...command.split(' ')], { encoding: 'utf8' })

async function request(method, path, body) {
  const response = await fetch(`http://127.0.0.1:${port}/${path}`, {
    method,
    body: JSON.stringify(body),
    headers: { Authorization: `Basic ${btoa('ann:password')}`, 'Content-Type': 'application/json' },
  })
  const text = await response.text()
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${text}`)
  return text
}

/** Prints the fields of a response that depend on neither the clock nor the address. */
async function api(method, path, body) {
  const fields = ['data', 'name', 'login', 'number', 'title', 'state', 'body', 'comments', 'labels', 'assignees',
    'milestone', 'open_issues', 'closed_issues', 'open_issues_count', 'stars_count', 'topics', 'type', 'time']
  const text = await request(method, `api/v1/${path}`, body)
  console.log(method, path, text && JSON.stringify(JSON.parse(text), fields))
}

async function serve(action) {
  const server = spawn(program, [...options, 'web'], { stdio: ['ignore', 'ignore', 'inherit'] })
  const exit = once(server, 'exit')
  try {
    while (!await request('GET', 'api/healthz').catch(() => false)) {
      assert.equal(server.exitCode, null)
      await setTimeout(100)
    }
    await action()
    run('manager flush-queues') // The shutdown would interrupt the processing of a push.
  } finally {
    server.kill()
    await exit
  }
}

/** Prints a log without its times, and without the messages of a shutdown, which may interrupt an indexer. */
function printLog(text) {
  console.log(text.replace(/^\d{4}\S+ \S+ /gm, '').replace(/^.*(\/graceful\/|PID:? \d+|\.tmp-index\.lock).*\n+/gm, ''))
}

const repo = 'repos/ann/notes'

async function read() {
  for (const path of [repo, `${repo}/issues?state=all`, `${repo}/issues?q=LEAK&labels=bug`,
    `${repo}/issues/1/timeline`, `${repo}/milestones`, `${repo}/times`, 'repos/issues/search?assigned=true',
    'repos/search?q=sql&topic=true', 'users/search?q=b', 'orgs/acme/teams', 'user/starred']) {
    await api('GET', path)
  }
  for (const page of ['', 'issues', 'pulls', 'milestones', 'notifications', 'explore/repos', 'ann?tab=activity', 'acme',
    'ann/notes', 'ann/notes/issues', 'ann/notes/issues/1', 'ann/notes/pulls/3', 'ann/notes/activity', 'ann/notes/branches',
    'api/v1/users/ann/heatmap', '-/admin/users', '-/admin/monitor/stats', '-/admin/self_check']) {
    await request('GET', page)
  }
}

run('migrate')
run('admin user create --admin --username ann --password password --email ann@example.com --must-change-password=false')
await serve(async () => {
  await api('POST', 'admin/users', { username: 'bob', password: 'password', email: 'bob@example.com' })
  await api('POST', 'orgs', { username: 'acme' })
  await api('POST', 'user/repos', { name: 'notes', auto_init: true })
  await api('PUT', `${repo}/collaborators/bob`, {})
  await api('PUT', `${repo}/topics/sql`)
  await api('PUT', 'user/starred/ann/notes')
  await api('POST', `${repo}/labels`, { name: 'bug', color: '#ff0000' })
  await api('POST', `${repo}/milestones`, { title: '1.0' })
  await api('POST', `${repo}/issues`, { title: 'A leak', body: 'See @bob', labels: [1], milestone: 1, assignees: ['ann'] })
  await api('POST', `${repo}/issues`, { title: 'Größe', milestone: 1 })
  await api('POST', `${repo}/issues/1/comments`, { body: "It's like #2" })
  await api('POST', `${repo}/issues/1/times`, { time: 60 })
  await api('PATCH', `${repo}/issues/2`, { state: 'closed' })
  await api('POST', `${repo}/contents/fix.txt`, { content: btoa('fix'), new_branch: 'fix' })
  await api('POST', `${repo}/pulls`, { title: 'A fix', head: 'fix', base: 'main' })
  await read()
})
run('migrate')
printLog(run('doctor check --run check-db-version --run check-db-consistency'))
await serve(async () => {
  await read()
  await api('DELETE', repo)
  await api('DELETE', 'admin/users/bob')
})
printLog(readFileSync(`${directory}/log/gitea.log`, 'utf8'))
console.log('stopped')
