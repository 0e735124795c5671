-- Only a requested lock has a start of its wait. PostgreSQL sets it only shortly after the wait begins.
a: CREATE TABLE w (n int); BEGIN; LOCK w
b: INSERT INTO w VALUES (1)
--> b waits
c: SELECT granted, waitstart <= clock_timestamp() FROM pg_locks WHERE relation = 'w'::regclass ORDER BY 1
--> c: [[false, true], [true, null]]
a: COMMIT
--> b: 1

-- A foreign key that is added online checks only the new references of an earlier transaction.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int PRIMARY KEY, p int, v int)
a: INSERT INTO p VALUES (1); INSERT INTO c VALUES (1, 1, 0)
--> a: 1
a: BEGIN; UPDATE c SET v = 1
--> a: 1
c: BEGIN; INSERT INTO c VALUES (2, 2, 0)
--> c: 1
b: ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p INITIALLY DEFERRED ONLINE
b: BEGIN; SELECT id FROM p FOR UPDATE
--> b: [[1]]
a: COMMIT
c: COMMIT
--> c: error 23503

-- A nested statement cannot make a deferred check disappear.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int PRIMARY KEY, p int CONSTRAINT k REFERENCES p INITIALLY DEFERRED)
a: CREATE FUNCTION run(s text) RETURNS int LANGUAGE plpgsql AS $$BEGIN EXECUTE s;RETURN 0;END$$
a: INSERT INTO p VALUES (1); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN; DELETE FROM p RETURNING run('ALTER TABLE c ALTER CONSTRAINT k NOT DEFERRABLE'); COMMIT
--> a: error 23503
a: BEGIN; INSERT INTO c VALUES (2, 9) RETURNING run('SET CONSTRAINTS ALL IMMEDIATE') + run('SET CONSTRAINTS ALL DEFERRED')
--> a: [[0]]
a: ALTER TABLE c ALTER id TYPE text
--> a: error 55006
a: COMMIT
--> a: error 23503

-- PostgreSQL rechecks only some branches of a lateral UNION ALL, and does not read ahead for row_number.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n UNION ALL SELECT u.id FROM u WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t
--> b: [[10, 10], [10, 1]]
a: BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n UNION ALL SELECT u.id FROM u WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: error 0A000
b: SELECT id, row_number() OVER () FROM (SELECT * FROM t FOR UPDATE) s LIMIT 1
--> b: error 0A000

-- Dropping a partition does not deadlock with a writer of the referenced table.
a: CREATE TABLE r (k int PRIMARY KEY); CREATE TABLE t (k int REFERENCES r ON UPDATE CASCADE ON DELETE CASCADE) PARTITION BY LIST (k)
a: CREATE TABLE m PARTITION OF t FOR VALUES IN (1) PARTITION BY LIST (k); CREATE TABLE a PARTITION OF m DEFAULT
a: CREATE TABLE b PARTITION OF t FOR VALUES IN (2); CREATE TABLE d PARTITION OF t DEFAULT; INSERT INTO r VALUES (1); INSERT INTO t VALUES (1)
--> a: 1
b: BEGIN; INSERT INTO r VALUES (5)
--> b: 1
a: DROP TABLE b
--> a waits
b: INSERT INTO t VALUES (5)
--> b: 1
b: COMMIT
--> a: 0

-- A statement that has moved an older cursor does not restart to resolve a deadlock.
a: CREATE TABLE p (i int PRIMARY KEY); CREATE TABLE c (i int, p int REFERENCES p); INSERT INTO p VALUES (1)
--> a: 1
a: CREATE FUNCTION f(k refcursor, OUT i int) LANGUAGE plpgsql AS $$BEGIN FETCH k INTO i;END$$
a: BEGIN; LOCK p
b: BEGIN; DECLARE k CURSOR FOR VALUES (1), (2)
b: INSERT INTO c VALUES (f('k'), 1) RETURNING i
--> b waits
a: LOCK c
--> a: error 40P01
--> b: [[1]]

-- A restart closes the cursors that the statement has opened.
a: CREATE TABLE p (i int PRIMARY KEY); CREATE TABLE c (i int, p int REFERENCES p); INSERT INTO p VALUES (1)
--> a: 1
a: CREATE FUNCTION f(k refcursor, OUT i int) LANGUAGE plpgsql AS $$BEGIN OPEN k FOR VALUES (1), (2);FETCH k INTO i;END$$
a: BEGIN; LOCK p
b: BEGIN; INSERT INTO c VALUES (f('k'), 1) RETURNING i
--> b waits
a: LOCK c
a: COMMIT
--> b: [[1]]

-- DDL backs off from writers that use its tables in opposite orders.
a: CREATE TABLE x (i int); CREATE TABLE y (i int)
b: BEGIN; DELETE FROM y
a: TRUNCATE x, y
--> a waits
b: DELETE FROM x
c: BEGIN; DELETE FROM x
b: COMMIT
c: DELETE FROM y
c: COMMIT
--> a: 0

-- A writer is not the victim of a deadlock that its restart cannot resolve.
a: CREATE TABLE p (i int PRIMARY KEY); CREATE TABLE c (i int, p int); CREATE TABLE z (i int); INSERT INTO p VALUES (1)
--> a: 1
b: BEGIN; INSERT INTO z VALUES (1)
--> b: 1
a: BEGIN; ALTER TABLE p ADD x int
b: INSERT INTO c SELECT 1, i FROM p
--> b waits
a: ALTER TABLE z ADD y int
--> a: error 40P01
--> b: 1

-- A restart does not release an advisory lock either.
a: CREATE TABLE p (i int PRIMARY KEY); CREATE TABLE c (i int); INSERT INTO p VALUES (1)
--> a: 1
b: BEGIN; SELECT 1 FROM pg_advisory_xact_lock(1)
--> b: [[1]]
a: BEGIN; LOCK p
b: INSERT INTO c SELECT i FROM p
--> b waits
a: SELECT 1 FROM pg_advisory_xact_lock(1)
--> a: error 40P01
--> b: 1

-- A recheck draws another random number. With this seed, the first is below 0.3 and the second is not.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO t VALUES (1, 0); INSERT INTO u VALUES (1)
--> a: 1
a: BEGIN; UPDATE t SET n = 1
--> a: 1
b: SELECT 1 FROM setseed(0.9)
--> b: [[1]]
b: UPDATE t SET n = 2 WHERE id IN (SELECT id FROM u WHERE random() < 0.3)
--> b waits
a: COMMIT
--> b: 0
