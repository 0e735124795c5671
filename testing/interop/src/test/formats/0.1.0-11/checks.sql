-- The results must be the same as those of a new database. PostgreSQL states those of Tarn's own features.
/*tarn ALTER JOB indexed_id SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB indexed_id WAIT */;
SELECT sum(n) FROM adopted;
/*tarn SELECT tarn_undo(id) LIKE '%SET n = b.n%' AND tarn_undo(id) NOT LIKE '%''all''%' AS restores
    FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed' */;
/*postgresql SELECT true AS restores */;
