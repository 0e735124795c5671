-- Mistakes that SQL engines commonly make.

-- Recursive cte read twice
WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT COUNT(*) FROM n a, n b;

-- Default expressions
CREATE TABLE note (id INT, added TIMESTAMP DEFAULT now(), tag TEXT DEFAULT 'a' || 'b', fee DECIMAL(4,1) DEFAULT 1.5 * 2);
INSERT INTO note (id) VALUES (1);
SELECT added IS NOT NULL, tag, fee FROM note;

-- Volatile default on add column
CREATE TABLE badge (id INT);
INSERT INTO badge VALUES (1), (2), (3);
ALTER TABLE badge ADD COLUMN token UUID DEFAULT gen_random_uuid();
SELECT COUNT(DISTINCT token) FROM badge;

-- Untyped null in having
CREATE TABLE bin (a INT, b INT);
INSERT INTO bin VALUES (1, 2);
SELECT COUNT(*) FROM (SELECT DISTINCT a FROM bin GROUP BY a, b HAVING -a BETWEEN NULL AND NULL) s;

-- Nested grouping sets
CREATE TABLE sale (n INT);
INSERT INTO sale VALUES (4), (5);
SELECT SUM(n) FROM sale GROUP BY GROUPING SETS ((), GROUPING SETS ((), GROUPING SETS (())));

-- Substring with pattern
SELECT SUBSTRING('order-417-x' FROM '[0-9]+');

-- Char to varchar drops padding
CREATE TABLE code (c CHAR(5));
INSERT INTO code VALUES ('xy');
SELECT CAST(c AS VARCHAR) || '!' FROM code;

-- Date arithmetic
SELECT DATE '2025-02-27' + 2, DATE '2025-03-01' - DATE '2025-02-01';

-- String agg distinct order
CREATE TABLE tag_row (g INT, t VARCHAR(5));
INSERT INTO tag_row VALUES (1, 'm'), (1, 'c'), (1, 'm'), (1, NULL), (2, NULL);
SELECT g, STRING_AGG(DISTINCT t, ',' ORDER BY t) FROM tag_row GROUP BY g;

-- Drop column used by view
CREATE TABLE dcv (a INT, b INT);
CREATE VIEW dcv_v AS SELECT b FROM dcv;
INSERT INTO dcv VALUES (1, 2);
ALTER TABLE dcv DROP COLUMN b;
SELECT b FROM dcv_v;

-- View definition survives reopen
CREATE TABLE vt (c INT, s VARCHAR(9));
INSERT INTO vt VALUES (1, ' x%y '), (NULL, 'zz');
CREATE VIEW vv1 AS SELECT c FROM vt WHERE FALSE BETWEEN (c IS NULL) AND TRUE;
CREATE VIEW vv2 (t, p) AS SELECT TRIM(BOTH ' ' FROM s), POSITION('%' IN s) FROM vt;
CREATE VIEW vv3 AS SELECT s FROM vt WHERE s LIKE '%!%%' ESCAPE '!' OR NOT (c BETWEEN 5 AND 6) IS TRUE;
-- @reopen
SELECT c FROM vv1;
SELECT t, p FROM vv2;
SELECT COUNT(*) FROM vv3;

-- View left join not is false
CREATE TABLE lv0 (c BOOLEAN);
CREATE TABLE lv1 (k INT);
CREATE VIEW lvv AS SELECT c, k FROM lv1 LEFT JOIN lv0 ON 1 = 1;
INSERT INTO lv1 VALUES (1);
SELECT k, c FROM lvv WHERE NOT (c IS FALSE);
SELECT k FROM lvv WHERE c IS NOT TRUE AND c IS NOT FALSE;

-- Distinct with ties
CREATE TABLE bk (id INT, author INT);
INSERT INTO bk VALUES (1, 1), (2, 1), (3, 2), (4, 2), (5, 3);
SELECT DISTINCT author FROM bk ORDER BY author OFFSET 1 ROWS FETCH NEXT 1 ROWS WITH TIES;
SELECT author FROM bk ORDER BY author OFFSET 1 ROWS FETCH NEXT 2 ROWS WITH TIES;

-- Aggregate of outer column
CREATE TABLE haul (boat INT, kg INT);
CREATE TABLE quota (cap INT);
INSERT INTO haul VALUES (1, 30), (1, 45), (2, 20);
INSERT INTO quota VALUES (60);
SELECT (SELECT SUM(h.kg) FROM quota) FROM haul h;
SELECT boat FROM haul h GROUP BY boat HAVING EXISTS (SELECT 1 FROM quota q WHERE q.cap < SUM(h.kg));
SELECT boat, (SELECT q.cap - SUM(h.kg) FROM quota q) FROM haul h GROUP BY boat;

-- Bare numeric keeps fraction
CREATE TABLE fare (id INT PRIMARY KEY, price NUMERIC, km DOUBLE PRECISION);
INSERT INTO fare VALUES (1, 3.45, 12.678);
SELECT price FROM fare;
SELECT ROUND(CAST(km AS NUMERIC), 2) FROM fare;

-- Alias named like column
CREATE TABLE pupil (age INT, marks INT);
INSERT INTO pupil VALUES (11, 5), (11, 6), (14, 2), (23, 8);
SELECT age - MOD(age, 10) AS age, SUM(marks) FROM pupil GROUP BY age;
SELECT age + 100 AS age, SUM(marks) AS marks FROM pupil GROUP BY age HAVING age < 20 AND SUM(marks) > 3;
SELECT age, SUM(marks) AS marks FROM pupil GROUP BY age ORDER BY SUM(marks);
SELECT -marks AS marks FROM pupil ORDER BY marks + 0;

-- Full join chain merged column
CREATE TABLE rain (wk INT PRIMARY KEY, mm INT);
CREATE TABLE sun (wk INT PRIMARY KEY, hrs INT);
CREATE TABLE wind (wk INT PRIMARY KEY, kn INT);
INSERT INTO rain VALUES (21, 8), (24, 2);
INSERT INTO sun VALUES (22, 40), (25, 44);
INSERT INTO wind VALUES (23, 15), (24, 16), (25, 17);
SELECT * FROM rain NATURAL FULL JOIN sun NATURAL FULL JOIN wind;
SELECT wk, kn FROM rain FULL JOIN sun USING (wk) FULL JOIN wind USING (wk) WHERE wk > 21 ORDER BY wk;
SELECT wk, COUNT(*) FROM rain FULL JOIN sun USING (wk) JOIN wind USING (wk) GROUP BY wk;

-- Conflict key set keeps row
CREATE TABLE ev9 (id INT PRIMARY KEY, nm VARCHAR(9), n INT DEFAULT 7);
INSERT INTO ev9 VALUES (1, 'first', 3);
INSERT INTO ev9 (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET id = excluded.id;
SELECT id, nm, n FROM ev9;
INSERT INTO ev9 (id, nm) VALUES (1, 'second'), (2, 'new') ON CONFLICT (id) DO UPDATE SET nm = excluded.nm, n = ev9.n + 1;
SELECT id, nm, n FROM ev9;

-- Merge first matching clause only
CREATE TABLE mg (i INT NOT NULL PRIMARY KEY, j INT);
CREATE TABLE src1 (k INT);
INSERT INTO mg VALUES (1, 1), (2, 2);
INSERT INTO src1 VALUES (1);
MERGE INTO mg USING src1 ON 1 = 1 WHEN MATCHED AND mg.i = 1 THEN UPDATE SET j = 20 WHEN MATCHED AND mg.i <= 2 THEN UPDATE SET j = 30;
SELECT i, j FROM mg;
MERGE INTO mg USING src1 ON 1 = 1 WHEN MATCHED AND mg.j > 0 THEN UPDATE SET j = 2 WHEN MATCHED AND mg.i = 1 THEN DELETE;
SELECT i, j FROM mg;

-- Merge one source many targets
CREATE TABLE mt (i INT PRIMARY KEY, g INT, j INT);
CREATE TABLE ms (g INT, v INT);
INSERT INTO mt VALUES (1, 7, 0), (2, 7, 0), (3, 8, 0);
INSERT INTO ms VALUES (7, 5);
MERGE INTO mt USING ms ON mt.g = ms.g WHEN MATCHED THEN UPDATE SET j = ms.v WHEN NOT MATCHED THEN INSERT (i, g, j) VALUES (9, ms.g, ms.v);
INSERT INTO ms VALUES (7, 6);
MERGE INTO mt USING ms ON mt.g = ms.g WHEN MATCHED THEN UPDATE SET j = ms.v;
SELECT i, j FROM mt;

-- Merge violates other unique
CREATE TABLE mw (id INT PRIMARY KEY, a INT, b INT, UNIQUE (a, b));
INSERT INTO mw VALUES (9, 9, 9);
MERGE INTO mw USING (VALUES (1, 2, 3), (2, 2, 3)) AS s (id, a, b) ON mw.id = s.id WHEN MATCHED THEN UPDATE SET a = s.a WHEN NOT MATCHED THEN INSERT (id, a, b) VALUES (s.id, s.a, s.b);
SELECT id FROM mw;

-- Insert returning
CREATE TABLE ret (id INT PRIMARY KEY, v INT DEFAULT 5);
INSERT INTO ret VALUES (1, 1);
INSERT INTO ret (id) VALUES (2), (3) RETURNING id, v + 1;
UPDATE ret SET v = v * 10 WHERE id < 3 RETURNING id, v;
