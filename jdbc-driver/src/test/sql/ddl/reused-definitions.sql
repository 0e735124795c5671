-- Checks with the same text follow the position and the type of the column in each table.
CREATE TABLE whole (a int CHECK (a / 2 > 0), b int);
CREATE TABLE shifted (b int, a int CHECK (a / 2 > 0));
CREATE TABLE fraction (a numeric CHECK (a / 2 > 0), b int);
INSERT INTO whole (a, b) VALUES (1, 2);
--> ERROR 23514
INSERT INTO shifted (a, b) VALUES (1, 2);
--> ERROR 23514
INSERT INTO shifted (a, b) VALUES (2, 1);
--> COUNT 1
INSERT INTO fraction (a, b) VALUES (1, 2);
--> COUNT 1
ALTER TABLE whole ALTER a TYPE numeric;
INSERT INTO whole (a, b) VALUES (1, 2);
--> COUNT 1

-- A table that has gained a column of a user-defined type follows that type, also after it gains indexes.
CREATE TYPE mood AS ENUM ('sad', 'ok');
CREATE TABLE diary (id int PRIMARY KEY, note text);
CREATE INDEX diary_note ON diary (note);
ALTER TABLE diary ADD m mood;
CREATE INDEX diary_ok ON diary (id) WHERE m = 'ok';
CREATE INDEX diary_m ON diary (m);
ALTER TYPE mood RENAME VALUE 'ok' TO 'fine';
INSERT INTO diary VALUES (1, 'x', 'fine') RETURNING m;
--> fine

-- A table that refers only to itself follows its own names.
CREATE TABLE own (id int PRIMARY KEY, n int CHECK (n > 0));
CREATE INDEX own_n ON own (n);
ALTER TABLE own RENAME n TO amount;
ALTER TABLE own RENAME CONSTRAINT own_pkey TO own_key;
INSERT INTO own VALUES (1, 0);
--> ERROR 23514
SELECT indexname FROM pg_indexes WHERE tablename = 'own' ORDER BY 1;
--> own_key
--> own_n
