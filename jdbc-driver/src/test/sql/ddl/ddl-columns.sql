-- A default keeps the value that it had under the column's old type.
CREATE TABLE lamp (id int, lit boolean DEFAULT 'f', n int DEFAULT '007', d date DEFAULT '2020-1-2 10:00',
    c char(4) DEFAULT 'a ', j jsonb DEFAULT '{"b":1,"a":2}', a int[] DEFAULT '{ 1 }', r real DEFAULT '0.1',
    x numeric DEFAULT '1.5', t text DEFAULT 1, g int GENERATED ALWAYS AS ('007') STORED);
INSERT INTO lamp (id) VALUES (1);
--> COUNT 1
ALTER TABLE lamp ALTER lit TYPE text, ALTER n TYPE text, ALTER d TYPE timestamp, ALTER c TYPE text, ALTER j TYPE text,
    ALTER a TYPE text, ALTER r TYPE float8, ALTER x TYPE int, ALTER t TYPE int USING t::int, ALTER g TYPE text;
-- @reopen
INSERT INTO lamp (id) VALUES (2);
--> COUNT 1
SELECT * FROM lamp;
--> 1|false|7|2020-01-02 00:00:00|a|{"a": 2, "b": 1}|{1}|0.10000000149011612|2|1|7
--> 2|false|7|2020-01-02 00:00:00|a|{"a": 2, "b": 1}|{1}|0.10000000149011612|2|1|7
CREATE TABLE same (n numeric(3, 1) DEFAULT '1.25');
ALTER TABLE same ALTER n TYPE numeric(4, 2);
INSERT INTO same DEFAULT VALUES RETURNING n;
--> 1.25
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TABLE diary (m mood DEFAULT 'ok', t text DEFAULT '1');
ALTER TABLE diary ALTER m TYPE text;
ALTER TABLE diary ALTER t TYPE int USING t::int;
--> ERROR 42804
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
INSERT INTO diary DEFAULT VALUES RETURNING *;
--> fine|1
DROP TYPE mood;
--> ERROR 2BP01

-- So do the literals of check constraints and indexes.
CREATE TABLE rule (n int CHECK (n > '5'), d date CHECK (d < '2020-01-01 10:00'), r real CHECK (r <> '0.1'),
    v varchar(5) CHECK (v > '10'), m varchar(5) CHECK (m IN ('sad', 'gone')), u int);
CREATE UNIQUE INDEX ON rule (u) WHERE u > '5';
ALTER TABLE rule ALTER n TYPE text;
--> ERROR 42883
ALTER TABLE rule ALTER u TYPE text;
--> ERROR 42883
ALTER TABLE rule ALTER d TYPE timestamp, ALTER r TYPE float8, ALTER v TYPE int USING v::int,
    ALTER m TYPE mood USING m::mood, ALTER u TYPE numeric;
INSERT INTO rule (d) VALUES ('2020-01-01 05:00');
--> ERROR 23514
INSERT INTO rule (r, v, m) VALUES (0.1, 9, 'sad');
--> COUNT 1
INSERT INTO rule (u) VALUES (6), (6) ON CONFLICT (u) WHERE u > 5 DO NOTHING;
--> COUNT 1

-- An expression that is only a column reads that column.
CREATE TABLE plain (a int, b int, c int, d int GENERATED ALWAYS AS (a) STORED);
INSERT INTO plain VALUES (1, 2, 3);
--> COUNT 1
ALTER TABLE plain ALTER c TYPE bigint USING b, ALTER d SET EXPRESSION AS (b), ADD e int GENERATED ALWAYS AS (b) STORED;
SELECT * FROM plain;
--> 1|2|2|2|2

-- A virtual column follows its expression after a type change, and a stored one is converted.
CREATE TABLE price (a numeric, v int GENERATED ALWAYS AS (a), s int GENERATED ALWAYS AS (a) STORED);
INSERT INTO price VALUES (1.5);
--> COUNT 1
-- @reopen
ALTER TABLE price ALTER v TYPE numeric, ALTER s TYPE numeric;
SELECT * FROM price;
--> 1.5|1.5|2
SELECT attname, attgenerated FROM pg_attribute WHERE attrelid = 'price'::regclass AND attnum > 1;
--> s|s
--> v|v

-- Columns keep their numbers when others are dropped.
CREATE TABLE gap (a int, b int, c int, d int PRIMARY KEY, e serial);
ALTER TABLE gap DROP b;
ALTER TABLE gap ADD f int CHECK (f > c) REFERENCES gap;
ALTER TABLE gap DROP a, ALTER c TYPE numeric;
CREATE INDEX ON gap (f, (c + 1));
COMMENT ON COLUMN gap.d IS 'key';
CHECKPOINT;
-- @reopen
SELECT attnum, attname, attisdropped, atttypid FROM pg_attribute WHERE attrelid = 'gap'::regclass AND attnum > 0;
--> 1|........pg.dropped.1........|true|0
--> 2|........pg.dropped.2........|true|0
--> 3|c|false|1700
--> 4|d|false|23
--> 5|e|false|23
--> 6|f|false|23
SELECT column_name, ordinal_position FROM information_schema.columns WHERE table_name = 'gap';
--> c|3
--> d|4
--> e|5
--> f|6
SELECT conname, conkey::text, confkey::text FROM pg_constraint WHERE conrelid = 'gap'::regclass AND contype <> 'n';
--> gap_check|{6,3}|NULL
--> gap_f_fkey|{6}|{4}
--> gap_pkey|{4}|NULL
SELECT indkey::text FROM pg_index WHERE indrelid = 'gap'::regclass;
--> 4
--> 6 0
SELECT relnatts, col_description(oid, 4) FROM pg_class WHERE relname = 'gap';
--> 6|key
SELECT adnum FROM pg_attrdef WHERE adrelid = 'gap'::regclass;
--> 5
SELECT refobjsubid FROM pg_depend WHERE objid = 'gap_e_seq'::regclass AND refobjid = 'gap'::regclass;
--> 5

-- NOT VALID lasts until VALIDATE CONSTRAINT.
CREATE TABLE node (id int PRIMARY KEY, parent int);
INSERT INTO node VALUES (1, 1);
--> COUNT 1
ALTER TABLE node ADD CONSTRAINT late_check CHECK (id > 0) NOT VALID,
    ADD CONSTRAINT late_key FOREIGN KEY (parent) REFERENCES node NOT VALID;
ALTER TABLE node ADD UNIQUE (parent) NOT VALID;
--> ERROR 0A000
INSERT INTO node VALUES (0, 1);
--> ERROR 23514
INSERT INTO node VALUES (2, 3);
--> ERROR 23503
ALTER TABLE node ALTER id TYPE bigint;
ALTER TABLE node RENAME id TO key;
BEGIN;
ALTER TABLE node VALIDATE CONSTRAINT late_key;
ROLLBACK;
-- @reopen
SELECT conname, convalidated, pg_get_constraintdef(oid) LIKE '% NOT VALID' FROM pg_constraint WHERE conname ~ '^late';
--> late_check|false|true
--> late_key|false|true
ALTER TABLE node VALIDATE CONSTRAINT late_check, VALIDATE CONSTRAINT late_key;
ALTER TABLE node VALIDATE CONSTRAINT node_pkey;
--> ERROR 42809
SELECT conname, convalidated FROM pg_constraint WHERE conname ~ '^late';
--> late_check|true
--> late_key|true

-- Names are truncated to 63 bytes.
CREATE TABLE long_678901234567890123456789012345678901234567890123456789012345 (
    "ééééééééééééééééééééééééééééééééé" serial UNIQUE);
SELECT relname FROM pg_class WHERE relname LIKE 'long%';
--> long_6789012345678901234567890123456789012345678901234567890123
--> long_678901234567890123456789_éééééééééééééé_key
--> long_678901234567890123456789_éééééééééééééé_seq
INSERT INTO long_6789012345678901234567890123456789012345678901234567890123x (éééééééééééééééééééééééééééééééü) VALUES (1);
--> COUNT 1
SELECT 'long_6789012345678901234567890123456789012345678901234567890123y'::regclass::text;
--> long_6789012345678901234567890123456789012345678901234567890123
CREATE TABLE long_6789012345678901234567890123456789012345678901234567890123z (a int);
--> ERROR 42P07
