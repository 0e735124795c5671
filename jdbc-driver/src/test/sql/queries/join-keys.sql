-- A join computes the expressions that it equates below itself, and keeps its own columns in place.
CREATE TABLE a (id int PRIMARY KEY, k int, t text);
CREATE TABLE b (id bigint PRIMARY KEY, k int, t text, n numeric);
INSERT INTO a VALUES (1, 1, 'x'), (2, 2, 'y'), (3, NULL, NULL), (4, 7, 'z');
--> COUNT 4
INSERT INTO b VALUES (1, 2, 'X', 1), (2, 3, 'Z', 2.0), (3, NULL, NULL, NULL), (4, 9, 'Y', 7.5);
--> COUNT 4

SELECT * FROM a JOIN b ON a.k + 1 = b.k;
--> 1|1|x|1|2|X|1
--> 2|2|y|2|3|Z|2.0
SELECT * FROM a LEFT JOIN b ON lower(b.t) = a.t AND a.id < b.id;
--> 1|1|x|NULL|NULL|NULL|NULL
--> 2|2|y|4|9|Y|7.5
--> 3|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL
SELECT * FROM a RIGHT JOIN b ON b.n = a.k AND b.k - 1 = a.id * 1 AND a.k + 1 = b.k;
--> 1|1|x|1|2|X|1
--> 2|2|y|2|3|Z|2.0
--> NULL|NULL|NULL|3|NULL|NULL|NULL
--> NULL|NULL|NULL|4|9|Y|7.5
SELECT * FROM a FULL JOIN b ON upper(a.t) = b.t || '' AND a.id = b.id;
--> 1|1|x|1|2|X|1
--> 2|2|y|NULL|NULL|NULL|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL
--> NULL|NULL|NULL|2|3|Z|2.0
--> NULL|NULL|NULL|3|NULL|NULL|NULL
--> NULL|NULL|NULL|4|9|Y|7.5
SELECT * FROM a JOIN b ON a.k + 1 = b.k AND a.k + 1 = b.id + 1;
--> 1|1|x|1|2|X|1
--> 2|2|y|2|3|Z|2.0
SELECT * FROM a JOIN b ON a.k * 2 = b.k + 0 AND a.id + 2 = b.k + 1 AND a.k - 1 = b.k / 9;
--> 1|1|x|1|2|X|1
SELECT * FROM a WHERE EXISTS (SELECT FROM b WHERE b.k - 1 = a.k * 1 AND b.id <= a.id);
--> 1|1|x
--> 2|2|y
SELECT * FROM a WHERE NOT EXISTS (SELECT FROM b WHERE lower(b.t) = a.t AND b.id = a.id + 0);
--> 2|2|y
--> 3|NULL|NULL
--> 4|7|z

-- Neither side of these equalities belongs to one input.
SELECT * FROM a LEFT JOIN b ON a.k + b.k = b.id + 2;
--> 1|1|x|1|2|X|1
--> 1|1|x|2|3|Z|2.0
--> 2|2|y|NULL|NULL|NULL|NULL
--> 3|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL
SELECT * FROM a LEFT JOIN b ON a.k + 0 = a.id AND b.k = 1 + 1;
--> 1|1|x|1|2|X|1
--> 2|2|y|1|2|X|1
--> 3|NULL|NULL|NULL|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL

SELECT * FROM a LEFT JOIN b ON a.k + 1 IS NOT DISTINCT FROM b.k;
--> 1|1|x|1|2|X|1
--> 2|2|y|2|3|Z|2.0
--> 3|NULL|NULL|3|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL
SELECT * FROM a LEFT JOIN b ON a.k + 1 = b.k OR (a.k + 1 IS NULL AND b.k IS NULL);
--> 1|1|x|1|2|X|1
--> 2|2|y|2|3|Z|2.0
--> 3|NULL|NULL|3|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL
SELECT * FROM a LEFT JOIN b ON a.k = b.k OR (a.k IS NULL AND b.t IS NULL);
--> 1|1|x|NULL|NULL|NULL|NULL
--> 2|2|y|1|2|X|1
--> 3|NULL|NULL|3|NULL|NULL|NULL
--> 4|7|z|NULL|NULL|NULL|NULL

-- The whole condition depends on one input.
SELECT a.id, b.id FROM a LEFT JOIN b ON a.k > 6 AND a.t <> 'x';
--> 1|NULL
--> 2|NULL
--> 3|NULL
--> 4|1
--> 4|2
--> 4|3
--> 4|4
SELECT a.id, b.id FROM a RIGHT JOIN b ON lower(b.t) = 'x';
--> 1|1
--> 2|1
--> 3|1
--> 4|1
--> NULL|2
--> NULL|3
--> NULL|4
CREATE TABLE empty (id int);
SELECT a.id FROM a LEFT JOIN empty ON 1 / (a.k - 1) > 0;
--> 1
--> 2
--> 3
--> 4
