-- A routine keeps the first values of literals that depend on the clock or the session, until the statement is analyzed
-- again. Most cases alternate DateStyle, so the month of '01/02/2020' shows when the literal was read.
CREATE TABLE t (id INT PRIMARY KEY, d DATE);
CREATE TABLE u (id INT PRIMARY KEY, d DATE);
CREATE TABLE log (d DATE);
INSERT INTO t VALUES (1, '2020-01-02'), (2, '2020-02-01');
--> COUNT 2
CREATE FUNCTION month(d DATE) RETURNS INT LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN RETURN extract(month FROM d); END $$;
CREATE FUNCTION typed() RETURNS INT LANGUAGE plpgsql AS $$ BEGIN RETURN extract(month FROM DATE '01/02/2020'); END $$;
CREATE FUNCTION assigned() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE d DATE; BEGIN d := '01/02/2020'; RETURN month(d); END $$;
CREATE FUNCTION declared() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE d DATE := '01/02/2020'; BEGIN RETURN month(d); END $$;
CREATE FUNCTION returned() RETURNS DATE LANGUAGE plpgsql AS $$ BEGIN RETURN '01/02/2020'; END $$;
CREATE FUNCTION field() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE r u; BEGIN r.d := '01/02/2020'; RETURN month(r.d); END $$;
CREATE FUNCTION element() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE a DATE[]; BEGIN a[1] := '01/02/2020'; RETURN month(a[1]); END $$;
CREATE FUNCTION whole() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE a DATE[]; BEGIN a := '{01/02/2020}'; RETURN month(a[1]); END $$;
CREATE FUNCTION queried() RETURNS INT LANGUAGE plpgsql AS $$ BEGIN RETURN (SELECT id FROM t WHERE d = '01/02/2020'); END $$;
CREATE FUNCTION scanned() RETURNS INT LANGUAGE plpgsql AS $$
DECLARE c CURSOR FOR SELECT id FROM t WHERE d = '01/02/2020'; BEGIN FOR r IN c LOOP RETURN r.id; END LOOP; END $$;
CREATE FUNCTION dynamic() RETURNS INT LANGUAGE plpgsql AS $$
DECLARE n INT; BEGIN EXECUTE 'SELECT id FROM t WHERE d = ''01/02/2020''' INTO n; RETURN n; END $$;
CREATE FUNCTION quoted() RETURNS INT LANGUAGE sql AS $$ SELECT id FROM t WHERE d = '01/02/2020' $$;
CREATE FUNCTION unquoted() RETURNS INT BEGIN ATOMIC SELECT id FROM t WHERE d = '01/02/2020'; END;
CREATE FUNCTION branch(b BOOLEAN) RETURNS INT LANGUAGE plpgsql AS $$
BEGIN IF b THEN RETURN month('01/02/2020'); ELSE RETURN month('01/02/2020'); END IF; END $$;
CREATE VIEW months AS SELECT typed(), assigned(), declared(), month(returned()) AS returned, field(), element(), whole(),
    queried(), scanned(), dynamic(), quoted(), unquoted();
SET DateStyle = 'ISO, DMY';
SELECT *, branch(true) FROM months;
--> 2|2|2|2|2|2|2|2|2|2|2|1|2
SET DateStyle = 'ISO, MDY';
SELECT *, branch(true), branch(false) FROM months;
--> 2|2|1|1|2|2|2|2|2|1|2|1|2|1

-- Changes to other objects and to the size of a table have no effect.
CREATE TABLE other (id INT);
INSERT INTO t SELECT i, '2000-01-01' FROM generate_series(3, 600) i;
--> COUNT 598
SELECT * FROM months;
--> 2|2|1|1|2|2|2|2|2|1|2|1
BEGIN;
DROP TABLE other;
SELECT * FROM months;
--> 2|2|1|1|2|2|2|2|2|1|2|1
ROLLBACK;
SELECT * FROM months;
--> 2|2|1|1|2|2|2|2|2|1|2|1

-- A change to a table affects the statements that use it.
ALTER TABLE t ADD COLUMN extra INT;
SELECT * FROM months;
--> 2|2|1|1|2|2|2|1|1|1|1|1
SET DateStyle = 'ISO, DMY';
BEGIN;
ALTER TABLE t DROP COLUMN extra;
SELECT * FROM months;
--> 2|2|2|2|2|2|2|2|2|2|2|1
ROLLBACK;
SET DateStyle = 'ISO, MDY';
SELECT * FROM months;
--> 2|2|1|1|2|2|2|1|1|1|1|1

-- Replacing or altering a routine affects its statements and the statements that call it.
CREATE OR REPLACE FUNCTION typed() RETURNS INT LANGUAGE plpgsql AS $$ BEGIN RETURN extract(month FROM DATE '01/02/2021'); END $$;
ALTER FUNCTION assigned() COST 5;
SELECT *, branch(true) FROM months;
--> 1|1|1|1|2|2|2|1|1|1|1|1|2
ALTER FUNCTION month(DATE) COST 5;
SELECT branch(true);
--> 1
SET DateStyle = 'ISO, DMY';
CREATE OR REPLACE FUNCTION typed() RETURNS INT LANGUAGE plpgsql AS $$ BEGIN RETURN extract(month FROM DATE '01/02/2021'); END $$;
SELECT typed();
--> 2

-- Each change of the search path counts, if the statement runs with it.
SET search_path = pg_catalog, public;
SELECT * FROM months;
--> 2|2|2|2|2|2|2|2|2|2|2|1
RESET search_path;
SET DateStyle = 'ISO, MDY';
SELECT * FROM months;
--> 1|1|1|1|1|1|1|1|1|1|1|1
SET DateStyle = 'ISO, DMY';
DISCARD PLANS;
SELECT * FROM months;
--> 2|2|2|2|2|2|2|2|2|2|2|1
SET DateStyle = 'ISO, MDY';
CREATE SCHEMA s;
SELECT * FROM months;
--> 1|1|1|1|1|1|1|1|1|1|1|1

-- A trigger function has separate values for each trigger. A rollback keeps them.
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.d := DATE '01/02/2020'; RETURN NEW; END $$;
CREATE TRIGGER stamp BEFORE INSERT ON u FOR EACH ROW EXECUTE FUNCTION stamp();
CREATE TRIGGER stamp BEFORE INSERT ON log FOR EACH ROW EXECUTE FUNCTION stamp();
CREATE TRIGGER restamp BEFORE UPDATE ON u FOR EACH ROW EXECUTE FUNCTION stamp();
BEGIN;
INSERT INTO u VALUES (1) RETURNING month(d);
--> 1
ROLLBACK;
SET DateStyle = 'ISO, DMY';
INSERT INTO u VALUES (1) RETURNING month(d);
--> 1
INSERT INTO log DEFAULT VALUES RETURNING month(d);
--> 2
UPDATE u SET id = 2 RETURNING month(d);
--> 2
ALTER TABLE u ADD COLUMN extra INT;
INSERT INTO u VALUES (1) RETURNING month(d);
--> 1

-- A DO block keeps the values during one execution.
TRUNCATE log;
DROP TRIGGER stamp ON log;
DO $$ DECLARE style TEXT; BEGIN FOREACH style IN ARRAY '{DMY,MDY}'::text[] LOOP
    PERFORM set_config('DateStyle', style, false); INSERT INTO log VALUES ('01/02/2020'); COMMIT; END LOOP; END $$;
DO $$ DECLARE style TEXT; BEGIN FOREACH style IN ARRAY '{MDY,DMY}'::text[] LOOP
    PERFORM set_config('DateStyle', style, false); INSERT INTO log VALUES ('01/02/2020'); COMMIT; END LOOP; END $$;
SELECT month(d), count(*) FROM log GROUP BY 1 ORDER BY 1;
--> 1|2
--> 2|2

-- The clock, the time zone and the interval style.
CREATE FUNCTION others(OUT fresh BOOLEAN, OUT noon NUMERIC, OUT span NUMERIC) LANGUAGE plpgsql AS $$
BEGIN
    fresh := now() = 'now';
--> ERROR 42601
    noon := extract(epoch FROM TIMESTAMPTZ '1970-01-01 12:00');
--> ERROR 42601
    SELECT extract(epoch FROM INTERVAL '-1 2:00:00') INTO span;
--> COUNT 1
END $$;
--> ERROR 42601
SET TimeZone = 'UTC';
SELECT * FROM others();
--> ERROR 42883
SET TimeZone = 'Asia/Tokyo';
SET IntervalStyle = sql_standard;
SELECT * FROM others() WHERE pg_sleep(0.002) IS NOT NULL;
--> ERROR 42883

-- The commit of a new routine keeps its values. An inlined function has none.
CREATE TYPE labeled AS (label VARCHAR(3), d DATE);
CREATE FUNCTION inlined() RETURNS SETOF INT LANGUAGE sql STABLE AS $$ SELECT id FROM t WHERE d = '01/02/2020' $$;
PREPARE prepared AS SELECT month('01/02/2020');
BEGIN;
CREATE FUNCTION copied() RETURNS INT LANGUAGE plpgsql AS $$
DECLARE n INT; BEGIN CREATE TABLE copy AS SELECT DATE '01/02/2020' AS d; n := month(d) FROM copy; DROP TABLE copy; RETURN n; END $$;
CREATE FUNCTION composite() RETURNS INT LANGUAGE plpgsql AS $$ DECLARE r labeled; BEGIN r := '(a,01/02/2020)'; RETURN month(r.d); END $$;
SELECT copied(), composite(), * FROM inlined();
--> 2|2|2
COMMIT;
SET DateStyle = 'ISO, MDY';
SELECT copied(), composite(), * FROM inlined();
--> 2|2|1
EXECUTE prepared;
--> 2
DISCARD PLANS;
EXECUTE prepared;
--> 1
DO $$ DECLARE r labeled; BEGIN r := '(long,01/02/2020)'; END $$;
--> ERROR 22001
DO $$ DECLARE r u; BEGIN r.d := 'today'; ASSERT r.d = current_date; END $$;

-- Rolling back a change to a table does not restore the earlier values.
PREPARE lookup AS SELECT id FROM t WHERE d = '01/02/2020';
SET DateStyle = 'ISO, DMY';
BEGIN;
ALTER TABLE t DROP COLUMN extra;
EXECUTE lookup;
--> 2
ROLLBACK;
EXECUTE lookup;
--> 2
