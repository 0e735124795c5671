CREATE TYPE kind AS ENUM ('x', 'y');
CREATE TABLE t (id int PRIMARY KEY, k kind, amount numeric);
INSERT INTO t VALUES (1, 'x', 2), (2, 'x', 3), (3, 'y', 5.0);
--> COUNT 3
CREATE VIEW v AS SELECT k, sum(amount) AS total FROM t GROUP BY k;
CREATE MATERIALIZED VIEW m (label) AS SELECT * FROM v WITH NO DATA;
CREATE MATERIALIZED VIEW grand AS SELECT sum(total) FROM m;
--> ERROR 55000
CREATE MATERIALIZED VIEW grand AS SELECT sum(total) FROM m WHERE label <> 'y' WITH NO DATA;
CREATE MATERIALIZED VIEW IF NOT EXISTS m AS SELECT 1 / 0;
CREATE VIEW on_m AS TABLE m;
CREATE UNIQUE INDEX by_label ON m (label);
SELECT count(*) FROM m;
--> ERROR 55000
TABLE on_m;
--> ERROR 55000
REFRESH MATERIALIZED VIEW CONCURRENTLY m;
--> ERROR 0A000
SELECT matviewname, hasindexes, ispopulated, relkind, relispopulated FROM pg_matviews JOIN pg_class ON relname = matviewname;
--> grand|false|false|m|false
--> m|true|false|m|false
REFRESH MATERIALIZED VIEW m;
REFRESH MATERIALIZED VIEW grand;
INSERT INTO t VALUES (4, 'y', 1);
--> COUNT 1
-- @reopen
SELECT *, pg_typeof(m)::text FROM m WHERE label = 'y';
--> y|5.0|m
BEGIN;
INSERT INTO t VALUES (5, NULL, 7);
--> COUNT 1
REFRESH MATERIALIZED VIEW CONCURRENTLY m;
SAVEPOINT s;
REFRESH MATERIALIZED VIEW m WITH NO DATA;
ROLLBACK TO s;
TABLE on_m;
--> NULL|7
--> x|5
--> y|6.0
ROLLBACK;
TABLE m;
--> x|5
--> y|5.0

-- The query follows renames.
ALTER TYPE kind RENAME VALUE 'y' TO 'z';
ALTER VIEW v RENAME total TO amount;
ALTER VIEW v RENAME TO w;
ALTER MATERIALIZED VIEW m RENAME COLUMN label TO name;
CREATE SCHEMA other;
ALTER MATERIALIZED VIEW m SET SCHEMA other;
ALTER TABLE other.m RENAME TO n;
COMMENT ON MATERIALIZED VIEW other.n IS 'totals';
ALTER TABLE t ADD total int;
-- @reopen
REFRESH MATERIALIZED VIEW CONCURRENTLY other.n;
REFRESH MATERIALIZED VIEW grand;
REINDEX TABLE other.n;
SELECT *, obj_description('other.n'::regclass, 'pg_class') FROM other.n, grand;
--> x|5|5|totals
--> z|6.0|5|totals
SELECT table_name FROM information_schema.tables WHERE table_schema IN ('public', 'other');
--> on_m
--> t
--> w
SELECT count(*) FROM information_schema.columns WHERE table_name = 'grand';
--> 0
SELECT indexname FROM pg_indexes WHERE tablename = 'n';
--> by_label

-- Only REFRESH changes the rows.
INSERT INTO grand VALUES (1);
--> ERROR 42809
UPDATE grand SET sum = 1;
--> ERROR 42809
DELETE FROM on_m;
--> ERROR 55000
TRUNCATE grand;
--> ERROR 42809
SELECT * FROM grand FOR UPDATE;
--> ERROR 42809
ALTER TABLE grand ADD b int;
--> ERROR 42809
ALTER MATERIALIZED VIEW grand ALTER sum SET DEFAULT 1;
--> ERROR 42809
CREATE TABLE child (k kind REFERENCES other.n (name));
--> ERROR 42809
CREATE TRIGGER x BEFORE UPDATE ON grand FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
--> ERROR 42809
DROP TABLE grand;
--> ERROR 42809
DROP VIEW grand;
--> ERROR 42809
DROP MATERIALIZED VIEW t;
--> ERROR 42809
DROP VIEW w;
--> ERROR 2BP01
CREATE TEMP TABLE scratch (a int);
CREATE MATERIALIZED VIEW bad AS TABLE scratch;
--> ERROR 0A000
REFRESH MATERIALIZED VIEW missing;
--> ERROR 42P01
REFRESH MATERIALIZED VIEW CONCURRENTLY grand;
--> ERROR 55000
REFRESH MATERIALIZED VIEW CONCURRENTLY other.n WITH NO DATA;
--> ERROR 42601

-- A failed refresh keeps the old rows.
CREATE TABLE d (a int, b int);
INSERT INTO d VALUES (1, 1), (NULL, 1), (NULL, 1);
--> COUNT 3
CREATE MATERIALIZED VIEW md AS TABLE d;
--> COUNT 3
CREATE UNIQUE INDEX ON md (a);
INSERT INTO d VALUES (1, 1);
--> COUNT 1
REFRESH MATERIALIZED VIEW md;
--> ERROR 23505
REFRESH MATERIALIZED VIEW CONCURRENTLY md;
--> ERROR 21000
DELETE FROM d WHERE a = 1;
--> COUNT 2
INSERT INTO d VALUES (1, 2), (1, 3);
--> COUNT 2
REFRESH MATERIALIZED VIEW CONCURRENTLY md;
--> ERROR 23505
TABLE md;
--> 1|1
--> NULL|1
--> NULL|1
ALTER TABLE d ALTER b TYPE bigint;
--> ERROR 0A000
ALTER TABLE d DROP b CASCADE;
TABLE md;
--> ERROR 42P01

-- The query runs as the owner, with a safe search path.
CREATE USER matview_owner;
CREATE USER matview_keeper;
CREATE FUNCTION who() RETURNS text LANGUAGE sql AS $$ SELECT current_user || ' ' || current_setting('search_path') $$;
CREATE MATERIALIZED VIEW whose AS SELECT who(), current_user::text AS name, count(*) FROM d;
--> COUNT 1
ALTER MATERIALIZED VIEW whose OWNER TO matview_owner;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
GRANT SELECT ON d TO matview_owner;
GRANT SELECT ON whose TO matview_keeper;
SET ROLE matview_keeper;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
RESET ROLE;
GRANT MAINTAIN ON whose TO matview_keeper;
SET ROLE matview_keeper;
REFRESH MATERIALIZED VIEW whose;
SELECT *, current_user FROM whose;
--> matview_owner pg_catalog, pg_temp|matview_owner|4|matview_keeper
RESET ROLE;
CREATE OR REPLACE FUNCTION who() RETURNS text LANGUAGE sql AS $$ SELECT set_config('role', 'none', false) $$;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
CREATE OR REPLACE FUNCTION who() RETURNS text LANGUAGE plpgsql AS $$ BEGIN CREATE TEMP TABLE d (a int); RETURN ''; END $$;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
CREATE OR REPLACE FUNCTION who() RETURNS text LANGUAGE plpgsql AS $$ BEGIN EXECUTE 'PREPARE p AS SELECT 1'; RETURN ''; END $$;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
CREATE OR REPLACE FUNCTION who() RETURNS text LANGUAGE plpgsql AS $$ BEGIN SET search_path = other; SET lock_timeout = '3h'; RETURN ''; END $$;
REFRESH MATERIALIZED VIEW whose;
SELECT current_schema, current_setting('lock_timeout') = '3h';
--> public|false
-- A deferred trigger would run after the restrictions have ended.
CREATE TABLE later (a int);
GRANT INSERT ON later TO PUBLIC;
CREATE FUNCTION nothing() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
CREATE CONSTRAINT TRIGGER later AFTER INSERT ON later INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION nothing();
CREATE OR REPLACE FUNCTION who() RETURNS text LANGUAGE sql AS $$ INSERT INTO public.later VALUES (1) RETURNING '' $$;
REFRESH MATERIALIZED VIEW whose;
--> ERROR 42501
REFRESH MATERIALIZED VIEW d;
--> ERROR 0A000
DROP FUNCTION who;
--> ERROR 2BP01
DROP OWNED BY matview_owner, matview_keeper;
DROP USER matview_owner, matview_keeper;
DROP TYPE kind CASCADE;
SELECT count(*) FROM pg_matviews;
--> 0

-- During a refresh, the query's functions see the old rows.
CREATE FUNCTION previous() RETURNS bigint LANGUAGE sql AS 'SELECT 0::bigint';
DO $$ BEGIN EXECUTE 'EXPLAIN ANALYZE CREATE MATERIALIZED VIEW own AS SELECT g, previous() FROM generate_series(1, 2) g'; END $$;
CREATE UNIQUE INDEX ON own (g);
CREATE OR REPLACE FUNCTION previous() RETURNS bigint LANGUAGE sql AS 'SELECT sum(g + previous)::bigint FROM public.own';
REFRESH MATERIALIZED VIEW own;
REFRESH MATERIALIZED VIEW CONCURRENTLY own;
SELECT * FROM own ORDER BY g;
--> 1|9
--> 2|9

-- CONCURRENTLY keeps, changes, adds and removes rows.
CREATE TABLE stock (id int, code text, price numeric, note text);
INSERT INTO stock VALUES (1, 'a', 1.0, repeat('x', 5000)), (2, 'b', 2, NULL), (3, 'c', 3, repeat('y', 5000)), (4, 'd', 4, ''), (NULL, NULL, 5, ''), (NULL, NULL, 6, '');
--> COUNT 6
CREATE MATERIALIZED VIEW stock_copy AS SELECT * FROM stock;
--> COUNT 6
CREATE UNIQUE INDEX ON stock_copy (id);
CREATE UNIQUE INDEX ON stock_copy (code);
UPDATE stock SET price = 1.00 WHERE id = 1;
--> COUNT 1
UPDATE stock SET id = 5 WHERE id = 4;
--> COUNT 1
DELETE FROM stock WHERE price = 5;
--> COUNT 1
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
SELECT id, code, price::text, length(note) FROM stock_copy ORDER BY id;
--> 1|a|1.00|5000
--> 2|b|2|NULL
--> 3|c|3|5000
--> 5|d|4|0
--> NULL|NULL|6|0
BEGIN;
UPDATE stock SET code = translate(code, 'ab', 'ba');
--> COUNT 5
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
SAVEPOINT s;
DELETE FROM stock;
--> COUNT 5
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
SELECT count(*) FROM stock_copy;
--> 0
ROLLBACK TO s;
UPDATE stock SET note = 'z' WHERE id = 1;
--> COUNT 1
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
COMMIT;
SELECT id, code, length(note) FROM stock_copy WHERE code >= 'a' ORDER BY code;
--> 2|a|NULL
--> 1|b|1
--> 3|c|5000
--> 5|d|0
INSERT INTO stock VALUES (3, 'e', 0, '');
--> COUNT 1
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
--> ERROR 23505
UPDATE stock SET id = 6, code = 'c' WHERE code = 'e';
--> COUNT 1
REFRESH MATERIALIZED VIEW CONCURRENTLY stock_copy;
--> ERROR 23505
