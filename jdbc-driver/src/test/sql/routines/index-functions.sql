-- An immutable function can wrap a built-in one that is stable only for other argument types.
CREATE FUNCTION joined(l text[]) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT array_to_string(l, ' ') $$;
CREATE FUNCTION label(n int, s text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN RETURN concat_ws('-', n, s); END $$;
CREATE TABLE t (id int, tags text[]);
CREATE INDEX ON t (array_to_string(tags, ' '));
--> ERROR 42P17
CREATE INDEX search ON t USING gin (to_tsvector('simple', joined(tags)));
CREATE UNIQUE INDEX labels ON t (label(id, joined(tags)));
COMMENT ON INDEX search IS 'kept';
INSERT INTO t VALUES (1, '{red,fox}');
--> COUNT 1

-- The function can be replaced.
BEGIN;
INSERT INTO t VALUES (2, '{grey,fox}');
--> COUNT 1
CREATE OR REPLACE FUNCTION joined(l text[]) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT lower(array_to_string(l, ' ')) $$;
COMMIT;
ALTER FUNCTION joined STRICT;
-- @reopen
SELECT id FROM t WHERE to_tsvector('simple', joined(tags)) @@ 'fox';
--> 1
--> 2
INSERT INTO t VALUES (2, '{GREY,fox}');
--> ERROR 23505
SELECT obj_description('search'::regclass), pg_get_indexdef('labels'::regclass);
--> kept|CREATE UNIQUE INDEX labels ON public.t USING btree (label(id, joined(tags)))

-- Bodies with variables, loops, handlers, errors, subqueries and unqualified calls of functions that are volatile.
CREATE EXTENSION unaccent;
CREATE EXTENSION pg_trgm;
CREATE FUNCTION is_digit(c text) RETURNS boolean LANGUAGE plpgsql AS $$ DECLARE b boolean; BEGIN SELECT x BETWEEN '0' AND '9' INTO b FROM (VALUES (c)) v (x); RETURN b; END $$;
CREATE FUNCTION digits(s text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT AS $$ DECLARE r text := ''; c text; BEGIN
    FOREACH c IN ARRAY string_to_array(s, NULL) LOOP IF is_digit(c) THEN r := r || c; END IF; END LOOP; IF r = ''
    THEN RAISE EXCEPTION 'no digits in %', s; END IF; RETURN r; END $$;
CREATE FUNCTION try_number(s text) RETURNS numeric LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN RETURN s::numeric; EXCEPTION WHEN others THEN RETURN NULL; END $$;
CREATE FUNCTION sorted(a anyarray) RETURNS anyarray LANGUAGE sql IMMUTABLE AS 'WITH e AS (SELECT DISTINCT unnest(a) x) SELECT array_agg(x ORDER BY x) FROM e';
CREATE FUNCTION plain(text) RETURNS text LANGUAGE sql IMMUTABLE STRICT AS $$ SELECT public.unaccent('public.unaccent', $1) $$;
CREATE FUNCTION to_moment(text) RETURNS timestamptz LANGUAGE sql IMMUTABLE SET TIME ZONE 'UTC' AS 'SELECT $1::timestamptz';
CREATE FUNCTION month_of(timestamptz) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT to_char($1, 'YYYY-MM') $$;
CREATE TABLE contact (id int PRIMARY KEY, phone text, name text, tags int[], seen text);
CREATE UNIQUE INDEX phones ON contact (digits(phone)) INCLUDE (name) WHERE try_number(name) IS NULL;
CREATE INDEX ON contact (try_number(name) DESC, id);
CREATE INDEX ON contact USING gin (sorted(tags));
CREATE INDEX ON contact USING gin (lower(plain(name)) gin_trgm_ops);
CREATE INDEX ON contact (month_of(to_moment(seen)));
INSERT INTO contact VALUES (1, '12-34', 'René', '{3,1,3}', '2024-05-15'), (2, '1 2 3 4', '1.50', '{2}', NULL);
--> COUNT 2
INSERT INTO contact VALUES (3, '(123) 4', 'Other');
--> ERROR 23505
INSERT INTO contact VALUES (3, 'none', 'Other');
--> ERROR P0001
INSERT INTO contact VALUES (3, '1234', 'Renée') ON CONFLICT (digits(phone)) WHERE try_number(name) IS NULL DO UPDATE SET name = excluded.name RETURNING id;
--> 1
INSERT INTO contact VALUES (3, '5', 'a'), (4, '-5', 'b') ON CONFLICT DO NOTHING;
--> COUNT 1
UPDATE contact SET name = 'Two' WHERE id = 2;
--> ERROR 23505
UPDATE contact SET id = id + 10;
--> COUNT 3
BEGIN;
SAVEPOINT s;
UPDATE contact SET phone = '6' WHERE digits(phone) = '5' AND try_number(name) IS NULL;
--> COUNT 1
ROLLBACK TO s;
INSERT INTO contact VALUES (4, '6', 'b', '{1,2}');
--> COUNT 1
SELECT id FROM contact WHERE sorted(tags) @> '{1}';
--> 11
--> 4
COMMIT;
-- @reopen
SELECT id FROM contact WHERE lower(plain(name)) LIKE lower(plain('%RENÉE%'));
--> 11
SELECT id, try_number(name) FROM contact WHERE try_number(name) = 1.5;
--> 12|1.50
SELECT id FROM contact WHERE month_of(to_moment(seen)) = '2024-05';
--> 11
CREATE TABLE contact_copy (LIKE contact INCLUDING INDEXES);
INSERT INTO contact_copy SELECT * FROM contact;
--> COUNT 4
INSERT INTO contact_copy VALUES (5, '0-6', 'x'), (6, '06', 'y');
--> ERROR 23505
ALTER FUNCTION digits RENAME TO only_digits;
ALTER TABLE contact RENAME phone TO number;
ALTER TABLE contact DROP seen;
INSERT INTO contact VALUES (5, '+6', 'c');
--> ERROR 23505
DROP FUNCTION only_digits;
--> ERROR 2BP01
DROP FUNCTION only_digits CASCADE;
INSERT INTO contact VALUES (5, '+6', 'c');
--> COUNT 1

-- User-defined types as arguments and results.
CREATE TYPE size AS ENUM ('small');
CREATE TYPE span AS (low int, high int);
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE FUNCTION size_name(size) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT $1::text';
CREATE FUNCTION size_of(text) RETURNS size LANGUAGE sql IMMUTABLE AS 'SELECT $1::public.size';
CREATE FUNCTION width(s span) RETURNS positive LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN s.high - s.low; END';
CREATE FUNCTION around(n positive) RETURNS span LANGUAGE sql IMMUTABLE AS 'SELECT n - 1, n + 1';
CREATE TABLE item (s size, word text, r span, n positive);
INSERT INTO item VALUES ('small', 'small', (1, 3), 5);
--> COUNT 1
CREATE UNIQUE INDEX ON item (size_name(s));
CREATE UNIQUE INDEX ON item (size_of(word));
CREATE UNIQUE INDEX ON item (width(r));
CREATE UNIQUE INDEX ON item (around(n));
ALTER TYPE size ADD VALUE 'tiny' BEFORE 'small';
INSERT INTO item (word) VALUES ('tiny');
--> COUNT 1
-- @reopen
INSERT INTO item (word) VALUES ('tiny');
--> ERROR 23505
INSERT INTO item (s) VALUES ('small');
--> ERROR 23505
INSERT INTO item (r) VALUES ((5, 7));
--> ERROR 23505
INSERT INTO item (r) VALUES ((5, 5));
--> ERROR 23514
INSERT INTO item (n) VALUES (5);
--> ERROR 23505
SELECT size_of(word) FROM item WHERE size_of(word) <= 'small' ORDER BY 1;
--> tiny
--> small

-- The declaration decides, unless the body is inlined.
CREATE FUNCTION undeclared(n int) RETURNS int LANGUAGE sql AS 'SELECT n + 1';
CREATE FUNCTION unstable(n int) RETURNS int LANGUAGE plpgsql STABLE AS 'BEGIN RETURN n; END';
CREATE INDEX ON item (undeclared(n));
CREATE INDEX ON item (unstable(n));
--> ERROR 42P17
CREATE INDEX ON item (n) WHERE width(r) > random();
--> ERROR 42P17

-- A build runs the functions as the table's owner, and a write as the writer.
CREATE ROLE index_owner;
CREATE FUNCTION runner(n int) RETURNS int LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN IF current_user <> 'index_owner' THEN RAISE 'wrong user'; END IF; RETURN n; END $$;
CREATE TABLE owned AS SELECT 1 AS n;
--> COUNT 1
ALTER TABLE owned OWNER TO index_owner;
CREATE INDEX ON owned (runner(n));
CREATE INDEX CONCURRENTLY ON owned (runner(-n));
REINDEX TABLE owned;
REINDEX TABLE CONCURRENTLY owned;
ALTER TABLE owned ALTER n TYPE int USING n + 1;
INSERT INTO owned VALUES (2);
--> ERROR P0001
DROP TABLE owned;
DROP ROLE index_owner;
