-- A cursor computes each row with the user and settings of the FETCH, or of the COMMIT that stores it.
CREATE ROLE cursor_reader;
CREATE TABLE t (id int PRIMARY KEY, z timestamptz DEFAULT '2020-01-01 00:00+00');
INSERT INTO t VALUES (1), (2), (3);
--> COUNT 3
BEGIN;
SET LOCAL TimeZone = 'UTC';
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT id, current_user = 'cursor_reader', z::text FROM t ORDER BY id;
FETCH c;
--> 1|false|2020-01-01 00:00:00+00
SET LOCAL TimeZone = 'Asia/Tokyo';
FETCH c;
--> 2|false|2020-01-01 09:00:00+09
SET LOCAL ROLE cursor_reader;
COMMIT;
FETCH c;
--> 3|true|2020-01-01 09:00:00+09
