-- Values that compare equal are one key in indexes, joins and groups, and keep their own form in rows.

CREATE TABLE k_numeric (id int PRIMARY KEY, v numeric);
INSERT INTO k_numeric VALUES (0, '1.0'), (1, '1.00'), (2, '-100'), (3, '-1.5'), (4, '-1.55'), (5, '0'), (6, '0.001'), (7, '10'), (8, '1e30');
--> COUNT 9
SELECT id FROM k_numeric ORDER BY v, id;
--> 2
--> 4
--> 3
--> 5
--> 6
--> 0
--> 1
--> 7
--> 8
SELECT count(DISTINCT v) FROM k_numeric;
--> 8
SELECT min(id) FROM k_numeric GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_numeric a JOIN k_numeric b USING (v);
--> 11
CREATE UNIQUE INDEX k_numeric_u ON k_numeric (v);
--> ERROR 23505
CREATE INDEX k_numeric_v ON k_numeric (v DESC);
SELECT v FROM k_numeric WHERE v = '1.0';
--> 1.0
--> 1.00
SELECT count(*) FROM k_numeric WHERE v > '1.00';
--> 2
CREATE TABLE k_numeric_key (v numeric PRIMARY KEY);
INSERT INTO k_numeric_key SELECT v FROM k_numeric WHERE id <> 1;
--> COUNT 8
INSERT INTO k_numeric_key VALUES ('1.00');
--> ERROR 23505
SELECT v FROM k_numeric_key WHERE v = '1.00';
--> 1.0

CREATE TABLE k_wide (id int PRIMARY KEY, v numeric(30,2));
INSERT INTO k_wide VALUES (0, '1'), (1, '1.001'), (2, '-5'), (3, '1e20');
--> COUNT 4
SELECT id FROM k_wide ORDER BY v, id;
--> 2
--> 0
--> 1
--> 3
SELECT count(DISTINCT v) FROM k_wide;
--> 3
SELECT min(id) FROM k_wide GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_wide a JOIN k_wide b USING (v);
--> 6
CREATE UNIQUE INDEX k_wide_u ON k_wide (v);
--> ERROR 23505
CREATE INDEX k_wide_v ON k_wide (v DESC);
SELECT v FROM k_wide WHERE v = '1';
--> 1.00
--> 1.00
SELECT count(*) FROM k_wide WHERE v > '1.001';
--> 1
CREATE TABLE k_wide_key (v numeric(30,2) PRIMARY KEY);
INSERT INTO k_wide_key SELECT v FROM k_wide WHERE id <> 1;
--> COUNT 3
INSERT INTO k_wide_key VALUES ('1.001');
--> ERROR 23505
SELECT v FROM k_wide_key WHERE v = '1.001';

CREATE TABLE k_interval (id int PRIMARY KEY, v interval);
INSERT INTO k_interval VALUES (0, '1 mon'), (1, '720 hours'), (2, '-1 sec'), (3, '29 days 25 hours'), (4, '1 year'), (5, '0');
--> COUNT 6
SELECT id FROM k_interval ORDER BY v, id;
--> 2
--> 5
--> 0
--> 1
--> 3
--> 4
SELECT count(DISTINCT v) FROM k_interval;
--> 5
SELECT min(id) FROM k_interval GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_interval a JOIN k_interval b USING (v);
--> 8
CREATE UNIQUE INDEX k_interval_u ON k_interval (v);
--> ERROR 23505
CREATE INDEX k_interval_v ON k_interval (v DESC);
SELECT v FROM k_interval WHERE v = '1 mon';
--> 1 mon
--> 720:00:00
SELECT count(*) FROM k_interval WHERE v > '720 hours';
--> 2
CREATE TABLE k_interval_key (v interval PRIMARY KEY);
INSERT INTO k_interval_key SELECT v FROM k_interval WHERE id <> 1;
--> COUNT 5
INSERT INTO k_interval_key VALUES ('720 hours');
--> ERROR 23505
SELECT v FROM k_interval_key WHERE v = '720 hours';
--> 1 mon

CREATE TABLE k_char (id int PRIMARY KEY, v char(3));
INSERT INTO k_char VALUES (0, 'a'), (1, 'a  '), (2, ''), (3, 'ab'), (4, 'a b');
--> COUNT 5
SELECT id FROM k_char ORDER BY v, id;
--> 2
--> 0
--> 1
--> 4
--> 3
SELECT count(DISTINCT v) FROM k_char;
--> 4
SELECT min(id) FROM k_char GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_char a JOIN k_char b USING (v);
--> 7
CREATE UNIQUE INDEX k_char_u ON k_char (v);
--> ERROR 23505
CREATE INDEX k_char_v ON k_char (v DESC);
SELECT v FROM k_char WHERE v = 'a';
--> 'a  '
--> 'a  '
SELECT count(*) FROM k_char WHERE v > 'a  ';
--> 2
CREATE TABLE k_char_key (v char(3) PRIMARY KEY);
INSERT INTO k_char_key SELECT v FROM k_char WHERE id <> 1;
--> COUNT 4
INSERT INTO k_char_key VALUES ('a  ');
--> ERROR 23505
SELECT v FROM k_char_key WHERE v = 'a  ';
--> 'a  '

CREATE TABLE k_tz (id int PRIMARY KEY, v timestamptz);
INSERT INTO k_tz VALUES (0, '2024-01-01 12:00Z'), (1, '2024-01-01 14:00+02'), (2, 'infinity'), (3, '-infinity'), (4, '1960-01-01');
--> COUNT 5
SELECT id FROM k_tz ORDER BY v, id;
--> 3
--> 4
--> 0
--> 1
--> 2
SELECT count(DISTINCT v) FROM k_tz;
--> 4
SELECT min(id) FROM k_tz GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_tz a JOIN k_tz b USING (v);
--> 7
CREATE UNIQUE INDEX k_tz_u ON k_tz (v);
--> ERROR 23505
CREATE INDEX k_tz_v ON k_tz (v DESC);
SELECT v FROM k_tz WHERE v = '2024-01-01 12:00Z';
--> 2024-01-01 12:00:00+00
--> 2024-01-01 12:00:00+00
SELECT count(*) FROM k_tz WHERE v > '2024-01-01 14:00+02';
--> 1
CREATE TABLE k_tz_key (v timestamptz PRIMARY KEY);
INSERT INTO k_tz_key SELECT v FROM k_tz WHERE id <> 1;
--> COUNT 4
INSERT INTO k_tz_key VALUES ('2024-01-01 14:00+02');
--> ERROR 23505
SELECT v FROM k_tz_key WHERE v = '2024-01-01 14:00+02';
--> 2024-01-01 12:00:00+00

CREATE TABLE k_jsonb (id int PRIMARY KEY, v jsonb);
INSERT INTO k_jsonb VALUES (0, '[1.0]'), (1, '[1.00]'), (2, '[]'), (3, 'null'), (4, '"a"'), (5, '-1'), (6, 'true'), (7, '[0,0]'), (8, '{}'), (9, '{"b":1}'), (10, '{"aa":1}');
--> COUNT 11
SELECT id FROM k_jsonb ORDER BY v, id;
--> 2
--> 3
--> 4
--> 5
--> 6
--> 0
--> 1
--> 7
--> 8
--> 10
--> 9
SELECT count(DISTINCT v) FROM k_jsonb;
--> 10
SELECT min(id) FROM k_jsonb GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_jsonb a JOIN k_jsonb b USING (v);
--> 13
CREATE UNIQUE INDEX k_jsonb_u ON k_jsonb (v);
--> ERROR 23505
CREATE INDEX k_jsonb_v ON k_jsonb (v DESC);
SELECT v FROM k_jsonb WHERE v = '[1.0]';
--> [1.00]
--> [1.0]
SELECT count(*) FROM k_jsonb WHERE v > '[1.00]';
--> 4
CREATE TABLE k_jsonb_key (v jsonb PRIMARY KEY);
INSERT INTO k_jsonb_key SELECT v FROM k_jsonb WHERE id <> 1;
--> COUNT 10
INSERT INTO k_jsonb_key VALUES ('[1.00]');
--> ERROR 23505
SELECT v FROM k_jsonb_key WHERE v = '[1.00]';
--> [1.0]

CREATE TABLE k_array (id int PRIMARY KEY, v numeric[]);
INSERT INTO k_array VALUES (0, '{1.0,2}'), (1, '{1.00,2}'), (2, '{}'), (3, '{1}'), (4, '{NULL}'), (5, '{1,NULL}'), (6, '{-1,5,5}');
--> COUNT 7
SELECT id FROM k_array ORDER BY v, id;
--> 2
--> 6
--> 3
--> 0
--> 1
--> 5
--> 4
SELECT count(DISTINCT v) FROM k_array;
--> 6
SELECT min(id) FROM k_array GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_array a JOIN k_array b USING (v);
--> 9
CREATE UNIQUE INDEX k_array_u ON k_array (v);
--> ERROR 23505
CREATE INDEX k_array_v ON k_array (v DESC);
SELECT v FROM k_array WHERE v = '{1.0,2}';
--> {1.0,2}
--> {1.00,2}
SELECT count(*) FROM k_array WHERE v > '{1.00,2}';
--> 2
CREATE TABLE k_array_key (v numeric[] PRIMARY KEY);
INSERT INTO k_array_key SELECT v FROM k_array WHERE id <> 1;
--> COUNT 6
INSERT INTO k_array_key VALUES ('{1.00,2}');
--> ERROR 23505
SELECT v FROM k_array_key WHERE v = '{1.00,2}';
--> {1.0,2}

CREATE TABLE k_tags (id int PRIMARY KEY, v text[]);
INSERT INTO k_tags VALUES (0, '{a,b}'), (1, '{"a","b"}'), (2, '{ab}'), (3, '{""}'), (4, '{a}');
--> COUNT 5
SELECT id FROM k_tags ORDER BY v, id;
--> 3
--> 4
--> 0
--> 1
--> 2
SELECT count(DISTINCT v) FROM k_tags;
--> 4
SELECT min(id) FROM k_tags GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_tags a JOIN k_tags b USING (v);
--> 7
CREATE UNIQUE INDEX k_tags_u ON k_tags (v);
--> ERROR 23505
CREATE INDEX k_tags_v ON k_tags (v DESC);
SELECT v FROM k_tags WHERE v = '{a,b}';
--> {a,b}
--> {a,b}
SELECT count(*) FROM k_tags WHERE v > '{"a","b"}';
--> 1
CREATE TABLE k_tags_key (v text[] PRIMARY KEY);
INSERT INTO k_tags_key SELECT v FROM k_tags WHERE id <> 1;
--> COUNT 4
INSERT INTO k_tags_key VALUES ('{"a","b"}');
--> ERROR 23505
SELECT v FROM k_tags_key WHERE v = '{"a","b"}';
--> {a,b}

CREATE TABLE k_bytea (id int PRIMARY KEY, v bytea);
INSERT INTO k_bytea VALUES (0, 'a'), (1, '\x61'), (2, ''), (3, '\x00'), (4, '\xff');
--> COUNT 5
SELECT id FROM k_bytea ORDER BY v, id;
--> 2
--> 3
--> 0
--> 1
--> 4
SELECT count(DISTINCT v) FROM k_bytea;
--> 4
SELECT min(id) FROM k_bytea GROUP BY v HAVING count(*) > 1;
--> 0
SELECT count(*) FROM k_bytea a JOIN k_bytea b USING (v);
--> 7
CREATE UNIQUE INDEX k_bytea_u ON k_bytea (v);
--> ERROR 23505
CREATE INDEX k_bytea_v ON k_bytea (v DESC);
SELECT v FROM k_bytea WHERE v = 'a';
--> \x61
--> \x61
SELECT count(*) FROM k_bytea WHERE v > '\x61';
--> 1
CREATE TABLE k_bytea_key (v bytea PRIMARY KEY);
INSERT INTO k_bytea_key SELECT v FROM k_bytea WHERE id <> 1;
--> COUNT 4
INSERT INTO k_bytea_key VALUES ('\x61');
--> ERROR 23505
SELECT v FROM k_bytea_key WHERE v = '\x61';
--> \x61

-- @reopen
SELECT v FROM k_numeric_key ORDER BY v;
--> -100
--> -1.55
--> -1.5
--> 0
--> 0.001
--> 1.0
--> 10
--> 1000000000000000000000000000000
SELECT v FROM k_wide_key ORDER BY v;
--> -5.00
--> 1.00
--> 100000000000000000000.00
SELECT v FROM k_interval_key ORDER BY v;
--> -00:00:01
--> 00:00:00
--> 1 mon
--> 29 days 25:00:00
--> 1 year
SELECT v FROM k_char_key ORDER BY v;
--> '   '
--> 'a  '
--> a b
--> 'ab '
SELECT v FROM k_tz_key ORDER BY v;
--> -infinity
--> 1960-01-01 00:00:00+00
--> 2024-01-01 12:00:00+00
--> infinity
SELECT v FROM k_jsonb_key ORDER BY v;
--> []
--> null
--> "a"
--> -1
--> true
--> [1.0]
--> [0, 0]
--> {}
--> {"aa": 1}
--> {"b": 1}
SELECT v FROM k_array_key ORDER BY v;
--> {}
--> {-1,5,5}
--> {1}
--> {1.0,2}
--> {1,NULL}
--> {NULL}
SELECT v FROM k_tags_key ORDER BY v;
--> {""}
--> {a}
--> {a,b}
--> {ab}
SELECT v FROM k_bytea_key ORDER BY v;
--> \x
--> \x00
--> \x61
--> \xff
SELECT v FROM k_numeric_key WHERE v = 1;
--> 1.0
SELECT v FROM k_char_key WHERE v = 'a '::text;
SELECT v FROM k_char_key WHERE v = 'a     '::varchar;
--> 'a  '
SELECT v FROM k_tz_key WHERE v > DATE '2000-01-01';
--> 2024-01-01 12:00:00+00
--> infinity
