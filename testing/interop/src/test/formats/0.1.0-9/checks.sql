-- The results must be the same as those of a new database. PostgreSQL states those of Tarn's own features.
/*tarn ALTER JOB indexed_id SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB indexed_id WAIT */;
SELECT sum(n) FROM adopted;
SELECT * FROM rekeyed ORDER BY id;
/*tarn SELECT r.id FROM rekeyed r WHERE tarn_has_key((SELECT tarn_undo_reused_keys(id, 'public.rekeyed')
    FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed'), r.id) ORDER BY 1 */;
/*postgresql SELECT generate_series(1, 2) AS id */;
/*tarn CREATE FUNCTION replaced_parents() RETURNS text LANGUAGE plpgsql AS $$
DECLARE detail text; BEGIN
    PERFORM tarn_undo_check_keys(id, 'public.returned', 'damaged'), tarn_undo_check_keys(id, 'public.child', 'parents')
        FROM information_schema.tarn_migrations WHERE application_name = 'referencing'; RETURN 'none'; EXCEPTION
    WHEN object_not_in_prerequisite_state THEN GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL; RETURN detail; END
$$ */;
/*tarn SELECT replaced_parents() */;
/*postgresql SELECT 'The rows include (parent)=(1).' */;
/*tarn CREATE FUNCTION is_undone() RETURNS boolean LANGUAGE plpgsql AS $$ BEGIN
    PERFORM tarn_undo_start(id, '{}') FROM information_schema.tarn_migrations
        WHERE application_name = 'undone'; RETURN false; EXCEPTION
    WHEN object_not_in_prerequisite_state THEN RETURN SQLERRM LIKE '%already undone%'; END
$$ */;
/*tarn SELECT is_undone() */;
/*postgresql SELECT true */;
