-- A value is checked when it is converted to a domain, but not when it keeps its domain.
CREATE DOMAIN d AS int;
CREATE DOMAIN e AS d;
CREATE TYPE c AS (a d, b int);
CREATE DOMAIN dc AS c;
CREATE DOMAIN da AS d[];
CREATE TABLE t(k int PRIMARY KEY, v d, a d[], c c);
INSERT INTO t VALUES(1, -1, '{-1,-2}', '(-1,1)');
--> COUNT 1
CREATE TABLE u(k int PRIMARY KEY, v d, a d[], c c);
CREATE TABLE w(v e, a da, c dc);
CREATE TYPE c2 AS (c c, n int);
ALTER DOMAIN d ADD CHECK(VALUE > 0) NOT VALID;
INSERT INTO u SELECT * FROM t;
--> COUNT 1
INSERT INTO u(k, v) VALUES(2, (SELECT v FROM t));
--> COUNT 1
UPDATE t SET v = v, a = a, c = c;
--> COUNT 1
UPDATE t SET k = 1;
--> COUNT 1
UPDATE t SET a[1] = 3;
--> COUNT 1
UPDATE t SET a[1] = v;
--> COUNT 1
UPDATE t SET a[1:2] = a;
--> COUNT 1
UPDATE t SET a = a||5::d;
--> COUNT 1
UPDATE t SET c.b = 3;
--> COUNT 1
UPDATE t SET c.a = v;
--> COUNT 1
UPDATE t SET c = ROW(v, 2);
--> COUNT 1
UPDATE t SET a = ARRAY[v];
--> COUNT 1
INSERT INTO u SELECT * FROM t ON CONFLICT(k) DO UPDATE SET v = excluded.v, c = excluded.c;
--> COUNT 1
MERGE INTO u USING t ON t.k = u.k WHEN MATCHED THEN UPDATE SET v = t.v;
--> COUNT 1
INSERT INTO w(v) SELECT v FROM t;
--> ERROR 23514
INSERT INTO w(a) SELECT a FROM t;
--> COUNT 1
INSERT INTO w(c) SELECT c FROM t;
--> COUNT 1
SELECT a::da FROM t;
--> {-1}
SELECT c::dc FROM t;
--> (-1,2)
SELECT ROW(v, 1)::c FROM t;
--> (-1,1)
SELECT ROW(c, 1)::c2 FROM t;
--> ("(-1,2)",1)
SELECT ARRAY[v]::d[] FROM t;
--> {-1}
SELECT ARRAY[c]::c[] FROM t;
--> {"(-1,2)"}
SELECT v::d, a::d[], c::c FROM t;
--> -1|{-1}|(-1,2)
SELECT t, t::t FROM t;
--> (1,-1,{-1},"(-1,2)")|(1,-1,{-1},"(-1,2)")
SELECT ROW(t.*)::u FROM t;
--> (1,-1,{-1},"(-1,2)")
SELECT x::u FROM (SELECT * FROM t) x;
--> (1,-1,{-1},"(-1,2)")
CREATE TABLE x AS SELECT * FROM t;
--> COUNT 1
CREATE MATERIALIZED VIEW m AS SELECT * FROM t;
--> COUNT 1
REFRESH MATERIALIZED VIEW m;
CREATE FUNCTION f1() RETURNS d LANGUAGE sql AS 'SELECT v FROM t';
CREATE FUNCTION f2() RETURNS SETOF t LANGUAGE sql AS 'SELECT * FROM t';
CREATE FUNCTION f3() RETURNS t LANGUAGE sql AS 'SELECT t FROM t';
CREATE FUNCTION f4() RETURNS TABLE(v d, k int) LANGUAGE sql AS 'SELECT v, k FROM t';
CREATE FUNCTION p1() RETURNS d LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT v FROM t); END$$;
CREATE FUNCTION p2() RETURNS SETOF t LANGUAGE plpgsql AS $$BEGIN RETURN QUERY SELECT * FROM t; END$$;
CREATE FUNCTION p3() RETURNS SETOF t LANGUAGE plpgsql AS $$DECLARE r t; BEGIN FOR r IN SELECT * FROM t LOOP RETURN NEXT r; END LOOP; END$$;
CREATE FUNCTION p4(x d, OUT y d, OUT z int) LANGUAGE plpgsql AS $$BEGIN y := x; END$$;
SELECT f1();
--> -1
SELECT * FROM f2();
--> 1|-1|{-1}|(-1,2)
SELECT f3();
--> (1,-1,{-1},"(-1,2)")
SELECT * FROM f4();
--> -1|1
SELECT p1();
--> -1
SELECT * FROM p2();
--> 1|-1|{-1}|(-1,2)
SELECT * FROM p3();
--> 1|-1|{-1}|(-1,2)
SELECT p4(v) FROM t;
--> (-1,)
DO $$DECLARE y d; BEGIN SELECT v INTO y FROM t; END$$;
DO $$DECLARE y d := (SELECT v FROM t); BEGIN NULL; END$$;
DO $$DECLARE y t; BEGIN SELECT * INTO y FROM t; y.k := 3; y.v := y.v; y.a[2] := 3; END$$;
DO $$DECLARE y record; BEGIN SELECT * INTO y FROM t; y.k := 3; INSERT INTO u VALUES(y.*); END$$;
--> ERROR 42809
DO $$DECLARE y d; BEGIN FOREACH y IN ARRAY (SELECT a FROM t) LOOP NULL; END LOOP; END$$;
DO $$BEGIN EXECUTE 'INSERT INTO u(k, v) VALUES(9, $1)' USING (SELECT v FROM t); END$$;
CREATE FUNCTION tg() RETURNS TRIGGER LANGUAGE plpgsql AS $$BEGIN new.k := new.k; RETURN new; END$$;
CREATE TRIGGER tg BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION tg();
UPDATE t SET k = 1;
--> COUNT 1
ALTER TABLE t ALTER k TYPE bigint;
--> ERROR 0A000
ALTER TABLE u ALTER k TYPE bigint;
ALTER TABLE u ALTER v TYPE d;
ALTER TABLE u ADD z d GENERATED ALWAYS AS (v) STORED;

-- New values are checked, also beside old ones.
UPDATE t SET a[1] = -3;
--> ERROR 23514
UPDATE t SET a[1:1] = ARRAY[-3];
--> ERROR 23514
UPDATE t SET a[1] = v+0;
--> ERROR 23514
UPDATE t SET c.a = -3;
--> ERROR 23514
UPDATE t SET c = ROW(v+0, 2);
--> ERROR 23514
UPDATE t SET c = '(-5,2)';
--> ERROR 23514
UPDATE w SET a[1] = -3;
--> ERROR 23514
UPDATE w SET a[2] = 3, c.b = 1;
--> COUNT 2
UPDATE w SET c.a = -3;
--> ERROR 23514
INSERT INTO w(c) VALUES('(-5,2)');
--> ERROR 23514
INSERT INTO w(c) VALUES(ROW(-5, 2));
--> ERROR 23514
INSERT INTO w(a) VALUES('{-5}');
--> ERROR 23514
INSERT INTO w(a) SELECT ARRAY[v, -5] FROM t;
--> ERROR 23514
SELECT ARRAY[v, 5]::d[], ARRAY[[v], [5]]::d[], ARRAY[a]::d[], ARRAY[v, 5]::da FROM t;
--> {-1,5}|{{-1},{5}}|{{-1}}|{-1,5}
SELECT ARRAY[v, -5]::d[] FROM t;
--> ERROR 23514
SELECT ARRAY[[v], [-5]]::d[] FROM t;
--> ERROR 23514
SELECT ARRAY[ARRAY[-5]::int[]]::d[];
--> ERROR 23514
SELECT ARRAY[-5]::da;
--> ERROR 23514
SELECT ARRAY[v]::e[] FROM t;
--> ERROR 23514
SELECT a::d[] FROM w WHERE a IS NOT NULL;
--> [2:2]={3}
--> {-1,3}
SELECT ROW(ROW(-5, 1), 1)::c2;
--> ERROR 23514
SELECT ROW('(-5,1)', 1)::c2;
--> ERROR 23514
SELECT ROW(ROW(v, 1), 1)::c2 FROM t;
--> ("(-1,1)",1)
DO $$DECLARE y c; BEGIN y := '(-5,1)'::text; END$$;
--> ERROR 23514
DO $$DECLARE y c[]; BEGIN y := '{"(-5,1)"}'; END$$;
--> ERROR 23514
DO $$DECLARE y c[]; BEGIN y := ARRAY[ROW(-5, 1)]; END$$;
--> ERROR 23514
DO $$DECLARE y c[]; BEGIN y[1] := ROW(-5, 1); END$$;
--> ERROR 23514
DO $$DECLARE y c[]; BEGIN y[1].a := -5; END$$;
--> ERROR 23514
DO $$DECLARE y d[]; BEGIN y[1] := -5; END$$;
--> ERROR 23514
DO $$DECLARE y d; BEGIN FOREACH y IN ARRAY ARRAY[-5] LOOP NULL; END LOOP; END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := CASE WHEN random()>2 THEN ROW(1::d, 1) ELSE ROW(-5, 1) END; END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := (ARRAY[ROW(1::d, 1), ROW(-5, 1)])[2]; END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := (SELECT ROW(1::d, 1) WHERE false UNION ALL SELECT ROW(-5, 1)); END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := (SELECT * FROM (VALUES (ROW(1::d, 1)), (ROW(-5, 1))) v OFFSET 1); END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := coalesce((SELECT ROW(1::d, 1) WHERE false), ROW(-5, 1)); END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := (SELECT lag(ROW(1::d, 1), 1, ROW(-5, 1)) OVER ()); END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := (ARRAY[ROW(1::d, 1)] || ROW(-5, 1))[2]; END$$;
--> ERROR 23514
DO $$DECLARE y c; BEGIN y := json_populate_record(ROW(1::d, 1), '{"f1":-5}'); END$$;
--> ERROR 23514
DO $$DECLARE y d; z d := 1; BEGIN y := -z; END$$;
--> ERROR 23514
DO $$DECLARE y d; z d; BEGIN y := coalesce(z, -5); END$$;
--> ERROR 23514
DO $$DECLARE y text; BEGIN EXECUTE 'SELECT pg_typeof($1)' INTO y USING 1::d; ASSERT y = 'd'; END$$;

-- A missing row or value can leave NULL in a NOT NULL domain.
CREATE DOMAIN nn AS int NOT NULL;
CREATE TABLE n(v nn, k int);
DO $$DECLARE y nn := 1; BEGIN SELECT v INTO y FROM n; END$$;
--> ERROR 23502
DO $$DECLARE y n; BEGIN SELECT * INTO y FROM n; END$$;
DO $$DECLARE y record; BEGIN SELECT * INTO y FROM n; ASSERT y.v IS NULL; END$$;
DO $$DECLARE y nn := 1; BEGIN FOR y IN SELECT v FROM n LOOP NULL; END LOOP; END$$;
--> ERROR 23502
DO $$DECLARE y nn := 1; BEGIN SELECT n.v INTO y FROM t LEFT JOIN n ON true; END$$;
DO $$DECLARE y nn := 1; BEGIN y := (SELECT v FROM n); END$$;
CREATE FUNCTION n1() RETURNS nn LANGUAGE sql AS 'SELECT v FROM n';
CREATE FUNCTION n2(OUT y nn) LANGUAGE plpgsql AS 'BEGIN NULL; END';
CREATE FUNCTION n3(OUT y nn, OUT z nn) LANGUAGE plpgsql AS 'BEGIN NULL; END';
CREATE FUNCTION n4() RETURNS nn LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE FUNCTION n5() RETURNS SETOF n LANGUAGE sql AS 'SELECT n.* FROM t LEFT JOIN n ON true';
CREATE FUNCTION n6() RETURNS nn LANGUAGE sql AS 'SELECT 1 FROM n';
SELECT n1();
--> NULL
SELECT n2();
--> NULL
SELECT n3();
--> (,)
SELECT n4();
--> ERROR 23502
SELECT n5();
--> (,)
SELECT n6();
--> NULL

-- A function's handlers catch the conversion errors of RETURN NEXT, but not those of RETURN.
CREATE FUNCTION b1() RETURNS d LANGUAGE sql AS 'SELECT -5';
CREATE FUNCTION b2() RETURNS SETOF c LANGUAGE sql AS 'SELECT -5, 1';
CREATE FUNCTION b3() RETURNS c LANGUAGE sql AS 'SELECT ROW(-5, 1)';
CREATE FUNCTION b4() RETURNS d LANGUAGE plpgsql AS 'BEGIN RETURN -5; EXCEPTION WHEN OTHERS THEN RETURN 1; END';
CREATE FUNCTION b5() RETURNS int LANGUAGE plpgsql AS $$BEGIN RETURN 'x'; EXCEPTION WHEN OTHERS THEN RETURN 1; END$$;
CREATE FUNCTION b6() RETURNS SETOF d LANGUAGE plpgsql AS 'BEGIN RETURN NEXT -5; EXCEPTION WHEN OTHERS THEN RETURN NEXT 1; END';
CREATE FUNCTION b7() RETURNS c LANGUAGE plpgsql AS 'BEGIN RETURN ROW(1); EXCEPTION WHEN OTHERS THEN RETURN NULL; END';
CREATE FUNCTION b8() RETURNS c LANGUAGE plpgsql AS 'BEGIN RETURN 1; EXCEPTION WHEN OTHERS THEN RETURN NULL; END';
CREATE FUNCTION b9() RETURNS date LANGUAGE plpgsql AS $$BEGIN RETURN 'x'; EXCEPTION WHEN OTHERS THEN RETURN NULL; END$$;
CREATE FUNCTION b10() RETURNS c[] LANGUAGE plpgsql AS $$BEGIN RETURN '{"(-5,1)"}'; END$$;
CREATE FUNCTION b11() RETURNS dc LANGUAGE sql AS 'SELECT ROW(-5, 1)::c';
CREATE FUNCTION b12() RETURNS record LANGUAGE sql AS 'SELECT -5, 1';
SELECT b1();
--> ERROR 23514
SELECT b2();
--> ERROR 23514
SELECT b3();
--> ERROR 23514
SELECT b4();
--> ERROR 23514
SELECT b5();
--> ERROR 22P02
SELECT b6();
--> 1
SELECT b7();
--> ERROR 42804
SELECT b8();
--> NULL
SELECT b9();
--> ERROR 22007
SELECT b10();
--> ERROR 23514
SELECT b11();
--> ERROR 23514
SELECT * FROM b12() x(a d, b int);
--> ERROR 23514

-- A running routine sees a new constraint.
CREATE DOMAIN late AS int;
CREATE TYPE late_row AS (v late);
CREATE DOMAIN late_whole AS late_row;
CREATE TABLE late_values (v late);
CREATE PROCEDURE constrain() LANGUAGE sql AS 'ALTER DOMAIN late ADD CHECK (VALUE > 0)';
DO $$DECLARE x late := 1; BEGIN CALL constrain(); x := -1; END$$;
--> ERROR 23514
DO $$DECLARE x late; BEGIN CALL constrain(); SELECT -1 INTO x; END$$;
--> ERROR 23514
DO $$DECLARE x late_row; BEGIN FOR i IN 1..2 LOOP x.v := -1; CALL constrain(); END LOOP; END$$;
--> ERROR 23514
DO $$DECLARE x late_row; BEGIN CALL constrain(); x := ROW(-1); END$$;
--> ERROR 23514
DO $$DECLARE x late_row; BEGIN CALL constrain(); x := '(-1)'::text; END$$;
--> ERROR 23514
DO $$DECLARE x late[]; BEGIN FOR i IN 1..2 LOOP x[1] := -1; CALL constrain(); END LOOP; END$$;
--> ERROR 23514
DO $$DECLARE x late_whole[]; BEGIN ALTER DOMAIN late_whole ADD CHECK ((VALUE).v > 0); x[1].v := -1; END$$;
--> ERROR 23514
CREATE FUNCTION late_result() RETURNS late LANGUAGE plpgsql AS 'BEGIN CALL constrain(); RETURN -1; END';
SELECT late_result();
--> ERROR 23514

-- A routine keeps working if a type gains or loses a field.
CREATE TYPE growing AS (a d);
DO $$DECLARE x growing; BEGIN x.a := 1; ALTER TYPE growing ADD ATTRIBUTE b d; x.a := 2; END$$;
CREATE TABLE shrinking (z text, a d, l int[]);
DO $$DECLARE x shrinking; BEGIN x.z := 'z'; ALTER TABLE shrinking DROP z; x.a := 2; x.l[1] := 3; ASSERT x.a = 2 AND x.l[1] = 3; END$$;
DO $$DECLARE x shrinking; BEGIN x.a := 1; ALTER TABLE shrinking ADD m int[]; x.m[1] := 4; END$$;
--> ERROR 42703
DO $$DECLARE x growing; BEGIN ALTER TYPE growing DROP ATTRIBUTE a; x.b := -2; END$$;
--> ERROR 23514
DO $$DECLARE x growing[] := '{"(1,2)"}'; BEGIN ALTER TYPE growing DROP ATTRIBUTE a; x[2].b := 3; ASSERT x::text = '{(2),(3)}'; END$$;

CREATE FUNCTION null_row() RETURNS SETOF c LANGUAGE plpgsql AS 'BEGIN RETURN NEXT NULL; END';
SELECT null_row()::text;
--> (,)
SELECT v FROM unnest(ARRAY[ROW(1::d)]) x (v d);
--> 1
