CREATE TABLE r (a int, b text) PARTITION BY MAGIC (a);
--> ERROR 22023
CREATE TABLE r (a int, b text) PARTITION BY LIST (a, b);
--> ERROR 42P17
CREATE TABLE r (a int PRIMARY KEY, b text) PARTITION BY LIST (b);
--> ERROR 0A000
CREATE TABLE r (a int, b int GENERATED ALWAYS AS (a) STORED) PARTITION BY LIST (b);
--> ERROR 42P17
CREATE TABLE r (a int, b text) PARTITION BY RANGE ((random()));
--> ERROR 42P17
CREATE TABLE r (id int GENERATED ALWAYS AS IDENTITY, a int NOT NULL CHECK (a <> 13), b varchar(9) DEFAULT 'x',
    twice int GENERATED ALWAYS AS (a * 2) STORED, PRIMARY KEY (a, id)) PARTITION BY RANGE (a);
CREATE INDEX ON r (lower(b)) WHERE a > 0;
CREATE TABLE r1 PARTITION OF r FOR VALUES FROM (MINVALUE) TO (-5);
CREATE TABLE r2 PARTITION OF r (b DEFAULT 'y', CHECK (b <> 'z')) FOR VALUES FROM (-5) TO (2 * 5);
CREATE TABLE bad PARTITION OF r FOR VALUES FROM (9) TO (20);
--> ERROR 42P17
CREATE TABLE bad PARTITION OF r FOR VALUES FROM (20) TO (20);
--> ERROR 42P17
CREATE TABLE bad PARTITION OF r FOR VALUES FROM (NULL) TO (20);
--> ERROR 42P17
CREATE TABLE bad PARTITION OF r FOR VALUES FROM (a) TO (20);
--> ERROR 0A000
CREATE TABLE bad PARTITION OF r FOR VALUES IN (20);
--> ERROR 42P16
CREATE TABLE bad PARTITION OF r1 DEFAULT;
--> ERROR 42P17
CREATE TABLE rd PARTITION OF r DEFAULT;
CREATE TABLE bad PARTITION OF r DEFAULT;
--> ERROR 42P17
INSERT INTO r (a) VALUES (-9), (1), (25) RETURNING tableoid::regclass::text, *;
--> r1|1|-9|x|-18
--> r2|2|1|x|2
--> rd|3|25|x|50
INSERT INTO r2 (a) VALUES (2) RETURNING *;
--> 4|2|y|4
INSERT INTO r2 (a) VALUES (10);
--> ERROR 23514
INSERT INTO r (a, b) VALUES (3, 'z');
--> ERROR 23514
CREATE TABLE bad PARTITION OF r FOR VALUES FROM (20) TO (30);
--> ERROR 23514
-- A table can be attached only if it has the columns and checks, and its rows fit.
CREATE TABLE n (gone int, twice int GENERATED ALWAYS AS (a * 2) STORED, b varchar(9), a int, id int NOT NULL);
ALTER TABLE r ATTACH PARTITION n FOR VALUES FROM (30) TO (40);
--> ERROR 42804
ALTER TABLE n DROP gone;
ALTER TABLE r ATTACH PARTITION n FOR VALUES FROM (30) TO (40);
--> ERROR 42804
ALTER TABLE n ALTER a SET NOT NULL, ADD CONSTRAINT r_a_check CHECK (a <> 13);
CREATE INDEX own ON n (lower(b)) WHERE a > 0;
INSERT INTO n (id, a) VALUES (7, 40);
--> COUNT 1
ALTER TABLE r ATTACH PARTITION n FOR VALUES FROM (30) TO (40);
--> ERROR 23514
ALTER TABLE r ATTACH PARTITION n FOR VALUES FROM (30) TO (41);
ALTER TABLE r ATTACH PARTITION n FOR VALUES FROM (50) TO (60);
--> ERROR 42809
INSERT INTO n (a) VALUES (31) RETURNING *;
--> 62|NULL|31|7
SELECT c.relname::text, c.relkind::text, inhparent::regclass::text, pg_get_expr(c.relpartbound, c.oid)
FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid ORDER BY 1;
--> n|r|r|FOR VALUES FROM (30) TO (41)
--> n_pkey|i|r_pkey|NULL
--> own|i|r_lower_idx|NULL
--> r1|r|r|FOR VALUES FROM (MINVALUE) TO ('-5')
--> r1_lower_idx|i|r_lower_idx|NULL
--> r1_pkey|i|r_pkey|NULL
--> r2|r|r|FOR VALUES FROM ('-5') TO (10)
--> r2_lower_idx|i|r_lower_idx|NULL
--> r2_pkey|i|r_pkey|NULL
--> rd|r|r|DEFAULT
--> rd_lower_idx|i|r_lower_idx|NULL
--> rd_pkey|i|r_pkey|NULL
SELECT pg_get_partkeydef('r'::regclass), pg_get_partition_constraintdef('r2'::regclass),
    pg_get_partition_constraintdef('rd'::regclass), pg_get_indexdef('r_lower_idx'::regclass);
--> RANGE (a)|((a IS NOT NULL) AND (a >= '-5'::integer) AND (a < 10))|(NOT ((a IS NOT NULL) AND ((a < '-5'::integer) OR ((a >= '-5'::integer) AND (a < 10)) OR ((a >= 30) AND (a < 41)))))|CREATE INDEX r_lower_idx ON ONLY public.r USING btree (lower((b)::text)) WHERE (a > 0)
SELECT partstrat::text, partnatts, partdefid::regclass::text, partattrs::text FROM pg_partitioned_table;
--> r|1|rd|2
SELECT conname::text, conislocal, coninhcount, conparentid <> 0 FROM pg_constraint WHERE conrelid = 'r2'::regclass ORDER BY 1;
--> r2_b_check|true|0|false
--> r2_pkey|false|1|true
--> r_a_check|false|1|false
--> r_a_not_null|false|1|false
--> r_id_not_null|false|1|false
-- All tables of a tree keep the same columns.
ALTER TABLE n ADD c int;
--> ERROR 42809
ALTER TABLE n DROP b;
--> ERROR 42P16
ALTER TABLE n RENAME b TO c;
--> ERROR 42P16
ALTER TABLE n ALTER b TYPE text;
--> ERROR 42P16
ALTER TABLE n ALTER a DROP NOT NULL;
--> ERROR 42P16
ALTER TABLE n DROP CONSTRAINT r_a_check;
--> ERROR 42P16
ALTER TABLE n DROP CONSTRAINT n_pkey;
--> ERROR 42P16
DROP INDEX own;
--> ERROR 2BP01
ALTER TABLE ONLY r ADD c int;
--> ERROR 42P16
ALTER TABLE r DROP a;
--> ERROR 42P16
ALTER TABLE r ALTER a TYPE bigint;
--> ERROR 42P16
ALTER TABLE r ADD c serial, ADD d text NOT NULL DEFAULT 'd' CHECK (d <> ''), ALTER b TYPE text USING b || '!';
ALTER TABLE r RENAME d TO e;
ALTER TABLE r RENAME CONSTRAINT r_d_check TO filled;
ALTER TABLE r ALTER e DROP NOT NULL, ALTER e SET DEFAULT 'e', DROP twice;
INSERT INTO n (a, e) VALUES (32, '');
--> ERROR 23514
INSERT INTO n (a, e) VALUES (32, NULL), (33, DEFAULT);
--> COUNT 2
SELECT tableoid::regclass::text, a, b, e, c > 0 FROM r ORDER BY a;
--> r1|-9|x!|d|true
--> r2|1|x!|d|true
--> r2|2|y!|d|true
--> rd|25|x!|d|true
--> n|31|NULL|d|true
--> n|32|NULL|NULL|true
--> n|33|NULL|e|true
--> n|40|NULL|d|true
ALTER TABLE r DROP c, ALTER id DROP IDENTITY;
INSERT INTO n (a) VALUES (34);
--> ERROR 23502
ALTER TABLE r ALTER b SET NOT NULL;
--> ERROR 23502
ALTER TABLE r ADD CONSTRAINT small CHECK (a < 35) NOT VALID;
INSERT INTO n (id, a) VALUES (1, 39);
--> ERROR 23514
ALTER TABLE r VALIDATE CONSTRAINT small;
--> ERROR 23514
-- An index on only the parent becomes valid with that of the last partition.
ALTER TABLE r DETACH PARTITION n;
ALTER TABLE r DETACH PARTITION n;
--> ERROR 42P01
DROP TABLE r1;
CREATE UNIQUE INDEX u ON ONLY r (a);
CREATE UNIQUE INDEX u2 ON r2 (a);
CREATE INDEX ud ON rd (a);
ALTER INDEX u ATTACH PARTITION u2;
ALTER INDEX u ATTACH PARTITION ud;
--> ERROR 42P17
SELECT indisvalid FROM pg_index WHERE indexrelid = 'u'::regclass;
--> false
INSERT INTO r (id, a) VALUES (9, 1) ON CONFLICT (a) DO NOTHING;
--> ERROR 42P10
CREATE UNIQUE INDEX ud2 ON rd (a);
ALTER INDEX u ATTACH PARTITION ud2;
SELECT indisvalid FROM pg_index WHERE indexrelid = 'u'::regclass;
--> true
INSERT INTO r (id, a) VALUES (9, 1) ON CONFLICT (a) DO NOTHING;
DROP INDEX u;
SELECT indexname::text FROM pg_indexes WHERE tablename IN ('r2', 'rd') ORDER BY 1;
--> r2_lower_idx
--> r2_pkey
--> rd_lower_idx
--> rd_pkey
--> ud
TRUNCATE ONLY r;
--> ERROR 42809
TRUNCATE r;
SELECT count(*) FROM r2;
--> 0
DROP TABLE r;
SELECT tablename::text FROM pg_tables WHERE schemaname = current_schema();
--> n
-- Several levels, expressions and dependencies
CREATE DOMAIN code AS text CHECK (VALUE <> '');
CREATE TABLE l (k code, x int, y date) PARTITION BY LIST (k);
CREATE TABLE bad PARTITION OF l FOR VALUES IN ('');
--> ERROR 23514
CREATE TABLE l1 PARTITION OF l FOR VALUES IN ('a', NULL, 'it''s') PARTITION BY RANGE ((x + 1), y);
DO $$ BEGIN EXECUTE 'CREATE TABLE l11 PARTITION OF l1 FOR VALUES FROM (1, MINVALUE) TO (3, ''2020-01-01'')'; END $$;
CREATE TABLE bad PARTITION OF l1 FOR VALUES FROM (MINVALUE, '2020-01-01') TO (0, MAXVALUE);
--> ERROR 42804
ALTER TABLE l1 ATTACH PARTITION l DEFAULT;
--> ERROR 42P07
ALTER TABLE l DROP y;
--> ERROR 42P16
SELECT relid::text, parentrelid::text, isleaf, level, pg_partition_root(relid)::text, pg_get_expr(relpartbound, relid)
FROM pg_partition_tree('l') JOIN pg_class ON oid = relid ORDER BY level;
--> l|NULL|false|0|l|NULL
--> l1|l|false|1|l|FOR VALUES IN ('a', NULL, 'it''s')
--> l11|l1|true|2|l|FOR VALUES FROM (1, MINVALUE) TO (3, '2020-01-01')
SELECT pg_get_partkeydef('l1'::regclass);
--> RANGE (((x + 1)), y)
INSERT INTO l VALUES (NULL, 2, '2019-12-31'), ('a', 0, '1900-01-01');
--> COUNT 2
INSERT INTO l VALUES (NULL, 2, '2020-01-01');
--> ERROR 23514
INSERT INTO l VALUES ('a', 1, NULL);
--> ERROR 23514
INSERT INTO l1 VALUES ('b', 1, '2020-01-01');
--> ERROR 23514
BEGIN;
ALTER TABLE l DETACH PARTITION l1;
SELECT count(*) FROM l;
--> 0
ROLLBACK;
SELECT count(*) FROM l;
--> 2
DROP DOMAIN code;
--> ERROR 2BP01
DROP DOMAIN code CASCADE;
SELECT to_regclass('l11')::text;
--> NULL

-- Only OPTIONS can follow WITH.
CREATE TABLE worded (a int) PARTITION BY LIST (a);
CREATE TABLE worded_1 PARTITION OF worded (a WITH anything NOT NULL) FOR VALUES IN (1);
--> ERROR 42601
