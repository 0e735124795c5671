-- EXPLAIN of DDL, and the statements that ONLINE and online_ddl reject. The ORDER BY comments keep the lines in order.
CREATE TABLE p (id int PRIMARY KEY);
CREATE TABLE t (id int PRIMARY KEY, a int);
EXPLAIN (COSTS OFF) ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES p /* ORDER BY */;
--> ALTER TABLE
-->   Method: blocking
-->   Reason: The setting online_ddl is off.
-->   Work: build index "t_a_fkey" of table "t"
-->   Work: check foreign key "t_a_fkey" in table "t"
-->   Lock: SHARE ROW EXCLUSIVE on table "p"
-->   Lock: ACCESS EXCLUSIVE on table "t"
-->   Writers: wait during the work and until the transaction ends
EXPLAIN (COSTS OFF) ALTER TABLE t ALTER a TYPE text, ADD b int ONLINE /* ORDER BY */;
--> ALTER TABLE
-->   Method: online
-->   Work: apply "a" by rewriting table "t"
-->   Lock: ACCESS EXCLUSIVE on table "t" at the cut-over
-->   Writers: wait only for the cut-over
EXPLAIN (COSTS OFF) CREATE INDEX ON t (a) ONLINE /* ORDER BY */;
--> CREATE INDEX
-->   Method: online
-->   Work: build index "t_a_idx" of table "t"
-->   Writers: do not wait
ALTER TABLE t DROP CONSTRAINT t_pkey ONLINE;
--> ERROR 0A000
ALTER TABLE t ADD CHECK (a < extract(year FROM now())) ONLINE;
--> ERROR 0A000
ALTER TABLE t ALTER a TYPE text USING current_user ONLINE;
--> ERROR 0A000
ALTER TABLE t ALTER a TYPE text USING a::regclass::text ONLINE;
--> ERROR 0A000
ALTER TABLE t ALTER a SET NOT NULL ONLINE WITH (speed = 1);
--> ERROR 42704
ALTER JOB t_pkey PAUSE;
--> ERROR 55000

SET online_ddl = require;
EXPLAIN REINDEX TABLE p /* ORDER BY */;
--> REINDEX
-->   Method: instant
-->   Lock: SHARE ROW EXCLUSIVE on table "p" at the cut-over
-->   Writers: wait from the cut-over until the transaction ends
EXPLAIN ALTER TABLE t DROP CONSTRAINT t_pkey /* ORDER BY */;
--> ALTER TABLE
-->   Method: online
-->   Work: apply "t_pkey" by rewriting table "t"  rows=0
-->   Lock: ACCESS EXCLUSIVE on table "t" at the cut-over
-->   Writers: wait from the cut-over until the transaction ends
BEGIN;
ALTER TABLE t ALTER a SET NOT NULL ONLINE;
--> ERROR 25001
ROLLBACK;
BEGIN;
SET LOCAL online_ddl = prefer;
ALTER TABLE t DROP CONSTRAINT t_pkey;
COMMIT;
SHOW online_ddl;
--> require
-- LOCK TABLE is blocking if its mode excludes writers. EXPLAIN does not take the lock.
CREATE TABLE locked (id int PRIMARY KEY, a int);
CREATE VIEW locked_view AS TABLE locked;
CREATE TEMPORARY TABLE unshared (id int);
BEGIN;
SET LOCAL online_ddl = require;
EXPLAIN LOCK locked_view, locked IN SHARE MODE /* ORDER BY */;
--> LOCK TABLE
-->   Method: blocking
-->   Reason: The lock blocks writers during all later statements of the transaction.
-->   Lock: SHARE on view "locked_view"
-->   Lock: SHARE on table "locked"
-->   Writers: wait from this statement until the transaction ends
EXPLAIN LOCK locked IN SHARE UPDATE EXCLUSIVE MODE /* ORDER BY */;
--> LOCK TABLE
-->   Method: instant
-->   Lock: SHARE UPDATE EXCLUSIVE on table "locked"
-->   Writers: do not wait
EXPLAIN LOCK unshared /* ORDER BY */;
--> LOCK TABLE
-->   Method: instant
-->   Writers: do not wait
CREATE INDEX ON locked (a);
ROLLBACK;
-- The writers of a locked table wait for every later statement, whichever table it uses.
CREATE TABLE unlocked (id int PRIMARY KEY);
BEGIN;
SET LOCAL online_ddl = require;
SET LOCAL online_dml = on;
LOCK locked;
EXPLAIN (COSTS OFF) DELETE FROM locked /* ORDER BY */;
--> Delete locked
-->   TableScan locked (<key>, <row>)
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
EXPLAIN (COSTS OFF) DELETE FROM unlocked /* ORDER BY */;
--> Delete unlocked
-->   TableScan unlocked (<key>, <row>)
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
EXPLAIN LOCK unshared /* ORDER BY */;
--> LOCK TABLE
-->   Method: instant
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
EXPLAIN CREATE TABLE unrelated (id int) /* ORDER BY */;
--> CREATE TABLE
-->   Method: instant
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
LOCK unlocked;
EXPLAIN LOCK unshared /* ORDER BY */;
--> LOCK TABLE
-->   Method: instant
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked", table "unlocked".
ROLLBACK;
BEGIN;
LOCK locked;
EXPLAIN ALTER TABLE unlocked ADD a int /* ORDER BY */;
--> ALTER TABLE
-->   Method: instant
-->   Lock: ACCESS EXCLUSIVE on table "unlocked" at the cut-over
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked". Other writers wait from the cut-over until the transaction ends
ROLLBACK;
-- A migration also locks the tables that it reads.
BEGIN;
CREATE TABLE unrelated (id int);
SELECT count(*) FROM locked WHERE id = 1;
--> 0
EXPLAIN LOCK unshared /* ORDER BY */;
--> LOCK TABLE
-->   Method: instant
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
ROLLBACK;
-- The first DDL locks the tables that were read before it, except by the small writes that it repeats.
BEGIN;
SET LOCAL online_dml = on;
DELETE FROM locked WHERE id = 1;
EXPLAIN CREATE TABLE unrelated (id int) /* ORDER BY */;
--> CREATE TABLE
-->   Method: instant
-->   Writers: do not wait
SELECT count(*) FROM locked WHERE id = 1;
--> 0
EXPLAIN CREATE TABLE unrelated (id int) /* ORDER BY */;
--> CREATE TABLE
-->   Method: instant
-->   Writers: wait until the transaction ends. The transaction blocks the writers of table "locked".
ROLLBACK;
