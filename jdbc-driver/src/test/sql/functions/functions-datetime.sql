CREATE TABLE t (d date, t time, ts timestamp, tz timestamptz, i interval);
INSERT INTO t VALUES ('2021-01-03', '13:14:15.5', '2024-02-29 13:14:15.678901', '2024-03-30 23:30+00', '14 mons 17 days 27:08:09.5');
--> COUNT 1
INSERT INTO t VALUES ('0044-03-15 BC', '00:00', '1900-12-31 23:59:59.5', '2024-10-27 00:30+00', '-1234 mons -3 days -00:00:01.25');
--> COUNT 1
SELECT DATE '2025-02-27' + 2, DATE '2025-03-01' - DATE '2025-02-01';
--> 2025-03-01|28
SELECT 1 + d, d - 1, d + t, t + d, d + i, d - i, t + i, i + t, t - i, t - TIME '01:00' FROM t;
--> 0044-03-16 BC|0044-03-14 BC|0044-03-15 00:00:00 BC|0044-03-15 00:00:00 BC|0147-05-11 23:59:58.75 BC|0060-01-18 00:00:01.25|23:59:58.75|23:59:58.75|00:00:01.25|-01:00:00
--> 2021-01-04|2021-01-02|2021-01-03 13:14:15.5|2021-01-03 13:14:15.5|2022-03-21 03:08:09.5|2019-10-15 20:51:50.5|16:22:25|16:22:25|10:06:06|12:14:15.5
SELECT ts + i, i + ts, ts - i, ts - d, tz - ts, ts + '1 day', age(ts, d), age(d, ts) FROM t;
--> 1798-02-25 23:59:58.25|1798-02-25 23:59:58.25|2003-11-04 00:00:00.75|709957 days 23:59:59.5|45225 days 00:30:00.5|1901-01-01 23:59:59.5|1943 years 9 mons 16 days 23:59:59.5|-1943 years -9 mons -16 days -23:59:59.5
--> 2025-05-17 16:22:25.178901|2025-05-17 16:22:25.178901|2022-12-11 10:06:06.178901|1152 days 13:14:15.678901|30 days 10:15:44.321099|2024-03-01 13:14:15.678901|3 years 1 mon 26 days 13:14:15.678901|-3 years -1 mons -26 days -13:14:15.678901
SELECT i + i, i - '1 day', -i, i * 1.5, 2 * i, i / 7, justify_hours(i), justify_days(i * 3), justify_interval(i) FROM t;
--> -205 years -8 mons -6 days -00:00:02.5|-102 years -10 mons -4 days -00:00:01.25|102 years 10 mons 3 days 00:00:01.25|-154 years -3 mons -4 days -12:00:01.875|-205 years -8 mons -6 days -00:00:02.5|-14 years -8 mons -9 days -00:00:00.2156|-102 years -10 mons -3 days -00:00:01.25|-308 years -6 mons -9 days -00:00:03.75|-102 years -10 mons -3 days -00:00:01.25
--> 2 years 4 mons 34 days 54:16:19|1 year 2 mons 16 days 27:08:09.5|-1 years -2 mons -17 days -27:08:09.5|1 year 9 mons 25 days 52:42:14.25|2 years 4 mons 34 days 54:16:19|2 mons 2 days 14:09:44.214286|1 year 2 mons 18 days 03:08:09.5|3 years 7 mons 21 days 81:24:28.5|1 year 2 mons 18 days 03:08:09.5
SELECT INTERVAL '1 day' / 0;
--> ERROR 22012
SELECT DATE '2024-01-01' + 2147483647;
--> ERROR 22008
SELECT TIMESTAMP '2024-01-01' + INTERVAL '1000000 years';
--> ERROR 22008
SELECT age(TIMESTAMP '2001-04-10', TIMESTAMP '1957-06-13'), age(current_date);
--> 43 years 9 mons 27 days|00:00:00
SELECT extract(microseconds FROM ts), date_part('microseconds', d) FROM t;
--> 15678901|0.0
--> 59500000|0.0
SELECT extract(microseconds FROM i) FROM t;
--> -1250000
--> 9500000
SELECT extract(milliseconds FROM ts), date_part('milliseconds', d) FROM t;
--> 15678.901|0.0
--> 59500.000|0.0
SELECT extract(milliseconds FROM i) FROM t;
--> -1250.000
--> 9500.000
SELECT extract(second FROM ts), date_part('second', d) FROM t;
--> 15.678901|0.0
--> 59.500000|0.0
SELECT extract(second FROM i) FROM t;
--> -1.250000
--> 9.500000
SELECT extract(minute FROM ts), date_part('minute', d) FROM t;
--> 14|0.0
--> 59|0.0
SELECT extract(minute FROM i) FROM t;
--> 0
--> 8
SELECT extract(hour FROM ts), date_part('hour', d) FROM t;
--> 13|0.0
--> 23|0.0
SELECT extract(hour FROM i) FROM t;
--> 0
--> 27
SELECT extract(day FROM ts), date_part('day', d) FROM t;
--> 29|3.0
--> 31|15.0
SELECT extract(day FROM i) FROM t;
--> -3
--> 17
SELECT extract(week FROM ts), date_part('week', d) FROM t;
--> 1|11.0
--> 9|53.0
SELECT extract(week FROM i) FROM t;
--> 0
--> 2
SELECT extract(month FROM ts), date_part('month', d) FROM t;
--> 12|3.0
--> 2|1.0
SELECT extract(month FROM i) FROM t;
--> -10
--> 2
SELECT extract(quarter FROM ts), date_part('quarter', d) FROM t;
--> 1|1.0
--> 4|1.0
SELECT extract(quarter FROM i) FROM t;
--> -4
--> 1
SELECT extract(year FROM ts), date_part('year', d) FROM t;
--> 1900|-44.0
--> 2024|2021.0
SELECT extract(year FROM i) FROM t;
--> -102
--> 1
SELECT extract(decade FROM ts), date_part('decade', d) FROM t;
--> 190|-5.0
--> 202|202.0
SELECT extract(decade FROM i) FROM t;
--> -10
--> 0
SELECT extract(century FROM ts), date_part('century', d) FROM t;
--> 19|-1.0
--> 21|21.0
SELECT extract(century FROM i) FROM t;
--> -1
--> 0
SELECT extract(millennium FROM ts), date_part('millennium', d) FROM t;
--> 2|-1.0
--> 3|3.0
SELECT extract(millennium FROM i) FROM t;
--> 0
--> 0
SELECT extract(isoyear FROM ts), date_part('isoyear', d) FROM t;
--> 1901|-44.0
--> 2024|2020.0
SELECT extract(isoyear FROM i) FROM t;
--> ERROR 0A000
SELECT extract(julian FROM ts), date_part('julian', d) FROM t;
--> 2415385.99999421296296296296|1705428.0
--> 2460370.55157035765046296296|2459218.0
SELECT extract(julian FROM i) FROM t;
--> ERROR 0A000
SELECT extract(epoch FROM ts), date_part('epoch', d) FROM t;
--> -2177452800.500000|-6.3517824E10
--> 1709212455.678901|1.609632E9
SELECT extract(epoch FROM i) FROM t;
--> -3245054401.250000
--> 38308089.500000
SELECT extract(dow FROM ts), date_part('dow', d) FROM t;
--> 1|5.0
--> 4|0.0
SELECT extract(dow FROM i) FROM t;
--> ERROR 0A000
SELECT extract(isodow FROM ts), date_part('isodow', d) FROM t;
--> 1|5.0
--> 4|7.0
SELECT extract(isodow FROM i) FROM t;
--> ERROR 0A000
SELECT extract(doy FROM ts), date_part('doy', d) FROM t;
--> 365|74.0
--> 60|3.0
SELECT extract(doy FROM i) FROM t;
--> ERROR 0A000
SELECT extract(timezone FROM ts), date_part('timezone', d) FROM t;
--> ERROR 0A000
SELECT extract(timezone FROM i) FROM t;
--> ERROR 0A000
SELECT extract(nosuch FROM ts), date_part('nosuch', d) FROM t;
--> ERROR 22023
SELECT extract(nosuch FROM i) FROM t;
--> ERROR 22023
SELECT date_trunc('microseconds', ts), date_trunc('microseconds', d), date_trunc('microseconds', i) FROM t;
--> 1900-12-31 23:59:59.5|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days -00:00:01.25
--> 2024-02-29 13:14:15.678901|2021-01-03 00:00:00+00|1 year 2 mons 17 days 27:08:09.5
SELECT date_trunc('milliseconds', ts), date_trunc('milliseconds', d), date_trunc('milliseconds', i) FROM t;
--> 1900-12-31 23:59:59.5|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days -00:00:01.25
--> 2024-02-29 13:14:15.678|2021-01-03 00:00:00+00|1 year 2 mons 17 days 27:08:09.5
SELECT date_trunc('second', ts), date_trunc('second', d), date_trunc('second', i) FROM t;
--> 1900-12-31 23:59:59|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days -00:00:01
--> 2024-02-29 13:14:15|2021-01-03 00:00:00+00|1 year 2 mons 17 days 27:08:09
SELECT date_trunc('minute', ts), date_trunc('minute', d), date_trunc('minute', i) FROM t;
--> 1900-12-31 23:59:00|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days
--> 2024-02-29 13:14:00|2021-01-03 00:00:00+00|1 year 2 mons 17 days 27:08:00
SELECT date_trunc('hour', ts), date_trunc('hour', d), date_trunc('hour', i) FROM t;
--> 1900-12-31 23:00:00|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days
--> 2024-02-29 13:00:00|2021-01-03 00:00:00+00|1 year 2 mons 17 days 27:00:00
SELECT date_trunc('day', ts), date_trunc('day', d), date_trunc('day', i) FROM t;
--> 1900-12-31 00:00:00|0044-03-15 00:00:00+00 BC|-102 years -10 mons -3 days
--> 2024-02-29 00:00:00|2021-01-03 00:00:00+00|1 year 2 mons 17 days
SELECT date_trunc('week', ts), date_trunc('week', d) FROM t;
--> 1900-12-31 00:00:00|0044-03-11 00:00:00+00 BC
--> 2024-02-26 00:00:00|2020-12-28 00:00:00+00
SELECT date_trunc('month', ts), date_trunc('month', d), date_trunc('month', i) FROM t;
--> 1900-12-01 00:00:00|0044-03-01 00:00:00+00 BC|-102 years -10 mons
--> 2024-02-01 00:00:00|2021-01-01 00:00:00+00|1 year 2 mons
SELECT date_trunc('quarter', ts), date_trunc('quarter', d), date_trunc('quarter', i) FROM t;
--> 1900-10-01 00:00:00|0044-01-01 00:00:00+00 BC|-102 years -9 mons
--> 2024-01-01 00:00:00|2021-01-01 00:00:00+00|1 year
SELECT date_trunc('year', ts), date_trunc('year', d), date_trunc('year', i) FROM t;
--> 1900-01-01 00:00:00|0044-01-01 00:00:00+00 BC|-102 years
--> 2024-01-01 00:00:00|2021-01-01 00:00:00+00|1 year
SELECT date_trunc('decade', ts), date_trunc('decade', d), date_trunc('decade', i) FROM t;
--> 1900-01-01 00:00:00|0051-01-01 00:00:00+00 BC|-100 years
--> 2020-01-01 00:00:00|2020-01-01 00:00:00+00|00:00:00
SELECT date_trunc('century', ts), date_trunc('century', d), date_trunc('century', i) FROM t;
--> 1801-01-01 00:00:00|0100-01-01 00:00:00+00 BC|-100 years
--> 2001-01-01 00:00:00|2001-01-01 00:00:00+00|00:00:00
SELECT date_trunc('millennium', ts), date_trunc('millennium', d), date_trunc('millennium', i) FROM t;
--> 1001-01-01 00:00:00|1000-01-01 00:00:00+00 BC|00:00:00
--> 2001-01-01 00:00:00|2001-01-01 00:00:00+00|00:00:00
SELECT date_trunc('isoyear', ts), date_trunc('isoyear', d), date_trunc('isoyear', i) FROM t;
--> ERROR 22023
SELECT extract(epoch FROM d), extract(epoch FROM t), extract(second FROM t) FROM t;
--> -63517824000|0.000000|0.000000
--> 1609632000|47655.500000|15.500000
SELECT extract(hour FROM d) FROM t;
--> ERROR 0A000
SELECT extract(day FROM t) FROM t;
--> ERROR 0A000
SELECT date_bin('15 min', ts, '2001-01-01'), date_bin('7 days', tz, '2030-01-01') FROM t;
--> 1900-12-31 23:45:00|2024-10-22 00:00:00+00
--> 2024-02-29 13:00:00|2024-03-26 00:00:00+00
SELECT date_bin('1 mon', ts, ts) FROM t;
--> ERROR 0A000
SELECT date_bin('0', ts, ts) FROM t;
--> ERROR 22008
SELECT isfinite(DATE 'infinity'), DATE 'infinity' + 1, extract(day FROM TIMESTAMP 'infinity'),
    date_part('year', TIMESTAMP '-infinity'), date_trunc('day', TIMESTAMPTZ 'infinity');
--> false|infinity|NULL|-Infinity|infinity
SELECT make_date(-44, 3, 15), make_time(24, 0, 0), make_timestamp(2024, 2, 29, 1, 2, 3.5),
    make_interval(1, 2, 3, 4, 5, 6, 7.5), make_interval(days => 3), make_interval();
--> 0044-03-15 BC|24:00:00|2024-02-29 01:02:03.5|1 year 2 mons 25 days 05:06:07.5|3 days|00:00:00
SELECT make_timestamptz(2024, 7, 1, 0, 0, 0, 'America/New_York'), make_timestamptz(2024, 7, 1, 0, 0, 0, '+2'),
    to_timestamp(1284352323.5);
--> 2024-07-01 04:00:00+00|2024-06-30 22:00:00+00|2010-09-13 04:32:03.5+00
SELECT make_date(2023, 2, 29);
--> ERROR 22008
SELECT make_date(0, 1, 1);
--> ERROR 22008
SELECT make_time(1, 60, 0);
--> ERROR 22008
SELECT make_interval(2147483647);
--> ERROR 22008
SELECT to_timestamp('NaN'::float8);
--> ERROR 22008
SELECT (d, d + 2) OVERLAPS (d + 1, d + 3), (d, d + 1) OVERLAPS (d + 1, d + 2), (ts, i) OVERLAPS (ts, i),
    (d, NULL) OVERLAPS (d - 1, d + 1), (d, NULL) OVERLAPS (d + 1, d + 2) FROM t;
--> true|false|true|true|NULL
--> true|false|true|true|NULL

-- Time zones
SELECT tz AT TIME ZONE 'Asia/Kolkata', ts AT TIME ZONE 'EST', tz AT TIME ZONE '+02',
    tz AT TIME ZONE INTERVAL '2 hours' FROM t;
--> 2024-03-31 05:00:00|2024-02-29 18:14:15.678901+00|2024-03-30 21:30:00|2024-03-31 01:30:00
--> 2024-10-27 06:00:00|1901-01-01 04:59:59.5+00|2024-10-26 22:30:00|2024-10-27 02:30:00
SELECT now() AT TIME ZONE 'nosuch';
--> ERROR 22023
SELECT date_trunc('day', tz, 'Asia/Tokyo'), date_add(tz, '1 day', 'Europe/Berlin'),
    date_subtract(tz, '1 mon', 'Europe/Berlin') FROM t;
--> 2024-03-30 15:00:00+00|2024-03-31 22:30:00+00|2024-02-28 23:30:00+00
--> 2024-10-26 15:00:00+00|2024-10-28 01:30:00+00|2024-09-27 00:30:00+00
SET TIME ZONE 'Europe/Berlin';
SELECT tz + '1 day', tz + '24 hours', date_trunc('hour', tz), date_trunc('day', tz), tz AT LOCAL, 'at ' || tz FROM t;
--> 2024-04-01 00:30:00+02|2024-04-01 01:30:00+02|2024-03-31 00:00:00+01|2024-03-31 00:00:00+01|2024-03-31 00:30:00|at 2024-03-31 00:30:00+01
--> 2024-10-28 02:30:00+01|2024-10-28 01:30:00+01|2024-10-27 02:00:00+02|2024-10-27 00:00:00+02|2024-10-27 02:30:00|at 2024-10-27 02:30:00+02
SELECT extract(hour FROM tz), extract(timezone FROM tz), extract(timezone_hour FROM tz), extract(epoch FROM tz),
    to_char(tz, 'HH24 TZ OF TZH:TZM') FROM t;
--> 0|3600|1|1711841400.000000|00 CET +01 +01:00
--> 2|7200|2|1729989000.000000|02 CEST +02 +02:00
CREATE INDEX utc_day ON t (date_trunc('day', tz AT TIME ZONE 'UTC'));
CREATE INDEX local_day ON t (date_trunc('day', tz));
--> ERROR 42P17
