-- Indexes stay consistent even if a function is not immutable. CHECK TABLE compares the entries with the rows.
CREATE TABLE rate (factor int);
INSERT INTO rate VALUES (1);
--> COUNT 1
CREATE FUNCTION scaled(n bigint) RETURNS bigint IMMUTABLE LANGUAGE sql AS 'SELECT n * factor FROM rate';
CREATE FUNCTION drawn(n bigint) RETURNS text IMMUTABLE RETURN md5(random()::text);
CREATE FUNCTION day_of(at timestamptz) RETURNS date IMMUTABLE RETURN at::date;
CREATE TABLE t (id int PRIMARY KEY, n int, at timestamptz, note text);
INSERT INTO t SELECT i, i, '2024-01-01 20:00+00', repeat(md5(i::text), i * 3) FROM generate_series(1, 200) i;
--> COUNT 200
SET TIME ZONE 'Asia/Tokyo';
CREATE UNIQUE INDEX by_scale ON t (scaled(n));
CREATE UNIQUE INDEX by_chance ON t (drawn(n)) WHERE scaled(n) <= 100 ONLINE;
CREATE INDEX by_day ON t (day_of(at)) ONLINE;
CREATE INDEX by_keys ON t USING gin (string_to_array(drawn(length(note)), ','));
SET TIME ZONE 'UTC';
SELECT count(*) FROM t WHERE day_of(at) = '2024-01-02';
--> 200

-- An update removes the old entry, and keeps it if the arguments stay the same.
UPDATE rate SET factor = 1000;
--> COUNT 1
UPDATE t SET n = -n WHERE id = 1;
--> COUNT 1
UPDATE t SET note = note || 'x' WHERE id IN (2, 200);
--> COUNT 2
DELETE FROM t WHERE id = 3;
--> COUNT 1
-- @reopen
SELECT id FROM t WHERE scaled(n) IN (1, 2, 3, -1000);
--> 1
--> 2
CHECK TABLE t;
--> OK|by_chance|99|unique index
--> OK|by_day|199|index
--> OK|by_keys|199|index
--> OK|by_scale|199|unique index
--> OK|t|199|rows

-- REINDEX evaluates the functions again.
REINDEX INDEX by_scale;
SELECT id FROM t WHERE scaled(n) IN (2, 4000);
--> 4
UPDATE rate SET factor = 0;
--> COUNT 1
REINDEX INDEX by_scale ONLINE;
--> ERROR XX002
UPDATE rate SET factor = 10;
--> COUNT 1
REINDEX TABLE t ONLINE;
SELECT id FROM t WHERE scaled(n) IN (50, 4000);
--> 5

-- A rewrite keeps the results, unless it changes an argument.
UPDATE rate SET factor = 2;
--> COUNT 1
ALTER TABLE t ADD serial_number serial ONLINE;
ALTER TABLE t ALTER note TYPE text USING note || 'y' ONLINE;
ALTER TABLE t ALTER id TYPE int USING id + 1000 ONLINE;
ALTER TABLE t ALTER at TYPE timestamptz USING at + '1 day';
SELECT id FROM t WHERE scaled(n) = 50;
--> 1005
CHECK TABLE t;
--> OK|by_chance|9|unique index
--> OK|by_day|199|index
--> OK|by_keys|199|index
--> OK|by_scale|199|unique index
--> OK|t|199|rows
ALTER TABLE t ALTER n TYPE int USING n + 1 ONLINE;
SELECT id FROM t WHERE scaled(n) = 50;
--> 1024
ALTER TABLE t ALTER n TYPE bigint USING n + 1 ONLINE;
-- @reopen
SELECT id FROM t WHERE scaled(n) = 50;
--> 1023
CHECK TABLE t;
--> OK|by_chance|47|unique index
--> OK|by_day|199|index
--> OK|by_keys|199|index
--> OK|by_scale|199|unique index
--> OK|t|199|rows

-- A migration builds the index in the background, unless its function reads uncommitted rows.
SET online_ddl = require;
BEGIN;
ALTER TABLE t RENAME n TO m;
CREATE UNIQUE INDEX negative ON t (scaled(-m));
COMMIT;
SELECT id FROM t WHERE scaled(-m) = -50;
--> 1023
BEGIN;
UPDATE rate SET factor = 5;
--> COUNT 1
CREATE INDEX ON t (scaled(m + 1));
--> ERROR 0A000
ROLLBACK;
SET online_ddl = prefer;
CREATE FUNCTION fresh(n bigint) RETURNS bigint IMMUTABLE RETURN n;
BEGIN;
CREATE UNIQUE INDEX replaced ON t (fresh(m));
CREATE OR REPLACE FUNCTION fresh(n bigint) RETURNS bigint IMMUTABLE RETURN abs(n);
COMMIT;
INSERT INTO t (id, m) VALUES (1, -50);
--> ERROR 23505
DROP FUNCTION fresh CASCADE;
RESET online_ddl;
CHECK TABLE t;
--> OK|by_chance|47|unique index
--> OK|by_day|199|index
--> OK|by_keys|199|index
--> OK|by_scale|199|unique index
--> OK|negative|199|unique index
--> OK|t|199|rows

-- A job cannot write, and fails with the error of a function.
CREATE FUNCTION writes() RETURNS int LANGUAGE sql AS 'UPDATE rate SET factor = 3 RETURNING 1';
CREATE FUNCTION hides(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN n + writes(); END';
CREATE INDEX ON t (hides(id)) ONLINE;
--> ERROR 25006

-- A build finds unqualified functions in the schema of their caller, even with the empty path of a dump.
CREATE EXTENSION unaccent;
CREATE FUNCTION inner_key(s text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS 'DECLARE r text := s; BEGIN RETURN r; END';
CREATE FUNCTION outer_key(s text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT inner_key(unaccent('unaccent', s)) $$;
CREATE TABLE word AS SELECT 'É' AS s;
--> COUNT 1
SET search_path = '';
CREATE UNIQUE INDEX ON public.word (public.outer_key(s));
RESET search_path;
CREATE OR REPLACE FUNCTION inner_key(s text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS 'DECLARE r text := lower(s); BEGIN RETURN r; END';
INSERT INTO word VALUES ('e');
--> ERROR 23505

-- PostgreSQL would keep entries of the old type.
CREATE TYPE pair AS (a int, b int);
CREATE FUNCTION to_pair(s text) RETURNS pair LANGUAGE plpgsql IMMUTABLE AS 'DECLARE p pair; BEGIN p.a := length(s); RETURN p; END';
CREATE INDEX ON word (to_pair(s));
ALTER TYPE pair ALTER ATTRIBUTE a TYPE text;
--> ERROR 0A000
