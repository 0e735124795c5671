-- The collation "C" restricts case conversion and character classes to ASCII.
CREATE TABLE t (c text COLLATE "C", v varchar(9) COLLATE "POSIX", p char(7) COLLATE ucs_basic, a text[] COLLATE "C",
    d text COLLATE "default", n name);
INSERT INTO t VALUES ('Éa éBc', 'Éa éBc', 'Éa éBc', '{Éa}', 'Éa éBc', 'Éa éBc');
--> COUNT 1
CREATE VIEW w AS SELECT trim(c) AS c, d COLLATE "C" AS d, lower(c COLLATE "default") AS l FROM t;
CREATE TABLE copied AS SELECT c || 'É' AS c FROM t;
--> COUNT 1
-- @reopen
SELECT lower(c), upper(v), initcap(p), casefold(c), lower(a[1]), lower(d), lower(n) FROM t;
--> Éa ébc|ÉA éBC|ÉA éBc|Éa ébc|Éa|éa ébc|Éa ébc
SELECT lower(c), lower(d), l FROM w;
--> Éa ébc|Éa ébc|éa ébc
SELECT lower(c) FROM copied;
--> Éa ébcÉ
SELECT lower(d || c), lower(coalesce(d, c)), lower(c::varchar(3)), lower(CASE WHEN true THEN d ELSE v END) FROM t;
--> Éa ébcÉa ébc|Éa ébc|'Éa '|Éa ébc
SELECT lower(min(c)), lower(string_agg(v, '')), lower((SELECT c FROM t)), lower((array_agg(c))[1]) FROM t;
--> Éa ébc|Éa ébc|Éa ébc|Éa ébc
SELECT lower(x) FROM (SELECT d FROM t UNION ALL SELECT c FROM t) s (x);
--> Éa ébc
--> Éa ébc
SELECT lower(x) FROM t, unnest(a) x;
--> Éa
SELECT lower(lag(c, 0) OVER ()), lower(greatest(d, c)), lower(nullif(d, c || 'x')), lower(concat(d, c)) FROM t;
--> Éa ébc|Éa ébc|Éa ébc|Éa ébcÉa ébc
SELECT lower(d COLLATE "C"), lower(c COLLATE "default"), lower(c || 'É' COLLATE pg_c_utf8), lower('É' COLLATE "C") FROM t;
--> Éa ébc|éa ébc|éa ébcé|É
SELECT c ILIKE 'éa%', c ILIKE 'ÉA%', d ILIKE 'éa%', 'éa ébc' ILIKE c, p ILIKE 'éa%', c ILIKE ANY ('{éa%}') FROM t;
--> false|true|true|false|false|false
SELECT c ~* '^é', c ~* '^ÉA', c ~ '^\w', c ~ '^\W', c ~ '^[[:upper:]]', c ~* '^[à-ÿ]', c ~ '^\w' COLLATE "default" FROM t;
--> false|true|false|true|false|false|true
SELECT regexp_replace(c, '\m', '|', 'g'), regexp_split_to_array(c, '\W+'), c SIMILAR TO '[[:alpha:]]%' FROM t;
--> É|a é|Bc|{"",a,Bc}|false
SELECT d ~ '^\w' COLLATE "C", d COLLATE "C" = c, c IN (d, 'x'), a = '{Éa}', a = ARRAY[d], c LIKE 'É%' FROM t;
--> false|true|true|true|false|true
SELECT DISTINCT d COLLATE "C" FROM t ORDER BY d COLLATE "C";
--> Éa éBc
SELECT d COLLATE "C", count(*) FROM t GROUP BY d COLLATE "C" ORDER BY d COLLATE "C";
--> Éa éBc|1
WITH RECURSIVE r (x) AS (SELECT c FROM t UNION ALL SELECT x || 'É' FROM r WHERE length(x) < 7) SELECT lower(x) FROM r;
--> Éa ébc
--> Éa ébcÉ
SELECT attname, collname FROM pg_attribute JOIN pg_collation o ON o.oid = attcollation
WHERE attrelid = 't'::regclass AND attname IN ('c', 'd', 'v', 'p');
--> c|C
--> d|default
--> p|ucs_basic
--> v|POSIX
SELECT 1 COLLATE "C";
--> ERROR 42804
CREATE TABLE bad (i int COLLATE "C");
--> ERROR 42804

-- Indexes and constraints follow a change of the collation.
CREATE TABLE u (c text COLLATE "C" PRIMARY KEY);
CREATE TABLE child (c text REFERENCES u);
CREATE UNIQUE INDEX ON u (lower(c));
CREATE INDEX ON child (c COLLATE "C");
INSERT INTO u VALUES ('É'), ('é');
--> COUNT 2
INSERT INTO child VALUES ('É');
--> COUNT 1
ALTER TABLE u ALTER c TYPE text;
--> ERROR 23505
DELETE FROM u WHERE c = 'é';
--> COUNT 1
ALTER TABLE u ALTER c TYPE text;
SELECT c FROM u WHERE lower(c) = 'é';
--> É
ALTER TABLE u ADD CHECK (lower(c) <> c);
ALTER TABLE u ALTER c TYPE text COLLATE "C";
--> ERROR 23514
CREATE TABLE checked (c text CHECK (lower(c) <> c));
INSERT INTO checked VALUES ('É');
--> COUNT 1
ALTER TABLE checked ALTER c TYPE text COLLATE "C";
--> ERROR 23514
CREATE TABLE indexed (id int, c varchar(5));
CREATE UNIQUE INDEX ON indexed (id) WHERE lower(c) = 'É';
INSERT INTO indexed VALUES (1, 'É'), (1, 'É');
--> COUNT 2
ALTER TABLE indexed ALTER c TYPE varchar(9) COLLATE "C";
--> ERROR 23505

-- An index keeps a collation that differs from that of its key.
CREATE TABLE keyed (a text, b text COLLATE "POSIX", n int);
CREATE INDEX collated ON keyed (a COLLATE "C" text_pattern_ops, lower(a) COLLATE "POSIX" DESC, b COLLATE "POSIX", a);
CREATE INDEX uncollated ON keyed ((b COLLATE "default"));
ALTER TABLE keyed RENAME a TO z;
SELECT pg_get_indexdef(indexrelid), indcollation FROM pg_index WHERE indrelid = 'keyed'::regclass ORDER BY 1;
--> CREATE INDEX collated ON public.keyed USING btree (z COLLATE "C" text_pattern_ops, lower(z) COLLATE "POSIX" DESC, b, z)|950 951 951 100
--> CREATE INDEX uncollated ON public.keyed USING btree (b COLLATE "default")|100
CREATE INDEX ON keyed (n COLLATE "C");
--> ERROR 42804
ALTER TABLE keyed ALTER b TYPE int USING 1;
--> ERROR 42804

-- pg_c_utf8 has the default rules, but keeps its name.
CREATE TABLE named (a text COLLATE pg_c_utf8, b varchar(5)[] COLLATE pg_c_utf8, c text);
CREATE INDEX ON named (c COLLATE pg_c_utf8, a COLLATE pg_c_utf8);
INSERT INTO named VALUES ('É', '{É}', 'É');
--> COUNT 1
CREATE TABLE derived AS SELECT a || c AS a, c COLLATE pg_c_utf8 AS c FROM named;
--> COUNT 1
-- @reopen
SELECT lower(a), lower(b[1]), lower(a || 'É' COLLATE "C"), a = c, a ~ '\w' FROM named WHERE a = 'É';
--> é|é|ÉÉ|true|true
SELECT table_name, column_name, collation_name FROM information_schema.columns
WHERE table_name IN ('named', 'derived') ORDER BY 1, 2;
--> derived|a|pg_c_utf8
--> derived|c|pg_c_utf8
--> named|a|pg_c_utf8
--> named|b|pg_c_utf8
--> named|c|NULL
SELECT pg_get_indexdef(indexrelid), indcollation FROM pg_index WHERE indrelid = 'named'::regclass;
--> CREATE INDEX named_c_a_idx ON public.named USING btree (c COLLATE pg_c_utf8, a)|811 811
SELECT oid, collprovider, collencoding, colllocale, collversion FROM pg_collation WHERE collname = 'pg_c_utf8';
--> 811|b|6|C.UTF-8|1

-- The columns of an index have its collations, which print only if they differ from those of the keys.
CREATE TABLE keys (a text, b text COLLATE "POSIX", c text, n name);
CREATE INDEX own ON keys (a COLLATE "C", lower(b COLLATE "default") COLLATE "default", n COLLATE "default", c COLLATE "C")
    INCLUDE (b);
ALTER TABLE keys ALTER c TYPE text COLLATE "C";
SELECT pg_get_indexdef('own'::regclass);
--> CREATE INDEX own ON public.keys USING btree (a COLLATE "C", lower((b COLLATE "default")), n COLLATE "default", c) INCLUDE (b)
SELECT array_agg(attcollation ORDER BY attnum) FROM pg_attribute WHERE attrelid = 'own'::regclass;
--> {950,100,100,950,0}
