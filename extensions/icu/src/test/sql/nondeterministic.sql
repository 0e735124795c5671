CREATE COLLATION ci (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
CREATE COLLATION base (provider = icu, locale = '@colStrength=primary;colAlternate=shifted', deterministic = false);
CREATE TABLE t (id int, x text COLLATE ci, p char(5) COLLATE ci, d text, a text[] COLLATE ci);
INSERT INTO t SELECT n, x, x, x, ARRAY[x] FROM unnest('{abc,ABC,Abd,äbc,B}'::text[]) WITH ORDINALITY u (x, n);
--> COUNT 5
SELECT id, x = 'ABC', p = 'aBc', x <> 'b', x IN ('aBC', 'b'), x = ANY ('{aBC}'), d = 'abc' COLLATE ci, d IN ('ABC' COLLATE ci, 'b'),
    x = 'abc' COLLATE "C", x IS DISTINCT FROM 'b', nullif(x, 'abc'), CASE x WHEN 'b' THEN 1 END, x <= 'abc' FROM t;
--> 1|true|true|true|true|true|true|true|true|true|NULL|NULL|true
--> 2|true|true|true|true|true|true|true|false|true|NULL|NULL|true
--> 3|false|false|true|false|false|false|false|false|true|Abd|NULL|false
--> 4|false|false|true|false|false|false|false|false|true|äbc|NULL|false
--> 5|false|false|false|true|false|false|true|false|false|B|1|false
SELECT id, a = '{ABC}', a @> '{ABC}', '{ABC}' && a, array_position('{q,abc}', x), array_remove(a, 'Abc'), ROW(x) = ROW('b') FROM t;
--> 1|true|true|true|2|{}|false
--> 2|true|true|true|2|{}|false
--> 3|false|false|false|NULL|{Abd}|false
--> 4|false|false|false|NULL|{äbc}|false
--> 5|false|false|false|NULL|{B}|true
SELECT lower(x), count(*) FROM t GROUP BY x;
--> abc|2
--> abd|1
--> b|1
--> äbc|1
SELECT count(DISTINCT x), count(DISTINCT p), count(DISTINCT a), count(DISTINCT ROW(x, 1)), count(DISTINCT d COLLATE base),
    count(DISTINCT x COLLATE "C"), lower(min(x)), max(x) FROM t;
--> 4|4|4|4|3|5|abc|B
SELECT count(*) FROM (SELECT DISTINCT x FROM t) s;
--> 4
SELECT id, rank() OVER (ORDER BY x), count(*) OVER (PARTITION BY x) FROM t;
--> 1|1|2
--> 2|1|2
--> 4|3|1
--> 3|4|1
--> 5|5|1
SELECT id FROM t ORDER BY x, id DESC;
--> 2
--> 1
--> 4
--> 3
--> 5
SELECT id FROM (SELECT id, x, count(*) OVER (PARTITION BY x) n FROM t) s WHERE x = 'ABC' COLLATE "C" AND n = 2;
--> 2
SELECT lower(x) FROM (SELECT d FROM t EXCEPT SELECT x FROM t WHERE id = 1) s (x);
--> abd
--> b
--> äbc
SELECT count(*) FROM (SELECT x FROM t UNION SELECT upper(d) FROM t) s;
--> 4
SELECT l.id, r.id FROM t l JOIN t r ON l.x = r.d WHERE r.d = 'ABC';
--> 1|2
--> 2|2
SELECT l.id, r.id FROM t l JOIN t r USING (x) WHERE r.x = 'ABC' COLLATE "C";
--> 1|2
--> 2|2
SELECT id, d IN (SELECT x FROM t WHERE id = 1), EXISTS (SELECT FROM t i WHERE i.d = t.x AND i.id = 2) FROM t;
--> 1|true|true
--> 2|true|true
--> 3|false|false
--> 4|false|false
--> 5|false|false

-- Patterns
SELECT id, x LIKE 'AB_', x LIKE '%C', x LIKE 'a%b%', x NOT LIKE 'b', d LIKE 'a_c' COLLATE base FROM t;
--> 1|true|true|true|true|true
--> 2|true|true|true|true|true
--> 3|true|false|true|true|false
--> 4|false|true|false|true|true
--> 5|false|false|false|false|false
SELECT s LIKE p COLLATE base FROM (VALUES (1, '.foo.', 'f_o'), (2, '.foo.', '_oo'), (3, 'foo.', 'fo_'), (4, 'a%', 'A\%'),
    (5, '', '%'), (6, 'ß', 'ss'), (7, '😀a', '_A'), (8, 'ab', '_'), (9, 'a-b', '%AB%'), (10, '.', '')) v (n, s, p) ORDER BY n;
--> true
--> false
--> false
--> true
--> true
--> true
--> true
--> false
--> true
--> false
SELECT x ILIKE 'a' FROM t;
--> ERROR 0A000
SELECT x ~ 'a' FROM t;
--> ERROR 0A000
SELECT starts_with(x, 'a') FROM t;
--> ERROR 0A000
SELECT string_to_array('aB' COLLATE ci, NULL, 'b');
--> {a,NULL}

-- Keys
CREATE UNIQUE INDEX ON t (x);
--> ERROR 23505
CREATE UNIQUE INDEX ON t (d COLLATE ci);
--> ERROR 23505
CREATE INDEX ON t (x text_pattern_ops);
--> ERROR 0A000
CREATE UNIQUE INDEX ON t (x COLLATE "C");
CREATE INDEX ON t (p);
CREATE INDEX ON t USING gin (a);
SELECT x FROM t WHERE x = 'abc';
--> ABC
--> abc
SELECT x FROM t WHERE x LIKE 'ab%';
--> ABC
--> Abd
--> abc
SELECT p FROM t WHERE p = 'abc';
--> 'ABC  '
--> 'abc  '
SELECT id FROM t WHERE a @> '{abc}';
--> 1
--> 2
SELECT count(*) FROM (SELECT DISTINCT x FROM t) s;
--> 4
CREATE TABLE account (name text COLLATE ci PRIMARY KEY, email text);
CREATE UNIQUE INDEX ON account (email COLLATE ci);
CREATE TABLE post (author varchar(9) COLLATE ci REFERENCES account ON UPDATE CASCADE ON DELETE CASCADE);
CREATE TABLE bad (author text REFERENCES account);
--> ERROR 42P21
SELECT count(*) FROM t GROUP BY x HAVING x = 'äBC' COLLATE base;
--> 1
--> 2
INSERT INTO account VALUES ('Ann', 'A@x'), ('Bob', 'b@x'), ('Cy', NULL);
--> COUNT 3
INSERT INTO post VALUES ('ANN'), ('bob'), ('cY');
--> COUNT 3
-- @reopen
INSERT INTO post VALUES ('Dan');
--> ERROR 23503
INSERT INTO account VALUES ('ann');
--> ERROR 23505
INSERT INTO account VALUES ('Dan', 'a@X');
--> ERROR 23505
INSERT INTO account VALUES ('BOB', 'new') ON CONFLICT (name) DO UPDATE SET email = excluded.email RETURNING *;
--> Bob|new
INSERT INTO account VALUES ('Dan', 'NEW') ON CONFLICT (email) DO NOTHING;
SELECT * FROM account WHERE name = 'aNN';
--> Ann|A@x
SELECT name FROM account WHERE email = 'a@x';
SELECT name FROM account WHERE email = 'a@x' COLLATE ci;
--> Ann
SELECT name FROM account WHERE name = 'ann' COLLATE "C";
UPDATE account SET name = 'ann' WHERE name = 'ANN';
--> COUNT 1
DELETE FROM account WHERE name IN ('BOB', 'CY');
--> COUNT 2
TABLE post;
--> ann
ALTER TABLE account ALTER name TYPE text;
--> ERROR 42P21
CREATE TABLE u (x text UNIQUE);
INSERT INTO u VALUES ('a'), ('A');
--> COUNT 2
ALTER TABLE u ALTER x TYPE text COLLATE ci;
--> ERROR 23505
CREATE EXTENSION btree_gist;
CREATE TABLE booking (room text COLLATE ci, during int4range, EXCLUDE USING gist (room WITH =, during WITH &&));
INSERT INTO booking VALUES ('a', '[1,3)'), ('A', '[2,4)');
--> ERROR 23P01

-- A comparison with citext keeps the collation of the other operand.
CREATE EXTENSION IF NOT EXISTS citext;
CREATE COLLATION caseless (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT v = 'É'::citext, v IN ('É'::citext, 'x'::citext) FROM (VALUES ('é' COLLATE caseless)) s (v);
--> true|true
