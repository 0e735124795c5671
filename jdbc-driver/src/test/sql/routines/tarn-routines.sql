-- Uses of stored functions that PostgreSQL accepts, but that could make an index or a stored call inconsistent.
CREATE TABLE t (id int PRIMARY KEY, s text, at timestamptz);
INSERT INTO t VALUES (1, 'A', '2020-01-01 00:00+00');
--> COUNT 1
CREATE FUNCTION reads(n int) RETURNS bigint IMMUTABLE RETURN (SELECT count(*) FROM t);

-- An index follows the functions that it calls indirectly.
CREATE FUNCTION fold(s anyelement) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT s';
CREATE FUNCTION key(s text) RETURNS text IMMUTABLE LANGUAGE sql AS $$ SELECT Fold (s) || '.' $$;
CREATE UNIQUE INDEX by_key ON t (key(s)) ONLINE;
CREATE OR REPLACE FUNCTION fold(s anyelement) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT lower(s)';
ALTER FUNCTION key SECURITY DEFINER;
-- @reopen
INSERT INTO t VALUES (2, 'a');
--> ERROR 23505
SELECT id FROM t WHERE key(s) = 'a.';
--> 1
DROP FUNCTION fold;
INSERT INTO t VALUES (2, 'b');
--> ERROR 42883
CREATE FUNCTION fold(s text) RETURNS text IMMUTABLE RETURN 'same';
INSERT INTO t VALUES (2, 'b');
--> ERROR 23505

-- Replacing a function rebuilds its indexes, whereas PostgreSQL keeps the old entries.
CREATE TABLE word (s text);
INSERT INTO word VALUES ('ab'), ('ac');
--> COUNT 2
CREATE FUNCTION stem(s text) RETURNS text IMMUTABLE RETURN s;
CREATE UNIQUE INDEX ON word (stem(s));
CREATE OR REPLACE FUNCTION stem(s text) RETURNS text IMMUTABLE RETURN left(s, 1);
--> ERROR 23505
CREATE OR REPLACE FUNCTION stem(s text) RETURNS text IMMUTABLE RETURN right(s, 1);
-- @reopen
INSERT INTO word VALUES ('xb');
--> ERROR 23505
SELECT s FROM word WHERE stem(s) = 'c';
--> ac

-- A job has no session, so it cannot call a function.
ALTER TABLE t ADD CHECK (reads(id) > 0) ONLINE;
--> ERROR 0A000
ALTER TABLE t ALTER s TYPE text USING key(s) ONLINE;
--> ERROR 0A000

CREATE FUNCTION anything() RETURNS record LANGUAGE sql AS 'SELECT 1, 2';
SELECT anything();
--> ERROR 0A000

-- Renaming a label rebuilds a unique index, whose function may return it.
CREATE TYPE answer AS ENUM ('yes');
CREATE FUNCTION spelled(a answer) RETURNS text IMMUTABLE RETURN a::text;
CREATE TABLE poll (a answer);
CREATE TABLE vote AS SELECT 'yes'::answer AS a;
--> COUNT 1
CREATE UNIQUE INDEX ON vote (spelled(a));
BEGIN;
ALTER TYPE answer RENAME VALUE 'yes' TO 'no';
INSERT INTO vote VALUES ('no');
--> ERROR 23505
ROLLBACK;

-- What one search path has resolved is not reused under another, which may be that of a SECURITY DEFINER function.
CREATE SCHEMA trusted;
CREATE SCHEMA hostile;
CREATE FUNCTION trusted.helper() RETURNS boolean RETURN true;
CREATE FUNCTION hostile.helper() RETURNS boolean RETURN false;
SET search_path = hostile, public;
CREATE FUNCTION public.wrapper() RETURNS boolean LANGUAGE sql AS 'SELECT helper()';
CREATE DOMAIN public.guarded AS int CHECK (wrapper());
CREATE FUNCTION public.declares() RETURNS int LANGUAGE plpgsql AS 'DECLARE v guarded := 1; BEGIN RETURN v; END';
CREATE FUNCTION public.skips() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER skips BEFORE INSERT ON poll FOR EACH ROW WHEN (wrapper()) EXECUTE FUNCTION skips();
SELECT declares();
--> ERROR 23514
INSERT INTO poll VALUES ('yes');
--> COUNT 1
SET search_path = trusted, public;
SELECT declares();
--> 1
INSERT INTO poll VALUES ('yes');
SELECT count(*) FROM poll;
--> 1
RESET search_path;

-- No dump could load a cycle through a materialized view.
CREATE VIEW seed AS SELECT 1 AS a;
CREATE MATERIALIZED VIEW grown AS SELECT a FROM seed;
--> COUNT 1
CREATE OR REPLACE VIEW seed AS SELECT a FROM grown;
--> ERROR 42P17

-- A function would see only the rows that have been rewritten so far.
CREATE TABLE amounts AS SELECT generate_series(1, 3) AS v;
--> COUNT 3
CREATE FUNCTION amount_total() RETURNS bigint LANGUAGE sql AS 'SELECT sum(v) FROM amounts';
ALTER TABLE amounts ADD total bigint DEFAULT amount_total();
--> ERROR 0A000
BEGIN;
ALTER TABLE amounts ALTER v TYPE bigint USING amount_total();
--> ERROR 0A000
ROLLBACK;
SELECT amount_total();
--> 6

-- DDL evaluates the existing expressions of a table or domain as their owner. PostgreSQL uses the current user.
CREATE ROLE author;
CREATE SCHEMA authored AUTHORIZATION author;
SET ROLE author;
CREATE TABLE authored.callers (place text, who text);
CREATE FUNCTION authored.observe(text, anyelement) RETURNS boolean LANGUAGE sql AS 'INSERT INTO authored.callers VALUES ($1, current_user) RETURNING true';
CREATE DOMAIN authored.observed AS int CHECK (authored.observe('column domain', VALUE));
CREATE DOMAIN authored.late AS int;
CREATE TABLE authored.t (a int CHECK (authored.observe('rewrite', a)), b authored.late, c authored.observed GENERATED ALWAYS AS (1) STORED);
INSERT INTO authored.t VALUES (1, 1);
--> COUNT 1
ALTER TABLE authored.t ADD CONSTRAINT later CHECK (authored.observe('validate', 1)) NOT VALID;
ALTER DOMAIN authored.late ADD CONSTRAINT later CHECK (authored.observe('domain', VALUE)) NOT VALID;
TRUNCATE authored.callers;
RESET ROLE;
ALTER TABLE authored.t ALTER a TYPE numeric USING CASE WHEN authored.observe('using', a) THEN a END;
ALTER TABLE authored.t VALIDATE CONSTRAINT later;
ALTER DOMAIN authored.late VALIDATE CONSTRAINT later;
ALTER TABLE authored.t ALTER c SET EXPRESSION AS (2);
SELECT * FROM authored.callers ORDER BY place;
--> column domain|author
--> domain|author
--> rewrite|author
--> using|tarn
--> validate|author
-- The owner can leave nothing in the session.
CREATE OR REPLACE FUNCTION authored.observe(text, anyelement) RETURNS boolean LANGUAGE sql AS $$ SELECT set_config('search_path', 'authored', false) <> '' $$;
ALTER TABLE authored.t ALTER a TYPE int;
SELECT current_schema;
--> public
CREATE OR REPLACE FUNCTION authored.observe(text, anyelement) RETURNS boolean LANGUAGE sql AS 'CREATE TEMP TABLE decoy (a int); SELECT true';
ALTER TABLE authored.t ALTER a TYPE numeric;
--> ERROR 42501
