-- Fields
CREATE DOMAIN pos AS int CHECK (VALUE > 0);
CREATE DOMAIN sorted AS int[] CHECK (VALUE[1] < VALUE[2]);
CREATE TYPE pt AS (x pos, y varchar(3), tags text[], doc jsonb, s sorted);
CREATE TABLE t (id int PRIMARY KEY, p pt, ps pt[], a int[], j jsonb, s sorted, e pos[]);
INSERT INTO t (id, p.x, p.y, a[1], a[3], j['k'], ps[1].tags[1]) VALUES (1, 1, 'a', 10, 30.4, '1', 'deep'), (2, '2', NULL, NULL, NULL, NULL, NULL);
--> COUNT 2
INSERT INTO t (id, p.y, a[1:2], s[1], s[2]) SELECT 3, 'c', '{1,2,3}', 1, 2;
--> COUNT 1
INSERT INTO t (id) VALUES (4);
--> COUNT 1
SELECT * FROM t;
--> 1|(1,a,,,)|{"(,,{deep},,)"}|{10,NULL,30}|{"k": 1}|NULL|NULL
--> 2|(2,,,,)|{"(,,{NULL},,)"}|{NULL,NULL,NULL}|{"k": null}|NULL|NULL
--> 3|(,c,,,)|NULL|{1,2}|NULL|{1,2}|NULL
--> 4|NULL|NULL|NULL|NULL|NULL|NULL
INSERT INTO t (id, p, p.x) VALUES (5, NULL, 1);
--> ERROR 42701
INSERT INTO t (id, p.x) VALUES (5, DEFAULT);
--> ERROR 0A000
INSERT INTO t (id, p.x) VALUES (5, 0);
--> ERROR 23514
INSERT INTO t (id, p.y) VALUES (5, 'long');
--> ERROR 22001
UPDATE t SET p.x = id + 10, p.tags[1] = (p).y, p.doc['a']['b'] = 'true' RETURNING id, p;
--> 1|(11,a,{a},"{""a"": {""b"": true}}",)
--> 2|(12,,{NULL},"{""a"": {""b"": true}}",)
--> 3|(13,c,{c},"{""a"": {""b"": true}}",)
--> 4|(14,,{NULL},"{""a"": {""b"": true}}",)
UPDATE t SET (p.y, a[1]) = (SELECT 'q', id * 2) WHERE id < 3 RETURNING p, a;
--> (11,q,{a},"{""a"": {""b"": true}}",)|{2,NULL,30}
--> (12,q,{NULL},"{""a"": {""b"": true}}",)|{4,NULL,NULL}
UPDATE t SET (p.y, ps[1].x) = ('r', 7) WHERE id = 1 RETURNING p, ps;
--> (11,r,{a},"{""a"": {""b"": true}}",)|{"(7,,{deep},,)"}
UPDATE t SET ps[2] = ROW(1, 'z', NULL, NULL, NULL) WHERE id = 1 RETURNING ps;
--> {"(7,,{deep},,)","(1,z,,,)"}
UPDATE t SET p.nope = 1;
--> ERROR 42703
UPDATE t SET id.x = 1;
--> ERROR 42804
UPDATE t SET t.id = 1;
--> ERROR 42703
UPDATE t SET p.x = true;
--> ERROR 42804
UPDATE t SET p.x = 1, p = NULL;
--> ERROR 42601
UPDATE t SET p = NULL, p.x = 1;
--> ERROR 42601
UPDATE t SET p.x = DEFAULT;
--> ERROR 0A000
UPDATE t SET p.s = '{2,1}';
--> ERROR 23514
UPDATE t SET p.s = '{1,2}' WHERE id = 4;
--> COUNT 1
UPDATE t SET p.s[1] = 3 WHERE id = 4;
--> ERROR 23514

-- Arrays
UPDATE t SET a[5] = 5, a[a[2]] = 0 WHERE id = 3 RETURNING a;
--> {1,0,NULL,NULL,5}
UPDATE t SET a[2:3] = '{8,9,10}' WHERE id = 3 RETURNING a;
--> {1,8,9,NULL,5}
UPDATE t SET a[:2] = ARRAY[1.5, 2.5], a[5:] = '{6}', a[7:8] = '{7,8}' WHERE id = 3 RETURNING a;
--> {2,3,9,NULL,6,NULL,7,8}
UPDATE t SET a[1:2] = NULL WHERE id > 2 RETURNING a;
--> {2,3,9,NULL,6,NULL,7,8}
--> {}
UPDATE t SET a[1:3] = '{1}' WHERE id = 3;
--> ERROR 2202E
UPDATE t SET a[3:1] = '{1}' WHERE id = 3;
--> ERROR 2202E
UPDATE t SET a[:1] = '{1}' WHERE id = 4;
--> ERROR 2202E
UPDATE t SET a[NULL] = 1;
--> ERROR 22004
UPDATE t SET a[1:NULL] = '{1}';
--> ERROR 22004
UPDATE t SET a[true] = 1;
--> ERROR 42804
UPDATE t SET a[1] = '{1}';
--> ERROR 22P02
UPDATE t SET a[2147483647] = 1 WHERE id = 3;
--> ERROR 54000
UPDATE t SET id[1] = 1;
--> ERROR 42804
UPDATE t SET s[1] = 5 WHERE id = 3;
--> ERROR 23514
UPDATE t SET s[1] = 5, s[2] = 6 WHERE id = 3 RETURNING s;
--> {5,6}
UPDATE t SET e[1] = 0;
--> ERROR 23514

-- jsonb
UPDATE t SET j['a'][2]['b'] = '"x"' RETURNING id, j;
--> 1|{"a": [null, null, {"b": "x"}], "k": 1}
--> 2|{"a": [null, null, {"b": "x"}], "k": null}
--> 3|{"a": [null, null, {"b": "x"}]}
--> 4|{"a": [null, null, {"b": "x"}]}
UPDATE t SET j['a'][-1] = NULL, j['a']['4'] = '[]', j[7] = to_jsonb(id), j['n'][-3] = '1' WHERE id = 1 RETURNING j;
--> {"7": 1, "a": [null, null, null, null, []], "k": 1, "n": [1]}
UPDATE t SET j['a'][-9] = '1';
--> ERROR 22023
UPDATE t SET j['a']['key'] = '1';
--> ERROR 22P02
UPDATE t SET j['k']['x'] = '1' WHERE id = 1;
--> ERROR 22023
UPDATE t SET j['a'][0][0] = '1';
--> ERROR 22023
UPDATE t SET j[NULL] = '1';
--> ERROR 22004
UPDATE t SET j[1.5] = '1';
--> ERROR 42804
UPDATE t SET j[1:2] = '1';
--> ERROR 42804
UPDATE t SET j['a'] = 1;
--> ERROR 42804
INSERT INTO t (id, j[1]) VALUES (5, '1') RETURNING j;
--> [null, 1]
INSERT INTO t (id, j['1']) VALUES (6, '1') RETURNING j;
--> {"1": 1}

-- Upserts, MERGE and views
INSERT INTO t (id, p.y) VALUES (1, 'new') ON CONFLICT (id) DO UPDATE SET p.y = (excluded.p).y, a[excluded.id + 1] = 2 RETURNING p, a;
--> (11,new,{a},"{""a"": {""b"": true}}",)|{2,2,30}
MERGE INTO t USING (VALUES (2), (7)) v (k) ON id = k
    WHEN MATCHED THEN UPDATE SET a[k] = k, j['m'] = to_jsonb(k)
    WHEN NOT MATCHED THEN INSERT (id, p.x, a[1]) VALUES (k, k, k) RETURNING id, (p).x, a, j;
--> 2|12|{4,2,NULL}|{"a": [null, null, {"b": "x"}], "k": null, "m": 2}
--> 7|7|{7}|NULL
CREATE VIEW v AS SELECT a AS numbers, id FROM t;
UPDATE v SET numbers[2] = 0 WHERE id = 7 RETURNING v;
--> ("{7,0}",7)
INSERT INTO v (id, numbers[1]) VALUES (8, 8) RETURNING *;
--> {8}|8
PREPARE q AS UPDATE t SET a[$1] = $2, j[$3] = $4 WHERE id = 8 RETURNING a, j;
EXECUTE q (2, '9', 'k', '{}');
--> {8,9}|{"k": {}}
