/*
 * The grammar of PL/pgSQL. PlTokens derives its tokens from those of SQL. Embedded SQL is matched as a run of tokens up
 * to a terminator outside parentheses, and is then parsed by the SQL grammar.
 */
parser grammar PlParser;

options {
    superClass = NestingLimitedParser;
}

tokens {
    // TARGET is the first word of an assignment. PlTokens relies on the order of the three groups.
    WORD, TARGET, STRING, OTHER, LPAREN, RPAREN, LBRACKET, RBRACKET, COMMA, DOT, DOT_DOT, SEMICOLON, ASSIGN, EQUAL,
    ARROW, COLON, PERCENT, HASH, LABEL_START, LABEL_END,

    // Reserved keywords.
    BEGIN, BY, CASE, COLLATE, DECLARE, DEFAULT, ELSE, END, EXECUTE, FOR, FOREACH, FROM, IF, IN, INTO, IS, LOOP, NOT,
    NULL, OR, STRICT, THEN, USING, WHEN, WHILE,

    // Non-reserved keywords.
    ALIAS, AND, ARRAY, ASSERT, CHAIN, CLOSE, COMMIT, CONSTANT, CONTINUE, CURRENT, CURSOR, DEBUG, DIAGNOSTICS, ELSEIF,
    ELSIF, EXCEPTION, EXIT, FETCH, GET, INFO, LOG, MOVE, NEXT, NO, NOTICE, OPEN, PERFORM, QUERY, RAISE, RETURN, REVERSE,
    ROLLBACK, ROWTYPE, SCROLL, SLICE, SQLSTATE, STACKED, TYPE, WARNING
}

program
    : option* label? block SEMICOLON? EOF
    ;

option
    : HASH name name
    ;

label
    : LABEL_START name LABEL_END
    ;

block
    : (DECLARE (declaration SEMICOLON | DECLARE)*)? BEGIN statements (EXCEPTION handler+)? END name?
    ;

declaration
    : name ALIAS FOR path                                                                            # alias
    | name scroll? CURSOR (LPAREN cursorParameter (COMMA cursorParameter)* RPAREN)? (FOR | IS) text  # cursor
    | name CONSTANT? type (COLLATE path)? (NOT NULL)? ((ASSIGN | EQUAL | DEFAULT) text)?             # variable
    ;

scroll
    : NO? SCROLL
    ;

cursorParameter
    : name type
    ;

type
    : path PERCENT (TYPE | ROWTYPE) ARRAY? group*
    | (name | DOT | group)+
    ;

handler
    : WHEN errorCondition (OR errorCondition)* THEN statements
    ;

errorCondition
    : SQLSTATE STRING
    | name
    ;

statements
    : (label? (block | loop) SEMICOLON | statement SEMICOLON)*
    ;

loop
    : loopHeader? LOOP statements END LOOP name?
    ;

loopHeader
    : WHILE loopSource                                                               # whileHeader
    | FOR paths IN (dynamic | cursorCall | REVERSE? loopSource range?)               # forHeader
    | FOREACH paths (SLICE OTHER)? IN ARRAY loopSource                               # foreachHeader
    ;

range
    : DOT_DOT bound (BY bound)?
    ;

statement
    : TARGET selector* (ASSIGN | EQUAL) text                                         # assignment
    | IF branch ((ELSIF | ELSEIF) branch)* (ELSE statements)? END IF                 # conditional
    | CASE subject? (WHEN branch)+ (ELSE statements)? END CASE                       # choice
    | (EXIT | CONTINUE) name? (WHEN text)?                                           # jump
    | RETURN QUERY (dynamic | text)                                                  # returnQuery
    | RETURN NEXT? text?                                                             # returnValue
    | RAISE level? (STRING (COMMA argument)* | errorCondition)?
        (USING raiseOption (COMMA raiseOption)*)?                                    # raise
    | ASSERT argument (COMMA argument)?                                              # assertion
    | GET (CURRENT | STACKED)? DIAGNOSTICS diagnostic (COMMA diagnostic)*            # diagnostics
    | PERFORM text                                                                   # perform
    | EXECUTE argument (into using? | using into?)?                                  # execute
    | OPEN (name scroll? FOR (dynamic | text) | cursorCall)                          # open
    | (FETCH | MOVE) (direction? (FROM | IN))? name into?                            # fetch
    | CLOSE name                                                                     # close
    | (COMMIT | ROLLBACK) (AND NO? CHAIN)?                                           # endTransaction
    | NULL                                                                           # nothing
    | (WORD | OTHER | group) sqlPart* (into sqlPart*)?                               # sql
    ;

selector
    : DOT name
    | LBRACKET lower=subscript? (COLON upper=subscript?)? RBRACKET
    ;

branch
    : condition THEN statements
    ;

level
    : DEBUG | LOG | INFO | NOTICE | WARNING | EXCEPTION
    ;

raiseOption
    : name (ASSIGN | EQUAL) argument
    ;

diagnostic
    : path (ASSIGN | EQUAL) name
    ;

dynamic
    : EXECUTE argument using?
    ;

using
    : USING argument (COMMA argument)*
    ;

into
    : INTO STRICT? paths
    ;

cursorCall
    : name (LPAREN cursorArgument (COMMA cursorArgument)* RPAREN)?
    ;

cursorArgument
    : (name (ASSIGN | ARROW))? argument
    ;

paths
    : path (COMMA path)*
    ;

path
    : name (DOT name)*
    ;

name
    : WORD | TARGET | ALIAS | AND | ARRAY | ASSERT | CHAIN | CLOSE | COMMIT | CONSTANT | CONTINUE | CURRENT | CURSOR
    | DEBUG | DIAGNOSTICS | ELSEIF | ELSIF | EXCEPTION | EXIT | FETCH | GET | INFO | LOG | MOVE | NEXT | NO | NOTICE
    | OPEN | PERFORM | QUERY | RAISE | RETURN | REVERSE | ROLLBACK | ROWTYPE | SCROLL | SLICE | SQLSTATE | STACKED
    | TYPE | WARNING
    ;

// Embedded SQL. The rules differ only in their terminators.

group
    : (LPAREN | LBRACKET) (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON))* (RPAREN | RBRACKET)
    ;

text
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | EXECUTE))+
    ;

sqlPart
    : group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | INTO)
    ;

condition
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | THEN))+
    ;

subject
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | WHEN))+
    ;

loopSource
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | EXECUTE | LOOP | DOT_DOT))+
    ;

bound
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | LOOP | BY))+
    ;

argument
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | COMMA | USING | INTO | LOOP))+
    ;

subscript
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | COLON))+
    ;

direction
    : (group | ~(LPAREN | RPAREN | LBRACKET | RBRACKET | SEMICOLON | FROM | IN | INTO))+
    ;
