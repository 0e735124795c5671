-- xid8, pg_snapshot, txid_snapshot and their functions.
SELECT '017'::xid8, ' 0x1F '::xid8, '+7'::xid8, '-2'::xid8, '18446744073709551615'::xid8, '4294967301'::xid8::xid;
--> 15|31|7|18446744073709551614|18446744073709551615|5
SELECT '18446744073709551616'::xid8;
--> ERROR 22003
SELECT '7 x'::xid8;
--> ERROR 22P02
SELECT 7::xid8;
--> ERROR 42846
SELECT '7'::xid8::bigint;
--> ERROR 42846
SELECT '7'::xid8 = 7;
--> ERROR 42883
SELECT '7'::xid8 + '1';
--> ERROR 42883
CREATE TABLE ids (tx xid8 PRIMARY KEY, earlier xid8[], seen pg_snapshot, old txid_snapshot);
CREATE INDEX ON ids USING hash (tx);
INSERT INTO ids VALUES ('0', '{}', '5:5:', '5:5:'), ('9', '{1,-1}', '5:9:5,7,7', '5:9:8,'), ('10', NULL, NULL, NULL),
    ('9223372036854775808', NULL, '1:9223372036854775809:9223372036854775808', NULL), ('-1', NULL, NULL, NULL);
--> COUNT 5
-- @reopen
SELECT * FROM ids ORDER BY tx DESC;
--> 18446744073709551615|NULL|NULL|NULL
--> 9223372036854775808|NULL|1:9223372036854775809:9223372036854775808|NULL
--> 10|NULL|NULL|NULL
--> 9|{1,18446744073709551615}|5:9:5,7|5:9:8
--> 0|{}|5:5:|5:5:
SELECT tx FROM ids WHERE tx > '9' AND tx < '-1' ORDER BY tx;
--> 10
--> 9223372036854775808
SELECT min(tx), max(tx), count(DISTINCT tx), xid8cmp(min(tx), max(tx)), greatest('3'::xid8, '-3') FROM ids;
--> 0|18446744073709551615|5|-1|18446744073709551613
SELECT sum(tx) FROM ids;
--> ERROR 42883
SELECT to_jsonb(ids) FROM ids WHERE tx = '9';
--> {"tx": "9", "old": "5:9:8", "seen": "5:9:5,7", "earlier": ["1", "18446744073709551615"]}
SELECT pg_snapshot_xmin(seen), pg_snapshot_xmax(seen), pg_snapshot_xip(seen) FROM ids ORDER BY 1, 3;
--> 1|9223372036854775809|9223372036854775808
--> 5|9|5
--> 5|9|7
SELECT txid_snapshot_xmin(old), txid_snapshot_xmax(old), txid_snapshot_xip(old) FROM ids;
--> 5|9|8
SELECT n, pg_visible_in_snapshot(n::text::xid8, '5:9:5,7'), txid_visible_in_snapshot(n, '5:9:5,7')
FROM (VALUES (-1), (4), (5), (6), (7), (8), (9)) v (n) ORDER BY n;
--> -1|false|false
--> 4|true|true
--> 5|false|false
--> 6|true|true
--> 7|false|false
--> 8|true|true
--> 9|false|false
SELECT s, pg_input_is_valid(s, 'pg_snapshot')
FROM unnest(ARRAY['', '5:9', '9:5:', '0:5:', '5:9:4', '5:9:9', '5:9:7,6', '5:9:,', '5:9:6,,7', '5:9:6:', ' 5: 9: 6', '5 :9:']) s;
-->  5: 9: 6|true
--> ''|false
--> 0:5:|false
--> 5 :9:|false
--> 5:9:,|false
--> 5:9:4|false
--> 5:9:6,,7|false
--> 5:9:6:|false
--> 5:9:7,6|false
--> 5:9:9|false
--> 5:9|false
--> 9:5:|false
SELECT seen = seen FROM ids;
--> ERROR 42883
SELECT seen FROM ids ORDER BY seen;
--> ERROR 42883
CREATE INDEX ON ids (seen);
--> ERROR 42704
SELECT seen::txid_snapshot FROM ids;
--> ERROR 42846
SELECT typname, typlen, typbyval, typcategory, typalign, typstorage, typinput, typsend FROM pg_type
WHERE oid IN (5069, 271, 5038, 5039, 2970, 2949);
--> _pg_snapshot|-1|false|A|d|x|array_in|array_send
--> _txid_snapshot|-1|false|A|d|x|array_in|array_send
--> _xid8|-1|false|A|d|x|array_in|array_send
--> pg_snapshot|-1|false|U|d|x|pg_snapshot_in|pg_snapshot_send
--> txid_snapshot|-1|false|U|d|x|txid_snapshot_in|txid_snapshot_send
--> xid8|8|true|U|d|p|xid8in|xid8send
-- A query has one ID, and a transaction has none until it writes or asks.
SELECT count(DISTINCT (pg_current_xact_id(), txid_current())::text), bool_and(pg_current_xact_id()::text = txid_current()::text)
FROM generate_series(1, 5000);
--> 1|true
SELECT pg_current_xact_id_if_assigned(), txid_current_if_assigned();
--> NULL|NULL
BEGIN;
SELECT pg_current_xact_id_if_assigned() FROM ids WHERE tx = '0';
--> NULL
DELETE FROM ids;
--> COUNT 5
SELECT pg_current_xact_id_if_assigned() IS NOT NULL;
--> true
INSERT INTO ids VALUES (pg_current_xact_id_if_assigned(), NULL, pg_current_snapshot(), txid_current_snapshot());
--> COUNT 1
SELECT tx = pg_current_xact_id(), pg_xact_status(tx), tx >= pg_snapshot_xmin(seen), seen::text = old::text FROM ids;
--> true|in progress|true|true
COMMIT;
SELECT pg_xact_status(tx), pg_visible_in_snapshot(tx, pg_current_snapshot()), pg_visible_in_snapshot(tx, seen) FROM ids;
--> committed|true|false
CREATE INDEX ON ids ((pg_current_snapshot()::text));
--> ERROR 42P17
ALTER TABLE ids ADD added xid8 NOT NULL DEFAULT pg_current_xact_id();
SELECT added > tx, pg_xact_status(added) FROM ids;
--> true|committed
