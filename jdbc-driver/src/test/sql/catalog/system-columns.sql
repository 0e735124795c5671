-- The system columns ctid and tableoid, and the types of the catalogs. Row addresses are opaque, so none is printed.
CREATE TABLE dup (a int, b text);
INSERT INTO dup SELECT i % 3, 'x' FROM generate_series(1, 300) i;
--> COUNT 300
CREATE TABLE keyed (k text PRIMARY KEY, v int NOT NULL);
INSERT INTO keyed VALUES ('', 1), ('a', 2), ('a long key that has more than six bytes', 3);
--> COUNT 3
SELECT count(DISTINCT ctid), pg_typeof(min(ctid)) FROM dup;
--> 300|tid
DELETE FROM dup WHERE ctid IN (SELECT ctid FROM dup WHERE a = 0 LIMIT 10 FOR UPDATE SKIP LOCKED);
--> COUNT 10
DELETE FROM dup x USING dup y WHERE x.ctid > y.ctid AND x.a = y.a AND x.a = 1;
--> COUNT 99
DELETE FROM dup WHERE ctid NOT IN (SELECT min(ctid) FROM dup GROUP BY a);
--> COUNT 188
SELECT * FROM dup ORDER BY a;
--> 0|x
--> 1|x
--> 2|x
SELECT a FROM dup ORDER BY ctid;
--> 1
--> 2
--> 0
UPDATE keyed SET v = 9 WHERE ctid = (SELECT ctid::text FROM keyed WHERE v = 3)::tid RETURNING k;
--> a long key that has more than six bytes
UPDATE keyed SET v = v + 1 WHERE ctid = ANY (ARRAY(SELECT ctid FROM keyed WHERE v < 2)) RETURNING v, tableoid::regclass;
--> 2|keyed
SELECT k, ctid IS NULL, tableoid::regclass FROM keyed WHERE k = 'a';
--> a|false|keyed
SELECT a, k.ctid IS NULL, k.tableoid::regclass FROM dup LEFT JOIN keyed k ON v = a AND k = 'a' ORDER BY a;
--> 0|true|NULL
--> 1|true|NULL
--> 2|false|keyed
SELECT ctid FROM dup, keyed;
--> ERROR 42702
SELECT tableoid::regclass FROM pg_class WHERE relname = 'dup';
--> pg_class
SELECT '(10,2)'::tid > '(9,30)', '(1,10)'::tid > '(1,9)', '(01,2)'::tid;
--> true|true|(1,2)
SELECT '(1,65536)'::tid;
--> ERROR 22P02
CREATE VIEW addresses AS SELECT ctid AS address FROM keyed;
SELECT count(DISTINCT address) FROM addresses;
--> 3
CREATE USER stranger;
SET ROLE stranger;
SELECT ctid FROM keyed;
--> ERROR 42501
SELECT 1 FROM pg_authid;
--> ERROR 42501
SELECT 1 FROM pg_shadow;
--> ERROR 42501
RESET ROLE;
DROP USER stranger;

SELECT pg_typeof(oid), pg_typeof(relname), pg_typeof(relkind), pg_typeof(relacl), pg_typeof(ARRAY[oid]) FROM pg_class LIMIT 1;
--> oid|name|"char"|aclitem[]|oid[]
SELECT pg_typeof(indclass), indkey[0], pg_typeof(indpred) FROM pg_index WHERE indrelid = 'keyed'::regclass;
--> oidvector|1|pg_node_tree
SELECT 65::"char", 'abc'::"char", 'A'::"char"::int, (-1)::"char", 'é'::"char", ('abc'::name)[1], '1 2'::oidvector;
--> A|a|65|\377|\303|b|1 2
SELECT pg_typeof(current_user), pg_typeof(coalesce(1::oid, 0)), pg_typeof(current_schemas(true));
--> name|oid|name[]
SELECT quote_ident('time'), quote_ident('name');
--> "time"|name
SELECT has_column_privilege('keyed', 'v', 'SELECT'), has_column_privilege('keyed', 9::smallint, 'SELECT');
--> true|NULL
SELECT privilege_type, grantee FROM aclexplode(acldefault('f', 10)) ORDER BY 2;
--> EXECUTE|0
--> EXECUTE|10
SELECT * FROM pg_options_to_table('{a=b=c,d}');
--> a|b=c
--> d|NULL

SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'keyed'::regclass ORDER BY 1;
--> keyed_k_not_null|NOT NULL k
--> keyed_pkey|PRIMARY KEY (k)
--> keyed_v_not_null|NOT NULL v
SELECT conkey FROM pg_constraint WHERE conname = 'keyed_v_not_null';
--> {2}
ALTER TABLE keyed DROP CONSTRAINT keyed_k_not_null;
--> ERROR 42P16
ALTER TABLE keyed DROP CONSTRAINT keyed_v_not_null;
INSERT INTO keyed VALUES ('n', NULL);
--> COUNT 1
SELECT (pg_identify_object(classid, objid, 0)).* FROM pg_depend WHERE refobjid = 'keyed'::regclass AND deptype = 'a' ORDER BY 4;
--> table constraint|public|NULL|keyed_k_not_null on public.keyed
--> table constraint|public|NULL|keyed_pkey on public.keyed
SELECT '23 25'::oidvector::regtype[], '{keyed,NULL}'::regclass[], ARRAY['int4']::regtype[];
--> [0:1]={integer,text}|{keyed,NULL}|{integer}
-- RETURNING shows the address at which the row can then be found.
RESET ROLE;
CREATE TABLE heap (n int UNIQUE);
CREATE TABLE pair (a int, b text, PRIMARY KEY (a, b));
CREATE TABLE seen (address text);
WITH w AS (INSERT INTO heap VALUES (1), (2) RETURNING ctid) INSERT INTO seen TABLE w;
--> COUNT 2
WITH w AS (INSERT INTO heap VALUES (2), (3) ON CONFLICT (n) DO UPDATE SET n = 4 RETURNING heap.ctid::text) INSERT INTO seen TABLE w;
--> COUNT 2
WITH w AS (INSERT INTO heap VALUES (7) ON CONFLICT DO NOTHING RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
INSERT INTO heap VALUES (5), (6);
--> COUNT 2
WITH w AS (UPDATE heap SET n = 50 WHERE n = 5 RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
SELECT n FROM heap WHERE ctid IN (SELECT address::tid FROM seen) ORDER BY n;
--> 1
--> 3
--> 4
--> 7
--> 50
DELETE FROM heap WHERE n = 50 RETURNING ctid::text IN (TABLE seen);
--> true
TRUNCATE seen;
INSERT INTO pair SELECT g % 3, g FROM generate_series(1, 500) g;
--> COUNT 500
WITH w AS (UPDATE pair SET b = 'x' WHERE b = '7' RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
WITH w AS (MERGE INTO pair USING (VALUES ('8'), ('y')) v (k) ON b = k WHEN MATCHED THEN UPDATE SET a = 9
    WHEN NOT MATCHED THEN INSERT VALUES (5, k) RETURNING pair.ctid::text) INSERT INTO seen TABLE w;
--> COUNT 2
SELECT * FROM pair WHERE ctid = ANY (ARRAY(SELECT address::tid FROM seen)) ORDER BY a DESC, b DESC;
--> 9|8
--> 5|y
--> 1|x
SELECT a, b FROM seen JOIN pair ON pair.ctid = address::tid AND a > 1 ORDER BY a;
--> 5|y
--> 9|8
SELECT count(*) FROM pair WHERE ctid IN ('(0,0)', '(4000000,1)', NULL);
--> 0
DELETE FROM pair WHERE ctid IN (SELECT ctid FROM pair WHERE a = 0 LIMIT 10);
--> COUNT 10
SELECT count(*) FROM pair;
--> 491
SELECT 'x'::bytea::tid;
--> ERROR 42846
-- An address denotes one version of a row, even if the next version has the same values.
CREATE TABLE item (id int PRIMARY KEY, body text, spare int);
INSERT INTO item VALUES (-2147483648, 'low'), (0, 'zero'), (1, repeat('large', 100000)), (2147483647, 'high');
--> COUNT 4
CREATE VIEW current AS SELECT 'item' || id AS name, ctid::text AS address FROM item
    UNION ALL SELECT 'heap' || n, ctid::text FROM heap UNION ALL SELECT 'keyed' || k, ctid::text FROM keyed;
CREATE TABLE earlier AS TABLE current;
--> COUNT 13
CREATE VIEW changed AS SELECT name FROM (TABLE earlier EXCEPT TABLE current) gone ORDER BY 1;
SELECT count(*) FROM item WHERE ctid = ANY (ARRAY(SELECT address::tid FROM earlier WHERE name LIKE 'item%'));
--> 4
ALTER TABLE item ADD extra int DEFAULT 7, DROP spare;
CREATE INDEX ON item (extra);
SELECT count(*) FROM (SELECT FROM item FOR UPDATE) locked;
--> 4
BEGIN;
UPDATE item SET extra = 8;
--> COUNT 4
SELECT count(*) FROM changed;
--> 4
ROLLBACK;
SELECT count(*) FROM changed;
--> 0
UPDATE item SET extra = extra WHERE id = 1;
--> COUNT 1
UPDATE heap SET n = n WHERE n = 1;
--> COUNT 1
DELETE FROM keyed WHERE k = 'a';
--> COUNT 1
INSERT INTO keyed VALUES ('a', 2);
--> COUNT 1
TABLE changed;
--> heap1
--> item1
--> keyeda
UPDATE item SET extra = 0 WHERE ctid = (SELECT address::tid FROM earlier WHERE name = 'item1');
DELETE FROM heap WHERE ctid = (SELECT address::tid FROM earlier WHERE name = 'heap1');
DELETE FROM keyed USING earlier WHERE keyed.ctid = address::tid AND name = 'keyeda';
-- Each statement of a transaction creates a version, and RETURNING shows its address.
BEGIN;
TRUNCATE seen;
WITH w AS (UPDATE item SET extra = 1 WHERE id = 1 RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
WITH w AS (UPDATE item SET id = 2 WHERE ctid IN (SELECT address::tid FROM seen) RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
WITH w AS (UPDATE item SET body = body || 'r' WHERE ctid IN (SELECT address::tid FROM seen) RETURNING ctid::text) INSERT INTO seen TABLE w;
--> COUNT 1
SELECT count(DISTINCT address), count(id) FROM seen LEFT JOIN item ON item.ctid = address::tid;
--> 3|1
COMMIT;
SELECT count(DISTINCT address), count(id) FROM seen LEFT JOIN item ON item.ctid = address::tid;
--> 3|1
-- The rows that a rewrite has produced have addresses too.
ALTER TABLE item ALTER extra TYPE text;
TRUNCATE earlier;
INSERT INTO earlier TABLE current;
--> COUNT 13
UPDATE item SET extra = extra WHERE id = 0 AND ctid IN (SELECT address::tid FROM earlier);
--> COUNT 1
TABLE changed;
--> item0
SELECT id, count(*) FROM item GROUP BY ctid, id HAVING ctid = max(ctid) ORDER BY id;
--> -2147483648|1
--> 0|1
--> 2|1
--> 2147483647|1
SELECT x::text FROM unnest('{"(10,1)","(9,10)","(9,2)","(100,1)"}'::tid[]) u (x) ORDER BY u.x;
--> (9,2)
--> (9,10)
--> (10,1)
--> (100,1)
CREATE TABLE paged (id int PRIMARY KEY);
INSERT INTO paged SELECT generate_series(1, 120);
--> COUNT 120
SELECT count(*) FROM paged WHERE ctid > (SELECT max(ctid) FROM (SELECT ctid FROM paged WHERE ctid > '(0,0)' ORDER BY ctid LIMIT 20) batch);
--> 100
