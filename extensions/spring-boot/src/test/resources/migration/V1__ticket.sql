CREATE TABLE ticket (id bigserial PRIMARY KEY, code text);
INSERT INTO ticket (code) VALUES ('migrated');
CREATE SEQUENCE seat_seq INCREMENT 5;
CREATE TABLE seat (id bigint PRIMARY KEY);
