-- The messages of common errors, on which applications and exception handlers rely.
CREATE FUNCTION message(statement text, with_detail boolean DEFAULT false) RETURNS text LANGUAGE plpgsql AS $$ DECLARE detail text; BEGIN EXECUTE statement; RETURN 'ok'; EXCEPTION WHEN others THEN GET STACKED DIAGNOSTICS detail = pg_exception_detail; RETURN sqlerrm || CASE WHEN with_detail THEN ': ' || detail ELSE '' END; END $$;
CREATE TABLE p (id int PRIMARY KEY, u text UNIQUE, n int NOT NULL DEFAULT 1, c int CHECK (c > 0), v varchar(3), m numeric(4, 2));
CREATE TABLE c (p int REFERENCES p, r int REFERENCES p ON DELETE RESTRICT);
CREATE UNIQUE INDEX folded ON p (lower(u), n);
INSERT INTO p (id, u) VALUES (1, 'a'), (2, 'b');
--> COUNT 2
INSERT INTO c VALUES (1, 2);
--> COUNT 1

SELECT message($$INSERT INTO p (id) VALUES (1)$$, true);
--> duplicate key value violates unique constraint "p_pkey": Key (id)=(1) already exists.
SELECT message($$INSERT INTO p (id, u) VALUES (3, 'A')$$, true);
--> duplicate key value violates unique constraint "folded": Key (lower(u), n)=(a, 1) already exists.
SELECT message($$INSERT INTO c VALUES (9)$$, true);
--> insert or update on table "c" violates foreign key constraint "c_p_fkey": Key (p)=(9) is not present in table "p".
SELECT message($$DELETE FROM p WHERE id = 1$$, true);
--> update or delete on table "p" violates foreign key constraint "c_p_fkey" on table "c": Key (id)=(1) is still referenced from table "c".
SELECT message($$DELETE FROM p WHERE id = 2$$, true);
--> update or delete on table "p" violates RESTRICT setting of foreign key constraint "c_r_fkey" on table "c": Key (id)=(2) is referenced from table "c".
SELECT message($$INSERT INTO p (id, n) VALUES (4, NULL)$$, true);
--> null value in column "n" of relation "p" violates not-null constraint: Failing row contains (4, null, null, null, null, null).
SELECT message($$INSERT INTO p (id, u, c) VALUES (4, repeat('x', 70), 0)$$, true);
--> new row for relation "p" violates check constraint "p_c_check": Failing row contains (4, xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx..., 1, 0, null, null).
SELECT message($$INSERT INTO p (id, m) VALUES (4, 123.4)$$, true);
--> numeric field overflow: A field with precision 4, scale 2 must round to an absolute value less than 10^2.
SELECT message($$INSERT INTO p (id, v) VALUES (4, 'abcd')$$);
--> value too long for type character varying(3)
SELECT message($$INSERT INTO p (id) VALUES (3000000000)$$);
--> integer out of range
SELECT message($$UPDATE p SET n = 2147483647 + id$$);
--> integer out of range
SELECT message($$UPDATE p SET n = '3000000000'$$);
--> value "3000000000" is out of range for type integer
SELECT message($$UPDATE p SET n = 'x'$$);
--> invalid input syntax for type integer: "x"
SELECT message($$UPDATE p SET n = 1 / (id - 1)$$);
--> division by zero
SELECT message($$SELECT '1e400'::float8$$);
--> "1e400" is out of range for type double precision
SELECT message($$SELECT 'x'::timestamp$$);
--> invalid input syntax for type timestamp: "x"
SELECT message($$SELECT 'x'::jsonb$$);
--> invalid input syntax for type json
SELECT message($$SELECT * FROM missing$$);
--> relation "missing" does not exist
SELECT message($$DROP TABLE missing$$);
--> table "missing" does not exist
SELECT message($$SELECT missing FROM p$$);
--> column "missing" does not exist
SELECT message($$SELECT p.missing FROM p$$);
--> column p.missing does not exist
SELECT message($$UPDATE p SET missing = 1$$);
--> column "missing" of relation "p" does not exist
SELECT message($$SELECT missing(1, 'a')$$);
--> function missing(integer, unknown) does not exist
SELECT message($$CREATE VIEW p AS SELECT 1$$);
--> relation "p" already exists
SELECT message($$CREATE TABLE twice (a int, a int)$$);
--> column "a" specified more than once
SELECT message($$ALTER TABLE p ADD id int$$);
--> column "id" of relation "p" already exists
SELECT message($$ALTER TABLE p DROP CONSTRAINT missing$$);
--> constraint "missing" of relation "p" does not exist
SELECT message($$ALTER TABLE p ADD CONSTRAINT p_c_check CHECK (c > 1)$$);
--> constraint "p_c_check" for relation "p" already exists
SELECT message($$ALTER TABLE p ADD UNIQUE (n)$$);
--> could not create unique index "p_n_key"
SELECT message($$ALTER TABLE p ADD CHECK (n > 5)$$);
--> check constraint "p_n_check" of relation "p" is violated by some row
SELECT message($$ALTER TABLE p ALTER c SET NOT NULL$$);
--> column "c" of relation "p" contains null values
BEGIN READ ONLY;
SELECT message($$INSERT INTO c VALUES (1)$$);
--> cannot execute INSERT in a read-only transaction
ROLLBACK;

-- The columns of a duplicate key are printed as in the definition of the index.
CREATE TABLE keyed ("authorId" int PRIMARY KEY, name varchar(9), n int);
CREATE UNIQUE INDEX keyed_name ON keyed (lower(name), (n + 1));
INSERT INTO keyed VALUES (1, 'a', 1);
--> COUNT 1
SELECT message($$INSERT INTO keyed VALUES (1)$$, true);
--> duplicate key value violates unique constraint "keyed_pkey": Key ("authorId")=(1) already exists.
SELECT message($$INSERT INTO keyed VALUES (2, 'A', 1)$$, true);
--> duplicate key value violates unique constraint "keyed_name": Key (lower(name::text), (n + 1))=(a, 2) already exists.
-- The detail lists the columns of a foreign key in the order of its declaration.
CREATE TABLE seats (line int, seat int, hall text, PRIMARY KEY (line, seat), UNIQUE (hall, line));
CREATE TABLE tickets (s int, l int, h text, FOREIGN KEY (s, l) REFERENCES seats (seat, line), FOREIGN KEY (l, h) REFERENCES seats (line, hall));
INSERT INTO seats VALUES (1, 2, 'a');
--> COUNT 1
INSERT INTO tickets VALUES (2, 1, 'a');
--> COUNT 1
SELECT message($$INSERT INTO tickets VALUES (3, 1, NULL)$$, true);
--> insert or update on table "tickets" violates foreign key constraint "tickets_s_l_fkey": Key (s, l)=(3, 1) is not present in table "seats".
SELECT message($$INSERT INTO tickets VALUES (NULL, 1, 'b')$$, true);
--> insert or update on table "tickets" violates foreign key constraint "tickets_l_h_fkey": Key (l, h)=(1, b) is not present in table "seats".
SELECT message($$UPDATE seats SET seat = 3$$, true);
--> update or delete on table "seats" violates foreign key constraint "tickets_s_l_fkey" on table "tickets": Key (seat, line)=(2, 1) is still referenced from table "tickets".
SELECT message($$UPDATE seats SET hall = 'b'$$, true);
--> update or delete on table "seats" violates foreign key constraint "tickets_l_h_fkey" on table "tickets": Key (line, hall)=(1, a) is still referenced from table "tickets".
