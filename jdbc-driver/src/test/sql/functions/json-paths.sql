-- Input and output
SELECT p::jsonpath FROM unnest(ARRAY['lax $.a[1, 2 to last].*', 'STRICT $."b c".**{2 to last}', '$ ? (@.a <> $v && !(@.b starts with "x"))', '1 + 2 * -$.a % (3 - 0x1F)', '$.a ? ((@ like_regex "^a" flag "iq") is unknown)', '$.a.decimal(5, 2).string()', '"\u00e9\n"', '1_000.5e-1', 'exists($.a) || $.b == null']) p;
--> "é\n"
--> $."a".decimal(5,2).string()
--> $."a"?((@ like_regex "^a" flag "iq") is unknown)
--> $."a"[1,2 to last].*
--> $?(@."a" != $"v" && !(@."b" starts with "x"))
--> (1 + (2 * -$."a") % (3 - 31))
--> (exists ($."a") || $."b" == null)
--> 100.05
--> strict $."b c".**{2 to last}
SELECT ''::jsonpath;
--> ERROR 22P02
SELECT '$.'::jsonpath;
--> ERROR 42601
SELECT '@.a'::jsonpath;
--> ERROR 42601
SELECT '$ ? (last > 0)'::jsonpath;
--> ERROR 42601
SELECT '$ ? (@ like_regex "(")'::jsonpath;
--> ERROR 2201B
SELECT '$'::jsonpath = '$'::jsonpath;
--> ERROR 42883

-- Accessors, filters and modes
CREATE TABLE shop (doc jsonb);
INSERT INTO shop VALUES ('{"name": "North", "open": true, "none": null, "racks": [{"id": 1, "load": [2.5, -4]}, {"id": 2, "load": 7}, {"id": "3"}]}');
--> COUNT 1
CREATE TABLE probe (id serial, path jsonpath);
INSERT INTO probe (path) VALUES ('$.racks.id'), ('strict $.racks.id'), ('$.racks[*].load[*]'), ('strict $.racks[*].load[*]'), ('$.racks[last - 1 to 9].id'), ('$.name[0]'), ('strict $.**.id'), ('$.**{3}'), ('$.racks ? (@.load > 5).id'), ('$.racks ? ((@.id > 1) is unknown).id'), ('$.racks ? (!exists(@.load)).id'), ('$.* ? (@ like_regex "^no" flag "i")'), ('-$.racks.load'), ('$.racks[1].load / 2'), ('$.racks.load + 1'), ('$.racks.id == 2'), ('strict $.racks[*].id == 2'), ('$.none != 1'), ('$.open'), ('$.*.type()'), ('$.racks.size()'), ('$.racks.load.abs().ceiling()'), ('$.racks.id.integer()'), ('$.racks[0].keyvalue().key'), ('$.racks.load.decimal(3, 0).string()'), ('$.missing');
--> COUNT 26
SELECT path, jsonb_path_query_array(doc, path, silent => true), jsonb_path_query_first(doc, path, '{}', true), doc @? path, doc @@ path FROM shop, probe ORDER BY id;
--> $."racks"."id"|[1, 2, "3"]|1|true|NULL
--> strict $."racks"."id"|[]|NULL|NULL|NULL
--> $."racks"[*]."load"[*]|[2.5, -4, 7]|2.5|true|NULL
--> strict $."racks"[*]."load"[*]|[2.5, -4]|2.5|NULL|NULL
--> $."racks"[last - 1 to 9]."id"|[2, "3"]|2|true|NULL
--> $."name"[0]|["North"]|"North"|true|NULL
--> strict $.**."id"|[1, 2, "3"]|1|true|NULL
--> $.**{3}|[1, [2.5, -4], 2, 7, "3"]|1|true|NULL
--> $."racks"?(@."load" > 5)."id"|[2]|2|true|NULL
--> $."racks"?((@."id" > 1) is unknown)."id"|["3"]|"3"|true|NULL
--> $."racks"?(!(exists (@."load")))."id"|["3"]|"3"|true|NULL
--> $.*?(@ like_regex "^no" flag "i")|["North"]|"North"|true|NULL
--> (-$."racks"."load")|[-2.5, 4, -7]|-2.5|true|NULL
--> ($."racks"[1]."load" / 2)|[3.5000000000000000]|3.5000000000000000|true|NULL
--> ($."racks"."load" + 1)|[]|NULL|NULL|NULL
--> ($."racks"."id" == 2)|[true]|true|true|true
--> strict ($."racks"[*]."id" == 2)|[null]|null|true|NULL
--> ($."none" != 1)|[true]|true|true|true
--> $."open"|[true]|true|true|true
--> $.*.type()|["string", "null", "boolean", "array"]|"string"|true|NULL
--> $."racks".size()|[3]|3|true|NULL
--> $."racks"."load".abs().ceiling()|[3, 4, 7]|3|true|NULL
--> $."racks"."id".integer()|[1, 2, 3]|1|true|NULL
--> $."racks"[0].keyvalue()."key"|["id", "load"]|"id"|true|NULL
--> $."racks"."load".decimal(3,0).string()|["3", "-4", "7"]|"3"|true|NULL
--> $."missing"|[]|NULL|false|NULL
SELECT jsonb_path_query(doc, '$.racks ? (@.id >= $low).load', vars => '{"low": 2}') FROM shop;
--> 7
SELECT jsonb_path_query(doc, 'strict $.missing') FROM shop;
--> ERROR 2203A
SELECT jsonb_path_query(doc, 'strict $.racks[3]') FROM shop;
--> ERROR 22033
SELECT jsonb_path_query(doc, '$.name.double()') FROM shop;
--> ERROR 22036
SELECT jsonb_path_query(doc, '$.racks[0].id / 0') FROM shop;
--> ERROR 22012
SELECT jsonb_path_match(doc, '$.name') FROM shop;
--> ERROR 22038
SELECT jsonb_path_exists(doc, '$ ? (@.name == $absent)', silent => true) FROM shop;
--> ERROR 42704
SELECT jsonb_path_exists(doc, '$', '[]') FROM shop;
--> ERROR 22023

-- Dates and times
SET TIME ZONE 'Asia/Kolkata';
SELECT jsonb_path_query_array('["2031-05-06", "07:08:09", "07:08:09+02", "2031-05-06 07:08:09", "2031-05-06T07:08:09Z"]', '$.datetime().type()');
--> ["date", "time without time zone", "time with time zone", "timestamp without time zone", "timestamp with time zone"]
SELECT jsonb_path_query('"06/05/2031 7 +02"', '$.datetime("DD/MM/YYYY HH24 TZH")'), jsonb_path_query('"07:08:09.876"', '$.time(1)');
--> "2031-05-06T07:00:00+02:00"|"07:08:09.9"
SELECT jsonb_path_match('"2031-05-06"', '$.date() < "2031-05-05 19:00:00+00".datetime()');
--> ERROR 0A000
SELECT jsonb_path_match_tz('"2031-05-06"', '$.date() < "2031-05-05 19:00:00+00".datetime()');
--> true
SELECT jsonb_path_query('"soon"', '$.datetime()');
--> ERROR 22031

-- Query functions
SELECT JSON_EXISTS(doc, '$.racks ? (@.id == $n)' PASSING 2 AS n), JSON_EXISTS(doc, 'strict $.x'), JSON_EXISTS(doc, 'strict $.x' UNKNOWN ON ERROR) FROM shop;
--> true|false|NULL
SELECT JSON_VALUE(doc, '$.name'), JSON_VALUE(doc, '$.racks[2].id' RETURNING int) + 1, JSON_VALUE(doc, '$.x' DEFAULT 'empty' ON EMPTY), JSON_VALUE(doc, '$.name' RETURNING int DEFAULT -1 ON ERROR), JSON_VALUE(doc, '$.racks') FROM shop;
--> North|4|empty|-1|NULL
SELECT JSON_VALUE(doc, '$.racks' ERROR ON ERROR) FROM shop;
--> ERROR 2203F
SELECT JSON_VALUE(doc, '$.x' ERROR ON EMPTY) FROM shop;
--> ERROR 22035
SELECT JSON_QUERY(doc, '$.racks.id' WITH WRAPPER), JSON_QUERY(doc, '$.name' WITH CONDITIONAL WRAPPER), JSON_QUERY(doc, '$.name' RETURNING text OMIT QUOTES), JSON_QUERY(doc, '$.racks.id' EMPTY OBJECT ON ERROR), JSON_QUERY(doc, '$.racks[0].load' RETURNING numeric[]) FROM shop;
--> [1, 2, "3"]|"North"|North|{}|{2.5,-4}
SELECT JSON_QUERY(doc, '$.racks.id' ERROR ON ERROR) FROM shop;
--> ERROR 22034
CREATE DOMAIN small AS int CHECK (VALUE < 2);
SELECT JSON_VALUE(doc, '$.racks[0].id' RETURNING small), JSON_VALUE(doc, '$.racks[1].id' RETURNING small) FROM shop;
--> 1|NULL

-- Stored expressions
CREATE TABLE note (doc jsonb CHECK (JSON_EXISTS(doc, '$.n')), n int GENERATED ALWAYS AS (JSON_VALUE(doc, '$.n' RETURNING int)) STORED, raw text CHECK (raw IS JSON OBJECT));
CREATE UNIQUE INDEX ON note (JSON_VALUE(doc, '$.tag'));
INSERT INTO note (doc, raw) VALUES ('{"n": 4, "tag": "a"}', '{}') RETURNING n;
--> 4
INSERT INTO note (doc) VALUES ('{"n": 5, "tag": "a"}');
--> ERROR 23505
INSERT INTO note (doc) VALUES ('{}');
--> ERROR 23514
INSERT INTO note (doc, raw) VALUES ('{"n": 6}', '[]');
--> ERROR 23514
SELECT JSON_VALUE(doc, '$.tag'), count(*) FROM note WHERE JSON_VALUE(doc, '$.tag') = 'a' GROUP BY JSON_VALUE(doc, '$.tag');
--> a|1
CREATE INDEX ON note (JSON_VALUE(doc, '$.at.timestamp_tz()'));
--> ERROR 42P17

-- JSON_TABLE
CREATE VIEW rack AS SELECT r.* FROM shop, JSON_TABLE(doc, '$.racks[*]' PASSING 0 AS zero COLUMNS (n FOR ORDINALITY, id int, loaded boolean EXISTS PATH '$.load', whole jsonb PATH '$.load' EMPTY ARRAY ON EMPTY, NESTED '$.load ? (@ > $zero)' COLUMNS (up numeric PATH '$'), NESTED '$.load ? (@ < $zero)' COLUMNS (down numeric PATH '$'))) r;
SELECT * FROM rack;
--> 1|1|true|[2.5, -4]|2.5|NULL
--> 1|1|true|[2.5, -4]|NULL|-4
--> 2|2|true|7|7|NULL
--> 3|3|false|[]|NULL|NULL
SELECT n, count(up) FROM rack WHERE id < 3 GROUP BY n;
--> 1|1
--> 2|1
SELECT v, t.* FROM (VALUES ('[1, 2]'::jsonb), ('[]'), (NULL)) d (v) LEFT JOIN JSON_TABLE(v, '$[*]' COLUMNS (x int PATH '$')) t ON true;
--> NULL|NULL
--> [1, 2]|1
--> [1, 2]|2
--> []|NULL
SELECT * FROM JSON_TABLE('1', 'strict $.a' COLUMNS (a int));
SELECT * FROM JSON_TABLE('1', 'strict $.a' COLUMNS (a int) ERROR ON ERROR);
--> ERROR 2203A
SELECT * FROM JSON_TABLE('1', '$' COLUMNS (a int, a text));
--> ERROR 42712

-- Constructors and IS JSON
SELECT JSON_OBJECT('a': 1, 'b' VALUE NULL, 'c': '[1]' FORMAT JSON), JSON_OBJECT('b': NULL, 'a': 1 ABSENT ON NULL RETURNING jsonb), JSON_OBJECT(), json_object('{a,1}');
--> {"a" : 1, "b" : null, "c" : [1]}|{"a": 1}|{}|{"a" : "1"}
SELECT JSON_OBJECT('a': 1, 'a': 2 WITH UNIQUE KEYS);
--> ERROR 22030
SELECT JSON_ARRAY(1, NULL, 'x'), JSON_ARRAY(1, NULL NULL ON NULL RETURNING text), JSON_ARRAY(SELECT id FROM probe WHERE id < 4 ORDER BY id DESC);
--> [1, "x"]|[1, null]|[3, 2, 1]
SELECT JSON_ARRAYAGG(up ORDER BY up DESC), JSON_OBJECTAGG(n: up ABSENT ON NULL RETURNING jsonb) FILTER (WHERE n < 3) FROM rack;
--> [7, 2.5]|{"1": 2.5, "2": 7}
SELECT JSON_OBJECTAGG(n: up WITH UNIQUE KEYS) FROM rack;
--> ERROR 22030
SELECT JSON('{"a" : 1}'), JSON_SCALAR(1.50), JSON_SCALAR('x'), JSON_SERIALIZE('[1]' RETURNING bytea);
--> {"a" : 1}|1.50|"x"|\x5b315d
SELECT v, v IS JSON, v IS JSON SCALAR, v IS NOT JSON ARRAY, v IS JSON OBJECT WITH UNIQUE KEYS FROM unnest(ARRAY['1', '[]', '{"a": {"b": 1, "b": 2}}', '{"a": 1}', '{', NULL]) v;
--> 1|true|true|true|false
--> NULL|NULL|NULL|NULL|NULL
--> []|true|false|false|false
--> {"a": 1}|true|false|true|true
--> {"a": {"b": 1, "b": 2}}|true|false|true|false
--> {|false|false|true|false
SELECT JSON_ARRAY(SELECT v FROM (VALUES ('{1}'::int[]), (NULL), ('{{2,3}}')) t (v) RETURNING jsonb), JSON_ARRAY(SELECT doc -> 'open' FROM shop);
--> [[1], [[2, 3]]]|[true]
SELECT JSON_ARRAY(SELECT 1, 2);
--> ERROR 42601
SELECT JSON_QUERY('1', '$' RETURNING int FORMAT JSON);
--> ERROR 0A000
SELECT JSON_VALUE('1', '$.a' RETURNING boolean DEFAULT 0 ON EMPTY), JSON_QUERY('[[1, 2], [3, 4]]', '$' RETURNING int[]);
--> false|{{1,2},{3,4}}
SELECT JSON_VALUE('1', '$.a' RETURNING small DEFAULT 5 ON EMPTY);
--> ERROR 42804

-- Inverted indexes
CREATE TABLE indexed (id int, names jsonb, paths jsonb);
INSERT INTO indexed SELECT n, v, v FROM unnest(ARRAY['{"a": 1}', '[{"a": [1.0, 2]}]', '{"b": {"a": 1}}', '{"a": {"b": true}}', '{"a": null}']::jsonb[] || array_fill('0'::jsonb, '{200}')) WITH ORDINALITY u (v, n);
--> COUNT 205
CREATE INDEX ON indexed USING gin (names);
CREATE INDEX ON indexed USING gin (paths jsonb_path_ops);
SELECT q, ARRAY(SELECT id FROM indexed WHERE names @? q ORDER BY 1), ARRAY(SELECT id FROM indexed WHERE paths @? q ORDER BY 1) FROM unnest(ARRAY['$.a', 'strict $.a ? (@ == 1)', '$.*.a ? (1 == @)', '$.** ? (@.b == true)', '$.a.size() ? (@ == 2)', '$.keyvalue() ? (@.key == "b")', '$.a ? (!(@ == 1))']::jsonpath[]) q;
--> $."a"|{1,2,4,5}|{1,2,4,5}
--> strict $."a"?(@ == 1)|{1}|{1}
--> $.*."a"?(1 == @)|{3}|{3}
--> $.**?(@."b" == true)|{4}|{4}
--> $."a".size()?(@ == 2)|{2}|{2}
--> $.keyvalue()?(@."key" == "b")|{3}|{3}
--> $."a"?(!(@ == 1))|{2,5}|{2,5}
SELECT q, ARRAY(SELECT id FROM indexed WHERE names @@ q ORDER BY 1), ARRAY(SELECT id FROM indexed WHERE paths @@ q ORDER BY 1) FROM unnest(ARRAY['$.a.b', '$.a == null || $.b.a == 1', '$.a == 1 && $.a == 2', '!(!exists($.a) || $.a == 1)']::jsonpath[]) q;
--> $."a"."b"|{4}|{4}
--> ($."a" == null || $."b"."a" == 1)|{3,5}|{3,5}
--> ($."a" == 1 && $."a" == 2)|{2}|{2}
--> !(!(exists ($."a")) || $."a" == 1)|{5}|{5}
-- A chain of alternatives can be longer than the limit for nesting, and its text form can be read again.
CREATE TABLE long_path AS SELECT string_agg('$.a == ' || g, ' || ' ORDER BY g)::jsonpath p FROM generate_series(2, 1000) g;
--> COUNT 1
SELECT md5(p::text), ARRAY(SELECT id FROM indexed WHERE names @@ p ORDER BY 1), '{"a": 1000}' @@ p::text::jsonpath FROM long_path;
--> 5ddb1d552ec98610b1a3b172eca08d43|{2}|true
SELECT '(((($.a).b + 1) * 2 > 1 && $.c == 1) is unknown || ((($.d == 1))))'::jsonpath;
--> ((($."a"."b" + 1) * 2 > 1 && $."c" == 1) is unknown || $."d" == 1)
-- The functions behind the standard syntax have no names in SQL.
SELECT is_json('1', 'value', false);
--> ERROR 42883
SELECT "$json_collect"(ARRAY[1]);
--> ERROR 42883
-- A suppressed error on the first item of .** does not end the search, unless that item is a scalar.
SELECT '{"k": -3}'::jsonb @? 'strict $.**.abs()', jsonb_path_query_array('{"k": -3}', '$.**.abs()', silent => true);
--> true|[3]
SELECT d, jsonb_path_query_array(d, 'strict $.**.abs()', silent => true), d @? 'strict $.**.abs()', d @? '$.**{0}.abs()',
    jsonb_path_query_array(d, 'strict $ ? (@.**.abs() > 1)'), json_query(d, 'strict $.**.abs()' WITH WRAPPER),
    (SELECT count(*) FROM json_table(d, 'strict $.**.abs()' COLUMNS (n int PATH '$')))
    FROM unnest('{"[]", "\"a\"", "[-2]", "[-2, \"a\", 3]", "[[-2], 3]"}'::jsonb[]) d;
--> "a"|[]|NULL|NULL|[]|NULL|0
--> [-2, "a", 3]|[2]|NULL|true|[]|NULL|0
--> [-2]|[2]|true|true|[[-2]]|[2]|1
--> [[-2], 3]|[]|NULL|false|[]|NULL|0
--> []|[]|false|false|[]|NULL|0
SELECT jsonb_path_query_array('{"k": -3}', '$.**.abs()');
--> ERROR 22036
SELECT json_exists('{"k": -3}', '$.**.abs()' ERROR ON ERROR);
--> ERROR 22036
