CREATE SCHEMA x;
CREATE EXTENSION vector SCHEMA x;
CREATE TABLE item (id int PRIMARY KEY, v x.vector(3) DEFAULT '[0,0,1]', h x.halfvec(2), l x.vector(1)[]);
SELECT format_type(atttypid, atttypmod), atttypmod FROM pg_attribute WHERE attrelid = 'item'::regclass AND attnum > 1;
--> x.halfvec(2)|2
--> x.vector(1)[]|1
--> x.vector(3)|3
ALTER EXTENSION vector SET SCHEMA public;
SELECT format_type(atttypid, atttypmod), atttypmod FROM pg_attribute WHERE attrelid = 'item'::regclass AND attnum > 1;
--> halfvec(2)|2
--> vector(1)[]|1
--> vector(3)|3
INSERT INTO item VALUES (1, '[1,2,3]', '[0.1,2]', '{[1]}'), (2, '[-1,0,0]', NULL, NULL), (3, NULL, NULL, NULL);
--> COUNT 3
INSERT INTO item (id, v, h) VALUES (4, ARRAY[4, 5, 6], '[1,2]'::vector);
--> COUNT 1
INSERT INTO item (id) VALUES (5);
--> COUNT 1
INSERT INTO item (id, v) VALUES (6, '[1,2]');
--> ERROR 22000
INSERT INTO item (id, v) SELECT 6, h FROM item;
--> ERROR 22000
UPDATE item SET v = v || v;
--> ERROR 22000
UPDATE item SET l = ARRAY[v] WHERE id = 1;
--> ERROR 22000
UPDATE item SET l[1] = v WHERE id = 1;
--> ERROR 22000
CREATE UNIQUE INDEX ON item (v);
CREATE INDEX ON item ((subvector(v, 1, 2)::halfvec(2))) WHERE v <-> '[0,0,0]' < 5;
ALTER TABLE item ADD n vector(3) GENERATED ALWAYS AS (l2_normalize(v)) STORED;
CREATE VIEW near AS SELECT id, v::halfvec(3) AS h, v <=> '[1,1,1]' AS d FROM item;
INSERT INTO item (id, v) VALUES (6, '[-1,-0,0]');
--> ERROR 23505
INSERT INTO item (id, v) VALUES (6, '[-2,1,0]');
--> COUNT 1
-- @reopen
INSERT INTO item (id, v) VALUES (7, '[1]');
--> ERROR 22000
SELECT * FROM item ORDER BY v;
--> 6|[-2,1,0]|NULL|NULL|[-0.8944272,0.4472136,0]
--> 2|[-1,0,0]|NULL|NULL|[-1,0,0]
--> 5|[0,0,1]|NULL|NULL|[0,0,1]
--> 1|[1,2,3]|[0.099975586,2]|{[1]}|[0.26726124,0.5345225,0.80178374]
--> 4|[4,5,6]|[1,2]|NULL|[0.45584232,0.5698029,0.68376344]
--> 3|NULL|NULL|NULL|NULL
SELECT id FROM item WHERE v > '[-1]' AND v <= '[1,2,3]' ORDER BY v DESC;
--> 1
--> 5
--> 2
SELECT id FROM item ORDER BY v <-> '[3,3,3]' LIMIT 3;
--> 1
--> 4
--> 5
SELECT id FROM item WHERE id <> 1 ORDER BY v <#> (SELECT v FROM item WHERE id = 1) LIMIT 2;
--> 4
--> 5
SELECT id, h FROM near ORDER BY d LIMIT 2;
--> 4|[4,5,6]
--> 1|[1,2,3]
SELECT a.id FROM item a JOIN near b ON a.v = b.h;
--> 1
--> 2
--> 4
--> 5
--> 6
SELECT pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = 'item'::regclass;
--> CREATE INDEX item_subvector_idx ON public.item USING btree (((subvector(v, 1, 2))::halfvec(2))) WHERE ((v <-> '[0,0,0]'::vector) < (5)::double precision)
--> CREATE UNIQUE INDEX item_pkey ON public.item USING btree (id)
--> CREATE UNIQUE INDEX item_v_idx ON public.item USING btree (v)
SELECT replace(pg_get_viewdef('near'), E'\n', '');
-->  SELECT id,    (v)::halfvec(3) AS h,    (v <=> '[1,1,1]'::vector) AS d   FROM item;

-- Changing the type
CREATE TABLE c (v vector);
INSERT INTO c VALUES ('[0.1,2]'), ('[1]');
--> COUNT 2
ALTER TABLE c ALTER v TYPE vector(2);
--> ERROR 22000
DELETE FROM c WHERE v = '[1]';
--> COUNT 1
ALTER TABLE c ALTER v TYPE vector(2);
ALTER TABLE c ALTER v TYPE vector(3);
--> ERROR 22000
ALTER TABLE c ALTER v TYPE halfvec(2);
TABLE c;
--> [0.099975586,2]
ALTER TABLE c ALTER v TYPE real[];
ALTER TABLE c ALTER v TYPE vector;
INSERT INTO c VALUES ('[1]');
--> COUNT 1
TABLE c;
--> [0.099975586,2]
--> [1]

-- Domains and functions
CREATE DOMAIN pair AS vector(2);
SELECT '[1,2]'::pair <-> '[1,3]', format_type('pair'::regtype, -1);
--> 1.0|pair
SELECT '[1]'::pair;
--> ERROR 22000
CREATE FUNCTION twice(v vector(1)) RETURNS vector(1) LANGUAGE sql RETURN v + v;
SELECT twice('[1,2]'), twice(v) FROM item WHERE id = 1;
--> [2,4]|[2,4,6]
DO $$ DECLARE v vector(2); BEGIN v := '[1]'::vector; END $$;
--> ERROR 22000
DROP EXTENSION vector;
--> ERROR 2BP01
DROP EXTENSION vector CASCADE;
SELECT * FROM item;
--> 1
--> 2
--> 3
--> 4
--> 5
--> 6
