-- The migrations of BackfillTest. A blank line separates them, and each line is one statement.
-- "-- compare:" replaces the comparison of all tables with that of a query, because some values are volatile.
-- "-- before:" runs a statement before the migration. "-- error:" gives the SQLSTATE of a migration that fails.
-- "-- blocks:" says why writers may wait. Such a migration runs under online_ddl = prefer.

-- add a column, fill it and make it NOT NULL
ALTER TABLE users ADD slug text
UPDATE users SET slug = lower(email)
ALTER TABLE users ALTER slug SET NOT NULL, ALTER slug SET DEFAULT ''

-- replace nulls before the first DDL
UPDATE users SET age = 0 WHERE age IS NULL
ALTER TABLE users ALTER age SET NOT NULL

-- foreign key to a new lookup table
CREATE TABLE ages (age int PRIMARY KEY)
INSERT INTO ages SELECT generate_series(0, 99)
ALTER TABLE users ADD FOREIGN KEY (age) REFERENCES ages

-- widen a key and its reference with USING
ALTER TABLE orders DROP CONSTRAINT orders_user_id_fkey
ALTER TABLE users ALTER id TYPE bigint USING id::bigint
ALTER TABLE orders ALTER user_id TYPE bigint USING user_id::bigint
ALTER TABLE orders ADD CONSTRAINT orders_user_id_fkey FOREIGN KEY (user_id) REFERENCES users (id) DEFERRABLE INITIALLY DEFERRED

-- convert both sides of a foreign key
ALTER TABLE users ALTER id TYPE bigint USING id::bigint
ALTER TABLE orders ALTER user_id TYPE bigint USING user_id + 0

-- new UUID key
-- compare: SELECT o.id, o.n, o.user_id, u.id, u.n FROM orders o LEFT JOIN users u ON u.uuid = o.user_uuid
ALTER TABLE users ADD uuid uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE
ALTER TABLE orders ADD user_uuid uuid
UPDATE orders o SET user_uuid = u.uuid FROM users u WHERE u.id = o.user_id
ALTER TABLE orders ADD FOREIGN KEY (user_uuid) REFERENCES users (uuid)

-- switch to a volatile key
-- compare: SELECT o.id, o.n, u.email, u.n FROM orders o LEFT JOIN users u ON u.id = o.user_id
ALTER TABLE users ADD uuid uuid
UPDATE users SET uuid = gen_random_uuid()
ALTER TABLE orders ADD user_uuid uuid
UPDATE orders SET user_uuid = (SELECT uuid FROM users WHERE users.id = orders.user_id)
ALTER TABLE orders DROP user_id
ALTER TABLE users DROP id CASCADE
ALTER TABLE users RENAME uuid TO id
ALTER TABLE users ADD PRIMARY KEY (id)
ALTER TABLE orders RENAME user_uuid TO user_id
ALTER TABLE orders ADD FOREIGN KEY (user_id) REFERENCES users

-- replace the primary key in two statements
ALTER TABLE orders DROP CONSTRAINT orders_pkey
ALTER TABLE orders ADD PRIMARY KEY (id, total)

-- split a table
CREATE TABLE profiles (id int PRIMARY KEY REFERENCES users ON DELETE CASCADE, bio text)
INSERT INTO profiles SELECT id, bio FROM users
ALTER TABLE users DROP bio

-- create, copy, drop and rename
CREATE TABLE orders_new (id int PRIMARY KEY, n int, user_id int, total bigint)
INSERT INTO orders_new SELECT * FROM orders
CREATE INDEX ON orders_new (total)
DROP TABLE orders
ALTER TABLE orders_new RENAME TO orders

-- CREATE TABLE AS
CREATE TABLE big AS SELECT o.id, o.total, u.email FROM orders o JOIN users u ON u.id = o.user_id WHERE o.total > 20
ALTER TABLE big ADD PRIMARY KEY (id)

-- remove duplicates with a self-join
DELETE FROM tags a USING tags b WHERE a.name = b.name AND a.owner = b.owner AND a.id < b.id
ALTER TABLE tags ADD UNIQUE (name, owner)

-- remove duplicates with min
DELETE FROM tags WHERE id NOT IN (SELECT min(id) FROM tags GROUP BY name, owner)
CREATE UNIQUE INDEX ON tags (name, owner) NULLS NOT DISTINCT

-- remove duplicates with row_number
DELETE FROM tags WHERE id IN (SELECT id FROM (SELECT id, row_number() OVER (PARTITION BY owner ORDER BY id DESC) r FROM tags) s WHERE r > 1)
CREATE UNIQUE INDEX ON tags (owner)

-- remove duplicates that others reference
-- before: ALTER TABLE orders DROP CONSTRAINT orders_user_id_fkey, ADD FOREIGN KEY (user_id) REFERENCES users ON DELETE SET NULL
DELETE FROM users a WHERE EXISTS (SELECT FROM users b WHERE lower(b.email) = lower(a.email) AND b.id < a.id)
CREATE UNIQUE INDEX ON users (lower(email))

-- set references in partitions to null
-- before: ALTER TABLE orders RENAME TO old; CREATE TABLE orders (LIKE old, PRIMARY KEY (id)) PARTITION BY RANGE (id)
-- before: CREATE TABLE low PARTITION OF orders FOR VALUES FROM (0) TO (20) PARTITION BY HASH (id)
-- before: CREATE TABLE leaf (user_id int, total int, n int, id int NOT NULL); ALTER TABLE low ATTACH PARTITION leaf FOR VALUES WITH (MODULUS 1, REMAINDER 0)
-- before: CREATE TABLE rest PARTITION OF orders DEFAULT; INSERT INTO orders TABLE old; DROP TABLE old
-- before: ALTER TABLE orders ADD FOREIGN KEY (user_id) REFERENCES users ON DELETE SET NULL
ALTER TABLE users ADD extra int
DELETE FROM users WHERE age < 30

-- set a partition key to null
-- blocks: the rows move to another partition
-- before: ALTER TABLE orders RENAME TO old; CREATE TABLE orders (LIKE old) PARTITION BY RANGE (user_id)
-- before: CREATE TABLE low PARTITION OF orders FOR VALUES FROM (0) TO (20) PARTITION BY HASH (id)
-- before: CREATE TABLE leaf (user_id int, total int, n int, id int NOT NULL); ALTER TABLE low ATTACH PARTITION leaf FOR VALUES WITH (MODULUS 1, REMAINDER 0)
-- before: CREATE TABLE rest PARTITION OF orders DEFAULT; INSERT INTO orders TABLE old; DROP TABLE old
-- before: ALTER TABLE orders ADD FOREIGN KEY (user_id) REFERENCES users ON DELETE SET NULL
ALTER TABLE users ADD extra int
DELETE FROM users WHERE age < 30

-- delete with a cascade
-- before: ALTER TABLE orders DROP CONSTRAINT orders_user_id_fkey, ADD FOREIGN KEY (user_id) REFERENCES users ON DELETE CASCADE
DELETE FROM users WHERE age IS NULL OR n % 3 = 0
ALTER TABLE users ALTER age SET NOT NULL

-- delete rows that are still referenced
-- error: 23503
DELETE FROM users WHERE age > 10
ALTER TABLE users ADD x int

-- remove orphans with NOT EXISTS
DELETE FROM tags t WHERE NOT EXISTS (SELECT FROM users u WHERE u.id = t.owner)
ALTER TABLE tags ADD FOREIGN KEY (owner) REFERENCES users

-- remove orphans with NOT IN
ALTER TABLE tags ADD FOREIGN KEY (owner) REFERENCES users NOT VALID
UPDATE tags SET owner = NULL WHERE owner NOT IN (SELECT id FROM users)
ALTER TABLE tags VALIDATE CONSTRAINT tags_owner_fkey

-- counter cache
ALTER TABLE users ADD spent bigint NOT NULL DEFAULT 0, ADD orders bigint
UPDATE users u SET orders = (SELECT count(*) FROM orders o WHERE o.user_id = u.id)
UPDATE users u SET spent = s.total FROM (SELECT user_id, sum(total) total FROM orders GROUP BY user_id) s WHERE s.user_id = u.id

-- positions within groups
ALTER TABLE orders ADD position int
WITH r AS (SELECT id, row_number() OVER (PARTITION BY user_id ORDER BY total, id) p FROM orders WHERE user_id IS NOT NULL) UPDATE orders SET position = p FROM r WHERE r.id = orders.id
ALTER TABLE orders ADD UNIQUE (user_id, position)

-- latest row and a chain of joins
ALTER TABLE tags ADD total int
UPDATE tags t SET total = (SELECT o.total + u.n FROM users u JOIN orders o ON o.user_id = u.id WHERE u.id = t.owner ORDER BY o.id DESC LIMIT 1)

-- extract a lookup table
-- compare: SELECT t.id, t.owner, n.name FROM tags t LEFT JOIN names n ON n.id = t.name_id UNION ALL SELECT 0, 0, name FROM names
CREATE TABLE names (id serial PRIMARY KEY, name text UNIQUE)
INSERT INTO names (name) SELECT DISTINCT name FROM tags WHERE name IS NOT NULL
ALTER TABLE tags ADD name_id int REFERENCES names
UPDATE tags SET name_id = names.id FROM names WHERE names.name = tags.name
ALTER TABLE tags DROP name

-- summary table
CREATE TABLE totals (user_id int UNIQUE, total bigint)
INSERT INTO totals SELECT user_id, sum(total) FROM orders GROUP BY user_id

-- merge two tables
CREATE TABLE things (kind text, id int, n int, PRIMARY KEY (kind, id))
INSERT INTO things SELECT 'user', id, n FROM users UNION ALL SELECT 'order', id, n FROM orders
INSERT INTO things SELECT 'tag', id, owner FROM tags
UPDATE things SET n = -1 WHERE n IS NULL

-- move rows to a table that writers use
INSERT INTO tags SELECT 100000 + id, 'order', user_id FROM orders WHERE total < 30
DELETE FROM orders WHERE total < 30

-- insert missing rows
INSERT INTO tags SELECT id, 'user', id FROM users ON CONFLICT (id) DO UPDATE SET name = tags.name || excluded.name
INSERT INTO tags SELECT 100000 + id, 'none', id FROM users u WHERE NOT EXISTS (SELECT FROM orders o WHERE o.user_id = u.id)
INSERT INTO tags SELECT user_id + 50, 'buyer', 1 FROM orders WHERE user_id IS NOT NULL ON CONFLICT DO NOTHING

-- insert missing rows with NOT IN
INSERT INTO tags SELECT 100000 + id, 'none', id FROM users WHERE id NOT IN (SELECT user_id FROM orders WHERE user_id IS NOT NULL)

-- split a list into rows
CREATE TABLE letters (user_id int, part text)
INSERT INTO letters SELECT id, unnest(string_to_array(email, '@')) FROM users

-- value from one row
ALTER TABLE orders ADD base int
UPDATE orders SET base = total + (SELECT n FROM users WHERE id = 3)

-- small writes around DDL
INSERT INTO users VALUES (900000, 0, 'root', NULL, 1)
UPDATE users SET n = n + 100 WHERE id = 2
DO $$BEGIN ALTER TABLE users ADD CHECK (n >= 0); END$$
INSERT INTO orders VALUES (900000, 0, 900000, 1)
INSERT INTO tags VALUES (4, 'x', 1) ON CONFLICT (id) DO UPDATE SET name = 'y' || tags.name
DELETE FROM orders WHERE id = 5
CREATE INDEX ON users (n)

-- swap the values of an enum
CREATE TYPE size AS ENUM ('small', 'large')
ALTER TABLE orders ADD size size
UPDATE orders SET size = CASE WHEN total < 50 THEN 'small' ELSE 'large' END::size
ALTER TABLE orders ALTER size TYPE text, ALTER total TYPE numeric(10, 2)
DROP TYPE size

-- inside DO, with a function that is dropped again
CREATE FUNCTION twice(x int) RETURNS int LANGUAGE plpgsql AS $$BEGIN RETURN 2 * x; END$$
DO $$DECLARE step int := 7; BEGIN ALTER TABLE users ADD m int; UPDATE users SET m = twice(n) + step; step := 0; ALTER TABLE users ALTER m SET NOT NULL; END$$
ALTER TABLE orders ALTER total TYPE bigint USING twice(total)
DROP FUNCTION twice

-- trigger that assigns to NEW
-- before: CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN IF TG_OP = 'UPDATE' AND NEW IS DISTINCT FROM OLD THEN NEW.n := NEW.n + 1; END IF; RETURN NEW; END$$
-- before: CREATE TRIGGER touch BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION touch()
ALTER TABLE users ADD x int
UPDATE users SET email = upper(email)

-- savepoints
ALTER TABLE users ADD x int
UPDATE users SET x = n
SAVEPOINT a
UPDATE users SET x = -1, bio = NULL
DELETE FROM orders
ROLLBACK TO a
UPDATE users SET x = x + 1 WHERE age > 50

-- settings of each statement
ALTER TABLE users ADD t text
SET LOCAL timezone = 'Asia/Tokyo'
UPDATE users SET t = to_timestamp(n * 3600)::text
SET LOCAL timezone = 'UTC'

-- domain constraint
-- before: CREATE DOMAIN amount AS int
-- before: ALTER TABLE orders ALTER total TYPE amount
ALTER DOMAIN amount ADD CHECK (VALUE >= 0)
UPDATE orders SET total = total + 1

-- temporary table
CREATE TABLE marker (id int)
CREATE TEMP TABLE spent AS SELECT user_id, max(total) total FROM orders GROUP BY user_id
UPDATE users SET age = spent.total FROM spent WHERE spent.user_id = users.id
DROP TABLE spent

-- large values
ALTER TABLE users ADD copy text
UPDATE users SET copy = bio || n
UPDATE users SET bio = copy || 'x' WHERE n % 2 = 0
ALTER TABLE users ALTER copy TYPE varchar(100000)

-- no DDL
UPDATE users SET email = lower(email)

-- row that cannot be converted
-- error: 22012
ALTER TABLE users ADD x int
UPDATE users SET x = 1 / (id - id)

-- copy through a volatile function
-- before: CREATE FUNCTION to_handle(x text) RETURNS text LANGUAGE plpgsql AS $$BEGIN RETURN lower(x) || left(random()::text, 0); END$$
CREATE TABLE slugs (id int PRIMARY KEY, slug text)
INSERT INTO slugs SELECT id, to_handle(email) FROM users
INSERT INTO slugs SELECT -id, to_handle((SELECT email FROM users WHERE id = user_id)) FROM orders
INSERT INTO slugs SELECT 100000 + owner, to_handle(max(name)) FROM tags WHERE owner > 0 GROUP BY owner

-- skip conflicts in the results of a volatile function
-- blocks: the conflicts of a row cannot be found
-- before: CREATE FUNCTION to_handle(x text) RETURNS text LANGUAGE plpgsql AS $$BEGIN RETURN lower(x) || left(random()::text, 0); END$$
-- compare: SELECT slug FROM slugs
CREATE TABLE slugs (id int, slug text UNIQUE)
INSERT INTO slugs SELECT id, to_handle(email) FROM users ON CONFLICT DO NOTHING

-- groups whose keys are equal but not identical
-- blocks: the text of a key does not identify its group
-- before: ALTER TABLE orders ALTER total TYPE numeric
-- before: UPDATE orders SET total = total * 1.0
-- compare: SELECT total::numeric::int, n FROM totals
CREATE TABLE totals (total text, n int)
INSERT INTO totals SELECT total, count(*) FROM orders GROUP BY total
INSERT INTO totals SELECT DISTINCT total, -1 FROM orders
INSERT INTO totals SELECT total, -2 FROM orders UNION SELECT total, -2 FROM orders
INSERT INTO totals SELECT total, 1000 + count(*) OVER (PARTITION BY total) FROM orders

-- condition on an outer column that a subquery selects
-- blocks: the subquery has no link
ALTER TABLE users ADD x int
UPDATE users u SET x = (SELECT count(*) FROM orders WHERE user_id = u.id) + (SELECT count(*) FROM (SELECT u.n AS y) s WHERE y = 1)

-- copy with a self-join into a NOT NULL column
CREATE TABLE pairs (id int PRIMARY KEY, other int NOT NULL)
INSERT INTO pairs SELECT id, (SELECT b.id FROM tags b WHERE b.id = 30 + (a.id + 1) % 10) FROM tags a

-- current value of a sequence
-- blocks: currval needs the final rows
-- compare: SELECT u.id, r.name FROM users u LEFT JOIN roles r ON r.id = u.role_id
CREATE TABLE roles (id serial PRIMARY KEY, name text)
ALTER TABLE users ADD role_id int
INSERT INTO roles (name) VALUES ('first')
UPDATE users SET role_id = currval('roles_id_seq')
INSERT INTO roles (name) VALUES ('second')

-- current value after rows that are inserted again
-- blocks: currval needs the final rows
-- before: CREATE SEQUENCE tag_ids START 500000
-- compare: SELECT k.n, t.name FROM kept k LEFT JOIN tags t USING (id)
CREATE TABLE kept (n int, id int)
INSERT INTO tags VALUES (nextval('tag_ids'), 'first', 1) ON CONFLICT DO NOTHING
INSERT INTO tags VALUES (nextval('tag_ids'), 'second', 1)
INSERT INTO kept SELECT 1, currval('tag_ids')

-- current value after a row that is inserted again
-- blocks: lastval needs the final rows
-- before: CREATE SEQUENCE tag_ids START 500000
-- compare: SELECT k.n, t.name FROM kept k LEFT JOIN tags t USING (id)
CREATE TABLE kept (n int, id int)
INSERT INTO tags VALUES (nextval('tag_ids'), 'first', 1) ON CONFLICT DO NOTHING
DO $$DECLARE x int; BEGIN UPDATE users SET n = n + 1; x := lastval(); INSERT INTO kept VALUES (1, x); END$$

-- cascade beside rows that violate the key
-- before: ALTER TABLE orders DROP CONSTRAINT orders_user_id_fkey, ADD FOREIGN KEY (user_id) REFERENCES users ON DELETE CASCADE
-- before: SET session_replication_role = replica; UPDATE orders SET user_id = -id WHERE id < 25; RESET session_replication_role
-- compare: SELECT * FROM orders
DELETE FROM users WHERE n = 1
UPDATE orders SET user_id = NULL WHERE user_id < 0

-- grouping sets, DISTINCT ON and windows without partitions
-- blocks: they depend on all rows
CREATE TABLE sums (kind int, user_id int, total bigint)
INSERT INTO sums SELECT 1, user_id, sum(total) FROM orders GROUP BY ROLLUP (user_id)
INSERT INTO sums SELECT DISTINCT ON (user_id) 2, user_id, id FROM orders ORDER BY user_id, total, id
INSERT INTO sums SELECT 3, id, count(*) OVER () FROM orders
INSERT INTO sums SELECT 4, id, rank() OVER (ORDER BY total) FROM orders

-- quantified comparisons and set operations
-- blocks: some depend on all rows
CREATE TABLE picked (kind int, id int)
INSERT INTO picked SELECT 1, id FROM users EXCEPT SELECT 1, owner FROM tags
INSERT INTO picked SELECT 2, user_id FROM orders INTERSECT ALL SELECT 2, owner FROM tags
INSERT INTO picked SELECT 3, u.id FROM users u WHERE u.id = ALL (SELECT o.id FROM orders o WHERE o.user_id = u.n)
INSERT INTO picked SELECT 4, id FROM users WHERE (id IN (SELECT user_id FROM orders)) IS NULL
INSERT INTO picked SELECT 5, coalesce(u.id, t.id) FROM users u FULL JOIN tags t ON t.owner = u.id WHERE u.id IS NULL OR t.id IS NULL
INSERT INTO picked SELECT 6, u.id FROM tags t RIGHT JOIN users u ON t.owner = u.id AND u.n = 1 WHERE t.id IS NULL

-- outer joins, lateral joins and a view
-- before: CREATE VIEW adults AS SELECT id, n, age FROM users WHERE age >= 18
CREATE TABLE picked (kind int, id int, value int)
INSERT INTO picked SELECT 1, u.id, o.total FROM users u LEFT JOIN orders o ON o.user_id = u.id AND u.n = 1 AND o.total > 10
INSERT INTO picked SELECT 2, u.id, l.total FROM users u LEFT JOIN LATERAL (SELECT total FROM orders WHERE user_id = u.id ORDER BY id LIMIT 2) l ON l.total > 30
INSERT INTO picked SELECT 3, t.id, a.age FROM tags t LEFT JOIN adults a ON a.id = t.owner WHERE a.n IS DISTINCT FROM 2
UPDATE adults SET n = (SELECT count(*) FROM picked p WHERE p.id = adults.id)

-- links between different types
-- blocks: not every comparison is a link
-- before: ALTER TABLE tags ALTER owner TYPE numeric(12, 2), ADD day date GENERATED ALWAYS AS (date '2020-01-01' + owner::int) STORED
-- before: ALTER TABLE users ADD at timestamp GENERATED ALWAYS AS (timestamp '2020-01-01' + id * interval '1 day') STORED
CREATE TABLE marker (id int)
UPDATE users u SET n = (SELECT count(*) FROM tags t WHERE t.owner = u.id)
UPDATE users u SET age = (SELECT count(*) FROM tags t WHERE t.day = u.at) + (SELECT count(*) FROM tags t WHERE t.day::timestamptz = u.at)
UPDATE orders o SET n = (SELECT count(*) FROM tags t WHERE t.name::char(5) = 't' || o.total % 9)

-- table without a primary key, with partial and expression indexes
-- before: ALTER TABLE tags DROP CONSTRAINT tags_pkey, ADD label text GENERATED ALWAYS AS (upper(name)) STORED
-- before: CREATE INDEX ON tags (label) WHERE owner > 5; CREATE INDEX ON tags ((owner + id))
UPDATE tags SET name = email FROM users WHERE users.id = owner
DELETE FROM tags a USING tags b WHERE a.label = b.label AND a.id < b.id
INSERT INTO tags SELECT id, email, n FROM users WHERE age > 40

-- statements after a cut-over
-- blocks: the query needs the final rows
UPDATE users SET bio = bio || 'x', n = n + 1
CREATE TABLE copy AS SELECT id, bio FROM users
SELECT count(*) FROM copy
UPDATE users SET n = -n, bio = 'y' || bio WHERE id % 3 = 0
CREATE UNIQUE INDEX ON users (n, id)
DELETE FROM copy WHERE id % 4 = 0
INSERT INTO copy SELECT -id, name FROM tags
ALTER TABLE copy ADD PRIMARY KEY (id)
ALTER TABLE users ALTER age TYPE text

-- rollback across a cut-over
-- blocks: the query needs the final rows
UPDATE users SET n = n + 1
CREATE INDEX ON users (n)
SAVEPOINT a
UPDATE users SET bio = bio || n
SELECT count(*) FROM users
DELETE FROM orders
ROLLBACK TO a
SELECT count(*) FROM users
ROLLBACK TO a
UPDATE orders SET total = users.n FROM users WHERE users.id = user_id

-- TRUNCATE and blocking statements on changed tables
-- blocks: online_ddl is off
UPDATE tags SET owner = -owner
UPDATE orders SET total = -total
CREATE TABLE copy AS SELECT * FROM tags
TRUNCATE tags
INSERT INTO tags SELECT * FROM copy WHERE id % 2 = 0
UPDATE users SET n = -1 - n
SELECT set_config(name, 'off', true) FROM pg_settings WHERE name = 'online_ddl'
ALTER TABLE users ADD CHECK (n < 0)
REINDEX TABLE orders
UPDATE orders SET total = total - 1

-- trigger that writes a changed table
-- blocks: the trigger needs the final rows
-- before: CREATE TABLE log (id int); CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN UPDATE users SET n = n * 2 WHERE id = NEW.id; RETURN NEW; END$$
-- before: CREATE TRIGGER log BEFORE INSERT ON log FOR EACH ROW EXECUTE FUNCTION log()
UPDATE users SET n = n + 1
INSERT INTO log SELECT generate_series(1, 20)

-- user of each statement
-- before: DO $$BEGIN CREATE ROLE backfiller; EXCEPTION WHEN duplicate_object THEN NULL; END$$; GRANT ALL ON users TO backfiller
-- before: DO $$BEGIN EXECUTE 'GRANT USAGE ON SCHEMA ' || current_schema || ' TO backfiller'; END$$
ALTER TABLE users ADD who text
SET LOCAL ROLE backfiller
UPDATE users SET who = current_user || n
RESET ROLE
REVOKE ALL ON users FROM backfiller

-- settings of a procedure
-- before: CREATE PROCEDURE fill() LANGUAGE plpgsql SET timezone = 'Asia/Tokyo' AS $$BEGIN UPDATE users SET bio = to_timestamp(n * 3600)::text; END$$
CALL fill()
ALTER TABLE users ADD x int

-- deferred check of an earlier row
-- blocks: the check needs the row in the write set
-- error: 23503
CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree DEFERRABLE INITIALLY DEFERRED)
INSERT INTO tree VALUES (-1, -2)
INSERT INTO tree SELECT id, NULL FROM users

-- comparisons that a null satisfies for only some rows
-- blocks: a null has no link
-- before: UPDATE tags SET owner = NULL WHERE id % 2 = 0
CREATE TABLE picked (kind int, id int)
INSERT INTO picked SELECT 1, id FROM tags WHERE (owner, nullif(id, 0)) NOT IN (SELECT id, id FROM orders)
INSERT INTO picked SELECT 2, t.id FROM tags t LEFT JOIN orders o ON (t.owner = o.id) IS NOT FALSE WHERE t.id < 25

-- NOT IN on several columns, of which one is not null
-- before: ALTER TABLE orders ALTER n SET NOT NULL
CREATE TABLE picked (id int)
INSERT INTO picked SELECT id FROM users WHERE (id, age) NOT IN (SELECT n, total FROM orders)

-- TRUNCATE between DDL
ALTER TABLE tags ALTER owner TYPE bigint
CREATE INDEX ON tags (name)
TRUNCATE tags
ALTER TABLE tags ADD user_id int NOT NULL REFERENCES users
CREATE UNIQUE INDEX ON tags (user_id)
INSERT INTO tags SELECT id, email, n, id FROM users
CREATE INDEX ON orders (total)

-- TRUNCATE first
TRUNCATE users CASCADE
CREATE INDEX ON tags (name)
INSERT INTO users SELECT id, owner, name FROM tags WHERE id < 9

-- TRUNCATE after a copy and a new index
CREATE INDEX ON orders (total)
CREATE TABLE archive AS SELECT * FROM orders
CREATE TABLE own AS SELECT 1
TRUNCATE orders, own
SAVEPOINT a
TRUNCATE archive, tags
ROLLBACK TO a

-- TRUNCATE with a trigger
-- blocks: the trigger reads the rows
-- before: CREATE FUNCTION save() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN INSERT INTO tags SELECT -id FROM orders; RETURN NULL; END$$
-- before: CREATE TRIGGER save BEFORE TRUNCATE ON orders EXECUTE FUNCTION save()
UPDATE orders SET total = -total
TRUNCATE orders

-- materialized view
-- before: CREATE FUNCTION score(x bigint) RETURNS text LANGUAGE plpgsql AS $$BEGIN RETURN x || current_setting('search_path'); END$$
-- compare: SELECT * FROM spent
ALTER TABLE orders ADD tax int DEFAULT 2
CREATE MATERIALIZED VIEW spent AS SELECT u.id, u.email, score(sum(o.total + o.tax)), (SELECT count(*) FROM tags WHERE owner = u.id) FROM users u LEFT JOIN orders o ON o.user_id = u.id GROUP BY u.id ORDER BY u.id
CREATE UNIQUE INDEX ON spent (id)

-- ordered copy that numbers its rows in a function
-- blocks: the numbers follow the order
-- before: CREATE SEQUENCE ranks; CREATE FUNCTION next_rank(x int) RETURNS bigint LANGUAGE plpgsql AS $$BEGIN RETURN nextval('ranks'); END$$
CREATE TABLE ranked AS SELECT id, next_rank(id) r FROM orders ORDER BY total, id

-- largest key
CREATE TABLE counters (name text PRIMARY KEY, value int)
DELETE FROM orders WHERE n = 1
INSERT INTO counters VALUES ('orders', (SELECT coalesce(max(id), 0) FROM orders))
INSERT INTO counters SELECT 'users', max(id) FROM users
UPDATE users SET n = (SELECT max(id) FROM users) WHERE id = 3
CREATE INDEX ON orders (total)

-- FOUND after an apostrophe in a comment
-- blocks: FOUND needs the final rows
ALTER TABLE users ADD x int
DO $$BEGIN DELETE FROM tags WHERE id > 2205 OR id BETWEEN 62 AND 80; /* it's */ IF FOUND THEN UPDATE users SET bio = 'x'; END IF; END$$

-- NOT IN with nulls on both sides
-- before: UPDATE orders SET user_id = 1 WHERE user_id IS NULL
CREATE TABLE picked (kind int, id int)
INSERT INTO picked SELECT 1, id FROM users WHERE id NOT IN (SELECT user_id FROM orders)
INSERT INTO picked SELECT 2, id FROM users WHERE id NOT IN (SELECT user_id FROM orders WHERE id < 3)
INSERT INTO picked SELECT 3, id FROM tags WHERE owner NOT IN (SELECT user_id FROM orders WHERE user_id IS NOT NULL)
INSERT INTO picked SELECT 4, id FROM tags WHERE owner NOT IN (SELECT age FROM users WHERE id < 4 AND age > 70)
DELETE FROM tags WHERE id NOT IN (SELECT age FROM users WHERE id BETWEEN 6 AND 9)
UPDATE users SET n = -1 WHERE age NOT IN (SELECT owner FROM tags WHERE id < 4 AND name > 't4')
CREATE INDEX ON picked (id)

-- first row of a table
ALTER TABLE tags ADD a int, ADD b text, ADD c int
UPDATE tags SET a = (SELECT min(id) FROM users WHERE age > 60)
UPDATE tags SET b = (SELECT email FROM users WHERE n > 2 ORDER BY id LIMIT 1)
UPDATE tags SET c = (SELECT owner FROM tags WHERE name > 't3' ORDER BY id LIMIT 1)
UPDATE users SET n = 0 WHERE EXISTS (SELECT FROM orders WHERE total > 90 AND id < 5)
UPDATE users SET age = 0 WHERE NOT EXISTS (SELECT FROM orders WHERE total > 60 AND id < 3)
CREATE INDEX ON tags (a)

-- ordered copy of a few rows into a table with a serial key
CREATE TABLE roles (id serial PRIMARY KEY, name text)
INSERT INTO roles (name) SELECT email FROM users WHERE id < 25 ORDER BY email, id
CREATE INDEX ON users (email)

-- sequence that is altered after a stage has used it
-- before: CREATE TABLE log (s serial PRIMARY KEY, id int, n int)
-- compare: SELECT id, n FROM log
INSERT INTO log (id, n) SELECT id, n FROM users
ALTER SEQUENCE log_s_seq AS bigint INCREMENT 5
ALTER SEQUENCE log_s_seq RENAME TO log_keys

-- RESTART IDENTITY between stages
-- before: CREATE TABLE log (s serial PRIMARY KEY, id int, n int)
-- compare: SELECT id, n FROM log UNION ALL SELECT 0, s FROM log WHERE id = 0
INSERT INTO log (id, n) SELECT id, n FROM users
TRUNCATE log RESTART IDENTITY
INSERT INTO log (id) VALUES (0)
INSERT INTO log (id, n) SELECT id, n FROM orders

-- concurrent refresh of a new materialized view
-- blocks: REFRESH cuts over
-- compare: SELECT * FROM few
CREATE MATERIALIZED VIEW few AS SELECT id, n FROM users WHERE id < 50
CREATE UNIQUE INDEX ON few (id)
UPDATE users SET n = n + 5 WHERE id % 2 = 0
REFRESH MATERIALIZED VIEW CONCURRENTLY few

-- DISTINCT over the elements of arrays, as the guide advises
CREATE TABLE parts AS SELECT id, unnest(string_to_array(email, '@')) AS part FROM users
CREATE TABLE kinds (name text PRIMARY KEY)
INSERT INTO kinds SELECT DISTINCT part FROM parts
DROP TABLE parts

-- generated column after an undone pass over the rows
SAVEPOINT a
CREATE INDEX ON users (n)
ROLLBACK TO a
ALTER TABLE tags ADD twice int GENERATED ALWAYS AS (id * 2) STORED

-- upsert after an update that hides the changes of writers
UPDATE tags SET name = 'old', owner = 0
INSERT INTO tags SELECT g, 'new', 1 FROM generate_series(1, 50) g ON CONFLICT (id) DO UPDATE SET name = excluded.name

-- upsert that changes a generated key with a reference
-- blocks: the foreign key must act
-- before: CREATE TABLE pages (id int PRIMARY KEY, name text, slug text GENERATED ALWAYS AS (lower(name)) STORED UNIQUE)
-- before: CREATE TABLE links (slug text REFERENCES pages (slug) ON UPDATE CASCADE)
-- before: INSERT INTO pages VALUES (1, 'A'); INSERT INTO links VALUES ('a')
CREATE INDEX ON tags (owner)
INSERT INTO pages VALUES (1, 'B') ON CONFLICT (id) DO UPDATE SET name = excluded.name

-- upsert whose trigger changes the primary key
-- blocks: the rows move
-- before: CREATE TABLE pages (id int PRIMARY KEY, n int); INSERT INTO pages SELECT id, 0 FROM users
-- before: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.id = NEW.id + 1000000; RETURN NEW; END'
-- before: CREATE TRIGGER moves BEFORE UPDATE ON pages FOR EACH ROW EXECUTE FUNCTION f()
CREATE INDEX ON tags (owner)
INSERT INTO pages SELECT id, n FROM users ON CONFLICT (id) DO UPDATE SET n = excluded.n

-- trigger that moves rows to another partition
-- blocks: the rows move
-- before: CREATE TABLE parts (k int, n int) PARTITION BY LIST (k); CREATE TABLE rest PARTITION OF parts DEFAULT
-- before: CREATE TABLE zero PARTITION OF parts FOR VALUES IN (0); INSERT INTO parts VALUES (0, 0)
-- before: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.k = 1; RETURN NEW; END'
-- before: CREATE TRIGGER moves BEFORE UPDATE ON parts FOR EACH ROW EXECUTE FUNCTION f()
CREATE INDEX ON tags (owner)
UPDATE parts SET n = 1

-- cascade to a partitioned table with a statement trigger
-- blocks: the trigger must fire
-- before: CREATE TABLE pages (id int PRIMARY KEY); INSERT INTO pages VALUES (1); CREATE TABLE log (n int)
-- before: CREATE TABLE parts (k int, page int REFERENCES pages ON DELETE CASCADE) PARTITION BY LIST (k)
-- before: CREATE TABLE rest PARTITION OF parts DEFAULT; INSERT INTO parts VALUES (1, 1)
-- before: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (1); RETURN NEW; END'
-- before: CREATE TRIGGER logs AFTER DELETE ON parts EXECUTE FUNCTION f()
CREATE INDEX ON tags (owner)
DELETE FROM pages

-- remove duplicates with min, and a condition on max
DELETE FROM orders WHERE id NOT IN (SELECT min(id) FROM orders GROUP BY user_id HAVING max(total) > 50)

-- extract the min and max of different rows
CREATE TABLE spans (low int, high int, user_id int)
INSERT INTO spans SELECT min(id), max(total), user_id FROM orders GROUP BY user_id

-- copy a value from the last duplicate to the first
UPDATE orders o SET total = l.total FROM (SELECT min(id) low, max(id) high FROM orders GROUP BY user_id) s JOIN orders l ON l.id = s.high WHERE o.id = s.low

-- first row by a column that only ORDER BY reads
-- before: CREATE TABLE ranks (name text, place int); INSERT INTO ranks VALUES ('a', 1), ('b', 2)
-- before: CREATE TABLE best (id int PRIMARY KEY, name text)
-- during: UPDATE ranks SET place = 0 WHERE name = 'b'
CREATE TABLE unrelated (); INSERT INTO best SELECT 1, name FROM ranks ORDER BY place ON CONFLICT DO NOTHING
CREATE INDEX ON tags (owner)

-- numbering in the order of a WITH query
-- blocks: the numbers depend on all rows
CREATE TABLE ranks (place serial PRIMARY KEY, id int)
WITH sorted AS (SELECT * FROM orders ORDER BY total, id) INSERT INTO ranks (id) SELECT id FROM sorted WHERE id > 0

-- upsert into rows with an older schema
-- before: CREATE UNIQUE INDEX ON tags (id, owner); CREATE UNIQUE INDEX ON tags ((id + 1))
ALTER TABLE tags ADD extra int
INSERT INTO tags SELECT id, 'user', id FROM users ON CONFLICT (id) DO UPDATE SET extra = excluded.id

-- remove a key that a backfill has referenced, after the cut-over
-- blocks: the query cuts over
-- error: 23503
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: ALTER TABLE tags ADD p int DEFAULT 5 REFERENCES p
UPDATE tags SET p = 6
SELECT count(*) FROM tags
DELETE FROM p WHERE id = 6

-- RESTRICT beside a cascade to the same table
-- blocks: the order of the keys matters
-- error: 23001
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE TABLE m (id int PRIMARY KEY, p int REFERENCES p ON DELETE CASCADE); INSERT INTO m VALUES (1, 5)
-- before: CREATE TABLE c (p int REFERENCES p ON DELETE RESTRICT, m int REFERENCES m ON DELETE CASCADE); INSERT INTO c VALUES (5, 1)
CREATE TABLE unrelated (); DELETE FROM p

-- RESTRICT of a key that moves to another row
-- blocks: a stage only checks that the key exists
-- error: 23001
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE TABLE c (u int REFERENCES p (u) ON UPDATE RESTRICT); INSERT INTO c VALUES (5)
CREATE TABLE unrelated (); UPDATE p SET u = u - 1

-- SET NULL and CASCADE on the same column
-- blocks: the order of the keys matters
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE TABLE m (p int REFERENCES p ON DELETE CASCADE, id int, PRIMARY KEY (p, id)); INSERT INTO m VALUES (5, 1)
-- before: CREATE TABLE c (p int REFERENCES p ON DELETE CASCADE, m int, FOREIGN KEY (p, m) REFERENCES m ON DELETE SET NULL); INSERT INTO c VALUES (5, 1)
CREATE TABLE unrelated (); DELETE FROM p

-- SET NULL in a domain
-- blocks: the domain must be checked
-- error: 23502
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE DOMAIN d int NOT NULL; CREATE TABLE c (p d REFERENCES p ON DELETE SET NULL); INSERT INTO c VALUES (5)
CREATE TABLE unrelated (); DELETE FROM p

-- cascade that spares the orphan of a writer
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE TABLE c (p int); INSERT INTO c VALUES (5), (6)
-- during: DELETE FROM p WHERE id = 5
ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p ON DELETE CASCADE NOT VALID; DELETE FROM p
CREATE INDEX ON tags (owner)

-- update that restores an orphan after a writer has corrected it
-- error: 23503
-- before: CREATE TABLE p (id int PRIMARY KEY, u int UNIQUE); INSERT INTO p VALUES (5, 5), (6, 6)
-- before: CREATE TABLE c (p int); INSERT INTO c VALUES (0); ALTER TABLE c ADD FOREIGN KEY (p) REFERENCES p NOT VALID
-- during: UPDATE c SET p = 5
CREATE TABLE unrelated (); UPDATE c SET p = 0
CREATE INDEX ON tags (owner)

-- keep the first of the conflicting rows in an order
CREATE TABLE best (user_id int PRIMARY KEY, id int)
INSERT INTO best SELECT coalesce(user_id, 0), id FROM orders ORDER BY total DESC, id ON CONFLICT DO NOTHING

-- fill a key that is referenced with RESTRICT, and then another column
-- before: ALTER TABLE tags ADD code int UNIQUE; CREATE TABLE c (code int REFERENCES tags (code) ON UPDATE RESTRICT)
-- before: CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.owner = 1; RETURN NEW; END'
-- before: CREATE TRIGGER touch BEFORE UPDATE ON tags FOR EACH ROW EXECUTE FUNCTION f()
UPDATE tags SET code = id
ALTER TABLE tags ADD extra int
UPDATE tags SET extra = id

-- repair the rows that a new index would reject
-- before: CREATE TABLE c (id int PRIMARY KEY, s text); INSERT INTO c VALUES (1, 'bad'), (2, '2')
CREATE TABLE unrelated (); UPDATE c SET s = NULL WHERE s = 'bad'
CREATE INDEX ON c ((s::int))

-- repair a writer's row that a new index would reject
-- before: CREATE TABLE c (a int, b int); INSERT INTO c VALUES (1, 2)
-- during: INSERT INTO c VALUES (9, 3)
CREATE TABLE unrelated (); UPDATE c SET a = b, b = a WHERE a > b
ALTER TABLE c ADD EXCLUDE USING gist (int4range(a, b) WITH &&)

-- validate a foreign key on a new column whose default has lost its referenced row
-- error: 23503
-- before: CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (5)
-- during: DELETE FROM p
ALTER TABLE tags ADD p int DEFAULT 5, ADD CONSTRAINT k FOREIGN KEY (p) REFERENCES p NOT VALID
ALTER TABLE tags VALIDATE CONSTRAINT k

-- correlated, materialized WITH query
ALTER TABLE users ADD spent int
UPDATE users u SET spent = (WITH c AS MATERIALIZED (SELECT total FROM orders WHERE user_id = u.id) SELECT sum(total) FROM c)

-- correlated WITH query with a limit and two readers
ALTER TABLE users ADD spent int
UPDATE users u SET spent = (WITH c AS (SELECT * FROM orders WHERE user_id = u.id ORDER BY id LIMIT 2) SELECT sum(total) + (SELECT max(n) FROM c) FROM c)

-- change a type that an earlier filter looks up by name
-- before: CREATE TYPE label AS ENUM ('t1', 't2', 't3')
CREATE TABLE valid AS SELECT * FROM tags WHERE pg_input_is_valid(name, 'label')
ALTER TYPE label RENAME VALUE 't1' TO 't4'
ALTER TYPE label RENAME VALUE 't2' TO 'other'

-- replace a function that an earlier filter and group key call indirectly
-- before: CREATE FUNCTION g(x int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN x % 5; END'
-- before: CREATE FUNCTION f(x int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN IF x < 0 THEN RETURN x; END IF; RETURN g(x); END'
CREATE TABLE counts AS SELECT f(total), count(*) FROM orders WHERE f(id) > 0 GROUP BY 1
CREATE OR REPLACE FUNCTION g(x int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN 0; END'

-- copy the statement timestamp without a key
-- compare: SELECT name, owner, at <= now() FROM copy
CREATE TABLE copy AS SELECT name, owner, statement_timestamp() + id * interval '0' AS at FROM tags
ALTER TABLE copy ADD extra int

-- define a custom parameter that an earlier statement has read
CREATE TABLE copy AS SELECT *, coalesce(current_setting('backfill.late', true), 'none') FROM tags WHERE current_setting('backfill.late', true) IS NULL OR id = 1
SET LOCAL backfill.late = 'x'

-- use the whole row of a partitioned table
-- before: ALTER TABLE tags RENAME TO old; CREATE TABLE tags (LIKE old, PRIMARY KEY (id)) PARTITION BY RANGE (id)
-- before: CREATE TABLE leaf (owner int, name text, id int NOT NULL); ALTER TABLE tags ATTACH PARTITION leaf DEFAULT; INSERT INTO tags TABLE old
-- before: CREATE FUNCTION f(t tags) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT t::text'
CREATE TABLE unrelated ()
DELETE FROM tags USING old WHERE old.id = tags.id AND tags.id % 2 = 0 AND ROW(old.*)::text = ROW(tags.*)::text
UPDATE tags t SET name = concat(t, f(t), pg_typeof(t), row_to_json(t)), owner = DEFAULT WHERE id % 3 = 0

-- use a system column of a partitioned table
-- blocks: a partition has no plan for the system columns of its parent
-- before: CREATE TABLE parts (k int, name text) PARTITION BY LIST (k); CREATE TABLE rest PARTITION OF parts DEFAULT; INSERT INTO parts VALUES (1)
CREATE TABLE unrelated ()
UPDATE parts SET name = tableoid::regclass

-- check option with a subquery
-- blocks: no link leads from the new value to the rows that the check needs
-- before: CREATE TABLE allowed (n int PRIMARY KEY); INSERT INTO allowed SELECT generate_series(0, 2000)
-- before: CREATE VIEW known AS SELECT * FROM orders WHERE EXISTS (SELECT FROM allowed a WHERE a.n = total) WITH CHECK OPTION
CREATE TABLE unrelated ()
UPDATE known SET total = total + 1000

-- join by a cast that fails for a writer's row
-- error: 22P02
-- before: CREATE TABLE legacy (id int PRIMARY KEY, usr text); INSERT INTO legacy SELECT id, id FROM users; ALTER TABLE users ADD code int; UPDATE users SET code = id
-- before: CREATE TABLE codes AS SELECT id, code FROM users; ALTER TABLE users DROP code
-- during: INSERT INTO legacy VALUES (0, 'guest')
CREATE TABLE unrelated (); DELETE FROM legacy WHERE NOT EXISTS (SELECT FROM codes WHERE code = usr::int)
ALTER TABLE legacy ADD extra int

-- join by a cast that a condition protects
-- before: CREATE TABLE legacy (id int PRIMARY KEY, usr text, email text); INSERT INTO legacy SELECT id, id FROM users
-- during: INSERT INTO legacy VALUES (0, 'guest', 'old'); UPDATE legacy SET usr = '7' WHERE id = 1
CREATE TABLE unrelated (); UPDATE legacy SET email = CASE WHEN usr <> 'guest' THEN (SELECT email FROM users u WHERE u.id = usr::int) END
ALTER TABLE legacy ADD extra int

-- insert a single unit from a join whose inner side fails for a writer's row
-- error: 22P02
-- before: CREATE TABLE a AS SELECT id, 'k' AS kind FROM users; CREATE TABLE b AS SELECT id::text AS s, 1 AS x FROM users
-- during: INSERT INTO b VALUES ('abc', 1)
CREATE TABLE unrelated (); CREATE TABLE total AS SELECT sum(x) FROM a JOIN b ON b.s::int = a.id WHERE a.kind = 'k'
ALTER TABLE total ADD extra int

-- skip conflicts on a key whose volatile default repeats its value
-- compare: SELECT tenant, email FROM emails
-- before: CREATE FUNCTION tenant() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 1; END'
CREATE TABLE emails (id uuid PRIMARY KEY, tenant int DEFAULT tenant(), email text, user_id int, UNIQUE (tenant, email))
INSERT INTO emails (id, email, user_id) SELECT gen_random_uuid(), email, id FROM users ON CONFLICT DO NOTHING

-- copy a value that depends on the catalog without a key
-- compare: SELECT name, owner FROM copy
-- during: CREATE DOMAIN t1 AS int; CREATE DOMAIN t2 AS int; CREATE DOMAIN t3 AS int
CREATE TABLE unrelated (); CREATE TABLE copy AS SELECT name, owner, to_regtype(name) IS NULL AS missing FROM tags
ALTER TABLE copy ADD extra int

-- enable and validate a foreign key that a writer violates
-- error: 23503
-- before: CREATE TABLE p (id int PRIMARY KEY); CREATE TABLE c (p int); ALTER TABLE c ADD CONSTRAINT k FOREIGN KEY (p) REFERENCES p NOT VALID
-- before: ALTER TABLE c DISABLE TRIGGER ALL
-- during: INSERT INTO c VALUES (1)
CREATE TABLE unrelated (); ALTER TABLE c ENABLE TRIGGER ALL; ALTER TABLE c VALIDATE CONSTRAINT k
ALTER TABLE tags ADD extra int

-- replace the function of a check and validate it
-- error: 23514
-- before: CREATE FUNCTION ok(int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN true; END'
-- before: CREATE TABLE c (id int); ALTER TABLE c ADD CONSTRAINT k CHECK (ok(id)) NOT VALID
-- during: INSERT INTO c VALUES (-1)
CREATE OR REPLACE FUNCTION ok(int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS 'BEGIN RETURN $1 > 0; END'; ALTER TABLE c VALIDATE CONSTRAINT k
ALTER TABLE tags ADD extra int

-- upsert a row that a writer has deleted
-- compare: SELECT k, token = 'old' FROM copy
-- before: CREATE TABLE copy (id serial PRIMARY KEY, k int UNIQUE, v int, token text DEFAULT gen_random_uuid())
-- before: CREATE TABLE source AS SELECT id FROM users; INSERT INTO copy (k, v, token) SELECT id, 0, 'old' FROM source
-- during: DELETE FROM copy WHERE k = 5
CREATE TABLE unrelated (); INSERT INTO copy (k, v) SELECT id, id FROM source ON CONFLICT (k) DO UPDATE SET v = excluded.v
ALTER TABLE tags ADD extra int

-- select distinct values by a condition that fails for rows outside its key range
-- before: CREATE TABLE f (id int PRIMARY KEY, total int, qty int, g int NOT NULL); INSERT INTO f SELECT i, 0, 0, i % 8 FROM generate_series(1, 3000) i
-- before: INSERT INTO f VALUES (5000, 500, 1, 5); ANALYZE f
-- during: INSERT INTO f VALUES (6000, 1, 1, 6)
CREATE TABLE unrelated (); CREATE TABLE groups AS SELECT DISTINCT g FROM f WHERE (total / qty > 100 AND id = 5000) OR id = 6000
ALTER TABLE tags ADD extra int

-- test the existence of a row that a writer makes invalid
-- error: 22P02
-- before: CREATE TABLE flags (id int PRIMARY KEY, v text); INSERT INTO flags VALUES (1, '1'); CREATE TABLE kept AS SELECT id FROM tags
-- during: UPDATE flags SET v = 'off'
CREATE TABLE unrelated (); DELETE FROM kept WHERE EXISTS (SELECT FROM flags WHERE v::int = 1)
ALTER TABLE tags ADD extra int

-- join by a function that raises an error for the rows that a condition excludes
-- before: CREATE FUNCTION parse(s text) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$BEGIN IF s = 't1' THEN RAISE 'bad'; END IF; RETURN substr(s, 2); END$$
CREATE TABLE unrelated (); UPDATE tags SET owner = CASE WHEN name <> 't1' THEN (SELECT age FROM users WHERE id = parse(name)) END

-- skip conflicts beside a computed key, and join by a validated cast
-- compare: SELECT email, (SELECT sum(age) FROM users) FROM emails
CREATE TABLE emails (id text PRIMARY KEY DEFAULT 'u' || gen_random_uuid(), email text UNIQUE)
INSERT INTO emails (email) SELECT email FROM users ON CONFLICT DO NOTHING
UPDATE users SET age = 0 WHERE id NOT IN (SELECT substr(name, 2)::int FROM tags WHERE pg_input_is_valid(substr(name, 2), 'int'))
