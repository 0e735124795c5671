-- Unlike in PostgreSQL, a new constraint cannot miss the rows of a table that is being created.
a: CREATE DOMAIN d AS int; CREATE DOMAIN e AS d
a: BEGIN; CREATE TABLE t (v e); INSERT INTO t VALUES (0)
--> a: 1
b: ALTER DOMAIN d ADD CHECK (VALUE > 0)
--> b waits
a: COMMIT
--> b: error 23514

a: CREATE DOMAIN d AS int; CREATE DOMAIN e AS d
a: BEGIN; ALTER DOMAIN d ADD CHECK (VALUE > 0)
b: CREATE TABLE t (v e)
--> b waits
c: CREATE TABLE u AS SELECT 0::e
--> c waits
a: COMMIT
--> b: 0
--> c: error 23514
b: INSERT INTO t VALUES (0)
--> b: error 23514

a: CREATE DOMAIN d AS int; CREATE TABLE t (v d); CREATE TABLE u (n int); INSERT INTO u VALUES (0)
--> a: 1
a: BEGIN; ALTER DOMAIN d ADD CHECK (VALUE > 0)
b: INSERT INTO t SELECT n::d FROM u
--> b waits
c: ALTER TABLE u ALTER n TYPE d
--> c waits
a: COMMIT
--> b: error 23514
--> c: error 23514

-- A copied value is not checked, so it must not come from a read snapshot that predates the constraint.
a: CREATE DOMAIN d AS int; CREATE TABLE t (v d); CREATE TABLE u (v d); INSERT INTO t VALUES (0)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: [[0]]
a: DELETE FROM t; ALTER DOMAIN d ADD CHECK (VALUE > 0)
b: INSERT INTO u TABLE t
--> b: error 40001

-- An argument is checked against a constraint that is added while its statement waits.
a: CREATE DOMAIN d AS int CHECK (VALUE < 9); CREATE TABLE t (v d)
b: PREPARE p AS INSERT INTO t VALUES ($1)
a: BEGIN; ALTER DOMAIN d ADD CHECK (VALUE > 0)
b: EXECUTE p(0)
--> b waits
a: COMMIT
--> b: error 23514

-- A new constraint is never read with the labels of an older read snapshot.
a: CREATE TYPE e AS ENUM ('x', 'y'); CREATE DOMAIN d AS e; CREATE TABLE t (v e); INSERT INTO t VALUES ('x')
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t
--> b: [[1]]
c: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t
--> c: [[1]]
a: ALTER TYPE e RENAME VALUE 'x' TO 'z'; ALTER DOMAIN d ADD CONSTRAINT k CHECK (VALUE::e <> 'z')
b: SELECT v::d FROM t
--> b: error 23514
a: ALTER DOMAIN d DROP CONSTRAINT k; ALTER TYPE e RENAME VALUE 'y' TO 'x'; ALTER DOMAIN d ADD CHECK (VALUE::e = 'x')
c: SELECT v::d FROM t
--> c: error 40001

-- Likewise, a new routine does not read the table that used to have a name.
a: CREATE TABLE t (n int); CREATE TABLE u AS SELECT 1 AS n
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE u
--> b: [[1]]
a: DROP TABLE t; ALTER TABLE u RENAME TO t; CREATE FUNCTION f() RETURNS bigint RETURN (SELECT count(*) FROM t)
b: SELECT f()
--> b: error 40001
