-- A view depends only on the columns of a join or function that it uses.
CREATE TABLE t (a int, b int, c int, d int);
CREATE TABLE u (a int, e int);
CREATE FUNCTION f() RETURNS SETOF t LANGUAGE sql AS 'SELECT * FROM t';
CREATE VIEW whole AS SELECT j::text FROM (t JOIN u USING (a)) j;
CREATE VIEW part AS SELECT y FROM (t JOIN u USING (a)) j (x, y);
CREATE VIEW star AS SELECT * FROM (t JOIN u USING (a)) j;
CREATE VIEW aliased AS SELECT y FROM f() r (x, y);
CREATE VIEW namesake AS SELECT r.a, s.d FROM f() r, (SELECT 1 d) s;
CREATE VIEW grouped AS SELECT (SELECT r.b), max(c) FROM f() r GROUP BY b;
CREATE VIEW nested AS SELECT z FROM (f() r JOIN u USING (a)) j (x, y, z);
CREATE VIEW numbered AS SELECT (r).b FROM f() WITH ORDINALITY r;
CREATE VIEW other AS SELECT t::text, (ROW(1)).f1 FROM t;
SELECT ev_class::regclass, array_agg(refobjsubid ORDER BY refobjsubid) FROM pg_depend JOIN pg_rewrite r ON r.oid = objid
WHERE refobjid = 't'::regclass AND refobjsubid > 0 GROUP BY 1 ORDER BY 1;
--> whole|{1}
--> part|{1,2}
--> star|{1,2,3,4}
--> aliased|{2}
--> namesake|{1}
--> grouped|{2,3}
--> nested|{1,3}
--> numbered|{2}
ALTER TABLE t DROP d;
--> ERROR 2BP01
DROP VIEW whole, part, nested;
ALTER TABLE t DROP d CASCADE;
SELECT viewname FROM pg_views WHERE schemaname = 'public';
--> aliased
--> grouped
--> namesake
--> numbered
--> other
SELECT * FROM namesake, other, aliased;
ALTER TABLE t DROP b CASCADE;
SELECT viewname FROM pg_views WHERE schemaname = 'public';
--> namesake
--> other

-- A default keeps its OID, and a retyped index loses its statistics target.
CREATE TABLE tuned (a int DEFAULT 1, b int);
CREATE TABLE seen AS SELECT oid FROM pg_attrdef;
--> COUNT 1
ALTER TABLE tuned RENAME a TO c;
SELECT count(*) FROM pg_attrdef JOIN seen USING (oid);
--> 1
CREATE INDEX tuned_b ON tuned ((b + 1));
CREATE INDEX tuned_c ON tuned ((c + 1));
ALTER INDEX tuned_b ALTER 1 SET STATISTICS 5;
ALTER INDEX tuned_c ALTER 1 SET STATISTICS 5;
ALTER TABLE tuned ALTER c TYPE bigint;
SELECT attrelid::regclass FROM pg_attribute WHERE attstattarget = 5;
--> tuned_b

INSERT INTO tuned VALUES (1, 1);
--> COUNT 1
REINDEX SCHEMA public;
REINDEX SCHEMA pg_catalog;
REINDEX SCHEMA missing;
--> ERROR 3F000
REINDEX DATABASE;
REINDEX DATABASE missing;
--> ERROR 0A000
BEGIN;
REINDEX DATABASE;
--> ERROR 25001
ROLLBACK;
SELECT * FROM tuned WHERE b + 1 = 2;
--> 1|1

-- Settings keep their spelling.
SELECT set_config('search_path', 'A,"b",  public', false), current_schema;
--> A,"b",  public|public
BEGIN;
SET search_path = A,"B";
SHOW search_path;
--> a, "B"
ROLLBACK;
SHOW search_path;
--> A,"b",  public
SELECT set_config('search_path', '', false);
--> ''
RESET search_path;
SHOW search_path;
--> "$user", public
SELECT z, set_config('timezone', z, true)
FROM unnest('{gmt+3,utc-03:30,+3:00,etc/gmt+3,gmt0,est5edt,<+03>-3,utc,GMT-03:00,3}'::text[]) z;
--> +3:00|+3:00
--> 3|<+03>-03
--> <+03>-3|<+03>-3
--> GMT-03:00|GMT-03:00
--> est5edt|EST5EDT
--> etc/gmt+3|Etc/GMT+3
--> gmt+3|GMT+3
--> gmt0|GMT0
--> utc-03:30|UTC-03:30
--> utc|UTC

-- Schemas keep their OIDs when they swap names, and a new schema gets a new one.
CREATE SCHEMA blue;
CREATE SCHEMA green;
CREATE TABLE schema_oids AS SELECT oid::bigint AS id, nspname::text AS old_name FROM pg_namespace
    WHERE nspname IN ('public', 'blue', 'green');
--> COUNT 3
ALTER SCHEMA blue RENAME TO retired;
ALTER SCHEMA green RENAME TO blue;
-- @reopen
CREATE SCHEMA green;
CHECKPOINT;
-- @reopen
SELECT nspname, old_name FROM pg_namespace LEFT JOIN schema_oids ON id = oid::bigint
    WHERE nspname IN ('public', 'blue', 'green', 'retired');
--> blue|green
--> green|NULL
--> public|public
--> retired|blue
