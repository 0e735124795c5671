-- IntervalStyle
SET TIME ZONE 'UTC';
CREATE TABLE spans (id int PRIMARY KEY, v interval);
INSERT INTO spans VALUES (1, '0'), (2, '14 months'), (3, '-3 days -04:05:06.5'), (4, '-1 year 1 day -1 second'), (5, '1 min -0.25 s'), (6, '-1 day 1 hour');
--> COUNT 6
SET intervalstyle = iso_8601;
SELECT v, v::text::interval = v FROM spans ORDER BY id;
--> PT0S|true
--> P1Y2M|true
--> P-3DT-4H-5M-6.5S|true
--> P-1Y1DT-1S|true
--> PT59.75S|true
--> P-1DT1H|true
SELECT '90 minutes'::interval::text, ARRAY[interval '1 day']::text[], ROW(interval '1 day'), to_json(interval '1 day'), 'in ' || interval '1 day';
--> PT1H30M|{P1D}|(P1D)|"P1D"|in P1D
SET intervalstyle = postgres_verbose;
SELECT v, v::text::interval = v FROM spans ORDER BY id;
--> @ 0|true
--> @ 1 year 2 mons|true
--> @ 3 days 4 hours 5 mins 6.5 secs ago|true
--> @ 1 year -1 days 1 sec ago|true
--> @ 59.75 secs|true
--> @ 1 day -1 hours ago|true
SET intervalstyle = sql_standard;
SELECT v, v::text::interval = v FROM spans ORDER BY id;
--> 0|true
--> 1-2|true
--> -3 4:05:06.5|true
--> -1-0 +1 -0:00:01|true
--> 0:00:59.75|true
--> +0-0 -1 +1:00:00|true
SELECT extract(epoch FROM interval '-1 2:00:00'), extract(epoch FROM interval '-1 +2:00:00');
--> -93600.000000|-79200.000000
RESET intervalstyle;
SELECT extract(epoch FROM interval '-1 2:00:00'), extract(epoch FROM interval '-1 +2:00:00');
--> -79200.000000|-79200.000000
SELECT '90 minutes'::interval::text, ARRAY[interval '1 day']::text[], ROW(interval '1 day'), to_json(interval '1 day'), 'in ' || interval '1 day';
--> 01:30:00|{"1 day"}|("1 day")|"1 day"|in 1 day
SET intervalstyle = other;
--> ERROR 22023

-- bytea_output and extra_float_digits
BEGIN;
SET LOCAL bytea_output = 'escape';
SET LOCAL extra_float_digits = 0;
SELECT '\x00415c7fff'::bytea::text, ARRAY['\x01'::bytea], concat('\x41'::bytea), (0.1::float8 + 0.2)::text, (1 / 3::real)::real::text;
--> \000A\\\177\377|{"\\001"}|A|0.3|0.333333
SET LOCAL extra_float_digits = -12;
SELECT ARRAY[1234.5, 123.45, 0]::float8[], 25::real::text, to_json(pi());
--> {1.23e+03,123,0}|2e+01|3.14
COMMIT;
SELECT '\x41'::bytea::text, (0.1::float8 + 0.2)::text;
--> \x41|0.30000000000000004
SET extra_float_digits = 4;
--> ERROR 22023

-- The order of date fields applies to each execution of a statement, but not to stored definitions.
CREATE TABLE days (d date, label text);
CREATE FUNCTION first_day() RETURNS date LANGUAGE sql AS $$ SELECT date '03/04/05' $$;
SELECT first_day(), '03/04/05'::text::date, '{03/04/05}'::date[];
--> 2005-03-04|2005-03-04|{2005-03-04}
SET datestyle = 'ISO, DMY';
SELECT first_day(), '03/04/05'::text::date, '{03/04/05}'::date[];
--> 2005-04-03|2005-04-03|{2005-04-03}
ALTER TABLE days ALTER d SET DEFAULT '25/12/2020';
CREATE VIEW fixed AS SELECT date '01/02/2020' AS d;
INSERT INTO days VALUES ('01/02/2021', 'a');
--> COUNT 1
INSERT INTO days VALUES ('02/03/2021', 'b');
--> COUNT 1
INSERT INTO days VALUES ('03/04/2021', 'c');
--> COUNT 1
SELECT d FROM json_to_record('{"d": "01/02/2020"}') AS r (d date);
--> 2020-02-01
SET datestyle = ymd;
SELECT first_day(), date '05-Jan-2020', date '05-Jan-20';
--> 2003-04-05|2020-01-05|2005-01-20
RESET datestyle;
INSERT INTO days VALUES ('03/04/2021', 'd');
--> COUNT 1
INSERT INTO days (label) VALUES ('e');
--> COUNT 1
SELECT * FROM days ORDER BY label;
--> 2021-02-01|a
--> 2021-03-02|b
--> 2021-04-03|c
--> 2021-03-04|d
--> 2020-12-25|e
SELECT * FROM fixed;
--> 2020-02-01
SELECT date '25/12/2020';
--> ERROR 22008
SET datestyle = 'ISO, SQL';
--> ERROR 22023

-- Other date formats. The PostgreSQL driver disconnects if it sees one, so a function sets them.
CREATE FUNCTION printed(style text) RETURNS text LANGUAGE plpgsql SET datestyle = 'ISO, MDY' SET timezone = 'Europe/Berlin' AS $$
BEGIN
    PERFORM set_config('datestyle', style, true);
--> ERROR 42601
    RETURN concat_ws('; ', current_setting('datestyle'), date '2021-03-04', timestamp '0044-03-15 01:02:03.5 BC',
        timestamptz '2021-07-04 12:00+00', daterange('2021-03-04', NULL), to_json(date '2021-03-04'));
--> ERROR 42601
END $$;
--> ERROR 42601
SELECT printed(style) FROM unnest('{german, sql, "sql,european", postgres, "postgres,dmy"}'::text[]) AS style;
--> ERROR 42883

-- Offsets as time zones
SET TIME ZONE INTERVAL '-03:30' HOUR TO MINUTE;
SELECT current_setting('timezone'), timestamptz '2020-01-01 00:00+00'::text;
--> <-03:30>+03:30|2019-12-31 20:30:00-03:30
BEGIN;
SET TIME ZONE INTERVAL '2' HOUR;
SELECT current_setting('timezone'), timestamptz '2020-01-01 00:00+00'::text;
--> <+02>-02|2020-01-01 02:00:00+02
ROLLBACK;
SELECT current_setting('timezone'), timestamptz '2020-01-01 00:00+00'::text;
--> <-03:30>+03:30|2019-12-31 20:30:00-03:30
SET TIME ZONE -8;
SELECT set_config('timezone', current_setting('timezone'), false), timestamptz '2020-01-01 00:00+00'::text;
--> <-08>+08|2019-12-31 16:00:00-08
SET TIME ZONE INTERVAL '1 day';
--> ERROR 22023

-- Hints are validated and shown.
SET enable_seqscan = false;
SET random_page_cost = 1.10;
SET effective_cache_size = 131072;
SET maintenance_work_mem = '1.5GB';
SET tcp_keepalives_count = 0;
SET constraint_exclusion = true;
SELECT current_setting(name) FROM unnest('{enable_seqscan, random_page_cost, effective_cache_size, maintenance_work_mem, constraint_exclusion}'::text[]) AS name;
--> 1.1
--> 1536MB
--> 1GB
--> off
--> on
SET enable_sort = maybe;
--> ERROR 22023
SET seq_page_cost = -1;
--> ERROR 22023
SET temp_buffers = '1 min';
--> ERROR 22023
SET plan_cache_mode = never;
--> ERROR 22023
RESET ALL;
SHOW enable_seqscan;
--> on
BEGIN ISOLATION LEVEL READ UNCOMMITTED;
SHOW transaction_isolation;
--> read uncommitted
COMMIT;
SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ UNCOMMITTED;
SHOW default_transaction_isolation;
--> read uncommitted
SHOW TRANSACTION ISOLATION LEVEL;
--> read uncommitted

-- Abbreviations of zones
SET TIME ZONE -1.5;
SELECT to_char(timestamptz '2020-01-01 00:00+00', 'TZ'), to_char(interval '-2 months', 'FMRM'), to_char(interval '-1 year', 'FMRM');
--> -01:30|XI|I
SET TIME ZONE 'UTC';
SELECT (t || ' MSK')::timestamptz::text, (t::timestamptz AT TIME ZONE 'MSK')::text
FROM unnest('{2011-03-26 23:30, 2011-03-27 02:30, 2012-07-01 00:00, 2014-10-26 00:30, 2014-10-26 01:30}'::text[]) AS t;
--> 2011-03-26 20:30:00+00|2011-03-27 03:30:00
--> 2011-03-26 22:30:00+00|2011-03-27 06:30:00
--> 2012-06-30 20:00:00+00|2012-07-01 04:00:00
--> 2014-10-25 20:30:00+00|2014-10-26 03:30:00
--> 2014-10-25 22:30:00+00|2014-10-26 04:30:00

-- Numbers
SET TIME ZONE -17;
SELECT timestamptz '2020-01-01 00:00+00'::text;
--> 2019-12-31 07:00:00-17
SET TIME ZONE '.5';
SELECT timestamptz '2020-01-01 00:00+00'::text;
--> 2020-01-01 00:30:00+00:30
SET TIME ZONE 'UTC';
SET lock_timeout = '1.5s';
SET work_mem = '1.5MB';
SET geqo_effort = '010';
SELECT current_setting('lock_timeout'), current_setting('work_mem'), current_setting('geqo_effort');
--> 1500ms|1536kB|8

-- An index or a generated column cannot depend on the format of dates
CREATE INDEX ON days ((d::text));
--> ERROR 42P17
CREATE INDEX ON days ((d || label));
--> ERROR 42P17
CREATE INDEX ON days (d) WHERE label::interval > '1 day';
--> ERROR 42P17
ALTER TABLE days ADD parsed date GENERATED ALWAYS AS (label::date) STORED;
--> ERROR 42P17
CREATE FUNCTION day_text(date) RETURNS text IMMUTABLE RETURN $1::text;
CREATE INDEX ON days (day_text(d)) WHERE d > '01/02/2020';
ALTER TABLE days ADD printed text GENERATED ALWAYS AS (day_text(d)) STORED;
CREATE TABLE counts (n int);
CREATE INDEX ON counts ((n::text));
ALTER TABLE counts ALTER n TYPE interval USING make_interval(days => n);
--> ERROR 42P17

-- The catalog abbreviates zones as to_char does
SELECT abbrev FROM pg_timezone_names WHERE name IN ('Asia/Dubai', 'Asia/Kolkata', 'Europe/Minsk') ORDER BY name;
--> +04
--> IST
--> +03

-- Numbers with fractions and units, and their form in pg_settings.
RESET ALL;
SET statement_timeout = '1.5min';
SET lock_timeout = '2600us';
SET work_mem = '1.5MB';
SELECT name, current_setting(name), setting, unit, vartype FROM pg_settings WHERE name IN ('statement_timeout',
    'lock_timeout', 'work_mem', 'temp_buffers', 'enable_seqscan', 'random_page_cost', 'IntervalStyle', 'DateStyle',
    'max_identifier_length', 'standard_conforming_strings', 'client_min_messages') ORDER BY 1;
--> DateStyle|ISO, MDY|ISO, MDY|NULL|string
--> IntervalStyle|postgres|postgres|NULL|enum
--> client_min_messages|notice|notice|NULL|enum
--> enable_seqscan|on|on|NULL|bool
--> lock_timeout|3ms|3|ms|integer
--> max_identifier_length|63|63|NULL|integer
--> random_page_cost|4|4|NULL|real
--> standard_conforming_strings|on|on|NULL|bool
--> statement_timeout|90s|90000|ms|integer
--> temp_buffers|8MB|1024|8kB|integer
--> work_mem|1536kB|1536|kB|integer
RESET ALL;
BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE;
COMMIT;
SET SESSION CHARACTERISTICS AS TRANSACTION NOT DEFERRABLE;

-- Job queues read the thresholds of autovacuum.
SELECT current_setting('autovacuum_naptime')::interval > '0', current_setting('autovacuum_vacuum_threshold'),
    current_setting('autovacuum_vacuum_scale_factor');
--> true|50|0.2

-- The other columns of pg_settings.
RESET ALL;
SELECT name, category, context, vartype, unit, min_val, max_val, enumvals, boot_val, pending_restart FROM pg_settings
    WHERE name IN ('statement_timeout', 'default_transaction_isolation', 'IntervalStyle', 'seq_page_cost', 'temp_buffers',
    'enable_sort', 'max_index_keys', 'track_counts', 'vacuum_cost_delay', 'extra_float_digits');
--> IntervalStyle|Client Connection Defaults / Locale and Formatting|user|enum|NULL|NULL|NULL|{postgres,postgres_verbose,sql_standard,iso_8601}|postgres|false
--> default_transaction_isolation|Client Connection Defaults / Statement Behavior|user|enum|NULL|NULL|NULL|{serializable,"repeatable read","read committed","read uncommitted"}|read committed|false
--> enable_sort|Query Tuning / Planner Method Configuration|user|bool|NULL|NULL|NULL|NULL|on|false
--> extra_float_digits|Client Connection Defaults / Locale and Formatting|user|integer|NULL|-15|3|NULL|1|false
--> max_index_keys|Preset Options|internal|integer|NULL|32|32|NULL|32|false
--> seq_page_cost|Query Tuning / Planner Cost Constants|user|real|NULL|0|1.79769e+308|NULL|1|false
--> statement_timeout|Client Connection Defaults / Statement Behavior|user|integer|ms|0|2147483647|NULL|0|false
--> temp_buffers|Resource Usage / Memory|user|integer|8kB|100|1073741823|NULL|1024|false
--> track_counts|Statistics / Cumulative Query and Index Statistics|superuser|bool|NULL|NULL|NULL|NULL|on|false
--> vacuum_cost_delay|Vacuuming / Cost-Based Vacuum Delay|user|real|ms|0|100|NULL|0|false
SET app.hidden = 1;
SELECT count(*) FROM pg_settings WHERE short_desc IS NULL OR category IS NULL OR source IS NULL
    OR name IN ('app.hidden', 'role', 'is_superuser', 'session_authorization');
--> 0
CREATE VIEW sources AS SELECT name, setting, reset_val, source FROM pg_settings
    WHERE name IN ('enable_sort', 'statement_timeout');
SET enable_sort = on;
BEGIN;
SET LOCAL statement_timeout = '1h';
RESET enable_sort;
TABLE sources;
--> enable_sort|on|on|default
--> statement_timeout|3600000|0|session
ROLLBACK;
TABLE sources;
--> enable_sort|on|on|session
--> statement_timeout|0|0|default
SET wal_level = logical;
--> ERROR 55P02
SET max_index_keys = 32;
--> ERROR 55P02
RESET ALL;
TABLE sources;
--> enable_sort|on|on|default
--> statement_timeout|0|0|default
SET deadlock_timeout = '2s';
SHOW deadlock_timeout;
--> 2s
CREATE USER setting_reader;
SET ROLE setting_reader;
SET deadlock_timeout = '3s';
--> ERROR 42501
SET lc_messages = 'C';
--> ERROR 42501
RESET ROLE;
DROP USER setting_reader;

-- The application name is truncated and then escaped.
SELECT set_config('application_name', repeat('x', 30000), false) = repeat('x', 63);
--> true
SET application_name = E'a\tb\u00e9';
SHOW application_name;
--> a\x09b\xc3\xa9
SELECT length(set_config('application_name', repeat(E'\u00e9', 40), false));
--> 248
BEGIN;
SET application_name = 'other';
ROLLBACK;
SELECT length(current_setting('application_name'));
--> 248
