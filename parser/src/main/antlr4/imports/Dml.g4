/* Data manipulation statements. */
parser grammar Dml;

// WITH is factored out, so that prediction does not have to scan past it.
dataStatement
    : with? (orderedQuery | insert | (update | delete) onlineClause? | merge)
    ;

// In these four statements, only stored SQL has a list of former column names after the alias.
insert
    : INSERT INTO qualifiedName (AS identifier targetList?)? targetList? overriding?
        (query | DEFAULT VALUES) conflictClause? returning?
    ;

overriding
    : OVERRIDING (SYSTEM | USER) VALUE
    ;

conflictClause
    : ON CONFLICT (conflictTarget | ON CONSTRAINT identifier)?
        DO (NOTHING | UPDATE SET assignmentList (WHERE expression)?)
    ;

conflictTarget
    : LPAREN expressionList RPAREN (WHERE expression)?
    ;

returning
    : RETURNING selectItem (COMMA selectItem)*
    ;

assignmentList
    : assignment (COMMA assignment)*
    ;

assignment
    : columnTarget EQUAL assignable
    | targetList EQUAL multipleSource
    ;

columnTarget
    : identifier (subscript | fieldSelection)*
    ;

targetList
    : LPAREN columnTarget (COMMA columnTarget)* RPAREN
    ;

multipleSource
    : ROW? LPAREN assignable (COMMA assignable)* RPAREN
    | subquery
    ;

update
    : UPDATE ONLY? qualifiedName (AS alias=identifier targetList? | alias=identifier)? SET assignmentList
        (FROM tableReference (COMMA tableReference)*)?
        (WHERE (CURRENT OF cursor=identifier | where=expression))?
        returning?
    ;

// The alias is not greedy, so that DELETE FROM t ONLINE has none.
delete
    : DELETE FROM ONLY? qualifiedName (AS alias=identifier targetList? | alias=identifier)??
        (USING tableReference (COMMA tableReference)*)?
        (WHERE (CURRENT OF cursor=identifier | where=expression))?
        returning?
    ;

merge
    : MERGE INTO ONLY? qualifiedName (AS identifier targetList? | identifier)? USING tableReference ON expression
        mergeBranch+ returning?
    ;

mergeBranch
    : WHEN MATCHED (AND expression)? THEN mergeChange
    | WHEN NOT MATCHED BY SOURCE (AND expression)? THEN mergeChange
    | WHEN NOT MATCHED (BY TARGET)? (AND expression)? THEN mergeInsert
    ;

mergeChange
    : UPDATE SET assignmentList
    | DELETE
    | DO NOTHING
    ;

mergeInsert
    : INSERT targetList? overriding? VALUES LPAREN assignable (COMMA assignable)* RPAREN
    | INSERT DEFAULT VALUES
    | DO NOTHING
    ;

copy
    : COPY (qualifiedName identifierList? (FROM | TO) | subquery TO) (STRING | stream=identifier STRING?)
        WITH? (LPAREN copyOption (COMMA copyOption)* RPAREN | legacyCopyOption*) (WHERE expression)?
    ;

copyOption
    : label (label | STRING | EXACT_NUMBER | STAR | identifierList)?
    ;

// The syntax without parentheses, such as CSV HEADER DELIMITER ';'.
legacyCopyOption
    : FORCE (NOT? NULL_ | IDENTIFIER) (STAR | identifier (COMMA identifier)*)
    | (IDENTIFIER | ENCODING | NULL_ | ESCAPE | BINARY | FREEZE) (AS? STRING)?
    ;
