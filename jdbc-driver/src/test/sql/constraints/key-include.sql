-- INCLUDE in primary keys and unique constraints.
CREATE VIEW keys AS
    SELECT conname, pg_get_constraintdef(c.oid), conkey::text, pg_get_indexdef(conindid), indnatts, indnkeyatts, indkey::text
    FROM pg_constraint c JOIN pg_index ON indexrelid = conindid
    WHERE contype IN ('p', 'u') AND connamespace = 'public'::regnamespace;
CREATE TABLE t (x int, id int, a text, b int, PRIMARY KEY (id) INCLUDE (a), UNIQUE (b) INCLUDE (a, b), UNIQUE (id),
    UNIQUE (b) INCLUDE (a, b));
INSERT INTO t VALUES (0, 1, NULL, 1), (0, 2, 'a', 2);
--> COUNT 2
INSERT INTO t VALUES (0, 1, 'other', 3);
--> ERROR 23505
INSERT INTO t VALUES (0, 3, 'other', 2);
--> ERROR 23505
INSERT INTO t VALUES (0, 3, 'new', 2) ON CONFLICT (b) DO UPDATE SET a = excluded.a;
--> COUNT 1
INSERT INTO t VALUES (0, 1, 'key', 9) ON CONFLICT ON CONSTRAINT t_pkey DO UPDATE SET a = excluded.a;
--> COUNT 1
ALTER TABLE t DROP x, ALTER a DROP NOT NULL, ALTER a TYPE varchar(9);
CREATE TABLE copy (extra int, LIKE t INCLUDING INDEXES);
CREATE TABLE u (id int REFERENCES t, a int, b int, c int);
INSERT INTO u VALUES (1, NULL, 1, 1), (2, NULL, 2, 2);
--> COUNT 2
ALTER TABLE u ADD PRIMARY KEY (id) INCLUDE (a), ADD UNIQUE (b) INCLUDE (c) DEFERRABLE;
CREATE UNIQUE INDEX adopted ON u (c) INCLUDE (a);
ALTER TABLE u ADD UNIQUE USING INDEX adopted;
CREATE TABLE d (id int, a int);
INSERT INTO d VALUES (1, NULL);
--> COUNT 1
ALTER TABLE d ADD PRIMARY KEY (id) INCLUDE (a) DEFERRABLE;
ALTER TABLE d ALTER a DROP NOT NULL;
-- @reopen
TABLE keys;
--> adopted|UNIQUE (c) INCLUDE (a)|{4}|CREATE UNIQUE INDEX adopted ON public.u USING btree (c) INCLUDE (a)|2|1|4 2
--> copy_b_a_b1_key|UNIQUE (b) INCLUDE (a, b)|{4}|CREATE UNIQUE INDEX copy_b_a_b1_key ON public.copy USING btree (b) INCLUDE (a, b)|3|1|4 3 4
--> copy_id_key|UNIQUE (id)|{2}|CREATE UNIQUE INDEX copy_id_key ON public.copy USING btree (id)|1|1|2
--> copy_pkey|PRIMARY KEY (id) INCLUDE (a)|{2}|CREATE UNIQUE INDEX copy_pkey ON public.copy USING btree (id) INCLUDE (a)|2|1|2 3
--> d_pkey|PRIMARY KEY (id) INCLUDE (a) DEFERRABLE|{1}|CREATE UNIQUE INDEX d_pkey ON public.d USING btree (id) INCLUDE (a)|2|1|1 2
--> t_b_a_b1_key|UNIQUE (b) INCLUDE (a, b)|{4}|CREATE UNIQUE INDEX t_b_a_b1_key ON public.t USING btree (b) INCLUDE (a, b)|3|1|4 3 4
--> t_id_key|UNIQUE (id)|{2}|CREATE UNIQUE INDEX t_id_key ON public.t USING btree (id)|1|1|2
--> t_pkey|PRIMARY KEY (id) INCLUDE (a)|{2}|CREATE UNIQUE INDEX t_pkey ON public.t USING btree (id) INCLUDE (a)|2|1|2 3
--> u_b_c_key|UNIQUE (b) INCLUDE (c) DEFERRABLE|{3}|CREATE UNIQUE INDEX u_b_c_key ON public.u USING btree (b) INCLUDE (c)|2|1|3 4
--> u_pkey|PRIMARY KEY (id) INCLUDE (a)|{1}|CREATE UNIQUE INDEX u_pkey ON public.u USING btree (id) INCLUDE (a)|2|1|1 2
TABLE t;
--> 1|key|1
--> 2|new|2
SELECT table_name, column_name FROM information_schema.key_column_usage WHERE constraint_name ~ '^(t_pkey|adopted)';
--> t|id
--> u|c
SELECT table_name, column_name FROM information_schema.constraint_column_usage WHERE constraint_name ~ '^(t_pkey|adopted)';
--> t|id
--> u|c
SELECT id, a FROM t GROUP BY id;
--> 1|key
--> 2|new

-- A key is dropped with an included column.
ALTER TABLE t DROP a;
--> ERROR 2BP01
ALTER TABLE u DROP a;
ALTER TABLE u ADD PRIMARY KEY (b);
ALTER TABLE d DROP CONSTRAINT d_pkey;
CREATE UNIQUE INDEX d_index ON d (id) INCLUDE (a);
ALTER TABLE d ADD PRIMARY KEY USING INDEX d_index;
SELECT * FROM keys WHERE conname ~ '^[ud]_';
--> d_index|PRIMARY KEY (id) INCLUDE (a)|{1}|CREATE UNIQUE INDEX d_index ON public.d USING btree (id) INCLUDE (a)|2|1|1 2
--> u_b_c_key|UNIQUE (b) INCLUDE (c) DEFERRABLE|{3}|CREATE UNIQUE INDEX u_b_c_key ON public.u USING btree (b) INCLUDE (c)|2|1|3 4
--> u_pkey|PRIMARY KEY (b)|{3}|CREATE UNIQUE INDEX u_pkey ON public.u USING btree (b)|1|1|3
TABLE u;
--> 1|1|1
--> 2|2|2
CREATE TABLE bad (a int, PRIMARY KEY (a) INCLUDE (b));
--> ERROR 42703
