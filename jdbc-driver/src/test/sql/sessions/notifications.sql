LISTEN a;
LISTEN "B";
LISTEN a;
SELECT pg_listening_channels();
--> B
--> a
BEGIN;
UNLISTEN a;
SAVEPOINT s;
LISTEN c;
SELECT * FROM pg_listening_channels();
--> B
--> a
ROLLBACK TO s;
LISTEN d;
COMMIT;
SELECT * FROM pg_listening_channels();
--> B
--> d
BEGIN READ ONLY;
UNLISTEN *;
NOTIFY other;
ROLLBACK;
SELECT count(*) FROM pg_listening_channels();
--> 2
UNLISTEN *;
SELECT count(*) FROM pg_listening_channels();
--> 0
SELECT pg_notify('a', NULL), pg_notify('a', repeat('x', 7999));
--> ''|''
SELECT pg_notify('a', repeat('é', 4000));
--> ERROR 22023
SELECT pg_notify(NULL, 'x');
--> ERROR 22023
SELECT pg_notify(repeat('x', 64), 'x');
--> ERROR 22023
SELECT pg_notification_queue_usage();
--> 0.0
