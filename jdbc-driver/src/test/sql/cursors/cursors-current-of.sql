-- UPDATE and DELETE with WHERE CURRENT OF.
CREATE TABLE item (id int PRIMARY KEY, n int, note text);
CREATE TABLE heap (n int);
CREATE TABLE tag (item int, name text, PRIMARY KEY (name, item));
CREATE VIEW items AS TABLE item;
INSERT INTO item SELECT g, g * 10 FROM generate_series(1, 4) g;
--> COUNT 4
INSERT INTO heap VALUES (1), (1), (2);
--> COUNT 3
INSERT INTO tag VALUES (1, 'a'), (1, 'b'), (3, 'a');
--> COUNT 3
CREATE FUNCTION attempt(change text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE n int; BEGIN EXECUTE change; GET DIAGNOSTICS n = ROW_COUNT; RETURN n; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;

-- The cursor follows its row through updates, key changes and rollbacks, but not to another row with its key.
BEGIN;
DECLARE c CURSOR FOR SELECT note, n FROM item;
SELECT attempt('DELETE FROM item WHERE CURRENT OF c'), attempt('DELETE FROM item WHERE CURRENT OF missing');
--> 24000|34000
FETCH c;
--> NULL|10
UPDATE item SET n = n + 1 WHERE CURRENT OF c RETURNING *;
--> 1|11|NULL
UPDATE item i SET id = 11 WHERE CURRENT OF c RETURNING old.id, i.id;
--> 1|11
INSERT INTO item VALUES (1, 0);
--> COUNT 1
SAVEPOINT s;
UPDATE item SET id = id + 10 WHERE id > 10;
--> COUNT 1
UPDATE item SET n = (SELECT max(n) FROM heap) WHERE CURRENT OF c RETURNING *;
--> 21|2|NULL
ROLLBACK TO s;
UPDATE item SET note = tag.name FROM tag WHERE CURRENT OF c RETURNING id;
--> 11
WITH gone AS (DELETE FROM item WHERE CURRENT OF c RETURNING id) SELECT * FROM gone;
--> 11
INSERT INTO item VALUES (11, 0);
--> COUNT 1
DELETE FROM item WHERE CURRENT OF c;
DELETE FROM item WHERE id = 2;
--> COUNT 1
UPDATE item SET id = 2 WHERE id = 3;
--> COUNT 1
FETCH c;
--> NULL|20
UPDATE item SET n = 0 WHERE CURRENT OF c;
MOVE c;
--> COUNT 1
PREPARE bump (int) AS UPDATE item SET n = n + $1 WHERE CURRENT OF c RETURNING id, n;
EXECUTE bump(5);
--> 2|35
FETCH 1 FROM c;
--> NULL|40
EXECUTE bump(6);
--> 4|46
FETCH ALL FROM c;
SELECT attempt('DELETE FROM item WHERE CURRENT OF c');
--> 24000
SELECT id, n FROM item;
--> 11|0
--> 1|0
--> 2|35
--> 4|46
ROLLBACK;

-- Equal rows of a table without a primary key remain distinct.
BEGIN;
DECLARE c CURSOR WITH HOLD FOR TABLE heap LIMIT 2 OFFSET 1;
FETCH c;
--> 1
UPDATE heap SET n = 5 WHERE CURRENT OF c;
--> COUNT 1
UPDATE heap SET n = n + (SELECT count(*) FROM tag) WHERE CURRENT OF c;
--> COUNT 1
TABLE heap;
--> 1
--> 2
--> 8
DELETE FROM heap USING tag WHERE CURRENT OF c;
--> COUNT 1
COMMIT;
DELETE FROM heap WHERE CURRENT OF c;
--> ERROR 24000
FETCH c;
--> 2
CLOSE c;
TABLE heap;
--> 1
--> 2

-- A locking cursor can sort and join.
BEGIN;
DECLARE c CURSOR FOR SELECT i.n, t.name FROM item i JOIN tag t ON t.item = i.id ORDER BY 1 DESC, 2 FOR UPDATE;
FETCH 2 FROM c;
--> 10|a
--> 30|a
UPDATE item SET n = -n WHERE CURRENT OF c RETURNING id;
--> 1
DELETE FROM tag WHERE CURRENT OF c RETURNING *;
--> 1|a
ROLLBACK;
CREATE FUNCTION through(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE c refcursor := 'k'; result text; BEGIN OPEN c FOR EXECUTE query; MOVE c; result := attempt('UPDATE item SET n = n WHERE CURRENT OF k'); CLOSE c; RETURN result; END $$;
SELECT query, through(query) FROM unnest(ARRAY[
    'SELECT FROM item', 'SELECT 1 FROM item WHERE id = 2', 'SELECT 1 FROM item WHERE id = 9', 'TABLE heap',
    'SELECT (SELECT 1 FROM item LIMIT 1) FROM item WHERE n + 0 > 10', 'SELECT count(*) FROM item', 'VALUES (1)',
    'SELECT DISTINCT n FROM item', 'SELECT n FROM item GROUP BY n', 'SELECT rank() OVER () FROM item',
    'SELECT generate_series(1, id) FROM item', 'SELECT 1 FROM item, tag', 'SELECT 1 FROM item, tag FOR SHARE OF tag',
    'SELECT 1 FROM item, tag FOR KEY SHARE OF item', 'SELECT 1 FROM item a, item b FOR UPDATE',
    'SELECT 1 FROM item a, item b FOR UPDATE OF b', 'TABLE item UNION TABLE item', '(TABLE item FOR UPDATE) LIMIT 1',
    'WITH w AS (SELECT 2 AS x) SELECT * FROM item WHERE n > (SELECT x FROM w)', 'UPDATE item SET n = n RETURNING id']) query;
--> (TABLE item FOR UPDATE) LIMIT 1|1
--> SELECT (SELECT 1 FROM item LIMIT 1) FROM item WHERE n + 0 > 10|1
--> SELECT 1 FROM item WHERE id = 2|1
--> SELECT 1 FROM item WHERE id = 9|24000
--> SELECT 1 FROM item a, item b FOR UPDATE OF b|1
--> SELECT 1 FROM item a, item b FOR UPDATE|24000
--> SELECT 1 FROM item, tag FOR KEY SHARE OF item|1
--> SELECT 1 FROM item, tag FOR SHARE OF tag|24000
--> SELECT 1 FROM item, tag|24000
--> SELECT DISTINCT n FROM item|24000
--> SELECT FROM item|1
--> SELECT count(*) FROM item|24000
--> SELECT generate_series(1, id) FROM item|24000
--> SELECT n FROM item GROUP BY n|24000
--> SELECT rank() OVER () FROM item|24000
--> TABLE heap|24000
--> TABLE item UNION TABLE item|24000
--> UPDATE item SET n = n RETURNING id|24000
--> VALUES (1)|24000
--> WITH w AS (SELECT 2 AS x) SELECT * FROM item WHERE n > (SELECT x FROM w)|1
DELETE FROM items WHERE CURRENT OF c;
--> ERROR 0A000
SELECT 1 FROM item WHERE CURRENT OF c;
--> ERROR 42601
DELETE FROM item WHERE CURRENT OF c AND id = 1;
--> ERROR 42601

-- PL/pgSQL: variables, loops, scrolling, handlers and triggers.
CREATE TABLE log (id int);
CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (old.id); RETURN NULL; END';
CREATE TRIGGER log AFTER DELETE ON item FOR EACH ROW EXECUTE FUNCTION log();
DO $$ DECLARE c CURSOR (least int) FOR SELECT * FROM item WHERE id >= least; BEGIN FOR r IN c(2) LOOP
    UPDATE item SET id = id + 100, note = r::text WHERE CURRENT OF c; BEGIN DELETE FROM item WHERE CURRENT OF c; PERFORM 1 / (r.id - 3); EXCEPTION WHEN division_by_zero THEN
        UPDATE item SET n = 0 WHERE CURRENT OF c; END; END LOOP; END $$;
SELECT *, (SELECT array_agg(id ORDER BY id) FROM log) FROM item;
--> 1|10|NULL|{102,104}
--> 103|0|(3,30,)|{102,104}
DO $$ DECLARE c SCROLL CURSOR FOR SELECT n FROM heap; x int; BEGIN OPEN c; FETCH LAST FROM c INTO x; UPDATE heap SET n = x + 100 WHERE CURRENT OF c; MOVE PRIOR FROM c; DELETE FROM heap WHERE CURRENT OF c; END $$;
TABLE heap;
--> 102
DO $$ DECLARE c SCROLL CURSOR FOR TABLE heap; BEGIN OPEN c; MOVE c; MOVE PRIOR FROM c; DELETE FROM heap WHERE CURRENT OF c; END $$;
--> ERROR 24000
DO $$ DECLARE c refcursor; BEGIN DELETE FROM heap WHERE CURRENT OF c; END $$;
--> ERROR 42704
DO $$ DECLARE c text := 'k'; BEGIN DELETE FROM heap WHERE CURRENT OF c; END $$;
--> ERROR 34000
CREATE FUNCTION remove(c refcursor) RETURNS int LANGUAGE sql AS 'DELETE FROM heap WHERE CURRENT OF c RETURNING n';
BEGIN;
DECLARE k CURSOR FOR TABLE heap;
MOVE k;
--> COUNT 1
SELECT remove('k');
--> 102
ROLLBACK;

-- Enough rows to lock the whole table.
CREATE TABLE big (id text PRIMARY KEY, n int);
INSERT INTO big SELECT g, g FROM generate_series(1, 3000) g;
--> COUNT 3000
DO $$ DECLARE c CURSOR FOR SELECT n FROM big FOR UPDATE; BEGIN FOR r IN c LOOP UPDATE big SET id = 'x' || id WHERE CURRENT OF c; IF r.n % 2 = 0 THEN DELETE FROM big WHERE CURRENT OF c; END IF; END LOOP; END $$;
SELECT count(*), min(id), sum(n) FROM big;
--> 1500|x1|2250000
