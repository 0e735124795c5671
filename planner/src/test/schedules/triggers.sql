-- A BEFORE ROW trigger runs once, for the newest version of its locked row.
a: CREATE TABLE t (id int PRIMARY KEY, n int); CREATE TABLE log (entry text); INSERT INTO t VALUES (1, 0), (2, 0), (3, 0)
--> a: 3
a: CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (concat(tg_name, old.id, old.n, new.n));RETURN coalesce(new, old);END'
a: CREATE TRIGGER b BEFORE UPDATE OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION note()
a: CREATE TRIGGER s BEFORE UPDATE ON t EXECUTE FUNCTION note()
a: BEGIN; UPDATE t SET n = 1 WHERE id = 2; UPDATE t SET n = 7 WHERE id = 3
--> a: 1
b: UPDATE t SET n = n + 2 WHERE n < 5
--> b waits
a: COMMIT
--> b: 2
a: SELECT string_agg(entry, ' ' ORDER BY entry) FROM log
--> a: [[b102 b201 b213 b307 s s s]]
a: DELETE FROM log
--> a: 7
a: BEGIN; UPDATE t SET n = 9 WHERE id = 1
--> a: 1
b: INSERT INTO t VALUES (1, 0) ON CONFLICT (id) DO UPDATE SET n = t.n - 1
--> b waits
a: COMMIT
--> b: 1
a: BEGIN; DELETE FROM t WHERE id = 2
--> a: 1
b: MERGE INTO t USING (VALUES (2)) s (id) ON t.id = s.id WHEN MATCHED THEN DELETE
--> b waits
a: COMMIT
--> b: 0
a: SELECT string_agg(entry, ' ' ORDER BY entry) FROM log
--> a: [[b129 b198 b23 s s]]

-- A row that a trigger skips stays locked.
a: CREATE TABLE t (id int PRIMARY KEY, n int); INSERT INTO t VALUES (1, 0)
--> a: 1
a: CREATE TRIGGER z BEFORE UPDATE ON t FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()
a: BEGIN; UPDATE t SET n = 0
b: UPDATE t SET n = 1
--> b waits
a: COMMIT
--> b: 1

-- CREATE TRIGGER waits for writers, and those that wait for it fire the trigger.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (id int REFERENCES p ON DELETE CASCADE); CREATE TABLE log (entry text)
a: CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (concat(tg_op, old.id, new.id));RETURN NULL;END'
a: INSERT INTO p VALUES (1), (2); BEGIN; INSERT INTO c VALUES (1)
--> a: 1
b: BEGIN; CREATE TRIGGER x AFTER INSERT OR DELETE ON c FOR EACH ROW EXECUTE FUNCTION note()
--> b waits
a: COMMIT
--> b: 0
a: INSERT INTO c VALUES (2)
--> a waits
c: DELETE FROM p WHERE id = 1
--> c waits
b: COMMIT
--> a: 1
--> c: 1
a: SELECT string_agg(entry, ' ' ORDER BY entry) FROM log
--> a: [[DELETE1 INSERT2]]

-- A deferred trigger waits for locks at the commit.
a: CREATE TABLE t (id int); CREATE TABLE total (n int); INSERT INTO total VALUES (0)
--> a: 1
a: CREATE FUNCTION tally() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE total SET n = n + new.id;RETURN NULL;END'
a: CREATE CONSTRAINT TRIGGER x AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION tally()
a: BEGIN; INSERT INTO t VALUES (1); SET CONSTRAINTS x IMMEDIATE
b: BEGIN; INSERT INTO t VALUES (10)
--> b: 1
b: COMMIT
--> b waits
c: INSERT INTO t VALUES (100)
--> c waits
a: COMMIT
--> b: 0
--> c: 1
a: SELECT n FROM total
--> a: [[111]]
