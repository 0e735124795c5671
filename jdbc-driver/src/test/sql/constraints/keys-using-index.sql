-- ALTER TABLE ... ADD {UNIQUE | PRIMARY KEY} USING INDEX.
CREATE TABLE t (id int PRIMARY KEY, a int, b int, c text);
CREATE TABLE other (x int);
INSERT INTO t VALUES (1, 10, 1, 'x'), (2, 20, 2, 'y'), (3, NULL, 3, 'z');
--> COUNT 3
CREATE UNIQUE INDEX by_a ON t (a) NULLS NOT DISTINCT;
CREATE UNIQUE INDEX by_cb ON t (c, b);
CREATE UNIQUE INDEX by_b ON t (b);
CREATE UNIQUE INDEX by_c ON t (c);
CREATE INDEX plain ON t (a);
CREATE UNIQUE INDEX partial ON t (a) WHERE b > 0;
CREATE UNIQUE INDEX computed ON t (lower(c));
CREATE UNIQUE INDEX reversed ON t (a DESC);
CREATE UNIQUE INDEX by_x ON other (x);
CREATE TABLE child (c text REFERENCES t (c));
ALTER TABLE t ADD UNIQUE USING INDEX missing;
--> ERROR 42704
ALTER TABLE t ADD UNIQUE USING INDEX plain;
--> ERROR 42809
ALTER TABLE t ADD UNIQUE USING INDEX partial;
--> ERROR 42809
ALTER TABLE t ADD UNIQUE USING INDEX computed;
--> ERROR 42809
ALTER TABLE t ADD UNIQUE USING INDEX reversed;
--> ERROR 42809
ALTER TABLE t ADD UNIQUE USING INDEX by_x;
--> ERROR 55000
ALTER TABLE t ADD UNIQUE USING INDEX t_pkey;
--> ERROR 55000
ALTER TABLE t ADD CONSTRAINT other UNIQUE USING INDEX by_a;
--> ERROR 42P07
ALTER TABLE t ADD PRIMARY KEY USING INDEX by_cb;
--> ERROR 42P16
ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY USING INDEX by_a;
--> ERROR 42P16
DROP INDEX plain, partial, computed, reversed;
BEGIN;
ALTER TABLE t ADD CONSTRAINT undone UNIQUE USING INDEX by_a;
ROLLBACK;
ALTER TABLE t ADD CONSTRAINT a_key UNIQUE USING INDEX by_a, ALTER b TYPE bigint;
ALTER TABLE t ADD UNIQUE USING INDEX by_c;
ALTER TABLE t ADD UNIQUE USING INDEX by_c;
--> ERROR 55000
ALTER TABLE t ADD UNIQUE USING INDEX by_b DEFERRABLE;
ALTER TABLE t DROP CONSTRAINT t_pkey, ADD CONSTRAINT t_pkey PRIMARY KEY USING INDEX by_cb, DROP COLUMN id;
-- @reopen
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 't'::regclass AND contype <> 'n';
--> a_key|UNIQUE NULLS NOT DISTINCT (a)
--> by_b|UNIQUE (b) DEFERRABLE
--> by_c|UNIQUE (c)
--> t_pkey|PRIMARY KEY (c, b)
SELECT indexname FROM pg_indexes WHERE tablename = 't';
--> a_key
--> by_b
--> by_c
--> t_pkey
INSERT INTO t VALUES (NULL, 4, 'n');
--> ERROR 23505
INSERT INTO t VALUES (10, 4, 'n') ON CONFLICT ON CONSTRAINT a_key DO UPDATE SET b = 5;
--> COUNT 1
INSERT INTO t VALUES (40, NULL, 'n');
--> ERROR 23502
UPDATE t SET b = b + 1;
--> COUNT 3
INSERT INTO child VALUES ('n');
--> ERROR 23503
TABLE t;
--> 10|6|x
--> 20|3|y
--> NULL|4|z
DROP INDEX a_key;
--> ERROR 2BP01
ALTER TABLE t DROP CONSTRAINT by_c;
--> ERROR 2BP01
ALTER TABLE t DROP CONSTRAINT a_key;
SELECT indexname FROM pg_indexes WHERE tablename = 't';
--> by_b
--> by_c
--> t_pkey

-- A key needs the collation of its column. The index keeps its comment.
CREATE TABLE noted (a int NOT NULL, b text COLLATE "C", c text);
CREATE UNIQUE INDEX noted_a ON noted (a);
CREATE UNIQUE INDEX noted_b ON noted (b COLLATE "C");
CREATE UNIQUE INDEX noted_c ON noted (c COLLATE "C");
COMMENT ON INDEX noted_a IS 'first';
COMMENT ON INDEX noted_b IS 'second';
ALTER TABLE noted ADD UNIQUE USING INDEX noted_c;
--> ERROR 42809
ALTER TABLE noted ADD CONSTRAINT noted_key PRIMARY KEY USING INDEX noted_a;
ALTER TABLE noted ADD UNIQUE USING INDEX noted_b DEFERRABLE;
SELECT obj_description('noted_key'::regclass), obj_description('noted_b'::regclass);
--> first|second
