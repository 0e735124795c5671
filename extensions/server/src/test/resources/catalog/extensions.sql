CREATE EXTENSION citext;
CREATE EXTENSION hstore;
CREATE EXTENSION pg_trgm SCHEMA "Odd Schema";
CREATE TABLE extended (
    email citext DEFAULT 'A' CHECK (email <> 'B' AND email IN ('a', 'c')), attributes hstore CHECK (attributes -> 'a' <> ''),
    title text CHECK ("Odd Schema".similarity(title, 'x') < 1)
);
CREATE INDEX ON extended USING gin (title "Odd Schema".gin_trgm_ops);
CREATE INDEX ON extended (email);
INSERT INTO extended VALUES ('C', 'a=>1', 'title');
