-- Checks, indexes, partition keys and conflict targets can name the collation of a user.
CREATE SCHEMA "My ""own""";
CREATE COLLATION anycase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE COLLATION "My ""own"""."g first" (provider = icu, locale = 'und', rules = '&a < g # */ ''');
CREATE TABLE t (id int, s text CHECK (s COLLATE anycase <> 'root'), CHECK (s <> '/* tarn:collation 1 */ x'));
INSERT INTO t VALUES (1, 'ROOT');
--> ERROR 23514
INSERT INTO t VALUES (1, 'Admin'), (2, 'b'), (3, 'g');
--> COUNT 3
CREATE UNIQUE INDEX one_admin ON t ((1)) WHERE s COLLATE anycase = 'admin';
CREATE INDEX early ON t ((s < 'b' COLLATE "My ""own"""."g first"));
INSERT INTO t VALUES (4, 'ADMIN');
--> ERROR 23505
INSERT INTO t VALUES (4, 'ADMIN') ON CONFLICT ((1)) WHERE s COLLATE anycase = 'admin' DO NOTHING;
SELECT id FROM t WHERE s COLLATE anycase = 'admin';
--> 1
SELECT id FROM t WHERE (s < 'b' COLLATE "My ""own"""."g first") = true;
--> 1
--> 3
ALTER TABLE t ADD CHECK (s COLLATE anycase <> 'B');
--> ERROR 23514
ALTER TABLE t ADD CONSTRAINT not_c CHECK (s COLLATE anycase <> 'C');
ALTER COLLATION anycase RENAME TO folded;
ALTER COLLATION folded SET SCHEMA "My ""own""";
ALTER TABLE t ALTER s TYPE varchar(20);
ALTER TABLE t ALTER id TYPE bigint;
-- @reopen
INSERT INTO t VALUES (5, 'Root');
--> ERROR 23514
INSERT INTO t VALUES (5, 'c');
--> ERROR 23514
INSERT INTO t VALUES (5, 'aDmin');
--> ERROR 23505
SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conname = 'not_c';
--> CHECK ((((s)::text COLLATE "My ""own""".folded) <> 'C'::text))
SELECT pg_get_indexdef('one_admin'::regclass);
--> CREATE UNIQUE INDEX one_admin ON public.t USING btree ((1)) WHERE (((s)::text COLLATE "My ""own""".folded) = 'admin'::text)
CREATE TABLE copied (LIKE t INCLUDING ALL);
INSERT INTO copied VALUES (1, 'rOOt');
--> ERROR 23514
DROP COLLATION "My ""own""".folded;
--> ERROR 2BP01
DROP COLLATION "My ""own""".folded CASCADE;
INSERT INTO t VALUES (5, 'Root'), (6, 'ADMIN');
--> COUNT 2

CREATE COLLATION anycase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE DOMAIN login AS text CHECK (VALUE COLLATE anycase <> 'root');
SELECT 'ROOT'::login;
--> ERROR 23514
CREATE TABLE g (s text, is_root boolean GENERATED ALWAYS AS (s COLLATE anycase = 'root') STORED);
INSERT INTO g VALUES ('ROOT') RETURNING is_root;
--> true
CREATE TABLE p (s text) PARTITION BY LIST ((s COLLATE anycase = 'root'));
CREATE TABLE p_root PARTITION OF p FOR VALUES IN (true);
INSERT INTO p VALUES ('ROOT');
--> COUNT 1
INSERT INTO p VALUES ('other');
--> ERROR 23514

-- A conflict target with a collation selects the indexes that have it.
CREATE TABLE u (id int, s text, k text PRIMARY KEY);
CREATE UNIQUE INDEX ON u (s COLLATE anycase);
CREATE UNIQUE INDEX ON u (btrim(k) COLLATE "C", id);
INSERT INTO u VALUES (1, 'Ab', 'x');
--> COUNT 1
INSERT INTO u VALUES (2, 'aB', 'y') ON CONFLICT (s COLLATE anycase) DO UPDATE SET id = excluded.id RETURNING id;
--> 2
INSERT INTO u VALUES (3, 'aB', 'y') ON CONFLICT (s) DO UPDATE SET id = excluded.id RETURNING id;
--> 3
INSERT INTO u VALUES (4, 'aB', 'y') ON CONFLICT (s COLLATE "C") DO NOTHING;
--> ERROR 42P10
INSERT INTO u VALUES (3, 'c', ' x') ON CONFLICT (id, btrim(k) COLLATE "C") DO UPDATE SET s = 'd' RETURNING s;
--> d
INSERT INTO u VALUES (5, 'e', 'x') ON CONFLICT (k COLLATE "default") DO UPDATE SET s = 'e' RETURNING s;
--> e
INSERT INTO u VALUES (5, 'f', 'x') ON CONFLICT (k COLLATE anycase) DO NOTHING;
--> ERROR 42P10
CREATE UNIQUE INDEX ON u (s COLLATE "C");
INSERT INTO u VALUES (6, 'E', 'z') ON CONFLICT (s COLLATE "C") DO NOTHING;
--> ERROR 23505
CREATE PROCEDURE put() BEGIN ATOMIC INSERT INTO u VALUES (7, 'E', 'w') ON CONFLICT (s COLLATE anycase) DO NOTHING; END;
CALL put();
SELECT pg_get_functiondef('put'::regproc) LIKE '%ON CONFLICT(s COLLATE anycase)%';
--> true
