CREATE TABLE doc (id int PRIMARY KEY, j jsonb);
INSERT INTO doc VALUES (1, '{"a": [1, {"b": 2}, [{"b": 3}]], "x y": null}'), (2, '[{"a": 1}, {"a": {"b": 4}}]'), (3, '5'), (4, '[]'), (5, NULL);
--> COUNT 5
SELECT id, jsonb_path_query_array(j, '$.a.b'), jsonb_path_query_array(j, 'lax $.*'), jsonb_path_query_array(j, '$.a[*].b') FROM doc;
--> 1|[2]|[[1, {"b": 2}, [{"b": 3}]], null]|[2, 3]
--> 2|[4]|[1, {"b": 4}]|[4]
--> 3|[]|[]|[]
--> 4|[]|[]|[]
--> 5|NULL|NULL|NULL
SELECT id, jsonb_path_query_first(j, '$[0]'), jsonb_path_query_first(j, '$[last]'), jsonb_path_query_first(j, '$ [ 1 ]') FROM doc;
--> 1|{"a": [1, {"b": 2}, [{"b": 3}]], "x y": null}|{"a": [1, {"b": 2}, [{"b": 3}]], "x y": null}|NULL
--> 2|{"a": 1}|{"a": {"b": 4}}|{"a": {"b": 4}}
--> 3|5|5|NULL
--> 4|NULL|NULL|NULL
--> 5|NULL|NULL|NULL
SELECT id, jsonb_path_exists(j, '$."x y"'), jsonb_path_exists(j, '$'), jsonb_path_exists(j, '$.A') FROM doc;
--> 1|true|true|false
--> 2|false|true|false
--> 3|false|true|false
--> 4|false|true|false
--> 5|NULL|NULL|NULL
SELECT id, item FROM doc, jsonb_path_query(j, '$.a[$i]', '{"i": 1.7}') AS item;
--> 1|{"b": 2}
SELECT jsonb_path_query_first('[1]', '$[$i]', '{"i": -1}');
--> NULL
SELECT jsonb_path_query('[1]', '$[$i]');
--> ERROR 42704
SELECT jsonb_path_query('[1]', '$', '1');
--> ERROR 22023
