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
