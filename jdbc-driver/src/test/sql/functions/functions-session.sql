SELECT now() = current_timestamp, now() = transaction_timestamp(), current_date = now()::date,
    localtime = localtimestamp::time;
--> true|true|true|true
BEGIN;
CREATE TABLE started (t timestamptz);
INSERT INTO started VALUES (now());
--> COUNT 1
SELECT pg_sleep(0.002), pg_sleep_for('0');
--> ''|''
SELECT t = now(), t < statement_timestamp(), t < clock_timestamp() FROM started;
--> true|true|true
COMMIT;
SELECT version() LIKE 'PostgreSQL 18%', current_schema, current_schema(), current_schemas(false),
    current_schemas(true), current_database() = current_catalog, pg_client_encoding();
--> true|public|public|{public}|{pg_catalog,public}|true|UTF8
SELECT current_setting('TimeZone'), current_setting('nosuch', true);
--> UTC|NULL
SELECT current_setting('nosuch');
--> ERROR 42704
SELECT set_config('nosuch', 'a', false);
--> ERROR 42704
SELECT set_config('app.tenant', 'a', false);
--> a
BEGIN;
SELECT set_config('app.tenant', 'b', true);
--> b
SELECT current_setting('app.tenant');
--> b
COMMIT;
SELECT set_config('app.tenant', 'c', true);
--> c
SELECT current_setting('app.tenant');
--> a
SELECT uuid_extract_version(gen_random_uuid()), uuid_extract_version(uuidv7()), uuidv7() < uuidv7(),
    uuid_extract_timestamp(uuidv4());
--> 4|7|true|NULL
SELECT uuid_extract_timestamp('C232AB00-9414-11EC-B3C8-9F6BDECED846'),
    uuid_extract_timestamp('017F22E2-79B0-7CC3-98C4-DC0C0C07398F');
--> 2022-02-22 19:22:22+00|2022-02-22 19:22:22+00
SELECT count(DISTINCT random()), count(DISTINCT gen_random_uuid()) FROM (VALUES (1), (2), (3)) v;
--> 3|3
