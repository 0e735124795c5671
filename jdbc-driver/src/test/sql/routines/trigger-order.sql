CREATE TABLE log (n serial, entry text);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (entry) VALUES (concat(left(tg_when, 1), ':', tg_table_name, CASE WHEN tg_level = 'ROW' THEN coalesce(new.id, old.id) END)); RETURN coalesce(new, old); END $$;
CREATE FUNCTION fired() RETURNS text LANGUAGE sql AS $$ WITH d AS (DELETE FROM log RETURNING *) SELECT string_agg(entry, ' ' ORDER BY n) FROM d $$;
CREATE TABLE a (id int PRIMARY KEY);
CREATE TABLE b (id int PRIMARY KEY);
CREATE TABLE plain (id int PRIMARY KEY);
DO $$ DECLARE t text; w text; l text; BEGIN FOREACH t IN ARRAY '{a,b}'::text[] LOOP FOREACH w IN ARRAY '{before,after}'::text[] LOOP FOREACH l IN ARRAY '{row,statement}'::text[] LOOP EXECUTE format('CREATE TRIGGER %s_%s %1$s INSERT OR UPDATE OR DELETE ON %3$s FOR EACH %2$s EXECUTE FUNCTION note()', w, l, t); END LOOP; END LOOP; END LOOP; END $$;

-- A statement in WITH changes each row when it is read.
WITH w AS (INSERT INTO a VALUES (1), (2) RETURNING id) INSERT INTO b SELECT id FROM w;
--> COUNT 2
SELECT fired();
--> B:b B:a B:a1 B:b1 B:a2 B:b2 A:a1 A:b1 A:a2 A:b2 A:a A:b
WITH w AS (DELETE FROM a RETURNING id), v AS (INSERT INTO b SELECT id + 10 FROM w RETURNING id) INSERT INTO a SELECT id FROM v;
--> COUNT 2
SELECT fired();
--> B:a B:b B:a B:a1 B:b11 B:a11 B:a2 B:b12 B:a12 A:a1 A:b11 A:a11 A:a2 A:b12 A:a12 A:a A:b A:a
WITH w AS (UPDATE a SET id = id + 10 RETURNING id) INSERT INTO b SELECT sum(id) FROM w;
--> COUNT 1
SELECT fired();
--> B:b B:a B:a21 B:a22 B:b43 A:a21 A:a22 A:a A:b43 A:b
WITH w AS (INSERT INTO a SELECT generate_series(3, 5) RETURNING id) INSERT INTO b SELECT id FROM w LIMIT 1;
--> COUNT 1
SELECT fired();
--> B:b B:a B:a3 B:b3 B:a4 B:a5 A:a3 A:b3 A:b A:a4 A:a5 A:a
WITH w AS (INSERT INTO a VALUES (6), (7)), v AS (INSERT INTO b VALUES (6), (7) RETURNING id) SELECT id FROM v LIMIT 1;
--> 6
SELECT fired();
--> B:b B:b6 B:b7 B:a B:a6 B:a7 A:b6 A:b7 A:b A:a6 A:a7 A:a
WITH w AS (INSERT INTO a VALUES (6), (8), (9) ON CONFLICT DO NOTHING RETURNING id) SELECT id, fired() FROM w ORDER BY id;
--> 8|B:a B:a6 B:a8 B:a9
--> 9|NULL
SELECT fired();
--> A:a8 A:a9 A:a
CREATE FUNCTION add_count() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN new.seen := (SELECT count(*) FROM plain); RETURN new; END $$;
CREATE TABLE counts (id int, seen int);
CREATE TRIGGER add_count BEFORE INSERT ON counts FOR EACH ROW EXECUTE FUNCTION add_count();
WITH w AS (INSERT INTO plain SELECT generate_series(1, 1100) RETURNING id) INSERT INTO counts SELECT id FROM w;
--> COUNT 1100
SELECT count(*) FROM counts WHERE id = seen;
--> 1100

-- Deferred checks and deferred triggers run in the order of their events.
CREATE TABLE parent (id int PRIMARY KEY);
CREATE TABLE child (id int PRIMARY KEY, parent int CONSTRAINT child_parent REFERENCES parent INITIALLY DEFERRED);
CREATE TABLE slot (id int, position int UNIQUE INITIALLY DEFERRED);
CREATE TABLE task (action text);
CREATE FUNCTION run() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN EXECUTE new.action; RETURN new; END $$;
CREATE CONSTRAINT TRIGGER run AFTER INSERT ON task INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION run();
BEGIN;
INSERT INTO child VALUES (1, 1);
--> COUNT 1
INSERT INTO task VALUES ('INSERT INTO parent VALUES (1)');
--> COUNT 1
COMMIT;
--> ERROR 23503
BEGIN;
INSERT INTO task VALUES ('INSERT INTO parent VALUES (1)');
--> COUNT 1
INSERT INTO child VALUES (1, 1);
--> COUNT 1
COMMIT;
BEGIN;
INSERT INTO task VALUES ('INSERT INTO parent VALUES (2)');
--> COUNT 1
INSERT INTO child VALUES (2, 2);
--> COUNT 1
SET CONSTRAINTS ALL IMMEDIATE;
SET CONSTRAINTS ALL DEFERRED;
DELETE FROM parent WHERE id = 2;
--> COUNT 1
COMMIT;
--> ERROR 23503
BEGIN;
INSERT INTO child VALUES (2, 2);
--> COUNT 1
INSERT INTO task VALUES ('SELECT 1 / 0');
--> COUNT 1
SET CONSTRAINTS ALL IMMEDIATE;
--> ERROR 23503
ROLLBACK;
BEGIN;
INSERT INTO child VALUES (2, 2);
--> COUNT 1
INSERT INTO task VALUES ('INSERT INTO parent VALUES (2)');
--> COUNT 1
SET CONSTRAINTS run IMMEDIATE;
COMMIT;
-- An update replaces the event of its row.
BEGIN;
INSERT INTO child VALUES (3, 3), (4, 4);
--> COUNT 2
INSERT INTO task VALUES ('INSERT INTO parent VALUES (3), (4)');
--> COUNT 1
UPDATE child SET id = id WHERE id = 3;
--> COUNT 1
UPDATE child SET id = 40 WHERE id = 4;
--> COUNT 1
COMMIT;
BEGIN;
DELETE FROM parent WHERE id = 3;
--> COUNT 1
INSERT INTO task VALUES ('DELETE FROM child WHERE id = 3');
--> COUNT 1
COMMIT;
--> ERROR 23503
BEGIN;
SAVEPOINT s;
DELETE FROM parent WHERE id = 3;
--> COUNT 1
ROLLBACK TO s;
INSERT INTO task VALUES ('DELETE FROM child WHERE id = 3');
--> COUNT 1
DELETE FROM parent WHERE id = 3;
--> COUNT 1
COMMIT;
BEGIN;
INSERT INTO slot VALUES (1, 1), (2, 1);
--> COUNT 2
INSERT INTO task VALUES ('DELETE FROM slot WHERE id = 1');
--> COUNT 1
COMMIT;
--> ERROR 23505
BEGIN;
INSERT INTO slot VALUES (1, 1);
--> COUNT 1
INSERT INTO task VALUES ('DELETE FROM slot WHERE id = 1');
--> COUNT 1
INSERT INTO slot VALUES (2, 1);
--> COUNT 1
COMMIT;
-- Within a row, the trigger's name decides.
CREATE TABLE both_kinds (parent int REFERENCES parent INITIALLY DEFERRED, action text);
CREATE CONSTRAINT TRIGGER late AFTER INSERT ON both_kinds INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION run();
INSERT INTO both_kinds VALUES (5, 'INSERT INTO parent VALUES (5)');
--> ERROR 23503
ALTER TRIGGER late ON both_kinds RENAME TO "Early";
INSERT INTO both_kinds VALUES (5, 'INSERT INTO parent VALUES (5)');
--> COUNT 1
SELECT * FROM child ORDER BY id;
--> 1|1
--> 2|2
--> 40|4

-- ALTER CONSTRAINT needs a table without pending checks.
BEGIN;
INSERT INTO child VALUES (6, NULL);
--> COUNT 1
ALTER TABLE child ALTER CONSTRAINT child_parent NOT DEFERRABLE;
--> ERROR 55006
ROLLBACK;
BEGIN;
UPDATE child SET id = 10 WHERE id = 1;
--> COUNT 1
SAVEPOINT s;
INSERT INTO child VALUES (6, 1);
--> COUNT 1
ROLLBACK TO s;
ALTER TABLE child ALTER CONSTRAINT child_parent INITIALLY DEFERRED;
INSERT INTO child VALUES (6, 1);
--> COUNT 1
SET CONSTRAINTS child_parent IMMEDIATE;
ALTER TABLE child ALTER CONSTRAINT child_parent NOT DEFERRABLE;
COMMIT;

-- A running statement keeps the triggers that it started with.
CREATE TABLE once (id int PRIMARY KEY, action text);
CREATE TRIGGER first BEFORE INSERT ON once FOR EACH ROW EXECUTE FUNCTION run();
CREATE TRIGGER second AFTER INSERT ON once FOR EACH ROW EXECUTE FUNCTION note();
INSERT INTO once VALUES (1, 'DROP TRIGGER first ON once'), (2, 'ALTER TRIGGER second ON once RENAME TO third');
--> COUNT 2
SELECT fired(), string_agg(tgname, ' ') FROM pg_trigger WHERE tgrelid = 'once'::regclass;
--> A:once1 A:once2|third
CREATE TRIGGER first BEFORE UPDATE ON once FOR EACH ROW EXECUTE FUNCTION run();
UPDATE once SET action = 'CREATE OR REPLACE TRIGGER third BEFORE UPDATE ON once FOR EACH ROW EXECUTE FUNCTION note()';
--> COUNT 2
SELECT fired();
--> NULL
UPDATE once SET action = 'ALTER TABLE once ADD extra int';
--> ERROR 55006
CREATE TRIGGER last AFTER INSERT ON once FOR EACH ROW EXECUTE FUNCTION run();
INSERT INTO once VALUES (3, 'DROP TRIGGER last ON once'), (4, 'DROP TRIGGER first ON once');
--> COUNT 2
CREATE VIEW inbox AS SELECT '' AS action;
CREATE TRIGGER run INSTEAD OF INSERT ON inbox FOR EACH ROW EXECUTE FUNCTION run();
INSERT INTO inbox VALUES ('DROP TRIGGER run ON inbox'), ('SELECT 1');
--> COUNT 2
INSERT INTO inbox VALUES ('SELECT 1');
--> ERROR 55000
INSERT INTO task VALUES ('DROP TRIGGER run ON task');
--> COUNT 1
SELECT tgname FROM pg_trigger WHERE tgrelid IN ('once'::regclass, 'task'::regclass);
--> third

-- Constraints have internal triggers.
CREATE TABLE owned (id int PRIMARY KEY DEFERRABLE, parent int REFERENCES parent ON DELETE CASCADE ON UPDATE SET NULL DEFERRABLE);
ALTER TABLE owned DISABLE TRIGGER USER;
ALTER TABLE both_kinds DISABLE TRIGGER ALL;
SELECT conname, tgrelid::regclass, replace(tgname, t.oid::text, ''), tgfoid, tgfoid::regproc, tgtype, tgenabled, tgconstrrelid::regclass, tgconstrindid::regclass, tgdeferrable, tginitdeferred FROM pg_trigger t JOIN pg_constraint c ON c.oid = tgconstraint WHERE tgisinternal;
--> both_kinds_parent_fkey|both_kinds|RI_ConstraintTrigger_c_|1644|"RI_FKey_check_ins"|5|D|parent|parent_pkey|true|true
--> both_kinds_parent_fkey|both_kinds|RI_ConstraintTrigger_c_|1645|"RI_FKey_check_upd"|17|D|parent|parent_pkey|true|true
--> both_kinds_parent_fkey|parent|RI_ConstraintTrigger_a_|1654|"RI_FKey_noaction_del"|9|O|both_kinds|parent_pkey|true|true
--> both_kinds_parent_fkey|parent|RI_ConstraintTrigger_a_|1655|"RI_FKey_noaction_upd"|17|O|both_kinds|parent_pkey|true|true
--> child_parent|child|RI_ConstraintTrigger_c_|1644|"RI_FKey_check_ins"|5|O|parent|parent_pkey|false|false
--> child_parent|child|RI_ConstraintTrigger_c_|1645|"RI_FKey_check_upd"|17|O|parent|parent_pkey|false|false
--> child_parent|parent|RI_ConstraintTrigger_a_|1654|"RI_FKey_noaction_del"|9|O|child|parent_pkey|false|false
--> child_parent|parent|RI_ConstraintTrigger_a_|1655|"RI_FKey_noaction_upd"|17|O|child|parent_pkey|false|false
--> owned_parent_fkey|owned|RI_ConstraintTrigger_c_|1644|"RI_FKey_check_ins"|5|O|parent|parent_pkey|true|false
--> owned_parent_fkey|owned|RI_ConstraintTrigger_c_|1645|"RI_FKey_check_upd"|17|O|parent|parent_pkey|true|false
--> owned_parent_fkey|parent|RI_ConstraintTrigger_a_|1646|"RI_FKey_cascade_del"|9|O|owned|parent_pkey|false|false
--> owned_parent_fkey|parent|RI_ConstraintTrigger_a_|1651|"RI_FKey_setnull_upd"|17|O|owned|parent_pkey|false|false
--> owned_pkey|owned|PK_ConstraintTrigger_|1250|unique_key_recheck|21|O|-|owned_pkey|true|false
--> slot_position_key|slot|Unique_ConstraintTrigger_|1250|unique_key_recheck|21|O|-|slot_position_key|true|true
SELECT replace(pg_get_triggerdef(oid), oid::text, '') FROM pg_trigger WHERE tgrelid = 'owned'::regclass;
--> CREATE CONSTRAINT TRIGGER "PK_ConstraintTrigger_" AFTER INSERT OR UPDATE ON public.owned DEFERRABLE INITIALLY IMMEDIATE FOR EACH ROW EXECUTE FUNCTION unique_key_recheck()
--> CREATE CONSTRAINT TRIGGER "RI_ConstraintTrigger_c_" AFTER INSERT ON public.owned FROM parent DEFERRABLE INITIALLY IMMEDIATE FOR EACH ROW EXECUTE FUNCTION "RI_FKey_check_ins"()
--> CREATE CONSTRAINT TRIGGER "RI_ConstraintTrigger_c_" AFTER UPDATE ON public.owned FROM parent DEFERRABLE INITIALLY IMMEDIATE FOR EACH ROW EXECUTE FUNCTION "RI_FKey_check_upd"()
SELECT count(*), count(DISTINCT oid) FROM pg_trigger WHERE tgrelid = 'parent'::regclass;
--> 6|6
SELECT relhastriggers FROM pg_class WHERE relname = 'slot';
--> true

-- A deferred trigger that drops itself still fires for its other pending events.
CREATE TABLE one_shot (id int);
CREATE TABLE shots (id int);
CREATE FUNCTION shoot() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO shots VALUES (new.id); DROP TRIGGER IF EXISTS shoot ON one_shot; RETURN new; END $$;
CREATE CONSTRAINT TRIGGER shoot AFTER INSERT ON one_shot INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION shoot();
INSERT INTO one_shot VALUES (1), (2);
--> COUNT 2
INSERT INTO one_shot VALUES (3);
--> COUNT 1
SELECT id FROM shots ORDER BY id;
--> 1
--> 2
