-- Read-only transactions.
CREATE TABLE t (id int PRIMARY KEY, n int UNIQUE);
CREATE SEQUENCE s;
CREATE TEMP TABLE scratch (id serial PRIMARY KEY, n int);
CREATE TEMP TABLE emptied (n int) ON COMMIT DELETE ROWS;
CREATE FUNCTION attempt(command text) RETURNS text LANGUAGE plpgsql AS $$ BEGIN EXECUTE command; RETURN 'ok'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;

-- A transaction can become read-only at any time, and still commits its earlier changes.
BEGIN;
INSERT INTO t VALUES (1, 1);
--> COUNT 1
SET TRANSACTION ISOLATION LEVEL READ COMMITTED, READ WRITE;
SET TRANSACTION READ ONLY;
SHOW transaction_read_only;
--> on
SELECT attempt('DELETE FROM t'), attempt('DROP TABLE t'), attempt('SELECT nextval(''s'')');
--> 25006|25006|25006
SELECT attempt('SET TRANSACTION READ WRITE'), attempt('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE');
--> 25001|25001
SELECT attempt('SET TRANSACTION DEFERRABLE');
--> 25001
COMMIT;
UPDATE t SET n = 2 RETURNING id;
--> 1

-- The end of a savepoint or an exception block restores the mode.
BEGIN;
SAVEPOINT a;
SET TRANSACTION READ ONLY;
SAVEPOINT b;
ROLLBACK TO b;
SHOW transaction_read_only;
--> on
ROLLBACK TO a;
SHOW transaction_read_only;
--> off
SET LOCAL transaction_read_only = on;
RELEASE a;
SHOW transaction_read_only;
--> off
SELECT attempt('SET TRANSACTION READ ONLY'), attempt('UPDATE t SET n = 3');
--> ok|ok
SELECT set_config('transaction_read_only', 'on', true);
--> on
DELETE FROM t;
--> ERROR 25006
ROLLBACK;

-- Rows of temporary tables can change, but nothing else.
BEGIN ISOLATION LEVEL SERIALIZABLE, READ ONLY;
INSERT INTO scratch (n) SELECT n FROM t;
--> COUNT 1
INSERT INTO emptied VALUES (1);
--> COUNT 1
UPDATE scratch SET n = n + 1;
--> COUNT 1
SELECT * FROM scratch FOR UPDATE;
--> 1|3
SELECT attempt('TRUNCATE scratch'), attempt('CREATE TEMP TABLE u AS TABLE scratch');
--> 25006|25006
SELECT attempt('WITH d AS (DELETE FROM t RETURNING n) INSERT INTO scratch (n) SELECT n FROM d');
--> 25006
SELECT attempt('UPDATE scratch SET n = (SELECT n FROM t FOR UPDATE)'), attempt('UPDATE scratch SET n = nextval(''s'')');
--> 25006|25006
SELECT attempt('EXPLAIN ANALYZE DELETE FROM t'), attempt('EXPLAIN ANALYZE UPDATE scratch SET n = n');
--> 25006|ok
INSERT INTO emptied VALUES (2) RETURNING attempt('DELETE FROM t');
--> 25006
COMMIT;
SELECT *, (SELECT count(*) FROM emptied) FROM scratch;
--> 1|3|0
BEGIN ISOLATION LEVEL REPEATABLE READ, READ ONLY;
UPDATE scratch SET id = id + 10 RETURNING id;
--> 11
COMMIT;

-- A plan for a temporary table does not admit a write to the permanent table that replaces it.
CREATE TEMP TABLE t (id int);
PREPARE remove AS DELETE FROM t;
EXECUTE remove;
DROP TABLE pg_temp.t;
SET default_transaction_read_only = on;
EXECUTE remove;
--> ERROR 25006
DELETE FROM t;
--> ERROR 25006
DELETE FROM scratch RETURNING id;
--> 11
REINDEX SCHEMA public;
REINDEX TABLE t;
REINDEX TABLE CONCURRENTLY t;
RESET default_transaction_read_only;

SELECT * FROM t FOR READ ONLY;
--> 1|2
SELECT count(*) FROM t LIMIT 1 FOR READ ONLY;
--> 1
SELECT id FROM t UNION SELECT 2 ORDER BY 1 FOR READ ONLY LIMIT 1;
--> 1
SELECT * FROM t FOR READ ONLY FOR UPDATE;
--> ERROR 42601
