-- A signature is locked until its creator ends.
a: BEGIN; CREATE FUNCTION f(int) RETURNS int RETURN 1
b: CREATE OR REPLACE FUNCTION f(int) RETURNS int RETURN 2
--> b waits
a: COMMIT
--> b: 0
a: SELECT f(0), count(*) FROM pg_proc WHERE proname = 'f'
--> a: [[2, 1]]

-- A function cannot be dropped or changed while another transaction adds an object that uses it.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n; CREATE FUNCTION g() RETURNS int RETURN 1
a: BEGIN; CREATE INDEX ON t (f(n)); CREATE VIEW v AS SELECT g()
b: CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN -n
--> b waits
c: DROP FUNCTION g
--> c waits
a: COMMIT
--> b: 0
--> c: error 2BP01

-- An index uses the body that is current when it gets its lock, and an online build does not wait.
a: CREATE TABLE t (n int); CREATE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN n
a: BEGIN; CREATE OR REPLACE FUNCTION f(n int) RETURNS int IMMUTABLE RETURN abs(n)
b: CREATE UNIQUE INDEX ON t (f(n))
--> b waits
c: CREATE INDEX other ON t (f(n)) ONLINE
--> c: error 55006
a: COMMIT
--> b: 0
a: INSERT INTO t VALUES (1), (-1)
--> a: error 23505

-- An old read snapshot never combines an old body with a new owner.
a: CREATE USER u; CREATE FUNCTION f() RETURNS text SECURITY DEFINER RETURN current_user; ALTER FUNCTION f OWNER TO u
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT f()
--> b: [[u]]
a: ALTER FUNCTION f OWNER TO CURRENT_USER; CREATE OR REPLACE FUNCTION f() RETURNS text SECURITY DEFINER RETURN 'new'
b: SELECT f()
--> b: [[new]]
a: DROP FUNCTION f
b: SELECT f()
--> b: error 42883

-- A statement that waits for a row inside a function continues with the new version.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)
--> a: 1
a: CREATE FUNCTION bump() RETURNS int LANGUAGE sql AS 'UPDATE t SET n = n + 1 RETURNING n'
a: BEGIN; SELECT bump()
--> a: [[1]]
b: SELECT bump()
--> b waits
a: COMMIT
--> b: [[2]]

-- DDL does not wait for a stable function, whose rows keep their values.
a: CREATE TABLE w (a int, b int); INSERT INTO w VALUES (1, 2), (3, 4)
--> a: 2
a: CREATE FUNCTION copies() RETURNS SETOF text STABLE LANGUAGE plpgsql AS 'DECLARE x w;BEGIN FOR x IN TABLE w LOOP PERFORM pg_advisory_xact_lock(1);RETURN NEXT x::text;END LOOP;END'
a: SELECT pg_try_advisory_lock(1)
--> a: [[true]]
b: SELECT copies()
--> b waits
a: ALTER TABLE w DROP a, ADD z int DEFAULT 9
a: SELECT pg_advisory_unlock(1)
--> a: [[true]]
--> b: [[(2,9)], [(4,9)]]
a: SELECT pg_try_advisory_lock(1)
--> a: [[true]]
b: SELECT copies()
--> b waits
a: ALTER TABLE w ALTER b TYPE numeric USING b / 100.0
a: SELECT pg_advisory_unlock(1)
--> a: [[true]]
--> b: error 40001

-- A newer routine can use labels and columns that differ in a read snapshot.
a: CREATE TYPE e AS ENUM ('x'); CREATE TABLE t (gone int, n int); INSERT INTO t VALUES (1, 2)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> b: [[1]]
a: ALTER TYPE e ADD VALUE 'y'
a: ALTER TABLE t DROP gone
a: CREATE FUNCTION f() RETURNS text RETURN (SELECT 'y'::e::text || n FROM t)
b: SELECT f()
--> b: [[y2]]

-- Renames of objects that one view uses do not wait for each other.
a: CREATE TYPE e AS ENUM ('x'); CREATE FUNCTION f(v e) RETURNS text RETURN v::text; CREATE FUNCTION g() RETURNS int RETURN 1
a: CREATE VIEW v AS SELECT f('x'), g()
a: BEGIN; ALTER FUNCTION g RENAME TO h
b: ALTER TYPE e RENAME VALUE 'x' TO 'y'
a: COMMIT
b: SELECT * FROM v
--> b: [[y, 1]]
