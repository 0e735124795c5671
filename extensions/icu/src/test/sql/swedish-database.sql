-- The default collation applies to columns, and to strings that come from no column.
SELECT datlocprovider, datlocale FROM pg_database WHERE datname = current_database();
--> i|sv-SE
SELECT 'a' < 'B', 'ö' > 'z', 'a' < 'B' COLLATE "C", 'a' < 'B' COLLATE "default", upper('ß'), greatest('a', 'B'), ARRAY['a'] < '{B}';
--> true|true|false|true|SS|B|true
CREATE TABLE t (x text PRIMARY KEY, c text COLLATE "C", j jsonb CHECK (j ->> 'k' <> 'Q' AND j ->> 'k' >= 'a'));
CREATE INDEX ON t ((j ->> 'k'));
CREATE UNIQUE INDEX ON t (upper(j ->> 'k'));
INSERT INTO t SELECT x, x, jsonb_build_object('k', x) FROM unnest('{apa,Äpple,Bil,zon,ss}'::text[]) x;
--> COUNT 5
-- @reopen
INSERT INTO t VALUES ('new', NULL, '{"k": "ß"}');
--> ERROR 23505
INSERT INTO t VALUES ('new', NULL, '{"k": "_"}');
--> ERROR 23514
SELECT x FROM t WHERE x > 'b' ORDER BY x;
--> Bil
--> ss
--> zon
--> Äpple
SELECT x FROM t WHERE x LIKE 'B%';
--> Bil
SELECT c FROM t WHERE c >= x ORDER BY c;
--> Bil
--> apa
--> ss
--> zon
--> Äpple
SELECT c FROM t ORDER BY c COLLATE "default";
--> apa
--> Bil
--> ss
--> zon
--> Äpple
SELECT j ->> 'k' FROM t WHERE j ->> 'k' < 'C' ORDER BY 1;
--> apa
--> Bil
SELECT DISTINCT j ->> 'k' FROM t ORDER BY j ->> 'k';
--> apa
--> Bil
--> ss
--> zon
--> Äpple
SELECT DISTINCT ON (j ->> 'k') x FROM t ORDER BY j ->> 'k' DESC;
--> Äpple
--> zon
--> ss
--> Bil
--> apa
SELECT j ->> 'k', count(*) FROM t GROUP BY j ->> 'k' ORDER BY 1;
--> apa|1
--> Bil|1
--> ss|1
--> zon|1
--> Äpple|1
SELECT min(j ->> 'k'), max(j ->> 'k'), array_agg(DISTINCT j ->> 'k'), string_agg(x, ' ' ORDER BY j ->> 'k'),
    percentile_disc(0) WITHIN GROUP (ORDER BY j ->> 'k') FROM t;
--> apa|Äpple|{apa,Bil,ss,zon,Äpple}|apa Bil ss zon Äpple|apa
SELECT x, rank() OVER (ORDER BY j ->> 'k') FROM t;
--> apa|1
--> Bil|2
--> ss|3
--> zon|4
--> Äpple|5
SELECT * FROM (VALUES ('B'), ('a')) v ORDER BY 1;
--> a
--> B
SELECT 'B' UNION SELECT 'a' ORDER BY 1;
--> a
--> B
SELECT k FROM jsonb_object_keys('{"B": 1, "a": 1}') k ORDER BY ROW(k);
--> a
--> B
WITH RECURSIVE r (p, a) AS (SELECT '', ARRAY['/'] UNION ALL SELECT p || x, a || x FROM r, t WHERE p = '') SELECT p FROM r ORDER BY a;
--> ''
--> apa
--> Bil
--> ss
--> zon
--> Äpple
CREATE TABLE copied AS SELECT j ->> 'k' AS k FROM t;
--> COUNT 5
SELECT k FROM copied ORDER BY k;
--> apa
--> Bil
--> ss
--> zon
--> Äpple
SELECT column_name, collation_name FROM information_schema.columns WHERE table_name IN ('t', 'copied');
--> c|C
--> j|NULL
--> k|NULL
--> x|NULL
SELECT pg_get_indexdef(indexrelid), indcollation FROM pg_index WHERE indrelid = 't'::regclass;
--> CREATE INDEX t_expr_idx ON public.t USING btree (((j ->> 'k'::text)))|100
--> CREATE UNIQUE INDEX t_pkey ON public.t USING btree (x)|100
--> CREATE UNIQUE INDEX t_upper_idx ON public.t USING btree (upper((j ->> 'k'::text)))|100

-- It also orders citext, and the strings in jsonb.
CREATE EXTENSION citext;
CREATE TABLE u (c citext PRIMARY KEY, j jsonb);
INSERT INTO u VALUES ('Öl', '"Öl"'), ('äpple', '"äpple"'), ('År', '{"a": "År"}'), ('zon', '{"B": 1}'), ('Bil', '{"a": "b"}'), ('_', '["a"]'), ('a', '["B"]');
--> COUNT 7
SELECT c FROM u ORDER BY c;
--> _
--> a
--> Bil
--> zon
--> År
--> äpple
--> Öl
SELECT DISTINCT c FROM u WHERE c > 'Z' AND c <= 'ÄPPLE' ORDER BY c DESC;
--> äpple
--> År
--> zon
SELECT j, rank() OVER (ORDER BY c) FROM u ORDER BY j;
--> "äpple"|6
--> "Öl"|7
--> ["a"]|1
--> ["B"]|2
--> {"a": "b"}|3
--> {"a": "År"}|5
--> {"B": 1}|4
SELECT DISTINCT ON (j) j FROM u WHERE j < '["B"]' ORDER BY j;
--> "äpple"
--> "Öl"
--> ["a"]
SELECT array_agg(DISTINCT c ORDER BY c)::text, count(DISTINCT j), jsonb_agg(c ORDER BY j) FROM u;
--> {_,a,Bil,zon,År,äpple,Öl}|7|["äpple", "Öl", "_", "a", "Bil", "År", "zon"]
SELECT substring('x²' FROM '\w+'), substring('aÄ' FROM '[[:upper:]]');
--> x|Ä
