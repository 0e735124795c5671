package org.tarndb.parser.ast.statement;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.Query;

/** A visitor with one method for each kind of {@link Statement}. */
public interface StatementVisitor<R extends @Nullable Object> {
    R visitAlterIndexBuild(AlterIndexBuild node);

    R visitAlterIndexOptions(AlterIndexOptions node);

    R visitAlterPublication(AlterPublication node);

    R visitCreateEnum(CreateEnum node);

    R visitAddEnumValue(AddEnumValue node);

    R visitRenameEnumValue(RenameEnumValue node);

    R visitAlterSequence(AlterSequence node);

    R visitAlterTable(AlterTable node);

    R visitAlterOwner(AlterOwner node);

    R visitAlterUser(AlterUser node);

    R visitChangePrivileges(ChangePrivileges node);

    R visitCreateUser(CreateUser node);

    R visitDropOwned(DropOwned node);

    R visitDropUser(DropUser node);

    R visitReassignOwned(ReassignOwned node);

    R visitAnalyze(Analyze node);

    R visitBackup(Backup node);

    R visitCheckTable(CheckTable node);

    R visitCheckpoint(Checkpoint node);

    R visitComment(Comment node);

    R visitCommit(Commit node);

    R visitCreateExtension(CreateExtension node);

    R visitCreateIndex(CreateIndex node);

    R visitCreatePublication(CreatePublication node);

    R visitCreateSchema(CreateSchema node);

    R visitCreateSequence(CreateSequence node);

    R visitCreateTable(CreateTable node);

    R visitCreateTableAs(CreateTableAs node);

    R visitCreateTag(CreateTag node);

    R visitCreateView(CreateView node);

    R visitDelete(Delete node);

    R visitDrop(Drop node);

    R visitDropPublication(DropPublication node);

    R visitDropTag(DropTag node);

    R visitExpireSnapshots(ExpireSnapshots node);

    R visitExplain(Explain node);

    R visitInsert(Insert node);

    R visitDoBlock(DoBlock node);

    R visitLockTables(LockTables node);

    R visitMerge(Merge node);

    R visitWithStatement(WithStatement node);

    R visitCopy(Copy node);

    R visitPublishTables(PublishTables node);

    R visitQuery(Query node);

    R visitReindex(Reindex node);

    R visitReleaseSavepoint(ReleaseSavepoint node);

    R visitRename(Rename node);

    R visitRollback(Rollback node);

    R visitSavepoint(Savepoint node);

    R visitSessionStatement(SessionStatement node);

    R visitSetConstraints(SetConstraints node);

    R visitSetDatabase(SetDatabase node);

    R visitSetSchema(SetSchema node);

    R visitSetTransaction(SetTransaction node);

    R visitSetVariable(SetVariable node);

    R visitShowCatalog(ShowCatalog node);

    R visitShowSnapshots(ShowSnapshots node);

    R visitShowVariable(ShowVariable node);

    R visitShutdown(Shutdown node);

    R visitStartTransaction(StartTransaction node);

    R visitTruncate(Truncate node);

    R visitUpdate(Update node);
}
