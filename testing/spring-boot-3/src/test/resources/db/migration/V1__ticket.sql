CREATE SEQUENCE ticket_seq START 100 INCREMENT 50;
CREATE TABLE ticket (id bigint PRIMARY KEY, code text UNIQUE, sold timestamptz, tags text[]);
INSERT INTO ticket (id, code) VALUES (1, 'migrated');
