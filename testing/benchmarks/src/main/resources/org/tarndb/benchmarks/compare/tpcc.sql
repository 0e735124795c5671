-- The schema of the TPC-C-style workload, followed by one query per consistency condition of clause 3.3.2 of the
-- specification. Each query returns the violations. Condition 11 holds only before the first delivery.
CREATE TABLE warehouse (w_id INT, w_name VARCHAR(10), w_address VARCHAR(71), w_tax NUMERIC(4, 4),
    w_ytd NUMERIC(14, 2), PRIMARY KEY (w_id));
CREATE TABLE district (d_w_id INT, d_id INT, d_name VARCHAR(10), d_address VARCHAR(71), d_tax NUMERIC(4, 4),
    d_ytd NUMERIC(14, 2), d_next_o_id INT, PRIMARY KEY (d_w_id, d_id));
CREATE TABLE customer (c_w_id INT, c_d_id INT, c_id INT, c_first VARCHAR(16), c_last VARCHAR(16),
    c_address VARCHAR(87), c_since TIMESTAMP, c_credit VARCHAR(2), c_discount NUMERIC(4, 4), c_balance NUMERIC(12, 2),
    c_ytd_payment NUMERIC(12, 2), c_payment_cnt INT, c_delivery_cnt INT, c_data VARCHAR(500),
    PRIMARY KEY (c_w_id, c_d_id, c_id));
CREATE INDEX customer_name ON customer (c_w_id, c_d_id, c_last, c_first);
CREATE TABLE history (h_c_w_id INT, h_c_d_id INT, h_c_id INT, h_w_id INT, h_d_id INT, h_date TIMESTAMP,
    h_amount NUMERIC(6, 2), h_data VARCHAR(24));
CREATE TABLE orders (o_w_id INT, o_d_id INT, o_id INT, o_c_id INT, o_entry_d TIMESTAMP, o_carrier_id INT,
    o_ol_cnt INT, o_all_local INT, PRIMARY KEY (o_w_id, o_d_id, o_id));
CREATE INDEX orders_customer ON orders (o_w_id, o_d_id, o_c_id, o_id);
CREATE TABLE new_order (no_w_id INT, no_d_id INT, no_o_id INT, PRIMARY KEY (no_w_id, no_d_id, no_o_id));
CREATE TABLE order_line (ol_w_id INT, ol_d_id INT, ol_o_id INT, ol_number INT, ol_i_id INT, ol_supply_w_id INT,
    ol_delivery_d TIMESTAMP, ol_quantity INT, ol_amount NUMERIC(6, 2), ol_dist_info VARCHAR(24),
    PRIMARY KEY (ol_w_id, ol_d_id, ol_o_id, ol_number));
CREATE TABLE item (i_id INT, i_name VARCHAR(24), i_price NUMERIC(5, 2), i_data VARCHAR(50), PRIMARY KEY (i_id));
CREATE TABLE stock (s_w_id INT, s_i_id INT, s_quantity INT, s_dist_info VARCHAR(240), s_ytd INT, s_order_cnt INT,
    s_remote_cnt INT, s_data VARCHAR(50), PRIMARY KEY (s_w_id, s_i_id));

SELECT 1 FROM warehouse WHERE abs(w_ytd - (SELECT sum(d_ytd) FROM district WHERE d_w_id = w_id)) > 0.005;
SELECT 2 FROM district
    WHERE d_next_o_id - 1 <> (SELECT max(o_id) FROM orders WHERE o_w_id = d_w_id AND o_d_id = d_id)
    OR d_next_o_id - 1 <> (SELECT max(no_o_id) FROM new_order WHERE no_w_id = d_w_id AND no_d_id = d_id);
SELECT 3 FROM new_order GROUP BY no_w_id, no_d_id HAVING max(no_o_id) - min(no_o_id) + 1 <> count(*);
SELECT 4 FROM (SELECT o_w_id w, o_d_id d, o_ol_cnt n FROM orders
    UNION ALL SELECT ol_w_id, ol_d_id, -1 FROM order_line) t GROUP BY w, d HAVING sum(n) <> 0;
SELECT 5 FROM (SELECT o_w_id w, o_d_id d, o_id o, 1 n FROM orders WHERE o_carrier_id IS NULL
    UNION ALL SELECT no_w_id, no_d_id, no_o_id, -1 FROM new_order) t GROUP BY w, d, o HAVING sum(n) <> 0;
SELECT 6 FROM (SELECT o_w_id w, o_d_id d, o_id o, o_ol_cnt n FROM orders
    UNION ALL SELECT ol_w_id, ol_d_id, ol_o_id, -1 FROM order_line) t GROUP BY w, d, o HAVING sum(n) <> 0;
SELECT 7 FROM order_line JOIN orders ON o_w_id = ol_w_id AND o_d_id = ol_d_id AND o_id = ol_o_id
    WHERE (ol_delivery_d IS NULL) <> (o_carrier_id IS NULL);
SELECT 8 FROM (SELECT w_id w, w_ytd n FROM warehouse
    UNION ALL SELECT h_w_id, -h_amount FROM history) t GROUP BY w HAVING abs(sum(n)) > 0.005;
SELECT 9 FROM (SELECT d_w_id w, d_id d, d_ytd n FROM district
    UNION ALL SELECT h_w_id, h_d_id, -h_amount FROM history) t GROUP BY w, d HAVING abs(sum(n)) > 0.005;
SELECT 10 FROM (SELECT c_w_id w, c_d_id d, c_id c, c_balance n FROM customer
    UNION ALL SELECT h_c_w_id, h_c_d_id, h_c_id, h_amount FROM history
    UNION ALL SELECT o_w_id, o_d_id, o_c_id, -ol_amount
    FROM order_line JOIN orders ON o_w_id = ol_w_id AND o_d_id = ol_d_id AND o_id = ol_o_id
    WHERE ol_delivery_d IS NOT NULL) t GROUP BY w, d, c HAVING abs(sum(n)) > 0.005;
SELECT 12 FROM (SELECT c_w_id w, c_d_id d, c_id c, c_balance + c_ytd_payment n FROM customer
    UNION ALL SELECT o_w_id, o_d_id, o_c_id, -ol_amount
    FROM order_line JOIN orders ON o_w_id = ol_w_id AND o_d_id = ol_d_id AND o_id = ol_o_id
    WHERE ol_delivery_d IS NOT NULL) t GROUP BY w, d, c HAVING abs(sum(n)) > 0.005;
