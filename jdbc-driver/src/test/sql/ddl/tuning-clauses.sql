-- Clauses that only tune PostgreSQL's statistics and storage.
CREATE TABLE t (id int PRIMARY KEY, body text) WITH (parallel_workers = 2);
INSERT INTO t VALUES (1, 'a');
--> COUNT 1
CREATE INDEX t_lower ON t (lower(body));
CREATE MATERIALIZED VIEW m AS TABLE t;
--> COUNT 1
CREATE VIEW v AS TABLE t;
ALTER TABLE ONLY t ALTER COLUMN id SET STATISTICS 1000, ALTER body SET STATISTICS -1, ALTER id SET STATISTICS DEFAULT;
ALTER TABLE t ALTER id SET (n_distinct = -0.5, n_distinct_inherited = 3), ALTER body RESET (n_distinct);
ALTER TABLE t ALTER body SET STORAGE EXTERNAL, ALTER body SET COMPRESSION pglz, ADD x int, ALTER x SET STATISTICS 0;
ALTER TABLE t RESET (toast.autovacuum_enabled, fillfactor);
ALTER TABLE t SET UNLOGGED;
ALTER TABLE t SET LOGGED;
ALTER MATERIALIZED VIEW m ALTER body SET STORAGE main;
ALTER INDEX t_lower ALTER COLUMN 1 SET STATISTICS 3000;
TABLE t;
--> 1|a|NULL
ALTER TABLE t ALTER missing SET STATISTICS 10;
--> ERROR 42703
ALTER TABLE t ALTER id SET STATISTICS -2;
--> ERROR 22023
ALTER TABLE t ALTER body SET STORAGE elsewhere;
--> ERROR 22023
ALTER TABLE t ALTER body SET COMPRESSION zip;
--> ERROR 22023
ALTER TABLE t ALTER body SET (colour = 1);
--> ERROR 22023
ALTER TABLE t ALTER body SET colour red;
--> ERROR 42601
ALTER TABLE t SET colour;
--> ERROR 42601
ALTER TABLE t RESET (fillfactor = 50);
--> ERROR 42601
ALTER VIEW v ALTER id SET STATISTICS 10;
--> ERROR 42809
ALTER TABLE t SET (toast.colour = 1);
--> ERROR 22023
ALTER TABLE t ALTER id SET STORAGE EXTERNAL;
--> ERROR 0A000
ALTER TABLE t ALTER id SET COMPRESSION pglz;
--> ERROR 0A000
ALTER TABLE t ALTER id SET (n_distinct = -2);
--> ERROR 22023
ALTER TABLE t ALTER id SET (n_distinct = 1, n_distinct = 2);
--> ERROR 22023
ALTER INDEX t_pkey ALTER 1 SET STATISTICS 10;
--> ERROR 0A000
ALTER INDEX t_lower ALTER 2 SET STATISTICS 10;
--> ERROR 42703
ALTER INDEX t_lower ALTER 0 SET STATISTICS 10;
--> ERROR 22023
CREATE TABLE bad (a int STORAGE main);
--> ERROR 0A000
CREATE TABLE bad (a serial COMPRESSION pglz);
--> ERROR 0A000

-- The catalog shows the settings, and the declared dimensions of arrays.
CREATE VIEW settings AS
    SELECT relname, attname, attstattarget, attstorage, attcompression, attoptions::text, attndims
    FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
    WHERE relnamespace = 'public'::regnamespace AND attnum > 0 AND relkind <> 'v';
CREATE TABLE s (storage text STORAGE PLAIN COMPRESSION pglz COLLATE "C" NOT NULL, compression numeric STORAGE DEFAULT,
    a int[][3][] COMPRESSION DEFAULT, b int ARRAY, v int GENERATED ALWAYS AS (1));
ALTER TABLE s ALTER v SET STATISTICS 1;
--> ERROR 0A000
ALTER TABLE s ADD d text[][] STORAGE EXTERNAL, ALTER a SET STATISTICS 20000, ALTER compression SET STORAGE extended;
ALTER TABLE t ALTER id SET (n_distinct = 7), ALTER id SET STORAGE plain, ALTER id SET COMPRESSION default;
CREATE INDEX s_index ON s (storage, (compression + 1));
ALTER INDEX s_index ALTER 2 SET STATISTICS 5;
REINDEX INDEX s_index;
CREATE TABLE plain_copy (LIKE s);
CREATE TABLE full_copy (LIKE s INCLUDING ALL);
CREATE TABLE query_copy AS SELECT storage, a FROM s;
CREATE TYPE pair AS (a int[][]);
CREATE DOMAIN matrix AS int[][];
-- @reopen
TABLE settings;
--> full_copy_storage_expr_idx|expr|NULL|m|''|NULL|0
--> full_copy_storage_expr_idx|storage|NULL|p|p|NULL|0
--> full_copy|a|NULL|x|''|NULL|0
--> full_copy|b|NULL|x|''|NULL|0
--> full_copy|compression|NULL|x|''|NULL|0
--> full_copy|d|NULL|e|''|NULL|0
--> full_copy|storage|NULL|p|p|NULL|0
--> full_copy|v|NULL|p|''|NULL|0
--> m|body|NULL|m|''|NULL|0
--> m|id|NULL|p|''|NULL|0
--> pair|a|NULL|x|''|NULL|2
--> plain_copy|a|NULL|x|''|NULL|0
--> plain_copy|b|NULL|x|''|NULL|0
--> plain_copy|compression|NULL|m|''|NULL|0
--> plain_copy|d|NULL|x|''|NULL|0
--> plain_copy|storage|NULL|x|''|NULL|0
--> plain_copy|v|NULL|p|''|NULL|0
--> query_copy|a|NULL|x|''|NULL|0
--> query_copy|storage|NULL|x|''|NULL|0
--> s_index|expr|5|m|''|NULL|0
--> s_index|storage|NULL|p|p|NULL|0
--> s|a|10000|x|''|NULL|3
--> s|b|NULL|x|''|NULL|1
--> s|compression|NULL|x|''|NULL|0
--> s|d|NULL|e|''|NULL|2
--> s|storage|NULL|p|p|NULL|0
--> s|v|NULL|p|''|NULL|0
--> t_lower|lower|3000|x|''|NULL|0
--> t_pkey|id|NULL|p|''|NULL|0
--> t|body|NULL|e|p|NULL|0
--> t|id|NULL|p|''|{n_distinct_inherited=3,n_distinct=7}|0
--> t|x|0|p|''|NULL|0
SELECT typndims FROM pg_type WHERE typname = 'matrix';
--> 2
ALTER TABLE t ALTER body SET STATISTICS 7, ALTER id RESET (n_distinct_inherited);
ALTER TABLE s ALTER storage TYPE varchar, ALTER a TYPE bigint[], ALTER d TYPE text[][][];
ALTER TABLE s RENAME a TO renamed;
ALTER INDEX t_lower ALTER 1 SET STATISTICS -1;
SELECT * FROM settings WHERE relname IN ('s', 't', 't_lower');
--> s|b|NULL|x|''|NULL|1
--> s|compression|NULL|x|''|NULL|0
--> s|d|NULL|x|''|NULL|3
--> s|renamed|10000|x|''|NULL|1
--> s|storage|NULL|x|''|NULL|0
--> s|v|NULL|p|''|NULL|0
--> t_lower|lower|NULL|x|''|NULL|0
--> t|body|7|e|p|NULL|0
--> t|id|NULL|p|''|{n_distinct=7}|0
--> t|x|0|p|''|NULL|0

-- DEFAULT is not a value of a storage parameter, and a statement changes the persistence at most once.
CREATE TABLE plain (a int) WITH (fillfactor = default);
--> ERROR 22023
CREATE TABLE plain (a int);
ALTER TABLE plain SET (fillfactor = default);
--> ERROR 22023
ALTER TABLE plain ALTER a SET (n_distinct = default);
--> ERROR 22023
CREATE VIEW guarded WITH (security_barrier = default) AS SELECT 1;
--> ERROR 22023
ALTER TABLE plain SET UNLOGGED, SET LOGGED;
--> ERROR 0A000
ALTER TABLE plain SET LOGGED, SET UNLOGGED, RESET (fillfactor);
SELECT relpersistence FROM pg_class WHERE relname = 'plain';
--> u
