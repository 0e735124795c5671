CREATE TABLE note (id bigserial PRIMARY KEY, title text UNIQUE, tags text[], written timestamptz, day text);
CREATE TABLE line (note bigint REFERENCES note, note_key integer, words text);
