-- The records after the checkpoint.
INSERT INTO rekeyed VALUES (2);
UPDATE adopted SET n = 2 WHERE id > 1 /*tarn ONLINE */;
