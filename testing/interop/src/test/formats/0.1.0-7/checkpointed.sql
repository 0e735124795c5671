-- The contents of the checkpoint and of the backup. FormatCompatibilityTest describes the syntax.
-- These scripts cover only reused column numbers and the kinds of restore points. The test needs the other objects.
/*tarn SET DATABASE restore_point_retention '36500 days' */;
CREATE USER format_user;
CREATE TABLE referencing (id int PRIMARY KEY);
CREATE TABLE adopted AS SELECT i AS id, 0 AS n FROM generate_series(1, 2500) i;
CREATE TABLE streamed (id int PRIMARY KEY);
/*tarn CREATE PUBLICATION streamed FOR TABLE streamed */;
/*tarn SELECT * FROM pg_create_logical_replication_slot('fixture', 'pgoutput') */;
CREATE TABLE reused (a text, b text, id int PRIMARY KEY);
INSERT INTO reused VALUES ('old a', 'old b', 1);
/*tarn ALTER PUBLICATION streamed ADD TABLE reused */;

/*tarn SET online_ddl = prefer */;
SET application_name = 'checkpointed';
ALTER TABLE reused DROP a, ADD a text DEFAULT 'new a' /*tarn POSITION 1 */;
SET application_name = 'harmless';
COMMENT ON TABLE reused IS 'a table';
SET application_name = 'batch';
UPDATE adopted SET n = 1 WHERE id = 1 /*tarn ONLINE */;
/*tarn SET online_ddl = off */;
RESET application_name;

-- An unfinished job.
CREATE TABLE indexed AS SELECT i AS id FROM generate_series(1, 1500) i;
/*tarn CREATE INDEX indexed_id ON indexed (id) ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
