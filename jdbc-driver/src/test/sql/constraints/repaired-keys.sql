-- A transaction removes a conflict, adds a constraint, and then restores the committed key.
CREATE TABLE t (id int PRIMARY KEY, a int);
INSERT INTO t VALUES (1, 1), (2, 1);
--> COUNT 2
BEGIN;
UPDATE t SET a = 2 WHERE id = 2;
--> COUNT 1
ALTER TABLE t ADD UNIQUE (a) DEFERRABLE INITIALLY DEFERRED;
UPDATE t SET a = 1 WHERE id = 2;
--> COUNT 1
COMMIT;
--> ERROR 23505

BEGIN;
DELETE FROM t;
--> COUNT 2
ALTER TABLE t ADD UNIQUE (a) DEFERRABLE INITIALLY DEFERRED;
INSERT INTO t VALUES (1, 1), (2, 1);
--> COUNT 2
SET CONSTRAINTS ALL IMMEDIATE;
--> ERROR 23505
ROLLBACK;

-- The restored key is valid if the other row has given it up.
BEGIN;
UPDATE t SET a = 2 WHERE id = 2;
--> COUNT 1
ALTER TABLE t ADD UNIQUE (a) DEFERRABLE INITIALLY DEFERRED;
UPDATE t SET a = 1 WHERE id = 2;
--> COUNT 1
UPDATE t SET a = 3 WHERE id = 1;
--> COUNT 1
COMMIT;
TABLE t;
--> 1|3
--> 2|1

CREATE TABLE keyless (id int, v text);
INSERT INTO keyless VALUES (1, 'a'), (1, 'b');
--> COUNT 2
BEGIN;
UPDATE keyless SET id = 2 WHERE v = 'b';
--> COUNT 1
ALTER TABLE keyless ADD PRIMARY KEY (id) DEFERRABLE INITIALLY DEFERRED;
UPDATE keyless SET id = 1 WHERE v = 'b';
--> COUNT 1
COMMIT;
--> ERROR 23505

CREATE TABLE whole (k int, id int, a int, PRIMARY KEY (k, id), UNIQUE (k, a) DEFERRABLE INITIALLY DEFERRED)
    PARTITION BY LIST (k);
CREATE TABLE part (k int, id int, a int, PRIMARY KEY (k, id));
INSERT INTO part VALUES (1, 1, 1), (1, 2, 1);
--> COUNT 2
BEGIN;
UPDATE part SET a = 2 WHERE id = 2;
--> COUNT 1
ALTER TABLE whole ATTACH PARTITION part FOR VALUES IN (1);
UPDATE whole SET a = 1 WHERE id = 2;
--> COUNT 1
COMMIT;
--> ERROR 23505
TABLE whole;

-- The conflicting range lies behind many replaced ones. The block hides whether the statement or its commit fails.
CREATE TABLE e (id int PRIMARY KEY, r int4range);
INSERT INTO e SELECT g, CASE WHEN g = 0 THEN '[0,1000)' ELSE int4range(g * 2, g * 2 + 1) END FROM generate_series(0, 200) g;
--> COUNT 201
DO 'BEGIN
    UPDATE e SET r = int4range(5000 + id * 2, 5001 + id * 2) WHERE id > 0; --
    ALTER TABLE e ADD EXCLUDE USING gist (r WITH &&); --
    UPDATE e SET r = int4range(400, 401) WHERE id = 200; END';
--> ERROR 23P01
DO 'BEGIN
    DELETE FROM e WHERE id > 0; --
    ALTER TABLE e ADD EXCLUDE USING gist (r WITH &&) DEFERRABLE; --
    INSERT INTO e VALUES (200, int4range(400, 401)); END';
--> ERROR 23P01

-- A rewrite replaces the entries of the new key.
CREATE TABLE rewritten (id int PRIMARY KEY, a int, b int UNIQUE DEFERRABLE INITIALLY DEFERRED, c int);
INSERT INTO rewritten VALUES (1, 1, 2, 0), (2, 1, 3, 0);
--> COUNT 2
BEGIN;
ALTER TABLE rewritten ADD UNIQUE (a, b) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE rewritten ALTER a TYPE numeric;
COMMIT;

-- Checking the new key does not check the other deferred keys.
BEGIN;
UPDATE rewritten SET c = 1 WHERE id = 2;
--> COUNT 1
ALTER TABLE rewritten ADD CONSTRAINT by_c UNIQUE (c) DEFERRABLE INITIALLY DEFERRED;
UPDATE rewritten SET b = 2 WHERE id = 2;
--> COUNT 1
SET CONSTRAINTS by_c IMMEDIATE;
UPDATE rewritten SET b = 4 WHERE id = 2;
--> COUNT 1
COMMIT;
TABLE rewritten;
--> 1|1|2|0
--> 2|1|4|1

-- An index on a stored function rewrites every row without changing it. A later index must still reject such a row.
CREATE FUNCTION same(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1';
CREATE TABLE filled (id int PRIMARY KEY, v int);
INSERT INTO filled VALUES (0, 0), (1, 1);
--> COUNT 2
BEGIN;
CREATE INDEX ON filled (same(id));
CREATE INDEX ON filled ((100 / v));
--> ERROR 22012
ROLLBACK;
