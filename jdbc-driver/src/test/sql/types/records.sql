-- A NULL field of a row constructor fits the same field of any other row.
VALUES (ROW(NULL, NULL)), (ROW(1, 2)), (NULL);
--> (,)
--> (1,2)
--> NULL
VALUES (ROW(1, ROW(2, NULL))), (ROW(NULL, ROW(NULL, true)));
--> (,"(,t)")
--> (1,"(2,)")
SELECT ROW(1, 2) UNION ALL SELECT ROW(NULL, NULL);
--> (,)
--> (1,2)
SELECT coalesce(ROW(1, 2), ROW(NULL, NULL)), ARRAY[ROW(1, 2), ROW(NULL, 3)], CASE WHEN false THEN ROW(1) ELSE ROW(NULL) END;
--> (1,2)|{"(1,2)","(,3)"}|()

-- An expression that only passes a record on hides its fields.
SELECT (r).f1, (ROW(3, 4)).f2, (json_each('{"a":1}')).key FROM (SELECT ROW(1, 2) r) s;
--> 1|4|a
SELECT (coalesce(ROW(1), ROW(2))).f1;
--> ERROR 42703
SELECT (CASE WHEN true THEN ROW(1) END).*;
--> ERROR 42809
SELECT ((ARRAY[ROW(1)])[1]).f1;
--> ERROR 42703
SELECT ((SELECT ROW(1))).f1;
--> ERROR 42703
SELECT (ROW(ROW(1))).f1.f1;
--> ERROR 42703
SELECT (unnest(ARRAY[ROW(1)])).f1;
--> ERROR 42703
SELECT (max(ROW(1))).f1;
--> ERROR 42703

-- Only the fields of two row constructors are converted.
CREATE TABLE wide (a bigint, b bigint);
INSERT INTO wide VALUES (1, 2);
--> COUNT 1
SELECT wide = ROW(1, 2) FROM wide;
--> ERROR 42804
SELECT wide IN (ROW(1, 2), ROW(2, 3)) FROM wide;
--> ERROR 42804
SELECT wide = ROW(1::bigint, 2::bigint), (a, b) = (1, 2), (a, b) IN ((1, 2), NULL) FROM wide;
--> true|true|true
CREATE FUNCTION outputs(OUT int, OUT numeric) LANGUAGE sql AS 'SELECT (1, 2)';
SELECT * FROM outputs();
--> ERROR 42804
CREATE PROCEDURE callee(INOUT a int) LANGUAGE sql AS 'SELECT 1';
CREATE PROCEDURE caller(a int) LANGUAGE sql AS 'CALL callee(a)';
--> ERROR 0A000

-- A cast to record keeps the comparison by field in IN and IS DISTINCT FROM.
CREATE TABLE pairs (a int PRIMARY KEY, b int);
INSERT INTO pairs VALUES (1, 3), (2, NULL);
--> COUNT 2
SELECT ROW(2, NULL::int)::record IN (ROW(2, NULL::int)), ROW(2, NULL::int)::record NOT IN (ROW(2, 5));
--> NULL|NULL
SELECT a, ROW(a, b) IN (ROW(2, 5)::record, ROW(9, 9)) FROM pairs ORDER BY a;
--> 1|false
--> 2|NULL
SELECT ROW(1, 2)::record IS DISTINCT FROM ROW(1, 2::bigint), ROW(1, 2)::record IN (ROW(1, 2::bigint), ROW(3, 4));
--> false|true
SELECT a, ROW(a, b)::record IN (SELECT a, b FROM pairs), ROW(a, b)::record < ALL (SELECT 2, 0) FROM pairs ORDER BY a;
--> 1|true|true
--> 2|NULL|NULL
SELECT ROW(1, 2)::record IN (SELECT ROW(1, 2));
--> ERROR 42601
SELECT a, pairs BETWEEN ROW(1, 1) AND ROW(2, 9), ROW(a, b)::record BETWEEN ROW(2, 1) AND ROW(3, 9) FROM pairs ORDER BY a;
--> 1|true|false
--> 2|false|true
SELECT a, (a, b) IN (pairs, (9, 9)), (a, b) IN ((2, NULL::int), NULL), (a, b) NOT IN (NULL::pairs, (1, 3)) FROM pairs ORDER BY a;
--> 1|true|NULL|false
--> 2|true|NULL|NULL
