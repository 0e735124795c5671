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
CREATE EXTENSION btree_gist;
CREATE TABLE booking (
    room int, hours int4range, first date, last date, place point,
    EXCLUDE USING gist (hours WITH &&, room WITH =) WHERE (room > 0) DEFERRABLE,
    EXCLUDE USING gist (daterange(first, last, '[]') WITH &&)
);
INSERT INTO booking VALUES (1, '[8,9)', '2024-01-01', '2024-01-02', '(1.5,2)');
