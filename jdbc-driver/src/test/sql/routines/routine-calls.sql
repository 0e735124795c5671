-- Calls of functions and procedures in SQL.
CREATE TABLE item (id int PRIMARY KEY, name text, price numeric);
INSERT INTO item VALUES (1, 'a', 1.5), (2, 'b', NULL), (3, 'c', 7);
--> COUNT 3

-- Named and default arguments
CREATE FUNCTION add(a int, b int DEFAULT 10, c int = 100) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT a + b + c';
SELECT add(1), add(1, 2), add(c => 5, a => 1), add(1, c := 0), add(NULL), add('4');
--> 111|103|16|11|NULL|114
SELECT add(b => 1);
--> ERROR 42883
SELECT add(1, a => 1);
--> ERROR 42883
SELECT add(1.5);
--> ERROR 42883
SELECT add(id), count(*) FROM item GROUP BY add(id);
--> 111|1
--> 112|1
--> 113|1
SELECT add(1) OVER ();
--> ERROR 42809
SELECT add(DISTINCT 1);
--> ERROR 42809
PREPARE added AS SELECT add($1, $2);
EXECUTE added(1, 1);
--> 102
CREATE OR REPLACE FUNCTION add(a int, b int DEFAULT 20, c int = 0) RETURNS int LANGUAGE sql AS 'SELECT a * b + c';
EXECUTE added(2, 3);
--> 6

-- Overloads
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION kind(int) RETURNS text RETURN 'int';
CREATE FUNCTION kind(numeric) RETURNS text RETURN 'numeric';
CREATE FUNCTION kind(text) RETURNS text RETURN 'text';
CREATE FUNCTION kind(positive) RETURNS text RETURN 'positive';
CREATE FUNCTION kind(anyarray) RETURNS text LANGUAGE sql AS $$ SELECT 'array' $$;
SELECT kind(1), kind(1::bigint), kind('x'), kind('x'::varchar), kind(1::positive), kind(ARRAY[1]), kind(NULL);
--> int|numeric|text|text|positive|array|text
SELECT kind(1::smallint);
--> ERROR 42725
SELECT kind(true);
--> ERROR 42883
CREATE FUNCTION kind(int, int DEFAULT 0) RETURNS text RETURN 'two';
SELECT kind(1);
--> ERROR 42725
CREATE FUNCTION lower(int) RETURNS int RETURN $1 - 1;
CREATE FUNCTION upper(text) RETURNS text RETURN 'stored';
CREATE FUNCTION sum(text) RETURNS text RETURN 'scalar';
CREATE FUNCTION generate_series(text) RETURNS text RETURN 'one';
SELECT lower(5), lower('A'), upper('a'), public.upper('a'), pg_catalog.upper('a'), sum('x'::text), generate_series('x');
--> 4|a|A|stored|A|scalar|one
SELECT sum(id), sum('x'::text) FROM item;
--> 6|scalar
SELECT * FROM generate_series(1, 2), generate_series('x') AS other;
--> 1|one
--> 2|one
SET search_path = public, pg_catalog;
SELECT upper('a'), pg_catalog.upper('a');
--> stored|A
RESET search_path;
CREATE FUNCTION pg_temp.hidden() RETURNS int RETURN 1;
SELECT hidden();
--> ERROR 42883
SELECT pg_temp.hidden();
--> 1

-- VARIADIC and polymorphic parameters
CREATE FUNCTION total(label text, VARIADIC xs numeric[] DEFAULT '{}') RETURNS text LANGUAGE sql
    AS 'SELECT label || coalesce(sum(x), 0) FROM unnest(xs) x';
SELECT total('a'), total('a', 1), total('a', 1, 2.5, '3'), total('a', VARIADIC ARRAY[4, 5]), total('a', VARIADIC xs => '{1}');
--> a0|a1|a6.5|a9|a1
SELECT total('a', ARRAY[1]);
--> ERROR 42883
CREATE FUNCTION total(label text, x numeric) RETURNS text RETURN 'fixed';
SELECT total('a', 1), total('a', 1, 1);
--> fixed|a2
CREATE FUNCTION smallest(VARIADIC anyarray) RETURNS anyelement LANGUAGE sql AS 'SELECT min(x) FROM unnest($1) x';
SELECT smallest(3, 2, '5'), smallest('b'::text, 'a'), pg_typeof(smallest(1.5));
--> 2|a|numeric
SELECT smallest(1, 1.5);
--> ERROR 42883
SELECT smallest('a');
--> ERROR 42804
CREATE FUNCTION pair(anycompatible, anycompatible) RETURNS anycompatiblearray LANGUAGE sql AS 'SELECT ARRAY[$1, $2]';
SELECT pair(1, 2.5), pair('a', 'b');
--> {1,2.5}|{a,b}
CREATE FUNCTION same(x anyelement DEFAULT 0) RETURNS anyelement LANGUAGE sql AS 'SELECT x';
SELECT same(), same(DATE '2020-01-01'), (same(item)).name FROM item WHERE id = 1;
--> 0|2020-01-01|a
SELECT concat(VARIADIC ARRAY[1, NULL, 2]), concat(VARIADIC '{}'::int[]), concat_ws('-', VARIADIC NULL::int[]),
    format('%s-%L', VARIADIC ARRAY['a', 'b']), format('x', VARIADIC NULL::text[]), num_nulls(VARIADIC ARRAY[1, NULL]),
    jsonb_build_object(VARIADIC ARRAY['a', 'b']), jsonb_extract_path('{"a": {"b": 1}}', VARIADIC ARRAY['a', 'b']);
--> 12|''|NULL|a-'b'|x|1|{"a": "b"}|1
SELECT concat(VARIADIC 1);
--> ERROR 42804

-- Results
CREATE FUNCTION split(n int, OUT half int, INOUT label text, OUT int) LANGUAGE sql AS $$ SELECT n / 2, label || '!', n % 2 $$;
SELECT split(5, 'x'), (split(5, 'x')).half;
--> (2,x!,1)|2
SELECT half, label, column3, ordinality FROM split(5, 'x') WITH ORDINALITY;
--> 2|x!|1|1
SELECT * FROM split(5, 'x') AS s(a int, b text, c int);
--> ERROR 42601
CREATE FUNCTION cheaper(price numeric) RETURNS SETOF item LANGUAGE sql STABLE STRICT
    AS 'SELECT * FROM item WHERE price < cheaper.price';
SELECT * FROM cheaper(5);
--> 1|a|1.5
SELECT * FROM cheaper(NULL);
SELECT cheaper(10);
--> (1,a,1.5)
--> (3,c,7)
SELECT i.id, c.id FROM item i LEFT JOIN LATERAL cheaper(i.price) c ON true;
--> 1|NULL
--> 2|NULL
--> 3|1
CREATE FUNCTION names(OUT name text) RETURNS SETOF text LANGUAGE sql AS 'SELECT name FROM item';
SELECT name FROM names() AS n WHERE n > 'a';
--> b
--> c
CREATE FUNCTION steps(n int) RETURNS TABLE (step bigint, square numeric) LANGUAGE sql
    AS 'SELECT i, i * i FROM generate_series(1, n) i';
SELECT count(*), sum(square) FROM steps(3000);
--> 3000|9004500500
SELECT id, (steps(id)).step FROM item WHERE id < 3;
--> 1|1
--> 2|1
--> 2|2
CREATE FUNCTION anything() RETURNS SETOF record LANGUAGE sql AS $$ VALUES (1, 'a'), (2, 'b') $$;
SELECT * FROM anything() AS t(a bigint, b text);
--> 1|a
--> 2|b
SELECT * FROM anything();
--> ERROR 42601
SELECT * FROM anything() AS t(a int);
--> ERROR 42P13
CREATE FUNCTION label(item) RETURNS text LANGUAGE sql AS 'SELECT $1.name || $1.id';
SELECT label(item), label(ROW(9, 'z', 0)) FROM item WHERE id = 2;
--> b2|z9
CREATE FUNCTION first_item(min item.id%TYPE) RETURNS item LANGUAGE sql AS 'SELECT * FROM item WHERE id >= min ORDER BY id';
SELECT first_item(2), first_item(9) IS NULL;
--> (2,b,)|true
SELECT * FROM first_item(9);
--> NULL|NULL|NULL
CREATE FUNCTION decrement(n positive) RETURNS positive RETURN n - 1;
SELECT decrement(2), pg_typeof(decrement(2));
--> 1|positive
SELECT decrement(0);
--> ERROR 23514
SELECT decrement(1);
--> ERROR 23514
CREATE DOMAIN code AS varchar(2);
CREATE FUNCTION echo(c code) RETURNS text RETURN c;
SELECT echo('abc'::text);
--> ERROR 22001
CREATE FUNCTION shout(t text) RETURNS text LANGUAGE sql AS 'SELECT upper(t) FROM item LIMIT 1';
SELECT shout('aé' COLLATE "C");
--> Aé

-- STRICT holds even if the body ignores an argument, and an argument is evaluated once.
CREATE SEQUENCE counter;
CREATE FUNCTION either(a int, b int) RETURNS int STRICT IMMUTABLE RETURN coalesce(a, b);
CREATE FUNCTION twice(n bigint) RETURNS bigint RETURN n + n;
CREATE FUNCTION one(bigint) RETURNS int RETURN 1;
SELECT either(NULL, 1), either(1, NULL), either(1, 2), twice(nextval('counter')), currval('counter');
--> NULL|NULL|1|2|1
SELECT one(count(*)) FROM item;
--> 1

-- Volatility
CREATE TABLE log (n int);
CREATE FUNCTION note(n int) RETURNS bigint LANGUAGE sql AS 'INSERT INTO log VALUES (n); SELECT count(*) FROM log';
CREATE FUNCTION noted() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT count(*) FROM log';
SELECT note(id), noted() FROM item;
--> 1|0
--> 2|0
--> 3|0
SELECT note(id), 1 / (id - 3) FROM item;
--> ERROR 22012
SELECT noted();
--> 3
CREATE FUNCTION cheat() RETURNS void LANGUAGE sql STABLE AS 'DELETE FROM log';
SELECT cheat();
--> ERROR 0A000
CREATE FUNCTION indirect() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT note(0) FROM item LIMIT 1';
SELECT indirect();
--> 4
CREATE FUNCTION clear() RETURNS SETOF int LANGUAGE sql AS 'DELETE FROM log RETURNING n';
SELECT id, c.count FROM item LEFT JOIN (SELECT count(*) FROM clear()) c ON true;
--> 1|4
--> 2|4
--> 3|4
SELECT noted();
--> 0
BEGIN READ ONLY;
SELECT note(1);
--> ERROR 25006
ROLLBACK;
CREATE FUNCTION factorial_of(n int) RETURNS numeric LANGUAGE sql
    AS 'SELECT CASE WHEN n < 2 THEN 1 ELSE n * factorial_of(n - 1) END';
SELECT factorial_of(20);
--> 2432902008176640000
CREATE FUNCTION endless(n int) RETURNS int LANGUAGE sql AS 'SELECT endless(n + 1)';
SELECT endless(1);
--> ERROR 54001
CREATE FUNCTION commits() RETURNS void LANGUAGE sql AS 'COMMIT';
SELECT commits();
--> ERROR 0A000

-- SET clauses
CREATE FUNCTION in_tokyo(t timestamptz) RETURNS text LANGUAGE sql SET timezone = 'Asia/Tokyo' AS 'SELECT t::text';
SET timezone = 'UTC';
SELECT in_tokyo('2020-01-01 00:00+00'), current_setting('timezone');
--> 2020-01-01 09:00:00+09|UTC
CREATE FUNCTION sets(local boolean) RETURNS text LANGUAGE sql SET app.x = 'clause'
    AS $$ SELECT current_setting('app.x') || set_config('app.x', 'body', local) $$;
SET app.x = 'before';
SELECT sets(true), current_setting('app.x');
--> clausebody|before
SELECT sets(false);
--> clausebody
SHOW app.x;
--> body

-- Procedures
CREATE PROCEDURE stock(id int, INOUT name text DEFAULT 'new') LANGUAGE sql
    AS 'INSERT INTO item VALUES (id, name) RETURNING upper(name)';
CALL stock(4);
--> NEW
CALL stock(name => 'e', id => 5);
--> E
CALL stock(5);
--> ERROR 23505
CALL stock((SELECT 6));
--> ERROR 0A000
CALL stock();
--> ERROR 42883
SELECT stock(6);
--> ERROR 42809
CALL note(1);
--> ERROR 42809
CALL pi();
--> ERROR 42809
CREATE PROCEDURE bounds(OUT low int, OUT high int) BEGIN ATOMIC SELECT min(id), max(id) FROM item; END;
CALL bounds(NULL, 1 / 0);
--> 1|5
CALL bounds();
--> ERROR 42883
CREATE PROCEDURE restock() LANGUAGE sql AS 'DELETE FROM item WHERE id > 3; INSERT INTO item VALUES (1)';
CALL restock();
--> ERROR 23505
SELECT count(*) FROM item;
--> 5

-- Transaction control
DROP TABLE log;
CREATE TABLE log (n int);
CREATE PROCEDURE batches(INOUT done int) LANGUAGE plpgsql AS $$
    BEGIN FOR i IN 1..4 LOOP INSERT INTO log VALUES (i); IF i % 2 = 0 THEN COMMIT; done := done + 1; ELSE ROLLBACK; END IF; END LOOP; END $$;
CALL batches(0);
--> 2
TABLE log;
--> 2
--> 4
CREATE PROCEDURE fails() LANGUAGE plpgsql AS $$
    DECLARE n int := 0; BEGIN CALL batches(n); INSERT INTO log VALUES (9); RAISE 'stop'; END $$;
CALL fails();
--> ERROR P0001
TABLE log;
--> 2
--> 2
--> 4
--> 4
BEGIN;
CALL batches(0);
--> ERROR 2D000
ROLLBACK;
CREATE FUNCTION wraps() RETURNS int LANGUAGE plpgsql AS $$
    DECLARE n int; BEGIN CALL batches(n); RETURN n; END $$;
SELECT wraps();
--> ERROR 2D000
CREATE PROCEDURE guarded() LANGUAGE plpgsql AS $$
    BEGIN COMMIT; EXCEPTION WHEN division_by_zero THEN END $$;
CALL guarded();
--> ERROR 2D000
CREATE PROCEDURE ends() LANGUAGE plpgsql SET work_mem = '1MB' AS $$ BEGIN COMMIT; END $$;
CALL ends();
--> ERROR 2D000
ALTER PROCEDURE ends RESET ALL SECURITY DEFINER;
CALL ends();
--> ERROR 2D000
ALTER PROCEDURE ends SECURITY INVOKER;
CALL ends();
CREATE PROCEDURE in_sql() LANGUAGE sql AS 'CALL ends()';
CALL in_sql();
--> ERROR 2D000
CREATE PROCEDURE modes(OUT chained text, OUT plain text, OUT later boolean) LANGUAGE plpgsql AS $$
    DECLARE start timestamptz := now(); BEGIN COMMIT; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; PERFORM pg_sleep(0.002); COMMIT AND CHAIN; chained := current_setting('transaction_isolation'); COMMIT; plain := current_setting('transaction_isolation'); later := now() > start; END $$;
CALL modes(NULL, NULL, NULL);
--> serializable|read committed|true

-- Materialized views, trigger conditions and unquoted bodies ignore later overloads.
CREATE FUNCTION is_later(anyelement) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN RETURN false; END';
CREATE FUNCTION skips() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TABLE pinned (n int);
CREATE TRIGGER skips BEFORE INSERT ON pinned FOR EACH ROW WHEN (is_later(new.n)) EXECUTE FUNCTION skips();
CREATE MATERIALIZED VIEW pinned_view AS SELECT is_later(n) FROM pinned WITH NO DATA;
CREATE FUNCTION pinned_body() RETURNS boolean RETURN (SELECT is_later(n) FROM pinned);
CREATE FUNCTION is_later(int) RETURNS boolean RETURN true;
INSERT INTO pinned VALUES (1);
--> COUNT 1
REFRESH MATERIALIZED VIEW pinned_view;
SELECT *, pinned_body() FROM pinned_view;
--> false|false

-- Each call gives its own type to the literal of a polymorphic default.
CREATE TYPE letter AS ENUM ('x', 'y');
CREATE FUNCTION is_default(a anyelement, b anyelement DEFAULT 'x') RETURNS boolean LANGUAGE sql AS 'SELECT a = b';
CREATE VIEW both_defaults AS SELECT is_default('x'::letter) AS p, is_default('y'::text) AS q;
SELECT * FROM both_defaults;
--> true|false
