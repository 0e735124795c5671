SELECT sqrt(1::numeric), sqrt(2::numeric);
--> 1.000000000000000|1.414213562373095
SELECT sqrt(0.5::numeric), sqrt(100::numeric);
--> 0.70710678118654752|10.000000000000000
SELECT sqrt(1.0001::numeric), sqrt(1e-05::numeric);
--> 1.000049998750062|0.0031622776601683793
SELECT sqrt(0.9::numeric), sqrt(42.4242::numeric);
--> 0.94868329805051380|6.513386216093746
SELECT ln(1::numeric), ln(2::numeric);
--> 0.0000000000000000|0.6931471805599453
SELECT ln(0.5::numeric), ln(100::numeric);
--> -0.6931471805599453|4.6051701859880914
SELECT ln(1.0001::numeric), ln(1e-05::numeric);
--> 0.00009999500033330834|-11.512925464970228
SELECT ln(0.9::numeric), ln(42.4242::numeric);
--> -0.10536051565782630|3.7477189541363697
SELECT log(1::numeric), log(2::numeric);
--> 0.0000000000000000|0.3010299956639812
SELECT log(0.5::numeric), log(100::numeric);
--> -0.3010299956639812|2.0000000000000000
SELECT log(1.0001::numeric), log(1e-05::numeric);
--> 0.00004342727686266964|-5.000000000000000
SELECT log(0.9::numeric), log(42.4242::numeric);
--> -0.04575749056067513|1.6276136615056515
SELECT exp(1::numeric), exp(2::numeric);
--> 2.7182818284590452|7.3890560989306502
SELECT exp(0.5::numeric), exp(100::numeric);
--> 1.6487212707001281|26881171418161354484126255515800135873611119
SELECT exp(1.0001::numeric), exp(1e-05::numeric);
--> 2.7185536702337533|1.0000100000500002
SELECT exp(0.9::numeric), exp(42.4242::numeric);
--> 2.4596031111569497|2658250836174251868.9673
SELECT sqrt(1e40), sqrt(0.0), ln(1e100), exp(-50.0), exp(0.0), log(2, 64), log(1.001, 1e20), log(0.5, 3);
--> 100000000000000000000|0.000000000000000|230.25850929940457|0.0000000000000000000001928749847963918|1.0000000000000000|6.0000000000000000|46074.723875086639|-1.5849625007211562
SELECT 2.0 ^ 10, 2.0 ^ -3, 2 ^ 0.5, 10.0 ^ 20, 0.0 ^ 0, 0.0 ^ 2.5, (-2.0) ^ 3, 1.05 ^ 30, 0.1 ^ 3, 9.0 ^ 1.5;
--> 1024.0000000000000|0.1250000000000000|1.4142135623730950|100000000000000000000.0|1.0000000000000000|0.0000000000000000|-8.0000000000000000|4.3219423751506620|0.0010000000000000000|27.000000000000000
SELECT 1.000000001 ^ 10000000000, (-1.0) ^ 10000000001, 0.5 ^ 100000 = 0, exp(-10000.0) = 0;
--> 22026.465684674388|-1.0000000000000000|true|true
SELECT 2 ^ 10, 2 ^ -1, power(1, 'NaN'::float8), |/ 16, ||/ 8, sqrt(2), exp(1), exp(2), ln(2), log(1000), pi();
--> 1024.0|0.5|1.0|4.0|2.0|1.4142135623730951|2.718281828459045|7.38905609893065|0.6931471805599453|3.0|3.141592653589793
SELECT sqrt(-1);
--> ERROR 2201F
SELECT sqrt(-1.0);
--> ERROR 2201F
SELECT ln(0);
--> ERROR 2201E
SELECT ln(-1.0);
--> ERROR 2201E
SELECT log(1, 2);
--> ERROR 22012
SELECT 0 ^ -1;
--> ERROR 2201F
SELECT (-1) ^ 0.5;
--> ERROR 2201F
SELECT 10 ^ 400;
--> ERROR 22003
SELECT exp(1000);
--> ERROR 22003
SELECT exp(-1000);
--> ERROR 22003
SELECT exp(10000.0);
--> ERROR 22003
SELECT 10.0 ^ 200000;
--> ERROR 22003
SELECT asin(2);
--> ERROR 22003
SELECT sin('inf');
--> ERROR 22003
SELECT acosh(0);
--> ERROR 22003
SELECT atanh(2);
--> ERROR 22003
SELECT round(2.5), round(-2.5), round(2.5::float8), round(1.2345, 2), round(1.5, 3), round(155, -1), round(5, -1),
    round(5, -2147483648);
--> 3|-3|2.0|1.23|1.500|160|10|0
SELECT trunc(1.99), trunc(-1.99::float8), trunc(159.9, -1), ceil(-1.5), ceiling(0.001), floor(-0.001),
    floor(1.5::float8), ceil(3);
--> 1|-1.0|150|-1|1|-1|1.0|3.0
SELECT sign(-2), sign(0.0), abs(-1.50), abs(-1.5::real), scale(1.500), min_scale(1.500), trim_scale(100.00),
    trim_scale(0.00);
--> -1.0|0|1.50|1.5|3|1|100|0
SELECT gcd(12, -18), gcd(0, 0), lcm(4, 6), lcm(0, 5), gcd(1.5, 0.25), lcm(1.5, 0.25), factorial(0), factorial(25);
--> 6|0|12|0|0.25|1.50|1|15511210043330985984000000
SELECT gcd(-2147483648, 0);
--> ERROR 22003
SELECT lcm(2147483647, 2);
--> ERROR 22003
SELECT factorial(-1);
--> ERROR 22003
SELECT factorial(100000);
--> ERROR 22003
SELECT width_bucket(5.35, 0.024, 10.06, 5), width_bucket(-1, 0, 10, 5), width_bucket(10, 0, 10, 5),
    width_bucket(3, 10, 0, 5);
--> 3|0|6|4
SELECT width_bucket(1, 1, 1, 1);
--> ERROR 2201G
SELECT width_bucket(1, 0, 2, 0);
--> ERROR 2201G
SELECT sin(1), cos(1), tan(1), cot(1), cot(0), asin(1), acos(0), atan(1), atan2(1, 2), degrees(1), radians(180);
--> 0.8414709848078965|0.5403023058681398|1.5574077246549023|0.6420926159343306|Infinity|1.5707963267948966|1.5707963267948966|0.7853981633974483|0.4636476090008061|57.29577951308232|3.141592653589793
SELECT sind(30), sind(180), cosd(60), cosd(90), cosd(180), tand(45), tand(90), tand(270), cotd(45), cotd(180);
--> 0.5|0.0|0.5|0.0|-1.0|1.0|Infinity|-Infinity|1.0|-Infinity
SELECT asind(0.5), acosd(-0.5), atand(1), atan2d(1, 1), sinh(1), cosh(0), tanh(1), asinh(1), acosh(1), atanh(1);
--> 30.0|120.0|45.0|45.0|1.1752011936438014|1.0|0.7615941559557649|0.881373587019543|0.0|Infinity
SELECT random() < 1, random(3, 3), random(1.5, 2.5) BETWEEN 1.5 AND 2.5, random_normal(5, 0), setseed(0.5);
--> true|3|true|5.0|''
SELECT random(2, 1);
--> ERROR 22023
SELECT setseed(2);
--> ERROR 22023
-- Overflow and underflow
SELECT degrees(1e308::float8);
--> ERROR 22003
SELECT radians(5e-324::float8);
--> ERROR 22003
SELECT degrees('-Infinity'), degrees('NaN'), degrees(0), radians('Infinity'), radians(0), radians(1e308) > 0;
--> -Infinity|NaN|0.0|Infinity|0.0|true
SELECT var_pop(x) FROM (VALUES (1e308::float8), (1e308)) v (x);
--> ERROR 22003
SELECT covar_pop(1, x) FROM (VALUES (1e308::float8), (1e308)) v (x);
--> ERROR 22003
