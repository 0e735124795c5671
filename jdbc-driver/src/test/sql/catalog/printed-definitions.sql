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
SELECT printed($$SELECT json_value(j, '$.a') v1, json_value(b, '$.a' PASSING a AS x, 's' AS "Y" RETURNING int DEFAULT 1 ON EMPTY ERROR ON ERROR) v2, json_value(j, '$' RETURNING numeric DEFAULT 1 ON ERROR) v3, json_value(j FORMAT JSON, '$' PASSING b FORMAT JSON AS z) v4 FROM t$$);
-->  SELECT JSON_VALUE(j, '$."a"' RETURNING text) AS v1,~    JSON_VALUE(b, '$."a"' PASSING a AS x, 's'::text AS "Y" RETURNING integer DEFAULT 1 ON EMPTY ERROR ON ERROR) AS v2,~    JSON_VALUE(j, '$' RETURNING numeric DEFAULT (1)::numeric ON ERROR) AS v3,~    JSON_VALUE(j, '$' PASSING b FORMAT JSON AS z RETURNING text) AS v4~   FROM t;
SELECT printed($$SELECT json_query(j, '$') q1, json_query('1' FORMAT JSON, b RETURNING text FORMAT JSON WITH CONDITIONAL WRAPPER EMPTY ON EMPTY EMPTY OBJECT ON ERROR) q2, json_query('1', '$' RETURNING varchar(3) OMIT QUOTES NULL ON ERROR) q3, json_query(j, '$' RETURNING json WITH WRAPPER), json_exists(j, '$.a' TRUE ON ERROR) e1, json_exists(j::json, '$' FALSE ON ERROR) e2 FROM t$$);
-->  SELECT JSON_QUERY(j, '$' RETURNING jsonb WITHOUT WRAPPER KEEP QUOTES) AS q1,~    JSON_QUERY('1'::text FORMAT JSON, (b)::jsonpath RETURNING text WITH CONDITIONAL WRAPPER KEEP QUOTES EMPTY ARRAY ON EMPTY EMPTY OBJECT ON ERROR) AS q2,~    JSON_QUERY('1'::text, '$' RETURNING character varying(3) WITHOUT WRAPPER OMIT QUOTES) AS q3,~    JSON_QUERY(j, '$' RETURNING json WITH UNCONDITIONAL WRAPPER KEEP QUOTES) AS "json_query",~    JSON_EXISTS(j, '$."a"' TRUE ON ERROR) AS e1,~    JSON_EXISTS((j)::json, '$') AS e2~   FROM t;
SELECT printed($$SELECT json('1') a, json(b) b, json(b WITH UNIQUE KEYS) c, json(j) d, json_scalar(a) e, json_scalar('a') f, json_serialize(j) g, json_serialize(b RETURNING bytea) h, json(b::bytea FORMAT JSON ENCODING UTF8) i FROM t$$);
-->  SELECT JSON('1'::text) AS a,~    JSON(b) AS b,~    JSON((b)::text WITH UNIQUE KEYS) AS c,~    JSON(j) AS d,~    JSON_SCALAR(a) AS e,~    JSON_SCALAR('a'::text) AS f,~    JSON_SERIALIZE(j RETURNING text) AS g,~    JSON_SERIALIZE(b RETURNING bytea) AS h,~    JSON((b)::bytea FORMAT JSON ENCODING UTF8) AS i~   FROM t;
SELECT printed($$SELECT json_array() a, json_array(1, 'a', NULL, b FORMAT JSON NULL ON NULL RETURNING text) b, json_array(j) c, json_object() d, json_object('a': 1, b VALUE 'x', 'c': j ABSENT ON NULL WITH UNIQUE) e, b IS JSON f, j IS NOT JSON OBJECT WITH UNIQUE g, '1' IS JSON SCALAR h FROM t$$);
-->  SELECT JSON_ARRAY( RETURNING json) AS a,~    JSON_ARRAY(1, 'a'::text, NULL::text, b FORMAT JSON NULL ON NULL RETURNING text) AS b,~    JSON_ARRAY(j RETURNING jsonb) AS c,~    JSON_OBJECT( RETURNING json) AS d,~    JSON_OBJECT('a' : 1, b : 'x'::text, 'c' : j ABSENT ON NULL WITH UNIQUE KEYS RETURNING jsonb) AS e,~    ((b)::text IS JSON) AS f,~    (NOT (j IS JSON OBJECT WITH UNIQUE KEYS)) AS g,~    ('1'::text IS JSON SCALAR) AS h~   FROM t;
SELECT printed($$SELECT json_arrayagg(a ORDER BY a DESC) FILTER (WHERE a > 0) x, json_objectagg(b: j ABSENT ON NULL WITH UNIQUE RETURNING text) b, json_objectagg('a': max(a)) OVER () c FROM t$$);
-->  SELECT JSON_ARRAYAGG(a ORDER BY a DESC RETURNING json) FILTER (WHERE (a > 0)) AS x,~    JSON_OBJECTAGG(b : j ABSENT ON NULL WITH UNIQUE KEYS RETURNING text) AS b,~    JSON_OBJECTAGG('a' : max(a) RETURNING json) OVER () AS c~   FROM t;
SELECT printed($$SELECT x.* FROM t, json_table(j, '$[*]' PASSING a AS v, 'x' AS w COLUMNS (n FOR ORDINALITY, a int, NESTED PATH '$.c' AS cc COLUMNS (c text PATH '$' DEFAULT 'z' ON EMPTY), b jsonb PATH '$.b' WITH WRAPPER, e bool EXISTS PATH '$.e' ERROR ON ERROR, f text FORMAT JSON OMIT QUOTES, g int[], NESTED '$.d' COLUMNS (d int ERROR ON ERROR, NESTED '$' COLUMNS (h int EXISTS))) ERROR ON ERROR) x$$);
-->  SELECT x.n,~    x.a,~    x.b,~    x.e,~    x.f,~    x.g,~    x.c,~    x.d,~    x.h~   FROM t,~    LATERAL JSON_TABLE(~            t.j, '$[*]' AS json_table_path_0~            PASSING~                t.a AS v,~                'x'::text AS w~            COLUMNS (~                n FOR ORDINALITY,~                a integer PATH '$."a"',~                b jsonb PATH '$."b"' WITH UNCONDITIONAL WRAPPER KEEP QUOTES,~                e boolean EXISTS PATH '$."e"' ERROR ON ERROR,~                f text FORMAT JSON PATH '$."f"' WITHOUT WRAPPER OMIT QUOTES,~                g integer[] PATH '$."g"' WITHOUT WRAPPER KEEP QUOTES,~                NESTED PATH '$."c"' AS cc~                COLUMNS (~                    c text PATH '$' DEFAULT 'z'::text ON EMPTY~                ),~                NESTED PATH '$."d"' AS json_table_path_1~                COLUMNS (~                    d integer PATH '$."d"' ERROR ON ERROR,~                    NESTED PATH '$' AS json_table_path_2~                    COLUMNS (~                        h integer EXISTS PATH '$."h"'~                    )~                )~            ) ERROR ON ERROR~        ) x;
SELECT printed($$SELECT * FROM json_table('[1]', '$' AS root COLUMNS (a int PATH '$'))$$);
-->  SELECT a~   FROM JSON_TABLE(~            '[1]'::text, '$' AS root~            COLUMNS (~                a integer PATH '$'~            )~        );

-- Expressions and FROM items
SELECT printed($$SELECT (a = 1 OR a = 2) OR a = 3 o1, a = 1 OR (a = 2 OR a = 3) o2, (a = 1 AND a = 2 OR a = 3) AND (a = 4 AND a = 5) o3 FROM ONLY t$$);
-->  SELECT ((a = 1) OR (a = 2) OR (a = 3)) AS o1,~    ((a = 1) OR ((a = 2) OR (a = 3))) AS o2,~    ((((a = 1) AND (a = 2)) OR (a = 3)) AND ((a = 4) AND (a = 5))) AS o3~   FROM ONLY t;
SELECT shown FROM (SELECT replace(printed($$SELECT a BETWEEN 1 AND 2 AND a = 3 o1, a IN (id, a) OR a = 1 o2 FROM t$$), ' (unstable)', '')) s (shown);
-->  SELECT (((a >= 1) AND (a <= 2)) AND (a = 3)) AS o1,~    (((a = id) OR (a = a)) OR (a = 1)) AS o2~   FROM t;
SELECT printed($$SELECT (c)[1] a, c[1:2][3] b, c[NULL] c, (c[1:2])[1] d, j['a'][0] e FROM t$$);
-->  SELECT c[1] AS a,~    c[1:2][1:3] AS b,~    c[NULL::integer] AS c,~    (c[1:2])[1] AS d,~    j['a'::text][0] AS e~   FROM t;
SELECT printed($$SELECT normalize(b) a, normalize(b, nfd) b, b IS NORMALIZED c, 'a' IS NOT NFKC NORMALIZED d, is_normalized(b) e, "normalize"(b, 'NFC') f FROM t$$);
-->  SELECT NORMALIZE(b) AS a,~    NORMALIZE(b, NFD) AS b,~    (b IS NORMALIZED) AS c,~    (NOT ('a'::text IS NFKC NORMALIZED)) AS d,~    is_normalized((b)::text) AS e,~    "normalize"((b)::text, 'NFC'::text) AS f~   FROM t;
SELECT printed($$SELECT concat(a, NULL) a, jsonb_extract_path(j, 'a', b) b, int4multirange(int4range(1, 2), int4range(a, 5)) c, quote_literal('') d, b::bytea LIKE 'a' ESCAPE '!' IS NULL e, 1 = ANY ((SELECT c)::int[]) f FROM t$$);
--> ERROR 42883
SELECT printed($$SELECT ROW(u, 1) IS NULL a FROM u, LATERAL (VALUES (u)) v, row_to_json(u) r$$);
-->  SELECT (ROW(u.*::u, 1) IS NULL) AS a~   FROM u,~    LATERAL ( VALUES (u.*::u)) v,~    LATERAL row_to_json(u.*) r(r);
SELECT printed($$SELECT 1 one FROM unnest(ARRAY[1], ARRAY['a']) x (a, b), ROWS FROM (unnest(ARRAY[1], ARRAY[2]), generate_series(1, 2)) y (c, d, e), ROWS FROM (unnest(ARRAY[1]), unnest(ARRAY[2])) z (f, g)$$);
-->  SELECT 1 AS one~   FROM UNNEST(ARRAY[1], ARRAY['a'::text]) x(a, b),~    ROWS FROM(unnest(ARRAY[1]), unnest(ARRAY[2]), generate_series(1, 2)) y(c, d, e),~    UNNEST(ARRAY[1], ARRAY[2]) z(f, g);
SELECT printed($$SELECT id FROM t LEFT JOIN (SELECT 1::bigint id) s USING (id)$$);
-->  SELECT id~   FROM (t~     LEFT JOIN ( SELECT (1)::bigint AS id) s USING (id));
SELECT printed($$SELECT count(*) FROM u GROUP BY (id, a), GROUPING SETS (x)$$);
-->  SELECT count(*) AS count~   FROM u~  GROUP BY id, a, x;
SELECT printed($$SELECT count(*) FROM u GROUP BY GROUPING SETS (id, GROUPING SETS (a, CUBE (x)))$$);
-->  SELECT count(*) AS count~   FROM u~  GROUP BY GROUPING SETS ((id), (a), CUBE(x));
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION total(first positive, VARIADIC rest text[]) RETURNS int RETURN 1;
SELECT printed($$SELECT total(1, 'a', 'b') a, total(NULL, VARIADIC ARRAY['a']) b$$);
-->  SELECT total((1)::positive, VARIADIC ARRAY['a'::text, 'b'::text]) AS a,~    total((NULL::integer)::positive, VARIADIC ARRAY['a'::text]) AS b;
CREATE TABLE defaults (a varchar DEFAULT NULL::varchar, b varchar(3) DEFAULT NULL, c int DEFAULT NULL::int, d varchar(3) DEFAULT NULL::varchar, e text DEFAULT NULL::varchar, f numeric(3) DEFAULT NULL, g int DEFAULT NULL::bigint, h varchar DEFAULT NULL, i positive DEFAULT NULL, j text DEFAULT json_value('1', '$'));
SELECT adnum, pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'defaults'::regclass ORDER BY 1;
--> 2|NULL::character varying
--> 4|NULL::character varying
--> 5|NULL::character varying
--> 6|NULL::numeric
--> 7|NULL::bigint
--> 9|NULL::integer
--> 10|JSON_VALUE('1'::text, '$' RETURNING text)

-- Routine bodies
CREATE PROCEDURE inserts(p int, s text) BEGIN ATOMIC INSERT INTO t VALUES (1, p, 'x'); INSERT INTO t (id, b) VALUES (1, s), (2, DEFAULT); INSERT INTO t DEFAULT VALUES; INSERT INTO w OVERRIDING SYSTEM VALUE VALUES (1, ROW(1, 'a')); INSERT INTO w (r.p) VALUES ('1'); INSERT INTO t (id, c[1]) VALUES (1, '2'); INSERT INTO t (id, b) SELECT id + 1, 'x' FROM t RETURNING id, (SELECT max(x) FROM u WHERE u.a = t.a AND d > p); END;
SELECT body('inserts');
--> BEGIN ATOMIC~ INSERT INTO t (id, a, b)~   VALUES (1, inserts.p, 'x'::character varying);~ INSERT INTO t (id, b) VALUES (1,inserts.s), (2,DEFAULT);~ INSERT INTO t DEFAULT VALUES;~ INSERT INTO w (k, r) OVERRIDING SYSTEM VALUE~   VALUES (1, ROW(1, 'a'::text));~ INSERT INTO w (r.p)~   VALUES (1);~ INSERT INTO t (id, c[1])~   VALUES (1, 2);~ INSERT INTO t (id, b)  SELECT (t_1.id + 1),~             'x'~            FROM t t_1~   RETURNING t.id,~     ( SELECT max(u.x) AS max~            FROM u~           WHERE ((u.a = t.a) AND (t.d > (inserts.p)::numeric))) AS max;~END
CREATE PROCEDURE upserts(a int) BEGIN ATOMIC INSERT INTO t AS z (id, d) SELECT u.a, 1 FROM u ON CONFLICT (id) WHERE id > 0 DO UPDATE SET a = excluded.a + z.a + upserts.a, b = 'q' WHERE z.a > 1; INSERT INTO t (id) VALUES (a) ON CONFLICT DO NOTHING; INSERT INTO t (id) VALUES (1) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING; END;
SELECT body('upserts');
--> BEGIN ATOMIC~ INSERT INTO t AS z (id, d)  SELECT u.a,~             1~            FROM u ON CONFLICT(id)~   WHERE (id > 0) DO UPDATE SET a = ((excluded.a + z.a) + upserts.a), b = 'q'::character varying~   WHERE (z.a > 1);~ INSERT INTO t (id)~   VALUES (upserts.a) ON CONFLICT DO NOTHING;~ INSERT INTO t (id)~   VALUES (1) ON CONFLICT ON CONSTRAINT t_pkey DO NOTHING;~END
CREATE PROCEDURE changes(p int) BEGIN ATOMIC UPDATE t SET a = 1, c[1] = 2, (b, d) = ('x', 1.5) WHERE id = p; UPDATE t z SET (a, b) = (SELECT a, x FROM u), d = DEFAULT FROM u, w WHERE u.id = z.id RETURNING z.a, old.a AS o, 'x'; DELETE FROM t; DELETE FROM u USING t WHERE t.id = u.id RETURNING u.*; WITH d AS (DELETE FROM u RETURNING a) INSERT INTO t (id) SELECT a FROM d; WITH d AS (UPDATE u SET a = 1 RETURNING a + 1) SELECT * FROM d; END;
SELECT body('changes');
--> BEGIN ATOMIC~ UPDATE t SET a = 1, c[1] = 2, b = 'x'::character varying, d = 1.5~   WHERE (t.id = changes.p);~ UPDATE t z SET (a, b) = ( SELECT u_1.a,~             u_1.x~            FROM u u_1), d = DEFAULT~    FROM u,~     w~   WHERE (u.id = z.id)~   RETURNING z.a,~     old.a AS o,~     'x'::text;~ DELETE FROM t;~ DELETE FROM u~    USING t~   WHERE (t.id = u.id)~   RETURNING u.id,~     u.a,~     u.x;~ WITH d AS (~          DELETE FROM u~           RETURNING u.a~         )~  INSERT INTO t (id)  SELECT d.a~            FROM d;~ WITH d AS (~          UPDATE u SET a = 1~           RETURNING (u.a + 1) AS "?column?"~         )~  SELECT d."?column?"~    FROM d;~END
CREATE PROCEDURE merges() BEGIN ATOMIC MERGE INTO t USING u ON t.id = u.id WHEN MATCHED AND u.a > 0 THEN UPDATE SET a = u.a, b = 'x' WHEN MATCHED THEN DELETE WHEN NOT MATCHED AND a = 1 THEN INSERT (id) VALUES (id) WHEN NOT MATCHED THEN INSERT DEFAULT VALUES; MERGE INTO t z USING (SELECT 1 id) s ON z.id = s.id WHEN NOT MATCHED BY SOURCE THEN DO NOTHING WHEN NOT MATCHED THEN INSERT VALUES (1, 2, 'x') RETURNING merge_action(), z.id; END;
SELECT body('merges');
--> BEGIN ATOMIC~ MERGE INTO t~    USING u~    ON (t.id = u.id)~    WHEN MATCHED~     AND (u.a > 0)~     THEN UPDATE SET a = u.a, b = 'x'::character varying~    WHEN MATCHED~     THEN DELETE~    WHEN NOT MATCHED~     AND (u.a = 1)~     THEN INSERT (id)~      VALUES (u.id)~    WHEN NOT MATCHED~     THEN INSERT DEFAULT VALUES;~ MERGE INTO t z~    USING ( SELECT 1 AS id) s~    ON (z.id = s.id)~    WHEN NOT MATCHED BY SOURCE~     THEN DO NOTHING~    WHEN NOT MATCHED BY TARGET~     THEN INSERT (id, a, b)~      VALUES (1, 2, 'x'::character varying)~   RETURNING MERGE_ACTION() AS "merge_action",~     z.id;~END
CREATE FUNCTION returns(p int) RETURNS int BEGIN ATOMIC SELECT 1; RETURN p + (SELECT count(*) FROM t); END;
SELECT body('returns'), returns(2);
--> BEGIN ATOMIC~ SELECT 1;~ RETURN (p + ( SELECT count(*) AS count~            FROM t));~END|2

-- Definitions follow the changes of their tables.
CREATE TABLE l (id int, a int, b int);
CREATE TABLE r (id int, c int);
INSERT INTO l VALUES (1, 2, 3), (2, 1, 4);
--> COUNT 2
INSERT INTO r VALUES (1, 5);
--> COUNT 1
CREATE VIEW single AS SELECT a, b AS z FROM l WHERE a > 0 ORDER BY a, b;
CREATE VIEW joined AS SELECT a, c, (SELECT max(a) FROM l WHERE b > c) m FROM l x JOIN r ON x.id = r.id;
CREATE VIEW merged AS SELECT * FROM l FULL JOIN r USING (id);
CREATE VIEW inferred AS SELECT id, c FROM l NATURAL JOIN r;
CREATE VIEW aliased AS SELECT p FROM l x (p);
CREATE VIEW stacked AS SELECT z FROM single;
CREATE FUNCTION reads(c int) RETURNS int BEGIN ATOMIC INSERT INTO u (id, x) SELECT b, 'q' FROM l ORDER BY 1; SELECT a + c FROM l WHERE l.id = 1; END;
ALTER TABLE l RENAME a TO c;
ALTER VIEW single RENAME z TO y;
SELECT v, shown(v) FROM unnest('{single,joined,merged,inferred,stacked}'::text[]) v ORDER BY 1;
--> inferred| SELECT l.id,~    r.c~   FROM (l~     JOIN r USING (id));
--> joined| SELECT x.c AS a,~    r.c,~    ( SELECT max(l.c) AS max~           FROM l~          WHERE (l.b > r.c)) AS m~   FROM (l x~     JOIN r ON ((x.id = r.id)));
--> merged| SELECT id,~    l.c AS a,~    l.b,~    r.c~   FROM (l~     FULL JOIN r USING (id));
--> single| SELECT c AS a,~    b AS y~   FROM l~  WHERE (c > 0)~  ORDER BY c, b;
--> stacked| SELECT y AS z~   FROM single;
SELECT body('reads'), reads(10);
--> BEGIN ATOMIC~ INSERT INTO u (id, x)  SELECT l.b,~             'q'~            FROM l~           ORDER BY l.b;~ SELECT (l.c + reads.c)~    FROM l~   WHERE (l.id = 1);~END|12
ALTER TABLE l RENAME b TO a;
ALTER TABLE l RENAME id TO key;
ALTER TABLE l RENAME TO lhs;
ALTER TABLE r ADD COLUMN a int;
ALTER TABLE lhs ADD COLUMN id int;
SELECT v, shown(v) FROM unnest('{single,joined,merged,inferred}'::text[]) v ORDER BY 1;
--> inferred| SELECT lhs.id,~    r.c~   FROM (lhs lhs(id, c, a, id_1)~     JOIN r USING (id));
--> joined| SELECT x.c AS a,~    r.c,~    ( SELECT max(lhs.c) AS max~           FROM lhs~          WHERE (lhs.a > r.c)) AS m~   FROM (lhs x~     JOIN r ON ((x.key = r.id)));
--> merged| SELECT id,~    lhs.c AS a,~    lhs.a AS b,~    r.c~   FROM (lhs lhs(id, c, a, id_1)~     FULL JOIN r USING (id));
--> single| SELECT c AS a,~    a AS y~   FROM lhs~  WHERE (c > 0)~  ORDER BY c, lhs.a;
SELECT body('reads'), reads(10), (SELECT sum(p) FROM aliased), shown('aliased') LIKE '%FROM lhs x(p%';
--> BEGIN ATOMIC~ INSERT INTO u (id, x)  SELECT lhs.a AS b,~             'q'~            FROM lhs~           ORDER BY lhs.a;~ SELECT (lhs.c + reads.c)~    FROM lhs~   WHERE (lhs.key = 1);~END|12|3|true
DO $$ DECLARE v text; BEGIN FOREACH v IN ARRAY '{single,joined,merged,inferred,aliased}'::text[] LOOP EXECUTE 'CREATE OR REPLACE VIEW ' || v || ' AS ' || pg_get_viewdef(v::regclass); END LOOP; END $$;
SELECT * FROM single;
--> 1|4
--> 2|3
SELECT * FROM joined;
--> 2|5|NULL
SELECT * FROM merged ORDER BY id;
--> 1|2|3|5
--> 2|1|4|NULL
SELECT * FROM inferred;
--> 1|5

-- A default keeps its original type when the type of its column changes.
CREATE TABLE retyped (a text DEFAULT 'x', b varchar(5) DEFAULT 'y', c varchar(5) DEFAULT 'z' CHECK (c <> ''));
ALTER TABLE retyped ALTER a TYPE varchar(9), ALTER b TYPE text, ALTER c TYPE varchar(9);
SELECT column_default FROM information_schema.columns WHERE table_name = 'retyped' ORDER BY ordinal_position;
--> 'x'::text
--> 'y'::character varying
--> 'z'::character varying

-- So does a null default, which is stored only if it needs a conversion.
CREATE DOMAIN label AS text DEFAULT 'x';
CREATE TABLE nulls (a varchar(5) DEFAULT NULL, b numeric(5, 2) DEFAULT NULL, c text DEFAULT NULL, d label DEFAULT NULL);
ALTER TABLE nulls ALTER a TYPE int USING 1;
--> ERROR 42804
ALTER TABLE nulls ALTER b TYPE uuid USING NULL;
--> ERROR 42804
ALTER TABLE nulls ALTER d TYPE int USING 1;
--> ERROR 42804
ALTER TABLE nulls ALTER a TYPE text, ALTER b TYPE int, ALTER c TYPE int USING 1;
SELECT column_default FROM information_schema.columns WHERE table_name = 'nulls' ORDER BY ordinal_position;
--> NULL::character varying
--> NULL::numeric
--> NULL
--> NULL::text

-- Repeated keys, ONLY, and casts that are written as calls
SELECT printed($$SELECT a, sum(id) OVER (PARTITION BY a, u.a ORDER BY id, id DESC) s, string_agg(x, ',' ORDER BY id, id) g FROM u GROUP BY a, id, u.a, 1 ORDER BY a, 1, s$$);
-->  SELECT a,~    sum(id) OVER (PARTITION BY a ORDER BY id) AS s,~    string_agg(x, ','::text ORDER BY id) AS g~   FROM u~  GROUP BY a, id~  ORDER BY a, (sum(id) OVER (PARTITION BY a ORDER BY id));
SELECT printed($$SELECT DISTINCT ON (a + 1, b) a + 1 b, id FROM u ORDER BY 1, a + 1, id LIMIT NULL$$);
-->  SELECT DISTINCT ON ((a + 1)) (a + 1) AS b,~    id~   FROM u~  ORDER BY (a + 1), id~ LIMIT ALL;
SELECT printed($$TABLE ONLY u$$);
-->  SELECT id,~    a,~    x~   FROM ONLY u;
SELECT printed($$SELECT text(a) a, text(b) b, date(b) c, int4(a) d, float8(a) e, text(a > 0) f, name(b) g, text(b::inet) h FROM t$$);
-->  SELECT (a)::text AS a,~    (b)::text AS b,~    (b)::date AS c,~    a AS d,~    float8(a) AS e,~    text((a > 0)) AS f,~    name(b) AS g,~    text((b)::inet) AS h~   FROM t;
CREATE FUNCTION only_targets() RETURNS void BEGIN ATOMIC UPDATE ONLY u SET a = 1; DELETE FROM ONLY u; MERGE INTO ONLY u USING t ON true WHEN MATCHED THEN DELETE; END;
SELECT body('only_targets');
--> BEGIN ATOMIC~ UPDATE ONLY u SET a = 1;~ DELETE FROM ONLY u;~ MERGE INTO ONLY u~    USING t~    ON true~    WHEN MATCHED~     THEN DELETE;~END
SELECT printed($$SELECT "varchar"(b), "numeric"(d) FROM t$$) NOT LIKE '%unstable%';
--> true

-- A null default depends on the type that it keeps.
CREATE TYPE mood AS ENUM ('calm');
CREATE DOMAIN feeling AS mood;
CREATE TABLE moods (a feeling DEFAULT NULL);
ALTER TABLE moods ALTER a TYPE text;
DROP TYPE mood CASCADE;
SELECT column_default FROM information_schema.columns WHERE table_name = 'moods';
--> NULL

-- LIMIT ALL, repeated keys beside set operations and grouping sets, and an untyped frame offset
SELECT printed($$SELECT a FROM u UNION SELECT id FROM u ORDER BY 1, a LIMIT ALL OFFSET 2$$);
-->  SELECT u.a~   FROM u~UNION~ SELECT u.id AS a~   FROM u~  ORDER BY 1~ OFFSET 2~ LIMIT ALL;
SELECT printed($$SELECT sum(a) OVER (ORDER BY a RANGE '1' PRECEDING) s FROM u GROUP BY a, u.a, ROLLUP (x, x)$$);
-->  SELECT sum(a) OVER (ORDER BY a RANGE 1 PRECEDING) AS s~   FROM u~  GROUP BY a, ROLLUP(x, x);

-- Forms that PostgreSQL reorders or rewrites
SELECT printed($$WITH RECURSIVE x AS (TABLE y), w AS (SELECT 2 n), y AS (SELECT 1 n FROM z UNION TABLE y), z AS (SELECT 1 n) TABLE x$$);
-->  WITH RECURSIVE w AS (~         SELECT 2 AS n~        ), z AS (~         SELECT 1 AS n~        ), y AS (~         SELECT 1 AS n~           FROM z~        UNION~         SELECT y.n~           FROM y~        ), x AS (~         SELECT y.n~           FROM y~        )~ SELECT n~   FROM x;
SELECT printed($$SELECT x(u), (u).id, (u.*).id AS a FROM u ORDER BY (u).id$$);
-->  SELECT x,~    id,~    id AS a~   FROM u~  ORDER BY id;
SELECT printed($$SELECT id AS x FROM u ORDER BY x(u)$$);
-->  SELECT id AS x~   FROM u~  ORDER BY u.x;
SELECT printed($$SELECT JSON_ARRAY(SELECT a + 1 FROM t WHERE a = u.id RETURNING text)::int j FROM u$$);
-->  SELECT (( SELECT JSON_ARRAYAGG(q.a RETURNING text) AS "json_arrayagg"~           FROM ( SELECT (t.a + 1) AS "?column?"~                   FROM t~                  WHERE (t.a = u.id)) q(a)))::integer AS j~   FROM u;
SELECT printed($$SELECT sum(a) OVER (w RANGE '1' PRECEDING) a, string_agg(x, ',' ORDER BY a) g FROM u GROUP BY u.a WINDOW w AS (ORDER BY a)$$);
-->  SELECT sum(a) OVER (w RANGE 1 PRECEDING) AS a,~    string_agg(x, ','::text ORDER BY u.a) AS g~   FROM u~  GROUP BY a~  WINDOW w AS (ORDER BY u.a);
CREATE FUNCTION either(anycompatible, anycompatible) RETURNS anycompatible LANGUAGE sql AS 'SELECT $1';
SELECT printed($$SELECT either(a, 1.5) a, either(NULL, a) b, pg_get_viewdef('u'::regclass) c, pg_get_viewdef('u') d FROM u$$);
-->  SELECT either((a)::numeric, 1.5) AS a,~    either(NULL::integer, a) AS b,~    pg_get_viewdef(('u'::regclass)::oid) AS c,~    pg_get_viewdef('u'::text) AS d~   FROM u;
CREATE DOMAIN whole AS int;
SELECT printed($$SELECT either('v'::varchar(1), x::text) a, either('1', 2::whole) b FROM u$$);
-->  SELECT either('v'::character varying(1), (x)::character varying) AS a,~    either((1)::whole, (2)::whole) AS b~   FROM u;

-- A generation expression can select a field of its table's row, and its NULL keeps its type.
CREATE TABLE own_row (a int, b int GENERATED ALWAYS AS ((own_row).a + 1) STORED, c int GENERATED ALWAYS AS (NULL) STORED);
ALTER TABLE own_row RENAME a TO z;
ALTER TABLE own_row ALTER c TYPE bigint;
INSERT INTO own_row VALUES (1) RETURNING *;
--> 1|2|NULL
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 'own_row'::regclass ORDER BY adnum;
--> (z + 1)
--> NULL::integer
ALTER TABLE own_row ADD d int GENERATED ALWAYS AS ((own_row).b) STORED;
--> ERROR 42P17

-- The pretty form parenthesizes the operand of a cast that it does not show.
CREATE TABLE hidden_casts (a bigint DEFAULT 1 + 2, b numeric(5, 2) DEFAULT 1.5 * 2, c varchar(5) DEFAULT 'a' || 'b', d int DEFAULT 1 + 2);
SELECT pg_get_expr(adbin, adrelid, true) FROM pg_attrdef WHERE adrelid = 'hidden_casts'::regclass ORDER BY adnum;
--> (1 + 2)
--> (1.5 * 2::numeric)
--> (('a'::text || 'b'::text))
--> 1 + 2
CREATE VIEW hidden_limit AS SELECT (ARRAY[1])[a + 1] FROM hidden_casts LIMIT (SELECT 2) OFFSET 1 + 1;
SELECT replace(pg_get_viewdef('hidden_limit', true), E'\n', '~');
-->  SELECT (ARRAY[1])[(a + 1)] AS "array"~   FROM hidden_casts~ OFFSET (1 + 1)~ LIMIT (( SELECT 2));
SELECT printed($$SELECT a FROM u LIMIT NULL::bigint$$);
-->  SELECT a~   FROM u~ LIMIT ALL;
CREATE FUNCTION within(anycompatible, anycompatiblearray, anycompatible DEFAULT 1.5) RETURNS int LANGUAGE sql AS 'SELECT 1';
SELECT printed($$SELECT within(a, ARRAY[a]) a, within(a, '{1}', 2::bigint) b FROM u$$);
-->  SELECT within((a)::numeric, (ARRAY[a])::numeric[]) AS a,~    within((a)::bigint, '{1}'::bigint[], (2)::bigint) AS b~   FROM u; (unstable)
-- PostgreSQL's functions take the name or the OID of an object, but not a regclass.
SELECT printed($$SELECT pg_get_serial_sequence('u', 'a') a, has_table_privilege('x', x, 'select') b, has_column_privilege(a, 'a', 'select') c, pg_has_role(x, 'member') d, convert_to(x, 'UTF8') e FROM u$$);
-->  SELECT pg_get_serial_sequence('u'::text, 'a'::text) AS a,~    has_table_privilege('x'::name, x, 'select'::text) AS b,~    has_column_privilege((a)::oid, 'a'::text, 'select'::text) AS c,~    pg_has_role((x)::name, 'member'::text) AS d,~    convert_to(x, 'UTF8'::name) AS e~   FROM u;
