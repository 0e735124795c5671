-- Statements whose results, in expected.txt, the upgrade must not change.
SET TIME ZONE 'UTC';
ALTER JOB indexed_code RESUME;
ALTER JOB indexed_code SET (max_rows_per_second = DEFAULT);
ALTER JOB rebuilt SET (max_rows_per_second = DEFAULT);
ALTER JOB rewritten SET (max_rows_per_second = DEFAULT);
ALTER JOB keyed SET (max_rows_per_second = DEFAULT);
ALTER JOB filled SET (max_rows_per_second = DEFAULT);
ALTER JOB referencing SET (max_rows_per_second = DEFAULT);
ALTER JOB converted SET (max_rows_per_second = DEFAULT);
ALTER JOB coded_code SET (max_rows_per_second = DEFAULT);
ALTER JOB rekeyed SET (max_rows_per_second = DEFAULT);
ALTER JOB recoded_code SET (max_rows_per_second = DEFAULT);
ALTER JOB converted WAIT;
ALTER JOB coded_code WAIT;
ALTER JOB rekeyed WAIT;
ALTER JOB recoded_code WAIT;
ALTER JOB indexed_code WAIT;
ALTER JOB rebuilt WAIT;
ALTER JOB rewritten WAIT;
ALTER JOB keyed WAIT;
ALTER JOB filled WAIT;
ALTER JOB referencing WAIT;

SELECT t::text FROM every_type t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM customer t;
SELECT t::text FROM sales.line t;
SELECT t::text FROM sales.draft t;
SELECT t::text FROM audit t;
SELECT t::text FROM migrated t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM indexed t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM rewritten t;
SELECT count(DISTINCT ticket), sum(id * rank) FROM filled;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM keyed t;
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

-- The restored constraints and triggers act on new writes.
INSERT INTO customer (name) VALUES ('new') RETURNING title, region, id > 1595, doubled = 2 * rank;
INSERT INTO totals VALUES ('south', 1);
UPDATE customer SET name = 'cascaded' WHERE rank = 4;
DELETE FROM customer WHERE rank = 5;
SELECT (SELECT array_agg(words::text ORDER BY entry) FROM audit)::text, array_agg(name ORDER BY name)::text FROM sales.line;

-- The indexes on functions find rows, and reject duplicates.
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM item t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM converted t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM rekeyed t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM coded t;
SELECT count(*), md5(string_agg(t::text, '' ORDER BY id)) FROM finished t;
SELECT title FROM item WHERE id = 1001;
SELECT id FROM item WHERE folded(title) IN ('UPDATED', 'JOURNALED', 'ITEM 2', 'ITEM 10', 'ITEM 1001');
SELECT id FROM item WHERE first_of(document, e::int) IN ('2l', 'xy') AND is_even(id);
SELECT id FROM item WHERE folded(title) LIKE '%OURNAL%';
SELECT id FROM item WHERE twice(id) = 6000;
SELECT id FROM converted WHERE folded(code) IN ('NEW CODE 7', 'NEW CHANGED', 'CODE 8');
SELECT id FROM converted WHERE twice(n) = 60;
SELECT id FROM rekeyed WHERE folded(code) = 'CODE 7';
SELECT id FROM coded WHERE folded(code) = 'CHANGED';
SELECT id FROM recoded WHERE folded(code) = 'CODE 9';
SELECT id FROM finished WHERE folded(code) = 'CODE 7!';
INSERT INTO item (id, title) VALUES (4000, 'Item 1'), (4001, 'Updated'), (4002, 'Item 2') ON CONFLICT DO NOTHING RETURNING *;
INSERT INTO converted (id, code) VALUES (4000, 'New code 7'), (4001, 'code 7') ON CONFLICT DO NOTHING RETURNING *;
INSERT INTO coded VALUES (4000, 1, 'Code 7'), (4001, 1, 'Code 1') ON CONFLICT DO NOTHING RETURNING *;
INSERT INTO atomic (number) VALUES (4), (6) ON CONFLICT DO NOTHING RETURNING number;

-- The stored SQL keeps its meaning, also when the objects that it names are renamed.
SELECT * FROM nested;
SELECT factorial_of(5), emotion(), emotion('calm', 1);
ALTER TABLE item RENAME title TO caption;
ALTER TABLE item RENAME m TO state;
ALTER TABLE item RENAME TO article;
ALTER TABLE atomic RENAME number TO amount;
ALTER TABLE converted RENAME m TO state;
ALTER TABLE converted RENAME n TO amount;
ALTER TYPE mood RENAME VALUE 'sad' TO 'blue';
ALTER TYPE grade RENAME VALUE 'sad' TO 'low';
ALTER FUNCTION emotion RENAME TO temper;
ALTER SEQUENCE atomic_id_seq RENAME TO atomic_ids;
ALTER VIEW sizes SET SCHEMA sales;
REFRESH MATERIALIZED VIEW stored;
REFRESH MATERIALIZED VIEW atoms;
SELECT * FROM nested;
SELECT * FROM stored;
SELECT * FROM atoms;
CALL note(5);
SELECT * FROM log;
INSERT INTO article (id, caption) VALUES (5000, 'renamed') RETURNING *;
INSERT INTO converted (id, code) VALUES (5000, 'renamed') RETURNING *;
INSERT INTO atomic (amount) VALUES (8) RETURNING amount;
UPDATE article SET state = 'happy' WHERE id IN (4, 5);
SELECT count(*) FROM audit WHERE entry = 'evens';
INSERT INTO atomic (amount) VALUES (3);
INSERT INTO article (id, e) VALUES (5001, 3);
INSERT INTO article (id, state) VALUES (-1, 'happy');
INSERT INTO converted (id, state) VALUES (5001, 'happy');
DROP FUNCTION folded;
DROP FUNCTION size(numeric);
ALTER TABLE article DROP caption;
SELECT indexdef FROM pg_indexes WHERE tablename IN ('article', 'converted');
SELECT pg_get_viewdef('sales.sizes'), pg_get_viewdef('stored');
