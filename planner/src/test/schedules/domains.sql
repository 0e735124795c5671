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

-- A cast uses the newest constraints and labels, whereas the catalogs show the read snapshot.
a: CREATE DOMAIN d AS int; CREATE TYPE e AS ENUM ('x'); CREATE TABLE t (v d); CREATE TABLE u (v e PRIMARY KEY)
a: INSERT INTO t VALUES (0)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 0::d
--> b: [[0]]
a: DELETE FROM t; ALTER DOMAIN d ADD CHECK (VALUE > 0); ALTER TYPE e ADD VALUE 'y'
b: SELECT v::d, enum_last(NULL::e)::text FROM t
--> b: [[0, y]]
b: SELECT count(*) FROM pg_enum
--> b: [[1]]
b: INSERT INTO u VALUES ('y')
--> b: 1
b: SELECT v::text FROM u
--> b: [[y]]
b: PREPARE labeled AS SELECT count(*) FROM u WHERE v = $1
b: EXECUTE labeled('y')
--> b: [[1]]
b: SELECT 0::d
--> b: error 23514
b: ROLLBACK

-- A new constraint applies even if another object that the domain uses has changed.
a: CREATE TYPE e AS ENUM ('x', 'y'); CREATE DOMAIN d AS e
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> b: [[1]]
a: ALTER TYPE e RENAME VALUE 'y' TO 'z'; ALTER DOMAIN d ADD CHECK (VALUE <> 'x')
b: SELECT 'x'::d::text
--> b: error 23514
b: ROLLBACK
