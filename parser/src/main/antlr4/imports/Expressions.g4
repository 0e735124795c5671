/* Expressions and data types. An expression is a flat list of operations; OperatorChain applies their precedence. */
parser grammar Expressions;

expression
    : operand operation*
    ;

// An expression without keyword operators, for clauses in which AND, NOT or IN can follow (b_expr in PostgreSQL).
value
    : prefixOperator* primary valueOperation*
    ;

operand
    : (NOT | prefixOperator)* primary
    ;

operation
    : valueOperation                                                  # symbolOperation
    | (AND | OR) operand                                              # logicalOperation
    | (IS NOT? NULL_ | ISNULL | NOTNULL)                              # nullTest
    | IS NOT? truth=(TRUE_ | FALSE_ | UNKNOWN)                        # truthTest
    | IS NOT? form=(NFC | NFD | NFKC | NFKD)? NORMALIZED              # normalizedTest
    | IS NOT? JSON kind=(VALUE | SCALAR | ARRAY | OBJECT)? jsonUniqueness?  # jsonTest
    | IS NOT? DISTINCT FROM operand                                   # distinctTest
    | NOT? BETWEEN (SYMMETRIC | ASYMMETRIC)? value AND operand        # betweenTest
    | NOT? IN (subquery | LPAREN expressionList RPAREN)               # inTest
    | NOT? (LIKE | ILIKE) (operand | quantified)                      # likeTest
    | NOT? SIMILAR TO operand                                         # similarTest
    | ESCAPE operand                                                  # escapeClause
    | OVERLAPS primary                                                # overlapsTest
    | collation                                                       # collateClause
    ;

valueOperation
    : infixOperator (operand | quantified)                            # infixOperation
    | DOUBLE_COLON typeName                                           # castOperation
    | AT (TIME ZONE operand | LOCAL)                                  # zoneOperation
    ;

prefixOperator
    : PLUS | MINUS | OTHER_OPERATOR | qualifiedOperator
    ;

// After an operand, a question mark cannot be a parameter, so it need not be doubled.
infixOperator
    : operatorSymbol
    | QUESTION (BAR | AMPERSAND | OTHER_OPERATOR)?
    | qualifiedOperator
    ;

qualifiedOperator
    : OPERATOR LPAREN (identifier DOT)? (operatorSymbol | QUESTION (BAR | AMPERSAND | OTHER_OPERATOR)?) RPAREN
    ;

operatorSymbol
    : EQUAL | NOT_EQUAL | LESS | LESS_OR_EQUAL | GREATER | GREATER_OR_EQUAL
    | PLUS | MINUS | STAR | SLASH | PERCENT | CARET | BAR | AMPERSAND | OTHER_OPERATOR
    ;

quantified
    : (ANY | SOME | ALL) (subquery | LPAREN expression RPAREN)
    ;

collation
    : COLLATE qualifiedName
    ;

primary
    : literal
    | typedLiteral
    | specialValue
    | caseExpression
    | cast
    | exists
    | rowConstructor
    | arrayConstructor
    | nextValue
    | specialCall
    | jsonQuery
    | jsonConstructor
    | functionCall
    | columnReference (subscript (subscript | fieldSelection)*)?
    | (parameter | subquery | parenthesized) (subscript | fieldSelection)*
    ;

subscript
    : LBRACKET (lower=expression (COLON upper=expression?)? | COLON upper=expression?) RBRACKET
    ;

fieldSelection
    : DOT (identifier | STAR)
    ;

parameter
    : QUESTION | NUMBERED_PARAMETER
    ;

exists
    : EXISTS subquery
    ;

// A parenthesized expression, or a row constructor if there are several expressions.
parenthesized
    : LPAREN expressionList RPAREN
    ;

rowConstructor
    : ROW LPAREN expressionList? RPAREN
    | ROW subquery
    ;

arrayConstructor
    : ARRAY (arrayItems | subquery)
    ;

arrayItems
    : LBRACKET (expressionList | arrayItems (COMMA arrayItems)*)? RBRACKET
    ;

nextValue
    : NEXT VALUE FOR qualifiedName
    ;

columnReference
    : qualifiedName (DOT STAR)?
    ;

expressionList
    : expression (COMMA expression)*
    ;

subquery
    : QUERY_LPAREN query RPAREN
    ;

literal
    : NULL_ | TRUE_ | FALSE_ | EXACT_NUMBER | STRING | NATIONAL_STRING | HEX_STRING | BIT_STRING
    ;

typedLiteral
    : INTERVAL typeArguments? STRING intervalQualifier?
    | simpleType STRING
    ;

specialValue
    : (CURRENT_TIME | CURRENT_TIMESTAMP | LOCALTIME | LOCALTIMESTAMP) (LPAREN EXACT_NUMBER RPAREN)?
    | CURRENT_DATE
    | CURRENT_USER
    | SESSION_USER
    | CURRENT_ROLE
    | USER
    | CURRENT_SCHEMA (LPAREN RPAREN)?
    | CURRENT_CATALOG
    ;

caseExpression
    : CASE subject=expression? whenClause+ (ELSE otherwise=expression)? END
    ;

whenClause
    : WHEN when=expression THEN then=expression
    ;

cast
    : CAST LPAREN expression AS typeName RPAREN
    ;

specialCall
    : EXTRACT LPAREN (identifier | STRING) FROM expression RPAREN                # extract
    | POSITION LPAREN needle=value IN haystack=value RPAREN                      # position
    | SUBSTRING LPAREN text=expression substringRange? RPAREN                    # substring
    | TRIM LPAREN trimOperands RPAREN                                            # trim
    | OVERLAY LPAREN text=expression overlayRange RPAREN                         # overlay
    ;

trimOperands
    : trimSide? (first=expression (FROM source=expression)? | FROM source=expression) (COMMA last=expression)?
    ;

overlayRange
    : PLACING replacement=expression FROM start=expression (FOR length=expression)?
    | (COMMA expression)+
    ;

substringRange
    : FROM start=expression (FOR length=expression)?
    | FOR length=expression (FROM start=expression)?
    | SIMILAR value ESCAPE value
    | (COMMA expression)+
    ;

trimSide
    : BOTH | LEADING | TRAILING
    ;

functionCall
    : functionName LPAREN (STAR | callArguments)? RPAREN
        (WITHIN GROUP LPAREN withinGroup=orderBy RPAREN)?
        (FILTER LPAREN WHERE filter=expression RPAREN)?
        (nullTreatment NULLS)?
        (OVER window)?
    | functionName subquery
    ;

callArguments
    : (ALL | DISTINCT)? argument (COMMA argument)* orderBy?
    ;

argument
    : VARIADIC? (identifier (ARROW | COLON_EQUAL))? expression
    ;

nullTreatment
    : RESPECT | IGNORE
    ;

window
    : identifier
    | windowSpecification
    ;

windowSpecification
    : LPAREN base=identifier? (PARTITION BY expressionList)? orderBy? windowFrame? RPAREN
    ;

windowFrame
    : (ROWS | RANGE | GROUPS) (frameBound | BETWEEN frameBound AND frameBound) (EXCLUDE frameExclusion)?
    ;

frameBound
    : UNBOUNDED (PRECEDING | FOLLOWING)
    | CURRENT ROW
    | value (PRECEDING | FOLLOWING)
    ;

frameExclusion
    : NO OTHERS
    | CURRENT ROW
    | GROUP
    | TIES
    ;

typeName
    : (INTERVAL (intervalQualifier | typeArguments)? | simpleType) ARRAY? (LBRACKET EXACT_NUMBER? RBRACKET)*
    ;

simpleType
    : (TIME | TIMESTAMP) typeArguments? timeZone?
    | DOUBLE PRECISION
    | JSON
    | (NATIONAL? (CHAR | CHARACTER) | NCHAR | BINARY | BIT) (VARYING | LARGE OBJECT)? typeArguments?
    | functionName typeArguments?
    ;

typeArguments
    : LPAREN EXACT_NUMBER (COMMA MINUS? EXACT_NUMBER)* RPAREN
    ;

timeZone
    : (WITH | WITHOUT) TIME ZONE
    ;

intervalQualifier
    : intervalField (TO intervalField)? typeArguments?
    ;

intervalField
    : YEAR | MONTH | DAY | HOUR | MINUTE | SECOND
    ;
