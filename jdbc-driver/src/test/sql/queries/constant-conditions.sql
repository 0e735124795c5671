-- A condition that is the same for all rows is tested before the constants that it protects.
CREATE TABLE t (id int PRIMARY KEY, k int, s text, j jsonb);
INSERT INTO t SELECT i, i % 50, i, '1' FROM generate_series(1, 300) i;
--> COUNT 300
CREATE INDEX ON t (k);
PREPARE by_text(text) AS SELECT id FROM t WHERE $1 ~ '^[0-9]+$' AND id = $1::int;
EXECUTE by_text('x');
EXECUTE by_text('7');
--> 7
PREPARE change(int) AS UPDATE t SET s = '' WHERE $1 <> 0 AND id = 10 / $1;
EXECUTE change(0);
EXECUTE change(5);
--> COUNT 1
SELECT id FROM t WHERE (SELECT k FROM t WHERE id = 50) <> 0 AND id = 10 / (SELECT k FROM t WHERE id = 50);
SELECT n, (SELECT id FROM t WHERE n <> 0 AND id = 10 / n), (SELECT count(*) FROM t WHERE k = 10 / n AND n <> 0)
FROM generate_series(0, 2) n;
--> 0|NULL|0
--> 1|10|6
--> 2|5|6
SELECT n, id FROM generate_series(0, 2) n
LEFT JOIN LATERAL (SELECT id FROM t WHERE n <> 0 AND k = 10 / n ORDER BY id LIMIT 1) x ON true;
--> 0|NULL
--> 1|10
--> 2|5
SELECT n, (SELECT max(a.id) FROM t a JOIN t b ON b.id = a.k WHERE n <> 0 AND b.id = 10 / n),
    (SELECT count(*) FROM generate_series(1, 10 / n) WHERE n <> 0)
FROM generate_series(0, 2) n;
--> 0|NULL|0
--> 1|260|10
--> 2|255|5
SELECT s, (SELECT relname FROM pg_class WHERE s <> 'missing' AND oid = s::regclass) FROM (VALUES ('t'), ('missing')) v (s);
--> missing|NULL
--> t|t

-- Constants that are equal but print differently are different expressions.
SELECT max((j || '1.0')::text), max((j || '1.00')::text) FROM t;
--> [1, 1.0]|[1, 1.00]
SELECT j || '1.00' FROM t GROUP BY j || '1.0';
--> ERROR 42803
CREATE INDEX ON t (((j || '1.0') ->> 1));
SELECT count(*) FROM t WHERE (j || '1.00') ->> 1 = '1.0';
--> 0

-- A condition without columns sees the start of the transaction, not that of its statement.
BEGIN;
SELECT set_config('test.start', now()::text, true) IS NULL, pg_sleep(0.002) IS NULL;
--> false|false
DO $$ BEGIN EXECUTE format('CREATE VIEW later AS SELECT id FROM t WHERE now() > %L', current_setting('test.start')); END $$;
SELECT count(*) FROM later;
--> 0
DO $$ BEGIN EXECUTE format('DELETE FROM t WHERE CURRENT_TIMESTAMP <> %L', now()); END $$;
DO $$ BEGIN EXECUTE format('DELETE FROM t WHERE %L::text::timestamptz > %L', 'now', now()); END $$;
DO $$ DECLARE start timestamptz := now(); BEGIN DELETE FROM t WHERE now() > start OR id < 0; END $$;
SELECT count(*) > 0 FROM t;
--> true
ROLLBACK;
