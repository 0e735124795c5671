-- Column lists and defaults
CREATE TABLE t (id int PRIMARY KEY, a int DEFAULT 7, s varchar(5));
INSERT INTO t VALUES (1) RETURNING *;
--> 1|7|NULL
INSERT INTO t VALUES (2, DEFAULT, 'b'), (3, 3.6, 42) RETURNING id * 2, a, upper(s), t;
--> 4|7|B|(2,7,b)
--> 6|4|42|(3,4,42)
INSERT INTO t SELECT 4 RETURNING t.*;
--> 4|7|NULL
INSERT INTO t AS x (s, id) SELECT 'e', '5' RETURNING x.id, old.id, new.s, old, new;
--> 5|NULL|e|NULL|(5,7,e)
INSERT INTO t AS x VALUES (6) RETURNING t.id;
--> ERROR 42P01
INSERT INTO t VALUES (6, 1, 'a', 2);
--> ERROR 42601
INSERT INTO t (id, a) VALUES (6);
--> ERROR 42601
INSERT INTO t (id, a) SELECT 6;
--> ERROR 42601
INSERT INTO t (id) SELECT 6, 7;
--> ERROR 42601
INSERT INTO t VALUES (6), (7, 1);
--> ERROR 42601
INSERT INTO t (id, id) VALUES (6, 6);
--> ERROR 42701
INSERT INTO t (nope) VALUES (6);
--> ERROR 42703
INSERT INTO t VALUES (6, id);
--> ERROR 42703
INSERT INTO t VALUES (6, true);
--> ERROR 42804
INSERT INTO t VALUES (6, 'x');
--> ERROR 22P02
INSERT INTO t VALUES (6, 1, 'too long');
--> ERROR 22001
INSERT INTO t VALUES (6, 3000000000);
--> ERROR 22003
INSERT INTO t VALUES (6, count(*));
--> ERROR 42803
INSERT INTO t DEFAULT VALUES;
--> ERROR 23502
INSERT INTO t VALUES (6) RETURNING count(*);
--> ERROR 42803
INSERT INTO t VALUES (6) RETURNING row_number() OVER ();
--> ERROR 42P20
INSERT INTO t VALUES (6) RETURNING generate_series(1, 2);
--> ERROR 0A000
INSERT INTO t VALUES (6) RETURNING merge_action();
--> ERROR 42601
INSERT INTO t VALUES (6), (7) RETURNING 1 / (id - 7);
--> ERROR 22012
INSERT INTO t VALUES ((SELECT max(id) + 1 FROM t)), ((SELECT max(id) + 2 FROM t)) RETURNING id, (SELECT count(*) FROM t u WHERE u.id <= t.id);
--> 6|5
--> 7|5
INSERT INTO t VALUES (generate_series(8, 9), DEFAULT, 'g') RETURNING *;
--> 8|7|g
--> 9|7|g
INSERT INTO t SELECT id + 10 FROM t WHERE false RETURNING id;
INSERT INTO t (SELECT id + 10 FROM t ORDER BY id LIMIT 1) RETURNING NULL, 'x', id IN (SELECT 11);
--> NULL|x|true
DELETE FROM ONLY t WHERE id > 4 RETURNING *, old.id, new.id, t;
--> 11|7|NULL|11|NULL|(11,7,)
--> 5|7|e|5|NULL|(5,7,e)
--> 6|7|NULL|6|NULL|(6,7,)
--> 7|7|NULL|7|NULL|(7,7,)
--> 8|7|g|8|NULL|(8,7,g)
--> 9|7|g|9|NULL|(9,7,g)

-- SET
UPDATE t SET a = a + 1 WHERE id = 1 RETURNING a, old.a, new.a, old.*, public.t.id;
--> 8|7|8|1|7|NULL|1
UPDATE t old SET a = 1 WHERE id = 1 RETURNING old.a, new.a;
--> 1|1
UPDATE t SET (a, s) = (id, a) RETURNING *;
--> 1|1|1
--> 2|2|7
--> 3|3|4
--> 4|4|7
UPDATE t SET (a, s) = ROW(DEFAULT, DEFAULT) WHERE id = 2 RETURNING *;
--> 2|7|NULL
UPDATE t SET (a, s) = (SELECT sum(u.id), count(*) FROM t u WHERE u.id < t.id) RETURNING *;
--> 1|NULL|0
--> 2|1|1
--> 3|3|2
--> 4|6|3
UPDATE t SET (a, s) = (SELECT 1, 'x' WHERE id > 2) RETURNING *;
--> 1|NULL|NULL
--> 2|NULL|NULL
--> 3|1|x
--> 4|1|x
UPDATE t SET (a) = (SELECT 5) WHERE id = 1 RETURNING *;
--> 1|5|NULL
UPDATE t SET (a, s) = (SELECT id, s FROM t);
--> ERROR 21000
UPDATE t SET (a, s) = (SELECT 1);
--> ERROR 42601
UPDATE t SET (a, s) = (SELECT true, 1);
--> ERROR 42804
UPDATE t SET (a, s) = (1, 2, 3);
--> ERROR 42601
UPDATE t SET a = 1, a = 2;
--> ERROR 42601
UPDATE t SET nope = 1;
--> ERROR 42703
UPDATE t SET a = sum(a);
--> ERROR 42803
UPDATE t SET a = generate_series(1, 2);
--> ERROR 0A000
UPDATE t SET a = 1 WHERE sum(a) > 1;
--> ERROR 42803
UPDATE t SET a = 1 WHERE a;
--> ERROR 42804
UPDATE t SET id = NULL;
--> ERROR 23502
UPDATE t SET id = NULL WHERE false;
UPDATE t SET id = 1 WHERE id = 2 RETURNING id;
--> ERROR 23505
UPDATE t SET a = 9 WHERE id = 1 RETURNING (SELECT u.a + t.a * 10 + old.a * 100 FROM t u WHERE u.id = new.id);
--> 595

-- Joins and WITH
CREATE TABLE u (id int, b int);
INSERT INTO u VALUES (1, 10), (2, 20), (2, 20), (9, 90);
--> COUNT 4
UPDATE t SET a = b FROM u WHERE u.id = t.id RETURNING *;
--> 1|10|NULL|1|10
--> 2|20|NULL|2|20
UPDATE t SET a = a + 1 FROM u;
--> COUNT 4
UPDATE t SET a = b FROM u WHERE u.id = t.id RETURNING id;
--> ERROR 42702
UPDATE t SET a = 1 FROM t;
--> ERROR 42712
UPDATE t SET a = p.a FROM t p WHERE p.id = t.id - 1 RETURNING t.*, p.a, p;
--> 2|11|NULL|11|(1,11,)
--> 3|21|x|21|(2,21,)
--> 4|2|x|2|(3,2,x)
UPDATE t SET s = v.s FROM (VALUES (1, 'one'), (3, 'three')) v (id, s) LEFT JOIN u USING (id) WHERE v.id = t.id RETURNING *, u;
--> 1|11|one|1|one|10|(1,10)
--> 3|21|three|3|three|NULL|NULL
UPDATE t SET a = n FROM generate_series(3, 8) n WHERE n = id RETURNING *;
--> 3|3|three|3
--> 4|4|x|4
WITH c AS (SELECT 20 AS n) INSERT INTO t SELECT n FROM c RETURNING id, (SELECT n FROM c);
--> 20|20
WITH c AS (SELECT 21 AS n) INSERT INTO t VALUES ((SELECT n FROM c)) RETURNING id;
--> 21
WITH RECURSIVE c (n) AS (SELECT 22 UNION ALL SELECT n + 1 FROM c WHERE n < 24) INSERT INTO t TABLE c;
--> COUNT 3
WITH t AS (SELECT 20 AS n) UPDATE t SET a = (SELECT n FROM t) WHERE id = 20 RETURNING *;
--> 20|20|NULL
WITH c AS (SELECT random() AS r) UPDATE t SET a = 0 FROM c WHERE id = 21 RETURNING r = (SELECT r FROM c);
--> true
WITH c AS (SELECT id FROM t ORDER BY id DESC LIMIT 1 FOR UPDATE SKIP LOCKED) DELETE FROM t USING c WHERE t.id = c.id RETURNING t.id;
--> 24
DELETE FROM t x USING u WHERE u.id = x.id RETURNING *;
--> 1|11|one|1|10
--> 2|11|NULL|2|20
DELETE FROM u WHERE id = 2 RETURNING *;
--> 2|20
--> 2|20
SELECT * FROM t;
--> 20|20|NULL
--> 21|0|NULL
--> 22|7|NULL
--> 23|7|NULL
--> 3|3|three
--> 4|4|x
CREATE TABLE copied AS SELECT * FROM t;
--> COUNT 6

-- Identity and generated columns
CREATE TABLE g (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, d bigint GENERATED BY DEFAULT AS IDENTITY, a int DEFAULT 1, twice smallint NOT NULL GENERATED ALWAYS AS (a * 2) STORED CHECK (twice <> 26));
INSERT INTO g DEFAULT VALUES RETURNING *;
--> 1|1|1|2
INSERT INTO g VALUES (DEFAULT, 50, 2, DEFAULT), (DEFAULT, DEFAULT, 3, DEFAULT) RETURNING *;
--> 2|50|2|4
--> 3|2|3|6
INSERT INTO g VALUES (9);
--> ERROR 428C9
INSERT INTO g SELECT 9;
--> ERROR 428C9
INSERT INTO g VALUES (DEFAULT), (9);
--> ERROR 428C9
INSERT INTO g OVERRIDING SYSTEM VALUE VALUES (90, 90) RETURNING *;
--> 90|90|1|2
INSERT INTO g OVERRIDING USER VALUE SELECT 91, 91, 5 RETURNING *;
--> 4|3|5|10
INSERT INTO g (twice) OVERRIDING SYSTEM VALUE VALUES (1);
--> ERROR 428C9
UPDATE g SET id = 1;
--> ERROR 428C9
UPDATE g SET twice = 1;
--> ERROR 428C9
UPDATE g SET id = DEFAULT, d = 0, twice = DEFAULT, a = 8 WHERE id = 1 RETURNING *, old.twice;
--> 5|0|8|16|2
UPDATE g SET a = NULL;
--> ERROR 23502
UPDATE g SET a = 13;
--> ERROR 23514
UPDATE g SET a = 20000;
--> ERROR 22003
INSERT INTO g (d) VALUES (NULL);
--> ERROR 23502
INSERT INTO g OVERRIDING SYSTEM VALUE VALUES (90, 0, 6) ON CONFLICT (id) DO UPDATE SET a = excluded.twice RETURNING *;
--> 90|90|12|24
CREATE TABLE child (p int DEFAULT 4 REFERENCES t ON UPDATE CASCADE ON DELETE SET DEFAULT, label text GENERATED ALWAYS AS ('p' || p::text) STORED);
INSERT INTO child VALUES (3);
--> COUNT 1
UPDATE t SET id = 30 WHERE id = 3;
--> COUNT 1
SELECT * FROM child;
--> 30|p30
DELETE FROM t WHERE id = 30;
--> COUNT 1
-- @reopen
SELECT * FROM child;
--> 4|p4
CREATE TEMP TABLE scratch (id serial PRIMARY KEY, a int, b int);
INSERT INTO scratch (a) VALUES (0);
--> COUNT 1
UPDATE scratch SET a = nextval('scratch_id_seq'), b = nextval('scratch_id_seq') RETURNING *;
--> 1|2|3
UPDATE scratch SET (a, b) = (SELECT n, n FROM nextval('scratch_id_seq') n WHERE id = 1) RETURNING *;
--> 1|4|4

-- ORDER BY and GROUP BY in the source of an INSERT see the query's own names and types, not those of the target.
CREATE TABLE swap_source (a int, b int);
INSERT INTO swap_source VALUES (1, 10), (2, 9);
--> COUNT 2
CREATE TABLE swap_target (a text, b numeric(2, -1));
INSERT INTO swap_target (a, b) SELECT b, a FROM swap_source ORDER BY a LIMIT 1 RETURNING *;
--> 10|0
INSERT INTO swap_target (a, b) SELECT b + 0, a + 0 FROM swap_source ORDER BY a LIMIT 1 RETURNING *;
--> 10|0
INSERT INTO swap_target (a) SELECT b FROM swap_source ORDER BY b LIMIT 1 RETURNING a;
--> 9
INSERT INTO swap_target (a) SELECT b FROM swap_source ORDER BY 1 LIMIT 1 RETURNING a;
--> 9
INSERT INTO swap_target (b) SELECT DISTINCT a FROM swap_source RETURNING b;
--> 0
--> 0
INSERT INTO swap_target (a) SELECT abs(b) FROM swap_source GROUP BY abs ORDER BY abs LIMIT 1 RETURNING a;
--> 9

-- Only a multi-row VALUES list evaluates the values that OVERRIDING USER VALUE ignores.
CREATE SEQUENCE ignored START 100;
CREATE TABLE overridden (id int GENERATED ALWAYS AS IDENTITY, v int);
INSERT INTO overridden OVERRIDING USER VALUE VALUES (nextval('ignored'), nextval('ignored')) RETURNING *;
--> 1|100
INSERT INTO overridden (v, id) OVERRIDING USER VALUE
VALUES (nextval('ignored'), nextval('ignored')), (nextval('ignored'), nullif(nextval('ignored'), 104)), (0, 0) RETURNING *;
--> 2|101
--> 3|103
--> 4|0
SELECT nextval('ignored');
--> 105
