-- Only a requested lock has a start of its wait. PostgreSQL sets it only shortly after the wait begins.
a: CREATE TABLE w (n int); BEGIN; LOCK w
b: INSERT INTO w VALUES (1)
--> b waits
c: SELECT granted, waitstart <= clock_timestamp() FROM pg_locks WHERE relation = 'w'::regclass ORDER BY 1
--> c: [[false, true], [true, null]]
a: COMMIT
--> b: 1
