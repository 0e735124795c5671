-- A cursor that locks no rows does not block DDL. WHERE CURRENT OF fails if that has given the keys to other rows.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: TRUNCATE t; INSERT INTO t VALUES (1, 0), (2, 0)
--> b: 2
a: DELETE FROM t WHERE CURRENT OF c
--> a: error 40001
a: ROLLBACK; BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 0]]
b: ALTER TABLE t ALTER id TYPE int USING 3 - id
a: DELETE FROM t WHERE CURRENT OF c
--> a: error 40001
a: ROLLBACK; BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 0]]
b: ALTER TABLE t ADD note text DEFAULT 'x'; CREATE INDEX ON t (n); ALTER TABLE t ALTER n TYPE bigint
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: [[1, 0, x]]
a: COMMIT

-- The same holds for a job that was already running when the cursor was declared.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
b: ALTER TABLE t ALTER id TYPE int USING 3 - id ONLINE NOWAIT WITH (max_rows_per_second = 1); ALTER JOB t PAUSE
a: BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: ALTER JOB t SET (max_rows_per_second = DEFAULT); ALTER JOB t RESUME; ALTER JOB t WAIT
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: error 40001
a: ROLLBACK

-- A read snapshot does not permit changes to the rewritten table either.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN ISOLATION LEVEL REPEATABLE READ; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: ALTER TABLE t ALTER id TYPE int USING 3 - id ONLINE
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: error 40001
a: ROLLBACK

-- A rollback to a savepoint can release the lock of the current row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN; DECLARE c CURSOR FOR TABLE t FOR UPDATE; SAVEPOINT s; FETCH c; ROLLBACK TO s
b: UPDATE t SET n = 10 WHERE id = 1
--> b: 1
a: UPDATE t SET n = n + 1 WHERE CURRENT OF c RETURNING *
--> a: [[1, 11]]
a: FETCH c; ROLLBACK TO s
b: DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 0)
--> b: 1
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: error 40001
a: ROLLBACK

-- Rows can exchange their keys while the table has no primary key.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: ALTER TABLE t DROP CONSTRAINT t_pkey; UPDATE t SET id = 3 - id; ALTER TABLE t ADD PRIMARY KEY (id)
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: error 40001
a: ROLLBACK

-- Other rewrites keep the hidden keys of a table without a primary key.
a: CREATE TABLE t (n int); INSERT INTO t VALUES (1), (2), (3); DELETE FROM t WHERE n = 1
--> a: 1
a: BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[2]]
b: ALTER TABLE t ALTER n TYPE int USING n * 10; ALTER TABLE t ALTER n TYPE int USING n * 10 ONLINE
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: [[200]]
a: COMMIT

-- WHERE CURRENT OF needs a cursor that selects directly from the table, but accepts any order.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2); CREATE VIEW v AS TABLE t
a: BEGIN; DECLARE c CURSOR FOR TABLE v; DECLARE d CURSOR FOR TABLE t ORDER BY n DESC; FETCH c; FETCH d
--> a: [[2, 2]]
a: DELETE FROM t WHERE CURRENT OF d RETURNING id
--> a: [[2]]
a: DELETE FROM t WHERE CURRENT OF c
--> a: error 0A000
a: ROLLBACK

-- PostgreSQL may repeat the side effects of the fetched rows when it stores a cursor that lacks NO SCROLL.
a: CREATE SEQUENCE s; CREATE TABLE log (i int)
a: CREATE FUNCTION note(int) RETURNS int LANGUAGE sql AS 'INSERT INTO log VALUES ($1) RETURNING i'
a: BEGIN; DECLARE c CURSOR WITH HOLD FOR SELECT nextval('s') FROM generate_series(1, 2) i; FETCH c
--> a: [[1]]
a: COMMIT
--> a: error 0A000
a: FETCH c
--> a: error 34000
a: BEGIN; DECLARE c CURSOR WITH HOLD FOR SELECT note(i) FROM generate_series(1, 2) i; FETCH c
--> a: [[1]]
a: COMMIT
--> a: error 0A000
a: FETCH c
--> a: error 34000
a: TABLE log
--> a: []
