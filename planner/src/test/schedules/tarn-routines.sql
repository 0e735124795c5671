-- A signature is locked until its creator ends.
a: BEGIN; CREATE FUNCTION f(int) RETURNS int RETURN 1
b: CREATE OR REPLACE FUNCTION f(int) RETURNS int RETURN 2
--> b waits
a: COMMIT
--> b: 0
a: SELECT f(0), count(*) FROM pg_proc WHERE proname = 'f'
--> a: [[2, 1]]

-- A function cannot be dropped or changed while another transaction adds an object that uses it.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n; CREATE FUNCTION g() RETURNS int RETURN 1
a: BEGIN; CREATE INDEX ON t (f(n)); CREATE VIEW v AS SELECT g()
b: CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN -n
--> b waits
c: DROP FUNCTION g
--> c waits
a: COMMIT
--> b: 0
--> c: error 2BP01

-- An index uses the body that is current when it gets its lock, and an online build does not wait.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n
a: BEGIN; CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN abs(n)
b: CREATE UNIQUE INDEX ON t (f(n))
--> b waits
c: CREATE INDEX other ON t (f(n)) ONLINE
--> c: error 55006
a: COMMIT
--> b: 0
a: INSERT INTO t VALUES (1), (-1)
--> a: error 23505

-- An old read snapshot never combines an old body with a new owner.
a: CREATE USER u; CREATE FUNCTION f() RETURNS text SECURITY DEFINER RETURN current_user; ALTER FUNCTION f OWNER TO u
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT f()
--> b: [[u]]
a: ALTER FUNCTION f OWNER TO CURRENT_USER; CREATE OR REPLACE FUNCTION f() RETURNS text SECURITY DEFINER RETURN 'new'
b: SELECT f()
--> b: [[new]]
a: DROP FUNCTION f
b: SELECT f()
--> b: error 42883

-- A statement that waits for a row inside a function continues with the new version.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)
--> a: 1
a: CREATE FUNCTION bump() RETURNS int LANGUAGE sql AS 'UPDATE t SET n = n + 1 RETURNING n'
a: BEGIN; SELECT bump()
--> a: [[1]]
b: SELECT bump()
--> b waits
a: COMMIT
--> b: [[2]]

-- DDL does not wait for a stable function, whose rows keep their values.
a: CREATE TABLE w (a int, b int); INSERT INTO w VALUES (1, 2), (3, 4)
--> a: 2
a: CREATE FUNCTION copies() RETURNS SETOF text STABLE LANGUAGE plpgsql AS 'DECLARE x w;BEGIN FOR x IN TABLE w LOOP PERFORM pg_advisory_xact_lock(1);RETURN NEXT x::text;END LOOP;END'
a: SELECT pg_try_advisory_lock(1)
--> a: [[true]]
b: SELECT copies()
--> b waits
a: ALTER TABLE w DROP a, ADD z int DEFAULT 9
a: SELECT pg_advisory_unlock(1)
--> a: [[true]]
--> b: [[(2,9)], [(4,9)]]
a: SELECT pg_try_advisory_lock(1)
--> a: [[true]]
b: SELECT copies()
--> b waits
a: ALTER TABLE w ALTER b TYPE numeric USING b / 100.0
a: SELECT pg_advisory_unlock(1)
--> a: [[true]]
--> b: error 40001

-- A newer routine can use labels and columns that differ in a read snapshot.
a: CREATE TYPE e AS ENUM ('x'); CREATE TABLE t (gone int, n int); INSERT INTO t VALUES (1, 2)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> b: [[1]]
a: ALTER TYPE e ADD VALUE 'y'
a: ALTER TABLE t DROP gone
a: CREATE FUNCTION f() RETURNS text RETURN (SELECT 'y'::e::text || n FROM t)
b: SELECT f()
--> b: [[y2]]

-- Renames of objects that one view uses do not wait for each other.
a: CREATE TYPE e AS ENUM ('x'); CREATE FUNCTION f(v e) RETURNS text RETURN v::text; CREATE FUNCTION g() RETURNS int RETURN 1
a: CREATE VIEW v AS SELECT f('x'), g()
a: BEGIN; ALTER FUNCTION g RENAME TO h
b: ALTER TYPE e RENAME VALUE 'x' TO 'y'
a: COMMIT
b: SELECT * FROM v
--> b: [[y, 1]]

-- Rows that were written before an online build get their function results when they are searched or committed.
a: CREATE TABLE t (id int PRIMARY KEY, s text); CREATE FUNCTION f(s text) RETURNS text IMMUTABLE RETURN (SELECT lower(s))
a: INSERT INTO t SELECT i, 'S' || i FROM generate_series(1, 100) i
--> a: 100
a: BEGIN; INSERT INTO t VALUES (101, 'A'), (102, 'B'); UPDATE t SET s = 'C' WHERE id = 1
--> a: 1
b: BEGIN; INSERT INTO t VALUES (103, 'c')
--> b: 1
c: CREATE UNIQUE INDEX ON t (f(s)) ONLINE
a: SELECT id FROM t WHERE f(s) IN ('a', 's1')
--> a: [[101]]
a: UPDATE t SET s = 'D' WHERE f(s) = 'a'
--> a: 1
a: SELECT id FROM t WHERE f(s) IN ('a', 'b', 'd') ORDER BY id
--> a: [[101], [102]]
a: COMMIT
b: COMMIT
--> b: error 23505
c: SELECT id FROM t WHERE f(s) IN ('a', 'b', 'c', 'd', 's1') ORDER BY id
--> c: [[1], [101], [102]]

-- An old read snapshot writes the results of the newest function, and the rebuild is no conflict.
a: CREATE TABLE t (id int PRIMARY KEY, n int, note text); INSERT INTO t SELECT i, -i FROM generate_series(1, 100) i
--> a: 100
a: CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n; CREATE UNIQUE INDEX ON t (f(n))
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT id FROM t WHERE f(n) = -1
--> b: [[1]]
a: CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN abs(n)
b: SELECT id FROM t WHERE f(n) = 2
--> b: [[2]]
b: UPDATE t SET note = 'x' WHERE id = 1; COMMIT
a: INSERT INTO t VALUES (101, 1)
--> a: error 23505

-- A build cannot put newer rows into a read snapshot, or start while another transaction replaces its function.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n; CREATE INDEX i ON t (f(n))
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t
--> a: [[0]]
b: INSERT INTO t VALUES (1)
--> b: 1
a: REINDEX INDEX i
--> a: error 40001
a: ROLLBACK
a: BEGIN; CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN -n
b: REINDEX INDEX i ONLINE
--> b: error 55006
a: COMMIT

-- A migration indexes its own functions online, even after a rewrite. Writers call them, and wait if they fail.
a: CREATE TABLE t (id int PRIMARY KEY, s text, n int); INSERT INTO t SELECT i, 'S' || i FROM generate_series(1, 100) i
--> a: 100
c: BEGIN; INSERT INTO t VALUES (101, 'Early')
--> c: 1
a: SET online_ddl = require; BEGIN; ALTER TABLE t ALTER n TYPE text; CREATE SCHEMA util
a: CREATE FUNCTION util.low(s text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT (SELECT lower(s))'
a: CREATE FUNCTION norm(s text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS 'BEGIN ASSERT s <> '''';RETURN util.low(s);END'
a: CREATE UNIQUE INDEX ON t (norm(s))
b: INSERT INTO t VALUES (102, 'Late')
--> b: 1
b: SELECT norm('A')
--> b: error 42883
c: COMMIT
a: COMMIT
b: SELECT id FROM t WHERE norm(s) IN ('s1', 'early', 'late') ORDER BY id
--> b: [[1], [101], [102]]
b: INSERT INTO t VALUES (103, 'LATE')
--> b: error 23505
a: BEGIN; CREATE FUNCTION part(n int) RETURNS int IMMUTABLE RETURN (SELECT 1000 / n); CREATE INDEX ON t (part(id))
b: INSERT INTO t VALUES (0, 'zero')
--> b waits
a: ROLLBACK
--> b: 1
a: BEGIN; CREATE OR REPLACE FUNCTION util.low(s text) RETURNS text IMMUTABLE RETURN (SELECT upper(s))
b: INSERT INTO t VALUES (104, 'Last') RETURNING norm(s)
--> b: [[last]]
a: COMMIT
b: SELECT id FROM t WHERE norm(s) IN ('S1', 'LAST', 'late') ORDER BY id
--> b: [[1], [104]]

-- A writer needs no privilege on the function of an uncommitted index, which a later job also builds.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE USER w; GRANT ALL ON t TO w; INSERT INTO t SELECT i, -i FROM generate_series(1, 100) i
--> a: 100
a: CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN (SELECT abs(n)); REVOKE ALL ON FUNCTION f FROM PUBLIC
a: SET online_ddl = require; BEGIN; CREATE FUNCTION g(n int) RETURNS int IMMUTABLE RETURN f(n) + 1
a: CREATE UNIQUE INDEX ON t (g(n)); ALTER TABLE t ALTER id TYPE int USING id + 1000
b: SET ROLE w; INSERT INTO t VALUES (101, -101); UPDATE t SET n = 200 WHERE id = 1
--> b: 1
a: COMMIT
a: SELECT id FROM t WHERE g(n) IN (2, 3, 102, 201) ORDER BY id
--> a: [[1001], [1002], [1101]]

-- A function that is evaluated at commit shares the locks of the committing session.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(n);RETURN n;END'
a: BEGIN; SELECT 1 FROM pg_advisory_lock(1); INSERT INTO t VALUES (1), (2)
--> a: 2
b: CREATE INDEX ON t (f(n)) ONLINE
b: SELECT 1 FROM pg_advisory_lock(2)
--> b: [[1]]
b: SELECT 1 FROM pg_advisory_lock(1)
--> b waits
a: COMMIT
--> a: error 40P01
a: SELECT pg_advisory_unlock(1)
--> a: [[true]]
--> b: [[1]]

-- A role that is newer than the read snapshot cannot bypass USAGE. PostgreSQL reports 42501.
a: CREATE SCHEMA closed; CREATE FUNCTION closed.f() RETURNS int RETURN 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT closed.f()
--> b: [[1]]
a: CREATE ROLE newcomer
b: SET ROLE newcomer; CREATE TEMP VIEW v AS SELECT closed.f()
--> b: error 40001
b: ROLLBACK

-- A statement that needs a newer schema than that of its read snapshot can be retried. PostgreSQL runs it.
a: CREATE TABLE t (n int); CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW;END'
a: CREATE TRIGGER f BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: []
c: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> c: []
a: CREATE TABLE audit (n int)
a: CREATE OR REPLACE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO audit VALUES (1);RETURN NEW;END'
b: INSERT INTO t VALUES (1)
--> b: error 40001
b: ROLLBACK
c: DROP TABLE t; TABLE t
--> c: error 42P01
c: ROLLBACK

-- A replaced routine does not read the column that had its name in the read snapshot.
a: CREATE TABLE t (a int, b int); CREATE FUNCTION f() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT sum(a) FROM t'
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: []
a: ALTER TABLE t DROP a; ALTER TABLE t RENAME b TO a
b: SELECT f()
--> b: [[null]]
a: CREATE OR REPLACE FUNCTION f() RETURNS bigint STABLE LANGUAGE sql AS 'SELECT sum(a) / 10 FROM t'
b: SELECT f()
--> b: error 40001
b: SELECT 1
--> b: error 25P02
b: ROLLBACK

-- A search of an index on a stored function still conflicts with a delete after the index has been rebuilt.
a: CREATE FUNCTION f(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN n + 1;END'; CREATE TABLE k (n int)
a: CREATE TABLE t AS SELECT v FROM generate_series(1, 500) v; CREATE INDEX i ON t (f(v))
a: BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO k VALUES (5); SELECT count(*) FROM t WHERE f(v) = 5
--> a: [[1]]
b: REINDEX INDEX i ONLINE
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM k; DELETE FROM t WHERE v = 4; COMMIT
a: COMMIT
--> a: error 40001

-- The code of another owner can neither replace a cursor of the session nor leave one behind.
a: CREATE ROLE u; GRANT CREATE ON SCHEMA public TO u
b: SET SESSION AUTHORIZATION u
b: CREATE FUNCTION f(closes boolean, r refcursor) RETURNS int LANGUAGE plpgsql AS 'BEGIN IF closes THEN CLOSE r;END IF;OPEN r FOR SELECT 2;RETURN 1;END'
b: CREATE MATERIALIZED VIEW replaces AS SELECT f(true, 'c') WITH NO DATA; CREATE MATERIALIZED VIEW leaves AS SELECT f(false, 'd') WITH NO DATA
a: BEGIN; DECLARE c CURSOR FOR SELECT 1; REFRESH MATERIALIZED VIEW leaves; SELECT name FROM pg_cursors
--> a: [[c]]
a: REFRESH MATERIALIZED VIEW replaces
--> a: error 42501

-- An online build evaluates an index with the table's owner as the session user.
a: CREATE ROLE u; GRANT CREATE ON SCHEMA public TO u
b: SET SESSION AUTHORIZATION u; CREATE TABLE t AS SELECT 1 AS n
--> b: 1
b: CREATE FUNCTION f(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN n / (session_user = ''u'')::int;END'
b: CREATE INDEX CONCURRENTLY ON t (f(n))

-- A replaced routine fails only for the tables that it uses, and also if it computes their names.
a: CREATE TABLE t (a int, b int); CREATE FUNCTION f(i int) RETURNS text LANGUAGE plpgsql AS 'BEGIN RETURN 0;END'
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: []
a: ALTER TABLE t DROP a; ALTER TABLE t RENAME b TO a
a: CREATE OR REPLACE FUNCTION f(i int) RETURNS text LANGUAGE plpgsql AS $$DECLARE t int := 1;BEGIN IF i > 0 THEN EXECUTE 'SELECT sum(a) FROM ' || chr(i) INTO t;END IF;RETURN t;END$$
b: SELECT f(0)
--> b: [[1]]
b: SELECT f(116)
--> b: error 40001
b: ROLLBACK

-- An aborted transaction rejects a statement before it reports any error of its analysis.
a: CREATE TABLE t (n int); INSERT INTO t VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: [[1]]
a: UPDATE t SET n = 2
--> a: 1
b: UPDATE t SET n = 3
--> b: error 40001
b: ALTER TABLE t ADD x int
--> b: error 25P02
b: UPDATE t SET x = 1
--> b: error 25P02
b: SELECT * FROM missing
--> b: error 25P02
b: SELECT 1 + 'a'
--> b: error 25P02
b: SET work_mem = '1MB'
--> b: error 25P02
b: SHOW search_path
--> b: error 25P02
b: EXPLAIN TABLE t
--> b: error 25P02
b: PREPARE p AS SELECT 1
--> b: error 25P02
b: EXECUTE missing
--> b: error 25P02
b: ROLLBACK
