-- Deliberate differences in data definition
CREATE TABLE t (a int, b int);
INSERT INTO t VALUES (1, 2);
--> COUNT 1
ALTER TABLE t ALTER a TYPE int USING b, ALTER b TYPE int USING a;
--> ERROR 0A000
CREATE TABLE pairs (a int, b int, PRIMARY KEY (a, b), FOREIGN KEY (a, a) REFERENCES pairs ON UPDATE CASCADE);
--> ERROR 0A000
CREATE VIEW v AS SELECT a FROM t;
CREATE VIEW w AS SELECT a FROM v;
CREATE OR REPLACE VIEW v AS SELECT a FROM w;
--> ERROR 42P17
SET standard_conforming_strings = off;
--> ERROR 0A000
SET transform_null_equals = on;
--> ERROR 0A000
CREATE EXTENSION IF NOT EXISTS "uuid-ossp" WITH SCHEMA public;
COMMENT ON EXTENSION "uuid-ossp" IS 'UUID functions';
ALTER TABLE t ADD id uuid DEFAULT public.uuid_generate_v4();

-- CHECK TABLE converts the values of a foreign key.
CREATE TABLE p (id numeric(5,2) PRIMARY KEY);
INSERT INTO p VALUES (1);
--> COUNT 1
ALTER TABLE t ADD CONSTRAINT fk FOREIGN KEY (a) REFERENCES p;
CHECK TABLE t;
--> OK|fk|1|foreign key
--> OK|fk|1|index
--> OK|t|1|rows

CREATE TABLE copied_with_option WITH (engine = nonsense) AS SELECT 1 AS a;
--> ERROR 22023
CREATE TABLE copied_with_option WITH (engine = memory) AS SELECT 1 AS a;
--> COUNT 1

-- The volatile defaults of one statement are computed one column after another.
CREATE TABLE filled (a int);
CREATE SEQUENCE shared;
ALTER TABLE filled ADD b int DEFAULT nextval('shared'), ADD c int DEFAULT currval('shared');
--> ERROR 0A000

-- CHECK TABLE does not rely on a NOT VALID constraint.
CREATE TABLE violated (a int, b int);
CREATE INDEX violated_a ON violated (a);
CREATE TABLE keys (k int PRIMARY KEY);
INSERT INTO violated VALUES (-1, NULL);
--> COUNT 1
ALTER TABLE violated ADD CHECK (a > 0) NOT VALID, ADD NOT NULL b NOT VALID, ADD FOREIGN KEY (a) REFERENCES keys NOT VALID;
CHECK TABLE violated;
--> OK|violated_a|1|index
--> OK|violated|1|rows

-- PostgreSQL reports an internal error for these options.
CREATE SEQUENCE persistent LOGGED;
--> ERROR 42601
ALTER SEQUENCE IF EXISTS persistent UNLOGGED;
--> ERROR 42601

-- Constructs whose text in PostgreSQL would not restore
CREATE TABLE unprintable (a int, b bool);
CREATE VIEW unprinted AS SELECT ROW(a)::record = ROW(1) FROM unprintable;
--> ERROR 0A000
CREATE VIEW unprinted AS SELECT ROW(ROW(1)) IN (SELECT ROW(1));
--> ERROR 0A000
CREATE VIEW unprinted AS SELECT indkey IN ('1', '2 3') FROM pg_index;
--> ERROR 0A000
CREATE VIEW unprinted AS SELECT max(a) FROM (unprintable x FULL JOIN unprintable y USING (a)) j;
--> ERROR 0A000
CREATE VIEW unprinted AS SELECT count(j) FROM (unprintable x JOIN unprintable y USING (a, b)) j;
--> ERROR 0A000
ALTER TABLE unprintable ADD CHECK ((a, (a, b)) <> (1, (1, true)));
--> ERROR 0A000
CREATE FUNCTION unprinted(a int) RETURNS bool RETURN ROW(a)::record = ROW(1);
--> ERROR 0A000
ALTER TABLE unprintable ALTER b TYPE bool USING ROW(a)::record = ROW(1);

CREATE TABLE collated_keys (s varchar);
CREATE INDEX ON collated_keys (((s COLLATE "C")::text));
--> ERROR 0A000
CREATE INDEX ON collated_keys ((s::text) COLLATE "C");
