-- The contents of the checkpoint and of the backup. FormatCompatibilityTest describes the syntax.
-- These scripts cover only what restore points know about their rows. The test needs the other objects.
/*tarn SET DATABASE restore_point_retention '36500 days' */;
CREATE USER format_user;
CREATE TABLE referencing (id int PRIMARY KEY);
CREATE TABLE adopted AS SELECT i AS id, 0 AS n FROM generate_series(1, 2500) i;
CREATE TABLE streamed (id int PRIMARY KEY);
/*tarn CREATE PUBLICATION streamed FOR TABLE streamed */;
/*tarn SELECT * FROM pg_create_logical_replication_slot('fixture', 'pgoutput') */;

CREATE TABLE updated (id int PRIMARY KEY, kept int, n int);
INSERT INTO updated SELECT i, i, i FROM generate_series(1, 2500) i;
SET application_name = 'checkpointed';
UPDATE updated SET n = 0 /*tarn ONLINE */;
RESET application_name;

-- An unfinished job.
CREATE TABLE indexed AS SELECT i AS id FROM generate_series(1, 1500) i;
/*tarn CREATE INDEX indexed_id ON indexed (id) ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
