-- A function call ignores parameters of type void.
CREATE FUNCTION f(a int, OUT b int) LANGUAGE sql AS 'SELECT a';
PREPARE items(void, int) AS SELECT f($1, $2), abs($2, $1), count($1, $2), generate_series($1, 1, $2);
EXECUTE items(NULL, 2);
--> 2|2|1|1
--> 2|2|1|2
PREPARE sources(void) AS SELECT * FROM ROWS FROM (f($1, 1), abs(2, $1)), f($1, a => 3) g;
EXECUTE sources(NULL);
--> 1|2|3
PREPARE named(void) AS SELECT f(a => $1);
--> ERROR 42883
PREPARE construct(void) AS SELECT coalesce($1, 1);
--> ERROR 42804
-- CALL also counts the OUT parameters of a function.
CALL f(1, NULL);
--> ERROR 42809
CALL f(1);
--> ERROR 42883
