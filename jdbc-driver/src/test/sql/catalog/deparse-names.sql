-- A literal that names an object has a schema only if the reader needs it.
CREATE TYPE e AS ENUM ();
CREATE FUNCTION f(e, int) RETURNS int RETURN 1;
CREATE VIEW literals AS SELECT 'f'::regproc a, 'public.f(e, int4)'::regprocedure b, 'pg_catalog.pi'::regproc c, '{int4,NULL,bpchar,"\"char\""}'::regtype[] d, '{pg_catalog.pg_class}'::regclass[] e, ARRAY['f']::regproc[] f, '+(int,int)'::regoperator g, '23'::regtype h, '-'::regclass i, 'pg_class'::regtype j, 'pg_catalog."C"'::regcollation k;
SELECT pg_get_viewdef('literals');
-->  SELECT 'f'::regproc AS a,\n    'f(e,integer)'::regprocedure AS b,\n    'pi'::regproc AS c,\n    '{integer,NULL,character,"\"char\""}'::regtype[] AS d,\n    '{pg_class}'::regclass[] AS e,\n    ARRAY['f'::regproc] AS f,\n    '+(integer,integer)'::regoperator AS g,\n    'integer'::regtype AS h,\n    '-'::regclass AS i,\n    'pg_class'::regtype AS j,\n    '"C"'::regcollation AS k;
SET search_path = '';
SELECT pg_get_viewdef('public.literals');
-->  SELECT 'public.f'::regproc AS a,\n    'public.f(public.e,integer)'::regprocedure AS b,\n    'pi'::regproc AS c,\n    '{integer,NULL,character,"\"char\""}'::regtype[] AS d,\n    '{pg_class}'::regclass[] AS e,\n    ARRAY['public.f'::regproc] AS f,\n    '+(integer,integer)'::regoperator AS g,\n    'integer'::regtype AS h,\n    '-'::regclass AS i,\n    'pg_class'::regtype AS j,\n    '"C"'::regcollation AS k;
RESET search_path;
CREATE VIEW missing AS SELECT 'nothing'::regtype;
--> ERROR 42704
CREATE VIEW missing AS SELECT '{nothing}'::regtype[];
--> ERROR 42704
CREATE VIEW missing AS SELECT 'pg_nothing'::regclass;
--> ERROR 42P01
CREATE VIEW missing AS SELECT 'f(int)'::regprocedure;
--> ERROR 42883
CREATE VIEW missing AS SELECT 'f(nothing)'::regprocedure;
--> ERROR 42704
CREATE TABLE missing (a oid DEFAULT 'nothing'::regproc);
--> ERROR 42883
CREATE FUNCTION missing() RETURNS oid RETURN 'nothing'::regcollation;
--> ERROR 42704
CREATE TABLE own (a text DEFAULT 'own'::regtype::text, b serial CHECK (pg_relation_size('own_b_seq') >= 0));
ALTER TABLE own RENAME TO own2;
INSERT INTO own2 DEFAULT VALUES RETURNING a;
--> own2

-- The alias of a USING column moves to the joined items.
CREATE TABLE t (a int, b int);
CREATE TABLE u (a int, c int);
CREATE TABLE w (c int, d int);
CREATE VIEW j1 AS SELECT * FROM (t JOIN u USING (a)) j (x);
CREATE VIEW j2 AS SELECT * FROM (t FULL JOIN u USING (a)) j (b, a);
CREATE VIEW j3 AS SELECT * FROM (t JOIN u USING (a) NATURAL JOIN w) j (a, y);
CREATE VIEW j4 AS SELECT * FROM ((t JOIN u USING (a)) i JOIN (SELECT 1 a) s USING (a)) j (x);
CREATE VIEW j5 AS SELECT * FROM (t JOIN u USING (a) JOIN w ON a = d JOIN generate_series(1, 2) a USING (a)) j (x, y, z);
CREATE VIEW j6 AS SELECT * FROM (t JOIN u USING (a)) j (a, b);
CREATE VIEW j7 AS SELECT d, b FROM (t JOIN u USING (a)) j (d) JOIN w USING (d);
SELECT regexp_replace(definition, '\s+', ' ', 'g') FROM pg_views WHERE viewname ~ '^j\d' ORDER BY viewname;
-->  SELECT j.x, j.b, j.c FROM (t t(x, b) JOIN u u(x, c) USING (x)) j;
-->  SELECT j.b, j.a, j.c FROM (t t(b, b_1) FULL JOIN u u(b, c) USING (b)) j(b, a, c);
-->  SELECT j.a, j.y, j.b, j.d FROM ((t t(a_1, b) JOIN u u(a_1, a) USING (a_1)) JOIN w w(a, d) USING (a)) j(a, y, b, d);
-->  SELECT j.x, j.b, j.c FROM ((t t(x, b) JOIN u u(x, c) USING (x)) i JOIN ( SELECT 1 AS a) s(x) USING (x)) j;
-->  SELECT j.x, j.y, j.z, j.c, j.d FROM (((t t(x, b) JOIN u u(x, c) USING (x)) JOIN w ON ((t.x = w.d))) JOIN generate_series(1, 2) a(x) USING (x)) j(x, y, z, c, d);
-->  SELECT j.a, j.b, j.c FROM (t JOIN u USING (a)) j;
-->  SELECT j.d, j.b FROM ((t t(d, b) JOIN u u(d, c) USING (d)) j JOIN w USING (d));
ALTER TABLE t RENAME a TO k;
ALTER TABLE u ADD x int;
SELECT regexp_replace(definition, '\s+', ' ', 'g') FROM pg_views WHERE viewname ~ '^j\d' ORDER BY viewname;
-->  SELECT j.x, j.b, j.c FROM (t t(x, b) JOIN u u(x, c, x_1) USING (x)) j;
-->  SELECT j.b, j.a, j.c FROM (t t(b, b_1) FULL JOIN u u(b, c, x) USING (b)) j(b, a, c, x);
-->  SELECT j.a, j.y, j.b, j.d FROM ((t t(a_1, b) JOIN u u(a_1, a, x) USING (a_1)) JOIN w w(a, d) USING (a)) j(a, y, b, x, d);
-->  SELECT j.x, j.b, j.c FROM ((t t(x, b) JOIN u u(x, c, x_1) USING (x)) i JOIN ( SELECT 1 AS a) s(x) USING (x)) j;
-->  SELECT j.x, j.y, j.z, j.c, j.d FROM (((t t(x, b) JOIN u u(x, c, x_1) USING (x)) JOIN w ON ((t.x = w.d))) JOIN generate_series(1, 2) a(x) USING (x)) j(x, y, z, x_1, c, d);
-->  SELECT j.a, j.b, j.c FROM (t t(a, b) JOIN u USING (a)) j;
-->  SELECT j.d, j.b FROM ((t t(d, b) JOIN u u(d, c, x) USING (d)) j JOIN w USING (d));

-- quote_all_identifiers also applies to cached statements.
CREATE SEQUENCE q;
SELECT quote_ident('a'), quote_ident('b') IN ('b', 'c'), format('%I', 'a'), 't'::regclass::text, nextval('public.q'::text);
--> a|true|a|t|1
SET quote_all_identifiers = on;
SELECT quote_ident('a'), quote_ident('b') IN ('b', 'c'), format('%I', 'a'), 't'::regclass::text, nextval('public.q'::text);
--> "a"|false|"a"|"t"|2
SELECT '{int,text,bpchar,json,jsonb,date,e[],timetz,anyarray}'::regtype[]::text, format_type(1042, -1), nextval('q'::regclass);
--> {integer,"\"text\"",character,json,"\"jsonb\"","\"date\"","\"e\"[]","time with time zone","\"anyarray\""}|"bpchar"|3
SELECT relname FROM pg_class WHERE '"t"' = quote_ident(relname) OR relname LIKE quote_ident('u');
--> t
SELECT pg_get_viewdef('literals');
-->  SELECT '"f"'::"regproc" AS "a",\n    '"f"("e",integer)'::"regprocedure" AS "b",\n    '"pi"'::"regproc" AS "c",\n    '{integer,NULL,character,"\"char\""}'::"regtype"[] AS "d",\n    '{"\"pg_class\""}'::"regclass"[] AS "e",\n    ARRAY['"f"'::"regproc"] AS "f",\n    '+(integer,integer)'::"regoperator" AS "g",\n    'integer'::"regtype" AS "h",\n    '-'::"regclass" AS "i",\n    '"pg_class"'::"regtype" AS "j",\n    '"C"'::"regcollation" AS "k";
SELECT 'english'::regconfig::text, typinput::text, (SELECT data_type FROM information_schema.columns WHERE table_name = 'own2' AND column_name = 'a') FROM pg_type WHERE oid = 23;
--> "english"|"int4in"|"text"
RESET quote_all_identifiers;
