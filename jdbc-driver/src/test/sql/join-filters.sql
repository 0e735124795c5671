-- Filters that are derived from OR conditions, hash tables and top-N thresholds must not change results.
CREATE TABLE a AS SELECT i AS id, nullif(i % 50, 7) AS k, i % 3 AS z FROM generate_series(1, 3000) i;
CREATE TABLE b AS SELECT nullif(i * 2, 4) AS k, i % 4 AS y FROM generate_series(1, 30) i;
CREATE TABLE c AS SELECT * FROM (VALUES (2), (NULL), (58)) v(k);
SELECT count(*) FROM a JOIN b ON (a.k = b.k AND z = 1 AND y = 2) OR (a.k = b.k AND z = 2 AND y IN (0, 1));
SELECT count(*), count(y) FROM a LEFT JOIN b ON (a.k = b.k AND z = 1) OR (a.k = b.k AND y = 1);
SELECT count(*) FROM a, b WHERE (z = 1 AND y = 2) OR b.k IS NULL;
SELECT count(*) FROM a, b WHERE (z > y AND 10 / z > 6) OR (z > y + 1 AND 10 / z > 1) OR (id = 1 AND y = 3);
SELECT count(*) FROM (a LEFT JOIN b USING (k)) JOIN c ON b.y IS NOT DISTINCT FROM c.k;
SELECT count(*) FROM (a FULL JOIN b ON a.k = b.k) JOIN c ON a.k IS NOT DISTINCT FROM c.k;
SELECT count(*) FROM (SELECT k FROM a ORDER BY id LIMIT 500) q JOIN c USING (k);
SELECT id, y FROM a LEFT JOIN b USING (k) ORDER BY y DESC NULLS LAST, id DESC LIMIT 2;
SELECT id, b.k FROM a FULL JOIN b ON a.id = b.k * 52 ORDER BY id NULLS FIRST, 2 LIMIT 5;
