-- The contents of the checkpoint and of the backup. FormatCompatibilityTest describes the syntax.
-- These scripts cover only the history of migrations and restore points. The test itself adds a second database.
/*tarn SET DATABASE restore_point_retention '36500 days' */;
/*tarn SET DATABASE max_restore_point_size '1GB' */;
CREATE USER format_user PASSWORD 'secret';
CREATE TYPE mood AS ENUM ('sad', 'happy');
CREATE TABLE referencing (id int PRIMARY KEY);
CREATE TABLE adopted AS SELECT i AS id, 0 AS n FROM generate_series(1, 2500) i;
CREATE TABLE streamed (id int PRIMARY KEY, n int, s text);
CREATE INDEX ON streamed (n);
CREATE TABLE gone (id serial, feeling mood) /*tarn WITH (engine = 'memory') */;
COMMENT ON TABLE gone IS 'a table';
GRANT SELECT ON gone TO format_user;
INSERT INTO gone (feeling) VALUES ('sad'), ('happy');
/*tarn CREATE PUBLICATION streamed FOR TABLE streamed */;
/*tarn SELECT * FROM pg_create_logical_replication_slot('fixture', 'pgoutput') */;
INSERT INTO streamed VALUES (1, 1, 'a'), (2, 2, repeat('x', 40000));

/*tarn SET online_ddl = prefer */;
SET application_name = 'checkpointed';
BEGIN;
ALTER TABLE streamed DROP s;
UPDATE streamed SET n = 0;
DROP TABLE gone;
DROP TYPE mood;
CREATE SCHEMA sales;
COMMIT;
/*tarn SET online_ddl = off */;

-- An unfinished job.
CREATE TABLE indexed AS SELECT i AS id FROM generate_series(1, 1500) i;
SET application_name = 'job';
/*tarn CREATE INDEX indexed_id ON indexed (id) ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
RESET application_name;
