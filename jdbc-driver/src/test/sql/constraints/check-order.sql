CREATE FUNCTION try(statement text) RETURNS text LANGUAGE plpgsql AS $$ DECLARE c text; col text; m text; BEGIN EXECUTE statement; RETURN 'ok'; EXCEPTION WHEN others THEN GET STACKED DIAGNOSTICS c = CONSTRAINT_NAME, col = COLUMN_NAME, m = MESSAGE_TEXT; RETURN concat_ws(' ', SQLSTATE, nullif(c || col, ''), substring(m, 'view "\w+"')); END $$;
-- NOT NULL constraints come first, in column order. Checks follow in the byte order of their names.
CREATE TABLE t (id int PRIMARY KEY, n int, y int, x int NOT NULL DEFAULT 0, CONSTRAINT b CHECK (n < 5), CONSTRAINT a CHECK (n < 9));
INSERT INTO t VALUES (1, 1, 1, 1);
--> COUNT 1
SELECT try('INSERT INTO t VALUES (2, 10)'), try('UPDATE t SET n = 10'), try('INSERT INTO t VALUES (1, 10, 1, NULL)');
--> 23514 a|23514 a|23502 x
INSERT INTO t VALUES (5, 1, 1, 1);
--> COUNT 1
SELECT try('UPDATE t SET id = 1, n = 10 WHERE id = 5');
--> 23514 a
SELECT try('INSERT INTO t VALUES (1, 10)'), try('INSERT INTO t VALUES (1, 10) ON CONFLICT DO NOTHING'),
    try('INSERT INTO t VALUES (1, 1) ON CONFLICT (id) DO UPDATE SET n = 10'),
    try('MERGE INTO t USING (SELECT) s ON true WHEN MATCHED THEN UPDATE SET n = 10');
--> 23514 a|23514 a|23514 a|23514 a
ALTER TABLE t ADD CONSTRAINT "Z" CHECK (n < 10) NOT VALID;
SELECT try('UPDATE t SET n = 10');
--> 23514 Z
ALTER TABLE t RENAME CONSTRAINT "Z" TO z;
SELECT try('UPDATE t SET n = 10');
--> 23514 a
ALTER TABLE t ADD CONSTRAINT n2 NOT NULL n NOT VALID, ADD CONSTRAINT n1 NOT NULL y NOT VALID;
SELECT try('UPDATE t SET x = NULL, y = NULL, n = NULL'), try('UPDATE t SET x = NULL, y = NULL'),
    try('INSERT INTO t VALUES (2, 10, NULL, NULL)'), try('INSERT INTO t (id) VALUES (2)');
--> 23502 n|23502 y|23502 y|23502 n
-- A referential action
CREATE TABLE p (id int PRIMARY KEY);
CREATE TABLE c (p int REFERENCES p ON UPDATE CASCADE, CONSTRAINT b CHECK (p < 5), CONSTRAINT a CHECK (p < 9));
INSERT INTO p VALUES (1);
--> COUNT 1
INSERT INTO c VALUES (1);
--> COUNT 1
SELECT try('UPDATE p SET id = 10');
--> 23514 a
-- A domain's NOT NULL comes first, then the checks of its base, and then its own. Domains precede the table.
CREATE DOMAIN base AS int CONSTRAINT z CHECK (VALUE < 20) CONSTRAINT y CHECK (VALUE < 30);
CREATE DOMAIN d AS base CONSTRAINT b CHECK (VALUE < 5) CONSTRAINT a CHECK (VALUE < 9) CONSTRAINT "A" CHECK (VALUE IS NOT NULL) NOT NULL;
CREATE TABLE u (k int NOT NULL, v d, w base, CONSTRAINT "0" CHECK (v < 2));
SELECT try('SELECT 40::d'), try('SELECT 25::d'), try('SELECT 10::d'), try('SELECT NULL::d');
--> 23514 y|23514 z|23514 a|23502
SELECT try('INSERT INTO u VALUES (NULL, 10, 40)'), try('INSERT INTO u (w, v) VALUES (40, 10)'), try('INSERT INTO u VALUES (1, 3, 25)');
--> 23514 a|23514 a|23514 z
-- Check options follow the constraints and unique indexes, from the innermost view, and precede foreign keys.
CREATE TABLE s (id int PRIMARY KEY, u int UNIQUE, n int CHECK (n < 50), p int REFERENCES p);
CREATE VIEW z_inner AS SELECT * FROM s WHERE n < 9 WITH CHECK OPTION;
CREATE VIEW a_outer AS SELECT * FROM z_inner WHERE n < 5 WITH CHECK OPTION;
INSERT INTO s VALUES (1, 1, 1), (2, 2, 2);
--> COUNT 2
SELECT try('INSERT INTO a_outer VALUES (3, 3, 60)'), try('INSERT INTO a_outer VALUES (3, 3, 10)'),
    try('INSERT INTO a_outer VALUES (3, 3, 6)'), try('INSERT INTO a_outer VALUES (3, 3, 6, 77)');
--> 23514 s_n_check|44000 view "z_inner"|44000 view "a_outer"|44000 view "a_outer"
SELECT try('INSERT INTO a_outer VALUES (1, 3, 6)'), try('INSERT INTO a_outer VALUES (3, 1, 6)');
--> 23505 s_pkey|23505 s_u_key
SELECT try('UPDATE a_outer SET u = 2, n = 6 WHERE id = 1');
--> 23505 s_u_key
-- ALTER TABLE tests the rows against its constraints in the order of their declaration.
CREATE TABLE v (n int, CONSTRAINT b CHECK (n < 5), CONSTRAINT a CHECK (n < 9));
INSERT INTO v VALUES (4);
--> COUNT 1
SELECT try('ALTER TABLE v ADD CONSTRAINT d CHECK (n < 1), ADD CONSTRAINT c CHECK (n < 2)');
--> 23514 d
