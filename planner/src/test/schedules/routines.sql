-- Above READ COMMITTED, a transaction reads old rows but calls the newest routines.
a: CREATE TABLE t (n int); CREATE FUNCTION f() RETURNS text RETURN 'old'
a: CREATE FUNCTION g() RETURNS bigint LANGUAGE sql AS 'SELECT -1'
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT f(), g()
--> b: [[old, -1]]
a: INSERT INTO t VALUES (1); CREATE OR REPLACE FUNCTION f() RETURNS text RETURN 'new'
a: CREATE OR REPLACE FUNCTION g() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM t'
a: CREATE FUNCTION h() RETURNS int RETURN 1
b: SELECT f(), g(), h(), count(*) FROM t
--> b: [[new, 0, 1, 0]]
a: DROP FUNCTION f
b: SELECT f() FROM pg_class LIMIT 1
--> b: error 42883

-- So does a check.
a: CREATE FUNCTION valid(n int) RETURNS boolean LANGUAGE sql AS 'SELECT true'; CREATE TABLE t (n int CHECK (valid(n)))
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT 1
--> b: [[1]]
a: CREATE OR REPLACE FUNCTION valid(n int) RETURNS boolean LANGUAGE sql AS 'SELECT n > 0'
b: INSERT INTO t VALUES (0)
--> b: error 23514

-- Each session keeps its own values of a routine's literals, until any session changes the statement's table.
a: CREATE TABLE t (n int); INSERT INTO t VALUES (1); SET DateStyle = DMY
a: CREATE FUNCTION f() RETURNS int LANGUAGE plpgsql AS $$BEGIN RETURN extract(month FROM DATE '1/2/2020');END$$
a: CREATE FUNCTION g() RETURNS int LANGUAGE sql AS $$SELECT extract(month FROM DATE '1/2/2020')::int FROM t$$
a: SELECT f(), g()
--> a: [[2, 2]]
b: SELECT f(), g()
--> b: [[1, 1]]
a: SET DateStyle = MDY
a: SELECT f(), g()
--> a: [[2, 2]]
b: ALTER TABLE t ADD m int
a: SELECT f(), g()
--> a: [[2, 1]]

-- The sequence functions need USAGE on the schema even if it is revoked after the read snapshot.
a: CREATE USER sequence_user; CREATE SCHEMA "s(1)"; CREATE SEQUENCE "s(1)".q
a: GRANT USAGE ON SCHEMA "s(1)" TO sequence_user; GRANT ALL ON "s(1)".q TO sequence_user
b: SET ROLE sequence_user; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> b: [[1]]
a: REVOKE USAGE ON SCHEMA "s(1)" FROM sequence_user
b: SELECT setval('s(1).q', 5)
--> b: error 42501
b: ROLLBACK; RESET ROLE
