-- Application functions, declared in FunctionsTest
SELECT slug('Hello World'), slug(separator => '_', title => 'A B'), slug(NULL), parse_short('7'), upper('a'::varchar);
--> hello-world|a_b|NULL|7|A
SELECT invert_null(NULL), invert_null(1) IS NULL;
--> 0|true
SELECT parse_short('x');
--> ERROR 38000
SELECT parse_short('40000');
--> ERROR 22003
SELECT wrong_class('a');
--> ERROR 38000
SELECT wrong_class(1);
--> ERROR 38000
SELECT wrong_class(current_date);
--> ERROR 38000
SELECT slug('a', nosuch => 'b');
--> ERROR 42883
CREATE TABLE post (title text DEFAULT slug('No Title') CHECK (slug(title) <> 'a-b'));
CREATE UNIQUE INDEX post_slug ON post (slug(title));
INSERT INTO post DEFAULT VALUES;
--> COUNT 1
-- @reopen
INSERT INTO post VALUES ('NO TITLE');
--> ERROR 23505
INSERT INTO post VALUES ('A B');
--> ERROR 23514

-- Size limits
SELECT repeat('x', 1000000000);
--> ERROR 54000
SELECT rpad('x', 100000000);
--> ERROR 54000
SELECT format('%1000000000s', 'x');
--> ERROR 54000
SELECT replace(repeat('x', 100000), 'x', repeat('y', 100000));
--> ERROR 54000
SELECT exp(5000.0);
--> ERROR 54000
SELECT 'a' ~ '(((a{255}){255}){255}){255}';
--> ERROR 2201B
SELECT 'a' ~ (repeat('(', 5000) || repeat(')', 5000));
--> ERROR 2201B

-- Constructs that need backtracking
SELECT 'aa' ~ '(a)\1';
--> ERROR 0A000

-- Each lookaround constraint takes one pass over the text.
SELECT repeat('a', 100000) ~ '(?=(a+)+b)', regexp_count(repeat('a', 100000), '(?<=^a*)(?=(?!a*b)a*$)a');
--> false|100000
SELECT 'a' ~ repeat('(?=a)', 65);
--> ERROR 2201B

-- Unicode case and classes
SELECT upper('é'), initcap('élan vital'), 'É' ILIKE 'é', 'É' ~* 'é', 'é' ~ '^\w$';
--> É|Élan Vital|true|true|true

-- Extensions
SELECT locate('b', 'abab', 3), ucase('a'), space(1) || 'a', ends_with('ab', 'b'), last_day('2024-02-01');
--> 4|A| a|true|2024-02-29
SELECT {fn TIMESTAMPADD(SQL_TSI_MONTH, 1, {ts '2024-01-31 00:00:00'})},
    {fn TIMESTAMPDIFF(SQL_TSI_DAY, {d '2024-02-01'}, {ts '2024-03-01 00:00:00'})};
--> 2024-02-29 00:00:00|29

-- The password hashes cannot be canceled, so their cost is limited.
CREATE EXTENSION pgcrypto;
SELECT crypt('a', gen_salt('bf', 31));
--> ERROR 54000
SELECT crypt('a', '$6$rounds=999999999$salt');
--> ERROR 54000

-- The limits of user-defined operators
CREATE FUNCTION near(int, int) RETURNS bool IMMUTABLE RETURN abs($1 - $2) < 2;
CREATE OPERATOR <~> (FUNCTION = near, LEFTARG = int, RIGHTARG = int);
CREATE OPERATOR = (FUNCTION = near, LEFTARG = int, RIGHTARG = int);
--> ERROR 0A000
CREATE OPERATOR <~~> (FUNCTION = near, LEFTARG = int, RIGHTARG = int, COMMUTATOR = <~~>);
--> ERROR 0A000
CREATE OPERATOR <~~> (FUNCTION = near, LEFTARG = int, RIGHTARG = int, NEGATOR = <>);
--> ERROR 0A000
CREATE OPERATOR ?? (FUNCTION = near, LEFTARG = int, RIGHTARG = int);
--> ERROR 0A000
CREATE AGGREGATE nearest(int) (SFUNC = near, STYPE = int, INITCOND = <);
--> ERROR 0A000
