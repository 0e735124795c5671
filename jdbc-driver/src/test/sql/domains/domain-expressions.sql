CREATE DOMAIN d AS int CHECK (VALUE > 0);
CREATE DOMAIN e AS d;
CREATE DOMAIN word AS varchar(5);
CREATE DOMAIN list AS d[];
CREATE DOMAIN doc AS jsonb;
CREATE TABLE t (i int, a d, b d, e e, w word, ds d[], l list, j doc);
INSERT INTO t VALUES (1, 1, 2, 3, 'w', '{1,2}', '{3}', '{"k": 1}');
--> COUNT 1

-- Alternatives keep a domain only if all of them have it.
SELECT pg_typeof(coalesce(a, b)), pg_typeof(coalesce(a, 1)), pg_typeof(coalesce(a, NULL)), pg_typeof(coalesce(a, e)),
    pg_typeof(coalesce(w, w)), pg_typeof(coalesce(l, l)), pg_typeof(coalesce(ds, ds)), pg_typeof(coalesce(l, ds)) FROM t;
--> d|integer|integer|integer|word|list|d[]|d[]
SELECT pg_typeof(CASE WHEN i = 1 THEN a ELSE b END), pg_typeof(CASE i WHEN 1 THEN a ELSE b END),
    pg_typeof(CASE WHEN i = 1 THEN a END), pg_typeof(CASE WHEN i = 1 THEN a ELSE i END) FROM t;
--> d|d|integer|integer
SELECT pg_typeof(nullif(a, b)), pg_typeof(nullif(a, 1)), pg_typeof(nullif(l, l)), pg_typeof(greatest(a, b)),
    pg_typeof(least(a, i)), pg_typeof(+a), pg_typeof((a)), pg_typeof(w COLLATE "C"), pg_typeof(w || w) FROM t;
--> integer|integer|d[]|d|integer|integer|d|word|text
SELECT pg_typeof(x), pg_typeof(y) FROM (SELECT a, a FROM t UNION SELECT b, i FROM t) s (x, y) LIMIT 1;
--> d|integer
SELECT pg_typeof(x) FROM (SELECT a FROM t UNION ALL SELECT NULL) s (x) LIMIT 1;
--> integer
SELECT pg_typeof(x) FROM (SELECT a FROM t EXCEPT SELECT b FROM t ORDER BY 1) s (x);
--> d
SELECT pg_typeof(x), pg_typeof(y) FROM (VALUES (1::d, 1::d), (2::d, 2)) v (x, y) LIMIT 1;
--> d|integer
SELECT pg_typeof(a), pg_typeof(b) FROM t JOIN (SELECT a, 2 AS b FROM t) u USING (a, b);
--> d|integer
SELECT pg_typeof(a), pg_typeof(b) FROM t FULL JOIN (SELECT a, 2 AS b FROM t) u USING (a, b);
--> d|integer

-- Subqueries, arrays and polymorphic functions
SELECT pg_typeof((SELECT a)), pg_typeof((SELECT max(b) FROM t)), pg_typeof(ARRAY(SELECT a FROM t)), pg_typeof((t).a) FROM t;
--> d|integer|d[]|d
WITH c AS MATERIALIZED (SELECT coalesce(a, b) AS x FROM t) SELECT pg_typeof(x) FROM c;
--> d
WITH RECURSIVE r (n) AS (SELECT 1::d UNION SELECT (n + 1)::d FROM r WHERE n < 2) SELECT n, pg_typeof(n) FROM r;
--> 1|d
--> 2|d
WITH RECURSIVE r (n) AS (SELECT 1::d UNION SELECT n - 1 FROM r WHERE n > 0) SELECT n FROM r;
--> ERROR 42804
SELECT pg_typeof(ds[1]), pg_typeof(ds[1:1]), pg_typeof(l[1]), pg_typeof(l[1:1]), pg_typeof(j['k']),
    pg_typeof(ARRAY[a, b]), pg_typeof(ARRAY[a, 1]), pg_typeof(ds || a), pg_typeof(ds || 1), pg_typeof(l || ds) FROM t;
--> d|d[]|d|d[]|jsonb|d[]|integer[]|d[]|integer[]|d[]
SELECT pg_typeof(array_append(ds, a)), pg_typeof(array_remove(ds, 1)), pg_typeof(array_fill(a, '{2}')),
    pg_typeof(trim_array(l, 1)), pg_typeof(unnest(l)), pg_typeof(array_length(ds, 1)) FROM t;
--> d[]|integer[]|d[]|d[]|d|integer
SELECT pg_typeof(x), pg_typeof(y) FROM t, unnest(l) x, coalesce(a, b) y;
--> d|d
SELECT pg_typeof(array_agg(a)), pg_typeof(max(a)), pg_typeof(max(ds)), pg_typeof(any_value(a)),
    pg_typeof(mode() WITHIN GROUP (ORDER BY a)), pg_typeof(percentile_disc(0.5) WITHIN GROUP (ORDER BY a)) FROM t;
--> d[]|integer|d[]|d|d|d
SELECT pg_typeof(lag(a) OVER ()), pg_typeof(lag(a, 1, b) OVER ()), pg_typeof(lead(a, 1, 0) OVER ()),
    pg_typeof(first_value(w) OVER ()), pg_typeof(nth_value(a, 1) OVER ()) FROM t;
--> d|d|integer|word|d
SELECT pg_typeof(x) FROM (SELECT coalesce(a, b) AS x FROM t GROUP BY 1 ORDER BY 1) s;
--> d

-- Views and copies keep the constraints.
CREATE VIEW v AS SELECT coalesce(a, b) AS x, ds[1] AS y, coalesce(w, w) AS z FROM t UNION SELECT a, i, w FROM t;
CREATE TABLE copied WITH (fillfactor = 70) AS TABLE v;
--> COUNT 1
SELECT attrelid::regclass::text, attname, format_type(atttypid, atttypmod) FROM pg_attribute
    WHERE attrelid IN ('v'::regclass, 'copied'::regclass) AND attnum > 0;
--> copied|x|d
--> copied|y|integer
--> copied|z|word
--> v|x|d
--> v|y|integer
--> v|z|word
INSERT INTO copied (x) VALUES (0);
--> ERROR 23514
INSERT INTO copied (y) VALUES (0);
--> COUNT 1
CREATE TEMP TABLE other (a) WITHOUT OIDS ON COMMIT PRESERVE ROWS TABLESPACE pg_default AS SELECT 1 WITH NO DATA;

-- A value that already has the domain is not checked again.
CREATE TABLE u (id int PRIMARY KEY, a d, b d, ds d[], g d GENERATED ALWAYS AS (a) STORED);
CREATE TABLE derived (e e);
INSERT INTO u VALUES (1, 1, 1, '{1}');
--> COUNT 1
ALTER DOMAIN d ADD CONSTRAINT large CHECK (VALUE > 10) NOT VALID;
UPDATE u SET b = a, ds = ARRAY[a, b];
--> COUNT 1
UPDATE u SET (a, b) = (b, coalesce(a, b));
--> COUNT 1
UPDATE u SET (a, b) = (SELECT a, b FROM t);
--> COUNT 1
UPDATE u SET b = a + 0;
--> ERROR 23514
UPDATE u SET b = coalesce(a, 20);
--> ERROR 23514
UPDATE u SET ds = ds || 20;
--> ERROR 23514
INSERT INTO u SELECT 2, a, b, ds FROM t;
--> COUNT 1
INSERT INTO u SELECT * FROM (SELECT 3, a FROM t UNION SELECT 4, b FROM t) s;
--> COUNT 2
INSERT INTO u SELECT 5, i FROM t;
--> ERROR 23514
INSERT INTO u SELECT 5, e FROM t;
--> ERROR 23514
INSERT INTO u SELECT 5, a FROM t UNION SELECT 6, 20;
--> ERROR 23514
INSERT INTO u VALUES (5, (SELECT a FROM t)), (6, 20);
--> COUNT 2
INSERT INTO u VALUES (7, (SELECT a FROM t)), (8, 1);
--> ERROR 23514
INSERT INTO u VALUES (1, 20) ON CONFLICT (id) DO UPDATE SET b = u.a;
--> COUNT 1
MERGE INTO u USING t ON u.id = t.i WHEN MATCHED THEN UPDATE SET a = t.b;
--> COUNT 1
MERGE INTO u USING t ON false WHEN NOT MATCHED THEN INSERT VALUES (9, t.a);
--> COUNT 1
MERGE INTO u USING t ON false WHEN NOT MATCHED THEN INSERT VALUES (10, t.i);
--> ERROR 23514
INSERT INTO derived SELECT a FROM t;
--> ERROR 23514
SELECT a::d, ds::d[] FROM t;
--> 1|{1,2}
SELECT a::int::d FROM t;
--> ERROR 23514
ALTER TABLE copied ALTER x TYPE d;
ALTER TABLE copied ALTER x TYPE d USING x + 0;
--> ERROR 23514
SELECT id, a, b, g FROM u;
--> 1|2|1|2
--> 2|1|2|1
--> 3|1|NULL|1
--> 4|2|NULL|2
--> 5|1|NULL|1
--> 6|20|NULL|20
--> 9|1|NULL|1

-- Stored expressions
CREATE TABLE computed (i int, g int GENERATED ALWAYS AS (i::d) STORED, h d GENERATED ALWAYS AS (i - 10) STORED);
INSERT INTO computed VALUES (1);
--> ERROR 23514
INSERT INTO computed VALUES (11);
--> ERROR 23514
INSERT INTO computed VALUES (21) RETURNING *;
--> 21|21|11
ALTER TABLE computed ADD CHECK (i::missing > 0);
--> ERROR 42704
CREATE INDEX ON computed ((i::missing));
--> ERROR 42704

-- The fields of a row keep their domains.
CREATE DOMAIN small AS int;
CREATE TABLE pair (x small, y small, UNIQUE (x, y));
CREATE TABLE link (x small, y small, FOREIGN KEY (x, y) REFERENCES pair (x, y) ON UPDATE CASCADE);
INSERT INTO pair VALUES (100, 1);
--> COUNT 1
INSERT INTO link VALUES (100, 1);
--> COUNT 1
ALTER DOMAIN small ADD CHECK (VALUE < 10) NOT VALID;
SELECT pg_typeof((ROW(x, 1)).f1), pg_typeof((ROW(x, 1)).f2), pg_typeof((ROW(p.*)).f2), (ROW(x)).f1::small FROM pair p;
--> small|integer|small|100
SELECT pg_typeof((r).f1), pg_typeof((p).y) FROM (SELECT ROW(x) AS r, p FROM pair p) s;
--> small|small
SELECT pg_typeof(f1) FROM (SELECT (ROW(x, y)).* FROM pair) s;
--> small
WITH RECURSIVE walk (path, n) AS (SELECT ARRAY[ROW(x, 'a'::varchar(3))], 1 FROM pair
    UNION ALL SELECT path || ROW(y, 'b'::varchar(3)), n + 1 FROM walk, pair WHERE ROW(y, 'b'::varchar(3)) <> ALL (path))
SELECT path FROM walk ORDER BY n;
--> {"(100,a)"}
--> {"(100,a)","(1,b)"}
SELECT r IN (ROW(100), ROW(2)), coalesce(r, ROW(1)), ARRAY[r, ROW(1)] FROM (SELECT ROW(x::int) AS r FROM pair) s;
--> true|(100)|{(100),(1)}
SELECT coalesce(r, ROW(1)), ARRAY[r, r], r = r FROM (SELECT ROW(x) AS r FROM pair) s GROUP BY r;
--> (100)|{(100),(100)}|true

-- A cascading update does not check a value that already has the domain.
UPDATE pair SET y = 2;
--> COUNT 1
TABLE link;
--> 100|2
