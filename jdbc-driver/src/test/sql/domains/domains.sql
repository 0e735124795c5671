-- Casts
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN code varchar(3) NOT NULL DEFAULT 'abc' CONSTRAINT lower_case CHECK (VALUE = lower(VALUE));
CREATE DOMAIN small AS positive DEFAULT 5 CHECK (VALUE < 10);
CREATE DOMAIN positive AS int;
--> ERROR 42710
CREATE DOMAIN bad AS int UNIQUE;
--> ERROR 42601
CREATE DOMAIN bad AS int CHECK (other > 0);
--> ERROR 42703
CREATE DOMAIN bad AS int CHECK (VALUE);
--> ERROR 42804
CREATE DOMAIN bad AS int DEFAULT 'x';
--> ERROR 22P02
SELECT 1::positive + 1, NULL::positive, 'abcdef'::code, '3'::small, pg_typeof(1::small)::text, pg_typeof(1::small + 1)::text;
--> 2|NULL|abc|3|small|integer
SELECT 0::positive;
--> ERROR 23514
SELECT 0::small;
--> ERROR 23514
SELECT 10::small;
--> ERROR 23514
SELECT NULL::code;
--> ERROR 23502
SELECT '{1,2}'::positive[]::text, ARRAY[1, NULL]::positive[]::text, NULL::code[]::text;
--> {1,2}|{1,NULL}|NULL
SELECT ARRAY[1, 0]::positive[];
--> ERROR 23514
SELECT i::positive FROM generate_series(1, 2) i;
--> 1
--> 2
SELECT i::positive FROM generate_series(0, 2) i;
--> ERROR 23514
SELECT CASE WHEN i > 0 THEN i::positive END FROM generate_series(0, 1) i;
--> 1
--> NULL
PREPARE cast_parameter AS SELECT $1::positive;
EXECUTE cast_parameter(1);
--> 1
EXECUTE cast_parameter(0);
--> ERROR 23514

-- Every way to store a value
CREATE TABLE t (id positive PRIMARY KEY, c code, s small, list positive[]);
INSERT INTO t (id) VALUES (1);
--> COUNT 1
INSERT INTO t VALUES (2, 'x', NULL, '{1}');
--> COUNT 1
INSERT INTO t VALUES (0);
--> ERROR 23514
INSERT INTO t VALUES (3, 'X');
--> ERROR 23514
INSERT INTO t VALUES (3, 'abcd');
--> ERROR 22001
INSERT INTO t VALUES (3, NULL);
--> ERROR 23502
INSERT INTO t VALUES (3, 'x', 0.4);
--> ERROR 23514
INSERT INTO t VALUES (3, 'x', 1, '{1,0}');
--> ERROR 23514
INSERT INTO t (id) SELECT i FROM generate_series(0, 0) i;
--> ERROR 23514
INSERT INTO t (id, s) VALUES (1, 0) ON CONFLICT DO NOTHING;
--> ERROR 23514
INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET s = 10;
--> ERROR 23514
UPDATE t SET s = s + 5;
--> ERROR 23514
UPDATE t SET s = DEFAULT, c = DEFAULT WHERE id = 2;
--> COUNT 1
MERGE INTO t USING (VALUES (1)) v (id) ON t.id = v.id WHEN MATCHED THEN UPDATE SET c = NULL;
--> ERROR 23502
MERGE INTO t USING (VALUES (-1)) v (id) ON t.id = v.id WHEN NOT MATCHED THEN INSERT (id) VALUES (v.id);
--> ERROR 23514
PREPARE store AS INSERT INTO t (id) VALUES ($1);
EXECUTE store(-1);
--> ERROR 23514
SELECT id, c, s, list::text, pg_typeof(s)::text, pg_typeof(list)::text FROM t WHERE id = 2::positive;
--> 2|abc|5|{1}|small|positive[]
CREATE DOMAIN required AS int NOT NULL;
CREATE TABLE omitted (a int, r required, s small DEFAULT NULL, g positive GENERATED ALWAYS AS (a - 1) STORED);
INSERT INTO omitted (a) VALUES (2);
--> ERROR 23502
INSERT INTO omitted (a, r) VALUES (1, 1);
--> ERROR 23514
INSERT INTO omitted (a, r) VALUES (2, 1) RETURNING *;
--> 2|1|NULL|1
UPDATE omitted SET a = 1;
--> ERROR 23514
CREATE TABLE identity (a positive GENERATED ALWAYS AS IDENTITY);
--> ERROR 22023
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (a small REFERENCES parent ON UPDATE CASCADE ON DELETE SET DEFAULT, b required REFERENCES parent ON DELETE SET NULL);
INSERT INTO parent VALUES (1), (2), (5);
--> COUNT 3
INSERT INTO child VALUES (1, 2);
--> COUNT 1
UPDATE parent SET id = 10 WHERE id = 1;
--> ERROR 23514
DELETE FROM parent WHERE id = 2;
--> ERROR 23502
DELETE FROM parent WHERE id = 1;
--> COUNT 1
TABLE child;
--> 5|2

-- Views and CREATE TABLE AS keep the domain
CREATE VIEW v AS SELECT id, 2::small AS two, id + 1 AS sum FROM t;
CREATE TABLE copied AS SELECT * FROM (SELECT * FROM v) q;
--> COUNT 2
SELECT attname, format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 'copied'::regclass AND attnum > 0;
--> id|positive
--> sum|integer
--> two|small
INSERT INTO copied (id) VALUES (0);
--> ERROR 23514

-- ALTER TABLE
CREATE TABLE altered (a int, b text);
ALTER TABLE altered ADD r required;
ALTER TABLE altered DROP r;
INSERT INTO altered VALUES (1, '0');
--> COUNT 1
ALTER TABLE altered ADD r required;
--> ERROR 23502
ALTER TABLE altered ADD p positive DEFAULT 0;
--> ERROR 23514
ALTER TABLE altered ADD p positive DEFAULT -1 - random();
--> ERROR 23514
ALTER TABLE altered ADD c code;
ALTER TABLE altered ALTER b TYPE positive USING b::int;
--> ERROR 23514
ALTER TABLE altered ALTER a TYPE small;
UPDATE altered SET a = 11;
--> ERROR 23514
ALTER TABLE altered ALTER a TYPE int;
UPDATE altered SET a = 11 RETURNING *;
--> 11|0|abc
ALTER TABLE altered ALTER a TYPE small;
--> ERROR 23514

-- ALTER DOMAIN
ALTER DOMAIN positive ADD CHECK (VALUE < 100);
--> ERROR 0A000
ALTER TABLE t DROP list;
ALTER DOMAIN positive ADD CHECK (VALUE < 100);
ALTER DOMAIN positive ADD CONSTRAINT not_five CHECK (VALUE <> 5);
--> ERROR 23514
ALTER DOMAIN positive ADD CONSTRAINT not_five CHECK (VALUE <> 5) NOT VALID;
ALTER DOMAIN positive ADD CONSTRAINT not_five CHECK (true);
--> ERROR 42710
INSERT INTO t (id) VALUES (3);
--> ERROR 23514
UPDATE t SET c = 'y' WHERE id = 1;
--> COUNT 1
ALTER DOMAIN positive VALIDATE CONSTRAINT not_five;
--> ERROR 23514
-- @reopen
SELECT conname, contype::text, convalidated, conrelid::int, pg_get_constraintdef(oid, true) FROM pg_constraint WHERE contypid IN ('positive'::regtype, 'required'::regtype);
--> not_five|c|false|0|CHECK (VALUE <> 5) NOT VALID
--> positive_check1|c|true|0|CHECK (VALUE < 100)
--> positive_check|c|true|0|CHECK (VALUE > 0)
--> required_not_null|n|true|0|NOT NULL
INSERT INTO t (id) VALUES (3);
--> ERROR 23514
ALTER DOMAIN positive RENAME CONSTRAINT not_five TO renamed;
COMMENT ON CONSTRAINT renamed ON DOMAIN positive IS 'no five';
SELECT obj_description(oid) FROM pg_constraint WHERE conname = 'renamed';
--> no five
ALTER DOMAIN positive DROP CONSTRAINT not_five;
--> ERROR 42704
ALTER DOMAIN positive DROP CONSTRAINT IF EXISTS not_five;
ALTER DOMAIN positive DROP CONSTRAINT renamed;
ALTER DOMAIN small SET NOT NULL;
--> ERROR 23502
DELETE FROM omitted;
--> COUNT 1
ALTER DOMAIN small SET NOT NULL;
INSERT INTO t (id, s) VALUES (3, NULL);
--> ERROR 23502
ALTER DOMAIN small DROP CONSTRAINT small_not_null;
ALTER DOMAIN small DROP DEFAULT;
ALTER DOMAIN code SET DEFAULT 'new';
INSERT INTO t (id) VALUES (3) RETURNING *;
--> 3|new|NULL
BEGIN;
ALTER DOMAIN code DROP NOT NULL;
INSERT INTO t (id, c) VALUES (4, NULL);
--> COUNT 1
SAVEPOINT s;
ALTER DOMAIN code SET NOT NULL;
--> ERROR 23502
ROLLBACK;
INSERT INTO t (id, c) VALUES (4, NULL);
--> ERROR 23502
CREATE SCHEMA app;
ALTER DOMAIN small RENAME TO digit;
ALTER DOMAIN digit SET SCHEMA app;
COMMENT ON DOMAIN app.digit IS 'one digit';
SELECT two, pg_typeof(two)::text, obj_description('app.digit'::regtype) FROM v WHERE id = 1;
--> 2|app.digit|one digit

-- Catalogs
SELECT typname, typtype::text, typnotnull, format_type(typbasetype, typtypmod) FROM pg_type WHERE typname IN ('code', 'digit', '_digit');
--> _digit|b|false|-
--> code|d|true|character varying(3)
--> digit|d|false|positive
SELECT column_name, is_nullable, data_type, character_maximum_length, domain_schema, domain_name, udt_name FROM information_schema.columns WHERE table_name = 't';
--> c|NO|character varying|3|public|code|varchar
--> id|NO|integer|NULL|public|positive|int4
--> s|YES|USER-DEFINED|NULL|app|digit|positive
SELECT domain_schema, domain_name, data_type, character_maximum_length, numeric_precision, udt_name FROM information_schema.domains WHERE domain_name IN ('code', 'positive');
--> public|code|character varying|3|NULL|varchar
--> public|positive|integer|NULL|32|int4
SELECT constraint_name FROM information_schema.domain_constraints WHERE domain_name = 'code';
--> code_not_null
--> lower_case
SELECT table_name, column_name FROM information_schema.column_domain_usage WHERE domain_name = 'code';
--> altered|c
--> t|c

-- Domains over enums and arrays
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE DOMAIN good AS mood DEFAULT 'ok' CHECK (VALUE <> 'sad');
CREATE DOMAIN pair AS positive[] CHECK (cardinality(VALUE) = 2);
CREATE TABLE moods (m good, p pair);
ALTER TYPE mood ADD VALUE 'happy';
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
INSERT INTO moods VALUES ('happy', '{1,2}'), (DEFAULT, NULL) RETURNING m::text, p[2];
--> fine|NULL
--> happy|2
INSERT INTO moods VALUES ('blue');
--> ERROR 23514
INSERT INTO moods (p) VALUES ('{1}');
--> ERROR 23514
INSERT INTO moods (p) VALUES ('{1,0}');
--> ERROR 23514
ALTER TYPE good ADD VALUE 'x';
--> ERROR 42809
ALTER DOMAIN mood SET NOT NULL;
--> ERROR 42809
DROP DOMAIN mood;
--> ERROR 42809

-- Dependencies
DROP TYPE mood;
--> ERROR 2BP01
DROP TYPE mood CASCADE;
SELECT attname FROM pg_attribute WHERE attrelid = 'moods'::regclass AND attnum > 0 AND NOT attisdropped;
--> p
CREATE SEQUENCE counter;
CREATE DOMAIN ticket AS bigint DEFAULT nextval('counter');
CREATE TABLE tickets (a int, n ticket);
ALTER SEQUENCE counter RENAME TO numbers;
INSERT INTO tickets VALUES (1), (2) RETURNING n;
--> 1
--> 2
DROP SEQUENCE numbers;
--> ERROR 2BP01
DROP SEQUENCE numbers CASCADE;
TABLE tickets;
--> 1
--> 2
DROP DOMAIN code;
--> ERROR 2BP01
DROP DOMAIN IF EXISTS missing, code CASCADE;
SELECT count(*) FROM pg_type WHERE typname IN ('code', 'good', 'ticket');
--> 0

-- A domain's default can name the domain and its users.
CREATE DOMAIN lower_level AS int;
CREATE DOMAIN upper_level AS lower_level;
ALTER DOMAIN lower_level SET DEFAULT 1::upper_level;
CREATE TABLE levelled (id int, l lower_level);
INSERT INTO levelled (id) VALUES (1) RETURNING l;
--> 1
SELECT data_type, udt_name FROM information_schema.domains WHERE domain_name LIKE '%\_level';
--> USER-DEFINED|lower_level
--> integer|int4

-- A generated column can use a domain whose check is not immutable.
CREATE DOMAIN past AS date CHECK (value <= current_date);
CREATE TABLE seen (a date, g date GENERATED ALWAYS AS (a::past) STORED);
INSERT INTO seen VALUES ('2001-01-01') RETURNING g::text;
--> 2001-01-01
INSERT INTO seen VALUES ('9001-01-01');
--> ERROR 23514
