-- The contents of the checkpoint and of the backup. FormatCompatibilityTest describes the syntax.
-- These scripts cover only the key logs and the entries of undos. The test needs the other objects.
/*tarn SET DATABASE restore_point_retention '36500 days' */;
CREATE USER format_user;
CREATE TABLE referencing (id int PRIMARY KEY);
CREATE TABLE adopted AS SELECT i AS id, 0 AS n FROM generate_series(1, 2500) i;
CREATE TABLE streamed (id int PRIMARY KEY);
/*tarn CREATE PUBLICATION streamed FOR TABLE streamed */;
/*tarn SELECT * FROM pg_create_logical_replication_slot('fixture', 'pgoutput') */;
CREATE TABLE rekeyed (id int PRIMARY KEY, dropped text);
INSERT INTO rekeyed VALUES (1, 'a'), (2, 'b');
/*tarn ALTER PUBLICATION streamed ADD TABLE rekeyed */;

/*tarn SET online_ddl = prefer */;
SET application_name = 'checkpointed';
ALTER TABLE rekeyed DROP dropped;
/*tarn SET online_ddl = off */;
RESET application_name;
DELETE FROM rekeyed;
INSERT INTO rekeyed VALUES (1);

CREATE TABLE returned (id int PRIMARY KEY, dropped text);
CREATE TABLE child (parent int REFERENCES returned);
INSERT INTO returned VALUES (1, 'a');
INSERT INTO child VALUES (1);
/*tarn SET online_ddl = prefer */;
SET application_name = 'referencing';
DO $$ BEGIN ALTER TABLE returned DROP dropped; DROP TABLE child; END $$;
/*tarn SET online_ddl = off */;
RESET application_name;
UPDATE returned SET id = 2;

CREATE TABLE undone AS SELECT 1 AS id;
/*tarn SET online_ddl = prefer */;
SET application_name = 'undone';
TRUNCATE undone;
RESET application_name;
/*tarn DO $$ BEGIN PERFORM tarn_undo_start(id, '{}') FROM information_schema.tarn_migrations
    WHERE application_name = 'undone'; COMMENT ON TABLE undone IS 'undone'; END $$ */;
/*tarn SET online_ddl = off */;

-- An unfinished job.
CREATE TABLE indexed AS SELECT i AS id FROM generate_series(1, 1500) i;
/*tarn CREATE INDEX indexed_id ON indexed (id) ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
