-- Definitions
CREATE TABLE t (a int, a int);
--> ERROR 42701
CREATE TABLE t (a int, PRIMARY KEY (b));
--> ERROR 42703
CREATE TABLE t (a int, PRIMARY KEY (a, a));
--> ERROR 42701
CREATE TABLE t (a int PRIMARY KEY, b int PRIMARY KEY);
--> ERROR 42P16
CREATE TABLE t (a int NULL PRIMARY KEY);
--> ERROR 42601
CREATE TABLE t (a int, UNIQUE (z));
--> ERROR 42703
CREATE TABLE t (a int CHECK (b > 0));
--> ERROR 42703
CREATE TABLE t (a int CHECK (a > (SELECT 1)));
--> ERROR 0A000
CREATE TABLE t (a int CHECK (a));
--> ERROR 42804
CREATE TABLE t (a int CONSTRAINT c CHECK (a > 0) CONSTRAINT c CHECK (a > 1));
--> ERROR 42710
CREATE TABLE t (a int DEFAULT 'x');
--> ERROR 22P02
CREATE TABLE t (a int DEFAULT now());
--> ERROR 42804
CREATE TABLE t (a int DEFAULT (SELECT 1));
--> ERROR 0A000
CREATE TABLE t (a int DEFAULT b, b int);
--> ERROR 0A000
CREATE TABLE t (a int DEFAULT sum(1));
--> ERROR 42803
CREATE TABLE t (a int REFERENCES missing);
--> ERROR 42P01
CREATE UNLOGGED TABLE t (a int PRIMARY KEY UNIQUE NOT DEFERRABLE, b int UNIQUE CHECK (b > 0) CHECK (b < 9), c text COLLATE "C" CONSTRAINT required NOT NULL, UNIQUE (b), UNIQUE (c, b), CHECK (a <> b), p int REFERENCES t MATCH FULL) WITH (fillfactor = 70);
SELECT constraint_name FROM information_schema.table_constraints WHERE table_name = 't' AND constraint_name !~ 'not_null|required';
--> t_b_check
--> t_b_check1
--> t_b_key
--> t_c_b_key
--> t_check
--> t_p_fkey
--> t_pkey
CREATE TABLE a_table_with_a_rather_long_name_for_testing (and_a_column_with_a_rather_long_name_too serial UNIQUE);
SELECT constraint_name FROM information_schema.key_column_usage WHERE table_name LIKE 'a_table%';
--> a_table_with_a_rather_long_na_and_a_column_with_a_rather_lo_key
CREATE TABLE copy (x) AS SELECT 1, 'a' AS y, NULL AS z WITH NO DATA;
SELECT column_name, data_type FROM information_schema.columns WHERE table_name = 'copy';
--> x|integer
--> y|text
--> z|text
CREATE TABLE bad (x, y) AS SELECT 1;
--> ERROR 42601
CREATE TABLE IF NOT EXISTS copy AS SELECT 1;

-- Defaults and checks
CREATE TABLE note (id int, added timestamp DEFAULT now() CHECK (added <= now()), tag text DEFAULT 'a' || 'b', fee decimal(4,1) DEFAULT 1.5 * 2, day date DEFAULT current_date + 1, utc timestamp DEFAULT (now() AT TIME ZONE 'utc'), list int[] DEFAULT '{}', doc jsonb DEFAULT '{}'::jsonb, n varchar(3) DEFAULT NULL::character varying);
INSERT INTO note (id) VALUES (1), (2), (3);
--> COUNT 3
SELECT added = utc, tag, fee, day - added::date, list, doc, n FROM note;
--> true|ab|3.0|1|{}|{}|NULL
--> true|ab|3.0|1|{}|{}|NULL
--> true|ab|3.0|1|{}|{}|NULL
INSERT INTO note (added) VALUES ('2999-01-01');
--> ERROR 23514
ALTER TABLE note ADD token uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE, ADD at timestamptz DEFAULT now();
SELECT count(DISTINCT token), count(DISTINCT at) FROM note;
--> 3|1
ALTER TABLE note ADD bad int NOT NULL;
--> ERROR 23502
ALTER TABLE note ADD bad float8 DEFAULT random() CHECK (bad > 2);
--> ERROR 23514
ALTER TABLE note ADD bad float8 NOT NULL DEFAULT nullif(random() * 0, 0);
--> ERROR 23502
ALTER TABLE note ADD IF NOT EXISTS id serial;
SELECT to_regclass('note_id_seq');
--> NULL
CREATE TABLE late (a varchar(2) DEFAULT 'abc');
INSERT INTO late DEFAULT VALUES;
--> ERROR 22001

-- Indexes
CREATE INDEX ON t (b);
CREATE INDEX ON t (b);
CREATE UNIQUE INDEX ON ONLY t USING btree (lower(c), (a + 1), (b + 1) DESC NULLS LAST) INCLUDE (p);
CREATE INDEX CONCURRENTLY ON t (c text_pattern_ops);
CREATE INDEX CONCURRENTLY IF NOT EXISTS h ON t USING hash (c);
CREATE INDEX part ON t (a) WITH (fillfactor = 50) WHERE b > 1;
CREATE INDEX h ON t (a);
--> ERROR 42P07
CREATE INDEX note ON t (a);
--> ERROR 42P07
CREATE INDEX t_pkey ON t (a);
--> ERROR 42P07
CREATE INDEX IF NOT EXISTS note ON t (a);
CREATE TABLE h (a int);
--> ERROR 42P07
CREATE INDEX ON t ((random()));
--> ERROR 42P17
REINDEX INDEX CONCURRENTLY h;
BEGIN;
CREATE INDEX CONCURRENTLY ON t (a);
--> ERROR 25001
ROLLBACK;
DROP INDEX t_b_idx, missing;
--> ERROR 42704
DROP INDEX t_b_idx, t_b_idx1, t_lower_expr_expr1_p_idx;
DROP INDEX CONCURRENTLY IF EXISTS t_c_idx;
DROP INDEX t_pkey;
--> ERROR 2BP01
DROP INDEX t_b_key;
--> ERROR 2BP01
DROP INDEX t;
--> ERROR 42809
DROP TABLE h;
--> ERROR 42809
ALTER INDEX t_pkey RENAME TO t_primary;
ALTER TABLE t DROP CONSTRAINT t_primary;
--> ERROR 2BP01
ANALYZE;
ANALYZE VERBOSE t (a), note;
ANALYZE missing;
--> ERROR 42P01
ANALYZE t (z);
--> ERROR 42703
VACUUM ANALYZE t;
VACUUM (ANALYZE) t;

-- Constraint names belong to their table
CREATE TABLE p (id int PRIMARY KEY, code text);
CREATE UNIQUE INDEX p_code ON p (code);
CREATE TABLE c1 (p bigint CONSTRAINT fk REFERENCES p, CONSTRAINT ok CHECK (p > 0));
CREATE TABLE c2 (p int CONSTRAINT fk REFERENCES p, code varchar(5), CONSTRAINT ok CHECK (p > 0));
DROP INDEX IF EXISTS fk;
CREATE INDEX fk ON c1 (p);
CREATE INDEX by_code ON c2 (code);
ALTER TABLE c2 ADD CONSTRAINT by_code FOREIGN KEY (code) REFERENCES p (code);
ALTER TABLE c2 ADD CONSTRAINT ok CHECK (true);
--> ERROR 42710
ALTER TABLE c1 ADD d date REFERENCES p;
--> ERROR 42804
INSERT INTO p VALUES (1, 'a'), (2, 'b');
--> COUNT 2
INSERT INTO c1 VALUES (1);
--> COUNT 1
INSERT INTO c1 VALUES (4294967297);
--> ERROR 23503
INSERT INTO c2 VALUES (1, 'b');
--> COUNT 1
DROP INDEX by_code, fk;
DELETE FROM p WHERE id = 2;
--> ERROR 23503
DROP INDEX p_code;
--> ERROR 2BP01
DROP INDEX p_code CASCADE;
DELETE FROM p WHERE id = 2;
--> COUNT 1
ALTER TABLE p ALTER id TYPE bigint;
ALTER TABLE c2 ALTER p TYPE smallint;
ALTER TABLE p ALTER id TYPE text;
--> ERROR 42804
ALTER TABLE p ALTER id TYPE int USING id + 1;
--> ERROR 23503
ALTER TABLE c2 ALTER p TYPE int USING -p;
--> ERROR 23514

-- @reopen
DELETE FROM p;
--> ERROR 23503
INSERT INTO c2 (p) VALUES (5);
--> ERROR 23503
ALTER TABLE p DROP id;
--> ERROR 2BP01
TRUNCATE p;
--> ERROR 0A000
TRUNCATE p, c1;
--> ERROR 0A000
BEGIN;
TRUNCATE TABLE ONLY p, c1, c2;
ROLLBACK;
TRUNCATE p CASCADE;
SELECT count(*) FROM c1;
--> 0
DROP TABLE p, c1;
--> ERROR 2BP01
DROP TABLE IF EXISTS p, c1, missing, c2, p;

-- ALTER TABLE
CREATE TABLE m (id int, n text DEFAULT '0', f int NOT NULL, g int, CHECK (g > f), UNIQUE (f, g));
INSERT INTO m VALUES (1, '12', 0, 5), (2, NULL, 1, 6);
--> COUNT 2
ALTER TABLE m ALTER n TYPE int;
--> ERROR 42804
ALTER TABLE m ALTER n TYPE int USING n::int;
--> ERROR 42804
ALTER TABLE ONLY m ALTER n SET DEFAULT 3, ALTER n TYPE int USING coalesce(n::int, id), ALTER n DROP DEFAULT;
ALTER TABLE m ALTER f TYPE boolean USING f <> 0;
--> ERROR 42883
ALTER TABLE m ALTER f TYPE int USING NULL;
--> ERROR 23502
ALTER TABLE m ALTER f TYPE int USING 1 / f;
--> ERROR 22012
ALTER TABLE m ALTER f TYPE int USING (SELECT 1);
--> ERROR 0A000
ALTER TABLE m ALTER f TYPE int USING true;
--> ERROR 42804
ALTER TABLE m ALTER g TYPE numeric(4,1);
ALTER TABLE m ADD x int, ADD x int;
--> ERROR 42701
ALTER TABLE m ADD PRIMARY KEY (id, x), ADD x int DEFAULT 4, DROP g, ADD g text;
ALTER TABLE m ALTER f TYPE boolean USING f <> 0;
SELECT * FROM m;
--> 1|12|false|4|NULL
--> 2|2|true|4|NULL
ALTER TABLE m ADD PRIMARY KEY (n);
--> ERROR 42P16
ALTER TABLE m ALTER x DROP NOT NULL;
--> ERROR 42P16
ALTER TABLE m ADD PRIMARY KEY (n), DROP CONSTRAINT m_pkey;
ALTER TABLE m DROP n;
ALTER TABLE IF EXISTS ONLY missing ADD a int;
ALTER TABLE m DROP IF EXISTS z, DROP CONSTRAINT IF EXISTS z;
ALTER TABLE m RENAME TO m;
--> ERROR 42P07
ALTER TABLE m RENAME f TO g;
--> ERROR 42701
BEGIN;
CREATE TABLE q (a int, b text);
CREATE INDEX ON q (b);
INSERT INTO q VALUES (1, '5'), (2, '6');
--> COUNT 2
SELECT a FROM q WHERE b = '5';
--> 1
ALTER TABLE q ALTER b TYPE int USING b::int, ADD id serial PRIMARY KEY;
SELECT * FROM q WHERE b = 6;
--> 2|6|2
COMMIT;

-- Generated columns
CREATE TABLE bad (a int, b int GENERATED ALWAYS AS (b) STORED);
--> ERROR 42P17
CREATE TABLE bad (a float8 GENERATED ALWAYS AS (random()) STORED);
--> ERROR 42P17
CREATE TABLE bad (a timestamptz, b date GENERATED ALWAYS AS (a::date) STORED);
--> ERROR 42P17
CREATE TABLE bad (a int DEFAULT 1 GENERATED ALWAYS AS (2) STORED);
--> ERROR 42601
CREATE TABLE bad (a int GENERATED ALWAYS AS (z) STORED);
--> ERROR 42703
CREATE TABLE bad (a int GENERATED ALWAYS AS (1) STORED REFERENCES q ON DELETE SET NULL);
--> ERROR 42601
ALTER TABLE q ADD total numeric(5,1) GENERATED ALWAYS AS (q.a + b) STORED NOT NULL;
SELECT * FROM q;
--> 1|5|1|6.0
--> 2|6|2|8.0
ALTER TABLE q RENAME a TO first;
ALTER TABLE q DROP first;
--> ERROR 2BP01
ALTER TABLE q ALTER b TYPE bigint;
--> ERROR 0A000
ALTER TABLE q ALTER total SET DEFAULT 1;
--> ERROR 42601
ALTER TABLE q ALTER total SET EXPRESSION AS (first / 3.0);
ALTER TABLE q ALTER b SET EXPRESSION AS (1);
--> ERROR 55000
ALTER TABLE q ALTER total TYPE numeric(6,3);

-- @reopen
SELECT * FROM q;
--> 1|5|1|0.300
--> 2|6|2|0.700
SELECT column_name, is_generated FROM information_schema.columns WHERE table_name = 'q';
--> b|NEVER
--> first|NEVER
--> id|NEVER
--> total|ALWAYS
BEGIN;
ALTER TABLE q DROP first CASCADE;
SELECT * FROM q;
--> 5|1
--> 6|2
ROLLBACK;
ALTER TABLE q ALTER total DROP EXPRESSION;
ALTER TABLE q ALTER total DROP EXPRESSION;
--> ERROR 55000
UPDATE q SET total = 0;
--> COUNT 2

-- Comments
COMMENT ON TABLE q IS 'it''s a table';
COMMENT ON COLUMN public.q.b IS 'a column';
COMMENT ON INDEX q_b_idx IS 'an index';
COMMENT ON SEQUENCE q_id_seq IS 'a sequence';
COMMENT ON CONSTRAINT q_pkey ON q IS 'a key';
COMMENT ON SCHEMA public IS 'a schema';
COMMENT ON VIEW q IS '';
--> ERROR 42809
COMMENT ON TABLE z IS '';
--> ERROR 42P01
COMMENT ON COLUMN q.z IS '';
--> ERROR 42703
COMMENT ON COLUMN z IS '';
--> ERROR 42601
COMMENT ON CONSTRAINT z ON q IS '';
--> ERROR 42704
COMMENT ON SCHEMA z IS '';
--> ERROR 3F000
ALTER TABLE q RENAME b TO second;
ALTER TABLE q ALTER second TYPE text;
ALTER INDEX q_b_idx RENAME TO qi;

-- @reopen
SELECT obj_description('q'::regclass), col_description('q'::regclass, 2), col_description('q'::regclass, 1), obj_description('qi'::regclass, 'pg_class'), obj_description('q_id_seq'::regclass);
--> it's a table|a column|NULL|an index|a sequence
COMMENT ON TABLE q IS NULL;
DROP INDEX qi;
CREATE INDEX qi ON q (id);
SELECT obj_description('q'::regclass), obj_description('qi'::regclass);
--> NULL|NULL

-- Foreign keys between different types
CREATE TABLE keys (c char(3) PRIMARY KEY, v varchar(5) UNIQUE, n numeric(4,1) UNIQUE);
CREATE TABLE refs (v text REFERENCES keys ON UPDATE CASCADE, c char(4) REFERENCES keys (v), i int REFERENCES keys (n), n numeric REFERENCES keys (n));
INSERT INTO keys VALUES ('a', 'x', 1), ('b', 'y', 1.2), ('c', 'z', 3), ('d', 'w', 4.5), ('e', 'v', 0.9);
--> COUNT 5
INSERT INTO refs VALUES ('b', 'z', 1, 4.500);
--> COUNT 1
INSERT INTO refs (v) VALUES ('a  b');
--> ERROR 23503
INSERT INTO refs (c) VALUES ('q');
--> ERROR 23503
INSERT INTO refs (i) VALUES (100000);
--> ERROR 23503
INSERT INTO refs (n) VALUES (1.21);
--> ERROR 23503
DELETE FROM keys WHERE c = 'a';
--> ERROR 23503
DELETE FROM keys WHERE c = 'b';
--> ERROR 23503
DELETE FROM keys WHERE c = 'c';
--> ERROR 23503
DELETE FROM keys WHERE c = 'd';
--> ERROR 23503
DELETE FROM keys WHERE c = 'e';
--> COUNT 1
UPDATE keys SET c = 'bb' WHERE c = 'b';
--> COUNT 1
SELECT * FROM refs;
--> bb|'z   '|1|4.500

-- Clauses that tools generate
CREATE EXTENSION IF NOT EXISTS plpgsql WITH SCHEMA pg_catalog;
CREATE TABLE tool (a int PRIMARY KEY) WITH (OIDS = FALSE) TABLESPACE pg_default;
CREATE INDEX ON tool USING btree (a ASC NULLS LAST) TABLESPACE pg_default;
BEGIN;
ALTER TABLE tool ADD CONSTRAINT self FOREIGN KEY (a) REFERENCES tool (a) MATCH SIMPLE NOT VALID;
END;
ALTER TABLE tool VALIDATE CONSTRAINT self, SET (fillfactor = 80);
ALTER TABLE tool VALIDATE CONSTRAINT other;
--> ERROR 42704
ALTER TABLE tool_pkey RENAME TO tool_key;
SET LOCAL search_path = '';
SELECT * FROM tool;
DROP TABLE nowhere.tool;
--> ERROR 3F000

-- A repeated key is dropped, and passes its name to an unnamed one.
CREATE TABLE repeated (a int PRIMARY KEY CONSTRAINT ra UNIQUE, b int UNIQUE CONSTRAINT rb UNIQUE CONSTRAINT rc UNIQUE,
    UNIQUE NULLS NOT DISTINCT (b), UNIQUE NULLS NOT DISTINCT (b));
SELECT conname, contype FROM pg_constraint WHERE conrelid = 'repeated'::regclass AND contype <> 'n';
--> ra|p
--> rb|u
--> repeated_b_key|u
