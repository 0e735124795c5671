-- Plans that depend on values must stay correct when the values, the time zone or the data change.

CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad');

CREATE TABLE t (id bigint PRIMARY KEY, a int, m mood, s text, at timestamp, n numeric, note text);

INSERT INTO t SELECT g, nullif(g % 50, 0), (enum_range(NULL::mood))[1 + g % 3], 's' || g,
    timestamp '2024-03-10' + g * interval '1 min', g / 10.0, 'x' FROM generate_series(1, 500) g;
--> COUNT 500

INSERT INTO t VALUES (9007199254740992, 1, NULL, U&'\+10FFFFa', 'infinity', 1e40, 'x'),
    (9007199254740993, 1, NULL, 's%', '-infinity', 0.30000000000000001, 'x');
--> COUNT 2

CREATE INDEX ON t (a) WHERE m = 'glad';

CREATE INDEX ON t (m, at);

CREATE INDEX ON t (s);

CREATE INDEX ON t (at);

CREATE INDEX ON t (n);

PREPARE optional (int, mood) AS
    SELECT count(*) FROM t WHERE ($1 IS NULL OR a = $1) AND ($2 IS NULL OR m = $2);

EXECUTE optional (7, 'glad');
--> 3

EXECUTE optional (7, 'sad');
--> 3

EXECUTE optional (NULL, 'glad');
--> 167

EXECUTE optional (7, NULL);
--> 10

EXECUTE optional (NULL, NULL);
--> 502

EXECUTE optional (8, 'glad');
--> 4

PREPARE prefix (text) AS SELECT count(*) FROM t WHERE s LIKE $1;

EXECUTE prefix ('s49%');
--> 11

EXECUTE prefix ('%49');
--> 5

EXECUTE prefix ('');
--> 0

EXECUTE prefix ('s\%');
--> 1

EXECUTE prefix (U&'\+10FFFF%');
--> 1

EXECUTE prefix (NULL);
--> 0

PREPARE guarded (int) AS SELECT count(*) FROM t WHERE $1 = 0 OR id = 10 / $1 OR s = 's9';

EXECUTE guarded (2);
--> 2

EXECUTE guarded (0);
--> 502

PREPARE copied (int) AS INSERT INTO t (id) VALUES (-(SELECT count(*) FROM t WHERE $1 IS NULL OR a = $1)) RETURNING id;

EXECUTE copied (3);
--> -10

EXECUTE copied (NULL);
--> -503

-- Distinct exact numbers can equal one float.
SELECT id FROM t WHERE id = 9007199254740992::float8;
--> 9007199254740992
--> 9007199254740993

SELECT id FROM t WHERE id > 9007199254740992::float8;

SELECT id FROM t WHERE n = 0.3::float8;
--> 3
--> 9007199254740993

SELECT count(*) FROM t WHERE n < 'Infinity'::float8 AND n > 49.9::float8;
--> 2

SELECT id FROM t WHERE at >= 'infinity'::timestamptz OR at <= '-infinity'::timestamptz;
--> 9007199254740992
--> 9007199254740993

-- A local time in the gap of a clock change denotes the same instant as the time an hour later.
SET TIME ZONE 'America/New_York';

SELECT id FROM t WHERE at + interval '0 s' IN ('2024-03-10 03:25'::timestamp, '2024-03-10 05:01Z'::timestamptz);
--> 1
--> 145
--> 205

SELECT count(*) FROM t WHERE at > '2024-03-10 08:30Z'::timestamptz;
--> 231

SET TIME ZONE 'Asia/Tokyo';

SELECT count(*) FROM t WHERE at > '2024-03-10 08:30Z'::timestamptz;
--> 1

-- The generic plan of a shape converts its literals in the current zone.
CREATE TABLE z (at timestamptz PRIMARY KEY, id int);

INSERT INTO z VALUES ('2024-01-01 00:00Z', 0), ('2024-01-01 09:00Z', 9);
--> COUNT 2

SELECT id FROM z WHERE at = '2024-01-01 01:00';

SELECT id FROM z WHERE at = '2024-01-01 02:00';

SELECT id FROM z WHERE at = '2024-01-01 03:00';

SELECT id FROM z WHERE at = '2024-01-01 09:00';
--> 0

SET TIME ZONE 'UTC';

SELECT id FROM z WHERE at = '2024-01-01 09:00';
--> 9

-- A column with an unvalidated constraint may hold NULLs.
ALTER TABLE t ADD CONSTRAINT present NOT NULL at NOT VALID;

SELECT count(at) FROM t;
--> 502

SELECT id FROM t ORDER BY at NULLS FIRST, id LIMIT 3;
--> -503
--> -10
--> 9007199254740993

SELECT DISTINCT m FROM t ORDER BY m;
--> sad
--> ok
--> glad
--> NULL

SELECT id FROM t WHERE m IN ('sad', 'glad') OR m IS NULL ORDER BY at DESC NULLS LAST, id DESC LIMIT 3;
--> 9007199254740992
--> 500
--> 498

-- Each row is updated once, even if it matches several branches before or afterward.
UPDATE t SET s = 's2', n = 0.1, a = a + 100 WHERE n = 0.1 OR s IN ('s1', 's2') OR id = 3 RETURNING id, a;
--> 1|101
--> 2|102
--> 3|103

SELECT id FROM t WHERE id = 1 OR id IN (SELECT nullif(a, 101) - 100 FROM t WHERE s = 's2');
--> 1
--> 2
--> 3

-- The subquery never runs, because the first operand accepts every row.
SELECT count(*) FROM t WHERE id > -1000000 OR id IN (SELECT 1 / (id - 7) FROM t);
--> 504

-- The index and the table start with different rows, and all operands of an OR must see the same ones.
CREATE TABLE wide (id int PRIMARY KEY, a int, b int, pad text);

INSERT INTO wide SELECT g, -g, g, repeat('x', 1000) FROM generate_series(1, 300) g;
--> COUNT 300

CREATE INDEX ON wide (a);

CREATE INDEX ON wide (b);

SELECT count(*) FROM (SELECT a, b FROM wide LIMIT 10) s WHERE a < -150 OR b IN (SELECT id FROM wide WHERE id <= 150);
--> 10

SELECT count(*) FROM (SELECT DISTINCT ON (id % 2) a, b FROM wide) s
    WHERE a < -150 OR b IN (SELECT id FROM wide WHERE id <= 150);
--> 2

WITH c AS (SELECT a, b FROM wide LIMIT 10)
SELECT count(*) FROM c JOIN wide w ON w.id = abs(c.a)
    WHERE w.a < -150 OR w.b IN (SELECT id FROM wide WHERE id <= 150) AND c.b > 0;
--> 10

WITH c AS (SELECT 1 / (id - 7) AS x FROM wide) SELECT count(*) FROM wide WHERE id > 0 OR id IN (SELECT x FROM c);
--> 300

-- No row needs the subquery, which would fail.
SELECT count(*) FROM wide WHERE id > 0 OR b = (SELECT id FROM wide);
--> 300

SELECT count(*) FROM wide WHERE id > 0 OR id = (SELECT id FROM wide);
--> 300

SELECT count(*) FROM wide WHERE id > 0 OR b IN (SELECT id FROM wide WHERE a = (SELECT b FROM wide));
--> 300

SELECT count(*) FROM wide WHERE id > 0 OR b IN (SELECT generate_series(1, 2, 0));
--> 300
