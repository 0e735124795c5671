-- A constant that does not fit its column fails before a sequence advances. A violated constraint fails afterwards.
CREATE DOMAIN positive AS int CHECK (value > 0);
CREATE TABLE s (id serial, a smallint, b varchar(2), c positive, d int CHECK (d > 0));
INSERT INTO s (a) VALUES (100000);
--> ERROR 22003
INSERT INTO s (b) VALUES ('abc');
--> ERROR 22001
INSERT INTO s (a) VALUES (1), (1 / 0);
--> ERROR 22012
PREPARE add (int) AS INSERT INTO s (a) VALUES ($1);
EXECUTE add (100000);
--> ERROR 22003
SELECT nextval('s_id_seq');
--> 1
INSERT INTO s (c) VALUES (0);
--> ERROR 23514
INSERT INTO s (d) VALUES (0);
--> ERROR 23514
INSERT INTO s (a, b) VALUES (1, 'x'), (currval('s_id_seq'), 'y') RETURNING id, a, b;
--> 4|1|x
--> 5|4|y
