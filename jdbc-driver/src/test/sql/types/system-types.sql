-- The domains of information_schema.
SELECT domain_name, data_type, character_maximum_length, collation_name, datetime_precision, domain_default, udt_name
FROM information_schema.domains;
--> cardinal_number|integer|NULL|NULL|NULL|NULL|int4
--> character_data|character varying|NULL|C|NULL|NULL|varchar
--> sql_identifier|name|NULL|C|NULL|NULL|name
--> time_stamp|timestamp with time zone|NULL|NULL|2|CURRENT_TIMESTAMP(2)|timestamptz
--> yes_or_no|character varying|3|C|NULL|NULL|varchar
SELECT typname, typtype, typlen, typcollation, format_type(typbasetype, typtypmod), typarray::regtype,
  pg_get_expr(typdefaultbin, 0) FROM pg_type WHERE typtype = 'd';
--> cardinal_number|d|4|0|integer|information_schema.cardinal_number[]|NULL
--> character_data|d|-1|950|character varying|information_schema.character_data[]|NULL
--> sql_identifier|d|64|950|name|information_schema.sql_identifier[]|NULL
--> time_stamp|d|8|0|timestamp(2) with time zone|information_schema.time_stamp[]|CURRENT_TIMESTAMP(2)
--> yes_or_no|d|-1|950|character varying(3)|information_schema.yes_or_no[]|NULL
SELECT conname, contypid::regtype, pg_get_constraintdef(oid), pg_get_expr(conbin, 0) FROM pg_constraint WHERE contypid > 0;
--> cardinal_number_domain_check|information_schema.cardinal_number|CHECK ((VALUE >= 0))|(VALUE >= 0)
--> yes_or_no_check|information_schema.yes_or_no|CHECK (((VALUE)::text = ANY ((ARRAY['YES'::character varying, 'NO'::character varying])::text[])))|((VALUE)::text = ANY ((ARRAY['YES'::character varying, 'NO'::character varying])::text[]))
SELECT constraint_name, domain_name FROM information_schema.domain_constraints;
--> cardinal_number_domain_check|cardinal_number
--> yes_or_no_check|yes_or_no
SELECT constraint_name FROM information_schema.check_constraints WHERE constraint_schema = 'information_schema';
--> cardinal_number_domain_check
--> yes_or_no_check
SELECT column_name, data_type, domain_name, collation_name FROM information_schema.columns WHERE table_name = 'enabled_roles';
--> role_name|name|sql_identifier|C
SELECT pg_typeof(table_name), pg_typeof(ordinal_position), pg_typeof(is_nullable), pg_typeof(data_type), pg_typeof(c)
FROM information_schema.columns c LIMIT 1;
--> information_schema.sql_identifier|information_schema.cardinal_number|information_schema.yes_or_no|information_schema.character_data|information_schema.columns
SELECT pg_typeof(array_agg(role_name)) FROM information_schema.enabled_roles;
--> information_schema.sql_identifier[]
SELECT 'a'::information_schema.sql_identifier, 1::information_schema.cardinal_number, '{NO}'::information_schema.yes_or_no[];
--> a|1|{NO}
SELECT (-1)::information_schema.cardinal_number;
--> ERROR 23514
SELECT 'x'::information_schema.yes_or_no;
--> ERROR 23514
SELECT '{YESS}'::information_schema.yes_or_no[];
--> ERROR 22001
CREATE TABLE copy AS SELECT column_name, ordinal_position, is_nullable FROM information_schema.columns
WHERE table_name = 'enabled_roles';
--> COUNT 1
ALTER TABLE copy ADD at information_schema.time_stamp;
CREATE INDEX copy_name ON copy (column_name);
CREATE DOMAIN small AS information_schema.cardinal_number CHECK (VALUE < 5);
CREATE TYPE pair AS (a information_schema.yes_or_no);
CREATE FUNCTION same(n information_schema.cardinal_number) RETURNS information_schema.cardinal_number RETURN n;
SET search_path = public, information_schema;
CREATE VIEW listed AS SELECT table_name, 1::cardinal_number n FROM tables WHERE table_name = 'copy' AND table_type <> 'VIEW';
RESET search_path;
-- @reopen
SELECT *, pg_typeof(n), same(n) FROM listed;
--> copy|1|information_schema.cardinal_number|1
SELECT replace(pg_get_viewdef('listed'), E'\n', '');
-->  SELECT table_name,    (1)::information_schema.cardinal_number AS n   FROM information_schema.tables  WHERE (((table_name)::name = 'copy'::name) AND ((table_type)::text <> 'VIEW'::text));
SELECT attname, atttypid::regtype, attlen FROM pg_attribute WHERE attrelid IN ('copy'::regclass, 'copy_name'::regclass) AND attnum > 0;
--> at|information_schema.time_stamp|8
--> column_name|cstring|-2
--> column_name|information_schema.sql_identifier|64
--> is_nullable|information_schema.yes_or_no|-1
--> ordinal_position|information_schema.cardinal_number|4
UPDATE copy SET ordinal_position = -1;
--> ERROR 23514
SELECT at IS NULL FROM copy;
--> false
SELECT (-1)::small;
--> ERROR 23514
SELECT '(x)'::pair;
--> ERROR 23514
SELECT pg_typeof(c), pg_typeof(s) FROM pg_am c, (SELECT * FROM pg_am) s LIMIT 1;
--> pg_am|record

-- Casts.
SELECT 1.5::oid;
--> ERROR 42846
SELECT true::oid;
--> ERROR 42846
SELECT 1::oid::numeric;
--> ERROR 42846
SELECT 1::regclass::int2;
--> ERROR 42846
SELECT 1::regclass + 1;
--> ERROR 42883
SELECT (-1)::int8::oid;
--> ERROR 22003
SELECT (-1)::oid, 4294967295::oid::int, 4294967295::regclass::int, '010'::oid, ' 0x10'::oid, '-1'::xid, '01'::cid;
--> 4294967295|-1|-1|8|16|4294967295|1
SELECT '1_0'::oid;
--> ERROR 22P02
SELECT '4294967296'::xid;
--> ERROR 22003
SELECT '4294967296'::regclass;
--> ERROR 22003
SELECT '10'::xid < '9'::xid;
--> ERROR 42883
SELECT 65::int8::"char";
--> ERROR 42846
SELECT '1'::"char"::int2;
--> ERROR 42846
SELECT 65::"char", 'A'::"char"::int, true::name;
--> A|65|t
SELECT ARRAY[1]::int2[]::int2vector;
--> ERROR 42846
SELECT max(1259::regclass), pg_typeof(min(23::regtype));
--> 1259|oid
SELECT 1259::regclass = 1259, 1259::regclass = 1259::int8, 1259::regclass IN (1259::oid, 1), coalesce(1259::regclass, 1::int8);
--> true|true|true|pg_class
SELECT '1 2'::int2vector = '1 2';
--> true
