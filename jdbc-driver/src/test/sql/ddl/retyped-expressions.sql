-- Checks and indexes keep their implicit casts when the type of a column changes.
CREATE TABLE t (a varchar(10) DEFAULT 'x' CHECK (a IN ('x', 'y')), b int CHECK (b > 1.5) CHECK (b IN (2, 3, 5)), c text CHECK (c IN ('p', 'q')) CHECK (c LIKE 'p%'), d int CHECK (d BETWEEN 1 AND 10), e date CHECK (e > '2020-01-01'), f numeric CHECK (f / 2 > 0), g char(3) CHECK (g <> 'a'), j real CHECK (j > 0));
CREATE INDEX ON t (lower(a)) WHERE a IN ('x', 'z');
CREATE INDEX ON t ((b + 1.0)) WHERE d > 3;
CREATE INDEX ON t ((c || 'x')) WHERE c <> 'a';
CREATE VIEW definitions AS
    SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 't'::regclass
    UNION ALL SELECT indexdef FROM pg_indexes WHERE tablename = 't'
    UNION ALL SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef;
INSERT INTO t VALUES ('x', 2, 'p', 5, '2021-01-01', 1, 'b', 1);
--> COUNT 1
ALTER TABLE t ALTER a TYPE varchar(20);
SELECT count(*) FROM definitions d (text) WHERE text LIKE '%(''x''::character varying)::text%';
--> 2
ALTER TABLE t ALTER a TYPE text, ALTER b TYPE bigint, ALTER c TYPE varchar(10), ALTER d TYPE numeric, ALTER e TYPE timestamp, ALTER f TYPE int, ALTER g TYPE text, ALTER j TYPE numeric;
SELECT * FROM definitions;
--> 'x'::character varying
--> CHECK ((((f)::numeric / (2)::numeric) > (0)::numeric))
--> CHECK (((b)::numeric > 1.5))
--> CHECK (((c)::text = ANY (ARRAY['p'::text, 'q'::text])))
--> CHECK (((c)::text ~~ 'p%'::text))
--> CHECK (((d >= (1)::numeric) AND (d <= (10)::numeric)))
--> CHECK (((j)::double precision > (0)::double precision))
--> CHECK ((a = ANY (ARRAY[('x'::character varying)::text, ('y'::character varying)::text])))
--> CHECK ((b = ANY (ARRAY[2, 3, 5])))
--> CHECK ((e > '2020-01-01'::date))
--> CHECK ((g <> ('a'::bpchar)::text))
--> CREATE INDEX t_expr_idx ON public.t USING btree ((((b)::numeric + 1.0))) WHERE (d > (3)::numeric)
--> CREATE INDEX t_expr_idx1 ON public.t USING btree ((((c)::text || 'x'::text))) WHERE ((c)::text <> 'a'::text)
--> CREATE INDEX t_lower_idx ON public.t USING btree (lower(a)) WHERE (a = ANY (ARRAY[('x'::character varying)::text, ('z'::character varying)::text]))
-- The division remains that of numeric values.
INSERT INTO t (f) VALUES (1);
--> COUNT 1
INSERT INTO t (f) VALUES (0);
--> ERROR 23514
SELECT count(*) FROM t WHERE lower(a) = 'x' AND a IN ('x', 'z');
--> 2

-- An expression need only be valid once all columns of the statement are converted.
CREATE TABLE periods (id int PRIMARY KEY, starts text, ends text, CONSTRAINT ordered CHECK (starts <= ends));
CREATE UNIQUE INDEX single_day ON periods (starts) WHERE starts = ends;
ALTER TABLE periods ADD CONSTRAINT longer CHECK (starts < ends) NOT VALID;
COMMENT ON CONSTRAINT ordered ON periods IS 'check';
COMMENT ON INDEX single_day IS 'index';
INSERT INTO periods VALUES (1, '10', '9'), (2, '1', '2');
--> COUNT 2
ALTER TABLE periods ALTER starts TYPE int USING starts::int, ALTER ends TYPE int USING ends::int;
--> ERROR 23514
UPDATE periods SET ends = '90' WHERE id = 1;
--> COUNT 1
ALTER TABLE periods ALTER starts TYPE int USING starts::int;
--> ERROR 42883
ALTER TABLE periods ALTER starts TYPE int USING starts::int, ALTER ends TYPE boolean USING true;
--> ERROR 42883
ALTER TABLE periods ALTER starts TYPE int USING 1, ALTER ends TYPE int USING 1;
--> ERROR 23505
ALTER TABLE periods ALTER starts TYPE int USING starts::int, ALTER ends TYPE int USING ends::int;
-- @reopen
SELECT pg_get_constraintdef(oid), obj_description(oid) FROM pg_constraint WHERE conrelid = 'periods'::regclass AND contype = 'c';
--> CHECK ((starts < ends)) NOT VALID|NULL
--> CHECK ((starts <= ends))|check
SELECT pg_get_indexdef('single_day'::regclass), obj_description('single_day'::regclass);
--> CREATE UNIQUE INDEX single_day ON public.periods USING btree (starts) WHERE (starts = ends)|index
INSERT INTO periods VALUES (3, 10, 9);
--> ERROR 23514
ALTER TABLE periods ALTER starts TYPE numeric USING starts + 100, ALTER ends TYPE numeric USING ends + 100;
SELECT * FROM periods;
--> 1|110|190
--> 2|101|102
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'periods'::regclass AND contype = 'c';
--> CHECK ((starts < ends)) NOT VALID
--> CHECK ((starts <= ends))
-- A new type can select another overload of a function.
CREATE FUNCTION weight(int) RETURNS int IMMUTABLE LANGUAGE sql RETURN 1;
CREATE FUNCTION weight(bigint) RETURNS int IMMUTABLE LANGUAGE sql RETURN 2;
CREATE FUNCTION weight(varchar) RETURNS int IMMUTABLE LANGUAGE sql RETURN 1;
CREATE FUNCTION weight(text) RETURNS int IMMUTABLE LANGUAGE sql RETURN 2;
CREATE TABLE weighed (a int CHECK (weight(a) = 1 OR a > 10), s varchar(10) CHECK (weight(s) = 1 OR s > 'm'));
CREATE UNIQUE INDEX weighed_a ON weighed ((weight(a) * a));
CREATE UNIQUE INDEX weighed_s ON weighed (s) WHERE weight(s) = 2;
INSERT INTO weighed VALUES (1, 'a'), (12, 'z'), (13, 'z');
--> COUNT 3
ALTER TABLE weighed ALTER a TYPE bigint;
--> ERROR 23514
ALTER TABLE weighed ALTER s TYPE varchar(20);
UPDATE weighed SET a = 11, s = 'y' WHERE a = 1;
--> COUNT 1
ALTER TABLE weighed ALTER s TYPE text;
--> ERROR 23505
DELETE FROM weighed WHERE a = 13;
--> COUNT 1
ALTER TABLE weighed ALTER a TYPE bigint, ALTER s TYPE text;
-- @reopen
INSERT INTO weighed VALUES (1, 'x');
--> ERROR 23514
INSERT INTO weighed VALUES (14, 'a');
--> ERROR 23514
INSERT INTO weighed VALUES (14, 'z');
--> ERROR 23505
SELECT a FROM weighed WHERE weight(a) * a = 22;
--> 11
DROP FUNCTION weight(int), weight(varchar);
DROP FUNCTION weight(bigint);
--> ERROR 2BP01
DROP FUNCTION weight(text);
--> ERROR 2BP01
ALTER TABLE weighed ALTER a TYPE numeric;
--> ERROR 42883

-- A default keeps the unit that it had from the fields of its interval type.
CREATE TABLE waits (minutes interval minute DEFAULT '30', days interval day DEFAULT '7');
ALTER TABLE waits ALTER minutes TYPE interval, ALTER days TYPE interval day to second;
INSERT INTO waits DEFAULT VALUES RETURNING minutes::text, days::text;
--> 00:30:00|7 days
