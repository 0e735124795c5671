--liquibase formatted sql
--changeset test:1 runInTransaction:false
CREATE TABLE kept (id integer);
CREATE INDEX ON kept (id) ONLINE;
--changeset test:2
CREATE UNIQUE INDEX CONCURRENTLY ON kept (id);
REINDEX TABLE kept ONLINE;
--changeset test:3
CREATE TABLE undone (id integer);
CREATE INDEX ON undone (id) ONLINE;
