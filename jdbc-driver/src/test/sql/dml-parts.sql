-- Fields
CREATE DOMAIN pos AS int CHECK (VALUE > 0);
CREATE DOMAIN sorted AS int[] CHECK (VALUE[1] < VALUE[2]);
CREATE TYPE pt AS (x pos, y varchar(3), tags text[], doc jsonb, s sorted);
CREATE TABLE t (id int PRIMARY KEY, p pt, ps pt[], a int[], j jsonb, s sorted, e pos[]);
INSERT INTO t (id, p.x, p.y, a[1], a[3], j['k'], ps[1].tags[1]) VALUES (1, 1, 'a', 10, 30.4, '1', 'deep'), (2, '2', NULL, NULL, NULL, NULL, NULL);
INSERT INTO t (id, p.y, a[1:2], s[1], s[2]) SELECT 3, 'c', '{1,2,3}', 1, 2;
INSERT INTO t (id) VALUES (4);
SELECT * FROM t;
INSERT INTO t (id, p, p.x) VALUES (5, NULL, 1);
INSERT INTO t (id, p.x) VALUES (5, DEFAULT);
INSERT INTO t (id, p.x) VALUES (5, 0);
INSERT INTO t (id, p.y) VALUES (5, 'long');
UPDATE t SET p.x = id + 10, p.tags[1] = (p).y, p.doc['a']['b'] = 'true' RETURNING id, p;
UPDATE t SET (p.y, a[1]) = (SELECT 'q', id * 2) WHERE id < 3 RETURNING p, a;
UPDATE t SET (p.y, ps[1].x) = ('r', 7) WHERE id = 1 RETURNING p, ps;
UPDATE t SET ps[2] = ROW(1, 'z', NULL, NULL, NULL) WHERE id = 1 RETURNING ps;
UPDATE t SET p.nope = 1;
UPDATE t SET id.x = 1;
UPDATE t SET t.id = 1;
UPDATE t SET p.x = true;
UPDATE t SET p.x = 1, p = NULL;
UPDATE t SET p = NULL, p.x = 1;
UPDATE t SET p.x = DEFAULT;
UPDATE t SET p.s = '{2,1}';
UPDATE t SET p.s = '{1,2}' WHERE id = 4;
UPDATE t SET p.s[1] = 3 WHERE id = 4;

-- Arrays
UPDATE t SET a[5] = 5, a[a[2]] = 0 WHERE id = 3 RETURNING a;
UPDATE t SET a[2:3] = '{8,9,10}' WHERE id = 3 RETURNING a;
UPDATE t SET a[:2] = ARRAY[1.5, 2.5], a[5:] = '{6}', a[7:8] = '{7,8}' WHERE id = 3 RETURNING a;
UPDATE t SET a[1:2] = NULL WHERE id > 2 RETURNING a;
UPDATE t SET a[1:3] = '{1}' WHERE id = 3;
UPDATE t SET a[3:1] = '{1}' WHERE id = 3;
UPDATE t SET a[:1] = '{1}' WHERE id = 4;
UPDATE t SET a[NULL] = 1;
UPDATE t SET a[1:NULL] = '{1}';
UPDATE t SET a[true] = 1;
UPDATE t SET a[1] = '{1}';
UPDATE t SET a[2147483647] = 1 WHERE id = 3;
UPDATE t SET id[1] = 1;
UPDATE t SET s[1] = 5 WHERE id = 3;
UPDATE t SET s[1] = 5, s[2] = 6 WHERE id = 3 RETURNING s;
UPDATE t SET e[1] = 0;

-- jsonb
UPDATE t SET j['a'][2]['b'] = '"x"' RETURNING id, j;
UPDATE t SET j['a'][-1] = NULL, j['a']['4'] = '[]', j[7] = to_jsonb(id), j['n'][-3] = '1' WHERE id = 1 RETURNING j;
UPDATE t SET j['a'][-9] = '1';
UPDATE t SET j['a']['key'] = '1';
UPDATE t SET j['k']['x'] = '1' WHERE id = 1;
UPDATE t SET j['a'][0][0] = '1';
UPDATE t SET j[NULL] = '1';
UPDATE t SET j[1.5] = '1';
UPDATE t SET j[1:2] = '1';
UPDATE t SET j['a'] = 1;
INSERT INTO t (id, j[1]) VALUES (5, '1') RETURNING j;
INSERT INTO t (id, j['1']) VALUES (6, '1') RETURNING j;

-- Upserts, MERGE and views
INSERT INTO t (id, p.y) VALUES (1, 'new') ON CONFLICT (id) DO UPDATE SET p.y = (excluded.p).y, a[excluded.id + 1] = 2 RETURNING p, a;
MERGE INTO t USING (VALUES (2), (7)) v (k) ON id = k
    WHEN MATCHED THEN UPDATE SET a[k] = k, j['m'] = to_jsonb(k)
    WHEN NOT MATCHED THEN INSERT (id, p.x, a[1]) VALUES (k, k, k) RETURNING id, (p).x, a, j;
CREATE VIEW v AS SELECT a AS numbers, id FROM t;
UPDATE v SET numbers[2] = 0 WHERE id = 7 RETURNING v;
INSERT INTO v (id, numbers[1]) VALUES (8, 8) RETURNING *;
PREPARE q AS UPDATE t SET a[$1] = $2, j[$3] = $4 WHERE id = 8 RETURNING a, j;
EXECUTE q (2, '9', 'k', '{}');
