-- Changes that would need stored SQL or indexes to be rewritten
CREATE TYPE pt AS (x int, y int);
CREATE TABLE t (id int PRIMARY KEY, p pt DEFAULT '(0,0)'::text::pt, a int[]);
ALTER TYPE pt ADD ATTRIBUTE z int;
--> ERROR 0A000
ALTER TABLE t ALTER p DROP DEFAULT;
CREATE VIEW totals AS SELECT ROW(count(*), 1)::pt FROM t;
ALTER TYPE pt DROP ATTRIBUTE x;
--> ERROR 0A000
DROP VIEW totals;
CREATE DOMAIN required AS int NOT NULL;
CREATE VIEW origin AS SELECT ROW(0, 0)::pt;
ALTER TYPE pt ADD ATTRIBUTE z required;
--> ERROR 0A000
DROP VIEW origin;
CREATE TABLE pairs (n int, p pt GENERATED ALWAYS AS (ROW(n, n)::pt) VIRTUAL);
ALTER TYPE pt ADD ATTRIBUTE z int;
--> ERROR 0A000
DROP TABLE pairs;
CREATE FUNCTION shown(n int) RETURNS text IMMUTABLE RETURN ROW(n, n)::pt::text;
CREATE INDEX by_function ON t (shown(id));
ALTER TYPE pt ADD ATTRIBUTE z int;
--> ERROR 0A000
DROP FUNCTION shown CASCADE;
CREATE INDEX by_constant ON t (id) WHERE p = '(1,1)';
ALTER TYPE pt DROP ATTRIBUTE y;
--> ERROR 0A000
DROP INDEX by_constant;
CREATE VIEW compared AS SELECT ROW(1, 2) IN (p, ROW(3, 4)) FROM t;
ALTER TYPE pt ADD ATTRIBUTE z int;
--> ERROR 0A000
DROP VIEW compared;
CREATE VIEW constant AS SELECT '(1,,)'::t;
ALTER TABLE t ADD n int DEFAULT 5;
--> ERROR 0A000
DROP VIEW constant;
ALTER TYPE pt RENAME ATTRIBUTE x TO a;
CREATE INDEX complete ON t (id) WHERE p IS NOT NULL;
ALTER TYPE pt ADD ATTRIBUTE z int;
--> ERROR 0A000
DROP INDEX complete;
CREATE UNIQUE INDEX ON t (p);
ALTER TYPE pt DROP ATTRIBUTE y;
--> ERROR 0A000
CREATE VIEW w AS SELECT id FROM t;
ALTER TABLE t ADD w w;
--> ERROR 0A000

-- Keys stay valid when an attribute is added.
INSERT INTO t (id, p) SELECT g, ROW(g % 7, nullif(g, 3))::pt FROM generate_series(1, 50) g;
--> COUNT 50
ALTER TYPE pt ADD ATTRIBUTE z int;
-- @reopen
INSERT INTO t (id, p) VALUES (0, '(3,,)');
--> ERROR 23505
INSERT INTO t (id, p) VALUES (0, '(3,,1)');
--> COUNT 1
SELECT p FROM t WHERE p > '(3,40,)'::pt AND p < '(4,0,)'::pt ORDER BY p;
--> (3,45,)
--> (3,,1)
--> (3,,)

-- Online changes
CREATE TABLE u (id int PRIMARY KEY, n int, t t);
INSERT INTO u SELECT id, id, t FROM t WHERE id = 1;
--> COUNT 1
ALTER TABLE u ALTER n TYPE pt USING ROW(n, (t).id, 3) ONLINE;
ALTER TABLE t ADD extra int, ADD CHECK (id >= 0) ONLINE;
SELECT * FROM u;
--> 1|(1,1,3)|(1,"(1,1,)",,)

SELECT p *= p FROM t;
--> ERROR 0A000

-- Nested types cannot grow without limit.
CREATE TYPE a AS (a pt, b pt, c pt, d pt, e pt, f pt, g pt, h pt);
CREATE TYPE b AS (a a, b a, c a, d a, e a, f a, g a, h a);
CREATE TYPE c AS (a b, b b, c b, d b, e b, f b, g b, h b);
CREATE TYPE d AS (a c, b c, c c, d c, e c, f c, g c, h c);
CREATE TYPE e AS (a d);
--> ERROR 54001

-- A row that is compared as one value cannot be stored. PostgreSQL's text for it does not restore.
CREATE VIEW nested_rows AS SELECT ROW(ROW(1)) IN (SELECT ROW(1)) a, ROW(ROW(1, 2)) < ALL (SELECT ROW(1, 3)) b,
    ROW(ROW(n)) = ROW(ROW(n)) c, ROW(ROW(1)) = ROW((SELECT ROW(1))) d FROM (SELECT NULL::int n) s;
--> ERROR 0A000
