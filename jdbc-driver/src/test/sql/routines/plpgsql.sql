CREATE TABLE t (id int PRIMARY KEY, name varchar(5), amount numeric(6, 2));
INSERT INTO t VALUES (1, 'one', 1.5), (2, 'two', 2.5), (3, NULL, 3.5);
--> COUNT 3
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TYPE pair AS (a int, b text);
CREATE TYPE nest AS (p pair, n positive);
-- Returns the result of a block, which must have the variable "o".
CREATE FUNCTION run(code text) RETURNS text LANGUAGE plpgsql AS $f$ DECLARE result text; BEGIN EXECUTE 'CREATE OR REPLACE FUNCTION block(OUT o text) LANGUAGE plpgsql AS ' || quote_literal(code); EXECUTE 'SELECT block()' INTO result; RETURN result; END $f$;

-- Variables and assignments
SELECT run($$ DECLARE a int := 1; b CONSTANT int = a + 1; c numeric(4, 1) DEFAULT 2.25; d ALIAS FOR a; BEGIN d := '7'; o := concat_ws(' ', a, b, c); END $$);
--> 7 2 2.3
SELECT run($$ <<outer_block>> DECLARE a int := 1; BEGIN DECLARE a int := a + 10; BEGIN outer_block.a := a + outer_block.a; END; o := a; END outer_block $$);
--> 12
SELECT run($$ DECLARE v t.name%TYPE := 'ab'; w v%TYPE; l t.id%TYPE[] := '{1,2}'; r t%ROWTYPE; BEGIN r.amount := 1.239; w := v || 'c'; o := concat(w, l, r); END $$);
--> abc{1,2}(,,1.24)
SELECT run($$ DECLARE b boolean := 1; i int := 2.5; d date := '2024-02-29'::text; query text := 'q'; open int; BEGIN open = 3; o := concat(b, i, d, query, open); END $$);
--> t32024-02-29q3
SELECT run($$ DECLARE n nest; r record; BEGIN n.p.b := 'x'; r := n.p; r.a := 4.4; n := (r, 3); o := concat(n, r.a, (n.p).b, row(r.*)); END $$);
--> ("(4,x)",3)4x(4,x)
SELECT run($$ DECLARE c regclass := 't'; s timestamptz := 'now'; p pair; BEGIN p := '(1,a)'; o := concat(c, s = now(), p.b); END $$);
--> tta
SELECT run($$ DECLARE v varchar(2); BEGIN v := 'abc'; END $$);
--> ERROR 22001
SELECT run($$ DECLARE v positive := 1; BEGIN v := v - 1; END $$);
--> ERROR 23514
SELECT run($$ DECLARE n nest; BEGIN n.n := 0; END $$);
--> ERROR 23514
SELECT run($$ DECLARE v int NOT NULL := 1; BEGIN v := NULL; END $$);
--> ERROR 22004
SELECT run($$ DECLARE v CONSTANT int := 1; BEGIN v := 2; END $$);
--> ERROR 22005
SELECT run($$ DECLARE v int; v text; BEGIN END $$);
--> ERROR 42601
SELECT run($$ DECLARE v missing; BEGIN END $$);
--> ERROR 42704
SELECT run($$ BEGIN v := 1; END $$);
--> ERROR 42601
SELECT run($$ DECLARE r record; BEGIN o := r.a; END $$);
--> ERROR 55000
SELECT run($$ DECLARE r pair; BEGIN o := r.c; END $$);
--> ERROR 42703
SELECT run($$ BEGIN o := id FROM t; END $$);
--> ERROR 21000
SELECT run($$ BEGIN IF false THEN o := 1 +; END IF; END $$);
--> ERROR 42601
SELECT run($$ DECLARE a int[]; p pair[]; j jsonb; r record; BEGIN FOR i IN 1..3 LOOP a[i] := i * i; END LOOP; a[(SELECT 5)] = '7'; a[1:2] := ARRAY[0, 0]; p[1].b := 1; j['k'][0] := 'true'; SELECT a AS list INTO r; r.list[2] := 1.6; o := concat(a, p, j, r); END $$);
--> {0,0,9,NULL,7}{"(,1)"}{"k": [true]}("{0,2,9,NULL,7}")
SELECT run($$ DECLARE a positive[] := '{1}'; BEGIN a[1] := 0; END $$);
--> ERROR 23514
SELECT run($$ DECLARE a int; BEGIN a[1] := 0; END $$);
--> ERROR 42804
SELECT run($$ DECLARE a int := 2147483647; BEGIN a := a + 1; END $$);
--> ERROR 22003

-- Names that are both variables and columns
SELECT run($$ DECLARE id int := 2; BEGIN SELECT name INTO o FROM t WHERE id = 1; END $$);
--> ERROR 42702
SELECT run($$ <<b>> DECLARE id int := 2; BEGIN SELECT name INTO o FROM t WHERE t.id = b.id; END $$);
--> two
SELECT run($$ #variable_conflict use_variable DECLARE id int := 2; BEGIN SELECT count(*) INTO o FROM t WHERE id = 2; END $$);
--> 3
SELECT run($$ #variable_conflict use_column DECLARE id int := 2; BEGIN SELECT count(*) INTO o FROM t WHERE id = 2; END $$);
--> 1
SELECT run($$ DECLARE name text := 'v'; BEGIN SELECT max(t.id) AS name INTO o FROM t ORDER BY name; END $$);
--> 3

-- Control flow
SELECT run($$ BEGIN o := ''; FOR i IN 1..3 LOOP FOR j IN REVERSE i+4..i BY 3 LOOP o := o || i || j || ' '; END LOOP; END LOOP; o := o || found; END $$);
--> 15 12 26 23 37 34 true
SELECT run($$ DECLARE i int := 0; BEGIN o := ''; <<l>> LOOP i := i + 1; WHILE true LOOP CONTINUE l WHEN i % 2 = 0; EXIT l WHEN i > 5; EXIT; END LOOP; o := o || i; END LOOP l; END $$);
--> 135
SELECT run($$ BEGIN <<b>> BEGIN o := 'a'; EXIT b; o := 'b'; END; FOR i IN 2147483646..2147483647 LOOP o := o || i; END LOOP; END $$);
--> a21474836462147483647
SELECT run($$ BEGIN o := ''; FOR i IN 1..4 LOOP CASE i WHEN 1, 2 THEN o := o || 'a'; WHEN 3 THEN o := o || 'b'; ELSE CASE WHEN i > 3 THEN o := o || 'c'; END CASE; END CASE; END LOOP; END $$);
--> aabc
SELECT run($$ BEGIN IF NULL THEN o := 1; ELSIF count(*) = 3 FROM t THEN o := 2; ELSE o := 3; END IF; END $$);
--> 2
SELECT run($$ DECLARE x int; a int; b text; BEGIN FOREACH x IN ARRAY ARRAY[1, NULL, 3] LOOP o := concat(o, x, ','); END LOOP; FOREACH a, b IN ARRAY ARRAY[(4, 'd')::pair] LOOP o := o || a || b; END LOOP; END $$);
--> 1,,3,4d
SELECT run($$ DECLARE r record; a int; b text; BEGIN FOR r IN SELECT * FROM t ORDER BY id LOOP o := concat(o, r.name); END LOOP; FOR a, b IN EXECUTE 'SELECT $1, $2' USING 5, 'x' LOOP o := o || a || b || r.id; END LOOP; END $$);
--> onetwo5x3
SELECT run($$ DECLARE r record; BEGIN FOR i IN 1..2 LOOP IF i = 1 THEN SELECT 1 AS a INTO r; ELSE SELECT 'x' AS b, 2 AS a INTO r; END IF; o := concat(o, r.a); END LOOP; END $$);
--> 12
SELECT run($$ BEGIN CASE 1 WHEN 2 THEN NULL; END CASE; END $$);
--> ERROR 20000
SELECT run($$ BEGIN FOR i IN 1..2 BY 0 LOOP END LOOP; END $$);
--> ERROR 22023
SELECT run($$ BEGIN FOR i IN 1..NULL LOOP END LOOP; END $$);
--> ERROR 22004
SELECT run($$ BEGIN EXIT; END $$);
--> ERROR 42601
SELECT run($$ <<a>> BEGIN LOOP CONTINUE a; END LOOP; END $$);
--> ERROR 42601
SELECT run($$ <<a>> BEGIN END b $$);
--> ERROR 42601

-- SQL statements
SELECT run($$ DECLARE r t; n int; BEGIN SELECT INTO r * FROM t WHERE id = 9; o := concat(r, found); UPDATE t SET amount = amount WHERE id > 1; GET DIAGNOSTICS n = ROW_COUNT; PERFORM FROM t WHERE false; o := concat(o, n, found); END $$);
--> (,,)f2f
SELECT run($$ DECLARE r t := (4, 'four', 4); BEGIN INSERT INTO t VALUES (r.*) RETURNING name INTO o; DELETE FROM t WHERE id = r.id RETURNING * INTO STRICT r; o := o || r.amount; END $$);
--> four4.00
SELECT run($$ DECLARE n int; BEGIN EXECUTE 'SELECT 1; SELECT name FROM t WHERE id >= $1 ORDER BY id' INTO o USING 2; GET DIAGNOSTICS n := ROW_COUNT; EXECUTE ''; o := o || n; END $$);
--> two2
SELECT run($$ DECLARE n int := 2; BEGIN CREATE TEMP TABLE copied AS SELECT * FROM t WHERE id <= n; o := (SELECT count(*) FROM copied); DROP TABLE copied; END $$);
--> 2
SELECT run($$ BEGIN SET LOCAL TIME ZONE 'Asia/Tokyo'; o := timestamptz '2024-01-01 00:00Z'; END $$);
--> 2024-01-01 09:00:00+09
CREATE SEQUENCE s;
SELECT run($$ BEGIN SELECT nextval('s') INTO o FROM t; o := o || currval('s'); END $$);
--> 11
SELECT run($$ BEGIN SELECT name INTO STRICT o FROM t; END $$);
--> ERROR P0003
SELECT run($$ BEGIN SELECT name INTO STRICT o FROM t WHERE false; END $$);
--> ERROR P0002
SELECT run($$ BEGIN UPDATE t SET amount = 0 RETURNING name INTO o; END $$);
--> ERROR P0003
SELECT run($$ BEGIN SELECT 1; END $$);
--> ERROR 42601
SELECT run($$ BEGIN EXECUTE NULL; END $$);
--> ERROR 22004
SELECT run($$ BEGIN COMMIT; END $$);
--> ERROR 2D000
SELECT run($$ BEGIN SAVEPOINT a; END $$);
--> ERROR 0A000

-- A stable function sees the changes of its volatile caller, and cannot write.
CREATE FUNCTION total() RETURNS bigint STABLE LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT count(*) FROM t); END $$;
SELECT run($$ BEGIN INSERT INTO t VALUES (9); o := total(); DELETE FROM t WHERE id = 9; o := o || total(); END $$);
--> 43
CREATE FUNCTION sneaky() RETURNS void STABLE LANGUAGE plpgsql AS $$ BEGIN DELETE FROM t; END $$;
SELECT sneaky();
--> ERROR 0A000

-- Errors
SELECT run($$ DECLARE n int := 0; BEGIN BEGIN n := 1; DELETE FROM t; n := 1 / 0; EXCEPTION WHEN unique_violation OR data_exception THEN o := concat(n, sqlstate, sqlerrm, total()); END; END $$);
--> 122012division by zero3
SELECT run($$ DECLARE a text; b text; c text; d text; BEGIN RAISE 'a % %% % %', 1, NULL, true USING ERRCODE = 'ZZ123', DETAIL = 'd', HINT = 'h', TABLE = 'x'; EXCEPTION WHEN SQLSTATE 'ZZ000' THEN GET STACKED DIAGNOSTICS a = PG_EXCEPTION_DETAIL, b = PG_EXCEPTION_HINT, c = TABLE_NAME, d = COLUMN_NAME; o := concat_ws('/', sqlstate, sqlerrm, a, b, c, d); END $$);
--> ZZ123/a 1 % <NULL> t/d/h/x/
SELECT run($$ BEGIN INSERT INTO t VALUES (1); EXCEPTION WHEN others THEN GET STACKED DIAGNOSTICS o = CONSTRAINT_NAME; END $$);
--> t_pkey
SELECT run($$ BEGIN BEGIN RAISE serialization_failure; EXCEPTION WHEN others THEN RAISE; END; EXCEPTION WHEN transaction_rollback THEN o := sqlerrm; END $$);
--> serialization_failure
SELECT run($$ BEGIN RAISE SQLSTATE '22012' USING MESSAGE = 'm'; END $$);
--> ERROR 22012
SELECT run($$ BEGIN RAISE USING ERRCODE = 'AB001'; END $$);
--> ERROR AB001
SELECT run($$ BEGIN RAISE 'a' USING MESSAGE = 'b'; END $$);
--> ERROR 42601
SELECT run($$ BEGIN RAISE '% %', 1; END $$);
--> ERROR 42601
SELECT run($$ BEGIN RAISE; END $$);
--> ERROR 0Z002
SELECT run($$ BEGIN NULL; EXCEPTION WHEN nonsense THEN NULL; END $$);
--> ERROR 42704
SELECT run($$ DECLARE n int := 1 / 0; BEGIN NULL; EXCEPTION WHEN others THEN NULL; END $$);
--> ERROR 22012
SELECT run($$ BEGIN ASSERT 1 = 2, 'no'; EXCEPTION WHEN others THEN NULL; END $$);
--> ERROR P0004
SELECT run($$ BEGIN SET LOCAL plpgsql.check_asserts = off; ASSERT false; o := 'skipped'; END $$);
--> skipped
CREATE FUNCTION fail(n int) RETURNS int LANGUAGE plpgsql AS E'BEGIN\nIF n = 0 THEN\nRAISE ''x'';\nEND IF;\nRETURN fail(n - 1);\nEND';
CREATE FUNCTION trace() RETURNS text LANGUAGE plpgsql AS $$ DECLARE c text; BEGIN PERFORM fail(1); EXCEPTION WHEN raise_exception THEN GET STACKED DIAGNOSTICS c = PG_EXCEPTION_CONTEXT; RETURN replace(c, E'\n', '; '); END $$;
SELECT trace();
--> PL/pgSQL function fail(integer) line 3 at RAISE; PL/pgSQL function fail(integer) line 5 at RETURN; SQL statement "SELECT fail(1)"; PL/pgSQL function trace() line 1 at PERFORM
SELECT fail(-1);
--> ERROR 54001

-- Cursors
SELECT run($$ DECLARE c CURSOR (low int, high int) FOR SELECT id FROM t WHERE id BETWEEN low AND high ORDER BY id; n int; BEGIN FOR r IN c(high := 3, low := 2) LOOP o := concat(o, r.id); END LOOP; OPEN c(1, 1); FETCH c INTO n; o := o || n || found; FETCH c INTO n; o := concat(o, n, found); CLOSE c; END $$);
--> 231truef
SELECT run($$ DECLARE c refcursor; n int; m int; BEGIN OPEN c SCROLL FOR SELECT id FROM t ORDER BY id; FETCH LAST FROM c INTO n; o := n; FETCH PRIOR FROM c INTO n; o := o || n; FETCH ABSOLUTE 1 FROM c INTO n; o := o || n; MOVE FORWARD ALL IN c; GET DIAGNOSTICS m = ROW_COUNT; FETCH RELATIVE -2 FROM c INTO n; o := o || m || n; MOVE BACKWARD 5 FROM c; GET DIAGNOSTICS m = ROW_COUNT; FETCH c INTO n; o := o || m || n; END $$);
--> 3212211
SELECT run($$ DECLARE c CURSOR FOR SELECT * FROM t ORDER BY id FOR UPDATE; BEGIN FOR r IN c LOOP UPDATE t SET amount = amount + 1 WHERE id = r.id; END LOOP; o := (SELECT sum(amount) FROM t); END $$);
--> 10.50
SELECT run($$ DECLARE c NO SCROLL CURSOR FOR SELECT 1; BEGIN OPEN c; MOVE c; MOVE PRIOR FROM c; END $$);
--> ERROR 55000
SELECT run($$ DECLARE c CURSOR FOR SELECT 1; BEGIN OPEN c; OPEN c; END $$);
--> ERROR 42P03
SELECT run($$ DECLARE c refcursor; BEGIN CLOSE c; END $$);
--> ERROR 22004
SELECT run($$ DECLARE c refcursor := 'missing'; BEGIN FETCH c INTO o; END $$);
--> ERROR 34000
CREATE FUNCTION names(c refcursor, low int) RETURNS refcursor LANGUAGE plpgsql AS $$ BEGIN OPEN c FOR SELECT name FROM t WHERE id >= low ORDER BY id; low := 9; RETURN c; END $$;
BEGIN;
SELECT names('mine', 2)::text;
--> mine
FETCH ALL FROM mine;
--> NULL
--> two
COMMIT;
SELECT names('mine', 2)::text;
--> mine
FETCH ALL FROM mine;
--> ERROR 34000

-- Results
CREATE FUNCTION split(INOUT n int, OUT half numeric) LANGUAGE plpgsql AS $$ BEGIN half := $1 / 2.0; n := split.n + 1; END $$;
SELECT * FROM split(3);
--> 4|1.5000000000000000
CREATE FUNCTION rows_of(low int) RETURNS SETOF t LANGUAGE plpgsql AS $$ DECLARE r t; BEGIN RETURN NEXT r; RETURN QUERY SELECT * FROM t WHERE id = low; RETURN QUERY EXECUTE 'SELECT * FROM t WHERE id > $1' USING low; IF found THEN RETURN; END IF; RETURN NEXT r; END $$;
SELECT * FROM rows_of(2);
--> 2|two|3.50
--> 3|NULL|4.50
--> NULL|NULL|NULL
CREATE FUNCTION squares(n int) RETURNS TABLE (i int, square int) LANGUAGE plpgsql AS $$ BEGIN FOR k IN 1..n LOOP i := k; square := k * k; RETURN NEXT; END LOOP; END $$;
SELECT count(*), sum(square) FROM squares(1000);
--> 1000|333833500
CREATE FUNCTION twice(x anyelement) RETURNS anyarray LANGUAGE plpgsql AS $$ DECLARE y x%TYPE := x; result ALIAS FOR $0; BEGIN result := ARRAY[x, y]; RETURN result; END $$;
SELECT twice(1), twice('a'::text);
--> {1,1}|{a,a}
CREATE FUNCTION mismatch() RETURNS SETOF int LANGUAGE plpgsql AS $$ BEGIN RETURN QUERY SELECT count(*) FROM t; END $$;
SELECT mismatch();
--> ERROR 42804
CREATE FUNCTION no_return() RETURNS int LANGUAGE plpgsql AS $$ BEGIN END $$;
SELECT no_return();
--> ERROR 2F005
CREATE FUNCTION bad() RETURNS void LANGUAGE plpgsql AS $$ BEGIN RETURN 1; END $$;
--> ERROR 42804
CREATE FUNCTION bad() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN NEXT 1; END $$;
--> ERROR 42804

-- Procedures and transactions
CREATE TABLE log (n int);
CREATE PROCEDURE keep_even(INOUT kept int) LANGUAGE plpgsql AS $$ BEGIN FOR i IN 1..2 LOOP INSERT INTO log VALUES (kept * 10 + i); IF i % 2 = 0 THEN COMMIT; ELSE ROLLBACK; END IF; END LOOP; kept := kept + 1; END $$;
DO $$ DECLARE r record; n int := 1; BEGIN FOR r IN SELECT * FROM t LOOP CALL keep_even(n); END LOOP; INSERT INTO log VALUES (n); RAISE 'undone'; END $$;
--> ERROR P0001
DO $$ DECLARE c CURSOR FOR SELECT id FROM t; BEGIN FOR r IN c LOOP INSERT INTO log VALUES (r.id); COMMIT; END LOOP; END $$;
SELECT string_agg(n::text, ' ' ORDER BY n) FROM log;
--> 1 2 3 12 22 32
DO $$ BEGIN CALL keep_even(1); END $$;
--> ERROR 42601
DO $$ BEGIN COMMIT; EXCEPTION WHEN division_by_zero THEN NULL; END $$;
--> ERROR 2D000
DO $$ BEGIN EXECUTE 'CALL keep_even(1)'; END $$;
--> ERROR 2D000
BEGIN;
DO $$ BEGIN COMMIT; END $$;
--> ERROR 2D000
ROLLBACK;

-- Trigger variables
CREATE TABLE audit (what text, id int, name text, amount numeric);
CREATE FUNCTION audited() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE arguments text[] := TG_ARGV; BEGIN INSERT INTO audit VALUES (concat_ws(' ', TG_NAME, TG_WHEN, TG_LEVEL, TG_OP, TG_TABLE_SCHEMA, TG_RELID::regclass, TG_NARGS, TG_ARGV[0], arguments[1], TG_ARGV, OLD IS NULL), NEW.*); IF TG_LEVEL = 'STATEMENT' THEN EXECUTE 'INSERT INTO audit SELECT ''added'', * FROM added'; END IF; NEW.amount := 1 / 3.0; RETURN NEW; END $$;
CREATE TRIGGER before_row BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION audited(a, 'b');
CREATE TRIGGER after_all AFTER INSERT ON t REFERENCING NEW TABLE AS added EXECUTE FUNCTION audited();
INSERT INTO t VALUES (7, 'seven', 7);
--> COUNT 1
SELECT * FROM audit ORDER BY what;
--> added|7|seven|0.33
--> after_all AFTER STATEMENT INSERT public t 0 t|NULL|NULL|NULL
--> before_row BEFORE ROW INSERT public t 2 a b [0:1]={a,b} t|7|seven|7.00
SELECT audited();
--> ERROR 0A000

-- A routine follows changes to the schema.
CREATE FUNCTION first_row() RETURNS text LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN SELECT * INTO r FROM log ORDER BY n; RETURN r; END $$;
SELECT first_row();
--> (1)
ALTER TABLE log ADD COLUMN extra text DEFAULT 'e';
SELECT first_row();
--> (1,e)
CREATE FUNCTION numbered(pair) RETURNS pair LANGUAGE plpgsql AS $$ BEGIN $1.a := $1.a + 1; RETURN $1; END $$;
SELECT numbered('(1,x)');
--> (2,x)
SET statement_timeout = '50ms';
DO $$ BEGIN LOOP BEGIN LOOP END LOOP; EXCEPTION WHEN others THEN NULL; END; END LOOP; END $$;
--> ERROR 57014
RESET statement_timeout;
