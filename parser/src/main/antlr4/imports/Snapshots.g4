/* Table snapshot and publication statements. */
parser grammar Snapshots;

publishTables
    : PUBLISH TABLE qualifiedName (COMMA qualifiedName)* TO STRING (WITH optionList)?
    ;

createPublication
    : CREATE PUBLICATION ifNotExists? identifier FOR TABLE qualifiedName (COMMA qualifiedName)* TO STRING
        (EVERY every=value)? (RETAIN retention)? (WITH optionList)?
    ;

// Retention by version count, by age, or both.
retention
    : versions=value VERSIONS (AND age=value)?
    | age=value
    ;

alterPublication
    : ALTER PUBLICATION identifier (PAUSE | RESUME | SET optionList)
    ;

dropPublication
    : DROP PUBLICATION ifExists? identifier (FORCE | dropBehavior)?
    ;

// PostgreSQL's statements. Those for options and for dropping one publication share the rules above.
changePublication
    : CREATE PUBLICATION name=identifier (FOR (ALL TABLES | publishedObjects))? (WITH optionList)?
    | ALTER PUBLICATION name=identifier
        ((ADD | SET | DROP) publishedObjects | RENAME TO newName=identifier | OWNER TO userName)
    | DROP PUBLICATION ifExists? name=identifier (COMMA others+=identifier)+ dropBehavior?
    ;

// An object without keywords has the kind of the previous one.
publishedObjects
    : publishedObject (COMMA publishedObject)*
    ;

publishedObject
    : (TABLE | TABLES IN SCHEMA)? (CURRENT_SCHEMA | ONLY? qualifiedName identifierList? (WHERE LPAREN expression RPAREN)?)
    ;

showSnapshots
    : SHOW SNAPSHOTS FROM STRING (WITH optionList)?
    ;

createTag
    : CREATE TAG identifier ON STRING (VERSION value)? (WITH optionList)?
    ;

dropTag
    : DROP TAG ifExists? identifier ON STRING (WITH optionList)?
    ;

expireSnapshots
    : EXPIRE SNAPSHOTS FROM STRING RETAIN retention (WITH optionList)?
    ;
