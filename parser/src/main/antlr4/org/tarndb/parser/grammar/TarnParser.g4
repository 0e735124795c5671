/*
 * The grammar of Tarn's SQL dialect. Most rules are in the files under imports/. Operators use loops instead of left
 * recursion. A chain of thousands of operands therefore produces a flat child list, and most decisions need one token
 * of lookahead.
 */
parser grammar TarnParser;

import Names, Expressions, SqlJson, Queries, Dml, Ddl, Routines, Users, Session, Snapshots;

options {
    tokenVocab = TarnLexer;
    superClass = NestingLimitedParser;
}

singleStatement
    : statement SEMICOLON* EOF
    ;

singleExpression
    : expression EOF
    ;

statement
    : dataStatement
    | copy
    | createTable
    | createTableAs
    | createView
    | createMaterializedView
    | refresh
    | createSequence
    | alterSequence
    | routineStatement
    | createDomain
    | alterDomain
    | createCompositeType
    | alterCompositeType
    | createEnum
    | createRange
    | addEnumValue
    | renameEnumValue
    | drop
    | rename
    | alterIndex
    | comment
    | analyze
    | alterTable
    | createTrigger
    | dropTrigger
    | renameTrigger
    | changePolicy
    | createIndex
    | alterJob
    | reindex
    | createSchema
    | createUser
    | alterUser
    | alterUserSetting
    | commentOnShared
    | dropUser
    | alterOwner
    | largeObjectStatement
    | reassignOwned
    | dropOwned
    | changePrivileges
    | alterDefaultPrivileges
    | changeMembership
    | databaseStatement
    | setRole
    | createCollation
    | createStatistics
    | refreshCollation
    | createExtension
    | updateExtension
    | truncate
    | lockTables
    | doBlock
    | startTransaction
    | commit
    | rollback
    | savepoint
    | releaseSavepoint
    | setTransaction
    | setConstraints
    | setSchema
    | setTimeZone
    | setNames
    | setDatabase
    | setVariable
    | resetVariable
    | showCatalog
    | showVariable
    | sessionStatement
    | explain
    | checkpoint
    | backup
    | checkTable
    | shutdown
    | publishTables
    | createPublication
    | alterPublication
    | dropPublication
    | changePublication
    | showSnapshots
    | createTag
    | dropTag
    | expireSnapshots
    ;
