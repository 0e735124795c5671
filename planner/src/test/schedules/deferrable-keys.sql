-- The second writer of a deferred key waits when it commits.
a: CREATE TABLE t (id int PRIMARY KEY, k int UNIQUE INITIALLY DEFERRED)
a: BEGIN; INSERT INTO t VALUES (1, 1)
--> a: 1
b: BEGIN; INSERT INTO t VALUES (2, 1)
--> b: 1
b: COMMIT
--> b waits
a: COMMIT
--> b: error 23505
a: BEGIN; INSERT INTO t VALUES (3, 2)
--> a: 1
b: INSERT INTO t VALUES (4, 2)
--> b waits
a: ROLLBACK
--> b: 1
a: SELECT * FROM t ORDER BY id
--> a: [[1, 1], [4, 2]]

-- The check waits for a transaction that removes the other key, whichever wrote first.
a: CREATE TABLE t (id int PRIMARY KEY, k int UNIQUE INITIALLY DEFERRED); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN; INSERT INTO t VALUES (3, 1)
--> a: 1
b: BEGIN; DELETE FROM t WHERE id = 1
--> b: 1
a: COMMIT
--> a waits
b: COMMIT
--> a: 0
b: BEGIN; UPDATE t SET k = 5 WHERE id = 2
--> b: 1
a: INSERT INTO t VALUES (4, 2)
--> a waits
b: ROLLBACK
--> a: error 23505
a: SELECT * FROM t ORDER BY id
--> a: [[2, 2], [3, 1]]

-- A deferrable primary key in immediate mode, and a duplicate that the other transaction resolves.
a: CREATE TABLE t (id int PRIMARY KEY DEFERRABLE, n int)
a: BEGIN; INSERT INTO t VALUES (1, 1)
--> a: 1
b: BEGIN; INSERT INTO t VALUES (1, 2)
--> b waits
a: UPDATE t SET id = 2; COMMIT
--> b: 1
b: COMMIT
a: SELECT * FROM t ORDER BY id
--> a: [[1, 2], [2, 1]]

-- ALTER CONSTRAINT waits for the writers of the table.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int CONSTRAINT fk REFERENCES p INITIALLY DEFERRED)
a: BEGIN; INSERT INTO c VALUES (1)
--> a: 1
b: ALTER TABLE c ALTER CONSTRAINT fk NOT DEFERRABLE
--> b waits
a: COMMIT
--> a: error 23503
--> b: 0
a: BEGIN; INSERT INTO c VALUES (1)
--> a: error 23503
