-- Definitions that PostgreSQL accepts, but that stored text cannot represent
CREATE TYPE e AS ENUM ('a', 'b');
CREATE TABLE t (m e, s text);
CREATE VIEW v AS SELECT 'a' IN (m, s) x FROM t;
--> ERROR 0A000
ALTER TABLE t ADD CHECK ('a' BETWEEN s AND m);
--> ERROR 0A000
CREATE VIEW same_type AS SELECT 'a' IN (m, m) x, 'a' BETWEEN m AND m y FROM t;
CREATE TABLE n ();
CREATE VIEW v AS SELECT 1 x FROM n, LATERAL (VALUES (n.*)) v;
--> ERROR 0A000
CREATE FUNCTION f() RETURNS void BEGIN ATOMIC SELECT * FROM (SELECT 1 a), (SELECT 2 a); END;
--> ERROR 0A000
