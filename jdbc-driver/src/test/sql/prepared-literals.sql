-- A prepared statement keeps the values that its literals had when it was analyzed.
CREATE TABLE events (id int, day date, at timestamptz);
SET TIME ZONE 'UTC';
SET datestyle = 'ISO, MDY';
PREPARE constants AS SELECT date '01/02/2003' = '2003-01-02', timestamptz '2020-01-01 00:00' = '2020-01-01 00:00+00', interval '-1 2:00' = '-22 hours', '{01/02/2003}'::date[] = '{2003-01-02}';
PREPARE converted AS SELECT '01/02/2003'::text::date = '2003-01-02';
PREPARE add (int) AS INSERT INTO events VALUES ($1, '01/02/2003', '2020-01-01 00:00');
SET datestyle = 'ISO, DMY';
SET TIME ZONE 'Asia/Tokyo';
SET intervalstyle = sql_standard;
EXECUTE constants;
EXECUTE converted;
EXECUTE add (1);
-- The same text has other values in another statement.
PREPARE again AS SELECT date '01/02/2003' = '2003-01-02', timestamptz '2020-01-01 00:00' = '2020-01-01 00:00+00', interval '-1 2:00' = '-22 hours', '{01/02/2003}'::date[] = '{2003-01-02}';
EXECUTE again;
-- Only a change of the statement's own tables or of the search path causes another analysis.
CREATE TABLE unrelated (a int);
EXECUTE constants;
EXECUTE add (2);
ALTER TABLE events ADD COLUMN note text;
EXECUTE add (3);
SET datestyle = 'ISO, MDY';
EXECUTE add (4);
SET search_path = public, pg_catalog;
EXECUTE constants;
SELECT id, day::text, (at AT TIME ZONE 'UTC')::text FROM events ORDER BY id;
