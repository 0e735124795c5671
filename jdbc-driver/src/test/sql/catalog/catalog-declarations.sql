-- Declarations that have no effect in Tarn, but that the catalogs must report.
CREATE TABLE tuned (id int PRIMARY KEY, s text) WITH (fillfactor = 70, autovacuum_enabled = on, parallel_workers = 2);
ALTER TABLE tuned SET (autovacuum_vacuum_scale_factor = 0.05, fillfactor = 80), RESET (parallel_workers, unknown);
ALTER TABLE tuned SET (vacuum_truncate), SET (vacuum_index_cleanup = auto, autovacuum_vacuum_insert_threshold = -1);
ALTER TABLE tuned ALTER id TYPE bigint;
CREATE TABLE copied WITH (fillfactor = 50) AS TABLE tuned;
CREATE MATERIALIZED VIEW kept WITH (fillfactor = 60) AS TABLE tuned;
REFRESH MATERIALIZED VIEW kept;
ALTER TABLE copied RESET (fillfactor);
ALTER TABLE tuned SET (fillfactor = 5);
--> ERROR 22023
ALTER TABLE tuned SET (autovacuum_nonsense = 5);
--> ERROR 22023
ALTER TABLE tuned SET (fillfactor = 50, fillfactor = 60);
--> ERROR 22023
CREATE INDEX sorted ON tuned (s COLLATE "C");
SELECT relname, reloptions, pg_get_indexdef(oid) FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY 1;
--> copied|NULL|NULL
--> kept|{fillfactor=60}|NULL
--> sorted|NULL|CREATE INDEX sorted ON public.tuned USING btree (s COLLATE "C")
--> tuned|{autovacuum_enabled=on,autovacuum_vacuum_scale_factor=0.05,fillfactor=80,vacuum_truncate=true,vacuum_index_cleanup=auto,autovacuum_vacuum_insert_threshold=-1}|NULL
--> tuned_pkey|NULL|CREATE UNIQUE INDEX tuned_pkey ON public.tuned USING btree (id)

-- UNLOGGED and MATCH FULL.
CREATE UNLOGGED TABLE u_parent (id serial PRIMARY KEY, up int REFERENCES u_parent);
CREATE UNLOGGED TABLE u_child (id int REFERENCES u_parent MATCH FULL ON DELETE CASCADE);
CREATE UNLOGGED TABLE u_copy AS SELECT 1 AS logged;
--> COUNT 1
SELECT 1 AS n INTO UNLOGGED u_into;
--> COUNT 1
CREATE UNLOGGED SEQUENCE u_first;
CREATE UNLOGGED SEQUENCE u_second;
ALTER SEQUENCE u_second SET LOGGED;
CREATE UNLOGGED TABLE u_ids (a int GENERATED ALWAYS AS IDENTITY, b int GENERATED ALWAYS AS IDENTITY (LOGGED));
CREATE TABLE u_logged (id int REFERENCES u_parent);
--> ERROR 42P16
ALTER TABLE u_child SET LOGGED;
--> ERROR 42P16
ALTER TABLE u_copy SET LOGGED;
ALTER TABLE kept SET UNLOGGED;
--> ERROR 42809
SELECT relname, relpersistence, reloptions FROM pg_class WHERE relname ~ '^u_' ORDER BY 1;
--> u_child|u|NULL
--> u_copy|p|NULL
--> u_first|u|NULL
--> u_ids|u|NULL
--> u_ids_a_seq|u|NULL
--> u_ids_b_seq|p|NULL
--> u_into|u|NULL
--> u_parent|u|NULL
--> u_parent_id_seq|u|NULL
--> u_parent_pkey|u|NULL
--> u_second|p|NULL
ALTER TABLE u_parent SET LOGGED;
ALTER TABLE u_child SET LOGGED;
ALTER TABLE u_parent SET UNLOGGED;
--> ERROR 42P16
ALTER TABLE u_copy SET UNLOGGED;
SELECT relname FROM pg_class WHERE relpersistence = 'u' ORDER BY 1;
--> u_copy
--> u_first
--> u_ids
--> u_ids_a_seq
--> u_into
ALTER TABLE u_child ALTER id TYPE bigint;
SELECT confmatchtype, match_option, pg_get_constraintdef(oid) FROM pg_constraint
    JOIN information_schema.referential_constraints ON constraint_name = conname ORDER BY conname;
--> f|FULL|FOREIGN KEY (id) REFERENCES u_parent(id) MATCH FULL ON DELETE CASCADE
--> s|NONE|FOREIGN KEY (up) REFERENCES u_parent(id)

-- A view follows the name of a table.
CREATE TABLE one (a int, b int);
CREATE TABLE two (a int);
INSERT INTO one VALUES (1, 2);
--> COUNT 1
CREATE VIEW plain AS SELECT a FROM one WHERE one.b > 0;
CREATE VIEW joined AS SELECT one.a, x.b FROM one LEFT JOIN two ON one.a = two.a, one x;
CREATE VIEW captured AS SELECT (SELECT one.a FROM (SELECT 5 AS a) uno) AS a FROM one;
ALTER TABLE one RENAME TO uno;
SELECT replace(pg_get_viewdef(name), E'\n', '') FROM unnest(ARRAY['plain', 'joined']) name;
-->  SELECT a   FROM uno  WHERE (b > 0);
-->  SELECT uno.a,    x.b   FROM (uno     LEFT JOIN two ON ((uno.a = two.a))),    uno x;
SELECT * FROM plain, joined, captured;
--> 1|1|2|1

-- Column statistics.
CREATE TABLE sampled (id int PRIMARY KEY, few text, half bigint);
INSERT INTO sampled SELECT i, 'ab' || i % 3, CASE WHEN i % 2 = 0 THEN i END FROM generate_series(1, 100) i;
--> COUNT 100
ANALYZE sampled, two;
SELECT attname, inherited, null_frac, avg_width, n_distinct FROM pg_stats WHERE tablename IN ('sampled', 'two') ORDER BY 1;
--> few|false|0.0|4|3.0
--> half|false|0.5|8|-0.5
--> id|false|0.0|4|-1.0

SELECT name, context FROM pg_settings WHERE name IN ('work_mem', 'server_version', 'session_replication_role',
    'max_prepared_transactions') ORDER BY 1;
--> max_prepared_transactions|postmaster
--> server_version|internal
--> session_replication_role|superuser
--> work_mem|user

-- INCLUDE can repeat a column, but a referenced key cannot.
CREATE TABLE repeats (a int, b text, c int, PRIMARY KEY (a) INCLUDE (a, b, b), UNIQUE (c) INCLUDE (b, b));
INSERT INTO repeats VALUES (1, 'x', 2);
--> COUNT 1
CREATE INDEX ON repeats (b) INCLUDE (c, a, c);
UPDATE repeats SET b = 'y';
--> COUNT 1
ALTER TABLE repeats ALTER c TYPE bigint;
SELECT indexdef FROM pg_indexes WHERE tablename = 'repeats' ORDER BY 1;
--> CREATE INDEX repeats_b_c_a_c1_idx ON public.repeats USING btree (b) INCLUDE (c, a, c)
--> CREATE UNIQUE INDEX repeats_c_b_b1_key ON public.repeats USING btree (c) INCLUDE (b, b)
--> CREATE UNIQUE INDEX repeats_pkey ON public.repeats USING btree (a) INCLUDE (a, b, b)
SELECT b, c FROM repeats WHERE b = 'y';
--> y|2
SELECT b FROM repeats WHERE c = 2;
--> y
CREATE TABLE twice (a int, b int, FOREIGN KEY (a, b) REFERENCES repeats (a, a));
--> ERROR 42830

-- A literal that is compared with a vector is a vector.
SELECT indkey, indkey = '3 2 2', '1 1 2 2' <> indkey, indkey IN ('2 3 1 3', '1'), indcollation = '0' FROM pg_index
WHERE indrelid = 'repeats'::regclass ORDER BY indkey::text;
--> 1 1 2 2|false|false|false|true
--> 2 3 1 3|false|true|true|false
--> 3 2 2|true|true|false|true

-- REPLICA IDENTITY.
CREATE TABLE ri_full (a int);
ALTER TABLE ONLY ri_full REPLICA IDENTITY FULL, ALTER a TYPE text;
CREATE TABLE ri_copy (LIKE ri_full INCLUDING ALL);
CREATE MATERIALIZED VIEW ri_nothing AS SELECT 1;
--> COUNT 1
ALTER TABLE ri_nothing REPLICA IDENTITY NOTHING;
CREATE VIEW ri_view AS SELECT 1;
ALTER TABLE ri_view REPLICA IDENTITY FULL;
--> ERROR 42809
-- @reopen
SELECT relname, relreplident FROM pg_class WHERE relname LIKE 'ri\_%' ORDER BY 1;
--> ri_copy|d
--> ri_full|f
--> ri_nothing|n
--> ri_view|n
ALTER TABLE ri_full REPLICA IDENTITY DEFAULT;
SELECT relreplident FROM pg_class WHERE relname = 'ri_full';
--> d
