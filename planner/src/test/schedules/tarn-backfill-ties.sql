-- row_number() over a materialized WITH query that omits the primary key. In each schedule, the writer moves a row to
-- the end of its group in the index, through a column that the statement does not read.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: WITH d AS MATERIALIZED (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399) DELETE FROM t WHERE code IN (SELECT code FROM (SELECT code, row_number() OVER (PARTITION BY email) AS n FROM d) s WHERE n > 1)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- ntile(), with an order that has ties.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: WITH d AS MATERIALIZED (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399) DELETE FROM t WHERE code IN (SELECT code FROM (SELECT code, ntile(3) OVER (PARTITION BY email ORDER BY sign(code)) AS n FROM d) s WHERE n > 1)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- lead() and a ROWS frame.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: WITH d AS MATERIALIZED (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399) DELETE FROM t WHERE code IN (SELECT code FROM (SELECT code, lead(code) OVER (PARTITION BY email) + count(*) OVER (PARTITION BY email ROWS 1 PRECEDING) AS n FROM d) s WHERE n IS NOT NULL)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- first_value() over groups.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code IN (SELECT code FROM (SELECT code, first_value(code) OVER (PARTITION BY email) AS n FROM (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399 GROUP BY email, code) g) s WHERE n <> code)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- lag() over DISTINCT.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code IN (SELECT code FROM (SELECT code, lag(code) OVER (PARTITION BY email) AS n FROM (SELECT DISTINCT code, email FROM t WHERE email BETWEEN 0 AND 399) g) s WHERE n IS NOT NULL)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- DISTINCT ON over a WITH query.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: WITH d AS MATERIALIZED (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399) DELETE FROM t WHERE NOT EXISTS (SELECT FROM (SELECT DISTINCT ON (email) email, code FROM d) s WHERE s.email = t.email AND s.code = t.code)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- LIMIT over UNION ALL.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code <> (SELECT code FROM t b WHERE b.email = t.email UNION ALL SELECT 0 LIMIT 1)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- OFFSET over UNION.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code <> (SELECT code FROM t b WHERE b.email = t.email UNION SELECT code FROM t b WHERE b.email = t.email OFFSET 2)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- any_value() over EXCEPT.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code <> (SELECT any_value(code) FROM (SELECT code FROM t b WHERE b.email = t.email EXCEPT SELECT 0) s)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- array_agg() with an order that has ties, over a WITH query.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: WITH d AS MATERIALIZED (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399) DELETE FROM t WHERE code <> (SELECT (array_agg(code ORDER BY sign(code)))[1] FROM d WHERE d.email = t.email)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- ARRAY over a join with a sorted subquery.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: DELETE FROM t WHERE code <> (ARRAY(SELECT code FROM (SELECT n FROM generate_series(1, 2) n ORDER BY n) s, t b WHERE b.email = t.email))[1]
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- string_agg() keeps the order of a union's branches and of a function's rows.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT string_agg(v, '/') FROM (SELECT unnest('{b,a}'::text[]) UNION ALL SELECT code::text FROM t b WHERE b.email = t.email) s (v))
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[b/a/-1/-401/-801]]

-- JSON_ARRAY over a query.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = JSON_ARRAY(SELECT code FROM t b WHERE b.email = t.email)::text
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[[-1, -401, -801]]]

-- min() over values that are equal but distinguishable.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT min(round(1, -code / 400)) FROM t b WHERE b.email = t.email AND b.email < 400)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1.00]]

-- GROUP BY over such values.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT round(1, -code / 400) FROM t b WHERE b.email = t.email GROUP BY 1)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1]]

-- DISTINCT over such values.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT DISTINCT round(1, -code / 400) FROM t b WHERE b.email = t.email)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1]]

-- INTERSECT over such values.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT round(1, -code / 400) FROM t b WHERE b.email = t.email INTERSECT SELECT 1)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1]]

-- A DISTINCT aggregate over such values.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT sum(DISTINCT round(1, -code / 400)) FROM t b WHERE b.email = t.email AND b.email < 400)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1]]

-- A floating-point sum.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT sum(('{1e16,-1e16,1}'::float8[])[1 - code / 400]) FROM t b WHERE b.email = t.email AND b.email < 400)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[1]]

-- UPDATE ... FROM with several matches.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = b.code FROM t b WHERE b.email = t.email AND b.email BETWEEN 0 AND 399
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[-1]]

-- A recursion that reads the group.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (WITH RECURSIVE r (v, n) AS (SELECT code, 1 FROM t b WHERE b.email = t.email UNION ALL SELECT v - 1, 2 FROM r WHERE n = 1) SELECT string_agg(v::text, '') FROM r)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[-1-401-801-2-402-802]]

-- Only LIMIT ends this recursion.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (WITH RECURSIVE r (n) AS (SELECT t.email UNION ALL SELECT n + 1 FROM r) SELECT n FROM r WHERE n % 7 = 0 LIMIT 1)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t WHERE email = 1
--> m: [[7]]

-- A view over groups.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code); INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: CREATE VIEW v AS SELECT code, row_number() OVER (PARTITION BY email) AS n FROM (SELECT code, email FROM t WHERE email BETWEEN 0 AND 399 GROUP BY 1, 2) g
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text; DELETE FROM t WHERE code IN (SELECT code FROM v WHERE n > 1)
--> m: 800
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT count(*) FROM t WHERE email = 1
--> m: [[1]]

-- An uncorrelated LIMIT gives a repaired row the same value as the others.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: UPDATE t SET x = (SELECT code FROM t WHERE email = 1 LIMIT 1)
--> m: 1200
w: UPDATE t SET logins = 9999 WHERE id = 1
--> w: 1
m: COMMIT; SELECT DISTINCT x FROM t
--> m: [[-1]]

-- The duplicates in the source of ON CONFLICT DO NOTHING belong to one unit, which keeps one of them.
m: CREATE TABLE t (id int PRIMARY KEY, code int NOT NULL, email int NOT NULL, logins int)
m: CREATE INDEX ON t (email, logins) INCLUDE (code)
m: INSERT INTO t SELECT i, -i, i % 400, i FROM generate_series(1, 1200) i
--> m: 1200
m: ANALYZE; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x text
m: CREATE TABLE u (email int PRIMARY KEY, code int); INSERT INTO u SELECT email, code FROM t WHERE email BETWEEN 0 AND 399 ON CONFLICT DO NOTHING
--> m: 400
w: DELETE FROM t WHERE id IN (1, 401); UPDATE t SET code = -code WHERE email = 2
--> w: 3
m: COMMIT; SELECT count(*), min(code) FILTER (WHERE u.email = 1) FROM u JOIN t USING (email, code)
--> m: [[400, -801]]

-- These statements block: a sort would not end, OFFSET would skip any of the tied rows, and MERGE has no repair.
m: CREATE TABLE t (id int PRIMARY KEY, email int); INSERT INTO t SELECT i, i % 400 FROM generate_series(1, 1200) i
--> m: 1200
m: SET online_ddl = require; BEGIN; ALTER TABLE t ADD x int; SAVEPOINT s
m: UPDATE t SET x = (WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r) SELECT n FROM r, t b WHERE b.id = t.id LIMIT 1)
--> m: error 0A000
m: ROLLBACK TO s; DELETE FROM t WHERE id IN (SELECT id FROM t b WHERE b.email = t.email ORDER BY email OFFSET 1 FETCH FIRST 9 ROWS WITH TIES)
--> m: error 0A000
m: ROLLBACK TO s; MERGE INTO t USING t b ON b.email = t.email AND b.id < t.id WHEN MATCHED THEN DELETE
--> m: error 0A000

-- A table without a primary key supplies the order of its rows, so LIMIT reads only one and stays online.
m: CREATE TABLE t (v int); CREATE TABLE u (v int); INSERT INTO t SELECT generate_series(1, 1200)
--> m: 1200
m: SET online_ddl = require; BEGIN; ALTER TABLE u ADD x int; INSERT INTO u SELECT v FROM t LIMIT 1
--> m: 1
w: DELETE FROM t WHERE v = 1
--> w: 1
m: COMMIT; SELECT v FROM u
--> m: [[2]]

-- An update that changes no value still changes the ctid.
m: CREATE TABLE t (email int, v int); CREATE TABLE keep (email int, address text); INSERT INTO t VALUES (1, 1), (1, 2)
--> m: 2
m: SET online_dml = on; SET online_ddl = require; BEGIN; ALTER TABLE t ADD x int; ALTER TABLE keep ADD x int
m: INSERT INTO keep SELECT email, min(ctid)::text FROM t GROUP BY email
--> m: 1
w: UPDATE t SET v = v
--> w: 2
m: DELETE FROM t WHERE NOT EXISTS (SELECT FROM keep k WHERE k.email = t.email AND k.address = t.ctid::text)
--> m: 1
m: COMMIT; SELECT v FROM t
--> m: [[1]]
