-- An update can keep the key for one foreign key to its table and change it for the next.
CREATE TABLE parent (id int PRIMARY KEY, code numeric UNIQUE);
CREATE TABLE by_id (id int REFERENCES parent);
CREATE TABLE by_code (code numeric REFERENCES parent (code));
CREATE TABLE cascading (code numeric REFERENCES parent (code) ON UPDATE CASCADE);
INSERT INTO parent VALUES (1, 1.5);
--> COUNT 1
INSERT INTO by_id VALUES (1);
--> COUNT 1
INSERT INTO by_code VALUES (1.5);
--> COUNT 1
INSERT INTO cascading VALUES (1.5);
--> COUNT 1

UPDATE parent SET code = 2;
--> ERROR 23503
UPDATE parent SET code = 1.50;
--> COUNT 1
SELECT by_code.code::text, cascading.code::text FROM by_code, cascading;
--> 1.5|1.50

-- One foreign key references a partition, and the next one its parent.
CREATE TABLE whole (id int PRIMARY KEY, note text) PARTITION BY RANGE (id);
CREATE TABLE part PARTITION OF whole DEFAULT;
CREATE TABLE child (a int REFERENCES part ON UPDATE CASCADE, b int REFERENCES whole ON UPDATE CASCADE);
INSERT INTO whole VALUES (1);
--> COUNT 1
INSERT INTO child VALUES (1, 1);
--> COUNT 1
UPDATE whole SET note = 'x';
--> COUNT 1
UPDATE whole SET id = 2;
--> COUNT 1
SELECT * FROM child;
--> 2|2
