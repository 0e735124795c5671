-- The descriptions of domains, and of the columns and attributes that use them, in information_schema.
CREATE TYPE mood AS ENUM ('a');
CREATE DOMAIN code AS varchar(8) COLLATE "C" NOT NULL;
CREATE DOMAIN nested AS code;
CREATE DOMAIN amount AS numeric(6, 2);
CREATE DOMAIN words AS varchar(3)[];
CREATE DOMAIN instants AS timestamptz[];
CREATE DOMAIN moods AS mood[];
CREATE DOMAIN amounts AS amount[];
CREATE TABLE t (a code, b nested, c amount, d words, e moods, f amounts, g amount[]);
CREATE TYPE r AS (a code, b nested, c amount, d words, e moods, f amounts, g amount[]);
SELECT column_name, is_nullable, data_type, character_maximum_length, numeric_scale, collation_name, udt_name
FROM information_schema.columns WHERE table_name = 't';
--> a|NO|character varying|8|NULL|C|varchar
--> b|YES|USER-DEFINED|NULL|NULL|C|code
--> c|YES|numeric|NULL|2|NULL|numeric
--> d|YES|ARRAY|NULL|NULL|NULL|_varchar
--> e|YES|ARRAY|NULL|NULL|NULL|_mood
--> f|YES|ARRAY|NULL|NULL|NULL|_amount
--> g|YES|ARRAY|NULL|NULL|NULL|_amount
SELECT attribute_name, is_nullable, data_type, character_maximum_length, numeric_scale, collation_name, attribute_udt_name
FROM information_schema.attributes WHERE udt_name = 'r';
--> a|NO|USER-DEFINED|8|NULL|C|code
--> b|YES|USER-DEFINED|NULL|NULL|C|nested
--> c|YES|USER-DEFINED|NULL|2|NULL|amount
--> d|YES|USER-DEFINED|NULL|NULL|NULL|words
--> e|YES|USER-DEFINED|NULL|NULL|NULL|moods
--> f|YES|USER-DEFINED|NULL|NULL|NULL|amounts
--> g|YES|ARRAY|NULL|NULL|NULL|_amount
SELECT domain_name, data_type, character_maximum_length, numeric_scale, collation_name, udt_name
FROM information_schema.domains WHERE domain_schema = 'public';
--> amounts|USER-DEFINED|NULL|NULL|NULL|_amount
--> amount|numeric|NULL|2|NULL|numeric
--> code|character varying|8|NULL|C|varchar
--> instants|timestamp with time zone[]|NULL|NULL|NULL|_timestamptz
--> moods|USER-DEFINED|NULL|NULL|NULL|_mood
--> nested|USER-DEFINED|NULL|NULL|C|code
--> words|character varying[]|NULL|NULL|NULL|_varchar
