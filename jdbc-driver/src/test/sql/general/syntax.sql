-- Literals
SELECT E'a\tb' = 'a' || chr(9) || 'b', e'it\'s', E'\\', E'\101\x42\u0043\U00000044\q', E'\xc3\xa9', length(E'\ud83d\udc18');
--> true|it's|\|ABCDq|é|1
SELECT E'\xff';
--> ERROR 22021
SELECT E'\0';
--> ERROR 22021
SELECT E'\u12';
--> ERROR 22025
SELECT E'\ud83d';
--> ERROR 42601
SELECT E'\U00110000';
--> ERROR 42601
SELECT U&'d\0061t\+000061', U&'!0061!!' UESCAPE '!', U&"\0061" FROM (SELECT 1 AS a) t;
--> data|a!|1
SELECT U&'\00';
--> ERROR 42601
SELECT $$it's {fn x} ?$$, $a$ $$ $b$ $a$, $$$$, E'\'{d x}' /* /* { */ { */;
--> it's {fn x} ?|' $$ $b$ '|''|'{d x}
SELECT N'ab ' || 'c', pg_typeof(N'a');
--> abc|character
SELECT 'a'
'b' -- it's
 'c';
--> abc
SELECT 'a' 'b';
--> ERROR 42601
SELECT 1_000, 0x1F, 0o17, 0b101, 1e3, 1.5e-2, .5, 5., 5. / 2, -2147483648;
--> 1000|31|15|5|1000|0.015|0.5|5|2.5000000000000000|-2147483648
SELECT pg_typeof(1e3), pg_typeof(-2147483648), pg_typeof(2147483648), pg_typeof(9223372036854775808);
--> numeric|integer|bigint|numeric
SELECT 1a;
--> ERROR 42601
SELECT 0x;
--> ERROR 42601
SELECT 1__0;
--> ERROR 42601
SELECT 1e999999;
--> ERROR 22003
SELECT int '1', bool 't', double precision '1.5', varchar(2) 'abc', char 'abc', 'abc'::char, numeric(3, 1) '1.25', pg_catalog.date '2020-01-02';
--> 1|true|1.5|ab|abc|a|1.3|2020-01-02
SELECT (interval '1' day)::text, (interval '1-2' year to month)::text, (interval '1.234' second(1))::text, (interval(1) '1.26 s')::text;
--> 1 day|1 year 2 mons|00:00:01.2|00:00:01.3
SELECT interval '1' day to year;
--> ERROR 42601
SELECT nosuch 'a';
--> ERROR 42704

-- Type names
SELECT pg_typeof(1::float), pg_typeof(1::float(24)), pg_typeof(1::dec), pg_typeof('a'::national char varying(3)), pg_typeof(1::pg_catalog.int8);
--> double precision|real|numeric|character varying|bigint
SELECT 1::float(54);
--> ERROR 22023
SELECT 1::int(3);
--> ERROR 42601
SELECT pg_typeof('{}'::int ARRAY), pg_typeof('{}'::int ARRAY[3]), pg_typeof('{}'::varchar(3)[][]), pg_typeof('{}'::timestamp(3) with time zone[]);
--> integer[]|integer[]|character varying[]|timestamp with time zone[]

-- Operators
SELECT -2 ^ 2, 2 ^ 3 ^ 2, 2 * 3 ^ 2, 1 | 2 + 4, 1 << 2 | 1, ~1 + 1, @ -3 + 1, |/ 16, 2 * @ 1 - 3, 5 # 1;
--> 4.0|64.0|18.0|7|5|-3|2|4.0|4|4
SELECT 1<-1, 1>=+1, 2*-3, 1+-+-1, 2*/* c */3, 1 != 2;
--> false|true|-6|2|6|true
SELECT 5%-2;
--> ERROR 42883
SELECT 1 == 1;
--> ERROR 42883
SELECT true = NOT false, NULL IS NULL = true, 1 ISNULL, 1 NOTNULL, 1 IN (1)::text, 1 = 1 IS TRUE, true IS DISTINCT FROM 1 = 2;
--> true|true|false|true|true|true|true
SELECT 1 < 2 < 3;
--> ERROR 42601
SELECT 'a' LIKE 'a' LIKE 'a';
--> ERROR 42601
SELECT 1 ESCAPE 2;
--> ERROR 42601
SELECT true BETWEEN 1 = 2 AND true, 2 NOT BETWEEN SYMMETRIC 3 AND 1, 1 OPERATOR(pg_catalog.+) 2 * 3, 2 OPERATOR(*) 2 + 3;
--> true|false|7|10
SELECT 'a' < 'B' COLLATE "C", 'a' COLLATE pg_catalog."default";
--> false|a
SELECT 'abc' SIMILAR TO 'a%', 'a%' NOT SIMILAR TO 'a!%' ESCAPE '!', 'ab' LIKE ANY (ARRAY['x', 'a%']), 'ab' NOT ILIKE ALL (SELECT 'A%');
--> true|false|true|false

-- Function syntax
SELECT trim(' a '), trim(LEADING 'x' FROM 'xax'), trim(TRAILING FROM 'xax', 'x'), trim('xax', 'x'), trim(FROM ' a'), trim(BOTH ' a ');
--> a|ax|xa|a|a|a
SELECT position('b' IN 'abc'), pg_catalog.position('abc', 'c');
--> 2|3
SELECT position('b', 'abc');
--> ERROR 42601
SELECT substring('abcd' FOR 2), substring('abcd' FOR 2 FROM 2), substring('abcd', 3), substring('abcd' SIMILAR 'a#"b_#"%' ESCAPE '#'), overlay('abcd' PLACING 'x' FROM 2 FOR 2);
--> ab|bc|cd|bc|axd
SELECT extract(YEAR FROM date '2020-03-04'), extract('month' FROM date '2020-03-04'), (timestamp '2020-01-01' AT TIME ZONE 'UTC' AT TIME ZONE 'Asia/Tokyo'::text)::text;
--> 2020|3|2020-01-01 09:00:00
SELECT (date '2020-01-01', date '2020-02-01') OVERLAPS (date '2020-01-15', date '2020-03-01');
--> true
SELECT length(normalize(U&'\00e4', NFD)), 'a' IS NORMALIZED, U&'\00e4' IS NOT NFD NORMALIZED;
--> 2|true|true
SELECT make_interval(days => 2, hours := 3)::text;
--> 2 days 03:00:00
SELECT make_interval(days => 2, 1);
--> ERROR 42601
SELECT make_interval(days => 2, days => 1);
--> ERROR 42601
SELECT user = current_user, current_schema() = current_schema;
--> true|true
SELECT (ROW(1, 2)).f2;
--> 2

-- Keywords as names
CREATE TABLE words (value int, key int, year int, position int, set int, values int, exists int, between int, qualify int, "order" int);
INSERT INTO words (values, set, exists, between, qualify, "order") VALUES (1, 2, 3, 4, 5, 6);
--> COUNT 1
UPDATE words SET set = values + exists WHERE between BETWEEN 1 AND 9;
--> COUNT 1
SELECT w.order AS from, set desc, (values), qualify user FROM words w;
--> 6|4|1|5
CREATE TABLE user (a int);
--> ERROR 42601
CREATE TABLE bad (end int);
--> ERROR 42601
CREATE TABLE checked ("order" int CHECK (checked.order > -1), ÄB int);
INSERT INTO checked VALUES (-1, 0);
--> ERROR 23514
SELECT count("Äb") FROM checked;
--> 0
CREATE VIEW printed AS SELECT -1::int AS a, (-2) ^ 2 AS b, 1 - -1 AS c, 1e2 / 8 AS d, char 'xy' AS e, (ARRAY[1, 2])[2:] AS f,
'{"k":1}'::jsonb ? 'k' AS g, position('b' IN 'ab'), trim(' a'), extract(isodow FROM date '2020-01-01'), E'\\' AS end,
'a' SIMILAR TO '_' AS h, w.order, r.x FROM words w, json_to_record('{"x":1}') r (x int);

-- @reopen
TABLE printed;
--> -1|4.0|2|12.5000000000000000|xy|{2}|true|2|a|3|\|true|6|1

-- Query clauses
CREATE TABLE t (a int, b int);
INSERT INTO t VALUES (1, 1), (1, 2), (2, 3);
--> COUNT 3
TABLE ONLY t;
--> 1|1
--> 1|2
--> 2|3
SELECT count(*) FROM ONLY (t), t * AS u;
--> 9
SELECT EXISTS (SELECT FROM t);
--> true
SELECT count(t.*) FROM t;
--> 3
SELECT DISTINCT ON (a) a, b FROM t ORDER BY a, b USING >;
--> 1|2
--> 2|3
SELECT a FROM t ORDER BY a FETCH FIRST ROW WITH TIES;
--> 1
--> 1
SELECT b FROM t ORDER BY b FETCH NEXT 1 ROWS ONLY OFFSET 1;
--> 2
SELECT b FROM t ORDER BY b FOR NO KEY UPDATE LIMIT 1;
--> 1
WITH x AS MATERIALIZED ((TABLE t)), y AS NOT MATERIALIZED (SELECT 1) SELECT count(*) FROM x, y;
--> 3
SELECT j.x FROM (t JOIN t u USING (a, b)) j (x);
--> 1
--> 1
--> 2
EXPLAIN (nosuch) SELECT 1;
--> ERROR 42601
EXPLAIN (COSTS maybe) SELECT 1;
--> ERROR 42601
-- Only some built-in functions have parameter names.
SELECT * FROM generate_series(start => 1, stop => 2);
--> ERROR 42883
SELECT lpad('a', length => 2);
--> ERROR 42883
SELECT regexp_replace(pattern => 'a', string => 'aa', replacement => 'b', start => 1, "N" => 2), make_timestamp(2020, 1, mday => 2, hour => 3, min => 4, sec => 5);
--> ab|2020-01-02 03:04:05
SELECT * FROM jsonb_each(from_json => '{"a": 1}');
--> a|1

-- The clauses inside and outside parentheses belong to one query.
CREATE TABLE ranked (a int PRIMARY KEY, b int);
INSERT INTO ranked VALUES (1, 10), (2, 20), (3, 20), (4, 40);
--> COUNT 4
(SELECT a FROM ranked ORDER BY a LIMIT 1) OFFSET 1;
--> 2
(SELECT a FROM ranked ORDER BY a OFFSET 1) LIMIT 1;
--> 2
((SELECT a FROM ranked OFFSET 1) ORDER BY a DESC) LIMIT 1;
--> 3
(SELECT a FROM ranked UNION SELECT 5 LIMIT 1) ORDER BY 1 DESC;
--> 5
(SELECT b FROM ranked ORDER BY b OFFSET 1) FETCH FIRST 1 ROW WITH TIES;
--> 20
--> 20
(SELECT b FROM ranked ORDER BY b FETCH FIRST 1 ROW WITH TIES) OFFSET 1;
--> 20
SELECT ARRAY((SELECT a FROM ranked ORDER BY a LIMIT 2) OFFSET 1);
--> {2,3}
(SELECT a FROM ranked LIMIT ALL) LIMIT 1;
--> ERROR 42601
(SELECT a FROM ranked OFFSET 1) OFFSET 1;
--> ERROR 42601
(SELECT a FROM ranked ORDER BY a) ORDER BY b;
--> ERROR 42601
WITH x AS (SELECT 1) (WITH y AS (SELECT 2) TABLE y);
--> ERROR 42601

-- A repeated sort key counts once.
SELECT a, sum(a) OVER (ORDER BY b, b DESC RANGE 10 PRECEDING) FROM ranked ORDER BY a;
--> 1|1
--> 2|6
--> 3|6
--> 4|4
SELECT "?column?", bit::text FROM (SELECT B'101', bit '1') s;
--> 101|1
SELECT 1 UNION (SELECT 2 FROM pg_am FOR UPDATE);
--> ERROR 0A000

-- Most reserved words can be a column alias without AS, but a few other words cannot.
SELECT 1 all, 2 and, 3 is, 4 not, 5 null, 6 case, true AND false or FROM (SELECT) t;
--> 1|2|3|4|5|6|false
SELECT 1 year;
--> ERROR 42601
SELECT interval '1' year, 1 "year", 1 AS day;
--> 1 year|1|1
