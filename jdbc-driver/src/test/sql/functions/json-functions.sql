SET TIME ZONE 'UTC';
CREATE TABLE t_json (id int PRIMARY KEY, j json);
CREATE TABLE t_jsonb (id int PRIMARY KEY, j jsonb);
INSERT INTO t_json VALUES (1, '{"b":[1, "x",null], "a":1,"a": {"c" : 1.50, "n":null}, "0":"q\"\u00e9"}'), (2, ' [1e2,"a", {"a":true},[ ]] '), (3, '"a"'), (4, 'null'), (5, NULL), (6, '{}'), (7, '[]');
--> COUNT 7
INSERT INTO t_jsonb VALUES (1, '{"b":[1, "x",null], "a":1,"a": {"c" : 1.50, "n":null}, "0":"q\"\u00e9"}'), (2, ' [1e2,"a", {"a":true},[ ]] '), (3, '"a"'), (4, 'null'), (5, NULL), (6, '{}'), (7, '[]');
--> COUNT 7

-- Access
SELECT id, j -> 'a', j ->> 'a', j -> 0, j ->> 1, j -> -2, j -> 9, j ->> '0', j -> 'a' ->> 'n', json_typeof(j) FROM t_json;
--> 1|{"c" : 1.50, "n":null}|{"c" : 1.50, "n":null}|NULL|NULL|NULL|NULL|q"é|NULL|object
--> 2|NULL|NULL|1e2|a|{"a":true}|NULL|NULL|NULL|array
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|string
--> 4|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|null
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|object
--> 7|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|array
SELECT id, j -> 'a', j ->> 'a', j -> 0, j ->> 1, j -> -2, j -> 9, j ->> '0', j -> 'a' ->> 'n', jsonb_typeof(j) FROM t_jsonb;
--> 1|{"c": 1.50, "n": null}|{"c": 1.50, "n": null}|NULL|NULL|NULL|NULL|q"é|NULL|object
--> 2|NULL|NULL|100|a|{"a": true}|NULL|NULL|NULL|array
--> 3|NULL|NULL|"a"|NULL|NULL|NULL|NULL|NULL|string
--> 4|NULL|NULL|null|NULL|NULL|NULL|NULL|NULL|null
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|object
--> 7|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|array
SELECT id, j #> '{a,c}', j #>> '{b,-2}', j #> '{}', j #>> '{}', j #> '{0}', j #> '{b,x}', j #> '{NULL}' FROM t_json;
--> 1|1.50|x|{"b":[1, "x",null], "a":1,"a": {"c" : 1.50, "n":null}, "0":"q\"\u00e9"}|{"b":[1, "x",null], "a":1,"a": {"c" : 1.50, "n":null}, "0":"q\"\u00e9"}|"q\"\u00e9"|NULL|NULL
--> 2|NULL|NULL|[1e2,"a", {"a":true},[ ]]|[1e2,"a", {"a":true},[ ]]|1e2|NULL|NULL
--> 3|NULL|NULL|"a"|a|NULL|NULL|NULL
--> 4|NULL|NULL|null|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|NULL|NULL|{}|{}|NULL|NULL|NULL
--> 7|NULL|NULL|[]|[]|NULL|NULL|NULL
SELECT id, j #> '{a,c}', j #>> '{b,-2}', j #> '{}', j #>> '{}', j #> '{0}', j #> '{b,x}', j #> '{NULL}' FROM t_jsonb;
--> 1|1.50|x|{"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}|{"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}|"q\"é"|NULL|NULL
--> 2|NULL|NULL|[100, "a", {"a": true}, []]|[100, "a", {"a": true}, []]|100|NULL|NULL
--> 3|NULL|NULL|"a"|a|NULL|NULL|NULL
--> 4|NULL|NULL|null|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|NULL|NULL|{}|{}|NULL|NULL|NULL
--> 7|NULL|NULL|[]|[]|NULL|NULL|NULL
SELECT id, json_extract_path(j, 'b', '2'), json_extract_path_text(j, '2', 'a') FROM t_json;
--> 1|null|NULL
--> 2|NULL|true
--> 3|NULL|NULL
--> 4|NULL|NULL
--> 5|NULL|NULL
--> 6|NULL|NULL
--> 7|NULL|NULL
SELECT id, jsonb_extract_path(j, 'b', '2'), jsonb_extract_path_text(j, '2', 'a') FROM t_jsonb;
--> 1|null|NULL
--> 2|NULL|true
--> 3|NULL|NULL
--> 4|NULL|NULL
--> 5|NULL|NULL
--> 6|NULL|NULL
--> 7|NULL|NULL
SELECT id, j['a']['c'], j[0], j['b'][-1] FROM t_jsonb;
--> 1|1.50|"q\"é"|null
--> 2|NULL|100|NULL
--> 3|NULL|NULL|NULL
--> 4|NULL|NULL|NULL
--> 5|NULL|NULL|NULL
--> 6|NULL|NULL|NULL
--> 7|NULL|NULL|NULL
SELECT '{}' -> 'a';
--> ERROR 42725
SELECT json_array_length('[1,[2,3]]');
--> 2
SELECT jsonb_array_length('[1,[2,3]]');
--> 2
SELECT json_array_length('{}');
--> ERROR 22023
SELECT jsonb_array_length('{}');
--> ERROR 22023
SELECT json_array_length('1');
--> ERROR 22023
SELECT jsonb_array_length('1');
--> ERROR 22023
SELECT id, replace(jsonb_pretty(j), chr(10), '/') FROM t_jsonb;
--> 1|{/    "0": "q\"é",/    "a": {/        "c": 1.50,/        "n": null/    },/    "b": [/        1,/        "x",/        null/    ]/}
--> 2|[/    100,/    "a",/    {/        "a": true/    },/    [/    ]/]
--> 3|"a"
--> 4|null
--> 5|NULL
--> 6|{/}
--> 7|[/]
SELECT id, json_strip_nulls(j), json_strip_nulls(j, true) FROM t_json;
--> 1|{"b":[1,"x",null],"a":1,"a":{"c":1.50},"0":"q\"é"}|{"b":[1,"x"],"a":1,"a":{"c":1.50},"0":"q\"é"}
--> 2|[1e2,"a",{"a":true},[]]|[1e2,"a",{"a":true},[]]
--> 3|"a"|"a"
--> 4|null|null
--> 5|NULL|NULL
--> 6|{}|{}
--> 7|[]|[]
SELECT id, jsonb_strip_nulls(j), jsonb_strip_nulls(j, true) FROM t_jsonb;
--> 1|{"0": "q\"é", "a": {"c": 1.50}, "b": [1, "x", null]}|{"0": "q\"é", "a": {"c": 1.50}, "b": [1, "x"]}
--> 2|[100, "a", {"a": true}, []]|[100, "a", {"a": true}, []]
--> 3|"a"|"a"
--> 4|null|null
--> 5|NULL|NULL
--> 6|{}|{}
--> 7|[]|[]
SELECT e.* FROM t_json, json_each(j) WITH ORDINALITY e WHERE id = 1;
--> 0|"q\"\u00e9"|4
--> a|1|2
--> a|{"c" : 1.50, "n":null}|3
--> b|[1, "x",null]|1
SELECT e.* FROM t_jsonb, jsonb_each(j) WITH ORDINALITY e WHERE id = 1;
--> 0|"q\"é"|1
--> a|{"c": 1.50, "n": null}|2
--> b|[1, "x", null]|3
SELECT key, value FROM json_each_text('{"a":"x","b":null,"c":[1,2]}');
--> a|x
--> b|NULL
--> c|[1,2]
SELECT key, value FROM jsonb_each_text('{"a":"x","b":null,"c":[1,2]}');
--> a|x
--> b|NULL
--> c|[1, 2]
SELECT json_each('{"a":"x"}');
--> (a,"""x""")
SELECT jsonb_each('{"a":"x"}');
--> (a,"""x""")
SELECT * FROM json_each('[]');
--> ERROR 22023
SELECT * FROM jsonb_each('[]');
--> ERROR 22023
SELECT json_object_keys('{"b":1,"a":2,"b":3}');
--> a
--> b
--> b
SELECT jsonb_object_keys('{"b":1,"a":2,"b":3}');
--> a
--> b
SELECT json_object_keys('1');
--> ERROR 22023
SELECT jsonb_object_keys('1');
--> ERROR 22023
SELECT value, e ->> 'a' FROM json_array_elements('[{"a":1},null]') e;
--> null|NULL
--> {"a":1}|1
SELECT value, e ->> 'a' FROM jsonb_array_elements('[{"a":1},null]') e;
--> null|NULL
--> {"a": 1}|1
SELECT json_array_elements_text('["a",null,1.0]');
--> 1.0
--> NULL
--> a
SELECT jsonb_array_elements_text('["a",null,1.0]');
--> 1.0
--> NULL
--> a
SELECT json_array_elements('{}');
--> ERROR 22023
SELECT jsonb_array_elements('{}');
--> ERROR 22023
SELECT * FROM json_to_recordset('[{"a":1,"b":["x",null],"c":"s","d":{"k":1}},{"a":"2","b":"{y}","c":null,"z":0}]') r (a numeric(3, 1), b text[], c jsonb, d text);
--> 1.0|{x,NULL}|"s"|{"k":1}
--> 2.0|{y}|NULL|NULL
SELECT * FROM jsonb_to_recordset('[{"a":1,"b":["x",null],"c":"s","d":{"k":1}},{"a":"2","b":"{y}","c":null,"z":0}]') r (a numeric(3, 1), b text[], c jsonb, d text);
--> 1.0|{x,NULL}|"s"|{"k": 1}
--> 2.0|{y}|NULL|NULL
SELECT id, a FROM t_json, json_to_record(j) AS (a text) WHERE id IN (1, 5, 6);
--> 1|{"c" : 1.50, "n":null}
--> 5|NULL
--> 6|NULL
SELECT id, a FROM t_jsonb, jsonb_to_record(j) AS (a text) WHERE id IN (1, 5, 6);
--> 1|{"c": 1.50, "n": null}
--> 5|NULL
--> 6|NULL
SELECT * FROM jsonb_to_recordset('[1]') r (a int);
--> ERROR 22023
SELECT * FROM jsonb_to_record('{"a":1.5}') r (a int);
--> ERROR 22P02
SELECT * FROM jsonb_to_record('{"a":1}') r (a int[]);
--> ERROR 22P02
SELECT * FROM jsonb_to_record('{}');
--> ERROR 42601
SELECT jsonb_to_record('{}');
--> ERROR 0A000
SELECT * FROM generate_series(1, 2) g (a int);
--> ERROR 42601
SELECT r FROM jsonb_to_record('{"a":1}') r (a int);
--> (1)

-- Containment and existence
SELECT id, j @> '{}', j @> '[]', j @> '"a"', j @> '["a","a",100]', j @> '{"a":{"c":1.5}}', j @> '{"b":1}', j @> '{"b":[1]}', j @> '[{}]', j <@ '["a"]', j @> j FROM t_jsonb;
--> 1|true|false|false|false|true|false|true|false|false|true
--> 2|false|true|true|true|false|false|false|true|false|true
--> 3|false|false|true|false|false|false|false|false|true|true
--> 4|false|false|false|false|false|false|false|false|false|true
--> 5|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|true|false|false|false|false|false|false|false|false|true
--> 7|false|true|false|false|false|false|false|false|true|true
SELECT id, j ? 'a', j ?| ARRAY['z', 'b', NULL], j ?& '{a,b}', j ?& '{NULL}', jsonb_exists(j, 'c') FROM t_jsonb;
--> 1|true|true|true|true|false
--> 2|true|false|false|true|false
--> 3|true|false|false|true|false
--> 4|false|false|false|true|false
--> 5|NULL|NULL|NULL|NULL|NULL
--> 6|false|false|false|true|false
--> 7|false|false|false|true|false
SELECT j @> j FROM t_json;
--> ERROR 42883

-- Modification
SELECT id, j || '{"a":0}', j || '[0]', '0' || j FROM t_jsonb;
--> 1|{"0": "q\"é", "a": 0, "b": [1, "x", null]}|[{"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}, 0]|[0, {"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}]
--> 2|[100, "a", {"a": true}, [], {"a": 0}]|[100, "a", {"a": true}, [], 0]|[0, 100, "a", {"a": true}, []]
--> 3|["a", {"a": 0}]|["a", 0]|[0, "a"]
--> 4|[null, {"a": 0}]|[null, 0]|[0, null]
--> 5|NULL|NULL|NULL
--> 6|{"a": 0}|[{}, 0]|[0, {}]
--> 7|[{"a": 0}]|[0]|[0]
SELECT id, j - 'a', j - ARRAY['a', 'b', NULL], j #- '{2,a}', j #- '{}' FROM t_jsonb WHERE id NOT IN (3, 4);
--> 1|{"0": "q\"é", "b": [1, "x", null]}|{"0": "q\"é"}|{"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}|{"0": "q\"é", "a": {"c": 1.50, "n": null}, "b": [1, "x", null]}
--> 2|[100, {"a": true}, []]|[100, {"a": true}, []]|[100, "a", {}, []]|[100, "a", {"a": true}, []]
--> 5|NULL|NULL|NULL|NULL
--> 6|{}|{}|{}|{}
--> 7|[]|[]|[]|[]
SELECT '[1,2]'::jsonb - 0, '[1,2]'::jsonb - -1, '[1,2]'::jsonb - 2;
--> [2]|[1]|[1, 2]
SELECT '1'::jsonb - 'a';
--> ERROR 22023
SELECT '{}'::jsonb - 0;
--> ERROR 22023
SELECT '[1]'::jsonb #- '{a}';
--> ERROR 22P02
SELECT '[]'::jsonb #- '{a}';
--> []
SELECT jsonb_set('1', '{a}', '1');
--> ERROR 22023
SELECT jsonb_set('{}', '{NULL}', '1');
--> ERROR 22004
SELECT jsonb_insert('{"a":1}', '{a}', '1');
--> ERROR 22023
SELECT jsonb_set('{"a":1}', '{a}', '2'), jsonb_set('{}', '{a}', NULL), jsonb_set('[]', '{3}', '1');
--> {"a": 2}|NULL|[1]
SELECT p, jsonb_set(j, p, '0'), jsonb_set(j, p, '0', false), jsonb_insert(j, p, '0'), jsonb_insert(j, p, '0', true), j #- p
FROM (SELECT '{"a":[1,2]}'::jsonb) d (j),
(VALUES ('{a,0}'::text[]), ('{a,-1}'), ('{a,9}'), ('{a,-9}'), ('{b}'), ('{b,c}'), ('{a,0,x}'), ('{}')) v (p);
--> {a,-1}|{"a": [1, 0]}|{"a": [1, 0]}|{"a": [1, 0, 2]}|{"a": [1, 2, 0]}|{"a": [1]}
--> {a,-9}|{"a": [0, 1, 2]}|{"a": [1, 2]}|{"a": [0, 1, 2]}|{"a": [0, 1, 2]}|{"a": [1, 2]}
--> {a,0,x}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}
--> {a,0}|{"a": [0, 2]}|{"a": [0, 2]}|{"a": [0, 1, 2]}|{"a": [1, 0, 2]}|{"a": [2]}
--> {a,9}|{"a": [1, 2, 0]}|{"a": [1, 2]}|{"a": [1, 2, 0]}|{"a": [1, 2, 0]}|{"a": [1, 2]}
--> {b,c}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}
--> {b}|{"a": [1, 2], "b": 0}|{"a": [1, 2]}|{"a": [1, 2], "b": 0}|{"a": [1, 2], "b": 0}|{"a": [1, 2]}
--> {}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}|{"a": [1, 2]}
SELECT jsonb_set_lax('{"a":1}', '{a}', NULL), jsonb_set_lax('{"a":1}', '{a}', NULL, true, 'delete_key');
--> {"a": null}|{}
SELECT jsonb_set_lax('{}', '{a}', NULL, true, 'raise_exception');
--> ERROR 22004
SELECT jsonb_set('{}', '{a}', '1', create_if_missing => false);
--> {}

-- Construction
SELECT to_json('a"'::text), to_json(1.50), to_json(true), to_json('NaN'::float8), to_json(1e20::float8), to_json(ARRAY[1, NULL]), to_json(NULL::int), to_json('\x01'::bytea);
--> "a\""|1.50|true|"NaN"|1e+20|[1,null]|NULL|"\\x01"
SELECT to_jsonb('a"'::text), to_jsonb(1.50), to_jsonb(true), to_jsonb('NaN'::float8), to_jsonb(1e20::float8), to_jsonb(ARRAY[1, NULL]), to_jsonb(NULL::int), to_jsonb('\x01'::bytea);
--> "a\""|1.50|true|"NaN"|100000000000000000000|[1, null]|NULL|"\\x01"
SELECT to_json('a');
--> ERROR 42804
SELECT json_build_array(date '2020-01-02', timestamp '2020-01-02 03:04:05.5', timestamptz '2020-01-02 03:04Z', interval '1 day', timestamp 'infinity', NULL, 'a', '{"a":1}'::json), json_build_array();
--> ["2020-01-02", "2020-01-02T03:04:05.5", "2020-01-02T03:04:00+00:00", "1 day", "infinity", null, "a", {"a":1}]|[]
SELECT jsonb_build_array(date '2020-01-02', timestamp '2020-01-02 03:04:05.5', timestamptz '2020-01-02 03:04Z', interval '1 day', timestamp 'infinity', NULL, 'a', '{"a":1}'::json), jsonb_build_array();
--> ["2020-01-02", "2020-01-02T03:04:05.5", "2020-01-02T03:04:00+00:00", "1 day", "infinity", null, "a", {"a": 1}]|[]
SELECT json_build_object('b', 1, 2, NULL, true, ARRAY['a'], 'b', ROW(1, 'x')), json_build_object();
--> {"b" : 1, "2" : null, "true" : ["a"], "b" : {"f1":1,"f2":"x"}}|{}
SELECT jsonb_build_object('b', 1, 2, NULL, true, ARRAY['a'], 'b', ROW(1, 'x')), jsonb_build_object();
--> {"2": null, "b": {"f1": 1, "f2": "x"}, "true": ["a"]}|{}
SELECT json_build_object('a');
--> ERROR 22023
SELECT jsonb_build_object('a');
--> ERROR 22023
SELECT json_build_object(NULL, 1);
--> ERROR 22004
SELECT jsonb_build_object(NULL, 1);
--> ERROR 22023
SELECT json_build_object(ARRAY[1], 1);
--> ERROR 22023
SELECT jsonb_build_object(ARRAY[1], 1);
--> ERROR 22023
SELECT json_object('{a,1,b,NULL}'), json_object('{a}', '{b}'), json_object('{}');
--> {"a" : "1", "b" : null}|{"a" : "b"}|{}
SELECT jsonb_object('{a,1,b,NULL}'), jsonb_object('{a}', '{b}'), jsonb_object('{}');
--> {"a": "1", "b": null}|{"a": "b"}|{}
SELECT json_object('{a}');
--> ERROR 2202E
SELECT jsonb_object('{a}');
--> ERROR 2202E
SELECT json_object('{NULL,1}');
--> ERROR 22004
SELECT jsonb_object('{NULL,1}');
--> ERROR 22004
SELECT row_to_json(t), to_jsonb(t.*), array_to_json(ARRAY[t]) FROM t_json t WHERE id > 4;
--> {"id":5,"j":null}|{"j": null, "id": 5}|[{"id":5,"j":null}]
--> {"id":6,"j":{}}|{"j": {}, "id": 6}|[{"id":6,"j":{}}]
--> {"id":7,"j":[]}|{"j": [], "id": 7}|[{"id":7,"j":[]}]
SELECT row_to_json(1);
--> ERROR 42883
SELECT json_agg(j ORDER BY id DESC), json_agg_strict(j ORDER BY id), json_object_agg(id, j ORDER BY id), json_object_agg_strict(id, j ORDER BY id) FROM t_json WHERE id > 2;
--> [[], {}, null, null, "a"]|["a", null, {}, []]|{ "3" : "a", "4" : null, "5" : null, "6" : {}, "7" : [] }|{ "3" : "a", "4" : null, "6" : {}, "7" : [] }
SELECT jsonb_agg(j ORDER BY id DESC), jsonb_agg_strict(j ORDER BY id), jsonb_object_agg(id, j ORDER BY id), jsonb_object_agg_strict(id, j ORDER BY id) FROM t_jsonb WHERE id > 2;
--> [[], {}, null, null, "a"]|["a", null, {}, []]|{"3": "a", "4": null, "5": null, "6": {}, "7": []}|{"3": "a", "6": {}, "7": []}
SELECT replace(json_agg(t ORDER BY id)::text, chr(10), '/') FROM t_json t WHERE id > 5;
--> [{"id":6,"j":{}}, / {"id":7,"j":[]}]
SELECT replace(jsonb_agg(t ORDER BY id)::text, chr(10), '/') FROM t_jsonb t WHERE id > 5;
--> [{"j": {}, "id": 6}, {"j": [], "id": 7}]
SELECT json_agg(1), json_object_agg(1, 1) WHERE false;
--> NULL|NULL
SELECT jsonb_agg(1), jsonb_object_agg(1, 1) WHERE false;
--> NULL|NULL
SELECT json_object_agg(NULL::text, 1);
--> ERROR 22004
SELECT jsonb_object_agg(NULL::text, 1);
--> ERROR 22023
SELECT json_agg(DISTINCT j) FROM t_json;
--> ERROR 42883

-- Expression indexes and constraints
CREATE TABLE docs (id int PRIMARY KEY, data jsonb CHECK (data ? 'k'));
INSERT INTO docs SELECT g, jsonb_build_object('k', 'k' || g, 'n', g % 10) FROM generate_series(1, 300) g;
--> COUNT 300
CREATE UNIQUE INDEX CONCURRENTLY docs_k ON docs ((data ->> 'k'));
CREATE INDEX CONCURRENTLY docs_n ON docs (((data #>> '{n}')::int), (data -> 'k')) WHERE data ? 'n';
CREATE INDEX bad ON docs (to_jsonb(id));
--> ERROR 42P17

-- @reopen
INSERT INTO docs VALUES (0, '{"k":"k7"}');
--> ERROR 23505
INSERT INTO docs VALUES (0, '{}');
--> ERROR 23514
UPDATE docs SET data = jsonb_set(data, '{k}', '"new"') - 'n' WHERE data ->> 'k' = 'k7';
--> COUNT 1
SELECT * FROM docs WHERE data ->> 'k' IN ('new', 'k7');
--> 7|{"k": "new"}
SELECT count(*) FROM docs WHERE (data #>> '{n}')::int = 7 AND data ? 'n';
--> 29

-- A cast of JSON null is NULL, even if the column is NOT NULL.
CREATE TABLE json_nulls (id integer NOT NULL, doc jsonb NOT NULL);
INSERT INTO json_nulls VALUES (1, 'null');
--> COUNT 1
SELECT count(*) FROM json_nulls WHERE id NOT IN (SELECT doc::integer FROM json_nulls);
--> 0
