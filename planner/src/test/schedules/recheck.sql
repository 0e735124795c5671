-- Only the changed row is evaluated again. Rows that have come to match are not seen.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 10), (2, 20), (3, 20)
--> a: 3
a: BEGIN; UPDATE t SET n = n + 10 WHERE id < 3; UPDATE t SET n = 21 WHERE id = 3; INSERT INTO t VALUES (4, 20)
--> a: 1
b: UPDATE t SET n = n * 2 WHERE n BETWEEN 20 AND 25 RETURNING id, old.n, new.n
--> b waits
a: COMMIT
--> b: [[3, 21, 42]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 20], [2, 30], [3, 42], [4, 20]]

-- The rows before the changed one draw from a sequence once.
a: CREATE SEQUENCE s; CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)
--> a: 4
a: BEGIN; UPDATE t SET n = 100 WHERE id = 2; DELETE FROM t WHERE id = 3
--> a: 1
b: UPDATE t SET n = n + nextval('s')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id
--> a: [[1, 1], [2, 103], [4, 5]]

-- Updates follow rows to their new primary keys, through shifts, swaps and several transactions.
a: CREATE TABLE t (id int PRIMARY KEY, name text, n int); INSERT INTO t VALUES (1, 'x', 0), (2, 'y', 0), (3, 'z', 0)
--> a: 3
c: BEGIN; UPDATE t SET n = 10 WHERE id = 1
--> c: 1
b: UPDATE t SET n = n + id WHERE name <> 'q'
--> b waits
a: UPDATE t SET id = 9 WHERE id = 2; UPDATE t SET id = 2 WHERE id = 3
--> a: 1
a: BEGIN; UPDATE t SET id = 3 WHERE id = 9; SAVEPOINT s; UPDATE t SET id = 8 WHERE id = 2; ROLLBACK TO s; COMMIT
c: UPDATE t SET id = 7 WHERE id = 1; COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id
--> a: [[2, z, 2], [3, y, 3], [7, x, 17]]

-- A condition on the key fails after a move, and the old key is free.
a: CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)
--> a: 1
a: BEGIN; UPDATE t SET id = 2
--> a: 1
b: BEGIN; DELETE FROM t WHERE id = 1
--> b waits
a: COMMIT
--> b: 0
a: INSERT INTO t VALUES (1)
--> a: 1

-- A row that was deleted and inserted again is another row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)
--> a: 1
a: BEGIN; DELETE FROM t; INSERT INTO t VALUES (1, 5)
--> a: 1
b: UPDATE t SET n = n + 1
--> b waits
a: COMMIT
--> b: 0
a: TABLE t
--> a: [[1, 5]]

-- Joined rows stay the same, and subqueries keep their read snapshot.
a: CREATE TABLE t (id int PRIMARY KEY, k int, n int); INSERT INTO t VALUES (1, 1, 0), (2, 2, 0)
--> a: 2
a: CREATE TABLE s (k int, v int); INSERT INTO s VALUES (1, 10), (2, 20)
--> a: 2
a: BEGIN; UPDATE t SET n = 1, k = 1; UPDATE s SET v = -v
--> a: 2
b: UPDATE t SET n = n + s.v + (SELECT sum(v) FROM s x WHERE x.k >= t.k) FROM s WHERE s.k = t.k RETURNING t.*, s.v
--> b waits
a: COMMIT
--> b: [[1, 1, 41, 10]]
a: BEGIN; UPDATE t SET k = id * id; DELETE FROM s
--> a: 2
b: DELETE FROM t WHERE EXISTS (SELECT FROM s WHERE s.k = t.k) RETURNING id
--> b waits
a: COMMIT
--> b: [[1]]

-- Locking queries return the newest version, in the old order. A failed outer join condition produces NULL.
a: CREATE TABLE t (id int PRIMARY KEY, k int); INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)
--> a: 3
a: CREATE TABLE s (k int NOT NULL, v int NOT NULL); INSERT INTO s VALUES (1, 10), (2, 20), (3, 30)
--> a: 3
a: BEGIN; UPDATE t SET k = 9 WHERE id = 1
--> a: 1
b: SELECT id, k + 1 FROM t ORDER BY k LIMIT 2 FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1, 10], [2, 3]]
a: BEGIN; UPDATE t SET k = 3 WHERE id = 2
--> a: 1
b: SELECT id, t.k, v, coalesce(v, -1) FROM t LEFT JOIN s ON s.k = t.k ORDER BY id FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[1, 9, null, -1], [2, 3, null, -1], [3, 3, 30, 30]]
a: BEGIN; UPDATE t SET k = 1 WHERE id = 2; UPDATE s SET v = 31 WHERE k = 3
--> a: 1
b: SELECT id, v FROM s JOIN t USING (k) ORDER BY id FOR SHARE
--> b waits
a: COMMIT
--> b: [[3, 31]]

-- The next row takes the place of one that no longer matches.
a: CREATE TABLE job (id int PRIMARY KEY, state text); INSERT INTO job VALUES (1, 'new'), (2, 'new'), (3, 'new')
--> a: 3
a: BEGIN; UPDATE job SET state = 'a' WHERE id = 1
--> a: 1
b: UPDATE job SET state = 'b' WHERE id = (SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE) RETURNING id
--> b waits
a: COMMIT
--> b: [[2]]
a: BEGIN; UPDATE job SET state = 'newer' WHERE id = 3
--> a: 1
b: DELETE FROM job WHERE id IN (SELECT id FROM job WHERE state LIKE 'new%' LIMIT 1 FOR UPDATE) RETURNING *
--> b waits
a: COMMIT
--> b: [[3, newer]]

-- MERGE chooses its action again.
a: CREATE TABLE t (id int PRIMARY KEY, k int, n int); INSERT INTO t VALUES (1, 1, 0), (2, 2, 0), (3, 3, 0), (4, 4, 0)
--> a: 4
a: CREATE VIEW s AS SELECT k FROM generate_series(1, 3) k
a: BEGIN; UPDATE t SET n = 5 WHERE id IN (1, 4); DELETE FROM t WHERE id = 2; UPDATE t SET k = 7 WHERE id = 3
--> a: 1
b: MERGE INTO t USING s ON t.k = s.k WHEN MATCHED AND n = 0 THEN DELETE WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT VALUES (s.k + 10, s.k, -1) WHEN NOT MATCHED BY SOURCE THEN UPDATE SET n = n + 100
--> b waits
a: COMMIT
--> b: 5
a: SELECT * FROM t ORDER BY id
--> a: [[1, 1, 6], [3, 7, 100], [4, 4, 105], [12, 2, -1], [13, 3, -1]]
a: BEGIN; DELETE FROM t WHERE id = 1
--> a: 1
b: MERGE INTO t USING s ON t.k = s.k WHEN MATCHED THEN UPDATE SET n = 0
--> b waits
a: COMMIT
--> b: 2

-- The newest version can have a label that did not exist when the statement started.
a: CREATE TYPE mood AS ENUM ('sad'); CREATE TABLE t (m mood, n int); INSERT INTO t VALUES ('sad', 0)
--> a: 1
a: BEGIN; UPDATE t SET n = 1
--> a: 1
c: ALTER TYPE mood ADD VALUE 'ok'
b: UPDATE t SET n = n + 1 RETURNING m::text, n
--> b waits
c: ALTER TYPE mood ADD VALUE 'glad'
a: UPDATE t SET m = 'glad'; COMMIT
--> b: [[glad, 2]]

-- A row that reuses the key of a row that another transaction deleted is another row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0)
--> a: 2
a: BEGIN; UPDATE t SET n = 1 WHERE id = 1
--> a: 1
b: DELETE FROM t
--> b waits
c: DELETE FROM t WHERE id = 2
--> c: 1
c: INSERT INTO t VALUES (2, 99)
--> c: 1
a: COMMIT
--> b: 1
a: SELECT * FROM t ORDER BY id
--> a: [[2, 99]]

-- A row that was moved and deleted is not confused with a row that takes the same path.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)
--> a: 3
a: BEGIN; UPDATE t SET n = 1 WHERE id = 1
--> a: 1
b: BEGIN; SELECT * FROM t ORDER BY id FOR UPDATE
--> b waits
c: UPDATE t SET id = 7 WHERE id = 2; UPDATE t SET id = 2 WHERE id = 3; DELETE FROM t WHERE id = 7
--> c: 1
c: UPDATE t SET id = 7 WHERE id = 2
--> c: 1
a: COMMIT
--> b: [[1, 1], [7, 0]]

-- FOR KEY SHARE follows a row whose old key another row has taken.
a: CREATE TABLE t (id int PRIMARY KEY, n text); INSERT INTO t VALUES (1, 'x')
--> a: 1
a: BEGIN; UPDATE t SET id = 9 WHERE id = 1; INSERT INTO t VALUES (1, 'y')
--> a: 1
b: BEGIN; SELECT * FROM t WHERE n = 'x' FOR KEY SHARE
--> b waits
a: COMMIT
--> b: [[9, x]]
c: DELETE FROM t WHERE id = 9
--> c waits
b: COMMIT
--> c: 1

-- A cascade finds a referencing row whose old key another row has taken.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE t (id int PRIMARY KEY, p int REFERENCES p ON DELETE CASCADE); INSERT INTO p VALUES (1), (2); INSERT INTO t VALUES (1, 1), (2, 2)
--> a: 2
a: BEGIN; UPDATE t SET id = 9 WHERE id = 1; UPDATE t SET id = 1 WHERE id = 2
--> a: 1
b: DELETE FROM p WHERE id = 1
--> b waits
a: COMMIT
--> b: 1
a: SELECT * FROM t ORDER BY id
--> a: [[1, 2]]

-- A new enum label does not make a waiting statement repeat its side effects.
a: CREATE TYPE state AS ENUM ('new'); CREATE SEQUENCE s; CREATE TABLE t (id int PRIMARY KEY, state state, n bigint)
a: INSERT INTO t VALUES (1, 'new', 0), (2, 'new', 0)
--> a: 2
a: BEGIN; UPDATE t SET n = 1 WHERE id = 2
--> a: 1
b: WITH u AS (UPDATE t SET n = n + CASE id WHEN 1 THEN nextval('s') ELSE 10 END RETURNING n) SELECT sum(n) FROM u
--> b waits
c: ALTER TYPE state ADD VALUE 'old'
a: COMMIT
--> b: [[12]]
c: SELECT nextval('s')
--> c: [[2]]

-- A waiting statement returns a label that was added during its wait.
a: CREATE TYPE state AS ENUM ('new'); CREATE TABLE t (id int PRIMARY KEY, state state, states state[], n int)
a: INSERT INTO t VALUES (1, 'new', '{}', 0)
--> a: 1
a: BEGIN; UPDATE t SET n = 1
--> a: 1
b: UPDATE t SET n = n + 1 RETURNING state::text, states::text, n
--> b waits
c: ALTER TYPE state ADD VALUE 'old'
a: UPDATE t SET states = '{old}'; COMMIT
--> b: [[new, {old}, 2]]

a: CREATE TYPE state AS ENUM ('new'); CREATE TABLE t (id int PRIMARY KEY, state state); INSERT INTO t VALUES (1, 'new')
--> a: 1
a: BEGIN; DELETE FROM t; INSERT INTO t VALUES (1, 'new')
--> a: 1
b: INSERT INTO t VALUES (1) ON CONFLICT (id) DO UPDATE SET id = 1 RETURNING state::text
--> b waits
c: ALTER TYPE state ADD VALUE 'old'
a: UPDATE t SET state = 'old'; COMMIT
--> b: [[old]]

-- EXISTS and IN are joins: a changed row must still match the row that it matched before.
a: CREATE TABLE g (id int PRIMARY KEY, lo int, hi int); INSERT INTO g VALUES (1, 1, 3), (2, 2, 2), (5, 5, 5)
--> a: 3
a: CREATE TABLE t (id int PRIMARY KEY, k int, n int); INSERT INTO t VALUES (1, 1, 0), (2, 1, 0), (3, 1, 0), (4, 1, 0)
--> a: 4
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE k IN (SELECT id FROM g) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE k IN (SELECT id FROM g ORDER BY id LIMIT 3) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE k <= ANY (SELECT hi FROM g WHERE id = 1) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE EXISTS (SELECT FROM g WHERE g.id = k) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE EXISTS (SELECT 1 FROM g WHERE k BETWEEN lo AND hi LIMIT 1) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE 1 IN (SELECT g.id / k FROM g WHERE g.id = k) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE (k, 0) IN (SELECT g.id, 0 FROM g JOIN g h ON h.id = g.id AND h.id <= k) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE EXISTS (SELECT FROM g WHERE g.id <= k AND g.id = 1 AND EXISTS (SELECT FROM g h WHERE h.id = k AND h.id >= g.id)) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE NOT EXISTS (SELECT FROM g WHERE g.id = k AND g.id > 1) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id, k FROM t WHERE k IN (SELECT id FROM g) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1, 1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE id * 0 + 1 IN (SELECT g.id / k FROM g WHERE g.id = k) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE EXISTS (SELECT FROM g WHERE g.id <= k AND g.id = 1 AND EXISTS (SELECT FROM g h WHERE h.id = k)) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE id * 0 + 1 IN (SELECT max(g.id) FROM g WHERE g.id <= k) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [2], [3], [4]]

-- Subqueries that cannot be joins are evaluated again.
a: CREATE TABLE g (id int PRIMARY KEY, lo int, hi int); INSERT INTO g VALUES (1, 1, 3), (2, 2, 2), (5, 5, 5)
--> a: 3
a: CREATE TABLE t (id int PRIMARY KEY, k int, n int); INSERT INTO t VALUES (1, 1, 0), (2, 1, 0), (3, 1, 0), (4, 1, 0)
--> a: 4
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE EXISTS (SELECT FROM g WHERE g.id = k OFFSET 0) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE NOT EXISTS (SELECT FROM g WHERE g.id = k AND g.id > 1 OFFSET 0) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE k NOT IN (SELECT id FROM g WHERE id > 1) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE n < 0 OR k IN (SELECT id FROM g) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: WITH u AS (UPDATE t SET n = n + 1 WHERE EXISTS (SELECT FROM g WHERE g.id = k HAVING count(*) > 0) RETURNING id) SELECT * FROM u ORDER BY id
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]

-- A condition above a locking subquery limits the locked rows, and applies to the changed row too.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 1)
--> a: 3
a: BEGIN; UPDATE t SET n = 1 WHERE id = 1
--> a: 1
b: BEGIN; SELECT id FROM (SELECT * FROM t ORDER BY id FOR UPDATE) s WHERE n = 0
--> b waits
a: UPDATE t SET n = 0 WHERE id = 3; COMMIT
--> b: [[2]]
b: COMMIT

-- With a correlated FROM clause, IN is still a join, but EXISTS is evaluated again.
a: CREATE TABLE g (id int PRIMARY KEY); INSERT INTO g VALUES (1), (2), (5)
--> a: 3
a: CREATE TABLE t (id int PRIMARY KEY, k int); INSERT INTO t VALUES (1, 1), (2, 1), (3, 1), (4, 1)
--> a: 4
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE id * 0 + 1 IN (SELECT x FROM unnest(ARRAY[k]) x) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [2], [3], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE id * 0 + 1 IN (SELECT d.id FROM (SELECT * FROM g WHERE g.id = k) d) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE id * 0 + 1 IN (SELECT h.id FROM g LEFT JOIN g h ON h.id = g.id AND h.id = k) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [2], [3], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE EXISTS (SELECT FROM unnest(ARRAY[k]) x WHERE x < 3) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [2]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE EXISTS (SELECT FROM (SELECT * FROM g WHERE g.id = k) d) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [2], [3]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE NOT EXISTS (SELECT FROM g JOIN g h ON h.id = g.id AND h.id = k AND h.id > 1) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1], [4]]
a: UPDATE t SET k = 1
--> a: 4
a: BEGIN; UPDATE t SET k = (ARRAY[1, 2, 5, 7])[id]
--> a: 4
b: SELECT id FROM t WHERE 1 IN (SELECT x FROM unnest(ARRAY[k]) x) ORDER BY id FOR UPDATE
--> b waits
a: COMMIT
--> b: [[1]]
a: CREATE TABLE document (id int PRIMARY KEY, body jsonb); INSERT INTO document VALUES (1, '[1.0]')
--> a: 1
a: BEGIN; UPDATE document SET body = '[1.00]'
--> a: 1
b: DELETE FROM document WHERE body::text = '[1.0]'
--> b waits
a: COMMIT
--> b: 0

-- A key from a subquery: the subquery is not evaluated again, but the other conditions are.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0), (4, 0)
--> a: 4
a: BEGIN; UPDATE t SET n = 10 WHERE id = 1; INSERT INTO t VALUES (0, 0)
--> a: 1
b: UPDATE t SET n = n + 1 WHERE id = (SELECT min(id) FROM t) RETURNING *
--> b waits
a: COMMIT; BEGIN; UPDATE t SET n = 5 WHERE id = 0
--> a: 1
--> b: [[1, 11]]
b: DELETE FROM t WHERE id = (SELECT min(id) FROM t) AND n = 0 RETURNING *
--> b waits
a: COMMIT; BEGIN; DELETE FROM t WHERE id = 0
--> a: 1
--> b: []
b: DELETE FROM t WHERE id = (SELECT id FROM t ORDER BY id LIMIT 1) RETURNING *
--> b waits
a: COMMIT; BEGIN; UPDATE t SET id = 9 WHERE id = 1
--> a: 1
--> b: []
b: UPDATE t SET n = -1 WHERE id = (SELECT min(id) FROM t) RETURNING *
--> b waits
a: COMMIT; BEGIN; UPDATE t SET n = 7 WHERE id = 2
--> a: 1
--> b: []
b: DELETE FROM t WHERE id = (SELECT id FROM t ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *
--> b: [[3, 0]]
b: BEGIN ISOLATION LEVEL REPEATABLE READ; DELETE FROM t WHERE id = (SELECT min(id) FROM t)
--> b waits
a: COMMIT
--> b: error 40001
b: ROLLBACK; SELECT * FROM t ORDER BY id
--> b: [[2, 7], [4, 0], [9, 11]]

-- A key from a subquery that returns no row, NULL, a missing key or several rows.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, NULL), (2, 7), (3, 1)
--> a: 3
a: UPDATE t SET n = 0 WHERE id = (SELECT id FROM t WHERE id > 3) RETURNING *
--> a: []
a: DELETE FROM t WHERE id = (SELECT id FROM t WHERE id > 3) RETURNING *
--> a: []
a: UPDATE t SET n = 0 WHERE id = (SELECT n FROM t WHERE id = 1) RETURNING *
--> a: []
a: DELETE FROM t WHERE id = (SELECT n FROM t WHERE id = 1) RETURNING *
--> a: []
a: DELETE FROM t WHERE id = (SELECT n FROM t WHERE id = 2) RETURNING *
--> a: []
a: UPDATE t SET n = 0 WHERE id = (SELECT id FROM t)
--> a: error 21000
a: DELETE FROM t WHERE id = (SELECT id FROM t)
--> a: error 21000
a: UPDATE t u SET n = (SELECT sum(n) FROM t WHERE id > u.id) WHERE id = (SELECT n FROM t WHERE id = 3) RETURNING *
--> a: [[1, 8]]
a: SELECT * FROM t ORDER BY id
--> a: [[1, 8], [2, 7], [3, 1]]

-- A volatile condition runs again, and sees the newer row even if its arguments are unchanged.
a: CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t VALUES (1), (2)
--> a: 2
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT s IS NULL FROM t WHERE id = i'
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = 1 AND is_free(id)
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = 1 AND is_free(1)
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: DELETE FROM t WHERE id = 1 AND (SELECT is_free(id))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: SELECT id FROM t WHERE is_free(id) ORDER BY id LIMIT 1 FOR UPDATE
--> b waits
a: COMMIT
--> b: [[2]]
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' FROM (VALUES (1), (7)) v (k) WHERE id = k AND is_free(k)
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE EXISTS (SELECT FROM t u JOIN t w ON is_free(u.id) WHERE u.id = t.id)
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (VALUES (1)) v (k) ON id = k AND is_free(id) WHEN MATCHED THEN UPDATE SET s = 'b'
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (VALUES (1)) v (k) ON id = k AND is_free(id) WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED BY SOURCE THEN DO NOTHING
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (VALUES (1)) v (k) ON id = k AND is_free(id) WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED BY SOURCE THEN DO NOTHING WHEN NOT MATCHED AND k = 0 THEN INSERT VALUES (9)
--> b waits
a: COMMIT
--> b: 0

-- NOT EXISTS without a table is an ordinary condition.
a: CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t VALUES (1), (2)
--> a: 2
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = 1 AND NOT EXISTS (SELECT WHERE s = 'a')
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = 1 AND NOT EXISTS (SELECT FROM (VALUES ('a')) v (y) WHERE y = s)
--> b waits
a: COMMIT
--> b: 0

-- A volatile condition that the row did not have to pass is not tested again, and neither is a volatile FROM item.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0); CREATE SEQUENCE s
a: CREATE TABLE u AS SELECT 1 AS id; CREATE TABLE w (id int PRIMARY KEY); INSERT INTO w VALUES (2)
--> a: 1
a: CREATE FUNCTION f(i int) RETURNS bool LANGUAGE sql AS 'SELECT 1 / num_nonnulls(i) = 1 FROM u'
a: BEGIN; UPDATE t SET n = n + 1
--> a: 1
b: UPDATE t SET n = n + 10 FROM u LEFT JOIN w ON w.id = u.id AND f(w.id) WHERE t.id = u.id
--> b waits
a: COMMIT
--> b: 1
a: BEGIN; UPDATE t SET n = n + 1
--> a: 1
b: MERGE INTO t USING u LEFT JOIN w ON w.id = u.id AND f(w.id) ON t.id = u.id WHEN MATCHED THEN UPDATE SET n = n + 10 WHEN NOT MATCHED THEN INSERT VALUES (9)
--> b waits
a: COMMIT
--> b: 1
a: BEGIN; UPDATE t SET n = n + 1
--> a: 1
b: SELECT t.id FROM t LEFT JOIN w ON w.id = t.id AND f(w.id) FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[1]]
a: BEGIN; UPDATE t SET n = n + 1
--> a: 1
b: UPDATE t SET n = n + 10 WHERE EXISTS (SELECT FROM nextval('s') v WHERE v = t.id)
--> b waits
a: COMMIT
--> b: 1
a: SELECT * FROM t
--> a: [[1, 34]]

-- A volatile condition of a simple subquery or view runs again, for the joined row only.
a: CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u AS SELECT id FROM t; ALTER TABLE u ADD PRIMARY KEY (id)
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT s IS NULL FROM t WHERE id = i'
a: CREATE VIEW free AS SELECT id FROM u WHERE is_free(id)
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT id FROM t WHERE id > 0 AND is_free(id))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: SELECT id FROM t WHERE id IN (SELECT id FROM u WHERE is_free(id)) FOR UPDATE
--> b waits
a: COMMIT
--> b: [[2]]
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' FROM (SELECT id FROM u WHERE is_free(id)) f WHERE t.id = f.id
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' FROM (SELECT id FROM free) f WHERE t.id = f.id
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: SELECT id FROM t JOIN free USING (id) FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[2]]
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING free f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b'
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT id FROM u WHERE is_free(id) LIMIT 1)
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' FROM (SELECT id FROM u WHERE is_free(id) LIMIT 1) f WHERE t.id = f.id
--> b waits
a: COMMIT
--> b: 1

-- A recheck does not evaluate the select list of an IN for the rows that a volatile condition has rejected.
a: CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (s text PRIMARY KEY); INSERT INTO u VALUES ('!'), ('1')
--> a: 2
a: CREATE FUNCTION is_number(text) RETURNS bool LANGUAGE plpgsql AS $$BEGIN RETURN $1 ~ '[0-9]';END$$
a: BEGIN; UPDATE t SET v = 1
--> a: 1
b: UPDATE t SET v = v + 10 WHERE id IN (SELECT s::int FROM u WHERE is_number(s)) RETURNING v
--> b waits
a: COMMIT
--> b: [[11]]

-- MERGE does not treat a row as unmatched because a volatile condition of its source has become false.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new') WHEN NOT MATCHED BY SOURCE THEN DELETE
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id
--> a: [[1, b], [2, b], [3, new]]

-- An upsert skips a source row whose volatile condition has become false.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [2, b], [3, new]]

-- It does so for a view as well.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'; CREATE VIEW free AS SELECT id FROM u WHERE is_free(id)
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING free f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [2, b], [3, new]]

-- It does so even if the target row no longer matches.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id AND t.s IS NULL WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [2, b], [3, new]]

-- An upsert inserts a source row that passes its volatile condition again and no longer matches.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET id = 9 WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, new], [2, b], [3, new], [9, null]]

-- It updates one that still matches.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'other' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, b], [2, b], [3, new]]

-- It inserts one whose target row has been deleted.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (1, 'a')
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [1, new], [2, b], [3, new]]

-- A volatile condition of the join makes the rows unmatched instead.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING u f ON t.id = f.id AND is_free(f.id) WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [1, new], [2, b], [3, new]]

-- An upsert rechecks a volatile condition of a join in its source.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING u f JOIN u g ON g.id = f.id AND is_free(g.id) ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [2, b], [3, new]]

-- An upsert into a view inserts a source row whose target row has left the view.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'; CREATE VIEW v AS SELECT * FROM t WHERE s IS NULL
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO v USING u f ON v.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new')
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, a], [1, new], [2, b], [3, new]]

-- A volatile condition of the source does not make a target row unmatched.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED BY SOURCE THEN DELETE
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, b], [2, b]]

-- Neither does one of a join in the source.
a: CREATE TABLE t (id int, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (id int PRIMARY KEY); INSERT INTO u VALUES (1), (2), (3)
--> a: 3
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND s = ''a'')'
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: MERGE INTO t USING u f JOIN u g ON g.id = f.id AND is_free(g.id) ON t.id = f.id WHEN MATCHED THEN UPDATE SET s = 'b' WHEN NOT MATCHED THEN INSERT VALUES (f.id, 'new') WHEN NOT MATCHED BY SOURCE THEN DELETE
--> b waits
a: COMMIT
--> b: 3
a: SELECT * FROM t ORDER BY id, s
--> a: [[1, b], [2, b], [3, new]]

-- MERGE updates the newer row if RETURNING reads the source.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false)
--> a: 1
a: BEGIN; UPDATE t SET n = 10
--> a: 1
b: MERGE INTO t USING u ON t.id = u.id WHEN MATCHED THEN UPDATE SET n = n + 1 RETURNING u.id, u.note, t.*
--> b waits
a: COMMIT
--> b: [[1, x, 1, 11]]
a: SELECT * FROM t ORDER BY id, n
--> a: [[1, 11]]

-- It inserts the source row of a deleted row.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false)
--> a: 1
a: BEGIN; DELETE FROM t
--> a: 1
b: MERGE INTO t USING u ON t.id = u.id WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT VALUES (u.id, 5) RETURNING u.id
--> b waits
a: COMMIT
--> b: [[1]]
a: SELECT * FROM t ORDER BY id, n
--> a: [[1, 5]]

-- It skips a row that no longer matches.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false)
--> a: 1
a: BEGIN; UPDATE t SET id = 9
--> a: 1
b: MERGE INTO t USING u ON t.id = u.id WHEN MATCHED THEN UPDATE SET n = n + 1 RETURNING u.flag
--> b waits
a: COMMIT
--> b: []
a: SELECT * FROM t ORDER BY id, n
--> a: [[9, 0]]

-- It runs both NOT MATCHED actions for such a row.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false)
--> a: 1
a: BEGIN; UPDATE t SET id = 9
--> a: 1
b: MERGE INTO t USING u ON t.id = u.id WHEN MATCHED THEN UPDATE SET n = n + 1 WHEN NOT MATCHED THEN INSERT VALUES (u.id, 5) WHEN NOT MATCHED BY SOURCE THEN DELETE RETURNING u.note, merge_action(), t.id
--> b waits
a: COMMIT
--> b: [[x, DELETE, 9], [x, INSERT, 1]]
a: SELECT * FROM t ORDER BY id, n
--> a: [[1, 5]]

-- MERGE does not delete a row that has left its target view.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false); CREATE VIEW v AS SELECT * FROM t WHERE n = 0
a: BEGIN; UPDATE t SET n = 10
--> a: 1
b: MERGE INTO v USING u ON v.id = u.id WHEN MATCHED THEN UPDATE SET n = 1 WHEN NOT MATCHED BY SOURCE THEN DELETE
--> b waits
a: COMMIT
--> b: 0
a: SELECT * FROM t ORDER BY id, n
--> a: [[1, 10]]

-- MERGE rechecks its source even if a policy hides the newer row.
a: CREATE TABLE t (id int, n int); INSERT INTO t VALUES (1, 0); CREATE TABLE u (id int, note text, flag bool); INSERT INTO u VALUES (1, 'x', false)
--> a: 1
a: CREATE FUNCTION is_free(i int) RETURNS bool SECURITY DEFINER LANGUAGE sql AS 'SELECT NOT EXISTS (SELECT FROM t WHERE id = i AND n > 0)'
a: GRANT ALL ON t, u TO PUBLIC; ALTER TABLE t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON t USING (n = 0)
a: BEGIN; UPDATE t SET n = 10
--> a: 1
b: SET ROLE pg_read_all_data; MERGE INTO t USING (SELECT id FROM u WHERE is_free(id)) f ON t.id = f.id WHEN MATCHED THEN UPDATE SET n = 0 WHEN NOT MATCHED THEN INSERT VALUES (f.id, 0)
--> b waits
a: COMMIT
--> b: 0
a: SELECT * FROM t ORDER BY id, n
--> a: [[1, 10]]

-- MERGE does not mistake a row that has taken the key of a deleted row for a second match.
a: CREATE TABLE t (id int PRIMARY KEY, k int, n int); INSERT INTO t VALUES (1, 10, 0), (2, 20, 0)
--> a: 2
a: BEGIN; DELETE FROM t WHERE id = 2; UPDATE t SET id = 2 WHERE id = 1
--> a: 1
b: MERGE INTO t USING (VALUES (10), (20)) u (k) ON t.k = u.k WHEN MATCHED THEN UPDATE SET n = n + 1
--> b waits
a: COMMIT
--> b: 1
a: SELECT * FROM t ORDER BY id
--> a: [[2, 10, 1]]

-- Neither does it if it has inserted that row itself.
a: CREATE TABLE t (id int PRIMARY KEY, k int); INSERT INTO t VALUES (1, 10)
--> a: 1
a: BEGIN; DELETE FROM t WHERE id = 1
--> a: 1
b: MERGE INTO t USING (VALUES (1, 20), (2, 10)) u (id, k) ON t.k = u.k WHEN MATCHED THEN UPDATE SET k = t.k + 1 WHEN NOT MATCHED THEN INSERT VALUES (u.id, u.k)
--> b waits
a: COMMIT
--> b: 2
a: SELECT * FROM t ORDER BY id
--> a: [[1, 20], [2, 10]]

-- A volatile condition also runs again in an IN without a unique key, in a nested subquery, and in an outer join.
a: CREATE TABLE t (id int PRIMARY KEY, s text); INSERT INTO t VALUES (1), (2); CREATE TABLE u (k) AS SELECT id FROM t
--> a: 2
a: CREATE FUNCTION is_free(i int) RETURNS bool LANGUAGE sql AS 'SELECT s IS NULL FROM t WHERE id = i'
a: CREATE VIEW free AS SELECT k FROM u WHERE is_free(k)
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT k FROM u WHERE is_free(k))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id::text IN (SELECT k::text FROM u WHERE is_free(k))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT k FROM free)
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE EXISTS (SELECT FROM free WHERE k = id)
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT k FROM u WHERE k IN (SELECT k FROM free))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT u.k FROM u JOIN u v ON v.k = u.k AND is_free(v.k))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT k FROM free UNION ALL SELECT 7)
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: UPDATE t SET s = 'b' WHERE id IN (SELECT DISTINCT k FROM free)
--> b waits
a: COMMIT
--> b: 2
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: SELECT id, v.k FROM t JOIN (u LEFT JOIN u v ON v.k = u.k AND is_free(v.k)) ON id = u.k ORDER BY id FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[1, null], [2, 2]]
a: UPDATE t SET s = NULL
--> a: 2
a: BEGIN; UPDATE t SET s = 'a' WHERE id = 1
--> a: 1
b: SELECT id, f.k FROM t JOIN (u LEFT JOIN free f USING (k)) ON id = u.k ORDER BY id FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[1, null], [2, 2]]

-- A recheck does not repeat HAVING.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE SEQUENCE q; INSERT INTO t VALUES (1, 0)
--> a: 1
a: BEGIN; UPDATE t SET n = 1
--> a: 1
b: UPDATE t SET n = 2 WHERE id IN (SELECT k FROM generate_series(1, 3) k GROUP BY k HAVING nextval('q') <= 3)
--> b waits
a: COMMIT
--> b: 1

-- A recheck does not repeat a condition on the groups of a view or subquery either.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE SEQUENCE q; INSERT INTO t VALUES (1, 0)
--> a: 1
a: CREATE VIEW v AS SELECT k FROM generate_series(1, 3) k GROUP BY k HAVING nextval('q') <= 3
a: BEGIN; UPDATE t SET n = 1
--> a: 1
b: UPDATE t SET n = 2 WHERE id IN (SELECT k FROM v)
--> b waits
a: COMMIT
--> b: 1

-- A volatile condition also runs again in an uncorrelated NOT IN, under OR, and in a union, full join or policy.
a: CREATE TABLE t (id int PRIMARY KEY, s text); CREATE TABLE u (k int PRIMARY KEY); CREATE TABLE w (k int)
a: INSERT INTO t VALUES (1); INSERT INTO u VALUES (1); INSERT INTO w VALUES (1)
--> a: 1
a: CREATE FUNCTION taken(int) RETURNS boolean LANGUAGE plpgsql AS $$BEGIN RETURN (SELECT s IS NOT NULL FROM t WHERE id = $1);END$$
a: CREATE TABLE p AS TABLE u; GRANT ALL ON t TO PUBLIC; ALTER TABLE p ENABLE ROW LEVEL SECURITY
a: CREATE POLICY f ON p USING (NOT taken(k))
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE EXISTS (SELECT FROM w WHERE k = id AND k NOT IN (SELECT k FROM u WHERE taken(k)))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE id NOT IN (SELECT k FROM u WHERE taken(k))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE (id, id) NOT IN (SELECT k, k FROM u WHERE taken(k))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = 9 OR id IN (SELECT k FROM u WHERE NOT taken(k))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE id NOT IN (SELECT CASE WHEN taken(k) THEN k ELSE 0 END FROM u)
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE 1 NOT IN (SELECT k FROM u WHERE taken(k))
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE id = (SELECT k FROM u WHERE NOT taken(k))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE NOT (SELECT taken(1))
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' WHERE CASE WHEN id IN (SELECT k FROM u WHERE taken(k)) THEN false ELSE true END
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' FROM (SELECT k FROM u WHERE NOT taken(k) UNION ALL SELECT k + 5 FROM w) x WHERE k = id
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' FROM (SELECT k FROM u WHERE NOT taken(k) UNION SELECT k + 5 FROM w) x WHERE k = id
--> b waits
a: COMMIT
--> b: 1
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' FROM u FULL JOIN w ON u.k = w.k AND NOT taken(u.k) WHERE u.k = id AND w.k IS NOT NULL
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = 'b' FROM u FULL JOIN w ON u.k = w.k AND NOT taken(u.k) WHERE coalesce(u.k + w.k, 0) = id + 1
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: UPDATE t SET s = (id NOT IN (SELECT k FROM u WHERE taken(k)))::text RETURNING s
--> b waits
a: COMMIT
--> b: [[false]]
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: SELECT id FROM t WHERE id NOT IN (SELECT k FROM u WHERE taken(k)) FOR UPDATE
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: MERGE INTO t USING w ON k = id AND id NOT IN (SELECT k FROM u WHERE taken(k)) WHEN MATCHED THEN UPDATE SET s = 'b'
--> b waits
a: COMMIT
--> b: 0
a: UPDATE t SET s = NULL; BEGIN; UPDATE t SET s = 'a'
--> a: 1
b: SET ROLE pg_read_all_data; UPDATE t SET s = 'b' FROM p WHERE k = id
--> b waits
a: COMMIT
--> b: 0
