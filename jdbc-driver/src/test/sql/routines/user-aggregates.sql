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

-- Polymorphic aggregates.
CREATE FUNCTION keep(anyelement, anyelement) RETURNS anyelement LANGUAGE sql IMMUTABLE STRICT AS 'SELECT $1';
CREATE FUNCTION head(anycompatiblearray) RETURNS anycompatible LANGUAGE plpgsql AS 'BEGIN RETURN $1[1]; END';
CREATE FUNCTION tally(bigint, anyelement) RETURNS bigint LANGUAGE sql AS 'SELECT $1 + length($2::text)';
CREATE AGGREGATE earliest (anyelement) (SFUNC = keep, STYPE = anyelement);
CREATE AGGREGATE joined (anycompatiblearray) (SFUNC = array_cat, STYPE = anycompatiblearray, INITCOND = '{}');
CREATE AGGREGATE leading_value (anycompatible) (SFUNC = array_append, STYPE = anycompatiblearray, FINALFUNC = head);
CREATE AGGREGATE widths (anyelement) (SFUNC = tally, STYPE = bigint, INITCOND = '0');
CREATE AGGREGATE wrong (anyelement) (SFUNC = array_append, STYPE = anyarray);
--> ERROR 42883
CREATE AGGREGATE wrong (anyelement) (SFUNC = keep, STYPE = int);
--> ERROR 42883
CREATE AGGREGATE wrong (int) (SFUNC = keep, STYPE = anyelement);
--> ERROR 42P13
CREATE TABLE mixed (i int, t varchar(5), d date, n numeric(4, 1), a int[]);
INSERT INTO mixed VALUES (1, NULL, '2020-01-02', 1.5, '{1}'), (2, 'b', '2020-01-01', 2, '{2,3}'), (3, 'c', NULL, NULL, NULL);
--> COUNT 3
CREATE FUNCTION keep(int, int) RETURNS int LANGUAGE sql AS 'SELECT -1';
SELECT earliest(i ORDER BY i DESC), earliest(t ORDER BY i), earliest(d ORDER BY d), earliest(n ORDER BY i), earliest(a ORDER BY i), earliest(mixed ORDER BY i) FROM mixed;
--> 3|b|2020-01-01|1.5|{1}|(1,,2020-01-02,1.5,{1})
SELECT joined(a ORDER BY i), joined(ARRAY[t] ORDER BY i), leading_value(d ORDER BY i), widths(d), widths(i) FROM mixed;
--> {1,2,3}|{NULL,b,c}|2020-01-02|NULL|3
SELECT pg_typeof(earliest(t)), earliest(i), joined(a) FROM mixed WHERE false;
--> character varying|NULL|{}
SELECT i, earliest(t) OVER (ORDER BY i ROWS 1 PRECEDING) FROM mixed ORDER BY i;
--> 1|NULL
--> 2|b
--> 3|b
SELECT earliest('x');
--> ERROR 42804
SELECT leading_value(a) FROM mixed;
--> ERROR 42704
CREATE VIEW earliest_date AS SELECT earliest(d ORDER BY d) FROM mixed;
ALTER FUNCTION head RENAME TO front;
SELECT earliest, (SELECT leading_value(t ORDER BY t) FROM mixed) FROM earliest_date;
--> 2020-01-01|b
SELECT proname, prorettype::regtype, aggtranstype::regtype FROM pg_proc JOIN pg_aggregate ON aggfnoid = oid WHERE proname IN ('earliest', 'joined', 'leading_value', 'widths') ORDER BY 1;
--> earliest|anyelement|anyelement
--> joined|text|text
--> joined|anycompatiblearray|anycompatiblearray
--> leading_value|anycompatible|anycompatiblearray
--> widths|bigint|bigint
DROP FUNCTION keep(anyelement, anyelement);
--> ERROR 2BP01
