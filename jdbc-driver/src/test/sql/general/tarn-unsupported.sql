-- Valid PostgreSQL that Tarn does not implement is not a syntax error.
CREATE TABLE t (a int);
CREATE OR REPLACE FUNCTION f() RETURNS int AS 'library', 'f' LANGUAGE c;
--> ERROR 0A000
DO $$ BEGIN CREATE CONVERSION c FOR 'UTF8' TO 'LATIN1' FROM f; EXCEPTION WHEN others THEN NULL; END $$;
--> ERROR 0A000
SELECT 'a' COLLATE "en_US";
--> ERROR 0A000
CREATE RULE r AS ON INSERT TO t DO NOTHING;
--> ERROR 0A000
ALTER EXTENSION plpgsql ADD TABLE t;
--> ERROR 0A000
CREATE CONVERSION c FOR 'UTF8' TO 'LATIN1' FROM f;
--> ERROR 0A000
CREATE TABLE c () INHERITS (t);
--> ERROR 0A000
CREATE TABLE c (a int[]) PARTITION BY HASH (a);
--> ERROR 0A000
CREATE TABLE c (a int4range, EXCLUDE USING gist (a WITH -|-));
--> ERROR 0A000
CREATE TABLE c (a int4multirange, EXCLUDE USING gist (a WITH &&));
--> ERROR 0A000
CREATE TABLE c (a int4range, b int4range, EXCLUDE USING gist (a WITH &&, b WITH &&));
--> ERROR 0A000
CREATE TYPE r AS RANGE (subtype = int, canonical = f);
--> ERROR 0A000
CREATE TYPE r AS RANGE (subtype = int[]);
--> ERROR 0A000
SELECT point(1, 2) + point(1, 2);
--> ERROR 0A000
CREATE TABLE c (a box);
--> ERROR 0A000
CREATE TEXT SEARCH CONFIGURATION c (COPY = english);
--> ERROR 0A000
CREATE TEXT SEARCH DICTIONARY d (TEMPLATE = simple);
--> ERROR 0A000
CREATE POLICY p ON t USING (ctid = '(0,1)');
--> ERROR 0A000
GRANT SELECT (ctid) ON t TO public;
--> ERROR 0A000
DECLARE c SCROLL CURSOR FOR SELECT 1;
--> ERROR 0A000
SELECT * FROM t TABLESAMPLE SYSTEM (1);
--> ERROR 0A000
SELECT 'a' COLLATE "de_DE";
--> ERROR 0A000
SELECT to_tsvector('turkish', 'a');
--> ERROR 0A000
SELECT xmlelement(NAME a);
--> ERROR 0A000
EXPLAIN (FORMAT YAML) SELECT 1;
--> ERROR 0A000
SELECT xmin FROM t;
--> ERROR 0A000
ALTER TABLE t ADD CHECK (t IS NOT NULL);
--> ERROR 0A000
CREATE INDEX ON t (a) WHERE t.* IS NOT NULL;
--> ERROR 0A000
CREATE VIEW addressed AS SELECT ctid AS address, a FROM t;
SELECT is_updatable FROM information_schema.views WHERE table_name = 'addressed';
--> YES
UPDATE addressed SET a = 1;
--> ERROR 0A000
CREATE FUNCTION locate() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM NEW.ctid; RETURN NEW; END $$;
CREATE TABLE located (a int);
CREATE TRIGGER locate AFTER INSERT ON located FOR EACH ROW EXECUTE FUNCTION locate();
INSERT INTO located VALUES (1);
--> ERROR 0A000
SELECT pg_switch_wal();
--> ERROR 0A000

-- These would otherwise differ silently from PostgreSQL.
SET TIME ZONE 'Asia/Seoul';
SELECT TIMESTAMPTZ '1960-01-01 12:00 KST';
--> ERROR 0A000
SET TIME ZONE 'Europe/Minsk';
SELECT to_char(timestamptz '2024-01-01', 'TZ');
--> ERROR 0A000
SET TIME ZONE 'America/New_York';
SELECT to_char(timestamptz '1944-01-01', 'TZ');
--> ERROR 0A000
SET TIME ZONE 'UTC';
SELECT upper('é') COLLATE "C";
--> É
SELECT ARRAY[x, y] FROM (SELECT 1 AS a) x, (SELECT 2 AS b) y;
--> ERROR 0A000
SELECT greatest(x, y) FROM (SELECT 1 AS a) x, (SELECT 2 AS b) y;
--> ERROR 0A000
SELECT ROW(DATE '2026-01-01') UNION ALL SELECT ROW(TIMESTAMP '2026-01-01');
--> ERROR 0A000
SELECT (SELECT max(m) FROM (SELECT o.n + 1 AS m GROUP BY ROLLUP (o.n)) i) FROM (VALUES (1)) o (n);
--> ERROR 0A000
SET TIME ZONE 'Europe/Istanbul';
SELECT to_char(TIMESTAMPTZ '2010-01-01', 'TZ');
--> ERROR 0A000
CREATE SCHEMA nested CREATE TABLE t (n int);
--> ERROR 0A000
DELETE FROM pg_class;
--> ERROR 0A000
GRANT pg_read_server_files TO CURRENT_USER;
--> ERROR 0A000

CREATE TABLE with_xmax (id int);
UPDATE with_xmax SET id = 1 RETURNING xmax;
--> ERROR 0A000
INSERT INTO with_xmax VALUES (1) RETURNING (SELECT xmax FROM with_xmax);
--> ERROR 0A000
SELECT * FROM generate_series(1, 3) g, LATERAL ROWS FROM (random(), generate_series(1, g)) x;
--> ERROR 0A000
ALTER DEFAULT PRIVILEGES GRANT USAGE ON TYPES TO PUBLIC;
--> ERROR 0A000
CREATE TABLE zones (area public.geometry(Polygon, 4326));
--> ERROR 0A000
ALTER DATABASE tarn SET search_path FROM CURRENT;
--> ERROR 0A000
CREATE TABLE toasted (a text) WITH (toast.autovacuum_enabled = false);
--> ERROR 0A000
DROP AGGREGATE x(*);
--> ERROR 0A000
ALTER AGGREGATE x(int ORDER BY int) RENAME TO y;
--> ERROR 0A000
CREATE AGGREGATE sized(int) (SFUNC = int4pl, STYPE = int, SSPACE = 16);
--> ERROR 0A000
CREATE TABLE filled (a int);
CREATE UNIQUE INDEX filled_index ON filled (a) WITH (fillfactor = 60);
ALTER TABLE filled ADD PRIMARY KEY USING INDEX filled_index;
--> ERROR 0A000
CREATE DOMAIN ascii_text AS text COLLATE "C";
ALTER TABLE filled ADD b ascii_text COLLATE "default";
--> ERROR 0A000
CREATE TABLE whole (a int, s text);
SELECT (whole).ctid FROM whole;
--> ERROR 0A000
SELECT tableoid(whole) FROM whole;
--> ERROR 0A000
SELECT JSON_ARRAY(SELECT s FROM whole FORMAT JSON);
--> ERROR 0A000
SELECT "numeric"(1.234, 327686);
--> ERROR 0A000
SELECT ROW(a, s) BETWEEN whole AND ROW(1, 'a') FROM whole;
--> ERROR 0A000
CREATE INDEX ON whole (s COLLATE "C");
ALTER TABLE whole ALTER s TYPE text COLLATE "C";
ALTER TABLE whole ALTER s TYPE text COLLATE "default";
--> ERROR 0A000
CREATE TABLE lowered (s text COLLATE "C");
CREATE INDEX ON lowered (lower(s) COLLATE "default");
ALTER TABLE lowered ALTER s TYPE text;
ALTER TABLE lowered ALTER s TYPE text COLLATE "C";
--> ERROR 0A000
SHOW shared_buffers;
--> ERROR 0A000
SET max_stack_depth = '4MB';
--> ERROR 0A000
SELECT current_setting('data_directory');
--> ERROR 0A000
SELECT NULL::pg_class;
--> ERROR 0A000
SELECT NULL::lseg;
--> ERROR 0A000
ALTER DEFAULT PRIVILEGES GRANT SELECT ON LARGE OBJECTS TO PUBLIC;
--> ERROR 0A000
REINDEX SYSTEM;
--> ERROR 0A000

SELECT int4pl(1, 2);
--> ERROR 0A000
REINDEX SCHEMA CONCURRENTLY public;
--> ERROR 0A000

-- Stored SQL cannot list the columns of an aliased join if their names repeat.
CREATE TABLE covered (a int, b int, c int);
CREATE VIEW by_join AS SELECT j::text FROM ((covered CROSS JOIN (SELECT 1 a) s) i CROSS JOIN (SELECT 1 d) r) j;
ALTER TABLE covered DROP c CASCADE;
--> ERROR 0A000
SELECT xmlparse(DOCUMENT '<a/>');
--> ERROR 0A000
SELECT xmlroot('<a/>', VERSION '1.0');
--> ERROR 0A000
SELECT xmlforest(a, b, c, a, b, c, abs(a) AS x) FROM covered;
--> ERROR 0A000
SET XML OPTION DOCUMENT;
--> ERROR 0A000
SELECT pg_terminate_backend(1, 100);
--> ERROR 0A000

-- PostgreSQL matches grouping keys as they are written, including their implicit casts.
SELECT a + 1::bigint FROM (VALUES (1)) v (a) GROUP BY GROUPING SETS (a::bigint, a);
--> ERROR 0A000
SELECT a || 'z' FROM (VALUES ('x'::varchar)) v (a) GROUP BY GROUPING SETS (a::text, a);
--> ERROR 0A000
SELECT CASE a WHEN 1 THEN 1 END FROM (VALUES (1)) v (a) GROUP BY GROUPING SETS (a = 1, a);
--> ERROR 0A000

-- In PostgreSQL, such a literal is a citext with a collation.
CREATE EXTENSION IF NOT EXISTS citext;
SELECT 'a'::citext < 'B' COLLATE "C";
--> ERROR 0A000
SELECT 'a'::citext IN ('A' COLLATE "C", 'b');
--> ERROR 0A000
SELECT 'a'::citext LIKE 'A' COLLATE "C";
--> ERROR 0A000
SELECT greatest('a'::citext, 'B' COLLATE "C");
--> ERROR 0A000
CREATE SUBSCRIPTION s CONNECTION '' PUBLICATION p;
--> ERROR 0A000
SELECT * FROM pg_create_logical_replication_slot('s', 'test_decoding');
--> ERROR 0A000
CREATE PUBLICATION p FOR TABLE t TO 'file:///t' EVERY;
--> ERROR 42601
