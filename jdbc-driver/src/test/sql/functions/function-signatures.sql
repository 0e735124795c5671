-- A built-in function has one signature for each number of optional parameters, unless they have defaults.
SELECT s, to_regprocedure(s) FROM unnest(ARRAY['pg_catalog.uuidv7()', 'uuidv7(interval)', 'uuidv7(int)', 'lpad(text,int)',
    'lpad(text,int,text)', 'round(numeric)', 'generate_series(int,int)', 'regexp_replace(text,text,text)',
    'pg_get_indexdef(oid)', 'pg_get_indexdef(oid,int)', 'make_interval(int)', 'make_interval(int,int,int,int,int,int,float8)',
    'jsonb_set(jsonb,text[],jsonb)', 'jsonb_set(jsonb,text[],jsonb,bool)', 'lower(varchar)', 'public.lower(text)']) s;
--> generate_series(int,int)|generate_series(integer,integer)
--> jsonb_set(jsonb,text[],jsonb)|NULL
--> jsonb_set(jsonb,text[],jsonb,bool)|jsonb_set(jsonb,text[],jsonb,boolean)
--> lower(varchar)|NULL
--> lpad(text,int)|lpad(text,integer)
--> lpad(text,int,text)|lpad(text,integer,text)
--> make_interval(int)|NULL
--> make_interval(int,int,int,int,int,int,float8)|make_interval(integer,integer,integer,integer,integer,integer,double precision)
--> pg_catalog.uuidv7()|uuidv7()
--> pg_get_indexdef(oid)|pg_get_indexdef(oid)
--> pg_get_indexdef(oid,int)|NULL
--> public.lower(text)|NULL
--> regexp_replace(text,text,text)|regexp_replace(text,text,text)
--> round(numeric)|round(numeric)
--> uuidv7(int)|NULL
--> uuidv7(interval)|uuidv7(interval)
-- Variadic functions, pseudo-types, names and casts
SELECT s, to_regprocedure(s) FROM unnest(ARRAY['concat("any")', 'count("any")', 'count()', 'format(text)',
    'format(text,"any")', 'jsonb_extract_path(jsonb,text[])', 'jsonb_extract_path(jsonb,text)', 'lag(anyelement)',
    'array_length(anyarray,int)', 'array_length(int[],int)', 'convert_to(text,name)', 'nextval(regclass)', 'nextval(text)',
    'has_table_privilege(name,oid,text)', 'has_column_privilege(text,smallint,text)', 'length(bpchar)', 'int4(numeric)',
    'date(timestamptz)', 'int4multirange()', 'pg_get_viewdef(oid,bool)', 'max(int)', 'uuid_send(uuid)']) s;
--> array_length(anyarray,int)|array_length(anyarray,integer)
--> array_length(int[],int)|NULL
--> concat("any")|concat("any")
--> convert_to(text,name)|convert_to(text,name)
--> count("any")|count("any")
--> count()|count()
--> date(timestamptz)|date(timestamp with time zone)
--> format(text)|format(text)
--> format(text,"any")|format(text,"any")
--> has_column_privilege(text,smallint,text)|has_column_privilege(text,smallint,text)
--> has_table_privilege(name,oid,text)|has_table_privilege(name,oid,text)
--> int4(numeric)|int4(numeric)
--> int4multirange()|int4multirange()
--> jsonb_extract_path(jsonb,text)|NULL
--> jsonb_extract_path(jsonb,text[])|jsonb_extract_path(jsonb,text[])
--> lag(anyelement)|lag(anyelement)
--> length(bpchar)|length(character)
--> max(int)|max(integer)
--> nextval(regclass)|nextval(regclass)
--> nextval(text)|NULL
--> pg_get_viewdef(oid,bool)|pg_get_viewdef(oid,boolean)
--> uuid_send(uuid)|uuid_send(uuid)
SELECT 'lower(int)'::regprocedure;
--> ERROR 42883
SELECT has_function_privilege('uuidv7()', 'EXECUTE');
--> true
SELECT has_function_privilege('uuidv7(text)', 'EXECUTE');
--> ERROR 42883
SELECT oid::regprocedure, prorettype::regtype, provolatile FROM pg_proc WHERE proname IN ('uuidv7', 'date', 'int4send', 'setval');
--> date(timestamp with time zone)|date|s
--> date(timestamp without time zone)|date|i
--> int4send(integer)|bytea|i
--> setval(regclass,bigint)|bigint|v
--> setval(regclass,bigint,boolean)|bigint|v
--> uuidv7()|uuid|v
--> uuidv7(interval)|uuid|v
-- regproc needs a name without overloads.
SELECT to_regproc('uuidv7'), to_regproc('uuidv4'), to_regproc('pg_catalog.now'), to_regproc('nextval'), to_regproc('lower');
--> NULL|uuidv4|now|nextval|NULL
SELECT 'lower'::regproc;
--> ERROR 42725
SELECT 'lower(text)'::regprocedure::oid::regproc, 'now()'::regprocedure::oid::regproc;
--> pg_catalog.lower|now
-- Send functions
SELECT uuid_send('a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'), boolsend(true), byteasend('\x01'), charsend('a');
--> \xa0eebc999c0b4ef8bb6d6bb9bd380a11|\x01|\x01|\x61
SELECT int2send(-2::int2), int4send(-2), int8send(-2), float4send(-1.5), float8send(-1.5), oidsend(7), numeric_send(-12345.678);
--> \xfffe|\xfffffffe|\xfffffffffffffffe|\xbfc00000|\xbff8000000000000|\x00000007|\x0003000140000003000109291a7c
SELECT textsend('é'), varcharsend('a '), bpcharsend('a'::char(3)), namesend('n'), textsend(NULL);
--> \xc3a9|\x6120|\x612020|\x6e|NULL
SELECT date_send('2001-02-03'), time_send('04:05'), timetz_send('04:05+02'), timestamp_send('2001-02-03 04:05'),
    timestamptz_send('2001-02-03 04:05+02'), interval_send('1 mon 2 days 3 s');
--> \x0000018f|\x000000036c303300|\x000000036c303300ffffe3e0|\x00001f5deeded300|\x00001f5c41b78b00|\x00000000002dc6c00000000200000001
SELECT json_send('{"a":1}'), jsonb_send('{"a":1}'), jsonpath_send('$.a'), tsvectorsend('a:1 b'), tsquerysend('a & b');
--> \x7b2261223a317d|\x017b2261223a20317d|\x01242e226122|\x0000000261000001000162000000|\x00000003020201000062000100006100
SELECT bit_send(B'101'), varbit_send(B'101'), inet_send('10.0.0.1/8'), cidr_send('10/8'), macaddr_send('01:02:03:04:05:06'),
    macaddr8_send('01:02:03:04:05:06');
--> \x00000003a0|\x00000003a0|\x020800040a000001|\x020801040a000000|\x010203040506|\x010203fffe040506
SELECT tidsend('(1,2)'), xidsend('3'), cidsend('3'), regclasssend('pg_class'), regtypesend('int4'), regnamespacesend('pg_catalog'), regconfigsend('simple');
--> \x000000010002|\x00000003|\x00000003|\x000004eb|\x00000017|\x0000000b|\x00000ea4
CREATE TYPE mood AS ENUM ('ok');
SELECT array_send(ARRAY[1, NULL]), record_send(ROW(1, 'a'::text)), enum_send('ok'::mood), range_send(int4range(1, 3)),
    multirange_send('{[1,3)}'::int4multirange);
--> \x00000001000000010000001700000002000000010000000400000001ffffffff|\x00000002000000170000000400000001000000190000000161|\x6f6b|\x0200000004000000010000000400000003|\x00000001000000110200000004000000010000000400000003

-- Support functions and length coercions have PostgreSQL's signatures.
SELECT s, to_regprocedure(s) IS NOT NULL FROM unnest(ARRAY['anyrange_in(cstring,oid,int)', 'bittypmodin(cstring[])',
  'anycompatiblemultirange_in(cstring,oid,int)', 'bittypmodin(cstring)', 'bpchar(bpchar,int,bool)',
  'numeric(numeric,int)', 'timestamp(date,time)', 'timestamptz(timestamptz,int)']) s;
--> anycompatiblemultirange_in(cstring,oid,int)|true
--> anyrange_in(cstring,oid,int)|true
--> bittypmodin(cstring)|false
--> bittypmodin(cstring[])|true
--> bpchar(bpchar,int,bool)|true
--> numeric(numeric,int)|true
--> timestamp(date,time)|true
--> timestamptz(timestamptz,int)|true
SELECT record_send(ROW(NULL::text, lower('A'), x)) FROM (SELECT 'b') s (x);
--> \x0000000300000019ffffffff000000190000000161000000190000000162
