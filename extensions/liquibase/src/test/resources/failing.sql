--liquibase formatted sql
--changeset test:1
CREATE TABLE kept (id integer PRIMARY KEY);
--changeset test:2
CREATE TABLE undone (id integer);
INSERT INTO kept VALUES (1), (1);
