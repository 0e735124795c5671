-- The progress of a paused index build, and who sees it and the column statistics.
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t SELECT i, i FROM generate_series(1, 500) i;
--> COUNT 500
SELECT pg_stat_get_live_tuples(relid) = n_live_tup, n_live_tup > 0, pg_stat_get_live_tuples('t_pkey'::regclass) FROM pg_stat_user_tables;
--> true|true|0
CREATE INDEX slow ON t (v) ONLINE NOWAIT WITH (max_rows_per_second = 1);
ALTER JOB slow PAUSE;
SELECT datname = current_database(), relid::regclass::text, index_relid::regclass::text, command, tuples_done < 500
    FROM pg_stat_progress_create_index;
--> true|t|slow|CREATE INDEX CONCURRENTLY|true
CREATE USER reader;
SET ROLE reader;
SELECT (SELECT count(*) FROM pg_stat_progress_create_index), (SELECT count(*) FROM pg_stats);
--> 0|0
RESET ROLE;
GRANT SELECT ON t TO reader;
SET ROLE reader;
SELECT count(*) FROM pg_stats;
--> 2
RESET ROLE;
DROP INDEX slow;
SELECT count(*) FROM pg_stat_progress_create_index;
--> 0

-- An online rewrite keeps the declarations that have no effect.
CREATE UNLOGGED TABLE u (id int PRIMARY KEY, parent int) WITH (fillfactor = 70, engine = memory);
ALTER TABLE u ADD FOREIGN KEY (parent) REFERENCES t MATCH FULL ONLINE;
ALTER TABLE u ALTER id TYPE text, ALTER parent TYPE smallint ONLINE;
SELECT relpersistence, reloptions, confmatchtype FROM pg_class c JOIN pg_constraint ON conrelid = c.oid AND contype = 'f';
--> u|{fillfactor=70}|f
ALTER TABLE u REPLICA IDENTITY USING INDEX u_pkey;
--> ERROR 0A000

-- The counters of dropped tables are released, but stay in the totals. Those of an uncommitted table are kept.
SELECT count(pg_stat_reset());
--> 1
INSERT INTO t VALUES (0, 0);
--> COUNT 1
BEGIN;
CREATE TABLE fresh AS SELECT 1 AS v;
--> COUNT 1
DO $$ BEGIN FOR i IN 1..300 LOOP EXECUTE 'CREATE TABLE brief AS VALUES (1)'; DROP TABLE brief; END LOOP; END $$;
COMMIT;
SELECT relname, n_tup_ins FROM pg_stat_user_tables WHERE n_tup_ins > 0;
--> fresh|1
--> t|1
SET work_mem = '16kB';
SELECT (array_agg(i))[1] FROM (SELECT i FROM generate_series(1, 5000) i ORDER BY -i OFFSET 1) s;
--> 4999
SELECT tup_inserted, temp_files > 0, temp_bytes > 0 FROM pg_stat_database WHERE datname = current_database();
--> 302|true|true
SELECT count(pg_stat_reset());
--> 1
SELECT tup_inserted, temp_files, temp_bytes FROM pg_stat_database WHERE datname = current_database();
--> 0|0|0
-- System views are not defined in SQL, and their row types cannot be stored.
SELECT definition LIKE ' SELECT schemaname,%not defined in SQL%', view_definition = definition FROM pg_views JOIN information_schema.views ON table_name = viewname WHERE viewname = 'pg_tables';
--> true|true
CREATE VIEW system_rows AS SELECT c FROM pg_class c;
--> ERROR 0A000
-- An array literal would not follow a rename without also preventing a drop.
CREATE TABLE listed ();
CREATE VIEW listing AS SELECT '{listed}'::regclass[];
--> ERROR 0A000
