-- A waiting update sees the newer row in the same partition, but cannot follow it to another one.
a: CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2); CREATE TABLE b (v int, id int NOT NULL); ALTER TABLE t ATTACH PARTITION b FOR VALUES IN (3, 4); INSERT INTO t VALUES (1, 0), (3, 0)
--> a: 2
a: BEGIN; UPDATE t SET id = 4, v = 5 WHERE id = 3
--> a: 1
b: UPDATE t SET v = v + 1 WHERE id > 2 RETURNING id, v
--> b waits
a: COMMIT
--> b: [[4, 6]]
a: BEGIN; UPDATE t SET id = 2 WHERE id = 4
--> a: 1
b: DELETE FROM t WHERE v = 6
--> b waits
a: COMMIT
--> b: error 40001

-- An insert waits for a new partition, and then goes to it.
a: CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2); CREATE TABLE b (v int, id int NOT NULL); ALTER TABLE t ATTACH PARTITION b FOR VALUES IN (3, 4); INSERT INTO t VALUES (1, 0), (3, 0); CREATE TABLE d PARTITION OF t DEFAULT
a: BEGIN; CREATE TABLE c PARTITION OF t FOR VALUES IN (5)
b: INSERT INTO t VALUES (5) RETURNING tableoid::regclass::text
--> b waits
a: COMMIT
--> b: [[c]]

-- So does an insert into the default partition, which then no longer accepts the row.
a: CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2); CREATE TABLE b (v int, id int NOT NULL); ALTER TABLE t ATTACH PARTITION b FOR VALUES IN (3, 4); INSERT INTO t VALUES (1, 0), (3, 0); CREATE TABLE d PARTITION OF t DEFAULT
a: BEGIN; CREATE TABLE c PARTITION OF t FOR VALUES IN (5)
b: INSERT INTO d VALUES (5)
--> b waits
a: COMMIT
--> b: error 23514

-- A write through the parent applies a constraint that was added to the partition while it waited.
a: CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2); CREATE TABLE b (v int, id int NOT NULL); ALTER TABLE t ATTACH PARTITION b FOR VALUES IN (3, 4); INSERT INTO t VALUES (1, 0), (3, 0)
--> a: 2
a: BEGIN; ALTER TABLE b ADD CHECK (v < 5)
b: INSERT INTO t VALUES (4, 5)
--> b waits
c: UPDATE t SET v = 5 WHERE id = 1
--> c: 1
a: COMMIT
--> b: error 23514

-- A reference locks its key in the partition.
a: CREATE TABLE t (id int PRIMARY KEY, v int) PARTITION BY LIST (id); CREATE TABLE a PARTITION OF t FOR VALUES IN (1, 2); CREATE TABLE b (v int, id int NOT NULL); ALTER TABLE t ATTACH PARTITION b FOR VALUES IN (3, 4); INSERT INTO t VALUES (1, 0), (3, 0); CREATE TABLE r (id int REFERENCES t)
a: BEGIN; INSERT INTO r VALUES (3)
--> a: 1
b: DELETE FROM b
--> b waits
a: COMMIT
--> b: error 23503

-- A new partition waits for one that is being attached below the default partition.
a: CREATE TABLE t (k int, v int) PARTITION BY LIST (k); CREATE TABLE d PARTITION OF t DEFAULT PARTITION BY LIST (v); CREATE TABLE x (k int, v int); INSERT INTO x VALUES (5, 1)
--> a: 1
a: BEGIN; ALTER TABLE d ATTACH PARTITION x FOR VALUES IN (1)
b: CREATE TABLE p PARTITION OF t FOR VALUES IN (5)
--> b waits
a: COMMIT
--> b: error 23514

-- A statement that has already drawn from a sequence waits for a partition, and then reads its newest rows.
a: CREATE TABLE t (k int) PARTITION BY LIST (k); CREATE TABLE a PARTITION OF t DEFAULT; CREATE TABLE log (n serial, k int); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; TRUNCATE a; INSERT INTO a VALUES (2)
--> a: 1
b: INSERT INTO log (k) SELECT 0 UNION ALL SELECT k FROM t RETURNING k
--> b waits
a: COMMIT
--> b: [[0], [2]]

-- A referential action does not move a row into a table that has been detached meanwhile.
a: CREATE TABLE r (k int PRIMARY KEY); CREATE TABLE t (k int REFERENCES r ON UPDATE CASCADE ON DELETE CASCADE) PARTITION BY LIST (k)
a: CREATE TABLE m PARTITION OF t FOR VALUES IN (1) PARTITION BY LIST (k); CREATE TABLE a PARTITION OF m FOR VALUES IN (1)
a: CREATE TABLE b PARTITION OF t FOR VALUES IN (2); CREATE TABLE d PARTITION OF t DEFAULT; INSERT INTO r VALUES (1); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE t DETACH PARTITION b
b: UPDATE r SET k = 2
--> b waits
a: COMMIT
--> b: 1
a: TABLE d
--> a: [[2]]

-- A referential action that waits for a detach does not deadlock with the drop.
a: CREATE TABLE r (k int PRIMARY KEY); CREATE TABLE t (k int REFERENCES r ON UPDATE CASCADE ON DELETE CASCADE) PARTITION BY LIST (k)
a: CREATE TABLE m PARTITION OF t FOR VALUES IN (1) PARTITION BY LIST (k); CREATE TABLE a PARTITION OF m FOR VALUES IN (1)
a: CREATE TABLE b PARTITION OF t FOR VALUES IN (2); CREATE TABLE d PARTITION OF t DEFAULT; INSERT INTO r VALUES (1); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE t DETACH PARTITION b
b: DELETE FROM r
--> b waits
a: DROP TABLE b
a: COMMIT
--> b: 1

-- An insert that waits for the default partition does not deadlock with an attach.
a: CREATE TABLE t (k int, n serial) PARTITION BY LIST (k); CREATE TABLE d PARTITION OF t DEFAULT; CREATE TABLE x (LIKE t)
a: BEGIN; LOCK d
b: INSERT INTO t VALUES (5), (6)
--> b waits
a: ALTER TABLE t ATTACH PARTITION x FOR VALUES IN (1)
a: COMMIT
--> b: 2
a: SELECT k FROM t ORDER BY k
--> a: [[5], [6]]

-- A statement that has waited to insert into a partition reads its newest rows.
a: CREATE TABLE t (k int, v int) PARTITION BY LIST (k); CREATE TABLE a PARTITION OF t FOR VALUES IN (2, 5); CREATE TABLE d PARTITION OF t DEFAULT
a: BEGIN; LOCK a; INSERT INTO a VALUES (2, 0)
--> a: 1
b: WITH i AS (INSERT INTO t VALUES (5) RETURNING k) UPDATE t SET v = 1 WHERE k = (SELECT k - 3 FROM i)
--> b waits
a: COMMIT
--> b: 1

-- An upsert reaches a subtree that is newer than its plan.
a: CREATE TABLE t (k int PRIMARY KEY) PARTITION BY LIST (k); CREATE TABLE m PARTITION OF t DEFAULT PARTITION BY LIST (k)
a: BEGIN; CREATE TABLE n PARTITION OF m DEFAULT PARTITION BY LIST (k); CREATE TABLE a PARTITION OF n DEFAULT
b: INSERT INTO t VALUES (1), (1) ON CONFLICT (k) DO NOTHING
--> b waits
a: COMMIT
--> b: 1

-- A row that moves counts as updated for every foreign key, even after waiting for DDL on the referencing tables.
a: CREATE TABLE p (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE p1 PARTITION OF p FOR VALUES IN (1); CREATE TABLE p2 PARTITION OF p DEFAULT
a: CREATE TABLE c (id int REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE); CREATE TABLE d (id int REFERENCES p ON UPDATE CASCADE ON DELETE CASCADE); CREATE TABLE e (id int REFERENCES p ON UPDATE CASCADE ON DELETE SET NULL)
a: INSERT INTO p VALUES (1); INSERT INTO c VALUES (1); INSERT INTO d VALUES (1); INSERT INTO e VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE c ADD note text; ALTER TABLE d ADD note text; ALTER TABLE e ADD note text
b: UPDATE p SET id = 2
--> b waits
a: COMMIT
--> b: 1
b: SELECT c.id, d.id, e.id FROM c, d, e
--> b: [[2, 2, 2]]

-- A cascade uses the columns that a table has after the wait, although an earlier action has already seen the table.
a: CREATE TABLE org (id int PRIMARY KEY); CREATE TABLE usr (id int, org int REFERENCES org ON DELETE SET NULL, team int); CREATE TABLE dept (id int PRIMARY KEY, org int REFERENCES org ON DELETE CASCADE)
a: CREATE TABLE team (id int PRIMARY KEY, ext int, dept int REFERENCES dept ON DELETE CASCADE) PARTITION BY RANGE (id); CREATE TABLE team1 PARTITION OF team DEFAULT; ALTER TABLE usr ADD FOREIGN KEY (team) REFERENCES team ON DELETE CASCADE
a: INSERT INTO org VALUES (1), (2); INSERT INTO dept VALUES (1, 1), (2, 2); INSERT INTO team VALUES (10, 20, 1), (20, 30, 2); INSERT INTO usr VALUES (1, 1, 10), (2, 2, 20)
--> a: 2
a: BEGIN; ALTER TABLE team RENAME id TO old_id; ALTER TABLE team RENAME ext TO id
b: DELETE FROM org WHERE id = 1
--> b waits
a: COMMIT
--> b: 1
b: TABLE usr
--> b: [[2, 2, 20]]
