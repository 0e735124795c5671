-- Values
CREATE TYPE mood AS ENUM ('sad','ok');
CREATE DOMAIN pos AS int CHECK (VALUE > 0);
CREATE TYPE pt AS (x int, y varchar(3));
CREATE TYPE big AS (p pt, ps pt[], m mood, n pos, t timestamptz, d numeric(5,2));
CREATE TYPE nothing AS ();
CREATE TYPE pt AS (a int);
--> ERROR 42710
CREATE TYPE dup AS (a int, a int);
--> ERROR 42701
SELECT '(1,ab)'::pt, ROW(1,'abcdef')::pt, (1,NULL)::pt, NULL::pt, ' (,"") '::pt, '()'::nothing, ROW()::nothing;
--> (1,ab)|(1,abc)|(1,)|NULL|(,"")|()|()
SELECT '(1,abcd)'::pt;
--> ERROR 22001
SELECT '(1)'::pt;
--> ERROR 22P02
SELECT '(1,2,3)'::pt;
--> ERROR 22P02
SELECT '(1,2) x'::pt;
--> ERROR 22P02
SELECT '(1,"a""\\")'::pt, '( 1 , a )'::pt;
--> (1,"a""\\")|(1," a ")
SELECT ROW(1)::pt;
--> ERROR 42846
SELECT ROW(1,2,3)::pt;
--> ERROR 42846
SELECT ROW(now(),'a')::pt;
--> ERROR 42846
SELECT ROW('7',8)::pt, ROW(1.6,true)::pt;
--> (7,8)|(2,tru)
SELECT ROW(ROW(1,'a'),ARRAY[ROW(2,'b c')]::pt[],'ok',1,'2020-01-01 00:00+00',1.234)::big;
--> ("(1,a)","{""(2,\\""b c\\"")""}",ok,1,"2020-01-01 00:00:00+00",1.23)
SELECT ROW(NULL,NULL,'ok',0,NULL,NULL)::big;
--> ERROR 23514
SELECT '(,,,0,,)'::big;
--> ERROR 23514
SELECT '(,,bad,1,,)'::big;
--> ERROR 22P02
SELECT pg_typeof(ROW(1,'a')::pt), pg_typeof(ARRAY[ROW(1,'a')::pt]), pg_typeof(('(,,,1,,)'::big).n);
--> pt|pt[]|pos

-- Columns
CREATE TABLE t (id int PRIMARY KEY, p pt, b big, ps pt[]);
INSERT INTO t VALUES (1, ROW(1,'a'), NULL, NULL), (2, '(2,b)', ROW(ROW(3,'c'),NULL,'sad',4,NULL,1.555), '{"(1,x)",NULL}'), (3, (NULL,NULL), NULL, ARRAY[(5,'e')::pt]), (4, NULL, NULL, '{}');
--> COUNT 4
INSERT INTO t (id,p) VALUES (5, ROW(1,'abcd'));
--> ERROR 22001
INSERT INTO t (id,p) VALUES (5, ROW(1));
--> ERROR 42846
INSERT INTO t (id,p) VALUES (5, ROW(true,'a'));
--> ERROR 42846
INSERT INTO t (id,p) VALUES (5, 1);
--> ERROR 42804
INSERT INTO t (id,b) VALUES (5, ROW(NULL,NULL,NULL,-1,NULL,NULL));
--> ERROR 23514
SELECT * FROM t ORDER BY p, id;
--> 1|(1,a)|NULL|NULL
--> 2|(2,b)|("(3,c)",,sad,4,,1.56)|{"(1,x)",NULL}
--> 3|(,)|NULL|{"(5,e)"}
--> 4|NULL|NULL|{}
SELECT id, p IS NULL, p IS NOT NULL, p IS DISTINCT FROM NULL, p = ROW(1,'a')::pt, p < '(2,a)'::pt, (p).x, (b).p.y, ps[1].x FROM t ORDER BY id;
--> 1|false|true|true|true|true|1|NULL|NULL
--> 2|false|true|true|false|false|2|c|1
--> 3|true|false|true|false|false|NULL|NULL|5
--> 4|true|false|false|NULL|NULL|NULL|NULL|NULL
SELECT (p).*, x(p), y(t.p) FROM t ORDER BY id;
--> 1|a|1|a
--> 2|b|2|b
--> NULL|NULL|NULL|NULL
--> NULL|NULL|NULL|NULL
SELECT t FROM t ORDER BY id;
--> (1,"(1,a)",,)
--> (2,"(2,b)","(""(3,c)"",,sad,4,,1.56)","{""(1,x)"",NULL}")
--> (3,"(,)",,"{""(5,e)""}")
--> (4,,,{})
SELECT pg_typeof(t), to_jsonb(t), row_to_json(t) FROM t ORDER BY id;
--> t|{"b": null, "p": {"x": 1, "y": "a"}, "id": 1, "ps": null}|{"id":1,"p":{"x":1,"y":"a"},"b":null,"ps":null}
--> t|{"b": {"d": 1.56, "m": "sad", "n": 4, "p": {"x": 3, "y": "c"}, "t": null, "ps": null}, "p": {"x": 2, "y": "b"}, "id": 2, "ps": [{"x": 1, "y": "x"}, null]}|{"id":2,"p":{"x":2,"y":"b"},"b":{"p":{"x":3,"y":"c"},"ps":null,"m":"sad","n":4,"t":null,"d":1.56},"ps":[{"x":1,"y":"x"},null]}
--> t|{"b": null, "p": {"x": null, "y": null}, "id": 3, "ps": [{"x": 5, "y": "e"}]}|{"id":3,"p":{"x":null,"y":null},"b":null,"ps":[{"x":5,"y":"e"}]}
--> t|{"b": null, "p": null, "id": 4, "ps": []}|{"id":4,"p":null,"b":null,"ps":[]}
SELECT (NULL::t).*, ROW(1,NULL,NULL,NULL)::t;
--> NULL|NULL|NULL|NULL|(1,,,)
SELECT p, count(*) FROM t GROUP BY p ORDER BY p DESC;
--> NULL|1
--> (,)|1
--> (2,b)|1
--> (1,a)|1
SELECT DISTINCT p FROM t ORDER BY 1;
--> (1,a)
--> (2,b)
--> (,)
--> NULL
SELECT max(p), min(p), array_agg(p ORDER BY id) FROM t;
--> (,)|(1,a)|{"(1,a)","(2,b)","(,)",NULL}
CREATE INDEX ON t (p);
CREATE UNIQUE INDEX tx ON t (((p).x + id));
INSERT INTO t VALUES (0, '(2,z)');
--> ERROR 23505
DROP INDEX tx;
SELECT id FROM t WHERE p = '(2,b)'::pt;
--> 2
SELECT id FROM t WHERE p > '(1,a)'::pt ORDER BY p;
--> 2
--> 3
SELECT id FROM t WHERE p IS NULL ORDER BY 1;
--> 3
--> 4
SELECT id FROM t WHERE p IN ('(2,b)'::pt, ROW(1,'a')::pt) ORDER BY 1;
--> 1
--> 2
SELECT a.id, b.id FROM t a JOIN t b ON a.p = b.p ORDER BY 1,2;
--> 1|1
--> 2|2
--> 3|3
SELECT id FROM t WHERE p NOT IN (SELECT p FROM t WHERE id IN (1,3)) ORDER BY 1;
--> 2
SELECT u.*, u, pg_typeof(u) FROM t, unnest(ps) u ORDER BY id, x;
--> 1|x|(1,x)|pt
--> NULL|NULL|(,)|pt
--> 5|e|(5,e)|pt
SELECT * FROM unnest(ARRAY[(1,'a')::pt, NULL]) WITH ORDINALITY;
--> 1|a|1
--> NULL|NULL|2
SELECT * FROM unnest(ARRAY[(1,'a')::pt, NULL], ARRAY[1,2,3]) u(a,b,c);
--> 1|a|1
--> NULL|NULL|2
--> NULL|NULL|3
SELECT (unnest(ps)).* FROM t ORDER BY 1;
--> 1|x
--> 5|e
--> NULL|NULL
SELECT ROW((p).*, 1) FROM t ORDER BY id;
--> (1,a,1)
--> (2,b,1)
--> (,,1)
--> (,,1)
SELECT p::text, p::text::pt FROM t ORDER BY id;
--> (1,a)|(1,a)
--> (2,b)|(2,b)
--> (,)|(,)
--> NULL|NULL
SELECT p::big FROM t;
--> ERROR 42846
SELECT coalesce(p, '(0,n)') FROM t ORDER BY id;
--> (1,a)
--> (2,b)
--> (,)
--> (0,n)
SELECT p FROM t UNION SELECT ROW(9,'z')::pt ORDER BY 1;
--> (1,a)
--> (2,b)
--> (9,z)
--> (,)
--> NULL

-- Changes to stored types
CREATE VIEW v AS SELECT id, (p).y, t AS whole FROM t;
SELECT * FROM v ORDER BY id;
--> 1|a|(1,"(1,a)",,)
--> 2|b|(2,"(2,b)","(""(3,c)"",,sad,4,,1.56)","{""(1,x)"",NULL}")
--> 3|NULL|(3,"(,)",,"{""(5,e)""}")
--> 4|NULL|(4,,,{})
SELECT v, pg_typeof(v) FROM v ORDER BY id;
--> (1,a,"(1,""(1,a)"",,)")|v
--> (2,b,"(2,""(2,b)"",""(""""(3,c)"""",,sad,4,,1.56)"",""{""""(1,x)"""",NULL}"")")|v
--> (3,,"(3,""(,)"",,""{""""(5,e)""""}"")")|v
--> (4,,"(4,,,{})")|v
DROP TYPE pt;
--> ERROR 2BP01
DROP TABLE t;
--> ERROR 2BP01
-- @reopen
ALTER TYPE pt ADD ATTRIBUTE z date;
SELECT * FROM t ORDER BY id;
--> 1|(1,a,)|NULL|NULL
--> 2|(2,b,)|("(3,c,)",,sad,4,,1.56)|{"(1,x,)",NULL}
--> 3|(,,)|NULL|{"(5,e,)"}
--> 4|NULL|NULL|{}
SELECT id FROM t WHERE p = '(2,b,)'::pt;
--> 2
ALTER TYPE pt ALTER ATTRIBUTE x TYPE bigint;
--> ERROR 0A000
ALTER TYPE pt ADD ATTRIBUTE q pt;
--> ERROR 42P16
ALTER TYPE pt ADD ATTRIBUTE q big[];
--> ERROR 42P16
ALTER TYPE big DROP ATTRIBUTE t, ADD ATTRIBUTE w text;
ALTER TYPE big RENAME ATTRIBUTE d TO dd;
ALTER TYPE big RENAME ATTRIBUTE nope TO dd;
--> ERROR 42703
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE pt RENAME TO point2;
SELECT to_jsonb(t) FROM t ORDER BY id;
--> {"b": null, "p": {"x": 1, "y": "a", "z": null}, "id": 1, "ps": null}
--> {"b": {"m": "blue", "n": 4, "p": {"x": 3, "y": "c", "z": null}, "w": null, "dd": 1.56, "ps": null}, "p": {"x": 2, "y": "b", "z": null}, "id": 2, "ps": [{"x": 1, "y": "x", "z": null}, null]}
--> {"b": null, "p": {"x": null, "y": null, "z": null}, "id": 3, "ps": [{"x": 5, "y": "e", "z": null}]}
--> {"b": null, "p": null, "id": 4, "ps": []}
SELECT * FROM v ORDER BY id;
--> 1|a|(1,"(1,a,)",,)
--> 2|b|(2,"(2,b,)","(""(3,c,)"",,blue,4,1.56,)","{""(1,x,)"",NULL}")
--> 3|NULL|(3,"(,,)",,"{""(5,e,)""}")
--> 4|NULL|(4,,,{})
ALTER TABLE t ADD COLUMN e int;
SELECT * FROM v ORDER BY id;
--> 1|a|(1,"(1,a,)",,,)
--> 2|b|(2,"(2,b,)","(""(3,c,)"",,blue,4,1.56,)","{""(1,x,)"",NULL}",)
--> 3|NULL|(3,"(,,)",,"{""(5,e,)""}",)
--> 4|NULL|(4,,,{},)
DROP TYPE mood CASCADE;
SELECT b FROM t ORDER BY id;
--> NULL
--> ("(3,c,)",,4,1.56,)
--> NULL
--> NULL
ALTER DOMAIN pos ADD CHECK (VALUE < 100);
--> ERROR 0A000

-- Catalogs
COMMENT ON TYPE point2 IS 'x';
COMMENT ON COLUMN point2.x IS 'y';
SELECT obj_description('point2'::regtype, 'pg_type'), col_description('point2'::regclass, 1);
--> x|y
SELECT typname, typtype, typcategory, typrelid::regclass, typelem::regtype, typlen FROM pg_type WHERE typnamespace = 2200 AND typname !~ 'pt' ORDER BY typname COLLATE "C";
--> _big|b|A|-|big|-1
--> _nothing|b|A|-|nothing|-1
--> _point2|b|A|-|point2|-1
--> _pos|b|A|-|pos|-1
--> _t|b|A|-|t|-1
--> _v|b|A|-|v|-1
--> big|c|C|big|-|-1
--> nothing|c|C|nothing|-|-1
--> point2|c|C|point2|-|-1
--> pos|d|N|-|-|4
--> t|c|C|t|-|-1
--> v|c|C|v|-|-1
SELECT relname, relkind, relnatts, reltype::regtype FROM pg_class WHERE relnamespace = 2200 AND relkind <> 'i' ORDER BY 1;
--> big|c|7|big
--> nothing|c|0|nothing
--> point2|c|3|point2
--> t|r|5|t
--> v|v|3|v
SELECT attname, attnum, format_type(atttypid, atttypmod), attisdropped FROM pg_attribute WHERE attrelid = 'big'::regclass ORDER BY 2;
--> p|1|point2|false
--> ps|2|point2[]|false
--> ........pg.dropped.3........|3|-|true
--> n|4|pos|false
--> ........pg.dropped.5........|5|-|true
--> dd|6|numeric(5,2)|false
--> w|7|text|false
SELECT column_name, data_type, udt_schema, udt_name FROM information_schema.columns WHERE table_name IN ('t','big') ORDER BY ordinal_position;
--> id|integer|pg_catalog|int4
--> p|USER-DEFINED|public|point2
--> b|USER-DEFINED|public|big
--> ps|ARRAY|public|_point2
--> e|integer|pg_catalog|int4
SELECT udt_name, attribute_name, ordinal_position, data_type, attribute_udt_name FROM information_schema.attributes WHERE udt_name = 'big';
--> big|dd|6|numeric|numeric
--> big|n|4|USER-DEFINED|pos
--> big|ps|2|ARRAY|_point2
--> big|p|1|USER-DEFINED|point2
--> big|w|7|text|text
SELECT table_name FROM information_schema.tables WHERE table_schema='public' ORDER BY 1;
--> t
--> v
SELECT * FROM big;
--> ERROR 42809
INSERT INTO big VALUES (NULL);
--> ERROR 42809
DROP TABLE big;
--> ERROR 42809
DROP TYPE t;
--> ERROR 2BP01

-- The row type of a table
-- @reopen
CREATE TABLE u (r t, k int);
INSERT INTO u SELECT t, 1 FROM t;
--> COUNT 4
ALTER TABLE t ADD COLUMN f int DEFAULT 1;
--> ERROR 0A000
ALTER TABLE t ADD COLUMN f int;
ALTER TABLE t ALTER e TYPE text;
--> ERROR 0A000
ALTER TABLE t DROP e;
ALTER TABLE t RENAME f TO g;
ALTER TABLE t RENAME TO t2;
SELECT to_jsonb(r), pg_typeof(r) FROM u ORDER BY (r).id;
--> {"b": null, "g": null, "p": {"x": 1, "y": "a", "z": null}, "id": 1, "ps": null}|t2
--> {"b": {"n": 4, "p": {"x": 3, "y": "c", "z": null}, "w": null, "dd": 1.56, "ps": null}, "g": null, "p": {"x": 2, "y": "b", "z": null}, "id": 2, "ps": [{"x": 1, "y": "x", "z": null}, null]}|t2
--> {"b": null, "g": null, "p": {"x": null, "y": null, "z": null}, "id": 3, "ps": [{"x": 5, "y": "e", "z": null}]}|t2
--> {"b": null, "g": null, "p": null, "id": 4, "ps": []}|t2
ALTER TABLE t2 ADD COLUMN h u;
--> ERROR 42P16
CREATE TABLE w AS SELECT t2, 1 AS k FROM t2;
--> COUNT 4
DROP TABLE t2 CASCADE;
SELECT * FROM u;
--> 1
--> 1
--> 1
--> 1

-- JSON
CREATE TYPE j AS (a int, b text[], c point2, d jsonb, e pos, f point2[]);
SELECT * FROM json_populate_record(NULL::j, '{"a":1,"b":["x"],"c":{"x":2},"d":{"k":1},"f":[{"y":"a"},"(1,b,)"]}');
--> 1|{x}|(2,,)|{"k": 1}|NULL|{"(,a,)","(1,b,)"}
SELECT jsonb_populate_record(ROW(1,'{q}',ROW(5,'u',NULL),NULL,3,NULL)::j, '{"a":null,"c":{"x":2}}');
--> (,{q},"(2,u,)",,3,)
SELECT jsonb_populate_record(NULL::j, '{"e":0}');
--> ERROR 23514
SELECT * FROM jsonb_populate_recordset(NULL::j, '[{"e":0}]');
--> ERROR 23514
SELECT jsonb_populate_recordset(NULL::j, '[{"e":0}]');
--> ERROR 23514
SELECT * FROM jsonb_populate_recordset(NULL::j, '[{"e":1},{}]');
--> NULL|NULL|NULL|NULL|1|NULL
--> NULL|NULL|NULL|NULL|NULL|NULL
SELECT jsonb_populate_recordset(NULL::j, '[{"e":1},{}]');
--> (,,,,,)
--> (,,,,1,)
SELECT jsonb_populate_record(NULL::j, '{"c":1}');
--> ERROR 22023
SELECT jsonb_populate_record(NULL::j, '[1]');
--> ERROR 22023
SELECT jsonb_populate_record(1, '{}');
--> ERROR 42804
SELECT jsonb_populate_record(NULL::j, NULL), jsonb_populate_record(ROW(1,2), '{"f1":5}');
--> NULL|(5,2)
SELECT * FROM jsonb_populate_record(NULL::record, '{"a":1}') AS x(a int, b text);
--> 1|NULL
SELECT * FROM jsonb_populate_recordset(NULL::record, '[{"a":1}]') AS x(a int, b text);
--> 1|NULL
SELECT * FROM jsonb_populate_record(NULL::record, '{"a":1}');
--> ERROR 42601
SELECT * FROM jsonb_populate_record(NULL::j, '{"a":1}') AS x(a int);
--> ERROR 42601
SELECT * FROM json_to_record('{"a":{"x":1},"b":0}') AS x(a point2, b pos);
--> ERROR 23514
SELECT * FROM json_to_record('{"a":{"x":1},"b":1}') AS x(a point2, b pos);
--> (1,,)|1
SELECT jsonb_populate_record_valid(NULL::point2, '{"x":"a"}');
--> false

-- Domains and keys
CREATE DOMAIN dp AS point2 CHECK ((VALUE).x > 0);
SELECT ROW(0,'a',NULL)::dp;
--> ERROR 23514
SELECT (ROW(1,'a',NULL)::dp).x, pg_typeof(ARRAY[ROW(1,'a',NULL)::dp]);
--> 1|dp[]
SELECT jsonb_populate_record(NULL::dp, '{"x":0}');
--> ERROR 23514
ALTER TYPE point2 DROP ATTRIBUTE x;
--> ERROR 2BP01
ALTER TYPE point2 DROP ATTRIBUTE x CASCADE;
CREATE TABLE k (p point2 PRIMARY KEY, q point2 DEFAULT ROW('a',NULL) CHECK ((q).y <> 'z'), g text GENERATED ALWAYS AS ((p).y) STORED);
INSERT INTO k (p) VALUES (('a',NULL)), (('b','2020-01-01'));
--> COUNT 2
INSERT INTO k (p) VALUES (('a',NULL));
--> ERROR 23505
INSERT INTO k VALUES (('c',NULL),('z',NULL));
--> ERROR 23514
CREATE TABLE fk (p point2 REFERENCES k);
INSERT INTO fk VALUES (('a',NULL));
--> COUNT 1
INSERT INTO fk VALUES (('x',NULL));
--> ERROR 23503
SELECT * FROM k ORDER BY 1;
--> (a,)|(a,)|a
--> (b,2020-01-01)|(a,)|b
ALTER TABLE k ADD COLUMN n point2 DEFAULT '(m,)';
SELECT * FROM k ORDER BY 1;
--> (a,)|(a,)|a|(m,)
--> (b,2020-01-01)|(a,)|b|(m,)

-- Functions and comparisons
CREATE TABLE person (first text, last text);
CREATE TYPE names AS (a text, b text);
INSERT INTO person VALUES ('Ann', 'Lee');
--> COUNT 1
CREATE FUNCTION whole(person) RETURNS text LANGUAGE sql AS $$ SELECT $1.first || ' ' || $1.last $$;
CREATE VIEW people AS SELECT p.whole, (p).whole AS again, last(p) FROM person p;
DROP FUNCTION whole;
--> ERROR 2BP01
ALTER TABLE person ADD age int;
ALTER TABLE person RENAME TO member;
SELECT * FROM people;
--> Ann Lee|Ann Lee|Lee
SELECT m.whole, m.nope FROM member m;
--> ERROR 42703
SELECT text(m) FROM member m;
--> ERROR 42883
SELECT ROW('a', 'b')::names = '(a,b)'::names, ROW('a', NULL)::names > ROW('a', 'b')::names;
--> true|true
SELECT ROW('Ann', 'Lee')::names = m FROM member m;
--> ERROR 42804

-- NOT NULL does not apply to the fields.
CREATE DOMAIN required AS names NOT NULL;
CREATE TABLE strict (a required, b names);
ALTER TABLE strict ADD CONSTRAINT has_b NOT NULL b NOT VALID;
INSERT INTO strict VALUES ('(,)', '(x,)');
--> COUNT 1
INSERT INTO strict VALUES (NULL, '(x,)');
--> ERROR 23502
INSERT INTO strict VALUES ('(,)', NULL);
--> ERROR 23502
ALTER TABLE strict VALIDATE CONSTRAINT has_b;

-- An array of a domain needs no check of the existing rows.
CREATE DOMAIN required_int AS int NOT NULL;
CREATE TABLE embedded_row (a int);
CREATE TABLE embedding_row (r embedded_row);
ALTER TABLE embedded_row ADD list required_int[];

-- A printed view keeps the difference between a null row and a row with null fields
CREATE TYPE couple AS (a int, b int);
CREATE VIEW couples AS SELECT NULL IS DISTINCT FROM c AS present FROM (SELECT NULL::couple AS c) AS q;
SELECT substring(pg_get_viewdef('couples') FROM 'SELECT (.*) AS present');
--> (c IS DISTINCT FROM NULL)

-- A field of a table's whole row is a column, also in function notation and in stored conditions.
CREATE TABLE pair (a int, b int, c int, CHECK ((pair).b > 0), CHECK (b(pair) < 99), CHECK ((pair.*).c > 0));
CREATE FUNCTION keep_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER grows BEFORE UPDATE ON pair FOR EACH ROW WHEN ((new).b > b(old)) EXECUTE FUNCTION keep_row();
CREATE VIEW second_of_pair AS SELECT b(pair) FROM pair;
INSERT INTO pair VALUES (1, 30, 1);
--> COUNT 1
SELECT a(x), q(x) FROM pair x (q, a);
--> 30|1
SELECT b(x) FROM pair x (p, q);
--> ERROR 42883
ALTER TABLE pair RENAME b TO z;
ALTER TABLE pair DROP c;
ALTER TABLE pair RENAME TO duo;
UPDATE duo SET z = 31;
--> COUNT 1
UPDATE duo SET z = 0;
--> ERROR 23514
TABLE second_of_pair;
--> 31
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'duo'::regclass;
--> pair_b_check1|CHECK ((z < 99))
--> pair_b_check|CHECK ((z > 0))
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgname = 'grows';
--> CREATE TRIGGER grows BEFORE UPDATE ON public.duo FOR EACH ROW WHEN ((new.z > old.z)) EXECUTE FUNCTION keep_row()
DROP VIEW second_of_pair;
ALTER TABLE duo DROP z;
--> ERROR 2BP01
