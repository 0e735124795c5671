-- The names of NOT NULL constraints are chosen once, and then behave like those of other constraints.
CREATE VIEW required AS
    SELECT conrelid::regclass::text AS owner, conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint')
    FROM pg_constraint WHERE contype = 'n' AND conrelid <> 0 AND connamespace = 'public'::regnamespace;
CREATE TABLE t (id int PRIMARY KEY, a int NOT NULL, b serial, c int GENERATED ALWAYS AS IDENTITY, d int, e int, NOT NULL e);
INSERT INTO t (id, a, d, e) VALUES (1, 2, 3, 4);
--> COUNT 1
ALTER TABLE t RENAME a TO renamed;
ALTER TABLE t RENAME TO u;
ALTER TABLE u ALTER d SET NOT NULL, ADD f int NOT NULL DEFAULT 1, ADD g serial, ADD h int CONSTRAINT own NOT NULL DEFAULT 2;
ALTER TABLE u RENAME CONSTRAINT t_e_not_null TO e_is_required;
ALTER TABLE u RENAME CONSTRAINT t_b_not_null TO u_pkey;
ALTER TABLE u RENAME CONSTRAINT u_pkey TO own;
--> ERROR 42710
COMMENT ON CONSTRAINT t_a_not_null ON u IS 'kept';
ALTER TABLE u ALTER renamed TYPE text, ALTER id TYPE bigint;
ALTER TABLE u ALTER renamed SET NOT NULL, ADD NOT NULL d, VALIDATE CONSTRAINT u_d_not_null;
ALTER TABLE u ADD CONSTRAINT second NOT NULL d;
--> ERROR 55000
-- @reopen
TABLE required;
--> u|e_is_required|NOT NULL e|NULL
--> u|own|NOT NULL h|NULL
--> u|t_a_not_null|NOT NULL renamed|kept
--> u|t_c_not_null|NOT NULL c|NULL
--> u|t_id_not_null|NOT NULL id|NULL
--> u|u_d_not_null|NOT NULL d|NULL
--> u|u_f_not_null|NOT NULL f|NULL
--> u|u_g_not_null|NOT NULL g|NULL
--> u|u_pkey|NOT NULL b|NULL
INSERT INTO u (id, d, e) VALUES (2, 3, 4);
--> ERROR 23502
UPDATE u SET d = NULL;
--> ERROR 23502
ALTER TABLE u ALTER renamed TYPE int USING NULL;
--> ERROR 23502
CREATE TABLE copy (LIKE u INCLUDING COMMENTS);
SELECT * FROM required WHERE owner = 'copy';
--> copy|e_is_required|NOT NULL e|NULL
--> copy|own|NOT NULL h|NULL
--> copy|t_a_not_null|NOT NULL renamed|kept
--> copy|t_c_not_null|NOT NULL c|NULL
--> copy|t_id_not_null|NOT NULL id|NULL
--> copy|u_d_not_null|NOT NULL d|NULL
--> copy|u_f_not_null|NOT NULL f|NULL
--> copy|u_g_not_null|NOT NULL g|NULL
--> copy|u_pkey|NOT NULL b|NULL
DROP TABLE copy;

-- Dropping.
ALTER TABLE u DROP CONSTRAINT t_id_not_null;
--> ERROR 42P16
ALTER TABLE u DROP CONSTRAINT t_c_not_null;
--> ERROR 55000
ALTER TABLE u DROP CONSTRAINT u_renamed_not_null;
--> ERROR 42704
ALTER TABLE u DROP CONSTRAINT t_a_not_null, ALTER d DROP NOT NULL, DROP f, DROP CONSTRAINT t_pkey, ALTER c DROP IDENTITY;
INSERT INTO u (id, c, e) VALUES (2, 3, 4);
--> COUNT 1
ALTER TABLE u ALTER d SET NOT NULL;
--> ERROR 23502
DELETE FROM u WHERE id = 2;
--> COUNT 1
BEGIN;
ALTER TABLE u ALTER d SET NOT NULL;
ROLLBACK;
ALTER TABLE u ADD PRIMARY KEY (renamed, id);
TABLE required;
--> u|e_is_required|NOT NULL e|NULL
--> u|own|NOT NULL h|NULL
--> u|t_c_not_null|NOT NULL c|NULL
--> u|t_id_not_null|NOT NULL id|NULL
--> u|u_g_not_null|NOT NULL g|NULL
--> u|u_pkey|NOT NULL b|NULL
--> u|u_renamed_not_null|NOT NULL renamed|NULL

-- A generated name avoids the constraints of the whole schema, but not its relations.
CREATE DOMAIN t_x AS int NOT NULL;
CREATE SEQUENCE t_y_not_null;
CREATE TABLE t (id int NOT NULL, x int NOT NULL, y int NOT NULL, z int NOT NULL CONSTRAINT t_z_not_null CHECK (z > 0));
CREATE TABLE a_table_with_a_name_that_is_long_enough_to_be_truncated (
    a_column_with_a_name_that_is_long_enough_1 int NOT NULL, a_column_with_a_name_that_is_long_enough_2 int NOT NULL);
CREATE TABLE merged (a int NOT NULL, b int CONSTRAINT b_named NOT NULL, c int, CONSTRAINT a_named NOT NULL a, NOT NULL b,
    PRIMARY KEY (c) DEFERRABLE);
SELECT * FROM required WHERE owner <> 'u';
--> a_table_with_a_name_that_is_long_enough_to_be_truncated|a_table_with_a_name_that_i_a_column_with_a_name_that__not_null1|NOT NULL a_column_with_a_name_that_is_long_enough_2|NULL
--> a_table_with_a_name_that_is_long_enough_to_be_truncated|a_table_with_a_name_that_is_a_column_with_a_name_that__not_null|NOT NULL a_column_with_a_name_that_is_long_enough_1|NULL
--> merged|a_named|NOT NULL a|NULL
--> merged|b_named|NOT NULL b|NULL
--> merged|merged_c_not_null|NOT NULL c|NULL
--> t|t_id_not_null1|NOT NULL id|NULL
--> t|t_x_not_null1|NOT NULL x|NULL
--> t|t_y_not_null|NOT NULL y|NULL
--> t|t_z_not_null1|NOT NULL z|NULL
CREATE TABLE twice (a int CONSTRAINT one NOT NULL, CONSTRAINT two NOT NULL a);
--> ERROR 42601
CREATE TABLE shared (a int CONSTRAINT one NOT NULL, b int CONSTRAINT one NOT NULL);
--> ERROR 42710
CREATE TABLE unknown (a int, NOT NULL b);
--> ERROR 42703
ALTER TABLE t ADD CONSTRAINT t_y_not_null CHECK (y > 0);
--> ERROR 42710
SELECT deptype FROM pg_depend JOIN pg_constraint c ON c.oid = objid WHERE conname = 'a_named';
--> a
