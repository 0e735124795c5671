/* Queries and table references. */
parser grammar Queries;

query
    : with? orderedQuery
    ;

orderedQuery
    : queryBody orderBy? (rowLimit (lockClause* | FOR READ ONLY) | (lockClause+ | FOR READ ONLY) rowLimit?)?
    ;

with
    : WITH RECURSIVE? commonTable (COMMA commonTable)*
    ;

commonTable
    : identifier identifierList? AS (NOT? MATERIALIZED)?
        (QUERY_LPAREN | LPAREN) with? (orderedQuery | insert | update | delete | merge) RPAREN
        searchClause? cycleClause?
    ;

searchClause
    : SEARCH (BREADTH | DEPTH) FIRST BY identifier (COMMA identifier)* SET identifier
    ;

cycleClause
    : CYCLE identifier (COMMA identifier)* SET identifier (TO expression DEFAULT expression)? USING identifier
    ;

queryBody
    : queryTerm ((UNION | EXCEPT) setQuantifier? queryTerm)*
    ;

queryTerm
    : queryPrimary (INTERSECT setQuantifier? queryPrimary)*
    ;

setQuantifier
    : ALL | DISTINCT
    ;

queryPrimary
    : select
    | values
    | TABLE ONLY? qualifiedName
    | subquery
    ;

values
    : VALUES valuesRow (COMMA valuesRow)*
    ;

// The second alternative is a row that consists of one scalar subquery.
valuesRow
    : ROW? LPAREN assignable (COMMA assignable)* RPAREN
    | subquery
    ;

assignable
    : expression
    | DEFAULT
    ;

select
    : SELECT ((distinctOn | setQuantifier)? selectItem (COMMA selectItem)*)? into?
        (FROM tableReference (COMMA tableReference)*)?
        (WHERE where=expression)?
        groupBy?
        (HAVING having=expression)?
        (WINDOW namedWindow (COMMA namedWindow)*)?
        (QUALIFY qualify=expression)?
    ;

into
    : INTO (temporary | UNLOGGED)? TABLE? qualifiedName
    ;

selectItem
    : STAR
    | expression (AS label | bareLabel)?
    ;

distinctOn
    : DISTINCT ON (LPAREN expressionList RPAREN | subquery)
    ;

groupBy
    : GROUP BY setQuantifier? groupingElement (COMMA groupingElement)*
    ;

groupingElement
    : LPAREN RPAREN
    | (ROLLUP | CUBE) LPAREN groupingSet (COMMA groupingSet)* RPAREN
    | GROUPING SETS LPAREN groupingElement (COMMA groupingElement)* RPAREN
    | expression
    ;

groupingSet
    : LPAREN RPAREN
    | expression
    ;

namedWindow
    : identifier AS windowSpecification
    ;

tableReference
    : tableFactor joinSuffix*
    ;

joinSuffix
    : CROSS JOIN tableFactor
    | NATURAL joinType? JOIN tableFactor
    | joinType? JOIN tableReference (ON expression | USING identifierList)
    ;

joinType
    : INNER
    | (LEFT | RIGHT | FULL) OUTER?
    ;

tableFactor
    : (ONLY? qualifiedName STAR? | ONLY LPAREN qualifiedName RPAREN) timePoint? tableAlias?
    | LATERAL? tableCall (tableAlias | columnDefinitions)?
    | LATERAL? jsonTable tableAlias?
    | LATERAL? subquery tableAlias?
    | LPAREN tableReference RPAREN tableAlias?
    ;

tableCall
    : (tableValue | ROWS FROM LPAREN rowsItem (COMMA rowsItem)* RPAREN | rowsCall) (WITH ORDINALITY)?
    ;

rowsItem
    : rowsCall columnDefinitions?
    ;

rowsCall
    : functionName (LPAREN (argument (COMMA argument)*)? RPAREN | subquery)
    ;

// The expressions that count as function calls in FROM.
tableValue
    : cast | specialValue | specialCall | jsonQuery
    ;

timePoint
    : FOR SYSTEM_TIME AS OF value
    | AS OF CSN value
    ;

tableAlias
    : AS? identifier identifierList?
    ;

// The result columns of a function that returns a record.
columnDefinitions
    : (AS | AS? alias=identifier) LPAREN names+=identifier typeName (COMMA names+=identifier typeName)* RPAREN
    ;

orderBy
    : ORDER BY sortItem (COMMA sortItem)*
    ;

sortItem
    : expression (ASC | DESC | USING (LESS | GREATER))? (NULLS (FIRST | LAST))?
    ;

rowLimit
    : (LIMIT (ALL | limit=value) | fetch) (OFFSET offset=value (ROW | ROWS)?)?
    | OFFSET offset=value (ROW | ROWS)? (LIMIT (ALL | limit=value) | fetch)?
    ;

fetch
    : FETCH (FIRST | NEXT) count=value? (ROW | ROWS) (ONLY | WITH TIES)
    ;

lockClause
    : FOR ((NO KEY)? UPDATE | KEY? SHARE) (OF qualifiedName (COMMA qualifiedName)*)? lockWait?
    ;

lockWait
    : NOWAIT
    | SKIP_ LOCKED
    | WAIT value
    ;
