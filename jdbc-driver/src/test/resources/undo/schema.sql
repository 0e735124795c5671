-- The database on which each line of migrations.sql runs.
CREATE ROLE clerk;
CREATE SCHEMA "Odd Schema";
CREATE SCHEMA vacant;
CREATE EXTENSION hstore;
CREATE TYPE mood AS ENUM ('low', 'high');
CREATE TYPE spare AS ENUM ('a', 'b');
CREATE DOMAIN positive AS int DEFAULT 1 CONSTRAINT above_zero CHECK (VALUE > 0);
CREATE TYPE pair AS (a int, b text);
CREATE COLLATION plain FROM "C";
CREATE SEQUENCE ticket START 10 INCREMENT 5;
SELECT nextval('ticket');

CREATE TABLE customer (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    email varchar(40) NOT NULL UNIQUE,
    name text COLLATE "C" DEFAULT 'nobody',
    age int CONSTRAINT adult CHECK (age >= 18),
    mood mood,
    profile json,
    tags text[],
    twice int GENERATED ALWAYS AS (id * 2) STORED,
    updated int NOT NULL DEFAULT 0
);
CREATE TABLE orders (
    id serial PRIMARY KEY,
    customer int NOT NULL REFERENCES customer ON DELETE CASCADE,
    total numeric(8, 2),
    quantity positive,
    weight double precision,
    placed timestamptz,
    note text
);
CREATE TABLE "Odd Schema"."select" ("a ""b""" int, "from" text, amount numeric, PRIMARY KEY ("a ""b""", "from"));
CREATE TABLE log (line text, level int);
CREATE TABLE node (id int PRIMARY KEY, parent int REFERENCES node, label text) WITH (engine = 'memory');
CREATE TABLE sale (id int, region text, amount int, PRIMARY KEY (id, region)) PARTITION BY LIST (region);
CREATE TABLE sale_north PARTITION OF sale FOR VALUES IN ('north');
CREATE TABLE sale_south PARTITION OF sale FOR VALUES IN ('south');
CREATE TABLE sale_west (id int, region text, amount int, PRIMARY KEY (id, region));

INSERT INTO customer (email, name, age, mood, profile, tags) VALUES
    ('Ann@example.com', 'Ann', 30, 'low', '{"a":  1}', '{a,b}'), ('bo@example.com', NULL, NULL, NULL, NULL, NULL),
    ('cy@example.com', 'it''s', 45, 'high', '[]', '{}');
INSERT INTO orders (customer, total, quantity, weight, placed, note) VALUES
    (1, 10.25, 2, 0.1, '2026-01-01 10:30Z', repeat('long ', 2000)), (1, NULL, 1, '-0', NULL, NULL),
    (3, 7.5, 3, 'NaN', '2026-02-01 00:00Z', '');
INSERT INTO "Odd Schema"."select" VALUES (1, 'x', 1.50), (1, 'y', 2);
INSERT INTO log VALUES ('same', 1), ('same', 1), (NULL, NULL), ('last', 2);
INSERT INTO node VALUES (2, NULL, 'root'), (1, 2, 'child'), (3, 1, NULL);
INSERT INTO sale VALUES (1, 'north', 5), (2, 'north', 6), (3, 'south', 7);
INSERT INTO sale_west VALUES (4, 'west', 8);

CREATE INDEX customer_name ON customer (lower(name) DESC) INCLUDE (age) WHERE age > 20;
CREATE INDEX orders_customer ON orders (customer);
CREATE INDEX sale_amount ON sale (amount);
CREATE STATISTICS order_sizes ON total, quantity FROM orders;
CREATE VIEW revenue AS SELECT customer, sum(total) AS total FROM orders GROUP BY customer;
CREATE VIEW best AS SELECT customer FROM revenue WHERE total > 8;
CREATE MATERIALIZED VIEW regions AS SELECT DISTINCT region FROM sale ORDER BY 1;
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.updated := OLD.updated + 1; RETURN NEW; END';
CREATE TRIGGER touch BEFORE UPDATE ON customer FOR EACH ROW EXECUTE FUNCTION touch();
CREATE FUNCTION half(n int) RETURNS int LANGUAGE sql IMMUTABLE AS 'SELECT n / 2';
CREATE AGGREGATE total(text) (SFUNC = concat, STYPE = text);
CREATE FUNCTION near(int, int) RETURNS boolean RETURN abs($1 - $2) < 2;
CREATE OPERATOR @@ (LEFTARG = int, RIGHTARG = int, FUNCTION = near);
CREATE PROCEDURE nothing() LANGUAGE sql AS 'SELECT 1';
ALTER TABLE node ENABLE ROW LEVEL SECURITY;
CREATE POLICY labeled ON node TO clerk USING (label IS NOT NULL);
CREATE PUBLICATION feed FOR TABLE node;
GRANT SELECT, UPDATE (name) ON customer TO clerk;
GRANT SELECT ON log, revenue TO clerk;
COMMENT ON TABLE log IS 'table';
COMMENT ON COLUMN customer.name IS 'column';
COMMENT ON INDEX customer_name IS 'index';
COMMENT ON CONSTRAINT adult ON customer IS 'constraint';
