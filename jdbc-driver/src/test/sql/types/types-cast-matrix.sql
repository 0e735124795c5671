-- The casts between all pairs of types. A context is i for implicit, a for assignment or e for explicit.
-- The result omits the casts through the text form: on assignment to a string type, and explicitly from one.
CREATE TYPE mood AS ENUM ('ok');
CREATE TYPE pair AS (a int, b int);
CREATE TABLE types AS SELECT name, id, id <= 4 AS is_string FROM unnest(string_to_array(
    'text varchar bpchar name "char" bool int2 int4 int8 numeric float4 float8 bytea uuid bit varbit date time timetz '
    || 'timestamp timestamptz interval json jsonb jsonpath inet cidr macaddr macaddr8 tsvector tsquery int4range '
    || 'int8range int4multirange oid regclass regtype regproc regprocedure regoper regoperator regnamespace regrole '
    || 'regcollation regconfig regdictionary tid xid cid pg_lsn aclitem refcursor mood pair bool[] int4[] int8[]',
    ' ')) WITH ORDINALITY AS t (name, id);
--> COUNT 57
CREATE FUNCTION works(command text) RETURNS bool LANGUAGE plpgsql AS $$ BEGIN EXECUTE command; RETURN true; EXCEPTION WHEN syntax_error_or_access_rule_violation THEN RETURN false; END $$;
SELECT bool_and(works(format('CREATE FUNCTION takes%s(%s) RETURNS int RETURN 1', id, name))) FROM types;
--> true
CREATE TABLE casts AS SELECT s.id AS source, t.id AS target, CASE
        WHEN works(format('SELECT takes%s(NULL::%s)', t.id, s.name)) THEN 'i'
        WHEN works(format('CREATE OR REPLACE FUNCTION returns%s() RETURNS %s RETURN NULL::%s', t.id, t.name, s.name))
            AND t.name <> 'pair' THEN 'a'
        WHEN works(format('SELECT NULL::%s::%s', s.name, t.name)) THEN 'e'
        ELSE 'none' END AS context
    FROM types s, types t WHERE s.id <> t.id;
--> COUNT 3192
SELECT s.name, context, string_agg(t.name, ' ' ORDER BY t.id)
    FROM casts JOIN types s ON s.id = source JOIN types t ON t.id = target
    WHERE context <> CASE WHEN t.is_string THEN 'a' WHEN s.is_string THEN 'e' ELSE 'none' END
    GROUP BY s.id, s.name, context ORDER BY s.id, context;
--> text|a|"char"
--> text|i|varchar bpchar name regclass
--> varchar|a|"char"
--> varchar|i|text bpchar name regclass
--> bpchar|a|"char"
--> bpchar|i|text varchar name
--> name|i|text
--> "char"|e|int4
--> "char"|i|text
--> bool|e|int4
--> int2|e|bytea
--> int2|i|int4 int8 numeric float4 float8 oid regclass regtype regproc regprocedure regoper regoperator regnamespace regrole regcollation regconfig regdictionary
--> int4|a|int2
--> int4|e|"char" bool bytea bit
--> int4|i|int8 numeric float4 float8 oid regclass regtype regproc regprocedure regoper regoperator regnamespace regrole regcollation regconfig regdictionary
--> int8|a|int2 int4
--> int8|e|bytea bit
--> int8|i|numeric float4 float8 oid regclass regtype regproc regprocedure regoper regoperator regnamespace regrole regcollation regconfig regdictionary
--> numeric|a|int2 int4 int8
--> numeric|i|float4 float8
--> float4|a|int2 int4 int8 numeric
--> float4|i|float8
--> float8|a|int2 int4 int8 numeric float4
--> bytea|e|int2 int4 int8
--> bit|e|int4 int8
--> bit|i|varbit
--> varbit|i|bit
--> date|i|timestamp timestamptz
--> time|i|timetz interval
--> timetz|a|time
--> timestamp|a|date time
--> timestamp|i|timestamptz
--> timestamptz|a|date time timetz timestamp
--> interval|a|time
--> json|a|jsonb
--> jsonb|a|json
--> jsonb|e|bool int2 int4 int8 numeric float4 float8
--> inet|a|cidr
--> cidr|i|inet
--> macaddr|i|macaddr8
--> macaddr8|i|macaddr
--> int4range|e|int4multirange
--> oid|a|int4 int8
--> oid|i|regclass regtype regproc regprocedure regoper regoperator regnamespace regrole regcollation regconfig regdictionary
--> regclass|a|int4 int8
--> regclass|i|oid
--> regtype|a|int4 int8
--> regtype|i|oid
--> regproc|a|int4 int8
--> regproc|i|oid regprocedure
--> regprocedure|a|int4 int8
--> regprocedure|i|oid regproc
--> regoper|a|int4 int8
--> regoper|i|oid regoperator
--> regoperator|a|int4 int8
--> regoperator|i|oid regoper
--> regnamespace|a|int4 int8
--> regnamespace|i|oid
--> regrole|a|int4 int8
--> regrole|i|oid
--> regcollation|a|int4 int8
--> regcollation|i|oid
--> regconfig|a|int4 int8
--> regconfig|i|oid
--> regdictionary|a|int4 int8
--> regdictionary|i|oid
--> bool[]|e|int4[]
--> int4[]|e|bool[]
--> int4[]|i|int8[]
--> int8[]|a|int4[]

-- Strings compare even if neither type converts to the other, and a comparison with a name does not truncate.
SELECT 'a'::"char" = 'a'::name, 'a'::varchar = 'a'::"char", nullif('a'::"char", 'b'::varchar);
--> true|true|a
SELECT v = n, v = ANY (ARRAY[n]), n = ANY (ARRAY[v]), v IN (SELECT n), n IN (v), v IS DISTINCT FROM n,
        CASE v WHEN n THEN 1 END, length(nullif(v, n)), pg_typeof(coalesce(v, n))
    FROM (SELECT repeat('a', 70)::varchar, repeat('a', 63)::name) AS t (v, n);
--> false|false|false|false|false|true|NULL|70|name
SELECT has_table_privilege('types'::name, 'SELECT'), has_type_privilege('mood'::text, 'USAGE');
--> true|true
SELECT pg_relation_size('types'::name);
--> ERROR 42883

-- Compared arrays must have the same type.
SELECT ARRAY[1] = ARRAY[1::int8];
--> ERROR 42883
SELECT ARRAY['a'::varchar] = ARRAY['a'];
--> ERROR 42883
SELECT ARRAY['a'::varchar(1)] = ARRAY['a'::varchar(2)], ARRAY['a' COLLATE "C"] = ARRAY['a'];
--> true|true
