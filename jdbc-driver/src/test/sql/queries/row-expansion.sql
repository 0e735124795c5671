-- The types of rows, and their expansion into columns.
CREATE TABLE item (id int PRIMARY KEY, label text);
INSERT INTO item VALUES (1, 'pen');
--> COUNT 1
SELECT pg_typeof(i)::oid = c.reltype, pg_typeof(ARRAY[i]), pg_typeof(pg_typeof(i)), pg_typeof(id) = 'int4'::regtype
FROM item i, pg_class c WHERE relname = 'item';
--> true|item[]|regtype|true
SELECT pg_typeof(label::name)::oid, pg_typeof('{1}'::oid[]), format_type(pg_typeof(label), NULL) FROM item;
--> 19|oid[]|text
-- Only a record variable that holds a value of a named type can be expanded.
DO $$ DECLARE r record; BEGIN SELECT * INTO r FROM item; PERFORM ROW(r.*); END $$;
--> ERROR 42809
DO $$ DECLARE r record; BEGIN SELECT * INTO r FROM item; PERFORM (r).*; END $$;
--> ERROR 42809
DO $$ DECLARE r record; BEGIN SELECT * INTO r FROM item; EXECUTE 'SELECT $1.*' USING r; END $$;
--> ERROR 42809
DO $$ DECLARE r record; BEGIN SELECT * INTO r FROM item; PERFORM to_json(r.*); END $$;
DO $$ DECLARE r record; BEGIN r := (SELECT item FROM item); PERFORM ROW(r.*), (r).*; END $$;
-- Expressions with a special syntax in FROM.
SELECT text, int4 FROM CAST(1 + 2 AS text), CAST('4' AS int4);
--> 3|4
SELECT * FROM CAST(ROW(2, 'ink') AS item) WITH ORDINALITY;
--> 2|ink|1
SELECT * FROM CAST(1 AS int) AS x (a int);
--> ERROR 42601
CREATE VIEW parts AS SELECT wide, tail, trimmed, day IS NULL AS undated
FROM item, CAST(id AS bigint) wide, substring(label FROM 2) tail, trim(LEADING 'p' FROM label) trimmed, current_date day;
ALTER TABLE item RENAME label TO name;
-- @reopen
SELECT * FROM parts;
--> 1|en|en|false
