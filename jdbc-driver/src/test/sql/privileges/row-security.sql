-- A function that fails if it sees a secret
CREATE ROLE rs_owner;
CREATE ROLE rs_ann;
CREATE ROLE rs_bob;
CREATE ROLE rs_staff;
CREATE ROLE rs_audit BYPASSRLS;
GRANT ALL ON SCHEMA public TO public;
CREATE FUNCTION spy(v text) RETURNS boolean STABLE COST 0.0001 LANGUAGE plpgsql
    AS $$ BEGIN IF v LIKE 'secret%' THEN RAISE 'saw %', v; END IF; RETURN true; END $$;
SET ROLE rs_owner;
CREATE TABLE note (id int PRIMARY KEY, who text NOT NULL DEFAULT current_user, body text NOT NULL, n int CHECK (n >= 0));
CREATE INDEX ON note (n);
CREATE TABLE tag (note int REFERENCES note ON DELETE CASCADE, who text, label text);
INSERT INTO note VALUES (1, 'rs_ann', '1', 1), (2, 'rs_ann', '2', 2), (3, 'rs_bob', 'secret', 0);
--> COUNT 3
INSERT INTO tag VALUES (1, 'rs_ann', 'a'), (2, 'rs_bob', 'secret tag');
--> COUNT 2
GRANT ALL ON note, tag TO public;

-- Policies have no effect until they are enabled, and then nothing is allowed by default
CREATE POLICY own ON note USING (who = current_user);
SET ROLE rs_ann;
SELECT count(*), row_security_active('note') FROM note;
--> 3|false
ALTER TABLE note ENABLE ROW LEVEL SECURITY;
--> ERROR 42501
CREATE POLICY mine ON note USING (true);
--> ERROR 42501
DROP POLICY own ON note;
--> ERROR 42501
COMMENT ON POLICY own ON note IS 'x';
--> ERROR 42501
SET ROLE rs_owner;
ALTER TABLE note ENABLE ROW LEVEL SECURITY;
ALTER TABLE tag ENABLE ROW LEVEL SECURITY;
SELECT count(*), row_security_active('note') FROM note;
--> 3|false
ALTER TABLE note FORCE ROW LEVEL SECURITY;
SELECT count(*), row_security_active('note') FROM note;
--> 0|true
ALTER TABLE note NO FORCE ROW LEVEL SECURITY;
SET ROLE rs_audit;
SELECT count(*) FROM note;
--> 3
-- @reopen
SET ROLE rs_ann;
SELECT * FROM tag;
INSERT INTO tag VALUES (1, 'rs_ann', 'b');
--> ERROR 42501
UPDATE tag SET label = 'x';
DELETE FROM tag;

-- Simple statements
SELECT * FROM note;
--> 1|rs_ann|1|1
--> 2|rs_ann|2|2
SELECT * FROM note WHERE id = 3;
SELECT count(*) FROM note;
--> 2
SELECT max(id), min(n) FROM note;
--> 2|1
SELECT * FROM note WHERE id = 3 FOR UPDATE;
UPDATE note SET n = 9 WHERE id = 3;
DELETE FROM note WHERE id = 3 RETURNING *;
SELECT attname FROM pg_stats WHERE tablename = 'note';
CREATE TABLE copied AS SELECT * FROM note;
--> COUNT 2
SELECT id FROM copied;
--> 1
--> 2

-- No function or failing operator sees a hidden row
SELECT id FROM note WHERE spy(body);
--> 1
--> 2
SELECT id FROM note WHERE id = 3 AND spy(body);
SELECT id FROM note WHERE body::int > 0 AND 10 / n > 0;
--> 1
--> 2
SELECT id FROM note WHERE id = 3 OR 10 / n > 7;
--> 1
SELECT a.id FROM note a JOIN note b ON a.body::int = b.id AND spy(b.body);
--> 1
--> 2
SELECT g FROM generate_series(1, 3) g WHERE EXISTS (SELECT FROM note WHERE id = g AND 10 / n > g);
--> 1
--> 2
SELECT g, (SELECT sum(10 / n) FROM note WHERE id = g) FROM generate_series(1, 3) g;
--> 1|10
--> 2|5
--> 3|NULL
SELECT * FROM (SELECT body FROM note UNION ALL SELECT label FROM tag) u WHERE spy(body);
--> 1
--> 2
WITH w AS (SELECT * FROM note) SELECT id FROM w WHERE spy(body) ORDER BY body::int;
--> 1
--> 2
UPDATE note SET n = 10 / n WHERE spy(body) RETURNING id, n;
--> 1|10
--> 2|5
MERGE INTO note USING generate_series(2, 3) g ON id = g AND spy(body) WHEN MATCHED THEN UPDATE SET n = 2
    WHEN NOT MATCHED BY SOURCE AND spy(body) THEN UPDATE SET n = 1 RETURNING id, n;
--> 1|1
--> 2|2

-- New rows are checked after the BEFORE triggers and before the constraints
INSERT INTO note VALUES (4, DEFAULT, '4', 4);
--> COUNT 1
INSERT INTO note VALUES (5, 'rs_bob', NULL, -1);
--> ERROR 42501
INSERT INTO note VALUES (3, 'rs_bob', 'x', 1);
--> ERROR 42501
INSERT INTO note VALUES (3, 'rs_ann', 'x', 1);
--> ERROR 23505
UPDATE note SET who = 'rs_bob' WHERE id = 4;
--> ERROR 42501
CREATE FUNCTION claim() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN new.who := new.body; RETURN new; END $$;
CREATE TRIGGER claim BEFORE INSERT ON note FOR EACH ROW WHEN (new.id > 90) EXECUTE FUNCTION claim();
INSERT INTO note VALUES (91, 'rs_ann', 'rs_bob', 1);
--> ERROR 42501
INSERT INTO note VALUES (91, 'rs_bob', 'rs_ann', 1);
--> COUNT 1
DELETE FROM note WHERE id > 3;
--> COUNT 2

-- ON CONFLICT
INSERT INTO note VALUES (3, 'rs_ann', 'x', 1) ON CONFLICT DO NOTHING;
INSERT INTO note VALUES (3, 'rs_ann', 'x', 1) ON CONFLICT (id) DO UPDATE SET n = note.body::int, who = 'rs_ann';
--> ERROR 42501
INSERT INTO note VALUES (1, 'rs_ann', 'x', 1) ON CONFLICT (id) DO UPDATE SET who = 'rs_bob';
--> ERROR 42501
INSERT INTO note VALUES (1, 'rs_bob', 'x', 1) ON CONFLICT (id) DO UPDATE SET n = 1;
--> ERROR 42501
INSERT INTO note VALUES (1, 'rs_ann', 'x', 1) ON CONFLICT (id) DO UPDATE SET n = 1 RETURNING *;
--> 1|rs_ann|1|1

-- Foreign keys ignore policies
SET ROLE rs_owner;
CREATE POLICY anyone ON tag FOR INSERT WITH CHECK (true);
CREATE POLICY own ON tag FOR SELECT USING (who = current_user);
SET ROLE rs_ann;
INSERT INTO tag VALUES (3, 'rs_ann', 'b');
--> COUNT 1
BEGIN;
DELETE FROM note WHERE id = 2;
--> COUNT 1
SET LOCAL ROLE rs_owner;
SELECT * FROM tag;
--> 1|rs_ann|a
--> 3|rs_ann|b
ROLLBACK;

-- SELECT policies apply to the target only if the statement reads its columns
INSERT INTO tag SELECT 1, 'rs_bob', min(label) FROM tag;
--> COUNT 1
INSERT INTO tag VALUES (1, 'rs_bob', 'c') RETURNING 1;
--> 1
INSERT INTO tag VALUES (1, 'rs_bob', 'c') RETURNING label;
--> ERROR 42501
SET ROLE rs_owner;
CREATE POLICY edit ON tag FOR UPDATE USING (note < 3) WITH CHECK (label <> 'bad');
CREATE POLICY remove ON tag FOR DELETE USING (label = 'c');
SET ROLE rs_ann;
BEGIN;
UPDATE tag SET label = (SELECT max(label) FROM tag);
--> COUNT 4
UPDATE tag SET label = label;
--> COUNT 1
UPDATE tag SET label = 'z' RETURNING old.note;
--> 1
ROLLBACK;
UPDATE tag SET label = 'bad';
--> ERROR 42501
UPDATE tag SET who = 'rs_bob' WHERE note = 1;
--> ERROR 42501
SELECT * FROM tag FOR SHARE;
--> 1|rs_ann|a
DELETE FROM tag WHERE label = 'c';
DELETE FROM tag;
--> COUNT 1

-- MERGE fails for a visible row that it may not change
MERGE INTO tag USING (VALUES (3)) v (k) ON note = k WHEN MATCHED THEN UPDATE SET label = 'x';
--> ERROR 42501
MERGE INTO tag USING (VALUES (1)) v (k) ON note = k WHEN MATCHED THEN DELETE;
--> ERROR 42501
MERGE INTO tag USING (VALUES (1)) v (k) ON note = k WHEN MATCHED THEN UPDATE SET label = 'bad';
--> ERROR 42501
MERGE INTO tag USING (VALUES (1)) v (k) ON note = k WHEN MATCHED THEN UPDATE SET who = 'rs_bob';
--> ERROR 42501
MERGE INTO tag USING (VALUES (2)) v (k) ON note = k WHEN NOT MATCHED THEN INSERT VALUES (k, 'rs_bob', 'm') RETURNING label;
--> ERROR 42501
MERGE INTO tag USING (VALUES (2)) v (k) ON note = k WHEN NOT MATCHED THEN INSERT VALUES (k, 'rs_bob', 'm');
--> COUNT 1

-- Cursors
BEGIN;
DECLARE c CURSOR FOR SELECT * FROM tag WHERE note = 3;
FETCH c;
--> 3|rs_ann|b
UPDATE tag SET label = 'x' WHERE CURRENT OF c;
ROLLBACK;

-- Cached plans follow the role, its memberships and attributes, and row_security
SET ROLE rs_owner;
CREATE POLICY staff ON note FOR SELECT TO rs_staff, rs_audit USING (true);
CREATE POLICY small ON note AS RESTRICTIVE TO rs_bob USING (id <> 2);
CREATE FUNCTION ids() RETURNS text STABLE LANGUAGE sql AS 'SELECT string_agg(id::text, '','' ORDER BY id) FROM note';
PREPARE q AS SELECT ids(), (SELECT count(*) FROM note);
EXECUTE q;
--> 1,2,3|3
SET ROLE rs_bob;
EXECUTE q;
--> 3|1
RESET ROLE;
GRANT rs_staff TO rs_bob;
SET ROLE rs_bob;
EXECUTE q;
--> 1,3|2
SET row_security = off;
EXECUTE q;
--> ERROR 42501
SELECT ids();
--> ERROR 42501
INSERT INTO note VALUES (7, 'rs_bob', 'x', 1);
--> ERROR 42501
RESET ROLE;
ALTER ROLE rs_bob BYPASSRLS;
SET ROLE rs_bob;
EXECUTE q;
--> 1,2,3|3
RESET row_security;
RESET ROLE;
ALTER ROLE rs_bob NOBYPASSRLS;
GRANT rs_staff TO rs_bob WITH INHERIT FALSE;
SET ROLE rs_bob;
EXECUTE q;
--> 3|1
RESET ROLE;
ALTER ROLE rs_staff CREATEROLE;
SET ROLE rs_staff;
CREATE ROLE rs_mole BYPASSRLS;
--> ERROR 42501

-- A view is subject to the policies for its owner, unless it has security_invoker
SET ROLE rs_owner;
CREATE VIEW of_owner AS SELECT id, who FROM note;
CREATE VIEW invoked WITH (security_invoker) AS SELECT id, who, body FROM note;
CREATE VIEW nested AS SELECT id FROM invoked;
CREATE VIEW fenced WITH (security_barrier) AS SELECT id, body FROM note WHERE who IN (SELECT current_user);
SET ROLE rs_staff;
CREATE VIEW of_staff AS SELECT id, who, n FROM note;
GRANT ALL ON of_staff TO public;
RESET ROLE;
GRANT ALL ON of_owner, invoked, nested, fenced TO public;
SET ROLE rs_ann;
SELECT 'o', id FROM of_owner UNION ALL SELECT 'i', id FROM invoked UNION ALL SELECT 'n', id FROM nested
    UNION ALL SELECT 's', id FROM of_staff;
--> i|1
--> i|2
--> n|1
--> n|2
--> o|1
--> o|2
--> o|3
--> s|1
--> s|2
--> s|3
SELECT id FROM fenced WHERE spy(body) AND id = ANY ('{1,3}');
--> 1
UPDATE invoked SET body = body WHERE spy(body);
--> COUNT 2
INSERT INTO invoked VALUES (8, 'rs_bob', 'x');
--> ERROR 42501
UPDATE of_staff SET n = n;
--> COUNT 2
CREATE MATERIALIZED VIEW kept AS SELECT id FROM note;
--> COUNT 2
RESET ROLE;
REFRESH MATERIALIZED VIEW kept;
SELECT * FROM kept;
--> 1
--> 2
ALTER MATERIALIZED VIEW kept ENABLE ROW LEVEL SECURITY;
--> ERROR 42809
DROP MATERIALIZED VIEW kept;
DROP VIEW of_owner, invoked, nested, fenced, of_staff;

-- Subqueries need privileges, but not USAGE on a schema, and are subject to policies themselves
CREATE SCHEMA private;
CREATE TABLE private.share (note int, who text);
INSERT INTO private.share VALUES (3, 'rs_ann');
--> COUNT 1
CREATE POLICY shared ON note FOR SELECT USING (EXISTS (SELECT FROM private.share s WHERE note = id AND s.who = current_user));
SET ROLE rs_ann;
SELECT id FROM note;
--> ERROR 42501
RESET ROLE;
GRANT SELECT ON private.share TO public;
SET ROLE rs_ann;
SELECT id FROM note;
--> 1
--> 2
--> 3
WITH share AS (SELECT 1 AS note, 'rs_bob' AS who) SELECT id FROM note;
--> 1
--> 2
--> 3
RESET ROLE;
ALTER TABLE private.share ENABLE ROW LEVEL SECURITY;
SET ROLE rs_ann;
SELECT id FROM note;
--> 1
--> 2
RESET ROLE;
CREATE POLICY back ON private.share USING (note IN (SELECT id FROM note));
SET ROLE rs_ann;
SELECT id FROM note;
--> ERROR 42P17
RESET ROLE;
ALTER POLICY back ON private.share USING (share.* IS NOT NULL);

-- Policies follow renames, and depend on what they use
ALTER TABLE private.share RENAME note TO id;
ALTER TABLE note ADD note int;
ALTER TABLE note RENAME who TO author;
ALTER TABLE note RENAME TO memo;
ALTER POLICY shared ON memo RENAME TO lent;
COMMENT ON POLICY lent ON memo IS 'by share';
-- @reopen
SET ROLE rs_ann;
SELECT id FROM memo;
--> 1
--> 2
--> 3
RESET ROLE;
SELECT * FROM pg_policies;
--> private|share|back|PERMISSIVE|{public}|ALL|(share.* IS NOT NULL)|NULL
--> public|memo|lent|PERMISSIVE|{public}|SELECT|(EXISTS ( SELECT\n   FROM private.share s\n  WHERE ((s.id = memo.id) AND (s.who = CURRENT_USER))))|NULL
--> public|memo|own|PERMISSIVE|{public}|ALL|(author = CURRENT_USER)|NULL
--> public|memo|small|RESTRICTIVE|{rs_bob}|ALL|(id <> 2)|NULL
--> public|memo|staff|PERMISSIVE|{rs_audit,rs_staff}|SELECT|true|NULL
--> public|tag|anyone|PERMISSIVE|{public}|INSERT|NULL|true
--> public|tag|edit|PERMISSIVE|{public}|UPDATE|(note < 3)|(label <> 'bad'::text)
--> public|tag|own|PERMISSIVE|{public}|SELECT|(who = CURRENT_USER)|NULL
--> public|tag|remove|PERMISSIVE|{public}|DELETE|(label = 'c'::text)|NULL
SELECT polname, polcmd, polpermissive, polroles::regrole[], pg_get_expr(polqual, polrelid, true), obj_description(oid, 'pg_policy')
    FROM pg_policy WHERE polrelid = 'memo'::regclass;
--> lent|r|true|{-}|(EXISTS ( SELECT\n   FROM private.share s\n  WHERE s.id = memo.id AND s.who = CURRENT_USER))|by share
--> own|*|true|{-}|author = CURRENT_USER|NULL
--> small|*|false|{rs_bob}|id <> 2|NULL
--> staff|r|true|{rs_staff,rs_audit}|true|NULL
SELECT relname, relrowsecurity, relforcerowsecurity, rowsecurity FROM pg_class JOIN pg_tables ON tablename = relname
    WHERE relname IN ('memo', 'copied');
--> copied|false|false|false
--> memo|true|false|true
SELECT refobjid::regclass, refobjsubid, deptype FROM pg_depend JOIN pg_policy p ON p.oid = objid WHERE polname = 'lent';
--> memo|0|a
--> memo|1|n
--> private.share|1|n
--> private.share|2|n
SELECT polname, refobjid::regrole, deptype FROM pg_shdepend JOIN pg_policy p ON p.oid = objid AND classid = 'pg_policy'::regclass
    WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database());
--> small|rs_bob|r
--> staff|rs_audit|r
--> staff|rs_staff|r
SELECT rolname FROM pg_roles WHERE rolbypassrls AND rolname LIKE 'rs\_%';
--> rs_audit
ALTER TABLE memo ALTER author TYPE varchar(20);
--> ERROR 0A000
ALTER TABLE memo DROP author;
--> ERROR 2BP01
DROP TABLE private.share;
--> ERROR 2BP01
DROP TABLE private.share CASCADE;
DROP ROLE rs_audit;
--> ERROR 2BP01
DROP OWNED BY rs_audit, rs_bob;
DROP ROLE rs_audit, rs_bob;
SELECT policyname, roles FROM pg_policies WHERE tablename = 'memo';
--> own|{public}
--> staff|{rs_staff}

-- Invalid definitions
CREATE POLICY own ON memo;
--> ERROR 42710
CREATE POLICY p ON memo AS lenient;
--> ERROR 42601
CREATE POLICY p ON memo FOR SELECT WITH CHECK (true);
--> ERROR 42601
CREATE POLICY p ON memo FOR INSERT USING (true);
--> ERROR 42601
CREATE POLICY p ON memo USING (id);
--> ERROR 42804
CREATE POLICY p ON memo USING (max(id) > 0);
--> ERROR 42803
CREATE POLICY p ON memo USING (missing);
--> ERROR 42703
CREATE POLICY p ON memo TO rs_nobody;
--> ERROR 42704
CREATE POLICY p ON pg_temp.missing;
--> ERROR 3F000
CREATE VIEW v AS SELECT 1;
CREATE POLICY p ON v;
--> ERROR 42809
ALTER TABLE v ENABLE ROW LEVEL SECURITY;
--> ERROR 42809
ALTER POLICY p ON memo USING (true);
--> ERROR 42704
ALTER POLICY staff ON memo RENAME TO own;
--> ERROR 42710
ALTER POLICY staff ON memo WITH CHECK (true);
--> ERROR 42601
DROP POLICY p ON memo;
--> ERROR 42704
DROP POLICY IF EXISTS p ON memo;
DROP POLICY IF EXISTS p ON missing;
BEGIN;
DROP POLICY own ON memo;
ALTER TABLE memo DISABLE ROW LEVEL SECURITY;
ROLLBACK;
SET ROLE rs_ann;
SELECT id FROM memo;
--> 1
--> 2
RESET ROLE;
DROP TABLE memo, tag;
DROP OWNED BY rs_staff;
DROP ROLE rs_staff;
