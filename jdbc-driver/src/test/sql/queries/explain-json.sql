CREATE TABLE t (id int PRIMARY KEY, "a""b" text);
INSERT INTO t SELECT g, g::text FROM generate_series(1, 1000) g;
--> COUNT 1000
ANALYZE t;
CREATE FUNCTION plan(options text, query text) RETURNS jsonb LANGUAGE plpgsql AS $$ DECLARE result json; BEGIN EXECUTE 'EXPLAIN (FORMAT JSON' || options || ') ' || query INTO STRICT result; RETURN result::jsonb -> 0; END $$;
SELECT p->>'Node Type', p->>'Relation Name', p->'Plan Rows', p ? 'Actual Rows' FROM (SELECT plan('', 'SELECT * FROM t')->'Plan' AS p) x;
--> Seq Scan|t|1000|false
SELECT p->>'Node Type', p->>'Index Name', p ? 'Index Cond', p ? 'Plan Rows' FROM (SELECT plan(', COSTS OFF', 'SELECT * FROM t WHERE id = 1')->'Plan' AS p) x;
--> Index Scan|t_pkey|true|false
SELECT p->'Plan'->'Actual Rows', p->'Plan'->'Actual Loops', jsonb_typeof(p->'Plan'->'Actual Total Time'), p->'Plan' ? 'Filter', jsonb_typeof(p->'Execution Time')
    FROM plan(', ANALYZE', $$SELECT * FROM t WHERE "a""b" LIKE '1_'$$) p;
--> 10.00|1|number|true|number
SELECT jsonb_path_query(plan('', 'SELECT * FROM t x JOIN t y USING ("a""b")'), 'strict $.** ? (@."Node Type" == "Hash Join")."Join Type"');
--> "Inner"
SELECT p->>'Node Type', p->>'Operation', jsonb_array_length(p->'Plans') FROM (SELECT plan(', ANALYZE', 'DELETE FROM t WHERE id > 10')->'Plan' AS p) x;
--> ModifyTable|Delete|1
SELECT count(*) FROM t;
--> 10
