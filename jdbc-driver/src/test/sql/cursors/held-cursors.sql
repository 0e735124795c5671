-- A cursor WITH HOLD computes each row at its FETCH, and the remaining rows at COMMIT.
CREATE TABLE log (n int CHECK (n < 100));
CREATE FUNCTION note(int) RETURNS int LANGUAGE sql AS 'INSERT INTO log VALUES ($1) RETURNING n';
BEGIN;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(i) FROM generate_series(1, 3) i;
DECLARE unread NO SCROLL CURSOR WITH HOLD FOR SELECT note(9);
SELECT count(*) FROM log;
--> 0
FETCH c;
--> 1
SELECT count(*) FROM log;
--> 1
CLOSE unread;
COMMIT;
SELECT count(*) FROM log;
--> 3
FETCH ALL c;
--> 2
--> 3
CLOSE c;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(4);
SELECT count(*) FROM log;
--> 4
CLOSE c;

-- An error at COMMIT rolls back the transaction.
BEGIN;
DELETE FROM log;
--> COUNT 4
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(i) FROM generate_series(98, 100) i;
COMMIT;
--> ERROR 23514
SELECT count(*) FROM log;
--> 4
FETCH c;
--> ERROR 34000

-- Deferred triggers fire before the cursor is completed, and again for its writes.
CREATE TABLE fired (n int);
CREATE FUNCTION fire() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO fired SELECT count(*) FROM log; RETURN NULL; END';
CREATE CONSTRAINT TRIGGER fire AFTER INSERT ON log INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fire();
BEGIN;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(5);
INSERT INTO log VALUES (6);
--> COUNT 1
COMMIT AND CHAIN;
SELECT n FROM fired ORDER BY n;
--> 5
--> 6
ROLLBACK;
FETCH c;
--> 5
CLOSE c;
DO $$BEGIN EXECUTE 'DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(7)'; END$$;
SELECT count(*) FROM log;
--> 7
FETCH c;
--> 7
CLOSE c;

-- COMMIT closes a cursor that has failed.
BEGIN;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT note(100);
SAVEPOINT s;
FETCH c;
--> ERROR 23514
ROLLBACK TO s;
COMMIT;
FETCH c;
--> ERROR 34000

-- The query of a cursor cannot close that cursor.
CREATE FUNCTION run(command text) RETURNS int LANGUAGE plpgsql AS 'BEGIN EXECUTE command; RETURN 1; END';
CREATE FUNCTION shut(c refcursor) RETURNS int LANGUAGE plpgsql AS 'BEGIN CLOSE c; RETURN 1; END';
BEGIN;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT shut('c');
COMMIT;
--> ERROR 24000
BEGIN;
DECLARE c NO SCROLL CURSOR FOR SELECT run('CLOSE c');
FETCH c;
--> ERROR 24000
ROLLBACK;
BEGIN;
DECLARE c NO SCROLL CURSOR WITH HOLD FOR SELECT run('CLOSE ALL') FROM generate_series(1, 2);
FETCH c;
--> 1
COMMIT;
FETCH ALL c;
--> 1
DECLARE d NO SCROLL CURSOR WITH HOLD FOR SELECT shut('d');
--> ERROR 24000

-- The cursor of a loop outlasts the transaction, until the loop ends.
CREATE TABLE fetched (looped int, next int);
DO $$ DECLARE c CURSOR FOR SELECT generate_series(1, 5) AS n; x int; BEGIN FOR r IN c LOOP COMMIT; FETCH c INTO x; INSERT INTO fetched VALUES (r.n, x); END LOOP; END $$;
DO $$ DECLARE c CURSOR FOR SELECT looped AS n FROM fetched ORDER BY 1; x int; BEGIN FOR r IN c LOOP ROLLBACK; MOVE c; INSERT INTO fetched VALUES (-r.n); COMMIT; END LOOP; END $$;
TABLE fetched;
--> -1|NULL
--> -5|NULL
--> 1|2
--> 3|4
--> 5|NULL
DO $$ DECLARE c CURSOR FOR SELECT generate_series(1, 5) AS n; BEGIN c := 'looping'; FOR r IN c LOOP COMMIT; PERFORM 1 / (r.n - 2); END LOOP; END $$;
--> ERROR 22012
FETCH looping;
--> ERROR 34000
