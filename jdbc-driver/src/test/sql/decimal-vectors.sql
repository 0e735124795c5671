-- Decimals near the limits of the 64-bit representation.
CREATE TABLE d (id int PRIMARY KEY, a numeric(18,0), b numeric(18,18), c numeric(6,2), u numeric);
INSERT INTO d VALUES (1, 999999999999999999, 0.999999999999999999, -9999.99, 1.5), (2, NULL, NULL, NULL, NULL),
  (3, -999999999999999999, -0.000000000000000001, 0, 2.250), (4, 0, 0.5, 0.50, 1e20);
SELECT a + b, a - c, a * 9, a * 10, b * b, b - c, c * c, c * u, 1 - c, c + id FROM d;
SELECT id, a < b, a * 9 > b, b = c, c >= -9999.990, u > c FROM d;
SELECT id, sum(a), sum(b), avg(c), sum(c * u), sum(CASE WHEN i < 2000 THEN c + 1 ELSE b END)
  FROM d, generate_series(1, 3000) i GROUP BY id;
SELECT x.id, y.id FROM d x JOIN d y ON x.b = y.c;
ALTER TABLE d ADD e numeric(4,1) DEFAULT 2.5;
ALTER TABLE d ALTER c TYPE numeric(30,2);
INSERT INTO d (id, c, e) VALUES (5, 1e25, -1);
SELECT id, c + e, e FROM d;
