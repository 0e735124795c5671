CREATE EXTENSION citext;
CREATE EXTENSION hstore;

-- citext
CREATE TABLE person (name citext PRIMARY KEY, nick citext, tags citext[]);
INSERT INTO person VALUES ('Ann', 'x', '{Red,blue}'), ('bob', 'X', '{}'), ('Cy', 'y', NULL), ('ÉVA', NULL, '{RED}');
--> COUNT 4
CREATE INDEX ON person (nick);
CREATE INDEX ON person USING gin (tags);
CREATE TABLE pet (owner citext REFERENCES person ON UPDATE CASCADE, n int);
INSERT INTO pet VALUES ('ANN', 1), ('éva', 2);
--> COUNT 2
-- @reopen
INSERT INTO pet VALUES ('dan', 3);
--> ERROR 23503
INSERT INTO person VALUES ('ANN');
--> ERROR 23505
INSERT INTO person VALUES ('BOB') ON CONFLICT (name) DO UPDATE SET tags = '{new}' RETURNING name, tags;
--> bob|{new}
DELETE FROM person WHERE name = 'ann';
--> ERROR 23503
SELECT name FROM person ORDER BY name;
--> Ann
--> bob
--> Cy
--> ÉVA
SELECT nick FROM person WHERE nick = 'X';
--> X
--> x
SELECT name FROM person WHERE name = 'ann'::text;
SELECT name FROM person WHERE name::text = 'Ann';
--> Ann
SELECT name FROM person WHERE name::text < 'a';
--> Ann
--> Cy
SELECT name FROM person WHERE name IN ('ANN', 'cY') OR name = ANY ('{BOB}');
--> Ann
--> Cy
--> bob
SELECT name FROM person WHERE name BETWEEN 'B' AND 'cz';
--> Cy
--> bob
SELECT name FROM person WHERE name LIKE 'a%' OR name ~ '^B';
--> Ann
--> bob
SELECT name FROM person WHERE name NOT LIKE 'a%' AND name SIMILAR TO 'c_';
--> Cy
SELECT name FROM person WHERE name LIKE 'a!nn' ESCAPE '!';
--> Ann
SELECT name FROM person WHERE tags @> '{red}';
--> Ann
--> ÉVA
SELECT name FROM person WHERE 'BLUE' = ANY (tags);
--> Ann
SELECT count(DISTINCT nick), min(name), max(name), pg_typeof(min(name))::text FROM person;
--> 2|Ann|ÉVA|citext
SELECT count(*) FROM person GROUP BY nick;
--> 1
--> 1
--> 2
SELECT name, owner FROM person JOIN pet ON name = owner;
--> Ann|ANN
--> ÉVA|éva
SELECT name FROM person WHERE name NOT IN (SELECT owner FROM pet);
--> Cy
--> bob
SELECT count(*) FROM (SELECT name FROM person UNION SELECT owner FROM pet) u;
--> 4
SELECT name, rank() OVER (ORDER BY nick) FROM person ORDER BY 1;
--> Ann|1
--> bob|1
--> Cy|3
--> ÉVA|4
SELECT name, owner FROM person, pet WHERE name = owner AND owner = 'aNN';
--> Ann|ANN
SELECT name::text FROM person WHERE name = 'ANN' AND name::text = 'Ann';
--> Ann
SELECT CASE name WHEN 'ANN' THEN 1 END, nullif(name, 'ann'), greatest(name, 'b'), name IS DISTINCT FROM 'ANN', name || '!', length(name)
    FROM person WHERE name = 'ann';
--> 1|NULL|b|false|Ann!|3
SELECT pg_typeof(coalesce('a'::citext, 'b'::text))::text, pg_typeof(coalesce('a'::text, 'b'::citext))::text;
--> text|text
SELECT replace('aXbx'::citext, 'x', '-'), strpos('aXb'::citext, 'x'), split_part('aXb'::citext, 'x', 2), translate('aXx'::citext, 'x', 'y');
--> a-b-|2|b|ayy
SELECT regexp_replace('aXb'::citext, 'x', '-'), regexp_match('aXb'::citext, 'x'), regexp_match('aXb'::citext, 'x', 'c');
--> a-b|{X}|NULL
SELECT regexp_split_to_table('aXb'::citext, 'x');
--> a
--> b
SELECT 1::citext, '12'::citext::int, true::citext, 'a '::char(3)::citext || '|', to_jsonb('A'::citext), string_agg(name, ',' ORDER BY name) FROM person;
--> 1|12|true|a||"A"|Ann,Cy,bob,ÉVA
UPDATE person SET name = 'Anna' WHERE name = 'ANN';
--> COUNT 1
SELECT * FROM pet;
--> Anna|1
--> éva|2
PREPARE find AS SELECT name FROM person WHERE name = $1;
EXECUTE find('CY');
--> Cy
CREATE TABLE word (w text UNIQUE);
INSERT INTO word VALUES ('a'), ('A'), ('B');
--> COUNT 3
ALTER TABLE word ALTER w TYPE citext;
--> ERROR 23505
DELETE FROM word WHERE w = 'A';
--> COUNT 1
ALTER TABLE word ALTER w TYPE citext;
SELECT w FROM word WHERE w = 'b';
--> B
ALTER TABLE word ALTER w TYPE text;
SELECT w FROM word WHERE w = 'b';

-- hstore
SELECT ''::hstore, ' b => 1 , aa=>NULL, "c d"=>"NULL", b=>2, q=>"\"\\"'::hstore;
--> ''|"b"=>"1", "q"=>"\"\\", "aa"=>NULL, "c d"=>"NULL"
SELECT 'a'::hstore;
--> ERROR 42601
SELECT 'a=>'::hstore;
--> ERROR 42601
SELECT 'a=>"1'::hstore;
--> ERROR 42601
SELECT 'a=>1 b=>2'::hstore;
--> ERROR 42601
SELECT hstore('a', NULL), hstore(NULL, 'a'), hstore(ARRAY['a', '1']), hstore(ARRAY['a', 'b'], ARRAY['1', NULL]), hstore(ROW(1, 'x'));
--> "a"=>NULL|NULL|"a"=>"1"|"a"=>"1", "b"=>NULL|"f1"=>"1", "f2"=>"x"
SELECT hstore('{{a,1},{b,2}}'::text[]), %# 'a=>1, b=>2'::hstore, hstore_to_matrix(''), 'a=>1'::hstore -> '{{a},{b}}'::text[];
--> "a"=>"1", "b"=>"2"|{{a,1},{b,2}}|{}|{{1},{NULL}}
SELECT hstore('{{a},{1}}'::text[]);
--> ERROR 2202E
SELECT hstore('[0:0]={a}'::text[], '{1}');
--> ERROR 2202E
SELECT hstore(ARRAY['a']);
--> ERROR 2202E
SELECT hstore(ARRAY[NULL, 'a']);
--> ERROR 22004
SELECT hstore(ARRAY['a'], ARRAY['1', '2']);
--> ERROR 2202E
CREATE TABLE item (id int PRIMARY KEY, h hstore);
INSERT INTO item VALUES (1, 'a=>1, b=>t, c=>NULL'), (2, 'a=>2'), (3, ''), (4, NULL), (5, 'é=>01, a=>2');
--> COUNT 5
CREATE INDEX ON item USING gin (h);
CREATE INDEX ON item USING gist (h gist_hstore_ops (siglen = 32));
CREATE INDEX ON item (h);
CREATE INDEX ON item ((h -> 'a'));
-- @reopen
SELECT id FROM item ORDER BY h, id;
--> 3
--> 1
--> 2
--> 5
--> 4
SELECT id FROM item WHERE h = 'a=>2';
--> 2
SELECT id FROM item WHERE h -> 'a' = '2';
--> 2
--> 5
SELECT id FROM item WHERE h @> 'a=>2' OR h @> 'c=>NULL';
--> 1
--> 2
--> 5
SELECT id FROM item WHERE h @> '';
--> 1
--> 2
--> 3
--> 5
SELECT id FROM item WHERE h <@ 'a=>2, z=>1';
--> 2
--> 3
SELECT id FROM item WHERE h ? 'c';
--> 1
SELECT id FROM item WHERE h ?& ARRAY['a', 'é', NULL];
--> 5
SELECT id FROM item WHERE h ?| ARRAY['b', 'é'];
--> 1
--> 5
SELECT h -> ARRAY['b', 'z'], h['a'], h || 'a=>9', h - 'a'::text, h - ARRAY['a', 'b'], h - 'a=>1, b=>f'::hstore, slice(h, '{c,z}') FROM item WHERE id = 1;
--> {t,NULL}|1|"a"=>"9", "b"=>"t", "c"=>NULL|"b"=>"t", "c"=>NULL|"c"=>NULL|"b"=>"t", "c"=>NULL|"c"=>NULL
SELECT akeys(h), avals(h), %% h, defined(h, 'c'), exist(h, 'c') FROM item WHERE id = 1;
--> {a,b,c}|{1,t,NULL}|{a,1,b,t,c,NULL}|false|true
SELECT h::json, h::jsonb, hstore_to_json_loose(h), to_jsonb(h), row_to_json(item) FROM item WHERE id IN (1, 5);
--> {"a": "1", "b": "t", "c": null}|{"a": "1", "b": "t", "c": null}|{"a": 1, "b": true, "c": null}|{"a": "1", "b": "t", "c": null}|{"id":1,"h":{"a": "1", "b": "t", "c": null}}
--> {"a": "2", "é": "01"}|{"a": "2", "é": "01"}|{"a": 2, "é": "01"}|{"a": "2", "é": "01"}|{"id":5,"h":{"a": "2", "é": "01"}}
SELECT id, key, value FROM item, each(h);
--> 1|a|1
--> 1|b|t
--> 1|c|NULL
--> 2|a|2
--> 5|a|2
--> 5|é|01
SELECT skeys(h), svals(h) FROM item WHERE id = 5;
--> a|2
--> é|01
UPDATE item SET h['n'] = 'v' WHERE id IN (2, 4) RETURNING h;
--> "a"=>"2", "n"=>"v"
--> "n"=>"v"
SELECT id FROM item WHERE h ? 'n';
--> 2
--> 4
SELECT populate_record(NULL::pet, 'n=>7'), pet #= 'owner=>Z', hstore(pet) FROM pet WHERE n = 1;
--> (,7)|(Z,1)|"n"=>"1", "owner"=>"Anna"
SELECT populate_record(NULL::pet, 'n=>x');
--> ERROR 22P02
CREATE TABLE audit (changed hstore);
CREATE FUNCTION log_change() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE d hstore := hstore(NEW) - hstore(OLD); BEGIN d['op'] := TG_OP; INSERT INTO audit VALUES (d); RETURN NEW; END $$;
CREATE TRIGGER logged AFTER UPDATE ON pet FOR EACH ROW EXECUTE FUNCTION log_change();
UPDATE pet SET n = 5 WHERE n = 1;
--> COUNT 1
SELECT * FROM audit;
--> "n"=>"5", "op"=>"UPDATE"
SELECT typname, typcategory, typtype, typlen, format_type(oid, NULL) FROM pg_type WHERE typname IN ('hstore', 'citext', '_citext');
--> _citext|A|b|-1|citext[]
--> citext|S|b|-1|citext
--> hstore|U|b|-1|hstore
SELECT 'hstore'::regtype::text, to_regtype('citext[]')::text;
--> hstore|citext[]
