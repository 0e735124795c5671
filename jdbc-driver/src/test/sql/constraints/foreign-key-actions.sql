-- Referential actions and RESTRICT see the references that the statement wrote.
CREATE TABLE p (id int PRIMARY KEY);
CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p ON DELETE CASCADE ON UPDATE CASCADE);
INSERT INTO p VALUES (1), (2), (3);
--> COUNT 3
INSERT INTO c VALUES (1, 1), (2, 2), (3, 3);
--> COUNT 3
WITH d AS (DELETE FROM p WHERE id = 1 RETURNING id), i AS (INSERT INTO p SELECT id FROM d RETURNING id)
INSERT INTO c SELECT 10, id FROM i;
--> COUNT 1
SELECT * FROM c;
--> 2|2
--> 3|3
WITH u AS (UPDATE p SET id = 20 WHERE id = 2 RETURNING id) INSERT INTO c SELECT 11, 2 FROM u;
--> COUNT 1
SELECT * FROM c;
--> 11|20
--> 2|20
--> 3|3
WITH d AS (DELETE FROM p WHERE id = 3 RETURNING id) UPDATE c SET p = d.id FROM d WHERE c.id = 2;
--> COUNT 1
SELECT * FROM c;
--> 11|20

-- A key that one row gives up and another takes.
TRUNCATE p, c;
INSERT INTO p VALUES (3), (2), (1);
--> COUNT 3
INSERT INTO c VALUES (1, 1), (2, 2), (3, 3);
--> COUNT 3
UPDATE p SET id = id + 1;
--> COUNT 3
SELECT * FROM c;
--> 1|2
--> 2|3
--> 3|4

-- Self-references.
CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree ON DELETE SET NULL ON UPDATE CASCADE);
INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2), (4, 3);
--> COUNT 4
UPDATE tree SET id = id - 1, parent = parent - 1;
--> COUNT 4
SELECT * FROM tree;
--> 0|NULL
--> 1|0
--> 2|0
--> 3|1
UPDATE tree SET id = id + 10, parent = 0;
--> COUNT 4
SELECT * FROM tree;
--> 10|10
--> 11|10
--> 12|10
--> 13|10
MERGE INTO tree USING (VALUES (11), (12)) v (id) ON tree.id = v.id
WHEN MATCHED AND v.id = 11 THEN DELETE WHEN MATCHED THEN UPDATE SET parent = 11;
--> COUNT 2
SELECT * FROM tree;
--> 10|10
--> 12|NULL
--> 13|10

-- Two actions change the same referenced row.
CREATE TABLE node (id int PRIMARY KEY);
CREATE TABLE edge (a int REFERENCES node ON UPDATE CASCADE, b int REFERENCES node ON UPDATE CASCADE, PRIMARY KEY (a, b));
CREATE TABLE label (id int PRIMARY KEY, a int, b int, FOREIGN KEY (a, b) REFERENCES edge ON UPDATE CASCADE);
INSERT INTO node VALUES (1), (2);
--> COUNT 2
INSERT INTO edge VALUES (1, 1), (1, 2);
--> COUNT 2
INSERT INTO label VALUES (1, 1, 1), (2, 1, 2);
--> COUNT 2
UPDATE node SET id = id + 10;
--> COUNT 2
SELECT * FROM label;
--> 1|11|11
--> 2|11|12

-- A cycle.
CREATE TABLE x (id int PRIMARY KEY, y int);
CREATE TABLE y (id int PRIMARY KEY, x int REFERENCES x ON DELETE CASCADE);
ALTER TABLE x ADD FOREIGN KEY (y) REFERENCES y ON DELETE CASCADE;
WITH i AS (INSERT INTO x VALUES (1, 1), (2, 2), (3, 3)) INSERT INTO y VALUES (1, 1), (2, 2), (3, 3);
--> COUNT 3
WITH d AS (DELETE FROM x WHERE id = 1 RETURNING id) UPDATE y SET x = d.id FROM d WHERE y.id = 2;
--> COUNT 1
SELECT * FROM x FULL JOIN y ON x.id = y.id;
--> 3|3|3|3

-- RESTRICT.
CREATE TABLE r (id int PRIMARY KEY, parent int REFERENCES r ON DELETE RESTRICT ON UPDATE RESTRICT);
INSERT INTO r VALUES (1, 1), (2, 1), (3, 2), (4, 4), (5, NULL);
--> COUNT 5
UPDATE r SET id = 40 WHERE id = 4;
--> ERROR 23001
DELETE FROM r WHERE id = 2;
--> ERROR 23001
WITH d AS (DELETE FROM r WHERE id = 5 RETURNING id) INSERT INTO r SELECT id, id FROM d;
--> ERROR 23001
UPDATE r SET id = id + 10, parent = parent + 10;
--> COUNT 5
DELETE FROM r;
--> COUNT 5

-- Foreign keys on the same column take turns for each row.
CREATE TABLE twice (id int PRIMARY KEY, x int DEFAULT 1 REFERENCES twice ON UPDATE CASCADE REFERENCES twice ON UPDATE SET DEFAULT);
INSERT INTO twice VALUES (1, 4), (2, 2), (3, 1), (4, 4), (5, 5);
--> COUNT 5
UPDATE twice SET id = id - 1, x = x - 1;
--> COUNT 5
SELECT * FROM twice;
--> 0|2
--> 1|0
--> 2|0
--> 3|2
--> 4|3
