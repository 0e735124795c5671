-- The migrations of BackfillTest. A blank line separates them, and each line is one statement.
-- "-- compare:" replaces the comparison of all tables with that of a query, because some values are volatile.
-- "-- before:" runs a statement before the migration. "-- error:" gives the SQLSTATE of a migration that fails.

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
