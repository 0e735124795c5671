-- ON DELETE SET NULL and SET DEFAULT assign only the listed columns.
CREATE TABLE p (ten int, id int, PRIMARY KEY (ten, id));
CREATE TABLE c (junk int, ten int NOT NULL, p int, d int DEFAULT 0,
    CONSTRAINT k1 FOREIGN KEY (p, ten) REFERENCES p (id, ten) ON DELETE SET NULL (p, p) ON UPDATE CASCADE,
    CONSTRAINT k2 FOREIGN KEY (ten, d) REFERENCES p ON DELETE SET DEFAULT (d) DEFERRABLE INITIALLY DEFERRED);
CREATE TABLE fired (name text);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN INSERT INTO fired VALUES (TG_NAME); RETURN NULL; END $$;
INSERT INTO p VALUES (1, 0), (1, 2), (1, 3), (1, 4), (2, 2);
--> COUNT 5
INSERT INTO c VALUES (0, 1, 2, 3), (0, 1, 4, 4), (0, 2, 2, 2);
--> COUNT 3
DELETE FROM p WHERE ten = 1 AND id IN (2, 3);
--> COUNT 2
SELECT * FROM c;
--> 0|1|4|4
--> 0|1|NULL|0
--> 0|2|2|2
DELETE FROM p WHERE ten = 2;
--> ERROR 23503
DELETE FROM p WHERE id = 0;
--> ERROR 23503
SELECT conname, confdelsetcols, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f';
--> k1|{3}|FOREIGN KEY (p, ten) REFERENCES p(id, ten) ON UPDATE CASCADE ON DELETE SET NULL (p)
--> k2|{4}|FOREIGN KEY (ten, d) REFERENCES p(ten, id) ON DELETE SET DEFAULT (d) DEFERRABLE INITIALLY DEFERRED
ALTER TABLE c DROP junk;
ALTER TABLE c RENAME p TO "Parent";
ALTER TABLE c ALTER "Parent" TYPE smallint;
ALTER TABLE c ALTER CONSTRAINT k1 DEFERRABLE;
CREATE TRIGGER on_tenant AFTER UPDATE OF ten ON c FOR EACH ROW EXECUTE FUNCTION note();
CREATE TRIGGER on_parent AFTER UPDATE OF "Parent" ON c FOR EACH ROW EXECUTE FUNCTION note();
-- @reopen
SELECT conname, confdelsetcols, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f';
--> k1|{3}|FOREIGN KEY ("Parent", ten) REFERENCES p(id, ten) ON UPDATE CASCADE ON DELETE SET NULL ("Parent") DEFERRABLE
--> k2|{4}|FOREIGN KEY (ten, d) REFERENCES p(ten, id) ON DELETE SET DEFAULT (d) DEFERRABLE INITIALLY DEFERRED
SELECT constraint_name, delete_rule FROM information_schema.referential_constraints;
--> k1|SET NULL
--> k2|SET DEFAULT
DELETE FROM p WHERE id = 4;
--> COUNT 1
SELECT * FROM c;
--> 1|NULL|0
--> 1|NULL|0
--> 2|2|2
SELECT * FROM fired;
--> on_parent
ALTER TABLE c DROP "Parent" CASCADE;
SELECT conname, confdelsetcols FROM pg_constraint WHERE contype = 'f';
--> k2|{4}
-- ON UPDATE still assigns all columns.
CREATE TABLE e (ten int, p int);
INSERT INTO p VALUES (5, 5), (6, 6);
--> COUNT 2
INSERT INTO e VALUES (5, 5), (6, 6);
--> COUNT 2
ALTER TABLE e ADD FOREIGN KEY (ten, p) REFERENCES p ON UPDATE SET NULL ON DELETE SET NULL (ten);
UPDATE p SET id = 7 WHERE id = 5;
--> COUNT 1
DELETE FROM p WHERE id = 6;
--> COUNT 1
SELECT * FROM e;
--> NULL|6
--> NULL|NULL
ALTER TABLE e ADD CONSTRAINT both_columns FOREIGN KEY (ten, p) REFERENCES p ON DELETE SET NULL (p, ten) NOT VALID;
SELECT confdelsetcols, pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'both_columns';
--> {2,1}|FOREIGN KEY (ten, p) REFERENCES p(ten, id) ON DELETE SET NULL (p, ten) NOT VALID
CREATE TABLE tree (id int PRIMARY KEY, up int REFERENCES tree ON DELETE SET NULL (up));
CREATE TABLE bad (ten int, p int, x int, FOREIGN KEY (ten, p) REFERENCES p ON DELETE SET NULL (x));
--> ERROR 42P10
CREATE TABLE bad (ten int, p int, FOREIGN KEY (ten, p) REFERENCES p ON DELETE SET NULL (x));
--> ERROR 42703
CREATE TABLE bad (ten int, p int, FOREIGN KEY (ten, p) REFERENCES p ON UPDATE SET NULL (p));
--> ERROR 0A000
CREATE TABLE bad (ten int, p int, FOREIGN KEY (ten, p) REFERENCES p ON DELETE CASCADE (p));
--> ERROR 42601
CREATE TABLE bad (ten int GENERATED ALWAYS AS (1) STORED, p int, FOREIGN KEY (ten, p) REFERENCES p ON DELETE SET NULL (p));
--> ERROR 42601
