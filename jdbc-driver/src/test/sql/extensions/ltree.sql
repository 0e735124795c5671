CREATE EXTENSION ltree;

-- Text forms
SELECT ''::ltree, 'Top.a_b.c-1.É'::ltree, '{a.b,""}'::ltree[];
--> ''|Top.a_b.c-1.É|{a.b,""}
SELECT 'a..b'::ltree;
--> ERROR 42601
SELECT 'a.'::ltree;
--> ERROR 42601
SELECT 'a b'::ltree;
--> ERROR 42601
SELECT length(repeat('x', 1000)::ltree::text);
--> 1000
SELECT repeat('x', 1001)::ltree;
--> ERROR 42622
SELECT nlevel(('1' || repeat('.1', 65534))::ltree);
--> 65535
SELECT ('1' || repeat('.1', 65534))::ltree || '1';
--> ERROR 54000
SELECT q::lquery FROM unnest('{*,"*{2}","*{,}","*{0,3}","*{2,}",a*@%|b.!c,"a{,}.b{1}.!c|d{2,3}"}'::text[]) q;
--> *
--> *
--> *{,3}
--> *{2,}
--> *{2}
--> a%@*|b.!c
--> a{,}.b{1}.!c|d{2,3}
SELECT ''::lquery;
--> ERROR 42601
SELECT '*{2,1}'::lquery;
--> ERROR 42601
SELECT '*{65536}'::lquery;
--> ERROR 54000
SELECT '!*'::lquery;
--> ERROR 42601
SELECT 'a|'::lquery;
--> ERROR 42601
SELECT q::ltxtquery FROM unnest('{a,!a*@%,a&b|c,a&(b|c),!(a&b),a|b|c,a|(b|c),!!a}'::text[]) q;
--> !( !a )
--> !( a & b )
--> !a%@*
--> ( a | b ) | c
--> a
--> a & ( b | c )
--> a & b | c
--> a | ( b | c )
SELECT 'a &'::ltxtquery;
--> ERROR 42601
SELECT '(a'::ltxtquery;
--> ERROR 42601
SELECT ''::ltxtquery;
--> ERROR 42601

-- Functions
SELECT nlevel(''), nlevel('a.b'), text2ltree('a.b'), ltree2text('a.b'), ltree_lt('a', 'a.b');
--> 0|2|a.b|a.b|true
SELECT 'a'::ltree || 'b.c'::ltree, 'a'::ltree || '', 'a'::text || 'b'::ltree, ''::ltree || 'b'::text;
--> a.b.c|a|a.b|b
SELECT 'a'::ltree || '.b'::text;
--> ERROR 42601
SELECT subltree('a.b.c.d', 1, 3), subltree('a.b', 1, 1), subltree('a.b', 0, 9);
--> b.c|''|a.b
SELECT subltree('a.b', 2, 2);
--> ERROR 22023
SELECT subpath('a.b.c.d', 1), subpath('a.b.c.d', -2), subpath('a.b.c.d', 0, -1), subpath('a.b.c.d', -3, 2), subpath('a.b', 1, 0);
--> b.c.d|c.d|a.b.c|b.c|''
SELECT subpath('a.b', 2);
--> ERROR 22023
SELECT index('a.b.c.b.c', 'b.c'), index('a.b.c.b.c', 'b.c', 2), index('a.b.c.b.c', 'b.c', -2), index('a', 'b'), index('a', '');
--> 1|3|3|-1|-1
SELECT lca('a.b.c', 'a.b.c.d'), lca('a.b', 'c.d'), lca('a.b.c', 'a.b.d', 'a.e'), lca('a', ''), lca('{a.b.c}'), lca('{}');
--> a.b|''|a|NULL|a.b|NULL

-- Operators and indexes
CREATE TABLE node (path ltree PRIMARY KEY, links ltree[]);
INSERT INTO node VALUES ('', '{}'), ('Top', NULL), ('Top.Art', '{Top.Science}'), ('Top.Art.Oil', '{x.y,Top.Art}'), ('Top.Art-Deco', '{Top}'), ('Top.Arts', '{x}'), ('Top.Science.amateur_astronomy', '{}');
--> COUNT 7
INSERT INTO node SELECT text2ltree('Other.n' || i), ARRAY[text2ltree('n' || i)] FROM generate_series(1, 300) i;
--> COUNT 300
CREATE INDEX node_path ON node USING gist (path gist_ltree_ops (siglen = 100));
CREATE INDEX node_links ON node USING gist (links);
ANALYZE node;
-- @reopen
INSERT INTO node VALUES ('Top.Art');
--> ERROR 23505
SELECT path FROM node WHERE path > 'Top' ORDER BY path;
--> Top.Art
--> Top.Art.Oil
--> Top.Art-Deco
--> Top.Arts
--> Top.Science.amateur_astronomy
SELECT path FROM node WHERE path <@ 'Top.Art' ORDER BY path;
--> Top.Art
--> Top.Art.Oil
SELECT path FROM node WHERE path @> 'Top.Art.Oil.x' ORDER BY path;
--> ''
--> Top
--> Top.Art
--> Top.Art.Oil
SELECT path FROM node WHERE path ~ 'Top.Art*' ORDER BY path;
--> Top.Art
--> Top.Art-Deco
--> Top.Arts
SELECT path FROM node WHERE path ~ 'top@.!Art{1,2}' ORDER BY path;
--> Top.Art-Deco
--> Top.Arts
--> Top.Science.amateur_astronomy
SELECT path FROM node WHERE '*.astro*%'::lquery ~ path;
--> Top.Science.amateur_astronomy
SELECT path FROM node WHERE path ?? '{*.Oil,Other.n7}' ORDER BY path;
--> Other.n7
--> Top.Art.Oil
SELECT path FROM node WHERE path @ 'Art* & !Oil' ORDER BY path;
--> Top.Art
--> Top.Art-Deco
--> Top.Arts
SELECT path FROM node WHERE path <@ '{Top.Arts,Other.n1}'::ltree[] ORDER BY path;
--> Other.n1
--> Top.Arts
SELECT path FROM node WHERE links <@ 'Top'::ltree ORDER BY path;
--> Top.Art
--> Top.Art.Oil
--> Top.Art-Deco
SELECT path FROM node WHERE links @> 'x.y.z'::ltree ORDER BY path;
--> Top.Art.Oil
--> Top.Arts
SELECT path FROM node WHERE links @> '{x}'::ltree[];
--> Top.Arts
SELECT path FROM node WHERE links ~ '*.Art'::lquery OR links @ 'n300' ORDER BY path;
--> Other.n300
--> Top.Art.Oil
SELECT a.path, count(*) FROM node a JOIN node b ON b.path <@ a.path WHERE nlevel(a.path) < 2 GROUP BY 1 ORDER BY 1;
--> ''|307
--> Top|6
SELECT p ??@> 'a.b.c', p ??<@ 'x', p ??~ '*.y', p ??@ 'z' FROM (VALUES ('{a.c,a.b,x.y}'::ltree[])) v (p);
--> a.b|x.y|x.y|NULL
SELECT 'a'::ltree ^@> 'a.b'::ltree, 'a'::ltree ^~ 'b'::lquery;
--> true|false
SELECT '{a,NULL}'::ltree[] @> 'a'::ltree;
--> ERROR 22004
SELECT '{{a}}'::ltree[] ~ 'a'::lquery;
--> ERROR 2202E
SELECT indexdef FROM pg_indexes WHERE indexname = 'node_links';
--> CREATE INDEX node_links ON public.node USING gist (links)
CREATE INDEX ON node USING gin (path);
--> ERROR 42704
DROP EXTENSION ltree;
--> ERROR 2BP01
