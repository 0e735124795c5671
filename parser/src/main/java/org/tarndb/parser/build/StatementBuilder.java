package org.tarndb.parser.build;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.tree.RuleNode;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.Literal;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.AlterJob;
import org.tarndb.parser.ast.statement.AlterPublication;
import org.tarndb.parser.ast.statement.Backup;
import org.tarndb.parser.ast.statement.ChangePublication;
import org.tarndb.parser.ast.statement.CheckTable;
import org.tarndb.parser.ast.statement.Checkpoint;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.CreatePublication;
import org.tarndb.parser.ast.statement.CreateSchema;
import org.tarndb.parser.ast.statement.CreateTag;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.DropPublication;
import org.tarndb.parser.ast.statement.DropTag;
import org.tarndb.parser.ast.statement.ExpireSnapshots;
import org.tarndb.parser.ast.statement.OnlineClause;
import org.tarndb.parser.ast.statement.OnlineDml;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.PublishTables;
import org.tarndb.parser.ast.statement.Reindex;
import org.tarndb.parser.ast.statement.ReindexAll;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Retention;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SetConstraints;
import org.tarndb.parser.ast.statement.SetDatabase;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowCatalog;
import org.tarndb.parser.ast.statement.ShowSnapshots;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModeList;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.parser.ast.statement.TransactionModeList.TransactionDurability;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.grammar.TarnParser;
import org.tarndb.parser.grammar.TarnParser.DropBehaviorContext;
import org.tarndb.parser.grammar.TarnParser.IsolationLevelContext;
import org.tarndb.parser.grammar.TarnParser.OnlineClauseContext;
import org.tarndb.parser.grammar.TarnParser.OptionContext;
import org.tarndb.parser.grammar.TarnParser.OptionListContext;
import org.tarndb.parser.grammar.TarnParser.RetentionContext;
import org.tarndb.parser.grammar.TarnParser.StatementContext;
import org.tarndb.parser.grammar.TarnParser.TransactionModeContext;
import org.tarndb.parser.grammar.TarnParser.TransactionModesContext;
import org.tarndb.parser.grammar.TarnParserBaseVisitor;

/** Builder for statements. Queries, DML and most DDL are delegated to their own builders. */
final class StatementBuilder extends TarnParserBaseVisitor<Statement> {

    private final AstBuilder builders;
    private final SourceText source;

    StatementBuilder(AstBuilder builders) {
        this.builders = builders;
        this.source = builders.source;
    }

    Statement build(StatementContext context) {
        return context.getChild(0).accept(context.routineStatement() == null ? this : builders.routines());
    }

    /** Delegates statements that have no visitor method in this class to {@link DdlBuilder}. */
    @Override
    public Statement visitChildren(RuleNode node) {
        return node.accept(builders.ddl);
    }

    @Override
    public Statement visitDataStatement(TarnParser.DataStatementContext context) {
        if (context.orderedQuery() != null) {
            Query query = builders.queries.query(context.with(), context.orderedQuery(), false);
            TarnParser.IntoContext into = QueryBuilder.into(context.orderedQuery());
            return into == null ? query : builders.ddl.selectInto(into, query);
        }
        Statement body = context.getChild(context.with() == null ? 0 : 1).accept(this);
        if (context.with() != null) {
            body = new WithStatement(builders.queries.with(context.with()), body, source.position(context));
        }
        OnlineClause online = online(context.onlineClause());
        return online == null ? body : new OnlineDml(body, online, source.position(context));
    }

    @Override
    public Statement visitCopy(TarnParser.CopyContext context) {
        return new CopyBuilder(builders).copy(context);
    }

    @Override
    public Statement visitInsert(TarnParser.InsertContext context) {
        return builders.dml.insert(context);
    }

    @Override
    public Statement visitUpdate(TarnParser.UpdateContext context) {
        return builders.dml.update(context);
    }

    @Override
    public Statement visitDelete(TarnParser.DeleteContext context) {
        return builders.dml.delete(context);
    }

    @Override
    public Statement visitMerge(TarnParser.MergeContext context) {
        return builders.dml.merge(context);
    }

    @Override
    public Statement visitAlterTable(TarnParser.AlterTableContext context) {
        return builders.alterTable().alterTable(context);
    }

    @Override
    public Statement visitAlterJob(TarnParser.AlterJobContext context) {
        return new AlterJob(
                builders.names.qualified(context.qualifiedName()),
                AlterJob.Action.valueOf(context.action.getText().toUpperCase(Locale.ROOT)),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitReindex(TarnParser.ReindexContext context) {
        ExplainBuilder options = new ExplainBuilder(builders);
        boolean concurrently = false;
        for (TarnParser.ExplainOptionContext option : context.explainOption()) {
            String name = builders.names.identifier(option.getStart()).text();
            switch (name) {
                case "concurrently" -> concurrently = options.flag(option);
                case "verbose" -> options.flag(option);
                case "tablespace" -> throw source.unsupported(option, "REINDEX option TABLESPACE");
                default -> throw source.error(option, "unrecognized REINDEX option \"" + name + "\"", null);
            }
        }
        concurrently |= context.CONCURRENTLY() != null;
        if (context.qualifiedName() == null) {
            Identifier name = context.identifier() == null ? null : builders.names.identifier(context.identifier());
            boolean schema = context.SCHEMA() != null;
            return new ReindexAll(schema ? name : null, schema ? null : name, concurrently, source.position(context));
        }
        return new Reindex(
                context.INDEX() != null ? Reindex.Target.INDEX : Reindex.Target.TABLE,
                builders.names.qualified(context.qualifiedName()),
                !concurrently || context.onlineClause() != null
                        ? online(context.onlineClause())
                        : new OnlineClause(false, List.of(), source.position(context)),
                source.position(context));
    }

    @Override
    public Statement visitCreateSchema(TarnParser.CreateSchemaContext context) {
        return new CreateSchema(
                builders.names.identifier(context.identifier()),
                context.ifNotExists() != null,
                context.AUTHORIZATION() == null ? null : builders.names.identifier(context.getStop()),
                source.position(context));
    }

    @Override
    public Statement visitStartTransaction(TarnParser.StartTransactionContext context) {
        Position position = source.position(context);
        return new StartTransaction(context.BEGIN() != null, modes(context.transactionModes(), position), position);
    }

    @Override
    public Statement visitSessionStatement(TarnParser.SessionStatementContext context) {
        return context.accept(new SessionStatementBuilder(builders));
    }

    @Override
    public Statement visitCommit(TarnParser.CommitContext context) {
        return new Commit(context.CHAIN() != null && context.NO() == null, source.position(context));
    }

    @Override
    public Statement visitRollback(TarnParser.RollbackContext context) {
        return new Rollback(
                builders.names.optional(context.identifier()),
                context.CHAIN() != null && context.NO() == null,
                source.position(context));
    }

    @Override
    public Statement visitSavepoint(TarnParser.SavepointContext context) {
        return new Savepoint(builders.names.identifier(context.identifier()), source.position(context));
    }

    @Override
    public Statement visitReleaseSavepoint(TarnParser.ReleaseSavepointContext context) {
        return new ReleaseSavepoint(builders.names.identifier(context.identifier()), source.position(context));
    }

    @Override
    public Statement visitSetConstraints(TarnParser.SetConstraintsContext context) {
        return new SetConstraints(
                context.qualifiedName().stream().map(builders.names::qualified).toList(),
                context.constraintMode().DEFERRED() != null,
                source.position(context));
    }

    @Override
    public Statement visitSetDatabase(TarnParser.SetDatabaseContext context) {
        return new SetDatabase(
                builders.names.identifier(context.identifier()),
                builders.expressions.assignable(context.assignable()),
                source.position(context));
    }

    @Override
    public Statement visitSetTransaction(TarnParser.SetTransactionContext context) {
        Position position = source.position(context);
        return new SetTransaction(
                context.CHARACTERISTICS() != null,
                modes(context.transactionModes(), position),
                context.STRING() == null ? null : LiteralBuilder.unquote(context.STRING()),
                position);
    }

    @Override
    public Statement visitSetSchema(TarnParser.SetSchemaContext context) {
        Position position = source.position(context);
        Identifier name = context.STRING() == null
                ? builders.names.identifier(context.identifier())
                : new Identifier(
                        LiteralBuilder.unquote(context.STRING()),
                        true,
                        source.position(context.STRING().getSymbol()));
        return new SetSchema(name, position);
    }

    /** Rewrites {@code SET TIME ZONE x} as {@code SET timezone = x}. */
    @Override
    public Statement visitSetTimeZone(TarnParser.SetTimeZoneContext context) {
        Position position = source.position(context);
        return new SetVariable(
                QualifiedName.of(new Identifier("timezone", false, position)),
                context.LOCAL() != null,
                List.of(builders.expressions.assignable(context.assignable())),
                position);
    }

    @Override
    public Statement visitSetVariable(TarnParser.SetVariableContext context) {
        Position position = source.position(context);
        List<Expression> values = context.ON() == null
                ? context.assignable().stream()
                        .map(builders.expressions::assignable)
                        .toList()
                : List.of(new Literal.StringLiteral("on", position));
        return new SetVariable(
                builders.names.qualified(context.qualifiedName()), context.LOCAL() != null, values, position);
    }

    @Override
    public Statement visitSetNames(TarnParser.SetNamesContext context) {
        Position position = source.position(context);
        return new SetVariable(
                QualifiedName.of(new Identifier("client_encoding", false, position)),
                false,
                List.of(new Literal.StringLiteral(LiteralBuilder.unquote(context.STRING()), position)),
                position);
    }

    @Override
    public Statement visitResetVariable(TarnParser.ResetVariableContext context) {
        return new SetVariable(variableName(context.variableName()), false, List.of(), source.position(context));
    }

    @Override
    public Statement visitShowVariable(TarnParser.ShowVariableContext context) {
        return new ShowVariable(variableName(context.variableName()), source.position(context));
    }

    private QualifiedName variableName(TarnParser.VariableNameContext context) {
        if (context.qualifiedName() != null) {
            return builders.names.qualified(context.qualifiedName());
        }
        String name = switch (context.getStart().getType()) {
            case TarnParser.ALL -> "all";
            case TarnParser.TIME -> "timezone";
            case TarnParser.SESSION -> "session_authorization";
            default -> "transaction_isolation";
        };
        return QualifiedName.of(new Identifier(name, context.ALL() != null, source.position(context)));
    }

    @Override
    public Statement visitExplain(TarnParser.ExplainContext context) {
        return new ExplainBuilder(builders).explain(context);
    }

    @Override
    public Statement visitCheckpoint(TarnParser.CheckpointContext context) {
        return new Checkpoint(source.position(context));
    }

    @Override
    public Statement visitBackup(TarnParser.BackupContext context) {
        Backup.Kind kind = switch (context.getStart().getType()) {
            case TarnParser.BACKUP -> Backup.Kind.BACKUP_TO;
            case TarnParser.SHOW -> Backup.Kind.SHOW_BACKUPS_FROM;
            case TarnParser.CHECK -> Backup.Kind.CHECK_BACKUPS_FROM;
            default -> Backup.Kind.RESTORE_FROM;
        };
        return new Backup(
                kind,
                LiteralBuilder.unquote(context.STRING(0)),
                context.retention() == null ? null : retention(context.retention()),
                context.STRING(1) == null ? null : LiteralBuilder.unquote(context.STRING(1)),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitShowCatalog(TarnParser.ShowCatalogContext context) {
        String keywords = context.children.stream()
                .filter(TerminalNode.class::isInstance)
                .map(keyword -> keyword.getText().toUpperCase(Locale.ROOT))
                .collect(Collectors.joining("_"));
        QualifiedName name = context.qualifiedName() == null ? null : builders.names.qualified(context.qualifiedName());
        List<QualifiedName> tables = context.selectedTables() == null
                ? List.of()
                : context.selectedTables().qualifiedName().stream()
                        .map(builders.names::qualified)
                        .toList();
        return new ShowCatalog(ShowCatalog.Kind.valueOf(keywords), name, tables, source.position(context));
    }

    @Override
    public Statement visitCheckTable(TarnParser.CheckTableContext context) {
        return new CheckTable(builders.names.qualified(context.qualifiedName()), source.position(context));
    }

    @Override
    public Statement visitShutdown(TarnParser.ShutdownContext context) {
        return new Shutdown(source.position(context));
    }

    @Override
    public Statement visitPublishTables(TarnParser.PublishTablesContext context) {
        return new PublishTables(
                builders.names.qualified(context.qualifiedName()),
                LiteralBuilder.unquote(context.STRING()),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitCreatePublication(TarnParser.CreatePublicationContext context) {
        return new CreatePublication(
                builders.names.identifier(context.identifier()),
                context.ifNotExists() != null,
                builders.names.qualified(context.qualifiedName()),
                LiteralBuilder.unquote(context.STRING()),
                builders.expressions.optional(context.every),
                context.retention() == null ? null : retention(context.retention()),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitChangePublication(TarnParser.ChangePublicationContext context) {
        return new PublicationBuilder(builders).build(context, options(context.optionList()));
    }

    @Override
    public Statement visitAlterPublication(TarnParser.AlterPublicationContext context) {
        List<Option> options = options(context.optionList());
        if (options.stream().anyMatch(option -> option.name().text().startsWith("publish"))) {
            return new ChangePublication(
                    ChangePublication.Action.SET_OPTIONS,
                    List.of(builders.names.identifier(context.identifier())),
                    false,
                    false,
                    List.of(),
                    options,
                    null,
                    source.position(context));
        }
        AlterPublication.Action action = context.SET() != null
                ? AlterPublication.Action.SET
                : context.PAUSE() != null ? AlterPublication.Action.PAUSE : AlterPublication.Action.RESUME;
        return new AlterPublication(
                builders.names.identifier(context.identifier()),
                action,
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitDropPublication(TarnParser.DropPublicationContext context) {
        return new DropPublication(
                builders.names.identifier(context.identifier()),
                context.ifExists() != null,
                context.FORCE() != null,
                source.position(context));
    }

    @Override
    public Statement visitShowSnapshots(TarnParser.ShowSnapshotsContext context) {
        return new ShowSnapshots(
                LiteralBuilder.unquote(context.STRING()), options(context.optionList()), source.position(context));
    }

    @Override
    public Statement visitCreateTag(TarnParser.CreateTagContext context) {
        return new CreateTag(
                builders.names.identifier(context.identifier()),
                LiteralBuilder.unquote(context.STRING()),
                builders.expressions.optional(context.value()),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitDropTag(TarnParser.DropTagContext context) {
        return new DropTag(
                builders.names.identifier(context.identifier()),
                context.ifExists() != null,
                LiteralBuilder.unquote(context.STRING()),
                options(context.optionList()),
                source.position(context));
    }

    @Override
    public Statement visitExpireSnapshots(TarnParser.ExpireSnapshotsContext context) {
        return new ExpireSnapshots(
                LiteralBuilder.unquote(context.STRING()),
                retention(context.retention()),
                options(context.optionList()),
                source.position(context));
    }

    static DropBehavior behavior(@Nullable DropBehaviorContext context) {
        if (context == null) {
            return DropBehavior.UNSPECIFIED;
        }
        return context.CASCADE() != null ? DropBehavior.CASCADE : DropBehavior.RESTRICT;
    }

    /** Builds an option list, which is empty if the clause is omitted. */
    List<Option> options(@Nullable OptionListContext context) {
        return context == null
                ? List.of()
                : context.option().stream().map(this::option).toList();
    }

    private Option option(OptionContext context) {
        Expression value;
        if (context.value() != null) {
            value = builders.expressions.value(context.value());
        } else if (context.DEFAULT() != null) {
            value = new DefaultValue(source.position(context.DEFAULT().getSymbol()));
        } else if (context.ON() != null) {
            value = new Literal.StringLiteral("on", source.position(context));
        } else {
            value = new Literal.BooleanLiteral(true, source.position(context));
        }
        Identifier name = builders.names.identifier(context.identifier());
        if (context.DOT() != null) {
            name = new Identifier(
                    builders.names.identifier(context.getStart()).text() + "." + name.text(),
                    false,
                    source.position(context));
        }
        return new Option(name, value, source.position(context));
    }

    @Nullable
    OnlineClause online(@Nullable OnlineClauseContext context) {
        return context == null
                ? null
                : new OnlineClause(context.NOWAIT() != null, options(context.optionList()), source.position(context));
    }

    private TransactionModeList modes(@Nullable TransactionModesContext context, Position statementPosition) {
        if (context == null) {
            return new TransactionModeList(null, null, null, null, statementPosition);
        }
        IsolationLevel isolation = null;
        Boolean readOnly = null;
        Boolean deferrable = null;
        TransactionDurability durability = null;
        for (TransactionModeContext mode : context.transactionMode()) {
            if (mode.isolationLevel() != null) {
                rejectDuplicate(mode, isolation);
                isolation = level(mode.isolationLevel());
            } else if (mode.READ() != null) {
                rejectDuplicate(mode, readOnly);
                readOnly = mode.ONLY() != null;
            } else if (mode.DEFERRABLE() != null) {
                rejectDuplicate(mode, deferrable);
                deferrable = mode.NOT() == null;
            } else {
                rejectDuplicate(mode, durability);
                durability = durability(mode);
            }
        }
        return new TransactionModeList(isolation, readOnly, deferrable, durability, source.position(context));
    }

    private static TransactionDurability durability(TransactionModeContext mode) {
        if (mode.SYNC() != null) {
            return TransactionDurability.SYNC;
        }
        return mode.INTERVAL() != null ? TransactionDurability.INTERVAL : TransactionDurability.OFF;
    }

    private void rejectDuplicate(TransactionModeContext mode, @Nullable Object previous) {
        if (previous != null) {
            throw source.error(mode, "transaction mode specified more than once", null);
        }
    }

    private static IsolationLevel level(IsolationLevelContext context) {
        if (context.SERIALIZABLE() != null) {
            return IsolationLevel.SERIALIZABLE;
        }
        if (context.REPEATABLE() != null) {
            return IsolationLevel.REPEATABLE_READ;
        }
        return context.COMMITTED() != null ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
    }

    private Retention retention(RetentionContext context) {
        return new Retention(
                builders.expressions.optional(context.versions),
                builders.expressions.optional(context.age),
                source.position(context));
    }
}
