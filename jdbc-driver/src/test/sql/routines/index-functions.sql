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
