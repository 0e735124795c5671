/* Data definition statements. */
parser grammar Ddl;

createTable
    : CREATE (temporary | UNLOGGED)? TABLE ifNotExists? qualifiedName
        (LPAREN (tableElement (COMMA tableElement)*)? RPAREN | partitionOf) partitionBy?
        (WITH optionList | WITHOUT OIDS)? onCommit? tablespace?
    ;

partitionOf
    : PARTITION OF qualifiedName (LPAREN partitionElement (COMMA partitionElement)* RPAREN)? partitionBound
    ;

// The second identifier is OPTIONS.
partitionElement
    : tableConstraint
    | identifier (WITH identifier)? columnOption*
    ;

partitionBy
    : PARTITION BY identifier LPAREN indexKey (COMMA indexKey)* RPAREN
    ;

partitionBound
    : DEFAULT
    | FOR VALUES IN LPAREN expressionList RPAREN
    | FOR VALUES FROM LPAREN expressionList RPAREN TO LPAREN expressionList RPAREN
    | FOR VALUES WITH LPAREN identifier EXACT_NUMBER COMMA identifier EXACT_NUMBER RPAREN
    ;

tableOrOnly
    : ONLY? qualifiedName
    ;

createTableAs
    : CREATE (temporary | UNLOGGED)? TABLE ifNotExists? qualifiedName identifierList?
        (WITH optionList | WITHOUT OIDS)? onCommit? tablespace? AS (query | execution) (WITH NO? DATA)?
    ;

tablespace
    : TABLESPACE identifier
    ;

temporary
    : (LOCAL | GLOBAL)? (TEMPORARY | TEMP)
    ;

onCommit
    : ON COMMIT (PRESERVE ROWS | DELETE ROWS | DROP)
    ;

createView
    : CREATE (OR REPLACE)? temporary? VIEW qualifiedName identifierList? (WITH optionList)? AS query checkOption?
    ;

createMaterializedView
    : CREATE MATERIALIZED VIEW ifNotExists? qualifiedName identifierList? (WITH optionList)? tablespace?
        AS query (WITH NO? DATA)?
    ;

refresh
    : REFRESH MATERIALIZED VIEW CONCURRENTLY? qualifiedName (WITH NO? DATA)? onlineClause?
    ;

checkOption
    : WITH (LOCAL | CASCADED)? CHECK OPTION
    ;

createSequence
    : CREATE (temporary | UNLOGGED)? SEQUENCE ifNotExists? qualifiedName sequenceOption*
    ;

createDomain
    : CREATE DOMAIN qualifiedName AS? typeName columnOption*
    ;

alterDomain
    : ALTER DOMAIN qualifiedName
        (SET DEFAULT expression
        | DROP DEFAULT
        | (SET | DROP) NOT NULL_
        | ADD (CONSTRAINT identifier)? (NOT NULL_ | CHECK LPAREN expression RPAREN (NOT VALID)?)
        | DROP CONSTRAINT ifExists? identifier dropBehavior?
        | RENAME CONSTRAINT identifier TO identifier
        | VALIDATE CONSTRAINT identifier)
    ;

createCompositeType
    : CREATE TYPE qualifiedName AS LPAREN (attribute (COMMA attribute)*)? RPAREN
    ;

attribute
    : identifier typeName collation?
    ;

alterCompositeType
    : ALTER TYPE qualifiedName (attributeAction (COMMA attributeAction)* | renameAttribute)
    ;

// CASCADE concerns typed tables, except in DROP.
attributeAction
    : ADD ATTRIBUTE attribute dropBehavior?                                            # addAttribute
    | DROP ATTRIBUTE ifExists? identifier dropBehavior?                                # dropAttribute
    | ALTER ATTRIBUTE identifier (SET DATA)? TYPE typeName collation? dropBehavior?    # alterAttribute
    ;

renameAttribute
    : RENAME ATTRIBUTE identifier TO identifier dropBehavior?
    ;

createEnum
    : CREATE TYPE qualifiedName AS ENUM LPAREN (STRING (COMMA STRING)*)? RPAREN
    ;

createRange
    : CREATE TYPE qualifiedName AS RANGE LPAREN rangeOption (COMMA rangeOption)* RPAREN
    ;

rangeOption
    : label EQUAL typeName
    ;

addEnumValue
    : ALTER TYPE qualifiedName ADD VALUE ifNotExists? STRING ((BEFORE | AFTER) STRING)?
    ;

renameEnumValue
    : ALTER TYPE qualifiedName RENAME VALUE STRING TO STRING
    ;

alterSequence
    : ALTER SEQUENCE ifExists? qualifiedName (sequenceOption+ | SET (LOGGED | UNLOGGED))
    ;

tableElement
    : columnDefinition
    | tableConstraint
    | LIKE qualifiedName likeOption*
    ;

likeOption
    : (INCLUDING | EXCLUDING) (ALL | identifier)
    ;

columnDefinition
    : identifier typeName columnStorage* columnOption*
    ;

// DEFAULT takes a value rather than an expression, so that a following NOT NULL is not parsed as the start of NOT
// BETWEEN. A predicate used as a default needs parentheses.
columnOption
    : (CONSTRAINT identifier)? DEFAULT value                                   # defaultOption
    | identity                                                                 # identityOption
    | GENERATED ALWAYS AS LPAREN expression RPAREN (STORED | VIRTUAL)?         # generatedOption
    | (CONSTRAINT identifier)? NOT? NULL_                                      # nullOption
    | (CONSTRAINT identifier)? columnConstraint                                # constraintOption
    | collation                                                                # collationOption
    ;

identity
    : GENERATED (ALWAYS | BY DEFAULT) AS IDENTITY (LPAREN sequenceOption+ RPAREN)?
    ;

identityChange
    : SET GENERATED (ALWAYS | BY DEFAULT)
    | SET? sequenceOption
    ;

sequenceOption
    : AS typeName
    | (START WITH? | INCREMENT BY? | MINVALUE | MAXVALUE | CACHE) signedInteger
    | RESTART (WITH? signedInteger)?
    | NO (MINVALUE | MAXVALUE | CYCLE)
    | CYCLE
    | OWNED BY qualifiedName
    | LOGGED
    | UNLOGGED
    | SEQUENCE identifier qualifiedName // SEQUENCE NAME; "name" is too common to be a keyword.
    ;

signedInteger
    : (PLUS | MINUS)? EXACT_NUMBER
    ;

columnConstraint
    : PRIMARY KEY deferrability?
    | UNIQUE nullsDistinct? deferrability?
    | CHECK LPAREN expression RPAREN
    | references
    ;

tableConstraint
    : (CONSTRAINT identifier)? constraintBody (NOT VALID)?
    ;

constraintBody
    : PRIMARY KEY identifierList included? deferrability?
    | UNIQUE nullsDistinct? identifierList included? deferrability?
    | CHECK LPAREN expression RPAREN
    | FOREIGN KEY identifierList references
    | NOT NULL_ identifier
    | exclusion included? (WITH optionList)? (WHERE LPAREN expression RPAREN)? deferrability?
    ;

exclusion
    : EXCLUDE (USING identifier)? LPAREN exclusionKey (COMMA exclusionKey)* RPAREN
    ;

exclusionKey
    : indexKey WITH (operatorSymbol | qualifiedOperator)
    ;

included
    : INCLUDE identifierList
    ;

nullsDistinct
    : NULLS NOT? DISTINCT
    ;

references
    : REFERENCES qualifiedName identifierList? matchType? referentialTrigger* deferrability?
    ;

matchType
    : MATCH (SIMPLE | FULL | PARTIAL)
    ;

deferrability
    : NOT? DEFERRABLE initialMode?
    | initialMode (NOT? DEFERRABLE)?
    ;

initialMode
    : INITIALLY constraintMode
    ;

constraintMode
    : DEFERRED
    | IMMEDIATE
    ;

referentialTrigger
    : ON (DELETE | UPDATE) referentialAction
    ;

referentialAction
    : NO ACTION
    | RESTRICT
    | CASCADE
    | SET (NULL_ | DEFAULT) identifierList?
    ;

drop
    : DROP (objectType | INDEX CONCURRENTLY) ifExists? qualifiedName (COMMA qualifiedName)* dropBehavior?
    ;

rename
    : ALTER (objectType ifExists? | TABLE ifExists? ONLY) qualifiedName (RENAME TO | SET SCHEMA) identifier
    ;

comment
    : COMMENT ON (objectType | COLUMN | CONSTRAINT identifier ON DOMAIN? | (TRIGGER | POLICY) identifier ON) qualifiedName
        IS (STRING | NULL_)
    ;

objectType
    : SCHEMA | TABLE | MATERIALIZED? VIEW | SEQUENCE | TYPE | DOMAIN | INDEX | EXTENSION | COLLATION | STATISTICS
    ;

dropBehavior
    : CASCADE | RESTRICT
    ;

ifExists
    : IF EXISTS
    ;

ifNotExists
    : IF NOT EXISTS
    ;

alterTable
    : ALTER (TABLE | MATERIALIZED? VIEW) ifExists? ONLY? qualifiedName alterTableAction (COMMA alterTableAction)* onlineClause?
    ;

alterTableAction
    : ADD COLUMN? ifNotExists? columnDefinition (POSITION EXACT_NUMBER)?  # addColumn
    | ADD tableConstraint                                         # addConstraint
    | ADD (CONSTRAINT name=identifier)? (UNIQUE | PRIMARY KEY)
        USING INDEX index=identifier deferrability?               # addKeyUsingIndex
    | DROP COLUMN? ifExists? identifier dropBehavior?             # dropColumn
    | DROP CONSTRAINT ifExists? identifier dropBehavior?          # dropConstraint
    | ALTER COLUMN? identifier SET DEFAULT expression             # setDefault
    | ALTER COLUMN? identifier DROP DEFAULT                       # dropDefault
    | ALTER COLUMN? identifier SET NOT NULL_                      # setNotNull
    | ALTER COLUMN? identifier DROP NOT NULL_                     # dropNotNull
    | ALTER COLUMN? identifier (SET DATA)? TYPE typeName
        collation? (USING expression)?                            # setDataType
    | ALTER COLUMN? identifier ADD identity                       # addIdentity
    | ALTER COLUMN? identifier identityChange+                    # alterIdentity
    | ALTER COLUMN? identifier DROP (IDENTITY | EXPRESSION) ifExists? # dropGeneration
    | ALTER COLUMN? identifier SET EXPRESSION AS expression       # setExpression
    | ALTER COLUMN? identifier columnTuning                       # tuneColumn
    | VALIDATE CONSTRAINT identifier                              # validateConstraint
    | ATTACH PARTITION qualifiedName partitionBound               # attachPartition
    | DETACH PARTITION qualifiedName CONCURRENTLY?                # detachPartition
    | ALTER CONSTRAINT identifier deferrability? ENFORCED?        # alterConstraint
    | ((ENABLE | DISABLE) TRIGGER (identifier | ALL | USER)
        | ENABLE (REPLICA | ALWAYS) TRIGGER identifier)           # setTriggerMode
    | (ENABLE | DISABLE | NO? FORCE) ROW LEVEL SECURITY           # setRowSecurity
    | SET optionList                                              # setOptions
    | SET (UNLOGGED | LOGGED)                                     # setLogged
    | REPLICA IDENTITY (DEFAULT | FULL | NOTHING)                 # setReplicaIdentity
    | RESET optionList                                            # resetOptions
    | RENAME CONSTRAINT identifier TO identifier                  # renameConstraint
    | RENAME COLUMN? identifier TO identifier                     # renameColumn
    ;

columnTuning
    : SET STATISTICS ((PLUS | MINUS)? EXACT_NUMBER | DEFAULT)
    | SET columnStorage
    | (SET | RESET) optionList
    ;

columnStorage
    : (STORAGE | COMPRESSION) (identifier | DEFAULT)
    ;

createTrigger
    : CREATE (OR REPLACE)? CONSTRAINT? TRIGGER identifier timing=(BEFORE | AFTER | INSTEAD) OF?
        triggerEvent (OR triggerEvent)* ON table=qualifiedName (FROM referenced=qualifiedName)? deferrability?
        (REFERENCING transitionTable+)? (FOR EACH? (ROW | STATEMENT))? (WHEN LPAREN expression RPAREN)?
        EXECUTE (FUNCTION | PROCEDURE) function=qualifiedName LPAREN (triggerArgument (COMMA triggerArgument)*)? RPAREN
    ;

triggerEvent
    : INSERT
    | DELETE
    | UPDATE (OF identifier (COMMA identifier)*)?
    | TRUNCATE
    ;

// The first word is OLD or NEW.
transitionTable
    : identifier (TABLE | ROW) AS? identifier
    ;

triggerArgument
    : STRING
    | EXACT_NUMBER
    | label
    ;

dropTrigger
    : DROP TRIGGER ifExists? identifier ON qualifiedName dropBehavior?
    ;

renameTrigger
    : ALTER TRIGGER identifier ON qualifiedName RENAME TO identifier
    ;

createIndex
    : CREATE UNIQUE? INDEX CONCURRENTLY? (ifNotExists? name=qualifiedName)? ON ONLY? table=qualifiedName
        (USING method=identifier)? LPAREN indexKey (COMMA indexKey)* RPAREN
        (INCLUDE identifierList)?
        nullsDistinct?
        (WITH optionList WHERE where=expression (ONLINE NOWAIT?)?
        | (WITH optionList)? tablespace (WHERE where=expression)?
        | (WHERE where=expression)? ((ONLINE NOWAIT?)? (WITH optionList)? | WITH optionList ONLINE NOWAIT?))
    ;

indexKey
    : expression ((schema=identifier DOT)? operatorClass=(IDENTIFIER | QUOTED_IDENTIFIER) optionList?)?
        (ASC | DESC)? (NULLS (FIRST | LAST))?
    ;

// Requests a background job that does not block writes.
onlineClause
    : ONLINE NOWAIT? (WITH optionList)?
    ;

optionList
    : LPAREN option (COMMA option)* RPAREN
    ;

option
    : (IDENTIFIER DOT)? identifier (EQUAL (value | DEFAULT | ON))?
    ;

alterIndex
    : ALTER INDEX ifExists? name=qualifiedName
        (SET optionList | RESET identifierList | ALTER COLUMN? EXACT_NUMBER columnTuning
        | ATTACH PARTITION partition=qualifiedName)
    ;

alterJob
    : ALTER JOB qualifiedName (action=(PAUSE | RESUME | CANCEL | WAIT) | action=SET optionList)
    ;

reindex
    : REINDEX (LPAREN explainOption (COMMA explainOption)* RPAREN)?
      (INDEX | TABLE) (CONCURRENTLY qualifiedName | qualifiedName onlineClause?)
    | REINDEX (LPAREN explainOption (COMMA explainOption)* RPAREN)?
      (SCHEMA CONCURRENTLY? identifier | DATABASE CONCURRENTLY? identifier?)
    ;

createExtension
    : CREATE EXTENSION ifNotExists? identifier WITH? extensionOption*
    ;

extensionOption
    : SCHEMA identifier
    | VERSION extensionVersion
    | CASCADE
    ;

extensionVersion
    : identifier | STRING
    ;

updateExtension
    : ALTER EXTENSION identifier UPDATE (TO extensionVersion)?
    ;

createCollation
    : CREATE COLLATION ifNotExists? qualifiedName (FROM qualifiedName | LPAREN collationParameter (COMMA collationParameter)* RPAREN)
    ;

collationParameter
    : label (EQUAL (label | STRING | EXACT_NUMBER))?
    ;

createStatistics
    : CREATE STATISTICS (ifNotExists? name=qualifiedName)? identifierList? ON expression (COMMA expression)*
        FROM table=qualifiedName
    ;

refreshCollation
    : ALTER COLLATION qualifiedName REFRESH VERSION
    ;

createSchema
    : CREATE SCHEMA ifNotExists? (identifier (AUTHORIZATION userName)? | AUTHORIZATION identifier)
    ;

truncate
    : TRUNCATE TABLE? tableOrOnly (COMMA tableOrOnly)* ((RESTART | CONTINUE) IDENTITY)? dropBehavior?
    ;

doBlock
    : DO (LANGUAGE (identifier | language=STRING) body=STRING | body=STRING (LANGUAGE (identifier | language=STRING))?)
    ;

lockTables
    : LOCK TABLE? tableOrOnly (COMMA tableOrOnly)* (IN tableLockMode MODE)? NOWAIT?
    ;

tableLockMode
    : (ACCESS | ROW)? (SHARE | EXCLUSIVE)
    | SHARE (UPDATE | ROW) EXCLUSIVE
    ;

analyze
    : ((ANALYZE | ANALYSE) VERBOSE? | VACUUM FULL? FREEZE? VERBOSE? (ANALYZE | ANALYSE)?)
        (LPAREN explainOption (COMMA explainOption)* RPAREN)? (analyzeTarget (COMMA analyzeTarget)*)?
    ;

analyzeTarget
    : qualifiedName identifierList?
    ;
