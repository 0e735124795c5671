-- Variables follow the changes that are made to their types while the routine runs.
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TABLE u (n int, s text);
DO $$DECLARE x u; BEGIN ALTER TABLE u ALTER n TYPE positive; x.n := -1; INSERT INTO u SELECT x.*; END$$;
--> ERROR 23514
DO $$DECLARE x u; BEGIN ALTER TABLE u ALTER s TYPE varchar(2); x.s := 'long'; INSERT INTO u SELECT x.*; END$$;
--> ERROR 22001

CREATE TABLE t (a int, b int, c int);
INSERT INTO t VALUES (1, 2, 3);
--> COUNT 1
DO $$DECLARE x t := ROW(1, 2, 3); BEGIN
  BEGIN ALTER TABLE t DROP a; x := x; RAISE 'undo'; EXCEPTION WHEN raise_exception THEN END; ASSERT x.b = 2; END$$;
DO $$DECLARE x t; BEGIN ALTER TABLE t DROP a; SELECT * INTO x FROM t; INSERT INTO t VALUES (x.b, x.c); END$$;
DO $$DECLARE x t; BEGIN ALTER TABLE t ADD z int DEFAULT 9; FOR x IN TABLE t LOOP INSERT INTO t SELECT x.*; END LOOP; END$$;
SELECT b, c, z, count(*) FROM t GROUP BY b, c, z;
--> 2|3|9|4

CREATE TYPE e AS ENUM ('a', 'b');
DO $$DECLARE x e; BEGIN
  ALTER TYPE e RENAME VALUE 'a' TO 'z'; ALTER TYPE e RENAME VALUE 'b' TO 'a'; x := 'a'; ASSERT x::text = 'a'; END$$;
DO $$DECLARE x e; BEGIN ALTER TYPE e ADD VALUE 'q'; COMMIT; x := 'q'; END$$;

-- A destination of another type receives the current fields.
CREATE TABLE m (a int, s varchar(5));
INSERT INTO m VALUES (1, 'x');
--> COUNT 1
DO $$DECLARE x m; s text; BEGIN SELECT * INTO x FROM m; ALTER TABLE m ADD b int; s := x; ASSERT s = '(1,x,)'; END$$;

DO $$DECLARE saved m[] := ARRAY(SELECT m FROM m); copies m[] := '{}'; x m; BEGIN
  ALTER TABLE m ADD c int DEFAULT 3; FOREACH x IN ARRAY saved LOOP UPDATE m SET b = x.a; END LOOP; SELECT * INTO x
  FROM m; copies := copies || x; ASSERT copies::text = '{"(1,x,1,3)"}'; END$$;

CREATE FUNCTION widen() RETURNS m LANGUAGE plpgsql AS $$DECLARE x m; BEGIN
  ALTER TABLE m ALTER s TYPE text; SELECT * INTO x FROM m; RETURN x; END$$;
SELECT widen()::text;
--> (1,x,1,3)

-- A routine that cannot hold a value of an enum continues after a new label is rolled back.
DO $$BEGIN ALTER TYPE e ADD VALUE 'undone'; RAISE 'undo'; EXCEPTION WHEN raise_exception THEN END$$;

-- Only the separate columns of an SQL function are converted to the precision of the result.
CREATE FUNCTION separate() RETURNS record LANGUAGE sql AS 'SELECT 1.55, 2';
SELECT * FROM separate() x (a numeric(3, 1), b int);
--> 1.6|2
CREATE FUNCTION whole() RETURNS record LANGUAGE sql AS 'SELECT ROW(1.55, 2)';
SELECT * FROM whole() x (a numeric(3, 2), b int);
--> 1.55|2
SELECT * FROM whole() x (a numeric, b positive);
--> ERROR 42804
CREATE FUNCTION returned() RETURNS record LANGUAGE plpgsql AS 'BEGIN RETURN ROW(1.55, 2); END';
SELECT * FROM returned() x (a numeric(3, 1), b int);
--> ERROR 42804
CREATE TYPE rounded AS (a numeric(3, 1), b int);
CREATE FUNCTION queried() RETURNS SETOF rounded LANGUAGE plpgsql AS 'BEGIN RETURN QUERY SELECT 1.55, 2; END';
SELECT * FROM queried();
--> ERROR 42804

-- Cached statements follow the labels of an enum inside a record or a transition table.
CREATE TYPE label AS ENUM ('a', 'c');
CREATE TABLE labeled (e label, es label[]);
INSERT INTO labeled VALUES ('a', '{a}');
--> COUNT 1
CREATE TABLE label_history (j text);
CREATE FUNCTION save_labels() RETURNS text LANGUAGE plpgsql AS $$DECLARE r record; s text; BEGIN
    FOR r IN SELECT * FROM labeled ORDER BY e LOOP
        INSERT INTO label_history VALUES (to_jsonb(r)); SELECT to_jsonb(r) INTO s; END LOOP; RETURN s; END$$;
CREATE FUNCTION list_labels() RETURNS trigger LANGUAGE plpgsql AS $$DECLARE s text; t text; BEGIN
    SELECT max(e::text) INTO s FROM n; SELECT max(e::text) INTO t FROM n, pg_catalog.pg_am WHERE amname = 'btree'; --
    INSERT INTO label_history VALUES (s || t); RETURN NULL; END$$;
CREATE TRIGGER list_labels AFTER INSERT ON labeled REFERENCING NEW TABLE n EXECUTE FUNCTION list_labels();
INSERT INTO labeled VALUES ('a');
--> COUNT 1
SELECT save_labels();
--> {"e": "a", "es": null}
ALTER TYPE label RENAME VALUE 'a' TO 'z';
ALTER TYPE label ADD VALUE 'x';
INSERT INTO labeled VALUES ('z');
--> COUNT 1
INSERT INTO labeled VALUES ('x');
--> COUNT 1
SELECT save_labels();
--> {"e": "x", "es": null}
TABLE label_history;
--> aa
--> xx
--> zz
--> {"e": "a", "es": ["a"]}
--> {"e": "a", "es": null}
--> {"e": "x", "es": null}
--> {"e": "z", "es": ["z"]}
--> {"e": "z", "es": null}
--> {"e": "z", "es": null}
