-- A row that a concurrent update hides is skipped, and no condition sees its new version.
a: CREATE TABLE t (id int PRIMARY KEY, open bool, v text); INSERT INTO t VALUES (1, true, '1'), (2, true, '2'); ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (open); GRANT ALL ON t TO public
a: BEGIN; UPDATE t SET open = id = 2, v = CASE id WHEN 1 THEN 'secret' ELSE '3' END
--> a: 2
b: SET ROLE pg_read_all_data; UPDATE t SET v = v || '0' WHERE v::int > 0 RETURNING id, v
--> b waits
a: COMMIT
--> b: [[2, 30]]

a: CREATE TABLE t (id int PRIMARY KEY, open bool, v text); INSERT INTO t VALUES (1, true, '1'), (2, true, '2'); ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (open OR EXISTS (SELECT FROM pg_am WHERE amname = v)); GRANT ALL ON t TO public
a: BEGIN; UPDATE t SET open = id = 2, v = CASE id WHEN 1 THEN 'secret' ELSE '3' END
--> a: 2
b: SET ROLE pg_read_all_data; SELECT id, v FROM (SELECT * FROM t WHERE v::int > 0) s ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[2, 3]]

a: CREATE TABLE t (id int, open bool, v text); INSERT INTO t VALUES (1, true, '1'); ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (open); GRANT ALL ON t TO public
a: BEGIN; UPDATE t SET open = false, v = 'secret'
--> a: 1
b: SET ROLE pg_read_all_data; MERGE INTO t USING (VALUES (1)) s (k) ON id = k WHEN MATCHED AND v::int > 0 THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k, true, 'new') RETURNING merge_action(), v
--> b waits
a: COMMIT
--> b: [[INSERT, new]]

-- A hidden row is not locked.
a: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1), (2); ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (id = 1); GRANT ALL ON t TO public
a: BEGIN; DELETE FROM t WHERE id = 2
--> a: 1
b: SET ROLE pg_read_all_data; SELECT id FROM t FOR UPDATE NOWAIT
--> b: [[1]]
b: DELETE FROM t WHERE id = 2

-- A writer waits for a change to the policies, and then applies it.
a: CREATE TABLE t (id int); CREATE POLICY p ON t USING (id > 0); GRANT ALL ON t TO public
b: SET ROLE pg_read_all_data; INSERT INTO t VALUES (0)
--> b: 1
a: BEGIN; ALTER TABLE t ENABLE ROW LEVEL SECURITY
b: INSERT INTO t VALUES (0)
--> b waits
a: COMMIT
--> b: error 42501
a: BEGIN; ALTER POLICY p ON t TO pg_checkpoint
b: INSERT INTO t VALUES (1)
--> b waits
a: COMMIT
--> b: error 42501
