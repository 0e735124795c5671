-- Simple conditions run before a stored function, wherever they are written.
CREATE TABLE t (id int PRIMARY KEY, kind int, s text);
INSERT INTO t VALUES (1, 1, '5'), (2, 2, 'x'), (3, 1, '0');
--> COUNT 3
CREATE FUNCTION positive(s text) RETURNS bool STABLE LANGUAGE plpgsql AS 'BEGIN RETURN s::int > 0; END';
CREATE VIEW v AS SELECT * FROM t WHERE positive(s);
SELECT id FROM t WHERE positive(s) AND kind = 1;
--> 1
SELECT id FROM v WHERE kind = 1;
--> 1
SELECT id FROM (SELECT * FROM t LIMIT 5) q WHERE positive(s) AND kind = 1;
--> 1
SELECT a.id FROM t a JOIN t b ON positive(a.s || b.id) AND a.kind < b.kind;
--> 1
--> 3
UPDATE t SET s = '6' WHERE positive(s) AND kind = 1;
--> COUNT 1
-- A condition that can fail stays behind a security barrier.
CREATE VIEW hidden WITH (security_barrier) AS SELECT * FROM t WHERE kind = 1 AND positive(s);
SELECT id FROM hidden WHERE 12 / s::int = 2;
--> 1
