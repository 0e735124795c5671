-- ROWS FROM pads the shorter results with NULL.
CREATE TABLE pair (a int, b int);
INSERT INTO pair VALUES (1, 2);
--> COUNT 1
CREATE FUNCTION pairs() RETURNS SETOF pair LANGUAGE sql AS 'SELECT * FROM pair';
CREATE FUNCTION same(int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT $1';
SELECT * FROM ROWS FROM (generate_series(1, 3), unnest(ARRAY['a', 'b'], ARRAY[1.5]), upper('x'), json_each('{"k":1}')) WITH ORDINALITY;
--> 1|a|1.5|X|k|1|1
--> 2|b|NULL|NULL|NULL|NULL|2
--> 3|NULL|NULL|NULL|NULL|NULL|3
SELECT t FROM ROWS FROM (generate_series(1, 2)) t;
--> 1
--> 2
SELECT t, generate_series, lower FROM ROWS FROM (generate_series(1, 2), lower('A')) t;
--> (1,a)|1|a
--> (2,)|2|NULL
SELECT * FROM pair, ROWS FROM (generate_series(a, b), generate_series(1, a)) x (p, q);
--> 1|2|1|1
--> 1|2|2|NULL
SELECT * FROM ROWS FROM (jsonb_to_recordset('[{"a":1},{"a":2,"b":"x"}]') AS (a int, b text)) WITH ORDINALITY;
--> 1|NULL|1
--> 2|x|2
SELECT t FROM ROWS FROM (json_to_record('{"a":1}') AS (a int)) t;
--> (1)
SELECT * FROM ROWS FROM (json_to_record('{"a":1}')) AS t (a int);
--> 1
SELECT * FROM ROWS FROM (generate_series(1, 2), sum(1));
--> ERROR 42803
SELECT * FROM ROWS FROM (generate_series(1, 2) AS (a int));
--> ERROR 42601
SELECT * FROM ROWS FROM (json_to_record('{}'), generate_series(1, 2));
--> ERROR 42601
SELECT * FROM ROWS FROM (json_to_record('{}'), generate_series(1, 2)) AS t (a int);
--> ERROR 42601
CREATE VIEW zipped AS SELECT * FROM ROWS FROM (pairs(), same(3), json_to_record('{"n":5}') AS (n int), generate_series(1, 2)) WITH ORDINALITY z (a, b, c);
SELECT replace(pg_get_viewdef('zipped'), E'\n', '');
-->  SELECT a,    b,    c,    n,    generate_series,    ordinality   FROM ROWS FROM(pairs(), same(3), json_to_record('{"n":5}'::json) AS (n integer), generate_series(1, 2)) WITH ORDINALITY z(a, b, c, n, generate_series, ordinality);
ALTER FUNCTION pairs RENAME TO all_pairs;
SELECT * FROM zipped;
--> 1|2|3|5|1|1
--> NULL|NULL|NULL|NULL|2|2
DROP FUNCTION all_pairs;
--> ERROR 2BP01
