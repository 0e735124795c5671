-- The results must be the same as those of a new database. PostgreSQL states those of Tarn's own features.
/*tarn ALTER JOB indexed_id SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB indexed_id WAIT */;
SELECT sum(n) FROM adopted;
SELECT * FROM rekeyed ORDER BY id;
/*tarn CREATE FUNCTION changed_keys() RETURNS text LANGUAGE plpgsql AS $$
DECLARE detail text; BEGIN
    PERFORM tarn_undo_check_keys(id, 'public.rekeyed', 'damaged')
        FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed'; RETURN 'none'; EXCEPTION
    WHEN object_not_in_prerequisite_state THEN GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL; RETURN detail; END
$$ */;
/*tarn SELECT changed_keys() */;
/*postgresql SELECT 'The rows include (id)=(1) -> (id)=(11), (id)=(2) -> (id)=(12).' */;
