-- A refresh that has waited for another reads the changes of that transaction.
a: CREATE TABLE t (x int); CREATE MATERIALIZED VIEW m AS TABLE t
a: BEGIN; INSERT INTO t VALUES (1); REFRESH MATERIALIZED VIEW m
b: REFRESH MATERIALIZED VIEW m
--> b waits
a: COMMIT
--> b: 0
a: TABLE m
--> a: [[1]]
