-- A migration locks a table that it reads. An idle one, such as a history table, does not end the online phase.
m: CREATE TABLE t (id int); CREATE TABLE history (id serial, version int)
m: SET online_ddl = require; BEGIN; SELECT count(*) FROM history; ALTER TABLE t ADD a int
m: INSERT INTO history (version) SELECT count(*) FROM history; SELECT count(*) FROM information_schema.tables WHERE table_name = 't'
--> m: [[1]]
w: INSERT INTO t VALUES (1)
--> w: 1
m: CREATE INDEX ON t (id)
w: INSERT INTO history (version) VALUES (9)
--> w waits
m: COMMIT
--> w: 1

-- Under require, a job does not run while a writer waits for a table that the migration has read.
m: CREATE TABLE t (id int); CREATE TABLE u (id int)
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; TABLE u
--> m: []
w: INSERT INTO u VALUES (1)
--> w waits
m: CREATE INDEX ON t (id)
--> m: error 0A000
m: ROLLBACK
--> w: 1

-- A table that others are writing is locked together with the altered ones, so no writer has to yield.
m: CREATE TABLE t (id int); CREATE TABLE u (id int)
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int
w: INSERT INTO u VALUES (1)
--> w: 1
m: TABLE u
--> m: [[1]]
w: BEGIN; INSERT INTO t VALUES (1); INSERT INTO u VALUES (2)
--> w waits
m: COMMIT
--> w: 1

-- A writer that needs a read table after an altered one loses the deadlock.
m: CREATE TABLE t (id int); CREATE TABLE u (id int)
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; TABLE u
--> m: []
w: BEGIN; INSERT INTO t VALUES (1); INSERT INTO u VALUES (2)
--> w waits
m: COMMIT
--> w: error 40001

-- If a single statement needs both, it restarts, even after it has drawn from a sequence.
m: CREATE TABLE t (id serial); CREATE TABLE u (id int)
m: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN INSERT INTO u VALUES (new.id);RETURN NULL;EXCEPTION WHEN OTHERS THEN RETURN NULL;END$$
m: CREATE TRIGGER f AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int DEFAULT 7; TABLE u
--> m: []
w: BEGIN; INSERT INTO t DEFAULT VALUES
--> w waits
m: COMMIT
--> w: 1
w: SELECT * FROM t, u
--> w: [[2, 7, 2]]

-- A read before the first DDL must still be current, even if the setting comes later.
m: CREATE TABLE t (id int); CREATE TABLE copy (id int)
m: BEGIN; INSERT INTO copy TABLE t
w: INSERT INTO t VALUES (1)
--> w: 1
m: SET LOCAL online_ddl = prefer; DROP TABLE t
--> m: error 40001

-- A value that the migration has drawn stays valid, although another session has drawn since.
m: CREATE SEQUENCE s; SET online_ddl = prefer; BEGIN; SELECT nextval('s')
--> m: [[1]]
w: SELECT nextval('s')
--> w: [[2]]
m: DROP SEQUENCE s
m: COMMIT; SELECT to_regclass('s') IS NULL
--> m: [[true]]

-- An insert reads nothing, and DDL on temporary objects starts no migration.
m: CREATE TABLE t (id int); CREATE TABLE u (id int)
m: SET online_ddl = prefer; BEGIN; INSERT INTO t VALUES (1)
--> m: 1
w: INSERT INTO t VALUES (2)
--> w: 1
m: CREATE INDEX ON u (id); COMMIT
m: BEGIN; CREATE TEMP TABLE n (id serial PRIMARY KEY); CREATE TEMP TABLE c AS TABLE t; CREATE INDEX ON c (id); DROP TABLE c
w: INSERT INTO t VALUES (3)
--> w: 1

-- A result outlasts a rollback to a savepoint, and so does its lock.
m: CREATE TABLE t (id int)
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; SAVEPOINT s; TABLE t; ROLLBACK TO s
w: INSERT INTO t VALUES (1)
--> w waits
m: COMMIT
--> w: 1

-- Rolling back all DDL ends the migration.
m: CREATE TABLE t (id int)
m: SET online_ddl = prefer; BEGIN; SAVEPOINT s; ALTER TABLE t ADD a int; TABLE t; ROLLBACK TO s
w: INSERT INTO t VALUES (1)
--> w: 1
m: ALTER TABLE t ADD b int
--> m: error 40001

-- A migration with a read snapshot reads the rows that were written during its jobs.
m: CREATE TABLE t (id int); CREATE TABLE u (id int)
m: SET online_ddl = prefer; BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT 1; ALTER TABLE t ALTER id TYPE text
w: INSERT INTO t VALUES (1); INSERT INTO u VALUES (2)
--> w: 1
m: SELECT * FROM t, u
--> m: [[1, 2]]
m: COMMIT

-- A stable function cuts over in the middle of an insert, and sees the converted rows that it has waited for.
m: CREATE TABLE t (a int); CREATE TABLE u (id serial PRIMARY KEY, n numeric)
m: CREATE FUNCTION total(i int) RETURNS numeric STABLE LANGUAGE plpgsql AS $$BEGIN IF i < 3000 THEN RETURN 0;END IF;RETURN (SELECT sum(a) FROM t);END$$
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER a TYPE numeric USING a + 0.5
w: BEGIN; INSERT INTO t VALUES (1)
--> w: 1
m: INSERT INTO u (n) SELECT total(i) FROM generate_series(1, 3000) i
--> m waits
w: COMMIT
--> m: 3000
m: UPDATE t SET a = a + 1; COMMIT; SELECT count(*), sum(n), (TABLE t) FROM u
--> m: [[3000, 1.5, 2.5]]

-- A default that reads the altered table needs the blocking form.
m: CREATE TABLE t (id int); INSERT INTO t VALUES (1)
--> m: 1
m: CREATE FUNCTION total() RETURNS bigint STABLE LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT count(*) FROM t);END$$
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER id TYPE text; ALTER TABLE t ADD n bigint DEFAULT total()
w: INSERT INTO t (id) VALUES ('2')
--> w waits
m: COMMIT
--> w: 1

-- Writers fill a new serial column, so reading its sequence cuts over.
m: CREATE TABLE t (a int); INSERT INTO t VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD id serial UNIQUE; SELECT last_value FROM t_id_seq
--> m: [[1]]
w: INSERT INTO t VALUES (2)
--> w waits
m: COMMIT
--> w: 1

-- New bounds of a sequence must hold at the commit.
m: CREATE SEQUENCE s; SET online_ddl = prefer; BEGIN; ALTER SEQUENCE s MAXVALUE 2
w: SELECT nextval('s'), nextval('s'), nextval('s')
--> w: [[1, 2, 3]]
m: COMMIT
--> m: error 22023

-- A definition that the migration has read in the catalogs must be current when it uses the table.
m: CREATE TABLE t (id int)
m: SET online_ddl = prefer; BEGIN; SELECT column_name::text FROM information_schema.columns WHERE table_name = 't'
--> m: [[id]]
w: ALTER TABLE t ADD a int; CREATE TABLE other (id int)
m: CREATE TABLE copy (id int)
m: INSERT INTO copy SELECT id FROM t
--> m: error 40001

-- A write that only an uncommitted constraint rejects waits for the outcome. Other errors are reported at once.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (id int PRIMARY KEY, a int, b text); INSERT INTO p VALUES (1); INSERT INTO t VALUES (1, 1, '1')
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p, ADD CHECK (id < 9), ALTER b TYPE int USING b::int
a: INSERT INTO t VALUES (1, 1, '1')
--> a: error 23505
a: INSERT INTO t VALUES (2, 2, '2')
--> a waits
b: INSERT INTO t VALUES (9, NULL, '9')
--> b waits
c: INSERT INTO t VALUES (3, NULL, 'x')
--> c waits
d: DELETE FROM p
--> d waits
e: BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (10)
--> e: error 40001
m: ROLLBACK
--> a: 1
--> b: 1
--> c: 1
--> d: 1

-- A deferred constraint is checked at the writer's commit.
m: CREATE TABLE t (a int); INSERT INTO t VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD UNIQUE (a) INITIALLY DEFERRED
w: BEGIN; INSERT INTO t VALUES (1); COMMIT
--> w: error 40001

-- So is a row that was written before the job.
m: CREATE TABLE t (a int)
w: BEGIN; INSERT INTO t VALUES (NULL)
--> w: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER a SET NOT NULL
w: COMMIT
--> w: error 40001

-- TRUNCATE starts a migration too.
m: CREATE TABLE t (id int); CREATE TABLE copy (id int)
m: SET online_dml = on; SET online_ddl = prefer; BEGIN; INSERT INTO copy TABLE t RETURNING id
--> m: []
w: INSERT INTO t VALUES (1)
--> w: 1
m: TRUNCATE t
--> m: error 40001
m: ROLLBACK; BEGIN; INSERT INTO copy TABLE t
--> m: 1
w: INSERT INTO t VALUES (2)
--> w: 1
m: TRUNCATE t; COMMIT; SELECT count(*) FROM copy
--> m: [[2]]

-- A DO block in auto-commit mode can read before its first statement.
m: CREATE TABLE t (id int); CREATE SEQUENCE s; SET online_ddl = prefer
w: SELECT pg_advisory_lock(1) IS NULL
--> w: [[false]]
m: DO $$DECLARE n int := nextval('s');BEGIN PERFORM pg_advisory_xact_lock(1);DROP SEQUENCE s;END$$
--> m waits
w: SELECT nextval('s'), pg_advisory_unlock(1)
--> m: 0
--> w: [[2, true]]
m: SELECT to_regclass('s') IS NULL
--> m: [[true]]

-- A violation that a handler catches is a read.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int REFERENCES p); SET online_ddl = prefer
w: BEGIN; INSERT INTO p VALUES (1)
--> w: 1
m: BEGIN; CREATE TABLE n (id int); DO $$BEGIN INSERT INTO c VALUES (1);EXCEPTION WHEN OTHERS THEN NULL;END$$
--> m waits
w: COMMIT
--> m: 0
m: TABLE c
--> m: [[1]]

-- A writer waits only for the migration that it conflicts with, and only until the job is undone.
m: CREATE TABLE t (a int); CREATE TABLE u (a int); SET online_ddl = prefer
n: SET online_ddl = prefer; BEGIN; ALTER TABLE u ALTER a SET NOT NULL
m: BEGIN; CREATE TABLE x (a int); SAVEPOINT s; ALTER TABLE t ALTER a SET NOT NULL
w: INSERT INTO t VALUES (NULL)
--> w waits
m: ROLLBACK TO s
--> w: 1

-- A restart would change the result of currval.
m: CREATE TABLE t (a int, b int, c int); CREATE SEQUENCE s; SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER c SET NOT NULL
w: SELECT nextval('s'); INSERT INTO t VALUES (currval('s'), nextval('s'))
--> w: error 40001

-- The oldest version that a table was read from counts.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int REFERENCES p); INSERT INTO p VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> m: [[1]]
w: INSERT INTO c VALUES (1)
--> w: 1
m: DO $$BEGIN DELETE FROM p;EXCEPTION WHEN foreign_key_violation THEN NULL;END$$; TABLE c; DROP TABLE c
--> m: error 40001

-- The rows of a blocking rewrite are still those of the table.
m: CREATE TABLE t (a float8); SET online_ddl = prefer; BEGIN; CREATE TABLE x (a int)
m: SAVEPOINT s; ALTER TABLE t ALTER a TYPE float8 USING a * random(); TABLE t; ROLLBACK TO s
w: INSERT INTO t VALUES (1)
--> w waits
m: COMMIT
--> w: 1

-- TRUNCATE does not follow a foreign key that rolls back.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int); INSERT INTO c VALUES (NULL)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p
w: TRUNCATE p CASCADE; SELECT count(*) FROM c
--> w waits
m: ROLLBACK
--> w: [[1]]

-- A NOT VALID check must fit the new type.
m: CREATE TABLE t (a int); ALTER TABLE t ADD CHECK (a < 9) NOT VALID; ALTER TABLE t ALTER a TYPE text ONLINE
--> m: error 42883
m: SET online_ddl = require; ALTER TABLE t ALTER a TYPE text
--> m: error 42883

-- A copy of a definition must not lack a new key.
m: CREATE TABLE t (a int); SET online_ddl = prefer; BEGIN; CREATE TABLE copy (LIKE t INCLUDING ALL)
w: CREATE UNIQUE INDEX ON t (a)
m: SELECT count(*) FROM pg_class WHERE relname = 'other'; INSERT INTO copy TABLE t
m: COMMIT; INSERT INTO copy VALUES (1), (1)
--> m: error 23505

-- Two migrations take turns at a history table.
m: CREATE TABLE h (a int); SET online_ddl = prefer; BEGIN; CREATE TABLE t (a int); TABLE h
--> m: []
n: SET online_ddl = prefer; BEGIN; CREATE TABLE u (a int); TABLE h
--> n waits
m: INSERT INTO h VALUES (1); COMMIT
--> n: [[1]]

-- A failed statement starts no migration.
m: CREATE TABLE t (a int); SET online_ddl = prefer; BEGIN; TABLE t; ALTER TABLE t ADD a int
--> m: error 42701
w: INSERT INTO t VALUES (1)
--> w: 1

-- A job checks the lengths of keys for a change to the LSM engine, also those of a later index.
m: CREATE TABLE t (a text UNIQUE, b text) WITH (engine = 'memory'); INSERT INTO t VALUES ('a', repeat('b', 20000))
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t SET (engine = 'lsm')
m: CREATE INDEX ON t (b)
--> m: error 54000
w: INSERT INTO t VALUES ('b')
--> w: 1
w: INSERT INTO t VALUES (repeat('a', 20000))
--> w waits
m: ROLLBACK
--> w: 1
m: ALTER TABLE t SET (engine = 'lsm')
--> m: error 54000
m: DELETE FROM t WHERE length(a) > 1; ALTER TABLE t SET (engine = 'lsm') ONLINE

-- The limit on an uncommitted index does not reject a writer for good.
m: CREATE TABLE t (a text) WITH (engine = 'lsm'); SET online_ddl = require; BEGIN; CREATE INDEX ON t (a)
w: INSERT INTO t VALUES (repeat('a', 20000))
--> w waits
m: ROLLBACK
--> w: 1

-- A second cut-over keeps the rows that were written after the first.
m: CREATE TABLE t (a int); CREATE TABLE u (a int); SET online_ddl = prefer; BEGIN; ALTER TABLE t ALTER a TYPE text
w: INSERT INTO t VALUES (1)
--> w: 1
m: INSERT INTO t VALUES ('2'); ALTER TABLE u ADD b int; TABLE t
--> m: [[1], [2]]

-- A migration keeps the views and routines that it has used: in a query, in PL/pgSQL, in a trigger and in a stored query.
m: CREATE VIEW v AS SELECT 1 a; CREATE FUNCTION f() RETURNS int RETURN 1; CREATE FUNCTION g() RETURNS int RETURN 1
m: CREATE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new;END'; CREATE FUNCTION i() RETURNS int RETURN 1
m: CREATE TABLE t (a int); CREATE TRIGGER h BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION h()
m: SET online_ddl = require; BEGIN; CREATE TABLE u AS SELECT i(); DO 'DECLARE a int := g();BEGIN END'; SELECT f() FROM v
--> m: [[1]]
m: INSERT INTO t VALUES (1)
--> m: 1
a: CREATE OR REPLACE VIEW v AS SELECT 2 a
--> a waits
b: CREATE OR REPLACE FUNCTION f() RETURNS int RETURN 2
--> b waits
c: DROP FUNCTION g
--> c waits
d: CREATE OR REPLACE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL;END'
--> d waits
e: DROP FUNCTION i
--> e waits
w: INSERT INTO t VALUES (f())
--> w: 1
m: COMMIT
--> a: 0
--> b: 0
--> c: 0
--> d: 0
--> e: 0

-- A migration waits for an uncommitted definition, and then uses it.
m: CREATE FUNCTION f() RETURNS int RETURN 1; CREATE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL;END'
m: CREATE TABLE t (a int); CREATE TRIGGER h BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION h()
a: BEGIN; CREATE OR REPLACE FUNCTION f() RETURNS int RETURN 2
b: BEGIN; CREATE OR REPLACE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new;END'
m: SET online_ddl = prefer; BEGIN; CREATE TABLE u (a int); INSERT INTO t VALUES (f()) RETURNING a
--> m waits
a: COMMIT
b: COMMIT
--> m: [[2]]

-- A function that was called before the first DDL must still be current. The transaction's own change does not count.
m: CREATE FUNCTION f() RETURNS int RETURN 1; SET online_ddl = prefer; BEGIN; SELECT f()
--> m: [[1]]
w: CREATE OR REPLACE FUNCTION f() RETURNS int RETURN 2
m: CREATE TABLE t (a int)
--> m: error 40001
m: ROLLBACK; BEGIN; SELECT f(); CREATE OR REPLACE FUNCTION f() RETURNS int RETURN 3; SELECT f()
--> m: [[3]]

-- A copy of a definition must not lack a new comment.
m: CREATE TABLE t (a int); SET online_ddl = prefer; BEGIN; CREATE TABLE copy (LIKE t INCLUDING ALL)
w: COMMENT ON COLUMN t.a IS 'new'
m: DROP TABLE t
m: COMMIT; SELECT col_description('copy'::regclass, 1)
--> m: [[new]]

-- A writer does not continue in the old body of a routine after a migration has moved its table.
m: CREATE TABLE t (a int); CREATE TABLE l (a int); CREATE PROCEDURE p() LANGUAGE plpgsql AS 'BEGIN INSERT INTO l VALUES (1);END'
m: CREATE PROCEDURE q() LANGUAGE plpgsql AS 'BEGIN INSERT INTO l VALUES (2);COMMIT;END'
m: CREATE FUNCTION h() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN CALL p();RETURN new;END'
m: CREATE TRIGGER h AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION h()
m: SET online_ddl = prefer; BEGIN; CREATE TABLE n AS SELECT * FROM l WHERE random() < 2; DROP PROCEDURE q
m: CREATE OR REPLACE PROCEDURE p() LANGUAGE sql AS 'INSERT INTO n VALUES (1)'
a: INSERT INTO t VALUES (1)
--> a waits
b: CALL p()
--> b waits
c: CALL q()
--> c waits
m: COMMIT
--> a: 1
--> b: error 40001
--> c: error 40001
m: BEGIN; DROP TABLE l; CREATE TABLE l AS SELECT * FROM n WHERE random() < 2; DROP TABLE n
m: CREATE OR REPLACE PROCEDURE p() LANGUAGE sql AS 'INSERT INTO l VALUES (3)'
a: INSERT INTO t VALUES (1)
--> a waits
m: COMMIT
--> a: 1
m: TABLE l
--> m: [[1], [3]]

-- A definition that the transaction itself has rolled back is not stale.
m: CREATE VIEW k AS SELECT 1 x; SET online_ddl = prefer; BEGIN; SAVEPOINT a; CREATE OR REPLACE VIEW k AS SELECT 2 x; TABLE k
--> m: [[2]]
m: ROLLBACK TO a; CREATE TABLE n (x int)

-- The first statement of a migration and a PL/pgSQL expression also use a definition that they have waited for.
w: CREATE FUNCTION f() RETURNS int RETURN 1; CREATE FUNCTION h() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN f();END'
w: BEGIN; CREATE OR REPLACE FUNCTION f() RETURNS int RETURN 2
m: SET online_ddl = prefer; BEGIN; CREATE TABLE t AS SELECT f(); TABLE t
--> m waits
n: SET online_ddl = prefer; BEGIN; CREATE TABLE u (a int); SELECT h()
--> n waits
w: COMMIT
--> m: [[2]]
--> n: [[2]]

-- DDL that skips its work starts a migration too, also if a handler catches the error.
m: CREATE TABLE t (id int); CREATE TABLE archive (id int); SET online_dml = on; SET online_ddl = prefer
m: BEGIN; CREATE TABLE IF NOT EXISTS archive (id int); INSERT INTO archive TABLE t
w: INSERT INTO t VALUES (1)
--> w: 1
m: DELETE FROM t; COMMIT; TABLE archive
--> m: [[1]]
m: BEGIN; DROP INDEX IF EXISTS missing; TABLE t
--> m: []
w: INSERT INTO t VALUES (2)
--> w waits
m: COMMIT
--> w: 1
m: BEGIN; DO $$BEGIN CREATE TABLE archive (id int);EXCEPTION WHEN duplicate_table THEN NULL;END$$; SELECT count(*) FROM t
--> m: [[1]]
w: INSERT INTO t VALUES (3)
--> w waits
m: COMMIT
--> w: 1

-- Skipped DDL on a temporary table does not, and neither does a refresh.
m: CREATE TABLE t (id int); CREATE TEMP TABLE n (id int); CREATE MATERIALIZED VIEW v AS TABLE t; SET online_ddl = prefer
m: BEGIN; CREATE TEMP TABLE IF NOT EXISTS n (id int); ALTER TABLE n ADD IF NOT EXISTS id int; TRUNCATE n
m: REFRESH MATERIALIZED VIEW v; TABLE t
--> m: []
w: INSERT INTO t VALUES (1)
--> w: 1

-- A row that makes DDL fail has been read if a handler acts on the error.
m: CREATE TABLE t (a text); INSERT INTO t VALUES ('x'); SET online_ddl = prefer; BEGIN
m: DO $$BEGIN ALTER TABLE t ALTER a TYPE int USING a::int;EXCEPTION WHEN OTHERS THEN ALTER TABLE t ALTER a TYPE int USING NULL;END$$
w: UPDATE t SET a = '5'
--> w waits
m: COMMIT
--> w: 1
w: TABLE t
--> w: [[5]]

-- A read before the first DDL fails the migration if other names have changed its result.
m: CREATE TABLE t (a int, b int); CREATE TABLE u AS SELECT 1 a, 2 b; SET online_ddl = prefer; BEGIN; TABLE t
--> m: []
w: ALTER TABLE t RENAME TO old; ALTER TABLE u RENAME TO t
m: DROP TABLE t
--> m: error 40001
m: ROLLBACK; BEGIN; SELECT a FROM t
--> m: [[1]]
w: ALTER TABLE t RENAME a TO c; ALTER TABLE t RENAME b TO a
m: ALTER TABLE t DROP a
--> m: error 40001

-- As in PostgreSQL, rolling back ALTER SEQUENCE restores the position, but a later savepoint does not.
m: CREATE SEQUENCE s AS int; SET online_ddl = require; BEGIN; ALTER SEQUENCE s AS bigint
w: SELECT nextval('s')
--> w: [[1]]
m: SELECT nextval('s'), setval('s', 3000000000), nextval('s')
--> m: [[2, 3000000000, 3000000001]]
m: ROLLBACK; BEGIN; ALTER SEQUENCE s INCREMENT 10
w: SELECT nextval('s')
--> w: [[2]]
m: SAVEPOINT a; SELECT nextval('s')
--> m: [[12]]
m: ROLLBACK TO a; SELECT nextval('s')
--> m: [[22]]
m: ROLLBACK TO a; COMMIT; BEGIN; ALTER SEQUENCE s INCREMENT 100
w: SELECT nextval('s')
--> w: [[32]]
m: COMMIT; SELECT nextval('s')
--> m: [[132]]

-- A second ALTER SEQUENCE continues after the values that were drawn in a savepoint, unless the first was undone too.
m: CREATE SEQUENCE s; SET online_ddl = require; BEGIN; ALTER SEQUENCE s INCREMENT 10; SAVEPOINT a; SELECT nextval('s')
--> m: [[1]]
m: ROLLBACK TO a; ALTER SEQUENCE s INCREMENT 1; SELECT nextval('s'), setval('s', 50)
--> m: [[2, 50]]
m: ROLLBACK TO a; SELECT nextval('s')
--> m: [[11]]
m: ROLLBACK TO a; ALTER SEQUENCE s RENAME TO r; COMMIT; SELECT nextval('r')
--> m: [[21]]
m: BEGIN; SAVEPOINT a; ALTER SEQUENCE r INCREMENT 5; SELECT nextval('r')
--> m: [[26]]
m: ROLLBACK TO a; ALTER SEQUENCE r INCREMENT 2; SELECT nextval('r')
--> m: [[23]]

-- The outcome of undone DDL counts as a read once the migration discards values.
m: CREATE TABLE a (id int, x int); SET online_ddl = prefer; BEGIN; SAVEPOINT s; ALTER TABLE a ADD CHECK (false)
m: ROLLBACK TO s; DROP TABLE a; CREATE TABLE a (id bigint, x int)
w: INSERT INTO a VALUES (1)
--> w waits
m: COMMIT
--> w: 1
m: BEGIN; SAVEPOINT s; ALTER TABLE a ADD CHECK (x IS NULL); ROLLBACK TO s
w: INSERT INTO a VALUES (2, 2)
--> w: 1
m: ALTER TABLE a DROP x
--> m: error 40001
m: ROLLBACK; BEGIN; SAVEPOINT s; ALTER TABLE a ALTER x SET NOT NULL
--> m: error 23502
m: ROLLBACK TO s
w: UPDATE a SET x = 1 WHERE id = 1
--> w: 1
m: ALTER TABLE a ALTER x SET NOT NULL, ALTER x TYPE bigint
w: INSERT INTO a VALUES (3, 3)
--> w: 1
m: ALTER TABLE a ALTER x TYPE bigint USING 0
--> m: error 40001

-- A migration that waits to read a table yields to the cut-over of another.
m: CREATE TABLE t (a int); SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD b int
n: SET online_ddl = prefer; BEGIN; CREATE TABLE copy AS TABLE t; ALTER TABLE t DROP a; SELECT count(b) FROM copy
--> n waits
m: COMMIT
--> n: [[0]]
n: COMMIT
m: BEGIN; ALTER TABLE t ADD c int
n: BEGIN; UPDATE t SET b = 1; ALTER TABLE t ALTER b SET NOT NULL
--> n waits
m: COMMIT
--> n: 0

-- The size of a table is a read of its rows.
m: CREATE TABLE t (a int); SET online_ddl = prefer; BEGIN
m: DO $$BEGIN IF pg_relation_size('t') = 0 THEN DROP TABLE t;CREATE TABLE t (a bigint);END IF;END$$
w: INSERT INTO t VALUES (1)
--> w waits
m: COMMIT
--> w: 1

-- A handler does not act on the error of a row that has been repaired since.
m: CREATE TABLE t (a text); INSERT INTO t VALUES ('x'); SET online_ddl = prefer
w: BEGIN; UPDATE t SET a = '5'
--> w: 1
m: DO $$BEGIN ALTER TABLE t ALTER a TYPE int USING a::int;EXCEPTION WHEN OTHERS THEN ALTER TABLE t ALTER a TYPE int USING NULL;END$$
--> m waits
w: COMMIT
--> m: 0
m: TABLE t
--> m: [[5]]

-- A failed validation is a read too.
m: CREATE TABLE t (a int); INSERT INTO t VALUES (0); ALTER TABLE t ADD CONSTRAINT c CHECK (a > 0) NOT VALID; SET online_ddl = prefer
m: BEGIN; DO $$BEGIN ALTER TABLE t VALIDATE CONSTRAINT c;EXCEPTION WHEN check_violation THEN NULL;END$$
w: UPDATE t SET a = 1
--> w waits
m: COMMIT
--> w: 1

-- The values that a migration has drawn do not make its own read of the sequence stale.
m: CREATE SEQUENCE s; SET online_ddl = prefer; BEGIN; SAVEPOINT a; ALTER SEQUENCE s INCREMENT 10; SELECT nextval('s')
--> m: [[1]]
m: ROLLBACK TO a; SELECT nextval('s'); CREATE TABLE t (a int); COMMIT

-- A size locks only a table that the user may read.
m: CREATE TABLE t (a int); CREATE ROLE reporter; SET ROLE reporter; SET online_ddl = prefer
m: BEGIN; DROP TABLE IF EXISTS missing; SELECT pg_relation_size('t')
--> m: [[0]]
w: INSERT INTO t VALUES (1)
--> w: 1

-- A small write that the first DDL repeats as a stage keeps its generated key.
m: CREATE TABLE t (id serial PRIMARY KEY, a int); SET online_ddl = require
m: BEGIN; INSERT INTO t (a) VALUES (1), (2); ALTER TABLE t ALTER a SET NOT NULL
w: INSERT INTO t (a) VALUES (3)
--> w: 1
m: COMMIT; TABLE t
--> m: [[1, 1], [2, 2], [3, 3]]

-- currval does not return the key of a row that a repair has replaced.
m: CREATE TABLE s (id int PRIMARY KEY, a int); CREATE TABLE t (id serial, a int); INSERT INTO s VALUES (1, 1)
--> m: 1
m: SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE s ADD b int; INSERT INTO t (a) SELECT a FROM s WHERE id = 1
--> m: 1
w: UPDATE s SET a = 2
--> w: 1
m: SELECT currval('t_id_seq')
--> m: [[2]]
m: COMMIT; TABLE t
--> m: [[2, 2]]

-- A stage without rows may still draw from a sequence before a later setval.
m: CREATE TABLE t (id int, n bigint); CREATE SEQUENCE s; SET online_ddl = require
m: BEGIN; ALTER TABLE t ADD b int; UPDATE t SET n = nextval('s')
w: INSERT INTO t VALUES (9)
--> w: 1
m: SELECT setval('s', 1000); COMMIT; SELECT n FROM t
--> m: [[1]]

-- A cascade reaches an orphan whose parent a writer has added.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int); INSERT INTO c VALUES (7)
--> m: 1
m: ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE NOT VALID; SET online_ddl = prefer
m: BEGIN; ALTER TABLE p ADD b int; DELETE FROM p
w: INSERT INTO p VALUES (7)
--> w: 1
m: COMMIT; TABLE c
--> m: []

-- A stage is planned again if the indexes of its table change while it waits for another migration.
m: CREATE TABLE t (id int); CREATE INDEX i ON t (id); INSERT INTO t VALUES (1)
--> m: 1
m: SET online_ddl = require; BEGIN; DROP INDEX i
w: SET online_ddl = require; BEGIN; CREATE TABLE u (id int)
w: UPDATE t SET id = 2
--> w waits
m: COMMIT
--> w: 1
w: COMMIT; TABLE t
--> w: [[2]]

-- A result that the client has read keeps the sources of its stage unchanged, even after a rollback to a savepoint.
m: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; CREATE TABLE copy AS TABLE t; SAVEPOINT s
a: UPDATE t SET n = 2
--> a: 1
m: SELECT n FROM copy
--> m: [[2]]
m: ROLLBACK TO s
a: UPDATE t SET n = 3
--> a waits
m: COMMIT
--> a: 1
m: SELECT n FROM copy
--> m: [[2]]

-- A stage that runs again as a whole passes on only the rows whose values differ, so one more value is drawn.
a: CREATE SEQUENCE s; CREATE TABLE few (v int); CREATE TABLE t AS SELECT id, 0 AS n, 0 AS m FROM generate_series(1, 1500) id
--> a: 1500
a: SET online_dml = on; SET online_ddl = require; BEGIN; UPDATE t SET n = (SELECT count(*) FROM few WHERE v > t.id); UPDATE t SET m = nextval('s')
--> a: 1500
b: INSERT INTO few VALUES (2)
--> b: 1
a: COMMIT; SELECT sum(n), max(m) FROM t
--> a: [[1, 1501]]

-- A backfill stops for a writer that waits for an earlier read, before it reaches its last row.
m: CREATE TABLE t AS SELECT id, 0 AS n FROM generate_series(1, 9000) id; CREATE TABLE other (v int)
m: SET online_ddl = require; BEGIN; CREATE TABLE unrelated (); SELECT count(*) FROM other
--> m: [[0]]
w: INSERT INTO other VALUES (1)
--> w waits
m: UPDATE t SET n = 1 / (id - 9000)
--> m: error 0A000
m: ROLLBACK
--> w: 1

-- An UPDATE OF trigger does not prevent a backfill of another column, and still fires for writers.
m: CREATE TABLE log (id int); CREATE TABLE t AS SELECT id, 0 AS s, 0 AS n FROM generate_series(1, 1500) id
--> m: 1500
m: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (NEW.id);RETURN NULL;END'
m: CREATE TRIGGER g AFTER UPDATE OF s ON t FOR EACH ROW EXECUTE FUNCTION f()
m: UPDATE t SET s = 1 ONLINE
--> m: error 0A000
m: SET online_dml = on; SET online_ddl = require; BEGIN; UPDATE t SET n = s + 1
--> m: 1500
w: UPDATE t SET s = 5 WHERE id = 7
--> w: 1
m: COMMIT; SELECT sum(n), (SELECT sum(id) FROM log) FROM t
--> m: [[1505, 7]]

-- An upsert also applies to a row that a writer saves with the same values.
m: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (5, 0)
--> m: 1
m: SET online_dml = on; SET online_ddl = require; BEGIN; CREATE TABLE other (); INSERT INTO t VALUES (5, 9) ON CONFLICT (id) DO UPDATE SET n = 9
--> m: 1
w: UPDATE t SET n = 0
--> w: 1
m: COMMIT; TABLE t
--> m: [[5, 9]]

-- A backfill cannot change a primary key through a generated column.
m: CREATE TABLE t (n int, id int GENERATED ALWAYS AS (n * 2) STORED PRIMARY KEY); INSERT INTO t VALUES (1), (-1)
--> m: 2
m: UPDATE t SET n = -n ONLINE
--> m: error 0A000

-- A rewrite of the referenced table must satisfy a foreign key that has been added before its commit.
a: CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1); CREATE TABLE t (p int); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE p ALTER id TYPE int USING id + 1000
b: ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES p ONLINE
a: COMMIT
--> a: error 23503

-- TRUNCATE does not cascade along the temporary foreign key of a job.
a: CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1); CREATE TABLE t (p int); INSERT INTO t VALUES (1), (1)
--> a: 2
b: ALTER TABLE t ADD FOREIGN KEY (p) REFERENCES p, ADD CHECK (p > 0) ONLINE NOWAIT WITH (max_rows_per_second = 1); ALTER JOB t PAUSE
a: TRUNCATE p CASCADE
--> a: error 0A000
b: ALTER JOB t CANCEL

-- A writer can defer a foreign key while a migration replaces it.
m: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (p int CONSTRAINT k REFERENCES p DEFERRABLE)
m: SET online_ddl = require; BEGIN; ALTER TABLE t DROP CONSTRAINT k, ADD CONSTRAINT k FOREIGN KEY (p) REFERENCES p ON DELETE SET NULL DEFERRABLE
w: BEGIN; SET CONSTRAINTS k DEFERRED; INSERT INTO t VALUES (1); INSERT INTO p VALUES (1); COMMIT
m: COMMIT; TABLE t
--> m: [[1]]

-- A job fails if writers have passed the new bounds of its sequence.
w: CREATE TABLE t (id int GENERATED ALWAYS AS IDENTITY, a text); INSERT INTO t (a) SELECT generate_series(1, 30)
--> w: 30
m: ALTER TABLE t ALTER id SET MAXVALUE 35 SET CYCLE, ALTER a TYPE int USING a::int ONLINE NOWAIT WITH (max_rows_per_second = 1)
w: INSERT INTO t (a) SELECT generate_series(1, 10)
--> w: 10
m: ALTER JOB t SET (max_rows_per_second = DEFAULT); ALTER JOB t WAIT
--> m: error 22023

-- A changed definition repeats a backfill even if it hides the changed rows from the filter.
w: CREATE DOMAIN d AS int; CREATE TABLE t AS SELECT 1 AS id
--> w: 1
w: CREATE FUNCTION fits(x int) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS $$BEGIN PERFORM x::d;RETURN true;EXCEPTION WHEN others THEN RETURN false;END$$
m: SET online_ddl = require; BEGIN; CREATE TABLE n (id int); INSERT INTO n SELECT id FROM t WHERE fits(id)
--> m: 1
w: ALTER DOMAIN d ADD CHECK (VALUE > 1); DELETE FROM t
--> w: 1
m: COMMIT
m: TABLE n
--> m: []

-- Objects of the same name in another schema do not affect a backfill.
m: CREATE SCHEMA a; CREATE SCHEMA b; CREATE SEQUENCE a.s; CREATE TABLE b.copy (id int)
m: CREATE TABLE a.t AS SELECT id, 0::bigint AS n FROM generate_series(1, 1500) id
--> m: 1500
m: CREATE FUNCTION a.g(x bigint) RETURNS bigint LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN -x;END'
m: CREATE FUNCTION a.f(x bigint) RETURNS bigint LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN a.g(x);END'
m: CREATE FUNCTION b.g() RETURNS int LANGUAGE sql AS 'SELECT max(id) FROM b.copy'
m: SET online_dml = on; SET online_ddl = require; BEGIN; CREATE TABLE a.copy AS TABLE a.t; UPDATE a.t SET n = a.f(nextval('a.s'))
--> m: 1500
w: CREATE SEQUENCE b.s; INSERT INTO a.t VALUES (0, 0)
--> w: 1
m: COMMIT; SELECT count(*), (SELECT count(*) FROM a.copy) FROM a.t WHERE n < 0
--> m: [[1501, 1501]]

-- A backfill runs again if a new object on the search path hides one that it names.
m: CREATE SCHEMA a; CREATE SEQUENCE s; SET search_path = a, public
m: CREATE TABLE public.t AS SELECT id, 0::bigint AS n FROM generate_series(1, 1500) id
--> m: 1500
m: CREATE FUNCTION public.f() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN nextval(''s''::text);END'
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD b int; UPDATE t SET n = f()
--> m: 1500
w: CREATE SEQUENCE a.s; INSERT INTO t VALUES (0, 0)
--> w: 1
m: COMMIT
m: SELECT count(DISTINCT n), (SELECT last_value FROM a.s) FROM t
--> m: [[1501, 1502]]

-- Rows that were written before a unique index became active may violate it, so their writer does not rely on it.
m: CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL); INSERT INTO t VALUES (1, 1)
--> m: 1
w: BEGIN; INSERT INTO t VALUES (2, 1), (3, 3)
--> w: 2
m: CREATE UNIQUE INDEX ON t (a) ONLINE; INSERT INTO t VALUES (4, 3)
--> m: 1
w: SELECT DISTINCT a FROM t ORDER BY a
--> w: [[1], [3]]
m: CREATE TABLE other (id int)
w: CREATE TEMPORARY TABLE own (id int)
w: SELECT count(*) FROM t x LEFT JOIN t y ON y.a = x.id
--> w: [[6]]
w: SELECT id FROM t WHERE a = 3 ORDER BY id DESC
--> w: [[4], [3]]
w: DELETE FROM t WHERE id IN (2, 3); INSERT INTO t VALUES (5, 1) ON CONFLICT (a) DO UPDATE SET a = 5 RETURNING id
--> w: [[1]]
w: COMMIT

-- A writer can still search a new unique index, and sees it as valid in the catalog.
m: CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL); INSERT INTO t SELECT i, i FROM generate_series(1, 1000) i
--> m: 1000
w: BEGIN; INSERT INTO t VALUES (0, 0)
--> w: 1
m: ALTER TABLE t ADD CONSTRAINT u UNIQUE (a) ONLINE
w: SELECT id FROM t WHERE a = 5
--> w: [[5]]
w: SELECT idx_scan FROM pg_stat_user_indexes WHERE indexrelname = 'u'
--> w: [[1]]
w: SELECT indisvalid FROM pg_constraint JOIN pg_index ON indexrelid = conindid WHERE conname = 'u'
--> w: [[true]]
w: COMMIT

-- A read snapshot still has a dropped unique index, but the transaction's own rows need not obey it.
m: CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL); CREATE UNIQUE INDEX u ON t (a); INSERT INTO t VALUES (1, 1)
--> m: 1
m: CREATE TABLE p (a int NOT NULL) PARTITION BY LIST (a); CREATE TABLE p1 PARTITION OF p DEFAULT
m: CREATE UNIQUE INDEX v ON p (a); CREATE TABLE other (id int); INSERT INTO p VALUES (1)
--> m: 1
w: BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO other VALUES (1)
--> w: 1
m: DROP INDEX u; DROP INDEX v
w: SELECT DISTINCT a FROM t
--> w: [[1]]
w: INSERT INTO t VALUES (2, 1); SELECT DISTINCT a FROM t
--> w: [[1]]
w: INSERT INTO p VALUES (1); SELECT DISTINCT a FROM p
--> w: [[1]]
w: COMMIT

-- A backfill covers the partitions of every operand of an OR.
m: CREATE TABLE p (id int PRIMARY KEY) PARTITION BY RANGE (id); CREATE TABLE bad (id int PRIMARY KEY)
m: CREATE TABLE low PARTITION OF p FOR VALUES FROM (0) TO (10); CREATE TABLE high PARTITION OF p DEFAULT
m: INSERT INTO bad VALUES (6), (15); INSERT INTO p VALUES (5), (6), (7), (15), (16), (17)
--> m: 6
m: SET online_ddl = require; BEGIN; ALTER TABLE p ADD n int; DELETE FROM p WHERE id = 5 OR id IN (SELECT id FROM bad)
--> m: 3
w: INSERT INTO bad VALUES (16)
--> w: 1
m: COMMIT; SELECT id FROM p ORDER BY id
--> m: [[7], [17]]

-- A sequence from which only a repair draws keeps its counter, and another sequence causes no cut-over.
m: CREATE SEQUENCE other; CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_dml = on; SET online_ddl = require; BEGIN; CREATE SEQUENCE s AS int; UPDATE t SET n = coalesce(n, nextval('s'::regclass))
--> m: 1
m: ALTER SEQUENCE s AS bigint; SELECT nextval('other')
--> m: [[1]]
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- The same holds for a sequence in a trigger.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; CREATE SEQUENCE s AS int
m: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.n = coalesce(NEW.n, nextval('s'));RETURN NEW;END$$
m: CREATE TRIGGER f BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION f(); UPDATE t SET n = n
--> m: 1
m: ALTER SEQUENCE s AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- It also holds for a serial column that is added while the table is empty.
m: CREATE TABLE t (id int PRIMARY KEY)
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; UPDATE t SET a = id
m: ALTER TABLE t ADD n serial; ALTER SEQUENCE t_n_seq AS bigint
w: INSERT INTO t VALUES (1)
--> w: 1
m: COMMIT; SELECT nextval('t_n_seq') > max(n) FROM t
--> m: [[true]]

-- It also holds for a name that is not one word.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE "a-b" AS int
m: UPDATE t SET n = coalesce(n, nextval('a-b'))
--> m: 1
m: ALTER SEQUENCE "a-b" AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('"a-b"') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- It also holds for a name that a routine computes from a literal with a cast.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s2 AS int
m: CREATE FUNCTION f(i int) RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN nextval('s'::text || i);END$$
m: UPDATE t SET n = coalesce(n, f(id))
--> m: 1
m: ALTER SEQUENCE s2 AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s2') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- It also holds for the default of a parameter.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s AS int
m: CREATE FUNCTION g(x bigint DEFAULT nextval('s')) RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN x;END$$
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN g();END$$
m: UPDATE t SET n = coalesce(n, f())
--> m: 1
m: ALTER SEQUENCE s AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- It also holds for a USING clause.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s AS int
m: ALTER TABLE t ALTER n TYPE numeric USING coalesce(n, nextval('s'))
m: ALTER SEQUENCE s AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- It also holds for a routine that a USING clause calls through another one.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s AS int
m: CREATE FUNCTION g() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN nextval('s');END$$
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN g();END$$
m: ALTER TABLE t ALTER n TYPE numeric USING coalesce(n, f())
m: ALTER SEQUENCE s AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT nextval('s') > max(n), count(n) FROM t
--> m: [[true, 2]]

-- A migration stays online when it uses a sequence that none of its conversions and backfills names.
m: CREATE TABLE t (id int PRIMARY KEY, n int, k int); CREATE SEQUENCE other; CREATE SEQUENCE s; CREATE SEQUENCE zähler
m: CREATE FUNCTION f(i int) RETURNS int LANGUAGE plpgsql AS $$BEGIN RETURN i + 1;END$$; INSERT INTO t VALUES (1, 1, 1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; ALTER TABLE t ALTER n TYPE numeric USING f(n)
m: ALTER TABLE t ALTER k TYPE bigint USING k + nextval('s'); UPDATE t SET a = nextval('zähler')
--> m: 1
m: SELECT nextval('other')
--> m: [[1]]
w: INSERT INTO t VALUES (2, 2, 2)
--> w: 1
m: CREATE INDEX ON t (a); COMMIT; SELECT n FROM t ORDER BY id
--> m: [[2], [3]]

-- A repair that is the first to reach a sequence must not draw from the replaced counter.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s AS int
m: CREATE FUNCTION "next-id"() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN nextval('s');END$$
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN "next-id"();END$$
m: UPDATE t SET n = coalesce(n, f())
--> m: 1
m: ALTER SEQUENCE s AS bigint
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT
m: SELECT n FROM t UNION ALL SELECT nextval('s') ORDER BY 1
--> m: [[-1], [1], [2]]

-- Nor may it draw after the migration has set that sequence.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); CREATE SEQUENCE s; INSERT INTO t VALUES (1, -1)
--> m: 1
m: CREATE DOMAIN d AS bigint CHECK (nextval('s') > 0)
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN 5::d;END$$
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; ALTER TABLE t ALTER n TYPE numeric USING coalesce(n, f())
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: SELECT setval('s', 100)
--> m: [[100]]
m: COMMIT
m: SELECT nextval('s')
--> m: [[101]]

-- A backfill may draw from a sequence that the migration has prepared after an earlier backfill.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; UPDATE t SET a = id
--> m: 1
m: CREATE SEQUENCE s AS int; ALTER SEQUENCE s AS bigint; SELECT setval('s', 100); UPDATE t SET n = nextval('s')
--> m: 1
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT; SELECT n FROM t ORDER BY id
--> m: [[101], [102]]

-- A backfill cannot set a sequence, because a repair would set it again.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); CREATE SEQUENCE s; INSERT INTO t VALUES (1, NULL)
--> m: 1
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN setval('s', 50);END$$
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; SAVEPOINT p; UPDATE t SET n = f()
--> m: error 0A000
m: ROLLBACK TO p; ALTER TABLE t ALTER n TYPE numeric USING setval('s', 50)
--> m: error 0A000
m: ROLLBACK; SELECT nextval('s')
--> m: [[1]]

-- A migration falls back if a repair calls a function that sets a sequence.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); CREATE SEQUENCE s; INSERT INTO t VALUES (1, -1)
--> m: 1
m: CREATE FUNCTION f() RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN setval('s', 50);END$$
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; UPDATE t SET n = coalesce(n, f())
--> m: 1
w: INSERT INTO t VALUES (2, NULL)
--> w: 1
m: COMMIT
m: SELECT id, n, (SELECT last_value FROM s) FROM t ORDER BY id
--> m: [[1, -1, 50], [2, 50, 50]]

-- A job cannot share a counter with a backfill that advances it in the other direction.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); CREATE TABLE u (id int); INSERT INTO t VALUES (1), (2), (3); INSERT INTO u VALUES (1), (2)
--> m: 2
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s; UPDATE t SET n = nextval('s')
--> m: 3
m: ALTER SEQUENCE s INCREMENT -1 MINVALUE -100; ALTER TABLE u ADD c bigint DEFAULT nextval('s')
--> m: error 0A000
m: ROLLBACK

-- Nor can it share the counter with other transactions in that way.
m: CREATE TABLE u (id int); INSERT INTO u VALUES (1), (2); CREATE SEQUENCE s; SELECT setval('s', 10)
--> m: [[10]]
m: SET online_ddl = require; BEGIN; ALTER SEQUENCE s INCREMENT -1; ALTER TABLE u ADD c bigint DEFAULT nextval('s')
--> m: error 0A000
m: ROLLBACK

-- Backfills share a counter whose options differ only in the bounds or the cache.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); CREATE TABLE u (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1); INSERT INTO u VALUES (1, -1)
--> m: 1
m: SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s AS int; UPDATE t SET n = nextval('s')
--> m: 1
m: ALTER SEQUENCE s AS bigint CACHE 10; UPDATE u SET n = coalesce(n, nextval('s'))
--> m: 1
w: INSERT INTO u VALUES (2)
--> w: 1
m: COMMIT; SELECT n FROM t UNION ALL SELECT n FROM u ORDER BY 1
--> m: [[-1], [1], [2]]

-- The cut-over checks the new bounds of a sequence that the migration has created.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1), (2)
--> m: 2
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s; UPDATE t SET n = nextval('s')
--> m: 2
m: ALTER SEQUENCE s MAXVALUE 2
w: INSERT INTO t VALUES (3)
--> w: 1
m: COMMIT
--> m: error 22023

-- A backfill blocks if it draws from a sequence that cycles.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, -1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; CREATE SEQUENCE s MAXVALUE 2 CYCLE
m: UPDATE t SET n = nextval('s'); ALTER SEQUENCE s NO MAXVALUE NO CYCLE
w: INSERT INTO t VALUES (2, NULL)
--> w waits
m: COMMIT
--> w: 1

-- A rollback of ALTER SEQUENCE also undoes setval if a backfill has drawn from the sequence.
m: CREATE TABLE t (id serial PRIMARY KEY); INSERT INTO t DEFAULT VALUES
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; INSERT INTO t DEFAULT VALUES
--> m: 1
m: ALTER SEQUENCE t_id_seq AS bigint; SELECT setval('t_id_seq', 3000000000); ROLLBACK
w: SELECT nextval('t_id_seq')
--> w: [[3]]

-- A backfill keeps its values when a rollback to a savepoint undoes the cut-over that copied the counter.
m: CREATE TABLE t (id serial PRIMARY KEY); CREATE TABLE src (x int PRIMARY KEY); INSERT INTO src VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; INSERT INTO t (a) VALUES (0); INSERT INTO t (a) SELECT x FROM src
--> m: 1
m: ALTER SEQUENCE t_id_seq INCREMENT 10; SAVEPOINT p; SELECT nextval('t_id_seq')
--> m: [[12]]
m: ROLLBACK TO p
w: INSERT INTO src VALUES (2)
--> w waits
m: COMMIT; SELECT id FROM t UNION ALL SELECT nextval('t_id_seq') ORDER BY 1
--> m: [[1], [2], [22]]
--> w: 1

-- A migration falls back if it sets an altered sequence whose counter it shares with a job.
m: CREATE TABLE t (id int); INSERT INTO t VALUES (1); CREATE SEQUENCE s AS int
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint DEFAULT nextval('s'); ALTER SEQUENCE s AS bigint
m: SELECT setval('s', 3000000000)
--> m: [[3000000000]]
m: ROLLBACK; SELECT nextval('s')
--> m: [[3]]

-- A backfill stays online if it names an altered sequence, but does not draw from it.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 7); CREATE SEQUENCE s AS int
m: SET online_dml = on; SET online_ddl = require; BEGIN; ALTER SEQUENCE s AS bigint; UPDATE t SET n = coalesce(n, nextval('s'))
--> m: 1
w: INSERT INTO t VALUES (2, 8)
--> w: 1
m: COMMIT

-- A backfill draws from the copy of a counter that the migration has used, even if the options are the old ones again.
m: CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1), (2); CREATE SEQUENCE s
m: SET online_ddl = prefer; BEGIN; ALTER SEQUENCE s INCREMENT 10; SAVEPOINT p; SELECT nextval('s')
--> m: [[1]]
m: ROLLBACK TO p; ALTER SEQUENCE s INCREMENT 1; UPDATE t SET n = nextval('s')
--> m: 2
m: COMMIT; SELECT n FROM t UNION ALL SELECT nextval('s') ORDER BY 1
--> m: [[2], [3], [4]]

-- A restart from the row count must not repeat a value that a repair draws afterward.
m: CREATE TABLE t (id int PRIMARY KEY, a int); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD n bigint; CREATE SEQUENCE s; UPDATE t SET n = nextval('s')
--> m: 3
m: ALTER SEQUENCE s RESTART WITH 4
w: UPDATE t SET a = 7 WHERE id = 2
--> w: 1
m: COMMIT
m: SELECT n FROM t UNION ALL SELECT nextval('s') ORDER BY 1
--> m: [[1], [2], [3], [4]]

-- A restart at the first value, beyond the last one, or in an undone statement is no conflict.
m: CREATE TABLE t (id int PRIMARY KEY, a int); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD n bigint, ADD k bigint; CREATE SEQUENCE s; CREATE SEQUENCE r
m: UPDATE t SET n = nextval('s'), k = nextval('r'); SAVEPOINT p; ALTER SEQUENCE s RESTART WITH 4; ROLLBACK TO p
m: ALTER SEQUENCE s RESTART WITH 100; ALTER SEQUENCE r RESTART
w: UPDATE t SET a = 7 WHERE id = 2
--> w: 1
m: COMMIT; SELECT nextval('s'), nextval('r')
--> m: [[100, 1]]

-- Without concurrent writes, a sequence can be set to any of the values that a backfill has drawn.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD k serial, ADD n bigint; CREATE SEQUENCE s
m: UPDATE t SET n = nextval('s'); ALTER SEQUENCE t_k_seq RESTART WITH 2; SELECT setval('s', 1)
--> m: [[1]]
m: COMMIT; SELECT nextval('s'), nextval('t_k_seq')
--> m: [[2, 2]]

-- A new descending sequence has no gaps after a writer has deleted a row.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint; CREATE SEQUENCE s INCREMENT -1 OWNED BY t.n
m: UPDATE t SET n = nextval('s')
--> m: 3
w: DELETE FROM t WHERE id = 1
--> w: 1
m: SELECT setval('s', -(SELECT count(*) FROM t))
--> m: [[-2]]
m: COMMIT; SELECT n FROM t UNION ALL SELECT nextval('s') ORDER BY 1
--> m: [[-3], [-2], [-1]]

-- The same applies to a new serial column.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n serial
w: DELETE FROM t WHERE id = 1
--> w: 1
m: SELECT setval('t_n_seq', (SELECT count(*) FROM t))
--> m: [[2]]
m: COMMIT; SELECT n FROM t UNION ALL SELECT nextval('t_n_seq') ORDER BY 1
--> m: [[1], [2], [3]]

-- A restart inside a range that has gaps moves to the end of that range.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3); CREATE SEQUENCE s
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD "N" serial, ADD k bigint DEFAULT nextval('s')
w: DELETE FROM t WHERE id = 3
--> w: 1
m: SELECT setval('"t_N_seq"', max("N")) FROM t
--> m: [[2]]
m: ALTER SEQUENCE s RESTART WITH 3
m: COMMIT; INSERT INTO t VALUES (9) RETURNING "N", k
--> m: [[3, 4]]

-- A backfill draws again if another session has set back its sequence, but not if it was advanced.
m: CREATE TABLE t (id serial PRIMARY KEY, a int); INSERT INTO t (a) VALUES (0)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD c int; INSERT INTO t (a) VALUES (1), (2)
--> m: 2
w: SELECT setval('t_id_seq', max(id)) FROM t
--> w: [[1]]
m: COMMIT
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD b int; INSERT INTO t (a) VALUES (1), (2)
--> m: 2
w: SELECT setval('t_id_seq', 10)
--> w: [[10]]
m: COMMIT; SELECT id FROM t UNION ALL SELECT nextval('t_id_seq') ORDER BY 1
--> m: [[1], [2], [3], [4], [5], [11]]

-- A backfill keeps its values after an undone statement has set its new, altered sequence.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD n bigint; CREATE SEQUENCE s; UPDATE t SET n = nextval('s')
--> m: 3
m: SAVEPOINT p; ALTER SEQUENCE s INCREMENT 50; SELECT setval('s', 1000); ROLLBACK TO p; COMMIT
m: SELECT n FROM t ORDER BY 1
--> m: [[1], [2], [3]]

-- A migration can set a sequence back between two backfills.
m: CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE u (id int PRIMARY KEY, n bigint)
m: INSERT INTO t VALUES (1), (2); INSERT INTO u VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint; CREATE SEQUENCE s; UPDATE t SET n = nextval('s')
--> m: 2
w: INSERT INTO t VALUES (3)
--> w: 1
m: SELECT setval('s', 1, false); UPDATE u SET n = nextval('s'); COMMIT; SELECT n FROM u
--> m: [[1]]

-- A sequence can be set from max() after a seed that inserts nothing, and before a column has it as its default.
m: CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE roles (id serial PRIMARY KEY, name text UNIQUE)
m: INSERT INTO roles (name) VALUES ('admin'); INSERT INTO t VALUES (1), (2), (3)
--> m: 3
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n numeric; CREATE SEQUENCE s
m: INSERT INTO roles (name) VALUES ('admin') ON CONFLICT DO NOTHING; UPDATE t SET n = nextval('s')
--> m: 3
w: DELETE FROM t WHERE id = 3
--> w: 1
m: SELECT setval('roles_id_seq', max(id) + 1, false), setval('s', (SELECT max(n)::bigint FROM t)) FROM roles
--> m: [[2, 2]]
m: COMMIT

-- A position from row counts does not repeat a value in another column.
m: CREATE TABLE t (id serial PRIMARY KEY); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2)
--> m: 2
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; ALTER TABLE u ADD n bigint
m: INSERT INTO t (a) VALUES (0); UPDATE u SET n = nextval('t_id_seq')
--> m: 2
w: DELETE FROM u WHERE id = 1
--> w: 1
m: SELECT setval('t_id_seq', (SELECT count(*) FROM t) + (SELECT count(*) FROM u))
--> m: [[2]]
m: COMMIT; SELECT nextval('t_id_seq') > (SELECT max(n) FROM u)
--> m: [[true]]

-- A job runs again if another session has set back its sequence.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2); CREATE SEQUENCE s
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD n bigint DEFAULT nextval('s')
w: SELECT setval('s', 1, false); INSERT INTO t VALUES (3)
--> w: 1
m: COMMIT
m: SELECT count(DISTINCT n), nextval('s') > max(n) FROM t
--> m: [[3, true]]

-- A column that receives no drawn values does not reject a position.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3); CREATE SEQUENCE s
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint, ADD pos int; UPDATE t SET n = nextval('s'), pos = id + 1
--> m: 3
w: DELETE FROM t WHERE id = 3
--> w: 1
m: SELECT setval('s', max(n)) FROM t
--> m: [[2]]
m: COMMIT

-- Nor does it repeat a value inside a text.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3); CREATE SEQUENCE s
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD c text, ADD v int; UPDATE t SET c = 'A' || nextval('s'), v = 1
--> m: 3
w: DELETE FROM t WHERE id = 1
--> w: 1
m: SELECT setval('s', (SELECT count(*) FROM t))
--> m: [[2]]
m: COMMIT; SELECT 'A' || nextval('s') > (SELECT max(c) FROM t)
--> m: [[true]]

-- A sequence can be set from max() of a column that a job has filled, and that no longer has the default.
m: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2), (3); CREATE SEQUENCE s
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint DEFAULT nextval('s'); ALTER TABLE t ALTER n DROP DEFAULT
w: DELETE FROM t WHERE id = 3
--> w: 1
m: SELECT setval('s', max(n)) FROM t
--> m: [[2]]
m: COMMIT

-- The same applies to a conversion that follows a backfill, and to an inserted value that also depends on the source.
m: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1), (2), (3); CREATE SEQUENCE s; CREATE SEQUENCE r
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD a int; CREATE TABLE u (id int PRIMARY KEY, k bigint)
m: INSERT INTO u SELECT id, coalesce(n, nextval('r')) FROM t; UPDATE t SET a = 0
--> m: 3
m: ALTER TABLE t ALTER n TYPE bigint USING nextval('s')
w: DELETE FROM t WHERE id = 3
--> w: 1
m: SELECT setval('s', max(n)), setval('r', (SELECT max(k) FROM u)) FROM t
--> m: [[2, 2]]
m: COMMIT

-- A second job does not hide that another session has set back the sequence of the first.
m: CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE u (id int PRIMARY KEY); CREATE SEQUENCE s
m: INSERT INTO t VALUES (1), (2); INSERT INTO u VALUES (1)
--> m: 1
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD n bigint DEFAULT nextval('s')
w: SELECT setval('s', 1, false)
--> w: [[1]]
m: ALTER TABLE u ADD n bigint DEFAULT nextval('s'); COMMIT
m: SELECT count(*), count(DISTINCT n) FROM (SELECT n FROM t UNION ALL SELECT n FROM u) v
--> m: [[3, 3]]

-- The values of a backfill stay protected after the sequence has been set back for another one.
m: CREATE TABLE t (id int PRIMARY KEY); CREATE TABLE u (id int PRIMARY KEY, n bigint); CREATE SEQUENCE s
m: INSERT INTO t VALUES (1), (2), (3); INSERT INTO u VALUES (1)
--> m: 1
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD n bigint; UPDATE t SET n = nextval('s')
--> m: 3
w: DELETE FROM t WHERE id = 1
--> w: 1
m: SELECT setval('s', 1, false); UPDATE u SET n = nextval('s'); SELECT setval('s', (SELECT count(*) FROM t))
--> m: [[2]]
m: COMMIT; SELECT nextval('s') > (SELECT max(n) FROM t)
--> m: [[true]]

-- A count that the client has read through a setting must not change.
m: CREATE TABLE t (id int); SET online_ddl = prefer
m: BEGIN; DO $$BEGIN PERFORM set_config('my.n', count(*)::text, true) FROM t;END$$; SELECT current_setting('my.n')
--> m: [[0]]
w: INSERT INTO t VALUES (1)
--> w: 1
m: DROP TABLE t
--> m: error 40001

-- A backfill notices that another session has hidden a name with an uppercase letter that is not folded.
m: CREATE SCHEMA a; SET search_path = a, public; CREATE TABLE public.t AS SELECT 1 id, 0 n
--> m: 1
m: CREATE FUNCTION public.Ärzte() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1;END'
m: CREATE FUNCTION public.f() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN Ärzte();END'
m: SET online_ddl = prefer; BEGIN; ALTER TABLE t ADD b int; UPDATE t SET n = f()
--> m: 1
w: CREATE FUNCTION a.Ärzte() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 2;END'; INSERT INTO t VALUES (2)
--> w: 1
m: COMMIT; SELECT n FROM t
--> m: [[2], [2]]

-- A replay keeps a setval that precedes the first DDL, and the values that others have drawn since.
m: CREATE TABLE t (id serial PRIMARY KEY, v int); INSERT INTO t VALUES (5); SET online_ddl = prefer
m: BEGIN; UPDATE t SET v = 0 WHERE id = 5; SELECT setval('t_id_seq', 100); INSERT INTO t (v) VALUES (1) RETURNING id
--> m: [[101]]
w: INSERT INTO t (v) VALUES (2) RETURNING id
--> w: [[102]]
m: ALTER TABLE t ALTER v SET NOT NULL; COMMIT; SELECT nextval('t_id_seq'), array_agg(id ORDER BY id)::text FROM t
--> m: [[103, {5,101,102}]]

-- A replay sets the sequence again if the position has changed, and then also repeats the later calls.
m: CREATE TABLE t (id int); CREATE SEQUENCE s; CREATE SEQUENCE r; INSERT INTO t VALUES (5); SET online_ddl = prefer
m: BEGIN; DO $$BEGIN PERFORM setval('s', max(id)), setval('r', max(id)) FROM t;END$$; SELECT setval('r', 50)
--> m: [[50]]
w: INSERT INTO t VALUES (9)
--> w: 1
m: ALTER TABLE t ALTER id SET DEFAULT nextval('s'); COMMIT; SELECT nextval('s'), nextval('r')
--> m: [[10, 51]]

-- All rows of a backfill see the same comments and privileges.
m: CREATE TABLE t (id int); CREATE TABLE u (id int); CREATE ROLE r; INSERT INTO t VALUES (1); SET online_ddl = require
m: BEGIN; ALTER TABLE t ADD a text; UPDATE t SET a = obj_description('u'::regclass)
--> m: 1
w: COMMENT ON TABLE u IS 'new'; INSERT INTO t VALUES (2)
--> w: 1
m: COMMIT; BEGIN; ALTER TABLE t ADD b bool; UPDATE t SET b = has_table_privilege('r', 'u', 'SELECT')
--> m: 2
w: GRANT SELECT ON u TO r; INSERT INTO t VALUES (3)
--> w: 1
m: COMMIT; SELECT a, b FROM t ORDER BY id
--> m: [[new, true], [new, true], [null, true]]

-- A failed statement keeps no writer out, so the migration can repeat it once another connection has fixed the rows.
a: CREATE TABLE u (id int, e int); INSERT INTO u VALUES (1, 0), (2, 0)
--> a: 2
a: SET online_ddl = require; BEGIN; ALTER TABLE u ADD x int; SAVEPOINT s; ALTER TABLE u ADD UNIQUE (e)
--> a: error 23505
a: ROLLBACK TO s; CREATE TABLE skipped (i int)
b: DELETE FROM u WHERE id = 2
--> b: 1
a: ALTER TABLE u ADD UNIQUE (e); COMMIT
