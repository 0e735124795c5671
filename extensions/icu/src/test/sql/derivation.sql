CREATE TABLE w (id int PRIMARY KEY, en text COLLATE "en-US-x-icu", sv varchar(9) COLLATE "sv-x-icu", c text COLLATE "C",
    d text, p char(5) COLLATE unicode, a text[] COLLATE "sv-x-icu");
INSERT INTO w SELECT n, x, x, x, x, x, ARRAY[x] FROM unnest('{apa,Äpple,Bil,zon,Apa,_x}'::text[]) WITH ORDINALITY u (x, n);
--> COUNT 6
-- @reopen
SELECT string_agg(en, ' ' ORDER BY en), string_agg(sv, ' ' ORDER BY sv), string_agg(c, ' ' ORDER BY c) FROM w;
--> _x apa Apa Äpple Bil zon|_x apa Apa Bil zon Äpple|Apa Bil _x apa zon Äpple
SELECT string_agg(d, ' ' ORDER BY d COLLATE "und-x-icu" DESC), array_agg(id ORDER BY p), array_agg(id ORDER BY a) FROM w;
--> zon Bil Äpple Apa apa _x|{6,1,5,2,3,4}|{6,1,5,3,4,2}
SELECT en FROM w ORDER BY en LIMIT 3;
--> _x
--> apa
--> Apa
SELECT DISTINCT sv || '' FROM w ORDER BY 1 DESC;
--> Äpple
--> zon
--> Bil
--> Apa
--> apa
--> _x
SELECT min(en), max(en), max(sv), max(en COLLATE "C"), max(a), max(p), array_agg(DISTINCT sv) FROM w;
--> _x|zon|Äpple|Äpple|{Äpple}|'zon  '|{_x,apa,Apa,Bil,zon,Äpple}
SELECT id, en < 'b', sv < 'b', d < 'b', d < 'b' COLLATE unicode, en < d || 'x', en COLLATE "C" < 'b', a < '{b}',
    (sv, 1) < ('b', 1), sv BETWEEN 'a' AND 'Z', en > ALL ('{a,B}'), greatest(sv, 'B'), least('B', en) FROM w;
--> 1|true|true|true|true|true|true|true|true|true|false|B|apa
--> 2|true|false|false|true|true|false|false|false|false|false|Äpple|Äpple
--> 3|false|false|true|false|true|true|false|false|true|true|Bil|B
--> 4|false|false|false|false|true|false|false|false|false|true|zon|B
--> 5|true|true|true|true|true|true|true|true|true|false|B|Apa
--> 6|true|true|true|true|true|true|true|true|false|false|B|_x
SELECT id, rank() OVER (ORDER BY sv), max(en) OVER (ORDER BY id) FROM w ORDER BY id;
--> 1|2|apa
--> 2|6|Äpple
--> 3|4|Bil
--> 4|5|zon
--> 5|3|zon
--> 6|1|zon
SELECT percentile_disc(0.5) WITHIN GROUP (ORDER BY sv), rank('c') WITHIN GROUP (ORDER BY en), array_sort(array_agg(sv)) FROM w;
--> Apa|6|{_x,apa,Apa,Bil,zon,Äpple}
SELECT id FROM w ORDER BY ROW(sv, id);
--> 6
--> 1
--> 5
--> 3
--> 4
--> 2
SELECT x.id, count(*) FROM w x JOIN w y ON x.d < y.sv GROUP BY 1;
--> 1|4
--> 3|2
--> 4|1
--> 5|3
--> 6|5
SELECT x.id FROM w x JOIN w y ON x.d = y.sv WHERE y.sv < 'b';
--> 1
--> 5
--> 6

-- Conflicts
SELECT en < sv FROM w;
--> ERROR 42P22
SELECT en = sv FROM w;
--> ERROR 42P22
SELECT lower(en || sv) FROM w;
--> ERROR 42P22
SELECT en || sv, length(en || sv), pg_collation_for(en || sv), en < sv COLLATE "C" FROM w WHERE id = 2;
--> ÄppleÄpple|10|NULL|false
SELECT id FROM w ORDER BY en || sv;
--> ERROR 42P21
SELECT en COLLATE "C" < sv COLLATE unicode FROM w;
--> ERROR 42P21
SELECT en FROM w UNION SELECT sv FROM w;
--> ERROR 42P21
SELECT count(*) FROM (SELECT en FROM w UNION ALL SELECT sv FROM w) s;
--> 12
SELECT en FROM w UNION ALL SELECT sv FROM w ORDER BY 1;
--> ERROR 42P22
SELECT en COLLATE "sv-x-icu" FROM w UNION SELECT c FROM w ORDER BY 1;
--> _x
--> apa
--> Apa
--> Bil
--> zon
--> Äpple
CREATE TABLE bad AS SELECT en || sv FROM w;
--> ERROR 42P22
SELECT x < 'b' COLLATE "sv-x-icu" FROM (SELECT d COLLATE "C" FROM w WHERE id = 5) s (x);
--> true
SELECT x < en FROM (SELECT d COLLATE "C", en FROM w) s (x);
--> ERROR 42P22
WITH RECURSIVE r (x) AS (SELECT en FROM w UNION ALL SELECT (x || 'c') COLLATE "C" FROM r WHERE length(x) < 4) TABLE r;
--> ERROR 42P21
SELECT 'a' COLLATE "nowhere-x-icu";
--> ERROR 42704

-- Case conversion
SELECT upper('straße ǆ' COLLATE unicode), lower('ΟΔΟΣ İ' COLLATE unicode), initcap('o''neil ijs' COLLATE "nl-x-icu"),
    casefold('Straße' COLLATE unicode), upper('i' COLLATE "tr-x-icu"), 'bıt' ILIKE 'BIT' COLLATE "tr-x-icu";
--> STRASSE Ǆ|οδος i̇|O'neil IJs|strasse|İ|true
SELECT '+' ~ '[[:punct:]]' COLLATE unicode, '٣' ~ '^\d\M' COLLATE unicode, U&'\00A0' ~ '\s' COLLATE unicode, 'É' ~* 'é' COLLATE unicode;
--> false|true|true|true

-- Routines take the collation of their arguments.
CREATE FUNCTION inlined(a text, b text) RETURNS boolean LANGUAGE sql RETURN a < b;
CREATE FUNCTION called(a text, b text) RETURNS boolean LANGUAGE plpgsql AS $$ DECLARE x text := a; y text := b; BEGIN RETURN x < y; END $$;
SELECT id, inlined(sv, 'b'), called(sv, 'b'), called(en, 'b'), called(en, 'b' COLLATE "C") FROM w;
--> 1|true|true|true|true
--> 2|false|false|true|false
--> 3|true|false|false|true
--> 4|false|false|false|false
--> 5|true|true|true|true
--> 6|true|true|true|true

-- Domains, row types and views
CREATE DOMAIN swedish AS text COLLATE "sv-x-icu" CHECK (VALUE < 'ä');
CREATE TYPE pair AS (x text COLLATE unicode, y swedish);
SELECT 'Zz'::swedish, 'B'::swedish < 'a', ROW('a', 'a')::pair < ROW('B', 'a')::pair;
--> Zz|false|true
SELECT 'Ö'::swedish < 'ä';
--> false
CREATE VIEW v AS SELECT d COLLATE "sv-x-icu" AS x FROM w WHERE en > 'b' COLLATE "de-x-icu";
SELECT x FROM v ORDER BY x;
--> Bil
--> zon
SELECT pg_get_viewdef('v', true) LIKE '%d COLLATE "sv-x-icu" AS x%''b''::text COLLATE "de-x-icu"%';
--> true
SELECT table_name, column_name, collation_name FROM information_schema.columns WHERE table_name IN ('v', 'w');
--> v|x|sv-x-icu
--> w|a|sv-x-icu
--> w|c|C
--> w|d|NULL
--> w|en|en-US-x-icu
--> w|id|NULL
--> w|p|unicode
--> w|sv|sv-x-icu

-- Indexes
CREATE INDEX ON w (sv);
CREATE INDEX ON w (d COLLATE "sv-x-icu" DESC);
CREATE INDEX ON w (en COLLATE "C", lower(d) COLLATE unicode);
CREATE INDEX ON w (en text_pattern_ops);
CREATE INDEX ON w (p, a) WHERE d < 'b' COLLATE unicode;
-- @reopen
SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = 'w'::regclass;
--> CREATE INDEX w_d_idx ON public.w USING btree (d COLLATE "sv-x-icu" DESC)
--> CREATE INDEX w_en_idx ON public.w USING btree (en text_pattern_ops)
--> CREATE INDEX w_en_lower_idx ON public.w USING btree (en COLLATE "C", lower(d) COLLATE unicode)
--> CREATE INDEX w_p_a_idx ON public.w USING btree (p, a) WHERE (d < ('b'::text COLLATE unicode))
--> CREATE INDEX w_sv_idx ON public.w USING btree (sv)
--> CREATE UNIQUE INDEX w_pkey ON public.w USING btree (id)
SELECT sv FROM w WHERE sv > 'b' ORDER BY sv;
--> Bil
--> zon
--> Äpple
SELECT sv FROM w WHERE sv > 'b' COLLATE "C" ORDER BY sv COLLATE "C";
--> zon
--> Äpple
SELECT d FROM w WHERE d > 'b' ORDER BY d;
--> zon
--> Äpple
SELECT d FROM w WHERE d > 'b' COLLATE "sv-x-icu" ORDER BY d COLLATE "sv-x-icu";
--> Bil
--> zon
--> Äpple
SELECT en FROM w WHERE en > 'b' ORDER BY en;
--> Bil
--> zon
SELECT en FROM w WHERE en LIKE 'A%';
--> Apa
SELECT sv FROM w WHERE sv LIKE 'A%';
--> Apa
SELECT p FROM w WHERE d < 'b' COLLATE unicode AND p >= 'apa' ORDER BY p;
--> 'apa  '
--> 'Apa  '
--> Äpple
SELECT min(sv), max(sv), min(d), max(en) FROM w;
--> _x|Äpple|Apa|zon

-- A change of the collation reorders the keys.
CREATE TABLE k (x text PRIMARY KEY, y text UNIQUE);
CREATE TABLE child (x text COLLATE "sv-x-icu" REFERENCES k ON DELETE CASCADE);
INSERT INTO k SELECT d, d FROM w;
--> COUNT 6
INSERT INTO child VALUES ('Bil'), ('apa');
--> COUNT 2
ALTER TABLE k ALTER x TYPE text COLLATE unicode, ALTER y TYPE text COLLATE "sv-x-icu";
-- @reopen
SELECT x FROM k WHERE x > 'apa' ORDER BY x;
--> Apa
--> Äpple
--> Bil
--> zon
SELECT y FROM k WHERE y > 'apa' ORDER BY y;
--> Apa
--> Bil
--> zon
--> Äpple
INSERT INTO k VALUES ('Bil');
--> ERROR 23505
DELETE FROM k WHERE x = 'Bil';
--> COUNT 1
TABLE child;
--> apa

-- A comparison of citext with text uses the collation of the text.
CREATE EXTENSION IF NOT EXISTS citext;
SELECT 'a'::citext < 'B'::text COLLATE "en-x-icu", 'a'::citext < 'B'::text COLLATE "C";
--> true|false
