-- Exclusion constraints with <>, after not_equal.sql of the regression tests of btree_gist.
CREATE EXTENSION btree_gist;
CREATE TABLE zoo (id serial, animal text, cage int, EXCLUDE USING gist (animal WITH <>, cage WITH =));
INSERT INTO zoo (cage, animal) VALUES (123, 'zebra'), (123, 'zebra'), (123, NULL), (NULL, 'ant'), (NULL, 'bee');
--> COUNT 5
INSERT INTO zoo (cage, animal) VALUES (123, 'lion');
--> ERROR 23P01
INSERT INTO zoo (cage, animal) VALUES (123, 'zebras');
--> ERROR 23P01
INSERT INTO zoo (cage, animal) VALUES (124, 'lion'), (122, 'lion'), (123, 'zebra');
--> COUNT 3
INSERT INTO zoo (cage, animal) VALUES (1, 'b'), (1, NULL), (1, 'b'), (1, 'a');
--> ERROR 23P01
INSERT INTO zoo (cage, animal) VALUES (124, 'lion'), (124, 'cat'), (5, 'a'), (5, 'b') ON CONFLICT DO NOTHING;
--> COUNT 2
UPDATE zoo SET animal = 'tiger' WHERE id = 1;
--> ERROR 23P01
UPDATE zoo SET animal = 'tiger' WHERE cage = 122;
--> COUNT 1
UPDATE zoo SET cage = 124 WHERE cage = 122;
--> ERROR 23P01
BEGIN;
DELETE FROM zoo WHERE cage = 123;
--> COUNT 4
INSERT INTO zoo (cage, animal) VALUES (123, 'yak'), (123, 'yak');
--> COUNT 2
COMMIT;
-- @reopen
INSERT INTO zoo (cage, animal) VALUES (123, 'zebra');
--> ERROR 23P01
INSERT INTO zoo (cage, animal) SELECT i % 50 + 1000, i % 10 FROM generate_series(1, 500) i;
--> COUNT 500
SELECT cage, animal, count(*) FROM zoo WHERE cage < 1002 GROUP BY 1, 2;
--> 1000|0|10
--> 1001|1|10
--> 122|tiger|1
--> 123|yak|2
--> 124|lion|2
--> 5|a|1
SELECT pg_get_constraintdef(oid), pg_get_indexdef(conindid) FROM pg_constraint WHERE contype = 'x';
--> EXCLUDE USING gist (animal WITH <>, cage WITH =)|CREATE INDEX zoo_animal_cage_excl ON public.zoo USING gist (animal, cage)

-- Existing rows, a single key, a predicate and deferral
CREATE TABLE t (k int, v numeric);
INSERT INTO t VALUES (1, 1.0), (1, 1.00), (1, NULL), (2, 5), (2, 6);
--> COUNT 5
ALTER TABLE t ADD EXCLUDE USING gist (k WITH =, v WITH <>);
--> ERROR 23P01
ALTER TABLE t ADD CONSTRAINT single EXCLUDE USING gist (v WITH !=) WHERE (k <> 2);
INSERT INTO t VALUES (3, 1);
--> COUNT 1
INSERT INTO t VALUES (3, 0);
--> ERROR 23P01
INSERT INTO t VALUES (3, 2);
--> ERROR 23P01
ALTER TABLE t DROP CONSTRAINT single;
DELETE FROM t WHERE v = 6;
--> COUNT 1
ALTER TABLE t ADD EXCLUDE USING gist (k WITH =, v WITH <>) DEFERRABLE INITIALLY DEFERRED;
UPDATE t SET v = 7 WHERE k = 1;
--> COUNT 3
BEGIN;
INSERT INTO t VALUES (2, 6);
--> COUNT 1
DELETE FROM t WHERE v = 5;
--> COUNT 1
COMMIT;
BEGIN;
INSERT INTO t VALUES (2, 4);
--> COUNT 1
COMMIT;
--> ERROR 23P01
ALTER TABLE t ALTER k TYPE bigint USING 1;
--> ERROR 23P01
ALTER TABLE t ALTER k TYPE bigint;
SELECT * FROM t;
--> 1|7
--> 1|7
--> 1|7
--> 2|6
--> 3|1
CREATE TABLE bad (a int, EXCLUDE (a WITH <>));
--> ERROR 42809
CREATE TABLE bad (a int4range, EXCLUDE USING gist (a WITH <>));
--> ERROR 42809
-- An index that the transaction has built still has the rows that it had replaced.
CREATE TABLE built (id int PRIMARY KEY, k int, v int);
INSERT INTO built VALUES (1, 1, 1), (2, 1, 5), (3, 1, 3);
--> COUNT 3
BEGIN;
DELETE FROM built WHERE id <> 2;
--> COUNT 2
ALTER TABLE built ADD EXCLUDE USING gist (k WITH =, v WITH <>);
INSERT INTO built VALUES (4, 1, 2) ON CONFLICT DO NOTHING;
COMMIT;
SELECT * FROM built;
--> 2|1|5

-- With both <> and &&, the ranges of one guest may overlap, so a conflict need not be with a neighbor.
CREATE TABLE stay (guest text, during int4range, room int);
INSERT INTO stay VALUES ('ada', '[1,100)', 1), ('ada', '[2,3)', 1), (NULL, '[4,5)', 1), ('bob', '[50,60)', 1);
--> COUNT 4
ALTER TABLE stay ADD EXCLUDE USING gist (guest WITH <>, during WITH &&, room WITH =);
--> ERROR 23P01
UPDATE stay SET room = 2 WHERE guest = 'bob';
--> COUNT 1
ALTER TABLE stay ADD EXCLUDE USING gist (guest WITH <>, during WITH &&, room WITH =);
-- @reopen
INSERT INTO stay VALUES ('bob', '[50,60)', 1);
--> ERROR 23P01
INSERT INTO stay VALUES ('bob', '[0,2)', 1);
--> ERROR 23P01
INSERT INTO stay VALUES ('ada', '[0,50)', 1), ('bob', '[100,)', 1), ('cy', 'empty', 1), ('ada', '[1,100)', 1);
--> COUNT 4
INSERT INTO stay VALUES ('ada', '[90,101)', 1), ('ada', '[90,100)', 1) ON CONFLICT DO NOTHING;
--> COUNT 1
UPDATE stay SET guest = 'cy' WHERE during = '[2,3)';
--> ERROR 23P01
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'stay'::regclass;
--> EXCLUDE USING gist (guest WITH <>, during WITH &&, room WITH =)
CREATE TABLE parts (room int, guest int, during int4range,
    EXCLUDE USING gist (guest WITH <>, room WITH =, during WITH &&)) PARTITION BY LIST (room);
CREATE TABLE bad (room int, guest int, during int4range,
    EXCLUDE USING gist (room WITH =, guest WITH <>, during WITH &&)) PARTITION BY RANGE (during);
--> ERROR 0A000
