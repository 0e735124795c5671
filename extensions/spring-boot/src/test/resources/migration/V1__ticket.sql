CREATE TABLE ticket (id bigserial PRIMARY KEY, code text);
INSERT INTO ticket (code) VALUES ('migrated');
