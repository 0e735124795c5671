-- The progress of a paused index build, and who sees it and the column statistics.
CREATE TABLE t (id int PRIMARY KEY, v int);
INSERT INTO t SELECT i, i FROM generate_series(1, 500) i;
--> COUNT 500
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
