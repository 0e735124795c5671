-- The functions are those of NestingFunctions. A volatile statement sees the rows that its caller has written so far,
-- and a stable one sees the caller's read snapshot.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: UPDATE t SET n = ask('SELECT sum(n)::bigint FROM t') RETURNING n
--> a: [[60], [110], [200]]
a: UPDATE t SET n = ask_stable('SELECT sum(n)::bigint FROM t') RETURNING n
--> a: [[370], [370], [370]]
a: INSERT INTO t VALUES (4, ask('SELECT count(*) FROM t')), (5, ask('SELECT count(*) FROM t')) RETURNING n
--> a: [[3], [4]]
a: INSERT INTO t SELECT i, ask('SELECT count(*) FROM t') FROM generate_series(6, 8) i RETURNING n
--> a: [[5], [6], [7]]
a: INSERT INTO t SELECT i, ask_stable('SELECT count(*) FROM t') FROM generate_series(9, 10) i RETURNING n
--> a: [[8], [8]]
a: UPDATE t SET id = id + 100, n = ask('SELECT count(*) FROM t WHERE id > 100') WHERE id < 4 RETURNING n
--> a: [[0], [1], [2]]
a: DELETE FROM t WHERE id < 7 RETURNING ask('SELECT count(*) FROM t'), ask_stable('SELECT count(*) FROM t')
--> a: [[9, 10], [8, 10], [7, 10]]
a: DELETE FROM t WHERE ask('SELECT count(*) FROM t') > 4
--> a: 3
a: WITH d AS (DELETE FROM t RETURNING id) SELECT count(*), ask('SELECT count(*) FROM t') FROM d
--> a: [[4, 0]]

-- The caller's scans and stable statements do not see nested changes.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: SELECT id, run('INSERT INTO t VALUES (' || id + 10 || ', 0)'), ask_stable('SELECT count(*) FROM t') FROM t
--> a: [[1, 1, 3], [2, 1, 3], [3, 1, 3]]
a: UPDATE t SET n = run('INSERT INTO t VALUES (' || id + 100 || ', 0)') + (SELECT count(*) FROM t)
--> a: 6
a: SELECT count(*), sum(n) FROM t
--> a: [[12, 42]]
a: SELECT run('DELETE FROM t'), (SELECT count(*) FROM t)
--> a: [[12, 12]]
a: CREATE TABLE u AS SELECT i, run('INSERT INTO t VALUES (' || i || ', 0)') FROM generate_series(1, 3) i
--> a: 3
a: SELECT * FROM t ORDER BY id
--> a: [[1, 0], [2, 0], [3, 0]]

-- At READ COMMITTED, only a volatile statement sees what was committed after its caller started.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: BEGIN; SELECT 1 FROM pg_advisory_xact_lock(1); INSERT INTO t VALUES (4, 40)
--> a: 1
b: SELECT run('SELECT pg_advisory_xact_lock_shared(1)'), ask('SELECT count(*) FROM t'), ask_stable('SELECT count(*) FROM t')
--> b waits
c: SET default_transaction_isolation = 'repeatable read'
c: SELECT count(*), run('SELECT pg_advisory_xact_lock_shared(1)'), ask('SELECT count(*) FROM t') FROM t
--> c waits
a: COMMIT
--> b: [[1, 4, 3]]
--> c: [[3, 1, 3]]

-- An auto-commit query at REPEATABLE READ shares its read snapshot with statements that it starts late.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: BEGIN; SELECT 1 FROM pg_advisory_xact_lock(1); UPDATE t SET n = 0
--> a: 3
b: SET default_transaction_isolation = 'repeatable read'
b: SELECT pg_advisory_xact_lock(1) IS NULL, run('UPDATE t SET n = 1')
--> b waits
a: COMMIT
--> b: error 40001
b: SELECT run('UPDATE t SET n = 2')
--> b: [[3]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 2], [2, 2], [3, 2]]

-- A row that a nested statement has changed cannot be updated or deleted by the caller, and is not locked.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: UPDATE t SET n = run('UPDATE t SET n = 0 WHERE id = 3')
--> a: error 27000
a: UPDATE t SET n = run('DELETE FROM t WHERE id = ' || id)
--> a: error 27000
a: DELETE FROM t WHERE run('UPDATE t SET id = 4 WHERE id = 3') >= 0
--> a: error 27000
a: MERGE INTO t USING (VALUES (1), (2)) s (id) ON t.id = s.id WHEN MATCHED THEN UPDATE SET n = run('UPDATE t SET n = 0 WHERE id = 2')
--> a: error 27000
a: INSERT INTO t VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET n = run('UPDATE t SET n = 5 WHERE id = 1')
--> a: error 27000
a: INSERT INTO t VALUES (4, run('INSERT INTO t VALUES (4, 0)')) ON CONFLICT (id) DO UPDATE SET n = 1
--> a: error 21000
a: INSERT INTO t VALUES (4, run('INSERT INTO t VALUES (4, 0)'))
--> a: error 23505
a: BEGIN ISOLATION LEVEL REPEATABLE READ; UPDATE t SET n = run('UPDATE t SET n = 0 WHERE id = 3')
--> a: error 27000
a: ROLLBACK; BEGIN; UPDATE t SET n = 31 WHERE id = 3; UPDATE t SET n = run('UPDATE t SET n = 31 WHERE id = 3')
--> a: error 27000
a: ROLLBACK
a: SELECT * FROM t ORDER BY id
--> a: [[1, 10], [2, 20], [3, 30]]
a: SELECT id FROM t WHERE run('UPDATE t SET n = 0 WHERE id = 2') > 0 FOR UPDATE
--> a: [[1], [3]]

-- A nested statement may change a row that the caller has written, even if a join then produces it again.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: UPDATE t SET n = 100 + run('UPDATE t SET n = n + 1 WHERE id < ' || id)
--> a: 3
a: SELECT * FROM t ORDER BY id
--> a: [[1, 102], [2, 102], [3, 102]]
a: UPDATE t SET n = 0 FROM (VALUES (1), (1), (2), (2)) s (id) WHERE t.id = s.id RETURNING run('UPDATE t SET n = 7 WHERE id = ' || t.id)
--> a: [[1], [1]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 7], [2, 7], [3, 102]]
a: UPDATE t SET n = length(attempt('UPDATE t SET n = 1 / (3 - id)'))
--> a: 3
a: SELECT * FROM t ORDER BY id
--> a: [[1, 5], [2, 5], [3, 5]]

-- Each statement checks its own foreign keys and runs its own actions when it ends.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int REFERENCES p ON DELETE CASCADE, n bigint)
a: INSERT INTO c VALUES (1, 0), (1, run('INSERT INTO p VALUES (1)'))
--> a: 2
a: INSERT INTO p VALUES (2), (3 + run('INSERT INTO c VALUES (2, 0)'))
--> a: 2
a: INSERT INTO p VALUES (5 + run('INSERT INTO c VALUES (6, 0)'))
--> a: error 23503
a: INSERT INTO c VALUES (9, 0), (1, run('DELETE FROM c WHERE p = 9'))
--> a: 2
a: INSERT INTO c VALUES (9, 0), (1, length(attempt('INSERT INTO p VALUES (7)')))
--> a: error 23503
a: DELETE FROM p WHERE id = 1 RETURNING ask('SELECT count(*) FROM c')
--> a: [[4]]
a: SELECT * FROM c
--> a: [[2, 0]]
a: CREATE TABLE d (p int REFERENCES p DEFERRABLE INITIALLY DEFERRED)
a: SELECT run('INSERT INTO d VALUES (8)'), run('INSERT INTO p VALUES (8)')
--> a: [[1, 1]]
a: SELECT run('INSERT INTO d VALUES (9)')
--> a: error 23503
a: SELECT * FROM d
--> a: [[8]]

-- A handler cannot catch the caller's duplicate key, but can catch its own.
a: CREATE TABLE u (k int UNIQUE, s text)
a: INSERT INTO u VALUES (1, ''), (1, ''), (2, attempt('DELETE FROM u'))
--> a: error 23505
a: INSERT INTO u VALUES (1, ''), (2, attempt('INSERT INTO u VALUES (3), (1)')), (3, attempt('INSERT INTO u VALUES (4)'))
--> a: 3
a: SELECT * FROM u ORDER BY k
--> a: [[1, ], [2, 23505], [3, ok], [4, null]]

-- A CHECK constraint may run statements, also while primary keys change.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint CHECK (ask('SELECT 1') = 1)); INSERT INTO t VALUES (1, 10), (2, 20)
--> a: 2
a: UPDATE t SET id = id + 10
--> a: 2
a: SELECT * FROM t ORDER BY id
--> a: [[11, 10], [12, 20]]

-- A caught error undoes only the nested changes, settings and locks.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: CREATE TABLE log (n bigint)
a: BEGIN; INSERT INTO log VALUES (1)
--> a: 1
a: SELECT attempt($$SELECT run('INSERT INTO log VALUES (2)'), attempt('SELECT 1 / 0'), run('INSERT INTO log VALUES (3)')$$)
--> a: [[ok]]
a: SELECT attempt($$SELECT run('UPDATE t SET n = 0'), run('SET lock_timeout = 5'), run('LOCK t'), run('TABLE missing')$$)
--> a: [[42P01]]
a: SELECT current_setting('lock_timeout') = '5ms' OR NULL
--> a: [[null]]
b: UPDATE t SET n = n + 1
--> b: 3
a: COMMIT
a: SELECT * FROM log ORDER BY n
--> a: [[1], [2], [3]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 11], [2, 21], [3, 31]]

-- Only the outermost statement commits, and holds all locks until then.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: CREATE TABLE log (n bigint)
a: BEGIN; UPDATE t SET n = 0 WHERE id = 2
--> a: 1
b: SELECT run('INSERT INTO log VALUES (1)'), run('UPDATE t SET n = 1 WHERE id = 1'), run('UPDATE t SET n = n + 2 WHERE id = 2')
--> b waits
c: SELECT * FROM log
--> c: []
c: UPDATE t SET n = n + 5 WHERE id = 1
--> c waits
a: COMMIT
--> b: [[1, 1, 1]]
--> c: 1
a: SELECT * FROM t ORDER BY id
--> a: [[1, 6], [2, 2], [3, 30]]
a: SELECT run('INSERT INTO log VALUES (2)'), run('SELECT 1 / 0')
--> a: error 22012
a: UPDATE t SET n = run('INSERT INTO log VALUES (3)') / (3 - id)
--> a: error 22012
a: PREPARE p AS INSERT INTO log VALUES ($1 / run('DELETE FROM t WHERE false')); EXECUTE p (run('INSERT INTO log VALUES (4)'))
--> a: error 22012
a: DO $$ BEGIN PERFORM run('INSERT INTO log VALUES (5)');PERFORM 1 / 0;END $$
--> a: error 22012
a: SELECT * FROM log ORDER BY n
--> a: [[1]]
a: SELECT 1 WHERE ask('SELECT (extract(epoch FROM now()) * 1e6)::bigint') = (extract(epoch FROM now()) * 1e6)::bigint
--> a: [[1]]

-- A recheck repeats the nested statements of the changed row only.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: CREATE TABLE log (n bigint)
a: BEGIN; UPDATE t SET n = 0 WHERE id = 2
--> a: 1
b: UPDATE t SET n = n + run('INSERT INTO log VALUES (' || n || ')')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM log ORDER BY n
--> a: [[0], [10], [20], [30]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 11], [2, 1], [3, 31]]

-- A nested statement that waits for DDL restarts alone.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: CREATE TABLE log (n bigint)
a: CREATE SEQUENCE s; BEGIN; ALTER TABLE log ADD m int DEFAULT 7
b: UPDATE t SET n = nextval('s') * run('INSERT INTO log VALUES (' || id || ')')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM log ORDER BY n
--> a: [[1, 7], [2, 7], [3, 7]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 1], [2, 2], [3, 3]]

-- A nested statement may run DDL, except on a table that its caller is changing.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: UPDATE t SET n = run('CREATE TABLE u' || id || ' (a int)') + run('INSERT INTO u1 VALUES (1)')
--> a: 3
a: SELECT count(*) FROM u1
--> a: [[3]]
a: UPDATE t SET n = run('TRUNCATE t')
--> a: error 55006
a: INSERT INTO t VALUES (4, run('ALTER TABLE t ADD m int'))
--> a: error 55006
a: DELETE FROM t RETURNING run($$SELECT run('DROP TABLE t')$$)
--> a: error 55006
a: UPDATE t SET n = run('CREATE UNIQUE INDEX ON t (id, n)')
--> a: error 55006
a: CREATE INDEX ON t (n); UPDATE t SET n = run('REINDEX TABLE t')
--> a: error 55006
a: SELECT run('CREATE INDEX CONCURRENTLY ON t (n)')
--> a: error 25001

-- Nor may it alter a table that a caller is reading.
a: CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE u (n bigint); CREATE VIEW v AS TABLE t; INSERT INTO t VALUES (1)
--> a: 1
a: SELECT run('ALTER TABLE t ADD m int') FROM t
--> a: error 55006
a: SELECT run('TRUNCATE t') FROM v
--> a: error 55006
a: SELECT run('CREATE INDEX ON t (id)') FROM t FOR UPDATE
--> a: error 55006
a: INSERT INTO u SELECT run($$SELECT run('DROP TABLE t CASCADE')$$) WHERE EXISTS (TABLE t)
--> a: error 55006
a: CREATE TABLE copied AS SELECT run('ALTER TABLE t ADD m int') FROM t
--> a: error 55006
a: PREPARE p AS SELECT run('TRUNCATE t') FROM t; EXECUTE p
--> a: error 55006
a: SELECT run('ALTER TABLE u ADD m int'), run('COMMENT ON TABLE t IS NULL') FROM t
--> a: [[0, 0]]
a: SELECT run('TABLE t'), run('ALTER TABLE t ADD m int')
--> a: [[1, 0]]

-- Nested statements cannot control the transaction, and stable ones cannot write or lock.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: SELECT attempt('COMMIT'), attempt('ROLLBACK'), attempt('BEGIN'), attempt('SAVEPOINT s'), attempt('ROLLBACK TO s')
--> a: [[0A000, 0A000, 0A000, 0A000, 0A000]]
a: BEGIN; SAVEPOINT s; SELECT attempt('ROLLBACK TO s'), attempt('RELEASE s'), attempt('COMMIT')
--> a: [[0A000, 0A000, 0A000]]
a: COMMIT; SELECT ask_stable('DELETE FROM t RETURNING 1')
--> a: error 0A000
a: SELECT ask_stable('SELECT id FROM t FOR UPDATE')
--> a: error 0A000
a: SELECT ask_stable('SHOW TIME ZONE')
--> a: error 0A000
a: BEGIN READ ONLY; SELECT ask('SELECT count(*) FROM t'), attempt('DELETE FROM t')
--> a: [[3, 25006]]
a: COMMIT

-- A cursor keeps its read snapshot for stable statements, and runs volatile ones as rows are fetched.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: CREATE TABLE log (n bigint)
a: BEGIN; DECLARE s CURSOR FOR SELECT ask_stable('SELECT count(*) + ' || id || ' FROM log') FROM t
a: DECLARE v CURSOR FOR SELECT run('INSERT INTO log VALUES (' || id || ')') FROM t
a: DECLARE l CURSOR FOR SELECT id + run('INSERT INTO log VALUES (0)') FROM t FOR UPDATE
a: FETCH 2 FROM v
--> a: [[1], [1]]
a: FETCH ALL FROM s
--> a: [[1], [2], [3]]
a: INSERT INTO log VALUES (ask('FETCH l')), (ask('FETCH l')); COMMIT
a: SELECT * FROM log ORDER BY n
--> a: [[0], [0], [1], [2], [2], [3]]

-- Endless recursion fails, and can be caught.
a: CREATE TABLE q (sql text); INSERT INTO q VALUES ('INSERT INTO log SELECT run(sql) FROM q')
--> a: 1
a: CREATE TABLE log (n bigint)
a: SELECT run(sql) FROM q
--> a: error 54001
a: INSERT INTO log SELECT attempt(sql)::bigint FROM q
--> a: 1
a: SELECT * FROM log ORDER BY n
--> a: [[54001]]
a: UPDATE q SET sql = 'SELECT ask_stable(sql) FROM q'; SELECT ask_stable(sql) FROM q
--> a: error 54001

-- A PL/pgSQL handler catches the violation that a concurrent commit causes, and its retry sees that commit.
a: CREATE TABLE t (id int PRIMARY KEY, n bigint)
a: BEGIN; INSERT INTO t VALUES (1, 10)
--> a: 1
b: DO $$ BEGIN LOOP UPDATE t SET n = n + 1 WHERE id = 1;EXIT WHEN found;BEGIN INSERT INTO t VALUES (1, 1);EXIT;EXCEPTION WHEN unique_violation THEN END;END LOOP;END $$
--> b waits
a: COMMIT
--> b: 0
a: SELECT n FROM t
--> a: [[11]]
