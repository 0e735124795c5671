-- Mistakes that SQL engines commonly make.

-- Recursive cte read twice
WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT COUNT(*) FROM n a, n b;
--> 16

-- Default expressions
CREATE TABLE note (id INT, added TIMESTAMP DEFAULT now(), tag TEXT DEFAULT 'a' || 'b', fee DECIMAL(4,1) DEFAULT 1.5 * 2);
INSERT INTO note (id) VALUES (1);
--> COUNT 1
SELECT added IS NOT NULL, tag, fee FROM note;
--> true|ab|3.0

-- Volatile default on add column
CREATE TABLE badge (id INT);
INSERT INTO badge VALUES (1), (2), (3);
--> COUNT 3
ALTER TABLE badge ADD COLUMN token UUID DEFAULT gen_random_uuid();
SELECT COUNT(DISTINCT token) FROM badge;
--> 3

-- Untyped null in having
CREATE TABLE bin (a INT, b INT);
INSERT INTO bin VALUES (1, 2);
--> COUNT 1
SELECT COUNT(*) FROM (SELECT DISTINCT a FROM bin GROUP BY a, b HAVING -a BETWEEN NULL AND NULL) s;
--> 0

-- Nested grouping sets
CREATE TABLE sale (n INT);
INSERT INTO sale VALUES (4), (5);
--> COUNT 2
SELECT SUM(n) FROM sale GROUP BY GROUPING SETS ((), GROUPING SETS ((), GROUPING SETS (())));
--> 9
--> 9
--> 9

-- Substring with pattern
SELECT SUBSTRING('order-417-x' FROM '[0-9]+');
--> 417

-- Char to varchar drops padding
CREATE TABLE code (c CHAR(5));
INSERT INTO code VALUES ('xy');
--> COUNT 1
SELECT CAST(c AS VARCHAR) || '!' FROM code;
--> xy!

-- Date arithmetic
SELECT DATE '2025-02-27' + 2, DATE '2025-03-01' - DATE '2025-02-01';
--> 2025-03-01|28

-- String agg distinct order
CREATE TABLE tag_row (g INT, t VARCHAR(5));
INSERT INTO tag_row VALUES (1, 'm'), (1, 'c'), (1, 'm'), (1, NULL), (2, NULL);
--> COUNT 5
SELECT g, STRING_AGG(DISTINCT t, ',' ORDER BY t) FROM tag_row GROUP BY g;
--> 1|c,m
--> 2|NULL

-- Drop column used by view
CREATE TABLE dcv (a INT, b INT);
CREATE VIEW dcv_v AS SELECT b FROM dcv;
INSERT INTO dcv VALUES (1, 2);
--> COUNT 1
ALTER TABLE dcv DROP COLUMN b;
--> ERROR 2BP01
SELECT b FROM dcv_v;
--> 2

-- View definition survives reopen
CREATE TABLE vt (c INT, s VARCHAR(9));
INSERT INTO vt VALUES (1, ' x%y '), (NULL, 'zz');
--> COUNT 2
CREATE VIEW vv1 AS SELECT c FROM vt WHERE FALSE BETWEEN (c IS NULL) AND TRUE;
CREATE VIEW vv2 (t, p) AS SELECT TRIM(BOTH ' ' FROM s), POSITION('%' IN s) FROM vt;
CREATE VIEW vv3 AS SELECT s FROM vt WHERE s LIKE '%!%%' ESCAPE '!' OR NOT (c BETWEEN 5 AND 6) IS TRUE;
-- @reopen
SELECT c FROM vv1;
--> 1
SELECT t, p FROM vv2;
--> x%y|3
--> zz|0
SELECT COUNT(*) FROM vv3;
--> 2

-- View left join not is false
CREATE TABLE lv0 (c BOOLEAN);
CREATE TABLE lv1 (k INT);
CREATE VIEW lvv AS SELECT c, k FROM lv1 LEFT JOIN lv0 ON 1 = 1;
INSERT INTO lv1 VALUES (1);
--> COUNT 1
SELECT k, c FROM lvv WHERE NOT (c IS FALSE);
--> 1|NULL
SELECT k FROM lvv WHERE c IS NOT TRUE AND c IS NOT FALSE;
--> 1

-- Distinct with ties
CREATE TABLE bk (id INT, author INT);
INSERT INTO bk VALUES (1, 1), (2, 1), (3, 2), (4, 2), (5, 3);
--> COUNT 5
SELECT DISTINCT author FROM bk ORDER BY author OFFSET 1 ROWS FETCH NEXT 1 ROWS WITH TIES;
--> 2
SELECT author FROM bk ORDER BY author OFFSET 1 ROWS FETCH NEXT 2 ROWS WITH TIES;
--> 1
--> 2
--> 2

-- Aggregate of outer column
CREATE TABLE haul (boat INT, kg INT);
CREATE TABLE quota (cap INT);
INSERT INTO haul VALUES (1, 30), (1, 45), (2, 20);
--> COUNT 3
INSERT INTO quota VALUES (60);
--> COUNT 1
SELECT (SELECT SUM(h.kg) FROM quota) FROM haul h;
--> 95
SELECT boat FROM haul h GROUP BY boat HAVING EXISTS (SELECT 1 FROM quota q WHERE q.cap < SUM(h.kg));
--> 1
SELECT boat, (SELECT q.cap - SUM(h.kg) FROM quota q) FROM haul h GROUP BY boat;
--> 1|-15
--> 2|40

-- Bare numeric keeps fraction
CREATE TABLE fare (id INT PRIMARY KEY, price NUMERIC, km DOUBLE PRECISION);
INSERT INTO fare VALUES (1, 3.45, 12.678);
--> COUNT 1
SELECT price FROM fare;
--> 3.45
SELECT ROUND(CAST(km AS NUMERIC), 2) FROM fare;
--> 12.68

-- Alias named like column
CREATE TABLE pupil (age INT, marks INT);
INSERT INTO pupil VALUES (11, 5), (11, 6), (14, 2), (23, 8);
--> COUNT 4
SELECT age - MOD(age, 10) AS age, SUM(marks) FROM pupil GROUP BY age;
--> 10|11
--> 10|2
--> 20|8
SELECT age + 100 AS age, SUM(marks) AS marks FROM pupil GROUP BY age HAVING age < 20 AND SUM(marks) > 3;
--> 111|11
SELECT age, SUM(marks) AS marks FROM pupil GROUP BY age ORDER BY SUM(marks);
--> 14|2
--> 23|8
--> 11|11
SELECT -marks AS marks FROM pupil ORDER BY marks + 0;
--> -2
--> -5
--> -6
--> -8

-- Full join chain merged column
CREATE TABLE rain (wk INT PRIMARY KEY, mm INT);
CREATE TABLE sun (wk INT PRIMARY KEY, hrs INT);
CREATE TABLE wind (wk INT PRIMARY KEY, kn INT);
INSERT INTO rain VALUES (21, 8), (24, 2);
--> COUNT 2
INSERT INTO sun VALUES (22, 40), (25, 44);
--> COUNT 2
INSERT INTO wind VALUES (23, 15), (24, 16), (25, 17);
--> COUNT 3
SELECT * FROM rain NATURAL FULL JOIN sun NATURAL FULL JOIN wind;
--> 21|8|NULL|NULL
--> 22|NULL|40|NULL
--> 23|NULL|NULL|15
--> 24|2|NULL|16
--> 25|NULL|44|17
SELECT wk, kn FROM rain FULL JOIN sun USING (wk) FULL JOIN wind USING (wk) WHERE wk > 21 ORDER BY wk;
--> 22|NULL
--> 23|15
--> 24|16
--> 25|17
SELECT wk, COUNT(*) FROM rain FULL JOIN sun USING (wk) JOIN wind USING (wk) GROUP BY wk;
--> 24|1
--> 25|1

-- Conflict key set keeps row
CREATE TABLE ev9 (id INT PRIMARY KEY, nm VARCHAR(9), n INT DEFAULT 7);
INSERT INTO ev9 VALUES (1, 'first', 3);
--> COUNT 1
INSERT INTO ev9 (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET id = excluded.id;
--> COUNT 1
SELECT id, nm, n FROM ev9;
--> 1|first|3
INSERT INTO ev9 (id, nm) VALUES (1, 'second'), (2, 'new') ON CONFLICT (id) DO UPDATE SET nm = excluded.nm, n = ev9.n + 1;
--> COUNT 2
SELECT id, nm, n FROM ev9;
--> 1|second|4
--> 2|new|7

-- Merge first matching clause only
CREATE TABLE mg (i INT NOT NULL PRIMARY KEY, j INT);
CREATE TABLE src1 (k INT);
INSERT INTO mg VALUES (1, 1), (2, 2);
--> COUNT 2
INSERT INTO src1 VALUES (1);
--> COUNT 1
MERGE INTO mg USING src1 ON 1 = 1 WHEN MATCHED AND mg.i = 1 THEN UPDATE SET j = 20 WHEN MATCHED AND mg.i <= 2 THEN UPDATE SET j = 30;
--> COUNT 2
SELECT i, j FROM mg;
--> 1|20
--> 2|30
MERGE INTO mg USING src1 ON 1 = 1 WHEN MATCHED AND mg.j > 0 THEN UPDATE SET j = 2 WHEN MATCHED AND mg.i = 1 THEN DELETE;
--> COUNT 2
SELECT i, j FROM mg;
--> 1|2
--> 2|2

-- Merge one source many targets
CREATE TABLE mt (i INT PRIMARY KEY, g INT, j INT);
CREATE TABLE ms (g INT, v INT);
INSERT INTO mt VALUES (1, 7, 0), (2, 7, 0), (3, 8, 0);
--> COUNT 3
INSERT INTO ms VALUES (7, 5);
--> COUNT 1
MERGE INTO mt USING ms ON mt.g = ms.g WHEN MATCHED THEN UPDATE SET j = ms.v WHEN NOT MATCHED THEN INSERT (i, g, j) VALUES (9, ms.g, ms.v);
--> COUNT 2
INSERT INTO ms VALUES (7, 6);
--> COUNT 1
MERGE INTO mt USING ms ON mt.g = ms.g WHEN MATCHED THEN UPDATE SET j = ms.v;
--> ERROR 21000
SELECT i, j FROM mt;
--> 1|5
--> 2|5
--> 3|0

-- Merge violates other unique
CREATE TABLE mw (id INT PRIMARY KEY, a INT, b INT, UNIQUE (a, b));
INSERT INTO mw VALUES (9, 9, 9);
--> COUNT 1
MERGE INTO mw USING (VALUES (1, 2, 3), (2, 2, 3)) AS s (id, a, b) ON mw.id = s.id WHEN MATCHED THEN UPDATE SET a = s.a WHEN NOT MATCHED THEN INSERT (id, a, b) VALUES (s.id, s.a, s.b);
--> ERROR 23505
SELECT id FROM mw;
--> 9

-- Insert returning
CREATE TABLE ret (id INT PRIMARY KEY, v INT DEFAULT 5);
INSERT INTO ret VALUES (1, 1);
--> COUNT 1
INSERT INTO ret (id) VALUES (2), (3) RETURNING id, v + 1;
--> 2|6
--> 3|6
UPDATE ret SET v = v * 10 WHERE id < 3 RETURNING id, v;
--> 1|10
--> 2|50

-- Casts written as calls
CREATE TABLE event (id int PRIMARY KEY, kind int, at timestamp, weight real, note text);
INSERT INTO event VALUES (1, 1, '2020-01-31 10:00', 0.1, '5'), (2, 1, NULL, 0.2, '6'), (3, 2, NULL, 0.3, 'x');
--> COUNT 3
CREATE INDEX ON event (date(at));
SELECT date(at), text(id), int4('1'), float8(id), json('1') FROM event WHERE date(at) = '2020-01-31';
--> 2020-01-31|1|1|1.0|1
SELECT date(1);
--> ERROR 42883

-- Rows that expand to columns
SELECT (jsonb_each('{"a": 1, "b": 2}')).*;
--> a|1
--> b|2
SELECT (1).*;
--> ERROR 42809
CREATE VIEW expanded AS SELECT (q).* FROM (SELECT id, kind FROM event) q;
SELECT kind FROM expanded;
--> 1
--> 1
--> 2
SELECT u.id, ordinality FROM unnest(ARRAY(SELECT e FROM event e ORDER BY id DESC)) WITH ORDINALITY u;
--> 3|1
--> 2|2
--> 1|3
SELECT * FROM unnest(ARRAY[(1, 2), NULL]) AS u (a int, b int);
--> 1|2
--> NULL|NULL
SELECT * FROM unnest(ARRAY[(1, 2)]) AS u (a int, b text);
--> ERROR 42804
SELECT kind FROM event GROUP BY ((kind, at), note);
--> 1
--> 1
--> 2

-- Order of evaluation
SELECT DISTINCT ON (kind) kind, generate_series(1, id) FROM event ORDER BY kind, id DESC LIMIT 4;
--> 1|1
--> 1|2
--> 2|1
--> 2|2
SELECT DISTINCT ON (g) id, generate_series(1, 2) g FROM event ORDER BY g, id;
--> 1|1
--> 1|2
(SELECT id FROM event LIMIT 2) ORDER BY id DESC;
--> 3
--> 2
(SELECT kind FROM event ORDER BY kind) FETCH FIRST 1 ROW WITH TIES;
--> 1
--> 1
(WITH w AS (SELECT 1 AS k) TABLE w) LIMIT (TABLE w);
--> 1
SELECT (SELECT sum(6 / (i.id - 3)) FROM event i WHERE i.id = o.kind), (SELECT sum(note::int) FROM event i WHERE i.id = o.kind) FROM event o;
--> -3|5
--> -3|5
--> -6|6

-- IN lists
SELECT id FROM event WHERE weight IN (0.1, 0.2);
--> 1
--> 2
SELECT id FROM event WHERE id NOT IN (SELECT j::int FROM (VALUES ('null'::jsonb)) v (j));

-- Settings end with the implicit transaction of a script
SET app.mode = 'kept'; SET LOCAL app.mode = 'local';
SHOW app.mode;
--> kept
SET app.mode = 'undone'; SELECT 1 / 0;
--> ERROR 22012
SHOW app.mode;
--> kept

-- NULLIF compares an exact number with a real in double precision.
SELECT pg_typeof(nullif(1, 2::real)), pg_typeof(nullif(1::real, 2)), pg_typeof(nullif(1.5, 2::real));
--> double precision|real|double precision
SELECT nullif(16777217, 16777216::real), nullif(0.1::real, 0.1), nullif(0.1::real, '0.1'), nullif(2, 2::real);
--> 1.6777217E7|0.1|NULL|NULL

-- REINDEX options, records with different string types, and xid compared with an integer.
CREATE TABLE reindexed (a text, b varchar);
REINDEX (VERBOSE) TABLE reindexed;
REINDEX (CONCURRENTLY false, VERBOSE 0) TABLE reindexed;
REINDEX (CONCURRENTLY) TABLE reindexed;
REINDEX (FAST) TABLE reindexed;
--> ERROR 42601
SELECT x = y FROM (SELECT 'a'::text) x, (SELECT 'a'::varchar) y;
--> ERROR 42804
SELECT x IS DISTINCT FROM y FROM (SELECT 'a'::text) x, (SELECT 'a'::varchar) y;
--> ERROR 42804
SELECT ROW('a'::text) = ROW('a'::varchar);
--> true
DO $$DECLARE x record; y record; BEGIN SELECT 'a'::text INTO x; SELECT 'a'::varchar INTO y; PERFORM x IS DISTINCT FROM y; END$$;
--> ERROR 42804
SELECT '1'::xid = 1, '1'::xid <> 1::smallint, '4294967295'::xid = -1, '1'::xid IN (1, 2);
--> true|false|true|true
SELECT 1 = '1'::xid;
--> ERROR 42883
SELECT '1'::xid = 1::bigint;
--> ERROR 42883
