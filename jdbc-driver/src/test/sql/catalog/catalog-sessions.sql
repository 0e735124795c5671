-- The views of locks, prepared statements and cursors, the predefined roles, and the information functions.
CREATE TABLE t (id int PRIMARY KEY, a varchar(7), b numeric(6, 2), c timestamp(3), d interval day to hour);
SELECT pg_try_advisory_lock(-5000000000), pg_try_advisory_lock_shared(-1, 2);
--> true|true
BEGIN;
SELECT pg_try_advisory_xact_lock(-5000000000);
--> true
LOCK t IN SHARE ROW EXCLUSIVE MODE;
SELECT classid, objid, objsubid, mode, granted, datname = current_database()
FROM pg_locks JOIN pg_database d ON d.oid = database WHERE locktype = 'advisory' AND pid = pg_backend_pid() ORDER BY 1;
--> 4294967294|3589934592|1|ExclusiveLock|true|true
--> 4294967295|2|2|ShareLock|true|true
INSERT INTO t VALUES (1), (2);
--> COUNT 2
SELECT locktype, mode FROM pg_locks WHERE pid = pg_backend_pid() AND (relation = 't'::regclass OR transactionid IS NOT NULL) ORDER BY 1, 2;
--> relation|RowExclusiveLock
--> relation|ShareRowExclusiveLock
--> transactionid|ExclusiveLock
SELECT txid_current() = txid_current(), txid_status(txid_current());
--> true|in progress
DECLARE held NO SCROLL CURSOR WITH HOLD FOR SELECT id FROM t;
DECLARE plain NO SCROLL CURSOR FOR SELECT 1;
SELECT name, rtrim(statement, E';\n'), is_holdable, is_binary, is_scrollable, creation_time IS NULL FROM pg_cursors WHERE name IN ('held', 'plain') ORDER BY 1;
--> held|DECLARE held NO SCROLL CURSOR WITH HOLD FOR SELECT id FROM t|true|false|false|false
--> plain|DECLARE plain NO SCROLL CURSOR FOR SELECT 1|false|false|false|false
COMMIT;
SELECT name FROM pg_cursors WHERE name IN ('held', 'plain');
--> held
CLOSE held;
SELECT pg_advisory_unlock(-5000000000), pg_advisory_unlock_shared(-1, 2), pg_blocking_pids(pg_backend_pid());
--> true|true|{}
SELECT count(*) FROM pg_locks WHERE pid = pg_backend_pid() AND (locktype = 'advisory' OR relation = 't'::regclass);
--> 0
CREATE TABLE ids AS SELECT txid_current() AS id;
--> COUNT 1
SELECT txid_status(id), txid_current() > id FROM ids;
--> committed|true
PREPARE find (int) AS SELECT a, b FROM t WHERE id = $1;
PREPARE wipe AS DELETE FROM t;
SELECT name, rtrim(statement, E';\n'), parameter_types, result_types FROM pg_prepared_statements WHERE from_sql ORDER BY 1;
--> find|PREPARE find (int) AS SELECT a, b FROM t WHERE id = $1|{integer}|{"character varying",numeric}
--> wipe|PREPARE wipe AS DELETE FROM t|{}|NULL
DEALLOCATE find;
DEALLOCATE wipe;
SELECT count(*) FROM pg_prepared_statements WHERE from_sql;
--> 0

SELECT oid, rolname, rolcanlogin, rolinherit FROM pg_roles WHERE rolname ~ '^pg_' ORDER BY 1;
--> 3373|pg_monitor|false|true
--> 3374|pg_read_all_settings|false|true
--> 3375|pg_read_all_stats|false|true
--> 3377|pg_stat_scan_tables|false|true
--> 4200|pg_signal_backend|false|true
--> 4544|pg_checkpoint|false|true
--> 4550|pg_use_reserved_connections|false|true
--> 4569|pg_read_server_files|false|true
--> 4570|pg_write_server_files|false|true
--> 4571|pg_execute_server_program|false|true
--> 6171|pg_database_owner|false|true
--> 6181|pg_read_all_data|false|true
--> 6182|pg_write_all_data|false|true
--> 6304|pg_create_subscription|false|true
--> 6337|pg_maintain|false|true
--> 6392|pg_signal_autovacuum_worker|false|true
SELECT roleid::regrole FROM pg_auth_members WHERE member = 'pg_monitor'::regrole ORDER BY 1;
--> pg_read_all_settings
--> pg_read_all_stats
--> pg_stat_scan_tables
CREATE ROLE s_reader IN ROLE pg_read_all_data, pg_monitor;
CREATE ROLE s_writer IN ROLE pg_write_all_data, pg_maintain;
CREATE SCHEMA closed;
CREATE TABLE closed.secret (n int);
SELECT has_table_privilege(r, 'closed.secret', p) FROM unnest('{s_reader,s_writer}'::text[]) r,
    unnest('{select,insert,truncate,maintain}'::text[]) p ORDER BY r, p;
--> false
--> false
--> true
--> false
--> true
--> true
--> false
--> false
SELECT pg_has_role('s_reader', 'pg_read_all_stats', 'usage'), pg_has_role('s_writer', 'pg_monitor', 'member');
--> true|false
SET ROLE s_writer;
INSERT INTO closed.secret VALUES (1);
--> COUNT 1
TABLE closed.secret;
--> ERROR 42501
CHECKPOINT;
--> ERROR 42501
SET ROLE s_reader;
TABLE closed.secret;
--> 1
DELETE FROM closed.secret;
--> ERROR 42501
RESET ROLE;
REVOKE pg_read_all_data FROM s_reader;
GRANT SELECT ON t TO pg_monitor, s_writer;
SELECT has_table_privilege('s_reader', 'closed.secret', 'select'), has_table_privilege('s_reader', 't', 'select');
--> false|true
ALTER TABLE ids OWNER TO s_writer;
SELECT classid::regclass, objid::regclass, deptype FROM pg_shdepend WHERE refobjid = 's_writer'::regrole ORDER BY 3;
--> pg_class|t|a
--> pg_class|ids|o
ALTER ROLE pg_monitor LOGIN;
--> ERROR 42939
DROP ROLE pg_monitor;
--> ERROR 2BP01
DROP OWNED BY s_writer;
DROP ROLE s_reader, s_writer;

CREATE DOMAIN code AS char(3);
ALTER TABLE t ADD e code;
SELECT attname, information_schema._pg_char_max_length(typ, mod), information_schema._pg_char_octet_length(typ, mod),
    information_schema._pg_numeric_precision(typ, mod), information_schema._pg_numeric_precision_radix(typ, mod),
    information_schema._pg_numeric_scale(typ, mod), information_schema._pg_datetime_precision(typ, mod),
    information_schema._pg_interval_type(typ, mod), pg_basetype(atttypid)
FROM (SELECT a.*, information_schema._pg_truetypid(a.*, y.*) AS typ, information_schema._pg_truetypmod(a, y) AS mod
    FROM pg_attribute a JOIN pg_type y ON y.oid = atttypid WHERE attrelid = 't'::regclass AND attnum > 0) s ORDER BY attnum;
--> id|NULL|NULL|32|2|0|NULL|NULL|integer
--> a|7|28|NULL|NULL|NULL|NULL|NULL|character varying
--> b|NULL|NULL|6|10|2|NULL|NULL|numeric
--> c|NULL|NULL|NULL|NULL|NULL|3|NULL|timestamp without time zone
--> d|NULL|NULL|NULL|NULL|NULL|6|DAY TO HOUR|interval
--> e|3|12|NULL|NULL|NULL|NULL|NULL|character
CREATE INDEX i ON t (b DESC, lower(a), id NULLS FIRST) INCLUDE (c);
SELECT n, information_schema._pg_index_position('i'::regclass, n::smallint) FROM generate_series(0, 4) n;
--> 0|2
--> 1|3
--> 2|NULL
--> 3|1
--> 4|4
SELECT p, array_agg(pg_index_column_has_property('i', n, p) ORDER BY n) FROM generate_series(0, 5) n,
    unnest('{asc,desc,nulls_first,nulls_last,orderable,distance_orderable,returnable,search_array,search_nulls,x}'::text[]) p GROUP BY p ORDER BY p COLLATE "C";
--> asc|{NULL,f,t,t,NULL,NULL}
--> desc|{NULL,t,f,f,NULL,NULL}
--> distance_orderable|{NULL,f,f,f,f,NULL}
--> nulls_first|{NULL,t,f,t,NULL,NULL}
--> nulls_last|{NULL,f,t,f,NULL,NULL}
--> orderable|{NULL,t,t,t,f,NULL}
--> returnable|{NULL,t,t,t,t,NULL}
--> search_array|{NULL,t,t,t,NULL,NULL}
--> search_nulls|{NULL,t,t,t,NULL,NULL}
--> x|{NULL,NULL,NULL,NULL,NULL,NULL}
CREATE VIEW v AS SELECT t.id, t.a, (SELECT max(u.b) FROM t u) AS m, t.c, t.d FROM t, t other, t third;
SELECT replace(pg_get_viewdef('v'::regclass, w), E'\n', '/') FROM unnest('{-1,0,18,80}'::int[]) w;
-->  SELECT t.id, t.a, ( SELECT max(u.b) AS max/           FROM t u) AS m, t.c, t.d/   FROM t, t other, t third;
-->  SELECT t.id, t.a, ( SELECT max(u.b) AS max/           FROM t u) AS m,/    t.c, t.d/   FROM t, t other, t third;
-->  SELECT t.id, t.a,/    ( SELECT max(u.b) AS max/           FROM t u) AS m,/    t.c, t.d/   FROM t, t other,/    t third;
-->  SELECT t.id,/    t.a,/    ( SELECT max(u.b) AS max/           FROM t u) AS m,/    t.c,/    t.d/   FROM t,/    t other,/    t third;
SELECT nameconcatoid('f', 12), length(nameconcatoid(repeat('f', 63), 12)), parse_ident('A."B c"'), to_regtypemod('varchar(4)'), to_regtypemod('int');
--> f_12|63|{a,"B c"}|8|-1
SELECT parse_ident('a.b(int)', false), parse_ident(' "A""x" . B c', false), length((parse_ident(repeat('a', 70)))[1]);
--> {a,b}|{"A\"x",b}|70
SELECT parse_ident('a.', false);
--> ERROR 22023
SELECT parse_ident('a b', true);
--> ERROR 22023
SELECT parse_ident('a.""');
--> ERROR 22023
SELECT parse_ident('a.1');
--> ERROR 22023
SELECT pg_size_bytes(' 1.5 kB'), pg_size_bytes('-2e2MB'), pg_size_bytes('7'), pg_relation_size('t', 'init');
--> 1536|-209715200|7|0
SELECT pg_size_bytes('1 mile');
--> ERROR 22023
SELECT pg_size_bytes('1e30');
--> ERROR 22003
SELECT relname, age(relfrozenxid) < 1000000, pg_relation_filenode(oid) IS NULL FROM pg_class WHERE oid IN ('t'::regclass, 'v'::regclass) ORDER BY 1;
--> t|true|false
--> v|false|true
SELECT pg_get_replica_identity_index('t'), row_security_active('t'), pg_partition_root('t'), pg_postmaster_start_time() <= now(),
    makeaclitem(0, 3373, 'update, SELECT', false), has_language_privilege('sql', 'usage');
--> t_pkey|false|NULL|true|=rw/pg_monitor|true
SELECT abbrev, utc_offset, is_dst FROM pg_timezone_abbrevs WHERE abbrev IN ('CEST', 'EST', 'EDT', 'UTC') ORDER BY 1;
--> CEST|02:00:00|true
--> EDT|-04:00:00|true
--> EST|-05:00:00|false
--> UTC|00:00:00|false
SELECT (SELECT count(*) FROM pg_stat_bgwriter), (SELECT count(*) FROM pg_stat_wal), (SELECT count(*) FROM pg_stat_archiver);
--> 1|1|1
TABLE pg_nothing;
--> ERROR 42P01

-- A user sees what it owns in some views, and pg_dump asks for sequences that the user cannot read.
CREATE ROLE s_guest;
CREATE TABLE checked (n int CONSTRAINT small CHECK (n < 9), id serial PRIMARY KEY);
GRANT ALL ON checked TO s_guest;
SET ROLE s_guest;
SELECT * FROM pg_get_sequence_data('checked_id_seq');
--> NULL|NULL
SELECT (SELECT count(*) FROM information_schema.check_constraints WHERE constraint_name = 'small'),
    (SELECT count(*) FROM information_schema.constraint_column_usage WHERE table_name = 'checked'),
    (SELECT count(*) FROM information_schema.column_udt_usage WHERE table_name = 'checked'),
    (SELECT count(*) FROM information_schema.table_constraints WHERE table_name = 'checked');
--> 0|0|0|3
RESET ROLE;
SELECT * FROM pg_get_sequence_data('checked_id_seq');
--> 1|false
DROP TABLE checked;
DROP ROLE s_guest;
CREATE TEMP TABLE scratch (n int PRIMARY KEY);
CREATE TEMP VIEW scratch_view AS TABLE scratch;
SELECT pg_get_indexdef('scratch_pkey'::regclass), table_type FROM information_schema.tables WHERE table_name = 'scratch_view';
--> CREATE UNIQUE INDEX scratch_pkey ON pg_temp.scratch USING btree (n)|LOCAL TEMPORARY
SELECT pg_column_size(1), pg_column_size('abc'::text), pg_column_size(NULL::int), pg_column_size(now());
--> 4|7|NULL|8
