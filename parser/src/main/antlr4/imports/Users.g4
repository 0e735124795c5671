/* Users, databases, ownership and privileges. */
parser grammar Users;

createUser
    : CREATE (USER | ROLE) identifier WITH?
        (userOption | IN (ROLE | GROUP) inRoles+=userNames | ROLE members+=userNames)*
    ;

alterUser
    : ALTER (USER | ROLE) userName (RENAME TO identifier | WITH? userOption+)
    ;

alterUserSetting
    : ALTER (USER | ROLE) (userName | ALL) (IN DATABASE identifier)? defaultSetting
    ;

defaultSetting
    : setVariable | setTimeZone | setRole | resetVariable
    ;

commentOnShared
    : COMMENT ON (DATABASE | ROLE) identifier IS (STRING | NULL_)
    ;

// As in PostgreSQL, attributes such as SUPERUSER are not keywords.
userOption
    : ENCRYPTED? PASSWORD (STRING | NULL_)
    | IDENTIFIER
    ;

dropUser
    : DROP (USER | ROLE) ifExists? identifier (COMMA identifier)*
    ;

changeMembership
    : GRANT roles=userNames TO members=userNames (WITH membershipOption (COMMA membershipOption)*)?
        (GRANTED BY userName)?
    | REVOKE (identifier OPTION FOR)? roles=userNames FROM members=userNames (GRANTED BY userName)? dropBehavior?
    ;

membershipOption
    : identifier (OPTION | TRUE_ | FALSE_)
    ;

databaseStatement
    : CREATE DATABASE identifier WITH? databaseOption*                                          # createDatabase
    | ALTER DATABASE identifier
        (RENAME TO userName | OWNER TO userName | defaultSetting | WITH? databaseOption+)
                                                                                                # alterDatabase
    | DROP DATABASE ifExists? identifier (WITH? LPAREN FORCE RPAREN)?                           # dropDatabase
    ;

databaseOption
    : identifier LIMIT? EQUAL? (label | STRING | MINUS? EXACT_NUMBER)
    ;

alterOwner
    : ALTER (objectType ifExists? | TABLE ifExists? ONLY) qualifiedName OWNER TO userName
    ;

largeObjectStatement
    : ALTER LARGE OBJECT EXACT_NUMBER OWNER TO userName
    | COMMENT ON LARGE OBJECT EXACT_NUMBER IS (STRING | NULL_)
    ;

reassignOwned
    : REASSIGN OWNED BY userNames TO userName
    ;

dropOwned
    : DROP OWNED BY userNames dropBehavior?
    ;

changePrivileges
    : GRANT privileges ON grantTarget TO userNames (WITH GRANT OPTION)?
    | REVOKE (GRANT OPTION FOR)? privileges ON grantTarget FROM userNames dropBehavior?
    ;

alterDefaultPrivileges
    : ALTER DEFAULT PRIVILEGES (creators inSchemas? | inSchemas creators?)?
        (GRANT privileges ON futureObjects TO userNames (WITH GRANT OPTION)?
        | REVOKE (GRANT OPTION FOR)? privileges ON futureObjects FROM userNames dropBehavior?)
    ;

creators
    : FOR (ROLE | USER) userNames
    ;

inSchemas
    : IN SCHEMA identifier (COMMA identifier)*
    ;

// SCHEMAS and TYPES are not keywords.
futureObjects
    : TABLES | SEQUENCES | FUNCTIONS | ROUTINES | LARGE? IDENTIFIER
    ;

privileges
    : ALL PRIVILEGES? identifierList?
    | privilege (COMMA privilege)*
    ;

privilege
    : (SELECT | REFERENCES | CREATE | identifier) identifierList?
    ;

grantTarget
    : (TABLE | SEQUENCE)? qualifiedName (COMMA qualifiedName)*
    | (SCHEMA | DATABASE | ALL (TABLES | SEQUENCES | FUNCTIONS | PROCEDURES | ROUTINES) IN SCHEMA)
        identifier (COMMA identifier)*
    | routineKind routineName (COMMA routineName)*
    | LARGE OBJECT EXACT_NUMBER (COMMA EXACT_NUMBER)*
    ;

// PERMISSIVE and RESTRICTIVE are not keywords.
changePolicy
    : CREATE POLICY name=identifier ON qualifiedName (AS kind=identifier)?
        (FOR command=(ALL | SELECT | INSERT | UPDATE | DELETE))? policyClauses
    | ALTER POLICY name=identifier ON qualifiedName (RENAME TO newName=identifier | policyClauses)
    | DROP POLICY ifExists? name=identifier ON qualifiedName dropBehavior?
    ;

policyClauses
    : (TO userNames)? (USING LPAREN using=expression RPAREN)? (WITH CHECK LPAREN check=expression RPAREN)?
    ;

setRole
    : SET (SESSION | LOCAL)? (ROLE | SESSION AUTHORIZATION) (identifier | STRING | DEFAULT)
    ;

userNames
    : userName (COMMA userName)*
    ;

userName
    : identifier | CURRENT_USER | CURRENT_ROLE | SESSION_USER
    ;
