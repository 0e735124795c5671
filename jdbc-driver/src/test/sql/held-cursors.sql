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
