-- A record without a value is a null row.
CREATE TABLE t (id int);
CREATE TABLE audit (before jsonb);
CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN
    IF tg_op <> 'INSERT' THEN r := old; END IF; --
    INSERT INTO audit VALUES (to_jsonb(r)); --
    RETURN NULL; --
END $$;
CREATE TRIGGER log AFTER INSERT OR DELETE ON t FOR EACH ROW EXECUTE FUNCTION log();
INSERT INTO t VALUES (1);
--> COUNT 1
SELECT before FROM audit;
--> NULL
CREATE FUNCTION unassigned() RETURNS t LANGUAGE plpgsql AS $$ DECLARE r record; q record; v t; BEGIN
    q := r; --
    v := q; --
    ASSERT r IS NULL AND q IS NULL AND v IS NULL AND r::text IS NULL AND row_to_json(r) IS NULL; --
    RETURN r; --
END $$;
SELECT unassigned() IS NULL;
--> true
-- A parameter takes the fields of each assigned row.
CREATE FUNCTION replaced(r record) RETURNS text LANGUAGE plpgsql AS $$ DECLARE first text := to_json(r); BEGIN
    SELECT 7 AS x, 8 AS y INTO r; --
    RETURN first || to_json(r); --
END $$;
SELECT replaced(ROW(n)) FROM generate_series(1, 2) n;
--> {"f1":1}{"x":7,"y":8}
--> {"f1":2}{"x":7,"y":8}
-- An unassigned record can be compared and combined with a row, and an INOUT record can be changed.
CREATE PROCEDURE renumber(INOUT r record) LANGUAGE plpgsql AS 'BEGIN r.id := 7; END';
DO $$ DECLARE previous record; r record; BEGIN
    SELECT * INTO r FROM t; --
    ASSERT r IS DISTINCT FROM previous; --
    previous := coalesce(previous, r); --
    CALL renumber(previous); --
    ASSERT previous.id = 7; --
END $$;
CREATE PROCEDURE capitalize(INOUT r record) LANGUAGE plpgsql AS 'BEGIN SELECT upper(r.s) AS s INTO r; END';
DO $$ DECLARE r record; BEGIN SELECT 'a'::varchar(9) AS s INTO r; CALL capitalize(r); ASSERT r.s = 'A'; END $$;

-- A field of type record takes the shape of the row that is assigned to it.
CREATE FUNCTION reshaped() RETURNS SETOF text LANGUAGE plpgsql AS $$ DECLARE r record; BEGIN SELECT ROW(1, 2) AS f, ARRAY[ROW(1)] AS a INTO r; r.f := ROW(4, 5, 6); RETURN NEXT r::text; r.f := ROW('x'::text); r.a := ARRAY[ROW(1.5, 2)]; RETURN NEXT r::text; SELECT 7 AS n INTO r; r.n := 8.2; RETURN NEXT r::text; END $$;
SELECT reshaped();
--> ("(4,5,6)","{(1)}")
--> ("(x)","{""(1.5,2)""}")
--> (8)
