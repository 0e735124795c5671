-- The FROM items that locking clauses accept. The schedules of the same name show which rows they lock.
CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE TABLE u (id int PRIMARY KEY, n int);
INSERT INTO t VALUES (1, 10), (2, 20);
--> COUNT 2
INSERT INTO u VALUES (1, 10);
--> COUNT 1
CREATE VIEW plain AS SELECT * FROM t;
CREATE VIEW total AS SELECT count(*) FROM t;
CREATE VIEW constant_total AS SELECT count(*) FROM generate_series(1, 2);
CREATE VIEW extended AS SELECT id, u.n + 1 AS strict_n, coalesce(u.n, 0) AS lax_n FROM t LEFT JOIN u USING (id);
CREATE MATERIALIZED VIEW stored AS SELECT * FROM t;
--> COUNT 2
CREATE SEQUENCE counter;

WITH k AS (SELECT 1 id) SELECT t.* FROM t JOIN k USING (id) FOR UPDATE;
--> 1|10
WITH k AS (SELECT 1 id) SELECT t.* FROM t JOIN k USING (id) FOR UPDATE OF k;
--> ERROR 0A000
WITH RECURSIVE k (id) AS (SELECT 1 UNION ALL (SELECT t.id FROM k JOIN t ON t.id = k.id + 1 FOR UPDATE)) TABLE k;
--> ERROR 0A000
SELECT * FROM (VALUES (1)) v FOR UPDATE OF v;
--> 1
SELECT id FROM t, generate_series(1, 1) g FOR UPDATE OF g;
--> ERROR 0A000
SELECT id FROM (t JOIN u USING (id)) j FOR UPDATE OF j;
--> ERROR 0A000
SELECT id FROM (TABLE t) s FOR UPDATE OF t;
--> ERROR 42P01
SELECT id FROM t FOR UPDATE OF public.t;
--> ERROR 42601
SELECT id FROM t ORDER BY id FETCH FIRST ROW WITH TIES FOR UPDATE SKIP LOCKED;
--> ERROR 42601
SELECT * FROM (TABLE stored) s FOR UPDATE;
--> ERROR 42809
SELECT * FROM counter FOR UPDATE;
--> ERROR 42809
SELECT * FROM total FOR UPDATE;
--> ERROR 0A000
SELECT * FROM constant_total FOR UPDATE;
--> 2
SELECT id FROM t, total FOR UPDATE OF t;
--> 1
--> 2
SELECT * FROM (SELECT * FROM (SELECT DISTINCT n FROM t) d) s FOR UPDATE;
--> ERROR 0A000
SELECT * FROM (TABLE t UNION ALL TABLE u) s FOR UPDATE;
--> ERROR 0A000

-- The nullable side of an outer join can be locked only if a condition rejects the extended rows.
SELECT id FROM t LEFT JOIN u USING (id) FOR UPDATE;
--> ERROR 0A000
SELECT id FROM t LEFT JOIN u USING (id) WHERE u.n IS NULL FOR UPDATE;
--> ERROR 0A000
SELECT id FROM t LEFT JOIN u USING (id) WHERE u.n NOT BETWEEN 1 AND 5 FOR UPDATE;
--> 1
SELECT id FROM t LEFT JOIN u USING (id) WHERE u.n = 10 OR u.id = 7 FOR UPDATE;
--> 1
SELECT id FROM t LEFT JOIN u USING (id) WHERE u.n IN (SELECT n FROM t) FOR UPDATE;
--> 1
SELECT id FROM t LEFT JOIN (VALUES (1), (3)) v (id) USING (id) FOR UPDATE;
--> 1
--> 2
SELECT id FROM t LEFT JOIN (SELECT 1 id LIMIT 1) s USING (id) FOR UPDATE;
--> ERROR 0A000
SELECT id FROM t FULL JOIN u USING (id) WHERE t.n > 0 FOR UPDATE OF u;
--> ERROR 0A000
SELECT id FROM extended WHERE strict_n > 0 FOR UPDATE;
--> 1
SELECT id FROM extended WHERE lax_n > 0 FOR UPDATE;
--> ERROR 0A000

CREATE FUNCTION lock_inserted() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
  PERFORM FROM t JOIN inserted USING (id) FOR UPDATE; ASSERT found; RETURN NULL; END$$;
CREATE TRIGGER lock_inserted AFTER INSERT ON u REFERENCING NEW TABLE AS inserted EXECUTE FUNCTION lock_inserted();
INSERT INTO u VALUES (2, 20);
--> COUNT 1

CREATE VIEW locking AS WITH k AS (SELECT 1 id) SELECT id FROM (t JOIN k USING (id)) j, (SELECT 2 b) FOR SHARE;
SELECT substring(regexp_replace(pg_get_viewdef('locking'), '\s+', ' ', 'g') FROM 'FOR .*');
--> FOR SHARE OF t FOR SHARE OF unnamed_subquery;

BEGIN;
DECLARE c CURSOR FOR SELECT * FROM plain ORDER BY id FOR UPDATE;
FETCH c;
--> 1|10
UPDATE t SET n = 0 WHERE CURRENT OF c RETURNING id;
--> 1
ROLLBACK;

BEGIN READ ONLY;
WITH k AS (TABLE t) SELECT id FROM k FOR UPDATE;
--> 1
--> 2
SELECT id FROM plain FOR UPDATE;
--> ERROR 25006
ROLLBACK;

-- The user needs UPDATE on a view, and the view's owner needs it on the table.
CREATE ROLE locking_owner;
CREATE ROLE locking_user;
ALTER VIEW plain OWNER TO locking_owner;
GRANT SELECT ON t, plain TO locking_owner, locking_user;
GRANT UPDATE ON t TO locking_owner;
SET ROLE locking_user;
SELECT id FROM plain FOR KEY SHARE;
--> ERROR 42501
SELECT id FROM (TABLE t) s FOR KEY SHARE;
--> ERROR 42501
RESET ROLE;
GRANT UPDATE ON plain TO locking_user;
SET ROLE locking_user;
SELECT id FROM plain FOR KEY SHARE;
--> 1
--> 2
RESET ROLE;
REVOKE UPDATE ON t FROM locking_owner;
SET ROLE locking_user;
SELECT id FROM plain FOR KEY SHARE;
--> ERROR 42501
RESET ROLE;
