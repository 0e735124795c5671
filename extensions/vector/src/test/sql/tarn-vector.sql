CREATE EXTENSION vector;
CREATE TABLE s (v sparsevec(3));
--> ERROR 0A000
SELECT '{1:1}/3'::public.sparsevec;
--> ERROR 0A000

-- Clients test for the type in this way.
SELECT to_regtype('sparsevec') IS NULL, to_regtype('halfvec')::text;
--> true|halfvec

-- pgvector accepts this change, and then cannot rebuild the index.
CREATE TABLE t (v vector(3));
CREATE INDEX ON t USING ivfflat (v);
ALTER TABLE t ALTER v TYPE vector;
--> ERROR 22023
