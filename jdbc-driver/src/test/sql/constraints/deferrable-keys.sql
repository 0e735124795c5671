-- Deferrable unique and primary keys.
CREATE TABLE seat (id int PRIMARY KEY, place int UNIQUE DEFERRABLE, code text, UNIQUE (code) INITIALLY DEFERRED);
INSERT INTO seat VALUES (1, 1, 'a'), (2, 2, 'b'), (3, 3, NULL), (4, 4, NULL);
--> COUNT 4
UPDATE seat SET place = place + 1;
--> COUNT 4
UPDATE seat SET place = 2 WHERE id = 2;
--> ERROR 23505
INSERT INTO seat VALUES (5, 9, 'a');
--> ERROR 23505
BEGIN;
UPDATE seat SET code = 'b' WHERE id = 1;
--> COUNT 1
SELECT id FROM seat WHERE code = 'b';
--> 1
--> 2
SELECT DISTINCT code FROM seat WHERE code IS NOT NULL;
--> b
SELECT id FROM seat WHERE code >= 'b' ORDER BY code, id DESC;
--> 2
--> 1
SELECT count(*) FROM seat a LEFT JOIN seat b ON a.code = b.code;
--> 6
UPDATE seat SET code = 'a' WHERE id = 2;
--> COUNT 1
COMMIT;
-- @reopen
BEGIN;
SET CONSTRAINTS seat_place_key DEFERRED;
UPDATE seat SET place = 3 WHERE id = 1;
--> COUNT 1
SAVEPOINT s;
SET CONSTRAINTS seat_place_key IMMEDIATE;
--> ERROR 23505
ROLLBACK TO s;
UPDATE seat SET place = 2 WHERE id = 2;
--> COUNT 1
SET CONSTRAINTS ALL IMMEDIATE;
INSERT INTO seat VALUES (5, 9, 'a');
--> ERROR 23505
ROLLBACK;
BEGIN;
INSERT INTO seat VALUES (5, 9, 'x'), (6, 10, 'x');
--> COUNT 2
COMMIT;
--> ERROR 23505
BEGIN;
INSERT INTO seat VALUES (5, 9, 'a');
--> COUNT 1
DELETE FROM seat WHERE id = 2;
--> COUNT 1
COMMIT;
SELECT * FROM seat;
--> 1|2|b
--> 3|4|NULL
--> 4|5|NULL
--> 5|9|a
SET CONSTRAINTS seat_pkey DEFERRED;
--> ERROR 42809
SET CONSTRAINTS seat_pkey IMMEDIATE;
INSERT INTO seat VALUES (1, 20, 'z') ON CONFLICT (id) DO UPDATE SET place = excluded.place;
--> COUNT 1
INSERT INTO seat VALUES (7, 20, 'y') ON CONFLICT (id) DO NOTHING;
--> ERROR 23505
INSERT INTO seat VALUES (7, 21, 'y') ON CONFLICT (place) DO NOTHING;
--> ERROR 55000
INSERT INTO seat VALUES (7, 21, 'y') ON CONFLICT DO NOTHING;
--> ERROR 55000
CREATE TABLE ticket (place int REFERENCES seat (place));
--> ERROR 55000
ALTER TABLE seat ALTER place TYPE bigint;
UPDATE seat SET place = 3;
--> ERROR 23505

-- A primary key.
CREATE TABLE step (n int PRIMARY KEY DEFERRABLE INITIALLY DEFERRED, label text);
INSERT INTO step VALUES (1, 'a'), (2, 'b');
--> COUNT 2
INSERT INTO step VALUES (NULL, 'c');
--> ERROR 23502
INSERT INTO step VALUES (2, 'c');
--> ERROR 23505
BEGIN;
INSERT INTO step VALUES (1, 'first');
--> COUNT 1
SELECT label FROM step WHERE n = 1;
--> a
--> first
UPDATE step SET n = n + 1 WHERE label <> 'first';
--> COUNT 2
COMMIT;
SELECT * FROM step;
--> 1|first
--> 2|a
--> 3|b
SELECT n, label FROM step GROUP BY n;
--> ERROR 42803
CREATE TABLE ticket (n int REFERENCES step);
--> ERROR 55000
ALTER TABLE step ADD PRIMARY KEY (label);
--> ERROR 42P16
ALTER TABLE step ADD PRIMARY KEY (label) DEFERRABLE;
--> ERROR 42P16
ALTER TABLE step ALTER n DROP NOT NULL;
--> ERROR 42P16
DROP INDEX step_pkey;
--> ERROR 2BP01
-- @reopen
SELECT conname, contype, condeferrable, condeferred, pg_get_constraintdef(oid) FROM pg_constraint
WHERE conrelid IN ('seat'::regclass, 'step'::regclass) AND contype <> 'n';
--> seat_code_key|u|true|true|UNIQUE (code) DEFERRABLE INITIALLY DEFERRED
--> seat_pkey|p|false|false|PRIMARY KEY (id)
--> seat_place_key|u|true|false|UNIQUE (place) DEFERRABLE
--> step_pkey|p|true|true|PRIMARY KEY (n) DEFERRABLE INITIALLY DEFERRED
SELECT indexrelid::regclass::text, indisunique, indisprimary, indimmediate FROM pg_index
WHERE indrelid IN ('seat'::regclass, 'step'::regclass);
--> seat_code_key|true|false|false
--> seat_pkey|true|true|true
--> seat_place_key|true|false|false
--> step_pkey|true|true|false
SELECT constraint_name, constraint_type, is_deferrable, initially_deferred FROM information_schema.table_constraints
WHERE table_name IN ('seat', 'step') AND constraint_type <> 'CHECK';
--> seat_code_key|UNIQUE|YES|YES
--> seat_pkey|PRIMARY KEY|NO|NO
--> seat_place_key|UNIQUE|YES|NO
--> step_pkey|PRIMARY KEY|YES|YES
ALTER TABLE step DROP CONSTRAINT step_pkey;
INSERT INTO step VALUES (1, NULL);
--> COUNT 1
ALTER TABLE step ADD PRIMARY KEY (n) DEFERRABLE;
--> ERROR 23505
ALTER TABLE step ADD PRIMARY KEY (label) DEFERRABLE;
--> ERROR 23502
DELETE FROM step WHERE label IS NULL;
--> COUNT 1
ALTER TABLE step ADD CONSTRAINT by_label PRIMARY KEY (label) DEFERRABLE;
INSERT INTO step VALUES (9, NULL);
--> ERROR 23502
INSERT INTO step VALUES (9, 'a');
--> ERROR 23505

-- ALTER CONSTRAINT.
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int CONSTRAINT fk REFERENCES parent);
ALTER TABLE child ALTER CONSTRAINT fk DEFERRABLE INITIALLY DEFERRED;
-- @reopen
BEGIN;
INSERT INTO child VALUES (1);
--> COUNT 1
INSERT INTO parent VALUES (1);
--> COUNT 1
COMMIT;
ALTER TABLE child ALTER CONSTRAINT fk ENFORCED;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'fk';
--> FOREIGN KEY (id) REFERENCES parent(id) DEFERRABLE INITIALLY DEFERRED
ALTER TABLE child ALTER CONSTRAINT fk INITIALLY IMMEDIATE;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'fk';
--> FOREIGN KEY (id) REFERENCES parent(id)
BEGIN;
INSERT INTO child VALUES (2);
--> ERROR 23503
ROLLBACK;
ALTER TABLE child ALTER CONSTRAINT fk NOT DEFERRABLE INITIALLY DEFERRED;
--> ERROR 42601
ALTER TABLE child ALTER CONSTRAINT missing DEFERRABLE;
--> ERROR 42704
ALTER TABLE seat ALTER CONSTRAINT seat_place_key NOT DEFERRABLE;
--> ERROR 42809

-- Foreign keys that are turned off.
CREATE TABLE owned (id int REFERENCES parent ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
INSERT INTO owned VALUES (1);
--> COUNT 1
SET session_replication_role = replica;
INSERT INTO child VALUES (5);
--> COUNT 1
INSERT INTO owned VALUES (5);
--> COUNT 1
DELETE FROM parent;
--> COUNT 1
RESET session_replication_role;
SELECT * FROM owned;
--> 1
--> 5
INSERT INTO child VALUES (5);
--> ERROR 23503
BEGIN;
INSERT INTO owned VALUES (6);
--> COUNT 1
SET LOCAL session_replication_role = replica;
INSERT INTO owned VALUES (7);
--> COUNT 1
COMMIT;
--> ERROR 23503
BEGIN;
INSERT INTO owned VALUES (6);
--> COUNT 1
SET LOCAL session_replication_role = replica;
INSERT INTO owned VALUES (7);
--> COUNT 1
SET LOCAL session_replication_role = local;
INSERT INTO parent VALUES (6);
--> COUNT 1
COMMIT;
ALTER TABLE child DISABLE TRIGGER USER;
INSERT INTO child VALUES (8);
--> ERROR 23503
ALTER TABLE child DISABLE TRIGGER ALL;
-- @reopen
INSERT INTO child VALUES (8), (6);
--> COUNT 2
DELETE FROM parent;
--> ERROR 23503
ALTER TABLE child ENABLE TRIGGER ALL;
INSERT INTO child VALUES (8);
--> ERROR 23503
ALTER TABLE parent DISABLE TRIGGER ALL;
DELETE FROM parent;
--> COUNT 1
SELECT * FROM owned;
--> 1
--> 5
--> 6
--> 7
SET session_replication_role = other;
--> ERROR 22023
