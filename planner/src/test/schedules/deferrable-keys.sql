-- The second writer of a deferred key waits when it commits.
a: CREATE TABLE t (id int PRIMARY KEY, k int UNIQUE INITIALLY DEFERRED)
a: BEGIN; INSERT INTO t VALUES (1, 1)
b: BEGIN; INSERT INTO t VALUES (2, 1)
b: COMMIT
a: COMMIT
a: BEGIN; INSERT INTO t VALUES (3, 2)
b: INSERT INTO t VALUES (4, 2)
a: ROLLBACK
a: SELECT * FROM t ORDER BY id

-- The check waits for a transaction that removes the other key, whichever wrote first.
a: CREATE TABLE t (id int PRIMARY KEY, k int UNIQUE INITIALLY DEFERRED); INSERT INTO t VALUES (1, 1), (2, 2)
a: BEGIN; INSERT INTO t VALUES (3, 1)
b: BEGIN; DELETE FROM t WHERE id = 1
a: COMMIT
b: COMMIT
b: BEGIN; UPDATE t SET k = 5 WHERE id = 2
a: INSERT INTO t VALUES (4, 2)
b: ROLLBACK
a: SELECT * FROM t ORDER BY id

-- A deferrable primary key in immediate mode, and a duplicate that the other transaction resolves.
a: CREATE TABLE t (id int PRIMARY KEY DEFERRABLE, n int)
a: BEGIN; INSERT INTO t VALUES (1, 1)
b: BEGIN; INSERT INTO t VALUES (1, 2)
a: UPDATE t SET id = 2; COMMIT
b: COMMIT
a: SELECT * FROM t ORDER BY id

-- ALTER CONSTRAINT waits for the writers of the table.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int CONSTRAINT fk REFERENCES p INITIALLY DEFERRED)
a: BEGIN; INSERT INTO c VALUES (1)
b: ALTER TABLE c ALTER CONSTRAINT fk NOT DEFERRABLE
a: COMMIT
a: BEGIN; INSERT INTO c VALUES (1)
