-- Not even a superuser can change the tables that hold large objects.
SELECT lo_from_bytea(7, 'abc');
--> 7
CREATE TABLE t (o oid);
CREATE SEQUENCE s;
CREATE ROLE lob_user;
CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
DROP TABLE pg_toast.large_object;
--> ERROR 42501
DROP SEQUENCE pg_toast.large_object_oid;
--> ERROR 42501
TRUNCATE t, pg_toast.large_object_page;
--> ERROR 42501
ALTER TABLE pg_toast.large_object RENAME TO x;
--> ERROR 42501
ALTER TABLE pg_toast.large_object SET SCHEMA public;
--> ERROR 42501
ALTER TABLE pg_toast.large_object DROP COLUMN size;
--> ERROR 42501
ALTER TABLE pg_toast.large_object ALTER size TYPE integer;
--> ERROR 42501
ALTER TABLE pg_toast.large_object ALTER size TYPE integer ONLINE;
--> ERROR 42501
ALTER TABLE pg_toast.large_object ADD CHECK (size < 9);
--> ERROR 42501
ALTER TABLE pg_toast.large_object OWNER TO lob_user;
--> ERROR 42501
ALTER TABLE pg_toast.large_object ENABLE ROW LEVEL SECURITY;
--> ERROR 42501
ALTER SEQUENCE pg_toast.large_object_oid OWNED BY NONE MAXVALUE 20000;
--> ERROR 42501
CREATE UNIQUE INDEX ON pg_toast.large_object (size);
--> ERROR 42501
CREATE UNIQUE INDEX CONCURRENTLY ON pg_toast.large_object (size);
--> ERROR 42501
CREATE TRIGGER skip BEFORE INSERT ON pg_toast.large_object FOR EACH ROW EXECUTE FUNCTION skip();
--> ERROR 42501
GRANT SELECT (data) ON pg_toast.large_object_page TO lob_user;
--> ERROR 42501
CREATE STATISTICS st ON size, owner FROM pg_toast.large_object;
--> ERROR 42501
COMMENT ON TABLE pg_toast.large_object IS 'x';
--> ERROR 42501
CREATE TABLE u (o oid REFERENCES pg_toast.large_object);
--> ERROR 42501
ALTER TABLE t ADD FOREIGN KEY (o) REFERENCES pg_toast.large_object ONLINE;
--> ERROR 42501
CREATE TABLE pg_toast.u (a int);
--> ERROR 42501
CREATE VIEW pg_toast.v AS SELECT 1;
--> ERROR 42501
ALTER TABLE t SET SCHEMA pg_toast;
--> ERROR 42501
ALTER SEQUENCE s SET SCHEMA pg_toast;
--> ERROR 42501
BEGIN;
DROP TABLE pg_toast.large_object;
--> ERROR 42501
ROLLBACK;
ALTER SCHEMA pg_toast RENAME TO x;
--> ERROR 2BP01

-- Statements on the whole database still work.
REINDEX DATABASE;
VACUUM FULL;
DROP ROLE lob_user;
SELECT encode(lo_get(7), 'escape'), lo_create(0), lo_unlink(7);
--> abc|16384|1
