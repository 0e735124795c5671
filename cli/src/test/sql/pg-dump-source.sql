-- The database that PgDumpTest creates in PostgreSQL and dumps.
CREATE SCHEMA "Sales";
CREATE EXTENSION citext;
CREATE EXTENSION hstore;
CREATE EXTENSION pg_trgm;
CREATE EXTENSION unaccent;
CREATE FUNCTION plain(text) RETURNS text IMMUTABLE RETURN unaccent('unaccent', $1);
CREATE TABLE article (title citext PRIMARY KEY, attributes hstore CHECK (attributes ? 'a'), body text, words tsvector);
CREATE INDEX ON article USING gin (attributes, words) WITH (fastupdate = off);
CREATE INDEX ON article USING gin (plain(body) gin_trgm_ops);
INSERT INTO article VALUES ('First', 'a=>"x y", b=>NULL', 'Hôtel', 'hotel:1A');
CREATE TYPE "Sales".status AS ENUM ('new', 'paid', 'won''t pay');
CREATE SEQUENCE ticket AS smallint INCREMENT -5 START -100 CYCLE;
CREATE TABLE customer (
    id serial PRIMARY KEY,
    email varchar(80) COLLATE "C" NOT NULL UNIQUE CHECK (email LIKE '%@%'),
    tier varchar(8) DEFAULT 'basic' CHECK (tier IN ('basic', 'gold')),
    country char(2) CONSTRAINT country_required NOT NULL DEFAULT 'FR',
    "user" uuid DEFAULT gen_random_uuid(),
    tags text[] DEFAULT '{}',
    profile jsonb DEFAULT '{"age": 0}',
    photo bytea,
    active boolean DEFAULT true,
    score double precision DEFAULT -1.5,
    joined timestamptz(3) DEFAULT CURRENT_TIMESTAMP CHECK (joined < now() + interval '1 day'),
    referrer int REFERENCES customer DEFERRABLE INITIALLY DEFERRED
);
CREATE TABLE "Sales"."order" (
    id bigint GENERATED ALWAYS AS IDENTITY (START 1000) PRIMARY KEY,
    customer bigint NOT NULL REFERENCES customer ON DELETE CASCADE,
    status "Sales".status DEFAULT 'new' CHECK (status <> 'paid' OR price > 0),
    ticket int DEFAULT nextval('ticket'),
    price numeric(8, 2) CHECK (price BETWEEN 0 AND 1000),
    quantity smallint,
    total numeric GENERATED ALWAYS AS (price * quantity) STORED,
    due date DEFAULT CURRENT_DATE + 30,
    grace interval DEFAULT '1 mon 2 days',
    note text,
    UNIQUE NULLS NOT DISTINCT (customer, ticket)
) WITH (fillfactor = 80);
CREATE UNLOGGED TABLE volatile_data (
    id int GENERATED ALWAYS AS IDENTITY (LOGGED) PRIMARY KEY,
    n serial,
    up int REFERENCES volatile_data MATCH FULL
) WITH (fillfactor = 70, autovacuum_enabled = off);
CREATE UNIQUE INDEX ON customer (lower(email));
CREATE INDEX ON customer (((profile ->> 'age')::int) DESC NULLS LAST, tier varchar_pattern_ops) INCLUDE (country);
CREATE INDEX unpaid ON "Sales"."order" (due) WHERE status = 'new';

-- pg_dump creates this view in two steps, because it depends on the primary key.
CREATE VIEW revenue AS
SELECT c.id, c.email, sum(o.total) FILTER (WHERE o.status = 'paid') AS paid, string_agg(o.note, ',' ORDER BY o.id)
FROM customer c LEFT JOIN "Sales"."order" o ON o.customer = c.id
GROUP BY c.id;
CREATE VIEW ranking AS
WITH numbers AS (SELECT n FROM generate_series(1, 5) n)
SELECT id, rank() OVER (ORDER BY paid DESC NULLS LAST), CASE WHEN paid > 10 THEN 'high' END AS level,
    substring(trim(email) FROM 1 FOR 3), extract(year FROM date '2024-05-06') AS year
FROM revenue JOIN (VALUES (1), (2)) v (id) USING (id)
WHERE id IN (SELECT n FROM numbers) AND email NOT ILIKE 'x%' AND id NOT IN (7, 8) AND email SIMILAR TO '%(org|com)';

COMMENT ON SCHEMA "Sales" IS 'Orders';
COMMENT ON TYPE "Sales".status IS 'Payment state';
COMMENT ON TABLE customer IS E'People; who\nbuy';
COMMENT ON COLUMN customer.email IS 'Login';
COMMENT ON CONSTRAINT customer_pkey ON customer IS 'Key';
COMMENT ON INDEX "Sales".unpaid IS 'For reminders';
COMMENT ON VIEW revenue IS 'By customer';

INSERT INTO customer (email, tags, photo, score, referrer)
VALUES ('zoë@example.org', ARRAY['a b', NULL, '"'], '\x00ff5c', 'Infinity', 2), ('bo@example.com', '{}', '', 1e-7, NULL);
INSERT INTO "Sales"."order" (customer, status, price, quantity, note)
VALUES (1, 'paid', 9.99, 3, E'tab\there\n\\.\n'), (1, 'won''t pay', 5, NULL, '\N'), (2, DEFAULT, 1, 1, '');
CREATE EXTENSION btree_gist;
CREATE TYPE timerange AS RANGE (subtype = time);
CREATE TABLE shift (
    worker int, first time, last time, place point,
    EXCLUDE USING gist (timerange(first, last) WITH &&, worker WITH =) WHERE (worker > 0)
);
INSERT INTO shift VALUES (1, '08:00', '12:00', '(1,2)');

SELECT lo_create(4711), lo_from_bytea(4712, convert_to(repeat('large ', 9000), 'UTF8'));
COMMENT ON LARGE OBJECT 4712 IS 'a scan';
CREATE TABLE surveyed (a int, b text);
CREATE STATISTICS surveyed_keys (mcv) ON a, lower(b), (a IS NULL) FROM surveyed;
COMMENT ON STATISTICS surveyed_keys IS 'keys';
CREATE VIEW counted AS WITH RECURSIVE r (n) AS (SELECT 1 UNION ALL SELECT n % 3 + 1 FROM r)
    SEARCH DEPTH FIRST BY n SET o CYCLE n SET seen USING path SELECT n, seen FROM r;
CREATE TABLE priced (m money DEFAULT 1.5);
INSERT INTO priced VALUES ('-$1,234.56');
CREATE FUNCTION likes(anynonarray, text) RETURNS bool LANGUAGE plpgsql AS 'BEGIN RETURN $1::text LIKE $2; END';
CREATE OPERATOR ~~ (LEFTARG = anynonarray, RIGHTARG = text, PROCEDURE = likes);
COMMENT ON OPERATOR ~~ (anynonarray, text) IS 'any type';
