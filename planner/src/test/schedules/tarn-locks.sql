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
