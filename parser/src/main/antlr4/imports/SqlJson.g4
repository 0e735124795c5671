/* The SQL/JSON functions. JsonBuilder checks which clauses each function accepts. */
parser grammar SqlJson;

jsonQuery
    : (JSON_EXISTS | JSON_QUERY | JSON_VALUE) LPAREN jsonInput COMMA expression jsonPassing? jsonReturning?
      jsonHandling RPAREN
    ;

jsonConstructor
    : (JSON | JSON_ARRAY | JSON_ARRAYAGG | JSON_OBJECT | JSON_OBJECTAGG | JSON_SERIALIZE)
      (LPAREN (jsonArgument (COMMA jsonArgument)* orderBy? ((NULL_ | ABSENT) ON NULL_)? jsonUniqueness?)? | QUERY_LPAREN query jsonFormat?)
      jsonReturning? RPAREN (FILTER LPAREN WHERE filter=expression RPAREN)? (OVER window)?
    ;

jsonArgument
    : jsonInput ((COLON | VALUE) jsonInput)?
    ;

jsonInput
    : expression jsonFormat?
    ;

jsonFormat
    : FORMAT JSON (ENCODING identifier)?
    ;

jsonUniqueness
    : (WITH | WITHOUT) UNIQUE KEYS?
    ;

jsonReturning
    : RETURNING typeName jsonFormat?
    ;

jsonPassing
    : PASSING jsonInput AS label (COMMA jsonInput AS label)*
    ;

jsonHandling
    : ((WITHOUT | WITH (CONDITIONAL | UNCONDITIONAL)?) ARRAY? WRAPPER)?
      ((KEEP | OMIT) QUOTES (ON SCALAR STRING_)?)?
      jsonBehavior*
    ;

jsonBehavior
    : (ERROR | NULL_ | TRUE_ | FALSE_ | UNKNOWN | EMPTY (ARRAY | OBJECT)? | DEFAULT expression) ON (EMPTY | ERROR)
    ;

jsonTable
    : JSON_TABLE LPAREN jsonInput COMMA expression (AS identifier)? jsonPassing? jsonColumns jsonBehavior? RPAREN
    ;

jsonColumns
    : COLUMNS LPAREN jsonColumn (COMMA jsonColumn)* RPAREN
    ;

jsonColumn
    : NESTED PATH? STRING (AS identifier)? jsonColumns
    | identifier (FOR ORDINALITY | typeName (jsonFormat | EXISTS)? (PATH STRING)? jsonHandling)
    ;
