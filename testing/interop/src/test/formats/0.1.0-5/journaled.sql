-- The changes after the backup. Finished jobs cause a checkpoint, so that only the archive has their records.
CREATE TABLE migrated AS SELECT 1 AS id, 100::bigint AS customer_id;
ALTER TABLE migrated ALTER id TYPE numeric /*tarn ONLINE */;
CREATE INDEX ON migrated (id) /*tarn ONLINE */;
ALTER TABLE migrated ADD FOREIGN KEY (customer_id) REFERENCES customer /*tarn ONLINE */;
/*tarn CHECKPOINT */;

-- The crashed database has the remaining changes only in its journal.
UPDATE adopted SET n = n + id /*tarn ONLINE */;
/*tarn DELETE FROM adopted WHERE id % 2 = 0 ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
ALTER TYPE span DROP ATTRIBUTE dropped;
ALTER TABLE joined DROP unused;
CREATE ROLE format_scratch;
GRANT format_readers TO format_user WITH ADMIN OPTION;
GRANT SELECT, UPDATE ON customer TO format_user WITH GRANT OPTION;
SET ROLE format_user;
GRANT format_readers TO format_scratch;
RESET ROLE;
REVOKE EXECUTE ON FUNCTION plus FROM PUBLIC;
ALTER DEFAULT PRIVILEGES IN SCHEMA sales GRANT SELECT ON TABLES TO format_readers;
ALTER USER format_user SET statement_timeout = '1min';
COMMENT ON ROLE format_user IS 'a user';
COMMENT ON COLUMN customer.name IS 'a column';
COMMENT ON CONSTRAINT has_rank ON customer IS 'a constraint';
ALTER TYPE mood ADD VALUE 'calm' BEFORE 'happy';
UPDATE every_type SET m = 'calm', wide = -0.00120 WHERE id = 70000;
UPDATE customer SET name = 'renamed', document = repeat('journaled', 1000) WHERE rank = 2;
DELETE FROM customer WHERE rank = 3;
ALTER TABLE customer DISABLE TRIGGER updated;
ALTER TABLE customer RENAME label TO title;
ALTER TABLE customer RENAME CONSTRAINT customer_name_check TO has_name;
ALTER INDEX computed RENAME TO by_name;
ALTER INDEX by_name SET (fillfactor = 50);
ALTER INDEX by_name ALTER COLUMN 1 SET STATISTICS 50;
ALTER TABLE customer ALTER name SET STATISTICS 200, ALTER rank SET (n_distinct = -1);
REINDEX INDEX by_name;
SELECT setval('sales.countdown', 4, false);
CREATE MATERIALIZED VIEW unfilled AS SELECT count(*) FROM regions WITH NO DATA;
REFRESH MATERIALIZED VIEW regions WITH NO DATA;
REFRESH MATERIALIZED VIEW regions;
ALTER VIEW counted RENAME TO totals;
CREATE TABLE late_events (LIKE events);
ALTER TABLE events ATTACH PARTITION late_events FOR VALUES FROM (1000) TO (MAXVALUE);
ALTER TABLE old_events DETACH PARTITION old_others;
UPDATE events SET id = id + 1000 WHERE id IN (6, 150);
CREATE POLICY sales ON events AS RESTRICTIVE FOR SELECT TO format_readers USING (kind = 'sale');
GRANT SELECT ON events TO format_user;
CREATE INDEX ON embedded USING ivfflat (h halfvec_cosine_ops) WITH (lists = 2);
UPDATE embedded SET v = '[0.5, -1, 2]' WHERE id = 700;

CREATE OPERATOR sales.<*> (FUNCTION = twice, LEFTARG = bigint, RIGHTARG = text);
CREATE STATISTICS sales.computed ON (id + kind), price FROM priced;
ALTER STATISTICS correlated RENAME TO related;
ALTER TABLE matched ADD CONSTRAINT again FOREIGN KEY (kind, id) REFERENCES priced (kind, id) MATCH FULL;
INSERT INTO priced VALUES (2, 2, '92233720368547758.07', '{}', 7);
DO 'BEGIN PERFORM lo_put(7, 5000, ''sparse''), lo_unlink(8); END';
GRANT SELECT ON LARGE OBJECT 7 TO format_readers WITH GRANT OPTION;
ALTER LARGE OBJECT 7 OWNER TO format_user;
INSERT INTO outbox VALUES ('4294967296', '4294967297:4294967299:4294967298', '5:5:', NULL);
INSERT INTO stays VALUES (1, 2, '[8,9)');

CREATE SCHEMA scratch;
CREATE TABLE scratch.draft (id int NOT NULL, dropped int, customer_id bigint);
CREATE VIEW scratch.drafts AS SELECT 1;
INSERT INTO scratch.draft VALUES (1);
TRUNCATE scratch.draft;
INSERT INTO scratch.draft VALUES (2, 2, 100);
CREATE UNIQUE INDEX draft_id ON scratch.draft (id);
ALTER TABLE scratch.draft ADD CONSTRAINT one UNIQUE USING INDEX draft_id;
ALTER TABLE scratch.draft ADD added text DEFAULT 'missing', DROP dropped, SET (fillfactor = 90);
ALTER TABLE scratch.draft ADD CONSTRAINT small CHECK (id < 0) NOT VALID, ADD CONSTRAINT known CHECK (id > 0),
    ADD CONSTRAINT parent FOREIGN KEY (customer_id) REFERENCES customer;
ALTER TABLE scratch.draft DROP CONSTRAINT known, DROP CONSTRAINT parent, DROP CONSTRAINT one;
ALTER TABLE scratch.draft ALTER added TYPE varchar(9) USING upper(added), ADD PRIMARY KEY (id) INCLUDE (added);
ALTER TABLE migrated DISABLE TRIGGER ALL;
ALTER TABLE scratch.draft SET SCHEMA sales;
CREATE TABLE scratch.dropped (id int);
DROP SCHEMA scratch CASCADE;
DROP ROLE format_scratch;

/*tarn ALTER TABLE referencing ALTER id TYPE text ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
/*tarn ALTER JOB referencing CANCEL */;
/*tarn REINDEX INDEX rebuilt ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
/*tarn SET DATABASE retention INTERVAL '1' MINUTE */;
/*tarn ALTER TABLE filled ADD ticket uuid DEFAULT gen_random_uuid() ONLINE NOWAIT WITH (max_rows_per_second = 2) */;
/*tarn ALTER TABLE referencing ADD CONSTRAINT referencing FOREIGN KEY (customer_id) REFERENCES customer ONLINE NOWAIT
    WITH (max_rows_per_second = 2) */;
UPDATE indexed SET code = 'changed ' || id WHERE id IN (1, 1500);
UPDATE filled SET rank = 9 WHERE id = 1400;
UPDATE rewritten SET amount = 7 WHERE id IN (2, 1500);
DELETE FROM filled WHERE id IN (1, 1500);
/*tarn ALTER JOB indexed_code PAUSE */;

-- Operations, a chunk and bulk changes, from which a replay derives the rest of the change log.
INSERT INTO streamed VALUES (3, 3, repeat('y', 40000));
ALTER TABLE streamed ALTER n TYPE text;
DELETE FROM streamed WHERE id = 1;
BEGIN;
INSERT INTO streamed VALUES (4, 4, 'transient');
DELETE FROM streamed WHERE id = 4;
ALTER TABLE streamed ALTER u TYPE bigint USING u + 10;
COMMIT;
BEGIN;
ALTER TABLE routed DETACH PARTITION routed_low;
INSERT INTO routed TABLE routed_low;
DROP TABLE routed_low;
COMMIT;
TRUNCATE routed;

-- The revised rules: a vacated name, a truncation after an insertion, and a table that leaves with a new layout.
ALTER TABLE swapped RENAME TO vacated;
BEGIN;
INSERT INTO reloaded VALUES (3);
TRUNCATE reloaded;
INSERT INTO reloaded VALUES (2), (4);
DELETE FROM reloaded WHERE id = 2;
ALTER TABLE reloaded ADD m int DEFAULT 2;
COMMIT;
BEGIN;
ALTER TABLE reloaded ADD k int;
INSERT INTO reloaded VALUES (5);
DROP TABLE reloaded;
COMMIT;

-- Transient rows before and after an attachment.
CREATE TABLE routed_high (id int PRIMARY KEY);
/*tarn ALTER PUBLICATION streamed ADD TABLE routed_high */;
BEGIN;
INSERT INTO routed_high VALUES (1), (100);
DELETE FROM routed_high WHERE id = 1;
ALTER TABLE routed ATTACH PARTITION routed_high FOR VALUES FROM (100) TO (200);
INSERT INTO routed VALUES (101);
DELETE FROM routed WHERE id = 101;
COMMIT;
