-- The results must be the same as those of a new database. PostgreSQL states those of Tarn's own features.
/*tarn ALTER JOB indexed_id SET (max_rows_per_second = DEFAULT) */;
/*tarn ALTER JOB indexed_id WAIT */;
SELECT count(*) FROM streamed;
SELECT sum(n) FROM adopted;
/*tarn SELECT application_name, outcome, cardinality(statements), restore_point_until IS NOT NULL
    FROM information_schema.tarn_migrations
    WHERE application_name IN ('checkpointed', 'job', 'journaled', 'rolled back', 'released', 'erased', 'truncated', 'aborted') */;
/*postgresql VALUES ('checkpointed', 'committed', 6, true), ('job', 'committed', 1, true), ('journaled', 'committed', 1, true),
    ('rolled back', 'rolled back', 2, false), ('released', 'committed', 1, false), ('erased', 'committed', 0, false),
    ('truncated', 'committed', 1, true), ('aborted', 'rolled back', 2, false) */;
/*tarn SELECT id, n, length(s) FROM streamed
    AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed') */;
/*postgresql VALUES (1, 1, 1), (2, 2, 40000) */;
/*tarn SELECT * FROM streamed
    AS OF CSN (SELECT csn_after FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed') */;
/*postgresql VALUES (1, 0), (2, 0) */;
/*tarn SELECT id, feeling::text FROM gone
    AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations WHERE application_name = 'checkpointed') */;
/*postgresql VALUES (1, 'sad'), (2, 'happy') */;
/*tarn SELECT * FROM streamed
    AS OF CSN (SELECT csn_before FROM information_schema.tarn_migrations WHERE application_name = 'truncated') */;
/*postgresql VALUES (1, 'n1'), (2, 'n2') */;
