-- The records after the checkpoint. The purge writes another one, and stays in the archive and the cluster's log.
/*tarn SELECT tarn_purge_restore_points(id) FROM information_schema.tarn_migrations WHERE application_name = 'harmless' */;
/*tarn SET online_ddl = prefer */;
SET application_name = 'journaled';
ALTER TABLE reused DROP b, ADD b text /*tarn POSITION 2 */;
SET application_name = 'adopted';
UPDATE adopted SET n = 2 WHERE id > 1 /*tarn ONLINE */;
/*tarn SET online_ddl = off */;
RESET application_name;
INSERT INTO reused (id, b) VALUES (2, 'new b');
