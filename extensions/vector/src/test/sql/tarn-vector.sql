CREATE EXTENSION vector;
CREATE TABLE t (v vector(3));
CREATE INDEX ON t USING hnsw (v vector_cosine_ops) WITH (m = 16);
--> ERROR 0A000
CREATE INDEX ON t USING ivfflat (v) WITH (lists = 100);
--> ERROR 0A000
CREATE TABLE s (v sparsevec(3));
--> ERROR 0A000
SELECT '{1:1}/3'::public.sparsevec;
--> ERROR 0A000

-- Clients test for the type in this way.
SELECT to_regtype('sparsevec') IS NULL, to_regtype('halfvec')::text;
--> true|halfvec
