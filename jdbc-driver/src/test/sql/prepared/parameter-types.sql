-- The types that prepared statements infer and keep, and the input of their arguments.

CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN code AS varchar(3) NOT NULL;
CREATE DOMAIN days AS interval day;
CREATE TYPE mood AS ENUM ('sad', 'happy');
CREATE TYPE pair AS (n positive, s text);
CREATE TABLE t (id int PRIMARY KEY, p positive, v varchar(5), n numeric, s smallint, m mood, r pair, net cidr);
INSERT INTO t VALUES (1, 1, 'a', 0.5, 1, 'sad', '(1,a)'), (2, 2, 'b', 1.5, 2, 'happy', '(2,b)');
--> COUNT 2
CREATE SEQUENCE ids;
CREATE FUNCTION kind(int) RETURNS text RETURN 'integer';
CREATE FUNCTION kind(positive) RETURNS text RETURN 'positive';
CREATE FUNCTION twice(positive) RETURNS int RETURN $1 * 2;
CREATE FUNCTION head(pair) RETURNS int RETURN ($1).n;
CREATE VIEW types AS SELECT name, parameter_types::text, result_types::text FROM pg_prepared_statements WHERE from_sql;

-- Inference
PREPARE stored AS INSERT INTO t (id, p, v, r) VALUES ($1, $2, $3, ROW($4, $5)) RETURNING p;
PREPARE selected AS INSERT INTO t (id, p, v) SELECT $1, $2, $3;
PREPARE compared AS SELECT id FROM t WHERE p = $1 AND v = $2 AND v = ANY ($3) AND v IN ($4, $5) AND net = $6;
PREPARE casts AS SELECT $1::positive, $2::code[], $3::regclass, $4::regtype[], $5::oidvector, ARRAY[$6]::positive[];
PREPARE calls AS SELECT twice($1), head(ROW($2, $3)), nextval($4), convert_to($5, $6), pg_typeof(1) = $7;
PREPARE frame AS SELECT sum(id) OVER (ORDER BY s RANGE $1 PRECEDING) FROM t;
PREPARE reused AS SELECT s = $1, $1, repeat('x', $1) FROM t LIMIT $1;
PREPARE select_first AS SELECT n + $1 FROM t WHERE id > $1;
PREPARE join_first AS SELECT a.n + $1 FROM t a JOIN t b ON b.id = $1;
PREPARE having_first AS SELECT 1 FROM t GROUP BY s + $1 HAVING sum(n) > $1 ORDER BY max(id) + $1;
PREPARE order_first AS SELECT 1 FROM t GROUP BY s + $1 ORDER BY max(n) + $1;
PREPARE where_first AS UPDATE t SET s = $1 WHERE n > $1;
PREPARE returning_first AS UPDATE t SET s = $1 RETURNING n + $1;
PREPARE by_key AS UPDATE t SET n = $1 WHERE id = $1;
PREPARE deleted AS DELETE FROM t WHERE id = $1 RETURNING n + $1;
PREPARE upsert AS INSERT INTO t (id) VALUES ($1) ON CONFLICT (id) DO UPDATE SET n = $1, s = $2 WHERE t.n > $2 RETURNING n + $1;
PREPARE merged AS MERGE INTO t USING (SELECT 1) x ON id = $1 WHEN MATCHED AND n > $2 THEN UPDATE SET n = $1, s = $2;
PREPARE paged AS SELECT id FROM t WHERE id > $1 ORDER BY s + $2 LIMIT $1 OFFSET $2;
PREPARE windowed AS SELECT lag(id, $1) OVER (ORDER BY id ROWS $1 PRECEDING) FROM t;
PREPARE unread AS WITH unused AS (SELECT $1::date) SELECT EXISTS (SELECT $2::uuid);
PREPARE nested AS SELECT (SELECT n + $1) FROM t WHERE id IN (SELECT s + $1 FROM t);
PREPARE optional AS SELECT id FROM t WHERE v = $1 OR $1 IS NULL;
SELECT * FROM types;
--> by_key|{integer}|NULL
--> calls|{positive,positive,text,regclass,text,name,oid}|{integer,integer,bigint,bytea,boolean}
--> casts|{positive,code[],regclass,regtype[],oidvector,positive}|{positive,code[],regclass,regtype[],oidvector,positive[]}
--> compared|{integer,text,text[],"character varying","character varying",inet}|{integer}
--> deleted|{integer}|{numeric}
--> frame|{smallint}|{bigint}
--> having_first|{numeric}|{integer}
--> join_first|{integer}|{numeric}
--> merged|{integer,numeric}|NULL
--> nested|{numeric}|{numeric}
--> optional|{text}|{integer}
--> order_first|{numeric}|{integer}
--> paged|{integer,smallint}|{integer}
--> returning_first|{numeric}|{numeric}
--> reused|{smallint}|{boolean,smallint,text}
--> select_first|{numeric}|{numeric}
--> selected|{integer,positive,"character varying"}|NULL
--> stored|{integer,positive,"character varying",positive,text}|{positive}
--> unread|{date,uuid}|{boolean}
--> upsert|{integer,smallint}|{numeric}
--> where_first|{numeric}|NULL
--> windowed|{integer}|{integer}
DEALLOCATE ALL;
PREPARE p AS SELECT ROW($1);
--> ERROR 42P18
PREPARE p AS SELECT pg_typeof($1);
--> ERROR 42P18
PREPARE p AS SELECT JSON_OBJECT($1 VALUE 1);
--> ERROR 42P18
PREPARE p AS SELECT $2::int;
--> ERROR 42P18
PREPARE p AS SELECT encode($1, $1);
--> ERROR 42P08
PREPARE p AS SELECT $1 = ANY ($1);
--> ERROR 42P08

-- The second comparison does not round the value.
PREPARE bounded AS SELECT id FROM t WHERE $1 BETWEEN n AND id;
EXECUTE bounded(1.2);
EXECUTE bounded(0.7);
--> 1

-- Domains
PREPARE overload(positive, int) AS SELECT kind($1), kind($2), pg_typeof($1)::text;
EXECUTE overload(1, 1);
--> positive|integer|positive
EXECUTE overload(0, 1);
--> ERROR 23514
PREPARE unused(int, positive, code, mood, pair, regclass, positive[]) AS SELECT $1;
EXECUTE unused(1, 1, 'abc', 'sad', '(1,a)', 't', '{1}');
--> 1
EXECUTE unused(1, 0, 'abc', 'sad', '(1,a)', 't', '{1}');
--> ERROR 23514
EXECUTE unused(1, 1, 'abcd', 'sad', '(1,a)', 't', '{1}');
--> ERROR 22001
EXECUTE unused(1, 1, NULL, 'sad', '(1,a)', 't', '{1}');
--> ERROR 23502
EXECUTE unused(1, 1, 'abc', 'glad', '(1,a)', 't', '{1}');
--> ERROR 22P02
EXECUTE unused(1, 1, 'abc', 'sad', ROW(0, 'a'), 't', '{1}');
--> ERROR 23514
EXECUTE unused(1, 1, 'abc', 'sad', '(1,a)', 'missing', '{1}');
--> ERROR 42P01
EXECUTE unused(1, 1, 'abc', 'sad', '(1,a)', 't', '{0}');
--> ERROR 23514
PREPARE no_rows AS UPDATE t SET p = $1 WHERE false;
EXECUTE no_rows(0);
--> ERROR 23514
PREPARE elements AS SELECT array_append(ARRAY[p], $1), ARRAY[p] @> $2, lag(p, 1, $3) OVER (), nullif(p, $4), p + $5 FROM t;
SELECT * FROM types WHERE name = 'elements';
--> elements|{positive,positive[],positive,integer,integer}|{positive[],boolean,positive,integer,integer}
EXECUTE elements(0, '{1}', 1, 1, 1);
--> ERROR 23514
PREPARE units(days) AS SELECT $1::text;
EXECUTE units('3');
--> 3 days

-- A constraint that is added later applies, even if it reads a table.
CREATE FUNCTION is_known(int) RETURNS boolean STABLE LANGUAGE plpgsql
    AS 'BEGIN RETURN EXISTS (SELECT FROM t WHERE id = $1); END';
CREATE DOMAIN known AS int;
CREATE TABLE u (k known);
PREPARE add AS INSERT INTO u VALUES ($1);
PREPARE show(known) AS SELECT $1;
EXECUTE show(3);
--> 3
ALTER DOMAIN known ADD CHECK (is_known(VALUE));
EXECUTE show(3);
--> ERROR 23514
EXECUTE show(2);
--> 2
EXECUTE add(3);
--> ERROR 23514
EXECUTE add(2);
--> COUNT 1
BEGIN ISOLATION LEVEL REPEATABLE READ;
INSERT INTO t (id) VALUES (3);
--> COUNT 1
EXECUTE add(3);
--> COUNT 1
ROLLBACK;
SELECT * FROM u;
--> 2

PREPARE listed(known) AS SELECT $1 FROM pg_am LIMIT 1;
ALTER DOMAIN known DROP CONSTRAINT known_check;
EXECUTE listed(9);
--> 9

-- Names and relative times
PREPARE names AS SELECT $1::regclass::text, $2::regtype[]::text, nextval($3);
EXECUTE names('t', '{int4,mood}', 'ids');
--> t|{integer,mood}|1
EXECUTE names('t'::regclass::oid, ARRAY['int4'::regtype], 'ids'::regclass);
--> t|{integer}|2
PREPARE clock AS SELECT $1 = now(), $2 = current_date + 1;
EXECUTE clock('now', 'tomorrow');
--> true|true

-- A parameter keeps its type when the column from which it was inferred changes.
PREPARE kept AS SELECT id FROM t WHERE n = $1;
ALTER TABLE t ALTER n TYPE int;
EXECUTE kept(1.2);
EXECUTE kept(1);
--> 1
SET search_path = pg_catalog, public;
EXECUTE kept(1.2);
ALTER TABLE t ALTER n TYPE text;
EXECUTE kept(1);
--> ERROR 42883
ALTER TABLE t ALTER n TYPE bigint USING n::bigint;
EXECUTE kept(2);
--> 2

SELECT to_regprocedure('kind');
--> NULL
SELECT pg_input_is_valid('1', '1');
--> ERROR 42601

-- The columns of a row give parameters their types after all of its values are bound.
DEALLOCATE ALL;
RESET search_path;
CREATE TABLE mixed (a int, b bigint, c text, d varchar(3), e varchar(5));
PREPARE p AS INSERT INTO mixed (a, b) VALUES ($1, $1);
--> ERROR 42P08
PREPARE p AS INSERT INTO mixed (b, a) VALUES ($1, $1 + 1);
--> ERROR 42P08
PREPARE p AS INSERT INTO mixed (d) SELECT $1 WHERE NOT EXISTS (SELECT FROM mixed WHERE d = $1);
--> ERROR 42P08
PREPARE p AS UPDATE mixed SET c = $1, d = $1;
--> ERROR 42P08
PREPARE p AS MERGE INTO mixed USING (SELECT) s ON true WHEN NOT MATCHED THEN INSERT (a, b) VALUES ($1, $1);
--> ERROR 42P08
PREPARE two_rows AS INSERT INTO mixed (a, b) VALUES ($1, 1), (2, $1);
PREPARE typed_first AS INSERT INTO mixed (a, b) VALUES ($1 + 1, $1);
PREPARE two_lengths AS UPDATE mixed SET d = $1, e = $1;
EXECUTE two_rows(1);
--> COUNT 2

-- A type name is a function for a parameter. A frame is bound last, and DISTINCT makes an argument text.
PREPARE p AS SELECT int4($1);
--> ERROR 42725
PREPARE p AS SELECT uuid($1);
--> ERROR 42883
PREPARE cast_calls AS SELECT text($1), date($2), oid($3);
PREPARE framed AS SELECT sum(a) OVER w, nth_value(a, $1) OVER w FROM mixed WINDOW w AS (ORDER BY a ROWS $1 PRECEDING);
EXECUTE framed(1);
--> 1|1
--> 3|1
PREPARE repeated AS SELECT DISTINCT sum(nextval($1)) FROM mixed ORDER BY sum(nextval($1));
PREPARE distinct_keys AS SELECT jsonb_object_agg(DISTINCT $1, b), count(DISTINCT $2) FROM mixed;
EXECUTE distinct_keys('k', 'x');
--> {"k": 1}|1
SELECT name, parameter_types FROM pg_prepared_statements WHERE from_sql ORDER BY 1;
--> cast_calls|{text,"timestamp with time zone",bigint}
--> distinct_keys|{text,text}
--> framed|{integer}
--> repeated|{regclass}
--> two_lengths|{"character varying"}
--> two_rows|{integer}
--> typed_first|{integer}
