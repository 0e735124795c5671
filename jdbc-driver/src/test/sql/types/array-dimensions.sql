-- Multidimensional arrays and lower bounds other than 1.

-- Literals
SELECT '{{1,2},{3,NULL}}'::int[], ' [0:1] [-2:-2] = { {a} , {"b c"} } '::text[], '[2]={1,2}'::int[], '{{},{}}'::int[];
--> {{1,2},{3,NULL}}|[0:1][-2:-2]={{a},{"b c"}}|{1,2}|{}
SELECT '{{{{{{1}}}}}}'::int[], '[2147483646:2147483646]={1}'::int[], '[-2147483648:-2147483647]={1,2}'::int[];
--> {{{{{{1}}}}}}|[2147483646:2147483646]={1}|[-2147483648:-2147483647]={1,2}
SELECT '{{{{{{{1}}}}}}}'::int[];
--> ERROR 54000
SELECT '{{1,2},{3}}'::int[];
--> ERROR 22P02
SELECT '{{1},2}'::int[];
--> ERROR 22P02
SELECT '{1,{2}}'::int[];
--> ERROR 22P02
SELECT '{{},{1}}'::int[];
--> ERROR 22P02
SELECT '{{1},}'::int[];
--> ERROR 22P02
SELECT '[1:3]={1,2}'::int[];
--> ERROR 22P02
SELECT '[1:1][1:1]={1}'::int[];
--> ERROR 22P02
SELECT '[2:1]={}'::int[];
--> ERROR 2202E
SELECT '[2147483647:2147483647]={1}'::int[];
--> ERROR 54000
SELECT '[0:99999999999]={1}'::int[];
--> ERROR 54000
SELECT repeat('{', 100000)::int[];
--> ERROR 54000

-- Constructors
SELECT ARRAY[[1, 2], [3, 4.5]], ARRAY[ARRAY['a'], '{b}'], ARRAY[['1'], [2.6]]::int[], ARRAY[[], []]::int[];
--> {{1,2},{3,4.5}}|{{a},{b}}|{{1},{3}}|{}
SELECT ARRAY['[0:1]={1,2}'::int[], '[0:1]={3,4}'], ARRAY[NULL::int[], '{}'], ARRAY[ARRAY[1], '{2}']::text[];
--> [1:2][0:1]={{1,2},{3,4}}|{}|{{1},{2}}
SELECT ARRAY[[1], [2, 3]];
--> ERROR 2202E
SELECT ARRAY[ARRAY[1], NULL];
--> ERROR 2202E
SELECT ARRAY[ARRAY[1], '[0:0]={1}'];
--> ERROR 2202E
SELECT ARRAY[ARRAY[1], 2];
--> ERROR 42804
SELECT ARRAY[[[[[[[1]]]]]]];
--> ERROR 54000
SELECT ARRAY(SELECT ARRAY[i, -i] FROM generate_series(1, 3) i), ARRAY(SELECT ARRAY[1] WHERE false);
--> {{1,-1},{2,-2},{3,-3}}|{}
SELECT array_agg(ARRAY[[i], [i % 2]] ORDER BY i DESC), array_agg(DISTINCT ARRAY[i % 2]) FROM generate_series(1, 3) i;
--> {{{3},{1}},{{2},{0}},{{1},{1}}}|{{0},{1}}
SELECT array_agg(ARRAY[i]) OVER (ORDER BY i ROWS 1 PRECEDING) FROM generate_series(1, 3) i ORDER BY i;
--> {{1}}
--> {{1},{2}}
--> {{2},{3}}
SELECT array_agg(a) FROM (VALUES (ARRAY[1]), (NULL)) v (a);
--> ERROR 22004
SELECT array_agg(a) FROM (VALUES (ARRAY[1]), ('{}')) v (a);
--> ERROR 2202E
SELECT array_agg(a) FROM (VALUES (ARRAY[1]), (ARRAY[1, 2])) v (a);
--> ERROR 2202E
SELECT array_fill(7, '{2,1}'), array_fill('x'::text, '{1,2}', '{0,-3}'), array_fill(1, '{3,0}'), array_fill(1, '{}');
--> {{7},{7}}|[0:0][-3:-2]={{x,x}}|{}|{}
SELECT array_fill(1, '{2,1}', '{1}');
--> ERROR 2202E
SELECT array_fill(1, '{100000,100000}');
--> ERROR 54000
SELECT array_fill(ARRAY[1], '{2}');
--> ERROR 42704

-- Subscripts and slices
CREATE TABLE t (id int PRIMARY KEY, a int[]);
INSERT INTO t VALUES (1, '{{1,2,3},{4,5,6}}'), (2, '[0:2]={1,2,3}'), (3, '[-1:0][2:3]={{1,2},{3,NULL}}'), (4, '{}'), (5, NULL);
--> COUNT 5
SELECT id, a[0], a[2][3], a[0][2], a[1][NULL], a[1][1][1] FROM t;
--> 1|NULL|6|NULL|NULL|NULL
--> 2|1|NULL|NULL|NULL|NULL
--> 3|NULL|NULL|3|NULL|NULL
--> 4|NULL|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL
SELECT id, a[:1], a[0:][3:], a[2][2:3], a[:][:][:], a[2:1], (a[0:2])[1], a[NULL:1] FROM t;
--> 1|{{1,2,3}}|{{3},{6}}|{{2,3},{5,6}}|{}|{}|NULL|NULL
--> 2|{1,2}|{}|{}|{}|{}|1|NULL
--> 3|{{1,2},{3,NULL}}|{{NULL}}|{}|{}|{}|NULL|NULL
--> 4|{}|{}|{}|{}|{}|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT a[1][1][1][1][1][1][1] FROM t;
--> ERROR 54000
SELECT id, array_dims(a), array_ndims(a), cardinality(a), array_lower(a, 2), array_upper(a, 1), array_length(a, 2), array_length(a, 0) FROM t;
--> 1|[1:2][1:3]|2|6|1|2|3|NULL
--> 2|[0:2]|1|3|NULL|2|NULL|NULL
--> 3|[-1:0][2:3]|2|4|2|0|2|NULL
--> 4|NULL|NULL|0|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL
SELECT id, ARRAY(SELECT generate_subscripts(a, 2, true)), ARRAY(SELECT unnest(a)), array_to_string(a, '/', '*') FROM t;
--> 1|{3,2,1}|{1,2,3,4,5,6}|1/2/3/4/5/6
--> 2|{}|{1,2,3}|1/2/3
--> 3|{3,2}|{1,2,3,NULL}|1/2/3/*
--> 4|{}|{}|''
--> 5|{}|{}|NULL
SELECT id, 3 = ANY (a), 0 < ALL (a), a @> '{{3},{1}}', a && '[5:5]={6}', a::text[], a::numeric(3, 1)[] FROM t;
--> 1|true|true|true|true|{{1,2,3},{4,5,6}}|{{1.0,2.0,3.0},{4.0,5.0,6.0}}
--> 2|true|true|true|false|[0:2]={1,2,3}|[0:2]={1.0,2.0,3.0}
--> 3|true|NULL|true|false|[-1:0][2:3]={{1,2},{3,NULL}}|[-1:0][2:3]={{1.0,2.0},{3.0,NULL}}
--> 4|false|true|false|false|{}|{}
--> 5|NULL|NULL|NULL|NULL|NULL|NULL
SELECT id FROM t WHERE id = ANY ('[0:1][1:1]={{2},{4}}');
--> 2
--> 4
CREATE VIEW v AS SELECT id, a[1:2][2] AS s, (a[:2])[1][1] AS e, ARRAY[[id], [0]] AS c FROM t;
SELECT * FROM v;
--> 1|{{1,2},{4,5}}|1|{{1},{0}}
--> 2|{}|NULL|{{2},{0}}
--> 3|{}|1|{{3},{0}}
--> 4|{}|NULL|{{4},{0}}
--> 5|NULL|NULL|{{5},{0}}

-- Functions
SELECT id, array_replace(a, 2, 0), array_reverse(a), array_sort(a, true), array_dims(array_shuffle(a)) FROM t;
--> 1|{{1,0,3},{4,5,6}}|{{4,5,6},{1,2,3}}|{{4,5,6},{1,2,3}}|[1:2][1:3]
--> 2|[0:2]={1,0,3}|[0:2]={3,2,1}|[0:2]={3,2,1}|[0:2]
--> 3|[-1:0][2:3]={{1,0},{3,NULL}}|[-1:0][2:3]={{3,NULL},{1,2}}|[-1:0][2:3]={{3,NULL},{1,2}}|[-1:0][2:3]
--> 4|{}|{}|{}|NULL
--> 5|NULL|NULL|NULL|NULL
SELECT id, trim_array(a, 1), array_dims(array_sample(a, 1)) FROM t WHERE id < 4;
--> 1|{{1,2,3}}|[1:1][1:3]
--> 2|{1,2}|[1:1]
--> 3|{{1,2}}|[1:1][2:3]
SELECT a || 4, 0 || a, a || '{7}'::int[], '{7}'::int[] || a, array_remove(a, 1), array_position(a, 1), array_positions(a, 3) FROM t WHERE id = 2;
--> [0:3]={1,2,3,4}|[0:3]={0,1,2,3}|[0:3]={1,2,3,7}|{7,1,2,3}|[0:1]={2,3}|0|{2}
SELECT a || a, a || ARRAY[7, 8, 9], ARRAY[7, 8, 9] || a, a || '{}'::int[], NULL::int[] || a FROM t WHERE id = 1;
--> {{1,2,3},{4,5,6},{1,2,3},{4,5,6}}|{{1,2,3},{4,5,6},{7,8,9}}|{{7,8,9},{1,2,3},{4,5,6}}|{{1,2,3},{4,5,6}}|{{1,2,3},{4,5,6}}
SELECT a || ARRAY[7, 8] FROM t WHERE id = 1;
--> ERROR 2202E
SELECT a || ARRAY[7, 8] FROM t WHERE id = 3;
--> ERROR 2202E
SELECT a || 1 FROM t WHERE id = 1;
--> ERROR 22000
SELECT array_position(a, 1) FROM t WHERE id = 1;
--> ERROR 0A000
SELECT array_remove(a, 1) FROM t WHERE id = 1;
--> ERROR 0A000
SELECT width_bucket(3, '{1,3,5}'::int[]), width_bucket('NaN'::numeric, '[0:1]={1,2}'), concat_ws('-', VARIADIC ARRAY[[1], [2]]);
--> 2|2|1-2
SELECT percentile_disc(ARRAY[[0, 0.5], [1, NULL]]) WITHIN GROUP (ORDER BY id) FROM t;
--> {{1,3},{5,NULL}}

-- JSON
SELECT id, to_json(a), to_jsonb(t), replace(array_to_json(a, true)::text, E'\n', '~') FROM t;
--> 1|[[1,2,3],[4,5,6]]|{"a": [[1, 2, 3], [4, 5, 6]], "id": 1}|[[1,2,3],~ [4,5,6]]
--> 2|[1,2,3]|{"a": [1, 2, 3], "id": 2}|[1,~ 2,~ 3]
--> 3|[[1,2],[3,null]]|{"a": [[1, 2], [3, null]], "id": 3}|[[1,2],~ [3,null]]
--> 4|[]|{"a": [], "id": 4}|[]
--> 5|NULL|{"a": null, "id": 5}|NULL
SELECT * FROM json_to_record('{"a": [[1, 2], [3, null]], "b": [[], []], "c": "[0:0]={1}"}') AS r (a int[], b int[], c int[]);
--> {{1,2},{3,NULL}}|{}|[0:0]={1}
SELECT * FROM jsonb_to_record('{"a": [[1, 2], [3]]}') AS r (a int[]);
--> ERROR 22P02
SELECT * FROM jsonb_to_record('{"a": [[1], 2]}') AS r (a int[]);
--> ERROR 22P02
SELECT json_object('{{a,1},{b,2}}'), '{"a": {"b": 1}}'::jsonb #> '{{a},{b}}';
--> {"a" : "1", "b" : "2"}|1
SELECT json_object('{{a,1,b,2}}');
--> ERROR 2202E
SELECT jsonb_set('{}', '{{a}}', '1');
--> ERROR 2202E
SELECT '{"a": 1}'::jsonb - '{{a}}'::text[];
--> ERROR 2202E

-- Assignment
UPDATE t SET a[2][1] = 0, a[1][2:3] = '{8,9}' WHERE id = 1 RETURNING a;
--> {{1,8,9},{0,5,6}}
UPDATE t SET a[:1] = '{7,7,7,7}' WHERE id = 1 RETURNING a;
--> {{7,7,7},{0,5,6}}
UPDATE t SET a[-2] = 0, a[4:5] = '{{8},{9}}' WHERE id = 2 RETURNING a;
--> [-2:5]={0,NULL,1,2,3,NULL,8,9}
UPDATE t SET a[0:][:2] = '{5}' WHERE id = 3 RETURNING a;
--> [-1:0][2:3]={{1,2},{5,NULL}}
UPDATE t SET a[3][-1] = 1 WHERE id = 4 RETURNING a;
--> [3:3][-1:-1]={{1}}
UPDATE t SET a[2:3][0:1] = '{1,2,3,4}' WHERE id = 5 RETURNING a;
--> [2:3][0:1]={{1,2},{3,4}}
INSERT INTO t (id, a[5], a[3]) VALUES (6, 1, 2) RETURNING a;
--> [3:5]={2,NULL,1}
UPDATE t SET a[3][1] = 0 WHERE id = 1;
--> ERROR 2202E
UPDATE t SET a[1] = 0 WHERE id = 1;
--> ERROR 2202E
UPDATE t SET a[1][1] = 0 WHERE id = 2;
--> ERROR 2202E
UPDATE t SET a[1:2][1:2] = '{1,2,3}' WHERE id = 1;
--> ERROR 2202E
UPDATE t SET a[2147483647] = 0 WHERE id = 2;
--> ERROR 54000
CREATE TYPE cell AS (n int, tags text[]);
CREATE TABLE grid (c cell[]);
INSERT INTO grid (c[0][0].tags[2]) VALUES ('x') RETURNING c, c[0][0].tags[2], to_json(c);
--> [0:0][0:0]={{"(,[2:2]={x})"}}|x|[[{"n":null,"tags":["x"]}]]

-- Equal elements in different shapes are different values.
CREATE TABLE k (a int[] PRIMARY KEY, b int[]);
INSERT INTO k SELECT a, a FROM (VALUES ('{1,2}'::int[]), ('[0:1]={1,2}'), ('[2:3]={1,2}'), ('{{1,2}}'), ('{{1},{2}}'),
    ('[1:1][-1:0]={{1,2}}'), ('{1}'), ('[9:9]={1}'), ('{1,2,0}'), ('{{1,NULL}}'), ('{}')) v (a);
--> COUNT 11
CREATE INDEX ON k (b DESC);
INSERT INTO k VALUES ('{{1,2}}');
--> ERROR 23505
-- @reopen
SELECT a FROM k ORDER BY a;
--> {}
--> {1}
--> [9:9]={1}
--> [0:1]={1,2}
--> {1,2}
--> [2:3]={1,2}
--> [1:1][-1:0]={{1,2}}
--> {{1,2}}
--> {{1},{2}}
--> {1,2,0}
--> {{1,NULL}}
SELECT b FROM k WHERE b > '{1,2}' ORDER BY b DESC;
--> {{1,NULL}}
--> {1,2,0}
--> {{1},{2}}
--> {{1,2}}
--> [1:1][-1:0]={{1,2}}
--> [2:3]={1,2}
SELECT a FROM k ORDER BY a || '{}'::int[];
--> {}
--> {1}
--> [9:9]={1}
--> [0:1]={1,2}
--> {1,2}
--> [2:3]={1,2}
--> [1:1][-1:0]={{1,2}}
--> {{1,2}}
--> {{1},{2}}
--> {1,2,0}
--> {{1,NULL}}
SELECT b FROM k WHERE a = '[0:1]={1,2}' OR a = '{{1},{2}}';
--> [0:1]={1,2}
--> {{1},{2}}
SELECT count(*), count(DISTINCT x.b), min(x.b), max(x.b) FROM k x JOIN k y ON x.b::bigint[] = y.b::bigint[];
--> 11|11|{}|{{1,NULL}}
SELECT '{1,2}'::int[], '[0:1]={1,2}'::int[], '{{1,2}}'::int[], '{1,2}'::int[] = '{{1,2}}';
--> {1,2}|[0:1]={1,2}|{{1,2}}|false
SELECT count(*) FROM k x WHERE (SELECT array_dims(x.b) FROM t WHERE id = 1) IS NOT DISTINCT FROM array_dims(x.a);
--> 11
CREATE TABLE child (a int[] REFERENCES k);
INSERT INTO child VALUES ('{1,2}');
--> COUNT 1
UPDATE child SET a = '[5:6]={1,2}';
--> ERROR 23503
ALTER TABLE k ALTER b TYPE numeric[];
SELECT b FROM k WHERE b < '{1,2}' ORDER BY b;
--> {}
--> {1}
--> [9:9]={1}
--> [0:1]={1,2}
SELECT indkey, indkey::int2[], indkey[0], indkey[0:0], array_dims(indkey) FROM pg_index WHERE indrelid = 't'::regclass;
--> 1|[0:0]={1}|1|{1}|[0:0]

-- PL/pgSQL
CREATE FUNCTION slices(a int[]) RETURNS SETOF text LANGUAGE plpgsql AS $$
DECLARE s int[]; n int; total int := 0;
--> ERROR 42601
BEGIN
    FOREACH s SLICE 1 IN ARRAY a LOOP RETURN NEXT s; END LOOP;
--> ERROR 42601
    FOREACH s SLICE 2 IN ARRAY a LOOP RETURN NEXT s; END LOOP;
--> ERROR 42601
    FOREACH n IN ARRAY a LOOP total := total + n; END LOOP;
--> ERROR 42601
    a[0][1][2] := total;
--> ERROR 42601
    RETURN NEXT a;
--> ERROR 42601
END $$;
--> ERROR 42601
SELECT * FROM slices('[0:1][1:2][2:2]={{{1},{2}},{{3},{4}}}') WITH ORDINALITY ORDER BY 2;
--> ERROR 42883
SELECT slices('{1}');
--> ERROR 42883

-- Changing an array does not affect its copies, although they share elements.
CREATE FUNCTION grow(n int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE a text[]; b text[]; c int[]; copy text[];
--> ERROR 42601
BEGIN
    FOR i IN 1..n LOOP
        a := a || i::text;
--> ERROR 42601
        c[i - 1] := i;
--> ERROR 42601
        IF i = 1024 THEN copy := a; END IF;
--> ERROR 42601
    END LOOP;
--> ERROR 42601
    b := array_append(copy, 'b') || ARRAY['c', 'd'];
--> ERROR 42601
    FOR i IN 1..n BY 2 LOOP a[i] := NULL; END LOOP;
--> ERROR 42601
    copy[1030] := 'e';
--> ERROR 42601
    RETURN concat_ws(' ', a[1023:1026], b[1023:], copy[1023:], array_dims(c), (SELECT sum(x) FROM unnest(c) x), md5(a::text));
--> ERROR 42601
END $$;
--> ERROR 42601
SELECT grow(1100);
--> ERROR 42883
