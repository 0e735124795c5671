-- Literals in stored expressions keep the meaning that they had in the defining session.
SET TIME ZONE 'Asia/Seoul';
CREATE TABLE permit (plate INT, issued TIMESTAMPTZ, day DATE);
CREATE UNIQUE INDEX permit_new ON permit (plate) WHERE issued >= '2026-04-01';
INSERT INTO permit VALUES (55, '2026-04-01 06:00');
--> COUNT 1
INSERT INTO permit VALUES (55, '2026-04-01 07:00');
--> ERROR 23505
INSERT INTO permit VALUES (55, '2026-04-01 07:00') ON CONFLICT (plate) WHERE issued >= '2026-04-01' DO NOTHING;
CREATE TABLE era (at TIMESTAMPTZ);
CREATE UNIQUE INDEX ON era ((at = ANY ('{2026-04-01}')));
CREATE TABLE shift (
    id INT,
    at TIMESTAMPTZ DEFAULT '2026-04-01' CHECK (at < '2026-05-01'),
    late BOOLEAN GENERATED ALWAYS AS (at > '2026-04-01 03:00') STORED);
ALTER TABLE shift ADD later BOOLEAN GENERATED ALWAYS AS (at > '2026-04-02') STORED;
ALTER TABLE shift ADD latest BOOLEAN GENERATED ALWAYS AS (false) STORED;
ALTER TABLE shift ALTER latest SET EXPRESSION AS (at > '2026-04-02 03:00');
CREATE VIEW opening AS SELECT TIMESTAMPTZ '2026-04-01' AS at;

-- An index cannot depend on the time zone of a later session.
CREATE INDEX ON permit (plate) WHERE issued > DATE '2026-04-01';
--> ERROR 42P17
CREATE INDEX ON permit (plate) WHERE issued > TIMESTAMP '2026-04-01';
--> ERROR 42P17
CREATE INDEX ON permit (plate) WHERE issued > day;
--> ERROR 42P17
CREATE INDEX ON permit (plate) WHERE issued IN (day, '2026-04-01');
--> ERROR 42P17
CREATE INDEX ON permit (plate) WHERE issued > '2026-04-01'::text::timestamptz;
--> ERROR 42P17
CREATE INDEX ON permit ((issued::date));
--> ERROR 42P17

-- The date in Kiritimati is always later than the date at UTC-12.
SET TIME ZONE 'Pacific/Kiritimati';
CREATE TABLE visit (
    id INT,
    fixed TIMESTAMPTZ DEFAULT 'now',
    day DATE DEFAULT 'today' CHECK (day >= 'today'),
    moving DATE DEFAULT 'today'::text::date);
CREATE UNIQUE INDEX ON visit (id) WHERE day >= 'today';
CREATE VIEW created AS SELECT 'now'::timestamptz AS at, DATE 'yesterday' + 1 AS day;
CREATE TABLE first_look AS SELECT * FROM created;
--> COUNT 1
SET TIME ZONE 'Asia/Kolkata';
CREATE VIEW noon AS SELECT TIMESTAMPTZ '2026-01-01 12:00 IST' AS at;

CREATE SCHEMA depot;
CREATE TABLE depot.crate (id INT);
CREATE TABLE crate (id INT);
SET search_path = depot;
CREATE VIEW public.named AS SELECT 'crate'::regclass::text AS name;
CREATE TABLE public.label (id INT, name TEXT DEFAULT 'crate'::regclass::text);

-- @reopen
INSERT INTO permit VALUES (55, '2026-03-31 15:00');
--> ERROR 23505
INSERT INTO permit VALUES (55, '2026-03-31 14:59');
--> COUNT 1
INSERT INTO era VALUES ('2026-03-31 15:00'), ('2026-01-01');
--> COUNT 2
INSERT INTO shift VALUES (1, DEFAULT), (2, '2026-03-31 19:00'), (3, '2026-04-01 16:00'), (4, '2026-04-01 19:00');
--> COUNT 4
INSERT INTO shift VALUES (5, '2026-04-30 16:00');
--> ERROR 23514
SELECT * FROM shift;
--> 1|2026-03-31 15:00:00+00|false|false|false
--> 2|2026-03-31 19:00:00+00|true|false|false
--> 3|2026-04-01 16:00:00+00|true|true|false
--> 4|2026-04-01 19:00:00+00|true|true|true
SELECT * FROM opening, noon;
--> 2026-03-31 15:00:00+00|2026-01-01 06:30:00+00
SET TIME ZONE 'Etc/GMT+12';
INSERT INTO visit (id) VALUES (1);
--> COUNT 1
INSERT INTO visit (id) VALUES (2);
--> COUNT 1
INSERT INTO visit (id) VALUES (2);
--> ERROR 23505
INSERT INTO visit (id, day) VALUES (3, current_date);
--> ERROR 23514
SELECT count(DISTINCT fixed), bool_and(day > current_date), bool_and(moving <= current_date) FROM visit;
--> 1|true|true
SELECT count(*) FROM created NATURAL JOIN first_look;
--> 1

SELECT * FROM named;
--> depot.crate
ALTER TABLE depot.crate RENAME TO box;
CREATE TABLE depot.crate (id INT);
SELECT * FROM named;
--> depot.box
INSERT INTO label (id) VALUES (1) RETURNING name;
--> depot.box
DROP TABLE depot.box;
--> ERROR 2BP01
