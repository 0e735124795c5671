-- An index keeps the class of a type to which its column is binary-coercible.
CREATE EXTENSION citext;
CREATE EXTENSION pg_trgm;
CREATE TABLE member (id int PRIMARY KEY, login varchar(40) UNIQUE, email text, code text);
CREATE INDEX member_login_like ON member (login varchar_pattern_ops);
CREATE INDEX member_email_like ON member (email text_pattern_ops);
CREATE INDEX member_email_words ON member USING gin (email gin_trgm_ops);
CREATE INDEX member_code_like ON member (code bpchar_pattern_ops);
INSERT INTO member SELECT g, 'user' || g, g || '@example.com', g FROM generate_series(2, 2000) g;
--> COUNT 1999
INSERT INTO member VALUES (1, 'Noor', 'Noor@Example.org', 'a ');
--> COUNT 1
ALTER TABLE member ALTER login TYPE citext USING login::citext;
ALTER TABLE member ALTER email TYPE citext;
SELECT id FROM member WHERE login = 'nOOR' AND login LIKE 'n%';
--> 1
SELECT id FROM member WHERE email LIKE 'nOO%';
--> 1
SELECT id FROM member WHERE email::text LIKE 'Noo%';
--> 1
SELECT id FROM member WHERE email::text LIKE 'noo%';
SELECT id FROM member WHERE email LIKE '%EXAMPLE.ORG' AND email = 'noor@example.org';
--> 1
SELECT id FROM member WHERE code = 'a ';
--> 1
SELECT id FROM member WHERE code = 'a';
SELECT pg_get_indexdef('member_login_like'::regclass);
--> CREATE INDEX member_login_like ON public.member USING btree (login varchar_pattern_ops)
SELECT opcname FROM pg_index JOIN pg_opclass c ON c.oid = indclass[0] WHERE indexrelid = 'member_login_like'::regclass;
--> varchar_pattern_ops
INSERT INTO member VALUES (0, 'NOOR');
--> ERROR 23505
CREATE INDEX ON member (id text_pattern_ops);
--> ERROR 42804

-- The C library's C.utf8 sorts by code point, and converts the case of all letters.
CREATE TABLE t (c text COLLATE "C.utf8" PRIMARY KEY, d text);
CREATE INDEX by_d ON t (d COLLATE pg_catalog."C.utf8");
INSERT INTO t VALUES ('É'), ('a'), ('Z');
--> COUNT 3
-- @reopen
SELECT c, lower(c), c ILIKE 'é', pg_collation_for(c) FROM t ORDER BY c;
--> Z|z|false|"C.utf8"
--> a|a|false|"C.utf8"
--> É|é|true|"C.utf8"
SELECT pg_get_indexdef('by_d'::regclass);
--> CREATE INDEX by_d ON public.t USING btree (d COLLATE "C.utf8")
CREATE COLLATION own (locale = 'C.UTF-8');
CREATE COLLATION copied FROM "C.utf8";
SELECT lower('É' COLLATE own), lower('É' COLLATE copied);
--> é|é
SELECT collname, collprovider, collencoding, collcollate, collctype, collversion FROM pg_collation
    WHERE collname IN ('C.utf8', 'own', 'copied', 'C');
--> C.utf8|c|6|C.utf8|C.utf8|NULL
--> C|c|-1|C|C|NULL
--> copied|c|6|C.utf8|C.utf8|NULL
--> own|c|6|C.UTF-8|C.UTF-8|NULL

-- No function produces U+0000 or half of a surrogate pair.
SELECT chr(0);
--> ERROR 54000
SELECT chr(55296);
--> ERROR 54000
SELECT unistr('\D800');
--> ERROR 42601
SELECT '"\u0000"'::json #>> '{}';
--> ERROR 22P05
SELECT '"\ud800"'::json #>> '{}';
--> ERROR 22P02
SELECT json_object_keys('{"\u0000": 1}');
--> ERROR 22P05
SELECT json_array_elements_text('["\ud800"]');
--> ERROR 22P02
SELECT * FROM json_each_text('{"a": "\u0000"}');
--> ERROR 22P05
SELECT * FROM json_to_record('{"a": "\u0000"}') AS r (a text);
--> ERROR 22P05
SELECT convert_from('\x00', 'LATIN1');
--> ERROR 22021
SELECT convert_from('\xeda080', 'UTF8');
--> ERROR 22021
SELECT length(0::"char"::text), length('\000'::"char"::text), length(E'\\000'::"char"::text);
--> 0|0|0
SELECT encode('\x00', 'escape');
--> \000
SELECT left('😀😀', 1), right('😀😀', 1), substr('😀😀', 2), reverse('a😀'), lpad('', 1, '😀'), '😀😀'::varchar(1);
--> 😀|😀|😀|😀a|😀|😀
SELECT regexp_replace('😀', '', '-', 'g'), regexp_split_to_array('😀😀', ''), string_to_array('😀😀', NULL);
--> -😀-|{😀,😀}|{😀,😀}
SELECT translate('😀😁', '😁', 'x'), btrim('😀a😁', '😁'), overlay('😀😀' PLACING 'x' FROM 2), initcap('𐐨𐐨'), '😀'::"char";
--> 😀x|😀a|😀x|𐐀𐐨|\360
SELECT replace('😀', '', 'x'), format('%1s', '😀');
--> 😀|😀
SELECT to_char(1, '😀9'), to_char(date '2000-01-01', '😀YY\😀'), split_part('😀', '', 1);
--> 😀 1|😀00\😀|😀
