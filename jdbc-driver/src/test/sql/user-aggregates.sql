CREATE TABLE t (g int, n int, s text);
INSERT INTO t VALUES (1, 2, 'b'), (1, 3, 'a'), (1, NULL, NULL), (1, 3, 'a'), (2, 5, 'c'), (3, NULL, NULL);
--> COUNT 6
CREATE FUNCTION join_step(text, text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT concat_ws(', ', $1, $2) $$;
CREATE FUNCTION times(a int, b int) RETURNS int LANGUAGE plpgsql STRICT AS $$ BEGIN RETURN a * b; END $$;
CREATE FUNCTION weigh(s numeric[], v numeric, w int) RETURNS numeric[] STRICT RETURN ARRAY[s[1] + v * w, s[2] + w];
CREATE FUNCTION ratio(s numeric[]) RETURNS numeric RETURN round(s[1] / nullif(s[2], 0), 2);
CREATE AGGREGATE joined(text) (SFUNC = join_step, STYPE = text);
CREATE AGGREGATE product(int) (SFUNC = times, STYPE = int, PARALLEL = SAFE);
CREATE AGGREGATE weighted(numeric, int) (SFUNC = weigh, STYPE = numeric[], INITCOND = '{0,0}', FINALFUNC = ratio);
CREATE AGGREGATE size(text) (SFUNC = array_append, STYPE = text[], FINALFUNC = cardinality);
SELECT g, joined(s ORDER BY s DESC), joined(DISTINCT s ORDER BY s), product(n), weighted(n, '2'), size(s) FROM t GROUP BY g;
--> 1|, b, a, a|a, b|18|2.67|4
--> 2|c|c|5|5.00|1
--> 3|''|''|NULL|NULL|1
SELECT product(n) FILTER (WHERE g = 2), product(DISTINCT n), pg_typeof(weighted(n, g))::text FROM t HAVING product(n) > 0;
--> 5|30|numeric
SELECT joined(s), product(n), weighted(n, g), size(s) FROM t WHERE false;
--> NULL|NULL|NULL|NULL
SELECT g, n, product(n) OVER (ORDER BY g, n) FROM t;
--> 1|2|2
--> 1|3|18
--> 1|3|18
--> 1|NULL|18
--> 2|5|90
--> 3|NULL|90
SELECT g FROM t WHERE product(n) > 0;
--> ERROR 42803
SELECT g, product(n) FROM t;
--> ERROR 42803
CREATE AGGREGATE bad(int) (SFUNC = times);
--> ERROR 42P13
CREATE AGGREGATE bad(text) (SFUNC = times, STYPE = int);
--> ERROR 42883
CREATE AGGREGATE bad(int) (SFUNC = times, STYPE = int, INITCOND = 'x');
--> ERROR 22P02
CREATE AGGREGATE bad(numeric, int) (SFUNC = weigh, STYPE = numeric[]);
--> ERROR 42P13

CREATE VIEW v AS SELECT product(n) FROM t;
ALTER FUNCTION times RENAME TO multiply;
ALTER AGGREGATE product(int) RENAME TO prod;
COMMENT ON AGGREGATE prod(int) IS 'x';
CREATE OR REPLACE AGGREGATE prod(int) (SFUNC = multiply, STYPE = int, INITCOND = -1);
-- @reopen
SELECT * FROM v;
--> -90
SELECT prokind, prorettype::regtype::text FROM pg_proc WHERE proname = 'weighted';
--> a|numeric
DROP FUNCTION multiply;
--> ERROR 2BP01
DROP FUNCTION prod;
--> ERROR 42809
DROP AGGREGATE multiply(int, int);
--> ERROR 42809
DROP AGGREGATE prod(int);
--> ERROR 2BP01
DROP FUNCTION multiply CASCADE;
SELECT * FROM v;
--> ERROR 42P01

-- Only the state is kept, so the input may exceed the size of any array. A running window continues from its state.
CREATE FUNCTION add_length(total bigint, value text) RETURNS bigint STRICT RETURN total + length(value);
CREATE AGGREGATE total_length(text) (SFUNC = add_length, STYPE = bigint, INITCOND = '0');
SELECT total_length(repeat('x', 100000 + i)) FROM generate_series(1, 1500) i;
--> 151125750
CREATE SEQUENCE steps;
CREATE FUNCTION count_step(bigint, int) RETURNS bigint LANGUAGE sql AS $$ SELECT nextval('steps') $$;
CREATE AGGREGATE last_step(int) (SFUNC = count_step, STYPE = bigint);
SELECT last_step(i) OVER (ORDER BY i) FROM generate_series(1, 4) i;
--> 1
--> 2
--> 3
--> 4
