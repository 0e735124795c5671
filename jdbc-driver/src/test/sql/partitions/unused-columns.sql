-- Sorts and merges copy the columns that only an index condition uses, and that the scan therefore does not read.
CREATE TABLE post (id int PRIMARY KEY, created int NOT NULL, title text, tags text[]);
INSERT INTO post SELECT g, g, 'post ' || g, CASE WHEN g <= 2000 THEN '{old}' ELSE '{new}' END::text[]
    FROM generate_series(1, 20000) g;
--> COUNT 20000
CREATE INDEX ON post (created);
CREATE INDEX ON post USING gin (tags);
SELECT id, title FROM post WHERE tags @> '{old}' ORDER BY created DESC LIMIT 2;
--> 2000|post 2000
--> 1999|post 1999
SELECT max(created) FROM post WHERE tags && '{old}';
--> 2000
CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL, b text NOT NULL, c int NOT NULL, tags text[]) PARTITION BY HASH (id);
CREATE TABLE t0 PARTITION OF t FOR VALUES WITH (MODULUS 2, REMAINDER 0);
CREATE TABLE t1 PARTITION OF t FOR VALUES WITH (MODULUS 2, REMAINDER 1);
INSERT INTO t SELECT g, g, 'x', CASE WHEN g <= 2000 THEN 1 ELSE 2 END, ARRAY['t' || g % 101]
    FROM generate_series(1, 60000) g;
--> COUNT 60000
CREATE INDEX ON t (b, a, c);
CREATE INDEX ON t (c);
CREATE INDEX ON t USING gin (tags);
SELECT id FROM t WHERE tags @> '{t5}' ORDER BY id LIMIT 2;
--> 5
--> 106
SELECT a FROM t WHERE b = 'x' AND c = 1 ORDER BY a LIMIT 2;
--> 1
--> 2
SELECT a FROM t WHERE b = 'x' AND c = 1 ORDER BY a DESC LIMIT 2;
--> 2000
--> 1999
