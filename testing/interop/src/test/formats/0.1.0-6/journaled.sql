-- The records after the checkpoint.
/*tarn SET online_ddl = prefer */;
SET application_name = 'journaled';
ALTER TABLE streamed ALTER n TYPE text USING 'n' || id /*tarn ONLINE */;
SET application_name = 'rolled back';
BEGIN;
DROP TABLE streamed;
ROLLBACK;
SET application_name = 'released';
COMMENT ON TABLE streamed IS 'released';
SET application_name = 'erased';
COMMENT ON TABLE streamed IS 'erased';
/*tarn SET online_ddl = off */;
RESET application_name;
/*tarn SELECT tarn_purge_restore_points(id, application_name = 'erased') FROM information_schema.tarn_migrations
    WHERE application_name IN ('released', 'erased') */;
-- A purge writes a checkpoint.
/*tarn SET online_ddl = prefer */;
SET application_name = 'truncated';
TRUNCATE streamed;
SET application_name = 'aborted';
BEGIN;
DROP TABLE streamed;
ROLLBACK;
/*tarn SET online_ddl = off */;
RESET application_name;
