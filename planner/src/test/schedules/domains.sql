a: CREATE DOMAIN d AS int; CREATE DOMAIN e AS d; CREATE TABLE t (v e)
a: BEGIN; INSERT INTO t VALUES (0)
--> a: 1
b: ALTER DOMAIN d ADD CHECK (VALUE > 0)
--> b waits
a: COMMIT
--> b: error 23514

a: CREATE DOMAIN d AS int; CREATE DOMAIN e AS d; CREATE TABLE t (v e)
a: BEGIN; ALTER DOMAIN d ADD CHECK (VALUE > 0)
b: INSERT INTO t VALUES (0)
--> b waits
a: COMMIT
--> b: error 23514
b: SELECT count(*) FROM t
--> b: [[0]]

a: CREATE DOMAIN d AS int; CREATE TABLE t (v d)
a: BEGIN; ALTER DOMAIN d SET NOT NULL
b: INSERT INTO t VALUES (NULL)
--> b waits
a: ROLLBACK
--> b: 1
b: SELECT count(*) FROM t
--> b: [[1]]

a: CREATE DOMAIN d AS int; CREATE TABLE t (v d)
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> a: [[1]]
b: INSERT INTO t VALUES (0)
--> b: 1
a: ALTER DOMAIN d ADD CHECK (VALUE > 0)
--> a: error 23514
a: ROLLBACK

-- A constraint waits for earlier writers and applies to later ones.
a: CREATE DOMAIN d AS int; CREATE TABLE t (v d); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; INSERT INTO t VALUES (2)
--> a: 1
b: BEGIN; ALTER DOMAIN d ADD CHECK (VALUE > 0)
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET v = v - 1
--> a waits
b: COMMIT
--> a: error 23514
