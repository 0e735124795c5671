CREATE TABLE place (id int PRIMARY KEY, p point DEFAULT point(0, 0), route point[]);
INSERT INTO place VALUES (1, '(3,4)', '{"(1,2)",NULL}'), (2, ' -1.5e3 , 0.1 ', ARRAY[point(1, 2)]), (3, '(NaN,-Infinity)', NULL), (4, NULL, NULL);
--> COUNT 4
INSERT INTO place (id) VALUES (5);
--> COUNT 1
-- @reopen
SELECT *, p[0], p[1], p[2], (route[1])[1], p <-> '(0,0)', p ~= point(3.0000001, 4), p ~= p, to_json(p) FROM place ORDER BY p <-> point(1, 1), id;
--> 5|(0,0)|NULL|0.0|0.0|NULL|NULL|0.0|false|true|"(0,0)"
--> 1|(3,4)|{"(1,2)",NULL}|3.0|4.0|NULL|2.0|5.0|true|true|"(3,4)"
--> 2|(-1500,0.1)|{"(1,2)"}|-1500.0|0.1|NULL|2.0|1500.0000033333333|false|true|"(-1500,0.1)"
--> 3|(NaN,-Infinity)|NULL|NaN|-Infinity|NULL|NULL|Infinity|false|true|"(NaN,-Infinity)"
--> 4|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL|NULL
UPDATE place SET p[0] = 7 WHERE id IN (1, 4) RETURNING p;
--> (7,4)
--> NULL
UPDATE place SET p[1] = NULL WHERE id = 1 RETURNING p;
--> (7,4)
UPDATE place SET p[2] = 1 WHERE id = 1;
--> ERROR 2202E
CREATE INDEX ON place ((p[0]));
CREATE VIEW near AS SELECT id, p[1] AS y FROM place WHERE p <-> '(0,0)' < 10;
SELECT * FROM near;
--> 1|4.0
--> 5|0.0
SELECT pg_get_viewdef('near') = E' SELECT id,\n    p[1] AS y\n   FROM place\n  WHERE ((p <-> ''(0,0)''::point) < (10)::double precision);';
--> true
SELECT '(1,2'::point;
--> ERROR 22P02
SELECT '(1 2)'::point;
--> ERROR 22P02
SELECT '(1,x)'::point;
--> ERROR 22P02
SELECT '(1,1e500)'::point;
--> ERROR 22003
SELECT point(1e308, 0) <-> point(-1e308, 0);
--> ERROR 22003
SELECT p = p FROM place;
--> ERROR 42883
SELECT p FROM place ORDER BY p;
--> ERROR 42883
SELECT DISTINCT p FROM place;
--> ERROR 42883
CREATE INDEX ON place (p);
--> ERROR 42704
SELECT typlen, typcategory, typelem, typalign, typsubscript FROM pg_type WHERE typname = 'point';
--> 16|G|701|d|raw_array_subscript_handler
