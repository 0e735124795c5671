-- Which rows and arguments a routine evaluates, and how it converts its values.
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t SELECT i, 3 - i FROM generate_series(1, 200) i;
CREATE SEQUENCE s;
CREATE FUNCTION used() RETURNS bigint LANGUAGE sql AS $$ SELECT setval('s', 1, false) * 0 + n FROM (SELECT nextval('s') - 1 AS n OFFSET 0) q $$;

-- A loop reads 10 rows ahead and then 50 at a time, unless it can commit or reads a cursor.
CREATE FUNCTION loop_until(n int) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN FOR r IN SELECT id, nextval('s') FROM t LOOP EXIT WHEN r.id = n; END LOOP; RETURN used(); END $$;
SELECT loop_until(1);
SELECT loop_until(11);
SELECT loop_until(0);
DO $$ DECLARE r record; BEGIN FOR r IN SELECT nextval('s') FROM t LOOP EXIT; END LOOP; END $$;
SELECT used();
DO $$ DECLARE c CURSOR FOR SELECT nextval('s') FROM t; BEGIN FOR r IN c LOOP EXIT; END LOOP; END $$;
SELECT used();
DO $$ DECLARE r record; BEGIN FOR r IN EXECUTE 'SELECT nextval(''s'') FROM t FOR UPDATE' LOOP EXIT; END LOOP; END $$;
SELECT used();

-- An SQL function in a select list yields row by row, and so does a stable one in FROM.
CREATE FUNCTION numbers() RETURNS SETOF bigint LANGUAGE sql AS $$ SELECT nextval('s') FROM t $$;
SELECT numbers() LIMIT 2;
SELECT used();
SELECT * FROM numbers() LIMIT 2;
SELECT used();
CREATE FUNCTION quotients() RETURNS SETOF int STABLE LANGUAGE sql AS $$ SELECT 6 / v FROM t $$;
SELECT * FROM quotients() LIMIT 2;
SELECT quotients() LIMIT 2;
SELECT * FROM quotients() LIMIT 3;

-- Rows after the first raise no errors.
CREATE FUNCTION first_quotient() RETURNS int LANGUAGE sql AS $$ SELECT 6 / v FROM t $$;
SELECT first_quotient();
CREATE FUNCTION first_into() RETURNS int LANGUAGE plpgsql AS $$ DECLARE n int; BEGIN SELECT 6 / v INTO n FROM t WHERE 6 / v > 0; RETURN n; END $$;
SELECT first_into();
DO $$ DECLARE n int; BEGIN SELECT 6 / v INTO STRICT n FROM t; END $$;
DO $$ DECLARE n int; BEGIN EXECUTE 'SELECT 6 / v FROM t' INTO n; END $$;
DO $$ DECLARE n int; BEGIN FOR n IN SELECT 6 / v FROM t LOOP EXIT; END LOOP; END $$;

-- A polymorphic type can stand for a domain.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION negate(anyelement) RETURNS anyelement LANGUAGE plpgsql AS $$ BEGIN RETURN -$1; END $$;
SELECT negate(1::positive);
SELECT negate(1);
CREATE FUNCTION negate_sql(anyelement) RETURNS anyelement LANGUAGE sql AS $$ SELECT -$1 $$;
SELECT negate_sql(1::positive);
CREATE FUNCTION negatives(anyelement) RETURNS anyarray LANGUAGE plpgsql AS $$ BEGIN RETURN ARRAY[-$1]; END $$;
SELECT negatives(1::positive);
CREATE FUNCTION difference(anycompatible, anycompatible) RETURNS anycompatible LANGUAGE plpgsql AS $$ BEGIN RETURN $1 - $2; END $$;
SELECT difference(1::positive, 2::positive);
SELECT difference(1::positive, 2);
SELECT pg_typeof(difference(3::positive, 2::positive));

-- Records convert to composite types only in some places.
CREATE TYPE pair AS (a int, b text);
CREATE FUNCTION short_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1); END $$;
SELECT short_pair();
CREATE FUNCTION wide_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1::bigint, 'a'::text); END $$;
SELECT wide_pair();
CREATE FUNCTION literal_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1, 'a'); END $$;
SELECT literal_pair();
CREATE FUNCTION record_pair() RETURNS pair LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN SELECT 1::bigint, 'a' INTO r; RETURN r; END $$;
SELECT record_pair();
CREATE FUNCTION next_pair() RETURNS SETOF pair LANGUAGE plpgsql AS $$ BEGIN RETURN NEXT ROW(1::bigint, 'a'::text); END $$;
SELECT * FROM next_pair();
CREATE FUNCTION query_pair() RETURNS SETOF pair LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT 1::bigint, 'a'::text; END $$;
SELECT * FROM query_pair();
CREATE FUNCTION any_record() RETURNS record LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1, 'a'::text); END $$;
SELECT * FROM any_record() AS (a bigint, b text);
SELECT * FROM any_record() AS (a int, b text);
SELECT * FROM any_record() AS (a int);
CREATE FUNCTION sql_pair() RETURNS pair LANGUAGE sql AS $$ SELECT ROW(1::bigint, 'a') $$;
SELECT sql_pair();
CREATE FUNCTION sql_record() RETURNS record LANGUAGE sql AS $$ SELECT ROW(1, 'a'::text) $$;
SELECT * FROM sql_record() AS (a bigint, b text);
CREATE FUNCTION take_pair(pair) RETURNS int LANGUAGE sql AS $$ SELECT $1.a $$;
SELECT take_pair(ROW('1'::text, 'a'));
SELECT take_pair(ROW('1', NULL));
CREATE TABLE pairs (p pair);
INSERT INTO pairs VALUES (ROW('1', 'a')), (ROW(2::bigint, NULL));
INSERT INTO pairs VALUES (ROW('1'::text, 'a'));
INSERT INTO pairs SELECT r FROM (SELECT ROW(1, 'a') AS r) q;
UPDATE pairs SET p = ROW((p).b, 'a');
UPDATE pairs SET p = ROW('3', (p).b);
SELECT ROW('1'::text, 2)::pair, q::pair FROM (SELECT '4', 5) q;
SELECT take_pair(q) FROM (SELECT 1, 'a') q;
SELECT take_pair(t) FROM t WHERE id = 1;
SELECT r::pair FROM (SELECT ROW(1, 'a') AS r OFFSET 0) q;
DO $$ DECLARE r record; BEGIN SELECT 1, 'a' INTO r; PERFORM take_pair(r); END $$;
DO $$ DECLARE p pair; BEGIN p := ROW(1::bigint); p := ROW('1', 2, 3); END $$;

-- An unused argument is evaluated.
CREATE FUNCTION pick(a int, b int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN a; END $$;
SELECT pick(id, 6 / v) FROM t WHERE id = 3;
SELECT pick(id, 6 / v) FROM t WHERE id = 2;

-- The type void.
CREATE FUNCTION nothing() RETURNS void LANGUAGE plpgsql AS $$ BEGIN END $$;
CREATE FUNCTION nothing_sql() RETURNS void LANGUAGE sql AS $$ SELECT 1 $$;
SELECT pg_typeof(nothing()), pg_typeof(pg_sleep(0)), nothing() IS NULL, nothing_sql() IS NULL, nothing()::text;
SELECT nothing(), nothing_sql();
SELECT * FROM nothing();
SELECT length(nothing());
SELECT nothing() = nothing();
SELECT nothing() UNION SELECT nothing();
SELECT count(pg_sleep(0)), ''::void;
SELECT ARRAY[nothing()];
SELECT to_json(nothing()), nothing() || 'a';
CREATE TABLE voids AS SELECT nothing();
CREATE TABLE voids (v void);
SELECT typname, typtype, typlen, typarray, typcategory FROM pg_type WHERE typname = 'void';
SELECT prorettype::regtype FROM pg_proc WHERE proname = 'nothing';

-- Only a loop over a read-only statement can end the transaction.
DO $$ DECLARE n int; BEGIN FOR n IN UPDATE t SET v = 0 WHERE id = 1 RETURNING id LOOP COMMIT; END LOOP; END $$;
DO $$ DECLARE n int; BEGIN FOR n IN SELECT id FROM t WHERE id < 3 FOR UPDATE LOOP COMMIT; END LOOP; END $$;
DO $$ DECLARE n int; BEGIN FOR n IN WITH u AS (UPDATE t SET v = 0 WHERE id = 1 RETURNING id) SELECT * FROM u LOOP ROLLBACK; END LOOP; END $$;
DO $$ DECLARE n int; BEGIN FOR n IN SELECT nextval('s') FROM t WHERE id < 4 LOOP COMMIT; END LOOP; END $$;
SELECT used(), v FROM t WHERE id = 1;

-- A cursor computes each row as the user who fetches it.
DROP ROLE IF EXISTS routines_caller;
CREATE ROLE routines_caller;
CREATE FUNCTION open_user() RETURNS refcursor SECURITY DEFINER LANGUAGE plpgsql AS $$ DECLARE c refcursor := 'c'; BEGIN OPEN c FOR SELECT current_user::text = 'routines_caller', id FROM t; RETURN c; END $$;
BEGIN;
SET LOCAL ROLE routines_caller;
SELECT open_user();
FETCH c;
RESET ROLE;
FETCH c;
COMMIT;
DROP ROLE routines_caller;
