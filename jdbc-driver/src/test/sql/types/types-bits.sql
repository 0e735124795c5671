SELECT B'101'::text, X'1f'::text, 'x0A'::bit(8)::text, '1010'::bit::text, bit '1010'::text, '10'::bit(4)::text, '1011'::varbit(2)::text, B''::text;
--> 101|00011111|00001010|1|1010|1000|10|''
SELECT B'12';
--> ERROR 22P02
SELECT 5::bit(8)::text, (-2)::bit(40)::text, 258::bigint::bit(8)::text, B'101'::int, X'FFFFFFFF'::int, X'FFFFFFFF'::bigint;
--> 00000101|1111111111111111111111111111111111111110|00000010|5|-1|4294967295
SELECT X'100000000'::int;
--> ERROR 22003
SELECT (B'10' || B'011')::text, (B'1100' & B'1010')::text, (B'1100' | '1010')::text, (B'1100' # B'1010')::text, (~B'10')::text, (B'1011' << 1)::text, (B'1011' >> 9)::text;
--> 10011|1000|1110|0110|01|0110|0000
SELECT B'1' & B'10';
--> ERROR 22026
SELECT length(B'101'), bit_count(B'101'), get_bit(B'100', 0), set_bit(B'100', 2, 1)::text, pg_typeof(B'1' || B'1')::text, pg_typeof(B'1')::text;
--> 3|2|1|101|bit varying|bit
SELECT get_bit(B'100', 3);
--> ERROR 2202E
SELECT substring(B'110010' FROM 2 FOR 3)::text, overlay(B'0000' PLACING B'11' FROM 2)::text, position(B'01' IN B'1101'), position(B'' IN B''), octet_length(X'FFF');
--> 100|0110|3|0|2
SELECT bit_and(b)::text, bit_or(b)::text, bit_xor(b)::text FROM (VALUES (B'110'), (NULL), (B'011')) t (b);
--> 010|111|101
CREATE TABLE t (id bit(9) PRIMARY KEY, v bit varying(4), CHECK (v <> B'1111'));
CREATE INDEX ON t (v);
INSERT INTO t VALUES (B'100000001', B'10'), ('000000001', '1'), (7::bit(9), B''), (8::bit(9), '0111');
--> COUNT 4
INSERT INTO t VALUES (B'1', NULL);
--> ERROR 22026
INSERT INTO t VALUES (0::bit(9), B'10000');
--> ERROR 22001
INSERT INTO t VALUES (0::bit(9), B'1111');
--> ERROR 23514
INSERT INTO t VALUES (0, NULL);
--> ERROR 42804
CREATE VIEW v AS SELECT B'101' AS b;
-- @reopen
SELECT id::text, v::text FROM t ORDER BY t.v;
--> 000000111|''
--> 000001000|0111
--> 000000001|1
--> 100000001|10
SELECT id::int FROM t WHERE v >= B'1' ORDER BY id;
--> 1
--> 257
SELECT v::text, to_jsonb(id)::text FROM t WHERE id = '000000001' OR id = B'1'::varbit;
--> 1|"000000001"
SELECT b::text FROM v;
--> 101
SELECT data_type, character_maximum_length FROM information_schema.columns WHERE table_name = 't';
--> bit varying|4
--> bit|9
SELECT format_type(atttypid, atttypmod) FROM pg_attribute WHERE attrelid = 't'::regclass AND attnum > 0;
--> bit varying(4)
--> bit(9)

-- A bit mask of enum labels in a partial index
CREATE TYPE state AS ENUM ('new', 'done');
CREATE FUNCTION in_mask(mask bit(2), s state) RETURNS boolean LANGUAGE sql IMMUTABLE
    AS $$ SELECT CASE s WHEN 'new' THEN get_bit(mask, 1) WHEN 'done' THEN get_bit(mask, 0) ELSE 0 END = 1; $$;
CREATE TABLE job (k int, mask bit(2), s state);
CREATE UNIQUE INDEX ON job (k) WHERE in_mask(mask, s);
INSERT INTO job VALUES (1, '01', 'new'), (1, '01', 'done');
--> COUNT 2
ALTER TYPE state ADD VALUE 'first' BEFORE 'new';
ALTER TYPE state RENAME TO phase;
-- @reopen
INSERT INTO job VALUES (1, '11', 'first'), (1, '11', 'done') ON CONFLICT (k) WHERE in_mask(mask, s) DO NOTHING;
--> COUNT 1
SELECT s::text FROM job WHERE k = 1 AND in_mask(mask, s);
--> new
