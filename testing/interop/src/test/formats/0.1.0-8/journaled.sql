-- The records after the checkpoint.
UPDATE rekeyed SET id = 12 WHERE id = 2;
UPDATE adopted SET n = 2 WHERE id > 1 /*tarn ONLINE */;
