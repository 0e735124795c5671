-- Conditions above set operations and correlated joins, and comparisons that treat NULLs as equal.
CREATE TABLE a (id int PRIMARY KEY, k int, t varchar(3));
CREATE TABLE b (id bigint PRIMARY KEY, k int, t varchar(9));
INSERT INTO a VALUES (1, 1, 'x'), (2, 2, 'y'), (3, NULL, NULL), (4, 2, 'z');
--> COUNT 4
INSERT INTO b VALUES (1, 2, 'x'), (2, 3, 'longer'), (3, NULL, NULL);
--> COUNT 3

SELECT * FROM (SELECT id, t FROM a UNION ALL SELECT id, t FROM b) u WHERE id < 3 AND t <> 'y';
--> 1|x
--> 1|x
--> 2|longer
SELECT * FROM (SELECT k FROM a UNION SELECT k FROM b) u WHERE k = 2 OR k IS NULL;
--> 2
--> NULL
SELECT * FROM (SELECT k FROM a EXCEPT ALL SELECT k FROM b) u WHERE k > 1;
--> 2
SELECT * FROM (SELECT k FROM a INTERSECT SELECT k FROM b) u WHERE k IS NULL;
--> NULL
SELECT * FROM ((SELECT id FROM a ORDER BY id LIMIT 1) UNION ALL SELECT id FROM b) u WHERE id = 2;
--> 2

SELECT id, n FROM a, generate_series(1, k) n WHERE id > 1 AND n > 1 AND id <> n;
--> 4|2
SELECT id, n FROM a LEFT JOIN generate_series(1, k) n ON true WHERE id > 1 AND n IS NULL;
--> 3|NULL
SELECT id, n FROM a LEFT JOIN generate_series(1, k) n ON true WHERE n = 2;
--> 2|2
--> 4|2
SELECT id, n FROM a, LATERAL (SELECT b.id AS n FROM b WHERE b.k > a.k ORDER BY 1 LIMIT 1) l WHERE n = 2 ORDER BY id;
--> 2|2
--> 4|2

SELECT a.id, b.id FROM a JOIN b ON (b.k IS NULL AND a.k IS NULL) OR a.k = b.k;
--> 2|1
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND a.k IS NULL);
--> 2|1
--> 3|1
--> 3|2
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND b.k IS NULL AND a.id + b.id IS NULL);
--> 2|1
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k = b.k OR (a.k IS NULL AND b.k IS NULL) OR a.id = b.id;
--> 1|1
--> 2|1
--> 2|2
--> 3|3
--> 4|1
SELECT a.id, b.id FROM a JOIN b ON a.k < b.k OR (a.k IS NULL AND b.k IS NULL);
--> 1|1
--> 1|2
--> 2|2
--> 3|3
--> 4|2
