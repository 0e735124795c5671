-- A column that is named after a type or function keeps its name in stored SQL.
CREATE TYPE e AS ENUM ('a');
CREATE FUNCTION g() RETURNS int RETURN 1;
CREATE VIEW v AS SELECT to_json(q)::text FROM (SELECT 'a'::e, '{a}'::_e, g(), (SELECT 'a' AS x)::e, (SELECT g())) q;
CREATE VIEW w AS SELECT g FROM (SELECT g() ORDER BY g) q;
CREATE FUNCTION f() RETURNS text RETURN (SELECT to_json(q) FROM (SELECT 'a'::e, '{a}'::_e, g()) q);
ALTER TYPE e RENAME TO e2;
ALTER FUNCTION g RENAME TO h;
SELECT *, f() FROM v, w;
--> {"e":"a","_e":["a"],"g":1,"x":"a","g":1}|1|{"e":"a","_e":["a"],"g":1}
CREATE VIEW x AS SELECT * FROM h();
CREATE VIEW y AS SELECT h.h FROM ROWS FROM (h()) WITH ORDINALITY;
ALTER FUNCTION h RENAME TO i;
SELECT * FROM x, y;
--> 1|1
