-- A writer waits only for an overlapping range, and then for each one in turn.
a: CREATE TABLE t (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&))
a: BEGIN; INSERT INTO t VALUES (1, '[10,20)')
--> a: 1
b: BEGIN; INSERT INTO t VALUES (2, '[20,30)')
--> b: 1
c: INSERT INTO t VALUES (3, '[15,25)')
--> c waits
a: ROLLBACK
b: COMMIT
--> c: error 23P01
a: BEGIN; SAVEPOINT s; INSERT INTO t VALUES (4, '[0,20)')
--> a: 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; INSERT INTO t VALUES (5, '[5,6)')
--> b waits
a: ROLLBACK TO s
--> b: 1
a: INSERT INTO t VALUES (6, '[6,7)'); COMMIT
b: INSERT INTO t VALUES (7, '[6,9)')
--> b: error 23P01

-- A writer waits for the removal of a range. ON CONFLICT waits in the same way.
a: CREATE TABLE t (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&)); INSERT INTO t VALUES (1, '[0,100)')
--> a: 1
a: BEGIN; UPDATE t SET r = '[0,50)'
--> a: 1
b: INSERT INTO t VALUES (2, '[60,70)')
--> b waits
a: COMMIT
--> b: 1
a: BEGIN; DELETE FROM t WHERE id = 1
--> a: 1
b: INSERT INTO t VALUES (3, '[5,6)') ON CONFLICT DO NOTHING
--> b waits
a: ROLLBACK
--> b: 0
a: BEGIN; INSERT INTO t VALUES (4, '[80,90)')
--> a: 1
b: INSERT INTO t VALUES (5, '[85,)') ON CONFLICT DO NOTHING
--> b waits
a: COMMIT
--> b: 0
a: SELECT id FROM t ORDER BY id
--> a: [[1], [2], [4]]

-- A deferred check waits at commit, for every row in its way.
a: CREATE TABLE t (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&) INITIALLY DEFERRED)
a: INSERT INTO t VALUES (1, '[0,10)'), (2, '[10,20)')
--> a: 2
a: BEGIN; DELETE FROM t WHERE id = 1
--> a: 1
b: BEGIN; DELETE FROM t WHERE id = 2
--> b: 1
c: BEGIN; INSERT INTO t VALUES (3, '[5,15)')
--> c: 1
c: COMMIT
--> c waits
a: COMMIT
b: COMMIT
--> c: 0
a: BEGIN; INSERT INTO t VALUES (4, '[20,30)')
--> a: 1
b: BEGIN; INSERT INTO t VALUES (5, '[29,40)')
--> b: 1
b: COMMIT
--> b waits
a: COMMIT
--> b: error 23P01
