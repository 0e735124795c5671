-- FOR KEY SHARE blocks only deletions and changes to keys.
a: CREATE TABLE t (id int PRIMARY KEY, u int UNIQUE, n int); INSERT INTO t VALUES (1, 1, 1)
--> a: 1
a: BEGIN; SELECT n FROM t FOR KEY SHARE
--> a: [[1]]
b: UPDATE t SET n = 2, u = 1, id = 1
--> b: 1
b: SELECT n FROM t FOR NO KEY UPDATE NOWAIT
--> b: [[2]]
b: SELECT n FROM t FOR SHARE NOWAIT
--> b: [[2]]
b: SELECT n FROM t FOR UPDATE NOWAIT
--> b: error 55P03
b: UPDATE t SET u = 2
--> b waits
a: UPDATE t SET n = n + 1; COMMIT
--> b: 1
a: BEGIN; SELECT * FROM t FOR KEY SHARE
--> a: [[1, 2, 3]]
b: DELETE FROM t
--> b waits
a: COMMIT
--> b: 1

-- The conflicts of FOR SHARE and FOR NO KEY UPDATE. The strongest clause applies.
a: CREATE TABLE t (n int); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; SELECT n FROM t FOR SHARE
--> a: [[1]]
b: SELECT n FROM t FOR SHARE NOWAIT
--> b: [[1]]
b: SELECT n FROM t FOR NO KEY UPDATE SKIP LOCKED
--> b: []
a: SELECT n FROM t FOR KEY SHARE FOR NO KEY UPDATE
--> a: [[1]]
b: SELECT n FROM t FOR KEY SHARE NOWAIT
--> b: [[1]]
b: SELECT n FROM t FOR SHARE NOWAIT
--> b: error 55P03
a: SAVEPOINT s; SELECT n FROM t FOR UPDATE
--> a: [[1]]
b: SELECT n FROM t FOR KEY SHARE
--> b waits
a: ROLLBACK TO s
--> b: [[1]]

-- FOR KEY SHARE ignores updates of other columns, also at REPEATABLE READ.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1)
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT n FROM t
--> b: [[1]]
a: UPDATE t SET n = 2
--> a: 1
b: SELECT n FROM t FOR KEY SHARE
--> b: [[1]]
b: SELECT n FROM t FOR SHARE
--> b: error 40001

-- A parent that is locked FOR UPDATE gains no child. FOR NO KEY UPDATE admits children.
a: CREATE TABLE hive (id int PRIMARY KEY, code int UNIQUE); INSERT INTO hive VALUES (6, 60)
--> a: 1
a: CREATE TABLE bee (hive int REFERENCES hive ON DELETE CASCADE, code int REFERENCES hive (code) ON DELETE CASCADE)
a: BEGIN; SELECT id FROM hive FOR NO KEY UPDATE
--> a: [[6]]
b: INSERT INTO bee VALUES (6, 60)
--> b: 1
a: SELECT id FROM hive FOR UPDATE
--> a: [[6]]
b: INSERT INTO bee VALUES (6, NULL)
--> b waits
c: INSERT INTO bee VALUES (NULL, 60)
--> c waits
a: DELETE FROM hive; COMMIT
--> b: error 23503
--> c: error 23503

-- A transaction that has added a child can update the parent while a deletion waits, and others can add children.
a: CREATE TABLE hive (id int PRIMARY KEY, bees int); CREATE TABLE bee (hive int REFERENCES hive)
a: INSERT INTO hive VALUES (6, 0)
--> a: 1
a: BEGIN; INSERT INTO bee VALUES (6)
--> a: 1
b: DELETE FROM hive
--> b waits
c: INSERT INTO bee VALUES (6)
--> c: 1
a: UPDATE hive SET bees = 1; COMMIT
--> b: error 23503

-- The same holds while an upsert waits to change the key.
a: CREATE TABLE hive (id int PRIMARY KEY, bees int); CREATE TABLE bee (hive int REFERENCES hive ON UPDATE CASCADE)
a: INSERT INTO hive VALUES (6, 0)
--> a: 1
a: BEGIN; INSERT INTO bee VALUES (6)
--> a: 1
b: INSERT INTO hive VALUES (6) ON CONFLICT (id) DO UPDATE SET id = 7 RETURNING *
--> b waits
a: UPDATE hive SET bees = 1; COMMIT
--> b: [[7, 1]]

-- Foreign key checks do not wait for an uncommitted parent, or for an update of the child.
a: CREATE TABLE hive (id int PRIMARY KEY); CREATE TABLE bee (hive int REFERENCES hive)
a: INSERT INTO hive VALUES (1); INSERT INTO bee VALUES (1)
--> a: 1
a: BEGIN; INSERT INTO hive VALUES (2); UPDATE bee SET hive = 2
--> a: 1
b: INSERT INTO bee VALUES (2)
--> b: error 23503
b: DELETE FROM hive WHERE id = 1
--> b: error 23503

-- A cascade reaches a child whose primary key changes meanwhile.
a: CREATE TABLE hive (id int PRIMARY KEY); CREATE TABLE bee (id int PRIMARY KEY, hive int REFERENCES hive ON DELETE CASCADE)
a: INSERT INTO hive VALUES (1); INSERT INTO bee VALUES (1, 1)
--> a: 1
a: BEGIN; UPDATE bee SET id = 2
--> a: 1
b: DELETE FROM hive
--> b waits
a: COMMIT
--> b: 1
a: TABLE bee
--> a: []

-- ON CONFLICT DO NOTHING waits for a change, but not for a lock.
a: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; SELECT id FROM t FOR UPDATE
--> a: [[1]]
b: INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING
a: UPDATE t SET id = 1
--> a: 1
b: INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING
--> b waits
a: DELETE FROM t; COMMIT
--> b: 1

-- A plain insert of a duplicate key does not wait for a lock either.
a: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; SELECT id FROM t FOR UPDATE
--> a: [[1]]
b: INSERT INTO t VALUES (1)
--> b: error 23505
a: DELETE FROM t
--> a: 1
b: INSERT INTO t VALUES (1)
--> b waits
a: COMMIT
--> b: 1

-- A cursor locks each row when it is fetched, and rechecks it then.
a: CREATE TABLE chore (id int PRIMARY KEY, done int); INSERT INTO chore SELECT i, 0 FROM generate_series(1, 5) i
--> a: 5
a: BEGIN; DECLARE mine CURSOR FOR SELECT * FROM chore WHERE done < 2 ORDER BY id FOR UPDATE SKIP LOCKED
b: SELECT id FROM chore ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
--> b: [[1]]
a: FETCH 1 FROM mine
--> a: [[1, 0]]
b: SELECT id FROM chore ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED
--> b: [[2]]
b: UPDATE chore SET done = id - 1 WHERE id IN (2, 3)
--> b: 2
a: UPDATE chore SET done = 1 WHERE id = 4
--> a: 1
a: FETCH ALL FROM mine
--> a: [[2, 1], [5, 0]]
b: SELECT id FROM chore ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: DECLARE held CURSOR WITH HOLD FOR SELECT * FROM chore FOR UPDATE
--> a: error 0A000

-- At REPEATABLE READ, a foreign key needs a parent that is in the read snapshot.
a: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE, n int); INSERT INTO p SELECT i, i, 0 FROM generate_series(1, 5) i
--> a: 5
a: CREATE TABLE c (id int REFERENCES p, u int REFERENCES p (u), late int REFERENCES p DEFERRABLE INITIALLY DEFERRED)
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM c
--> a: [[0]]
b: INSERT INTO p VALUES (6, 6, 0); UPDATE p SET n = 1 WHERE id = 1
--> b: 1
a: INSERT INTO c VALUES (1, 1, 1)
--> a: 1
a: INSERT INTO c (id) VALUES (6)
--> a: error 23503
a: ROLLBACK; BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT count(*) FROM c
--> a: [[0]]
b: INSERT INTO p VALUES (7, 7, 0)
--> b: 1
a: INSERT INTO c (u) VALUES (7)
--> a: error 23503
a: ROLLBACK; BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO c (late) VALUES (8)
--> a: 1
b: INSERT INTO p VALUES (8, 8, 0)
--> b: 1
a: COMMIT
--> a: error 23503
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM c
--> a: [[0]]
b: DELETE FROM p WHERE id = 2
--> b: 1
a: INSERT INTO c (id) VALUES (2)
--> a: error 40001
a: ROLLBACK; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM c
--> a: [[0]]
b: BEGIN; DELETE FROM p WHERE id = 3; INSERT INTO p VALUES (3, 3, 0)
--> b: 1
a: INSERT INTO c (u) VALUES (3)
--> a waits
b: COMMIT
--> a: error 40001
a: ROLLBACK; BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM c
--> a: [[0]]
b: UPDATE p SET u = 40 WHERE id = 4; INSERT INTO p VALUES (9, 4, 0)
--> b: 1
a: INSERT INTO c (u) VALUES (4)
--> a: error 40001

-- A foreign key on a unique index that is newer than the read snapshot.
a: CREATE TABLE p (id int PRIMARY KEY, u int); INSERT INTO p VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1
--> a: [[1]]
b: INSERT INTO p VALUES (2, 2)
--> b: 1
a: CREATE UNIQUE INDEX ON p (u); CREATE TABLE c (u int REFERENCES p (u)); INSERT INTO c VALUES (1)
--> a: 1
a: INSERT INTO c VALUES (2)
--> a: error 23503

-- FOR KEY SHARE at REPEATABLE READ accepts an updated row, but not another row with the same key.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)
--> a: 2
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM t
--> a: [[2]]
b: UPDATE t SET n = 1 WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (2, 1)
--> b: 1
a: SELECT * FROM t WHERE id = 1 FOR KEY SHARE
--> a: [[1, 0]]
a: SELECT * FROM t WHERE id = 2 FOR KEY SHARE
--> a: error 40001

-- WHERE CURRENT OF follows committed key changes, and does not change a new row with the key of a deleted one.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)
--> a: 3
a: BEGIN; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: UPDATE t SET id = 11 WHERE id = 1; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (1, 0), (2, 0)
--> b: 2
a: UPDATE t SET n = n + 10 WHERE CURRENT OF c RETURNING *
--> a: [[11, 11]]
a: FETCH c
--> a: [[2, 2]]
a: DELETE FROM t WHERE CURRENT OF c
a: FETCH c
--> a: [[3, 3]]
b: BEGIN; UPDATE t SET id = 13, n = 30 WHERE id = 3
--> b: 1
a: UPDATE t SET n = n + 1 WHERE CURRENT OF c RETURNING *
--> a waits
b: COMMIT
--> a: [[13, 31]]
a: DELETE FROM t WHERE CURRENT OF c RETURNING *
--> a: [[13, 31]]
a: COMMIT

-- A locking cursor is positioned on the version that it has waited for.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
b: BEGIN; DELETE FROM t WHERE id = 2; UPDATE t SET id = 2, n = 5 WHERE id = 1
--> b: 1
a: BEGIN; DECLARE c CURSOR FOR SELECT n FROM t FOR UPDATE; FETCH c
--> a waits
b: COMMIT
--> a: [[5]]
a: UPDATE t SET n = n + 1 WHERE CURRENT OF c RETURNING *
--> a: [[2, 6]]
a: COMMIT

-- At REPEATABLE READ, WHERE CURRENT OF fails for a row that another transaction has changed.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 1)
--> a: 1
a: BEGIN ISOLATION LEVEL REPEATABLE READ; DECLARE c CURSOR FOR TABLE t; FETCH c
--> a: [[1, 1]]
b: UPDATE t SET id = 2
--> b: 1
a: DELETE FROM t WHERE CURRENT OF c
--> a: error 40001
a: ROLLBACK

-- An update that changes a key only through a generated column waits for FOR KEY SHARE.
a: CREATE TABLE t (id int PRIMARY KEY, n int, u int GENERATED ALWAYS AS (n + 1) STORED UNIQUE)
a: INSERT INTO t VALUES (1, 1)
--> a: 1
a: BEGIN; SELECT n FROM t FOR KEY SHARE
--> a: [[1]]
b: UPDATE t SET n = 2 WHERE id = 1
--> b waits
a: COMMIT
--> b: 1

-- LOCK TABLE makes queries wait only in ACCESS EXCLUSIVE mode, also those that read through a view or a parent.
a: CREATE TABLE t (id int PRIMARY KEY, n int) PARTITION BY HASH (id); CREATE VIEW v AS TABLE t
a: CREATE TABLE p PARTITION OF t FOR VALUES WITH (MODULUS 1, REMAINDER 0); INSERT INTO t VALUES (1, 1)
--> a: 1
a: BEGIN; LOCK t IN EXCLUSIVE MODE; UPDATE t SET n = 2
--> a: 1
b: SELECT n FROM t
--> b: [[1]]
a: SAVEPOINT s; LOCK p; SELECT n FROM t
--> a: [[2]]
b: SELECT n FROM p WHERE id = 1
--> b waits
a: ROLLBACK TO s
--> b: [[1]]
a: LOCK p
b: SELECT count(*), max(n) FROM v
--> b waits
a: COMMIT
--> b: [[1, 2]]
a: BEGIN; LOCK t; UPDATE t SET n = 3
--> a: 1
b: BEGIN; SELECT n FROM t WHERE id = 1
--> b waits
a: COMMIT
--> b: [[3]]
