SET TIME ZONE 'UTC';
SELECT * FROM generate_series(1, 3);
--> 1
--> 2
--> 3
SELECT g FROM generate_series(5, 0, -2) g;
--> 1
--> 3
--> 5
SELECT * FROM generate_series(3, 1);
SELECT * FROM generate_series(1, NULL);
SELECT * FROM generate_series(1, 2, 0);
--> ERROR 22023
SELECT * FROM generate_series(2147483646, 2147483647);
--> 2147483646
--> 2147483647
SELECT * FROM generate_series(-9223372036854775808, 9223372036854775807, 9223372036854775807);
--> -1
--> -9223372036854775808
--> 9223372036854775806
SELECT * FROM generate_series(1, 2, 0.40);
--> 1
--> 1.40
--> 1.80
SELECT * FROM generate_series(1.5, 3);
--> 1.5
--> 2.5
SELECT * FROM generate_series('1', '2');
--> ERROR 42725
SELECT count(*), sum(g), max(n) FROM generate_series(1, 5000) WITH ORDINALITY s (g, n);
--> 5000|12502500|5000
SELECT generate_series(1, 9000000000000) LIMIT 2;
--> 1
--> 2
SELECT g::text FROM generate_series(timestamp '2020-01-31', '2020-04-30', '1 month') g;
--> 2020-01-31 00:00:00
--> 2020-02-29 00:00:00
--> 2020-03-29 00:00:00
--> 2020-04-29 00:00:00
SELECT g::text FROM generate_series(date '2020-01-03', date '2020-01-01', '-1 day') g;
--> 2020-01-01 00:00:00+00
--> 2020-01-02 00:00:00+00
--> 2020-01-03 00:00:00+00
SELECT g::text FROM generate_series(timestamptz '2021-03-27 12:00Z', '2021-03-29', '1 day', 'Europe/Berlin') g;
--> 2021-03-27 12:00:00+00
--> 2021-03-28 11:00:00+00
SELECT * FROM generate_series(now(), now(), '0');
--> ERROR 22023
SELECT * FROM unnest(ARRAY['a', NULL]) WITH ORDINALITY;
--> NULL|2
--> a|1
SELECT * FROM unnest(ARRAY[1, 2], ARRAY['a']) u (x, y);
--> 1|a
--> 2|NULL
SELECT * FROM unnest(NULL::int[]);
SELECT * FROM unnest(1);
--> ERROR 42883
SELECT * FROM upper('a') WITH ORDINALITY;
--> A|1
SELECT * FROM generate_subscripts(ARRAY[5, 6], 1, true) WITH ORDINALITY;
--> 1|2
--> 2|1
SELECT * FROM generate_subscripts(ARRAY[5], 2);
SELECT * FROM string_to_table('a,b,c', ',', 'b');
--> NULL
--> a
--> c
SELECT * FROM string_to_table(NULL, ',');
SELECT * FROM regexp_split_to_table('a  b', ' +');
--> a
--> b

-- Lateral calls and the select list
CREATE TABLE t (id int PRIMARY KEY, a int[]);
INSERT INTO t VALUES (1, '{1,2}'), (2, '{}'), (3, NULL), (4, '{2}');
--> COUNT 4
SELECT id, x FROM t, unnest(a) x;
--> 1|1
--> 1|2
--> 4|2
SELECT id, x, n FROM t LEFT JOIN LATERAL unnest(a) WITH ORDINALITY u (x, n) ON x > 1;
--> 1|2|2
--> 2|NULL|NULL
--> 3|NULL|NULL
--> 4|2|1
SELECT id, (SELECT sum(x) FROM unnest(a) x) FROM t;
--> 1|3
--> 2|NULL
--> 3|NULL
--> 4|2
SELECT id FROM t WHERE EXISTS (SELECT FROM unnest(a) x WHERE x = id);
--> 1
SELECT id, unnest(a) + 1 FROM t;
--> 1|2
--> 1|3
--> 4|3
SELECT id, unnest(a), generate_series(1, id) FROM t;
--> 1|1|1
--> 1|2|NULL
--> 2|NULL|1
--> 2|NULL|2
--> 3|NULL|1
--> 3|NULL|2
--> 3|NULL|3
--> 4|2|1
--> 4|NULL|2
--> 4|NULL|3
--> 4|NULL|4
SELECT generate_series(1, generate_series(1, 2));
--> 1
--> 1
--> 2
SELECT DISTINCT unnest(a) FROM t ORDER BY 1 DESC;
--> 2
--> 1
SELECT unnest(a) AS x, count(*) FROM t GROUP BY x;
--> 1|1
--> 2|2
SELECT unnest(array_agg(id)) FROM t;
--> 1
--> 2
--> 3
--> 4
SELECT * FROM generate_series(1, 2) a, generate_series(a, 2) b, generate_series(a, b) c;
--> 1|1|1
--> 1|2|1
--> 1|2|2
--> 2|2|2
SELECT 1 WHERE generate_series(1, 2) = 1;
--> ERROR 0A000
SELECT sum(generate_series(1, 2));
--> ERROR 0A000
SELECT CASE WHEN true THEN generate_series(1, 2) END;
--> ERROR 0A000
INSERT INTO t SELECT generate_series(5, 9);
--> COUNT 5
