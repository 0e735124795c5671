-- Name scopes, joins, LATERAL and functions in FROM.
CREATE TABLE d (id INT PRIMARY KEY, name TEXT NOT NULL, cap INT);
CREATE TABLE e (id INT PRIMARY KEY, d INT, name VARCHAR(9), pay INT, boss BIGINT);
CREATE TABLE nothing (x INT);
INSERT INTO d VALUES (1, 'dev', 50), (2, 'ops', NULL), (3, 'law', 0);
--> COUNT 3
INSERT INTO e VALUES (1, 1, 'ann', 30, NULL), (2, 1, 'bob', 20, 1), (3, 2, 'cy', 20, 1), (4, NULL, 'di', NULL, 3), (5, 2, NULL, 10, 3);
--> COUNT 5
CREATE TABLE rain (wk INT PRIMARY KEY, mm INT);
CREATE TABLE sun (wk BIGINT PRIMARY KEY, hrs INT);
CREATE TABLE wind (wk INT PRIMARY KEY, kn INT);
INSERT INTO rain VALUES (21, 8), (24, 2);
--> COUNT 2
INSERT INTO sun VALUES (22, 40), (25, 44);
--> COUNT 2
INSERT INTO wind VALUES (23, 15), (24, 16), (25, 17);
--> COUNT 3
SELECT * FROM rain NATURAL FULL JOIN sun NATURAL FULL JOIN wind;
--> 21|8|NULL|NULL
--> 22|NULL|40|NULL
--> 23|NULL|NULL|15
--> 24|2|NULL|16
--> 25|NULL|44|17
SELECT wk, kn FROM rain FULL JOIN sun USING (wk) FULL JOIN wind USING (wk) WHERE wk > 21 ORDER BY wk;
--> 22|NULL
--> 23|15
--> 24|16
--> 25|17
SELECT wk, count(*) FROM rain FULL JOIN sun USING (wk) JOIN wind USING (wk) GROUP BY wk;
--> 24|1
--> 25|1
SELECT wk, rain.wk, sun.wk, wind.* FROM rain FULL JOIN (sun RIGHT JOIN wind USING (wk)) USING (wk);
--> 21|21|NULL|NULL|NULL
--> 23|NULL|NULL|23|15
--> 24|24|NULL|24|16
--> 25|NULL|25|25|17
SELECT wk FROM rain FULL JOIN sun USING (wk) GROUP BY rain.wk, sun.wk;
--> 21
--> 22
--> 24
--> 25
SELECT wk, (SELECT count(*) FROM e WHERE pay < wk) FROM rain FULL JOIN sun USING (wk);
--> 21|3
--> 22|3
--> 24|3
--> 25|3
SELECT wk FROM rain JOIN sun USING (wk), wind;
--> ERROR 42702
SELECT * FROM rain CROSS JOIN sun JOIN wind USING (wk);
--> ERROR 42702
SELECT * FROM rain JOIN sun USING (wk, wk);
--> ERROR 42701
SELECT * FROM rain JOIN sun USING (mm);
--> ERROR 42703
SELECT * FROM rain NATURAL LEFT JOIN nothing;
--> 21|8|NULL
--> 24|2|NULL
SELECT j.* FROM (rain JOIN wind USING (wk)) j;
--> 24|2|16
SELECT * FROM d JOIN (SELECT 'x' AS id) s USING (id);
--> ERROR 42883
SELECT * FROM d, d;
--> ERROR 42712
SELECT d.id FROM d x;
--> ERROR 42P01
SELECT public.d.id FROM d;
--> 1
--> 2
--> 3
SELECT a, name FROM d t (a);
--> 1|dev
--> 2|ops
--> 3|law
SELECT * FROM d t (a, b, c, z);
--> ERROR 42P10
SELECT a FROM (SELECT 1 a, 2 a) s;
--> ERROR 42702
SELECT * FROM (SELECT 1 a, 2 a), (SELECT 3);
--> 1|2|3
SELECT *;
--> ERROR 42601
SELECT count(*) FROM (SELECT FROM d) s;
--> 3
SELECT * FROM d, e JOIN rain ON d.id = wk;
--> ERROR 42P01
SELECT * FROM d, (SELECT d.id) s;
--> ERROR 42P01
SELECT d.id, e.id FROM d FULL JOIN e ON false;
--> 1|NULL
--> 2|NULL
--> 3|NULL
--> NULL|1
--> NULL|2
--> NULL|3
--> NULL|4
--> NULL|5
SELECT d.id, e.id FROM d LEFT JOIN e ON NULL;
--> 1|NULL
--> 2|NULL
--> 3|NULL
SELECT d.id, e.id FROM d FULL JOIN e ON e.d = d.id AND cap > 1 WHERE coalesce(pay, 0) < 25;
--> 1|2
--> 2|NULL
--> 3|NULL
--> NULL|3
--> NULL|4
--> NULL|5
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE NOT (pay > 15 AND d.id = 1);
--> 2|3
--> 2|5
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE (pay > 15) IS NOT FALSE;
--> 1|1
--> 1|2
--> 2|3
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE pay IS DISTINCT FROM 20;
--> 1|1
--> 2|5
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE (pay > 15 OR d.id = 3) = true;
--> 1|1
--> 1|2
--> 2|3
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE (pay IS NOT NULL) = false;
--> 3|NULL
SELECT d.id, e.id FROM d RIGHT JOIN e ON e.d = d.id WHERE 1 = 0;
SELECT d.id, e.id FROM d RIGHT JOIN e ON 1 = 0;
--> NULL|1
--> NULL|2
--> NULL|3
--> NULL|4
--> NULL|5
SELECT d.id, s.one FROM d LEFT JOIN (SELECT 1 one, d FROM e) s ON s.d = d.id WHERE one IS NULL;
--> 3|NULL
SELECT d.id, e.id FROM d JOIN e ON cap IS NOT DISTINCT FROM pay;
--> 2|4
SELECT d.id, e.id FROM d JOIN e ON cap = pay OR (cap IS NULL AND pay IS NULL);
--> 2|4
SELECT d.id, e.id FROM d JOIN e ON d.id + 1 = e.id * 1.0 AND e.boss = d.id;
--> 1|2
--> 3|4
SELECT d.id, e.id FROM d JOIN e ON d.id = e.id AND d.id = e.d AND e.id = e.id;
--> 1|1
SELECT d.id, e.id FROM d JOIN e ON d.id = e.id WHERE e.boss = e.boss;
--> 2|2
--> 3|3
SELECT d.id, e.id FROM d JOIN e ON CASE WHEN cap <> 0 AND pay > 0 THEN 50 / cap END = e.id;
--> 1|1
SELECT d.id, count(e), count(e.*) FROM d LEFT JOIN e ON e.d = d.id GROUP BY 1;
--> 1|2|2
--> 2|2|2
--> 3|0|0
SELECT d.id, s::text FROM d LEFT JOIN (SELECT NULL::int x) s ON d.id = 1;
--> 1|()
--> 2|NULL
--> 3|NULL
SELECT (d).name, d IS NULL, d IS NOT NULL FROM d;
--> dev|false|true
--> law|false|true
--> ops|false|false

SELECT d.id, s.* FROM d, LATERAL (SELECT name FROM e WHERE e.d = d.id ORDER BY pay DESC LIMIT 1) s ORDER BY 1;
--> 1|ann
--> 2|cy
SELECT d.id, s.* FROM d LEFT JOIN LATERAL (SELECT pay + d.id p FROM e WHERE e.d = d.id) s ON p < cap;
--> 1|21
--> 1|31
--> 2|NULL
--> 3|NULL
SELECT d.id, s.* FROM d LEFT JOIN LATERAL (SELECT count(*) n, max(pay) FROM e WHERE e.d = d.id) s ON n > 0;
--> 1|2|30
--> 2|2|20
--> 3|NULL|NULL
SELECT d.id, s.* FROM d LEFT JOIN LATERAL (SELECT pay FROM e WHERE e.d = d.id) s ON true WHERE pay IS NULL;
--> 3|NULL
SELECT d.id, s.* FROM d LEFT JOIN LATERAL (SELECT pay FROM e WHERE e.d = d.id) s ON true WHERE pay > 10;
--> 1|20
--> 1|30
--> 2|20
SELECT id, a, b FROM d, LATERAL (SELECT id * 2 a) x, LATERAL (VALUES (a + id), (cap)) y (b);
--> 1|2|3
--> 1|2|50
--> 2|4|6
--> 2|4|NULL
--> 3|6|0
--> 3|6|9
SELECT d.id, wk, z FROM d, rain JOIN LATERAL (SELECT d.id + mm z) s ON z > 4;
--> 1|21|9
--> 2|21|10
--> 3|21|11
--> 3|24|5
SELECT d.id, wk, z FROM d, rain RIGHT JOIN LATERAL (SELECT d.id z) s ON z = mm;
--> 1|NULL|1
--> 2|24|2
--> 3|NULL|3
SELECT * FROM d RIGHT JOIN LATERAL (SELECT d.id) s ON true;
--> ERROR 42P10
SELECT * FROM d, LATERAL (SELECT max(d.id)) s;
--> ERROR 42803
SELECT d.id, r FROM d, LATERAL (SELECT rank() OVER (ORDER BY pay) r FROM e WHERE e.d = d.id) s ORDER BY 1, 2;
--> 1|1
--> 1|2
--> 2|1
--> 2|2
SELECT id, v FROM d, LATERAL (SELECT id v UNION SELECT 1) s;
--> 1|1
--> 2|1
--> 2|2
--> 3|1
--> 3|3
SELECT id, g FROM d, generate_series(2, id) g;
--> 2|2
--> 3|2
--> 3|3
SELECT id, g.* FROM d LEFT JOIN generate_series(2, id) WITH ORDINALITY g (v, n) ON true;
--> 1|NULL|NULL
--> 2|2|1
--> 3|2|1
--> 3|3|2
SELECT * FROM unnest(ARRAY[1, 2], ARRAY['a']) u (a, b);
--> 1|a
--> 2|NULL
SELECT u FROM upper('a') u;
--> A
SELECT * FROM generate_series(1, (SELECT max(id) FROM d));
--> 1
--> 2
--> 3
SELECT id, generate_series(1, id), generate_series(1, 2) FROM d;
--> 1|1|1
--> 1|NULL|2
--> 2|1|1
--> 2|2|2
--> 3|1|1
--> 3|2|2
--> 3|3|NULL
SELECT generate_series(1, generate_series(1, 3));
--> 1
--> 1
--> 1
--> 2
--> 2
--> 3
SELECT generate_series(1, id) g, count(*) FROM d GROUP BY 1;
--> 1|3
--> 2|2
--> 3|1
SELECT generate_series(1, count(*)) FROM d;
--> 1
--> 2
--> 3
SELECT generate_series(1, 2000000000) LIMIT 2;
--> 1
--> 2
SELECT 1 FROM d WHERE generate_series(1, 2) = 1;
--> ERROR 0A000
SELECT CASE WHEN true THEN generate_series(1, 2) END;
--> ERROR 0A000

-- Rewrites must preserve guards, NULLs and comparison rules.
SELECT id FROM (SELECT * FROM d WHERE cap <> 0) s WHERE 50 / cap = 1;
--> 1
SELECT q FROM (SELECT 50 / cap q FROM d WHERE cap <> 0) s JOIN e ON q = e.id WHERE q > 0;
--> 1
SELECT e.id FROM d JOIN e ON cap <> 0 AND 50 / cap = e.id;
--> 1
SELECT e.id FROM d, e WHERE (e.d = d.id AND pay = 20) OR (e.d = d.id AND cap IS NULL) OR e.d = d.id;
--> 1
--> 2
--> 3
--> 5
SELECT d.id, e.id FROM d JOIN e ON e.boss = e.boss AND d.cap = d.cap;
--> 1|2
--> 1|3
--> 1|4
--> 1|5
--> 3|2
--> 3|3
--> 3|4
--> 3|5
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id AND e.boss = d.id AND d.id = d.id;
--> 1|2
--> 2|NULL
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON d.id = e.d AND d.cap = e.d;
--> 1|NULL
--> 2|NULL
--> 3|NULL
SELECT d.id, e.id FROM d FULL JOIN e ON e.d = d.id AND e.boss = d.id;
--> 1|2
--> 2|NULL
--> 3|NULL
--> NULL|1
--> NULL|3
--> NULL|4
--> NULL|5
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE NOT (e.id IS NOT NULL AND e.pay > 0);
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE e.id <> ALL ('{}') AND e.id NOT IN (SELECT x FROM nothing);
--> 1|1
--> 1|2
--> 2|3
--> 2|5
--> 3|NULL
SELECT d.id, e.id FROM d LEFT JOIN e ON e.d = d.id WHERE concat(e.name, 'x') = 'x';
--> 2|5
--> 3|NULL
SELECT d.id, s.* FROM d LEFT JOIN LATERAL (SELECT pay FROM e WHERE e.d = d.id) s ON false WHERE 1 = 1;
--> 1|NULL
--> 2|NULL
--> 3|NULL
SELECT d.id FROM d LEFT JOIN LATERAL (SELECT pay FROM e WHERE e.d = d.id) s ON true WHERE 1 = 0;
SELECT id FROM e WHERE (d, boss) NOT IN (SELECT id, id FROM d);
--> 3
--> 5
SELECT id FROM e WHERE (id, id) NOT IN (SELECT id, id * id FROM d);
--> 2
--> 3
--> 4
--> 5
SELECT id FROM d WHERE (id, length(name)) NOT IN (SELECT id, id FROM e);
--> 1
--> 2
CREATE TABLE padded (c CHAR(3) PRIMARY KEY, v VARCHAR(3), t TEXT);
INSERT INTO padded VALUES ('a', 'a ', 'a '), ('b', 'a', 'a');
--> COUNT 2
SELECT a.c, b.c FROM padded a JOIN padded b ON a.c = b.v AND a.c = b.t;
--> 'a  '|'b  '
SELECT a.c, b.c FROM padded a JOIN padded b ON a.c = b.v AND a.v = b.v;
--> 'a  '|'a  '
SELECT a.c, b.c FROM padded a JOIN padded b ON a.v = b.c AND a.t = b.c;
--> 'b  '|'a  '
SELECT a.c, b.c FROM padded a JOIN (SELECT c, v, 'a  '::varchar w FROM padded) b ON a.c = b.v AND a.c = b.w;
--> 'a  '|'a  '
--> 'a  '|'b  '
SELECT c FROM padded WHERE c IN (SELECT v FROM padded);
--> 'a  '
SELECT c, (SELECT count(*) FROM padded b WHERE b.v = a.c) FROM padded a;
--> 'a  '|2
--> 'b  '|0
