-- A ctid that was read earlier no longer matches after another transaction has updated or replaced the row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)
--> a: 3
a: CREATE TABLE seen AS SELECT ctid::text AS address FROM t
--> a: 3
b: UPDATE t SET n = n WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 2)
--> b: 1
a: UPDATE t SET n = 0 WHERE ctid IN (SELECT address::tid FROM seen) RETURNING id
--> a: [[3]]

-- A statement that has waited for the writer skips the new version. A rollback or a mere lock keeps the address.
a: CREATE TABLE t (n int); INSERT INTO t VALUES (1); CREATE TABLE seen AS SELECT ctid::text AS address FROM t
--> a: 1
a: BEGIN; UPDATE t SET n = 2
--> a: 1
b: SELECT n FROM t WHERE ctid = (SELECT address::tid FROM seen) FOR UPDATE
--> b waits
a: ROLLBACK
--> b: [[1]]
a: BEGIN; UPDATE t SET n = 3
--> a: 1
b: UPDATE t SET n = 0 WHERE ctid = (SELECT address::tid FROM seen)
--> b waits
a: COMMIT
--> b: 0
a: TABLE t
--> a: [[3]]

-- A batch omits a row that is updated concurrently, whether or not the subquery locks it.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t SELECT g, 0 FROM generate_series(1, 6) g
--> a: 6
a: BEGIN; UPDATE t SET n = 1 WHERE id = 1
--> a: 1
b: DELETE FROM t WHERE ctid IN (SELECT ctid FROM t ORDER BY id LIMIT 2) RETURNING id
--> b waits
a: COMMIT
--> b: [[2]]
a: BEGIN; UPDATE t SET n = 2 WHERE id = 1
--> a: 1
b: DELETE FROM t WHERE ctid = ANY (ARRAY(SELECT ctid FROM t ORDER BY id LIMIT 2 FOR UPDATE)) RETURNING id
--> b waits
a: COMMIT
--> b: [[3]]
a: BEGIN; UPDATE t SET n = 3 WHERE id = 1
--> a: 1
b: DELETE FROM t WHERE ctid IN (SELECT ctid FROM t ORDER BY id LIMIT 2 FOR UPDATE) RETURNING id
--> b waits
a: COMMIT
--> b: [[4]]
a: BEGIN; UPDATE t SET n = 4 WHERE id = 1
--> a: 1
b: DELETE FROM t WHERE ctid IN (SELECT ctid FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id
--> b: [[5]]
a: COMMIT
a: SELECT * FROM t ORDER BY id
--> a: [[1, 4], [6, 0]]

-- FOR UPDATE returns the address of the version that it has locked, which stays valid while a rewrite waits.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1); CREATE TABLE seen (address text)
a: BEGIN; UPDATE t SET n = 2
--> a: 1
b: BEGIN; INSERT INTO seen SELECT ctid::text FROM t FOR UPDATE
--> b waits
a: COMMIT
--> b: 1
a: ALTER TABLE t ALTER n TYPE text
--> a waits
b: DELETE FROM t WHERE ctid = (SELECT address::tid FROM seen) RETURNING n
--> b: [[2]]
b: COMMIT
--> a: 0
