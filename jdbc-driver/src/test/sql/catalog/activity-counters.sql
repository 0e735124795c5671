-- The activity counters. PostgreSQL publishes a session's counts after pg_stat_force_next_flush.
CREATE TABLE parent (id int PRIMARY KEY, code int, note text, tags int[]) WITH (autovacuum_enabled = false);
CREATE INDEX by_code ON parent (code);
CREATE INDEX by_tags ON parent USING gin (tags);
CREATE INDEX unused ON parent (note);
CREATE TABLE child (id int PRIMARY KEY, parent int);
CREATE INDEX by_parent ON child (parent);
ALTER TABLE child ADD FOREIGN KEY (parent) REFERENCES parent ON DELETE CASCADE;
CREATE TABLE plain (v int);
CREATE VIEW tables AS SELECT relname, seq_scan, seq_tup_read, idx_scan, idx_tup_fetch, n_tup_ins, n_tup_upd, n_tup_del,
    last_seq_scan IS NOT NULL AS scanned, last_idx_scan IS NOT NULL AS searched FROM pg_stat_user_tables;
CREATE VIEW indexes AS SELECT relname, indexrelname, idx_scan, last_idx_scan IS NOT NULL AS searched
    FROM pg_stat_user_indexes;
INSERT INTO parent SELECT i, i, 'n' || i, ARRAY[i] FROM generate_series(1, 1000) i;
--> COUNT 1000
SELECT pg_stat_force_next_flush();
--> ''
SELECT pg_stat_reset();
--> ''
SELECT * FROM tables;
--> child|0|0|0|0|0|0|0|false|false
--> parent|0|0|0|0|0|0|0|false|false
--> plain|0|0|NULL|NULL|0|0|0|false|false
SHOW track_counts;
--> on

-- Sequential scans, and row changes whether or not they commit.
INSERT INTO plain SELECT generate_series(1, 100);
--> COUNT 100
SELECT sum(v) FROM plain WHERE v > 90;
--> 955
SELECT count(*) FROM plain;
--> 100
UPDATE plain SET v = 0 WHERE v <= 3;
--> COUNT 3
BEGIN;
DELETE FROM plain WHERE v > 95;
--> COUNT 5
ROLLBACK;
MERGE INTO plain USING (VALUES (4), (5), (500)) s (n) ON v = n WHEN MATCHED AND n = 4 THEN DELETE
    WHEN MATCHED THEN UPDATE SET v = 0 WHEN NOT MATCHED THEN INSERT VALUES (n);
--> COUNT 3
SELECT pg_stat_force_next_flush();
--> ''
SELECT * FROM tables WHERE relname = 'plain';
--> plain|5|500|NULL|NULL|101|4|6|true|false

-- Searches of each kind of index.
SET enable_seqscan = off;
SELECT note FROM parent WHERE id = 7;
--> n7
SELECT note FROM parent WHERE id = -1;
SELECT max(note || '') FROM parent WHERE id BETWEEN 11 AND 15;
--> n15
SELECT note FROM parent WHERE code = 8;
--> n8
SELECT note FROM parent WHERE tags @> ARRAY[9];
--> n9
SELECT pg_stat_force_next_flush();
--> ''
SELECT * FROM tables WHERE relname = 'parent';
--> parent|0|0|5|8|0|0|0|false|true
SELECT * FROM indexes WHERE relname = 'parent';
--> parent|by_code|1|true
--> parent|by_tags|1|true
--> parent|parent_pkey|3|true
--> parent|unused|0|false
SELECT idx_tup_read FROM pg_stat_all_indexes WHERE indexrelid = 'by_code'::regclass;
--> 1

-- A change of the key is one update. Foreign keys and ON CONFLICT use indexes too.
SELECT pg_stat_reset();
--> ''
UPDATE parent SET id = 2000 WHERE id = 1000;
--> COUNT 1
INSERT INTO parent (id) VALUES (1), (3000) ON CONFLICT (id) DO UPDATE SET note = 'again';
--> COUNT 2
INSERT INTO child VALUES (1, 5), (2, 5), (3, 6);
--> COUNT 3
DELETE FROM parent WHERE id = 5;
--> COUNT 1
SELECT pg_stat_force_next_flush();
--> ''
SELECT relname, idx_scan > 0, n_tup_ins, n_tup_upd, n_tup_del FROM tables;
--> child|true|3|0|2
--> parent|true|1|2|1
--> plain|NULL|0|0|0
SELECT indexrelname FROM indexes WHERE idx_scan > 0;
--> by_parent
--> parent_pkey

-- The counters survive DDL, and can be reset one by one.
ALTER TABLE child RENAME TO renamed;
ALTER TABLE renamed ADD extra int;
REINDEX INDEX by_parent;
SELECT pg_stat_force_next_flush();
--> ''
SELECT n_tup_ins, idx_scan > 0 FROM tables WHERE relname = 'renamed';
--> 3|true
SELECT pg_stat_reset_single_table_counters('renamed'::regclass), pg_stat_reset_single_table_counters(1);
--> ''|''
SELECT n_tup_ins, idx_scan > 0 FROM tables WHERE relname = 'renamed';
--> 0|true
SELECT pg_stat_reset_single_table_counters('by_parent'::regclass);
--> ''
SELECT idx_scan FROM indexes WHERE indexrelname = 'by_parent';
--> 0

-- The counts of the current transaction.
SELECT pg_stat_force_next_flush();
--> ''
BEGIN;
INSERT INTO plain VALUES (1), (2);
--> COUNT 2
SELECT note FROM parent WHERE id = 7;
--> n7
SELECT relname, seq_scan, idx_scan, idx_tup_fetch, n_tup_ins FROM pg_stat_xact_user_tables;
--> parent|0|1|1|0
--> plain|0|NULL|NULL|2
--> renamed|0|0|0|0
COMMIT;
SELECT pg_stat_force_next_flush();
--> ''
SELECT sum(n_tup_ins) FROM pg_stat_xact_user_tables;
--> 0

-- The totals of the database.
SELECT pg_stat_reset();
--> ''
INSERT INTO plain VALUES (1), (2), (3);
--> COUNT 3
INSERT INTO parent (id) VALUES (1);
--> ERROR 23505
SELECT * FROM missing;
--> ERROR 42P01
BEGIN;
SELECT 1;
--> 1
ROLLBACK;
SELECT pg_stat_force_next_flush();
--> ''
SELECT xact_commit >= 2, xact_rollback, tup_inserted >= 3, deadlocks, stats_reset <= now() FROM pg_stat_database
    WHERE datname = current_database();
--> true|3|true|0|true
SELECT datid, numbackends FROM pg_stat_database WHERE datname IS NULL;
--> 0|0

PREPARE once AS SELECT 1;
PREPARE twice (int) AS SELECT note FROM parent WHERE code < $1;
EXECUTE once;
--> 1
EXECUTE twice (0);
EXECUTE twice (1);
SELECT name, generic_plans + custom_plans FROM pg_prepared_statements WHERE from_sql;
--> once|1
--> twice|2

CREATE USER counter_reader;
SET ROLE counter_reader;
SELECT pg_stat_reset();
--> ERROR 42501
RESET ROLE;
DROP USER counter_reader;
