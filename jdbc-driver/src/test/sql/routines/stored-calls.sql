-- A stored call keeps its routine, whatever overloads its name has.
-- After these renames, both calls would have the same text.
CREATE FUNCTION exact(int) RETURNS text RETURN 'exact';
CREATE FUNCTION wide(bigint) RETURNS text RETURN 'wide';
CREATE FUNCTION poly(anyelement) RETURNS text LANGUAGE sql AS $$ SELECT 'poly' $$;
CREATE SCHEMA s;
CREATE FUNCTION s.exact(VARIADIC int[]) RETURNS text RETURN 'variadic';
CREATE VIEW v AS SELECT exact(1) a, wide(1) b, poly(1) c, s.exact(1) d;
ALTER FUNCTION poly RENAME TO exact;
ALTER FUNCTION s.exact SET SCHEMA public;
ALTER FUNCTION wide RENAME TO exact;
TABLE v;
--> exact|wide|poly|variadic
SELECT pg_get_viewdef('v');
-->  SELECT exact(1) AS a,\n    exact((1)::bigint) AS b,\n    public.exact(1) AS c,\n    exact(VARIADIC ARRAY[1]) AS d;
CREATE TABLE t (a int CHECK (exact(a, a) = 'variadic'), b text DEFAULT exact(1, 2));
CREATE FUNCTION body() RETURNS text RETURN exact(1, 2) || exact('a'::text);
CREATE FUNCTION exact(int, int) RETURNS text RETURN 'two';
CREATE FUNCTION exact(text) RETURNS text RETURN 'text';
CREATE TABLE copy (LIKE t INCLUDING ALL);
ALTER TABLE t ALTER a TYPE int;
-- @reopen
INSERT INTO t VALUES (1) RETURNING b, body();
--> variadic|variadicpoly
INSERT INTO copy VALUES (1) RETURNING b;
--> variadic
SELECT DISTINCT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 't_a_check';
--> CHECK ((exact(VARIADIC ARRAY[a, a]) = 'variadic'::text))
-- The comment that holds the ID has no meaning in a statement.
CREATE VIEW commented AS SELECT public./* tarn:id 1 */ exact(1), pg_catalog./* tarn:id 1 */ abs(-1), '/* tarn:id 1 */ ' x;
TABLE commented;
--> exact|1|'/* tarn:id 1 */ '

-- A RETURN body is printed on one line.
CREATE FUNCTION one_line(p jsonb) RETURNS jsonb RETURN (SELECT JSON_QUERY(p, '$.a') FROM unnest(ARRAY[1]) WITH ORDINALITY u
    UNION SELECT k FROM JSON_TABLE(p, '$[*]' PASSING 1 AS v COLUMNS (k jsonb PATH '$', NESTED '$.b' COLUMNS (o FOR ORDINALITY))) j);
SELECT pg_get_function_sqlbody('one_line'::regproc);
--> RETURN (SELECT JSON_QUERY(one_line.p, '$."a"' RETURNING jsonb WITHOUT WRAPPER KEEP QUOTES) AS "json_query" FROM unnest(ARRAY[1]) WITH ORDINALITY u(u, ordinality) UNION SELECT j.k FROM JSON_TABLE(one_line.p, '$[*]' AS json_table_path_0 PASSING 1 AS v COLUMNS (k jsonb PATH '$' WITHOUT WRAPPER KEEP QUOTES, NESTED PATH '$."b"' AS json_table_path_1 COLUMNS (o FOR ORDINALITY))) j)

-- The name of a domain or an enum is a cast, unless a function matches exactly or the cast itself needs one.
CREATE DOMAIN amount AS int CHECK (VALUE > 0);
CREATE TYPE shade AS ENUM ('dark');
CREATE FUNCTION amount(bigint, int = 0) RETURNS int RETURN -1;
CREATE VIEW called_casts AS SELECT amount(1), amount('2') b, amount(3::bigint) c, amount(4::smallint) d, shade('dark'::text);
SELECT pg_typeof(amount(1)), pg_typeof(shade('dark'));
--> amount|shade
SELECT amount(0);
--> ERROR 23514
SELECT shade(1);
--> ERROR 42883
ALTER DOMAIN amount RENAME TO quantity;
TABLE called_casts;
--> 1|2|-1|-1|dark
SELECT pg_get_viewdef('called_casts');
-->  SELECT (1)::quantity AS amount,\n    (2)::quantity AS b,\n    amount((3)::bigint) AS c,\n    amount(((4)::smallint)::bigint) AS d,\n    ('dark'::text)::shade AS shade;

-- Such a call has the label of a function, and does not convert a row to text.
CREATE TABLE priced (x int, quantity int);
INSERT INTO priced VALUES (1, 2), (2, 1);
--> COUNT 2
CREATE VIEW cheapest AS SELECT quantity(x) FROM priced ORDER BY quantity LIMIT 1;
CREATE VIEW labeled AS SELECT quantity FROM (SELECT quantity(x) FROM priced) s WHERE quantity > 1;
SELECT * FROM cheapest, labeled;
--> 1|2
CREATE DOMAIN caption AS text;
SELECT caption(priced) FROM priced;
--> ERROR 42883

-- The argument of such a call is bound once, however deep the nesting.
SELECT quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(quantity(count(*)::int)))))))))))))))))))))))))))))))))))))))) FROM priced;
--> 2
