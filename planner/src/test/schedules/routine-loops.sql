-- A loop that locks rows waits when it reaches a locked row, and then reads its newest version.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t SELECT g, 0 FROM generate_series(1, 70) g
--> a: 70
a: CREATE FUNCTION total(last int) RETURNS int LANGUAGE plpgsql AS 'DECLARE r record;s int := 0;BEGIN FOR r IN SELECT * FROM t ORDER BY id FOR UPDATE LOOP s := s + r.n;EXIT WHEN r.id = last;END LOOP;RETURN s;END'
a: BEGIN; UPDATE t SET n = 5 WHERE id = 65
--> a: 1
b: SELECT total(60)
--> b: [[0]]
b: SELECT total(70)
--> b waits
a: COMMIT
--> b: [[5]]
a: BEGIN; SELECT total(1)
--> a: [[0]]
b: UPDATE t SET n = 1 WHERE id = 11
--> b: 1
b: UPDATE t SET n = 1 WHERE id = 10
--> b waits
a: COMMIT
--> b: 1

-- A loop keeps its read snapshot across the commits of its body.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE log (n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)
--> a: 3
a: CREATE PROCEDURE visit() LANGUAGE plpgsql AS 'DECLARE r record;BEGIN FOR r IN SELECT * FROM t ORDER BY id LOOP UPDATE t SET n = n + 1 WHERE id = r.id;INSERT INTO log VALUES (r.n);COMMIT;END LOOP;END'
a: BEGIN; UPDATE t SET n = 7 WHERE id > 1
--> a: 2
b: DO 'BEGIN CALL visit();END'
--> b waits
a: SELECT count(*) FROM log
--> a: [[1]]
a: COMMIT
--> b: 0
a: SELECT (SELECT sum(n) FROM log), sum(n) FROM t
--> a: [[0, 17]]

-- An exception block releases the locks that a loop inside it has taken.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)
--> a: 2
a: BEGIN; DO 'DECLARE r record;BEGIN FOR r IN SELECT * FROM t FOR UPDATE LOOP RAISE division_by_zero;END LOOP;EXCEPTION WHEN OTHERS THEN NULL;END'
b: UPDATE t SET n = 1
--> b: 2
a: SELECT count(*) FROM (SELECT FROM t FOR UPDATE) locked
--> a: [[2]]
b: DO 'DECLARE r record;BEGIN FOR r IN SELECT * FROM t FOR UPDATE NOWAIT LOOP END LOOP;EXCEPTION WHEN lock_not_available THEN INSERT INTO t VALUES (3, 0);END'
a: SELECT count(*) FROM t
--> a: [[3]]
a: COMMIT

-- At REPEATABLE READ, triggers, views and aggregates call the newest definition of a function.
a: CREATE TABLE t (id int PRIMARY KEY, n int)
a: CREATE FUNCTION step(int, int) RETURNS int LANGUAGE sql AS 'SELECT $1 + $2'
a: CREATE AGGREGATE fold(int) (SFUNC = step, STYPE = int, INITCOND = '1'); CREATE VIEW v AS SELECT step(2, 5) n
a: CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.n := step(new.id, 3);RETURN new;END'
a: CREATE TRIGGER fill BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION fill()
a: BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (1); SELECT fold(n), (TABLE v) FROM t
--> a: [[5, 7]]
b: CREATE OR REPLACE FUNCTION step(int, int) RETURNS int LANGUAGE sql AS 'SELECT $1 * $2'
a: CREATE TEMP TABLE refresh (n int); INSERT INTO t VALUES (2); SELECT fold(n), (TABLE v) FROM t
--> a: [[24, 10]]
b: CREATE OR REPLACE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.n := 100;RETURN new;END'
a: CREATE TEMP TABLE again (n int); INSERT INTO t VALUES (3); SELECT sum(n) FROM t
--> a: [[110]]
a: COMMIT
