-- A LATERAL item in a join with an alias sees the items before that join.
CREATE TABLE a (v int);
INSERT INTO a VALUES (1), (2), (3);
--> COUNT 3
SELECT a.v, sum(z) FROM a, (a b JOIN LATERAL (SELECT a.v * b.v AS z) l ON true) j GROUP BY 1 ORDER BY 1;
--> 1|6
--> 2|12
--> 3|18
SELECT a.v, count(n) FROM a LEFT JOIN (generate_series(2, a.v) n JOIN a b ON b.v = n) j ON true GROUP BY 1 ORDER BY 1;
--> 1|0
--> 2|1
--> 3|2
SELECT (SELECT max(z) FROM a, (a b JOIN LATERAL (SELECT a.v AS z) l ON true) j) FROM a WHERE v = 1;
--> 3
-- Its other items and its condition see only the enclosing query.
SELECT (SELECT max(z) FROM a, (a b JOIN (SELECT a.v AS z) l ON b.v = a.v) j) FROM a WHERE v = 1;
--> 1
SELECT count(*) FROM a, (a b JOIN a c ON b.v = a.v) j;
--> ERROR 42P01
CREATE VIEW products AS SELECT z FROM a, (a b JOIN LATERAL (SELECT a.v * b.v AS z) l ON true) j;
ALTER TABLE a RENAME v TO w;
SELECT sum(z) FROM products;
--> 36
