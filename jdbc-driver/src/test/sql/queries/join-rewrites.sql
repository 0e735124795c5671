-- Rewrites of joins, views and subqueries must keep the rows, the errors and the side effects of a query.
CREATE TABLE a (id int PRIMARY KEY, k int, c char(3), n numeric, f float8);
CREATE TABLE b (id int PRIMARY KEY, k int, u int UNIQUE, v varchar(3) UNIQUE, n numeric, big bigint UNIQUE);
INSERT INTO a SELECT i, i % 5, 'x', i, 9007199254740992 FROM generate_series(1, 300) i;
--> COUNT 300
INSERT INTO b SELECT i, i % 100, CASE WHEN i > 2 THEN i END, CASE i WHEN 0 THEN 'x' WHEN 1 THEN 'x ' END, i * 1.00,
    9007199254740992 + i FROM generate_series(0, 299) i;
--> COUNT 300
CREATE INDEX ON b (k);
CREATE SEQUENCE s;

-- A condition is not copied if it can fail or can tell equal values apart.
SELECT a.id FROM a JOIN b ON b.id = a.id WHERE 1 / a.id = 1;
--> 1
SELECT a.n, b.n FROM a JOIN b ON b.n = a.n WHERE a.n::text = '7';
--> 7|7.00
SELECT a.n, b.n FROM a JOIN b ON b.n = a.n WHERE a.n = 7;
--> 7|7.00
SELECT b.id FROM b JOIN a ON a.f = b.big JOIN b c ON c.big = a.f WHERE c.big = 9007199254740993 AND a.id = 1;
--> 0
--> 1

-- A condition is not copied to the preserved side of a join.
SELECT count(*), count(b.id) FROM a LEFT JOIN b ON b.id = a.id AND b.id = 7;
--> 300|1
SELECT count(*), count(a.id) FROM (SELECT * FROM a WHERE id < 3) a FULL JOIN b ON b.id = a.id;
--> 300|2
SELECT count(*) FROM a WHERE NOT EXISTS (SELECT FROM b WHERE b.id = a.id AND b.id < 10);
--> 291

-- A join or DISTINCT is not removed if a unique column can match twice.
SELECT count(*) FROM a LEFT JOIN b ON b.v = a.c;
--> 600
SELECT count(*) FROM a LEFT JOIN b ON b.big = a.f;
--> 600
SELECT count(*) FROM a LEFT JOIN b ON b.u IS NOT DISTINCT FROM nullif(a.k, 1);
--> 420
SELECT count(*) FROM (SELECT DISTINCT u FROM b) t;
--> 298
SELECT count(*) FROM (SELECT DISTINCT b.id FROM a LEFT JOIN b ON b.id = a.id + 100) t;
--> 200
SELECT count(*) FROM (SELECT DISTINCT b.id FROM a RIGHT JOIN b ON b.id = a.k) t;
--> 300
CREATE TABLE c (u int UNIQUE, p int);
INSERT INTO c VALUES (NULL, 1), (NULL, 1);
--> COUNT 2
CREATE UNIQUE INDEX ON c (p) WHERE p > 1;
ALTER TABLE c ADD CONSTRAINT present NOT NULL u NOT VALID;
SELECT count(*) FROM a LEFT JOIN c ON c.p = a.id;
--> 301
SELECT DISTINCT u FROM c;
--> NULL

-- NULL is not in an empty array, so this join stays an outer join.
SELECT count(*) FROM a LEFT JOIN b ON b.id = a.id + 100 WHERE NOT (b.id = ANY ('{}'));
--> 300

-- An input with a volatile function runs once.
SELECT t.id FROM a JOIN (SELECT id, nextval('s') AS n FROM b OFFSET 0) t ON t.id = a.k WHERE a.id IN (1, 2) AND t.n > 0;
--> 1
--> 2
SELECT currval('s');
--> 300
SELECT count(*) FROM (SELECT DISTINCT nextval('s') FROM a LEFT JOIN b ON b.k = a.id) t;
--> 498

-- A hashed subquery evaluates nothing that it would otherwise skip, and stops reading at a match.
SELECT count(*) FROM a WHERE id < 0 OR EXISTS (SELECT FROM b WHERE CASE WHEN a.k <> 0 THEN b.n = 12 / a.k END);
--> 240
SELECT count((SELECT 1 / b.id FROM b WHERE b.n = a.n AND 1 / b.id >= 0)) FROM a;
--> 299
SELECT count((SELECT b.id FROM b WHERE b.n = 12 / a.k)) FROM a;
--> ERROR 22012
WITH RECURSIVE r (i) AS (SELECT 1 FROM a UNION ALL SELECT i + 1 FROM r)
SELECT sum((SELECT i FROM r WHERE i = a.k + 1 LIMIT 1)) FROM a WHERE id < 20;
--> 59

-- The hash table may hold only part of the rows.
SET work_mem = '64kB';
CREATE TABLE wide AS SELECT i, i % 50 AS k, repeat('x', 200) AS pad FROM generate_series(1, 600) i;
--> COUNT 600
SELECT sum(cardinality(x)), sum(x[12]) FROM
    (SELECT ARRAY(SELECT i + length(pad) FROM wide WHERE k = a.id ORDER BY 1) AS x FROM a WHERE id < 60) t;
--> 588|37975
