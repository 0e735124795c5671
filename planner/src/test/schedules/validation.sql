-- Validation neither waits for writers nor blocks them, and their transactions continue afterward.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (id int, p int); INSERT INTO p VALUES (1), (2)
--> a: 2
a: ALTER TABLE t ADD CONSTRAINT n NOT NULL id NOT VALID, ADD CONSTRAINT f FOREIGN KEY (p) REFERENCES p NOT VALID
b: BEGIN; INSERT INTO t VALUES (1, 1)
--> b: 1
c: BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (2, 1); DELETE FROM p WHERE id = 2
--> c: 1
a: BEGIN; ALTER TABLE t VALIDATE CONSTRAINT n, VALIDATE CONSTRAINT f
b: INSERT INTO t VALUES (3, 1)
--> b: 1
a: COMMIT
b: INSERT INTO t VALUES (4, 1); COMMIT
c: INSERT INTO t VALUES (5, 1); COMMIT
b: INSERT INTO t VALUES (NULL, 1)
--> b: error 23502
a: SELECT id FROM t ORDER BY id
--> a: [[1], [2], [3], [4], [5]]

-- Only a committed repair counts, even if it is newer than the read snapshot.
a: CREATE TABLE t (id int); INSERT INTO t VALUES (0); ALTER TABLE t ADD CONSTRAINT c CHECK (id > 0) NOT VALID
b: BEGIN; UPDATE t SET id = 1
--> b: 1
a: ALTER TABLE t VALIDATE CONSTRAINT c
--> a: error 23514
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT id FROM t
--> a: [[0]]
b: COMMIT
a: ALTER TABLE t VALIDATE CONSTRAINT c; SELECT id FROM t
--> a: [[0]]
a: COMMIT

-- A deferred check from before the validation still runs.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (p int); INSERT INTO p VALUES (1); INSERT INTO t VALUES (1)
--> a: 1
a: ALTER TABLE t ADD CONSTRAINT f FOREIGN KEY (p) REFERENCES p DEFERRABLE INITIALLY DEFERRED NOT VALID
b: BEGIN; INSERT INTO t VALUES (2)
--> b: 1
c: BEGIN; DELETE FROM p
--> c: 1
a: ALTER TABLE t VALIDATE CONSTRAINT f
b: COMMIT
--> b: error 23503
c: COMMIT
--> c: error 23503

-- A transaction that has validated a key can commit its own deferred changes while others write.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (p int); INSERT INTO t VALUES (1)
--> a: 1
a: ALTER TABLE t ADD CONSTRAINT f FOREIGN KEY (p) REFERENCES p DEFERRABLE INITIALLY DEFERRED NOT VALID
b: BEGIN; INSERT INTO t VALUES (NULL)
--> b: 1
a: BEGIN; INSERT INTO p VALUES (1); ALTER TABLE t VALIDATE CONSTRAINT f; COMMIT
b: COMMIT

-- Other DDL waits for a validation.
a: CREATE TABLE t (id int); ALTER TABLE t ADD CONSTRAINT c CHECK (id > 0) NOT VALID
a: BEGIN; ALTER TABLE t VALIDATE CONSTRAINT c
b: ALTER TABLE t DROP CONSTRAINT c
--> b waits
a: COMMIT
--> b: 0
b: INSERT INTO t VALUES (0)
--> b: 1

-- Tuning the statistics of a column neither waits for writers nor blocks them.
a: CREATE TABLE t (x int); BEGIN; INSERT INTO t VALUES (1)
--> a: 1
b: BEGIN; ALTER TABLE t ALTER x SET STATISTICS 500, ALTER x SET (n_distinct = -1)
c: INSERT INTO t VALUES (2)
--> c: 1
