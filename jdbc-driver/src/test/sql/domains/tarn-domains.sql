CREATE DOMAIN d AS int;
CREATE TABLE t (i int, v d);
ALTER TABLE t ADD CHECK (i::d > 0);
--> ERROR 0A000
CREATE TABLE u (v d CHECK (v > 0::d));
--> ERROR 0A000
CREATE FUNCTION is_small(x int) RETURNS boolean IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN x < 9; END';
CREATE DOMAIN small AS int CHECK (is_small(VALUE));
ALTER TABLE t ADD CHECK (i::small > 0) NOT VALID;
--> ERROR 0A000
CREATE INDEX ON t ((i::d));
--> ERROR 0A000
CREATE INDEX ON t (i) WHERE v > 0::d;
--> ERROR 0A000

-- A permanent object cannot use a temporary type.
CREATE DOMAIN pg_temp.brief AS int;
CREATE TEMPORARY TABLE brief_rows (a brief);
CREATE TABLE lasting (a brief);
--> ERROR 0A000
CREATE TABLE lasting AS TABLE brief_rows;
--> ERROR 0A000
CREATE DOMAIN lasting AS brief;
--> ERROR 0A000
CREATE TABLE lasting (a int PRIMARY KEY);
ALTER TABLE lasting ALTER a TYPE brief;
--> ERROR 0A000

-- The expressions of a table cannot name an index.
CREATE SCHEMA movable;
CREATE TABLE names (i text DEFAULT 'lasting_pkey'::regclass::text);
--> ERROR 0A000
CREATE TABLE names (n bigint DEFAULT pg_relation_size('lasting_pkey'));
--> ERROR 0A000
CREATE VIEW names AS SELECT 'lasting_pkey'::text::regclass::text AS i, 'movable'::text::regnamespace::text AS s, 'pg_class'::regclass::text AS c;
TABLE names;
--> lasting_pkey|movable|pg_class

-- Rows of which only some have a domain do not pass for values of the domain. PostgreSQL cannot select their fields.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
SELECT (r).f1::positive FROM (SELECT ROW(1::positive) AS r UNION ALL SELECT ROW(-1)) s;
--> ERROR 23514
SELECT (r).f1::positive FROM (SELECT CASE WHEN false THEN ROW(1::positive) ELSE ROW(-1) END AS r) s;
--> ERROR 23514
SELECT (r).f1::positive FROM (SELECT CASE WHEN true THEN ROW(-1) ELSE ROW(1::positive) END AS r) s;
--> ERROR 23514
SELECT (r).f1::positive FROM (SELECT (ARRAY[ROW(1::positive), ROW(-1)])[2] AS r) s;
--> ERROR 23514
SELECT (r).f1::positive FROM (SELECT (ARRAY[ROW(1::positive)] || ROW(-1))[2] AS r) s;
--> ERROR 23514
SELECT (r).f1::positive FROM (SELECT lag(ROW(1::positive), 1, ROW(-1)) OVER () AS r) s;
--> ERROR 23514
WITH RECURSIVE s (r, n) AS (SELECT ROW(1::positive), 1 UNION ALL SELECT ROW(-1), 2 FROM s WHERE n = 1)
SELECT (r).f1::positive FROM s;
--> ERROR 23514
