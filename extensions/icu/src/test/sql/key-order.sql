-- Comparisons agree with the order of keys, also for an accent before a letter that expands.
SELECT 'große' < 'größe' COLLATE "de-x-icu", 'Fuße' < 'Füße' COLLATE "en-US-x-icu", 'Maße' < 'Mäße' COLLATE unicode;
--> true|true|true
CREATE TABLE w (s text COLLATE "de-x-icu");
INSERT INTO w VALUES ('größe'), ('große'), ('gruß');
--> COUNT 3
SELECT s FROM w ORDER BY s;
--> große
--> größe
--> gruß
SELECT s FROM w WHERE s > 'große' ORDER BY s;
--> größe
--> gruß
SELECT min(s), greatest('große', min(s), 'größe') FROM w;
--> große|größe
INSERT INTO w SELECT 'z' || g FROM generate_series(1, 3000) g;
--> COUNT 3000
CREATE INDEX ON w (s);
SELECT s FROM w WHERE s > 'große' ORDER BY s LIMIT 2;
--> größe
--> gruß
SELECT min(s) FROM w;
--> große
SELECT s FROM w ORDER BY s LIMIT 2;
--> große
--> größe
CREATE COLLATION anycase (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
SELECT 'große' = 'größe' COLLATE anycase, 'große' < 'GRÖßE' COLLATE anycase, 'größe' LIKE 'große' COLLATE anycase;
--> false|true|false
