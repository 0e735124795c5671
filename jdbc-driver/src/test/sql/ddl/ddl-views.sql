-- Creating and replacing
CREATE TABLE t (id int PRIMARY KEY, a int, b text, spare int);
CREATE TABLE u (id int, c int);
INSERT INTO t VALUES (1, 10, 'x', 0), (2, 20, NULL, 0);
--> COUNT 2
INSERT INTO u VALUES (1, 5), (3, 6);
--> COUNT 2
CREATE VIEW v AS SELECT id, a FROM t WHERE a > 5;
CREATE VIEW v AS SELECT 1;
--> ERROR 42P07
CREATE VIEW t AS SELECT 1;
--> ERROR 42P07
CREATE OR REPLACE VIEW t AS SELECT 1;
--> ERROR 42809
CREATE VIEW w (k) AS SELECT * FROM v;
SELECT k, a FROM w;
--> 1|10
--> 2|20
SELECT x.k FROM w x JOIN w y ON x.k < y.k;
--> 1
CREATE VIEW bad (a, b) AS SELECT 1;
--> ERROR 42601
CREATE VIEW bad AS SELECT 1 a, 2 a;
--> ERROR 42701
CREATE VIEW bad AS SELECT x FROM t;
--> ERROR 42703
CREATE VIEW bad AS SELECT * FROM bad;
--> ERROR 42P01
CREATE INDEX ON v (a);
--> ERROR 42809
TRUNCATE v;
--> ERROR 42809
DROP TABLE v;
--> ERROR 42809
DROP VIEW t;
--> ERROR 42809
DROP VIEW missing;
--> ERROR 42P01
DROP VIEW IF EXISTS missing;
ALTER TABLE v ADD x int;
--> ERROR 42809
CREATE TABLE bad (a int REFERENCES v (id));
--> ERROR 42809
CREATE OR REPLACE VIEW v AS SELECT id FROM t;
--> ERROR 42P16
CREATE OR REPLACE VIEW v AS SELECT id, a AS z FROM t;
--> ERROR 42P16
CREATE OR REPLACE VIEW v AS SELECT id, a::bigint FROM t;
--> ERROR 42P16
CREATE OR REPLACE VIEW v AS SELECT id, a + 1 AS a, b FROM t;
SELECT * FROM v;
--> 1|11|x
--> 2|21|NULL
SELECT * FROM w;
--> 1|11
--> 2|21
CREATE VIEW constants AS VALUES (1, 'a', NULL);
SELECT table_name, column_name, data_type, is_nullable FROM information_schema.columns WHERE table_name IN ('w', 'constants');
--> constants|column1|integer|YES
--> constants|column2|text|YES
--> constants|column3|text|YES
--> w|a|integer|YES
--> w|k|integer|YES
SELECT table_name, table_type FROM information_schema.tables WHERE table_schema = 'public';
--> constants|VIEW
--> t|BASE TABLE
--> u|BASE TABLE
--> v|VIEW
--> w|VIEW
SELECT table_name FROM information_schema.views WHERE table_schema = 'public';
--> constants
--> v
--> w
WITH t AS (SELECT 99 id, 99 a, '' b) SELECT * FROM v;
--> 1|11|x
--> 2|21|NULL
BEGIN;
DROP VIEW w;
CREATE VIEW w AS SELECT 7;
SELECT * FROM w;
--> 7
ROLLBACK;
SELECT * FROM w;
--> 1|11
--> 2|21

-- Views keep their meaning when tables change
ALTER TABLE t DROP spare;
CREATE VIEW star AS SELECT t.*, count(u.c) FROM t LEFT JOIN u ON u.id = t.id GROUP BY t.id;
CREATE VIEW nat AS SELECT * FROM t NATURAL FULL JOIN u;
CREATE VIEW plain AS SELECT a, c, public.t.b FROM public.t JOIN u USING (id);
CREATE VIEW inner_scope AS SELECT a FROM t WHERE EXISTS (SELECT 1 FROM u WHERE c * 2 = a);
CREATE VIEW cte AS WITH t AS (SELECT a FROM t) SELECT * FROM t;
CREATE VIEW aliased AS SELECT p, q FROM t x (p, q);
CREATE VIEW whole AS TABLE u;
CREATE VIEW derived AS SELECT * FROM (SELECT * FROM u), generate_series(1, 1) g;
CREATE VIEW twice (a, b, c, d) AS SELECT * FROM (SELECT 1, 2) s, u;
CREATE VIEW meta AS SELECT count(*) > 0 AS found FROM information_schema.tables;
ALTER TABLE u ADD a int DEFAULT 0;
ALTER TABLE t ADD c int DEFAULT -1;
ALTER TABLE t RENAME a TO "order";
ALTER TABLE t RENAME b TO a;
ALTER TABLE t RENAME TO t2;
ALTER TABLE u RENAME TO t;
ALTER VIEW v RENAME TO v2;
ALTER VIEW v2 RENAME COLUMN id TO ident;
CREATE SCHEMA app;
ALTER TABLE t2 SET SCHEMA app;
ALTER SCHEMA app RENAME TO app2;

-- @reopen
SELECT * FROM star;
--> 1|10|x|1
--> 2|20|NULL|0
SELECT * FROM nat;
--> 1|10|x|5
--> 2|20|NULL|NULL
--> 3|NULL|NULL|6
SELECT * FROM plain;
--> 10|5|x
SELECT * FROM inner_scope;
--> 10
SELECT * FROM cte;
--> 10
--> 20
SELECT * FROM aliased;
--> 1|10
--> 2|20
SELECT * FROM whole;
--> 1|5
--> 3|6
SELECT * FROM derived;
--> 1|5|1
--> 3|6|1
SELECT * FROM twice;
--> 1|2|1|5
--> 1|2|3|6
SELECT * FROM meta;
--> true
SELECT ident, b FROM v2;
--> 1|x
--> 2|NULL
SET search_path = '';
SELECT * FROM public.w;
--> 1|11
--> 2|21
RESET search_path;

-- Dependencies
ALTER TABLE t DROP a;
ALTER TABLE app2.t2 ALTER c TYPE bigint;
SELECT * FROM nat;
--> 1|10|x|5
--> 2|20|NULL|NULL
--> 3|NULL|NULL|6
ALTER TABLE app2.t2 DROP a;
--> ERROR 2BP01
ALTER TABLE app2.t2 ALTER a TYPE varchar(5);
--> ERROR 0A000
ALTER TABLE app2.t2 DROP CONSTRAINT t_pkey;
--> ERROR 2BP01
DROP TABLE t;
--> ERROR 2BP01
DROP VIEW v2;
--> ERROR 2BP01
DROP VIEW v2, w;
ALTER TABLE app2.t2 DROP a CASCADE;
SELECT table_name FROM information_schema.views WHERE table_schema = 'public';
--> aliased
--> constants
--> cte
--> derived
--> inner_scope
--> meta
--> twice
--> whole
SELECT * FROM aliased;
--> 1|10
--> 2|20
DROP SCHEMA app2;
--> ERROR 2BP01
DROP SCHEMA app2 CASCADE;
DROP TABLE t CASCADE;
SELECT table_name FROM information_schema.views WHERE table_schema = 'public';
--> constants
--> meta
CREATE TABLE j (a int, b int, c int);
CREATE VIEW jv AS SELECT count(*) FROM j x (p, q) JOIN j y (r, q) USING (q);
ALTER TABLE j DROP b;
--> ERROR 2BP01
ALTER TABLE j DROP a;
SELECT * FROM jv;
--> 0
CREATE VIEW jw AS SELECT z FROM j x (y, z);
ALTER TABLE j DROP c;
--> ERROR 2BP01
CREATE SEQUENCE s;
CREATE VIEW next AS SELECT nextval('s');
CREATE VIEW state AS SELECT last_value FROM s;
ALTER SEQUENCE s RENAME TO s2;
SELECT * FROM next;
--> 1
SELECT * FROM state;
--> 1
DROP SEQUENCE s2;
--> ERROR 2BP01
DROP SEQUENCE s2 CASCADE;
SELECT * FROM next;
--> ERROR 42P01

-- The stored text parses to the same query
CREATE TABLE vt (c int, s varchar(9));
INSERT INTO vt VALUES (1, ' x%y '), (NULL, 'zz');
--> COUNT 2
CREATE VIEW vv1 AS SELECT c FROM vt WHERE FALSE BETWEEN (c IS NULL) AND TRUE;
CREATE VIEW vv2 (t, p) AS SELECT TRIM(BOTH ' ' FROM s), POSITION('%' IN s) FROM vt;
CREATE VIEW vv3 AS SELECT s FROM vt WHERE s LIKE '%!%%' ESCAPE '!' OR NOT (c BETWEEN 5 AND 6) IS TRUE;
CREATE VIEW vv4 AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4) SELECT i, - -i AS m, sum(i) OVER (ORDER BY i), extract(year FROM date '2020-01-02' + interval '1' year), (ARRAY[i])[1] AS e, E'a\\b' AS t FROM n ORDER BY 1 DESC LIMIT 2;

-- @reopen
SELECT * FROM vv1;
--> 1
SELECT * FROM vv2;
--> x%y|3
--> zz|0
SELECT * FROM vv3;
--> ' x%y '
--> zz
SELECT * FROM vv4;
--> 3|3|6|2021|3|a\b
--> 4|4|10|2021|4|a\b

-- A whole row depends on no column, but a selected field does.
CREATE TABLE doc (a int, b int, c int, d int);
INSERT INTO doc VALUES (1, 2, 3, 4);
--> COUNT 1
CREATE VIEW doc_json AS SELECT to_jsonb(doc) AS j, (doc).a FROM doc;
CREATE VIEW doc_text AS SELECT x::text AS t FROM doc x (p, q, r);
CREATE VIEW doc_field AS SELECT (r).c FROM (SELECT doc AS r FROM doc) s;
ALTER TABLE doc DROP c;
--> ERROR 2BP01
DROP VIEW doc_field;
ALTER TABLE doc DROP a;
--> ERROR 2BP01
ALTER TABLE doc DROP b CASCADE;
ALTER TABLE doc ALTER d TYPE text;
SELECT j::text, a, t FROM doc_json, doc_text;
--> {"a": 1, "c": 3, "d": "4"}|1|(1,3,4)

-- A regtype literal for an array follows its element type.
CREATE TYPE shade AS ENUM ('dark');
CREATE VIEW shades AS SELECT 'shade[]'::regtype::text AS t, 'public'::regnamespace::text AS s;
ALTER TYPE shade RENAME TO tint;
TABLE shades;
--> tint[]|public
DROP TYPE tint;
--> ERROR 2BP01

-- Tools find out from information_schema which catalogs and catalog columns exist.
SELECT table_schema, table_name, table_type FROM information_schema.tables
WHERE table_name IN ('pg_enum', 'pg_tables', 'routines') ORDER BY 2;
--> pg_catalog|pg_enum|BASE TABLE
--> pg_catalog|pg_tables|VIEW
--> information_schema|routines|VIEW
SELECT column_name, data_type FROM information_schema.columns WHERE table_name = 'pg_enum' ORDER BY ordinal_position;
--> oid|oid
--> enumtypid|oid
--> enumsortorder|real
--> enumlabel|name
