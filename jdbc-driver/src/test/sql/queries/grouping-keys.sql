CREATE TABLE g (a int, b int);
INSERT INTO g VALUES (1, 2), (3, 4);
--> COUNT 2

-- ROW(a, b) is one key, whereas (a, b) is a list of keys.
SELECT ROW(a, b), count(*) FROM g GROUP BY ROLLUP (ROW(a, b));
--> (1,2)|1
--> (3,4)|1
--> NULL|2
SELECT ROW(a, b), count(*) FROM g GROUP BY ROLLUP ((a, b));
--> (,)|2
--> (1,2)|1
--> (3,4)|1
SELECT ROW(a, b), a FROM g GROUP BY GROUPING SETS ((ROW(a, b), a), a);
--> (1,2)|1
--> (3,4)|3
--> NULL|1
--> NULL|3
SELECT a FROM g GROUP BY ROW(a, b);
--> ERROR 42803
SELECT a, b FROM g GROUP BY ((a), ((b, a)));
--> 1|2
--> 3|4
SELECT a FROM g GROUP BY ((a, b)) IS NULL, (a);
--> 1
--> 3
CREATE VIEW v AS SELECT ROW(a, b)::text AS r, count(*) FROM g GROUP BY CUBE (ROW(a, b));
SELECT pg_get_viewdef('v') ~ 'CUBE\(\(?ROW\(a, b\)';
--> true
-- @reopen
TABLE v;
--> (1,2)|1
--> (3,4)|1
--> NULL|2

-- Volatile select items are separate keys, even if they are written alike.
CREATE SEQUENCE s;
SELECT nextval('s'), nextval('s') FROM g GROUP BY 1, 2, 2 ORDER BY 2;
--> 1|2
--> 3|4
SELECT nextval('s') AS x, nextval('s') AS y, nextval('s') AS z FROM g GROUP BY x, y, z;
--> 5|6|7
--> 8|9|10
SELECT nextval('s'), nextval('s') FROM g GROUP BY ROLLUP (1, 2);
--> 11|12
--> 11|NULL
--> 13|14
--> 13|NULL
--> NULL|NULL
SELECT nextval('s'), nextval('s') FROM g GROUP BY 1;
--> 15|15
--> 16|16
SELECT nextval('s') FROM g GROUP BY 1, nextval('s');
--> 17
--> 18

-- A key beside its conversion is unambiguous if the conversion is never implied.
SELECT coalesce(a::text, 'all'), a + 1 FROM g GROUP BY ROLLUP (a::text, a);
--> 1|2
--> 1|NULL
--> 3|4
--> 3|NULL
--> all|NULL
