-- Tables without columns
CREATE TABLE e ();
INSERT INTO e DEFAULT VALUES;
--> COUNT 1
INSERT INTO e SELECT FROM generate_series(1, 3);
--> COUNT 3
SELECT count(*) FROM e;
--> 4
SELECT e::text, to_jsonb(e), e IS NULL FROM e;
--> ()|{}|true
--> ()|{}|true
--> ()|{}|true
--> ()|{}|true
SELECT count(*) FROM e a, e b NATURAL JOIN e c;
--> 64
SELECT count(*) FROM (SELECT * FROM e UNION TABLE e) u;
--> 1
SELECT x, e.* FROM (VALUES (1)) v (x) LEFT JOIN e ON true WHERE EXISTS (SELECT * FROM e);
--> 1
--> 1
--> 1
--> 1
DELETE FROM e WHERE false RETURNING 1;
SELECT count(*) FROM (SELECT FROM e FOR UPDATE) l;
--> 4
INSERT INTO e VALUES (1);
--> ERROR 42601
CREATE VIEW v AS SELECT 1 AS one FROM e;
CREATE MATERIALIZED VIEW m AS TABLE v;
--> COUNT 4
CREATE TABLE copied AS TABLE e;
--> COUNT 4
CREATE TABLE similar_to_e (LIKE e, CHECK (false));
INSERT INTO similar_to_e DEFAULT VALUES;
--> ERROR 23514
INSERT INTO e DEFAULT VALUES;
--> COUNT 1
REFRESH MATERIALIZED VIEW m;
SELECT (SELECT count(*) FROM v), (SELECT count(*) FROM m), (SELECT count(*) FROM copied);
--> 5|5|4
SELECT relname, relnatts FROM pg_class WHERE relname IN ('e', 'v', 'm') ORDER BY 1;
--> e|0
--> m|1
--> v|1
MERGE INTO copied USING e ON false WHEN NOT MATCHED THEN INSERT DEFAULT VALUES;
--> COUNT 5
ANALYZE e;
CREATE UNIQUE INDEX one_row ON e ((1));
--> ERROR 23505
CREATE INDEX constant ON e ((1));
CREATE TABLE indexed (LIKE e INCLUDING ALL);
ALTER TABLE e ADD a int DEFAULT 5;
SELECT * FROM e, (SELECT sum(one) FROM v) s;
--> 5|5
--> 5|5
--> 5|5
--> 5|5
--> 5|5
ALTER TABLE e DROP a;
ALTER TABLE e ADD id serial PRIMARY KEY;
SELECT * FROM e ORDER BY 1;
--> 1
--> 2
--> 3
--> 4
--> 5
BEGIN;
ALTER TABLE e DROP id;
INSERT INTO e DEFAULT VALUES;
--> COUNT 1
SELECT count(*) FROM e;
--> 6
ROLLBACK;
ALTER TABLE e DROP id, ADD b text;
SELECT * FROM e;
--> NULL
--> NULL
--> NULL
--> NULL
--> NULL
TRUNCATE copied;
SELECT count(*) FROM copied;
--> 0

-- In a view, * keeps standing for no columns.
CREATE VIEW nothing AS SELECT * FROM copied;
CREATE MATERIALIZED VIEW stored_nothing AS TABLE nothing;
CREATE VIEW mixed AS SELECT *, 1 AS x, copied.*, (SELECT count(*) FROM (TABLE copied) a, nothing) AS n FROM copied;
INSERT INTO nothing DEFAULT VALUES;
--> ERROR 55000
INSERT INTO copied DEFAULT VALUES;
--> COUNT 1
SELECT pg_get_viewdef('nothing') = E' SELECT\n   FROM copied;';
--> true
ALTER TABLE copied ADD x int DEFAULT 7;
ALTER TABLE copied RENAME TO renamed;
REFRESH MATERIALIZED VIEW stored_nothing;
SELECT * FROM mixed, nothing, stored_nothing;
--> 1|1
CREATE OR REPLACE VIEW nothing AS SELECT x FROM renamed;
SELECT * FROM mixed, nothing, stored_nothing;
--> 1|1|7
DELETE FROM nothing;
--> COUNT 1
