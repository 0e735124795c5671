SET TIME ZONE 'Asia/Kolkata';
SELECT v::timetz, v::timetz(1), v::timetz::time FROM unnest(ARRAY['04:05', '4:05:06.789 PM -08', '24:00+15:59', '00:00:00-03:30:15', '2031-07-01 12:00 Europe/Oslo', '040506Z', '12:00 PST']) v;
--> 00:00:00-03:30:15|00:00:00-03:30:15|00:00:00
--> 04:05:00+05:30|04:05:00+05:30|04:05:00
--> 04:05:06+00|04:05:06+00|04:05:06
--> 12:00:00+02|12:00:00+02|12:00:00
--> 12:00:00-08|12:00:00-08|12:00:00
--> 16:05:06.789-08|16:05:06.8-08|16:05:06.789
--> 24:00:00+15:59|24:00:00+15:59|24:00:00
SELECT '25:00+00'::timetz;
--> ERROR 22008
SELECT '12:00+16'::timetz;
--> ERROR 22009
SELECT '12:00 Europe/Oslo'::timetz;
--> ERROR 22007
SELECT TIME '01:02'::timetz, TIMESTAMPTZ '2031-01-01 23:00+00'::timetz, pg_typeof(CURRENT_TIME), CURRENT_TIME::time = LOCALTIME;
--> 01:02:00+05:30|04:30:00+05:30|time with time zone|true
SELECT t + INTERVAL '3 hours', t - INTERVAL '1 day 23 hours', DATE '2031-01-01' + t, t AT TIME ZONE 'UTC', t AT TIME ZONE INTERVAL '-02:00', to_jsonb(t), ARRAY[t] FROM (VALUES (TIMETZ '22:30:01.5-04')) v (t);
--> 01:30:01.5-04|23:30:01.5-04|2031-01-02 08:00:01.5+05:30|02:30:01.5+00|00:30:01.5-02|"22:30:01.5-04"|{22:30:01.5-04}
SELECT extract(hour FROM t), extract(second FROM t), extract(timezone FROM t), extract(timezone_minute FROM t), extract(epoch FROM t) FROM (VALUES (TIMETZ '22:30:01.5-04:30')) v (t);
--> 22|1.500000|-16200|-30|97201.500000
SELECT extract(day FROM TIMETZ '01:00+00');
--> ERROR 0A000

-- Values at the same moment differ if their offsets do.
CREATE TABLE shift (at timetz PRIMARY KEY, coarse time(0) with time zone);
INSERT INTO shift SELECT v, v FROM unnest('{12:00+00,13:00+01,11:00-01,00:30+02,23:30-02,12:00:00.6+00}'::timetz[]) v;
--> COUNT 6
INSERT INTO shift VALUES ('12:00Z');
--> ERROR 23505
SELECT * FROM shift ORDER BY at;
--> 00:30:00+02|00:30:00+02
--> 13:00:00+01|13:00:00+01
--> 12:00:00+00|12:00:00+00
--> 11:00:00-01|11:00:00-01
--> 12:00:00.6+00|12:00:01+00
--> 23:30:00-02|23:30:00-02
SELECT at FROM shift WHERE at > '12:00+00' ORDER BY at DESC;
--> 23:30:00-02
--> 12:00:00.6+00
--> 11:00:00-01
SELECT at FROM shift WHERE at < TIME '17:30' ORDER BY at;
--> 00:30:00+02
SELECT min(at), max(at), count(DISTINCT coarse) FROM shift;
--> 00:30:00+02|23:30:00-02|6
SELECT at, count(*) OVER (ORDER BY at RANGE BETWEEN INTERVAL '1 second' PRECEDING AND CURRENT ROW) FROM shift ORDER BY at;
--> 00:30:00+02|1
--> 13:00:00+01|1
--> 12:00:00+00|2
--> 11:00:00-01|3
--> 12:00:00.6+00|4
--> 23:30:00-02|1
ALTER TABLE shift ALTER coarse TYPE time;
SELECT coarse FROM shift ORDER BY at;
--> 00:30:00
--> 13:00:00
--> 12:00:00
--> 11:00:00
--> 12:00:01
--> 23:30:00
