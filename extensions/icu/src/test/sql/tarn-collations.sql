-- The locales of the C library sort differently from those of ICU, so their names do not stand for these.
SELECT 'a' COLLATE "en_US";
--> ERROR 0A000
CREATE COLLATION english (locale = 'en_US.utf8');
--> ERROR 0A000
CREATE COLLATION "en_US" (provider = icu, locale = 'en-US', deterministic = false);
SELECT 'a' < 'B' COLLATE "en_US";
--> true
SELECT strpos('a' COLLATE "en_US", 'A');
--> ERROR 0A000
SELECT replace('a' COLLATE "en_US", 'A', '');
--> ERROR 0A000
SET DATABASE ICU_LOCALE 'en';
--> ERROR 55000
CREATE DATABASE german TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de_DE' LOCALE 'de_DE.UTF-8';
CREATE DATABASE copied TEMPLATE german;
CREATE DATABASE bad LOCALE_PROVIDER icu;
--> ERROR 22023
-- @reopen
SELECT datname, datlocale FROM pg_database WHERE datlocprovider = 'i';
--> copied|de-DE
--> german|de-DE
-- Keys follow the equality of their own type, so the class of another type cannot define uniqueness.
CREATE EXTENSION IF NOT EXISTS citext;
CREATE TABLE borrower (e citext, v varchar(9));
CREATE UNIQUE INDEX ON borrower (e text_pattern_ops);
--> ERROR 0A000
CREATE UNIQUE INDEX ON borrower (v varchar_pattern_ops);
ALTER TABLE borrower ALTER v TYPE citext;
--> ERROR 0A000
