-- SET (...) = ROW(...) expands each * to the fields of its row.
CREATE TABLE t (id int PRIMARY KEY, s text);
CREATE TABLE one (n bigint);
CREATE TABLE wide (id int, s text, k numeric(3, 1) DEFAULT 7);
INSERT INTO t VALUES (1, 'a');
--> COUNT 1
INSERT INTO one VALUES (1);
--> COUNT 1
INSERT INTO wide VALUES (0, '', 0);
--> COUNT 1
DO $$ DECLARE r t := (1, 'b'); BEGIN UPDATE t SET (id, s) = ROW(r.*) WHERE id = r.id; END $$;
SELECT * FROM t;
--> 1|b
DO $$ DECLARE r record; BEGIN FOR r IN SELECT 1 AS x, 'c' AS y LOOP UPDATE t SET (id, s) = ROW(r.*); END LOOP; END $$;
--> ERROR 42809
SELECT * FROM t;
--> 1|b
DO $$ <<l>> DECLARE r t := (1, 'd'); BEGIN UPDATE t SET (id, s) = ROW((r).*); UPDATE wide SET (id, s, k) = (l.r.*, 1.26); END $$;
SELECT * FROM t, wide;
--> 1|d|1|d|1.3
UPDATE wide SET (id, s, k) = ROW(t.*, DEFAULT) FROM t RETURNING wide.*;
--> 1|d|7.0
UPDATE wide SET (k, id, s) = (2, v.*) FROM (VALUES (5.6, 7)) v RETURNING wide.*;
--> 6|7|2.0
UPDATE wide SET (k, s, id) = ROW(v.*, one.*) FROM (VALUES (5.55, 'v')) v, one RETURNING wide.*;
--> 1|v|5.6
UPDATE wide SET (id, s) = ROW(v.*) FROM (SELECT 8 AS a, 'w' AS a) v RETURNING wide.*;
--> 8|w|5.6
UPDATE wide SET (id, s) = ROW((ROW(9, 'x')::t).*) RETURNING *;
--> 9|x|5.6
UPDATE wide SET (id, s) = ROW(j.*) FROM (t JOIN t u USING (id, s)) j RETURNING wide.*;
--> 1|d|5.6
UPDATE wide SET (k, s, id) = ROW(wide.*) RETURNING *;
--> 6|d|1.0
UPDATE wide SET (id) = ROW(one.*) FROM one RETURNING wide.*;
--> 1|d|1.0
UPDATE one SET (n) = ROW(t.*) FROM t;
--> ERROR 42601
UPDATE wide SET (id, s, k) = ROW(t.*) FROM t;
--> ERROR 42601
UPDATE wide SET (id, s) = (t.*) FROM t;
--> ERROR 0A000
UPDATE wide SET (s, id) = ROW(t.*) FROM t;
--> ERROR 42804
UPDATE wide SET (id, s) = ROW(missing.*);
--> ERROR 42P01
UPDATE wide SET s = ROW(t.*) FROM t RETURNING wide.s;
--> (1,d)
INSERT INTO t VALUES (1, 'e') ON CONFLICT (id) DO UPDATE SET (id, s) = ROW(excluded.*) WHERE ROW(t.*) IS DISTINCT FROM ROW(excluded.*) RETURNING *;
--> 1|e
INSERT INTO t VALUES (1, 'e') ON CONFLICT (id) DO UPDATE SET (id, s) = ROW(excluded.*) WHERE (t.*) IS DISTINCT FROM (excluded.*) RETURNING *;
MERGE INTO t USING (VALUES (1, 'f'), (2, 'g')) v ON id = column1
    WHEN MATCHED THEN UPDATE SET (id, s) = ROW(v.*) WHEN NOT MATCHED THEN INSERT VALUES (v.*) RETURNING t.*;
--> 1|f
--> 2|g
-- Triggers
CREATE VIEW v AS SELECT * FROM t;
CREATE FUNCTION write() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN UPDATE t SET (id, s) = ROW(NEW.*) WHERE ROW(t.*) = ROW(OLD.*); INSERT INTO wide VALUES (OLD.*, 1); RETURN NEW; END $$;
CREATE TRIGGER write INSTEAD OF UPDATE ON v FOR EACH ROW EXECUTE FUNCTION write();
UPDATE v SET id = id + 10, s = upper(s);
--> COUNT 2
SELECT * FROM t;
--> 11|F
--> 12|G
SELECT * FROM wide;
--> 1|(1,d)|1.0
--> 1|f|1.0
--> 2|g|1.0
-- Routines, whose stored bodies name the fields
CREATE FUNCTION put(r t) RETURNS SETOF t LANGUAGE sql AS $$ UPDATE t SET (id, s) = ROW(r.*) WHERE id = r.id RETURNING * $$;
SELECT * FROM put((11, 'h'));
--> 11|h
CREATE FUNCTION copy_rows() RETURNS void BEGIN ATOMIC UPDATE wide SET (id, s) = ROW(t.*) FROM t WHERE t.id = 11; UPDATE wide SET (k) = ROW(one.*) FROM one; END;
CREATE FUNCTION merge_rows() RETURNS void BEGIN ATOMIC MERGE INTO wide USING t ON false WHEN NOT MATCHED THEN INSERT VALUES (t.*, 3); END;
CREATE TYPE pair AS (a int, b text);
CREATE FUNCTION add_row(r pair) RETURNS void BEGIN ATOMIC INSERT INTO wide VALUES (r.*, 4); UPDATE wide SET (id, s) = ROW(r.*) WHERE k = 4; END;
ALTER TABLE t ADD extra int;
ALTER TABLE one ADD extra int;
ALTER TABLE t RENAME s TO label;
-- @reopen
SELECT copy_rows();
--> NULL
SELECT merge_rows();
--> NULL
SELECT add_row((20, 'i'));
--> NULL
SELECT * FROM wide;
--> 11|h|1.0
--> 11|h|1.0
--> 11|h|1.0
--> 11|h|3.0
--> 12|G|3.0
--> 20|i|4.0
SELECT pg_get_function_sqlbody('copy_rows'::regproc);
--> BEGIN ATOMIC\n UPDATE wide SET id = t.id, s = t.label\n    FROM t\n   WHERE (t.id = 11);\n UPDATE wide SET k = one.n\n    FROM one;\nEND
SELECT pg_get_function_sqlbody('merge_rows'::regproc);
--> BEGIN ATOMIC\n MERGE INTO wide\n    USING t\n    ON false\n    WHEN NOT MATCHED\n     THEN INSERT (id, s, k)\n      VALUES (t.id, t.label, 3);\nEND
ALTER TABLE t DROP label;
--> ERROR 2BP01
ALTER TYPE pair DROP ATTRIBUTE b;
--> ERROR 2BP01
CREATE VIEW expanded AS SELECT x.* FROM one, LATERAL (VALUES (one.*, 3)) x;
SELECT * FROM expanded;
--> 1|NULL|3
DO $$ <<l>> DECLARE r one := (30, 31); BEGIN INSERT INTO t VALUES (l.r.*); END $$;
SELECT * FROM t;
--> 11|h|NULL
--> 12|G|NULL
--> 30|31|NULL
-- Fields and elements as targets
CREATE TABLE parts (p pair, l int[]);
INSERT INTO parts VALUES ((1, 'a'), '{1}');
--> COUNT 1
UPDATE parts SET (l[2], p.b) = ROW((p).*) RETURNING *;
--> (1,a)|{1,1}
