-- ROLLBACK TO undoes SET and SET LOCAL.
SET app.tenant = 'north';
BEGIN;
SAVEPOINT s;
SET LOCAL app.tenant = 'west';
SET search_path = elsewhere;
ROLLBACK TO s;
SELECT current_setting('app.tenant'), current_schema;
--> north|public
SET LOCAL app.tenant = 'east';
SAVEPOINT t;
SET app.tenant = 'south';
ROLLBACK TO t;
SHOW app.tenant;
--> east
RESET ALL;
ROLLBACK TO t;
SHOW app.tenant;
--> east
COMMIT;
SHOW app.tenant;
--> north
BEGIN;
SET app.tenant = 'south';
SAVEPOINT s;
SET app.tenant = 'west';
SAVEPOINT t;
SET LOCAL app.tenant = 'east';
RELEASE t;
SHOW app.tenant;
--> east
ROLLBACK TO s;
COMMIT;
SHOW app.tenant;
--> south

-- So does an error, also one that a DO block handles.
SELECT set_config('app.tenant', 'lost', false), 1 / (random() * 0)::int;
--> ERROR 22012
DO $$ BEGIN PERFORM set_config('app.tenant', 'lost', false); PERFORM 1 / 0; EXCEPTION WHEN OTHERS THEN NULL; END $$;
SHOW app.tenant;
--> south

-- The default transaction modes are settings like any other.
BEGIN;
SET default_transaction_read_only = on;
SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE;
ROLLBACK;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only');
--> read committed|off
BEGIN;
SET LOCAL default_transaction_isolation = 'serializable';
COMMIT;
SHOW transaction_isolation;
--> read committed
SET default_transaction_isolation = 'repeatable read';
SHOW transaction_isolation;
--> repeatable read
RESET ALL;
SHOW transaction_isolation;
--> read committed

-- SET TRANSACTION has no effect outside a transaction.
SET TRANSACTION READ ONLY;
SET transaction_isolation = 'serializable';
BEGIN;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only');
--> read committed|off
COMMIT;

-- ROLLBACK TO closes the later cursors, and leaves the earlier ones where they are.
BEGIN;
DECLARE early CURSOR FOR SELECT generate_series(1, 3);
SAVEPOINT s;
DECLARE late CURSOR WITH HOLD FOR SELECT 1;
FETCH early;
--> 1
ROLLBACK TO s;
FETCH early;
--> 2
COMMIT;
FETCH late;
--> ERROR 34000

-- A cursor WITH HOLD is computed when its transaction commits.
BEGIN;
SET LOCAL app.tenant = 'held';
DECLARE held CURSOR WITH HOLD FOR SELECT current_setting('app.tenant') || g FROM generate_series(1, 2) g;
COMMIT;
FETCH ALL held;
--> held1
--> held2
CREATE TABLE t (a int);
BEGIN;
INSERT INTO t VALUES (0);
--> COUNT 1
DECLARE failing CURSOR WITH HOLD FOR SELECT 1 / a FROM t;
COMMIT;
--> ERROR 22012
SELECT count(*) FROM t;
--> 0
DECLARE failing CURSOR WITH HOLD FOR SELECT 1 / g FROM generate_series(0, 1) g;
--> ERROR 22012

-- A leading zero means octal.
SET lock_timeout = '010s';
SHOW lock_timeout;
--> 8s
SET lock_timeout = '08';
--> ERROR 22023

BEGIN ISOLATION LEVEL READ UNCOMMITTED;
SELECT current_setting('transaction_isolation');
--> read uncommitted
COMMIT;

-- The transaction mode DEFERRABLE
BEGIN ISOLATION LEVEL SERIALIZABLE, READ ONLY, DEFERRABLE;
SHOW transaction_deferrable;
--> on
COMMIT;
SHOW transaction_deferrable;
--> off
SET SESSION CHARACTERISTICS AS TRANSACTION DEFERRABLE;
BEGIN;
SHOW transaction_deferrable;
--> on
SET TRANSACTION NOT DEFERRABLE;
SHOW transaction_deferrable;
--> off
COMMIT;
SET transaction_deferrable = off;
SHOW transaction_deferrable;
--> on
RESET default_transaction_deferrable;

-- A chained transaction keeps the modes of the previous one, and nothing else.
CREATE TABLE chain (chain int PRIMARY KEY);
COMMIT AND CHAIN;
--> ERROR 25P01
ROLLBACK AND CHAIN;
--> ERROR 25P01
BEGIN ISOLATION LEVEL SERIALIZABLE, DEFERRABLE;
SET LOCAL work_mem = '7MB';
INSERT INTO chain VALUES (1);
--> COUNT 1
SAVEPOINT before_chain;
COMMIT AND CHAIN;
SELECT current_setting('transaction_isolation'), current_setting('transaction_deferrable'), current_setting('work_mem') = '7MB';
--> serializable|on|false
INSERT INTO chain VALUES (2);
--> COUNT 1
ROLLBACK WORK AND CHAIN;
SET TRANSACTION READ ONLY;
END AND CHAIN;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only'), chain FROM chain;
--> serializable|on|1
ROLLBACK TO before_chain;
--> ERROR 3B001
ABORT AND NO CHAIN;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only'), current_setting('transaction_deferrable');
--> read committed|off|off
-- SESSION and LOCAL before TRANSACTION do not change the defaults.
BEGIN;
SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE;
SET LOCAL TRANSACTION READ ONLY;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only');
--> serializable|on
COMMIT;
SELECT current_setting('transaction_isolation'), current_setting('transaction_read_only');
--> read committed|off
