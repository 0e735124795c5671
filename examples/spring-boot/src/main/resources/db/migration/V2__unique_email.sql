CREATE UNIQUE INDEX IF NOT EXISTS customer_email ON customer (lower(email)) ONLINE;
