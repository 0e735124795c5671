-- Calls of functions and procedures in SQL.
CREATE TABLE item (id int PRIMARY KEY, name text, price numeric);
INSERT INTO item VALUES (1, 'a', 1.5), (2, 'b', NULL), (3, 'c', 7);

-- Named and default arguments
CREATE FUNCTION add(a int, b int DEFAULT 10, c int = 100) RETURNS int LANGUAGE sql IMMUTABLE STRICT AS 'SELECT a + b + c';
SELECT add(1), add(1, 2), add(c => 5, a => 1), add(1, c := 0), add(NULL), add('4');
SELECT add(b => 1);
SELECT add(1, a => 1);
SELECT add(1.5);
SELECT add(id), count(*) FROM item GROUP BY add(id);
SELECT add(1) OVER ();
SELECT add(DISTINCT 1);
PREPARE added AS SELECT add($1, $2);
EXECUTE added(1, 1);
CREATE OR REPLACE FUNCTION add(a int, b int DEFAULT 20, c int = 0) RETURNS int LANGUAGE sql AS 'SELECT a * b + c';
EXECUTE added(2, 3);

-- Overloads
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION kind(int) RETURNS text RETURN 'int';
CREATE FUNCTION kind(numeric) RETURNS text RETURN 'numeric';
CREATE FUNCTION kind(text) RETURNS text RETURN 'text';
CREATE FUNCTION kind(positive) RETURNS text RETURN 'positive';
CREATE FUNCTION kind(anyarray) RETURNS text LANGUAGE sql AS $$ SELECT 'array' $$;
SELECT kind(1), kind(1::bigint), kind('x'), kind('x'::varchar), kind(1::positive), kind(ARRAY[1]), kind(NULL);
SELECT kind(1::smallint);
SELECT kind(true);
CREATE FUNCTION kind(int, int DEFAULT 0) RETURNS text RETURN 'two';
SELECT kind(1);
CREATE FUNCTION lower(int) RETURNS int RETURN $1 - 1;
CREATE FUNCTION upper(text) RETURNS text RETURN 'stored';
CREATE FUNCTION sum(text) RETURNS text RETURN 'scalar';
CREATE FUNCTION generate_series(text) RETURNS text RETURN 'one';
SELECT lower(5), lower('A'), upper('a'), public.upper('a'), pg_catalog.upper('a'), sum('x'::text), generate_series('x');
SELECT sum(id), sum('x'::text) FROM item;
SELECT * FROM generate_series(1, 2), generate_series('x') AS other;
SET search_path = public, pg_catalog;
SELECT upper('a'), pg_catalog.upper('a');
RESET search_path;
CREATE FUNCTION pg_temp.hidden() RETURNS int RETURN 1;
SELECT hidden();
SELECT pg_temp.hidden();

-- VARIADIC and polymorphic parameters
CREATE FUNCTION total(label text, VARIADIC xs numeric[] DEFAULT '{}') RETURNS text LANGUAGE sql
    AS 'SELECT label || coalesce(sum(x), 0) FROM unnest(xs) x';
SELECT total('a'), total('a', 1), total('a', 1, 2.5, '3'), total('a', VARIADIC ARRAY[4, 5]), total('a', VARIADIC xs => '{1}');
SELECT total('a', ARRAY[1]);
CREATE FUNCTION total(label text, x numeric) RETURNS text RETURN 'fixed';
SELECT total('a', 1), total('a', 1, 1);
CREATE FUNCTION smallest(VARIADIC anyarray) RETURNS anyelement LANGUAGE sql AS 'SELECT min(x) FROM unnest($1) x';
SELECT smallest(3, 2, '5'), smallest('b'::text, 'a'), pg_typeof(smallest(1.5));
SELECT smallest(1, 1.5);
SELECT smallest('a');
CREATE FUNCTION pair(anycompatible, anycompatible) RETURNS anycompatiblearray LANGUAGE sql AS 'SELECT ARRAY[$1, $2]';
SELECT pair(1, 2.5), pair('a', 'b');
CREATE FUNCTION same(x anyelement DEFAULT 0) RETURNS anyelement LANGUAGE sql AS 'SELECT x';
SELECT same(), same(DATE '2020-01-01'), (same(item)).name FROM item WHERE id = 1;

-- Results
CREATE FUNCTION split(n int, OUT half int, INOUT label text, OUT int) LANGUAGE sql AS $$ SELECT n / 2, label || '!', n % 2 $$;
SELECT split(5, 'x'), (split(5, 'x')).half;
SELECT half, label, column3, ordinality FROM split(5, 'x') WITH ORDINALITY;
SELECT * FROM split(5, 'x') AS s(a int, b text, c int);
CREATE FUNCTION cheaper(price numeric) RETURNS SETOF item LANGUAGE sql STABLE STRICT
    AS 'SELECT * FROM item WHERE price < cheaper.price';
SELECT * FROM cheaper(5);
SELECT * FROM cheaper(NULL);
SELECT cheaper(10);
SELECT i.id, c.id FROM item i LEFT JOIN LATERAL cheaper(i.price) c ON true;
CREATE FUNCTION names(OUT name text) RETURNS SETOF text LANGUAGE sql AS 'SELECT name FROM item';
SELECT name FROM names() AS n WHERE n > 'a';
CREATE FUNCTION steps(n int) RETURNS TABLE (step bigint, square numeric) LANGUAGE sql
    AS 'SELECT i, i * i FROM generate_series(1, n) i';
SELECT count(*), sum(square) FROM steps(3000);
SELECT id, (steps(id)).step FROM item WHERE id < 3;
CREATE FUNCTION anything() RETURNS SETOF record LANGUAGE sql AS $$ VALUES (1, 'a'), (2, 'b') $$;
SELECT * FROM anything() AS t(a bigint, b text);
SELECT * FROM anything();
SELECT * FROM anything() AS t(a int);
CREATE FUNCTION label(item) RETURNS text LANGUAGE sql AS 'SELECT $1.name || $1.id';
SELECT label(item), label(ROW(9, 'z', 0)) FROM item WHERE id = 2;
CREATE FUNCTION first_item(min item.id%TYPE) RETURNS item LANGUAGE sql AS 'SELECT * FROM item WHERE id >= min ORDER BY id';
SELECT first_item(2), first_item(9) IS NULL;
SELECT * FROM first_item(9);
CREATE FUNCTION decrement(n positive) RETURNS positive RETURN n - 1;
SELECT decrement(2), pg_typeof(decrement(2));
SELECT decrement(0);
SELECT decrement(1);
CREATE DOMAIN code AS varchar(2);
CREATE FUNCTION echo(c code) RETURNS text RETURN c;
SELECT echo('abc'::text);

-- STRICT holds even if the body ignores an argument, and an argument is evaluated once.
CREATE SEQUENCE counter;
CREATE FUNCTION either(a int, b int) RETURNS int STRICT IMMUTABLE RETURN coalesce(a, b);
CREATE FUNCTION twice(n bigint) RETURNS bigint RETURN n + n;
CREATE FUNCTION one(bigint) RETURNS int RETURN 1;
SELECT either(NULL, 1), either(1, NULL), either(1, 2), twice(nextval('counter')), currval('counter');
SELECT one(count(*)) FROM item;

-- Volatility
CREATE TABLE log (n int);
CREATE FUNCTION note(n int) RETURNS bigint LANGUAGE sql AS 'INSERT INTO log VALUES (n); SELECT count(*) FROM log';
CREATE FUNCTION noted() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT count(*) FROM log';
SELECT note(id), noted() FROM item;
SELECT note(id), 1 / (id - 3) FROM item;
SELECT noted();
CREATE FUNCTION cheat() RETURNS void LANGUAGE sql STABLE AS 'DELETE FROM log';
SELECT cheat();
CREATE FUNCTION indirect() RETURNS bigint LANGUAGE sql STABLE AS 'SELECT note(0) FROM item LIMIT 1';
SELECT indirect();
CREATE FUNCTION clear() RETURNS SETOF int LANGUAGE sql AS 'DELETE FROM log RETURNING n';
SELECT id, c.count FROM item LEFT JOIN (SELECT count(*) FROM clear()) c ON true;
SELECT noted();
BEGIN READ ONLY;
SELECT note(1);
ROLLBACK;
CREATE FUNCTION factorial_of(n int) RETURNS numeric LANGUAGE sql
    AS 'SELECT CASE WHEN n < 2 THEN 1 ELSE n * factorial_of(n - 1) END';
SELECT factorial_of(20);
CREATE FUNCTION endless(n int) RETURNS int LANGUAGE sql AS 'SELECT endless(n + 1)';
SELECT endless(1);
CREATE FUNCTION commits() RETURNS void LANGUAGE sql AS 'COMMIT';
SELECT commits();

-- SET clauses
CREATE FUNCTION in_tokyo(t timestamptz) RETURNS text LANGUAGE sql SET timezone = 'Asia/Tokyo' AS 'SELECT t::text';
SET timezone = 'UTC';
SELECT in_tokyo('2020-01-01 00:00+00'), current_setting('timezone');
CREATE FUNCTION sets(local boolean) RETURNS text LANGUAGE sql SET app.x = 'clause'
    AS $$ SELECT current_setting('app.x') || set_config('app.x', 'body', local) $$;
SET app.x = 'before';
SELECT sets(true), current_setting('app.x');
SELECT sets(false);
SHOW app.x;

-- Procedures
CREATE PROCEDURE stock(id int, INOUT name text DEFAULT 'new') LANGUAGE sql
    AS 'INSERT INTO item VALUES (id, name) RETURNING upper(name)';
CALL stock(4);
CALL stock(name => 'e', id => 5);
CALL stock(5);
CALL stock((SELECT 6));
CALL stock();
SELECT stock(6);
CALL note(1);
CALL pi();
CREATE PROCEDURE bounds(OUT low int, OUT high int) BEGIN ATOMIC SELECT min(id), max(id) FROM item; END;
CALL bounds(NULL, 1 / 0);
CALL bounds();
CREATE PROCEDURE restock() LANGUAGE sql AS 'DELETE FROM item WHERE id > 3; INSERT INTO item VALUES (1)';
CALL restock();
SELECT count(*) FROM item;
