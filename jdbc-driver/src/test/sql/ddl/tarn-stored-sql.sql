-- Definitions and renames that PostgreSQL accepts, but that stored text cannot represent
CREATE TYPE e AS ENUM ('a', 'b');
CREATE TABLE t (m e, s text);
CREATE VIEW v AS SELECT 'a' IN (m, s) x FROM t;
--> ERROR 0A000
ALTER TABLE t ADD CHECK ('a' BETWEEN s AND m);
--> ERROR 0A000
CREATE VIEW same_type AS SELECT 'a' IN (m, m) x, 'a' BETWEEN m AND m y FROM t;
CREATE TABLE n ();
CREATE VIEW v AS SELECT 1 x FROM n, LATERAL (VALUES (n.*)) v;
--> ERROR 0A000
CREATE FUNCTION f() RETURNS void BEGIN ATOMIC SELECT * FROM (SELECT 1 a), (SELECT 2 a); END;
--> ERROR 0A000
-- After these renames, both calls would have the same text.
CREATE FUNCTION exact(int) RETURNS text RETURN 'exact';
CREATE FUNCTION wide(bigint) RETURNS text RETURN 'wide';
CREATE FUNCTION poly(anyelement) RETURNS text LANGUAGE sql AS $$ SELECT 'poly' $$;
CREATE SCHEMA s;
CREATE FUNCTION s.exact(VARIADIC int[]) RETURNS text RETURN 'variadic';
CREATE VIEW v AS SELECT exact(1) a, wide(1) b, poly(1) c, s.exact(1) d;
ALTER FUNCTION poly RENAME TO exact;
--> ERROR 0A000
ALTER FUNCTION s.exact SET SCHEMA public;
--> ERROR 0A000
ALTER FUNCTION wide RENAME TO exact;
TABLE v;
--> exact|wide|poly|variadic
