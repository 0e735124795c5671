-- A column that a view covers with the alias of a join, but does not use, can be dropped.
CREATE TABLE t (s int, a int, b int, id int);
CREATE TABLE u (a int, spare int, d int, id int);
CREATE TYPE c AS (f int, g int);
CREATE FUNCTION h() RETURNS SETOF c LANGUAGE sql AS $$SELECT jsonb_populate_record(NULL::c, '{"f": 7, "g": 8}')$$;
INSERT INTO t VALUES (0, 1, 2, 5);
--> COUNT 1
INSERT INTO u VALUES (1, 0, 3, 6);
--> COUNT 1
CREATE VIEW plain AS SELECT b, d FROM (t JOIN u USING (a)) j;
CREATE VIEW listed AS SELECT to_jsonb(j) AS w, y, z FROM (t JOIN u USING (a)) j (x, s, y, i, k, z);
CREATE VIEW nested AS SELECT r, g FROM ((t CROSS JOIN (SELECT 9 AS n) v) i (p) CROSS JOIN h()) j (o, q, r);
CREATE FUNCTION total() RETURNS int BEGIN ATOMIC SELECT q + d FROM (t JOIN u ON t.a = u.a) j (p, o, q); END;
ALTER TABLE t DROP b;
--> ERROR 2BP01
ALTER TABLE t DROP a;
--> ERROR 2BP01
BEGIN;
ALTER TABLE t DROP s;
SELECT total();
--> 5
ROLLBACK;
TABLE listed;
--> {"i": 5, "k": 0, "s": 0, "x": 1, "y": 2, "z": 3, "id": 6}|2|3
ALTER TABLE t DROP s, DROP id, ADD e int;
ALTER TABLE u DROP spare;
ALTER TYPE c DROP ATTRIBUTE f;
-- @reopen
TABLE plain;
--> 2|3
TABLE listed;
--> {"x": 1, "y": 2, "z": 3, "id": 6}|2|3
TABLE nested;
--> 2|8
SELECT total();
--> 5
SELECT pg_get_viewdef('plain');
-->  SELECT j.b,\n    j.d\n   FROM (t\n     JOIN u USING (a)) j;
SELECT pg_get_viewdef('listed');
-->  SELECT to_jsonb(j.*) AS w,\n    j.y,\n    j.z\n   FROM (t t(x, b, e)\n     JOIN u u(x, d, id) USING (x)) j(x, y, e, z, id);
SELECT pg_get_viewdef('nested');
-->  SELECT j.r,\n    j.g\n   FROM ((t\n     CROSS JOIN ( SELECT 9 AS n) v) i\n     CROSS JOIN h() h(g)) j(q, r, e, n, g);
SELECT pg_get_function_sqlbody('total'::regproc);
--> BEGIN ATOMIC\n SELECT (j.q + j.d)\n    FROM (t\n      JOIN u ON ((t.a = u.a))) j(o, q, e, a, d, id);\nEND

-- EXCLUDED has all the columns that the table had when the body was defined.
CREATE TABLE counters (id int PRIMARY KEY, n int, note text);
CREATE PROCEDURE touch() BEGIN ATOMIC INSERT INTO counters (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1; END;
ALTER TABLE counters DROP note;
--> ERROR 2BP01
ALTER TABLE counters ALTER note TYPE varchar;
--> ERROR 0A000
ALTER TABLE counters ADD newer int;
ALTER TABLE counters DROP newer;
