-- The schema and the patterns of "tarn bench compare --suite patterns". Patterns.java describes the format.
-- The table "numbers" holds 1 to the number of orders, each with a timestamp one minute after the previous one.

/* SQLITE */ PRAGMA foreign_keys = ON;
/* SQLITE */ PRAGMA case_sensitive_like = ON;

CREATE TABLE category (id KEY_TYPE PRIMARY KEY, parent_id BIGINT, name VARCHAR(40) NOT NULL);
INSERT INTO category SELECT n, nullif(n / 5, 0), 'Category ' || n FROM numbers WHERE n <= 200;
CREATE INDEX category_parent ON category (parent_id);

CREATE TABLE customer (id KEY_TYPE PRIMARY KEY, tenant_id BIGINT NOT NULL, email VARCHAR(80) NOT NULL,
    phone VARCHAR(20), last_name VARCHAR(40) NOT NULL, first_name VARCHAR(40) NOT NULL, country VARCHAR(10) NOT NULL,
    active BOOLEAN NOT NULL, referrer_id BIGINT, expires TIMESTAMP NOT NULL, deleted TIMESTAMP);
INSERT INTO customer SELECT n, (n + 49) / 50, 'user' || n || '@example.com', '555-' || n, 'Last' || (n / 5) || 'son',
    'First' || (n % 97), 'C' || (n % 20), n % 10 > 0, nullif(n / 3, 0), moment, CASE WHEN n % 25 = 0 THEN moment END
    FROM numbers WHERE n <= CUSTOMERS;
UPDATE customer SET expires = '2999-01-01T00:00:01' WHERE id <= 10;
CREATE UNIQUE INDEX customer_email ON customer (email);
CREATE INDEX customer_phone ON customer (phone);
CREATE INDEX customer_name ON customer (last_name, first_name);
CREATE INDEX customer_tenant ON customer (tenant_id);
CREATE INDEX customer_country ON customer (country, last_name);
CREATE INDEX customer_referrer ON customer (referrer_id);
CREATE INDEX customer_expires ON customer (expires);
/* TARN SQLITE */ CREATE INDEX customer_upper_email ON customer (upper(email));
/* TARN SQLITE */ CREATE INDEX customer_deleted ON customer (deleted) WHERE deleted IS NOT NULL;

CREATE TABLE product (id KEY_TYPE PRIMARY KEY, category_id BIGINT NOT NULL, name VARCHAR(40) NOT NULL,
    price DECIMAL(10, 2) NOT NULL, stock INTEGER NOT NULL);
INSERT INTO product SELECT n, 1 + n % 200, 'Product ' || n, n * 7919 % 100000 * 0.01, n % 50
    FROM numbers WHERE n <= PRODUCTS;
CREATE INDEX product_category ON product (category_id);
CREATE INDEX product_price ON product (price);

CREATE TABLE tag (id KEY_TYPE PRIMARY KEY, name VARCHAR(40) NOT NULL UNIQUE);
INSERT INTO tag SELECT n, 'tag' || n FROM numbers WHERE n <= PRODUCTS;
CREATE TABLE product_tag (product_id BIGINT NOT NULL, tag_id BIGINT NOT NULL, PRIMARY KEY (product_id, tag_id));
INSERT INTO product_tag SELECT (n + 3) / 4, 1 + n * 7 % PRODUCTS FROM numbers WHERE n <= 4 * PRODUCTS;
CREATE INDEX product_tag_tag ON product_tag (tag_id);

CREATE TABLE orders (id KEY_TYPE PRIMARY KEY, customer_id BIGINT NOT NULL REFERENCES customer (id),
    status VARCHAR(10) NOT NULL, created TIMESTAMP NOT NULL, shipped TIMESTAMP, total DECIMAL(10, 2) NOT NULL,
    version INTEGER NOT NULL, note VARCHAR(100));
INSERT INTO orders SELECT n, 1 + n * 7919 % (CUSTOMERS - 10),
    CASE WHEN n % (ORDERS / 20) = 0 THEN 'open' WHEN n % 10 = 1 THEN 'cancelled' ELSE 'shipped' END, moment,
    CASE WHEN n % (ORDERS / 20) > 0 THEN moment END, n * 104729 % 50000 * 0.01, 0, 'Leave order ' || n || ' at the door'
    FROM numbers;
CREATE INDEX orders_customer ON orders (customer_id, created);
CREATE INDEX orders_created ON orders (created);
CREATE INDEX orders_status ON orders (status, created);
CREATE INDEX orders_shipped ON orders (shipped);

CREATE TABLE line (id KEY_TYPE PRIMARY KEY, order_id BIGINT NOT NULL REFERENCES orders (id) ON DELETE CASCADE,
    product_id BIGINT NOT NULL, quantity INTEGER NOT NULL);
INSERT INTO line SELECT 2 * n - 1, n, 1 + n * 31 % PRODUCTS, 1 + n % 5 FROM numbers;
INSERT INTO line SELECT 2 * n, n, 1 + n * 37 % PRODUCTS, 1 + n % 3 FROM numbers WHERE n % 2 = 0;
CREATE INDEX line_order ON line (order_id);
CREATE INDEX line_product ON line (product_id);

CREATE TABLE remark (id KEY_TYPE PRIMARY KEY, owner_type VARCHAR(20) NOT NULL, owner_id BIGINT NOT NULL,
    body VARCHAR(100) NOT NULL);
INSERT INTO remark SELECT n, CASE WHEN n % 2 = 0 THEN 'Order' ELSE 'Customer' END, 1 + n / 2, 'Remark ' || n
    FROM numbers WHERE n <= 2 * CUSTOMERS;
CREATE INDEX remark_owner ON remark (owner_type, owner_id);

CREATE TABLE payment (id KEY_TYPE PRIMARY KEY, customer_id BIGINT NOT NULL, amount INTEGER NOT NULL);
INSERT INTO payment SELECT n, 1 + n * 13 % CUSTOMERS, n % 1000 FROM numbers WHERE n <= CUSTOMERS;
CREATE INDEX payment_customer ON payment (customer_id);
CREATE TABLE card_payment (id KEY_TYPE PRIMARY KEY, card VARCHAR(20) NOT NULL);
INSERT INTO card_payment SELECT id, 'card' || id FROM payment WHERE id % 2 = 0;
CREATE TABLE bank_payment (id KEY_TYPE PRIMARY KEY, iban VARCHAR(20) NOT NULL);
INSERT INTO bank_payment SELECT id, 'iban' || id FROM payment WHERE id % 2 = 1;

CREATE TABLE job (id KEY_TYPE PRIMARY KEY, state VARCHAR(10) NOT NULL, payload VARCHAR(40) NOT NULL);
INSERT INTO job SELECT n, 'ready', 'Job ' || n FROM numbers WHERE n <= 2 * CUSTOMERS;
CREATE INDEX job_state ON job (state, id);
CREATE TABLE outbox (id KEY_TYPE PRIMARY KEY, payload VARCHAR(40) NOT NULL);
INSERT INTO outbox SELECT id, payload FROM job;
CREATE TABLE login (id KEY_TYPE PRIMARY KEY, token VARCHAR(40) NOT NULL);
INSERT INTO login SELECT id, payload FROM job;

CREATE VIEW customer_spend AS
    SELECT customer_id, count(*) AS order_count, sum(total) AS spend FROM orders GROUP BY customer_id;
CREATE VIEW order_summary AS
    SELECT o.id, o.created, o.total, c.email FROM orders o JOIN customer c ON c.id = o.customer_id;
CREATE VIEW ranked_order AS SELECT id, customer_id, note,
    row_number() OVER (PARTITION BY customer_id ORDER BY created DESC) AS place FROM orders;
CREATE VIEW activity AS SELECT 'order' AS kind, id, customer_id FROM orders
    UNION ALL SELECT 'payment', id, customer_id FROM payment;

DROP TABLE numbers;
/* TARN H2 */ CHECKPOINT;
UPDATE job SET state = 'done' WHERE id <= 2 * CUSTOMERS - 100;
DELETE FROM outbox WHERE id <= 2 * CUSTOMERS - 100;
DELETE FROM login WHERE id % (CUSTOMERS / 50) > 0;
ANALYZE;

-- Lookups: find, findBy, exists? and filter()

-- pattern: find by id
SELECT c.id, c.email, c.phone, c.last_name, c.active, c.expires FROM customer c WHERE c.id = :customer;
-- pattern: find by unique column
SELECT customer.* FROM customer WHERE customer.email = :email LIMIT :1;
-- pattern: find all by id
SELECT o.id, o.note FROM orders o WHERE o.id IN (:order, :order, :order, :order, :order, :order, :order, :order);
-- pattern: find by two columns
SELECT c.id, c.email FROM customer c WHERE c.last_name = :name AND c.first_name <> 'First1';
-- pattern: find ignoring case
/* TARN SQLITE */ SELECT c.id, c.phone FROM customer c WHERE upper(c.email) = upper(:email);
-- pattern: exists by column
SELECT 1 AS one FROM orders WHERE orders.customer_id = :customer LIMIT 1;
-- pattern: uniqueness validation
SELECT 1 AS one FROM customer WHERE customer.email = :email AND customer.id <> :customer LIMIT :1;
-- pattern: first by foreign key
SELECT orders.* FROM orders WHERE orders.customer_id = :customer ORDER BY orders.id ASC LIMIT :1;
-- pattern: polymorphic association
SELECT remark.* FROM remark WHERE remark.owner_type = 'Order' AND remark.owner_id IN (:customer, :customer, :customer);
-- pattern: tenant with soft delete
SELECT c.id, c.email FROM customer c WHERE c.tenant_id = :tenant AND c.deleted IS NULL AND c.active ORDER BY c.email;
-- pattern: composite ids
SELECT t.product_id, t.tag_id FROM product_tag t
    WHERE (t.product_id, t.tag_id) IN ((:product, :product), (:1, :8), (:product, :product));
-- pattern: composite ids as OR
SELECT t.product_id, t.tag_id FROM product_tag t
    WHERE t.product_id = :1 AND t.tag_id = :8 OR t.product_id = :product AND t.tag_id = :product;
-- pattern: optional filter
SELECT c.id, c.email FROM customer c WHERE (CAST(:tenant AS BIGINT) IS NULL OR c.tenant_id = :same);
-- pattern: rare status
SELECT o.id, o.note FROM orders o WHERE o.status = :open;
-- pattern: is null
SELECT o.id, o.note FROM orders o WHERE o.shipped IS NULL;
-- pattern: null-safe equality
SELECT c.id, c.email FROM customer c WHERE c.referrer_id IS NOT DISTINCT FROM :customer;

-- Ranges, and the WHERE clause analysis of SQLite's optimizer overview

-- pattern: between timestamps
SELECT o.id, o.note FROM orders o WHERE o.created BETWEEN :moment AND :later;
-- pattern: after a recent timestamp
SELECT o.id, o.note FROM orders o WHERE o.created > :recent;
-- pattern: after the current time
SELECT c.id, c.email FROM customer c WHERE c.expires > CURRENT_TIMESTAMP;
-- pattern: equality and range
SELECT o.id, o.note FROM orders o WHERE o.status = 'shipped' AND o.created >= :moment AND o.created < :later;
-- pattern: IN list and range
SELECT o.id, o.note FROM orders o
    WHERE o.status IN ('open', 'cancelled') AND o.created >= :moment AND o.created < :later;
-- pattern: decimal column with integer bounds
SELECT p.id, p.name FROM product p WHERE p.price >= :20 AND p.price < :21;
-- pattern: starts with
SELECT c.id, c.email FROM customer c WHERE c.last_name LIKE :prefix ESCAPE '\';
-- pattern: contains
SELECT c.id, c.email FROM customer c WHERE upper(c.email) LIKE upper('%ser123%') ORDER BY c.id;
-- pattern: OR of one column
SELECT o.id, o.note FROM orders o WHERE o.customer_id = :customer OR o.customer_id = :customer;
-- pattern: OR of two indexes
SELECT c.id, c.last_name FROM customer c WHERE c.email = :email OR c.phone = :phone;
-- pattern: OR of a range and null
SELECT o.id, o.note FROM orders o WHERE o.shipped IS NULL OR o.shipped > :recent;
-- pattern: skip scan
SELECT r.id, r.body FROM remark r WHERE r.owner_id = :customer;
-- pattern: partial index
/* TARN SQLITE */ SELECT c.id, c.email FROM customer c WHERE c.deleted < :early;
-- pattern: choice between indexes
SELECT c.id, c.email FROM customer c WHERE c.country = 'C7' AND c.tenant_id = :tenant;

-- Ordering and pagination

-- pattern: last by id
SELECT orders.* FROM orders ORDER BY orders.id DESC LIMIT :1;
-- pattern: newest page
SELECT o.id, o.note FROM orders o ORDER BY o.created DESC LIMIT :20;
-- pattern: newest page with tiebreaker
SELECT o.id, o.note FROM orders o ORDER BY o.created DESC, o.id DESC LIMIT :20;
-- pattern: page with offset
SELECT o.id, o.note FROM orders o ORDER BY o.created LIMIT :20 OFFSET :200;
-- pattern: page of a common status
SELECT o.id, o.note FROM orders o WHERE o.status = :shipped ORDER BY o.created DESC LIMIT :20;
-- pattern: page of several statuses
SELECT o.id, o.note FROM orders o WHERE o.status IN ('shipped', 'cancelled') ORDER BY o.created DESC LIMIT :20;
-- pattern: page with a partly indexed order
SELECT c.id, c.email FROM customer c ORDER BY c.last_name, c.email DESC LIMIT :20;
-- pattern: page with an unindexed order
SELECT o.id, o.note FROM orders o ORDER BY o.total DESC, o.id LIMIT :20;
-- pattern: find in batches
SELECT orders.* FROM orders WHERE orders.id > :order ORDER BY orders.id ASC LIMIT :200;
-- pattern: keyset with a row value
SELECT o.id, o.note FROM orders o WHERE (o.created, o.id) < (:moment, :order)
    ORDER BY o.created DESC, o.id DESC LIMIT :20;
-- pattern: keyset with OR
SELECT o.id, o.note FROM orders o WHERE o.created > :moment OR o.created = :same AND o.id > :order
    ORDER BY o.created, o.id LIMIT :20;
-- pattern: distinct page
SELECT DISTINCT c.last_name FROM customer c ORDER BY c.last_name LIMIT :20;
-- pattern: distinct values of an index
SELECT DISTINCT o.status FROM orders o ORDER BY o.status;

-- Aggregates

-- pattern: count all
SELECT count(*) FROM orders;
-- pattern: count of a page query
SELECT count(o.id) FROM orders o WHERE o.status = :cancelled;
-- pattern: count of a limited subquery
SELECT count(*) FROM (SELECT 1 AS one FROM orders WHERE orders.status = :shipped LIMIT :20) subquery_for_count;
-- pattern: count distinct with a join
SELECT count(DISTINCT c.id) FROM customer c LEFT JOIN orders o ON o.customer_id = c.id WHERE c.tenant_id = :tenant;
-- pattern: maximum
SELECT max(o.created) FROM orders o;
-- pattern: minimum and maximum
SELECT min(o.id), max(o.id) FROM orders o;
-- pattern: maximum within a prefix
SELECT max(o.created) FROM orders o WHERE o.status = :shipped;
-- pattern: sum of a range
SELECT o.status, count(*), sum(o.total) FROM orders o WHERE o.created BETWEEN :moment AND :later GROUP BY o.status;
-- pattern: group by status
SELECT o.status, count(*), sum(o.total) FROM orders o GROUP BY o.status;
-- pattern: first groups
SELECT o.customer_id, count(*) FROM orders o GROUP BY o.customer_id ORDER BY o.customer_id LIMIT :20;
-- pattern: annotate a page with counts
SELECT c.id, c.email, count(o.id) FROM customer c LEFT OUTER JOIN orders o ON (c.id = o.customer_id)
    GROUP BY c.id, c.email ORDER BY c.id LIMIT 20;
-- pattern: best customers
SELECT c.id, c.email, count(*) AS order_count FROM customer c JOIN orders o ON o.customer_id = c.id
    WHERE o.total > 400 GROUP BY c.id, c.email ORDER BY order_count DESC, c.id LIMIT 10;

-- Joins: fetch joins, select_related, includes and inheritance

-- pattern: fetch a collection
SELECT o.id, o.note, l.id, l.quantity, p.name FROM orders o LEFT JOIN line l ON o.id = l.order_id
    LEFT JOIN product p ON p.id = l.product_id WHERE o.id = :order;
-- pattern: fetch five tables
SELECT c.email, o.note, l.quantity, p.name, g.name FROM line l JOIN orders o ON o.id = l.order_id
    JOIN customer c ON c.id = o.customer_id JOIN product p ON p.id = l.product_id
    JOIN category g ON g.id = p.category_id WHERE c.email = :email;
-- pattern: page with a parent
SELECT o.id, o.note, c.email FROM orders o INNER JOIN customer c ON (o.customer_id = c.id)
    ORDER BY o.created DESC LIMIT 20;
-- pattern: page with an optional parent
SELECT c.id, c.email, r.email FROM customer c LEFT OUTER JOIN customer r ON (c.referrer_id = r.id)
    ORDER BY c.email LIMIT 20;
-- pattern: filter on an outer-joined parent
SELECT o.id, o.note FROM orders o LEFT JOIN customer c ON c.id = o.customer_id WHERE c.email = :email;
-- pattern: outer join before an inner join
SELECT o.id, o.note, l.quantity FROM orders o LEFT JOIN line l ON l.order_id = o.id
    JOIN customer c ON c.id = o.customer_id WHERE c.email = :email;
-- pattern: distinct ids for eager loading
SELECT DISTINCT c.id FROM customer c LEFT OUTER JOIN orders o ON o.customer_id = c.id WHERE c.active
    ORDER BY c.id LIMIT :20;
-- pattern: unused outer join
SELECT count(o.id) FROM orders o LEFT JOIN customer c ON c.id = o.customer_id WHERE o.status = :cancelled;
-- pattern: many to many
SELECT p.id, p.name FROM product p INNER JOIN product_tag pt ON (p.id = pt.product_id)
    INNER JOIN tag t ON (pt.tag_id = t.id) WHERE t.name = :tag;
-- pattern: nested join of a collection
SELECT p.name, t.name FROM product p LEFT JOIN (product_tag pt JOIN tag t ON t.id = pt.tag_id)
    ON p.id = pt.product_id WHERE p.id IN (:product, :product);
-- pattern: joined inheritance
SELECT p.id, CASE WHEN c.id IS NOT NULL THEN 1 WHEN b.id IS NOT NULL THEN 2 END, p.amount, c.card, b.iban
    FROM payment p LEFT JOIN card_payment c ON p.id = c.id LEFT JOIN bank_payment b ON p.id = b.id
    WHERE p.customer_id = :customer;
-- pattern: table per class
SELECT p.amount, d.detail FROM payment p
    JOIN (SELECT id, card AS detail FROM card_payment UNION ALL SELECT id, iban FROM bank_payment) d ON d.id = p.id
    WHERE p.customer_id = :customer;
-- pattern: join with OR
SELECT r.id, r.email FROM customer c JOIN customer r ON r.id = c.referrer_id OR r.referrer_id = c.id
    WHERE c.id = :customer;
-- pattern: anti-join
SELECT c.id, c.email FROM customer c LEFT OUTER JOIN orders o ON o.customer_id = c.id WHERE o.id IS NULL;
-- pattern: join without an index
SELECT count(*) FROM product p JOIN payment y ON y.amount = p.stock WHERE p.id <= 100;
-- pattern: revenue by category
SELECT p.category_id, sum(l.quantity) FROM line l JOIN product p ON p.id = l.product_id GROUP BY p.category_id;

-- Subqueries, views and windows

-- pattern: IN subquery
SELECT l.id, l.quantity FROM line l WHERE l.order_id IN (SELECT o.id FROM orders o WHERE o.customer_id = :customer);
-- pattern: IN subquery with a limit
SELECT l.id, l.quantity FROM line l WHERE l.order_id IN (SELECT o.id FROM orders o ORDER BY o.created DESC LIMIT 10);
-- pattern: page with EXISTS
SELECT c.id, c.email FROM customer c
    WHERE EXISTS (SELECT 1 AS a FROM orders u WHERE u.customer_id = c.id AND u.total > 250 LIMIT 1)
    ORDER BY c.id LIMIT 20;
-- pattern: EXISTS with a join
SELECT c.id, c.email FROM customer c WHERE c.tenant_id = :tenant AND EXISTS
    (SELECT 1 FROM orders o JOIN line l ON l.order_id = o.id WHERE o.customer_id = c.id AND l.quantity = 5);
-- pattern: exclude with NOT IN
SELECT c.id, c.email FROM customer c WHERE c.tenant_id = :tenant
    AND NOT (c.id IN (SELECT u.customer_id FROM orders u WHERE u.status = 'open'));
-- pattern: OR with a subquery
SELECT o.id, o.note FROM orders o
    WHERE o.id = :order OR o.customer_id IN (SELECT c.id FROM customer c WHERE c.email = :email);
-- pattern: count in the select list
SELECT c.id, c.email, (SELECT count(*) FROM orders o WHERE o.customer_id = c.id) FROM customer c
    ORDER BY c.email LIMIT :20;
-- pattern: latest child in the select list
SELECT c.id, (SELECT u.note FROM orders u WHERE u.customer_id = c.id ORDER BY u.created DESC LIMIT 1)
    FROM customer c WHERE c.tenant_id = :tenant;
-- pattern: row with the maximum
SELECT o.id, o.note FROM orders o WHERE o.customer_id = :customer
    AND o.created = (SELECT max(i.created) FROM orders i WHERE i.customer_id = o.customer_id);
-- pattern: sliced prefetch
SELECT id, note FROM (SELECT o.id, o.note, row_number() OVER (PARTITION BY o.customer_id ORDER BY o.created DESC) AS n
    FROM orders o WHERE o.customer_id IN (:customer, :customer, :customer)) qualified WHERE n <= 2;
-- pattern: view with a join
SELECT s.id, s.email FROM order_summary s WHERE s.email = :email ORDER BY s.created;
-- pattern: view with groups
SELECT s.order_count, s.spend FROM customer_spend s WHERE s.customer_id = :customer;
-- pattern: join to a view with groups
SELECT c.email, s.spend FROM customer c LEFT JOIN customer_spend s ON s.customer_id = c.id WHERE c.email = :email;
-- pattern: view with a window
SELECT r.id, r.note FROM ranked_order r WHERE r.customer_id = :customer AND r.place <= 3;
-- pattern: view with a union
SELECT a.kind, a.id FROM activity a WHERE a.customer_id = :customer;
-- pattern: page of a union
SELECT id, customer_id FROM orders UNION ALL SELECT id, customer_id FROM payment ORDER BY id DESC LIMIT 20;
-- pattern: recursive descendants
WITH RECURSIVE tree (id, email) AS (SELECT id, email FROM customer WHERE id = :customer
    UNION ALL SELECT c.id, c.email FROM customer c JOIN tree t ON c.referrer_id = t.id) SELECT id, email FROM tree;

-- Writes and queues

-- pattern: optimistic update
UPDATE orders SET note = 'Changed', version = :1 WHERE id = :order AND version = 0;
-- pattern: update by foreign key
UPDATE orders SET status = :cancelled WHERE customer_id = :customer;
-- pattern: update with a subquery
UPDATE line SET quantity = quantity + 1
    WHERE id IN (SELECT l.id FROM line l JOIN orders o ON o.id = l.order_id WHERE o.customer_id = :customer);
-- pattern: delete with a cascade
DELETE FROM orders WHERE id = :order;
-- pattern: delete a range
DELETE FROM orders WHERE created BETWEEN :moment AND :later;
-- pattern: insert with children
INSERT INTO orders VALUES (:new, :customer, 'open', :moment, NULL, 10, 0, 'New');
INSERT INTO line VALUES (:new, :previous, :product, 1);
-- pattern: upsert
/* TARN SQLITE */ INSERT INTO product VALUES (:product, 1, 'New', 1, 1)
    ON CONFLICT (id) DO UPDATE SET stock = product.stock + excluded.stock;
-- pattern: insert and count, 500 times
INSERT INTO category VALUES (:new, NULL, 'New');
SELECT count(*) FROM category;
-- pattern: insert and find, 500 times
INSERT INTO remark VALUES (:new, 'Order', :order, 'New');
SELECT r.body FROM remark r WHERE r.owner_type = 'Order' AND r.owner_id = :order;
-- pattern: queue with a state column
INSERT INTO job VALUES (:new, 'ready', 'New');
UPDATE job SET state = 'done' WHERE id = (SELECT id FROM job WHERE state = 'ready' ORDER BY id LIMIT 1);
COMMIT;
-- pattern: queue that deletes
INSERT INTO outbox VALUES (:new, 'New');
SELECT id, payload FROM outbox ORDER BY id LIMIT 1;
DELETE FROM outbox WHERE id = (SELECT min(id) FROM outbox);
COMMIT;
-- pattern: scan after a purge
SELECT max(token) FROM login;
