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

-- A row constructor in an expression of a table lists its values when it is stored.
CREATE TYPE starred_pair AS (x int, y int);
CREATE FUNCTION starred_sum(p starred_pair) RETURNS int IMMUTABLE RETURN p.x + p.y;
CREATE TABLE starred (a int, r starred_pair, CONSTRAINT star_1 CHECK (ROW(starred.*) IS DISTINCT FROM NULL),
    CONSTRAINT star_2 CHECK (ROW((r).*) <> ROW(0, 0)), CONSTRAINT star_3 CHECK ((r).starred_sum < 9));
CREATE INDEX starred_index ON starred (((starred).a + 1)) WHERE ROW(starred.*) IS NOT NULL;
CREATE FUNCTION starred_skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER starred_same BEFORE UPDATE ON starred FOR EACH ROW WHEN (ROW(new.*) = ROW(old.*))
    EXECUTE FUNCTION starred_skip();
ALTER TABLE starred ADD g bool GENERATED ALWAYS AS (starred.* IS NULL) STORED;
--> ERROR 42P17
ALTER TABLE starred RENAME TO unstarred;
ALTER TABLE unstarred ADD n int;
ALTER TYPE starred_pair RENAME ATTRIBUTE x TO w;
ALTER FUNCTION starred_sum RENAME TO starred_total;
INSERT INTO unstarred VALUES (1, '(1,2)');
--> COUNT 1
INSERT INTO unstarred VALUES (1, '(8,2)');
--> ERROR 23514
UPDATE unstarred SET n = 1 RETURNING n;
SELECT pg_get_constraintdef(oid), conkey FROM pg_constraint WHERE conname LIKE 'star\_%';
--> CHECK ((((r).w <> 0) OR ((r).y <> 0)))|{2}
--> CHECK ((ROW(a, r) IS DISTINCT FROM NULL))|{1,2}
--> CHECK ((starred_total(r) < 9))|{2}
SELECT pg_get_indexdef('starred_index'::regclass);
--> CREATE INDEX starred_index ON public.unstarred USING btree (((a + 1))) WHERE (ROW(a, r) IS NOT NULL)
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'starred_same';
--> CREATE TRIGGER starred_same BEFORE UPDATE ON public.unstarred FOR EACH ROW WHEN (((new.a = old.a) AND (new.r = old.r))) EXECUTE FUNCTION starred_skip()
CREATE TYPE counted_pair AS (x int, y int);
CREATE VIEW counted_rows AS SELECT ROW(count(*), 1)::counted_pair AS c FROM unstarred;
ALTER TYPE counted_pair DROP ATTRIBUTE y;
TABLE counted_rows;
--> (1)
