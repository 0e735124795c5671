-- The results must be the same as those of a new database. PostgreSQL states those of Tarn's own features.
/*tarn ALTER JOB indexed_id SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB indexed_id WAIT */;
SELECT sum(n) FROM adopted;
/*tarn SELECT * FROM reused */;
/*postgresql SELECT a, b, id FROM reused */;
/*tarn SELECT * FROM reused
    AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed') */;
/*postgresql VALUES ('old a', 'old b', 1) */;
/*tarn SELECT * FROM reused
    AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations WHERE application_name = 'journaled') */;
/*postgresql VALUES ('new a', 'old b', 1) */;
/*tarn SELECT application_name, restore_point_until IS NOT NULL FROM information_schema.tarn_migrations
    WHERE application_name IN ('harmless', 'batch', 'adopted') */;
/*postgresql VALUES ('harmless', false), ('batch', true), ('adopted', true) */;
