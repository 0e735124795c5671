-- A statement that finds its row by primary key evaluates its expressions for one row, without operators.
SET TIME ZONE 'Asia/Tokyo';
CREATE TABLE t (id int PRIMARY KEY, d date, ts timestamp, tz timestamptz, tm time, tt timetz, s smallint, n numeric, f real, c char(3), v text, flags text);
INSERT INTO t VALUES (1, '2099-01-01', '2030-01-01 12:00', '2030-01-01 06:00+00', '12:00', '06:00+00', 2, 2.5, 2.25, 'a', 'a ', NULL);
--> COUNT 1
DELETE FROM t WHERE id = 1 AND d < now();
DELETE FROM t WHERE id = 1 AND d < ts;
DELETE FROM t WHERE id = 1 AND ts > tz;
DELETE FROM t WHERE id = 1 AND tm > tt;
DELETE FROM t WHERE id = 1 AND s <> 2 AND 1 / (s - 2) = 0;
DELETE FROM t WHERE id = 1 AND flags = '';
UPDATE t SET flags = (d < ts)::text WHERE id = 1 RETURNING flags, d < tz, ts < tz, tm < tt, s < n, f < n, s < f, c = v;
--> false|false|true|true|true|true|true|false
UPDATE t SET s = s + id, n = n * s, f = f + s, d = d + s, ts = d, flags = NULL WHERE id = 1 RETURNING s, n, f, d - '2099-01-01', ts < d, flags;
--> 3|5.0|4.25|2|true|NULL
UPDATE t SET s = s * 20000 WHERE id = 1;
--> ERROR 22003
INSERT INTO t (id, ts) VALUES (1, '2030-01-01') ON CONFLICT (id) DO UPDATE SET s = 0 WHERE t.d < excluded.ts;
MERGE INTO t USING (SELECT 1 id) o ON t.id = o.id WHEN MATCHED AND d < tz THEN DELETE;
DELETE FROM t WHERE id = 1 AND d > tz RETURNING s, v;
--> 3|'a '
