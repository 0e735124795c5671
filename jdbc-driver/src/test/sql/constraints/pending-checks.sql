-- DDL on tables whose deferred key checks have not run yet.
CREATE TABLE shelf (id int PRIMARY KEY, place int UNIQUE INITIALLY DEFERRED);
CREATE TABLE book (id int PRIMARY KEY, shelf int REFERENCES shelf INITIALLY DEFERRED);
INSERT INTO shelf VALUES (1, 1), (2, 2);
--> COUNT 2
CREATE FUNCTION attempt(change text, ddl text) RETURNS text LANGUAGE plpgsql AS $$
BEGIN EXECUTE change; EXECUTE ddl; RAISE SQLSTATE 'ALLOW'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;
SELECT ddl, attempt('INSERT INTO book VALUES (1, 1)', ddl) FROM unnest(ARRAY[
    'ALTER TABLE book ADD title text', 'ALTER TABLE book RENAME id TO code', 'ALTER TABLE shelf ADD room text',
    'CREATE INDEX ON book (shelf)', 'DROP TABLE book', 'TRUNCATE book',
    'SET CONSTRAINTS ALL IMMEDIATE; TRUNCATE book', 'SET CONSTRAINTS book_shelf_fkey IMMEDIATE; DROP TABLE book']) ddl;
--> ALTER TABLE book ADD title text|55006
--> ALTER TABLE book RENAME id TO code|ALLOW
--> ALTER TABLE shelf ADD room text|ALLOW
--> CREATE INDEX ON book (shelf)|55006
--> DROP TABLE book|55006
--> SET CONSTRAINTS ALL IMMEDIATE; TRUNCATE book|ALLOW
--> SET CONSTRAINTS book_shelf_fkey IMMEDIATE; DROP TABLE book|ALLOW
--> TRUNCATE book|55006
SELECT ddl, attempt('DELETE FROM shelf WHERE id = 2', ddl) FROM unnest(ARRAY[
    'ALTER TABLE book ADD title text', 'ALTER TABLE book DROP CONSTRAINT book_shelf_fkey',
    'ALTER TABLE shelf ADD room text', 'DROP TABLE book']) ddl;
--> ALTER TABLE book ADD title text|ALLOW
--> ALTER TABLE book DROP CONSTRAINT book_shelf_fkey|55006
--> ALTER TABLE shelf ADD room text|55006
--> DROP TABLE book|ALLOW
-- A unique key has a pending check only after a duplicate.
SELECT change, attempt(change, 'ALTER TABLE shelf ADD room text') FROM unnest(ARRAY[
    'INSERT INTO shelf VALUES (3, 3)', 'INSERT INTO shelf VALUES (3, 1)', 'INSERT INTO shelf VALUES (3, 3), (4, 3)',
    'UPDATE shelf SET place = place', 'UPDATE shelf SET place = 3 - place',
    'UPDATE shelf SET place = 3 - place; SET CONSTRAINTS shelf_place_key IMMEDIATE']) change;
--> INSERT INTO shelf VALUES (3, 1)|55006
--> INSERT INTO shelf VALUES (3, 3), (4, 3)|55006
--> INSERT INTO shelf VALUES (3, 3)|ALLOW
--> UPDATE shelf SET place = 3 - place; SET CONSTRAINTS shelf_place_key IMMEDIATE|ALLOW
--> UPDATE shelf SET place = 3 - place|55006
--> UPDATE shelf SET place = place|ALLOW
BEGIN;
SAVEPOINT empty;
INSERT INTO book VALUES (1, 1);
--> COUNT 1
ROLLBACK TO empty;
ALTER TABLE book ADD title text;
COMMIT;
-- The checks precede the ON COMMIT actions.
CREATE TEMP TABLE scratch (id int PRIMARY KEY INITIALLY DEFERRED) ON COMMIT DELETE ROWS;
INSERT INTO scratch VALUES (1), (1);
--> ERROR 23505
BEGIN;
CREATE TEMP TABLE owner (id int PRIMARY KEY) ON COMMIT DROP;
CREATE TEMP TABLE pet (owner int REFERENCES owner INITIALLY DEFERRED) ON COMMIT DROP;
INSERT INTO pet VALUES (1);
--> COUNT 1
INSERT INTO owner VALUES (1);
--> COUNT 1
COMMIT;
BEGIN;
CREATE TEMP TABLE owner (id int PRIMARY KEY) ON COMMIT DROP;
CREATE TEMP TABLE pet (owner int REFERENCES owner INITIALLY DEFERRED) ON COMMIT DROP;
INSERT INTO pet VALUES (1);
--> COUNT 1
COMMIT;
--> ERROR 23503
