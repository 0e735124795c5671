-- Views and routine bodies print as in PostgreSQL. Each ~ stands for a line break.
CREATE TABLE t (id int PRIMARY KEY, a int, b varchar(10), c int[], j jsonb, d numeric(5, 2));
CREATE TABLE u (id int, a int, x text);
CREATE TYPE pair AS (p int, q text);
CREATE TABLE w (k int GENERATED ALWAYS AS IDENTITY, r pair);
CREATE FUNCTION shown(v text) RETURNS text LANGUAGE sql AS $$ SELECT replace(pg_get_viewdef(v::regclass), E'\n', '~') $$;
CREATE FUNCTION body(f text) RETURNS text LANGUAGE sql AS $$ SELECT replace(pg_get_function_sqlbody(oid), E'\n', '~') FROM pg_proc WHERE proname = f $$;
-- Prints a query as a view, and checks that the text creates the same view again.
CREATE FUNCTION printed(query text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE first text; BEGIN EXECUTE 'CREATE VIEW scratch AS ' || query; first := shown('scratch'); EXECUTE 'CREATE OR REPLACE VIEW scratch AS ' || replace(first, '~', ' '); first := first || CASE WHEN first = shown('scratch') THEN '' ELSE ' (unstable)' END; DROP VIEW scratch; RETURN first; END $$;

-- SQL/JSON
SELECT printed($$SELECT json_value(j, '$.a') v1, json_value(b, '$.a' PASSING a AS x, 's' AS "Y" RETURNING int DEFAULT 1 ON EMPTY ERROR ON ERROR) v2, json_value(j, '$' RETURNING numeric DEFAULT 1 ON ERROR) v3, json_value(j FORMAT JSON, '$' PASSING b FORMAT JSON AS z) v4, json_value(j, '$' RETURNING varchar(3) DEFAULT 'x' ON ERROR) v5 FROM t$$);
SELECT printed($$SELECT json_query(j, '$') q1, json_query('1' FORMAT JSON, b RETURNING text FORMAT JSON WITH CONDITIONAL WRAPPER EMPTY ON EMPTY EMPTY OBJECT ON ERROR) q2, json_query('1', '$' RETURNING varchar(3) OMIT QUOTES NULL ON ERROR) q3, json_query(j, '$' RETURNING json WITH WRAPPER), json_exists(j, '$.a' TRUE ON ERROR) e1, json_exists(j::json, '$' FALSE ON ERROR) e2 FROM t$$);
SELECT printed($$SELECT json('1') a, json(b) b, json(b WITH UNIQUE KEYS) c, json(j) d, json_scalar(a) e, json_scalar('a') f, json_serialize(j) g, json_serialize(b RETURNING bytea) h, json(b::bytea FORMAT JSON ENCODING UTF8) i FROM t$$);
SELECT printed($$SELECT json_array() a, json_array(1, 'a', NULL, b FORMAT JSON NULL ON NULL RETURNING text) b, json_array(j) c, json_object() d, json_object('a': 1, b VALUE 'x', 'c': j ABSENT ON NULL WITH UNIQUE) e, b IS JSON f, j IS NOT JSON OBJECT WITH UNIQUE g, '1' IS JSON SCALAR h FROM t$$);
SELECT printed($$SELECT json_arrayagg(a ORDER BY a DESC) FILTER (WHERE a > 0) a, json_objectagg(b: j ABSENT ON NULL WITH UNIQUE RETURNING text) b, json_objectagg('a': max(a)) OVER () c FROM t$$);
SELECT printed($$SELECT x.* FROM t, json_table(j, '$[*]' PASSING a AS v, 'x' AS w COLUMNS (n FOR ORDINALITY, a int, NESTED PATH '$.c' AS cc COLUMNS (c text PATH '$' DEFAULT 'z' ON EMPTY), b jsonb PATH '$.b' WITH WRAPPER, e bool EXISTS PATH '$.e' ERROR ON ERROR, f text FORMAT JSON OMIT QUOTES, g int[], NESTED '$.d' COLUMNS (d int ERROR ON ERROR, NESTED '$' COLUMNS (h int EXISTS))) ERROR ON ERROR) x$$);
SELECT printed($$SELECT * FROM json_table('[1]', '$' AS root COLUMNS (a int PATH '$'))$$);

-- Expressions and FROM items
SELECT printed($$SELECT (a = 1 OR a = 2) OR a = 3 o1, a = 1 OR (a = 2 OR a = 3) o2, (a = 1 AND a = 2 OR a = 3) AND (a = 4 AND a = 5) o3 FROM ONLY t$$);
SELECT shown FROM (SELECT replace(printed($$SELECT a BETWEEN 1 AND 2 AND a = 3 o1, a IN (id, a) OR a = 1 o2 FROM t$$), ' (unstable)', '')) s (shown);
SELECT printed($$SELECT (c)[1] a, c[1:2][3] b, c[NULL] c, (c[1:2])[1] d, j['a'][0] e FROM t$$);
SELECT printed($$SELECT normalize(b) a, normalize(b, nfd) b, b IS NORMALIZED c, 'a' IS NOT NFKC NORMALIZED d, is_normalized(b) e, "normalize"(b, 'NFC') f FROM t$$);
SELECT printed($$SELECT concat(a, NULL) a, jsonb_extract_path(j, 'a', b) b, int4multirange(int4range(1, 2), int4range(a, 5)) c, quote_literal('') d, b::bytea LIKE 'a' ESCAPE '!' IS NULL e, 1 = ANY ((SELECT c)::int[]) f FROM t$$);
SELECT printed($$SELECT ROW(u, 1) IS NULL a FROM u, LATERAL (VALUES (u)) v, row_to_json(u) r$$);
SELECT printed($$SELECT 1 one FROM unnest(ARRAY[1], ARRAY['a']) x (a, b), ROWS FROM (unnest(ARRAY[1], ARRAY[2]), generate_series(1, 2)) y (c, d, e), ROWS FROM (unnest(ARRAY[1]), unnest(ARRAY[2])) z (f, g)$$);
SELECT printed($$SELECT id FROM t LEFT JOIN (SELECT 1::bigint id) s USING (id)$$);
SELECT printed($$SELECT count(*) FROM u GROUP BY (id, a), GROUPING SETS (x)$$);
SELECT printed($$SELECT count(*) FROM u GROUP BY GROUPING SETS (id, GROUPING SETS (a, CUBE (x)))$$);
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION total(first positive, VARIADIC rest text[]) RETURNS int RETURN 1;
SELECT printed($$SELECT total(1, 'a', 'b') a, total(NULL, VARIADIC ARRAY['a']) b$$);
CREATE TABLE defaults (a varchar DEFAULT NULL::varchar, b varchar(3) DEFAULT NULL, c int DEFAULT NULL::int, d varchar(3) DEFAULT NULL::varchar, e text DEFAULT NULL::varchar, f numeric(3) DEFAULT NULL, g int DEFAULT NULL::bigint, h varchar DEFAULT NULL, i positive DEFAULT NULL, j text DEFAULT json_value('1', '$'));
SELECT adnum, pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'defaults'::regclass ORDER BY 1;

-- Routine bodies
CREATE PROCEDURE inserts(p int, s text) BEGIN ATOMIC INSERT INTO t VALUES (1, p, 'x'); INSERT INTO t (id, b) VALUES (1, s), (2, DEFAULT); INSERT INTO t DEFAULT VALUES; INSERT INTO w OVERRIDING SYSTEM VALUE VALUES (1, ROW(1, 'a')); INSERT INTO w (r.p) VALUES ('1'); INSERT INTO t (id, c[1]) VALUES (1, '2'); INSERT INTO t (id, b) SELECT id + 1, 'x' FROM t RETURNING id, (SELECT max(x) FROM u WHERE u.a = t.a AND d > p); END;
SELECT body('inserts');
CREATE PROCEDURE upserts(a int) BEGIN ATOMIC INSERT INTO t AS z (id, d) SELECT u.a, 1 FROM u ON CONFLICT (id) WHERE id > 0 DO UPDATE SET a = excluded.a + z.a + upserts.a, b = 'q' WHERE z.a > 1; INSERT INTO t (id) VALUES (a) ON CONFLICT DO NOTHING; INSERT INTO t (id) VALUES (1) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING; END;
SELECT body('upserts');
CREATE PROCEDURE changes(p int) BEGIN ATOMIC UPDATE t SET a = 1, c[1] = 2, (b, d) = ('x', 1.5) WHERE id = p; UPDATE t z SET (a, b) = (SELECT a, x FROM u), d = DEFAULT FROM u, w WHERE u.id = z.id RETURNING z.a, old.a AS o, 'x'; DELETE FROM t; DELETE FROM u USING t WHERE t.id = u.id RETURNING u.*; WITH d AS (DELETE FROM u RETURNING a) INSERT INTO t (id) SELECT a FROM d; WITH d AS (UPDATE u SET a = 1 RETURNING a + 1) SELECT * FROM d; END;
SELECT body('changes');
CREATE PROCEDURE merges() BEGIN ATOMIC MERGE INTO t USING u ON t.id = u.id WHEN MATCHED AND u.a > 0 THEN UPDATE SET a = u.a, b = 'x' WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND a = 1 THEN INSERT (id) VALUES (id) WHEN NOT MATCHED THEN INSERT DEFAULT VALUES; MERGE INTO t z USING (SELECT 1 id) s ON z.id = s.id WHEN NOT MATCHED BY SOURCE THEN DO NOTHING WHEN NOT MATCHED THEN INSERT VALUES (1, 2, 'x') RETURNING merge_action(), z.id; END;
SELECT body('merges');
CREATE FUNCTION returns(p int) RETURNS int BEGIN ATOMIC SELECT 1; RETURN p + (SELECT count(*) FROM t); END;
SELECT body('returns'), returns(2);

-- Definitions follow the changes of their tables.
CREATE TABLE l (id int, a int, b int);
CREATE TABLE r (id int, c int);
INSERT INTO l VALUES (1, 2, 3), (2, 1, 4);
INSERT INTO r VALUES (1, 5);
CREATE VIEW single AS SELECT a, b AS z FROM l WHERE a > 0 ORDER BY a, b;
CREATE VIEW joined AS SELECT a, c, (SELECT max(a) FROM l WHERE b > c) m FROM l x JOIN r ON x.id = r.id;
CREATE VIEW merged AS SELECT * FROM l FULL JOIN r USING (id);
CREATE VIEW inferred AS SELECT id, c FROM l NATURAL JOIN r;
CREATE VIEW aliased AS SELECT p FROM l x (p);
CREATE VIEW stacked AS SELECT z FROM single;
CREATE FUNCTION reads(c int) RETURNS int BEGIN ATOMIC SELECT a + c FROM l WHERE l.id = 1; END;
ALTER TABLE l RENAME a TO c;
ALTER VIEW single RENAME z TO y;
SELECT v, shown(v) FROM unnest('{single,joined,merged,inferred,stacked}'::text[]) v ORDER BY 1;
SELECT body('reads'), reads(10);
ALTER TABLE l RENAME b TO a;
ALTER TABLE l RENAME id TO key;
ALTER TABLE l RENAME TO lhs;
ALTER TABLE r ADD COLUMN a int;
ALTER TABLE lhs ADD COLUMN id int;
SELECT v, shown(v) FROM unnest('{single,joined,merged,inferred}'::text[]) v ORDER BY 1;
SELECT body('reads'), reads(10), (SELECT sum(p) FROM aliased), shown('aliased') LIKE '%FROM lhs x(p%';
DO $$ DECLARE v text; BEGIN FOREACH v IN ARRAY '{single,joined,merged,inferred,aliased}'::text[] LOOP EXECUTE 'CREATE OR REPLACE VIEW ' || v || ' AS ' || pg_get_viewdef(v::regclass); END LOOP; END $$;
SELECT * FROM single;
SELECT * FROM joined;
SELECT * FROM merged ORDER BY id;
SELECT * FROM inferred;
