-- Input and output
SELECT $$ river:3A,1 'old mill':2b,2c bank 'it''s' a\ b river:20000 $$::tsvector, ''::tsvector, pg_typeof('a'::tsvector);
--> 'a b' 'bank' 'it''s' 'old mill':2B 'river':1,3A,16383|''|tsvector
SELECT q::tsquery, numnode(q::tsquery), querytree(q::tsquery) FROM unnest(ARRAY['a & (b | !c)', 'a:*Ab <2> (b <-> c)', '!!a | b & c', '!a', '''x y'' <0> z', '']) q;
--> !!'a' | 'b' & 'c'|7|T
--> !'a'|2|T
--> ''|0|''
--> 'a' & ( 'b' | !'c' )|6|'a'
--> 'a':*AB <2> ( 'b' <-> 'c' )|5|'a':*AB <2> ( 'b' <-> 'c' )
--> 'x y' <0> 'z'|3|'x y' <0> 'z'
SELECT 'a:0'::tsvector;
--> ERROR 42601
SELECT '''a'::tsvector;
--> ERROR 42601
SELECT 'a b'::tsquery;
--> ERROR 42601
SELECT '(a & b'::tsquery;
--> ERROR 42601
SELECT 'a <16385> b'::tsquery;
--> ERROR 22023
SELECT repeat('x', 2047)::tsvector;
--> ERROR 54000
SELECT 'English'::regconfig, 'pg_catalog.simple'::regconfig::oid, 3748::regconfig, '{german,simple}'::regconfig[];
--> english|3748|simple|{german,simple}
SELECT 'klingon'::regconfig;
--> ERROR 42704
SELECT v FROM unnest('{b,a:1,"a b",a:2,a:1A,aa,a,""}'::tsvector[]) v ORDER BY v;
--> ''
--> 'a'
--> 'b'
--> 'aa'
--> 'a':2
--> 'a':1A
--> 'a':1
--> 'a' 'b'
SELECT q FROM unnest('{b,a,a&b,a|b,!a,a<->b,a<2>b,abc}'::tsquery[]) q ORDER BY q;
--> 'a'
--> 'b'
--> 'abc'
--> !'a'
--> 'a' <2> 'b'
--> 'a' <-> 'b'
--> 'a' | 'b'
--> 'a' & 'b'
-- Tokens
SELECT string_agg(alias || '=' || token, ' ') FROM ts_debug('Mail ann.lee@example.org, see https://example.org:81/a?b=1 or /var/log/x.log') WHERE alias <> 'blank';
--> asciiword=Mail email=ann.lee@example.org asciiword=see protocol=https:// url=example.org:81/a?b=1 host=example.org:81 url_path=/a?b=1 asciiword=or file=/var/log/x.log
SELECT string_agg(alias || '=' || token, ' ') FROM ts_debug('<p class="x">well-known utf8-based -1.5e3 +7 2.4.1 3.25 12 &amp; R2D2</p><script>a b</script> c') WHERE alias <> 'blank';
--> tag=<p class="x"> asciihword=well-known hword_asciipart=well hword_asciipart=known numhword=utf8-based hword_numpart=utf8 hword_asciipart=based sfloat=-1.5e3 int=+7 version=2.4.1 float=3.25 uint=12 entity=&amp; numword=R2D2 tag=</p> tag=<script> tag=</script> asciiword=c
SELECT to_tsvector('cut <a b="c\d'), to_tsvector('kept <a b="c\de');
--> 'cut':1|'b':3 'c':4 'de':5 'kept':1
SELECT to_tsvector('The ferries were crossing the rivers, and a ferry''s captain waved'), to_tsvector('simple', 'The Ferries');
--> 'captain':11 'cross':4 'ferri':2,9 'river':6 'wave':12|'ferries':2 'the':1
SELECT to_tsvector('german', 'Die Kinder spielten in den Wiesen'), to_tsvector('french', 'Les enfants jouaient dans les jardins'), to_tsvector('spanish', 'Los perros corrieron');
--> 'kind':2 'spielt':3 'wies':6|'enfant':2 'jardin':6 'jou':3 'le':1,5|'corr':3 'perr':2
SELECT ts_lexize('english_stem', 'running'), ts_lexize('english_stem', 'the'), ts_lexize('simple', 'The');
--> {run}|{}|{the}
SELECT to_tsvector('short ' || repeat('x', 2047) || ' words');
--> 'short':1 'word':2
SELECT cardinality(positions), positions[255] FROM unnest(to_tsvector(repeat('echo ', 300)));
--> 255|255
SELECT to_tsvector(repeat('the ', 17000) || 'last words');
--> 'last':16383 'word':16383
SELECT to_tsvector('{"b": "green fields", "a": ["old mills", 5, true]}'::json), to_tsvector('{"b": "green fields", "a": ["old mills", 5, true]}'::jsonb);
--> 'field':2 'green':1 'mill':5 'old':4|'field':5 'green':4 'mill':2 'old':1
SELECT jsonb_to_tsvector('simple', '{"k": ["x y", 5, true, null]}', f) FROM unnest(ARRAY['"all"', '["key", "numeric"]', '"boolean"', '[]']::jsonb[]) f;
--> ''
--> '5':3 'k':1
--> '5':6 'k':1 'true':8 'x':3 'y':4
--> 'true':1
SELECT json_to_tsvector('{}', '"other"');
--> ERROR 22023
-- Queries
SELECT to_tsquery(q) FROM unnest(ARRAY['Rivers & !Banks:*B', 'mill <-> the <-> ponds', '''old mills'':A | the', 'the', 'well-known <2> (a | facts)']) q;
--> ''
--> 'mill' <2> 'pond'
--> 'old':A <-> 'mill':A
--> 'river' & !'bank':*B
--> 'well-known' <-> 'well' <-> 'known' <2> 'fact'
SELECT plainto_tsquery('The old & mills:A'), phraseto_tsquery('the mill of the rivers');
--> 'old' & 'mill'|'mill' <3> 'river'
SELECT websearch_to_tsquery(q) FROM unnest(ARRAY['"old mills" or -rivers', 'or mill or', '-"a b c', 'x:y (z) --w', '', 'mill -']) q;
--> !( 'b' <-> 'c' )
--> ''
--> 'mill'
--> 'mill'
--> 'old' <-> 'mill' | !'river'
--> 'x' & 'y' & 'z' & !!'w'
SELECT to_tsquery('two words');
--> ERROR 42601
SELECT 'a'::tsquery && 'b' || 'c', !! 'a'::tsquery, 'a|b'::tsquery <-> 'c', tsquery_phrase('a', 'b', 3), 'a&b'::tsquery @> 'b', 'a&b'::tsquery <@ 'b';
--> 'a' & 'b' | 'c'|!'a'|( 'a' | 'b' ) <-> 'c'|'a' <3> 'b'|true|false
SELECT ts_rewrite('a & b & c', 'c & a', 'x | y'), ts_rewrite('a | b', 'a', ''), ts_rewrite('a & b', $$SELECT 'a'::tsquery, 'z'::tsquery$$);
--> 'b' & ( 'y' | 'x' )|'b'|'b' & 'z'
SELECT ts_rewrite('a & b & c', 'a & b', 'p & q | r | s & t & u'), ts_rewrite('a', 'a', 'w | x | y | z');
--> 'c' & ( 'u' & 's' & 't' | 'r' | 'q' & 'p' )|'w' | 'x' | 'y' | 'z'
-- Matches and ranks
SELECT q, v @@ q, q @@ strip(v), ts_rank(v, q), ts_rank_cd(v, q) FROM (VALUES ('ant:1A,6 bee:2,9B cat:3 cow:7C'::tsvector)) d (v),
    unnest('{ant,ant:B,c:*,ant&cow,ant&!bee,ant|dog,ant<->bee,bee<->ant,ant<2>cat,ant<->!bee,!ant<->cat,(ant|bee)<->c:*,!dog}'::tsquery[]) q;
--> !'ant' <-> 'cat'|true|false|0.37851962|0.1
--> !'dog'|true|true|0.0|0.0
--> 'ant' & !'bee'|false|false|0.7036952|1.0
--> 'ant' & 'cow'|true|true|0.46815112|0.13333334
--> 'ant' <-> !'bee'|true|false|0.7036952|1.1
--> 'ant' <-> 'bee'|true|false|0.7036952|0.18181819
--> 'ant' <2> 'cat'|true|false|0.37851962|0.09090909
--> 'ant' | 'dog'|true|true|0.31156266|1.1
--> 'ant':B|false|true|0.6231253|0.0
--> 'ant'|true|true|0.6231253|1.1
--> 'bee' <-> 'ant'|false|false|0.7036952|0.0
--> 'c':*|true|true|0.18237813|0.3
--> ( 'ant' | 'bee' ) <-> 'c':*|true|false|0.95403826|0.23333333
SELECT n, ts_rank('{0.3,0.2,0.5,0.9}', v, 'a & b', n), ts_rank_cd(v, 'a & b', n) FROM (VALUES ('a:1A,6 b:2,9B c:3'::tsvector)) d (v), unnest('{1,2,4,8,16,32,63}'::int[]) n;
--> 16|0.43875337|0.13007575
--> 1|0.33946595|0.14519332
--> 2|0.17550135|0.052030303
--> 32|0.46737874|0.20644464
--> 4|0.87750673|0.059463203
--> 63|0.011188922|0.0011050125
--> 8|0.29250225|0.08671717
SELECT ts_rank('{1,1}', 'a', 'a'::tsquery);
--> ERROR 2202E
SELECT ts_rank('{1,1,1,2}', 'a', 'a'::tsquery);
--> ERROR 22023
SELECT 'old mills' @@ 'mill', 'old mills'::text @@ 'mills'::tsquery, NULL::tsvector @@ 'a', 'a'::tsvector @@ '';
--> true|false|NULL|false
-- Documents
SELECT 'a:1 b:2'::tsvector || 'a:1B c', length('a b'::tsvector), setweight('a:1 b:2 c', 'A'), setweight('a:1 b:2', 'c', '{b}');
--> 'a':1,3B 'b':2 'c'|2|'a':1A 'b':2A 'c'|'a':1 'b':2C
SELECT ts_delete('a b c'::tsvector, 'b'), ts_delete('a b c', ARRAY['a', NULL]), ts_filter('a:1A,2 b:3', '{a}'), tsvector_to_array('b a'), array_to_tsvector('{b,a,b}');
--> 'a' 'c'|'b' 'c'|'a':1A|{a,b}|'a' 'b'
SELECT array_to_tsvector('{a,NULL}');
--> ERROR 22004
SELECT array_to_tsvector('{""}');
--> ERROR 2200F
SELECT * FROM unnest('a:1A,2 b'::tsvector);
--> a|{1,2}|{A,D}
--> b|NULL|NULL
-- Headlines
SELECT ts_headline('The <i>old</i> mill stood by the river. Nobody had ground wheat there for many years, but the wheel still turned when the river rose in spring.', to_tsquery('river & wheel'), o)
    FROM unnest(ARRAY['', 'MaxWords=6, MinWords=2', 'MaxFragments=2, MaxWords=4, MinWords=1, FragmentDelimiter=" / "', 'HighlightAll=true, StartSel=[, StopSel=]']) o;
--> <b>river</b>. Nobody had ground / <b>wheel</b> still turned when
--> <b>river</b>. Nobody had ground wheat there for many years, but the <b>wheel</b> still turned when
--> <b>wheel</b> still turned when the <b>river</b>
--> The <i>old</i> mill stood by the [river]. Nobody had ground wheat there for many years, but the [wheel] still turned when the [river] rose in spring.
SELECT ts_headline('{"a": ["old mills", 1]}'::jsonb, 'mill'), ts_headline('english', '{"a": ["old mills", 1]}'::json, 'mill');
--> {"a": ["old <b>mills</b>", 1]}|{"a":["old <b>mills</b>",1]}
SELECT ts_headline('a', 'a'::tsquery, 'MinWords=40');
--> ERROR 22023
SELECT ts_headline('a', 'a'::tsquery, 'Colour=red');
--> ERROR 22023
-- The default configuration
SET default_text_search_config = simple;
SELECT current_setting('default_text_search_config'), get_current_ts_config(), to_tsvector('the mills');
--> pg_catalog.simple|simple|'mills':2 'the':1
SET default_text_search_config = klingon;
--> ERROR 22023
RESET default_text_search_config;
SELECT cfgname FROM pg_ts_config WHERE oid = get_current_ts_config();
--> english
-- Tables
CREATE TABLE note (id int PRIMARY KEY, language regconfig DEFAULT 'english', title text, body varchar(80), alert tsquery,
    words tsvector GENERATED ALWAYS AS (setweight(to_tsvector(language, coalesce(title, '')), 'A') || to_tsvector(language, body)) STORED);
CREATE INDEX ON note (words);
CREATE INDEX ON note (alert);
CREATE INDEX ON note (language);
CREATE INDEX ON note (to_tsvector(body));
--> ERROR 42P17
INSERT INTO note (id, title, body, alert) VALUES (1, 'Mills', 'grinding wheat', 'mill:*A'), (2, NULL, 'old mills', 'old <-> mill');
--> COUNT 2
INSERT INTO note VALUES (3, 'german', 'Kinder', 'die Wiesen', '!kind');
--> COUNT 1
-- @reopen
SELECT *, words @@ alert FROM note;
--> 1|english|Mills|grinding wheat|'mill':*A|'grind':2 'mill':1A 'wheat':3|true
--> 2|english|NULL|old mills|'old' <-> 'mill'|'mill':2 'old':1|true
--> 3|german|Kinder|die Wiesen|!'kind'|'kind':1A 'wies':3|false
SELECT id FROM note WHERE words = 'old:1 mill:2';
--> 2
SELECT alert FROM note WHERE alert = 'mill';
--> 'mill':*A
SELECT id FROM note WHERE language = 'german'::regconfig;
--> 3
SELECT * FROM ts_stat('SELECT words FROM note');
--> grind|1|1
--> kind|1|1
--> mill|2|2
--> old|1|1
--> wheat|1|1
--> wies|1|1
SELECT * FROM ts_stat('SELECT words FROM note', 'a');
--> kind|1|1
--> mill|1|1
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'note'::regclass AND adnum = 2;
--> 'english'::regconfig
PREPARE find (text, text) AS SELECT id FROM note WHERE words @@ websearch_to_tsquery($1::regconfig, $2);
EXECUTE find ('english', 'mills -wheat');
--> 2
-- Inverted indexes
CREATE TABLE post (id int PRIMARY KEY, body text);
INSERT INTO post SELECT i, 'w' || i % 50 || ' and w' || i % 7 FROM generate_series(1, 500) i;
--> COUNT 500
CREATE INDEX ON post USING gin (to_tsvector('english', body));
CREATE INDEX ON note USING gist (words);
-- @reopen
SELECT id FROM post WHERE to_tsvector('english', body) @@ to_tsquery('w41 <2> w3');
--> 241
SELECT count(*) FROM post WHERE websearch_to_tsquery('w41 -w3 or w42') @@ to_tsvector('english', body);
--> 19
SELECT id FROM note WHERE words @@ 'mil:*A';
--> 1
-- Schema changes use the session's configuration.
SET default_text_search_config = simple;
ALTER TABLE post ADD CONSTRAINT short CHECK (length(to_tsvector(body)) > 1);
ALTER TABLE post DROP CONSTRAINT short, ADD copy text DEFAULT 'the mills';
ALTER TABLE post ALTER copy TYPE tsvector USING to_tsvector(copy);
--> ERROR 42804
SELECT DISTINCT copy FROM post;
--> the mills
RESET default_text_search_config;
-- Triggers
CREATE TABLE page (id int, language regconfig, title text, body text, fixed tsvector, chosen tsvector);
CREATE TRIGGER a BEFORE INSERT OR UPDATE ON page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger(fixed, 'pg_catalog.english', title, body);
CREATE TRIGGER b BEFORE INSERT OR UPDATE ON page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger_column(chosen, language, body);
-- @reopen
INSERT INTO page VALUES (1, 'simple', 'Mills', 'the rivers'), (2, 'english', NULL, 'the rivers');
--> COUNT 2
UPDATE page SET title = 'Boats', chosen = 'kept' WHERE id = 2;
--> COUNT 1
SELECT id, fixed, chosen FROM page;
--> 1|'mill':1 'river':3|'rivers':2 'the':1
--> 2|'boat':1 'river':3|'kept'
INSERT INTO page (id) VALUES (3);
--> ERROR 22004
SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE tgrelid = 'page'::regclass;
--> CREATE TRIGGER a BEFORE INSERT OR UPDATE ON public.page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger('fixed', 'pg_catalog.english', 'title', 'body')
--> CREATE TRIGGER b BEFORE INSERT OR UPDATE ON public.page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger_column('chosen', 'language', 'body')
CREATE OR REPLACE TRIGGER a BEFORE INSERT ON page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger(fixed, 'english', title);
INSERT INTO page VALUES (3, 'simple');
--> ERROR 22023
CREATE OR REPLACE TRIGGER a BEFORE INSERT ON page FOR EACH ROW EXECUTE FUNCTION tsvector_update_trigger(fixed, 'pg_catalog.english', id);
INSERT INTO page VALUES (3, 'simple');
--> ERROR 42804
-- Only ASCII white space separates lexemes.
SELECT length(E'a\u2003b c'::tsvector), numnode(E'a\u2003b'::tsquery), websearch_to_tsquery('simple', E'a\u2003b');
--> 2|1|'a' <-> 'b'

-- Operands that differ only in weights or prefixes
SELECT n, ts_rank('c:1 cat:2 cow:3 dog:4', q), md5(ts_rewrite(q, 'dog', 'c:A')::text)
    FROM unnest(ARRAY[6, 7, 8, 9, 12, 20, 40, 41, 42, 100]) n, LATERAL (
        SELECT string_agg((ARRAY['c', 'dog', 'c:*', 'cow:B', 'd:*', 'cow', 'd'])[1 + (i * i + i / 3 + n) % 7], '|' ORDER BY i)::tsquery
        FROM generate_series(1, n) i) t (q)
    ORDER BY n;
--> 6|0.10132118|394a87e4215f8d0165099d887303eff2
--> 7|0.091189064|468b8583be5f10656b376fa584740b0c
--> 8|0.10132118|2eb388feb4f4fcc7cb7d5a446a5468d3
--> 9|0.10132118|55fa651f064a3df8a1973e5b11775370
--> 12|0.075990885|721af2fb97560160377623aef6277a2c
--> 20|0.06079271|d1c6dcff5c59afad7342610beb50a0da
--> 40|0.075990885|5d2d5a4ab8984df6a03bb8a183c242c9
--> 41|0.06079271|1ad7ea8f196bd3565f9b9df68bbb18af
--> 42|0.045594532|ad6bd17c583a897b7d0cca999c8b6db0
--> 100|0.075990885|902c8979e32c8189b92ab191d676afd7
