-- Statements that differ only in literals. From the fourth of each shape on, they may share a generic plan.
CREATE TABLE t (id int PRIMARY KEY, n numeric(6, 2), r real, s varchar(5), c char(3), d date);

INSERT INTO t VALUES (1, 1.50, 0.1, 'a', 'a', '2020-01-01'), (2, 2.25, 0.5, 'b ', 'b', '2020-01-02'), (3, 3, 3, 'it''s', 'c', '2999-01-01');
--> COUNT 3

SELECT id + 1 FROM t WHERE id = 2;
--> 3

SELECT id + 2 FROM t WHERE id = 2;
--> 4

SELECT id + 3 FROM t WHERE id = 2;
--> 5

SELECT id + 4 FROM t WHERE id = 2;
--> 6

SELECT id + 2147483647 FROM t WHERE id = 2;
--> ERROR 22003

SELECT id + 2147483648 FROM t WHERE id = 2;
--> 2147483650

SELECT id + 5000000000 FROM t WHERE id = 2;
--> 5000000002

SELECT n * 1.5 FROM t WHERE n >= 1.5 ORDER BY id;
--> 2.250
--> 3.375
--> 4.500

SELECT n * 2.5 FROM t WHERE n >= 2.5 ORDER BY id;
--> 7.500

SELECT n * 0.25 FROM t WHERE n >= 0.25 ORDER BY id;
--> 0.3750
--> 0.5625
--> 0.7500

SELECT n * 2.250 FROM t WHERE n >= 2.250 ORDER BY id;
--> 5.06250
--> 6.75000

SELECT n * 2.251 FROM t WHERE n >= 2.251 ORDER BY id;
--> 6.75300

SELECT id FROM t WHERE r IN (0.2, 0.5) ORDER BY id;
--> 2

SELECT id FROM t WHERE r IN (0.3, 0.5) ORDER BY id;
--> 2

SELECT id FROM t WHERE r IN (0.4, 0.5) ORDER BY id;
--> 2

SELECT id FROM t WHERE r IN (0.1, 0.5) ORDER BY id;
--> 1
--> 2

SELECT id FROM t WHERE s = 'x';

SELECT id FROM t WHERE s = 'y';

SELECT id FROM t WHERE s = 'z';

SELECT id FROM t WHERE s = 'b';

SELECT id FROM t WHERE s = 'b ';
--> 2

SELECT id FROM t WHERE s = 'it''s';
--> 3

SELECT id FROM t WHERE s = 'too long';

SELECT id FROM t WHERE c = 'x';

SELECT id FROM t WHERE c = 'y';

SELECT id FROM t WHERE c = 'z';

SELECT id FROM t WHERE c = 'b  ';
--> 2

SELECT id FROM t WHERE id = '1';
--> 1

SELECT id FROM t WHERE id = '2';
--> 2

SELECT id FROM t WHERE id = '3';
--> 3

SELECT id FROM t WHERE id = '99999999999';
--> ERROR 22003

SELECT id FROM t WHERE id = 'x';
--> ERROR 22P02

SELECT id FROM t WHERE d > '2001-01-01' ORDER BY id;
--> 1
--> 2
--> 3

SELECT id FROM t WHERE d > '2002-01-01' ORDER BY id;
--> 1
--> 2
--> 3

SELECT id FROM t WHERE d > '2003-01-01' ORDER BY id;
--> 1
--> 2
--> 3

SELECT id FROM t WHERE d > '2020-01-01' ORDER BY id;
--> 2
--> 3

SELECT id FROM t WHERE d > 'today' ORDER BY id;
--> 3

SELECT id FROM t WHERE d > '2020-02-30' ORDER BY id;
--> ERROR 22008

SELECT id + 2 AS x FROM t WHERE id = 1 GROUP BY ROLLUP (id, id + 1) ORDER BY x;
--> 3
--> 3
--> NULL

SELECT id + 3 AS x FROM t WHERE id = 1 GROUP BY ROLLUP (id, id + 1) ORDER BY x;
--> 4
--> 4
--> NULL

SELECT id + 4 AS x FROM t WHERE id = 1 GROUP BY ROLLUP (id, id + 1) ORDER BY x;
--> 5
--> 5
--> NULL

SELECT id + 5 AS x FROM t WHERE id = 1 GROUP BY ROLLUP (id, id + 1) ORDER BY x;
--> 6
--> 6
--> NULL

SELECT id + 1 AS x FROM t WHERE id = 1 GROUP BY ROLLUP (id, id + 1) ORDER BY x;
--> 2
--> NULL
--> NULL

SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.id = a.id - 5);
--> 0

SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.id = a.id - 4);
--> 0

SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.id = a.id - 3);
--> 0

SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.id = a.id - 2);
--> 1

SELECT count(*) FROM t a WHERE EXISTS (SELECT FROM t b WHERE b.id = a.id - 1);
--> 2

UPDATE t SET s = 'p' WHERE id = 1 RETURNING s;
--> p

UPDATE t SET s = 'q' WHERE id = 1 RETURNING s;
--> q

UPDATE t SET s = 'r' WHERE id = 1 RETURNING s;
--> r

UPDATE t SET s = 's' WHERE id = 1 RETURNING s;
--> s

UPDATE t SET s = 'too long' WHERE id = 1 RETURNING s;
--> ERROR 22001

ALTER TABLE t ALTER s TYPE int USING 0;

UPDATE t SET s = 't' WHERE id = 1 RETURNING s;
--> ERROR 22P02

UPDATE t SET s = '7' WHERE id = 1 RETURNING s;
--> 7

SELECT id + 1 AS x, id + 2 FROM t WHERE id = 1 GROUP BY ROLLUP (id, x);
--> 2|3
--> NULL|3
--> NULL|NULL

SELECT id + 1 AS x, id + 3 FROM t WHERE id = 1 GROUP BY ROLLUP (id, x);
--> 2|4
--> NULL|4
--> NULL|NULL

SELECT id + 1 AS x, id + 4 FROM t WHERE id = 1 GROUP BY ROLLUP (id, x);
--> 2|5
--> NULL|5
--> NULL|NULL

SELECT id + 1 AS x, id + 5 FROM t WHERE id = 1 GROUP BY ROLLUP (id, x);
--> 2|6
--> NULL|6
--> NULL|NULL

SELECT id + 1 AS x, id + 1 FROM t WHERE id = 1 GROUP BY ROLLUP (id, x);
--> 2|2
--> NULL|NULL
--> NULL|NULL

SELECT id + 1, id + 5 FROM t WHERE id = '1' GROUP BY 1, 2 HAVING id + 5 > 0 ORDER BY 2, 1;
--> 2|6

SELECT id + 2, id + 5 FROM t WHERE id = '1' GROUP BY 1, 2 HAVING id + 5 > 0 ORDER BY 2, 1;
--> 3|6

SELECT id + 3, id + 5 FROM t WHERE id = '1' GROUP BY 1, 2 HAVING id + 5 > 0 ORDER BY 2, 1;
--> 4|6

SELECT id + 4, id + 5 FROM t WHERE id = '1' GROUP BY 1, 2 HAVING id + 5 > 0 ORDER BY 2, 1;
--> 5|6

SELECT id + 5, id + 5 FROM t WHERE id = '1' GROUP BY 1, 2 HAVING id + 5 > 0 ORDER BY 2, 1;
--> 6|6

SELECT id * 2, length('12') FROM t WHERE id = '1' ORDER BY 1;
--> 2|2

SELECT id * 2, length('12') FROM t WHERE id = '2' ORDER BY 1;
--> 4|2

SELECT id * 2, length('12') FROM t WHERE id = '3' ORDER BY 1;
--> 6|2

SELECT id * 2, length('12') FROM t WHERE id = '4' ORDER BY 1;

SELECT id * 2, length('12') FROM t WHERE id = ' 1' ORDER BY 1;
--> 2|2

SELECT id * 2, length('12') FROM t WHERE id = '-1' ORDER BY 1;

SELECT id * 2, length('12') FROM t WHERE id = '1.5' ORDER BY 1;
--> ERROR 22P02

SELECT id * 2, length('12') FROM t WHERE id = '3000000000' ORDER BY 1;
--> ERROR 22003

-- An inserted literal is converted as if it were planned, and a bad one consumes no sequence value.
CREATE TABLE inserted (id serial, i smallint, n numeric(4, 1), s varchar(3), d date, a int[]);
INSERT INTO inserted (i, n, s, d, a) VALUES (1, 1.25, 's1', '2020-01-01', ARRAY[1, 2]) RETURNING *, 9;
--> 1|1|1.3|s1|2020-01-01|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (2, 2.25, 's2', '2020-01-02', ARRAY[1, 2]) RETURNING *, 9;
--> 2|2|2.3|s2|2020-01-02|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (3, 3.25, 's3', '2020-01-03', ARRAY[1, 2]) RETURNING *, 9;
--> 3|3|3.3|s3|2020-01-03|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (4, 4.25, 's4', '2020-01-04', ARRAY[1, 2]) RETURNING *, 9;
--> 4|4|4.3|s4|2020-01-04|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (5, 5.25, 's5', '2020-01-05', ARRAY[1, 2]) RETURNING *, 9;
--> 5|5|5.3|s5|2020-01-05|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (40000, 1.5, 'a', '2020-01-01', ARRAY[1, 2]) RETURNING *, 9;
--> ERROR 22003
INSERT INTO inserted (i, n, s, d, a) VALUES (1, 1000.5, 'a', '2020-01-01', ARRAY[1, 2]) RETURNING *, 9;
--> ERROR 22003
INSERT INTO inserted (i, n, s, d, a) VALUES (1, 1.5, 'long', '2020-01-01', ARRAY[1, 2]) RETURNING *, 9;
--> ERROR 22001
INSERT INTO inserted (i, n, s, d, a) VALUES (1, 1.5, 'a', '2020-02-30', ARRAY[1, 2]) RETURNING *, 9;
--> ERROR 22008
INSERT INTO inserted (i, n, s, d, a) VALUES (2.5, 1, 12, 'epoch', ARRAY[1, 2]) RETURNING *, 9;
--> 6|3|1.0|12|1970-01-01|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES ('7', '0.05', 'ab   ', 'Jan 8 1999', ARRAY[1, 2]) RETURNING *, 9;
--> 7|7|0.1|'ab '|1999-01-08|{1,2}|9
INSERT INTO inserted (i, n, s, d, a) VALUES (8, 0.04, 'abc  ', '1999-01-08 23:59', ARRAY[1, 2]) RETURNING *, 9;
--> 8|8|0.0|abc|1999-01-08|{1,2}|9

-- A cast treats a string literal differently from a parameter.
CREATE DOMAIN short AS varchar(3);
INSERT INTO inserted (s) VALUES ('a'::short) RETURNING s;
--> a
INSERT INTO inserted (s) VALUES ('b'::short) RETURNING s;
--> b
INSERT INTO inserted (s) VALUES ('c'::short) RETURNING s;
--> c
INSERT INTO inserted (s) VALUES ('abcd'::short) RETURNING s;
--> abc
SELECT count(*) FROM inserted WHERE s = 'a'::short;
--> 1
SELECT count(*) FROM inserted WHERE s = 'b'::short;
--> 1
SELECT count(*) FROM inserted WHERE s = 'c'::short;
--> 1
SELECT count(*) FROM inserted WHERE s = 'abcd'::short;
--> 2
INSERT INTO inserted (d) VALUES ('2020-01-01'::text::date);
--> COUNT 1
INSERT INTO inserted (d) VALUES ('2020-01-02'::text::date);
--> COUNT 1
INSERT INTO inserted (d) VALUES ('2020-01-03'::text::date);
--> COUNT 1
INSERT INTO inserted (d) VALUES ('today'::text::date);
--> COUNT 1
INSERT INTO inserted (s) VALUES (CAST('1' AS short)) RETURNING s;
--> 1
INSERT INTO inserted (s) VALUES (CAST('2' AS short)) RETURNING s;
--> 2
INSERT INTO inserted (s) VALUES (CAST('3' AS short)) RETURNING s;
--> 3
INSERT INTO inserted (s) VALUES (CAST('1234' AS short)) RETURNING s;
--> 123
INSERT INTO inserted (s) VALUES (('1')::short) RETURNING s;
--> 1
INSERT INTO inserted (s) VALUES (('2')::short) RETURNING s;
--> 2
INSERT INTO inserted (s) VALUES (('3')::short) RETURNING s;
--> 3
INSERT INTO inserted (s) VALUES (('1234')::short) RETURNING s;
--> 123
INSERT INTO inserted (s) VALUES (short('1')) RETURNING s;
--> 1
INSERT INTO inserted (s) VALUES (short('2')) RETURNING s;
--> 2
INSERT INTO inserted (s) VALUES (short('3')) RETURNING s;
--> 3
INSERT INTO inserted (s) VALUES (short('1234')) RETURNING s;
--> 123
SELECT CAST('1' AS short);
--> 1
SELECT CAST('2' AS short);
--> 2
SELECT CAST('3' AS short);
--> 3
SELECT CAST('1234' AS short);
--> 123
SELECT ('1')::short;
--> 1
SELECT ('2')::short;
--> 2
SELECT ('3')::short;
--> 3
SELECT ('1234')::short;
--> 123
SELECT short('1');
--> 1
SELECT short('2');
--> 2
SELECT short('3');
--> 3
SELECT short('1234');
--> 123

-- A literal has a type of its own in each comparison.
SELECT id FROM t WHERE id = 1 AND '2020-01-01 01:00' BETWEEN d AND d + time '03:00';
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 02:00' BETWEEN d AND d + time '03:00';
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 03:00' BETWEEN d AND d + time '03:00';
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 04:00' BETWEEN d AND d + time '03:00';
SELECT id FROM t WHERE id = 1 AND '2020-01-01 01:00' IN (d, d + time '03:00');
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 02:00' IN (d, d + time '03:00');
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 03:00' IN (d, d + time '03:00');
--> 1
SELECT id FROM t WHERE id = 1 AND '2020-01-01 04:00' IN (d, d + time '03:00');
--> 1
