-- Values
CREATE TYPE mood AS ENUM ('sad','ok');
CREATE DOMAIN pos AS int CHECK (VALUE > 0);
CREATE TYPE pt AS (x int, y varchar(3));
CREATE TYPE big AS (p pt, ps pt[], m mood, n pos, t timestamptz, d numeric(5,2));
CREATE TYPE nothing AS ();
CREATE TYPE pt AS (a int);
CREATE TYPE dup AS (a int, a int);
SELECT '(1,ab)'::pt, ROW(1,'abcdef')::pt, (1,NULL)::pt, NULL::pt, ' (,"") '::pt, '()'::nothing, ROW()::nothing;
SELECT '(1,abcd)'::pt;
SELECT '(1)'::pt;
SELECT '(1,2,3)'::pt;
SELECT '(1,2) x'::pt;
SELECT '(1,"a""\\")'::pt, '( 1 , a )'::pt;
SELECT ROW(1)::pt;
SELECT ROW(1,2,3)::pt;
SELECT ROW(now(),'a')::pt;
SELECT ROW('7',8)::pt, ROW(1.6,true)::pt;
SELECT ROW(ROW(1,'a'),ARRAY[ROW(2,'b c')]::pt[],'ok',1,'2020-01-01 00:00+00',1.234)::big;
SELECT ROW(NULL,NULL,'ok',0,NULL,NULL)::big;
SELECT '(,,,0,,)'::big;
SELECT '(,,bad,1,,)'::big;
SELECT pg_typeof(ROW(1,'a')::pt), pg_typeof(ARRAY[ROW(1,'a')::pt]), pg_typeof(('(,,,1,,)'::big).n);

-- Columns
CREATE TABLE t (id int PRIMARY KEY, p pt, b big, ps pt[]);
INSERT INTO t VALUES (1, ROW(1,'a'), NULL, NULL), (2, '(2,b)', ROW(ROW(3,'c'),NULL,'sad',4,NULL,1.555), '{"(1,x)",NULL}'), (3, (NULL,NULL), NULL, ARRAY[(5,'e')::pt]), (4, NULL, NULL, '{}');
INSERT INTO t (id,p) VALUES (5, ROW(1,'abcd'));
INSERT INTO t (id,p) VALUES (5, ROW(1));
INSERT INTO t (id,p) VALUES (5, ROW(true,'a'));
INSERT INTO t (id,p) VALUES (5, 1);
INSERT INTO t (id,b) VALUES (5, ROW(NULL,NULL,NULL,-1,NULL,NULL));
SELECT * FROM t ORDER BY p, id;
SELECT id, p IS NULL, p IS NOT NULL, p IS DISTINCT FROM NULL, p = ROW(1,'a')::pt, p < '(2,a)'::pt, (p).x, (b).p.y, ps[1].x FROM t ORDER BY id;
SELECT (p).*, x(p), y(t.p) FROM t ORDER BY id;
SELECT t FROM t ORDER BY id;
SELECT pg_typeof(t), to_jsonb(t), row_to_json(t) FROM t ORDER BY id;
SELECT (NULL::t).*, ROW(1,NULL,NULL,NULL)::t;
SELECT p, count(*) FROM t GROUP BY p ORDER BY p DESC;
SELECT DISTINCT p FROM t ORDER BY 1;
SELECT max(p), min(p), array_agg(p ORDER BY id) FROM t;
CREATE INDEX ON t (p);
CREATE UNIQUE INDEX tx ON t (((p).x + id));
INSERT INTO t VALUES (0, '(2,z)');
DROP INDEX tx;
SELECT id FROM t WHERE p = '(2,b)'::pt;
SELECT id FROM t WHERE p > '(1,a)'::pt ORDER BY p;
SELECT id FROM t WHERE p IS NULL ORDER BY 1;
SELECT id FROM t WHERE p IN ('(2,b)'::pt, ROW(1,'a')::pt) ORDER BY 1;
SELECT a.id, b.id FROM t a JOIN t b ON a.p = b.p ORDER BY 1,2;
SELECT id FROM t WHERE p NOT IN (SELECT p FROM t WHERE id IN (1,3)) ORDER BY 1;
SELECT u.*, u, pg_typeof(u) FROM t, unnest(ps) u ORDER BY id, x;
SELECT * FROM unnest(ARRAY[(1,'a')::pt, NULL]) WITH ORDINALITY;
SELECT * FROM unnest(ARRAY[(1,'a')::pt, NULL], ARRAY[1,2,3]) u(a,b,c);
SELECT (unnest(ps)).* FROM t ORDER BY 1;
SELECT ROW((p).*, 1) FROM t ORDER BY id;
SELECT p::text, p::text::pt FROM t ORDER BY id;
SELECT p::big FROM t;
SELECT coalesce(p, '(0,n)') FROM t ORDER BY id;
SELECT p FROM t UNION SELECT ROW(9,'z')::pt ORDER BY 1;

-- Changes to stored types
CREATE VIEW v AS SELECT id, (p).y, t AS whole FROM t;
SELECT * FROM v ORDER BY id;
SELECT v, pg_typeof(v) FROM v ORDER BY id;
DROP TYPE pt;
DROP TABLE t;
-- @reopen
ALTER TYPE pt ADD ATTRIBUTE z date;
SELECT * FROM t ORDER BY id;
SELECT id FROM t WHERE p = '(2,b,)'::pt;
ALTER TYPE pt ALTER ATTRIBUTE x TYPE bigint;
ALTER TYPE pt ADD ATTRIBUTE q pt;
ALTER TYPE pt ADD ATTRIBUTE q big[];
ALTER TYPE big DROP ATTRIBUTE t, ADD ATTRIBUTE w text;
ALTER TYPE big RENAME ATTRIBUTE d TO dd;
ALTER TYPE big RENAME ATTRIBUTE nope TO dd;
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE pt RENAME TO point2;
SELECT to_jsonb(t) FROM t ORDER BY id;
SELECT * FROM v ORDER BY id;
ALTER TABLE t ADD COLUMN e int;
SELECT * FROM v ORDER BY id;
DROP TYPE mood CASCADE;
SELECT b FROM t ORDER BY id;
ALTER DOMAIN pos ADD CHECK (VALUE < 100);

-- Catalogs
COMMENT ON TYPE point2 IS 'x';
COMMENT ON COLUMN point2.x IS 'y';
SELECT obj_description('point2'::regtype, 'pg_type'), col_description('point2'::regclass, 1);
SELECT typname, typtype, typcategory, typrelid::regclass, typelem::regtype, typlen FROM pg_type WHERE typnamespace = 2200 AND typname !~ 'pt' ORDER BY typname COLLATE "C";
SELECT relname, relkind, relnatts, reltype::regtype FROM pg_class WHERE relnamespace = 2200 AND relkind <> 'i' ORDER BY 1;
SELECT attname, attnum, format_type(atttypid, atttypmod), attisdropped FROM pg_attribute WHERE attrelid = 'big'::regclass ORDER BY 2;
SELECT column_name, data_type, udt_schema, udt_name FROM information_schema.columns WHERE table_name IN ('t','big') ORDER BY ordinal_position;
SELECT udt_name, attribute_name, ordinal_position, data_type, attribute_udt_name FROM information_schema.attributes WHERE udt_name = 'big';
SELECT table_name FROM information_schema.tables WHERE table_schema='public' ORDER BY 1;
SELECT * FROM big;
INSERT INTO big VALUES (NULL);
DROP TABLE big;
DROP TYPE t;

-- The row type of a table
-- @reopen
CREATE TABLE u (r t, k int);
INSERT INTO u SELECT t, 1 FROM t;
ALTER TABLE t ADD COLUMN f int DEFAULT 1;
ALTER TABLE t ADD COLUMN f int;
ALTER TABLE t ALTER e TYPE text;
ALTER TABLE t DROP e;
ALTER TABLE t RENAME f TO g;
ALTER TABLE t RENAME TO t2;
SELECT to_jsonb(r), pg_typeof(r) FROM u ORDER BY (r).id;
ALTER TABLE t2 ADD COLUMN h u;
CREATE TABLE w AS SELECT t2, 1 AS k FROM t2;
DROP TABLE t2 CASCADE;
SELECT * FROM u;

-- JSON
CREATE TYPE j AS (a int, b text[], c point2, d jsonb, e pos, f point2[]);
SELECT * FROM json_populate_record(NULL::j, '{"a":1,"b":["x"],"c":{"x":2},"d":{"k":1},"f":[{"y":"a"},"(1,b,)"]}');
SELECT jsonb_populate_record(ROW(1,'{q}',ROW(5,'u',NULL),NULL,3,NULL)::j, '{"a":null,"c":{"x":2}}');
SELECT jsonb_populate_record(NULL::j, '{"e":0}');
SELECT * FROM jsonb_populate_recordset(NULL::j, '[{"e":0}]');
SELECT jsonb_populate_recordset(NULL::j, '[{"e":0}]');
SELECT * FROM jsonb_populate_recordset(NULL::j, '[{"e":1},{}]');
SELECT jsonb_populate_recordset(NULL::j, '[{"e":1},{}]');
SELECT jsonb_populate_record(NULL::j, '{"c":1}');
SELECT jsonb_populate_record(NULL::j, '[1]');
SELECT jsonb_populate_record(1, '{}');
SELECT jsonb_populate_record(NULL::j, NULL), jsonb_populate_record(ROW(1,2), '{"f1":5}');
SELECT * FROM jsonb_populate_record(NULL::record, '{"a":1}') AS x(a int, b text);
SELECT * FROM jsonb_populate_recordset(NULL::record, '[{"a":1}]') AS x(a int, b text);
SELECT * FROM jsonb_populate_record(NULL::record, '{"a":1}');
SELECT * FROM jsonb_populate_record(NULL::j, '{"a":1}') AS x(a int);
SELECT * FROM json_to_record('{"a":{"x":1},"b":0}') AS x(a point2, b pos);
SELECT * FROM json_to_record('{"a":{"x":1},"b":1}') AS x(a point2, b pos);
SELECT jsonb_populate_record_valid(NULL::point2, '{"x":"a"}');

-- Domains and keys
CREATE DOMAIN dp AS point2 CHECK ((VALUE).x > 0);
SELECT ROW(0,'a',NULL)::dp;
SELECT (ROW(1,'a',NULL)::dp).x, pg_typeof(ARRAY[ROW(1,'a',NULL)::dp]);
SELECT jsonb_populate_record(NULL::dp, '{"x":0}');
ALTER TYPE point2 DROP ATTRIBUTE x;
ALTER TYPE point2 DROP ATTRIBUTE x CASCADE;
CREATE TABLE k (p point2 PRIMARY KEY, q point2 DEFAULT ROW('a',NULL) CHECK ((q).y <> 'z'), g text GENERATED ALWAYS AS ((p).y) STORED);
INSERT INTO k (p) VALUES (('a',NULL)), (('b','2020-01-01'));
INSERT INTO k (p) VALUES (('a',NULL));
INSERT INTO k VALUES (('c',NULL),('z',NULL));
CREATE TABLE fk (p point2 REFERENCES k);
INSERT INTO fk VALUES (('a',NULL));
INSERT INTO fk VALUES (('x',NULL));
SELECT * FROM k ORDER BY 1;
ALTER TABLE k ADD COLUMN n point2 DEFAULT '(m,)';
SELECT * FROM k ORDER BY 1;
