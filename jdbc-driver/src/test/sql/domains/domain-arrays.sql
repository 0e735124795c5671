CREATE DOMAIN d AS int CHECK (VALUE > 0);
CREATE DOMAIN tenth AS numeric(3, 1);
CREATE DOMAIN ds AS d[];
CREATE FUNCTION is_word(text) RETURNS boolean IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM 1; RETURN $1 <> ''''; END';
CREATE DOMAIN word AS varchar(3) NOT NULL CHECK (is_word(VALUE));
CREATE TABLE t (x d, v d[] DEFAULT '{1}' CHECK (v <> '{}'::d[]), n tenth[] CHECK (n <> '{1.04}'), w word[], q ds);
INSERT INTO t VALUES (1, '{1}', '{2}', '{a}', '{3}');
--> COUNT 1

-- An untyped value beside an array of a domain has that domain.
SELECT pg_typeof(coalesce(v, '{1}')), pg_typeof(CASE WHEN x = 1 THEN v END), pg_typeof(array_append(v, '1')) FROM t;
--> d[]|d[]|d[]
SELECT pg_typeof(q || '{1}'), pg_typeof(greatest(q, '{1}')), pg_typeof(lag(q, 1, '{1}') OVER ()), pg_typeof(ARRAY[x, '1']) FROM t;
--> d[]|d[]|ds|integer[]
SELECT pg_typeof(v) FROM (SELECT v FROM t UNION SELECT NULL) u;
--> d[]
--> d[]
SELECT array_append(n, '1.04')::text, n = '{2.04}' FROM t;
--> {2.0,1.0}|true
SELECT array_append(v, '0') FROM t;
--> ERROR 23514
SELECT array_append(w, 'long') FROM t;
--> ERROR 22001
SELECT array_remove(w, NULL) FROM t;
--> ERROR 23502
SELECT v = '{0}' FROM t;
--> ERROR 23514
SELECT 1 FROM t WHERE x = 99 AND v = '{0}';
--> ERROR 23514
SELECT v @> '{0}' FROM t;
--> ERROR 23514
SELECT (v, 1) = ('{0}', 1) FROM t;
--> ERROR 23514
SELECT v BETWEEN '{0}' AND '{2}' FROM t;
--> ERROR 23514
SELECT v IN ('{0}', '{2}') FROM t;
--> ERROR 23514
SELECT '{0}' IN (SELECT v FROM t);
--> ERROR 23514
SELECT CASE v WHEN '{0}' THEN 1 END FROM t;
--> ERROR 23514
SELECT lag(x, 1, '0') OVER () FROM t;
--> ERROR 23514
SELECT v FROM t UNION ALL SELECT '{0}';
--> ERROR 23514
SELECT pg_typeof((x - 1)::d) FROM t;
--> ERROR 23514
PREPARE same AS SELECT v = $1 FROM t;
EXECUTE same('{0}');
--> ERROR 23514

-- Constraints and indexes
INSERT INTO t (n) VALUES ('{1}');
--> ERROR 23514
ALTER TABLE t ADD CHECK (v <> '{0}');
--> ERROR 23514
CREATE INDEX ON t (x) WHERE w <> '{""}';
--> ERROR 23514
ALTER TABLE t ADD CHECK (w <> '{}'::word[]);
CREATE UNIQUE INDEX by_x ON t (x) WHERE v <> '{5}';
CREATE INDEX by_n ON t (array_append(n, '1.04'));
INSERT INTO t (x) VALUES (1) ON CONFLICT (x) WHERE v <> '{5}' DO NOTHING;
SELECT x FROM t WHERE array_append(n, '1.04') = '{2,1}';
--> 1
ALTER DOMAIN d RENAME TO e;
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 't_v_check';
--> CHECK ((v <> '{}'::e[]))
SELECT indexdef FROM pg_indexes WHERE tablename = 't' ORDER BY 1;
--> CREATE INDEX by_n ON public.t USING btree (array_append(n, (1.04)::tenth))
--> CREATE UNIQUE INDEX by_x ON public.t USING btree (x) WHERE (v <> '{5}'::e[])
CREATE UNIQUE INDEX by_x ON public.t USING btree (x) WHERE (v <> '{5}'::e[])
SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 't'::regclass;
--> ERROR 42601

-- An argument is checked once.
CREATE TABLE calls (v int);
CREATE FUNCTION logs(int) RETURNS boolean LANGUAGE sql AS 'INSERT INTO calls VALUES ($1) RETURNING true';
CREATE DOMAIN logged AS int CHECK (logs(VALUE));
CREATE TABLE target (v logged, a logged[]);
PREPARE inferred AS INSERT INTO target VALUES ($1, $2), ($1, NULL);
EXECUTE inferred(1, '{2}');
--> COUNT 2
PREPARE declared (logged) AS UPDATE target SET v = $1;
EXECUTE declared(3);
--> COUNT 2
SELECT v FROM calls ORDER BY v;
--> 1
--> 2
--> 3

-- A parameter or variable of the base array type cannot be compared either.
CREATE DOMAIN d AS int;
DO $$DECLARE a d[]; b int[]; BEGIN PERFORM a = b; END$$;
--> ERROR 42883
PREPARE with_base (int[]) AS SELECT '{1}'::d[] = $1;
--> ERROR 42883
DO $$DECLARE a d[] := '{1}'; BEGIN CASE a WHEN ARRAY[1::d] THEN NULL; END CASE; END$$;

-- A cast truncates the elements of a literal, unless they have a domain.
CREATE DOMAIN short_list AS varchar(3)[];
CREATE DOMAIN nested_short_list AS short_list;
CREATE DOMAIN bit_list AS bit(2)[];
SELECT '{abcd}'::short_list, '{abcd}'::nested_short_list, '{101}'::bit_list;
--> {abc}|{abc}|{10}
CREATE DOMAIN short_item AS varchar(3);
CREATE DOMAIN short_items AS short_item[];
SELECT '{abcd}'::short_items;
--> ERROR 22001
