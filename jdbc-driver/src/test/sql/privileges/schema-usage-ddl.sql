-- DDL that binds stored SQL again needs no USAGE on the schemas in it.
CREATE ROLE rebinder;
CREATE SCHEMA h;
CREATE SEQUENCE h.q;
CREATE TYPE h.e AS ENUM ('a');
CREATE FUNCTION h.f(bigint) RETURNS int IMMUTABLE RETURN 1;
CREATE DOMAIN d AS int DEFAULT nextval('h.q') CHECK (h.f(VALUE) = 1);
CREATE TABLE p (i int DEFAULT nextval('h.q') CHECK (h.f(i) = 1), e h.e DEFAULT 'a'::h.e CHECK (e = 'a'::h.e), k int, g int GENERATED ALWAYS AS (h.f(k)) STORED);
CREATE INDEX ON p (h.f(i));
GRANT ALL ON p, h.q TO rebinder;
GRANT ALL ON SCHEMA public TO rebinder;
CREATE TABLE t (i int GENERATED ALWAYS AS IDENTITY, x int);
CREATE VIEW v AS SELECT * FROM t;
GRANT ALL ON v TO rebinder;
SET ROLE rebinder;
CREATE TABLE plain (LIKE p);
CREATE TABLE l (LIKE p INCLUDING ALL);
CREATE TABLE denied (LIKE p, z int DEFAULT nextval('h.q'));
--> ERROR 42501
CREATE TABLE denied (LIKE p, z h.e);
--> ERROR 42501
INSERT INTO l DEFAULT VALUES;
--> COUNT 1
-- Checks and indexes are the exception when the type of their column changes.
ALTER TABLE l ALTER i TYPE bigint;
--> ERROR 42501
ALTER TABLE l DROP CONSTRAINT p_i_check;
ALTER TABLE l ALTER i TYPE bigint;
--> ERROR 42501
DROP INDEX l_f_idx;
ALTER TABLE l ALTER i TYPE bigint;
ALTER TABLE l ALTER i TYPE int USING i + 1;
ALTER TABLE l ALTER g TYPE bigint;
ALTER TABLE l ALTER i TYPE int USING nextval('h.q');
--> ERROR 42501
ALTER TABLE l ADD z int DEFAULT nextval('h.q');
--> ERROR 42501
ALTER TABLE l ADD n d;
ALTER TABLE l ADD id int GENERATED ALWAYS AS IDENTITY;
ALTER TABLE l RENAME i TO j;
ALTER TABLE l RENAME TO m;
CREATE DOMAIN d2 AS d;
REINDEX (VERBOSE false) TABLE m;
TABLE m;
--> 2|a|NULL|1|2|1
-- An identity column needs no privilege on its sequence, and grants none.
INSERT INTO v (x) VALUES (1);
--> COUNT 1
UPDATE v SET i = DEFAULT;
--> ERROR 428C9
INSERT INTO v VALUES (DEFAULT, 2), (DEFAULT, 3);
--> COUNT 2
SELECT * FROM v ORDER BY 1;
--> 1|1
--> 2|2
--> 3|3
SELECT nextval('t_i_seq');
--> ERROR 42501
SELECT "$next_identity"('t_i_seq');
--> ERROR 42883
SELECT pg_catalog."$next_identity"('t_i_seq');
--> ERROR 42883
SELECT * FROM "$next_identity"('t_i_seq');
--> ERROR 42883
SELECT ('t_i_seq'::text)."$next_identity";
--> ERROR 42809
RESET ROLE;
GRANT ALL ON t TO rebinder;
SET ROLE rebinder;
SELECT nextval('t_i_seq');
--> ERROR 42501
RESET ROLE;
DROP OWNED BY rebinder;
DROP ROLE rebinder;
