-- A changed row is rechecked against the conditions of all views, and computed columns use its new values.
a: CREATE TABLE t (id int PRIMARY KEY, x int, n int); INSERT INTO t VALUES (1, 1, 0), (2, 2, 0), (3, 3, 0); CREATE VIEW v AS SELECT id, x * 10 AS tens, n FROM t WHERE x > 0; CREATE VIEW w AS SELECT * FROM v WHERE tens < 100
a: BEGIN; UPDATE t SET x = -1 WHERE id = 1; UPDATE t SET x = 20 WHERE id = 2; UPDATE t SET x = 5 WHERE id = 3
--> a: 1
b: UPDATE w SET n = tens RETURNING *
--> b waits
a: COMMIT
--> b: [[3, 50, 50]]

-- MERGE no longer matches a row that has left the view.
a: CREATE TABLE t (id int, x int); INSERT INTO t VALUES (1, 1); CREATE VIEW v AS SELECT x, id FROM t WHERE x > 0
a: BEGIN; UPDATE t SET x = 0
--> a: 1
b: MERGE INTO v USING (VALUES (1)) s (id) ON v.id = s.id WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (7, id) RETURNING merge_action(), v.*
--> b waits
a: COMMIT
--> b: [[INSERT, 7, 1]]

-- A writer waits for a change to the view, and then applies its check option.
a: CREATE TABLE t (x int); CREATE VIEW v AS SELECT x FROM t WHERE x > 0
a: BEGIN; ALTER VIEW v SET (check_option = local)
b: INSERT INTO v VALUES (0)
--> b waits
a: COMMIT
--> b: error 44000

-- A concurrent refresh blocks neither readers nor the writers of its tables, but another refresh waits.
a: CREATE TABLE t (x int); INSERT INTO t VALUES (1); CREATE MATERIALIZED VIEW m AS TABLE t; CREATE UNIQUE INDEX ON m (x)
a: BEGIN; INSERT INTO t VALUES (2); REFRESH MATERIALIZED VIEW CONCURRENTLY m
b: INSERT INTO t SELECT x + 10 FROM m RETURNING x
--> b: [[11]]
b: REFRESH MATERIALIZED VIEW CONCURRENTLY m
--> b waits
a: COMMIT
--> b: 0

-- A writer locks a view before its table, like a migration that must drop the view to alter the table.
m: CREATE TABLE t (a int); CREATE VIEW v AS TABLE t; CREATE VIEW o AS TABLE v; BEGIN; DROP VIEW o
w: INSERT INTO o VALUES (1)
--> w waits
m: DROP VIEW v; ALTER TABLE t ALTER a TYPE bigint; CREATE VIEW o AS TABLE t; COMMIT
--> w: 1
