SELECT hashtext(''), hashtext('a'), hashtext('eleven char'), hashtext('twelve chars'), hashtext(repeat('é', 23));
--> -1477818771|1075015857|2061687923|1788333767|-1096888620
SELECT hashtextextended('key', 0), hashtextextended('twelve chars', 42), hashtextextended('é', -1);
--> -952761395333973752|-5673757951889625421|-2084981087129346127
SELECT pg_try_advisory_lock(1), pg_try_advisory_lock(1), pg_try_advisory_lock_shared(1), pg_try_advisory_lock(NULL);
--> true|true|true|NULL
SELECT pg_advisory_unlock(0, 1);
--> false
SELECT pg_advisory_unlock(1) FROM generate_series(1, 3);
--> false
--> true
--> true
SELECT pg_advisory_unlock_shared(1);
--> true
CREATE TABLE t (id integer PRIMARY KEY);
INSERT INTO t SELECT generate_series(1, 5);
--> COUNT 5
SELECT id FROM t WHERE pg_try_advisory_lock(id) LIMIT 1;
--> 1
SELECT id, pg_advisory_unlock(id) FROM t ORDER BY id;
--> 1|true
--> 2|false
--> 3|false
--> 4|false
--> 5|false
LOCK t;
--> ERROR 25P01
BEGIN;
SELECT pg_try_advisory_xact_lock(2), pg_try_advisory_lock(3);
--> true|true
SELECT pg_advisory_unlock(2);
--> false
LOCK TABLE t IN SHARE MODE;
LOCK t;
INSERT INTO t VALUES (6);
--> COUNT 1
DROP TABLE t;
LOCK t;
--> ERROR 42P01
ROLLBACK;
SELECT pg_advisory_unlock(3);
--> true
BEGIN READ ONLY;
LOCK t IN ACCESS SHARE MODE;
COMMIT;
SET log_min_duration_statement = '60s';
SHOW log_min_duration_statement;
--> 1min
SET log_min_duration_statement = -1;
SHOW log_min_duration_statement;
--> -1
