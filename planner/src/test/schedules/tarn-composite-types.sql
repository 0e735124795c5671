-- Unlike in PostgreSQL, a change to a type excludes the writers of the tables that store it.
a: CREATE TYPE p AS (x int); CREATE TYPE q AS (p p); CREATE TABLE t (v q)
a: BEGIN; INSERT INTO t VALUES (ROW(ROW(1)))
--> a: 1
b: ALTER TYPE p ADD ATTRIBUTE y int
--> b waits
a: COMMIT
--> b: 0
a: SELECT (v).p::text FROM t
--> a: [[(1,)]]

a: CREATE TYPE p AS (x int, y int); CREATE TABLE t (v p)
a: BEGIN; ALTER TYPE p DROP ATTRIBUTE x
b: INSERT INTO t (v.y) VALUES (2)
--> b waits
a: COMMIT
--> b: 1
b: SELECT v::text FROM t
--> b: [[(2)]]

a: CREATE TABLE p (x int)
a: BEGIN; CREATE TABLE t (v p)
b: ALTER TABLE p ALTER x TYPE text
--> b waits
a: COMMIT
--> b: error 0A000

a: CREATE TYPE p AS (x int); CREATE TABLE t (v p); INSERT INTO t VALUES (ROW(1))
--> a: 1
a: BEGIN; SAVEPOINT s; ALTER TYPE p ADD ATTRIBUTE y int; UPDATE t SET v.y = 2
--> a: 1
b: SELECT v::text FROM t
--> b: [[(1)]]
a: ROLLBACK TO s; ALTER TYPE p ADD ATTRIBUTE z text; COMMIT; SELECT v::text FROM t
--> a: [[(1,)]]

a: CREATE TABLE t (a int[]); INSERT INTO t VALUES ('{0,0}')
--> a: 1
a: BEGIN; UPDATE t SET a[1] = 1
--> a: 1
b: UPDATE t SET a[2] = 2
--> b waits
a: COMMIT
--> b: 1
b: SELECT a::text FROM t
--> b: [[{1,2}]]
