-- The records after the checkpoint.
INSERT INTO streamed VALUES (1);
UPDATE adopted SET n = 2 WHERE id > 1 /*tarn ONLINE */;
