-- A literal that is compared with a name is truncated like an identifier.
CREATE TABLE nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn (a int);
SELECT count(*) FROM pg_class WHERE relname = 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn';
--> 1
SELECT count(*) FROM pg_class WHERE relname = 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn'::text;
--> 0
SELECT count(*) FROM pg_class WHERE relname IN ('x', 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn');
--> 1
SELECT count(*) FROM pg_class WHERE relname = ANY ('{nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn}');
--> 1
SELECT count(*) FROM pg_class WHERE relname LIKE 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn';
--> 0
SELECT count(*) FROM pg_tables WHERE 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn' = tablename;
--> 1
SELECT count(*) FROM information_schema.columns
WHERE table_name = 'nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn';
--> 1
PREPARE q AS SELECT count(*) FROM pg_class WHERE relname = $1;
EXECUTE q('nnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnnn');
--> 1
WITH RECURSIVE r (o, n) AS (SELECT oid, nspname FROM pg_namespace WHERE nspname = 'public'
    UNION SELECT c.oid, relname FROM pg_class c JOIN r ON relnamespace = o)
SELECT length(n) FROM r;
--> 6
--> 63
SELECT to_json(1::oid), jsonb_build_array(2::oid), json_typeof(to_json(oid)) FROM pg_namespace WHERE nspname = 'public';
--> "1"|["2"]|string

-- Any non-ASCII character can be part of an identifier or of the tag of a string.
SELECT €, x°c, 🐘, $§$a$§$ AS tagged FROM (VALUES (1, 2, 3)) v (€, X°C, 🐘);
--> 1|2|3|a
