CREATE TABLE t (a int, v int[], j jsonb);
INSERT INTO t VALUES (0);
--> COUNT 1

-- A data-modifying statement in WITH can have its own WITH clause.
WITH o AS (SELECT 5 AS y), u AS (WITH v AS (SELECT y + 1 AS x FROM o) UPDATE t SET a = x FROM v RETURNING a) TABLE u;
--> 6
WITH u AS (WITH RECURSIVE r (n) AS (SELECT 1 UNION SELECT n + 1 FROM r WHERE n < 2) INSERT INTO t SELECT r.n FROM r, r s) SELECT 1;
--> 1
WITH d AS (DELETE FROM t WHERE a = 1 RETURNING a), i AS (WITH m AS MATERIALIZED (SELECT sum(a) + 1 FROM d) INSERT INTO t TABLE m) SELECT 1;
--> 1
SELECT a FROM t ORDER BY a;
--> 2
--> 2
--> 3
--> 6
WITH u AS (WITH v AS (SELECT 1) DELETE FROM t) TABLE v;
--> ERROR 42P01
WITH u AS (WITH v AS (DELETE FROM t) DELETE FROM t) SELECT 1;
--> ERROR 0A000
CREATE FUNCTION nested(p int[]) RETURNS int LANGUAGE sql SET timezone = 'UTC' BEGIN ATOMIC WITH u AS (WITH v AS (SELECT p[1] AS x) DELETE FROM t USING v WHERE a = x) SELECT 1; END;
SELECT nested('{2}');
--> 1
SELECT proconfig::text, regexp_replace(pg_get_functiondef(oid), '\s+', ' ', 'g') FROM pg_proc WHERE proname = 'nested';
--> {TimeZone=UTC}|'CREATE OR REPLACE FUNCTION public.nested(p integer[]) RETURNS integer LANGUAGE sql SET "TimeZone" TO 'UTC' BEGIN ATOMIC WITH u AS ( WITH v AS ( SELECT (nested.p)[1] AS x ) DELETE FROM t USING v WHERE (t.a = v.x) ) SELECT 1; END '

-- A prepared statement can return a row type that has changed.
PREPARE whole AS SELECT t, ARRAY[t]::text FROM t WHERE a = 6;
EXECUTE whole;
--> (6,,)|{"(6,,)"}
ALTER TABLE t ADD z text DEFAULT 'z';
EXECUTE whole;
--> (6,,,z)|{"(6,,,z)"}

-- Schema comparison tools
CREATE TRIGGER g BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE TABLE tree (id int PRIMARY KEY REFERENCES tree);
SELECT proname, prorettype::regtype::text, tgfoid::regproc::text FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid ORDER BY 1;
--> RI_FKey_check_ins|trigger|"RI_FKey_check_ins"
--> RI_FKey_check_upd|trigger|"RI_FKey_check_upd"
--> RI_FKey_noaction_del|trigger|"RI_FKey_noaction_del"
--> RI_FKey_noaction_upd|trigger|"RI_FKey_noaction_upd"
--> suppress_redundant_updates_trigger|trigger|suppress_redundant_updates_trigger
CREATE TYPE e AS ENUM ('a', 'c');
ALTER TYPE e ADD VALUE 'b' BEFORE 'c';
ALTER TYPE e ADD VALUE 'z' BEFORE 'a';
SELECT enumlabel, enumsortorder::text FROM pg_enum e ORDER BY e.enumsortorder;
--> z|0
--> a|1
--> b|1.5
--> c|2
CREATE INDEX ON t ((v[1]), JSON_VALUE(j, '$.a'), (ARRAY[a]), (CASE WHEN a > 0 THEN 1 END), (a + 1));
SELECT regexp_replace(indexdef, '\s+', ' ', 'g') FROM pg_indexes WHERE tablename = 't';
--> CREATE INDEX t_v_json_value_array_case_expr_idx ON public.t USING btree ((v[1]), JSON_VALUE(j, '$."a"' RETURNING text), (ARRAY[a]), ( CASE WHEN (a > 0) THEN 1 ELSE NULL::integer END), ((a + 1)))
CREATE DOMAIN sorted AS int[] CHECK (VALUE[1] < VALUE[2]);
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'sorted_check';
--> CHECK (((VALUE)[1] < (VALUE)[2]))

-- PostgreSQL could not restore a column with the name of a system column.
CREATE TABLE box (xmin int);
--> ERROR 42701
CREATE TABLE box AS SELECT 1 AS ctid;
--> ERROR 42701
ALTER TABLE t ADD cmax int;
--> ERROR 42701
ALTER TABLE t RENAME z TO tableoid;
--> ERROR 42701
CREATE VIEW box AS SELECT 1 AS xmin;

-- Punctuation in dates
SELECT ('10/Oct/2000:13:55:36 -0700'::timestamptz AT TIME ZONE 'UTC')::text, '2010-10-11_10:00:00'::timestamp::text;
--> 2000-10-10 20:55:36|2010-10-11 10:00:00
SELECT '"2010-10-12T13:14:15Z"'::jsonb::text::timestamp::text, '"1 day"'::interval::text;
--> 2010-10-12 13:14:15|1 day

-- A view with a trigger is a target in a read-only transaction.
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TRIGGER keep INSTEAD OF INSERT ON box FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TEMP TABLE scratch (a int);
BEGIN READ ONLY;
WITH x AS (INSERT INTO box VALUES (1) RETURNING 1) INSERT INTO scratch TABLE x;
--> ERROR 25006
ROLLBACK;

REINDEX INDEX tree_pkey;
CREATE TABLE _int4 (a text);
CREATE TABLE typed (a _int4, b varchar COLLATE "C", c public._int4);
SELECT atttypid::regtype::text, atttypmod FROM pg_attribute WHERE attrelid = 'typed'::regclass AND attnum > 0 ORDER BY attnum;
--> integer[]|-1
--> character varying|-1
--> public._int4|-1
