-- pg_trgm
CREATE EXTENSION pg_trgm;
SELECT show_trgm('Cat, a-1'), show_trgm(''), show_trgm('Élan 日本');
--> {"  1","  a","  c"," 1 "," a "," ca","at ",cat}|{}|{0x836e53,0xe69b54,0xf21a94,0x1e22e9,0x203d17,0x532122,"an ",lan}
SELECT similarity('word', 'two words'), word_similarity('word', 'two words'), strict_word_similarity('word', 'two words'), similarity('', '');
--> 0.36363637|0.8|0.5714286|0.0
SELECT 'word' <-> 'two words'::text, 'word' <<-> 'two words', 'two words' <->> 'word', 'word' <<<-> 'two words', 'two words' <->>> 'word';
--> 0.6363636|0.19999999|0.19999999|0.4285714|0.4285714
SELECT 'word' % 'two words'::text, 'word' <% 'two words', 'word' %> 'two words', 'word' <<% 'two words', 'word' %>> 'two words', 7 % 4;
--> true|true|false|true|false|3
SELECT show_limit(), current_setting('pg_trgm.word_similarity_threshold');
--> 0.3|0.6
SET pg_trgm.similarity_threshold = 2;
--> ERROR 22023
SET pg_trgm.similarity_threshold = 'x';
--> ERROR 22023
CREATE TABLE city (name varchar(30));
INSERT INTO city VALUES ('Amsterdam'), ('Rotterdam'), ('New Amsterdam'), ('Potsdam'), ('100% Ås'), (''), (NULL);
--> COUNT 7
CREATE INDEX ON city USING gin (name gin_trgm_ops);
CREATE INDEX ON city USING gist (lower(name) gist_trgm_ops (siglen = 64));
CREATE INDEX ON city USING gin (name);
--> ERROR 42704
CREATE INDEX ON city USING gin (length(name) gin_trgm_ops);
--> ERROR 42804
-- @reopen
SELECT name FROM city WHERE name LIKE '%terdam';
--> Amsterdam
--> New Amsterdam
--> Rotterdam
SELECT name FROM city WHERE name ILIKE '%\% ås';
--> 100% Ås
SELECT name FROM city WHERE name ~ 'ster.am$';
--> Amsterdam
--> New Amsterdam
SELECT name FROM city WHERE name % 'amsterdan';
--> Amsterdam
--> New Amsterdam
SELECT name FROM city WHERE name IS NOT NULL ORDER BY name <-> 'rotterdan' LIMIT 2;
--> Rotterdam
--> Amsterdam
BEGIN;
SET LOCAL pg_trgm.similarity_threshold = 0.6;
SELECT name FROM city WHERE name % 'amsterdan';
--> Amsterdam
COMMIT;
SELECT set_limit(0);
--> 0.0
SELECT count(*) FROM city WHERE name % 'zzz';
--> 6
SELECT set_limit(0.25);
--> 0.25
SHOW pg_trgm.similarity_threshold;
--> 0.25
RESET pg_trgm.similarity_threshold;
SELECT show_limit();
--> 0.3

-- unaccent
CREATE EXTENSION unaccent;
SELECT unaccent('Crème brûlée, Łódź, Straße, Ærø, ½, “ё” 日本'), unaccent('unaccent', 'ﬁancé'), unaccent(NULL);
--> Creme brulee, Lodz, Strasse, AEro,  1/2, "е" 日本|fiance|NULL
SELECT unaccent('missing', 'a');
--> ERROR 42704
SELECT md5(string_agg(unaccent(chr(i)), '|' ORDER BY i)) FROM generate_series(1, 9500) i;
--> 37b1ffbc9d6a123959df8e1adff4f323

-- uuid-ossp
CREATE EXTENSION "uuid-ossp";
SELECT uuid_nil(), uuid_ns_oid(), uuid_ns_x500(), uuid_generate_v3(uuid_ns_dns(), 'example.org'), uuid_generate_v5(uuid_ns_url(), 'é');
--> 00000000-0000-0000-0000-000000000000|6ba7b812-9dad-11d1-80b4-00c04fd430c8|6ba7b814-9dad-11d1-80b4-00c04fd430c8|04738bdf-b25a-3829-a801-b21a1d25095b|10e1d6de-dc68-53f0-883a-30ec870dd739
SELECT uuid_extract_version(uuid_generate_v1()), uuid_extract_version(uuid_generate_v1mc()), uuid_extract_version(uuid_generate_v4());
--> 1|1|4
SELECT count(DISTINCT uuid_generate_v1()), count(DISTINCT uuid_generate_v4()) FROM generate_series(1, 100);
--> 100|100
ALTER TABLE city ADD id uuid NOT NULL DEFAULT uuid_generate_v4();
ALTER TABLE city ADD since uuid DEFAULT uuid_generate_v1mc();
SELECT count(DISTINCT id), count(DISTINCT since) FROM city;
--> 7|7

-- pgcrypto
CREATE EXTENSION pgcrypto;
SELECT a, left(encode(digest('é', a), 'hex'), 16), left(encode(hmac('data', 'key', a), 'hex'), 16)
    FROM unnest(ARRAY['md5', 'sha1', 'SHA224', 'sha256', 'sha384', 'sha512', 'sha3-256']) a;
--> SHA224|33dd9448e5538d16|19424d4210e50d7a
--> md5|66ddcd97cfdeabb2|9d5c73ef85594d34
--> sha1|bf15be717ac1b080|104152c5bfdca07b
--> sha256|4a99557e4033c353|5031fe3d989c6d15
--> sha3-256|9e9bf67e95b10ed4|b102a8999ec76676
--> sha384|41a2ddb34dca0b40|c5f97ad9fd1020c1
--> sha512|9e2ad28633f24451|3c5953a18f7303ec
SELECT encode(digest('\x00ff'::bytea, 'md5'), 'hex'), encode(hmac('', '', 'md5'), 'hex');
--> d07d34efac6328007ad67c7e0a985e00|74e6f7298a9c2d168935f58c001bad88
SELECT digest('a', 'none');
--> ERROR 22023
SELECT crypt('pässword', s) FROM unnest(ARRAY['$2a$04$abcdefghijklmnopqrstuu', '$1$saltsalt', 'ab', '$5$rounds=1000$salt']) s;
--> $1$saltsalt$QgbQ7EUpcKNQTLgSVL4qr/
--> $2a$04$abcdefghijklmnopqrstuum174eFeoTj0DHmtuueFaS3Wde4P7wHG
--> $5$rounds=1000$salt$8Qlrzcg02hl0iG46fyJngMlkB/56kCY.02CT4SF.pz0
--> abRy4/6THFs9U
SELECT n, crypt(repeat('é', n), s) FROM unnest(ARRAY[0, 17, 40]) n,
    unnest(ARRAY['$2a$05$abcdefghijklmnopqrstuv', '$5$abcdefghijklmnopqrs', '$6$rounds=1001$salt$x']) s ORDER BY n, s;
--> 0|$2a$05$abcdefghijklmnopqrstuu0oImNDIy4flhldV9YqunRgBAePKmw7m
--> 0|$5$abcdefghijklmnop$p99E2fxZB/BTl9j.a2VRY5z71zEP761isnVBuiGlzV3
--> 0|$6$rounds=1001$salt$2OHQS12mgvk5AoIw8MeMfCvLVYx7Eh58RQW1t.9PzJj1lSFoqVvGVs2IeczF9zeEKrciYB6F1.YOiP9sjM/GS0
--> 17|$2a$05$abcdefghijklmnopqrstuu7gS059GC22l.3pDjfPQsDhv7TYYun4O
--> 17|$5$abcdefghijklmnop$cYskUFHkID1QOG4DoW3HuRANifVc8zeHx.pEJyqkUG/
--> 17|$6$rounds=1001$salt$FukGTxA5WtaiRuZlVE1o.KKZ77Ybo69VCI/VxhAgOZqlOsgk4NGT.48OefAIKWGZfjBZxwjHFoSnJPc0u.C6H1
--> 40|$2a$05$abcdefghijklmnopqrstuu9CyuiEyTnupb4rnoYIlshaDzoYa6ZaS
--> 40|$5$abcdefghijklmnop$fQBxUIAlehuq9rfA4agCoD7DeqB32/mjgFtb7pWZo01
--> 40|$6$rounds=1001$salt$F3eAnA7RkTBKcZPt06ZIxanP6Af4OS8xXBqtZXgyD344gGeGj2owWK7hzd5cwfsMzBwHKD3X3kaqlQcrvq1hi1
SELECT crypt('a', '');
--> ERROR 22023
SELECT crypt('a', '$2a$04$short');
--> ERROR 22023
SELECT a, crypt('secret', h) = h, crypt('wrong', h) = h
    FROM (SELECT a, crypt('secret', gen_salt(a)) h FROM unnest(ARRAY['bf', 'md5', 'des']) a OFFSET 0) s;
--> bf|true|false
--> des|true|false
--> md5|true|false
SELECT gen_salt('bf', 3);
--> ERROR 22023
SELECT gen_salt('none');
--> ERROR 22023
SELECT length(gen_random_bytes(13)), gen_random_bytes(16) = gen_random_bytes(16), uuid_extract_version(public.gen_random_uuid());
--> 13|false|4
SELECT gen_random_bytes(1025);
--> ERROR 39000
