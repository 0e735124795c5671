-- Foreign keys whose values are equal without being identical

-- A CHAR key ignores the trailing spaces of its references.
CREATE TABLE code (k char(4) PRIMARY KEY);
INSERT INTO code VALUES ('a'), ('b'), ('a b'), ('abcd');
--> COUNT 4
CREATE TABLE item (k varchar(8) REFERENCES code ON UPDATE CASCADE ON DELETE CASCADE);
INSERT INTO item VALUES ('a'), ('a '), ('a b'), ('b       ');
--> COUNT 4
INSERT INTO item VALUES ('abcde');
--> ERROR 23503
INSERT INTO item VALUES ('zzzzzz');
--> ERROR 23503
UPDATE code SET k = 'z' WHERE k = 'a';
--> COUNT 1
DELETE FROM code WHERE k = 'b';
--> COUNT 1
SELECT k FROM item;
--> a b
--> z
--> z
CREATE TABLE wide (k char(6) REFERENCES code);
INSERT INTO wide VALUES ('abcdef');
--> ERROR 23503
CREATE TABLE note (k text PRIMARY KEY REFERENCES code);
INSERT INTO note VALUES ('abcd  ');
--> COUNT 1
DELETE FROM code WHERE k = 'abcd';
--> ERROR 23503

-- Several padded columns, found through a descending index
CREATE TABLE slot (a char(3), b int, c char(2), PRIMARY KEY (a, b, c));
INSERT INTO slot VALUES ('a', 1, 'x'), ('a b', 1, 'x'), ('a', 2, 'x'), ('', 1, ''), ('a', 1, 'y');
--> COUNT 5
CREATE TABLE booking (a text, b bigint, c varchar(9));
CREATE INDEX ON booking (c DESC, b, a DESC);
INSERT INTO booking VALUES ('a', 1, 'x'), ('a ', 1, 'x'), ('a', 1, 'x  '), ('a  ', 1, 'x '), ('a b', 1, 'x'),
    ('a ', 2, 'x '), (' ', 1, '  '), ('a ', 1, 'y');
--> COUNT 8
ALTER TABLE booking ADD FOREIGN KEY (a, b, c) REFERENCES slot ON DELETE CASCADE;
-- @reopen
DELETE FROM slot WHERE (a, b, c) IN (('a', 1, 'x'), ('', 1, ''));
--> COUNT 2
SELECT * FROM booking;
--> 'a '|1|y
--> 'a '|2|'x '
--> a b|1|x

-- A VARCHAR key keeps its trailing spaces.
CREATE TABLE word (k varchar(4) PRIMARY KEY);
INSERT INTO word VALUES ('a'), ('a '), ('b ');
--> COUNT 3
CREATE TABLE usage (k char(3) REFERENCES word ON DELETE CASCADE);
INSERT INTO usage VALUES ('a');
--> COUNT 1
INSERT INTO usage VALUES ('b');
--> ERROR 23503
DELETE FROM word WHERE k = 'a ';
--> COUNT 1
SELECT k FROM usage;
--> 'a  '

-- ON UPDATE rules apply to a key that is equal but written differently.
CREATE TABLE grade (g numeric PRIMARY KEY, label text);
INSERT INTO grade VALUES (1.5), (2.5), (3.5), (4.5), (5.5);
--> COUNT 5
CREATE TABLE essay (
    copied numeric REFERENCES grade ON UPDATE CASCADE,
    cleared numeric REFERENCES grade ON UPDATE SET NULL,
    reset numeric DEFAULT 5.5 REFERENCES grade ON UPDATE SET DEFAULT,
    kept numeric REFERENCES grade,
    restricted numeric REFERENCES grade ON UPDATE RESTRICT ON DELETE RESTRICT);
INSERT INTO essay VALUES (1.5, 2.5, 3.5, 1.5, 4.5);
--> COUNT 1
UPDATE grade SET g = g, label = 'same';
--> COUNT 5
SELECT * FROM essay;
--> 1.5|2.5|3.5|1.5|4.5
UPDATE grade SET g = round(g, 2) WHERE g < 4;
--> COUNT 3
SELECT * FROM essay;
--> 1.50|NULL|5.5|1.5|4.5
UPDATE grade SET g = 4.50 WHERE g = 4.5;
--> ERROR 23001
DELETE FROM grade WHERE g = 4.5;
--> ERROR 23001
CREATE TABLE source (i interval UNIQUE, f float8 UNIQUE, j jsonb UNIQUE, a numeric[] UNIQUE);
INSERT INTO source VALUES ('1 day', 0, '1.0', '{1.0}');
--> COUNT 1
CREATE TABLE copy (
    i interval REFERENCES source (i) ON UPDATE CASCADE,
    f float8 REFERENCES source (f) ON UPDATE CASCADE,
    j jsonb REFERENCES source (j) ON UPDATE CASCADE,
    a numeric[] REFERENCES source (a) ON UPDATE CASCADE);
INSERT INTO copy SELECT * FROM source;
--> COUNT 1
UPDATE source SET i = '24 hours', f = '-0', j = '1.00', a = '{1.00}';
--> COUNT 1
SELECT i::text, f::text, j::text, a::text FROM copy;
--> 24:00:00|-0|1.00|{1.00}

-- A column list selects the oldest matching key, and its absence selects the primary key.
CREATE TABLE late_key (a int UNIQUE);
ALTER TABLE late_key ADD PRIMARY KEY (a);
CREATE TABLE early_key (a int PRIMARY KEY);
ALTER TABLE early_key ADD UNIQUE (a);
-- @reopen
CREATE TABLE bound (x int REFERENCES late_key (a), y int REFERENCES late_key, z int REFERENCES early_key (a));
SELECT conname, conindid::regclass::text FROM pg_constraint WHERE conrelid = 'bound'::regclass;
--> bound_x_fkey|late_key_a_key
--> bound_y_fkey|late_key_pkey
--> bound_z_fkey|early_key_pkey

-- A foreign key that repeats a column
CREATE TABLE pairs (a int, b int, PRIMARY KEY (a, b));
CREATE TABLE diagonal (id int PRIMARY KEY, x int, FOREIGN KEY (x, x) REFERENCES pairs ON DELETE CASCADE);
INSERT INTO pairs VALUES (1, 1), (1, 2), (2, 1), (3, 3);
--> COUNT 4
INSERT INTO diagonal VALUES (1, 1), (2, NULL), (3, 3);
--> COUNT 3
INSERT INTO diagonal VALUES (4, 2);
--> ERROR 23503
UPDATE pairs SET b = 4 WHERE a = 3;
--> ERROR 23503
SELECT x FROM diagonal WHERE x = 1;
--> 1
SELECT x, id FROM diagonal WHERE x IN (1, 3) AND x > 1 ORDER BY x DESC, id;
--> 3|3
SELECT x, count(*) FROM diagonal GROUP BY x ORDER BY x;
--> 1|1
--> 3|1
--> NULL|1
DELETE FROM pairs WHERE b = 2;
--> COUNT 1
DELETE FROM pairs WHERE a = 3;
--> COUNT 1
ALTER TABLE diagonal ALTER x TYPE bigint;
SELECT * FROM diagonal ORDER BY id;
--> 1|1
--> 2|NULL
SELECT conname, conkey, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f' AND conrelid = 'diagonal'::regclass;
--> diagonal_x_x_fkey|{2,2}|FOREIGN KEY (x, x) REFERENCES pairs(a, b) ON DELETE CASCADE
ALTER TABLE diagonal DROP x;

-- The catalogs keep the declared order of the columns, which migration tools compare with their model.
CREATE TABLE cube (x int, y int, z int, PRIMARY KEY (x, y, z));
CREATE TABLE cell (gone int, a int, b int, c int, CONSTRAINT in_cube FOREIGN KEY (a, b, c) REFERENCES cube (y, z, x));
ALTER TABLE cell DROP COLUMN gone, ADD CONSTRAINT diagonal FOREIGN KEY (a, a, b) REFERENCES cube (z, x, y) NOT VALID;
SELECT pg_get_constraintdef(oid), conkey::text, confkey::text FROM pg_constraint WHERE conrelid = 'cell'::regclass;
--> FOREIGN KEY (a, a, b) REFERENCES cube(z, x, y) NOT VALID|{2,2,3}|{3,1,2}
--> FOREIGN KEY (a, b, c) REFERENCES cube(y, z, x)|{2,3,4}|{2,3,1}
SELECT constraint_name, column_name, ordinal_position, position_in_unique_constraint
FROM information_schema.key_column_usage WHERE table_name = 'cell';
--> diagonal|a|1|3
--> diagonal|a|2|1
--> diagonal|b|3|2
--> in_cube|a|1|2
--> in_cube|b|2|3
--> in_cube|c|3|1
ALTER TABLE cell DROP CONSTRAINT diagonal;
INSERT INTO cube VALUES (1, 2, 3);
--> COUNT 1
INSERT INTO cell VALUES (2, 3, 1);
--> COUNT 1
INSERT INTO cell VALUES (1, 2, 3);
--> ERROR 23503

-- Keys that the referencing type represents differently, or not at all.
CREATE TABLE term (days interval day PRIMARY KEY, rate numeric UNIQUE);
CREATE TABLE loan (days interval REFERENCES term ON UPDATE CASCADE, rate int REFERENCES term (rate));
INSERT INTO term VALUES ('1 day', 1), ('2 days', 'NaN'), ('3 days', 'Infinity');
--> COUNT 3
INSERT INTO loan VALUES ('24 hours', 1);
--> COUNT 1
INSERT INTO loan VALUES ('25 hours', 1);
--> ERROR 23503
DELETE FROM term WHERE rate > 1;
--> COUNT 2
UPDATE term SET days = '5 days';
--> COUNT 1
SELECT days::text FROM loan;
--> 5 days
CREATE TABLE period (length interval PRIMARY KEY);
CREATE TABLE lease (days interval day REFERENCES period ON UPDATE CASCADE);
CREATE INDEX ON lease (days);
INSERT INTO period VALUES ('24 hours'), ('25 hours');
--> COUNT 2
INSERT INTO lease VALUES ('1 day');
--> COUNT 1
DELETE FROM period WHERE length = '24 hours';
--> ERROR 23503
DELETE FROM period WHERE length = '25 hours';
--> COUNT 1
UPDATE period SET length = '49 hours';
--> ERROR 23503
