-- Statements whose results must not depend on whether the database was read from files.
SET TIME ZONE 'UTC';
/*tarn ALTER JOB indexed_code RESUME */;
/*tarn ALTER JOB indexed_code SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB rebuilt SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB rewritten SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB keyed SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB filled SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB referencing SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB bumped SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB adopted SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB bumped WAIT */;
/*tarn ALTER JOB adopted WAIT */;
/*tarn ALTER JOB indexed_code WAIT */;
/*tarn ALTER JOB rebuilt WAIT */;
/*tarn ALTER JOB rewritten WAIT */;
/*tarn ALTER JOB keyed WAIT */;
/*tarn ALTER JOB filled WAIT */;
/*tarn ALTER JOB referencing WAIT */;
/*postgresql ALTER TABLE keyed ADD PRIMARY KEY (id), ADD FOREIGN KEY (parent_id) REFERENCES parent, ADD UNIQUE (parent_id, id) */;
/*postgresql UPDATE bumped SET n = n + 1 */;
/*postgresql DELETE FROM adopted WHERE id % 2 = 0 */;
/*postgresql CREATE UNIQUE INDEX indexed_code ON indexed (code) */;
/*postgresql ALTER TABLE rewritten ALTER id TYPE bigint USING -id, ALTER document TYPE bytea USING convert_to(document, 'UTF8') */;
/*postgresql ALTER TABLE filled ADD ticket uuid DEFAULT gen_random_uuid() */;
/*postgresql ALTER TABLE referencing ADD CONSTRAINT referencing FOREIGN KEY (customer_id) REFERENCES customer */;

SELECT t::text FROM every_type t;
SELECT t::text FROM customer t;
SELECT t::text FROM sales.line t;
SELECT t::text FROM sales.draft t;
SELECT t::text FROM audit t;
SELECT t::text FROM migrated t;
SELECT t::text FROM indexed t;
SELECT t::text FROM rewritten t;
SELECT count(DISTINCT ticket), sum(id * rank) FROM filled;
SELECT t::text FROM keyed t;
SELECT count(*), sum(id * n::bigint) FROM bumped;
SELECT count(*), sum(id * n::bigint) FROM adopted;
SELECT t::text FROM spans t;
SELECT t::text FROM regions t;
SELECT t::text FROM northern t WHERE id < 150;
SELECT name FROM customer WHERE id = 600;
SELECT id FROM customer WHERE name = 'customer 200';
SELECT id FROM every_type WHERE id = -300 AND jb @> '{"a": {"c": "x"}}' AND t LIKE '%lake%';
SELECT twice(2), customers(), titles(), (SELECT min(label) FROM labels),
    (SELECT sum(item) FROM listed(1, 2)), enum_range(NULL::mood)::text,
    nextval('sales.countdown'), nextval('cached');
CALL increment(1);

SELECT table_name, column_name, ordinal_position, udt_name, column_default, is_nullable, generation_expression,
    identity_generation, collation_name FROM information_schema.columns WHERE table_schema IN ('public', 'sales');
SELECT attname, attndims, attstattarget, attstorage::text, attoptions::text FROM pg_attribute
    WHERE attrelid IN ('customer'::regclass, 'every_type'::regclass) AND attnum > 0 AND NOT attisdropped;
SELECT indexdef FROM pg_indexes WHERE schemaname IN ('public', 'sales');
SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace::regnamespace::text IN ('public', 'sales');
SELECT pg_get_triggerdef(oid), tgenabled::text FROM pg_trigger WHERE NOT tgisinternal;
SELECT pg_get_functiondef(oid) FROM pg_proc WHERE proname IN ('twice', 'listed', 'increment', 'log_change');
SELECT relname, relkind::text, relpersistence::text, relispopulated, ARRAY(SELECT unnest(reloptions) ORDER BY 1)::text
    FROM pg_class WHERE relnamespace::regnamespace::text IN ('public', 'sales');
SELECT t::text FROM (SELECT sequencename, data_type, start_value, min_value, max_value, increment_by, cycle, cache_size
    FROM pg_sequences) t;
SELECT description FROM pg_description WHERE description LIKE 'a c%';
SELECT rolname, rolinherit, rolcreatedb, rolcreaterole, rolcanlogin, rolconfig::text, shobj_description(oid, 'pg_authid'),
    pg_has_role(oid, 'format_readers', 'MEMBER'), has_table_privilege(oid, 'customer', 'UPDATE WITH GRANT OPTION'),
    has_function_privilege(oid, 'plus(int, int)', 'EXECUTE'), has_schema_privilege(oid, 'sales', 'CREATE')
    FROM pg_roles WHERE rolname LIKE 'format%';

SELECT relname, pg_get_partkeydef(oid), pg_get_expr(relpartbound, oid) FROM pg_class WHERE relispartition AND relkind IN ('r', 'p');
SELECT tableoid::regclass::text, count(*), sum(id) FROM events GROUP BY 1;
SELECT policyname, permissive, roles::text, cmd FROM pg_policies;
SET ROLE format_user;
SELECT count(*), sum(id) FROM events;
RESET ROLE;
SELECT id, v::text, h::text FROM embedded ORDER BY v <-> '[0.5, -1, 2]' LIMIT 1;

-- The restored constraints and triggers act on new writes.
INSERT INTO customer (name) VALUES ('new') RETURNING title, region, id > 1595, doubled = 2 * rank;
INSERT INTO totals VALUES ('south', 1);
UPDATE customer SET name = 'cascaded' WHERE rank = 4;
DELETE FROM customer WHERE rank = 5;
SELECT (SELECT array_agg(words::text ORDER BY entry) FROM audit)::text, array_agg(name ORDER BY name)::text FROM sales.line;

-- Operators, statistics objects, money, large objects, MATCH FULL, and exclusion constraints with <>.
SELECT 1 <+> 2, 4 OPERATOR(sales.<*>) 'x', array_agg(total ORDER BY total)::text FROM sums;
SELECT stxname, stxstattarget, stxkind::text, pg_get_statisticsobjdef(oid) FROM pg_statistic_ext;
SELECT id, price::text, prices::text, md5(lo_get(content)) FROM priced WHERE price > '-2000'::money;
SELECT lomowner::regrole::text, lomacl::text, obj_description(oid, 'pg_largeobject') FROM pg_largeobject_metadata
    WHERE oid < 100;
SELECT lo_creat(-1) > content FROM priced;
CREATE FUNCTION state_of(command text) RETURNS text LANGUAGE plpgsql AS $$
    BEGIN EXECUTE command; RETURN 'ok'; EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE; END $$;
SELECT command, state_of(command) FROM unnest(ARRAY['INSERT INTO matched VALUES (1, NULL)',
    'INSERT INTO matched VALUES (1, 1), (NULL, NULL)', 'INSERT INTO priced VALUES (3, 1)']) command;

-- Transaction IDs, snapshots, and exclusion constraints with both <> and &&.
SELECT tx::text, seen::text, older::text, earlier::text FROM outbox WHERE tx > '6' ORDER BY outbox.tx;
SELECT command, state_of(command) FROM unnest(ARRAY['INSERT INTO stays VALUES (1, 1, ''[2,4)'')',
    'INSERT INTO stays VALUES (1, 2, ''[7,8)'')', 'INSERT INTO stays VALUES (1, 1, ''[8,9)'')']) command;

-- Columnar blocks, and the table of the slot. The messages of the slot are in messages.txt.
SELECT count(*), md5(string_agg(c::text, ',' ORDER BY id)) FROM columnar c;
SELECT count(*), sum(amount), sum(extra) FROM columnar WHERE day BETWEEN '2024-03-01' AND '2024-03-05' AND state = 'state 1';
SELECT id, md5(s), n FROM streamed;
SELECT id FROM vacated;
