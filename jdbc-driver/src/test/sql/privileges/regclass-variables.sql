-- A regclass value denotes the same object under another search path and after a rename.
CREATE SCHEMA a;
CREATE SCHEMA b;
CREATE TABLE a.t AS SELECT 1 AS i;
--> COUNT 1
CREATE TABLE b.t AS SELECT 2 AS i;
--> COUNT 1
CREATE SEQUENCE a.s;
CREATE SEQUENCE b.s START 100;
CREATE FUNCTION show_name(r regclass, rs regclass[]) RETURNS text LANGUAGE plpgsql SET search_path = b AS
  $$BEGIN RETURN format('%s %s %s', r, rs, rs[1]); END$$;
CREATE FUNCTION draw(regclass) RETURNS bigint LANGUAGE sql SET search_path = b AS 'SELECT nextval($1)';
CREATE FUNCTION find() RETURNS regclass LANGUAGE sql SET search_path = b AS $$SELECT 't'::regclass$$;
CREATE FUNCTION find_all() RETURNS SETOF regclass LANGUAGE sql SET search_path = b AS $$SELECT 't'::regclass$$;
CREATE FUNCTION find_rows() RETURNS TABLE (r regclass, n int) LANGUAGE sql SET search_path = b AS $$SELECT 't'::regclass, 1$$;
CREATE PROCEDURE find_into(INOUT r regclass) LANGUAGE plpgsql SET search_path = b AS $$BEGIN r := 't'; END$$;
CREATE FUNCTION renamed() RETURNS text LANGUAGE plpgsql AS $$DECLARE r regclass := 't'; o regclass; y regtype := 'int4'; x record; BEGIN
  SELECT r AS f INTO x; CALL find_into(o); ALTER TABLE t RENAME TO old; CREATE TABLE t (); RETURN concat_ws(' ', r, x.f, o, y); END$$;
SET search_path = a, public;
SELECT show_name('a.t', '{a.t,b.t}'), draw('a.s'), find()::text, find_all()::text;
--> a.t {a.t,t} a.t|1|b.t|b.t
SELECT f::text FROM find() f;
--> b.t
SELECT f::text FROM find_all() f;
--> b.t
SELECT r::text FROM find_rows();
--> b.t
SELECT find()::text, count(*) GROUP BY find();
--> b.t|1
SELECT renamed();
--> old old b.t integer
