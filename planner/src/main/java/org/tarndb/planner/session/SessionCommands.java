package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SessionStatement.Discard;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.Shutdown;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.TransactionModeList;
import org.tarndb.parser.ast.statement.TransactionModeList.IsolationLevel;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.SessionSavepoint;
import org.tarndb.planner.exec.statement.Command;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.portal.DefaultPortal;
import org.tarndb.planner.portal.DefaultPortal.Lifetime;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.type.SqlType;

/**
 * The statements that control a session's transaction, settings, prepared statements and cursors. The plans of a {@link
 * SessionStatement} belong to one session and are never cached.
 */
final class SessionCommands {
    private final DefaultSession session;
    private final Portals portals;
    private final SessionControl control;

    SessionCommands(SessionControl control) {
        this.session = CommandSession.sessionOf(control);
        this.portals = session.portals();
        this.control = control;
    }

    /**
     * A command that returns the rows or the update count of another statement.
     *
     * @param tag the other statement's command tag, if it replaces the command's own
     */
    record Delegation(
            @Nullable String tag,
            List<ResultColumn> columns,
            boolean hasEffects,
            Function<SessionCommands, Result> body)
            implements CommandPlan {
        @Override
        public Result execute(SessionControl control) {
            return body.apply(new SessionCommands(control));
        }

        @Override
        public @Nullable Rows run(SessionControl control) {
            return execute(control).rows();
        }
    }

    void begin(StartTransaction node) {
        session.nested().requireNotNested();
        if (!session.transaction().canBegin()) {
            session.warn(ErrorCode.ACTIVE_TRANSACTION, "there is already a transaction in progress");
            setModes(session, node.modes());
            return;
        }
        session.modes().requireAccessMode(node.modes().readOnly());
        session.transaction().begin(node.modes().isolation(), node.modes().readOnly());
        setDeferrable(session, node.modes(), "");
        setDurability(node.modes(), session.modes()::setNextDurability);
    }

    void setTransaction(SetTransaction node) {
        if (node.snapshot() != null) {
            session.transaction().importSnapshot(node.snapshot());
            return;
        }
        IsolationLevel isolation = node.modes().isolation();
        Boolean readOnly = node.modes().readOnly();
        if (!node.session()) {
            setModes(session, node.modes());
            return;
        }
        if (isolation != null) {
            session.settings().changes().setInTransaction("default_transaction_isolation", isolation.name(), false);
        }
        if (readOnly != null) {
            session.settings().changes().setInTransaction("default_transaction_read_only", readOnly.toString(), false);
        }
        setDeferrable(session, node.modes(), "default_");
        setDurability(node.modes(), session.modes()::setSessionDurability);
    }

    /** Changes the modes of the current transaction. */
    private static void setModes(DefaultSession session, TransactionModeList modes) {
        session.modes().setTransactionModes(modes.isolation(), modes.readOnly());
        setDeferrable(session, modes, "");
        setDurability(modes, session.modes()::setNextDurability);
    }

    private static void setDeferrable(DefaultSession session, TransactionModeList modes, String prefix) {
        if (modes.deferrable() != null) {
            if (prefix.isEmpty()) {
                session.modes().requireNotStarted("transaction modes");
            }
            session.settings()
                    .changes()
                    .setInTransaction(
                            prefix + SessionSettings.DEFERRABLE,
                            modes.deferrable().toString(),
                            false);
        }
    }

    private static void setDurability(TransactionModeList modes, Consumer<Durability> setter) {
        if (modes.durability() != null) {
            setter.accept(Durability.valueOf(modes.durability().name()));
        }
    }

    void commit(Commit node) {
        session.endTransaction("COMMIT", node.chain(), () -> session.commit(control.cancellation()));
    }

    void rollback(Rollback node) {
        if (node.savepoint() == null) {
            session.endTransaction("ROLLBACK", node.chain(), session::rollback);
        } else {
            session.rollbackTo(savepoint(node.savepoint()));
        }
    }

    void setSavepoint(Savepoint node) {
        session.setSavepoint(node.name().text());
    }

    void release(ReleaseSavepoint node) {
        session.release(savepoint(node.name()));
    }

    private SessionSavepoint savepoint(Identifier name) {
        session.nested().requireNotNested();
        return session.transaction().savepoints().find(name.text());
    }

    void set(SetVariable node) {
        String name = node.name().toString().toLowerCase(Locale.ROOT);
        String value = node.values().isEmpty() ? null : SettingValues.ofList(name, node.values(), session.style());
        session.settings().changes().setInTransaction(name, value, node.local());
    }

    void setSchema(SetSchema node) {
        String path = Identifiers.quote(node.name().text());
        session.settings().changes().setInTransaction("search_path", path, false);
    }

    void shutdown(Shutdown node) {
        control.requireWritable("SHUTDOWN");
        session.checks().requireUnrestricted("shut down the database"); // A job would wait for its own thread.
        session.engine().server().shutdown.run();
    }

    static CommandPlan planExecute(StatementPlanner planner, SessionStatement.Execute node) {
        DefaultNamedStatement statement =
                planner.statements().statement(node.name().text());
        DefaultPreparedSql prepared = statement.prepared();
        checkArguments(planner, node, statement.parameterTypes());
        return new Delegation(
                statement.command(),
                statement.columns(),
                prepared != null && prepared.hasEffects(),
                commands -> commands.execute(statement, node));
    }

    static CommandPlan planCreateTableAsExecute(StatementPlanner planner, SessionStatement.CreateTableAsExecute node) {
        DefaultNamedStatement query =
                planner.statements().statement(node.source().name().text());
        checkArguments(planner, node.source(), query.parameterTypes());
        return new Delegation(null, List.of(), true, commands -> commands.createTableAs(query, node));
    }

    /** Runs CREATE TABLE AS with the query, parameter types and kept literals of a prepared statement. */
    private Result createTableAs(DefaultNamedStatement source, SessionStatement.CreateTableAsExecute node) {
        if (!(source.syntax() instanceof Query query)) {
            throw new TarnException(ErrorCode.WRONG_OBJECT_TYPE, "prepared statement is not a SELECT");
        }
        Cancellation cancellation = control.cancellation();
        String sql = node.createClause() + SqlPrinter.print(query) + (node.withData() ? "" : " WITH NO DATA");
        DefaultPreparedSql create = DefaultPreparedSql.withFixedTypes(
                session.preparer(),
                session.engine().parse(sql, session.searchPath(), cancellation),
                new ArrayList<>(source.declarations()),
                cancellation);
        create.shareLiterals(Objects.requireNonNull(source.prepared()), cancellation);
        return execute(new DefaultNamedStatement(session.executor(), create), node.source());
    }

    /** Checks that the arguments of EXECUTE can be assigned to the parameters. */
    private static void checkArguments(StatementPlanner planner, SessionStatement.Execute node, List<SqlType> types) {
        if (types.isEmpty()) {
            return;
        }
        if (node.arguments().size() != types.size()) {
            throw new TarnException(
                            ErrorCode.SYNTAX_ERROR,
                            "wrong number of parameters for prepared statement \""
                                    + node.name().text() + "\"")
                    .withDetail("Expected " + types.size() + " parameters but got "
                            + node.arguments().size() + ".");
        }
        ExpressionBinder binder = new ExpressionBinder(planner.queries().context(), new RowScope(), "EXECUTE");
        for (int i = 0; i < types.size(); i++) {
            binder.bind(node.arguments().get(i), types.get(i).unconstrained());
        }
    }

    static CommandPlan planDeclare(StatementPlanner planner, SessionStatement.Declare node) {
        Cancellation cancellation = planner.context().cancellation();
        DefaultPreparedSql prepared =
                prepare(planner.preparer(), node.query(), planner.parsed().parameterTypes(), cancellation);
        FixedParameters fixed = Objects.requireNonNull(prepared.fixedParameters());
        List<ColumnDef> parameters = fixed.declarations();
        for (int i = 0; i < parameters.size(); i++) {
            planner.context().parameterTargets().put(i, parameters.get(i));
        }
        String sql = planner.parsed().sql();
        return Command.of(fixed.types(), control -> new SessionCommands(control).declare(node, prepared, sql));
    }

    static CommandPlan planFetch(StatementPlanner planner, SessionStatement.Fetch node) {
        DefaultPortal cursor = planner.portals().portal(node.name().text());
        return new Delegation(
                null,
                node.move() ? List.of() : cursor.statement().columns(),
                node.move(),
                commands -> commands.fetch(cursor, node));
    }

    static CommandPlan planPrepare(StatementPlanner planner, SessionStatement.Prepare node) {
        String sql = planner.parsed().sql();
        return Command.of(control -> new SessionCommands(control).prepare(node, sql));
    }

    private void prepare(SessionStatement.Prepare node, String sql) {
        NameResolver names = new NameResolver(session.catalog(), session.searchPath());
        List<@Nullable ColumnDef> types = new ArrayList<>();
        for (TypeName type : node.types()) {
            boolean inferred = type.builtinName().equals("unknown") && !type.array();
            types.add(inferred ? null : ParameterTypes.declaration(TypeNames.declare(type, names)));
        }
        DefaultPreparedSql prepared = prepare(session.preparer(), node.statement(), types, control.cancellation());
        prepared.fixLiterals(control.cancellation());
        session.statements()
                .add(node.name().text(), new DefaultNamedStatement(session.executor(), prepared), sql, true);
    }

    private static DefaultPreparedSql prepare(
            StatementPreparer preparer,
            Statement statement,
            List<@Nullable ColumnDef> types,
            Cancellation cancellation) {
        ParsedStatement parsed = preparer.engine()
                .parse(SqlPrinter.print(statement), preparer.settings().searchPath(), cancellation);
        return DefaultPreparedSql.withFixedTypes(preparer, parsed, types, cancellation);
    }

    private Result execute(DefaultNamedStatement statement, SessionStatement.Execute node) {
        Cancellation cancellation = control.cancellation();
        statement.requireNotNested();
        List<SqlType> types = statement.parameterTypes();
        Parameters values = new Parameters(types.size());
        if (!types.isEmpty()) {
            Select select =
                    Select.of(node.arguments(), List.of(), null, node.name().position());
            DefaultPreparedSql query = prepare(session.preparer(), select, List.of(), cancellation);
            query.isInternal = true;
            DefaultNamedStatement arguments = new DefaultNamedStatement(session.executor(), query);
            if (!arguments.parameterTypes().isEmpty()) {
                throw new TarnException(ErrorCode.UNDEFINED_PARAMETER, "parameters are not allowed in EXECUTE");
            }
            try (Rows row = Objects.requireNonNull(
                    arguments.execute(new Parameters(0), cancellation, false).rows())) {
                row.next();
                for (int i = 0; i < types.size(); i++) {
                    values.set(i, row.columns().get(i).type(), row.get(i));
                }
            }
        }
        return statement.execute(values, cancellation, false);
    }

    void deallocate(SessionStatement.Deallocate node) {
        if (node.name() == null) {
            session.statements().closeNamedStatements();
        } else {
            session.statements().statement(node.name().text());
            session.statements().closeStatement(node.name().text());
        }
    }

    private void declare(SessionStatement.Declare node, DefaultPreparedSql query, String sql) {
        boolean autoCommits = session.transaction().commitsEachStatement();
        if (autoCommits && !node.hold()) {
            throw new TarnException(
                    ErrorCode.NO_ACTIVE_TRANSACTION, "DECLARE CURSOR can only be used in transaction blocks");
        }
        if (node.hold() && query.planned().plan() instanceof LockingPlan) {
            throw StatementErrors.unsupported("a locking clause in a cursor WITH HOLD", node.name());
        }
        DefaultPortal cursor = new DefaultPortal(
                new DefaultNamedStatement(session.executor(), query.forCursor(control.cancellation())),
                control.context().parameters().copy(),
                column -> false,
                session.newCancellation());
        if (node.hold()) {
            cursor.setLifetime(autoCommits ? Lifetime.UNTIL_CLOSED : Lifetime.UNTIL_ROLLBACK);
            if (!node.noScroll()) {
                cursor.watchEffects(session.transaction()::effectCount);
            }
        }
        portals.add(node.name().text(), cursor, sql, true);
        try (Cancellation.Registration link = cursor.cancellation().follow(control.cancellation())) {
            cursor.run(true);
            if (autoCommits) {
                portals.buffer(cursor);
            }
        } catch (RuntimeException e) {
            portals.closePortal(node.name().text());
            throw e;
        }
    }

    private Result fetch(DefaultPortal cursor, SessionStatement.Fetch node) {
        cursor.statement().requireFetchable();
        if (node.count() == 0) {
            throw StatementErrors.unsupported("fetching the current row again", node.name());
        }
        try (Cancellation.Registration link = cursor.cancellation().follow(control.cancellation())) {
            cursor.run(true);
            if (!node.move()) {
                return Result.ofRows(session.materialize(cursor.remainingRows(cursor::nextRow), node.count()));
            }
            long moved = 0;
            while (moved < node.count() && cursor.nextRow() != null) {
                moved++;
            }
            return Result.ofCount(moved);
        }
    }

    void close(SessionStatement.Close node) {
        if (node.name() == null) {
            portals.closePortals();
        } else {
            portals.closeCursor(node.name().text());
        }
    }

    void listen(SessionStatement.Listen node) {
        session.notifications().listen(node.channel().text());
    }

    void unlisten(SessionStatement.Unlisten node) {
        session.notifications()
                .unlisten(node.channel() == null ? null : node.channel().text());
    }

    void send(SessionStatement.Notify node) {
        session.notifications().send(node.channel().text(), node.payload());
    }

    void discard(Discard node) {
        Discard.Target target = node.target();
        boolean all = target == Discard.Target.ALL;
        if (all || target == Discard.Target.TEMP) {
            if (session.inTransaction()) {
                throw new TarnException(
                        ErrorCode.ACTIVE_TRANSACTION, "DISCARD " + target + " cannot run inside a transaction block");
            }
            session.settings().dropTemporarySchema();
        }
        if (all || target == Discard.Target.SEQUENCES) {
            session.sequences().discardSequenceValues();
        }
        if (all || target == Discard.Target.PLANS) {
            session.statements().discardLiterals();
            session.routines().discard();
        }
        if (all) {
            portals.closePortals();
            session.statements().closeNamedStatements();
            session.transaction().locks().releaseSessionLocks();
            session.settings().changes().discardAll();
            session.notifications().unlisten(null);
        }
    }
}
