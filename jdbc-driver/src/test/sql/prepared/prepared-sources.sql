-- CREATE TABLE AS EXECUTE
CREATE SEQUENCE s;
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
PREPARE numbers (positive, text, int) AS SELECT g, $2 AS label, nextval('s') FROM generate_series(1, $1) g;
CREATE TABLE a (n) AS EXECUTE numbers(1 + 1, 'x', 0);
--> COUNT 2
SELECT n, label, nextval FROM a;
--> 1|x|1
--> 2|x|2
CREATE TABLE IF NOT EXISTS a AS EXECUTE numbers(5, 'y', 0);
CREATE TEMP TABLE b AS EXECUTE numbers(5, 'y', 0) WITH NO DATA;
SELECT count(*), currval('s') FROM b;
--> 0|2
CREATE TABLE a AS EXECUTE numbers(1, 'x', 0);
--> ERROR 42P07
CREATE TABLE c AS EXECUTE numbers(0, 'x', 0);
--> ERROR 23514
CREATE TABLE c AS EXECUTE numbers(1);
--> ERROR 42601
CREATE TABLE c AS EXECUTE missing;
--> ERROR 26000
PREPARE removal AS DELETE FROM a RETURNING n;
CREATE TABLE c AS EXECUTE removal;
--> ERROR 42809
PREPARE q AS VALUES (1);
BEGIN;
CREATE TABLE c AS EXECUTE q;
--> COUNT 1
ROLLBACK;
DEALLOCATE q;
PREPARE q AS VALUES ('other');
CREATE TABLE c AS EXECUTE q;
--> COUNT 1
TABLE c;
--> other
BEGIN READ ONLY;
CREATE TABLE d AS EXECUTE q;
--> ERROR 25006
ROLLBACK;
DO 'BEGIN EXECUTE ''CREATE TABLE d AS EXECUTE q''; END';
TABLE d;
--> other

-- The query keeps its literals.
SET TIME ZONE 'Asia/Tokyo';
PREPARE instant AS SELECT timestamptz '2020-01-01 09:00' AS t;
SET TIME ZONE 'UTC';
CREATE TABLE e AS EXECUTE instant;
--> COUNT 1
SELECT t::text FROM e;
--> 2020-01-01 00:00:00+00

-- A cursor for EXECUTE.
CREATE FUNCTION open_query(c refcursor, query text) RETURNS text LANGUAGE plpgsql AS 'DECLARE r record; BEGIN OPEN c FOR EXECUTE query; FETCH c INTO r; RETURN r; END';
PREPARE above AS SELECT n FROM a WHERE n > $1 ORDER BY n;
BEGIN;
SELECT open_query('c', 'EXECUTE above(0)');
--> (1)
DELETE FROM a;
--> COUNT 2
FETCH ALL FROM c;
--> 2
ROLLBACK;

-- Records of different shapes cannot be compared.
SELECT x = y FROM (VALUES (1, 2)) x, (VALUES (1)) y;
--> ERROR 42804
SELECT x IS DISTINCT FROM y FROM (VALUES (1)) x, (VALUES (true)) y;
--> ERROR 42804
