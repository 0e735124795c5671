CREATE USER catalog_reader;
CREATE SCHEMA app;
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TABLE customer (id serial PRIMARY KEY, name varchar(40) NOT NULL DEFAULT 'n/a', email text UNIQUE, mood mood DEFAULT 'ok', tags text[], active boolean DEFAULT true, created timestamptz(3) DEFAULT now());
CREATE TABLE orders (id bigint GENERATED ALWAYS AS IDENTITY, line smallint, customer_id int REFERENCES customer ON DELETE CASCADE, quantity int DEFAULT 1 CHECK (quantity > 0), total numeric(10, 2), code char(3), PRIMARY KEY (id, line));
CREATE TABLE app."Odd name" (u uuid, d date, t time, i interval day to second(2), j jsonb, b bytea, f float8, r real);
CREATE INDEX orders_total ON orders (total DESC, code) INCLUDE (quantity) WHERE quantity > 1;
CREATE UNIQUE INDEX customer_lower ON customer (lower(email));
CREATE VIEW names AS SELECT id, name FROM customer;
CREATE SEQUENCE ticket START 5 INCREMENT 2;
COMMENT ON TABLE customer IS 'People';
COMMENT ON COLUMN customer.name IS 'Full name';
COMMENT ON TYPE mood IS 'Feelings';
GRANT SELECT, INSERT ON customer TO catalog_reader;
GRANT SELECT ON names TO PUBLIC;

-- OID alias types
SELECT 'customer'::regclass, 'app."Odd name"'::regclass::oid::regclass, 'pg_class'::regclass::oid, 0::regclass, 7::regclass, NULL::regclass;
--> customer|app."Odd name"|1259|-|7|NULL
SELECT 'int'::regtype, 'varchar(3)[]'::regtype, 'char'::regtype, '"char"'::regtype, 1184::regtype, 'public.mood[]'::regtype, to_regtype('nothing');
--> integer|character varying[]|character|"char"|timestamp with time zone|mood[]|NULL
SELECT 'app'::regnamespace, 'catalog_reader'::regrole, 'pg_catalog.array_in'::regproc, 'orders'::regclass || '!';
--> app|catalog_reader|array_in|orders!
SELECT 'nothing'::regtype;
--> ERROR 42704
SELECT 'nothing'::regnamespace;
--> ERROR 3F000
SELECT oid::regclass FROM pg_class WHERE oid IN ('orders'::regclass, 'customer'::regclass) ORDER BY 1;
--> customer
--> orders
SELECT relname FROM pg_class WHERE oid::regclass IN (SELECT confrelid FROM pg_constraint);
--> customer
SELECT relname FROM pg_class WHERE oid = ANY (ARRAY['orders'::regclass]);
--> orders
SELECT nextval(oid) FROM pg_class WHERE relname = 'ticket';
--> 5

-- Relations
SELECT relname, relkind, relhasindex, relchecks, relhastriggers, pg_table_is_visible(oid), obj_description(oid, 'pg_class') FROM pg_class WHERE relnamespace::regnamespace::text IN ('public', 'app');
--> Odd name|r|false|0|false|false|NULL
--> customer_email_key|i|false|0|false|true|NULL
--> customer_id_seq|S|false|0|false|true|NULL
--> customer_lower|i|false|0|false|true|NULL
--> customer_pkey|i|false|0|false|true|NULL
--> customer|r|true|0|true|true|People
--> names|v|false|0|false|true|NULL
--> orders_id_seq|S|false|0|false|true|NULL
--> orders_pkey|i|false|0|false|true|NULL
--> orders_total|i|false|0|false|true|NULL
--> orders|r|true|1|true|true|NULL
--> ticket|S|false|0|false|true|NULL
SELECT attname, attnum, attlen, atttypmod, format_type(atttypid, atttypmod), attnotnull, attidentity, pg_get_expr(adbin, adrelid) FROM pg_attribute LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum) WHERE attnum > 0 AND attrelid::regclass::text IN ('customer', 'orders', 'app."Odd name"', 'customer_lower');
--> active|6|1|-1|boolean|false|''|true
--> b|6|-1|-1|bytea|false|''|NULL
--> code|6|-1|7|character(3)|false|''|NULL
--> created|7|8|3|timestamp(3) with time zone|false|''|now()
--> customer_id|3|4|-1|integer|false|''|NULL
--> d|2|4|-1|date|false|''|NULL
--> email|3|-1|-1|text|false|''|NULL
--> f|7|8|-1|double precision|false|''|NULL
--> id|1|4|-1|integer|true|''|nextval('customer_id_seq'::regclass)
--> id|1|8|-1|bigint|true|a|NULL
--> i|4|16|470286338|interval day to second(2)|false|''|NULL
--> j|5|-1|-1|jsonb|false|''|NULL
--> line|2|2|-1|smallint|true|''|NULL
--> lower|1|-1|-1|text|false|''|NULL
--> mood|4|4|-1|mood|false|''|'ok'::mood
--> name|2|-1|44|character varying(40)|true|''|'n/a'::character varying
--> quantity|4|4|-1|integer|false|''|1
--> r|8|4|-1|real|false|''|NULL
--> tags|5|-1|-1|text[]|false|''|NULL
--> total|5|-1|655366|numeric(10,2)|false|''|NULL
--> t|3|8|-1|time without time zone|false|''|NULL
--> u|1|16|-1|uuid|false|''|NULL
SELECT tablename, hasindexes, tableowner = current_user FROM pg_tables WHERE schemaname = 'public';
--> customer|true|true
--> orders|true|true
SELECT viewname FROM pg_views WHERE schemaname = 'public';
--> names
SELECT sequencename, data_type, start_value, max_value, increment_by, last_value FROM pg_sequences;
--> customer_id_seq|integer|1|2147483647|1|NULL
--> orders_id_seq|bigint|1|9223372036854775807|1|NULL
--> ticket|bigint|5|9223372036854775807|2|5
SELECT objid::regclass, refobjid::regclass, refobjsubid, deptype FROM pg_depend JOIN pg_sequence ON seqrelid = objid WHERE refobjsubid > 0;
--> customer_id_seq|customer|1|a
--> orders_id_seq|orders|1|i

-- Indexes and constraints
SELECT constraint_name, table_name, column_name FROM information_schema.constraint_column_usage WHERE table_schema = 'public' AND constraint_name !~ 'not_null';
--> customer_email_key|customer|email
--> customer_pkey|customer|id
--> orders_customer_id_fkey|customer|id
--> orders_pkey|orders|id
--> orders_pkey|orders|line
--> orders_quantity_check|orders|quantity
SELECT * FROM pg_indexes WHERE schemaname = 'public';
--> public|customer|customer_email_key|NULL|CREATE UNIQUE INDEX customer_email_key ON public.customer USING btree (email)
--> public|customer|customer_lower|NULL|CREATE UNIQUE INDEX customer_lower ON public.customer USING btree (lower(email))
--> public|customer|customer_pkey|NULL|CREATE UNIQUE INDEX customer_pkey ON public.customer USING btree (id)
--> public|orders|orders_pkey|NULL|CREATE UNIQUE INDEX orders_pkey ON public.orders USING btree (id, line)
--> public|orders|orders_total|NULL|CREATE INDEX orders_total ON public.orders USING btree (total DESC, code) INCLUDE (quantity) WHERE (quantity > 1)
SELECT indkey, indoption, indkey[0], array_lower(indkey, 1), array_upper(indkey, 1), 5 = ANY (indkey), array_position(indkey, 6::int2), (information_schema._pg_expandarray(indkey)).n FROM pg_index WHERE indrelid = 'orders'::regclass;
--> 1 2|0 0|1|0|1|false|NULL|1
--> 1 2|0 0|1|0|1|false|NULL|2
--> 5 6 4|3 0|5|0|2|true|1|1
--> 5 6 4|3 0|5|0|2|true|1|2
--> 5 6 4|3 0|5|0|2|true|1|3
SELECT conname, contype, conkey, confkey, conindid::regclass, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype <> 'n';
--> customer_email_key|u|{3}|NULL|customer_email_key|UNIQUE (email)
--> customer_pkey|p|{1}|NULL|customer_pkey|PRIMARY KEY (id)
--> orders_customer_id_fkey|f|{3}|{1}|customer_pkey|FOREIGN KEY (customer_id) REFERENCES customer(id) ON DELETE CASCADE
--> orders_pkey|p|{1,2}|NULL|orders_pkey|PRIMARY KEY (id, line)
--> orders_quantity_check|c|{4}|NULL|-|CHECK ((quantity > 0))

-- Types
SELECT typname, oid, typarray, typelem, typlen, typcategory, oid::regtype FROM pg_type WHERE oid IN (16, 17, 20, 21, 23, 25, 26, 114, 700, 701, 1007, 1042, 1043, 1082, 1083, 1114, 1184, 1186, 1700, 2205, 2950, 3802);
--> _int4|1007|0|23|-1|A|integer[]
--> bool|16|1000|0|1|B|boolean
--> bpchar|1042|1014|0|-1|S|character
--> bytea|17|1001|0|-1|U|bytea
--> date|1082|1182|0|4|D|date
--> float4|700|1021|0|4|N|real
--> float8|701|1022|0|8|N|double precision
--> int2|21|1005|0|2|N|smallint
--> int4|23|1007|0|4|N|integer
--> int8|20|1016|0|8|N|bigint
--> interval|1186|1187|0|16|T|interval
--> jsonb|3802|3807|0|-1|U|jsonb
--> json|114|199|0|-1|U|json
--> numeric|1700|1231|0|-1|N|numeric
--> oid|26|1028|0|4|N|oid
--> regclass|2205|2210|0|4|N|regclass
--> text|25|1009|0|-1|S|text
--> timestamptz|1184|1185|0|8|D|timestamp with time zone
--> timestamp|1114|1115|0|8|D|timestamp without time zone
--> time|1083|1183|0|8|D|time without time zone
--> uuid|2950|2951|0|16|U|uuid
--> varchar|1043|1015|0|-1|S|character varying
SELECT enumtypid::regtype, enumsortorder, enumlabel FROM pg_enum;
--> mood|1.0|sad
--> mood|2.0|ok
SELECT pg_get_function_result(oid), pg_get_function_arguments(oid) FROM pg_proc WHERE proname = 'initcap';
--> text|text

-- Users and settings
SELECT rolsuper, rolcanlogin, rolpassword FROM pg_roles WHERE rolname = 'catalog_reader';
--> false|true|********
SELECT replace(relacl::text, current_user, 'owner') FROM pg_class WHERE relname IN ('customer', 'names', 'orders');
--> NULL
--> {owner=arwdDxtm/owner,=r/owner}
--> {owner=arwdDxtm/owner,catalog_reader=ar/owner}
SELECT has_table_privilege('catalog_reader', 'customer', 'DELETE, insert'), has_table_privilege('public', 'customer', 'SELECT'), has_table_privilege('catalog_reader', 'customer', 'SELECT WITH GRANT OPTION');
--> true|false|false
SELECT has_table_privilege('customer', 'USAGE');
--> ERROR 22023
SET ROLE catalog_reader;
SELECT grantee, table_name, privilege_type, is_grantable FROM information_schema.table_privileges WHERE table_schema = 'public';
--> PUBLIC|names|SELECT|NO
--> catalog_reader|customer|INSERT|NO
--> catalog_reader|customer|SELECT|NO
SELECT table_name, privilege_type FROM information_schema.role_table_grants;
--> customer|INSERT
--> customer|SELECT
SELECT has_schema_privilege('public', 'USAGE'), has_schema_privilege('app', 'USAGE'), has_database_privilege(current_database(), 'TEMP');
--> true|false|true
SELECT last_value FROM pg_sequences WHERE sequencename = 'ticket';
--> NULL
RESET ROLE;
SELECT setting FROM pg_settings WHERE name = 'default_transaction_isolation';
--> read committed

-- The views follow the transaction and the search path
BEGIN;
CREATE TABLE app.orders (a int);
SET LOCAL search_path = app, public;
SELECT oid::regclass, pg_table_is_visible(oid) FROM pg_class WHERE relname = 'orders';
--> orders|true
--> public.orders|false
ROLLBACK;
SELECT count(*) FROM pg_tables WHERE tablename = 'orders';
--> 1
DROP OWNED BY catalog_reader;
DROP USER catalog_reader;

-- A row type has its own OID.
CREATE TABLE with_row_type (id int PRIMARY KEY);
CREATE TYPE own_row_type AS (r with_row_type);
COMMENT ON TYPE own_row_type IS 'type';
SELECT relname, reltype <> c.oid, reltype::regtype, typrelid = c.oid, typarray::regtype, obj_description(t.oid, 'pg_type') FROM pg_class c JOIN pg_type t ON t.oid = reltype WHERE relname LIKE '%row_type' ORDER BY 1;
--> own_row_type|true|own_row_type|true|own_row_type[]|type
--> with_row_type|true|with_row_type|true|with_row_type[]|NULL
SELECT atttypid::regtype FROM pg_attribute WHERE attrelid = 'own_row_type'::regclass AND attnum = 1;
--> with_row_type

-- Built-in functions have signatures, and OID alias types compare with each other.
SELECT typname FROM pg_type WHERE typinput = 'array_in(cstring,oid,integer)'::regprocedure AND typelem IN (16, 23) ORDER BY 1;
--> _bool
--> _int4
SELECT typinput::regprocedure, typoutput::regprocedure, typreceive::regprocedure, typsend::regprocedure FROM pg_type WHERE oid IN (23, 1007, 1043, 1700, 2249, 3904) ORDER BY oid;
--> int4in(cstring)|int4out(integer)|int4recv(internal)|int4send(integer)
--> array_in(cstring,oid,integer)|array_out(anyarray)|array_recv(internal,oid,integer)|array_send(anyarray)
--> varcharin(cstring,oid,integer)|varcharout(character varying)|varcharrecv(internal,oid,integer)|varcharsend(character varying)
--> numeric_in(cstring,oid,integer)|numeric_out(numeric)|numeric_recv(internal,oid,integer)|numeric_send(numeric)
--> record_in(cstring,oid,integer)|record_out(record)|record_recv(internal,oid,integer)|record_send(record)
--> range_in(cstring,oid,integer)|range_out(anyrange)|range_recv(internal,oid,integer)|range_send(anyrange)
SELECT 'enum_in(cstring, oid)'::regprocedure::regproc, 'pg_catalog.int4in(cstring)'::regprocedure = 'int4in'::regproc, 'pi()'::regprocedure, 'initcap(text)'::regprocedure;
--> enum_in|true|pi()|initcap(text)
SELECT 'int4in'::regproc IN ('int4in(cstring)'::regprocedure, 'pi()'::regprocedure), 'pg_type'::regclass > 'int'::regtype, 'pg_type'::regclass = 'pi'::regproc, ARRAY['pi'::regproc]::regprocedure[];
--> true|true|false|{pi()}
SELECT 'pg_type'::regclass::regtype;
--> ERROR 42846
SELECT proname, prorettype::regtype, oidvectortypes(proargtypes) FROM pg_proc WHERE proname IN ('array_in', 'boolout', 'time_recv') ORDER BY 1;
--> array_in|anyarray|cstring, oid, integer
--> boolout|cstring|boolean
--> time_recv|time without time zone|internal, oid, integer
SELECT oid, typname, typlen, typtype FROM pg_type WHERE oid IN ('cstring'::regtype, 'internal'::regtype) ORDER BY 1;
--> 2275|cstring|-2|p
--> 2281|internal|8|p

-- An empty array has no element that could carry a modifier.
CREATE TABLE empty_defaults (a varchar(5)[] DEFAULT ARRAY[]::varchar(5)[], b numeric(4, 1)[] DEFAULT ARRAY[1]::numeric(4, 1)[]);
SELECT pg_get_expr(adbin, adrelid), pg_get_expr(adbin, adrelid, true) FROM pg_attrdef WHERE adrelid = 'empty_defaults'::regclass ORDER BY adnum;
--> (ARRAY[]::character varying[])::character varying(5)[]|ARRAY[]::character varying[]::character varying(5)[]
--> ARRAY[(1)::numeric(4,1)]|ARRAY[1::numeric(4,1)]

-- Constants in definitions follow the session's output styles.
CREATE TABLE styled (i interval DEFAULT '1 day 2 hours', d date DEFAULT '2001-02-03' CHECK (d > '2000-01-31'), b bytea DEFAULT 'ab', a interval[] DEFAULT '{1 year}', f float8 DEFAULT '0.30000000000000004');
CREATE VIEW styled_view AS SELECT interval '90 minutes' AS i;
BEGIN;
SET LOCAL intervalstyle = iso_8601;
SET LOCAL bytea_output = escape;
SET LOCAL datestyle = 'ISO, DMY';
SET LOCAL extra_float_digits = 0;
SELECT column_default FROM information_schema.columns WHERE table_name = 'styled' ORDER BY ordinal_position;
--> 'P1DT2H'::interval
--> '2001-02-03'::date
--> 'ab'::bytea
--> '{P1Y}'::interval[]
--> '0.3'::double precision
SELECT pg_get_constraintdef(oid), pg_get_viewdef('styled_view') FROM pg_constraint WHERE conrelid = 'styled'::regclass;
--> CHECK ((d > '2000-01-31'::date))| SELECT 'PT1H30M'::interval AS i;
COMMIT;
SELECT pg_get_viewdef('styled_view');
-->  SELECT '01:30:00'::interval AS i;

-- The queries with which pgAdmin sets up a connection
SELECT set_config('bytea_output', 'hex', false) FROM pg_show_all_settings() WHERE name = 'bytea_output';
--> hex
SELECT CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END;
--> false
SELECT pg_is_wal_replay_paused();
--> ERROR 55000
SELECT count(*) FROM (SELECT * FROM pg_show_all_settings() EXCEPT TABLE pg_settings) d;
--> 0
SELECT current_setting('max_connections')::int > 0;
--> true

CREATE TABLE eq_parent (a int, b text, PRIMARY KEY (a, b));
CREATE TABLE eq_child (a int, b text, FOREIGN KEY (a, b) REFERENCES eq_parent);
SELECT oprname, count(*) FROM pg_constraint, unnest(conpfeqop || conppeqop || conffeqop) e JOIN pg_operator o ON o.oid = e WHERE conrelid = 'eq_child'::regclass GROUP BY 1;
--> =|6

-- Operators and collations
SELECT '=(int,int)'::regoperator, '-(none,int)'::regoperator, '||/'::regoper, 0::regoper, '=(text, text)'::regoperator::regoper;
--> =(integer,integer)|-(NONE,integer)|||/|0|pg_catalog.=
SELECT '"C"'::regcollation, 100::regcollation, 'pg_catalog."POSIX"'::regcollation::oid, to_regcollation('absent'), to_regoper('='), to_regoperator('=(int,text)');
--> "C"|"default"|951|NULL|NULL|NULL
SELECT '='::regoper;
--> ERROR 42725
SELECT '=(int)'::regoperator;
--> ERROR 42P02
SELECT '=(int,text)'::regoperator;
--> ERROR 42883
SELECT 'c'::regcollation;
--> ERROR 42704
CREATE TABLE eq_wide (a bigint, b varchar(5), CONSTRAINT eq_wide_key FOREIGN KEY (a, b) REFERENCES eq_parent);
SELECT conpfeqop::regoperator[], conppeqop::regoperator[], conffeqop::regoperator[] FROM pg_constraint WHERE conname = 'eq_wide_key';
--> {"=(integer,bigint)","=(text,text)"}|{"=(integer,integer)","=(text,text)"}|{"=(bigint,bigint)","=(text,text)"}
SELECT pg_describe_object(classid, objid, objsubid), pg_describe_object(refclassid, refobjid, refobjsubid) FROM pg_depend WHERE refobjid = 'eq_wide'::regclass AND classid <> 'pg_class'::regclass;
--> constraint eq_wide_key on table eq_wide|column a of table eq_wide
--> constraint eq_wide_key on table eq_wide|column b of table eq_wide
--> type eq_wide|table eq_wide

-- Missing values, and the stored types of indexes
CREATE TABLE grown (a int);
ALTER TABLE grown ADD b int DEFAULT 5, ADD c text DEFAULT 'x y', ADD d int, ADD e int[] DEFAULT '{1,2}';
SELECT attname, atthasmissing, attmissingval::text FROM pg_attribute WHERE attrelid = 'grown'::regclass AND attnum > 0;
--> a|false|NULL
--> b|true|{5}
--> c|true|{"x y"}
--> d|false|NULL
--> e|true|{"{1,2}"}
ALTER TABLE grown ALTER a TYPE text;
SELECT bool_or(atthasmissing) FROM pg_attribute WHERE attrelid = 'grown'::regclass;
--> false
CREATE INDEX grown_hash ON grown USING hash (c);
CREATE INDEX grown_gin ON grown USING gin (e);
SELECT attname, atttypid::regtype, pg_index_has_property(attrelid, 'index_scan') FROM pg_attribute WHERE attrelid IN ('grown_hash'::regclass, 'grown_gin'::regclass);
--> c|integer|true
--> e|integer|false
SELECT amname, amhandler, pg_indexam_has_property(oid, 'can_order'), pg_indexam_has_property(oid, 'can_include') FROM pg_am;
--> brin|brinhandler|false|false
--> btree|bthandler|true|true
--> gin|ginhandler|false|false
--> gist|gisthandler|false|true
--> hash|hashhandler|false|false
--> heap|heap_tableam_handler|NULL|NULL
--> spgist|spghandler|false|true

-- The catalog describes itself.
SELECT relname, relisshared, reltype::regtype, typtype, typrelid = c.oid, has_table_privilege('public', c.oid, 'select') FROM pg_class c JOIN pg_type t ON t.oid = reltype WHERE relname IN ('pg_class', 'pg_authid', 'tables');
--> pg_authid|true|pg_authid|c|true|false
--> pg_class|false|pg_class|c|true|true
--> tables|false|information_schema.tables|c|true|true
SELECT attname FROM pg_attribute WHERE attrelid = 'pg_namespace'::regclass AND attnotnull AND attnum > 0;
--> nspname
--> nspowner
--> oid
SELECT typname, typcategory, typinput, typmodin, typanalyze, typsubscript FROM pg_type WHERE typname IN ('anyarray', '_varchar', 'jsonb', 'trigger', 'int4range');
--> _varchar|A|array_in|varchartypmodin|array_typanalyze|array_subscript_handler
--> anyarray|P|anyarray_in|-|-|-
--> int4range|R|range_in|-|range_typanalyze|-
--> jsonb|U|jsonb_in|-|-|jsonb_subscript_handler
--> trigger|P|trigger_in|-|-|-
SELECT proname, provolatile, proisstrict FROM pg_proc WHERE proname IN ('now', 'gen_random_uuid', 'initcap');
--> gen_random_uuid|v|true
--> initcap|i|true
--> now|s|true
SELECT format_type(600, NULL), 1017::regtype, 'array_subscript_handler'::regproc, '(-1,1)'::tid;
--> point|point[]|array_subscript_handler|(4294967295,1)
SELECT nspowner::regrole, obj_description(11, 'pg_namespace') FROM pg_namespace WHERE nspname = 'public';
--> pg_database_owner|system catalog schema
VACUUM ANALYZE pg_catalog.pg_class;
CREATE TABLE seen AS SELECT c.xmin::text AS version FROM pg_class c WHERE relname = 'grown';
--> COUNT 1
ALTER TABLE grown RENAME TO renamed_grown;
SELECT c.xmin::text <> version, n.xmin IS NULL FROM seen, pg_class c LEFT JOIN pg_namespace n ON false WHERE relname = 'renamed_grown';
--> true|true
CREATE VIEW ruled AS SELECT 1 AS a;
SELECT replace(pg_get_ruledef(oid), E'\n', '~') FROM pg_rewrite WHERE ev_class = 'ruled'::regclass;
--> CREATE RULE "_RETURN" AS~    ON SELECT TO public.ruled DO INSTEAD  SELECT 1 AS a;
SELECT to_regoperator('+(nosuch,int)'), to_regprocedure('abs(nosuch)');
--> NULL|NULL
SELECT oprleft::regtype::text, oprright::regtype::text, oprresult::regtype::text FROM pg_operator WHERE oprname = '*' AND oprleft IN (20, 21, 23) AND oprright IN (20, 21, 23) ORDER BY 1, 2;
--> bigint|bigint|bigint
--> bigint|integer|bigint
--> bigint|smallint|bigint
--> integer|bigint|bigint
--> integer|integer|integer
--> integer|smallint|integer
--> smallint|bigint|bigint
--> smallint|integer|integer
--> smallint|smallint|smallint
SELECT pg_describe_object('pg_rewrite'::regclass, ('seen'::regclass::oid::bigint + 1)::oid, 0) IS DISTINCT FROM 'rule _RETURN on table seen';
--> true
ANALYZE pg_class (nosuch);
--> ERROR 42703
SELECT has_table_privilege('pg_signal_backend', name, 'SELECT') FROM unnest('{pg_statistic,pg_user_mapping,pg_user_mappings}'::text[]) name;
--> false
--> false
--> true
SELECT to_regtype('int[3][]')::text, to_regtype('int array')::text, to_regtype('numeric(3,-1)')::text, to_regclass('a b');
--> integer[]|integer[]|numeric|NULL
SELECT oprcom::regoperator::text, oprnegate::regoperator::text FROM pg_operator WHERE oid = '<(int,bigint)'::regoperator;
--> >(bigint,integer)|>=(integer,bigint)
SELECT has_sequence_privilege('seen', 'USAGE');
--> ERROR 42809
CREATE VIEW one_field AS SELECT to_jsonb(r) FROM jsonb_to_record('{"z":1}') r (z int);
SELECT pg_get_viewdef('one_field') LIKE '%to_jsonb(r.*)%';
--> true
