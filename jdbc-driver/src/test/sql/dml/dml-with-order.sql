-- ON CONFLICT sees the keys that a WITH query has changed.
CREATE TABLE seat (id int PRIMARY KEY, code int UNIQUE, owner text);
INSERT INTO seat VALUES (1, 1);
--> COUNT 1
WITH m AS (UPDATE seat SET id = 10 RETURNING id) INSERT INTO seat SELECT id FROM m ON CONFLICT DO NOTHING;
WITH m AS (UPDATE seat SET id = 20 RETURNING code) INSERT INTO seat SELECT 2, code FROM m ON CONFLICT DO NOTHING;
WITH m AS (UPDATE seat SET id = 30 RETURNING id)
INSERT INTO seat SELECT id FROM m ON CONFLICT (id) DO UPDATE SET owner = 'twice';
--> ERROR 21000
WITH i AS (INSERT INTO seat VALUES (1, 2) ON CONFLICT DO NOTHING) UPDATE seat SET id = 1;
--> COUNT 1
SELECT * FROM seat;
--> 1|1|NULL

-- A statement runs when it is first read, or else after the main statement, last to first.
WITH m AS (UPDATE seat SET owner = 'with') UPDATE seat SET owner = 'main';
--> COUNT 1
SELECT * FROM seat;
--> 1|1|main
WITH d AS (DELETE FROM seat) INSERT INTO seat VALUES (1, 2);
--> ERROR 23505
WITH d AS (DELETE FROM seat) UPDATE seat SET owner = 'kept';
--> COUNT 1
SELECT * FROM seat;
--> 1|1|kept
WITH a AS (UPDATE seat SET owner = 'a' RETURNING 1), b AS (UPDATE seat SET owner = 'b' RETURNING 1)
SELECT (SELECT count(*) FROM b), (SELECT count(*) FROM a);
--> 1|0
CREATE TABLE log (id serial, source text);
WITH a AS (INSERT INTO log (source) VALUES ('a')), b AS (INSERT INTO log (source) VALUES ('b'))
INSERT INTO log (source) VALUES ('main');
--> COUNT 1
SELECT * FROM log;
--> 1|main
--> 2|b
--> 3|a
WITH d AS (DELETE FROM log RETURNING id) SELECT * FROM d LIMIT 0;
SELECT count(*) FROM log;
--> 0

-- A subquery in an assignment deletes the row that is about to be updated.
WITH d AS (DELETE FROM seat RETURNING code)
MERGE INTO seat USING (VALUES (1)) s (k) ON id = k WHEN MATCHED THEN UPDATE SET code = (SELECT code FROM d);
--> ERROR 21000
WITH d AS (DELETE FROM seat RETURNING code)
INSERT INTO seat VALUES (1, 2) ON CONFLICT (id) DO UPDATE SET code = (SELECT code FROM d) RETURNING *;
SELECT * FROM seat;

-- Statements start in the middle of a large insert.
CREATE TABLE old (id int PRIMARY KEY);
CREATE TABLE new (id int PRIMARY KEY);
INSERT INTO old SELECT generate_series(1, 1500);
--> COUNT 1500
WITH d AS (DELETE FROM old RETURNING id), i AS (INSERT INTO new SELECT -generate_series(1, 1500) RETURNING id)
INSERT INTO new SELECT generate_series(10001, 11500) UNION ALL SELECT id FROM d UNION ALL SELECT id - 5000 FROM i;
--> COUNT 4500
SELECT count(*), sum(id), (SELECT count(*) FROM old) FROM new;
--> 6000|7500000|0
