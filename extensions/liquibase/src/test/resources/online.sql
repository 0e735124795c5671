--liquibase formatted sql
--changeset shop:unique-email
CREATE UNIQUE INDEX IF NOT EXISTS customer_email ON customer (lower(email)) ONLINE;
--rollback DROP INDEX customer_email;
