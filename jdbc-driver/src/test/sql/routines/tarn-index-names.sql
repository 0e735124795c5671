-- Neither a rename nor a new overload changes the meaning of an index.
CREATE TYPE c AS (a int, b int);
CREATE TABLE k (x c, g int GENERATED ALWAYS AS (a(x)) STORED);
CREATE UNIQUE INDEX ON k (a(x));
INSERT INTO k VALUES (ROW(7, 2));
--> COUNT 1
ALTER TYPE c RENAME ATTRIBUTE a TO num_nulls;
INSERT INTO k VALUES (ROW(7, 2));
--> ERROR 23505
INSERT INTO k VALUES (ROW(8, 2)) RETURNING g;
--> 8
CREATE TABLE u (a varchar);
INSERT INTO u VALUES ('A');
--> COUNT 1
CREATE FUNCTION f(s text) RETURNS text IMMUTABLE RETURN s;
CREATE UNIQUE INDEX ON u (f(lower(a)));
CREATE FUNCTION lower(s varchar) RETURNS text IMMUTABLE RETURN s || '!';
CREATE OR REPLACE FUNCTION f(s text) RETURNS text IMMUTABLE RETURN s || '';
INSERT INTO u VALUES ('a');
--> ERROR 23505
