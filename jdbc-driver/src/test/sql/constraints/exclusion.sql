CREATE TABLE b (id int PRIMARY KEY, room int, EXCLUDE USING gist (room WITH =));
--> ERROR 42704
CREATE EXTENSION btree_gist;
CREATE TABLE b (id int PRIMARY KEY, room int, during int4range, canceled boolean DEFAULT false,
    EXCLUDE USING gist (during WITH &&, room WITH =) WHERE (NOT canceled));
INSERT INTO b VALUES (1, 1, '[10,20)'), (2, 1, '[20,30)'), (3, 2, '[10,20)'), (4, 1, '(,0)'), (5, 1, '[100,)');
--> COUNT 5
-- Nulls and empty ranges conflict with nothing.
INSERT INTO b VALUES (6, NULL, '[10,20)'), (7, NULL, '[10,20)'), (8, 1, NULL), (9, 1, 'empty'), (10, 1, 'empty');
--> COUNT 5
INSERT INTO b VALUES (11, 1, '[19,20)');
--> ERROR 23P01
INSERT INTO b VALUES (11, 1, '[5,10]');
--> ERROR 23P01
INSERT INTO b VALUES (11, 1, '[-9,-8)');
--> ERROR 23P01
INSERT INTO b VALUES (11, 1, '[900,901)');
--> ERROR 23P01
INSERT INTO b VALUES (11, 2, '(,)');
--> ERROR 23P01
INSERT INTO b VALUES (11, 3, '[1,9)'), (12, 3, '[2,3)');
--> ERROR 23P01
INSERT INTO b VALUES (11, 1, '[0,10)'), (12, 3, '(,)');
--> COUNT 2
INSERT INTO b VALUES (13, 1, '[0,100)', true);
--> COUNT 1
UPDATE b SET canceled = false WHERE id = 13;
--> ERROR 23P01
UPDATE b SET during = '[20,40)' WHERE id = 2;
--> COUNT 1
UPDATE b SET during = '[19,40)' WHERE id = 2;
--> ERROR 23P01
UPDATE b SET id = 20 WHERE id = 2;
--> COUNT 1
SELECT id FROM b WHERE room = 1 AND during = 'empty' AND NOT canceled;
--> 10
--> 9
SELECT id FROM b WHERE room = 1 AND during && '[15,25)' AND NOT canceled;
--> 1
--> 20
-- @reopen
INSERT INTO b VALUES (14, 1, '[39,41)'), (15, 1, '[40,50)'), (16, 1, '[45,46)') ON CONFLICT DO NOTHING RETURNING id;
--> 15
INSERT INTO b VALUES (14, 1, '[39,41)') ON CONFLICT ON CONSTRAINT b_during_room_excl DO NOTHING;
INSERT INTO b VALUES (14, 1, '[39,41)') ON CONFLICT (id) DO NOTHING;
--> ERROR 23P01
INSERT INTO b VALUES (14, 1, '[39,41)') ON CONFLICT (during, room) WHERE NOT canceled DO NOTHING;
--> ERROR 42P10
INSERT INTO b VALUES (14, 1, '[39,41)') ON CONFLICT ON CONSTRAINT b_during_room_excl DO UPDATE SET room = 9;
--> ERROR 42809
CREATE FUNCTION problem(statement text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE m text; d text; c text; BEGIN EXECUTE statement; RETURN NULL; EXCEPTION WHEN exclusion_violation THEN GET STACKED DIAGNOSTICS m = MESSAGE_TEXT, d = PG_EXCEPTION_DETAIL, c = CONSTRAINT_NAME; RETURN concat_ws(' / ', m, d, c); END $$;
SELECT problem($$INSERT INTO b VALUES (14, 1, '[12,13)')$$);
--> conflicting key value violates exclusion constraint "b_during_room_excl" / Key (during, room)=([12,13), 1) conflicts with existing key (during, room)=([10,20), 1). / b_during_room_excl
-- Catalog
SELECT conname, contype, conkey, conexclop::regoperator[], pg_get_constraintdef(oid), pg_get_constraintdef(oid, true),
    pg_get_indexdef(conindid) FROM pg_constraint WHERE conrelid = 'b'::regclass AND contype = 'x';
--> b_during_room_excl|x|{3,2}|{"&&(anyrange,anyrange)","=(integer,integer)"}|EXCLUDE USING gist (during WITH &&, room WITH =) WHERE ((NOT canceled))|EXCLUDE USING gist (during WITH &&, room WITH =) WHERE (NOT canceled)|CREATE INDEX b_during_room_excl ON public.b USING gist (during, room) WHERE (NOT canceled)
SELECT indisunique, indisexclusion, indkey::text FROM pg_index WHERE indexrelid = 'b_during_room_excl'::regclass;
--> false|true|3 2
SELECT attname, atttypid::regtype FROM pg_attribute WHERE attrelid = 'b_during_room_excl'::regclass AND attnum = 1;
--> during|int4range
SELECT constraint_type FROM information_schema.table_constraints WHERE table_name = 'b';
--> CHECK
--> PRIMARY KEY
DROP INDEX b_during_room_excl;
--> ERROR 2BP01
CREATE TABLE copied (x int, LIKE b INCLUDING ALL);
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'copied'::regclass AND contype = 'x';
--> copied_during_room_excl|EXCLUDE USING gist (during WITH &&, room WITH =) WHERE ((NOT canceled))
INSERT INTO copied VALUES (0, 1, 1, '[1,3)'), (0, 2, 1, '[2,4)');
--> ERROR 23P01
-- Rewrites
ALTER TABLE b ALTER room TYPE bigint USING 1;
--> ERROR 23P01
ALTER TABLE b ALTER during TYPE int8range USING during::text::int8range;
INSERT INTO b VALUES (14, 1, '[12,13)');
--> ERROR 23P01
REINDEX TABLE b;
ALTER TABLE b RENAME CONSTRAINT b_during_room_excl TO no_overlap;
ALTER TABLE b DROP CONSTRAINT no_overlap;
INSERT INTO b VALUES (14, 1, '[12,13)');
--> COUNT 1
SELECT problem('ALTER TABLE b ADD EXCLUDE USING gist (room WITH =, during WITH &&) WHERE (id IN (1, 14))');
--> could not create exclusion constraint "b_room_during_excl" / Key (room, during)=(1, [10,20)) conflicts with key (room, during)=(1, [12,13)). / b_room_during_excl
-- Expressions, and bounds that are not canonical
CREATE TABLE e (who text, a timestamp, z timestamp, note text,
    CONSTRAINT busy EXCLUDE USING gist (lower(who) WITH =, tsrange(a, z, '[]') WITH OPERATOR(pg_catalog.&&))
    INCLUDE (note) WITH (fillfactor = 80));
COMMENT ON CONSTRAINT busy ON e IS 'one at a time';
INSERT INTO e VALUES ('Ann', '2024-01-01', '2024-01-02');
--> COUNT 1
SELECT problem($$INSERT INTO e VALUES ('ANN', '2024-01-02', NULL)$$);
--> conflicting key value violates exclusion constraint "busy" / Key (lower(who), tsrange(a, z, '[]'::text))=(ann, ["2024-01-02 00:00:00",)) conflicts with existing key (lower(who), tsrange(a, z, '[]'::text))=(ann, ["2024-01-01 00:00:00","2024-01-02 00:00:00"]). / busy
INSERT INTO e VALUES ('ann', '2024-01-02 00:00:00.000001', NULL);
--> COUNT 1
INSERT INTO e VALUES ('bob', '2024-01-02', '2024-01-01');
--> ERROR 22000
ALTER TABLE e ALTER who TYPE varchar(10);
ALTER TABLE e RENAME z TO till;
SELECT conkey, pg_get_constraintdef(oid), obj_description(oid) FROM pg_constraint WHERE conname = 'busy';
--> {0,0}|EXCLUDE USING gist (lower((who)::text) WITH =, tsrange(a, till, '[]'::text) WITH &&) INCLUDE (note) WITH (fillfactor='80')|one at a time
INSERT INTO e VALUES ('ann', '2030-01-01', NULL);
--> ERROR 23P01
ALTER TABLE e DROP till;
--> ERROR 2BP01
ALTER TABLE e DROP till CASCADE;
INSERT INTO e VALUES ('ann', '2030-01-01');
--> COUNT 1
-- Equality alone is not a key.
CREATE TABLE q (a int, h text, EXCLUDE (a WITH =), EXCLUDE USING hash (h WITH =));
INSERT INTO q VALUES (1, 'x'), (NULL, NULL), (NULL, NULL);
--> COUNT 3
INSERT INTO q VALUES (1, 'y');
--> ERROR 23P01
INSERT INTO q VALUES (2, 'x');
--> ERROR 23P01
INSERT INTO q VALUES (1, 'y') ON CONFLICT (a) DO NOTHING;
--> ERROR 42P10
CREATE TABLE child (a int REFERENCES q (a));
--> ERROR 42830
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'q'::regclass;
--> EXCLUDE USING btree (a WITH =)
--> EXCLUDE USING hash (h WITH =)
-- Deferred checks
CREATE TABLE d (id int, r numrange, CONSTRAINT later EXCLUDE USING gist (r WITH &&) DEFERRABLE INITIALLY DEFERRED);
BEGIN;
INSERT INTO d VALUES (1, '[1,100)'), (2, '[2,3)'), (3, '[50,60)');
--> COUNT 3
DELETE FROM d WHERE id = 2;
--> COUNT 1
COMMIT;
--> ERROR 23P01
BEGIN;
INSERT INTO d VALUES (1, '[1,2.0]'), (2, '[2,3)');
--> COUNT 2
UPDATE d SET r = '(2.00,3)' WHERE id = 2;
--> COUNT 1
SET CONSTRAINTS later IMMEDIATE;
COMMIT;
BEGIN;
SET CONSTRAINTS ALL IMMEDIATE;
INSERT INTO d VALUES (3, '[2,2]');
--> ERROR 23P01
ROLLBACK;
INSERT INTO d VALUES (3, '[7,8]') ON CONFLICT DO NOTHING;
--> ERROR 55000
SELECT * FROM d;
--> 1|[1,2.0]
--> 2|(2.00,3)
-- Invalid definitions
CREATE TABLE x (r int4range, EXCLUDE (r WITH &&));
--> ERROR 42809
CREATE TABLE x (r int4range, EXCLUDE USING gin (r WITH &&));
--> ERROR 0A000
CREATE TABLE x (r int4range, EXCLUDE USING gist (missing WITH &&));
--> ERROR 42703
ALTER TABLE d ADD EXCLUDE USING gist (r WITH &&) NOT VALID;
--> ERROR 0A000
