/* Functions and procedures. */
parser grammar Routines;

routineStatement
    : CREATE (OR REPLACE)? (FUNCTION | PROCEDURE) declaredName routineParameters routineResult? routineOption*
        routineBody?                                                                  # createRoutine
    | CREATE (OR REPLACE)? AGGREGATE declaredName routineParameters?
      LPAREN aggregateOption (COMMA aggregateOption)* RPAREN                          # createAggregate
    | ALTER routineKind routineName
        (routineOption+ RESTRICT? | (RENAME TO | SET SCHEMA) identifier | OWNER TO userName) # alterRoutine
    | DROP routineKind ifExists? routineName (COMMA routineName)* dropBehavior?       # dropRoutine
    | COMMENT ON routineKind routineName IS (STRING | NULL_)                          # commentOnRoutine
    | CALL functionCall                                                               # callProcedure
    | CREATE OPERATOR operatorName LPAREN aggregateOption (COMMA aggregateOption)* RPAREN # createOperator
    | ALTER OPERATOR operatorSignature (SET SCHEMA identifier | OWNER TO userName)    # alterOperator
    | DROP OPERATOR ifExists? operatorSignature (COMMA operatorSignature)* dropBehavior? # dropOperator
    | COMMENT ON OPERATOR operatorSignature IS (STRING | NULL_)                       # commentOnOperator
    ;

operatorName
    : (identifier DOT)? operatorSymbol
    ;

operatorSignature
    : operatorName LPAREN typeName COMMA typeName RPAREN
    ;

routineKind
    : FUNCTION | PROCEDURE | ROUTINE | AGGREGATE
    ;

aggregateOption
    : identifier (EQUAL (STRING | MINUS? EXACT_NUMBER | typeName | operatorSymbol))?
    ;

routineName
    : declaredName routineParameters?
    ;

declaredName
    : qualifiedName | functionWord
    ;

routineParameters
    : LPAREN (routineParameter (COMMA routineParameter)*)? RPAREN
    ;

routineParameter
    : (parameterMode? parameterType | parameterMode? parameterName parameterType
        | parameterName parameterMode parameterType) ((DEFAULT | EQUAL) expression)?
    ;

parameterMode
    : IN OUT? | OUT | INOUT | VARIADIC
    ;

// Words such as CHARACTER are excluded, because they can start a type name of several words.
parameterName
    : IDENTIFIER | QUOTED_IDENTIFIER | ordinaryWord | functionWord
    ;

parameterType
    : qualifiedName PERCENT TYPE
    | typeName
    ;

routineResult
    : RETURNS (SETOF? parameterType | TABLE LPAREN parameterName parameterType (COMMA parameterName parameterType)* RPAREN)
    ;

routineOption
    : AS STRING (COMMA STRING)?
    | LANGUAGE (identifier | STRING)
    | IMMUTABLE | STABLE | VOLATILE
    | STRICT | (CALLED | RETURNS NULL_) ON NULL_ INPUT
    | EXTERNAL? SECURITY (DEFINER | INVOKER)
    | NOT? LEAKPROOF
    | PARALLEL identifier
    | (COST | ROWS) MINUS? EXACT_NUMBER
    | SET qualifiedName FROM CURRENT
    | setVariable | setTimeZone | resetVariable
    ;

routineBody
    : RETURN expression
    | BEGIN ATOMIC (atomicStatement? SEMICOLON)* END
    ;

atomicStatement
    : RETURN expression
    | dataStatement
    ;
