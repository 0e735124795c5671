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
--> true|true|true|true
EXECUTE converted;
--> false
EXECUTE add (1);
--> COUNT 1
-- The same text has other values in another statement.
PREPARE again AS SELECT date '01/02/2003' = '2003-01-02', timestamptz '2020-01-01 00:00' = '2020-01-01 00:00+00', interval '-1 2:00' = '-22 hours', '{01/02/2003}'::date[] = '{2003-01-02}';
EXECUTE again;
--> false|false|false|false
-- Only a change of the statement's own tables or of the search path causes another analysis.
CREATE TABLE unrelated (a int);
EXECUTE constants;
--> true|true|true|true
EXECUTE add (2);
--> COUNT 1
ALTER TABLE events ADD COLUMN note text;
EXECUTE add (3);
--> COUNT 1
SET datestyle = 'ISO, MDY';
EXECUTE add (4);
--> COUNT 1
SET search_path = public, pg_catalog;
EXECUTE constants;
--> true|false|false|true
SELECT id, day::text, (at AT TIME ZONE 'UTC')::text FROM events ORDER BY id;
--> 1|2003-01-02|2020-01-01 00:00:00
--> 2|2003-01-02|2020-01-01 00:00:00
--> 3|2003-02-01|2019-12-31 15:00:00
--> 4|2003-02-01|2019-12-31 15:00:00
