/* Transaction control, session and maintenance statements. */
parser grammar Session;

startTransaction
    : (START TRANSACTION | BEGIN (WORK | TRANSACTION)?) transactionModes?
    ;

transactionModes
    : transactionMode (COMMA? transactionMode)*
    ;

transactionMode
    : ISOLATION LEVEL isolationLevel
    | READ (ONLY | WRITE)
    | NOT? DEFERRABLE
    | DURABILITY (SYNC | INTERVAL | OFF)
    ;

isolationLevel
    : READ UNCOMMITTED
    | READ COMMITTED
    | REPEATABLE READ
    | SERIALIZABLE
    ;

commit
    : (COMMIT | END) (WORK | TRANSACTION)? (AND NO? CHAIN)?
    ;

rollback
    : (ROLLBACK | ABORT) (WORK | TRANSACTION)? (TO SAVEPOINT? identifier | AND NO? CHAIN)?
    ;

savepoint
    : SAVEPOINT identifier
    ;

releaseSavepoint
    : RELEASE SAVEPOINT? identifier
    ;

setTransaction
    : SET (SESSION CHARACTERISTICS AS | SESSION | LOCAL)? TRANSACTION transactionModes
    | SET TRANSACTION SNAPSHOT STRING
    ;

setConstraints
    : SET CONSTRAINTS (ALL | qualifiedName (COMMA qualifiedName)*) constraintMode
    ;

setSchema
    : SET SCHEMA (identifier | STRING)
    ;

setNames
    : SET NAMES STRING
    ;

setTimeZone
    : SET scope=(SESSION | LOCAL)? TIME ZONE assignable
    ;

setVariable
    : SET (SESSION | LOCAL)? qualifiedName (EQUAL | TO) (ON | assignable (COMMA assignable)*)
    ;

resetVariable
    : RESET variableName
    ;

variableName
    : ALL
    | TIME ZONE
    | SESSION AUTHORIZATION
    | TRANSACTION ISOLATION LEVEL
    | qualifiedName
    ;

setDatabase
    : SET DATABASE identifier assignable
    ;

// SHOW TABLES also matches showVariable. This rule wins because it comes first in the statement rule.
showCatalog
    : SHOW (TABLES | INDEXES | CREATE (DATABASE selectedTables? | SERVER))
    | (DESCRIBE | SHOW CREATE (TABLE | VIEW)) qualifiedName
    ;

selectedTables
    : FOR TABLE qualifiedName (COMMA qualifiedName)*
    ;

showVariable
    : SHOW variableName
    ;

sessionStatement
    : sessionAction
    ;

sessionAction
    : PREPARE identifier (LPAREN typeName (COMMA typeName)* RPAREN)? AS dataStatement         # prepare
    | execution                                                                               # execute
    | DEALLOCATE PREPARE? (identifier | ALL)                                                  # deallocate
    | DECLARE identifier (INSENSITIVE | NO SCROLL)* CURSOR ((WITH | WITHOUT) HOLD)? FOR query # declareCursor
    | (FETCH | MOVE) (NEXT | FORWARD? (EXACT_NUMBER | ALL)?) (FROM | IN)? identifier          # fetchCursor
    | CLOSE (identifier | ALL)                                                                # closeCursor
    | NOTIFY identifier (COMMA STRING)?                                                       # notifyChannel
    | LISTEN identifier                                                                       # listen
    | UNLISTEN (identifier | STAR)                                                            # unlisten
    | DISCARD (ALL | PLANS | SEQUENCES | TEMP | TEMPORARY)                                    # discard
    ;

explain
    : EXPLAIN (LPAREN explainOption (COMMA explainOption)* RPAREN | (ANALYZE | ANALYSE)? VERBOSE?) statement
    ;

explainOption
    : name=label (label | STRING | EXACT_NUMBER)?
    ;

checkpoint
    : CHECKPOINT
    ;

backup
    : BACKUP TO STRING (RETAIN retention)? (WITH optionList)?
    | (SHOW | CHECK) BACKUPS FROM STRING (WITH optionList)?
    | RESTORE FROM STRING TO STRING (WITH optionList)?
    ;

checkTable
    : CHECK TABLE qualifiedName
    ;

shutdown
    : SHUTDOWN
    ;

execution
    : EXECUTE identifier (LPAREN expression (COMMA expression)* RPAREN)?
    ;
