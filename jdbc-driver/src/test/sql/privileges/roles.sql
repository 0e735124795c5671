-- Role membership and the attributes CREATEDB and CREATEROLE.
CREATE ROLE m_readers;
CREATE ROLE m_staff IN ROLE m_readers;
CREATE USER m_ann IN ROLE m_staff;
CREATE USER m_bob NOINHERIT;
CREATE USER m_boss CREATEROLE;
CREATE ROLE m_root SUPERUSER;
GRANT m_staff TO m_bob;
GRANT m_ann TO m_readers;
--> ERROR 0LP01
GRANT m_ann TO m_ann;
--> ERROR 0LP01
GRANT m_nobody TO m_ann;
--> ERROR 42704
GRANT m_staff TO m_ann WITH color TRUE;
--> ERROR 42601
CREATE TABLE notes (n int);
CREATE TABLE plans (n int);
GRANT SELECT ON notes TO m_readers WITH GRANT OPTION;
ALTER TABLE plans OWNER TO m_staff;
CREATE VIEW members AS SELECT roleid::regrole::text AS role, member::regrole::text AS member,
    CASE grantor WHEN 10 THEN '-' ELSE grantor::regrole::text END AS grantor, admin_option, inherit_option, set_option
    FROM pg_auth_members WHERE member::regrole::text LIKE 'm\_%';
GRANT SELECT ON members TO PUBLIC;
SELECT * FROM members ORDER BY 1, 2, 3;
--> m_readers|m_staff|-|false|true|true
--> m_staff|m_ann|-|false|true|true
--> m_staff|m_bob|-|false|false|true
SELECT rolname, rolinherit, rolcreaterole, rolcreatedb FROM pg_roles WHERE rolname LIKE 'm\_%' ORDER BY 1;
--> m_ann|true|false|false
--> m_bob|false|false|false
--> m_boss|true|true|false
--> m_readers|true|false|false
--> m_root|true|false|false
--> m_staff|true|false|false
SELECT u, p, pg_has_role(u, 'm_readers', p) FROM unnest(ARRAY['m_ann', 'm_bob', 'm_boss']) u,
    unnest(ARRAY['member', 'usage', 'set', 'member with admin option']) p ORDER BY 1, 2;
--> m_ann|member|true
--> m_ann|member with admin option|false
--> m_ann|set|true
--> m_ann|usage|true
--> m_bob|member|true
--> m_bob|member with admin option|false
--> m_bob|set|true
--> m_bob|usage|false
--> m_boss|member|false
--> m_boss|member with admin option|false
--> m_boss|set|false
--> m_boss|usage|false
SELECT pg_has_role('m_nobody', 'usage');
--> ERROR 42704
SELECT pg_has_role('m_ann', 'select');
--> ERROR 22023

-- Privileges, grant options and ownership are inherited.
SET SESSION AUTHORIZATION m_ann;
SELECT * FROM notes;
INSERT INTO notes VALUES (1);
--> ERROR 42501
ALTER TABLE plans ADD m int;
ALTER TABLE plans OWNER TO m_readers;
--> ERROR 42501
ALTER TABLE plans OWNER TO m_bob;
--> ERROR 42501
GRANT SELECT ON notes TO m_boss;
SELECT relacl::text LIKE '%m_boss=r/m_readers%' FROM pg_class WHERE relname = 'notes';
--> true
REVOKE SELECT ON notes FROM m_boss;
SELECT * FROM information_schema.applicable_roles ORDER BY 1, 2;
--> m_ann|m_staff|NO
--> m_staff|m_readers|NO
GRANT m_staff TO m_boss;
--> ERROR 42501
SET ROLE m_bob;
--> ERROR 42501
SET SESSION AUTHORIZATION m_bob;
SELECT * FROM notes;
--> ERROR 42501
SET ROLE m_readers;
SELECT current_user, session_user, count(*) FROM notes;
--> m_readers|m_bob|0
RESET SESSION AUTHORIZATION;
GRANT m_staff TO m_bob WITH INHERIT TRUE, SET FALSE;
SET SESSION AUTHORIZATION m_bob;
SELECT * FROM notes;
SET ROLE m_staff;
--> ERROR 42501
RESET SESSION AUTHORIZATION;
BEGIN;
REVOKE m_readers FROM m_staff;
SELECT has_table_privilege('m_ann', 'notes', 'select');
--> false
ROLLBACK;
SELECT has_table_privilege('m_ann', 'notes', 'select');
--> true

-- ADMIN OPTION
GRANT m_staff, m_root TO m_ann WITH ADMIN OPTION;
SET SESSION AUTHORIZATION m_ann;
GRANT m_staff TO m_boss;
GRANT m_root TO m_boss;
--> ERROR 42501
CREATE ROLE m_new;
--> ERROR 42501
RESET SESSION AUTHORIZATION;
DROP ROLE m_ann;
--> ERROR 2BP01
REVOKE ADMIN OPTION FOR m_staff FROM m_ann;
--> ERROR 2BP01
SELECT * FROM members ORDER BY 1, 2, 3;
--> m_readers|m_staff|-|false|true|true
--> m_root|m_ann|-|true|true|true
--> m_staff|m_ann|-|true|true|true
--> m_staff|m_bob|-|false|true|false
--> m_staff|m_boss|m_ann|false|true|true
GRANT m_staff TO m_boss WITH ADMIN OPTION GRANTED BY m_ann;
GRANT m_staff TO m_ann WITH ADMIN OPTION GRANTED BY m_boss;
--> ERROR 0LP01
REVOKE ADMIN OPTION FOR m_staff FROM m_ann CASCADE;
SELECT * FROM members ORDER BY 1, 2, 3;
--> m_readers|m_staff|-|false|true|true
--> m_root|m_ann|-|true|true|true
--> m_staff|m_ann|-|false|true|true
--> m_staff|m_bob|-|false|true|false

-- CREATEROLE covers only the roles on which its holder has ADMIN OPTION.
SET SESSION AUTHORIZATION m_boss;
CREATE ROLE m_new SUPERUSER;
--> ERROR 42501
CREATE ROLE m_new CREATEDB;
--> ERROR 42501
CREATE ROLE m_new IN ROLE m_staff;
--> ERROR 42501
CREATE ROLE m_new CREATEROLE ROLE m_bob;
ALTER ROLE m_new LOGIN PASSWORD 'x';
ALTER ROLE m_new SUPERUSER;
--> ERROR 42501
ALTER ROLE m_boss CREATEDB;
--> ERROR 42501
ALTER ROLE m_ann PASSWORD 'x';
--> ERROR 42501
SET ROLE m_new;
--> ERROR 42501
SELECT * FROM members WHERE role = 'm_new' ORDER BY 1, 2, 3;
--> m_new|m_bob|m_boss|false|false|true
--> m_new|m_boss|-|true|false|false
DROP ROLE m_bob;
--> ERROR 42501
DROP ROLE m_new;
CREATE DATABASE m_database;
--> ERROR 42501
RESET SESSION AUTHORIZATION;

DROP TABLE notes, plans;
DROP ROLE m_staff, m_root;
SELECT * FROM members;
DROP ROLE m_readers, m_ann, m_bob, m_boss;
