-- A refresh that has waited for another reads the changes of that transaction.
a: CREATE TABLE t (x int); CREATE MATERIALIZED VIEW m AS TABLE t
a: BEGIN; INSERT INTO t VALUES (1); REFRESH MATERIALIZED VIEW m
b: REFRESH MATERIALIZED VIEW m
--> b waits
a: COMMIT
--> b: 0
a: TABLE m
--> a: [[1]]

-- A refresh that has waited reads the newest rows. PostgreSQL may use the read snapshot from before the wait.
a: CREATE TABLE t (x int); INSERT INTO t VALUES (1); CREATE MATERIALIZED VIEW m AS TABLE t; CREATE UNIQUE INDEX ON m (x)
a: BEGIN; INSERT INTO t VALUES (2); REFRESH MATERIALIZED VIEW CONCURRENTLY m
b: INSERT INTO t SELECT x + 10 FROM m RETURNING x
--> b: [[11]]
b: REFRESH MATERIALIZED VIEW CONCURRENTLY m
--> b waits
a: COMMIT
--> b: 0
a: SELECT x FROM m WHERE x = 2
--> a: [[2]]

-- An index that a new view names cannot be dropped, even without blocking writers.
a: CREATE TABLE t (x int); CREATE INDEX i ON t (x)
a: BEGIN; CREATE VIEW v AS SELECT 'i'::regclass::text
b: DROP INDEX CONCURRENTLY i
--> b waits
a: COMMIT
--> b: error 2BP01

-- An old reader can retry after a view was created again or restricted.
a: CREATE USER u; CREATE TABLE t (n int); CREATE VIEW v AS TABLE t; CREATE VIEW w AS TABLE t; GRANT SELECT ON v, w TO u
b: SET ROLE u; BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE v
--> b: []
c: SET ROLE u; BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE w
--> c: []
a: DROP VIEW v; CREATE VIEW v AS TABLE t; GRANT SELECT ON v TO u; ALTER VIEW w SET (security_invoker = true)
b: TABLE v
--> b: error 40001
c: TABLE w
--> c: error 40001
b: ROLLBACK
c: ROLLBACK

-- A view never reads with the privileges of an administrator because it has been dropped or has a newer owner.
a: CREATE ROLE u; GRANT CREATE ON SCHEMA public TO u
b: SET SESSION AUTHORIZATION u; CREATE VIEW v AS SELECT rolname FROM pg_authid
b: BEGIN; DECLARE c CURSOR FOR TABLE v; DROP VIEW v; FETCH ALL c
--> b: error 40001
b: ROLLBACK
a: CREATE TABLE t AS SELECT 'secret' AS s; ALTER TABLE t ENABLE ROW LEVEL SECURITY; GRANT SELECT ON t TO u
b: CREATE OR REPLACE VIEW w AS TABLE t; GRANT SELECT ON w TO public
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE w
--> b: []
a: CREATE OR REPLACE VIEW w AS SELECT s FROM t WHERE false; ALTER VIEW w OWNER TO tarn
b: TABLE w
--> b: error 40001

-- An administrator's read snapshot keeps a view that has been created again.
a: CREATE TABLE t AS SELECT 1 AS n; CREATE VIEW v AS TABLE t
b: BEGIN ISOLATION LEVEL REPEATABLE READ; TABLE t
--> b: [[1]]
a: DROP VIEW v; CREATE VIEW v AS TABLE t
b: TABLE v
--> b: [[1]]
