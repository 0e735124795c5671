-- A correlated aggregate fails only for the groups that an outer row uses.
CREATE TABLE o (k int);
CREATE TABLE i (k int, v int, f float8);
INSERT INTO o SELECT generate_series(1, 200);
--> COUNT 200
INSERT INTO i SELECT n % 150, n, n FROM generate_series(1, 600) n;
--> COUNT 600
SELECT sum(s), count(s) FROM (SELECT (SELECT sum(f * 2) FROM i WHERE i.k = o.k) s FROM o) q;
--> 357600.0|149
INSERT INTO i VALUES (-1, 0, 1e308), (-1, 0, 1e308);
--> COUNT 2
SELECT sum(s), count(s), sum(c) FROM (
    SELECT (SELECT sum(f) FROM i WHERE i.k = o.k) s, (SELECT count(1000 / v) FROM i WHERE i.k = o.k) c FROM o) q;
--> 178800.0|149|596
SELECT sum(s) FROM o, LATERAL (SELECT sum(1000 / v) s FROM i WHERE i.k = o.k + 1) q;
--> 5646
SELECT k, (SELECT sum(1000 / v) FROM i WHERE i.k = o.k) FROM o ORDER BY k LIMIT 2;
--> 1|1011
--> 2|511
WITH m AS MATERIALIZED (SELECT * FROM i) SELECT sum((SELECT sum(1000 / v) FROM m WHERE m.k = o.k)) FROM o;
--> 6657
WITH m AS MATERIALIZED (SELECT k, 1000 / v AS v FROM i) SELECT sum((SELECT sum(v + 1) FROM m WHERE m.k = o.k)) FROM o;
--> ERROR 22012
INSERT INTO o VALUES (-1);
--> COUNT 1
SELECT sum((SELECT sum(f) FROM i WHERE i.k = o.k)) FROM o;
--> ERROR 22003
SELECT sum((SELECT sum(1000 / v) FROM i WHERE i.k = o.k)) FROM o;
--> ERROR 22012
