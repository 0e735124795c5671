-- Values that are stored outside their rows, in every statement that reads or copies them.
CREATE TABLE d (id int, n int, body text, doc jsonb, nums int[], raw bytea);
INSERT INTO d SELECT i, i, repeat(i::text, 5000), jsonb_build_object('k', i, 'pad', repeat('x', 5000)),
    (SELECT array_agg(j * i) FROM generate_series(1, 1200) j), decode(repeat('00ff', 3000), 'hex')
FROM generate_series(1, 6) i;
--> COUNT 6
INSERT INTO d VALUES (7, 7, 'short', '{"k": 7}', '{1}', NULL);
--> COUNT 1
CREATE VIEW digest AS SELECT id, n, left(body, 2) || length(body) AS body, length(raw) AS raw FROM d;
ALTER TABLE d ADD PRIMARY KEY (id);
CREATE UNIQUE INDEX d_k ON d ((doc ->> 'k'));
CREATE INDEX d_body ON d (md5(body), n) WHERE cardinality(nums) > 1;
ALTER TABLE d ADD CHECK (length(body) < 20000 - n);
SELECT * FROM digest;
--> 1|1|115000|6000
--> 2|2|225000|6000
--> 3|3|335000|6000
--> 4|4|445000|6000
--> 5|5|555000|6000
--> 6|6|665000|6000
--> 7|7|sh5|NULL
SELECT id FROM d WHERE doc ->> 'k' = '3';
--> 3
UPDATE d SET doc = doc || '{"k": 2}' WHERE id = 1;
--> ERROR 23505
UPDATE d SET n = 15000 WHERE id = 1;
--> ERROR 23514
UPDATE d SET n = n + 10 WHERE id < 3 RETURNING length(body), old.n, doc ->> 'k', nums[1200];
--> 5000|1|1|1200
--> 5000|2|2|2400
SELECT id FROM d WHERE md5(body) = md5(repeat('2', 5000)) AND n = 12 AND cardinality(nums) > 1;
--> 2

-- Rows swap their keys, and a new row takes the key of one that has moved.
BEGIN;
UPDATE d SET body = repeat('a', 6000) WHERE id = 1;
--> COUNT 1
UPDATE d SET id = 11 WHERE id = 1;
--> COUNT 1
INSERT INTO d (id, n, body) VALUES (1, 1, repeat('b', 7000));
--> COUNT 1
UPDATE d SET id = 12 WHERE id = 2;
--> COUNT 1
UPDATE d SET id = 2 WHERE id = 3;
--> COUNT 1
UPDATE d SET n = 0 WHERE id IN (1, 4);
--> COUNT 2
SAVEPOINT s;
UPDATE d SET body = body || 'c', raw = NULL WHERE id IN (1, 4);
--> COUNT 2
DELETE FROM d WHERE id = 5 RETURNING length(raw);
--> 6000
SELECT * FROM digest;
--> 11|11|aa6000|6000
--> 12|12|225000|6000
--> 1|0|bb7001|NULL
--> 2|3|335000|6000
--> 4|0|445001|NULL
--> 6|6|665000|6000
--> 7|7|sh5|NULL
ROLLBACK TO s;
SELECT id FROM d WHERE md5(body) = md5(repeat('4', 5000)) AND cardinality(nums) > 1;
--> 4
CREATE INDEX d_raw ON d (length(raw));
COMMIT;
-- @reopen
SELECT * FROM digest;
--> 11|11|aa6000|6000
--> 12|12|225000|6000
--> 1|0|bb7000|NULL
--> 2|3|335000|6000
--> 4|0|445000|6000
--> 5|5|555000|6000
--> 6|6|665000|6000
--> 7|7|sh5|NULL
SELECT id FROM d WHERE length(raw) = 6000;
--> 11
--> 12
--> 2
--> 4
--> 5
--> 6

-- Values cross the threshold in both directions, and move between columns and rows.
UPDATE d SET body = CASE WHEN id = 7 THEN repeat('7', 4096) ELSE 'tiny' END WHERE id IN (6, 7);
--> COUNT 2
INSERT INTO d (id, n, doc) SELECT 20, 20, doc FROM d WHERE id = 4
ON CONFLICT ((doc ->> 'k')) DO UPDATE SET raw = convert_to(d.body, 'UTF8'), n = length(excluded.doc ->> 'pad');
--> COUNT 1
SELECT * FROM digest;
--> 11|11|aa6000|6000
--> 12|12|225000|6000
--> 1|0|bb7000|NULL
--> 2|3|335000|6000
--> 4|5000|445000|5000
--> 5|5|555000|6000
--> 6|6|ti4|6000
--> 7|7|774096|NULL

-- Columns change their types, also while the transaction has changed their rows.
DROP VIEW digest;
DROP INDEX d_body;
ALTER TABLE d ALTER nums TYPE bigint[];
UPDATE d SET n = n + 1;
--> COUNT 8
ALTER TABLE d ALTER n TYPE numeric;
ALTER TABLE d ALTER body TYPE text USING upper(body) || (doc ->> 'k');
BEGIN;
UPDATE d SET raw = raw || '\x01'::bytea WHERE id = 2;
--> COUNT 1
ALTER TABLE d DROP CONSTRAINT d_pkey;
UPDATE d SET n = n + 1;
--> COUNT 8
ALTER TABLE d DROP raw, ADD tail text GENERATED ALWAYS AS (substr(body, 100)) STORED;
UPDATE d SET n = n + 1 WHERE id > 5;
--> COUNT 4
COMMIT;
-- @reopen
SELECT id, n, right(body, 2), length(tail), nums[1200], doc ->> 'k' FROM d;
--> 11|14|A1|5902|1200|1
--> 12|15|22|4902|2400|2
--> 1|2|NULL|NULL|NULL|NULL
--> 2|5|33|4902|3600|3
--> 4|5002|44|4902|4800|4
--> 5|7|55|4902|6000|5
--> 6|9|Y6|0|7200|6
--> 7|10|77|3998|NULL|7

-- Keys can be large values too.
CREATE TABLE p (k text, u text UNIQUE, n int);
CREATE TABLE c (k text, u text REFERENCES p (u) DEFERRABLE INITIALLY DEFERRED, note text);
INSERT INTO p SELECT repeat(i::text, 4100), repeat(i::text, 4200), i FROM generate_series(1, 3) i;
--> COUNT 3
INSERT INTO c SELECT k, u, repeat('n', 9000) FROM p WHERE n < 3;
--> COUNT 2
ALTER TABLE p ADD PRIMARY KEY (k);
ALTER TABLE c ADD FOREIGN KEY (k) REFERENCES p ON UPDATE CASCADE ON DELETE SET NULL;
UPDATE p SET n = -n;
--> COUNT 3
UPDATE p SET k = k || 'x' WHERE n = -1;
--> COUNT 1
UPDATE p SET u = u || 'x' WHERE n = -1;
--> ERROR 23503
UPDATE c SET u = u || 'x';
--> ERROR 23503
UPDATE c SET u = NULL WHERE k LIKE '2%';
--> COUNT 1
DELETE FROM p WHERE n < -1;
--> COUNT 2
SELECT length(k), length(u), length(note) FROM c;
--> 4101|4200|9000
--> NULL|NULL|9000

-- A test for NULL needs no value.
CREATE TABLE sparse (id int PRIMARY KEY, body text);
INSERT INTO sparse VALUES (1, repeat('a', 5000)), (2, NULL), (3, 'b');
--> COUNT 3
SELECT id FROM sparse WHERE body IS NULL OR id = 3;
--> 2
--> 3
SELECT id FROM sparse WHERE body IS NOT NULL AND (id = 1 OR body = 'b');
--> 1
--> 3
UPDATE sparse SET id = id + 10 WHERE body IS NOT NULL RETURNING id, length(body);
--> 11|5000
--> 13|1
