-- Schema changes that can run without blocking writers. SqlScriptTest also runs this script with
-- online_ddl = require, and with ONLINE appended to each statement outside a transaction.

PREPARE columns (text) AS
SELECT column_name, data_type, is_nullable, is_identity, is_generated, column_default IS NOT NULL
FROM information_schema.columns WHERE table_name = $1 ORDER BY ordinal_position;
PREPARE constraints (text) AS
SELECT conname, contype::text, convalidated FROM pg_constraint c JOIN pg_class r ON r.oid = conrelid
WHERE relname = $1 AND contype <> 'n';
PREPARE indexes (text) AS SELECT indexname FROM pg_indexes WHERE tablename = $1;

-- Type changes
CREATE TABLE t (id int PRIMARY KEY, a int, b text UNIQUE, c numeric(6, 2) DEFAULT 1, d timestamp, CHECK (a < 100));
CREATE INDEX t_a ON t (a DESC) INCLUDE (c);
CREATE INDEX t_sum ON t ((a + id)) WHERE c > 1;
INSERT INTO t VALUES (1, 30, '10', 1.25, '2020-01-01 10:00'), (2, 20, '9', 2.5, '2020-07-01 10:00'),
    (3, NULL, NULL, NULL, NULL), (10, 20, '09', 1000.75, NULL);
--> COUNT 4
ALTER TABLE t ALTER a TYPE numeric(5, 1);
ALTER TABLE t ALTER id TYPE bigint;
SELECT id, a FROM t WHERE a = 20;
--> 10|20.0
--> 2|20.0
SELECT id FROM t WHERE a + id = 22 AND c > 1;
--> 2
ALTER TABLE t ALTER b TYPE int;
--> ERROR 42804
ALTER TABLE t ALTER b TYPE int USING b::int;
--> ERROR 23505
ALTER TABLE t ALTER b TYPE date USING b::date;
--> ERROR 22007
ALTER TABLE t ALTER b TYPE varchar(1);
--> ERROR 22001
ALTER TABLE t ALTER c TYPE numeric(3, 1);
--> ERROR 22003
ALTER TABLE t ALTER a TYPE int USING a * 10;
--> ERROR 23514
ALTER TABLE t ALTER a TYPE int USING 1 / (id - 3);
--> ERROR 22012
ALTER TABLE t ALTER id TYPE bigint USING id / 2;
--> ERROR 23505
ALTER TABLE t ALTER id TYPE bigint USING a;
--> ERROR 23502
EXECUTE columns ('t');
--> a|numeric|YES|NO|NEVER|false
--> b|text|YES|NO|NEVER|false
--> c|numeric|YES|NO|NEVER|true
--> d|timestamp without time zone|YES|NO|NEVER|false
--> id|bigint|NO|NO|NEVER|false
SELECT * FROM t ORDER BY id;
--> 1|30.0|10|1.25|2020-01-01 10:00:00
--> 2|20.0|9|2.50|2020-07-01 10:00:00
--> 3|NULL|NULL|NULL|NULL
--> 10|20.0|09|1000.75|NULL
ALTER TABLE t ALTER b TYPE int USING b::int * 100 + t.id, ALTER c TYPE int;
SELECT * FROM t ORDER BY b;
--> 2|20.0|902|3|2020-07-01 10:00:00
--> 10|20.0|910|1001|NULL
--> 1|30.0|1001|1|2020-01-01 10:00:00
--> 3|NULL|NULL|NULL|NULL
ALTER TABLE t ALTER id TYPE bigint USING 100 - id;
SELECT id, b FROM t ORDER BY id;
--> 90|910
--> 97|NULL
--> 98|902
--> 99|1001
SELECT id FROM t WHERE b = 902;
--> 98
SET TIME ZONE 'Europe/Berlin';
ALTER TABLE t ALTER d TYPE timestamptz;
DROP INDEX t_sum;
ALTER TABLE t ALTER c TYPE text USING c || ' at ' || d;
SET TIME ZONE 'UTC';
SELECT id, c, d FROM t ORDER BY id;
--> 90|NULL|NULL
--> 97|NULL|NULL
--> 98|3 at 2020-07-01 10:00:00+02|2020-07-01 08:00:00+00
--> 99|1 at 2020-01-01 10:00:00+01|2020-01-01 09:00:00+00
ALTER TABLE t ALTER d TYPE boolean USING d < now();
ALTER TABLE t ALTER id TYPE text;
INSERT INTO t (id, b) VALUES ('100', 902);
--> ERROR 23505
INSERT INTO t (id, b) VALUES ('98', 1);
--> ERROR 23505
INSERT INTO t (id, b) VALUES ('100', 1);
--> COUNT 1
SELECT * FROM t ORDER BY id;
--> 100|NULL|1|1|NULL
--> 90|20.0|910|NULL|NULL
--> 97|NULL|NULL|NULL|NULL
--> 98|20.0|902|3 at 2020-07-01 10:00:00+02|true
--> 99|30.0|1001|1 at 2020-01-01 10:00:00+01|true
EXECUTE columns ('t');
--> a|numeric|YES|NO|NEVER|false
--> b|integer|YES|NO|NEVER|false
--> c|text|YES|NO|NEVER|true
--> d|boolean|YES|NO|NEVER|false
--> id|text|NO|NO|NEVER|false
EXECUTE constraints ('t');
--> t_a_check|c|true
--> t_b_key|u|true
--> t_pkey|p|true
EXECUTE indexes ('t');
--> t_a
--> t_b_key
--> t_pkey

-- Types of the user, which the search path finds
CREATE SCHEMA app;
SET search_path = app, public;
CREATE TYPE mood AS ENUM ('sad', 'ok', 'happy');
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE DOMAIN required AS text NOT NULL;
CREATE TABLE public.moods (id int PRIMARY KEY, m text, n int, note text);
INSERT INTO moods VALUES (1, 'happy', 0, 'x'), (2, 'sad', 5, NULL), (3, 'ok', NULL, 'z');
--> COUNT 3
CREATE INDEX moods_m ON moods (m);
ALTER TABLE moods ALTER m TYPE mood USING m::mood;
ALTER TABLE moods ALTER n TYPE positive;
--> ERROR 23514
ALTER TABLE moods ALTER n TYPE int USING n::positive;
--> ERROR 23514
ALTER TABLE moods ALTER n TYPE positive USING n + 1;
ALTER TABLE moods ALTER note TYPE required;
--> ERROR 23502
ALTER TABLE moods ADD CHECK (m > 'sad');
--> ERROR 23514
ALTER TABLE moods ADD CHECK (m::text::mood >= 'sad'::mood);
ALTER TABLE moods ADD r required;
--> ERROR 23502
ALTER TABLE moods ADD p positive DEFAULT 0;
--> ERROR 23514
ALTER TABLE moods ADD p positive DEFAULT 7;
RESET search_path;
SELECT * FROM moods ORDER BY m;
--> 2|sad|6|NULL|7
--> 3|ok|NULL|z|7
--> 1|happy|1|x|7
UPDATE moods SET n = 0;
--> ERROR 23514

-- NOT NULL, CHECK and UNIQUE
CREATE TABLE c (id int PRIMARY KEY, a int, b int);
INSERT INTO c VALUES (1, 1, 1), (2, NULL, 1), (3, 3, 2);
--> COUNT 3
ALTER TABLE c ALTER a SET NOT NULL;
--> ERROR 23502
ALTER TABLE c ADD CHECK (a < 3);
--> ERROR 23514
ALTER TABLE c ADD CHECK (1 / (b - 2) < 5);
--> ERROR 22012
ALTER TABLE c ADD UNIQUE (b);
--> ERROR 23505
CREATE UNIQUE INDEX ON c (b);
--> ERROR 23505
ALTER TABLE c ADD n int NOT NULL;
--> ERROR 23502
ALTER TABLE c ALTER b SET NOT NULL, ADD n int DEFAULT 5, ADD CHECK (b > 1);
--> ERROR 23514
INSERT INTO c VALUES (4, NULL, NULL);
--> COUNT 1
EXECUTE columns ('c');
--> a|integer|YES|NO|NEVER|false
--> b|integer|YES|NO|NEVER|false
--> id|integer|NO|NO|NEVER|false
EXECUTE constraints ('c');
--> c_pkey|p|true
DELETE FROM c WHERE a IS NULL;
--> COUNT 2
ALTER TABLE c ALTER a SET NOT NULL, ADD n int DEFAULT 5 CHECK (n > b), ADD UNIQUE (b), ADD UNIQUE (n, a), ALTER b SET DEFAULT 9;
INSERT INTO c VALUES (5, NULL, 3);
--> ERROR 23502
INSERT INTO c VALUES (5, 5, 2);
--> ERROR 23505
INSERT INTO c VALUES (5, 5);
--> ERROR 23514
INSERT INTO c VALUES (5, 5, 4);
--> COUNT 1
ALTER TABLE c ADD CONSTRAINT small CHECK (a < 5) NOT VALID;
ALTER TABLE c VALIDATE CONSTRAINT small;
--> ERROR 23514
EXECUTE constraints ('c');
--> c_b_key|u|true
--> c_check|c|true
--> c_n_a_key|u|true
--> c_pkey|p|true
--> small|c|false
UPDATE c SET a = 4 WHERE a = 5;
--> COUNT 1
ALTER TABLE c VALIDATE CONSTRAINT small;
ALTER TABLE c DROP CONSTRAINT small, ADD CONSTRAINT small CHECK (a < 6);
ALTER TABLE c DROP CONSTRAINT c_b_key, ADD CONSTRAINT c_b_key UNIQUE (b, a), DROP n;
ALTER TABLE IF EXISTS missing ALTER a SET NOT NULL;
ALTER TABLE missing ALTER a SET NOT NULL;
--> ERROR 42P01
ALTER TABLE c ADD CONSTRAINT small CHECK (a < 6);
--> ERROR 42710
EXECUTE columns ('c');
--> a|integer|NO|NO|NEVER|false
--> b|integer|YES|NO|NEVER|true
--> id|integer|NO|NO|NEVER|false
EXECUTE constraints ('c');
--> c_b_key|u|true
--> c_pkey|p|true
--> small|c|true
SELECT * FROM c;
--> 1|1|1
--> 3|3|2
--> 5|4|4

-- Generated columns
CREATE TABLE g (id int PRIMARY KEY, a int);
INSERT INTO g VALUES (1, 10), (2, NULL), (3, 30);
--> COUNT 3
ALTER TABLE g ADD s int GENERATED ALWAYS AS (a * 2) STORED NOT NULL;
--> ERROR 23502
ALTER TABLE g ADD s smallint GENERATED ALWAYS AS (a * 2000) STORED;
--> ERROR 22003
ALTER TABLE g ADD s int GENERATED ALWAYS AS (a * 2) STORED UNIQUE, ADD v int GENERATED ALWAYS AS (a + id);
ALTER TABLE g ALTER s SET EXPRESSION AS (1);
--> ERROR 23505
ALTER TABLE g ALTER s SET EXPRESSION AS (a * 3);
INSERT INTO g VALUES (4, 40);
--> COUNT 1
SELECT * FROM g;
--> 1|10|30|11
--> 2|NULL|NULL|NULL
--> 3|30|90|33
--> 4|40|120|44
SELECT id FROM g WHERE s = 90;
--> 3
EXECUTE columns ('g');
--> a|integer|YES|NO|NEVER|false
--> id|integer|NO|NO|NEVER|false
--> s|integer|YES|NO|ALWAYS|false
--> v|integer|YES|NO|ALWAYS|false

-- A new primary key
CREATE TABLE k (a int, b text, c int);
CREATE INDEX k_c ON k (c);
INSERT INTO k VALUES (2, 'x', 1), (1, 'y', 1), (3, NULL, 2), (1, 'z', 3);
--> COUNT 4
ALTER TABLE k ADD PRIMARY KEY (a);
--> ERROR 23505
ALTER TABLE k ADD PRIMARY KEY (b);
--> ERROR 23502
UPDATE k SET b = 'w' WHERE b IS NULL;
--> COUNT 1
ALTER TABLE k ADD PRIMARY KEY (b);
ALTER TABLE k ADD PRIMARY KEY (a, b);
--> ERROR 42P16
INSERT INTO k VALUES (9, 'x', 9);
--> ERROR 23505
ALTER TABLE k DROP CONSTRAINT k_pkey, ADD PRIMARY KEY (a);
--> ERROR 23505
ALTER TABLE k DROP CONSTRAINT k_pkey, ADD PRIMARY KEY (c, a);
INSERT INTO k VALUES (9, 'x', 9);
--> COUNT 1
SELECT * FROM k WHERE c = 1;
--> 1|y|1
--> 2|x|1
EXECUTE columns ('k');
--> a|integer|NO|NO|NEVER|false
--> b|text|NO|NO|NEVER|false
--> c|integer|NO|NO|NEVER|false
EXECUTE constraints ('k');
--> k_pkey|p|true

-- Foreign keys and their columns
CREATE TABLE parent (id int PRIMARY KEY, code varchar(5) UNIQUE);
CREATE TABLE child (id int PRIMARY KEY, parent_id int, code varchar(5), boss int);
INSERT INTO parent VALUES (1, 'a'), (2, 'b');
--> COUNT 2
INSERT INTO child VALUES (1, 1, 'a', NULL), (2, 2, 'c', 1), (3, NULL, NULL, 2);
--> COUNT 3
ALTER TABLE child ADD FOREIGN KEY (code) REFERENCES parent (code);
--> ERROR 23503
ALTER TABLE child ADD FOREIGN KEY (parent_id) REFERENCES parent, ADD FOREIGN KEY (code) REFERENCES parent (code);
--> ERROR 23503
EXECUTE constraints ('child');
--> child_pkey|p|true
UPDATE child SET code = 'b' WHERE id = 2;
--> COUNT 1
ALTER TABLE child ADD FOREIGN KEY (parent_id) REFERENCES parent ON DELETE CASCADE,
    ADD FOREIGN KEY (code) REFERENCES parent (code) ON DELETE CASCADE, ADD FOREIGN KEY (boss) REFERENCES child ON DELETE SET NULL;
ALTER TABLE child ADD other int DEFAULT 3 REFERENCES parent;
--> ERROR 23503
ALTER TABLE child ADD other int DEFAULT 1 REFERENCES parent;
ALTER TABLE child ADD spare int REFERENCES parent;
ALTER TABLE parent ALTER id TYPE bigint, ALTER code TYPE text;
ALTER TABLE parent ALTER id TYPE numeric;
ALTER TABLE child ALTER parent_id TYPE bigint, ALTER id TYPE bigint, ALTER boss TYPE bigint;
INSERT INTO parent VALUES (5000000000, 'big');
--> COUNT 1
INSERT INTO child VALUES (4, 5000000000, 'big', 3);
--> COUNT 1
INSERT INTO child VALUES (5, 7, NULL, NULL);
--> ERROR 23503
DELETE FROM parent WHERE id = 2;
--> COUNT 1
SELECT * FROM child;
--> 1|1|a|NULL|1|NULL
--> 3|NULL|NULL|NULL|1|NULL
--> 4|5000000000|big|3|1|NULL
EXECUTE constraints ('child');
--> child_boss_fkey|f|true
--> child_code_fkey|f|true
--> child_other_fkey|f|true
--> child_parent_id_fkey|f|true
--> child_pkey|p|true
--> child_spare_fkey|f|true

-- A migration with several statements on several tables
CREATE TABLE orders (id serial PRIMARY KEY, customer int, total text, status text);
CREATE TABLE customers (id int, name text);
INSERT INTO customers VALUES (1, 'Ann'), (2, 'Bob');
--> COUNT 2
INSERT INTO orders (customer, total, status) VALUES (1, '1.50', 'new'), (2, '20', 'paid'), (1, '3', 'paid');
--> COUNT 3
BEGIN;
ALTER TABLE orders ADD COLUMN region text NOT NULL DEFAULT 'eu';
ALTER TABLE orders RENAME COLUMN total TO amount;
CREATE INDEX orders_region ON orders (region, status);
ALTER TABLE orders ALTER amount TYPE numeric(8, 2) USING amount::numeric;
ALTER TABLE orders ADD CHECK (amount < 10);
--> ERROR 23514
ROLLBACK;
EXECUTE columns ('orders');
--> customer|integer|YES|NO|NEVER|false
--> id|integer|NO|NO|NEVER|true
--> status|text|YES|NO|NEVER|false
--> total|text|YES|NO|NEVER|false
EXECUTE indexes ('orders');
--> orders_pkey
BEGIN;
ALTER TABLE orders ADD COLUMN region text NOT NULL DEFAULT 'eu';
ALTER TABLE orders RENAME COLUMN total TO amount;
COMMENT ON COLUMN orders.amount IS 'in euros';
CREATE INDEX orders_region ON orders (region, status);
CREATE TABLE statuses (name text PRIMARY KEY);
INSERT INTO statuses VALUES ('new'), ('paid');
--> COUNT 2
SELECT count(*) FROM statuses;
--> 2
CREATE INDEX ON statuses (upper(name));
ALTER TABLE orders ALTER amount TYPE numeric(8, 2) USING amount::numeric;
SAVEPOINT s;
ALTER TABLE orders ADD CHECK (amount < 10);
--> ERROR 23514
ROLLBACK TO s;
CREATE INDEX orders_discarded ON orders (customer);
ROLLBACK TO s;
ALTER TABLE orders ADD CHECK (amount > 0);
ALTER TABLE orders ALTER status SET NOT NULL;
CREATE INDEX orders_amount ON orders (amount);
ALTER TABLE orders ALTER id TYPE bigint;
ALTER SEQUENCE orders_id_seq AS bigint;
CREATE UNIQUE INDEX customers_id ON customers (id);
ALTER TABLE customers ALTER name SET NOT NULL;
CREATE VIEW paid AS SELECT id, amount FROM orders WHERE status = 'paid';
INSERT INTO orders (customer, amount, status) VALUES (2, 4, 'paid');
--> COUNT 1
SELECT amount FROM orders WHERE id = 1;
--> 1.50
COMMIT;
SELECT * FROM paid;
--> 2|20.00
--> 3|3.00
--> 4|4.00
SELECT id FROM orders WHERE region = 'eu' AND status = 'new';
--> 1
SELECT id FROM orders WHERE amount > 3;
--> 2
--> 4
EXECUTE columns ('orders');
--> amount|numeric|YES|NO|NEVER|false
--> customer|integer|YES|NO|NEVER|false
--> id|bigint|NO|NO|NEVER|true
--> region|text|NO|NO|NEVER|true
--> status|text|NO|NO|NEVER|false
EXECUTE constraints ('orders');
--> orders_amount_check|c|true
--> orders_pkey|p|true
EXECUTE indexes ('orders');
--> orders_amount
--> orders_pkey
--> orders_region
BEGIN;
CREATE TABLE items (id int PRIMARY KEY, order_id bigint REFERENCES orders);
ALTER TABLE orders ADD FOREIGN KEY (status) REFERENCES statuses;
ALTER TABLE orders ADD FOREIGN KEY (customer) REFERENCES customers (id);
DROP INDEX orders_amount;
CREATE INDEX orders_amount ON orders (amount DESC);
ALTER TABLE orders DROP COLUMN region;
ALTER TABLE orders RENAME TO purchases;
ALTER TABLE purchases ADD UNIQUE (customer, amount);
COMMIT;
EXECUTE constraints ('purchases');
--> orders_amount_check|c|true
--> orders_customer_fkey|f|true
--> orders_pkey|p|true
--> orders_status_fkey|f|true
--> purchases_customer_amount_key|u|true

-- @reopen
SELECT * FROM purchases;
--> 1|1|1.50|new
--> 2|2|20.00|paid
--> 3|1|3.00|paid
--> 4|2|4.00|paid
SELECT id FROM purchases WHERE amount = 20;
--> 2
SELECT * FROM t WHERE b = 902;
--> 98|20.0|902|3 at 2020-07-01 10:00:00+02|true
SELECT * FROM moods ORDER BY m;
--> 2|sad|6|NULL|7
--> 3|ok|NULL|z|7
--> 1|happy|1|x|7
SELECT * FROM g;
--> 1|10|30|11
--> 2|NULL|NULL|NULL
--> 3|30|90|33
--> 4|40|120|44
SELECT * FROM k ORDER BY c, a;
--> 1|y|1
--> 2|x|1
--> 3|w|2
--> 1|z|3
--> 9|x|9

-- Volatile defaults
CREATE TABLE f (name text, n int);
CREATE INDEX f_name ON f (name);
INSERT INTO f VALUES ('a', -1), ('b', 2), ('c', 3);
--> COUNT 3
ALTER TABLE f ADD CONSTRAINT f_positive CHECK (n > 0) NOT VALID;
ALTER TABLE f ADD COLUMN id bigint GENERATED ALWAYS AS IDENTITY (START WITH 10 INCREMENT BY 5) PRIMARY KEY;
ALTER TABLE f ADD COLUMN u uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE;
ALTER TABLE f ADD s serial, ADD r float8 DEFAULT random() CHECK (r < 1), ADD at timestamptz DEFAULT clock_timestamp(),
    ADD twice bigint GENERATED ALWAYS AS (s * 2) STORED, ALTER n TYPE numeric;
CREATE SEQUENCE "Label";
ALTER TABLE f ADD label text DEFAULT 'no. ' || nextval('"Label"'::regclass), ADD v7 uuid DEFAULT uuidv7();
INSERT INTO f (name) VALUES ('d');
--> COUNT 1
-- @reopen
SELECT name, n, id, s, twice, label FROM f;
--> a|-1|10|1|2|no. 1
--> b|2|15|2|4|no. 2
--> c|3|20|3|6|no. 3
--> d|NULL|25|4|8|no. 4
SELECT count(DISTINCT u), count(DISTINCT r), count(at), count(DISTINCT v7) FROM f;
--> 4|4|4|4
SELECT id FROM f WHERE name = 'b';
--> 15
ALTER TABLE f ADD bad int UNIQUE DEFAULT random(1, 2);
--> ERROR 23505
ALTER TABLE f ADD bad int NOT NULL DEFAULT nullif(random(1, 1), 1);
--> ERROR 23502
ALTER TABLE f ADD bad serial CHECK (bad < 3);
--> ERROR 23514
ALTER TABLE f ADD bad int GENERATED ALWAYS AS IDENTITY (MAXVALUE 3);
--> ERROR 2200H
ALTER TABLE f ADD bad smallint DEFAULT random(40000, 50000);
--> ERROR 22003
SELECT count(*) FROM pg_class WHERE relname LIKE 'f_bad%';
--> 0
CREATE DOMAIN small AS int CHECK (VALUE < 3);
ALTER TABLE f ADD bad small DEFAULT random(5, 6);
--> ERROR 23514
ALTER TABLE f ADD maybe small DEFAULT nullif(random(1, 1), 1);
ALTER TABLE f ALTER label TYPE uuid USING gen_random_uuid(), ALTER label DROP DEFAULT;
SELECT count(DISTINCT label), count(maybe) FROM f;
--> 4|0
BEGIN;
CREATE SEQUENCE f_numbers;
ALTER TABLE f ADD number int NOT NULL DEFAULT nextval('f_numbers');
ALTER SEQUENCE f_numbers OWNED BY f.number INCREMENT BY 10;
CREATE UNIQUE INDEX ON f (number);
ALTER TABLE f ADD later serial;
INSERT INTO f (name) VALUES ('e');
--> COUNT 1
COMMIT;
BEGIN;
ALTER TABLE f ADD undone serial;
ROLLBACK;
ALTER TABLE f ADD undone serial;
SELECT name, number, later, undone FROM f;
--> a|1|1|1
--> b|2|2|2
--> c|3|3|3
--> d|4|4|4
--> e|14|5|5

-- USING reads a column that the statement drops, whose constraints and indexes no longer apply.
CREATE TABLE old_row (id int PRIMARY KEY, a text DEFAULT 'x', b text, CHECK (a <> b), UNIQUE (a, b));
CREATE INDEX ON old_row ((a || b));
INSERT INTO old_row VALUES (1, 'one', 'p'), (2, 'one', 'q'), (3, 'three', 'r');
--> COUNT 3
CREATE VIEW old_a AS SELECT a, b FROM old_row;
ALTER TABLE old_row ALTER b TYPE int USING length(a), DROP a CASCADE, ADD a int DEFAULT 7;
SELECT * FROM old_row;
--> 1|3|7
--> 2|3|7
--> 3|5|7
ALTER TABLE old_row DROP a, ALTER a TYPE text USING a::text;
--> ERROR 42703
CREATE VIEW old_a AS SELECT a FROM old_row;
ALTER TABLE old_row DROP a, ALTER b TYPE int USING a + b;
--> ERROR 2BP01
DROP VIEW old_a;
ALTER TABLE old_row DROP a, ALTER b TYPE int USING a + b;
SELECT * FROM old_row;
--> 1|10
--> 2|10
--> 3|12
