-- Prepared statements, cursors and DISCARD.
CREATE TABLE t (id int PRIMARY KEY, v text);
PREPARE put (int) AS INSERT INTO t VALUES ($1, $2);
PREPARE put AS SELECT 1;
--> ERROR 42P05
PREPARE bad AS SELECT * FROM missing;
--> ERROR 42P01
EXECUTE put (1 + 0, 'a');
--> COUNT 1
EXECUTE put ('2', NULL);
--> COUNT 1
EXECUTE put (2.6, upper('c'));
--> COUNT 1
EXECUTE put (4);
--> ERROR 42601
EXECUTE put ('x', 'y');
--> ERROR 22P02
PREPARE get AS SELECT * FROM t WHERE id = $1;
EXECUTE get (3);
--> 3|C
ALTER TABLE t ADD w int;
EXECUTE get (3);
--> ERROR 0A000
DEALLOCATE get;
DEALLOCATE PREPARE get;
--> ERROR 26000
EXECUTE get (3);
--> ERROR 26000
DECLARE c CURSOR FOR SELECT 1;
--> ERROR 25P01
BEGIN;
DECLARE c NO SCROLL CURSOR FOR SELECT id FROM t ORDER BY id;
DECLARE held CURSOR WITH HOLD FOR SELECT id FROM t ORDER BY id DESC;
FETCH c;
--> 1
DELETE FROM t;
--> COUNT 3
MOVE NEXT IN c;
--> COUNT 1
FETCH FORWARD 5 FROM c;
--> 3
FETCH ALL c;
COMMIT;
FETCH c;
--> ERROR 34000
BEGIN;
FETCH 2 FROM held;
--> 2
--> 3
DECLARE lost CURSOR WITH HOLD FOR SELECT 1;
ROLLBACK;
CLOSE lost;
--> ERROR 34000
DECLARE held CURSOR WITH HOLD FOR SELECT 1;
--> ERROR 42P03
FETCH ALL FROM held;
--> 1
BEGIN;
SET transaction_isolation = 'serializable';
SHOW transaction_isolation;
--> serializable
SHOW default_transaction_isolation;
--> read committed
DISCARD ALL;
--> ERROR 25001
ROLLBACK;
SHOW transaction_isolation;
--> read committed
CREATE TEMP TABLE scratch (n int);
CREATE SEQUENCE s;
SELECT nextval('s');
--> 1
SET default_transaction_isolation = 'serializable';
DISCARD PLANS;
DISCARD ALL;
SHOW default_transaction_isolation;
--> read committed
SELECT currval('s');
--> ERROR 55000
TABLE scratch;
--> ERROR 42P01
CREATE TEMP TABLE scratch (n int);
EXECUTE put (9, '');
--> ERROR 26000
CLOSE held;
--> ERROR 34000
CLOSE ALL;
