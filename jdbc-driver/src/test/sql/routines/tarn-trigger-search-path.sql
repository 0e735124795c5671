-- A trigger that runs as another user does not find the caller's objects. In PostgreSQL, it does.
CREATE ROLE keeper;
CREATE ROLE caller;
CREATE SCHEMA shop AUTHORIZATION keeper;
CREATE SCHEMA shared AUTHORIZATION keeper;
CREATE SCHEMA mine AUTHORIZATION caller;
CREATE SCHEMA open;
GRANT ALL ON SCHEMA shop, open TO PUBLIC;
GRANT USAGE ON SCHEMA shared, mine TO PUBLIC;
CREATE FUNCTION public.label(text) RETURNS text RETURN 'real ' || $1;
SET ROLE keeper;
CREATE TABLE shared.log (what text);
CREATE TABLE shop.prefix AS SELECT 'row' AS word;
--> COUNT 1
CREATE FUNCTION shop.note() RETURNS trigger LANGUAGE plpgsql
    AS 'BEGIN INSERT INTO log SELECT label(lower(word) || old.id) FROM prefix; RETURN old; END';
CREATE FUNCTION shop.checked() RETURNS boolean LANGUAGE plpgsql AS 'BEGIN RETURN lower(''A'') = ''a''; END';
CREATE TABLE shop.parent (id int PRIMARY KEY);
CREATE TABLE shop.child (id int REFERENCES shop.parent ON DELETE CASCADE);
CREATE TABLE shop.orphan (id int REFERENCES shop.parent ON DELETE SET NULL CHECK (shop.checked()));
CREATE TRIGGER early BEFORE DELETE ON shop.child FOR EACH ROW EXECUTE FUNCTION shop.note();
CREATE TRIGGER late AFTER DELETE ON shop.child FOR EACH ROW EXECUTE FUNCTION shop.note();
CREATE CONSTRAINT TRIGGER last AFTER DELETE ON shop.child INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION shop.note();
INSERT INTO shop.parent VALUES (1), (2);
--> COUNT 2
INSERT INTO shop.child VALUES (1), (2);
--> COUNT 2
INSERT INTO shop.orphan VALUES (1);
--> COUNT 1
GRANT SELECT, DELETE ON shop.parent TO caller;
SET ROLE caller;
CREATE FUNCTION mine.label(text) RETURNS text RETURN 'forged';
CREATE FUNCTION open.lower(text) RETURNS text RETURN 'forged';
CREATE TEMP TABLE log (what text);
GRANT ALL ON log TO PUBLIC;
SET search_path = mine, open, pg_catalog, shop, shared, public;
DELETE FROM parent WHERE id = 1;
--> COUNT 1
SET search_path = shop, public;
DELETE FROM parent WHERE id = 2;
--> ERROR 42P01
SELECT count(*), current_setting('search_path') FROM log;
--> 0|shop, public
RESET ROLE;
SELECT * FROM shared.log;
--> real row1
--> real row1
--> real row1

-- A caller who has the owner's privileges gains nothing, and keeps the whole path.
DELETE FROM parent WHERE id = 2;
--> COUNT 1
SELECT count(*) FROM log;
--> 3
