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
CREATE TABLE shapes (p point);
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
