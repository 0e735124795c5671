-- UPDATE and DELETE as jobs. The results are those of the ordinary forms.
CREATE TABLE u (id int PRIMARY KEY, email text);
CREATE TABLE o (id int PRIMARY KEY, user_id int, email text UNIQUE, seq bigint, touched int DEFAULT 0);
CREATE SEQUENCE s;
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.touched = OLD.touched + 1; RETURN NEW; END$$;
CREATE TRIGGER touch BEFORE UPDATE ON o FOR EACH ROW EXECUTE FUNCTION touch();
INSERT INTO u VALUES (1, 'a'), (2, 'b');
--> COUNT 2
INSERT INTO o (id, user_id) VALUES (1, 1), (2, 2), (3, 3);
--> COUNT 3
UPDATE o SET email = u.email, seq = nextval('s') FROM u WHERE u.id = o.user_id ONLINE;
--> COUNT 2
UPDATE o SET email = 'a' ONLINE;
--> ERROR 23505
DELETE FROM o WHERE NOT EXISTS (SELECT FROM u WHERE id = o.user_id) ONLINE;
--> COUNT 1
-- @reopen
SELECT string_agg(email || touched, '' ORDER BY id) || sum(seq) FROM o;
--> a1b13
DELETE FROM o ONLINE NOWAIT WITH (max_rows_per_second = 1000);
ALTER JOB o WAIT;
SELECT count(*) FROM o;
--> 0
