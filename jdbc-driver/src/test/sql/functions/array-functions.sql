CREATE TABLE t (id int PRIMARY KEY, a int[], s varchar(5)[]);
INSERT INTO t VALUES (1, '{3,1,NULL,3}', '{a,b}'), (2, '{}', '{}'), (3, NULL, NULL), (4, ARRAY[7], ARRAY['x y', NULL]);
--> COUNT 4

-- Constructors and subscripts
SELECT ARRAY[1, 2.5], ARRAY[NULL], ARRAY[]::int[], ARRAY['1', 2], pg_typeof(ARRAY[1, 2::bigint]);
--> {1,2.5}|{NULL}|{}|{1,2}|bigint[]
SELECT ARRAY[];
--> ERROR 42P18
SELECT ARRAY[1, true];
--> ERROR 42804
SELECT ARRAY(SELECT id FROM t ORDER BY id DESC), ARRAY(SELECT 1 WHERE false);
--> {4,3,2,1}|{}
SELECT id, a[0], a[1], a[id], a[NULL], a[-1], a['2'], s[1] FROM t;
--> 1|NULL|3|3|NULL|NULL|1|a
--> 2|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|NULL|7|NULL|NULL|NULL|NULL|x y
SELECT a[1.6] FROM t;
--> 1
--> NULL
--> NULL
--> NULL
SELECT id, a[2:3], a[:2], a[3:], a[:], a[3:2], a[-5:99], a[NULL:1] FROM t;
--> 1|{1,NULL}|{3,1}|{NULL,3}|{3,1,NULL,3}|{}|{3,1,NULL,3}|NULL
--> 2|{}|{}|{}|{}|{}|{}|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|{}|{7}|{}|{7}|{}|{7}|NULL
SELECT id[1] FROM t;
--> ERROR 42804

-- Operators
SELECT id, 3 = ANY (a), 9 = ANY (a), 9 <> ALL (a), 2 < ALL (a), NULL::int = ANY (a), 'a' = ANY (s) FROM t;
--> 1|true|NULL|NULL|false|NULL|true
--> 2|false|false|true|true|false|false
--> 3|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|false|false|true|true|NULL|NULL
SELECT id FROM t WHERE id = ANY ('{1,4,4,NULL}');
--> 1
--> 4
SELECT id, a @> '{3}', a @> '{}', a @> a, a <@ ARRAY[7, 8], a && '{1,7}', a && '{NULL}', s @> '{a}' FROM t;
--> 1|true|true|false|false|true|false|true
--> 2|false|true|true|true|false|false|false
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|false|true|true|true|true|false|false
SELECT ARRAY[1.0] @> ARRAY[1.00];
--> true
SELECT ARRAY[1] @> ARRAY[1::bigint];
--> ERROR 42883
SELECT ARRAY['1'::json] @> ARRAY['1'::json];
--> ERROR 42883
SELECT id, a || 5, 5 || a, a || a, a || '{8}', a || NULL, a || 1.5, s || 'z'::text FROM t;
--> 1|{3,1,NULL,3,5}|{5,3,1,NULL,3}|{3,1,NULL,3,3,1,NULL,3}|{3,1,NULL,3,8}|{3,1,NULL,3}|{3,1,NULL,3,1.5}|{a,b,z}
--> 2|{5}|{5}|{}|{8}|{}|{1.5}|{z}
--> 3|{5}|{5}|NULL|{8}|NULL|{1.5}|{z}
--> 4|{7,5}|{5,7}|{7,7}|{7,8}|{7}|{7,1.5}|{"x y",NULL,z}
SELECT ARRAY['a'] || 'b';
--> ERROR 22P02
SELECT 'a' || 'b', 'a' || 1, 1 || 'a', NULL || NULL;
--> ab|a1|1a|NULL

-- Functions
SELECT id, cardinality(a), array_length(a, 1), array_length(a, 2), array_lower(a, 1), array_upper(a, 1), array_ndims(a), array_dims(a) FROM t;
--> 1|4|4|NULL|1|4|1|[1:4]
--> 2|0|NULL|NULL|NULL|NULL|NULL|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|1|1|NULL|1|1|1|[1:1]
SELECT cardinality('{}');
--> ERROR 42804
SELECT id, array_append(a, NULL), array_prepend(0, a), array_cat(a, NULL), array_append(s, 'long value') FROM t;
--> 1|{3,1,NULL,3,NULL}|{0,3,1,NULL,3}|{3,1,NULL,3}|{a,b,"long value"}
--> 2|{NULL}|{0}|{}|{"long value"}
--> 3|{NULL}|{0}|NULL|{"long value"}
--> 4|{7,NULL}|{0,7}|{7}|{"x y",NULL,"long value"}
SELECT id, array_position(a, 3), array_position(a, 3, 2), array_position(a, NULL), array_positions(a, 3) FROM t;
--> 1|1|4|3|{1,4}
--> 2|NULL|NULL|NULL|{}
--> 3|NULL|NULL|NULL|NULL
--> 4|NULL|NULL|NULL|{}
SELECT array_position(ARRAY[1], 1, NULL);
--> ERROR 22004
SELECT id, array_remove(a, 3), array_remove(a, NULL), array_replace(a, 3, NULL), array_replace(a, NULL, 0) FROM t;
--> 1|{1,NULL}|{3,1,3}|{NULL,1,NULL,NULL}|{3,1,0,3}
--> 2|{}|{}|{}|{}
--> 3|NULL|NULL|NULL|NULL
--> 4|{7}|{7}|{7}|{7}
SELECT id, array_reverse(a), array_sort(a), array_sort(a, true), array_sort(a, true, false) FROM t;
--> 1|{3,NULL,1,3}|{1,3,3,NULL}|{NULL,3,3,1}|{3,3,1,NULL}
--> 2|{}|{}|{}|{}
--> 3|NULL|NULL|NULL|NULL
--> 4|{7}|{7}|{7}|{7}
SELECT trim_array(ARRAY[1, 2], 1), trim_array(ARRAY[1], 1);
--> {1}|{}
SELECT trim_array(ARRAY[1], 2);
--> ERROR 2202E
SELECT array_fill(7, ARRAY[2]), array_fill(NULL::int, '{1}'), array_fill(1, '{}');
--> {7,7}|{NULL}|{}
SELECT array_fill(1, NULL);
--> ERROR 22004
SELECT array_fill(1, '{-1}');
--> ERROR 54000
SELECT array_fill(1, '{2000000000}');
--> ERROR 54000
SELECT id, array_to_string(a, ','), array_to_string(a, '', '*'), array_to_string(a, NULL), array_to_string(s, '-', NULL), array_to_string(ARRAY[true], '') FROM t;
--> 1|3,1,3|31*3|NULL|a-b|t
--> 2|''|''|NULL|''|t
--> 3|NULL|NULL|NULL|NULL|t
--> 4|7|7|NULL|x y|t
SELECT x, d, string_to_array(x, d), string_to_array(x, d, '') FROM (VALUES ('a,,b,'), (''), (NULL), (',')) v (x), (VALUES (','), (''), (NULL), (',,')) w (d);
--> ''|''|{}|{}
--> ''|,,|{}|{}
--> ''|,|{}|{}
--> ''|NULL|{}|{}
--> ,|''|{","}|{","}
--> ,|,,|{","}|{","}
--> ,|,|{"",""}|{NULL,NULL}
--> ,|NULL|{","}|{","}
--> NULL|''|NULL|NULL
--> NULL|,,|NULL|NULL
--> NULL|,|NULL|NULL
--> NULL|NULL|NULL|NULL
--> a,,b,|''|{"a,,b,"}|{"a,,b,"}
--> a,,b,|,,|{a,"b,"}|{a,"b,"}
--> a,,b,|,|{a,"",b,""}|{a,NULL,b,NULL}
--> a,,b,|NULL|{a,",",",",b,","}|{a,",",",",b,","}
-- Without parentheses, a second subscript names a second dimension.
CREATE VIEW nested AS SELECT j[1][0] AS dimension, (j[1])[0] AS item, i[1][1] FROM (SELECT ARRAY['[5]'::jsonb] AS j, ARRAY[1] AS i) s;
SELECT * FROM nested;
--> NULL|5|NULL
CREATE UNIQUE INDEX first_element ON t ((a[1]));
INSERT INTO t VALUES (5, '{7,8}', NULL);
--> ERROR 23505

-- @reopen
SELECT id FROM t WHERE a[1] = 7;
--> 4
