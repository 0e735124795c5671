-- A writer that waits during a rename, copy and drop writes to the new table.
a: CREATE TABLE fare (id int PRIMARY KEY); INSERT INTO fare VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE fare RENAME TO old; CREATE TABLE fare (id bigint); INSERT INTO fare SELECT * FROM old
--> a: 1
b: INSERT INTO fare VALUES (2)
--> b waits
a: DROP TABLE old; COMMIT
--> b: 1
a: SELECT id FROM fare ORDER BY id
--> a: [[1], [2]]

-- The writer does not keep its lock on the table that has lost the name.
a: CREATE TABLE fare (id int PRIMARY KEY); INSERT INTO fare VALUES (1)
--> a: 1
a: BEGIN; LOCK fare; CREATE TABLE copy AS TABLE fare; ALTER TABLE fare RENAME TO old; ALTER TABLE copy RENAME TO fare
b: BEGIN; INSERT INTO fare VALUES (2)
--> b waits
c: BEGIN; LOCK fare IN ROW SHARE MODE
--> c waits
a: COMMIT
--> b: 1
--> c: 0
a: DROP TABLE old
b: COMMIT
c: COMMIT
a: SELECT id FROM fare ORDER BY id
--> a: [[1], [2]]

-- An insert keeps its value while a column is replaced.
a: CREATE TABLE fare (id int PRIMARY KEY, cents text); INSERT INTO fare VALUES (1, '10')
--> a: 1
a: BEGIN; ALTER TABLE fare ADD c2 int; UPDATE fare SET c2 = cents::int
--> a: 1
b: INSERT INTO fare (id, cents) VALUES (2, '20')
--> b waits
a: ALTER TABLE fare DROP cents; ALTER TABLE fare RENAME c2 TO cents; COMMIT
--> b: 1
a: SELECT id, cents + 1 FROM fare ORDER BY id
--> a: [[1, 11], [2, 21]]

-- Steps in auto-commit mode wait for an open writer.
a: CREATE TABLE fare (id int PRIMARY KEY, cents text)
b: BEGIN; INSERT INTO fare VALUES (2, '20')
--> b: 1
a: ALTER TABLE fare ADD c2 int; UPDATE fare SET c2 = cents::int; ALTER TABLE fare DROP cents
--> a waits
b: INSERT INTO fare VALUES (3, '30'); COMMIT
--> a: 0
a: SELECT * FROM fare ORDER BY id
--> a: [[2, 20], [3, 30]]

-- An open writer can alter the table while other DDL waits for it.
a: CREATE TABLE t (id int)
b: BEGIN; INSERT INTO t VALUES (1)
--> b: 1
a: ALTER TABLE t ADD x int DEFAULT 1
--> a waits
b: ALTER TABLE t ADD y int DEFAULT 2; COMMIT
--> a: 0
a: TABLE t
--> a: [[1, 2, 1]]

-- An upsert waits for ADD COLUMN and its backfill.
a: CREATE TABLE tally (id int PRIMARY KEY, n int); INSERT INTO tally VALUES (1, 1)
--> a: 1
b: BEGIN; SELECT 1
--> b: [[1]]
a: BEGIN; ALTER TABLE tally ADD cap int; UPDATE tally SET cap = 77
--> a: 1
b: INSERT INTO tally (id, n) VALUES (1, 5) ON CONFLICT (id) DO UPDATE SET n = excluded.n
--> b waits
a: COMMIT
--> b: 1
b: TABLE tally
--> b: [[1, 5, 77]]

-- A statement can name a column that the migration is about to commit.
a: CREATE TABLE t (id int)
a: BEGIN; ALTER TABLE t ADD x int
b: INSERT INTO t (id, x) VALUES (1, 2) RETURNING *
--> b waits
a: COMMIT
--> b: [[1, 2]]

-- DROP and CREATE.
a: CREATE TABLE fare (id int PRIMARY KEY)
a: BEGIN; DROP TABLE fare; CREATE TABLE fare (id bigint)
b: BEGIN; INSERT INTO fare VALUES (2)
--> b waits
a: COMMIT
--> b: 1
b: COMMIT
a: BEGIN; DROP TABLE fare
b: BEGIN; DELETE FROM fare
--> b waits
a: COMMIT
--> b: error 42P01

-- Statements lock their targets before they read, even if no row matches.
a: CREATE TABLE fare (id int PRIMARY KEY, n int)
a: BEGIN; LOCK fare; INSERT INTO fare VALUES (1, 0)
--> a: 1
b: UPDATE fare SET n = 5
--> b waits
a: COMMIT
--> b: 1
a: BEGIN; LOCK fare; INSERT INTO fare SELECT max(id) + 1 FROM fare
--> a: 1
b: INSERT INTO fare SELECT max(id) + 1 FROM fare RETURNING id
--> b waits
a: COMMIT
--> b: [[3]]
a: BEGIN; TRUNCATE fare; INSERT INTO fare VALUES (7, 7)
--> a: 1
b: SELECT * FROM fare WHERE id = 7 FOR SHARE
--> b waits
a: COMMIT
--> b: [[7, 7]]
a: BEGIN; LOCK fare IN SHARE MODE; INSERT INTO fare VALUES (8, 8)
--> a: 1
b: WITH gone AS (DELETE FROM fare WHERE id = 8 RETURNING n) SELECT * FROM gone
--> b waits
a: COMMIT
--> b: [[8]]

-- A waiting insert uses the new default, and draws from a sequence only once.
a: CREATE TABLE fare (id serial, n int DEFAULT 1)
a: BEGIN; ALTER TABLE fare ALTER n SET DEFAULT 2; CREATE INDEX ON fare (n)
b: INSERT INTO fare DEFAULT VALUES RETURNING *
--> b waits
a: COMMIT
--> b: [[1, 2]]

-- Rolling back to a savepoint releases the lock of ALTER TABLE, but not the writer's own.
a: CREATE TABLE t (id int)
a: BEGIN; INSERT INTO t VALUES (1); SAVEPOINT s; ALTER TABLE t ADD x int
b: INSERT INTO t VALUES (2)
--> b waits
a: ROLLBACK TO s
--> b: 1
b: ALTER TABLE t ADD y int
--> b waits
a: COMMIT
--> b: 0

-- Comments, renamed indexes and VALIDATE CONSTRAINT do not block writers.
a: CREATE TABLE t (id int); CREATE INDEX i ON t (id); ALTER TABLE t ADD CONSTRAINT c CHECK (id > 0) NOT VALID
b: BEGIN; INSERT INTO t VALUES (1)
--> b: 1
a: BEGIN; COMMENT ON TABLE t IS 'x'; COMMENT ON COLUMN t.id IS 'y'; ALTER INDEX i RENAME TO j
a: ALTER TABLE t VALIDATE CONSTRAINT c
b: INSERT INTO t VALUES (2); COMMIT
a: COMMIT

-- Sequence DDL and the users of the sequence exclude each other.
a: CREATE SEQUENCE s
b: BEGIN; SELECT nextval('s')
--> b: [[1]]
a: BEGIN; ALTER SEQUENCE s RESTART 100
--> a waits
b: SELECT nextval('s'); COMMIT
--> a: 0
b: SELECT nextval('s')
--> b waits
a: COMMIT
--> b: [[100]]
a: BEGIN; ALTER SEQUENCE s MAXVALUE 200
b: SELECT setval('s', 201)
--> b waits
a: COMMIT
--> b: error 22003

-- A referential action uses the child's new definition, also in a transaction block.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (x int, p int REFERENCES p ON UPDATE CASCADE)
a: INSERT INTO p VALUES (1); INSERT INTO c VALUES (1, 1)
--> a: 1
a: BEGIN; ALTER TABLE c DROP x; ALTER TABLE c ADD z int DEFAULT 3
b: BEGIN; UPDATE p SET id = 2
--> b waits
a: COMMIT
--> b: 1
b: TABLE c
--> b: [[2, 3]]

-- A commit with nothing to check does not wait for the other table of a deferred foreign key.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int REFERENCES p INITIALLY DEFERRED)
a: BEGIN; ALTER TABLE c ADD z int
b: INSERT INTO p VALUES (1)
--> b: 1

-- A rollback of ALTER SEQUENCE also undoes the values drawn under the new options.
a: CREATE SEQUENCE s; SELECT setval('s', 10)
--> a: [[10]]
a: BEGIN; ALTER SEQUENCE s INCREMENT -5; SELECT nextval('s')
--> a: [[5]]
b: SELECT nextval('s')
--> b waits
a: ROLLBACK
--> b: [[11]]
a: ALTER SEQUENCE s INCREMENT 5; SELECT nextval('s')
--> a: [[16]]

-- A locked parent table gains no children, but building an index on it admits them.
a: CREATE TABLE hive (id int PRIMARY KEY); CREATE TABLE bee (hive int REFERENCES hive ON DELETE CASCADE)
a: INSERT INTO hive VALUES (6), (7)
--> a: 2
a: BEGIN; CREATE INDEX ON hive (id)
b: INSERT INTO bee VALUES (7)
--> b: 1
a: LOCK hive
b: INSERT INTO bee VALUES (6)
--> b waits
a: DELETE FROM hive WHERE id NOT IN (SELECT hive FROM bee); COMMIT
--> b: error 23503

-- A cascade waits for a migration of the child table. An update of other columns does not.
a: CREATE TABLE hive (id int PRIMARY KEY, n int); INSERT INTO hive VALUES (6, 0)
--> a: 1
a: CREATE TABLE bee (x int, hive int REFERENCES hive ON DELETE SET NULL); INSERT INTO bee VALUES (1, 6)
--> a: 1
a: BEGIN; ALTER TABLE bee DROP x; ALTER TABLE bee ADD y int; UPDATE bee SET y = 3
--> a: 1
b: UPDATE hive SET n = 1
--> b: 1
b: DELETE FROM hive
--> b waits
a: COMMIT
--> b: 1
a: TABLE bee
--> a: [[null, 3]]

-- A writing statement waits for the tables that it only reads, and then sees the lock holder's rows.
a: CREATE TABLE price (id int PRIMARY KEY, n int); CREATE TABLE bill (id int PRIMARY KEY, n int)
a: CREATE VIEW cheap AS SELECT * FROM price; INSERT INTO price VALUES (1, 1); INSERT INTO bill VALUES (1, 0), (2, 0), (3, 0), (4, 0)
--> a: 4
a: BEGIN; LOCK price; UPDATE price SET n = 7
--> a: 1
b: INSERT INTO bill SELECT 5, n FROM price RETURNING n
--> b waits
c: UPDATE bill SET n = (SELECT n FROM cheap) WHERE id = 1 RETURNING n
--> c waits
d: DELETE FROM bill USING price WHERE bill.id = 2 AND price.n = 1
--> d waits
e: MERGE INTO bill USING price ON bill.id = 3 * price.id WHEN MATCHED THEN UPDATE SET n = price.n
--> e waits
f: CREATE TABLE old_price AS SELECT * FROM price
--> f waits
g: SELECT price.n FROM bill, price WHERE bill.id = 4 FOR UPDATE OF bill
--> g waits
h: WITH p AS (SELECT n FROM price), i AS (INSERT INTO bill SELECT 6, n FROM p RETURNING n) SELECT * FROM i
--> h waits
a: COMMIT
--> b: [[7]]
--> c: [[7]]
--> d: 0
--> e: 1
--> f: 1
--> g: [[7]]
--> h: [[7]]
a: SELECT * FROM bill UNION ALL TABLE old_price ORDER BY 1, 2
--> a: [[1, 7], [1, 7], [2, 0], [3, 7], [4, 0], [5, 7], [6, 7]]

-- A source that is replaced during the wait is found by its name.
a: CREATE TABLE price (n int); CREATE TABLE bill (n int); INSERT INTO price VALUES (1)
--> a: 1
a: BEGIN; ALTER TABLE price RENAME TO old_price; CREATE TABLE price AS SELECT 2 AS n
--> a: 1
b: INSERT INTO bill TABLE price RETURNING n
--> b waits
a: COMMIT
--> b: [[2]]
a: BEGIN; TRUNCATE price
b: INSERT INTO bill TABLE price RETURNING n
--> b waits
a: COMMIT
--> b: []
a: CREATE VIEW rate AS SELECT 3 AS n
a: BEGIN; CREATE OR REPLACE VIEW rate AS SELECT 4 AS n
b: INSERT INTO bill TABLE rate RETURNING n
--> b waits
a: COMMIT
--> b: [[4]]
a: BEGIN; DROP TABLE price
b: INSERT INTO bill TABLE price
--> b waits
a: COMMIT
--> b: error 42P01

-- The lock on a source lasts until the transaction ends. It conflicts only with ACCESS EXCLUSIVE.
a: CREATE TABLE price (n int); CREATE TABLE bill (n int); INSERT INTO price VALUES (1)
--> a: 1
a: BEGIN; LOCK price IN EXCLUSIVE MODE; UPDATE price SET n = 2
--> a: 1
b: BEGIN; SAVEPOINT s; INSERT INTO bill TABLE price RETURNING n
--> b: [[1]]
a: COMMIT
a: ALTER TABLE price ADD m int
--> a waits
b: ROLLBACK TO s
--> a: 0
b: INSERT INTO bill SELECT n FROM price
--> b: 1
a: DROP TABLE price
--> a waits
b: COMMIT
--> a: 0

-- A query whose result can be stored waits like a writing statement.
a: CREATE TABLE t (id serial PRIMARY KEY); CREATE TABLE old (n int); CREATE VIEW v AS TABLE t
a: BEGIN; LOCK old; INSERT INTO old VALUES (1); TRUNCATE t; INSERT INTO t VALUES (1), (2), (3)
--> a: 3
b: DO $$ BEGIN IF NOT EXISTS (SELECT FROM old) THEN DROP TABLE old;END IF;END $$
--> b waits
c: SELECT setval('t_id_seq', max(id)) FROM v
--> c waits
a: COMMIT
--> b: 0
--> c: [[3]]
a: TABLE old
--> a: [[1]]
a: BEGIN; ALTER TABLE t RENAME TO u; CREATE TABLE t AS SELECT 7 AS id
--> a: 1
c: BEGIN; SELECT setval('t_id_seq', max(id)) FROM t
--> c waits
a: COMMIT
--> c: [[7]]
a: DROP TABLE t
--> a waits
c: COMMIT
--> a: 0

-- TRUNCATE follows the foreign keys that exist once it has its lock.
a: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int CONSTRAINT fk REFERENCES p); CREATE TABLE d (p int)
a: INSERT INTO c VALUES (NULL); INSERT INTO d VALUES (NULL)
--> a: 1
a: BEGIN; ALTER TABLE c DROP CONSTRAINT fk; ALTER TABLE d ADD FOREIGN KEY (p) REFERENCES p NOT VALID
b: TRUNCATE p CASCADE; SELECT (SELECT count(*) FROM c), (SELECT count(*) FROM d)
--> b waits
a: COMMIT
--> b: [[1, 0]]

-- The error of an undone statement can be outdated at the commit, unless an earlier statement has locked the table.
a: CREATE TABLE u (id int, e int); INSERT INTO u VALUES (1, 0), (2, 0), (3, 0)
--> a: 3
a: BEGIN; SAVEPOINT s; ALTER TABLE u ADD UNIQUE (e)
--> a: error 23505
a: ROLLBACK TO s; CREATE TABLE skipped (i int)
b: DELETE FROM u WHERE id = 3
--> b: 1
a: ALTER TABLE u ADD x int; SAVEPOINT s; ALTER TABLE u ADD UNIQUE (e)
--> a: error 23505
a: ROLLBACK TO s
b: DELETE FROM u WHERE id = 2
--> b waits
a: COMMIT
--> b: 1
