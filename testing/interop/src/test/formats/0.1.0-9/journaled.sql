-- The records after the checkpoint.
INSERT INTO rekeyed VALUES (2);
UPDATE returned SET id = 1;
UPDATE adopted SET n = 2 WHERE id > 1 /*tarn ONLINE */;
