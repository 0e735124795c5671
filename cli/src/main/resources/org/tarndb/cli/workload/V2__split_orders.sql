-- Change types and add constraints.
ALTER TABLE orders
    ALTER o_orderkey TYPE bigint,
    ALTER o_totalprice TYPE numeric(15, 2),
    ALTER o_clerk SET NOT NULL,
    ADD CONSTRAINT orders_price CHECK (o_totalprice > 0);
ALTER TABLE lineitem ALTER l_orderkey TYPE bigint;

-- Add a column and fill it.
ALTER TABLE orders ADD o_lines int;
UPDATE orders
    SET o_lines = (SELECT count(*) FROM lineitem WHERE l_orderkey = o_orderkey);
ALTER TABLE orders ALTER o_lines SET NOT NULL;

-- Move a column to a new table.
CREATE TABLE order_status (
    o_orderkey bigint PRIMARY KEY
        REFERENCES orders ON UPDATE CASCADE ON DELETE CASCADE,
    o_orderstatus char(1) NOT NULL);
INSERT INTO order_status SELECT o_orderkey, o_orderstatus FROM orders;
ALTER TABLE orders DROP o_orderstatus;
