-- A correlated aggregate fails only for the groups that an outer row uses.
CREATE TABLE o (k int);
CREATE TABLE i (k int, v int, f float8);
INSERT INTO o SELECT generate_series(1, 200);
--> COUNT 200
INSERT INTO i SELECT n % 150, n, n FROM generate_series(1, 600) n;
--> COUNT 600
SELECT sum(s), count(s) FROM (SELECT (SELECT sum(f * 2) FROM i WHERE i.k = o.k) s FROM o) q;
--> 357600.0|149
INSERT INTO i VALUES (-1, 0, 1e308), (-1, 0, 1e308);
--> COUNT 2
SELECT sum(s), count(s), sum(c) FROM (
    SELECT (SELECT sum(f) FROM i WHERE i.k = o.k) s, (SELECT count(1000 / v) FROM i WHERE i.k = o.k) c FROM o) q;
--> 178800.0|149|596
SELECT sum(s) FROM o, LATERAL (SELECT sum(1000 / v) s FROM i WHERE i.k = o.k + 1) q;
--> 5646
SELECT k, (SELECT sum(1000 / v) FROM i WHERE i.k = o.k) FROM o ORDER BY k LIMIT 2;
--> 1|1011
--> 2|511
WITH m AS MATERIALIZED (SELECT * FROM i) SELECT sum((SELECT sum(1000 / v) FROM m WHERE m.k = o.k)) FROM o;
--> 6657
WITH m AS MATERIALIZED (SELECT k, 1000 / v AS v FROM i) SELECT sum((SELECT sum(v + 1) FROM m WHERE m.k = o.k)) FROM o;
--> ERROR 22012
INSERT INTO o VALUES (-1);
--> COUNT 1
SELECT sum((SELECT sum(f) FROM i WHERE i.k = o.k)) FROM o;
--> ERROR 22003
SELECT sum((SELECT sum(1000 / v) FROM i WHERE i.k = o.k)) FROM o;
--> ERROR 22012

-- The outer rows keep their order, although only some have a match.
CREATE TABLE a (id int PRIMARY KEY, v int);
CREATE TABLE b (w int);
INSERT INTO a SELECT g, g FROM generate_series(1, 10) g;
--> COUNT 10
INSERT INTO b SELECT 2 * g FROM generate_series(1, 10) g;
--> COUNT 10
SELECT id, (SELECT count(*) FROM b WHERE w = v) FROM a ORDER BY id;
--> 1|0
--> 2|1
--> 3|0
--> 4|1
--> 5|0
--> 6|1
--> 7|0
--> 8|1
--> 9|0
--> 10|1
SELECT id, (SELECT sum(w) FROM b WHERE w = v), (SELECT array_agg(w) FROM b WHERE w = id) FROM a ORDER BY v DESC LIMIT 8;
--> 10|10|{10}
--> 9|NULL|NULL
--> 8|8|{8}
--> 7|NULL|NULL
--> 6|6|{6}
--> 5|NULL|NULL
--> 4|4|{4}
--> 3|NULL|NULL
SELECT DISTINCT ON (v) v, (SELECT count(*) FROM b WHERE w = v) FROM a ORDER BY v;
--> 1|0
--> 2|1
--> 3|0
--> 4|1
--> 5|0
--> 6|1
--> 7|0
--> 8|1
--> 9|0
--> 10|1
SELECT array(SELECT (SELECT count(*) FROM b WHERE w = v) FROM a ORDER BY v FETCH FIRST 9 ROWS WITH TIES);
--> {0,1,0,1,0,1,0,1,0}
SELECT array(SELECT (SELECT count(*) FROM b WHERE w = v) FROM a ORDER BY v FOR UPDATE);
--> {0,1,0,1,0,1,0,1,0,1}
SELECT array(SELECT (SELECT count(*) FROM b WHERE w = g) FROM generate_series(1, 30) g);
--> {0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,1,0,0,0,0,0,0,0,0,0,0}
SELECT md5(array(SELECT (SELECT max(v) FROM i WHERE i.k = o.k) FROM o ORDER BY k DESC)::text);
--> 9170d3fcea1d3650df0c88ac20792037

-- A select list is not evaluated for the rows that a correlated condition rejects.
CREATE TABLE s (k int, s text);
INSERT INTO s VALUES (1, '10'), (2, '20'), (0, 'n/a');
--> COUNT 3
SELECT k, v FROM o, LATERAL (SELECT s.s::int v FROM s WHERE s.k = o.k) x;
--> 1|10
--> 2|20
SELECT sum(v) FROM o LEFT JOIN LATERAL (SELECT 10 / s.k v FROM s WHERE s.k = o.k) x ON true;
--> 15
SELECT k FROM o WHERE 10 IN (SELECT s.s::int FROM s WHERE s.k = o.k);
--> 1

-- The order also survives a join, an OR with a subquery, and spilling.
SELECT array(SELECT (SELECT count(*) FROM b WHERE w = v) FROM (TABLE a ORDER BY id LIMIT 9) p, (SELECT count(*) FROM a) t);
--> {0,1,0,1,0,1,0,1,0}
SELECT array(SELECT id FROM (TABLE a ORDER BY id) p WHERE id = 9 OR id IN (TABLE b));
--> {2,4,6,8,9,10}
SET work_mem = '64kB';
SELECT md5(array(
    SELECT (SELECT count(*) FROM generate_series(1, 9000, 2) y WHERE y = x)
        + coalesce((SELECT sum(y + 1) FROM generate_series(1, 9000, 3) y WHERE y = x), 0)
    FROM generate_series(1, 2500) x ORDER BY x DESC)::text);
--> 81eb3f3d38018a0c2529ea8e536aabc8
RESET work_mem;

-- A subquery runs once for each row on which it depends, even if that row is two levels up.
CREATE SEQUENCE calls;
SELECT count((SELECT v FROM a WHERE id = (SELECT id FROM a WHERE id <> o.k ORDER BY random() LIMIT 1))) FROM o;
--> 201
SELECT n FROM (VALUES (1), (1)) x (k), LATERAL (SELECT sum((SELECT nextval('calls') + k) * id) n FROM a) y;
--> 110
--> 165
SELECT w, (SELECT count(*) FROM a WHERE id IN (SELECT k FROM o WHERE k > w) OR id = 1) FROM b WHERE w < 7;
--> 2|9
--> 4|7
--> 6|5

-- A correlated WITH query is materialized like any other.
SELECT sum((WITH c AS MATERIALIZED (SELECT s FROM s JOIN a ON k = id WHERE k <= w) SELECT count(*) FROM c WHERE s::int > 1)) FROM b;
--> 20
SELECT sum(x) FROM b, LATERAL (WITH c AS MATERIALIZED (WITH d AS (SELECT w x) TABLE d) TABLE c) l;
--> 110

-- ORDER BY determines the rounding of a sum.
SELECT sum(x ORDER BY x), sum(x ORDER BY x DESC), avg(x ORDER BY x), sum(x ORDER BY x) FILTER (WHERE false)
FROM (VALUES (0.3::float8), (0.2), (NULL), (0.1)) v (x);
--> 0.6000000000000001|0.6|0.20000000000000004|NULL

-- Two readers of a query do not share the rows of its correlated WITH query.
WITH u AS NOT MATERIALIZED (SELECT id, x FROM a, LATERAL (
    WITH c AS MATERIALIZED (SELECT id * 10000 + g x FROM generate_series(1, 300) g) TABLE c UNION ALL TABLE c) s WHERE id < 4)
SELECT count(*) FROM u WHERE x / 10000 <> id * (SELECT sign(w.x) FROM u w WHERE w.x <= u.x LIMIT 1);
--> 0

-- A correlated ANY stops at its first match, and a volatile one is the same for all rows of the middle query.
SELECT (SELECT id <= ANY (WITH RECURSIVE r (n) AS (SELECT id UNION ALL SELECT n * 2 FROM r) TABLE r)) FROM a WHERE id = 1;
--> true
SELECT DISTINCT (SELECT count(*) FROM a WHERE id IN (SELECT id FROM a WHERE id <> o.k ORDER BY random() LIMIT 2)) FROM o;
--> 2

-- One copy of an inlined WITH query runs inside another.
CREATE TABLE post (id int PRIMARY KEY, tags int[]);
INSERT INTO post VALUES (1, '{1,9}'), (2, '{9}'), (3, '{3}');
--> COUNT 3
WITH c AS NOT MATERIALIZED (SELECT id, t FROM post, unnest(tags) t) SELECT * FROM c WHERE t = (SELECT max(t) FROM c);
--> 1|9
--> 2|9
WITH c AS NOT MATERIALIZED (SELECT id, unnest(tags) t FROM post) SELECT * FROM c WHERE t = (SELECT max(t) FROM c);
--> 1|9
--> 2|9
SELECT (WITH c AS (SELECT id, t FROM post, unnest(tags) t WHERE id <= p.id)
    SELECT count(*) FROM c WHERE t = (SELECT max(t) FROM c)) FROM post p;
--> 1
--> 2
--> 2
WITH c AS NOT MATERIALIZED (SELECT id, (SELECT sum(t) FROM unnest(tags) t) n FROM post)
SELECT * FROM c WHERE n > (SELECT avg(n) FROM c);
--> 1|10
--> 2|9
WITH c AS NOT MATERIALIZED (SELECT id, t FROM post, unnest(tags) t)
DELETE FROM post WHERE id IN (SELECT id FROM c WHERE t = (SELECT max(t) FROM c)) RETURNING id;
--> 1
--> 2

-- An aggregate in the select list reads the rows that a correlated WITH query has for the current outer row.
CREATE TABLE many (id int PRIMARY KEY);
INSERT INTO many SELECT generate_series(1, 1500);
--> COUNT 1500
SELECT p.n, s.* FROM (VALUES (1), (2)) p (n), LATERAL (
    WITH c AS (SELECT id FROM many WHERE id >= p.n * 10 ORDER BY id LIMIT 2)
    SELECT id, (SELECT sum(d.id * 2) FROM c d WHERE d.id = c.id), 'x' FROM c) s;
--> 1|10|20|x
--> 1|11|22|x
--> 2|20|40|x
--> 2|21|42|x
WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL (
    WITH w AS (SELECT * FROM r) SELECT (SELECT max(y.n + 1) FROM w y WHERE y.n = z.n) FROM w z WHERE n < 5))
SELECT * FROM r;
--> 1
--> 2
--> 3
--> 4
--> 5
SELECT count(*) FROM many WHERE EXISTS (WITH w AS MATERIALIZED (SELECT id - 1 x) SELECT (SELECT 1 / x FROM w) FROM w);
--> 1500
