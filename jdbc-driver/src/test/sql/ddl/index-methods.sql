-- Definitions
CREATE TABLE d (id int PRIMARY KEY, a int[], j jsonb, t text, v varchar(10), ts timestamptz, n json, b bool);
CREATE INDEX d1 ON d USING gin (a);
CREATE INDEX d2 ON d USING GIN (j jsonb_path_ops, a array_ops) WITH (fastupdate = off, gin_pending_list_limit = 128) WHERE b;
CREATE INDEX d3 ON d USING brin (ts, id int4_minmax_multi_ops (values_per_range = 16)) WITH (pages_per_range = 32, autosummarize);
CREATE INDEX d4 ON d (t text_pattern_ops DESC, v varchar_pattern_ops, id pg_catalog.int4_ops, t) WITH (fillfactor = 70);
CREATE INDEX d5 ON d USING hash (v);
CREATE INDEX d6 ON d USING spgist (t) INCLUDE (id);
CREATE INDEX CONCURRENTLY d7 ON d USING gin (string_to_array(t, v)) WITH (fastupdate = 'false');
CREATE INDEX ON d USING gin (j, j jsonb_path_ops);
CREATE TABLE copied (LIKE d INCLUDING INDEXES);
-- @reopen
SELECT indexdef FROM pg_indexes WHERE tablename = 'd' AND indexname <> 'd7';
--> CREATE INDEX d1 ON public.d USING gin (a)
--> CREATE INDEX d2 ON public.d USING gin (j jsonb_path_ops, a) WITH (fastupdate=off, gin_pending_list_limit='128') WHERE b
--> CREATE INDEX d3 ON public.d USING brin (ts, id int4_minmax_multi_ops (values_per_range='16')) WITH (pages_per_range='32', autosummarize='true')
--> CREATE INDEX d4 ON public.d USING btree (t text_pattern_ops DESC, v varchar_pattern_ops, id, t) WITH (fillfactor='70')
--> CREATE INDEX d5 ON public.d USING hash (v)
--> CREATE INDEX d6 ON public.d USING spgist (t) INCLUDE (id)
--> CREATE INDEX d_j_j1_idx ON public.d USING gin (j, j jsonb_path_ops)
--> CREATE UNIQUE INDEX d_pkey ON public.d USING btree (id)
SELECT indexdef FROM pg_indexes WHERE indexname = 'copied_j_a_idx';
--> CREATE INDEX copied_j_a_idx ON public.copied USING gin (j jsonb_path_ops, a) WITH (fastupdate=off, gin_pending_list_limit='128') WHERE b
SELECT relname, amname, reloptions FROM pg_class c JOIN pg_am m ON m.oid = relam WHERE relname ~ '^d[1-7]$';
--> d1|gin|NULL
--> d2|gin|{fastupdate=off,gin_pending_list_limit=128}
--> d3|brin|{pages_per_range=32,autosummarize=true}
--> d4|btree|{fillfactor=70}
--> d5|hash|NULL
--> d6|spgist|NULL
--> d7|gin|{fastupdate=false}
SELECT pg_get_indexdef('d2'::regclass, 1, true);
--> j
CREATE INDEX ON d USING rtree (a);
--> ERROR 42704
CREATE INDEX ON d USING gin (n);
--> ERROR 42704
CREATE INDEX ON d USING gist (j);
--> ERROR 42704
CREATE INDEX ON d USING brin (b);
--> ERROR 42704
CREATE INDEX ON d USING gin (a missing_ops);
--> ERROR 42704
CREATE INDEX ON d USING gin (a jsonb_ops);
--> ERROR 42804
CREATE INDEX ON d (j jsonb_path_ops);
--> ERROR 42704
CREATE INDEX ON d (id text_pattern_ops);
--> ERROR 42804
CREATE UNIQUE INDEX ON d USING gin (a);
--> ERROR 0A000
CREATE UNIQUE INDEX ON d USING brin (id);
--> ERROR 0A000
CREATE UNIQUE INDEX ON d USING hash (id);
--> ERROR 0A000
CREATE INDEX ON d USING hash (id, t);
--> ERROR 0A000
CREATE INDEX ON d USING gin (a) INCLUDE (id);
--> ERROR 0A000
CREATE INDEX ON d USING gin (a ASC);
--> ERROR 0A000
CREATE INDEX ON d USING brin (id NULLS FIRST);
--> ERROR 0A000
CREATE INDEX ON d USING gin (a) WITH (fillfactor = 50);
--> ERROR 22023
CREATE INDEX ON d USING gin (a) WITH (fastupdate = maybe);
--> ERROR 22023
CREATE INDEX ON d USING gin (a) WITH (fastupdate = on, fastupdate = off);
--> ERROR 22023
CREATE INDEX ON d USING brin (id) WITH (pages_per_range = 0);
--> ERROR 22023
CREATE INDEX ON d USING gin (a array_ops (siglen = 8));
--> ERROR 22023
CREATE INDEX ON d (id) WITH (fillfactor = 5);
--> ERROR 22023
CREATE INDEX ON d (id) WITH (nonsense = 5);
--> ERROR 22023
ALTER TABLE d ALTER a TYPE json USING to_json(a);
--> ERROR 42704
ALTER TABLE d ALTER id TYPE text;
--> ERROR 42804

-- Changing parameters
CREATE TABLE tuned (a int[], b int UNIQUE);
CREATE INDEX tuned_a ON tuned USING gin (a) WITH (fastupdate = on, gin_pending_list_limit = 64);
ALTER INDEX tuned_a SET (fastupdate = off);
ALTER INDEX tuned_b_key SET (fillfactor = 70, deduplicate_items);
ALTER INDEX tuned_b_key RESET (deduplicate_items, nonsense);
ALTER INDEX IF EXISTS missing SET (fillfactor = 70);
ALTER INDEX tuned_a SET (fillfactor = 70);
--> ERROR 22023
ALTER INDEX tuned_b_key SET (fillfactor = 5);
--> ERROR 22023
BEGIN;
ALTER INDEX tuned_a RESET (fastupdate);
ROLLBACK;
REINDEX INDEX CONCURRENTLY tuned_a;
-- @reopen
SELECT reloptions, pg_get_indexdef(oid) FROM pg_class WHERE relname IN ('tuned_a', 'tuned_b_key') ORDER BY relname;
--> {gin_pending_list_limit=64,fastupdate=off}|CREATE INDEX tuned_a ON public.tuned USING gin (a) WITH (gin_pending_list_limit='64', fastupdate=off)
--> {fillfactor=70}|CREATE UNIQUE INDEX tuned_b_key ON public.tuned USING btree (b) WITH (fillfactor='70')

-- Arrays
CREATE TABLE r (id int PRIMARY KEY, a int[], s varchar(200)[], n numeric(5, 2)[]);
INSERT INTO r SELECT g, ARRAY[g % 7, 10 + g % 11, 100 + g], ARRAY['w' || g % 5], ARRAY[g] FROM generate_series(1, 300) g;
--> COUNT 300
INSERT INTO r VALUES (401, '{}', '{}'), (402, NULL, NULL), (403, '{NULL}', '{""}'), (404, '{1,1,NULL}', '{"",w1}');
--> COUNT 4
INSERT INTO r (id, s) SELECT 500 + g, ARRAY[repeat('x', 100) || g] FROM generate_series(1, 2) g;
--> COUNT 2
CREATE INDEX ON r USING gin (a, s);
CREATE INDEX ON r USING gin (n);
SELECT id FROM r WHERE a @> '{3,12}' ORDER BY id DESC;
--> 255
--> 178
--> 101
--> 24
SELECT id FROM r WHERE '{3,12}' <@ a AND s && '{w0,w2}';
--> 255
SELECT id FROM r WHERE a && '{101,102,NULL}' OR n @> '{7}' OR id = 9;
--> 1
--> 2
--> 7
--> 9
SELECT count(*) FROM r WHERE a @> '{}';
--> 303
SELECT count(*) FROM r WHERE a @> '{}' AND s @> '{""}';
--> 2
SELECT count(*) FROM r WHERE a && '{}' OR a @> '{1,NULL}' OR a @> NULL;
--> 0
SELECT id FROM r WHERE a <@ '{1,11,101,NULL}';
--> 1
--> 401
SELECT id FROM r WHERE s <@ '{}';
--> 401
SELECT id FROM r WHERE s @> '{""}';
--> 403
--> 404
SELECT id FROM r WHERE a = '{}' OR a = '{1,1,NULL}' OR a = '{11,1,101}';
--> 401
--> 404
SELECT id FROM r WHERE a = '{NULL}';
--> 403
SELECT id FROM r WHERE s @> ARRAY[repeat('x', 100) || 2]::varchar[];
--> 502
SELECT count(*) FROM r WHERE a && ARRAY(SELECT generate_series(101, 1000, 2));
--> 150
SELECT id FROM r WHERE a && ARRAY(SELECT generate_series(101, 1000, 2)) ORDER BY id DESC LIMIT 3 OFFSET 1;
--> 297
--> 295
--> 293
SELECT x, id FROM (VALUES (105), (107), (NULL), (9)) v (x) LEFT JOIN r ON a @> ARRAY[x];
--> 105|5
--> 107|7
--> 9|NULL
--> NULL|NULL

-- A transaction's own rows, and changes of the table
BEGIN;
UPDATE r SET a = a || 77 WHERE a @> '{3,12}';
--> COUNT 4
SAVEPOINT s;
DELETE FROM r WHERE a @> '{77}' AND id > 100;
--> COUNT 3
INSERT INTO r VALUES (0, '{77}');
--> COUNT 1
SELECT id FROM r WHERE a @> '{77}';
--> 0
--> 24
ROLLBACK TO s;
UPDATE r SET id = -id WHERE a && '{77}' AND id < 100;
--> COUNT 1
SELECT id FROM r WHERE a @> '{77}' ORDER BY id;
--> -24
--> 101
--> 178
--> 255
COMMIT;
ALTER TABLE r ALTER a TYPE bigint[], ALTER n TYPE numeric[];
ALTER TABLE r ALTER id TYPE text;
-- @reopen
SELECT id FROM r WHERE a @> '{77,3}' OR n && '{1.0}';
--> -24
--> 1
--> 101
--> 178
--> 255
ALTER TABLE r ALTER n TYPE jsonb USING to_jsonb(n);
SELECT id FROM r WHERE n @> '5';
--> 5

-- JSON
CREATE TABLE j (id int, names jsonb, paths jsonb);
CREATE INDEX ON j USING gin (names);
CREATE INDEX ON j USING gin (paths jsonb_path_ops);
CREATE INDEX ON j USING gin ((paths -> 'a')) WHERE id > 0;
INSERT INTO j SELECT -g, jsonb_build_object('n', g), jsonb_build_object('n', g) FROM generate_series(1, 100) g;
--> COUNT 100
INSERT INTO j SELECT n, v::jsonb, v::jsonb FROM unnest(ARRAY['"a"', '["a", 1.0]', '[["a"]]', '{"a": 1}', '{"b": {"a": 1}}',
    '{"a": [1, {"b": null}]}', '{"a": {}}', '{}', '[]', 'null', NULL, '[{"a": "b"}]']) WITH ORDINALITY u (v, n);
--> COUNT 12
SELECT q, ARRAY(SELECT id FROM j WHERE names @> q::jsonb AND id > -3 ORDER BY 1), ARRAY(SELECT id FROM j WHERE q::jsonb <@ paths AND id > -3 ORDER BY 1)
FROM unnest('{"\"a\"", "[1]", "{\"a\": 1.00}", "{\"a\": {}}", "{\"a\": [{\"b\": null}]}", "{}", "[]", "null", "[[]]", "[{}]"}'::text[]) q;
--> "a"|{1,2}|{1,2}
--> [1]|{2}|{2}
--> {"a": 1.00}|{4}|{4}
--> {"a": {}}|{7}|{7}
--> {"a": [{"b": null}]}|{6}|{6}
--> {}|{-2,-1,4,5,6,7,8}|{-2,-1,4,5,6,7,8}
--> []|{2,3,9,12}|{2,3,9,12}
--> null|{10}|{10}
--> [[]]|{3}|{3}
--> [{}]|{12}|{12}
SELECT id FROM j WHERE names ? 'a';
--> 1
--> 2
--> 4
--> 6
--> 7
SELECT id FROM j WHERE names ?| '{b,NULL,z}';
--> 5
SELECT id FROM j WHERE names ?& '{b,NULL}';
--> 5
SELECT count(*) FROM j WHERE names ?& '{}';
--> 111
SELECT id FROM j WHERE paths @> ANY ('{"{\"n\": 5}", NULL, "{\"n\": 6}"}');
--> -5
--> -6
SELECT id FROM j WHERE paths -> 'a' @> '1' AND id > 0;
--> 4
--> 6
SELECT id FROM j WHERE paths -> 'a' ? 'b' OR names ? 'b';
--> 5

-- Values that are equal, but not identical
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TABLE e (id int PRIMARY KEY, f float8[], n numeric[], c char(3)[], i interval[], m mood[], a int[], t text[]);
CREATE INDEX ON e USING gin (f, n, c, i, m, a, t);
INSERT INTO e (id) SELECT generate_series(10, 300);
--> COUNT 291
INSERT INTO e VALUES (1, '{-0,NaN}', '{1.0,NaN}', '{a}', '{1 day}', '{high}', '{{1,2},{3,4}}', '{a}'),
    (2, '{0}', '{1.00,Infinity}', '{"a "}', '{24 hours}', '{low}', '[0:1]={3,4}', '{"a "}');
--> COUNT 2
ALTER TYPE mood ADD VALUE 'middle' BEFORE 'high';
INSERT INTO e (id, m) VALUES (3, '{middle}');
--> COUNT 1
SELECT id FROM e WHERE f @> '{0}' AND n @> '{1}' AND c @> '{"a  "}' AND i && '{1440 minutes}' AND a @> '{{4},{3}}';
--> 1
--> 2
SELECT id FROM e WHERE f && '{NaN}' AND n && '{NaN}' AND m @> '{high}';
--> 1
SELECT id FROM e WHERE a = '{3,4}' OR m && '{middle}';
--> 3
ALTER TYPE mood RENAME VALUE 'high' TO 'top';
SELECT id FROM e WHERE m @> '{top}';
--> 1
SELECT id FROM e WHERE t COLLATE "C" @> '{a}';
--> 1
SELECT id FROM e WHERE c::text[] @> '{a}';
--> 1
--> 2
SELECT id FROM e WHERE t::char(3)[] @> '{a}';
--> 1
--> 2
SELECT id FROM e WHERE n::numeric(3, 0)[] @> '{1}' AND id = 1;
--> 1
ALTER TABLE e ALTER t TYPE bpchar[], ALTER c TYPE text[];
SELECT id FROM e WHERE t @> '{a}' AND c @> '{a}';
--> 1
--> 2
