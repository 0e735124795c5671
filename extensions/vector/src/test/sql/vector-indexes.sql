CREATE TABLE early (n int);
CREATE INDEX ON early USING hnsw (n);
--> ERROR 42704
CREATE EXTENSION vector;
SELECT amname, amtype FROM pg_am WHERE amname IN ('hnsw', 'ivfflat') ORDER BY 1;
--> hnsw|i
--> ivfflat|i
SELECT amname, opcname, opcdefault, opcintype::regtype::text FROM pg_opclass JOIN pg_am a ON a.oid = opcmethod
WHERE amname IN ('hnsw', 'ivfflat') AND opcname NOT LIKE 'sparse%' ORDER BY 1, 2;
--> hnsw|bit_hamming_ops|false|bit
--> hnsw|bit_jaccard_ops|false|bit
--> hnsw|halfvec_cosine_ops|false|halfvec
--> hnsw|halfvec_ip_ops|false|halfvec
--> hnsw|halfvec_l1_ops|false|halfvec
--> hnsw|halfvec_l2_ops|false|halfvec
--> hnsw|vector_cosine_ops|false|vector
--> hnsw|vector_ip_ops|false|vector
--> hnsw|vector_l1_ops|false|vector
--> hnsw|vector_l2_ops|false|vector
--> ivfflat|bit_hamming_ops|false|bit
--> ivfflat|halfvec_cosine_ops|false|halfvec
--> ivfflat|halfvec_ip_ops|false|halfvec
--> ivfflat|halfvec_l2_ops|false|halfvec
--> ivfflat|vector_cosine_ops|false|vector
--> ivfflat|vector_ip_ops|false|vector
--> ivfflat|vector_l2_ops|true|vector
CREATE TABLE t (id int PRIMARY KEY, a vector, b vector(2001), v vector(3), h halfvec(3), x bit(3), z bit(64001));
CREATE INDEX ON t USING hnsw (a vector_l2_ops);
--> ERROR 22023
CREATE INDEX ON t USING hnsw (b vector_l2_ops);
--> ERROR 54000
CREATE INDEX ON t USING hnsw (z bit_hamming_ops);
--> ERROR 54000
CREATE INDEX ON t USING hnsw (v);
--> ERROR 42704
CREATE INDEX ON t USING hnsw (v halfvec_l2_ops) WHERE false;
--> ERROR 42804
CREATE INDEX ON t USING hnsw (id vector_l2_ops);
--> ERROR 42804
CREATE INDEX ON t USING ivfflat (v vector_l1_ops);
--> ERROR 42704
CREATE INDEX ON t USING hnsw (v vector_l2_ops, h halfvec_l2_ops);
--> ERROR 0A000
CREATE UNIQUE INDEX ON t USING hnsw (v vector_l2_ops);
--> ERROR 0A000
CREATE INDEX ON t USING hnsw (v vector_l2_ops DESC);
--> ERROR 0A000
CREATE INDEX ON t USING hnsw (v vector_l2_ops) INCLUDE (id);
--> ERROR 0A000
CREATE INDEX ON t USING hnsw (v vector_l2_ops) WITH (m = 1);
--> ERROR 22023
CREATE INDEX ON t USING hnsw (v vector_l2_ops) WITH (lists = 1);
--> ERROR 22023
CREATE INDEX ON t USING ivfflat (v) WITH (lists = 0);
--> ERROR 22023
CREATE INDEX i1 ON t USING hnsw (v vector_cosine_ops) WITH (m = 16, ef_construction = 64);
CREATE INDEX i2 ON t USING ivfflat (v vector_l2_ops) WITH (lists = 1);
CREATE INDEX i3 ON t USING hnsw ((a::halfvec(3)) halfvec_ip_ops) WHERE id > 0;
CREATE INDEX i4 ON t USING hnsw ((binary_quantize(v)::bit(3)) bit_jaccard_ops);
CREATE INDEX CONCURRENTLY i5 ON t USING hnsw (h halfvec_l1_ops);
SELECT indexdef FROM pg_indexes WHERE indexname ~ '^i\d' ORDER BY indexname;
--> CREATE INDEX i1 ON public.t USING hnsw (v vector_cosine_ops) WITH (m='16', ef_construction='64')
--> CREATE INDEX i2 ON public.t USING ivfflat (v) WITH (lists='1')
--> CREATE INDEX i3 ON public.t USING hnsw (((a)::halfvec(3)) halfvec_ip_ops) WHERE (id > 0)
--> CREATE INDEX i4 ON public.t USING hnsw (((binary_quantize(v))::bit(3)) bit_jaccard_ops)
--> CREATE INDEX i5 ON public.t USING hnsw (h halfvec_l1_ops)
INSERT INTO t (id, a, v, h) VALUES (1, '[1,0,0]', '[1,0,0]', '[1,0,0]'), (2, '[0,0,0]', '[0,0,0]', '[0,3,0]'),
    (3, NULL, NULL, NULL), (4, '[1,2,3]', '[1,2,3]', '[1,1,0]');
--> COUNT 4
INSERT INTO t (id, a) VALUES (5, '[1,2]');
--> ERROR 22000
INSERT INTO t (id, a) VALUES (-5, '[1,2]');
--> COUNT 1
-- @reopen
SELECT id FROM t ORDER BY v <=> '[1,1,1]' LIMIT 2;
--> 4
--> 1
SELECT id FROM t ORDER BY h <+> '[1,1,1]' LIMIT 2;
--> 4
--> 1
ALTER TABLE t ALTER v TYPE halfvec(3);
--> ERROR 42804
ALTER TABLE t ALTER h TYPE halfvec(2) USING subvector(h, 1, 2);
SELECT id FROM t ORDER BY h <+> '[0,2]' LIMIT 1;
--> 2
ALTER INDEX i1 SET (m = 8);
REINDEX TABLE t;
SHOW hnsw.ef_search;
--> 40
SHOW ivfflat.probes;
--> 1
SET hnsw.ef_search = 0;
--> ERROR 22023
SET hnsw.ef_search = 1001;
--> ERROR 22023
SET hnsw.ef_search = 100;
SET ivfflat.probes = 'many';
--> ERROR 22023
SET hnsw.iterative_scan = relaxed_order;
SET ivfflat.iterative_scan = strict_order;
--> ERROR 22023
SET hnsw.max_scan_tuples = 50000;
SET hnsw.scan_mem_multiplier = 2;
DROP EXTENSION vector;
--> ERROR 2BP01
DROP EXTENSION vector CASCADE;
SELECT count(*) FROM pg_indexes WHERE indexname ~ '^i\d';
--> 0
-- A maximum distance of 0 finds an equal vector.
CREATE EXTENSION vector;
CREATE TABLE copies (id int PRIMARY KEY, e vector(3), h bit(64));
INSERT INTO copies SELECT g, ARRAY[sin(g) * 10, cos(g * 1.7) * 10, sin(g * 0.31) * 10],
    ('x' || substr(md5(g::text), 1, 16))::bit(64) FROM generate_series(1, 5000) g;
--> COUNT 5000
INSERT INTO copies VALUES (0, '[1,2,3]', x'00000000000000ff');
--> COUNT 1
CREATE INDEX ON copies USING hnsw (e vector_l2_ops);
CREATE INDEX ON copies USING hnsw (h bit_hamming_ops);
SELECT id FROM copies WHERE e <-> '[1,2,3]' <= 0 ORDER BY e <-> '[1,2,3]' LIMIT 5;
--> 0
SELECT id FROM copies WHERE h <~> x'00000000000000ff' <= 0 ORDER BY h <~> x'00000000000000ff' LIMIT 5;
--> 0
