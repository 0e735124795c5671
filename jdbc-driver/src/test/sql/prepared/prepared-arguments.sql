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

-- A declared type follows its definition.
CREATE TYPE stage AS ENUM ('new', 'paid');
CREATE TYPE growing AS (a int);
PREPARE later (stage) AS SELECT $1, $1 > 'paid';
PREPARE as_json (growing) AS SELECT to_json($1);
EXECUTE later ('new');
--> new|false
ALTER TYPE stage ADD VALUE 'checked' BEFORE 'paid';
ALTER TYPE stage RENAME VALUE 'new' TO 'open';
ALTER TYPE growing ADD ATTRIBUTE b int;
EXECUTE later ('checked');
--> checked|false
EXECUTE later ('new');
--> ERROR 22P02
EXECUTE as_json ('(1,2)');
--> {"a":1,"b":2}

-- These places give a parameter no type.
PREPARE untyped AS SELECT $1 IS NULL;
--> ERROR 42P18
PREPARE untyped AS SELECT concat('a', $1);
--> ERROR 42P18
PREPARE untyped AS SELECT json_build_object('a', $1);
--> ERROR 42P18
PREPARE untyped AS SELECT count($1);
--> ERROR 42P18
PREPARE untyped AS SELECT 1 = $1 OR $1 IS NULL, format($2, 1), $3;
EXECUTE untyped (1, '%s', 'a');
--> true|1|a
PREPARE typeless AS SELECT json_object_agg('a', $1);
--> ERROR 42P18
