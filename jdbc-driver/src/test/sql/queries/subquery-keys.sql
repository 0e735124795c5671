-- Hashing the keys of EXISTS and IN must change neither results nor errors.
CREATE TABLE doc (id int PRIMARY KEY, kind int, ref text, n numeric);
INSERT INTO doc SELECT i, i % 7, CASE WHEN i = 2500 THEN 'none' ELSE (2 * i)::text END, nullif(i % 50, 0)
FROM generate_series(1, 3000) i;
--> COUNT 3000
CREATE TABLE nothing (LIKE doc);

-- The inner key fails for a row that a condition excludes, or that none excludes.
SELECT count(*) FROM doc a WHERE EXISTS (SELECT FROM doc b WHERE b.ref <> 'none' AND b.ref::int = a.id);
--> 1500
SELECT count(*) FROM doc a WHERE a.id = 1 OR EXISTS (SELECT FROM doc b WHERE b.ref ~ '^[0-9]' AND b.ref::int = a.id);
--> 1501
SELECT count(*) FROM doc a WHERE NOT EXISTS (SELECT FROM doc b WHERE b.ref::int = a.id);
--> ERROR 22P02
SELECT count(*) FROM nothing a WHERE NOT EXISTS (SELECT FROM doc b WHERE b.ref::int = a.id);
--> 0

-- The outer key fails after earlier batches have been joined.
SELECT count(*), sum(id) FROM doc a WHERE EXISTS (SELECT FROM doc b WHERE a.id <> 2500 AND b.id + 1 = a.ref::int);
--> 1500|1125750
SELECT count(*) FROM doc a WHERE EXISTS (SELECT FROM doc b WHERE b.id + 1 = a.ref::int);
--> ERROR 22P02
SELECT count(*) FROM doc a WHERE EXISTS (SELECT FROM nothing b WHERE b.id + 1 = a.ref::int);
--> 0
SELECT id FROM doc a WHERE EXISTS (SELECT FROM doc b WHERE a.id <> 2500 AND b.id * 2 = a.ref::int)
ORDER BY id OFFSET 2497 LIMIT 4;
--> 2498
--> 2499
--> 2501
--> 2502

-- A row with a NULL makes IN unknown only if its other columns are equal.
CREATE TABLE pair (a int, b text);
INSERT INTO pair VALUES (1, 'x'), (1, 'x'), (2, NULL), (NULL, 'y');
--> COUNT 4
SELECT a, b, (a, b) IN (SELECT * FROM pair), (a, b) IN (SELECT * FROM pair WHERE a = 1),
    (a, b) IN (SELECT id, ref FROM nothing)
FROM (VALUES (1.0, 'x'), (1, 'z'), (2, 'z'), (3, 'y'), (3, NULL), (NULL, 'x'), (NULL, NULL)) v (a, b) ORDER BY a, b;
--> 1.0|x|true|true|false
--> 1|z|false|false|false
--> 2|z|NULL|false|false
--> 3|y|NULL|false|false
--> 3|NULL|NULL|false|false
--> NULL|x|NULL|NULL|false
--> NULL|NULL|NULL|NULL|false
SELECT count(*) FROM doc WHERE (kind, n) NOT IN (SELECT kind, n FROM doc WHERE id <= 100);
--> 1470
SELECT count(*) FROM doc WHERE (n, nullif(kind, 1)) NOT IN (SELECT id, nullif(kind, 2) FROM doc WHERE id <= 20);
--> 2487

-- A bound on a rank keeps all peers.
SELECT count(*), max(r) FROM (SELECT rank() OVER (ORDER BY n DESC) r FROM doc) t WHERE r <= 61;
--> 120|61
SELECT count(*), max(r) FROM (SELECT rank() OVER w r, row_number() OVER w q FROM doc WINDOW w AS (ORDER BY n)) t
WHERE q <= 61;
--> 61|61
SELECT count(*) FROM (SELECT rank() OVER () r FROM doc) t WHERE r <= 1;
--> 3000
SELECT count(*) FROM (SELECT rank() OVER (ORDER BY n) r FROM doc) t WHERE r <= 0;
--> 0
