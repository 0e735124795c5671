-- An update that changes no value still changes the ctid.
m: CREATE TABLE t (email int, v int); CREATE TABLE keep (email int, address text); INSERT INTO t VALUES (1, 1), (1, 2)
--> m: 2
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD x int; ALTER TABLE keep ADD x int
m: INSERT INTO keep SELECT email, min(ctid)::text FROM t GROUP BY email
--> m: 1
w: UPDATE t SET v = v
--> w: 2
m: DELETE FROM t WHERE NOT EXISTS (SELECT FROM keep k WHERE k.email = t.email AND k.address = t.ctid::text)
--> m: 1
m: COMMIT; SELECT v FROM t
--> m: [[1]]
