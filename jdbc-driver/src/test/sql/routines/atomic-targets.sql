-- A BEGIN ATOMIC body follows the changes to the table that it modifies.
CREATE TYPE pt AS (x int, tags text[]);
CREATE TABLE t (id int PRIMARY KEY DEFAULT 0, s text, p pt, spare int);
CREATE TABLE u (id int, n text);
INSERT INTO u VALUES (2, 'from u'), (3, 'new');
--> COUNT 2
CREATE PROCEDURE blank() BEGIN ATOMIC INSERT INTO t DEFAULT VALUES; END;
CREATE FUNCTION fill(note text) RETURNS TABLE (k int, was text) BEGIN ATOMIC
    WITH changed AS (UPDATE t SET s = note, p.tags[1] = n FROM u WHERE u.id = t.id RETURNING t.id, old.s)
    SELECT id, s FROM changed; END;
ALTER TABLE t DROP spare;
CREATE FUNCTION put(k int, note text) RETURNS text BEGIN ATOMIC
    INSERT INTO t VALUES (k, note) ON CONFLICT (id) DO UPDATE SET s = t.s || excluded.s RETURNING s; END;
CREATE PROCEDURE sync() BEGIN ATOMIC
    MERGE INTO t x USING u ON x.id = u.id WHEN MATCHED THEN UPDATE SET s = s || n
    WHEN NOT MATCHED THEN INSERT VALUES (u.id, n); END;
CREATE FUNCTION take(k int) RETURNS text BEGIN ATOMIC DELETE FROM t WHERE id = k RETURNING t::text; END;
CREATE VIEW v AS SELECT id, s FROM t;
CREATE FUNCTION shout() RETURNS SETOF v BEGIN ATOMIC UPDATE v SET s = upper(s) WHERE id = 3 RETURNING *; END;

-- The new names are those of parameters, of other tables and of their columns.
ALTER TABLE t RENAME s TO n;
ALTER TABLE t RENAME id TO s;
ALTER TABLE t ADD note text, ADD k int;
ALTER TABLE u RENAME TO source;
ALTER TABLE t RENAME TO u;
ALTER TYPE pt RENAME ATTRIBUTE tags TO labels;
ALTER VIEW v RENAME COLUMN s TO words;
-- @reopen
SELECT put(1, 'a'), put(1, 'b'), put(2, 'c');
--> a|ab|c
CALL blank();
SELECT * FROM fill('filled');
--> 2|c
CALL sync();
SELECT * FROM shout();
--> 3|NEW
SELECT take(1);
--> (1,ab,,,)
TABLE u;
--> 0|NULL|NULL|NULL|NULL
--> 2|filledfrom u|(,"{""from u""}")|NULL|NULL
--> 3|NEW|NULL|NULL|NULL
SELECT pg_get_functiondef(oid) FROM pg_proc WHERE proname IN ('put', 'blank', 'fill', 'sync', 'take', 'shout');
--> CREATE OR REPLACE FUNCTION public.fill(note text)\n RETURNS TABLE(k integer, was text)\n LANGUAGE sql\nBEGIN ATOMIC\n WITH changed AS (\n          UPDATE u SET n = fill.note, p.labels[1] = source.n\n            FROM source\n           WHERE (source.id = u.s)\n           RETURNING u.s AS id,\n             old.n AS s\n         )\n  SELECT changed.id,\n     changed.s\n    FROM changed;\nEND\n
--> CREATE OR REPLACE FUNCTION public.put(k integer, note text)\n RETURNS text\n LANGUAGE sql\nBEGIN ATOMIC\n INSERT INTO u (s, n)\n   VALUES (put.k, put.note) ON CONFLICT(s) DO UPDATE SET n = (u.n || excluded.n)\n   RETURNING u.n AS s;\nEND\n
--> CREATE OR REPLACE FUNCTION public.shout()\n RETURNS SETOF v\n LANGUAGE sql\nBEGIN ATOMIC\n UPDATE v SET words = upper(v.words)\n   WHERE (v.id = 3)\n   RETURNING v.id,\n     v.words AS s;\nEND\n
--> CREATE OR REPLACE FUNCTION public.take(k integer)\n RETURNS text\n LANGUAGE sql\nBEGIN ATOMIC\n DELETE FROM u\n   WHERE (u.s = take.k)\n   RETURNING (u.*)::text AS t;\nEND\n
--> CREATE OR REPLACE PROCEDURE public.blank()\n LANGUAGE sql\nBEGIN ATOMIC\n INSERT INTO u DEFAULT VALUES;\nEND\n
--> CREATE OR REPLACE PROCEDURE public.sync()\n LANGUAGE sql\nBEGIN ATOMIC\n MERGE INTO u x\n    USING source\n    ON (x.s = source.id)\n    WHEN MATCHED\n     THEN UPDATE SET n = (x.n || source.n)\n    WHEN NOT MATCHED\n     THEN INSERT (s, n)\n      VALUES (source.id, source.n);\nEND\n
ALTER TABLE u DROP p;
--> ERROR 2BP01

-- Only stored SQL can rename the columns of a target.
UPDATE u AS x (a) SET n = a;
--> ERROR 42601
INSERT INTO u AS x (a) (s) VALUES (9);
--> ERROR 42601

-- A running body follows a rename that happens after the call began.
CREATE TABLE pair AS SELECT 1 a, 2 b;
--> COUNT 1
CREATE FUNCTION swap() RETURNS void LANGUAGE sql AS 'ALTER TABLE pair RENAME a TO c; ALTER TABLE pair RENAME b TO a; ALTER TABLE pair RENAME c TO b';
CREATE FUNCTION bump() RETURNS int BEGIN ATOMIC SELECT swap(); UPDATE pair SET a = a + 10 RETURNING a; END;
SELECT bump() FROM generate_series(1, 2) ORDER BY 1;
--> 11
--> 21

-- The whole rows EXCLUDED, OLD and NEW
CREATE TABLE imaged (a int PRIMARY KEY, b int);
CREATE PROCEDURE images(p imaged) BEGIN ATOMIC
    INSERT INTO imaged VALUES (1, 2) ON CONFLICT (a) DO UPDATE SET b = 3 WHERE excluded <> p AND excluded.* IS NOT NULL
    RETURNING old, new.* IS NULL, (new).b; END;
SELECT pg_get_function_sqlbody('images'::regproc);
--> BEGIN ATOMIC\n INSERT INTO imaged (a, b)\n   VALUES (1, 2) ON CONFLICT(a) DO UPDATE SET b = 3\n   WHERE ((excluded.* <> images.p) AND (excluded.* IS NOT NULL))\n   RETURNING old.*::imaged AS old,\n     (new.* IS NULL),\n     new.b;\nEND
