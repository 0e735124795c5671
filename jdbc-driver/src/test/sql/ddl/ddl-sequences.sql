-- Sequence functions
SELECT lastval();
--> ERROR 55000
CREATE SEQUENCE s;
CREATE SEQUENCE s;
--> ERROR 42P07
CREATE SEQUENCE IF NOT EXISTS s;
CREATE TABLE s (a int);
--> ERROR 42P07
SELECT currval('s');
--> ERROR 55000
SELECT last_value, is_called FROM s;
--> 1|false
SELECT nextval('s'), nextval('S'), nextval('public.s'::regclass), pg_catalog.nextval('"s"'::text);
--> 1|2|3|4
SELECT currval('s'), lastval();
--> 4|4
SELECT last_value, is_called FROM s;
--> 4|true
SELECT setval('s', 40);
--> 40
SELECT currval('s'), nextval('s');
--> 40|41
SELECT setval('s', 7, false);
--> 7
SELECT currval('s'), nextval('s');
--> 41|7
SELECT setval('s', 0);
--> ERROR 22003
SELECT nextval(NULL), setval('s', NULL);
--> NULL|NULL
SELECT nextval('missing');
--> ERROR 42P01
SELECT nextval('');
--> ERROR 42602
SELECT nextval('a b');
--> ERROR 42602
SELECT nextval('s') FROM generate_series(1, 3);
--> 10
--> 8
--> 9
SELECT max(n), count(DISTINCT n) FROM (SELECT nextval('s') n FROM generate_series(1, 5000)) x;
--> 5010|5000
SELECT n, n FROM (SELECT nextval('s') n) x;
--> 5011|5011
BEGIN;
SELECT nextval('s');
--> 5012
ROLLBACK;
SELECT nextval('s');
--> 5013
BEGIN READ ONLY;
SELECT nextval('s');
--> ERROR 25006
ROLLBACK;
SELECT 's'::regclass, 'public.s'::regclass::text, to_regclass('nothing');
--> s|s|NULL
SELECT 'nothing'::regclass;
--> ERROR 42P01
INSERT INTO s VALUES (1);
--> ERROR 42809
DROP TABLE s;
--> ERROR 42809
DROP VIEW IF EXISTS s;
--> ERROR 42809
CREATE SEQUENCE "Odd ""Name'";
CREATE TABLE odd (a int DEFAULT nextval('"Odd ""Name''"'));
INSERT INTO odd DEFAULT VALUES;
--> COUNT 1
DROP SEQUENCE "Odd ""Name'";
--> ERROR 2BP01
SELECT nextval('odd');
--> ERROR 42809

-- @reopen
SELECT currval('s');
--> ERROR 55000
SELECT nextval('s');
--> 5014

-- Options
CREATE SEQUENCE up AS smallint START 32766;
SELECT nextval('up'), nextval('up');
--> 32766|32767
SELECT nextval('up');
--> ERROR 2200H
ALTER SEQUENCE up AS int;
SELECT nextval('up');
--> 32768
ALTER SEQUENCE up AS smallint;
--> ERROR 22023
CREATE SEQUENCE down INCREMENT BY -3 MINVALUE -7 CYCLE;
SELECT array_agg(nextval('down')) FROM generate_series(1, 8);
--> {-1,-4,-7,-1,-4,-7,-1,-4}
CREATE SEQUENCE wide MINVALUE -9223372036854775808 INCREMENT 9223372036854775807;
SELECT nextval('wide'), nextval('wide'), nextval('wide');
--> -9223372036854775808|-1|9223372036854775806
SELECT nextval('wide');
--> ERROR 2200H
CREATE SEQUENCE zero MINVALUE 0 START WITH 0 MAXVALUE 9223372036854775807 NO CYCLE CACHE 1;
SELECT nextval('zero');
--> 0
CREATE SEQUENCE bad INCREMENT 0;
--> ERROR 22023
CREATE SEQUENCE bad START 0;
--> ERROR 22023
CREATE SEQUENCE bad MINVALUE 5 MAXVALUE 5;
--> ERROR 22023
CREATE SEQUENCE bad AS text;
--> ERROR 22023
CREATE SEQUENCE bad AS int MAXVALUE 3000000000;
--> ERROR 22023
CREATE SEQUENCE bad CACHE 0;
--> ERROR 22023
CREATE SEQUENCE bad CYCLE NO CYCLE;
--> ERROR 42601
CREATE SEQUENCE bad START 99999999999999999999;
--> ERROR 22003
CREATE SEQUENCE bad OWNED BY x;
--> ERROR 42601
CREATE SEQUENCE bad OWNED BY odd.x;
--> ERROR 42703
CREATE SEQUENCE nowhere.bad;
--> ERROR 3F000
SELECT sequence_name, data_type, start_value, minimum_value, maximum_value, increment, cycle_option FROM information_schema.sequences;
--> Odd "Name'|bigint|1|1|9223372036854775807|1|NO
--> down|bigint|-1|-7|-1|-3|YES
--> s|bigint|1|1|9223372036854775807|1|NO
--> up|integer|32766|1|2147483647|1|NO
--> wide|bigint|-9223372036854775808|-9223372036854775808|9223372036854775807|9223372036854775807|NO
--> zero|bigint|0|0|9223372036854775807|1|NO
ALTER SEQUENCE s RESTART;
SELECT nextval('s');
--> 1
ALTER SEQUENCE s INCREMENT 50;
SELECT nextval('s');
--> 51
ALTER SEQUENCE s MAXVALUE 10;
--> ERROR 22023
ALTER SEQUENCE s START 9;
SELECT nextval('s');
--> 101
ALTER SEQUENCE s RESTART WITH 0;
--> ERROR 22023
ALTER SEQUENCE IF EXISTS missing RESTART;
ALTER SEQUENCE missing RESTART;
--> ERROR 42P01
BEGIN;
ALTER SEQUENCE s RESTART WITH 1000;
SELECT nextval('s');
--> 1000
ROLLBACK;
SELECT nextval('s');
--> 151
BEGIN;
CREATE SEQUENCE fresh;
SELECT nextval('fresh');
--> 1
COMMIT;
SELECT nextval('fresh');
--> 2
BEGIN;
DROP SEQUENCE fresh;
ROLLBACK;
SELECT nextval('fresh');
--> 3
DROP SEQUENCE fresh, zero;
SELECT lastval();
--> ERROR 55000

-- Serial columns and ownership
CREATE TABLE t (id serial PRIMARY KEY, b bigserial, c smallserial, v text);
INSERT INTO t (v) VALUES ('a'), ('b');
--> COUNT 2
INSERT INTO t VALUES (DEFAULT, 10, DEFAULT, 'c');
--> COUNT 1
INSERT INTO t (v) SELECT v FROM t ORDER BY id;
--> COUNT 3
SELECT * FROM t;
--> 1|1|1|a
--> 2|2|2|b
--> 3|10|3|c
--> 4|3|4|a
--> 5|4|5|b
--> 6|5|6|c
INSERT INTO t (b) VALUES (NULL);
--> ERROR 23502
SELECT column_name, data_type, column_default, is_nullable, is_identity FROM information_schema.columns WHERE table_name = 't';
--> b|bigint|nextval('t_b_seq'::regclass)|NO|NO
--> c|smallint|nextval('t_c_seq'::regclass)|NO|NO
--> id|integer|nextval('t_id_seq'::regclass)|NO|NO
--> v|text|NULL|YES|NO
SELECT pg_get_serial_sequence('t', 'id'), pg_get_serial_sequence('public.T', 'v');
--> public.t_id_seq|NULL
SELECT pg_get_serial_sequence('t', 'ID');
--> ERROR 42703
SELECT pg_get_serial_sequence('x', 'id');
--> ERROR 42P01
SELECT setval(pg_get_serial_sequence('t', 'id'), coalesce(max(id), 0) + 1, false) FROM t;
--> 7
CREATE TABLE bad (a serial DEFAULT 1);
--> ERROR 42601
CREATE TABLE bad (a serial NULL);
--> ERROR 42601
CREATE TABLE bad (a int DEFAULT nextval('missing'));
--> ERROR 42P01
DROP SEQUENCE t_id_seq;
--> ERROR 2BP01
DROP SEQUENCE t_c_seq CASCADE;
INSERT INTO t (v) VALUES ('d');
--> ERROR 23502
ALTER TABLE t DROP c, DROP b;
SELECT to_regclass('t_b_seq');
--> NULL
ALTER SEQUENCE t_id_seq RENAME TO ids;
ALTER TABLE t RENAME id TO key;
ALTER TABLE t RENAME TO u;
CREATE SCHEMA app;
ALTER SEQUENCE ids SET SCHEMA app;
--> ERROR 0A000
ALTER TABLE u SET SCHEMA app;
SELECT pg_get_serial_sequence('app.u', 'key');
--> app.ids
TRUNCATE app.u RESTART IDENTITY;
INSERT INTO app.u (v) VALUES ('e');
--> COUNT 1
TRUNCATE app.u CONTINUE IDENTITY;

-- @reopen
INSERT INTO app.u (v) VALUES ('f');
--> COUNT 1
SELECT * FROM app.u;
--> 2|f
CREATE TABLE sharing (a int DEFAULT nextval('app.ids') * 2);
DROP TABLE app.u;
--> ERROR 2BP01
ALTER SEQUENCE app.ids OWNED BY sharing.a;
--> ERROR 55000
ALTER SEQUENCE app.ids OWNED BY NONE;
DROP TABLE app.u;
INSERT INTO sharing DEFAULT VALUES;
--> COUNT 1
DROP SCHEMA app CASCADE;
INSERT INTO sharing DEFAULT VALUES;
--> COUNT 1
SELECT * FROM sharing;
--> 6
--> NULL
CREATE SEQUENCE n_id_seq;
CREATE TABLE n (id serial);
SELECT pg_get_serial_sequence('n', 'id');
--> public.n_id_seq1
ALTER SEQUENCE n_id_seq OWNED BY n.id;
DROP TABLE n;
SELECT to_regclass('n_id_seq'), to_regclass('n_id_seq1');
--> NULL|NULL

-- Identity columns
CREATE TABLE i (id int GENERATED BY DEFAULT AS IDENTITY (START WITH 10 INCREMENT BY 5), v text);
INSERT INTO i (v) VALUES ('a'), ('b');
--> COUNT 2
INSERT INTO i VALUES (3, 'c');
--> COUNT 1
INSERT INTO i VALUES (NULL, 'c');
--> ERROR 23502
DROP SEQUENCE i_id_seq CASCADE;
--> ERROR 2BP01
ALTER SEQUENCE i_id_seq OWNED BY NONE;
--> ERROR 0A000
ALTER TABLE i ALTER id SET DEFAULT 1;
--> ERROR 42601
ALTER TABLE i ALTER id DROP DEFAULT;
--> ERROR 42601
ALTER TABLE i ALTER id DROP NOT NULL;
--> ERROR 42601
ALTER TABLE i ALTER id TYPE text;
--> ERROR 22023
ALTER TABLE i ALTER id TYPE bigint;
ALTER TABLE i ALTER id SET GENERATED ALWAYS SET INCREMENT BY 2 RESTART WITH 100;
INSERT INTO i (v) VALUES ('d'), ('e');
--> COUNT 2
SELECT * FROM i;
--> 100|d
--> 102|e
--> 10|a
--> 15|b
--> 3|c
SELECT column_name, column_default, is_identity, identity_generation, identity_start, identity_increment, identity_maximum, identity_minimum, identity_cycle FROM information_schema.columns WHERE table_name = 'i';
--> id|NULL|YES|ALWAYS|10|2|9223372036854775807|1|NO
--> v|NULL|NO|NULL|NULL|NULL|NULL|NULL|NO
ALTER TABLE i ALTER v RESTART;
--> ERROR 55000
ALTER TABLE i ALTER v DROP IDENTITY;
--> ERROR 55000
ALTER TABLE i ALTER v DROP IDENTITY IF EXISTS;
ALTER TABLE i ALTER id ADD GENERATED ALWAYS AS IDENTITY;
--> ERROR 55000
ALTER TABLE i ALTER id DROP IDENTITY;
SELECT to_regclass('i_id_seq');
--> NULL
INSERT INTO i (v) VALUES ('f');
--> ERROR 23502
ALTER TABLE i ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME public.named START WITH 500 NO MINVALUE CACHE 1);
INSERT INTO i (v) VALUES ('g');
--> COUNT 1
SELECT currval('named');
--> 500
ALTER TABLE i ADD n serial PRIMARY KEY, ADD m int GENERATED ALWAYS AS IDENTITY (START 7);
SELECT * FROM i;
--> 100|d|4|10
--> 102|e|5|11
--> 10|a|1|7
--> 15|b|2|8
--> 3|c|3|9
--> 500|g|6|12
CREATE TABLE bad (a text GENERATED ALWAYS AS IDENTITY);
--> ERROR 22023
CREATE TABLE bad (a int DEFAULT 1 GENERATED ALWAYS AS IDENTITY);
--> ERROR 42601
CREATE TABLE bad (a int GENERATED ALWAYS AS IDENTITY (AS bigint));
--> ERROR 42601
