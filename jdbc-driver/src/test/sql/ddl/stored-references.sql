-- Stored SQL follows the renaming of fields.
CREATE TYPE pt AS (x int, y int);
CREATE TABLE t (id int, p pt CHECK ((p).x > 0));
CREATE UNIQUE INDEX by_y ON t (((p).y));
INSERT INTO t VALUES (1, '(2,3)');
--> COUNT 1
CREATE VIEW fields AS SELECT x, y, id FROM (SELECT (p).*, (s.t).id FROM (SELECT t, p FROM t) s) s;
CREATE VIEW unnested AS SELECT y FROM t, unnest(ARRAY[p]);
CREATE FUNCTION first(p pt) RETURNS int BEGIN ATOMIC SELECT x FROM (SELECT p.*) s; END;
CREATE FUNCTION second(p pt, n int) RETURNS int BEGIN ATOMIC SELECT s.y + s.n FROM (SELECT second.p.y, second.n) s; END;
CREATE PROCEDURE shift() BEGIN ATOMIC UPDATE t SET p.x = x(p) + 10; END;
ALTER TYPE pt RENAME ATTRIBUTE y TO id;
ALTER TYPE pt RENAME ATTRIBUTE x TO y;
ALTER FUNCTION second RENAME TO s;
CALL shift();
DROP PROCEDURE shift;
ALTER TABLE t RENAME id TO "order";
-- @reopen
SELECT *, first(p), s(p, 100) FROM t, fields, unnested;
--> 1|(12,3)|12|3|1|3|12|103
INSERT INTO t VALUES (2, '(0,4)');
--> ERROR 23514
INSERT INTO t VALUES (2, '(1,3)');
--> ERROR 23505
SELECT pg_get_indexdef('by_y'::regclass), pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 't_p_check';
--> CREATE UNIQUE INDEX by_y ON public.t USING btree (((p).id))|CHECK (((p).y > 0))

-- A function in FROM keeps its columns.
CREATE TABLE covered (a int, b int);
INSERT INTO covered VALUES (1, 2);
--> COUNT 1
CREATE FUNCTION covered_rows() RETURNS SETOF covered LANGUAGE sql AS 'SELECT * FROM covered';
CREATE FUNCTION zipped() RETURNS int RETURN 7;
CREATE VIEW by_position AS SELECT y, n FROM covered_rows() WITH ORDINALITY r (x, y, n);
CREATE VIEW whole AS SELECT to_jsonb(p) FROM jsonb_populate_record(NULL::covered, '{"b":4}') p;
CREATE VIEW zipped_rows AS SELECT * FROM ROWS FROM (generate_series(2, 2), zipped());
ALTER TABLE covered DROP a, ADD p int;
ALTER FUNCTION zipped RENAME TO unzipped;
SELECT * FROM by_position, whole, zipped_rows;
--> 2|1|{"b": 4, "p": null}|2|7

-- One of two overloads, which an index also uses
CREATE FUNCTION size(n int) RETURNS int IMMUTABLE RETURN abs(n);
CREATE FUNCTION size(s text) RETURNS int IMMUTABLE RETURN length(s);
CREATE VIEW sizes AS SELECT size(-5), size('ab') AS other;
CREATE UNIQUE INDEX by_size ON covered (size(b));
CREATE TABLE copied (extra int, more int, LIKE covered INCLUDING INDEXES);
ALTER FUNCTION size(int) RENAME TO magnitude;
ALTER TABLE copied RENAME b TO c;
-- @reopen
SELECT * FROM sizes;
--> 5|2
INSERT INTO covered VALUES (-2);
--> ERROR 23505
SELECT indexdef FROM pg_indexes WHERE tablename IN ('covered', 'copied');
--> CREATE UNIQUE INDEX by_size ON public.covered USING btree (magnitude(b))
--> CREATE UNIQUE INDEX copied_size_idx ON public.copied USING btree (magnitude(c))

-- Tables that had the same name
CREATE SCHEMA other;
CREATE TABLE other.covered (z int);
INSERT INTO other.covered VALUES (9);
--> COUNT 1
CREATE VIEW namesakes AS SELECT b, z FROM public.covered, other.covered;
ALTER TABLE other.covered RENAME z TO b;
SELECT * FROM namesakes;
--> 2|9
