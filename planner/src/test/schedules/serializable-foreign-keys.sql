-- A missing parent is a read.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: INSERT INTO c VALUES (3, 3)
--> a: error 23503
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; INSERT INTO p VALUES (3); COMMIT
a: COMMIT
--> a: error 40001

-- A remaining child is a read.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: DELETE FROM p WHERE id = 1
--> a: error 23503
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; DELETE FROM c; COMMIT
a: COMMIT
--> a: error 40001

-- The absence of children remains known after a rollback.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: DELETE FROM p WHERE id = 2
--> a: 1
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; INSERT INTO c VALUES (2, 2); COMMIT
a: COMMIT
--> a: error 40001

-- So does the existence of a parent.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: INSERT INTO c VALUES (2, 2)
--> a: 1
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; DELETE FROM p WHERE id = 2; COMMIT
a: COMMIT
--> a: error 40001

-- So does a row that a cascade has changed.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p ON UPDATE CASCADE)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: UPDATE p SET id = 5 WHERE id = 1; SELECT * FROM c WHERE id = 1
--> a: [[1, 5]]
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; DELETE FROM c; COMMIT
a: COMMIT
--> a: error 40001

-- So does a key that the transaction has inserted and read.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s
a: INSERT INTO p VALUES (3); SELECT id FROM p WHERE id = 3
--> a: [[3]]
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; INSERT INTO p VALUES (3); COMMIT
a: COMMIT
--> a: error 40001

-- A child outside the read snapshot causes a retry, not a violation.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO c VALUES (2, 2)
--> b: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; DELETE FROM p WHERE NOT EXISTS (SELECT FROM c WHERE c.p = p.id)
--> a waits
b: COMMIT
--> a: error 40001

-- The same applies to a deferred check.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p INITIALLY DEFERRED)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM c
--> a: [[1]]
b: BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO c VALUES (2, 2); COMMIT
a: DELETE FROM p WHERE id = 2; COMMIT
--> a: error 40001

-- A check whose lock is kept does not conflict with an update of other columns.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1), (2); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s; INSERT INTO c VALUES (2, 2); RELEASE s
b: BEGIN ISOLATION LEVEL SERIALIZABLE; UPDATE p SET n = 1; COMMIT
a: COMMIT

-- A transaction that has not searched for children gets the violation.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int REFERENCES p); INSERT INTO p VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO c VALUES (1)
--> b: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; DELETE FROM p
--> a waits
b: COMMIT
--> a: error 23503

-- A rollback that undoes no check adds no reads, and neither do lookups of the transaction's own rows.
a: CREATE TABLE p (id int PRIMARY KEY, n int); CREATE TABLE c (p int REFERENCES p); INSERT INTO p VALUES (1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; INSERT INTO c VALUES (1); INSERT INTO p SELECT generate_series(2, 2000, 2)
--> a: 1000
a: CREATE FUNCTION f(k int) RETURNS int LANGUAGE sql AS 'SELECT id FROM p WHERE id = k'
a: SELECT count(f(k)) FROM generate_series(2, 2000, 2) k
--> a: [[1000]]
a: SAVEPOINT s; ROLLBACK TO s
b: UPDATE p SET n = 1; INSERT INTO p VALUES (101), (501), (1001)
--> b: 3
a: COMMIT

-- A referential action that fails has read the child.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int NOT NULL REFERENCES p ON DELETE SET NULL)
a: CREATE TABLE o (n int); INSERT INTO p VALUES (1); INSERT INTO c VALUES (1)
--> a: 1
a: BEGIN ISOLATION LEVEL SERIALIZABLE; SAVEPOINT s; DELETE FROM p
--> a: error 23502
a: ROLLBACK TO s; INSERT INTO o VALUES (1)
--> a: 1
b: BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT * FROM o; DELETE FROM c; COMMIT
a: COMMIT
--> a: error 40001
