-- Joins that look up the primary key of a larger table, whose rows are decoded in batches.
CREATE TABLE item (id int PRIMARY KEY, name text NOT NULL, price numeric(8, 2), weight float8, sold bool, next int);
INSERT INTO item SELECT n, 'item ' || n, nullif(n % 5, 0) / 4.0, n / 2.0, n % 2 = 0, n * 2 FROM generate_series(1, 3000) n;
--> COUNT 3000
CREATE TABLE line (id int PRIMARY KEY, item bigint);
INSERT INTO line SELECT n, CASE n % 4 WHEN 0 THEN NULL WHEN 1 THEN 5000000000 + n ELSE n * 30 END
    FROM generate_series(1, 110) n;
--> COUNT 110

-- Keys that are found, missing, NULL, or outside the range of the key's type.
SELECT l.id, i.* FROM line l LEFT JOIN item i ON i.id = l.item WHERE l.id < 8 ORDER BY l.id;
--> 1|NULL|NULL|NULL|NULL|NULL|NULL
--> 2|60|item 60|NULL|30.0|true|120
--> 3|90|item 90|NULL|45.0|true|180
--> 4|NULL|NULL|NULL|NULL|NULL|NULL
--> 5|NULL|NULL|NULL|NULL|NULL|NULL
--> 6|180|item 180|NULL|90.0|true|360
--> 7|210|item 210|NULL|105.0|true|420
SELECT l.id, i.* FROM line l JOIN item i ON i.id = l.item WHERE l.id < 8 ORDER BY l.id;
--> 2|60|item 60|NULL|30.0|true|120
--> 3|90|item 90|NULL|45.0|true|180
--> 6|180|item 180|NULL|90.0|true|360
--> 7|210|item 210|NULL|105.0|true|420
SELECT l.id, i.name, i.price + 1, i IS NULL FROM line l LEFT JOIN item i ON i.id = l.item WHERE l.id > 107 ORDER BY l.id;
--> 108|NULL|NULL|true
--> 109|NULL|NULL|true
--> 110|NULL|NULL|true
SELECT count(*) FROM line l JOIN item i ON i.id = l.item WHERE l.id > 107;
--> 0

-- Several batches, a chain of joins, and pages.
SELECT count(*), count(i.name), sum(l.id * i.price), count(j.name), sum(l.id * j.weight)
    FROM line l LEFT JOIN item i ON i.id = l.item LEFT JOIN item j ON j.id = i.next;
--> 110|50|NULL|25|644640.0
SELECT count(*), sum(l.id * i.price), sum(l.id * j.weight)
    FROM line l JOIN item i ON i.id = l.item JOIN item j ON j.id = i.next;
--> 25|NULL|644640.0
SELECT l.id, i.name FROM line l JOIN item i ON i.id = l.item ORDER BY l.id LIMIT 3 OFFSET 2;
--> 6|item 180
--> 7|item 210
--> 10|item 300
SELECT l.id, i.name FROM line l LEFT JOIN item i ON i.id = l.item ORDER BY l.id DESC LIMIT 2 OFFSET 10;
--> 100|NULL
--> 99|item 2970

-- Rows of several schema versions, NaN, a large value, and the transaction's own changes.
ALTER TABLE item ADD COLUMN stock int DEFAULT 7, DROP COLUMN weight;
UPDATE item SET price = 'NaN', stock = 1 WHERE id = 90;
--> COUNT 1
UPDATE item SET name = repeat('x', 3000000) WHERE id IN (180, 210, 300);
--> COUNT 3
BEGIN;
DELETE FROM item WHERE id = 60;
--> COUNT 1
UPDATE line SET item = -1 WHERE id = 1;
--> COUNT 1
INSERT INTO item (id, name) VALUES (-1, 'own');
--> COUNT 1
SELECT l.id, length(i.name), i.price, i.stock FROM line l LEFT JOIN item i ON i.id = l.item WHERE l.id < 12 ORDER BY l.id;
--> 1|3|NULL|7
--> 2|NULL|NULL|NULL
--> 3|7|NaN|1
--> 4|NULL|NULL|NULL
--> 5|NULL|NULL|NULL
--> 6|3000000|NULL|7
--> 7|3000000|NULL|7
--> 8|NULL|NULL|NULL
--> 9|NULL|NULL|NULL
--> 10|3000000|NULL|7
--> 11|8|NULL|7
SELECT l.id, i.price FROM line l JOIN item i ON i.id = l.item WHERE l.id < 12 ORDER BY l.id FOR UPDATE;
--> 1|NULL
--> 3|NaN
--> 6|NULL
--> 7|NULL
--> 10|NULL
--> 11|NULL
ROLLBACK;

-- Statements that change the rows that they have looked up.
UPDATE item SET stock = l.id FROM line l WHERE item.id = l.item AND l.id < 8;
--> COUNT 4
MERGE INTO item i USING (SELECT id, id * 1000 AS key FROM line WHERE id < 6) s ON i.id = s.key
    WHEN MATCHED THEN UPDATE SET stock = 0 WHEN NOT MATCHED THEN INSERT (id, name) VALUES (key, 'new');
--> COUNT 5
SELECT id, stock FROM item WHERE stock <> 7 OR id > 3000 ORDER BY id;
--> 60|2
--> 90|3
--> 180|6
--> 1000|0
--> 2000|0
--> 3000|0
--> 4000|7
--> 5000|7
