CREATE TABLE p (id int PRIMARY KEY, v text, n int) PARTITION BY RANGE (id);
CREATE TABLE p1 PARTITION OF p FOR VALUES FROM (0) TO (10);
CREATE TABLE p2 (n int, v text, id int NOT NULL);
ALTER TABLE p ATTACH PARTITION p2 FOR VALUES FROM (10) TO (20);
CREATE TABLE p3 PARTITION OF p FOR VALUES FROM (20) TO (40) PARTITION BY HASH (id);
CREATE TABLE p30 PARTITION OF p3 FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE bad PARTITION OF p3 FOR VALUES WITH (MODULUS 3, REMAINDER 1);
--> ERROR 42P17
CREATE TABLE p31 PARTITION OF p3 FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO p SELECT id, 'v' || id, id % 3 FROM generate_series(1, 37, 4) id;
--> COUNT 10
INSERT INTO p VALUES (2, 'a'), (40, 'b');
--> ERROR 23514
INSERT INTO p VALUES (13, 'again');
--> ERROR 23505
SELECT tableoid::regclass::text, * FROM p ORDER BY id DESC;
--> p31|37|v37|1
--> p31|33|v33|0
--> p31|29|v29|2
--> p30|25|v25|1
--> p31|21|v21|0
--> p2|17|v17|2
--> p2|13|v13|1
--> p1|9|v9|0
--> p1|5|v5|2
--> p1|1|v1|1
SELECT * FROM p WHERE id = 13;
--> 13|v13|1
SELECT * FROM p WHERE id = 99;
SELECT count(*), min(id), max(id), (SELECT count(*) FROM ONLY p) FROM p;
--> 10|1|37|0
SELECT id FROM p WHERE id > (SELECT min(id) FROM p2) ORDER BY id LIMIT 3;
--> 17
--> 21
--> 25
SELECT a.id, b.v FROM p a JOIN p b ON b.id = a.id + 8 WHERE a.n = 1 ORDER BY 1;
--> 1|v9
--> 13|v21
--> 25|v33
PREPARE q (int, int) AS SELECT id FROM p WHERE id BETWEEN $1 AND $2 ORDER BY id;
EXECUTE q (5, 13);
--> 13
--> 5
--> 9
EXECUTE q (20, 26);
--> 21
--> 25
EXECUTE q (NULL, 26);
UPDATE ONLY p SET n = 0;
UPDATE p SET id = id + 10, v = repeat(v, 9000) WHERE id IN (1, 5) RETURNING tableoid::regclass::text, old.id, id, length(v);
--> p2|1|11|18000
--> p2|5|15|18000
UPDATE p SET id = id - 9 WHERE id = 11 RETURNING tableoid::regclass::text, id, length(v);
--> p1|2|18000
UPDATE p2 SET id = 1 WHERE id = 13;
--> ERROR 23514
UPDATE p3 SET id = 1 WHERE id = 21;
--> ERROR 23514
UPDATE p SET id = 9 WHERE id = 13;
--> ERROR 23505
INSERT INTO p VALUES (13, 'x', 5), (14, 'y', 5) ON CONFLICT (id) DO UPDATE SET n = p.n + excluded.n RETURNING *;
--> 13|v13|6
--> 14|y|5
INSERT INTO p VALUES (13, 'x', 5) ON CONFLICT (id) DO UPDATE SET id = 3;
--> ERROR 0A000
MERGE INTO p USING (VALUES (14), (17), (22)) s (k) ON id = k WHEN MATCHED AND n = 5 THEN UPDATE SET id = 4
    WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (k, 'm') RETURNING merge_action(), p.tableoid::regclass::text, p.*;
--> DELETE|p2|17|v17|2
--> INSERT|p31|22|m|NULL
--> UPDATE|p1|4|y|5
DELETE FROM p WHERE (tableoid, ctid) IN (SELECT tableoid, ctid FROM p WHERE id > 30 LIMIT 5);
--> COUNT 2
SELECT id, n FROM p WHERE id > 10 ORDER BY id FOR UPDATE;
--> 13|6
--> 15|2
--> 21|0
--> 22|NULL
--> 25|1
--> 29|2
-- A move fires the DELETE and INSERT row triggers, and counts as an update in the transition tables.
CREATE TABLE log (n serial, entry text);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO log (entry) VALUES (concat_ws(' ', tg_when, tg_op, tg_table_name, old.id, new.id));
--> ERROR 42601
    RETURN coalesce(new, old); END $$;
--> ERROR 42601
CREATE FUNCTION summary() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO log (entry) SELECT concat(o, ' ', w) FROM o, w; RETURN NULL; END $$;
CREATE TRIGGER b BEFORE INSERT OR UPDATE OR DELETE ON p FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 42883
CREATE TRIGGER a AFTER INSERT OR UPDATE OR DELETE ON p FOR EACH ROW EXECUTE FUNCTION note();
--> ERROR 42883
CREATE TRIGGER s AFTER UPDATE ON p REFERENCING OLD TABLE o NEW TABLE w EXECUTE FUNCTION summary();
CREATE TRIGGER bad AFTER UPDATE ON p REFERENCING OLD TABLE o FOR EACH ROW EXECUTE FUNCTION summary();
--> ERROR 0A000
DROP TRIGGER b ON p2;
--> ERROR 42704
UPDATE p SET id = 3 WHERE id = 13;
--> COUNT 1
ALTER TABLE p DISABLE TRIGGER b;
--> ERROR 42704
INSERT INTO p VALUES (13);
--> COUNT 1
SELECT entry FROM log ORDER BY n;
--> (13,v13,6) (3,v13,6)
-- Foreign keys in both directions
DROP FUNCTION note, summary CASCADE;
--> ERROR 42883
CREATE TABLE c (id int DEFAULT 22 REFERENCES p ON UPDATE CASCADE ON DELETE SET DEFAULT) PARTITION BY LIST (id);
CREATE TABLE c1 PARTITION OF c (id DEFAULT 13) FOR VALUES IN (3, 9);
CREATE TABLE c2 PARTITION OF c DEFAULT;
INSERT INTO c VALUES (3), (9), (NULL);
--> COUNT 3
INSERT INTO c VALUES (8);
--> ERROR 23503
UPDATE p SET id = 18 WHERE id = 3;
--> COUNT 1
DELETE FROM p1 WHERE id = 9;
--> COUNT 1
SELECT tableoid::regclass::text, id FROM c ORDER BY id;
--> c2|18
--> c2|22
--> c2|NULL
ALTER TABLE p DETACH PARTITION p2;
--> ERROR 23503
DROP TABLE p2;
--> ERROR 2BP01
TRUNCATE p1;
--> ERROR 0A000
ALTER TABLE p DETACH PARTITION p1;
INSERT INTO c VALUES (4);
--> ERROR 23503
ALTER TABLE c ALTER CONSTRAINT c_id_fkey DEFERRABLE;
BEGIN;
SET CONSTRAINTS c_id_fkey DEFERRED;
INSERT INTO c VALUES (19), (16);
--> COUNT 2
INSERT INTO p VALUES (19);
--> COUNT 1
COMMIT;
--> ERROR 23503
-- Privileges and policies are those of the table that a statement names.
ALTER TABLE p ENABLE ROW LEVEL SECURITY;
CREATE POLICY odd ON p USING ((SELECT id % 2 = 1));
GRANT SELECT, UPDATE ON p TO pg_monitor;
GRANT USAGE ON SCHEMA public TO pg_monitor;
SET ROLE pg_monitor;
SELECT id FROM p ORDER BY id;
--> 13
--> 15
--> 21
--> 25
--> 29
SELECT id FROM p WHERE id = 22;
SELECT id FROM p2;
--> ERROR 42501
UPDATE p SET id = 24 WHERE id = 13;
--> ERROR 42501
UPDATE p SET id = 23 WHERE id = 13;
--> ERROR 42501
RESET ROLE;
-- Rows go to the same hash partition as in PostgreSQL.
CREATE FUNCTION spread(type text, VARIADIC items text[]) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result text;
--> ERROR 42601
BEGIN
    EXECUTE format('CREATE TABLE h (a %s, b int) PARTITION BY HASH (a, b)', type);
--> ERROR 42601
    FOR i IN 0..12 LOOP
        EXECUTE format('CREATE TABLE h%s PARTITION OF h FOR VALUES WITH (MODULUS 13, REMAINDER %s)', i, i);
--> ERROR 42601
    END LOOP;
--> ERROR 42601
    EXECUTE format('INSERT INTO h SELECT v::%s, nullif(n %% 2, 0) FROM unnest($1) WITH ORDINALITY u (v, n)', type) USING items;
--> ERROR 42601
    SELECT string_agg(tableoid::regclass::text, ' ' ORDER BY a, b) INTO result FROM h;
--> ERROR 42P01
    DROP TABLE h;
--> ERROR 42P01
    RETURN result;
--> ERROR 42601
END $$;
--> ERROR 42601
SELECT spread('bigint', '0', '-1', '9223372036854775807', '-5000000000', NULL), spread('boolean', 't', 'f');
--> ERROR 42883
SELECT spread('text', '', 'a', 'abcdefghi', 'abcdefghijkl', 'abcdefghijklmnopqrstuvwxyz€'), spread('char(5)', 'a', 'ab ');
--> ERROR 42883
SELECT spread('numeric', '0', '-1.5', '100000000', '0.00001', '123456.789', 'NaN'), spread('real', '0', '0.1', 'NaN');
--> ERROR 42883
SELECT spread('date', '2024-02-29', 'infinity'), spread('timestamptz', '1970-01-01 01:02:03.4+02', '-infinity');
--> ERROR 42883
SELECT spread('uuid', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'), spread('bytea', '\x00ff10'), spread('time', '12:34:56.789');
--> ERROR 42883
-- A row that follows its key to another partition does not then follow the key's former holder.
CREATE TABLE k (id int PRIMARY KEY);
INSERT INTO k VALUES (11), (1);
--> COUNT 2
CREATE TABLE f (id int REFERENCES k ON UPDATE CASCADE ON DELETE SET NULL) PARTITION BY RANGE (id);
CREATE TABLE f1 PARTITION OF f FOR VALUES FROM (0) TO (10);
CREATE TABLE f2 PARTITION OF f DEFAULT;
INSERT INTO f VALUES (1), (11);
--> COUNT 2
UPDATE k SET id = id + 10;
--> COUNT 2
SELECT id FROM f ORDER BY id;
--> 11
--> 21
UPDATE k SET id = 2 WHERE id = 11;
--> COUNT 1
DELETE FROM k WHERE id = 2;
--> COUNT 1
SELECT tableoid::regclass::text FROM f WHERE id IS NULL;
--> f2

-- A space before a final line break is not padding.
CREATE TABLE padded (v char(5)) PARTITION BY HASH (v);
CREATE TABLE padded_0 PARTITION OF padded FOR VALUES WITH (MODULUS 5, REMAINDER 0);
INSERT INTO padded VALUES (E'abc \n');
--> COUNT 1
