-- CREATE STATISTICS, after stats_ext.sql of PostgreSQL's regression tests and Lemmy's migrations.
CREATE TABLE t (z int, a int, b int, c text, liked timestamptz);
ALTER TABLE t DROP z;
INSERT INTO t VALUES (1, 2, 'x', NULL);
--> COUNT 1
CREATE VIEW shown AS SELECT stxname, stxrelid::regclass::text AS rel, stxkeys::text, stxkind::text, stxstattarget,
  pg_get_statisticsobjdef(oid) AS def, pg_get_statisticsobjdef_columns(oid) AS keys,
  pg_get_statisticsobjdef_expressions(oid)::text AS exprs, pg_statistics_obj_is_visible(oid) AS visible,
  obj_description(oid, 'pg_statistic_ext') AS comment FROM pg_statistic_ext;
CREATE STATISTICS s ON a, b FROM missing;
--> ERROR 42P01
CREATE STATISTICS s ON a, missing FROM t;
--> ERROR 42703
CREATE STATISTICS s ON a FROM t;
--> ERROR 42P17
CREATE STATISTICS s ON a, a, b FROM t;
--> ERROR 42701
CREATE STATISTICS s ON (a + 1), (a + 1) FROM t;
--> ERROR 42701
CREATE STATISTICS s (unknown) ON a, b FROM t;
--> ERROR 42601
CREATE STATISTICS s (mcv) ON (a + 1) FROM t;
--> ERROR 0A000
CREATE STATISTICS s ON stxname, rel FROM shown;
--> ERROR 42809
CREATE STATISTICS s ON a, (sum(b)) FROM t;
--> ERROR 42803
CREATE STATISTICS s ON b, a FROM t;
CREATE STATISTICS s ON a, c FROM t;
--> ERROR 42710
CREATE STATISTICS IF NOT EXISTS s ON a, c FROM t;
CREATE STATISTICS t (mcv, ndistinct) ON lower(c), a, (a + b) FROM t;
CREATE statistics liked_stat ON (liked IS NULL), (b IS NULL) FROM t;
CREATE STATISTICS ON a, b FROM t;
CREATE STATISTICS ON a, b FROM t;
CREATE FUNCTION twice(int) RETURNS int IMMUTABLE RETURN $1 * 2;
CREATE STATISTICS ON twice(a) FROM t;
COMMENT ON STATISTICS s IS 'pairs';
ANALYZE t;
SELECT * FROM shown;
--> liked_stat|t|''|{d,f,m,e}|NULL|CREATE STATISTICS public.liked_stat ON (liked IS NULL), (b IS NULL) FROM t|(liked IS NULL), (b IS NULL)|{"(liked IS NULL)","(b IS NULL)"}|true|NULL
--> s|t|2 3|{d,f,m}|NULL|CREATE STATISTICS public.s ON a, b FROM t|a, b|NULL|true|pairs
--> t_a_b_stat1|t|2 3|{d,f,m}|NULL|CREATE STATISTICS public.t_a_b_stat1 ON a, b FROM t|a, b|NULL|true|NULL
--> t_a_b_stat|t|2 3|{d,f,m}|NULL|CREATE STATISTICS public.t_a_b_stat ON a, b FROM t|a, b|NULL|true|NULL
--> t_expr_stat|t|''|{e}|NULL|CREATE STATISTICS public.t_expr_stat ON twice(a) FROM t|twice(a)|{twice(a)}|true|NULL
--> t|t|2|{d,m,e}|NULL|CREATE STATISTICS public.t (ndistinct, mcv) ON a, lower(c), (a + b) FROM t|a, lower(c), (a + b)|{lower(c),"(a + b)"}|true|NULL
ALTER TABLE t RENAME a TO "A";
ALTER TABLE t RENAME TO u;
ALTER FUNCTION twice RENAME TO doubled;
CREATE SCHEMA other;
ALTER STATISTICS s SET SCHEMA other;
ALTER STATISTICS t RENAME TO liked_stat;
--> ERROR 42710
ALTER STATISTICS t RENAME TO mixed;
ALTER TABLE u ALTER b TYPE bigint;
ALTER TABLE u ALTER c TYPE int USING 1;
--> ERROR 42883
-- @reopen
SELECT * FROM shown;
--> liked_stat|u|''|{d,f,m,e}|NULL|CREATE STATISTICS public.liked_stat ON (liked IS NULL), (b IS NULL) FROM u|(liked IS NULL), (b IS NULL)|{"(liked IS NULL)","(b IS NULL)"}|true|NULL
--> mixed|u|2|{d,m,e}|NULL|CREATE STATISTICS public.mixed (ndistinct, mcv) ON "A", lower(c), ("A" + b) FROM u|"A", lower(c), ("A" + b)|{lower(c),"(\"A\" + b)"}|true|NULL
--> s|u|2 3|{d,f,m}|NULL|CREATE STATISTICS other.s ON "A", b FROM u|"A", b|NULL|false|pairs
--> t_a_b_stat1|u|2 3|{d,f,m}|NULL|CREATE STATISTICS public.t_a_b_stat1 ON "A", b FROM u|"A", b|NULL|true|NULL
--> t_a_b_stat|u|2 3|{d,f,m}|NULL|CREATE STATISTICS public.t_a_b_stat ON "A", b FROM u|"A", b|NULL|true|NULL
--> t_expr_stat|u|''|{e}|NULL|CREATE STATISTICS public.t_expr_stat ON doubled("A") FROM u|doubled("A")|{"doubled(\"A\")"}|true|NULL
SELECT pg_describe_object(classid, objid, 0), pg_describe_object(refclassid, refobjid, refobjsubid), deptype
  FROM pg_depend WHERE classid = 'pg_statistic_ext'::regclass AND objid = (SELECT oid FROM pg_statistic_ext
  WHERE stxname = 't_expr_stat') AND (refclassid <> 'pg_class'::regclass OR refobjsubid > 0);
--> statistics object t_expr_stat|column A of table u|a
--> statistics object t_expr_stat|function doubled(integer)|n
--> statistics object t_expr_stat|schema public|n

-- Privileges
CREATE ROLE statistics_user;
GRANT ALL ON u TO statistics_user;
GRANT ALL ON SCHEMA public TO statistics_user;
SET ROLE statistics_user;
CREATE STATISTICS mine ON b, c FROM u;
--> ERROR 42501
DROP STATISTICS mixed;
--> ERROR 42501
COMMENT ON STATISTICS mixed IS 'x';
--> ERROR 42501
RESET ROLE;
ALTER STATISTICS mixed OWNER TO statistics_user;
SELECT stxname FROM pg_statistic_ext WHERE stxowner = 'statistics_user'::regrole;
--> mixed
DROP OWNED BY statistics_user;
DROP ROLE statistics_user;

-- Dependencies
DROP FUNCTION doubled;
--> ERROR 2BP01
DROP FUNCTION doubled CASCADE;
ALTER TABLE u DROP liked;
DROP STATISTICS s;
--> ERROR 42704
DROP STATISTICS IF EXISTS s, t_a_b_stat1;
SELECT stxname FROM shown;
--> s
--> t_a_b_stat
DROP TABLE u;
SELECT stxname FROM shown;
CREATE TABLE unordered (a int, j json);
CREATE STATISTICS ON a, j FROM unordered;
--> ERROR 0A000
