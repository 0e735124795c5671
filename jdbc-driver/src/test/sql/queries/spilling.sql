-- Every buffering operator with an input that exceeds work_mem. Checksums stand in for long results.
SET work_mem = '64kB';
CREATE TABLE t (id int PRIMARY KEY, k int, skew int, s text, n numeric(12,2), f float8);
INSERT INTO t SELECT i, nullif(i * 7919 % 3001, 5), CASE WHEN i % 3 = 0 THEN NULL WHEN i % 3 = 1 THEN 1 ELSE i END,
  md5((i % 2500)::text), (i * 31 % 977) / 4.0, i * 17 % 101 FROM generate_series(1, 4000) i;
--> COUNT 4000

-- Sorts
SELECT md5(string_agg(id::text, ',')) FROM (SELECT id FROM t ORDER BY n DESC, s, id) q;
--> b97ef99da7f30c53bd7283a607757904
SELECT md5(string_agg(q::text, ',')) FROM (SELECT ROW(k, s), ARRAY[n, NULL], to_jsonb(s), f, k > 9, k * interval '1h'
  FROM t ORDER BY 5 NULLS FIRST, 4 DESC, 2, 1, id) q;
--> f44be30fced06c327bf954be02f85be3
SELECT id FROM t ORDER BY s DESC, id LIMIT 2 OFFSET 3500;
--> 154
--> 2654
SELECT id FROM t ORDER BY n DESC, id DESC LIMIT 3;
--> 3971
--> 2994
--> 2017
SELECT id FROM t ORDER BY skew DESC, s, id LIMIT 3;
--> 363
--> 168
--> 2184
SELECT count(*) FROM (SELECT id FROM t ORDER BY skew FETCH FIRST 5 ROWS WITH TIES) q;
--> 1334
SELECT sum(id) FROM (SELECT DISTINCT ON (s) id FROM t ORDER BY s, id DESC) q;
--> 6876250

-- Aggregation
SELECT count(*), sum(c * total), max(m) FROM (SELECT count(*) c, sum(n) total, min(s) m FROM t GROUP BY k) q;
--> 3001|731445.50|ffeed84c7cb1ae7bf4ec4bd78275bb98
SELECT count(*), sum(c * g) FROM (SELECT count(DISTINCT f) c, grouping(s, k) g FROM t GROUP BY CUBE (s, k)) q;
--> 9502|12303
SELECT id % 2, count(DISTINCT s), sum(DISTINCT k) FILTER (WHERE f > 3), md5(string_agg(DISTINCT s, '')) FROM t GROUP BY 1;
--> 0|1250|2893985|24f69385d5384784133be82291843d65
--> 1|1250|2876053|6cbb60ac056b9cc4d9bc10704e685cf8
SELECT md5(string_agg(a::text, '' ORDER BY s)) FROM (SELECT s, array_agg(k ORDER BY id DESC) a FROM t GROUP BY s) q;
--> 7b8eb88cd16badc6b3250163fbb8c54e
SELECT percentile_disc(ARRAY[0.9, 0.1]) WITHIN GROUP (ORDER BY s), mode() WITHIN GROUP (ORDER BY k),
  dense_rank(2000) WITHIN GROUP (ORDER BY k) FROM t;
--> {e77dbaf6759253c7c6d0efc5690369c7,1700002963a49da13542e0726b7bb758}|3|2000

-- Set operations
SELECT count(*), sum(k) FROM (SELECT k FROM t UNION SELECT skew FROM t) q;
--> 3335|5667000
SELECT count(*), sum(k) FROM (SELECT k FROM t INTERSECT ALL SELECT skew FROM t) q;
--> 1001|1500496
SELECT count(*), sum(skew) FROM (SELECT skew FROM t EXCEPT ALL SELECT k FROM t) q;
--> 2999|1166838
SELECT count(*) FROM (SELECT id * 1.0 FROM t EXCEPT SELECT k * 1.000 FROM t) q;
--> 1001

-- Joins
SELECT count(*), sum(a.id), sum(b.id) FROM t a FULL JOIN t b ON a.k = b.skew AND a.f < b.f;
--> 7470|9254288|8195283
SELECT count(*), sum(a.id), sum(b.id) FROM t a FULL JOIN t b ON a.skew = b.skew AND a.id > b.id + 3900;
--> 8495|10097632|8018896
SELECT count(*), sum(b.id) FROM t a LEFT JOIN t b ON a.n = b.k;
--> 4331|2651828
SELECT md5(string_agg(id::text, ',')) FROM (SELECT a.id FROM t a JOIN t b ON a.s = b.s AND a.f <= b.f ORDER BY a.id) q;
--> ab42c31ea52f311c86a4b104e5060d97
SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.skew = a.skew AND b.k > a.k + 2000);
--> 445
SELECT count(*) FROM t a WHERE NOT EXISTS (SELECT FROM t b WHERE b.skew = a.k AND b.f > a.f);
--> 3340
SELECT count(*) FROM t WHERE skew NOT IN (SELECT k FROM t WHERE k > 9);
--> 1670
SELECT count(*) FROM t WHERE skew NOT IN (SELECT nullif(id, 3998) FROM t);
--> 0
SELECT count(*), sum(b.id) FROM t a LEFT JOIN t b ON a.k > b.k + 2900 WHERE a.id < 200;
--> 650|920431

-- Subqueries
SELECT skew IN (SELECT k FROM t), count(*) FROM t GROUP BY 1;
--> NULL|1667
--> true|2333
SELECT k > ALL (SELECT id / 2 FROM t), count(*) FROM t WHERE id < 20 GROUP BY 1;
--> false|14
--> true|5
WITH c AS MATERIALIZED (SELECT * FROM t) SELECT count(*), sum(a.n) FROM c a JOIN c b USING (s);
--> 7000|853909.00
WITH RECURSIVE r(i) AS (SELECT id FROM t UNION SELECT (i + 3000) % 9000 FROM r) SELECT count(*), sum(i) FROM r;
--> 9000|40495500

-- Windows
SELECT md5(string_agg(q::text, '' ORDER BY id)) FROM (SELECT id, rank() OVER w, lag(s, 1500) OVER w, ntile(7) OVER w,
  nth_value(id, 900) OVER w, sum(n) OVER () FROM t WINDOW w AS (ORDER BY k, id)) q;
--> cd6b90c324aee783f62303381e5f4bb8
SELECT md5(string_agg(q::text, '' ORDER BY id)) FROM (SELECT id, min(s) OVER w, sum(f) OVER w, avg(n) OVER w,
  bit_xor(k) OVER w, round((var_pop(f) OVER w)::numeric, 3) FROM t
  WINDOW w AS (PARTITION BY id % 2 ORDER BY id ROWS BETWEEN 600 PRECEDING AND 3 FOLLOWING)) q;
--> a2f6cfc9e6c22de3612f710b8089bbec
SELECT sum(a), sum(b), sum(c) FROM (SELECT
  sum(id) OVER (ORDER BY k DESC RANGE BETWEEN 300 PRECEDING AND 20 FOLLOWING EXCLUDE TIES) a,
  max(k) OVER (ORDER BY n GROUPS BETWEEN 2 PRECEDING AND 90 FOLLOWING EXCLUDE GROUP) b,
  sum(k) OVER (ORDER BY id ROWS BETWEEN 1 FOLLOWING AND UNBOUNDED FOLLOWING) c FROM t) q;
--> 3258173172|11969515|12000006821

-- Data modification
UPDATE t SET f = b.id FROM t b WHERE t.s = b.s AND b.id <= 2500;
--> COUNT 4000
MERGE INTO t USING (SELECT DISTINCT k + 2000 AS k FROM t WHERE k > 0) u ON t.k = u.k
  WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT (id) VALUES (-u.k);
--> COUNT 3331
WITH d AS (DELETE FROM t RETURNING *) SELECT count(*), sum(f), max(s) FROM d;
--> 4669|2833985.0|ffeed84c7cb1ae7bf4ec4bd78275bb98
