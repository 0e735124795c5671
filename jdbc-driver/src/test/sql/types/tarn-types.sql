-- The names of java.sql.Types
CREATE TABLE aliases (a TINYINT, b DOUBLE, c LONGVARCHAR, d NVARCHAR(3), e CLOB, f BLOB, g LONGVARBINARY, h BINARY(2));
SELECT string_agg(udt_name, ' ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 'aliases';
--> int2 float8 text varchar text bytea bytea bytea
INSERT INTO aliases (h) VALUES ('\x010203');
--> ERROR 22001

-- Unsupported types and values
CREATE DOMAIN list AS int[];
SELECT ARRAY['{1}'::list];
--> ERROR 0A000
SELECT ARRAY(SELECT '{1}'::list);
--> ERROR 0A000
SELECT '{}'::list[];
--> ERROR 0A000
SELECT 'infinity'::interval;
--> ERROR 0A000
CREATE TABLE shapes (p polygon);
--> ERROR 0A000
SELECT (repeat('[', 501) || repeat(']', 501))::jsonb;
--> ERROR 54001
SELECT length((repeat('[', 500) || repeat(']', 500))::jsonb::text);
--> 1000

-- Online indexes on the new types survive a checkpoint and later changes to an enum.
CREATE TYPE state AS ENUM ('new', 'done');
CREATE TABLE job (id int PRIMARY KEY, s state, doc jsonb, open boolean GENERATED ALWAYS AS (s = 'new'::state) STORED);
INSERT INTO job (id, s, doc) SELECT g, 'new', jsonb_build_object('n', g) FROM generate_series(1, 100) g;
--> COUNT 100
CREATE UNIQUE INDEX CONCURRENTLY job_n ON job (((doc ->> 'n')::numeric)) WHERE s = ANY ('{new}');
CHECKPOINT;
BEGIN;
INSERT INTO job (id, s, doc) VALUES (101, 'new', '{"n": 101}');
--> COUNT 1
ALTER TYPE state ADD VALUE 'draft' BEFORE 'new';
ALTER TYPE state RENAME VALUE 'new' TO 'queued';
INSERT INTO job (id, s, doc) VALUES (102, 'draft', '{"n": 1}');
--> COUNT 1
COMMIT;
-- @reopen
INSERT INTO job (id, s, doc) VALUES (103, 'queued', '{"n": 101.0}');
--> ERROR 23505
SELECT s, open FROM job WHERE id > 100 ORDER BY s;
--> draft|false
--> queued|true

-- Grouping sets whose results would differ from PostgreSQL's
SELECT rank(a) WITHIN GROUP (ORDER BY b) FROM (VALUES (1, 2)) AS v (a, b) GROUP BY ROLLUP (a);
--> ERROR 0A000
SELECT a AS x, a AS y FROM (VALUES (1)) AS v (a) GROUP BY x, ROLLUP (y);
--> ERROR 0A000
SELECT '-2147483648 months -2147483648 days -9223372036854775808 us'::interval;
--> ERROR 0A000
SET TIME ZONE 'CST7CDT,M4.1.0,M10.5.0';
--> ERROR 0A000

-- In PostgreSQL, the letters of a POSIX session zone become an abbreviation for its offset.
SELECT '2020-01-01 UTC'::timestamptz < now();
--> true
SET TimeZone = 'UTC-2';
SELECT to_char('2020-01-01 GMT'::timestamptz, 'HH24 TZ');
--> 02 UTC
SELECT '2020-01-01 UTC'::timestamptz < now();
--> ERROR 0A000
SELECT now() AT TIME ZONE 'UTC';
--> ERROR 0A000
SET TimeZone = 'CST-8';
--> ERROR 0A000
SET TimeZone = 'JST-9';
SELECT to_char(now(), 'TZ');
--> ERROR 0A000
RESET TimeZone;

SELECT percentile_disc(random()) WITHIN GROUP (ORDER BY n) FROM generate_series(1, 3) n;
--> ERROR 0A000

-- PostgreSQL rejects the type of the field, and Tarn checks its value.
CREATE DOMAIN above_zero AS int CHECK (VALUE > 0);
SELECT v FROM unnest(ARRAY[ROW(-1)]) x (v above_zero);
--> ERROR 23514

-- In an index, UTC has one meaning.
CREATE TABLE moments (z timestamptz);
CREATE FUNCTION is_recent(z timestamptz) RETURNS bool IMMUTABLE LANGUAGE sql AS $$SELECT z > '2020-01-01 UTC'$$;
CREATE INDEX ON moments (is_recent(z)) WHERE z > '2000-01-01 GMT';
SET TimeZone = 'GMT-8';
SELECT pg_get_expr(indpred, indrelid) FROM pg_index WHERE indrelid = 'moments'::regclass;
--> (z > '2000-01-01 08:00:00+08'::timestamp with time zone)
RESET TimeZone;
INSERT INTO moments VALUES ('2019-12-31 20:00+00');
--> COUNT 1
CREATE INDEX ON moments ((z AT TIME ZONE 'GMT'));
SET enable_seqscan = off;
SELECT count(*) FROM moments WHERE z AT TIME ZONE 'GMT' = '2020-01-01 04:00';
--> 0
SET TimeZone = 'GMT-8';
SELECT count(*) FROM moments WHERE z AT TIME ZONE 'GMT' = '2020-01-01 04:00';
--> ERROR 0A000
RESET TimeZone;
RESET enable_seqscan;

-- A column definition list cannot restrict the values in existing records.
CREATE DOMAIN two_letters AS varchar(2);
SELECT v FROM unnest(ARRAY[ROW('abc'::varchar)]) x (v two_letters);
--> ERROR 0A000
SELECT v FROM ROWS FROM (unnest(ARRAY[ROW(1.25)]) AS (v numeric(3, 1)));
--> ERROR 0A000
SELECT v FROM json_populate_record(ROW(1), '{"f1": 2}') x (v int);
--> ERROR 0A000

-- An index that the session cannot use does not disable the table's other indexes.
CREATE TABLE events (z timestamptz, name text);
CREATE INDEX ON events ((z AT TIME ZONE name));
CREATE INDEX events_lower ON events (lower(name));
SET TimeZone = 'Asia/Kolkata';
SET enable_seqscan = off;
DO $$DECLARE line text; BEGIN FOR line IN EXPLAIN SELECT * FROM events WHERE lower(name) = 'utc' LOOP
  IF line LIKE '%events_lower%' THEN RETURN; END IF; END LOOP; RAISE 'index is not used'; END$$;
RESET TimeZone;
RESET enable_seqscan;

-- PostgreSQL returns a record whose values exceed the column definition list.
CREATE FUNCTION whole_record() RETURNS record LANGUAGE sql AS $$SELECT ROW(1.55, 'abc'::text)$$;
SELECT * FROM whole_record() x (a numeric(3, 1), b text);
--> ERROR 0A000
SELECT * FROM whole_record() x (a numeric, b varchar(2));
--> ERROR 0A000

-- PostgreSQL computes the entries of a unique index with the session's meaning of an abbreviation.
CREATE TABLE local_times (z timestamptz, name text);
CREATE UNIQUE INDEX ON local_times ((z AT TIME ZONE name)) WHERE name <> 'unknown';
SET TimeZone = 'Asia/Shanghai';
INSERT INTO local_times VALUES ('2020-01-01 00:00+00', 'EST'), ('2020-01-01 00:00+00', 'unknown');
--> COUNT 2
INSERT INTO local_times VALUES ('2020-01-01 00:00+00', 'CST');
--> ERROR 0A000
UPDATE local_times SET name = 'CST' WHERE name = 'EST';
--> ERROR 0A000
SET TimeZone = 'UTC';
INSERT INTO local_times VALUES ('2020-01-01 00:00+00', 'CST');
--> COUNT 1
SET TimeZone = 'Asia/Shanghai';
CREATE UNIQUE INDEX ON local_times ((z AT TIME ZONE name)) WHERE name = 'CST';
--> ERROR 0A000
CREATE UNIQUE INDEX CONCURRENTLY ON local_times (name, (z AT TIME ZONE 'CST'));
--> ERROR 0A000
CREATE UNIQUE INDEX ON local_times ((z AT TIME ZONE name)) WHERE name = 'EST';
BEGIN;
CREATE TABLE new_times (z timestamptz, name text);
CREATE UNIQUE INDEX ON new_times ((z AT TIME ZONE name));
COMMIT;
RESET TimeZone;

-- PostgreSQL sends an untyped field with the type unknown.
SELECT record_send(ROW(1, 'a'));
--> ERROR 0A000
SELECT record_send(ROW(ROW(NULL)));
--> ERROR 0A000

-- A value must not outlive its label. PostgreSQL rejects any use of an uncommitted label.
CREATE TYPE phase AS ENUM ('first');
CREATE TABLE phases (p phase);
DO $$DECLARE x phase; BEGIN
  BEGIN ALTER TYPE phase ADD VALUE 'lost'; x := 'lost'; RAISE 'undo'; EXCEPTION WHEN OTHERS THEN END; ALTER
  TYPE phase ADD VALUE 'next'; INSERT INTO phases VALUES (x); END$$;
--> ERROR 0A000
DO $$DECLARE x record; BEGIN BEGIN
  BEGIN ALTER TYPE phase ADD VALUE 'lost'; SELECT ARRAY['lost'::phase] INTO x; RAISE 'undo'; EXCEPTION
  WHEN division_by_zero THEN END; EXCEPTION WHEN OTHERS THEN END; END$$;
--> ERROR 0A000
DO $$DECLARE x phases; BEGIN ALTER TYPE phase ADD VALUE 'lost'; x.p := 'lost'; ROLLBACK; END$$;
--> ERROR 0A000
CREATE FUNCTION lost_phases() RETURNS SETOF phase LANGUAGE plpgsql AS $$BEGIN
  ALTER TYPE phase ADD VALUE 'lost'; RETURN NEXT 'lost'; RAISE 'undo'; EXCEPTION
  WHEN OTHERS THEN ALTER TYPE phase ADD VALUE 'next'; END$$;
SELECT lost_phases();
--> ERROR 0A000

-- PostgreSQL prints the rows of a held cursor with the current fields and labels.
INSERT INTO phases VALUES ('first'), ('first');
--> COUNT 2
DECLARE nested_rows CURSOR WITH HOLD FOR SELECT ROW(phases) FROM phases;
DECLARE labels CURSOR WITH HOLD FOR TABLE phases;
ALTER TABLE phases ADD n int;
ALTER TYPE phase ADD VALUE 'second';
FETCH nested_rows;
--> ERROR 0A000
FETCH labels;
--> first
ALTER TYPE phase RENAME VALUE 'first' TO 'initial';
FETCH labels;
--> ERROR 0A000
