-- Before the first object
SELECT count(*) FROM pg_largeobject_metadata;
--> 0
SELECT count(*) FROM pg_largeobject;
--> 0
SELECT lo_get(7);
--> ERROR 42704
SELECT lo_unlink(7);
--> ERROR 42704
SELECT lo_put(7, 0, 'x');
--> ERROR 42704
SELECT lo_open(7, 262144);
--> ERROR 42704
SELECT obj_description(7, 'pg_largeobject');
--> NULL
COMMENT ON LARGE OBJECT 7 IS 'x';
--> ERROR 42704

-- The first object can come from a transaction that already has its snapshot, and can be rolled back.
CREATE TABLE doc (id serial PRIMARY KEY, body oid, fd integer);
BEGIN ISOLATION LEVEL REPEATABLE READ;
INSERT INTO doc (body) VALUES (NULL);
--> COUNT 1
SELECT lo_from_bytea(7, 'first');
--> 7
SELECT encode(lo_get(7), 'escape');
--> first
SELECT lo_creat(-1) > 0;
--> true
SELECT lastval();
--> 1
SELECT count(*) FROM pg_largeobject_metadata;
--> 2
ROLLBACK;
SELECT count(*) FROM pg_largeobject_metadata;
--> 0

-- Whole objects and ranges
SELECT lo_create(7);
--> 7
SELECT lo_create(7);
--> ERROR 23505
SELECT lo_get(7);
--> \x
SELECT lo_from_bytea(4294967295, convert_to(repeat('0123456789', 1000), 'UTF8'));
--> 4294967295
SELECT md5(lo_get(4294967295));
--> 2bb571599a4180e1d542f76904adc3df
SELECT encode(lo_get(4294967295, o, n), 'escape') FROM (VALUES (0, 3), (2045, 6), (9998, 9), (10000, 1), (5, 0)) v (o, n) ORDER BY o;
--> 012
--> ''
--> 567890
--> 89
--> ''
SELECT lo_get(7, -1, 1);
--> ERROR 22023
SELECT lo_get(7, 0, -1);
--> ERROR 22023
SELECT lo_put(7, -1, 'x');
--> ERROR 22023
SELECT lo_put(7, 4398046509056, 'x');
--> ERROR 22023
SELECT lo_put(7, 5000, '');
--> ''
SELECT length(lo_get(7));
--> 0
SELECT lo_put(7, 2046, 'abcd');
--> ''
SELECT lo_put(7, 9000, 'z');
--> ''
SELECT lo_put(7, 2047, 'B');
--> ''
SELECT length(lo_get(7)), md5(lo_get(7)), lo_get(7, 2044, 8);
--> 9001|bd809e91769a81782256c28201156432|\x0000614263640000
SELECT pageno, length(data) FROM pg_largeobject WHERE loid = 7 ORDER BY 1;
--> 0|2048
--> 1|2
--> 4|809
SELECT lo_put(7, 4294967310, 'far');
--> ''
SELECT lo_get(7);
--> ERROR 54000
SELECT lo_get(7, 4294967308, 100);
--> \x0000666172
INSERT INTO doc (body) SELECT lo_from_bytea(0, int4send(i)) FROM generate_series(1, 3) i;
--> COUNT 3
SELECT lo_get(body) FROM doc ORDER BY id;
--> \x00000001
--> \x00000002
--> \x00000003
-- @reopen
SELECT lo_get(body) FROM doc ORDER BY id;
--> \x00000001
--> \x00000002
--> \x00000003
SELECT lo_creat(-1) NOT IN (SELECT body FROM doc);
--> true

-- A failed statement leaves nothing.
SELECT lo_from_bytea(100 + i, 'x'), 1 / (2 - i) FROM generate_series(1, 2) i;
--> ERROR 22012
SELECT count(*) FROM pg_largeobject_metadata WHERE oid IN (101, 102);
--> 0

-- Descriptors
SELECT lo_open(7, 0);
--> ERROR 22023
SELECT lo_open(7, 262144);
--> 0
SELECT loread(0, 1);
--> ERROR 42704
BEGIN;
SELECT lo_open(7, 131072);
--> 0
SELECT lo_open(7, 262144);
--> 1
SELECT lo_truncate(0, 3);
--> 0
SELECT lowrite(0, 'hello');
--> 5
SELECT lo_tell(0), lo_lseek(0, -4, 1), loread(0, 100), loread(0, 1), loread(0, -1);
--> 5|1|\x656c6c6f|\x|\x
SELECT lo_lseek64(1, 0, 2), lo_lseek(1, 2046, 0), loread(1, 4);
--> 4294967313|2046|\x61426364
SELECT lo_open(7, 262144);
--> 2
SELECT lo_truncate64(0, 4096);
--> 0
SELECT loread(2, 100), lo_lseek(0, 0, 2), lo_close(1);
--> \x68656c6c6f|4096|0
SELECT lo_open(7, 262144);
--> 1
SELECT pageno, length(data) FROM pg_largeobject WHERE loid = 7 ORDER BY 1;
--> 0|5
--> 2|0
SAVEPOINT s;
SELECT lowrite(1, 'x');
--> ERROR 55000
ROLLBACK TO s;
SELECT lo_lseek(0, -1, 0);
--> ERROR 22023
ROLLBACK TO s;
SELECT lo_lseek(0, 0, 3);
--> ERROR 22023
ROLLBACK TO s;
SELECT lo_truncate(0, -1);
--> ERROR 22023
ROLLBACK TO s;
SELECT lo_lseek64(0, 4294967296, 0);
--> 4294967296
SELECT lo_tell(0);
--> ERROR 22003
ROLLBACK TO s;
SELECT lo_open(7, 131072), lowrite(3, 'undone');
--> 3|6
ROLLBACK TO s;
SELECT lo_get(7, 0, 6), lo_tell64(0);
--> \x68656c6c6f00|4294967296
SELECT lo_tell(3);
--> ERROR 42704
ROLLBACK TO s;
SELECT lo_unlink(4294967295);
--> 1
SELECT lo_tell64(0);
--> 4294967296
COMMIT;
SELECT lo_tell(0);
--> ERROR 42704
BEGIN;
SELECT lo_open(7, 131072), lo_unlink(7);
--> 0|1
SELECT lo_tell(0);
--> ERROR 42704
ROLLBACK;
BEGIN READ ONLY;
SELECT loread(lo_open(7, 262144), 2);
--> \x6865
SELECT lo_open(7, 131072);
--> ERROR 25006
ROLLBACK;
BEGIN READ ONLY;
SELECT lo_creat(-1);
--> ERROR 25006
ROLLBACK;

-- Routines
CREATE FUNCTION contents(oid) RETURNS bytea STABLE LANGUAGE plpgsql AS 'BEGIN RETURN lo_get($1); END';
SELECT contents(body) FROM doc ORDER BY id;
--> \x00000001
--> \x00000002
--> \x00000003
CREATE FUNCTION forget() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM lo_unlink(OLD.body); RETURN OLD; END';
CREATE TRIGGER forget BEFORE DELETE ON doc FOR EACH ROW EXECUTE FUNCTION forget();
DELETE FROM doc;
--> COUNT 3
SELECT count(*) FROM pg_largeobject_metadata;
--> 2

-- Comments
COMMENT ON LARGE OBJECT 7 IS 'it''s seven';
SELECT obj_description(7, 'pg_largeobject');
--> it's seven
SELECT objoid, description FROM pg_description WHERE classoid = 'pg_largeobject'::regclass;
--> 7|it's seven
SELECT description FROM pg_description WHERE objoid = 7;
--> it's seven
COMMENT ON LARGE OBJECT 7 IS NULL;
SELECT obj_description(7, 'pg_largeobject');
--> NULL

-- Privileges
CREATE ROLE lob_owner;
CREATE ROLE lob_reader;
SET ROLE lob_owner;
SELECT lo_from_bytea(8, 'mine');
--> 8
SELECT lo_get(7);
--> ERROR 42501
SELECT lo_put(7, 0, 'x');
--> ERROR 42501
SELECT lo_open(7, 262144);
--> ERROR 42501
SELECT lo_unlink(7);
--> ERROR 42501
SELECT count(*) FROM pg_largeobject;
--> ERROR 42501
SELECT lo_import('x');
--> ERROR 42501
SELECT lo_export(8, 'x');
--> ERROR 42501
COMMENT ON LARGE OBJECT 7 IS 'x';
--> ERROR 42501
ALTER LARGE OBJECT 7 OWNER TO lob_owner;
--> ERROR 42501
ALTER LARGE OBJECT 8 OWNER TO lob_reader;
--> ERROR 42501
GRANT SELECT ON LARGE OBJECT 7 TO lob_owner;
--> ERROR 42501
GRANT INSERT ON LARGE OBJECT 8 TO lob_reader;
--> ERROR 0LP01
GRANT SELECT ON LARGE OBJECT 8, 9 TO lob_reader;
--> ERROR 42704
SELECT lomowner::regrole, lomacl FROM pg_largeobject_metadata WHERE oid = 8;
--> lob_owner|NULL
GRANT SELECT ON LARGE OBJECT 8 TO lob_reader WITH GRANT OPTION;
SET ROLE lob_reader;
SELECT lo_get(8), has_largeobject_privilege(8, 'select with grant option'), has_largeobject_privilege(8, 'update');
--> \x6d696e65|true|false
SELECT has_largeobject_privilege('lob_owner', 8, 'update'), has_largeobject_privilege(9, 'select');
--> true|NULL
SELECT lo_put(8, 0, 'x');
--> ERROR 42501
SELECT lo_open(8, 131072);
--> ERROR 42501
GRANT SELECT ON LARGE OBJECT 8 TO PUBLIC;
SELECT lomacl FROM pg_largeobject_metadata WHERE oid = 8;
--> {lob_owner=rw/lob_owner,lob_reader=r*/lob_owner,=r/lob_reader}
SET ROLE lob_owner;
REVOKE ALL ON LARGE OBJECT 8 FROM lob_reader;
--> ERROR 2BP01
REVOKE GRANT OPTION FOR SELECT ON LARGE OBJECT 8 FROM lob_reader CASCADE;
REVOKE UPDATE ON LARGE OBJECT 8 FROM lob_owner;
SELECT lomacl FROM pg_largeobject_metadata WHERE oid = 8;
--> {lob_owner=r/lob_owner,lob_reader=r/lob_owner}
SELECT lo_put(8, 0, 'x');
--> ERROR 42501
RESET ROLE;
DROP ROLE lob_owner;
--> ERROR 2BP01
DROP ROLE lob_reader;
--> ERROR 2BP01
DROP OWNED BY lob_reader;
SELECT lomacl FROM pg_largeobject_metadata WHERE oid = 8;
--> {lob_owner=r/lob_owner}
REASSIGN OWNED BY lob_owner TO lob_reader;
SELECT lomowner::regrole, lomacl FROM pg_largeobject_metadata WHERE oid = 8;
--> lob_reader|{lob_reader=r/lob_reader}
ALTER LARGE OBJECT 7 OWNER TO lob_reader;
DROP OWNED BY lob_reader;
SELECT count(*) FROM pg_largeobject_metadata WHERE oid IN (7, 8);
--> 0
SELECT count(*) FROM pg_largeobject;
--> 0
DROP ROLE lob_owner, lob_reader;

-- The storage is not visible.
SELECT table_name FROM information_schema.tables WHERE table_schema NOT IN ('pg_catalog', 'information_schema');
--> doc
SELECT count(*) FROM pg_sequences;
--> 1
DROP SCHEMA pg_toast CASCADE;
--> ERROR 2BP01
