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

-- WHERE CURRENT OF needs a cursor that selects directly from the table, but accepts any order.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2); CREATE VIEW v AS TABLE t
a: BEGIN; DECLARE c CURSOR FOR TABLE v; DECLARE d CURSOR FOR TABLE t ORDER BY n DESC; FETCH c; FETCH d
--> a: [[2, 2]]
a: DELETE FROM t WHERE CURRENT OF d RETURNING id
--> a: [[2]]
a: DELETE FROM t WHERE CURRENT OF c
--> a: error 0A000
a: ROLLBACK
