-- A number must fit its template.
SELECT to_number('12345678.90', '9999.99');
--> ERROR 22003
SELECT to_number('1,234,567.89', '999G999D99');
--> ERROR 22003
SELECT to_number('-999.99', 'S999.99'), to_number('1234', '999'), to_number('.5', '.9'), to_number('1234', '99V99');
--> -999.99|123|0.5|12.340000000000000000
-- A floating-point value keeps its sign when it rounds to zero.
SELECT to_char(-0.004::float8, 'FM990.00'), to_char(-0.004, 'FM990.00');
--> -0.00|0.00
-- An empty path selects the whole value.
SELECT jsonb_extract_path_text('{"a":1}', VARIADIC string_to_array('', '.'));
--> {"a": 1}
-- NTILE starts at the first row with an argument.
SELECT ntile(nullif(n, 1)) OVER (PARTITION BY p ORDER BY n) FROM generate_series(1, 2) p, generate_series(1, 4) n
    ORDER BY p, n;
--> NULL
--> 1
--> 1
--> 2
--> NULL
--> 1
--> 1
--> 2
-- A floating-point frame bound overflows to infinity, which excludes NaN.
SELECT count(*) OVER (ORDER BY x RANGE BETWEEN CURRENT ROW AND 1e308 FOLLOWING),
    count(*) OVER (ORDER BY x DESC RANGE BETWEEN 1e308 PRECEDING AND 1e308 FOLLOWING)
    FROM unnest('{-inf,-1e308,1e308,inf,nan}'::float8[]) x ORDER BY x;
--> 1|1
--> 1|2
--> 2|2
--> 1|1
--> 1|1
