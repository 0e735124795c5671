-- An array type gets an unused name, which depends on the order of creation.
CREATE TABLE t (a int);
CREATE TABLE _t (a int);
CREATE TYPE _u AS ENUM ('x');
CREATE DOMAIN u AS int;
CREATE TABLE u_1 ();
CREATE TABLE w ();
CREATE TABLE _w ();
CREATE TABLE __w ();
CREATE TABLE x ();
CREATE SEQUENCE _x;
CREATE SEQUENCE _y;
CREATE TABLE y ();
CREATE TABLE aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1 ();
CREATE TABLE aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa2 ();
SELECT typname, typelem::regtype::text, typname::text::regtype = oid, pg_type_is_visible(oid) FROM pg_type WHERE typnamespace = 'public'::regnamespace AND typelem <> 0 ORDER BY 1;
--> ___w|w|true|true
--> ___w_1|__w|true|true
--> __t|t|true|true
--> __t_1|_t|true|true
--> __u|_u|true|true
--> __w_1|_w|true|true
--> __x|x|true|true
--> _aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa_1|aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa2|true|true
--> _aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa|aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1|true|true
--> _u_1|u|true|true
--> _u_1_1|u_1|true|true
--> _y|y|true|true
SELECT typname, typelem::regtype::text FROM pg_type WHERE typname IN ('_t', '__t', '_u_1', '_x') ORDER BY 1;
--> __t|t
--> _t|-
--> _u_1|u
SELECT typname FROM pg_type WHERE typname LIKE '\_u%' AND typnamespace = 'public'::regnamespace ORDER BY 1;
--> _u
--> _u_1
--> _u_1_1
CREATE TABLE uses (a _t, b __t, c __t_1, d public._u_1, e _y, f _aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa);
SELECT udt_name, format_type(atttypid, NULL) FROM information_schema.columns JOIN pg_attribute ON attname = column_name AND attrelid = 'uses'::regclass WHERE table_name = 'uses' ORDER BY attnum;
--> _t|_t
--> __t|t[]
--> __t_1|_t[]
--> _u_1|u[]
--> _y|y[]
--> _aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa|aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa1[]
CREATE SCHEMA other;
CREATE TYPE other._y AS ENUM ();
SET search_path = public, other;
CREATE VIEW arrays AS SELECT pg_typeof(NULL::_y)::text a, '__t'::regtype::text b;
RESET search_path;
ALTER TABLE t RENAME TO t2;
TABLE arrays;
--> y[]|t2[]

-- Statistics and missing values have the type anyarray.
SELECT table_name, column_name, data_type, udt_name FROM information_schema.columns WHERE table_name IN ('pg_attribute', 'pg_statistic_ext_data') AND column_name ~ 'missingval|^stxd' ORDER BY 1, 2;
--> pg_attribute|attmissingval|anyarray|anyarray
--> pg_statistic_ext_data|stxddependencies|pg_dependencies|pg_dependencies
--> pg_statistic_ext_data|stxdexpr|ARRAY|_pg_statistic
--> pg_statistic_ext_data|stxdinherit|boolean|bool
--> pg_statistic_ext_data|stxdmcv|pg_mcv_list|pg_mcv_list
--> pg_statistic_ext_data|stxdndistinct|pg_ndistinct|pg_ndistinct
CREATE TABLE grown (a int);
ALTER TABLE grown ADD b int DEFAULT 5, ADD c text DEFAULT 'a: b', ADD d bool DEFAULT true, ADD e int[] DEFAULT '{1,2}', ADD f _u DEFAULT 'x', ADD g timestamp DEFAULT '2020-01-02';
SELECT pg_typeof(attmissingval)::text, attmissingval::text, (to_json(a) -> 'attmissingval')::text, array_to_string(attmissingval, ''), cardinality(attmissingval) FROM pg_attribute a WHERE attrelid = 'grown'::regclass AND attnum > 0 ORDER BY attnum;
--> anyarray|NULL|null|NULL|NULL
--> anyarray|{5}|[5]|5|1
--> anyarray|{"a: b"}|["a: b"]|a: b|1
--> anyarray|{t}|[true]|t|1
--> anyarray|{"{1,2}"}|[[1,2]]|{1,2}|1
--> anyarray|{x}|["x"]|x|1
--> anyarray|{"2020-01-02 00:00:00"}|["2020-01-02T00:00:00"]|2020-01-02 00:00:00|1
SELECT attmissingval FROM pg_attribute WHERE attrelid = 'grown'::regclass AND attname = 'b';
--> {5}
CREATE VIEW statistics AS SELECT * FROM pg_stats;
--> ERROR 42P16

-- The row of a system view keeps its type.
SELECT pg_typeof(r)::text, pg_typeof(ARRAY[r])::text, (r).nspname, (SELECT pg_typeof(r)::text) FROM (SELECT n r FROM pg_namespace n WHERE oid = 11 LIMIT 1) s;
--> pg_namespace|pg_namespace[]|pg_catalog|pg_namespace
WITH s AS MATERIALIZED (SELECT t FROM information_schema.tables t UNION ALL SELECT NULL) SELECT DISTINCT pg_typeof(t)::text, pg_typeof(coalesce(t, t))::text FROM s;
--> information_schema.tables|information_schema.tables
SELECT pg_typeof(array_agg(a))::text, pg_typeof(array_agg(ROW(a.*)))::text FROM pg_am a;
--> pg_am[]|record[]
SELECT pg_typeof(u)::text, u.amname FROM unnest((SELECT array_agg(a) FROM pg_am a WHERE amname = 'heap')) u;
--> pg_am|heap
SELECT to_json(n) ->> 'nspname' FROM pg_namespace n (a, b) WHERE a = 11;
--> pg_catalog
SELECT (json_populate_record(n, '{"nspname":"x"}')).nspname FROM pg_namespace n WHERE oid = 11;
--> x
CREATE VIEW whole AS SELECT to_json(n) j, n::text t, n IS NULL e FROM pg_am n;
SELECT pg_get_viewdef('whole');
-->  SELECT to_json(n.*) AS j,\n    (n.*)::text AS t,\n    (n.* IS NULL) AS e\n   FROM pg_am n;
SELECT table_schema, check_option, is_updatable FROM information_schema.views WHERE table_name IN ('pg_tables', 'columns', 'pg_class') ORDER BY 1;
--> information_schema|NONE|NO
--> pg_catalog|NONE|NO

-- An index column has the key type of its operator class.
CREATE EXTENSION btree_gist;
CREATE EXTENSION btree_gin;
CREATE EXTENSION pg_trgm;
CREATE EXTENSION hstore SCHEMA other;
CREATE TABLE keyed (a tsvector, b tsquery, c int4range, d int4multirange, e varchar(9), f other.hstore, g u, h uuid, i numeric(5), j name, k u[], l cidr, m varchar(3)[], n _u);
CREATE INDEX ON keyed USING gist (a);
CREATE INDEX ON keyed USING gist (b, c, d, e, g, h, i, l, n) INCLUDE (j);
CREATE INDEX ON keyed USING gist (e gist_trgm_ops, f);
CREATE INDEX ON keyed USING gin (a, e gin_trgm_ops, f, k, m, i, g, n, e, l);
CREATE INDEX ON keyed USING brin (c, e, g, i, l);
CREATE INDEX ON keyed USING spgist (e);
CREATE INDEX ON keyed USING hash (e);
CREATE INDEX ON keyed (j, e);
SELECT attname, format_type(atttypid, atttypmod), attlen, attbyval, attalign, attstorage, attcollation FROM pg_attribute JOIN pg_index ON attrelid = indexrelid WHERE indrelid = 'keyed'::regclass ORDER BY attrelid, attnum;
--> a|gtsvector|-1|false|i|p|0
--> b|bigint|8|true|d|p|0
--> c|int4range|-1|false|i|x|0
--> d|anyrange|-1|false|d|x|0
--> e|gbtreekey_var|-1|false|i|x|100
--> g|gbtreekey8|8|false|i|p|0
--> h|gbtreekey32|32|false|i|p|0
--> i|gbtreekey_var|-1|false|i|x|0
--> l|gbtreekey16|16|false|i|p|0
--> n|gbtreekey8|8|false|i|p|0
--> j|name|64|false|c|p|0
--> e|gtrgm|-1|false|i|p|100
--> f|other.ghstore|-1|false|i|p|0
--> a|text|-1|false|i|x|0
--> e|integer|4|true|i|p|100
--> f|text|-1|false|i|x|0
--> k|u|4|true|i|p|0
--> m|character varying|-1|false|i|x|100
--> i|numeric(5,0)|-1|false|i|m|0
--> g|u|4|true|i|p|0
--> n|_u|4|true|i|p|0
--> e1|character varying(9)|-1|false|i|x|100
--> l|cidr|-1|false|i|m|0
--> c|anyrange|-1|false|d|x|0
--> e|text|-1|false|i|x|100
--> g|integer|4|true|i|p|0
--> i|numeric(5,0)|-1|false|i|m|0
--> l|inet|-1|false|i|m|0
--> e|character varying(9)|-1|false|i|x|100
--> e|integer|4|true|i|p|100
--> j|cstring|-2|false|c|p|950
--> e|character varying(9)|-1|false|i|x|100
SELECT typname, typlen, typtype, typcategory FROM pg_type WHERE typname IN ('gtrgm', '_ghstore', 'gbtreekey8', 'gtsvector') ORDER BY 1;
--> _ghstore|-1|b|A
--> gbtreekey8|8|b|U
--> gtrgm|-1|b|U
--> gtsvector|-1|b|U
SELECT pg_typeof(NULL::other._hstore)::text, 'other._ghstore'::regtype::text;
--> other.hstore[]|other.ghstore[]

-- An array type keeps its name until its element type is renamed, or another object takes the name.
CREATE SCHEMA kept;
CREATE VIEW kept_names AS SELECT string_agg(a.typname || ':' || e.typname, ' ' ORDER BY e.typname) FROM pg_type a JOIN pg_type e ON e.oid = a.typelem JOIN pg_namespace n ON n.oid = a.typnamespace WHERE nspname LIKE 'kept%';
CREATE TABLE kept.k (a int);
BEGIN;
SAVEPOINT s;
CREATE TABLE kept._k ();
ROLLBACK TO s;
COMMIT;
TABLE kept_names;
--> _k:k
CREATE TABLE kept._k ();
DROP TABLE kept._k;
ALTER TABLE kept.k ALTER a TYPE text;
CREATE TABLE kept._m ();
ALTER TABLE kept._m RENAME TO m;
CREATE TABLE kept.n ();
ALTER TABLE kept.n RENAME TO _n;
ALTER SCHEMA kept RENAME TO kept2;
TABLE kept_names;
--> __n:_n __k:k _m_1:m
CREATE TABLE _k ();
ALTER TABLE _k SET SCHEMA kept2;
--> ERROR 42710

-- A missing value keeps a user-defined type, but SQL cannot extract it.
CREATE TYPE pair AS (n int, s text);
CREATE TABLE extended ();
ALTER TABLE extended ADD a pair DEFAULT '(1,x)', ADD b _u[] DEFAULT '{x}', ADD c u DEFAULT 1, ADD d pair[] DEFAULT '{"(2,)"}', ADD e u[] DEFAULT '{1}';
SELECT attmissingval::text, to_json(attmissingval)::text, array_length(attmissingval, 1) FROM pg_attribute WHERE attrelid = 'extended'::regclass AND attnum > 0 ORDER BY attnum;
--> {"(1,x)"}|[{"n":1,"s":"x"}]|1
--> {"{x}"}|[["x"]]|1
--> {1}|[1]|1
--> {"{\"(2,)\"}"}|[[{"n":2,"s":null}]]|1
--> {"{1}"}|[[1]]|1
SELECT attmissingval[1] FROM pg_attribute;
--> ERROR 42804
SELECT unnest(attmissingval) FROM pg_attribute;
--> ERROR 42804
SELECT attmissingval::text[] FROM pg_attribute;
--> ERROR 42846
SELECT attmissingval || attmissingval FROM pg_attribute;
--> ERROR 42883

-- Only DROP reports a missing index as an undefined object.
REINDEX INDEX missing;
--> ERROR 42P01
REINDEX INDEX missing.missing;
--> ERROR 3F000
ALTER INDEX missing RENAME TO other;
--> ERROR 42P01
ALTER INDEX missing SET (fillfactor = 50);
--> ERROR 42P01
COMMENT ON INDEX missing IS '';
--> ERROR 42P01
DROP INDEX missing;
--> ERROR 42704
DROP INDEX missing.missing;
--> ERROR 3F000
