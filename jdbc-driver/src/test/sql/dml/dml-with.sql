-- Data-modifying statements in WITH.
CREATE TABLE parent (id serial PRIMARY KEY, name text UNIQUE);
CREATE TABLE child (parent int REFERENCES parent, n int);
CREATE TABLE archive (parent int, n int CHECK (n > 0));
WITH p AS (INSERT INTO parent (name) VALUES ('a'), ('b') RETURNING id) INSERT INTO child SELECT id, n FROM p, generate_series(1, 2) n;
--> COUNT 4
TABLE child;
--> 1|1
--> 1|2
--> 2|1
--> 2|2
-- All parts read the same snapshot, and each runs exactly once.
WITH u AS (UPDATE child SET n = n + 10 RETURNING n) SELECT (SELECT sum(n) FROM child), (SELECT sum(n) FROM u), count(*) FROM u a, u b;
--> 6|46|16
WITH i AS (INSERT INTO archive VALUES (0, 1)) SELECT count(*) FROM archive;
--> 0
WITH i AS NOT MATERIALIZED (INSERT INTO archive VALUES (0, 2), (0, 3) RETURNING *) SELECT * FROM i LIMIT 0;
WITH i AS (INSERT INTO archive VALUES (0, 4), (0, 5)) INSERT INTO archive VALUES (0, 6), (0, 7);
--> COUNT 2
WITH i AS (INSERT INTO archive VALUES (0, 8), (0, 9)) DELETE FROM archive WHERE n > 6;
--> COUNT 1
WITH moved AS (DELETE FROM child WHERE n = 11 RETURNING *) INSERT INTO archive TABLE moved RETURNING n;
--> 11
--> 11
TABLE archive;
--> 0|1
--> 0|2
--> 0|3
--> 0|4
--> 0|5
--> 0|6
--> 0|8
--> 0|9
--> 1|11
--> 2|11
WITH i AS (INSERT INTO parent (name) VALUES ('a') ON CONFLICT DO NOTHING RETURNING id) TABLE i UNION ALL SELECT id FROM parent WHERE name = 'a';
--> 1
WITH u AS (UPDATE parent SET name = 'z' WHERE id = 9 RETURNING id) INSERT INTO parent SELECT 9, 'z' WHERE NOT EXISTS (TABLE u);
--> COUNT 1
WITH m AS (MERGE INTO parent USING (VALUES (9), (10)) v (k) ON id = k WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k) RETURNING merge_action(), id) TABLE m;
--> DELETE|9
--> INSERT|10
WITH RECURSIVE a AS (INSERT INTO archive SELECT id, 1 FROM b RETURNING parent), b AS (DELETE FROM parent WHERE id = 10 RETURNING id) TABLE a;
--> 10
WITH s AS (SELECT nextval('parent_id_seq') AS k), i (id) AS (INSERT INTO parent SELECT k FROM s RETURNING id) SELECT k = id FROM s, i;
--> true
WITH i AS (INSERT INTO archive SELECT 7, n FROM generate_series(1, 5000) n RETURNING n) SELECT sum(n) FROM i;
--> 12502500
WITH d AS (DELETE FROM parent WHERE id = 4 RETURNING id) INSERT INTO parent SELECT id, 'again' FROM d;
--> COUNT 1
-- Foreign keys are checked at the end, and an error undoes all parts.
WITH ids AS MATERIALIZED (SELECT 1 AS id), p AS (DELETE FROM parent WHERE id IN (TABLE ids) RETURNING id), c AS (DELETE FROM child WHERE parent IN (TABLE ids)) SELECT count(*) FROM ids;
--> 1
WITH p AS (DELETE FROM parent) SELECT 1;
--> ERROR 23503
WITH c AS (DELETE FROM child RETURNING *) INSERT INTO archive SELECT parent, -n FROM c;
--> ERROR 23514
WITH c AS (DELETE FROM child RETURNING n) SELECT 1 / (n - n) FROM c;
--> ERROR 22012
WITH c AS (DELETE FROM child) TABLE c;
--> ERROR 0A000
SELECT * FROM (WITH c AS (DELETE FROM child RETURNING n) TABLE c) q;
--> ERROR 0A000
CREATE VIEW v AS WITH c AS (DELETE FROM child RETURNING n) TABLE c;
--> ERROR 0A000
WITH RECURSIVE c AS (INSERT INTO child TABLE c RETURNING *) TABLE c;
--> ERROR 42P19
BEGIN READ ONLY;
WITH c AS (DELETE FROM child) SELECT 1;
--> ERROR 25006
ROLLBACK;
BEGIN;
WITH c AS (DELETE FROM child) SELECT 1;
--> 1
TABLE child;
ROLLBACK;
-- @reopen
TABLE parent;
--> 2|b
--> 4|again
TABLE child;
--> 2|12
SELECT count(*) FROM archive;
--> 5011
