-- A condition must not separate equal values before they are grouped.
-- PostgreSQL itself moves some of these conditions, so the results are those that it returns with OFFSET 0.
CREATE EXTENSION citext;
CREATE COLLATION bare (provider = icu, locale = 'und-u-ks-level1', deterministic = false);
CREATE TABLE t (n int PRIMARY KEY, c text COLLATE bare, e citext, d numeric, f float8, i interval, j jsonb, b bpchar, a numeric[]);
INSERT INTO t VALUES (1, 'Strauss', 'Ann', 1.0, 0, '1 day', '1.0', 'a', '{1.0}'),
    (2, 'strauß', 'ann', 1.00, '-0', '24 hours', '1.00', 'a ', '{1.00}');
--> COUNT 2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE length(c) = 6;
--> 2|2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE md5(c) = md5('strauß');
--> 2|2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE c LIKE '______';
--> 2|2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE ascii(c) > 96;
--> 2|2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE c = 'strauß' COLLATE "C";
--> 2|2
SELECT n, k FROM (SELECT n, c, count(*) OVER (PARTITION BY c) k FROM t) v WHERE c::text || '' = 'strauß' COLLATE "C";
--> 2|2
SELECT count(*) FROM (SELECT c, count(*) k FROM t GROUP BY c) v WHERE length(c) = 6 AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (c) n, c FROM t ORDER BY c, n) v WHERE length(c) = 6;
SELECT count(*) FROM (SELECT c FROM t EXCEPT ALL SELECT c FROM t WHERE n = 1 EXCEPT ALL SELECT c FROM t WHERE n = 1) v WHERE length(c) = 6;
--> 0
SELECT count(*) FROM (SELECT c FROM t WHERE n = 2 INTERSECT SELECT c FROM t WHERE n = 1) v WHERE length(c) = 6;
--> 1
SELECT x.n, y.n FROM (SELECT n, c FROM t WHERE length(c) = 6) x JOIN t y ON x.c = y.c;
--> 2|1
--> 2|2
SELECT n, (SELECT t.c::text FROM t y WHERE y.c = t.c LIMIT 1) FROM t;
--> 1|Strauss
--> 2|strauß
SELECT n, k FROM (SELECT n, e, count(*) OVER (PARTITION BY e) k FROM t) v WHERE ascii(e) > 96;
--> 2|2
SELECT n, k FROM (SELECT n, e, count(*) OVER (PARTITION BY e) k FROM t) v WHERE e::text = 'ann';
--> 2|2
SELECT count(*) FROM (SELECT e, count(*) k FROM t GROUP BY e) v WHERE ascii(e) > 96 AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (e) n, e FROM t ORDER BY e, n) v WHERE ascii(e) > 96;
SELECT count(*) FROM (SELECT e FROM t EXCEPT ALL SELECT e FROM t WHERE n = 1 EXCEPT ALL SELECT e FROM t WHERE n = 1) v WHERE ascii(e) > 96;
--> 0
SELECT count(*) FROM (SELECT e FROM t WHERE n = 2 INTERSECT SELECT e FROM t WHERE n = 1) v WHERE ascii(e) > 96;
--> 1
SELECT x.n, y.n FROM (SELECT n, e FROM t WHERE ascii(e) > 96) x JOIN t y ON x.e = y.e;
--> 2|1
--> 2|2
SELECT n, (SELECT t.e::text FROM t y WHERE y.e = t.e LIMIT 1) FROM t;
--> 1|Ann
--> 2|ann
SELECT n, k FROM (SELECT n, d, count(*) OVER (PARTITION BY d) k FROM t) v WHERE scale(d) = 2;
--> 2|2
SELECT n, k FROM (SELECT n, d, count(*) OVER (PARTITION BY d) k FROM t) v WHERE d::text = '1.00';
--> 2|2
SELECT count(*) FROM (SELECT d, count(*) k FROM t GROUP BY d) v WHERE scale(d) = 2 AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (d) n, d FROM t ORDER BY d, n) v WHERE scale(d) = 2;
SELECT count(*) FROM (SELECT d FROM t EXCEPT ALL SELECT d FROM t WHERE n = 1 EXCEPT ALL SELECT d FROM t WHERE n = 1) v WHERE scale(d) = 2;
--> 0
SELECT count(*) FROM (SELECT d FROM t WHERE n = 2 INTERSECT SELECT d FROM t WHERE n = 1) v WHERE scale(d) = 2;
--> 1
SELECT x.n, y.n FROM (SELECT n, d FROM t WHERE scale(d) = 2) x JOIN t y ON x.d = y.d;
--> 2|1
--> 2|2
SELECT n, (SELECT t.d::text FROM t y WHERE y.d = t.d LIMIT 1) FROM t;
--> 1|1.0
--> 2|1.00
SELECT n, k FROM (SELECT n, f, count(*) OVER (PARTITION BY f) k FROM t) v WHERE f::text = '-0';
--> 2|2
SELECT count(*) FROM (SELECT f, count(*) k FROM t GROUP BY f) v WHERE f::text = '-0' AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (f) n, f FROM t ORDER BY f, n) v WHERE f::text = '-0';
SELECT count(*) FROM (SELECT f FROM t EXCEPT ALL SELECT f FROM t WHERE n = 1 EXCEPT ALL SELECT f FROM t WHERE n = 1) v WHERE f::text = '-0';
--> 0
SELECT count(*) FROM (SELECT f FROM t WHERE n = 2 INTERSECT SELECT f FROM t WHERE n = 1) v WHERE f::text = '-0';
--> 1
SELECT x.n, y.n FROM (SELECT n, f FROM t WHERE f::text = '-0') x JOIN t y ON x.f = y.f;
--> 2|1
--> 2|2
SELECT n, (SELECT t.f::text FROM t y WHERE y.f = t.f LIMIT 1) FROM t;
--> 1|0
--> 2|-0
SELECT n, k FROM (SELECT n, i, count(*) OVER (PARTITION BY i) k FROM t) v WHERE extract(day FROM i) = 0;
--> 2|2
SELECT count(*) FROM (SELECT i, count(*) k FROM t GROUP BY i) v WHERE extract(day FROM i) = 0 AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (i) n, i FROM t ORDER BY i, n) v WHERE extract(day FROM i) = 0;
SELECT count(*) FROM (SELECT i FROM t EXCEPT ALL SELECT i FROM t WHERE n = 1 EXCEPT ALL SELECT i FROM t WHERE n = 1) v WHERE extract(day FROM i) = 0;
--> 0
SELECT count(*) FROM (SELECT i FROM t WHERE n = 2 INTERSECT SELECT i FROM t WHERE n = 1) v WHERE extract(day FROM i) = 0;
--> 1
SELECT x.n, y.n FROM (SELECT n, i FROM t WHERE extract(day FROM i) = 0) x JOIN t y ON x.i = y.i;
--> 2|1
--> 2|2
SELECT n, (SELECT t.i::text FROM t y WHERE y.i = t.i LIMIT 1) FROM t;
--> 1|1 day
--> 2|24:00:00
SELECT n, k FROM (SELECT n, j, count(*) OVER (PARTITION BY j) k FROM t) v WHERE j::text = '1.00';
--> 2|2
SELECT count(*) FROM (SELECT j, count(*) k FROM t GROUP BY j) v WHERE j::text = '1.00' AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (j) n, j FROM t ORDER BY j, n) v WHERE j::text = '1.00';
SELECT count(*) FROM (SELECT j FROM t EXCEPT ALL SELECT j FROM t WHERE n = 1 EXCEPT ALL SELECT j FROM t WHERE n = 1) v WHERE j::text = '1.00';
--> 0
SELECT count(*) FROM (SELECT j FROM t WHERE n = 2 INTERSECT SELECT j FROM t WHERE n = 1) v WHERE j::text = '1.00';
--> 1
SELECT x.n, y.n FROM (SELECT n, j FROM t WHERE j::text = '1.00') x JOIN t y ON x.j = y.j;
--> 2|1
--> 2|2
SELECT n, (SELECT t.j::text FROM t y WHERE y.j = t.j LIMIT 1) FROM t;
--> 1|1.0
--> 2|1.00
SELECT n, k FROM (SELECT n, b, count(*) OVER (PARTITION BY b) k FROM t) v WHERE octet_length(b) = 2;
--> 2|2
SELECT count(*) FROM (SELECT b, count(*) k FROM t GROUP BY b) v WHERE octet_length(b) = 2 AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (b) n, b FROM t ORDER BY b, n) v WHERE octet_length(b) = 2;
SELECT count(*) FROM (SELECT b FROM t EXCEPT ALL SELECT b FROM t WHERE n = 1 EXCEPT ALL SELECT b FROM t WHERE n = 1) v WHERE octet_length(b) = 2;
--> 0
SELECT count(*) FROM (SELECT b FROM t WHERE n = 2 INTERSECT SELECT b FROM t WHERE n = 1) v WHERE octet_length(b) = 2;
--> 1
SELECT x.n, y.n FROM (SELECT n, b FROM t WHERE octet_length(b) = 2) x JOIN t y ON x.b = y.b;
--> 2|1
--> 2|2
SELECT n, (SELECT t.b::text FROM t y WHERE y.b = t.b LIMIT 1) FROM t;
--> 1|a
--> 2|a
SELECT n, k FROM (SELECT n, a, count(*) OVER (PARTITION BY a) k FROM t) v WHERE a::text = '{1.00}';
--> 2|2
SELECT count(*) FROM (SELECT a, count(*) k FROM t GROUP BY a) v WHERE a::text = '{1.00}' AND k = 1;
--> 0
SELECT n FROM (SELECT DISTINCT ON (a) n, a FROM t ORDER BY a, n) v WHERE a::text = '{1.00}';
SELECT count(*) FROM (SELECT a FROM t EXCEPT ALL SELECT a FROM t WHERE n = 1 EXCEPT ALL SELECT a FROM t WHERE n = 1) v WHERE a::text = '{1.00}';
--> 0
SELECT count(*) FROM (SELECT a FROM t WHERE n = 2 INTERSECT SELECT a FROM t WHERE n = 1) v WHERE a::text = '{1.00}';
--> 1
SELECT x.n, y.n FROM (SELECT n, a FROM t WHERE a::text = '{1.00}') x JOIN t y ON x.a = y.a;
--> 2|1
--> 2|2
SELECT n, (SELECT t.a::text FROM t y WHERE y.a = t.a LIMIT 1) FROM t;
--> 1|{1.0}
--> 2|{1.00}
SELECT count(*) FROM (SELECT d, count(*) k FROM t GROUP BY GROUPING SETS ((d), (d, b))) v WHERE scale(d) = 2 AND k = 1;
--> 0
SELECT count(*) FROM t GROUP BY d HAVING scale(d) = 2 AND count(*) = 1;
SELECT n FROM t WHERE d = 1.0 ORDER BY scale(d) DESC;
--> 2
--> 1
SELECT n FROM t WHERE c = 'Strauss' AND length(c) = 6;
--> 2
SELECT x.n, y.n FROM t x JOIN t y ON x.c = y.c WHERE x.c LIKE '______';
--> 2|1
--> 2|2
SELECT x.n, y.n FROM t x JOIN t y ON x.c = y.c WHERE x.c = 'strauß' COLLATE "C";
--> 2|1
--> 2|2
SELECT x.n, y.n FROM t x JOIN t y ON x.c = y.c WHERE x.c COLLATE "C" = ANY ('{strauß}');
--> 2|1
--> 2|2
SELECT x.n, y.n FROM t x JOIN t y ON x.e = y.e WHERE x.e = 'ann'::text;
--> 2|1
--> 2|2
SELECT x.n, y.n FROM t x JOIN t y ON x.e = y.e WHERE x.e = ANY ('{ann}'::text[]);
--> 2|1
--> 2|2
SELECT n FROM t x WHERE EXISTS (SELECT FROM t y WHERE y.d = x.d AND scale(y.d) > scale(x.d));
--> 1
SELECT n, l.s FROM t, LATERAL (SELECT scale(t.d) + count(*) s FROM t y WHERE y.d = t.d) l;
--> 1|3
--> 2|4
SELECT count(DISTINCT d::text), count(DISTINCT length(c)) FROM (SELECT d, c FROM t) v;
--> 2|2
SELECT count(DISTINCT scale(d)) FROM (SELECT DISTINCT d FROM t) v;
--> 1
SELECT count(*) FROM (SELECT DISTINCT d, d::text FROM t) v;
--> 2
SELECT count(*) FROM (SELECT 1 FROM t GROUP BY c, length(c)) v;
--> 2
SELECT count(*) FROM t x WHERE scale(d) IN (SELECT scale(d) FROM (SELECT DISTINCT d FROM t) v);
--> 1
CREATE INDEX ON t (n) WHERE length(c) = 7;
CREATE INDEX ON t (scale(d));
CREATE INDEX ON t (n) WHERE d::text = '1.0';
SELECT n FROM t WHERE c = 'Strauss' AND d = 1.0 AND n > 0;
--> 1
--> 2
DELETE FROM t WHERE n IN (SELECT n FROM (SELECT n, c, row_number() OVER (PARTITION BY c ORDER BY n) r FROM t) x
    WHERE r > 1 AND ascii(c) > 96);
--> COUNT 1
