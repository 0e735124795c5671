-- Arguments and array literals are input for a domain: they are checked, and never truncated.
CREATE DOMAIN code AS varchar(3);
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TYPE item AS (n positive);
PREPARE to_code AS SELECT $1::code;
EXECUTE to_code ('abc');
--> abc
EXECUTE to_code ('abcd');
--> ERROR 22001
SELECT '{abcd}'::code[];
--> ERROR 22001
SELECT 'abcd'::code, '{abc,NULL}'::code[]::text;
--> abc|{abc,NULL}
PREPARE field (item) AS SELECT ($1).n;
EXECUTE field ('(1)');
--> 1
EXECUTE field ('(0)');
--> ERROR 23514
-- A dump creates a routine before the key that its ON CONFLICT needs.
CREATE TABLE counted (id int);
CREATE FUNCTION touch(k int) RETURNS int LANGUAGE sql BEGIN ATOMIC INSERT INTO counted VALUES (k) ON CONFLICT (id) DO NOTHING RETURNING id; END;
SELECT touch(1);
--> ERROR 42P10
ALTER TABLE counted ADD PRIMARY KEY (id);
SELECT touch(1);
--> 1
SELECT touch(1);
--> NULL
