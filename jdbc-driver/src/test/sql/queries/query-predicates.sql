-- Row comparisons, IN, ANY and volatile expressions, with and without indexes.
CREATE TABLE d (id INT PRIMARY KEY, name TEXT NOT NULL, cap INT);
CREATE TABLE e (id INT PRIMARY KEY, d INT, name VARCHAR(9), pay INT, boss BIGINT);
CREATE TABLE nothing (x INT);
INSERT INTO d VALUES (1, 'dev', 50), (2, 'ops', NULL), (3, 'law', 0);
--> COUNT 3
INSERT INTO e VALUES (1, 1, 'ann', 30, NULL), (2, 1, 'bob', 20, 1), (3, 2, 'cy', 20, 1), (4, NULL, 'di', NULL, 3), (5, 2, NULL, 10, 3);
--> COUNT 5
CREATE TABLE k (a INT, b INT, c INT, PRIMARY KEY (a, b, c));
INSERT INTO k SELECT g / 100, g / 10 % 10, g % 10 FROM generate_series(0, 999) g;
--> COUNT 1000
CREATE TABLE n (a INT, b INT);
INSERT INTO n SELECT nullif(a, 0), nullif(b, 0) FROM k;
--> COUNT 1000
CREATE INDEX n_ab ON n (a DESC, b);
SELECT * FROM k WHERE (a, b, c) > (4, 9, 8) ORDER BY a, b, c LIMIT 3;
--> 4|9|9
--> 5|0|0
--> 5|0|1
SELECT * FROM k WHERE (a, b, c) <= (4, 0, 1) ORDER BY a DESC, b DESC, c DESC LIMIT 3;
--> 4|0|1
--> 4|0|0
--> 3|9|9
SELECT count(*) FROM k WHERE (a, b) >= (3, 4) AND (a, b) < (5, 2);
--> 180
SELECT count(*) FROM k WHERE (3, 4.5) < (a, b);
--> 650
SELECT count(*) FROM k WHERE (a, b) > (3.5, 4);
--> 600
SELECT count(*) FROM k WHERE (a, b) > (3, NULL);
--> 600
SELECT count(*) FROM k WHERE a IN (1, 2) AND (b, c) > (8, 7);
--> 24
SELECT count(*) FROM k WHERE (a, b) BETWEEN (1, 8) AND (2, 1);
--> 40
SELECT count(*) FROM n WHERE (a, b) > (8, 4);
--> 150
SELECT count(*) FROM n WHERE (a, b) <= (2, 4);
--> 140
SELECT count(*) FROM n WHERE NOT (a, b) <= (2, 4);
--> 750
SELECT count(*) FROM n WHERE (a, b) IN ((1, 2), (3, NULL), (NULL, 4));
--> 10
SELECT count(*) FROM n WHERE (a, b) NOT IN ((1, 2), (3, NULL), (NULL, 4));
--> 630
SELECT max(a), (SELECT min(a) FROM n), (SELECT max(b) FROM n WHERE a = 1) FROM n;
--> 9|1|9
SELECT (1, NULL) < (2, 1), (1, NULL) < (1, 1), (1, NULL) = (2, 1), (1, NULL) <> (1, 1), (1, NULL) IS DISTINCT FROM (1, NULL);
--> true|NULL|false|NULL|false
SELECT (1, NULL) IS NULL, (1, NULL) IS NOT NULL, (NULL, NULL) IS NULL;
--> false|false|true
SELECT (1, 2) = (1, 2, 3);
--> ERROR 42601
SELECT id FROM e WHERE id = ANY ('{3,1,NULL,3,9}') ORDER BY id DESC;
--> 3
--> 1
SELECT id FROM e WHERE id = ANY (ARRAY[1.5, 2]);
--> 2
SELECT id FROM e WHERE id = ANY (NULL) OR id = 2;
--> 2
SELECT id FROM e WHERE id = ANY ('{}');
SELECT count(*) FROM n WHERE a = ANY (ARRAY[1, NULL]) AND b = ANY ('{2,3}');
--> 20
SELECT id, pay <> ALL ('{10,20}'), pay > ANY (ARRAY[id * 10, NULL]), pay = ALL ('{}'), name LIKE ANY (ARRAY['a%', '%y']) FROM e;
--> 1|true|true|true|true
--> 2|false|NULL|true|false
--> 3|false|NULL|true|true
--> 4|NULL|NULL|true|false
--> 5|false|NULL|true|NULL
SELECT 1 = ANY (1);
--> ERROR 42809
SELECT id FROM e WHERE id IN (1.0, '2', 3.5, NULL);
--> 1
--> 2
SELECT id FROM e WHERE 1 IN (d, boss);
--> 1
--> 2
--> 3
SELECT 'a' IN ('a', 'b'), NULL IN (1, 2), 1 NOT IN (2, NULL), 2 BETWEEN SYMMETRIC 3 AND 1;
--> true|NULL|NULL|true
SELECT 1 IN (1, 'x');
--> ERROR 22P02
SELECT id FROM d WHERE 't';
--> 1
--> 2
--> 3
SELECT id FROM d WHERE NULL;
SELECT id FROM d WHERE id;
--> ERROR 42804
SELECT CASE WHEN true THEN 1 ELSE name END FROM d;
--> ERROR 42804
SELECT count(CASE floor(random() * 2) WHEN 0 THEN 'a' WHEN 1 THEN 'b' END) FROM k;
--> 1000
SELECT count(*) FROM (SELECT random() r FROM k) s WHERE r <> r;
--> 0
SELECT sum(r - r) = 0 FROM (SELECT random() r FROM k) s;
--> true
SELECT count(*) FROM (SELECT random() x, random() y FROM k ORDER BY a) s WHERE x = y;
--> 0
SELECT count(DISTINCT r) FROM k, (SELECT random() r) s;
--> 1
SELECT count(DISTINCT r) FROM k, LATERAL (SELECT random() + a * 0 r) s WHERE b + c = 0;
--> 10
SELECT count(*) BETWEEN 1 AND 999 FROM (SELECT 1) s, k WHERE random() < 0.5;
--> true
-- Two or more values without columns in an IN list are converted to their common type with the operand.
CREATE TABLE padded (id int PRIMARY KEY, c char(4), v varchar(4), n name, b bigint);
CREATE INDEX ON padded (c);
INSERT INTO padded VALUES (1, 'a', 'a ', repeat('a', 63), 9007199254740992), (2, 'b', 'b', 'b', 2), (3, 'c', 'c', 'c', 3);
--> COUNT 3
SELECT id FROM padded WHERE c IN ('a   '::text, 'b'::text);
--> 1
--> 2
SELECT id FROM padded WHERE c IN ('a   '::text, id::text);
SELECT id FROM padded WHERE c IN ('a   '::text);
SELECT id FROM padded WHERE v IN ('a'::char(2), 'b'::char(2));
--> 2
SELECT id FROM padded WHERE n IN (repeat('a', 70), 'b');
--> 1
--> 2
SELECT id FROM padded WHERE b IN (9007199254740993, 2::float8);
--> 1
--> 2
SELECT time '01:00' IN (interval '1h', interval '2h');
--> true
DELETE FROM padded WHERE c NOT IN ('a   '::text, 'b'::text) RETURNING id;
--> 3
