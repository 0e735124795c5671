-- A session follows its role through a rename, even if another role takes the name.
a: CREATE ROLE first_name; CREATE SCHEMA closed; CREATE FUNCTION closed.f() RETURNS int RETURN 1; CREATE SCHEMA open; GRANT ALL ON SCHEMA open TO public
a: CREATE TABLE open.t (o text); INSERT INTO open.t VALUES ('first_name'), ('second_name'); ALTER TABLE open.t ENABLE ROW LEVEL SECURITY; CREATE POLICY p ON open.t USING (o = current_user); GRANT ALL ON open.t TO public
b: SET ROLE first_name; SELECT o FROM open.t
--> b: [[first_name]]
c: SET SESSION AUTHORIZATION first_name
a: ALTER ROLE first_name RENAME TO second_name
b: SELECT closed.f()
--> b: error 42501
b: BEGIN; SET ROLE NONE; ROLLBACK; SELECT current_user
--> b: [[second_name]]
a: CREATE ROLE first_name SUPERUSER
b: SELECT o FROM open.t
--> b: [[second_name]]
c: SELECT closed.f()
--> c: error 42501
c: BEGIN; SET LOCAL SESSION AUTHORIZATION DEFAULT; COMMIT; SELECT session_user, current_user
--> c: [[second_name, second_name]]
a: DROP ROLE first_name, second_name; DROP SCHEMA open, closed CASCADE

-- A role that is newer than the read snapshot has its privileges.
a: CREATE SCHEMA closed; CREATE FUNCTION closed.f() RETURNS int RETURN 1
b: BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL search_path = closed; SELECT f()
--> b: [[1]]
a: CREATE ROLE reader IN ROLE pg_read_all_data
b: SELECT count(*) > 0 FROM pg_roles; SET LOCAL ROLE reader; SELECT f()
--> b: [[1]]
b: ROLLBACK
a: DROP ROLE reader; DROP SCHEMA closed CASCADE

-- Creating a materialized view needs USAGE on the schemas of its tables, but refreshing it does not.
a: CREATE ROLE refresher; CREATE SCHEMA closed; CREATE TABLE closed.t (a int); GRANT SELECT ON closed.t TO public; CREATE SCHEMA open; GRANT ALL ON SCHEMA open TO public
a: CREATE MATERIALIZED VIEW open.m AS TABLE closed.t; ALTER MATERIALIZED VIEW open.m OWNER TO refresher
b: SET ROLE refresher; REFRESH MATERIALIZED VIEW open.m
b: CREATE MATERIALIZED VIEW open.n AS TABLE closed.t
--> b: error 42501
b: CREATE MATERIALIZED VIEW open.n AS TABLE closed.t WITH NO DATA
--> b: error 42501
a: DROP SCHEMA open, closed CASCADE; DROP ROLE refresher

-- A function cannot drop the table that is being indexed with it, which would leave the function without an owner.
a: CREATE ROLE indexer; CREATE SCHEMA own AUTHORIZATION indexer
b: SET SESSION AUTHORIZATION indexer; CREATE TABLE own.t AS SELECT generate_series(1, 2) AS a
--> b: 2
b: CREATE FUNCTION own.act() RETURNS int LANGUAGE sql AS 'DROP TABLE IF EXISTS own.t;SELECT 1'
b: CREATE FUNCTION own.f(a int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN a + own.act();END'
b: CREATE INDEX ON own.t (own.f(a))
--> b: error 55006
b: ALTER TABLE own.t ADD EXCLUDE (own.f(a) WITH =)
--> b: error 55006
b: ALTER TABLE own.t ADD CHECK (own.f(a) > 0)
--> b: error 55006
b: ALTER TABLE own.t ALTER a TYPE bigint USING own.f(a)
--> b: error 55006
b: RESET SESSION AUTHORIZATION; DROP SCHEMA own CASCADE; DROP ROLE indexer

-- A function that changes the search path cannot make a foreign key refer to a table without REFERENCES.
a: CREATE ROLE referrer; CREATE SCHEMA own AUTHORIZATION referrer; CREATE SCHEMA other; GRANT USAGE ON SCHEMA other TO referrer; CREATE TABLE other.secret (id int PRIMARY KEY)
b: SET SESSION AUTHORIZATION referrer; CREATE TABLE own.t (id int); INSERT INTO own.t VALUES (NULL)
--> b: 1
b: CREATE FUNCTION own.flip() RETURNS int STABLE LANGUAGE plpgsql AS 'BEGIN RETURN length(set_config(''search_path'', ''other'', true));END'
b: ALTER TABLE own.t ADD c int DEFAULT own.flip(), ADD FOREIGN KEY (id) REFERENCES secret
--> b: error 42501
b: RESET SESSION AUTHORIZATION; DROP SCHEMA own, other CASCADE; DROP ROLE referrer

-- The query of a materialized view cannot create a temporary object in the refreshing session, under any name.
a: CREATE ROLE planter; CREATE SCHEMA own AUTHORIZATION planter; CREATE TEMPORARY TABLE scratch ()
b: SET SESSION AUTHORIZATION planter
b: CREATE FUNCTION own.plant() RETURNS int LANGUAGE plpgsql AS 'BEGIN EXECUTE format(''CREATE VIEW %s.v AS SELECT 1'', pg_my_temp_schema()::regnamespace);RETURN 1;END'
b: CREATE MATERIALIZED VIEW own.m AS SELECT own.plant() WITH NO DATA
a: REFRESH MATERIALIZED VIEW own.m
--> a: error 42501
b: RESET SESSION AUTHORIZATION; DROP SCHEMA own CASCADE; DROP ROLE planter

-- DROP ROLE waits for a transaction that gives the role a large object, whose read snapshot stays the same.
a: CREATE ROLE lo_owner; CREATE ROLE lo_reader; CREATE TABLE seen (n int); SELECT lo_create(8)
--> a: [[8]]
a: BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM seen
--> a: [[0]]
b: INSERT INTO seen VALUES (1)
--> b: 1
a: SET LOCAL ROLE lo_owner; SELECT lo_create(9); RESET ROLE; SELECT count(*) FROM seen
--> a: [[0]]
b: DROP ROLE lo_owner
--> b waits
a: COMMIT
--> b: error 2BP01
a: BEGIN; GRANT SELECT ON LARGE OBJECT 8 TO lo_reader
b: DROP ROLE lo_reader
--> b waits
a: COMMIT
--> b: error 2BP01
a: SELECT lo_unlink(8), lo_unlink(9); DROP ROLE lo_owner, lo_reader
