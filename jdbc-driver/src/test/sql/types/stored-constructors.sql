-- The literals and constructors in stored SQL gain and lose fields with their type.
CREATE TYPE e AS ENUM ('lo', 'hi');
CREATE TYPE c AS (x int, y text, m e);
CREATE TYPE nest AS (a c, b c[]);
CREATE TABLE t (id int, r c DEFAULT ROW(1, 'it''s', 'lo'), l c DEFAULT '(2,"b c",hi)', CHECK (r <> ROW(0, 'z', 'hi')::c));
CREATE DOMAIN d AS c DEFAULT '(3,d,lo)' CHECK (VALUE IS DISTINCT FROM '(9,n,lo)'::c);
CREATE FUNCTION show(p c = ROW(4, 'p', 'hi')) RETURNS text RETURN p::text;
CREATE FUNCTION put() RETURNS c BEGIN ATOMIC INSERT INTO t (id, r) VALUES (7, ROW(7, 'f', 'lo')) RETURNING r; END;
CREATE VIEW v AS SELECT ROW(id, show(ROW(5, 'in', 'lo')), 'hi')::c AS a, show() AS b, ARRAY['(6,g,lo)'::c] AS k,
    ROW(ROW(1, 'n', 'lo'), ARRAY[ROW(2, 'o', 'hi')]::c[])::nest AS n, '("(1,n,lo)","{""(2,o,hi)""}")'::nest AS l
    FROM t WHERE id = 1;
CREATE VIEW totals AS SELECT ROW(count(*), 'all', 'lo')::c AS a FROM t;
INSERT INTO t (id) VALUES (1);
--> COUNT 1
ALTER TYPE c ADD ATTRIBUTE z date;
ALTER TYPE e RENAME VALUE 'lo' TO 'low';
TABLE v;
--> (1,"(5,in,low,)",hi,)|(4,p,hi,)|{"(6,g,low,)"}|("(1,n,low,)","{""(2,o,hi,)""}")|("(1,n,low,)","{""(2,o,hi,)""}")
TABLE totals;
--> (1,all,low,)
SELECT pg_get_viewdef('totals');
-->  SELECT ROW((count(*))::integer, 'all'::text, 'low'::e, NULL)::c AS a\n   FROM t;
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef ORDER BY adnum;
--> ROW(1, 'it''s'::text, 'low'::e, NULL)
--> '(2,"b c",hi,)'::c
DROP VIEW totals;
INSERT INTO t (id) VALUES (2) RETURNING r, l, put();
--> (1,it's,low,)|(2,"b c",hi,)|(7,f,low,)
INSERT INTO t VALUES (3, '(0,z,hi,)');
--> ERROR 23514
SELECT '(9,n,low,)'::d;
--> ERROR 23514
BEGIN;
ALTER TYPE c DROP ATTRIBUTE x, DROP ATTRIBUTE y, DROP ATTRIBUTE m;
TABLE v;
--> ()|()|{()}|("()","{()}")|("()","{()}")
ROLLBACK;
ALTER TYPE c DROP ATTRIBUTE x;
ALTER TYPE c ADD ATTRIBUTE x int;
-- @reopen
TABLE v;
--> ("(in,low,,)",hi,,)|(p,hi,,)|{"(g,low,,)"}|("(n,low,,)","{""(o,hi,,)""}")|("(n,low,,)","{""(o,hi,,)""}")
ALTER TYPE c DROP ATTRIBUTE y, DROP ATTRIBUTE z, DROP ATTRIBUTE x;
TABLE v;
--> (hi)|(hi)|{(low)}|("(low)","{(hi)}")|("(low)","{(hi)}")
SELECT pg_get_viewdef('v');
-->  SELECT ROW('hi'::e)::c AS a,\n    show() AS b,\n    ARRAY['(low)'::c] AS k,\n    ROW(ROW('low'::e), ARRAY[ROW('hi'::e)::c])::nest AS n,\n    '("(low)","{(hi)}")'::nest AS l\n   FROM t\n  WHERE (id = 1);
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef ORDER BY adnum;
--> ROW('low'::e)
--> '(hi)'::c
CREATE TABLE u (id int, w d);
ALTER DOMAIN d DROP CONSTRAINT d_check;
INSERT INTO u (id) VALUES (1) RETURNING w;
--> (low)
-- The row type of a table
CREATE VIEW rows AS SELECT ROW(1, NULL)::u AS a, '(2,"(hi)")'::u AS b;
ALTER TABLE u ADD n int, DROP id;
TABLE rows;
--> (,)|("(hi)",)
