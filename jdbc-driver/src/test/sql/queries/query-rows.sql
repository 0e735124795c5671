-- A whole-row value has the field names of its table or view.
CREATE TABLE item (id INT, name TEXT);
INSERT INTO item VALUES (1, 'pen');
--> COUNT 1
CREATE VIEW titled AS SELECT id, name AS title FROM item;
SELECT to_json(i), to_json(i.*), (i).p, (i.*).q FROM item i (p, q);
--> {"id":1,"name":"pen"}|{"id":1,"name":"pen"}|1|pen
SELECT (i).id FROM item i (p, q);
--> ERROR 42703
SELECT to_json(i) FROM titled i (p, q);
--> {"id":1,"title":"pen"}
SELECT to_json(i) FROM (SELECT * FROM item) i (p, q);
--> {"p":1,"q":"pen"}
WITH item AS (SELECT id AS n FROM item) SELECT to_json(item) FROM item;
--> {"n":1}
SELECT (s.i).id FROM (SELECT i FROM item i (p, q)) s;
--> 1

-- In a view, it follows changes of the table, but an expanded * does not.
CREATE VIEW whole AS SELECT to_json(item) AS a, (item).id, to_json(titled) AS b FROM item, titled;
CREATE VIEW expanded AS SELECT (item).*, ROW(item.*, 0)::text AS fields FROM item;
ALTER TABLE item RENAME id TO code;
ALTER TABLE titled RENAME title TO heading;
CREATE VIEW nested AS SELECT (s.item).*, 0 AS last FROM (SELECT item FROM item) s;
ALTER TABLE item ADD price INT DEFAULT 7;
SELECT * FROM whole;
--> {"code":1,"name":"pen","price":7}|1|{"id":1,"heading":"pen"}
SELECT * FROM expanded;
--> 1|pen|(1,pen,0)
SELECT * FROM nested;
--> 1|pen|0
SELECT ARRAY[ROW(1, 'a'::varchar), ROW(2.50, 'b'::text)];
--> {"(1,a)","(2.50,b)"}

-- VALUES is sorted before its rows are converted for the target.
CREATE TABLE sorted_target (s text);
INSERT INTO sorted_target VALUES (10), (9) ORDER BY 1 LIMIT 1 RETURNING s;
--> 9
