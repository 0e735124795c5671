-- CREATE TABLE ... LIKE and SELECT INTO.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TABLE t (gone int, id bigint GENERATED ALWAYS AS IDENTITY (START 10 INCREMENT 5) PRIMARY KEY, n serial, "A b" varchar(5) COLLATE "C" DEFAULT 'x' UNIQUE, d positive CONSTRAINT needed NOT NULL CONSTRAINT small CHECK (d < 10), g int GENERATED ALWAYS AS (d * 2) STORED, parent bigint REFERENCES t);
ALTER TABLE t DROP gone;
CREATE INDEX partial ON t (lower("A b"), d DESC) INCLUDE (n) WHERE g > 1;
COMMENT ON COLUMN t.d IS 'column';
COMMENT ON CONSTRAINT small ON t IS 'check';
COMMENT ON INDEX partial IS 'index';
CREATE TABLE plain (LIKE t);
CREATE TABLE whole (first int, LIKE t INCLUDING ALL, last int);
CREATE TABLE part (LIKE t INCLUDING ALL EXCLUDING INDEXES EXCLUDING IDENTITY EXCLUDING COMMENTS, UNIQUE (n));
-- @reopen
SELECT table_name, column_name, ordinal_position, udt_name, domain_name, is_nullable, column_default IS NULL, is_generated, identity_increment FROM information_schema.columns WHERE table_name IN ('plain', 'whole', 'part');
--> part|A b|3|varchar|NULL|YES|false|NEVER|NULL
--> part|d|4|int4|positive|NO|true|NEVER|NULL
--> part|g|5|int4|NULL|YES|true|ALWAYS|NULL
--> part|id|1|int8|NULL|NO|true|NEVER|NULL
--> part|n|2|int4|NULL|NO|false|NEVER|NULL
--> part|parent|6|int8|NULL|YES|true|NEVER|NULL
--> plain|A b|3|varchar|NULL|YES|true|NEVER|NULL
--> plain|d|4|int4|positive|NO|true|NEVER|NULL
--> plain|g|5|int4|NULL|YES|true|NEVER|NULL
--> plain|id|1|int8|NULL|NO|true|NEVER|NULL
--> plain|n|2|int4|NULL|NO|true|NEVER|NULL
--> plain|parent|6|int8|NULL|YES|true|NEVER|NULL
--> whole|A b|4|varchar|NULL|YES|false|NEVER|NULL
--> whole|d|5|int4|positive|NO|true|NEVER|NULL
--> whole|first|1|int4|NULL|YES|true|NEVER|NULL
--> whole|g|6|int4|NULL|YES|true|ALWAYS|NULL
--> whole|id|2|int8|NULL|NO|true|NEVER|5
--> whole|last|8|int4|NULL|YES|true|NEVER|NULL
--> whole|n|3|int4|NULL|NO|false|NEVER|NULL
--> whole|parent|7|int8|NULL|YES|true|NEVER|NULL
SELECT conrelid::regclass::text, conname FROM pg_constraint WHERE conrelid IN ('plain'::regclass, 'whole'::regclass, 'part'::regclass) AND (contype <> 'n' OR conname = 'needed');
--> part|needed
--> part|part_n_key
--> part|small
--> plain|needed
--> whole|needed
--> whole|small
--> whole|whole_A b_key
--> whole|whole_pkey
SELECT indexname, obj_description(indexname::text::regclass, 'pg_class') FROM pg_indexes WHERE tablename IN ('plain', 'whole', 'part');
--> ERROR 42602
SELECT col_description('whole'::regclass, 5), col_description('part'::regclass, 4), (SELECT obj_description(oid, 'pg_constraint') FROM pg_constraint WHERE conrelid = 'whole'::regclass AND conname = 'small');
--> column|NULL|check
INSERT INTO t (d) VALUES (1);
--> COUNT 1
INSERT INTO whole (d) VALUES (2) RETURNING *;
--> NULL|10|2|x|2|4|NULL|NULL
INSERT INTO whole (d) VALUES (3);
--> ERROR 23505
INSERT INTO part (id, d) VALUES (1, 10);
--> ERROR 23514
INSERT INTO plain (id, n, d, g) VALUES (1, 1, 10, 0) RETURNING *;
--> 1|1|NULL|10|0|NULL
ALTER TABLE whole DROP g;
SELECT indexname FROM pg_indexes WHERE tablename = 'whole';
--> whole_A b_key
--> whole_pkey
DROP TABLE t;
--> ERROR 2BP01
CREATE TABLE bad (id int, LIKE t);
--> ERROR 42701
CREATE TABLE bad (x int PRIMARY KEY, LIKE t INCLUDING INDEXES);
--> ERROR 42P16
CREATE TABLE bad (LIKE missing);
--> ERROR 42P01
CREATE TABLE bad (LIKE t_n_seq);
--> ERROR 42809
CREATE TABLE bad (LIKE t INCLUDING everything);
--> ERROR 42601
CREATE TYPE pair AS (a int, b text);
CREATE TABLE of_type (LIKE pair);
INSERT INTO of_type VALUES (1) RETURNING *;
--> 1|NULL
CREATE VIEW v AS SELECT d, 'x' AS label FROM t;
CREATE TEMP TABLE of_view (LIKE v INCLUDING ALL);
INSERT INTO of_view VALUES (0, 'y');
--> ERROR 23514

SELECT d, d + 1 AS e INTO copy FROM t UNION ALL SELECT 5, 6 ORDER BY 1;
--> COUNT 2
WITH c AS (TABLE copy) SELECT * INTO TEMP TABLE scratch FROM c WHERE e > 2;
--> COUNT 1
TABLE scratch;
--> 5|6
SELECT 1 INTO copy;
--> ERROR 42P07
SELECT * FROM (SELECT 1 INTO inner_table) s;
--> ERROR 42601
SELECT 1 UNION SELECT 2 INTO second;
--> ERROR 42601
INSERT INTO copy SELECT 1, 2 INTO other;
--> ERROR 42601
