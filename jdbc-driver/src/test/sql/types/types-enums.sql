CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
CREATE TYPE mood AS ENUM ();
--> ERROR 42710
CREATE TYPE color AS ENUM ();
ALTER TYPE color ADD VALUE 'red';
CREATE TYPE long_label AS ENUM ('0123456789012345678901234567890123456789012345678901234567890123');
--> ERROR 42602
CREATE TABLE person (id int PRIMARY KEY, m mood NOT NULL DEFAULT 'ok', past mood[], CHECK (id < 9 OR m <> 'ok'::mood));
CREATE INDEX person_m ON person (m);
CREATE UNIQUE INDEX person_happy ON person (m) WHERE m = 'happy'::public.mood;
INSERT INTO person VALUES (1, 'happy', '{sad,ok}'), (2, 'sad', ARRAY['ok']::mood[]), (3, DEFAULT, NULL);
--> COUNT 3
INSERT INTO person (id, m) VALUES (4, 'happy');
--> ERROR 23505
INSERT INTO person (id, m) VALUES (9, 'ok');
--> ERROR 23514
INSERT INTO person (id, m) VALUES (4, 'Happy');
--> ERROR 22P02
INSERT INTO person (id, m) VALUES (4, 'ok'::text);
--> ERROR 42804
INSERT INTO person (id, m) VALUES (4, 1);
--> ERROR 42804
SELECT * FROM person ORDER BY m;
--> 2|sad|{ok}
--> 3|ok|NULL
--> 1|happy|{sad,ok}
SELECT id FROM person WHERE m > 'sad';
--> 1
--> 3
SELECT id FROM person WHERE m IN ('sad', 'ok');
--> 2
--> 3
SELECT id FROM person WHERE 'sad' = ANY (past);
--> 1
SELECT min(m), max(m), max(m::text), array_agg(m ORDER BY m) FROM person;
--> sad|happy|sad|{sad,ok,happy}
SELECT m || '!', pg_typeof(m), to_jsonb(m), coalesce(past[2], 'sad') FROM person;
--> happy!|mood|"happy"|ok
--> ok!|mood|"ok"|sad
--> sad!|mood|"sad"|sad
SELECT 'ok'::mood = 'red'::color;
--> ERROR 42883
SELECT 'ok'::mood = 'ok'::text;
--> ERROR 42883
SELECT 'ok'::mood::color;
--> ERROR 42846
SELECT 'ok'::mood::int;
--> ERROR 42846
SELECT 'ok'::mood(1);
--> ERROR 42601
SELECT enum_first(NULL::mood), enum_last(NULL::mood), enum_range(NULL::mood), enum_range('ok'::mood, NULL);
--> sad|happy|{sad,ok,happy}|{ok,happy}
SELECT data_type, udt_schema, udt_name FROM information_schema.columns WHERE table_name = 'person';
--> ARRAY|public|_mood
--> USER-DEFINED|public|mood
--> integer|pg_catalog|int4

-- Adding labels keeps stored rows and indexes in order.
CREATE VIEW content AS SELECT id, m FROM person WHERE m >= 'ok';
ALTER TYPE mood ADD VALUE 'elated';
ALTER TYPE mood ADD VALUE 'grim' BEFORE 'sad';
ALTER TYPE mood ADD VALUE 'good' AFTER 'ok';
ALTER TYPE mood ADD VALUE 'good';
--> ERROR 42710
ALTER TYPE mood ADD VALUE IF NOT EXISTS 'good';
ALTER TYPE mood ADD VALUE 'x' AFTER 'missing';
--> ERROR 22023
ALTER TYPE missing ADD VALUE 'x';
--> ERROR 42704
ALTER TYPE person ADD VALUE 'x';
--> ERROR 42809
INSERT INTO person VALUES (4, 'elated', '{good}'), (5, 'grim', '{}'), (6, 'good', '{NULL}');
--> COUNT 3
-- @reopen
SELECT * FROM person ORDER BY m;
--> 5|grim|{}
--> 2|sad|{ok}
--> 3|ok|NULL
--> 6|good|{NULL}
--> 1|happy|{sad,ok}
--> 4|elated|{good}
SELECT * FROM content;
--> 1|happy
--> 3|ok
--> 4|elated
--> 6|good
BEGIN;
ALTER TYPE mood ADD VALUE 'undone';
ROLLBACK;
SELECT 'undone'::mood;
--> ERROR 22P02

-- Stored expressions follow renamed labels and types.
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE mood RENAME VALUE 'sad' TO 'low';
--> ERROR 22023
ALTER TYPE mood RENAME VALUE 'blue' TO 'ok';
--> ERROR 42710
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
ALTER TYPE mood RENAME VALUE 'happy' TO 'glad';
ALTER TYPE mood RENAME TO "Feeling";
-- @reopen
INSERT INTO person (id) VALUES (7);
--> COUNT 1
INSERT INTO person (id) VALUES (9);
--> ERROR 23514
INSERT INTO person (id, m) VALUES (8, 'glad');
--> ERROR 23505
SELECT *, pg_typeof(m) FROM person;
--> 1|glad|{blue,fine}|"Feeling"
--> 2|blue|{fine}|"Feeling"
--> 3|fine|NULL|"Feeling"
--> 4|elated|{good}|"Feeling"
--> 5|grim|{}|"Feeling"
--> 6|good|{NULL}|"Feeling"
--> 7|fine|NULL|"Feeling"
SELECT * FROM content;
--> 1|glad
--> 3|fine
--> 4|elated
--> 6|good
--> 7|fine

-- Schemas, keys and conversion
CREATE SCHEMA app;
CREATE TYPE app.state AS ENUM ('new', 'done');
SELECT 'new'::state;
--> ERROR 42704
SET search_path = app, public;
CREATE TABLE step (s state PRIMARY KEY DEFAULT 'new'::state, label text, CHECK (label::state > s));
SET search_path = public;
INSERT INTO app.step (label) VALUES ('done');
--> COUNT 1
CREATE TABLE task (s app.state REFERENCES app.step, t text);
INSERT INTO task VALUES ('new', 'done');
--> COUNT 1
INSERT INTO task VALUES ('done', 'done');
--> ERROR 23503
ALTER TABLE task ALTER t TYPE app.state;
--> ERROR 42804
ALTER TABLE task ALTER t TYPE app.state USING t::app.state;
SELECT s < t FROM task;
--> true
CREATE INDEX task_label ON task ((t::text));
--> ERROR 42P17

DROP TYPE "Feeling";
--> ERROR 2BP01
DROP TYPE "Feeling" CASCADE;
SELECT * FROM person WHERE id = 1;
--> 1
SELECT * FROM content;
--> ERROR 42P01
DROP TYPE IF EXISTS mood, color;
DROP TYPE color;
--> ERROR 42704
DROP SCHEMA app;
--> ERROR 2BP01
CREATE TYPE listed AS ENUM ('new', 'paid', 'shipped', 'done');
SELECT enumlabel FROM pg_enum WHERE enumtypid = 'listed'::regtype ORDER BY oid;
--> new
--> paid
--> shipped
--> done
CREATE TABLE label_oids AS SELECT oid::bigint AS old_oid, enumlabel::text AS old_label FROM pg_enum WHERE enumtypid = 'listed'::regtype;
--> COUNT 4
ALTER TYPE listed ADD VALUE 'draft' BEFORE 'new';
ALTER TYPE listed ADD VALUE 'packed' AFTER 'paid';
ALTER TYPE listed RENAME VALUE 'done' TO 'closed';
SELECT enumlabel, old_label FROM pg_enum LEFT JOIN label_oids ON oid::bigint = old_oid WHERE enumtypid = 'listed'::regtype ORDER BY enumsortorder;
--> draft|NULL
--> new|new
--> paid|paid
--> packed|NULL
--> shipped|shipped
--> closed|done
