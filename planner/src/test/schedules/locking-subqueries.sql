-- A lateral subquery is not merged if a reference would leave an outer join inside it.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u LEFT JOIN v ON v.n = t.n WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT v.id FROM u LEFT JOIN v ON v.n = t.n WHERE u.id = 1) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u LEFT JOIN v ON v.id = u.id WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u JOIN u w ON w.id = u.id AND w.n = t.n LEFT JOIN v ON v.id = u.id) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT w.id FROM (SELECT * FROM u WHERE u.n = t.n) w LEFT JOIN v ON v.id = w.id) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT w.m FROM u LEFT JOIN (SELECT t.n AS m) w ON true WHERE u.id = 1) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT w.m FROM u LEFT JOIN (SELECT t.n AS m) w ON w.m = u.n WHERE u.id = 1) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 10]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n, w.id FROM u LEFT JOIN (SELECT id FROM v WHERE v.n = t.n LIMIT 1) w ON true WHERE u.id = 1) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u LEFT JOIN v ON v.n = t.n WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t, s
--> b: error 0A000
a: COMMIT

-- A lateral subquery is not merged if a reference would leave an outer join around it.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, u LEFT JOIN LATERAL (SELECT v.id FROM v WHERE v.n = t.n) s ON true WHERE t.id = 1 AND u.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t CROSS JOIN u LEFT JOIN LATERAL (SELECT v.id FROM v WHERE v.n = t.n) s ON true WHERE t.id = 1 AND u.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, null]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, u LEFT JOIN LATERAL (SELECT t.n) s ON true WHERE t.id = 1 AND u.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 10]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, u LEFT JOIN LATERAL (VALUES (t.n)) s ON true WHERE t.id = 1 AND u.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 10]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.n = t.n) s LEFT JOIN v ON v.id = s.id WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.n = t.n) s JOIN v ON v.id = s.id WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: []

-- IN and EXISTS prevent merging if they are joins, and are otherwise evaluated again.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND EXISTS (SELECT FROM v WHERE v.n = t.n)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND EXISTS (SELECT FROM v WHERE v.n = t.n AND v.id >= u.id)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND t.n IN (SELECT n FROM v)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND t.n + u.n IN (SELECT n FROM v)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND u.id IN (SELECT v.id FROM v WHERE v.n = t.n)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.id = 1 AND NOT EXISTS (SELECT FROM v WHERE v.n = t.n - 10)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.n = t.n AND EXISTS (SELECT FROM v WHERE v.id = u.id)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u WHERE u.n = t.n AND u.id IN (SELECT id FROM v)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n FROM u WHERE u.id = 1 AND u.id NOT IN (SELECT id + 1 FROM v WHERE v.n = t.n)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n FROM u WHERE u.id = 1 AND u.id IN (SELECT id FROM v WHERE v.n = t.n LIMIT 1)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT t.n FROM u WHERE u.id = 1 AND u.id IN (SELECT id FROM v)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM u JOIN u w ON w.id = u.id AND w.n = t.n AND u.id IN (SELECT id FROM v)) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, s.* FROM t, LATERAL (SELECT u.id FROM (SELECT * FROM u WHERE id IN (SELECT id FROM v)) u WHERE u.n = t.n) s WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT s.* FROM u, LATERAL (SELECT t.n FROM t WHERE t.id = u.id AND u.id IN (SELECT 1 FROM v WHERE v.n = t.n) FOR UPDATE) s WHERE u.id = 1
--> b waits
a: COMMIT
--> b: [[20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT s.* FROM u, LATERAL (SELECT t.n FROM t WHERE t.id = u.id AND EXISTS (SELECT FROM v WHERE v.n = t.n AND v.id >= u.id) LIMIT 1 FOR UPDATE) s WHERE u.id = 1
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n, u.id FROM t LEFT JOIN u ON u.id = t.id AND EXISTS (SELECT FROM v WHERE v.n = t.n) WHERE t.id = 1 FOR UPDATE OF t
--> b waits
a: COMMIT
--> b: [[20, 1]]

-- The query of a correlated IN is merged by the rules for lateral subqueries.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n FROM t WHERE id = 1 AND EXISTS (SELECT FROM u, LATERAL (SELECT FROM v WHERE v.id = u.id AND v.n = t.n) s) FOR UPDATE
--> b waits
a: COMMIT
--> b: [[20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n FROM t WHERE id = 1 AND id IN (SELECT u.id FROM u, LATERAL (SELECT FROM v WHERE v.id = u.id AND v.n = t.n) s) FOR UPDATE
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n FROM t WHERE id = 1 AND id IN (SELECT u.id FROM u LEFT JOIN v ON v.n = t.n WHERE u.n = t.n) FOR UPDATE
--> b waits
a: COMMIT
--> b: [[20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n FROM t WHERE id = 1 AND id IN (SELECT u.id FROM u WHERE u.n = t.n AND u.id IN (SELECT id FROM v)) FOR UPDATE
--> b waits
a: COMMIT
--> b: [[20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT t.n FROM t WHERE id = 1 AND id IN (SELECT u.id FROM u WHERE u.n = t.n) FOR UPDATE
--> b waits
a: COMMIT
--> b: []

-- A changed row must pass the outer conditions that have moved into a locking subquery.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT n FROM (SELECT * FROM t FOR UPDATE) s WHERE n + random() < 15
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT n FROM (SELECT * FROM t FOR UPDATE) s WHERE id = 1 AND n + random() < 25
--> b waits
a: COMMIT
--> b: [[20]]
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT n FROM (SELECT * FROM t FOR UPDATE) s WHERE n = (SELECT min(n) FROM u)
--> b waits
a: COMMIT
--> b: []
a: UPDATE t SET n = 10 WHERE id = 1; BEGIN; UPDATE t SET n = 20 WHERE id = 1
--> a: 1
b: SELECT s.n FROM u JOIN (SELECT * FROM t FOR UPDATE) s USING (n) WHERE u.n = 10
--> b waits
a: COMMIT
--> b: []

-- An outer LIMIT, EXISTS or FETCH stops a locking subquery. Connection b lists the unlocked rows.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s LIMIT 1
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s LIMIT 1 OFFSET 1
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s ORDER BY id LIMIT 1
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; SELECT 1 WHERE EXISTS (SELECT FROM t FOR UPDATE)
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT 1 WHERE EXISTS (SELECT FROM (SELECT * FROM t FOR UPDATE) s ORDER BY n DESC)
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM u WHERE EXISTS (SELECT FROM t WHERE t.id = u.id FOR UPDATE) LIMIT 2
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT (SELECT n FROM t WHERE t.id = u.id FOR UPDATE) FROM u LIMIT 2
--> a: [[10], [20]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM u WHERE id IN (SELECT id FROM t ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED)
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; WITH s AS (SELECT * FROM t FOR UPDATE) SELECT id FROM s LIMIT 1
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u, LATERAL (SELECT * FROM t WHERE t.id = u.id FOR UPDATE SKIP LOCKED) s LIMIT 2
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u, LATERAL (SELECT * FROM t WHERE t.id >= u.id LIMIT 3 FOR UPDATE SKIP LOCKED) s LIMIT 2
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; DECLARE c CURSOR FOR SELECT id FROM (SELECT * FROM t FOR UPDATE) s; FETCH 2 FROM c
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; DECLARE c CURSOR FOR WITH s AS (SELECT * FROM t FOR UPDATE) SELECT id FROM s; FETCH 2 FROM c
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; DECLARE c CURSOR FOR SELECT s.id FROM u, LATERAL (SELECT * FROM t WHERE t.id = u.id FOR UPDATE) s; FETCH 2 FROM c
--> a: [[1], [2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; DECLARE c CURSOR FOR SELECT (SELECT n FROM t WHERE t.id = u.id FOR UPDATE) FROM u; FETCH 2 FROM c
--> a: [[10], [20]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id, row_number() OVER () FROM (SELECT * FROM t LIMIT 2 FOR UPDATE) s
--> a: [[1, 1], [2, 2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id, row_number() OVER () FROM (SELECT * FROM t FOR UPDATE) s
--> a: [[1, 1], [2, 2], [3, 3], [4, 4]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK

-- Outer conditions move into a locking subquery without LIMIT, as do the equalities that a join implies.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s WHERE n = 20
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s WHERE n + random() < 15
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s WHERE n = (SELECT min(n) FROM u)
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t FOR UPDATE) s WHERE 10 = (SELECT n FROM u WHERE u.id = s.id)
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t OFFSET 0 FOR UPDATE) s WHERE n = 20
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; SELECT id FROM (SELECT * FROM t LIMIT ALL FOR UPDATE) s WHERE n = 20
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; WITH s AS (SELECT * FROM t FOR UPDATE) SELECT id FROM s WHERE n = 20
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; SELECT id FROM u WHERE id = 2 AND id IN (SELECT id FROM t FOR UPDATE)
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u JOIN (SELECT * FROM t FOR UPDATE) s USING (id) WHERE u.id = 2
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u JOIN (SELECT * FROM t FOR UPDATE) s USING (id) WHERE u.id < 2
--> a: [[1]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u JOIN (SELECT * FROM t FOR UPDATE) s USING (id) WHERE u.id = 2 AND s.n > 0
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM (SELECT * FROM u FOR UPDATE) u JOIN (SELECT * FROM t FOR UPDATE) s USING (id) WHERE u.id = 2
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT s.id FROM u LEFT JOIN (SELECT * FROM t FOR UPDATE) s USING (id) WHERE u.id = 2
--> a: [[2]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK
a: BEGIN; UPDATE u SET n = s.n FROM (SELECT * FROM t FOR UPDATE) s WHERE s.id = u.id AND u.id = 2
--> a: 1
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [3], [4]]
a: ROLLBACK

-- A condition without columns is tested before the first row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: BEGIN; SELECT id FROM (SELECT * FROM t LIMIT 3 FOR UPDATE) s WHERE EXISTS (SELECT FROM u WHERE n = 0)
--> a: []
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [2], [3], [4]]
a: ROLLBACK
a: BEGIN; SELECT id FROM u WHERE id = 0 AND EXISTS (SELECT FROM t FOR UPDATE)
--> a: []
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[2], [3], [4]]
a: ROLLBACK
a: BEGIN; WITH s AS (SELECT * FROM t LIMIT 2 FOR UPDATE SKIP LOCKED) SELECT id FROM s WHERE NOT EXISTS (SELECT FROM u)
--> a: []
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [2], [3], [4]]
a: ROLLBACK
a: BEGIN; DECLARE c CURSOR FOR SELECT id FROM u WHERE EXISTS (SELECT FROM t FOR UPDATE)
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: [[1], [2], [3], [4]]
a: ROLLBACK

-- A lateral subquery that is not merged locks all the rows that it produces.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE u (id int PRIMARY KEY, n int); CREATE TABLE v (id int PRIMARY KEY, n int)
a: INSERT INTO t VALUES (1, 10), (2, 20), (3, 30), (4, 40); INSERT INTO u TABLE t; INSERT INTO v TABLE t
--> a: 4
a: BEGIN; SELECT s.id FROM u, LATERAL (SELECT * FROM t WHERE t.id >= u.id AND t.id IN (SELECT id FROM v)) s WHERE u.id = 1 ORDER BY s.n DESC LIMIT 1 FOR UPDATE OF s
--> a: [[4]]
b: SELECT id FROM t ORDER BY id FOR UPDATE SKIP LOCKED
--> b: []
a: ROLLBACK
