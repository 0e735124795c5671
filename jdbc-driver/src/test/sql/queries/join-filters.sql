-- Filters that are derived from OR conditions, hash tables and top-N thresholds must not change results.
CREATE TABLE a AS SELECT i AS id, nullif(i % 50, 7) AS k, i % 3 AS z FROM generate_series(1, 3000) i;
--> COUNT 3000
CREATE TABLE b AS SELECT nullif(i * 2, 4) AS k, i % 4 AS y FROM generate_series(1, 30) i;
--> COUNT 30
CREATE TABLE c AS SELECT * FROM (VALUES (2), (NULL), (58)) v(k);
--> COUNT 3
SELECT count(*) FROM a JOIN b ON (a.k = b.k AND z = 1 AND y = 2) OR (a.k = b.k AND z = 2 AND y IN (0, 1));
--> 340
SELECT count(*), count(y) FROM a LEFT JOIN b ON (a.k = b.k AND z = 1) OR (a.k = b.k AND y = 1);
--> 3000|700
SELECT count(*) FROM a, b WHERE (z = 1 AND y = 2) OR b.k IS NULL;
--> 10000
SELECT count(*) FROM (a LEFT JOIN b USING (k)) JOIN c ON b.y IS NOT DISTINCT FROM c.k;
--> 1920
SELECT count(*) FROM (a FULL JOIN b ON a.k = b.k) JOIN c ON a.k IS NOT DISTINCT FROM c.k;
--> 127
SELECT count(*) FROM (SELECT k FROM a ORDER BY id LIMIT 500) q JOIN c USING (k);
--> 10
SELECT id, y FROM a LEFT JOIN b USING (k) ORDER BY y DESC NULLS LAST, id DESC LIMIT 2;
--> 2996|3
--> 2988|3
SELECT id, b.k FROM a FULL JOIN b ON a.id = b.k * 52 ORDER BY id NULLS FIRST, 2 LIMIT 5;
--> NULL|58
--> NULL|60
--> NULL|NULL
--> 1|NULL
--> 2|NULL
