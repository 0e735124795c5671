-- Deferrable unique and primary keys.
CREATE TABLE seat (id int PRIMARY KEY, place int UNIQUE DEFERRABLE, code text, UNIQUE (code) INITIALLY DEFERRED);
INSERT INTO seat VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 3, NULL), (4, 4, NULL);
UPDATE seat SET place = place + 1;
UPDATE seat SET place = 2 WHERE id = 2;
INSERT INTO seat VALUES (5, 9, 'a');
BEGIN;
UPDATE seat SET code = 'b' WHERE id = 1;
SELECT id FROM seat WHERE code = 'b';
SELECT DISTINCT code FROM seat WHERE code IS NOT NULL;
SELECT id FROM seat WHERE code >= 'b' ORDER BY code, id DESC;
SELECT count(*) FROM seat a LEFT JOIN seat b ON a.code = b.code;
UPDATE seat SET code = 'a' WHERE id = 2;
COMMIT;
-- @reopen
BEGIN;
SET CONSTRAINTS seat_place_key DEFERRED;
UPDATE seat SET place = 3 WHERE id = 1;
SAVEPOINT s;
SET CONSTRAINTS seat_place_key IMMEDIATE;
ROLLBACK TO s;
UPDATE seat SET place = 2 WHERE id = 2;
SET CONSTRAINTS ALL IMMEDIATE;
INSERT INTO seat VALUES (5, 9, 'a');
ROLLBACK;
BEGIN;
INSERT INTO seat VALUES (5, 9, 'x'), (6, 10, 'x');
COMMIT;
BEGIN;
INSERT INTO seat VALUES (5, 9, 'a');
DELETE FROM seat WHERE id = 2;
COMMIT;
SELECT * FROM seat;
SET CONSTRAINTS seat_pkey DEFERRED;
SET CONSTRAINTS seat_pkey IMMEDIATE;
INSERT INTO seat VALUES (1, 20, 'z') ON CONFLICT (id) DO UPDATE SET place = excluded.place;
INSERT INTO seat VALUES (7, 20, 'y') ON CONFLICT (id) DO NOTHING;
INSERT INTO seat VALUES (7, 21, 'y') ON CONFLICT (place) DO NOTHING;
INSERT INTO seat VALUES (7, 21, 'y') ON CONFLICT DO NOTHING;
CREATE TABLE ticket (place int REFERENCES seat (place));
ALTER TABLE seat ALTER place TYPE bigint;
UPDATE seat SET place = 3;

-- A primary key.
CREATE TABLE step (n int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, label text);
INSERT INTO step VALUES (1, 'a'), (2, 'b');
INSERT INTO step VALUES (NULL, 'c');
INSERT INTO step VALUES (2, 'c');
BEGIN;
INSERT INTO step VALUES (1, 'first');
SELECT label FROM step WHERE n = 1;
UPDATE step SET n = n + 1 WHERE label <> 'first';
COMMIT;
SELECT * FROM step;
SELECT n, label FROM step GROUP BY n;
CREATE TABLE ticket (n int REFERENCES step);
ALTER TABLE step ADD PRIMARY KEY (label);
ALTER TABLE step ADD PRIMARY KEY (label) DEFERRABLE;
ALTER TABLE step ALTER n DROP NOT NULL;
DROP INDEX step_pkey;
-- @reopen
SELECT conname, contype, condeferrable, condeferred, pg_get_constraintdef(oid) FROM pg_constraint
WHERE conrelid IN ('seat'::regclass, 'step'::regclass) AND contype <> 'n';
SELECT indexrelid::regclass::text, indisunique, indisprimary, indimmediate FROM pg_index
WHERE indrelid IN ('seat'::regclass, 'step'::regclass);
SELECT constraint_name, constraint_type, is_deferrable, initially_deferred FROM information_schema.table_constraints
WHERE table_name IN ('seat', 'step') AND constraint_type <> 'CHECK';
ALTER TABLE step DROP CONSTRAINT step_pkey;
INSERT INTO step VALUES (1, NULL);
ALTER TABLE step ADD PRIMARY KEY (n) DEFERRABLE;
ALTER TABLE step ADD PRIMARY KEY (label) DEFERRABLE;
DELETE FROM step WHERE label IS NULL;
ALTER TABLE step ADD CONSTRAINT by_label PRIMARY KEY (label) DEFERRABLE;
INSERT INTO step VALUES (9, NULL);
INSERT INTO step VALUES (9, 'a');

-- ALTER CONSTRAINT.
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int CONSTRAINT fk REFERENCES parent);
ALTER TABLE child ALTER CONSTRAINT fk DEFERRABLE INITIALLY DEFERRED;
-- @reopen
BEGIN;
INSERT INTO child VALUES (1);
INSERT INTO parent VALUES (1);
COMMIT;
ALTER TABLE child ALTER CONSTRAINT fk ENFORCED;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'fk';
ALTER TABLE child ALTER CONSTRAINT fk INITIALLY IMMEDIATE;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'fk';
BEGIN;
INSERT INTO child VALUES (2);
ROLLBACK;
ALTER TABLE child ALTER CONSTRAINT fk NOT DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE child ALTER CONSTRAINT missing DEFERRABLE;
ALTER TABLE seat ALTER CONSTRAINT seat_place_key NOT DEFERRABLE;

-- Foreign keys that are turned off.
CREATE TABLE owned (id int REFERENCES parent ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
INSERT INTO owned VALUES (1);
SET session_replication_role = replica;
INSERT INTO child VALUES (5);
INSERT INTO owned VALUES (5);
DELETE FROM parent;
RESET session_replication_role;
SELECT * FROM owned;
INSERT INTO child VALUES (5);
BEGIN;
INSERT INTO owned VALUES (6);
SET LOCAL session_replication_role = replica;
INSERT INTO owned VALUES (7);
COMMIT;
BEGIN;
INSERT INTO owned VALUES (6);
SET LOCAL session_replication_role = replica;
INSERT INTO owned VALUES (7);
SET LOCAL session_replication_role = local;
INSERT INTO parent VALUES (6);
COMMIT;
ALTER TABLE child DISABLE TRIGGER USER;
INSERT INTO child VALUES (8);
ALTER TABLE child DISABLE TRIGGER ALL;
-- @reopen
INSERT INTO child VALUES (8), (6);
DELETE FROM parent;
ALTER TABLE child ENABLE TRIGGER ALL;
INSERT INTO child VALUES (8);
ALTER TABLE parent DISABLE TRIGGER ALL;
DELETE FROM parent;
SELECT * FROM owned;
SET session_replication_role = other;
