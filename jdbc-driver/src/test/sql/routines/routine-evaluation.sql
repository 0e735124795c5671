-- Which rows and arguments a routine evaluates, and how it converts its values.
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t SELECT i, 3 - i FROM generate_series(1, 200) i;
--> COUNT 200
CREATE SEQUENCE s;
CREATE FUNCTION used() RETURNS bigint LANGUAGE sql AS $$ SELECT setval('s', 1, false) * 0 + n FROM (SELECT nextval('s') - 1 AS n OFFSET 0) q $$;

-- A loop reads 10 rows ahead and then 50 at a time, unless it can commit or reads a cursor.
CREATE FUNCTION loop_until(n int) RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN FOR r IN SELECT id, nextval('s') FROM t LOOP EXIT WHEN r.id = n; END LOOP; RETURN used(); END $$;
SELECT loop_until(1);
--> 10
SELECT loop_until(11);
--> 60
SELECT loop_until(0);
--> 200
DO $$ DECLARE r record; BEGIN FOR r IN SELECT nextval('s') FROM t LOOP EXIT; END LOOP; END $$;
SELECT used();
--> 1
DO $$ DECLARE c CURSOR FOR SELECT nextval('s') FROM t; BEGIN FOR r IN c LOOP EXIT; END LOOP; END $$;
SELECT used();
--> 1
DO $$ DECLARE r record; BEGIN FOR r IN EXECUTE 'SELECT nextval(''s'') FROM t FOR UPDATE' LOOP EXIT; END LOOP; END $$;
SELECT used();
--> 1

-- An SQL function in a select list yields row by row, and so does a stable one in FROM.
CREATE FUNCTION numbers() RETURNS SETOF bigint LANGUAGE sql AS $$ SELECT nextval('s') FROM t $$;
SELECT numbers() LIMIT 2;
--> 1
--> 2
SELECT used();
--> 2
SELECT * FROM numbers() LIMIT 2;
--> 1
--> 2
SELECT used();
--> 200
CREATE FUNCTION quotients() RETURNS SETOF int STABLE LANGUAGE sql AS $$ SELECT 6 / v FROM t $$;
SELECT * FROM quotients() LIMIT 2;
--> 3
--> 6
SELECT quotients() LIMIT 2;
--> 3
--> 6
SELECT * FROM quotients() LIMIT 3;
--> ERROR 22012

-- Rows after the first raise no errors.
CREATE FUNCTION first_quotient() RETURNS int LANGUAGE sql AS $$ SELECT 6 / v FROM t $$;
SELECT first_quotient();
--> 3
CREATE FUNCTION first_into() RETURNS int LANGUAGE plpgsql AS $$ DECLARE n int; BEGIN SELECT 6 / v INTO n FROM t WHERE 6 / v > 0; RETURN n; END $$;
SELECT first_into();
--> 3
DO $$ DECLARE n int; BEGIN SELECT 6 / v INTO STRICT n FROM t; END $$;
--> ERROR P0003
DO $$ DECLARE n int; BEGIN EXECUTE 'SELECT 6 / v FROM t' INTO n; END $$;
--> ERROR 22012
DO $$ DECLARE n int; BEGIN FOR n IN SELECT 6 / v FROM t LOOP EXIT; END LOOP; END $$;

-- A polymorphic type can stand for a domain.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION negate(anyelement) RETURNS anyelement LANGUAGE plpgsql AS $$ BEGIN RETURN -$1; END $$;
SELECT negate(1::positive);
--> ERROR 23514
SELECT negate(1);
--> -1
CREATE FUNCTION negate_sql(anyelement) RETURNS anyelement LANGUAGE sql AS $$ SELECT -$1 $$;
SELECT negate_sql(1::positive);
--> ERROR 23514
CREATE FUNCTION negatives(anyelement) RETURNS anyarray LANGUAGE plpgsql AS $$ BEGIN RETURN ARRAY[-$1]; END $$;
SELECT negatives(1::positive);
--> ERROR 23514
CREATE FUNCTION difference(anycompatible, anycompatible) RETURNS anycompatible LANGUAGE plpgsql AS $$ BEGIN RETURN $1 - $2; END $$;
SELECT difference(1::positive, 2::positive);
--> ERROR 23514
SELECT difference(1::positive, 2);
--> -1
SELECT pg_typeof(difference(3::positive, 2::positive));
--> positive

-- Records convert to composite types only in some places.
CREATE TYPE pair AS (a int, b text);
CREATE FUNCTION short_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1); END $$;
SELECT short_pair();
--> ERROR 42804
CREATE FUNCTION wide_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1::bigint, 'a'::text); END $$;
SELECT wide_pair();
--> ERROR 42804
CREATE FUNCTION literal_pair() RETURNS pair LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1, 'a'); END $$;
SELECT literal_pair();
--> ERROR 42804
CREATE FUNCTION record_pair() RETURNS pair LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN SELECT 1::bigint, 'a' INTO r; RETURN r; END $$;
SELECT record_pair();
--> ERROR 42804
CREATE FUNCTION next_pair() RETURNS SETOF pair LANGUAGE plpgsql AS $$ BEGIN RETURN NEXT ROW(1::bigint, 'a'::text); END $$;
SELECT * FROM next_pair();
--> ERROR 42804
CREATE FUNCTION query_pair() RETURNS SETOF pair LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT 1::bigint, 'a'::text; END $$;
SELECT * FROM query_pair();
--> ERROR 42804
CREATE FUNCTION any_record() RETURNS record LANGUAGE plpgsql AS $$ BEGIN RETURN ROW(1, 'a'::text); END $$;
SELECT * FROM any_record() AS (a bigint, b text);
--> ERROR 42804
SELECT * FROM any_record() AS (a int, b text);
--> 1|a
SELECT * FROM any_record() AS (a int);
--> ERROR 42804
CREATE FUNCTION sql_pair() RETURNS pair LANGUAGE sql AS $$ SELECT ROW(1::bigint, 'a') $$;
SELECT sql_pair();
--> (1,a)
CREATE FUNCTION sql_record() RETURNS record LANGUAGE sql AS $$ SELECT ROW(1, 'a'::text) $$;
SELECT * FROM sql_record() AS (a bigint, b text);
--> ERROR 42804
CREATE FUNCTION take_pair(pair) RETURNS int LANGUAGE sql AS $$ SELECT $1.a $$;
SELECT take_pair(ROW('1'::text, 'a'));
--> ERROR 42846
SELECT take_pair(ROW('1', NULL));
--> 1
CREATE TABLE pairs (p pair);
INSERT INTO pairs VALUES (ROW('1', 'a')), (ROW(2::bigint, NULL));
--> COUNT 2
INSERT INTO pairs VALUES (ROW('1'::text, 'a'));
--> ERROR 42846
INSERT INTO pairs SELECT r FROM (SELECT ROW(1, 'a') AS r) q;
--> ERROR 42846
INSERT INTO pairs SELECT ROW(id, 'a') FROM t LIMIT 1;
--> ERROR 42846
INSERT INTO pairs SELECT '(6,a)' FROM t LIMIT 1;
--> COUNT 1
INSERT INTO pairs SELECT NULL;
--> COUNT 1
INSERT INTO pairs SELECT ROW(id, 'a')::pair FROM t LIMIT 1;
--> COUNT 1
INSERT INTO pairs VALUES (ROW(5, 'a'));
--> COUNT 1
UPDATE pairs SET p = ROW((p).b, 'a');
--> ERROR 42846
UPDATE pairs SET p = ROW('3', (p).b);
--> COUNT 6
SELECT ROW('1'::text, 2)::pair, q::pair FROM (SELECT '4', 5) q;
--> (1,2)|(4,5)
SELECT take_pair(q) FROM (SELECT 1, 'a') q;
--> 1
SELECT take_pair(t) FROM t WHERE id = 1;
--> ERROR 42883
SELECT r::pair FROM (SELECT ROW(1, 'a') AS r OFFSET 0) q;
--> ERROR 42846
DO $$ DECLARE r record; BEGIN SELECT 1, 'a' INTO r; PERFORM take_pair(r); END $$;
--> ERROR 42846
DO $$ DECLARE p pair; BEGIN p := ROW(1::bigint); p := ROW('1', 2, 3); END $$;

-- An unused argument is evaluated.
CREATE FUNCTION pick(a int, b int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN a; END $$;
SELECT pick(id, 6 / v) FROM t WHERE id = 3;
--> ERROR 22012
SELECT pick(id, 6 / v) FROM t WHERE id = 2;
--> 2

-- The type void.
CREATE FUNCTION nothing() RETURNS void LANGUAGE plpgsql AS $$ BEGIN END $$;
CREATE FUNCTION nothing_sql() RETURNS void LANGUAGE sql AS $$ SELECT 1 $$;
SELECT pg_typeof(nothing()), pg_typeof(pg_sleep(0)), nothing() IS NULL, nothing_sql() IS NULL, nothing()::text;
--> void|void|false|true|''
SELECT nothing(), nothing_sql();
--> ''|NULL
CREATE FUNCTION no_wait() RETURNS void RETURN pg_sleep(0);
SELECT no_wait() IS NULL;
--> false
SELECT * FROM nothing();
--> ''
SELECT length(nothing());
--> ERROR 42883
SELECT nothing() = nothing();
--> ERROR 42883
SELECT nothing() UNION SELECT nothing();
--> ERROR 42883
SELECT count(pg_sleep(0)), ''::void;
--> 1|''
SELECT ARRAY[nothing()];
--> ERROR 42704
SELECT to_json(nothing()), nothing() || 'a';
--> ""|a
CREATE TABLE voids AS SELECT nothing();
--> ERROR 42P16
CREATE TABLE voids (v void);
--> ERROR 42P16
SELECT typname, typtype, typlen, typarray, typcategory FROM pg_type WHERE typname = 'void';
--> void|p|4|0|P
SELECT prorettype::regtype FROM pg_proc WHERE proname = 'nothing';
--> void

-- Only a loop over a read-only statement can end the transaction.
DO $$ DECLARE n int; BEGIN FOR n IN UPDATE t SET v = 0 WHERE id = 1 RETURNING id LOOP COMMIT; END LOOP; END $$;
--> ERROR 55000
DO $$ DECLARE n int; BEGIN FOR n IN SELECT id FROM t WHERE id < 3 FOR UPDATE LOOP COMMIT; END LOOP; END $$;
DO $$ DECLARE n int; BEGIN FOR n IN WITH u AS (UPDATE t SET v = 0 WHERE id = 1 RETURNING id) SELECT * FROM u LOOP ROLLBACK; END LOOP; END $$;
--> ERROR 55000
DO $$ DECLARE n int; BEGIN FOR n IN SELECT nextval('s') FROM t WHERE id < 4 LOOP COMMIT; END LOOP; END $$;
SELECT used(), v FROM t WHERE id = 1;
--> 3|2

-- A cursor computes each row as the user who fetches it.
DROP ROLE IF EXISTS routines_caller;
CREATE ROLE routines_caller;
CREATE FUNCTION open_user() RETURNS refcursor SECURITY DEFINER LANGUAGE plpgsql AS $$ DECLARE c refcursor := 'c'; BEGIN OPEN c FOR SELECT current_user::text = 'routines_caller', id FROM t; RETURN c; END $$;
BEGIN;
SET LOCAL ROLE routines_caller;
SELECT open_user()::text;
--> c
FETCH c;
--> true|1
RESET ROLE;
FETCH c;
--> false|2
COMMIT;
DROP ROLE routines_caller;
