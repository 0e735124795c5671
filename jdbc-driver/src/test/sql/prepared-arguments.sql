-- The arguments of EXECUTE are scalar expressions that are converted by assignment casts.
CREATE TABLE items (id int);
CREATE SEQUENCE numbers;
CREATE TYPE pair AS (a int, b text);
CREATE FUNCTION twice(n int) RETURNS int RETURN n * 2;
PREPARE add (int) AS INSERT INTO items VALUES ($1) RETURNING id;
EXECUTE add (1.6);
--> 2
EXECUTE add ('3');
--> 3
EXECUTE add (NULL);
--> NULL
EXECUTE add (twice(4));
--> 8
EXECUTE add (nextval('numbers'));
--> 1
EXECUTE add (true);
--> ERROR 42804
EXECUTE add ('3'::text);
--> ERROR 42804
EXECUTE add (count(*));
--> ERROR 42803
EXECUTE add (rank() OVER ());
--> ERROR 42P20
EXECUTE add (generate_series(1, 2));
--> ERROR 0A000
EXECUTE add ((SELECT 1));
--> ERROR 0A000
SELECT count(*) FROM items;
--> 5
PREPARE containers (int[], pair, text) AS SELECT $1::text, ($2).b, $3;
EXECUTE containers ('{1}', '(1,x)', 1.50);
--> {1}|x|1.50
EXECUTE containers (ARRAY[1.5], ROW(1, 'y'), true);
--> {2}|y|true
EXECUTE containers (ARRAY[true], NULL, NULL);
--> ERROR 42804
PREPARE objects (regclass, regtype) AS SELECT $1::text, $2::text;
EXECUTE objects ('items', 'int4');
--> items|integer
EXECUTE objects ('items'::text, 25);
--> items|text
EXECUTE objects ('missing', NULL);
--> ERROR 42P01
-- The type unknown leaves a parameter's type to be inferred.
PREPARE inferred (unknown, int) AS SELECT $1 + 1, $2;
EXECUTE inferred ('1', 5);
--> 2|5
