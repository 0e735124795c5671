-- Literals of the OID alias types in stored SQL follow renames and prevent drops, with or without a cast.
CREATE TABLE r ();
CREATE FUNCTION df(x regclass DEFAULT 'r') RETURNS text LANGUAGE sql AS 'SELECT x::text';
DROP TABLE r;
--> ERROR 2BP01
CREATE TYPE e AS ENUM ('a');
CREATE FUNCTION f(e, int) RETURNS int RETURN 1;
CREATE FUNCTION others(a regclass[] DEFAULT ARRAY['r', NULL]::regclass[], t regtype DEFAULT 'e[]', p regproc DEFAULT 'f', s regprocedure DEFAULT 'f(e, int)') RETURNS text RETURN concat_ws(' ', a, t, p, s);
CREATE VIEW v AS SELECT pg_relation_size('r') >= 0 a, df('r') b, (ARRAY['r']::regclass[])::text c, (regclass 'r')::text d, coalesce(NULL::regclass, 'r')::text e, regclass('r')::text f;
CREATE TABLE t (a bool DEFAULT pg_relation_size('r') >= 0 CHECK (a = (pg_relation_size('r') >= 0)));
CREATE FUNCTION body() RETURNS bool RETURN pg_relation_size('r') >= 0;
CREATE FUNCTION returned() RETURNS regclass RETURN 'r'::regclass;
ALTER TABLE r RENAME TO r2;
ALTER TYPE e RENAME TO e2;
ALTER FUNCTION f RENAME TO f2;
-- @reopen
SELECT df(), others(), body(), returned()::text;
--> r2|{r2,NULL} e2[] f2 f2(e2,integer)|true|r2
TABLE v;
--> true|r2|{r2}|r2|r2|r2
INSERT INTO t DEFAULT VALUES;
--> COUNT 1
SELECT pg_get_function_arguments('df'::regproc);
--> x regclass DEFAULT 'r2'::regclass
DROP FUNCTION f2;
--> ERROR 2BP01
CREATE VIEW roles AS SELECT 'pg_monitor'::regrole::text;
--> ERROR 0A000
CREATE SCHEMA s;
CREATE VIEW schemas AS SELECT 'public'::regnamespace::text a, 's'::regnamespace::text b;
CREATE TABLE placed (a text DEFAULT 's'::regnamespace::text);
ALTER SCHEMA s RENAME TO "S 2";
ALTER SCHEMA public RENAME TO moved;
TABLE moved.schemas;
--> moved|"S 2"
ALTER SCHEMA moved RENAME TO public;
-- @reopen
INSERT INTO placed DEFAULT VALUES;
--> COUNT 1
TABLE placed;
--> "S 2"
SELECT classid::regclass::text FROM pg_depend WHERE refobjid = '"S 2"'::regnamespace ORDER BY 1;
--> pg_attrdef
--> pg_rewrite
DROP SCHEMA "S 2";
--> ERROR 2BP01
DROP SCHEMA "S 2" CASCADE;
TABLE schemas;
--> ERROR 42P01
CREATE VIEW dangling AS SELECT pg_relation_size('missing');
--> ERROR 42P01
CREATE TABLE own (a text DEFAULT 'own'::regclass::text CHECK (pg_relation_size('own') >= 0));
ALTER TABLE own RENAME TO own2;
INSERT INTO own2 DEFAULT VALUES;
--> COUNT 1
TABLE own2;
--> own2

-- A view or routine can name an index, and ON CONFLICT follows the name of its constraint.
CREATE SCHEMA ix;
CREATE TABLE keyed (a int PRIMARY KEY, b int CONSTRAINT once UNIQUE);
CREATE INDEX by_sum ON keyed ((a + b));
CREATE VIEW indexes AS SELECT 'keyed_pkey'::regclass::text AS k, 'by_sum'::regclass::text AS i, pg_relation_size('by_sum') >= 0 AS s;
CREATE PROCEDURE put(n int) BEGIN ATOMIC INSERT INTO keyed VALUES (n, 1) ON CONFLICT ON CONSTRAINT once DO NOTHING; END;
ALTER INDEX by_sum RENAME TO "By sum";
ALTER TABLE keyed RENAME CONSTRAINT keyed_pkey TO first;
ALTER TABLE keyed RENAME CONSTRAINT once TO twice;
ALTER TABLE keyed SET SCHEMA ix;
REINDEX TABLE ix.keyed;
-- @reopen
CALL put(1);
CALL put(2);
TABLE ix.keyed;
--> 1|1
TABLE indexes;
--> ix.first|ix."By sum"|true
SELECT pg_get_viewdef('indexes'), pg_get_functiondef('put'::regproc);
-->  SELECT ('ix.first'::regclass)::text AS k,\n    ('ix."By sum"'::regclass)::text AS i,\n    (pg_relation_size('ix."By sum"'::regclass) >= 0) AS s;|CREATE OR REPLACE PROCEDURE public.put(IN n integer)\n LANGUAGE sql\nBEGIN ATOMIC\n INSERT INTO ix.keyed (a, b)\n   VALUES (put.n, 1) ON CONFLICT ON CONSTRAINT twice DO NOTHING;\nEND\n
DROP INDEX ix."By sum";
--> ERROR 2BP01
ALTER TABLE ix.keyed DROP CONSTRAINT twice;
--> ERROR 2BP01
ALTER TABLE ix.keyed DROP CONSTRAINT first;
--> ERROR 2BP01
DROP INDEX ix."By sum" CASCADE;
TABLE indexes;
--> ERROR 42P01
CREATE FUNCTION selects_into() RETURNS void BEGIN ATOMIC SELECT 1 a INTO made; END;
--> ERROR 42601
CREATE VIEW padded AS SELECT regclass('pg_class'::text::char(9)) a;
SELECT pg_get_viewdef('padded') LIKE '%::character(9))::regclass AS a;';
--> true
-- A newer overload does not affect how an expression is printed.
CREATE FUNCTION older(int) RETURNS int RETURN 1;
CREATE TABLE overloaded (a int DEFAULT older(1));
CREATE FUNCTION older(int, int DEFAULT 0) RETURNS int RETURN 2;
SELECT replace(column_default, 'public.', '') FROM information_schema.columns WHERE table_name = 'overloaded';
--> older(1)
