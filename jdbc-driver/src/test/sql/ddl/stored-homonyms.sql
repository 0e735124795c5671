-- Stored SQL distinguishes tables of different schemas that have the same name.
CREATE SCHEMA s;
CREATE TABLE t (a int, b int);
CREATE TABLE s.t (a int, c int, spare int);
INSERT INTO t VALUES (1, 2), (5, 6);
--> COUNT 2
INSERT INTO s.t VALUES (1, 3), (7, 8);
--> COUNT 2
CREATE VIEW missing AS SELECT c FROM s.t WHERE NOT EXISTS (SELECT FROM public.t WHERE public.t.a = s.t.a);
CREATE VIEW joined AS SELECT s.t.a, b, to_jsonb(s.t.*) AS j, ROW(public.t.*)::text AS r FROM s.t JOIN t ON s.t.a = public.t.a;
CREATE VIEW hidden AS SELECT (SELECT max(t.a) FROM s.t t WHERE t.a < public.t.b), t FROM t;
CREATE VIEW aliased AS SELECT b FROM (s.t JOIN public.t ON c = 3) j;
CREATE FUNCTION copy() RETURNS int BEGIN ATOMIC UPDATE t SET b = s.t.c FROM s.t WHERE s.t.a = public.t.a RETURNING public.t.b; END;
TABLE missing;
--> 8
SELECT pg_get_viewdef('missing');
-->  SELECT c\n   FROM s.t\n  WHERE (NOT (EXISTS ( SELECT\n           FROM t t_1\n          WHERE (t_1.a = t.a))));
ALTER TABLE s.t DROP spare;
CREATE VIEW starred (p, q, r, s) AS SELECT * FROM t, s.t WHERE b = 2 AND c = 3;
ALTER TABLE s.t RENAME TO u;
-- @reopen
TABLE missing;
--> 8
TABLE joined;
--> 1|2|{"a": 1, "c": 3}|(1,2)
TABLE hidden;
--> 1|(1,2)
--> 1|(5,6)
TABLE aliased;
--> 2
--> 6
TABLE starred;
--> 1|2|1|3
SELECT copy();
--> 3
SELECT pg_get_viewdef('joined');
-->  SELECT u.a,\n    t.b,\n    to_jsonb(u.*) AS j,\n    (ROW(t.a, t.b))::text AS r\n   FROM (s.u\n     JOIN t ON ((u.a = t.a)));
SELECT pg_get_function_sqlbody('copy'::regproc);
--> BEGIN ATOMIC\n UPDATE t SET b = u.c\n    FROM s.u\n   WHERE (u.a = t.a)\n   RETURNING t.b;\nEND
