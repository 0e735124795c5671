-- Triggers and deferrable keys with online jobs, and where Tarn is stricter than PostgreSQL.
CREATE TABLE t (id int, k int, v int);
INSERT INTO t SELECT i, i, i FROM generate_series(1, 500) i;
--> COUNT 500
CREATE FUNCTION bump() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN new.v := new.v + 100; RETURN new; END $$;
CREATE TRIGGER bump BEFORE INSERT OR UPDATE OF k ON t FOR EACH ROW WHEN (new.k > 0) EXECUTE FUNCTION bump();
ALTER TABLE t ADD PRIMARY KEY (id) DEFERRABLE ONLINE;
ALTER TABLE t ADD UNIQUE (k) INITIALLY DEFERRED ONLINE NOWAIT WITH (max_rows_per_second = 1);
BEGIN;
UPDATE t SET k = 2 WHERE id = 1;
--> COUNT 1
UPDATE t SET k = 1 WHERE id = 2;
--> COUNT 1
COMMIT;
ALTER TABLE t DROP CONSTRAINT t_k_key;
ALTER TABLE t ADD UNIQUE (k) INITIALLY DEFERRED ONLINE;
ALTER TABLE t ALTER id TYPE text, ALTER v TYPE numeric ONLINE;
ALTER TABLE t ALTER id TYPE int USING id::int ONLINE NOWAIT WITH (max_rows_per_second = 1);
CREATE TRIGGER other BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION bump();
--> ERROR 55006
-- @reopen
BEGIN;
SET CONSTRAINTS t_pkey DEFERRED;
INSERT INTO t VALUES ('1', 1, 3);
--> COUNT 1
DELETE FROM t WHERE v = 101 AND k = 2;
--> COUNT 1
UPDATE t SET k = 2 WHERE v = 102 AND k = 1;
--> COUNT 1
COMMIT;
INSERT INTO t VALUES ('01', 0, 0);
--> ERROR 23505
SELECT * FROM t WHERE k < 3;
--> 1|1|103
--> 2|2|202
SET session_replication_role = replica;
INSERT INTO t VALUES ('3', 1, 0);
--> ERROR 23505
RESET session_replication_role;

CREATE TABLE p (id int PRIMARY KEY);
CREATE TABLE c (id int REFERENCES p ON DELETE CASCADE);
INSERT INTO p VALUES (1);
--> COUNT 1
INSERT INTO c VALUES (1);
--> COUNT 1
CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
CREATE TRIGGER skip BEFORE DELETE ON c FOR EACH ROW EXECUTE FUNCTION skip();
DELETE FROM p;
--> ERROR 23503

-- A key cannot be altered while it is violated.
DROP TABLE c;
CREATE TABLE c (id int CONSTRAINT late REFERENCES p INITIALLY DEFERRED);
INSERT INTO c VALUES (1);
--> COUNT 1
BEGIN;
DELETE FROM p;
--> COUNT 1
ALTER TABLE c ALTER CONSTRAINT late NOT DEFERRABLE;
--> ERROR 0A000
ROLLBACK;

-- Jobs and recovery fire no triggers, and keep the results of a function that is not really immutable.
CREATE FUNCTION lies(n int) RETURNS float8 IMMUTABLE RETURN n + random();
CREATE FUNCTION draws() RETURNS float8 RETURN random();
CREATE TABLE watched (id int, n int, drawn float8 GENERATED ALWAYS AS (lies(n)) STORED);
CREATE TABLE fired (drawn float8);
CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO fired VALUES (new.drawn); RETURN new; END $$;
CREATE TRIGGER each_row AFTER INSERT OR UPDATE OR DELETE ON watched FOR EACH ROW EXECUTE FUNCTION record();
INSERT INTO watched SELECT i, i FROM generate_series(1, 500) i;
--> COUNT 500
CREATE TRIGGER each_statement BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON watched EXECUTE FUNCTION record();
ALTER TABLE watched ADD PRIMARY KEY (id) ONLINE;
ALTER TABLE watched ALTER id TYPE text, ADD filled float8 DEFAULT random() ONLINE;
CREATE INDEX ON watched (drawn) ONLINE;
ALTER TABLE watched ADD other float8 GENERATED ALWAYS AS (lies(n)) STORED ONLINE;
--> ERROR 0A000
ALTER TABLE watched ADD other float8 DEFAULT draws() ONLINE;
--> ERROR 0A000
-- @reopen
SELECT count(*), count(filled) FROM fired LEFT JOIN watched USING (drawn);
--> 500|500
