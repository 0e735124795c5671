-- The order in which triggers fire. Each call appends to the log, which calls() returns and clears.
CREATE TABLE log (n serial, entry text);
CREATE FUNCTION calls() RETURNS text LANGUAGE sql
AS $$ WITH d AS (DELETE FROM log RETURNING *) SELECT string_agg(entry, ' ' ORDER BY n) FROM d $$;
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (entry) VALUES (tg_name || ':' || left(tg_op, 1) || coalesce(old::text, '') || coalesce(new::text, '') || repeat('^', pg_trigger_depth() - 1)); RETURN coalesce(new, old); END $$;
CREATE FUNCTION multiply() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF new.v < 0 THEN RETURN NULL; END IF; new.v := new.v * tg_argv[0]::int; RETURN new; END $$;
CREATE TABLE t (id int PRIMARY KEY, v int);
CREATE TRIGGER bs BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON t EXECUTE FUNCTION note();
CREATE TRIGGER br BEFORE INSERT OR UPDATE OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER a_scale BEFORE INSERT OR UPDATE OF v ON t FOR EACH ROW EXECUTE FUNCTION multiply(10);
CREATE TRIGGER ar AFTER INSERT OR UPDATE OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER "as" AFTER INSERT OR UPDATE OR DELETE OR TRUNCATE ON t EXECUTE PROCEDURE note();
-- @reopen
INSERT INTO t VALUES (1, 1), (2, -1), (3, 3) RETURNING *;
--> 1|10
--> 3|30
SELECT calls();
--> bs:I br:I(1,10) br:I(3,30) ar:I(1,10) ar:I(3,30) as:I
UPDATE t SET id = id + 10 WHERE id = 3;
--> COUNT 1
UPDATE t SET v = CASE id WHEN 1 THEN -1 ELSE 2 END;
--> COUNT 1
DELETE FROM t WHERE false;
SELECT calls();
--> bs:U br:U(3,30)(13,30) ar:U(3,30)(13,30) as:U bs:U br:U(13,30)(13,20) ar:U(13,30)(13,20) as:U bs:D as:D
INSERT INTO t VALUES (1, 5), (2, 6) ON CONFLICT (id) DO UPDATE SET v = excluded.v + 1 RETURNING old.v, new.v;
--> 10|510
--> NULL|60
INSERT INTO t VALUES (1, 5) ON CONFLICT DO NOTHING;
SELECT calls();
--> bs:I bs:U br:I(1,50) br:U(1,10)(1,510) br:I(2,60) ar:U(1,10)(1,510) ar:I(2,60) as:U as:I bs:I br:I(1,50) as:I
MERGE INTO t USING (VALUES (1), (2), (20)) s (id) ON t.id = s.id
WHEN MATCHED AND s.id = 1 THEN DELETE WHEN MATCHED THEN UPDATE SET v = 1 WHEN NOT MATCHED THEN INSERT VALUES (s.id, 2);
--> COUNT 3
SELECT calls();
--> bs:I bs:U bs:D br:D(1,510) br:U(2,60)(2,10) br:I(20,20) ar:D(1,510) ar:U(2,60)(2,10) ar:I(20,20) as:D as:U as:I
WITH d AS (DELETE FROM t WHERE id = 20 RETURNING *) INSERT INTO t SELECT 21, v FROM d;
--> COUNT 1
SELECT calls();
--> bs:I bs:D br:D(20,20) br:I(21,200) ar:D(20,20) ar:I(21,200) as:D as:I
WITH i AS (INSERT INTO t VALUES (30, 1)) INSERT INTO t VALUES (31, 1);
--> COUNT 1
SELECT calls();
--> bs:I br:I(31,10) br:I(30,10) ar:I(31,10) ar:I(30,10) as:I
CREATE TABLE side (id int);
CREATE TRIGGER side AFTER INSERT ON side EXECUTE FUNCTION note();
CREATE TRIGGER side_row AFTER INSERT ON side FOR EACH ROW EXECUTE FUNCTION note();
WITH i AS (INSERT INTO side VALUES (1)) DELETE FROM t WHERE id = 31;
--> COUNT 1
SELECT calls();
--> bs:D br:D(31,10) ar:D(31,10) as:D side_row:I(1) side:I
TRUNCATE t;
SELECT calls();
--> bs:T as:T

-- Enabling, replacing and renaming.
ALTER TABLE t DISABLE TRIGGER USER;
ALTER TABLE t ENABLE TRIGGER ar, ENABLE REPLICA TRIGGER br, ENABLE ALWAYS TRIGGER bs;
INSERT INTO t VALUES (1, 1);
--> COUNT 1
SET session_replication_role = replica;
INSERT INTO t VALUES (2, 1);
--> COUNT 1
RESET session_replication_role;
SELECT calls();
--> bs:I ar:I(1,1) bs:I br:I(2,1)
SELECT tgname, tgenabled, tgtype, tgnargs, tgattr::text, tgargs, pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 't'::regclass;
--> a_scale|D|23|1|2|\x313000|CREATE TRIGGER a_scale BEFORE INSERT OR UPDATE OF v ON public.t FOR EACH ROW EXECUTE FUNCTION multiply('10')
--> ar|O|29|0|''|\x|CREATE TRIGGER ar AFTER INSERT OR DELETE OR UPDATE ON public.t FOR EACH ROW EXECUTE FUNCTION note()
--> as|D|60|0|''|\x|CREATE TRIGGER "as" AFTER INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.t FOR EACH STATEMENT EXECUTE FUNCTION note()
--> br|R|31|0|''|\x|CREATE TRIGGER br BEFORE INSERT OR DELETE OR UPDATE ON public.t FOR EACH ROW EXECUTE FUNCTION note()
--> bs|A|62|0|''|\x|CREATE TRIGGER bs BEFORE INSERT OR DELETE OR UPDATE OR TRUNCATE ON public.t FOR EACH STATEMENT EXECUTE FUNCTION note()
SELECT trigger_name, event_manipulation, action_order, action_statement, action_orientation, action_timing FROM information_schema.triggers WHERE event_object_table = 't';
--> a_scale|INSERT|1|EXECUTE FUNCTION multiply('10')|ROW|BEFORE
--> a_scale|UPDATE|1|EXECUTE FUNCTION multiply('10')|ROW|BEFORE
--> ar|DELETE|1|EXECUTE FUNCTION note()|ROW|AFTER
--> ar|INSERT|1|EXECUTE FUNCTION note()|ROW|AFTER
--> ar|UPDATE|1|EXECUTE FUNCTION note()|ROW|AFTER
--> as|DELETE|1|EXECUTE FUNCTION note()|STATEMENT|AFTER
--> as|INSERT|1|EXECUTE FUNCTION note()|STATEMENT|AFTER
--> as|UPDATE|1|EXECUTE FUNCTION note()|STATEMENT|AFTER
--> br|DELETE|1|EXECUTE FUNCTION note()|ROW|BEFORE
--> br|INSERT|2|EXECUTE FUNCTION note()|ROW|BEFORE
--> br|UPDATE|2|EXECUTE FUNCTION note()|ROW|BEFORE
--> bs|DELETE|1|EXECUTE FUNCTION note()|STATEMENT|BEFORE
--> bs|INSERT|1|EXECUTE FUNCTION note()|STATEMENT|BEFORE
--> bs|UPDATE|1|EXECUTE FUNCTION note()|STATEMENT|BEFORE
SELECT trigger_name, event_object_column FROM information_schema.triggered_update_columns;
--> a_scale|v
ALTER TABLE t DISABLE TRIGGER ALL;
CREATE TRIGGER ar AFTER UPDATE ON t EXECUTE FUNCTION note();
--> ERROR 42710
CREATE OR REPLACE TRIGGER ar AFTER UPDATE ON t FOR EACH ROW WHEN (old.v < new.v AND old IS DISTINCT FROM new) EXECUTE FUNCTION note();
ALTER TRIGGER ar ON t RENAME TO br;
--> ERROR 42710
ALTER TRIGGER ar ON t RENAME TO grew;
COMMENT ON TRIGGER grew ON t IS 'only increases';
ALTER TABLE t RENAME v TO w;
ALTER TABLE t RENAME TO u;
ALTER FUNCTION note RENAME TO remark;
ALTER TABLE u ALTER id TYPE bigint;
-- @reopen
UPDATE u SET w = id;
--> COUNT 2
SELECT calls(), obj_description(oid, 'pg_trigger') FROM pg_trigger WHERE tgname = 'grew';
--> grew:U(2,1)(2,2)|only increases
ALTER FUNCTION remark RENAME TO note;
ALTER TABLE u ALTER w TYPE bigint;
--> ERROR 0A000
ALTER TABLE u DROP w;
--> ERROR 2BP01
DROP FUNCTION multiply;
--> ERROR 2BP01
ALTER TABLE u DROP w CASCADE;
DROP TRIGGER grew ON u;
--> ERROR 42704
DROP TRIGGER IF EXISTS grew ON u;
DROP TRIGGER IF EXISTS grew ON missing;
DROP TRIGGER br ON u;
SELECT tgname FROM pg_trigger WHERE tgrelid = 'u'::regclass;
--> as
--> bs

-- Invalid definitions.
CREATE TABLE g (a int, b int GENERATED ALWAYS AS (a + 1) STORED, c int NOT NULL CHECK (c < 50));
CREATE VIEW gv AS SELECT a, sum(c) AS total FROM g GROUP BY a;
CREATE TRIGGER x INSTEAD OF INSERT ON g FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 42809
CREATE TRIGGER x BEFORE INSERT ON gv FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 42809
CREATE TRIGGER x INSTEAD OF INSERT ON gv EXECUTE FUNCTION note();
--> ERROR 0A000
CREATE TRIGGER x AFTER TRUNCATE ON g FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 0A000
CREATE TRIGGER x AFTER INSERT OR INSERT ON g EXECUTE FUNCTION note();
--> ERROR 42601
CREATE TRIGGER x AFTER UPDATE OF a, a ON g EXECUTE FUNCTION note();
--> ERROR 42701
CREATE TRIGGER x AFTER UPDATE OF z ON g EXECUTE FUNCTION note();
--> ERROR 42703
CREATE TRIGGER x AFTER INSERT ON g EXECUTE FUNCTION calls();
--> ERROR 42P17
CREATE TRIGGER x AFTER INSERT ON g EXECUTE FUNCTION missing();
--> ERROR 42883
CREATE TRIGGER x AFTER INSERT ON g FOR EACH ROW WHEN (old.a > 0) EXECUTE FUNCTION note();
--> ERROR 42P17
CREATE TRIGGER x AFTER INSERT ON g FOR EACH ROW WHEN (a > 0) EXECUTE FUNCTION note();
--> ERROR 42702
CREATE TRIGGER x AFTER INSERT ON g FOR EACH ROW WHEN (new.a IN (SELECT 1)) EXECUTE FUNCTION note();
--> ERROR 0A000
CREATE TRIGGER x AFTER INSERT ON g WHEN (new.a > 0) EXECUTE FUNCTION note();
--> ERROR 42P17
CREATE TRIGGER x BEFORE INSERT ON g FOR EACH ROW WHEN (new.b > 0) EXECUTE FUNCTION note();
--> ERROR 42P17
CREATE TRIGGER x BEFORE INSERT ON g REFERENCING NEW TABLE n EXECUTE FUNCTION note();
--> ERROR 42P17
CREATE TRIGGER x AFTER INSERT ON g REFERENCING OLD TABLE n EXECUTE FUNCTION note();
--> ERROR 42P17
CREATE TRIGGER x AFTER INSERT OR UPDATE ON g REFERENCING NEW TABLE n EXECUTE FUNCTION note();
--> ERROR 0A000
CREATE CONSTRAINT TRIGGER x BEFORE INSERT ON g FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 42601

-- Generated columns and constraints follow BEFORE triggers.
CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN new.c := new.a; new.a := new.a + 1; new.b := 0; RETURN new; END $$;
CREATE TRIGGER of_b AFTER UPDATE OF b ON g FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER b1 BEFORE INSERT ON g FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER b2 BEFORE INSERT ON g FOR EACH ROW EXECUTE FUNCTION fill();
INSERT INTO g (a) VALUES (1) RETURNING *;
--> 2|3|1
INSERT INTO g (c) VALUES (1);
--> ERROR 23502
INSERT INTO g (a) VALUES (60);
--> ERROR 23514
UPDATE g SET c = 2;
--> COUNT 1
UPDATE g SET a = 5;
--> COUNT 1
CREATE TABLE same AS SELECT 1.0 AS n UNION ALL SELECT 1.00;
--> COUNT 2
CREATE TRIGGER z BEFORE UPDATE ON same FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
UPDATE same SET n = 1.0;
--> COUNT 1
SELECT calls();
--> b1:I(1,,) of_b:U(2,3,2)(5,6,2)

-- INSTEAD OF, also below an updatable view.
CREATE TRIGGER instead INSTEAD OF INSERT OR UPDATE OR DELETE ON gv FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER vs AFTER UPDATE ON gv EXECUTE FUNCTION note();
CREATE OR REPLACE VIEW gv AS SELECT a, sum(c) AS total FROM g GROUP BY a;
ALTER VIEW gv ALTER total SET DEFAULT 7;
CREATE VIEW small AS SELECT total, a FROM gv WHERE total < 10 WITH CHECK OPTION;
-- @reopen
INSERT INTO gv VALUES (1) RETURNING *;
--> 1|7
UPDATE gv SET total = total + s.n FROM (VALUES (1)) s (n) RETURNING old.total, new.total, gv;
--> 2|3|(5,3)
DELETE FROM gv WHERE a = 5 RETURNING *;
--> 5|2
MERGE INTO gv USING (VALUES (5), (6)) s (a) ON gv.a = s.a WHEN MATCHED THEN UPDATE SET total = 0 WHEN NOT MATCHED THEN INSERT VALUES (s.a);
--> COUNT 2
UPDATE small SET total = 9 RETURNING *;
--> 9|5
INSERT INTO small VALUES (10, 1);
--> ERROR 44000
SELECT calls();
--> instead:I(1,7) instead:U(5,2)(5,3) vs:U instead:D(5,2) instead:U(5,2)(5,0) instead:I(6,7) vs:U instead:U(5,2)(5,9) vs:U
SELECT table_name, is_updatable, is_trigger_updatable, pg_relation_is_updatable(table_name::regclass, true) FROM information_schema.views WHERE table_schema = current_schema;
--> gv|NO|YES|28
--> small|NO|NO|28

-- Referential actions, with transition tables.
CREATE FUNCTION changed() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (entry) SELECT tg_name || ':' || coalesce(string_agg(r::text, '' ORDER BY r.id), '-') FROM changes r; RETURN NULL; END $$;
CREATE TABLE p (id int PRIMARY KEY);
CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p ON DELETE CASCADE ON UPDATE CASCADE);
CREATE TABLE d (id int PRIMARY KEY, c int REFERENCES c ON DELETE SET NULL);
INSERT INTO p VALUES (1), (2), (3), (4);
--> COUNT 4
INSERT INTO c VALUES (10, 1), (11, 1), (20, 2), (30, 3);
--> COUNT 4
INSERT INTO d VALUES (100, 10), (200, 20);
--> COUNT 2
CREATE TRIGGER p_ar AFTER DELETE OR UPDATE ON p FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER "A_first" AFTER DELETE ON p FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER p_as AFTER DELETE ON p EXECUTE FUNCTION note();
CREATE TRIGGER c_bs BEFORE DELETE OR UPDATE ON c EXECUTE FUNCTION note();
CREATE TRIGGER c_br BEFORE DELETE OR UPDATE OF p ON c FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER c_ar AFTER DELETE OR UPDATE ON c FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER c_old AFTER DELETE ON c REFERENCING OLD TABLE changes EXECUTE FUNCTION changed();
CREATE TRIGGER d_new AFTER UPDATE ON d REFERENCING NEW TABLE AS changes FOR EACH ROW EXECUTE FUNCTION changed();
DELETE FROM p WHERE id < 3;
--> COUNT 2
SELECT calls();
--> A_first:D(1) c_bs:D^ c_br:D(10,1)^ c_br:D(11,1)^ p_ar:D(1) A_first:D(2) c_br:D(20,2)^ p_ar:D(2) p_as:D c_ar:D(10,1) c_ar:D(11,1) c_ar:D(20,2) c_old:(10,1)(11,1)(20,2) d_new:(100,)(200,) d_new:(100,)(200,)
UPDATE p SET id = id + 10;
--> COUNT 2
SELECT calls();
--> c_bs:U^ c_br:U(30,3)(30,13)^ p_ar:U(3)(13) p_ar:U(4)(14) c_ar:U(30,3)(30,13)
CREATE TABLE tree (id int PRIMARY KEY, up int REFERENCES tree ON DELETE CASCADE);
CREATE TRIGGER fresh AFTER INSERT ON tree REFERENCING NEW TABLE changes EXECUTE FUNCTION changed();
CREATE TRIGGER gone AFTER DELETE ON tree REFERENCING OLD TABLE changes EXECUTE FUNCTION changed();
CREATE TRIGGER start BEFORE DELETE ON tree EXECUTE FUNCTION note();
INSERT INTO tree VALUES (2, 1), (1, NULL), (3, 2);
--> COUNT 3
DELETE FROM tree WHERE id = 1;
--> COUNT 1
SELECT calls();
--> fresh:(1,)(2,1)(3,2) start:D gone:(1,)(2,1)(3,2)
CREATE FUNCTION add_parent() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO p VALUES (new.p); RETURN NULL; END $$;
CREATE TRIGGER late AFTER INSERT ON c FOR EACH ROW EXECUTE FUNCTION add_parent();
INSERT INTO c VALUES (50, 5);
--> ERROR 23503
ALTER TRIGGER late ON c RENAME TO "Early";
INSERT INTO c VALUES (50, 5);
--> COUNT 1

-- Constraint triggers.
CREATE TABLE entry (id int PRIMARY KEY, amount int, memo text);
CREATE FUNCTION balanced() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF (SELECT sum(amount) FROM entry) <> 0 THEN RAISE check_violation; END IF; INSERT INTO log (entry) VALUES (new.id || ':' || coalesce(length(old.memo), 0) || ':' || coalesce(length(new.memo), 0)); RETURN NULL; END $$;
CREATE CONSTRAINT TRIGGER balance AFTER INSERT OR UPDATE ON entry INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION balanced();
SELECT conname, contype, condeferred, pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'balance';
--> balance|t|true|TRIGGER DEFERRABLE INITIALLY DEFERRED
SELECT pg_get_triggerdef(oid, true) FROM pg_trigger WHERE tgname = 'balance';
--> CREATE CONSTRAINT TRIGGER balance AFTER INSERT OR UPDATE ON entry DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION balanced()
ALTER TABLE entry DROP CONSTRAINT balance;
--> ERROR 2BP01
INSERT INTO entry VALUES (1, 5);
--> ERROR 23514
INSERT INTO entry VALUES (1, 5, repeat('x', 100000)), (2, -5, NULL);
--> COUNT 2
BEGIN;
UPDATE entry SET amount = 6 WHERE id = 1;
--> COUNT 1
SAVEPOINT s;
INSERT INTO entry VALUES (3, 1);
--> COUNT 1
SET CONSTRAINTS balance IMMEDIATE;
--> ERROR 23514
ROLLBACK TO s;
TRUNCATE entry;
--> ERROR 55006
ROLLBACK TO s;
ALTER TABLE entry ADD other int;
--> ERROR 55006
ROLLBACK TO s;
DROP TABLE entry;
--> ERROR 55006
ROLLBACK TO s;
UPDATE entry SET memo = repeat('y', 90000) WHERE id = 1;
--> COUNT 1
UPDATE entry SET amount = -6 WHERE id = 2;
--> COUNT 1
SELECT calls();
--> 1:0:100000 2:0:0
COMMIT;
SELECT calls();
--> 1:100000:100000 1:100000:90000 2:0:0
BEGIN;
INSERT INTO entry VALUES (3, 0);
--> COUNT 1
SET CONSTRAINTS ALL IMMEDIATE;
INSERT INTO entry VALUES (4, 0);
--> COUNT 1
SELECT calls();
--> 3:0:0 4:0:0
SET CONSTRAINTS balance DEFERRED;
INSERT INTO entry VALUES (5, 1);
--> COUNT 1
COMMIT;
--> ERROR 23514
SELECT id FROM entry;
--> 1
--> 2

-- A trigger that changes the rows of its statement, and one that never ends.
CREATE FUNCTION meddle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF pg_trigger_depth() = 1 THEN UPDATE u SET id = id + 100; END IF; RETURN old; END $$;
CREATE TRIGGER meddle BEFORE DELETE ON u FOR EACH ROW EXECUTE FUNCTION meddle();
DELETE FROM u;
--> ERROR 27000
CREATE FUNCTION again() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO u VALUES (new.id + 1); RETURN NULL; END $$;
CREATE TRIGGER again AFTER INSERT ON u FOR EACH ROW EXECUTE FUNCTION again();
INSERT INTO u VALUES (1000);
--> ERROR 54001
SELECT count(*) FROM u;
--> 2

-- Privileges. A trigger runs as the user who changed the row, and that of a referential action as the table's owner.
DROP USER IF EXISTS trigger_guest;
CREATE USER trigger_guest;
CREATE FUNCTION who() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO log (entry) VALUES (tg_name || ':' || (current_user = 'trigger_guest')); RETURN old; END $$;
CREATE TABLE boss (id int PRIMARY KEY);
CREATE TABLE worker (id int REFERENCES boss ON DELETE CASCADE);
INSERT INTO boss VALUES (1);
--> COUNT 1
INSERT INTO worker VALUES (1);
--> COUNT 1
CREATE TRIGGER cascaded BEFORE DELETE ON worker FOR EACH ROW EXECUTE FUNCTION who();
GRANT ALL ON log, log_n_seq, boss TO trigger_guest;
REVOKE EXECUTE ON FUNCTION note FROM PUBLIC;
SET ROLE trigger_guest;
CREATE TRIGGER x AFTER DELETE ON worker EXECUTE FUNCTION who();
--> ERROR 42501
CREATE CONSTRAINT TRIGGER x AFTER DELETE ON boss FROM worker FOR EACH ROW EXECUTE FUNCTION who();
--> ERROR 42501
CREATE TRIGGER x AFTER DELETE ON boss EXECUTE FUNCTION note();
--> ERROR 42501
CREATE CONSTRAINT TRIGGER later AFTER DELETE ON boss INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION who();
DROP TRIGGER later ON boss;
--> ERROR 42501
ALTER TABLE boss DISABLE TRIGGER later;
--> ERROR 42501
BEGIN;
DELETE FROM boss;
--> COUNT 1
RESET ROLE;
COMMIT;
SELECT calls();
--> cascaded:false later:true
DROP OWNED BY trigger_guest;
DROP USER trigger_guest;

-- A trigger may change a row that its statement has already deleted, but not one that it has yet to reach.
CREATE TABLE node (id int PRIMARY KEY, parent int, lost int DEFAULT 0);
CREATE FUNCTION lose_child() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN UPDATE node SET lost = lost + 1 WHERE id = old.parent; RETURN old; END $$;
CREATE TRIGGER lose_child BEFORE DELETE ON node FOR EACH ROW EXECUTE FUNCTION lose_child();
INSERT INTO node VALUES (1, NULL), (2, 1), (3, 4), (4, NULL);
--> COUNT 4
DELETE FROM node WHERE id <= 2;
--> COUNT 2
DELETE FROM node;
--> ERROR 27000
