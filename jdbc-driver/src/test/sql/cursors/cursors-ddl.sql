-- DDL on tables that a cursor, a loop or an enclosing statement of the session is reading.
CREATE TABLE shelf (id int PRIMARY KEY);
CREATE TABLE book (id int PRIMARY KEY, pages int, shelf int REFERENCES shelf);
CREATE TABLE loan (book int CONSTRAINT lent REFERENCES book, days int);
INSERT INTO book VALUES (1, 10), (2, 20), (3, 30);
--> COUNT 3
CREATE VIEW titles AS SELECT id FROM book;
CREATE MATERIALIZED VIEW totals AS SELECT 1 AS n;
--> COUNT 1
CREATE FUNCTION attempt(ddl text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN EXECUTE ddl; RAISE SQLSTATE 'ALLOW'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;
CREATE FUNCTION with_readers(ddl text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE c CURSOR FOR SELECT * FROM titles, totals; r record; states text; BEGIN
    OPEN c; states := attempt(ddl); CLOSE c; FOR r IN SELECT * FROM titles, totals LOOP states := states || ' ' || attempt(ddl); EXIT; END LOOP; states := states || ' ' || (SELECT attempt(ddl) FROM titles, totals LIMIT 1); RETURN states || ' ' || attempt(ddl); END $$;
SELECT ddl, with_readers(ddl) FROM unnest(ARRAY[
    'ALTER TABLE book ADD title text', 'ALTER TABLE book ALTER pages SET DEFAULT 1', 'CREATE INDEX ON book (pages)',
    'ALTER TABLE book OWNER TO CURRENT_USER', 'DROP TABLE book CASCADE', 'TRUNCATE shelf CASCADE',
    'ALTER TABLE loan DROP CONSTRAINT lent', 'REFRESH MATERIALIZED VIEW totals', 'DROP MATERIALIZED VIEW totals',
    'ALTER TABLE book RENAME TO tome', 'ALTER TABLE book RENAME pages TO sheets', 'DROP VIEW titles', 'DROP TABLE loan',
    'DROP TABLE shelf CASCADE', 'ALTER TABLE shelf ADD FOREIGN KEY (id) REFERENCES book', 'LOCK book']) ddl;
--> ALTER TABLE book ADD title text|55006 55006 55006 ALLOW
--> ALTER TABLE book ALTER pages SET DEFAULT 1|55006 55006 55006 ALLOW
--> ALTER TABLE book OWNER TO CURRENT_USER|55006 55006 55006 ALLOW
--> ALTER TABLE book RENAME TO tome|ALLOW ALLOW ALLOW ALLOW
--> ALTER TABLE book RENAME pages TO sheets|ALLOW ALLOW ALLOW ALLOW
--> ALTER TABLE loan DROP CONSTRAINT lent|55006 55006 55006 ALLOW
--> ALTER TABLE shelf ADD FOREIGN KEY (id) REFERENCES book|ALLOW ALLOW ALLOW ALLOW
--> CREATE INDEX ON book (pages)|55006 55006 55006 ALLOW
--> DROP MATERIALIZED VIEW totals|55006 55006 55006 ALLOW
--> DROP TABLE book CASCADE|55006 55006 55006 ALLOW
--> DROP TABLE loan|ALLOW ALLOW ALLOW ALLOW
--> DROP TABLE shelf CASCADE|ALLOW ALLOW ALLOW ALLOW
--> DROP VIEW titles|ALLOW ALLOW ALLOW ALLOW
--> LOCK book|ALLOW ALLOW ALLOW ALLOW
--> REFRESH MATERIALIZED VIEW totals|55006 55006 55006 ALLOW
--> TRUNCATE shelf CASCADE|55006 55006 55006 ALLOW

-- A cursor uses its tables until it is closed, even after its last row.
BEGIN;
DECLARE c CURSOR FOR SELECT id FROM book;
MOVE ALL IN c;
--> COUNT 3
SELECT attempt('TRUNCATE book, loan');
--> 55006
SAVEPOINT s;
ALTER TABLE book DROP pages;
--> ERROR 55006
ROLLBACK TO s;
CLOSE c;
DECLARE d CURSOR FOR SELECT id FROM book;
ROLLBACK TO s;
CLOSE ALL;
SELECT attempt('TRUNCATE book, loan');
--> ALLOW
DECLARE held CURSOR WITH HOLD FOR SELECT id FROM book ORDER BY id;
SELECT attempt('TRUNCATE book, loan');
--> 55006
COMMIT;
ALTER TABLE book ADD title text;
FETCH 2 FROM held;
--> 1
--> 2
CLOSE held;

-- The end of a transaction releases the tables of cursors and loops.
BEGIN;
CREATE TEMPORARY TABLE scratch ON COMMIT DROP AS SELECT 1 AS n;
--> COUNT 1
DECLARE c CURSOR FOR TABLE scratch;
COMMIT;
DO $$ DECLARE r record; BEGIN
    FOR r IN SELECT id FROM book LOOP COMMIT; EXECUTE format('ALTER TABLE book ADD c%s int', r.id); END LOOP; END $$;
SELECT c1, c2, c3 FROM book WHERE id = 1;
--> NULL|NULL|NULL
-- A loop over the result of a write, or over a catalog, holds no table.
DO $$ DECLARE r record; BEGIN
    FOR r IN DELETE FROM book WHERE id = 3 RETURNING id LOOP ALTER TABLE book ALTER pages SET DEFAULT 0; END LOOP; FOR r IN SELECT attname FROM pg_attribute WHERE attrelid = 'book'::regclass AND attname LIKE 'c_' LOOP
        EXECUTE format('ALTER TABLE book DROP %I', r.attname); END LOOP; END $$;
TABLE book;
--> 1|10|NULL|NULL
--> 2|20|NULL|NULL
