-- A changed row is rechecked against the whole OR, whichever branch has found it.
a: CREATE TABLE t (id int PRIMARY KEY, x int, y int, n int); CREATE INDEX ON t (x); CREATE INDEX ON t (y); INSERT INTO t SELECT g, g, -g, 0 FROM generate_series(1, 400) g
--> a: 400
a: BEGIN; UPDATE t SET x = 0, y = -2 WHERE id = 1; UPDATE t SET y = 0 WHERE id = 2; UPDATE t SET n = 5 WHERE id = 3
--> a: 1
b: UPDATE t SET n = n + 1 WHERE x = 1 OR y = -2 OR x = 3 RETURNING id, n
--> b waits
a: COMMIT
--> b: [[1, 1], [3, 6]]

-- A skip scan conflicts with a row that has a new value in the skipped column.
a: CREATE TABLE t (id int PRIMARY KEY, kind int, x int); CREATE INDEX ON t (kind, x); INSERT INTO t SELECT g, g % 2 * 10, g FROM generate_series(1, 400) g
--> a: 400
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t WHERE x = 1000
--> a: [[0]]
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM t WHERE x = 2000
--> b: [[0]]
a: INSERT INTO t VALUES (501, 5, 2000)
--> a: 1
b: INSERT INTO t VALUES (502, 7, 1000)
--> b: 1
a: COMMIT
b: COMMIT
--> b: error 40001

-- A loose scan conflicts with a new group, and a merged scan with a new first row.
a: CREATE TABLE t (id int PRIMARY KEY, kind int, x int); CREATE INDEX ON t (kind, x); INSERT INTO t SELECT g, g % 2 * 10, g FROM generate_series(1, 400) g
--> a: 400
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT DISTINCT kind FROM t ORDER BY kind
--> a: [[0], [10]]
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT x FROM t WHERE kind IN (0, 10) ORDER BY x LIMIT 1
--> b: [[1]]
a: INSERT INTO t VALUES (501, 0, 0)
--> a: 1
b: INSERT INTO t VALUES (502, 7, 1000)
--> b: 1
a: COMMIT
b: COMMIT
--> b: error 40001

-- The samples that planning takes are not reads.
a: CREATE TABLE t (id int PRIMARY KEY, kind int, x int); CREATE INDEX ON t (kind); INSERT INTO t SELECT g, g / 2, g FROM generate_series(1, 400) g
--> a: 400
a: PREPARE p (int) AS SELECT count(*) FROM t WHERE $1 IS NULL OR id BETWEEN $1 AND 101
a: BEGIN ISOLATION LEVEL SERIALIZABLE; EXECUTE p (100)
--> a: [[2]]
b: INSERT INTO t VALUES (501, 501, 0), (0, -1, 0)
--> b: 2
a: UPDATE t SET x = 0 WHERE id = 100; COMMIT
