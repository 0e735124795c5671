CREATE ROLE cp_owner;
CREATE ROLE cp_ann;
CREATE ROLE cp_bob;
GRANT ALL ON SCHEMA public TO public;
SET ROLE cp_owner;
CREATE TABLE t (id int PRIMARY KEY, gone int, v int, secret int CONSTRAINT one UNIQUE, twice int GENERATED ALWAYS AS (secret * 2) STORED);
ALTER TABLE t DROP gone;
INSERT INTO t VALUES (1, 1, 42);
--> COUNT 1
GRANT SELECT (id, v), INSERT (id, v), UPDATE (v) ON t TO cp_ann;
GRANT SELECT (missing) ON t TO cp_ann;
--> ERROR 42703
GRANT DELETE (v) ON t TO cp_ann;
--> ERROR 0LP01
GRANT USAGE (v) ON SCHEMA public TO cp_ann;
--> ERROR 0LP01
ALTER DEFAULT PRIVILEGES GRANT SELECT (v) ON TABLES TO cp_ann;
--> ERROR 0LP01
-- @reopen
SET ROLE cp_ann;

-- Reading
SELECT id, v FROM t WHERE id = 1;
--> 1|1
SELECT count(*) FROM t;
--> 1
SELECT id FROM t FOR UPDATE;
--> 1
SELECT j.v FROM (t JOIN (VALUES (1)) x (id) USING (id)) j;
--> 1
SELECT secret FROM t WHERE id = 1;
--> ERROR 42501
SELECT * FROM t;
--> ERROR 42501
SELECT t FROM t;
--> ERROR 42501
SELECT (t).secret FROM t;
--> ERROR 42501
SELECT secret(t) FROM t;
--> ERROR 42501
SELECT to_jsonb(t.*) FROM t;
--> ERROR 42501
SELECT ctid FROM t;
--> ERROR 42501
SELECT id FROM t ORDER BY secret;
--> ERROR 42501
SELECT id FROM t GROUP BY id HAVING max(secret) > 0;
--> ERROR 42501
SELECT s FROM t x (a, b, s);
--> ERROR 42501
SELECT 1 FROM t NATURAL JOIN (VALUES (42)) x (secret);
--> ERROR 42501
SELECT j.s FROM (t JOIN (VALUES (1)) x (id) USING (id)) j (a, b, s);
--> ERROR 42501
SELECT j FROM (t CROSS JOIN (VALUES (1)) x) j;
--> ERROR 42501
SELECT * FROM (t CROSS JOIN (VALUES (1)) x) j;
--> ERROR 42501
SELECT (SELECT secret) FROM t;
--> ERROR 42501
SELECT x FROM t, LATERAL (VALUES (secret)) l (x);
--> ERROR 42501
WITH w AS (SELECT secret FROM t) SELECT 1 FROM w;
--> ERROR 42501
CREATE TABLE copied (LIKE t);
--> ERROR 42501

-- Writing
INSERT INTO t VALUES (2, 2) RETURNING id;
--> 2
INSERT INTO t VALUES (3, 3, DEFAULT);
--> ERROR 42501
INSERT INTO t (id) VALUES (3) RETURNING secret;
--> ERROR 42501
INSERT INTO t VALUES (2, 3) ON CONFLICT (id) DO UPDATE SET v = excluded.v;
--> COUNT 1
INSERT INTO t VALUES (2, 3) ON CONFLICT (id) DO UPDATE SET id = 4;
--> ERROR 42501
INSERT INTO t VALUES (2, 3) ON CONFLICT (id) DO UPDATE SET v = t.secret;
--> ERROR 42501
INSERT INTO t VALUES (3, 3) ON CONFLICT (secret) DO NOTHING;
--> ERROR 42501
INSERT INTO t VALUES (3, 3) ON CONFLICT ON CONSTRAINT one DO NOTHING;
--> ERROR 42501
INSERT INTO t VALUES (2, 3) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING;
UPDATE t SET v = v + 1 WHERE id = 1;
--> COUNT 1
UPDATE t SET id = 5 WHERE id = 1;
--> ERROR 42501
UPDATE t SET v = secret WHERE id = 1;
--> ERROR 42501
UPDATE t SET v = 1 RETURNING old.twice;
--> ERROR 42501
DELETE FROM t;
--> ERROR 42501
MERGE INTO t USING (VALUES (2), (3)) x (k) ON id = k WHEN MATCHED THEN UPDATE SET v = 0 WHEN NOT MATCHED THEN INSERT VALUES (k);
--> COUNT 2
MERGE INTO t USING (VALUES (2)) x (k) ON id = k WHEN NOT MATCHED THEN INSERT (id, secret) VALUES (k, k);
--> ERROR 42501
MERGE INTO t USING (VALUES (2)) x (k) ON id = k WHEN MATCHED AND secret > 0 THEN DO NOTHING;
--> ERROR 42501
CREATE TABLE child (id int REFERENCES t);
--> ERROR 42501

-- Views
CREATE VIEW open AS SELECT v AS a, id AS b FROM t;
CREATE VIEW closed AS SELECT id, secret FROM t;
GRANT SELECT (a), UPDATE (a, b) ON open TO cp_bob;
SELECT id FROM closed;
--> ERROR 42501
SET ROLE cp_bob;
SELECT a FROM open;
--> 0
--> 2
--> NULL
SELECT b FROM open;
--> ERROR 42501
UPDATE open SET a = a + 1;
--> COUNT 3
UPDATE open SET b = 9;
--> ERROR 42501
SELECT count(*) FROM t;
--> ERROR 42501
GRANT SELECT (id) ON t TO cp_bob;
--> ERROR 42501

-- Inquiries
SET ROLE cp_owner;
GRANT ALL (id) ON t TO cp_ann WITH GRANT OPTION;
SET ROLE cp_ann;
CREATE TABLE child (id int REFERENCES t, s int);
ALTER TABLE child ADD FOREIGN KEY (s) REFERENCES t (secret);
--> ERROR 42501
GRANT SELECT (id, v) ON t TO cp_bob;
SELECT has_table_privilege('t', 'select'), has_any_column_privilege('t', 'update'), has_any_column_privilege('cp_bob', 't', 'update'),
    has_column_privilege('t', 'v', 'select'), has_column_privilege('t', 4::smallint, 'select'),
    has_column_privilege('t', 'id', 'select with grant option'), has_column_privilege('t', 'v', 'select with grant option');
--> false|true|false|true|false|true|false
SELECT has_column_privilege('t', 'v', 'delete');
--> ERROR 22023
SELECT table_name, column_name FROM information_schema.tables JOIN information_schema.columns USING (table_name) WHERE table_name = 't';
--> t|id
--> t|v
SELECT grantor, grantee, column_name, privilege_type, is_grantable FROM information_schema.column_privileges WHERE table_name = 't';
--> cp_ann|cp_bob|id|SELECT|NO
--> cp_owner|cp_ann|id|INSERT|YES
--> cp_owner|cp_ann|id|REFERENCES|YES
--> cp_owner|cp_ann|id|SELECT|YES
--> cp_owner|cp_ann|id|UPDATE|YES
--> cp_owner|cp_ann|v|INSERT|NO
--> cp_owner|cp_ann|v|SELECT|NO
--> cp_owner|cp_ann|v|UPDATE|NO
SELECT count(*) FROM information_schema.table_privileges WHERE table_name = 't';
--> 0
RESET ROLE;
SELECT attname, attacl FROM pg_attribute WHERE attrelid = 't'::regclass AND attacl IS NOT NULL;
--> id|{cp_ann=a*r*w*x*/cp_owner,cp_bob=r/cp_ann}
--> v|{cp_ann=arw/cp_owner}
SELECT relacl FROM pg_class WHERE relname = 't';
--> NULL
ANALYZE t;
SET ROLE cp_ann;
SELECT attname FROM pg_stats WHERE tablename = 't';
--> id
--> v
RESET ROLE;

-- Revoking, renaming and changing the owner
REVOKE SELECT ON t FROM cp_ann;
--> ERROR 2BP01
REVOKE SELECT ON t FROM cp_ann CASCADE;
GRANT SELECT ON t TO cp_ann WITH GRANT OPTION;
REVOKE SELECT (v) ON t FROM cp_ann;
SET ROLE cp_ann;
SELECT v FROM t WHERE id = 1;
--> 3
GRANT SELECT (secret) ON t TO cp_bob;
RESET ROLE;
ALTER TABLE t RENAME v TO w;
CREATE ROLE cp_new;
ALTER TABLE t OWNER TO cp_new;
SELECT attname, attacl FROM pg_attribute WHERE attrelid = 't'::regclass AND attacl IS NOT NULL;
--> id|{cp_ann=a*w*x*/cp_new}
--> secret|{cp_bob=r/cp_ann}
--> w|{cp_ann=aw/cp_new}
DROP OWNED BY cp_owner;
DROP ROLE cp_owner;
DROP VIEW open, closed;
DROP ROLE cp_bob;
--> ERROR 2BP01
ALTER TABLE t DROP secret CASCADE;
DROP ROLE cp_bob;
DROP OWNED BY cp_ann;
SELECT count(attacl) FROM pg_attribute WHERE attrelid = 't'::regclass;
--> 0
