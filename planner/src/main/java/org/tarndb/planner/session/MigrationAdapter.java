package org.tarndb.planner.session;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.planner.api.Notice;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.scan.AsOf;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.migration.HostStatement;
import org.tarndb.planner.migration.MigrationHost;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.planner.settings.SettingChanges;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.journal.Durability;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.Database;
import org.tarndb.txn.StatementBody;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.migration.DataStatement;
import org.tarndb.txn.migration.MigrationSession;
import org.tarndb.txn.view.ReadView;

/** The adapter through which migrations access their session. */
record MigrationAdapter(DefaultSession session) implements MigrationHost {

    @Override
    public Database database() {
        return session.engine().database();
    }

    @Override
    public SessionSettings settings() {
        return session.settings();
    }

    @Override
    public void authorize(PlannedStatement planned, Catalog catalog) {
        session.checks().authorize(planned.privileges(), catalog);
    }

    @Override
    public void warn(String message) {
        session.send(new Notice(Notice.Severity.WARNING, "01000", message, null, null));
    }

    @Override
    public void record(Durability durability) {
        session.transaction()
                .recorder()
                .start(writing(), settings(), durability, currentContext().cancellation());
    }

    @Override
    public @Nullable Transaction open() {
        return session.transaction().open();
    }

    @Override
    public @Nullable Transaction writing() {
        return session.transaction().writing();
    }

    @Override
    public Transaction join(StatementContext context) {
        session.transaction().beginNested(context);
        session.transaction().countEffect();
        return session.transaction().current();
    }

    @Override
    public boolean commitsEachStatement() {
        return session.transaction().commitsEachStatement();
    }

    @Override
    public boolean readOnly() {
        return session.modes().readOnly();
    }

    @Override
    public boolean isJob() {
        return session.transaction().job() != null;
    }

    @Override
    public ReadView view() {
        return session.views().view();
    }

    @Override
    public Catalog catalog() {
        return session.views().latestCatalog();
    }

    @Override
    public Set<Long> blockedTableIds() {
        return session.transaction().relationLocks().blockedTableIds();
    }

    @Override
    public void openDefinitions(PlannedStatement planned, boolean isUsed, Cancellation cancellation) {
        session.views().openDefinitions(planned, isUsed, cancellation);
    }

    @Override
    public long rowsRead() {
        return session.transaction().rowsRead();
    }

    @Override
    public @Nullable Instant takeUnloggedTime() {
        return session.transaction().takeUnloggedTime();
    }

    @Override
    public long startCsn() {
        return session.transaction().startCsn();
    }

    @Override
    public void setCurrentValue(long sequenceId, @Nullable Long value) {
        session.sequences().setCurrentValue(sequenceId, value);
    }

    @Override
    public StatementContext currentContext() {
        return session.stack().currentContext();
    }

    @Override
    public StatementContext newContext(Parameters parameters, Cancellation cancellation) {
        return session.stack().newContext(parameters, cancellation);
    }

    @Override
    public boolean isInRoutine() {
        return session.nested().isInRoutine();
    }

    @Override
    public boolean dependsOnOutcome() {
        return session.nested().dependsOnOutcome();
    }

    @Override
    public SessionControl control(HostStatement statement, StatementContext context, Set<Long> assumedReadLocks) {
        CommandSession control = new CommandSession(session, (DefaultPreparedSql) statement, context);
        control.assumeReadLocks(assumedReadLocks);
        return control;
    }

    @Override
    public void chooseVariant(HostStatement statement, StatementContext context) {
        if (!statement.planned().guards().isEmpty()) {
            ((DefaultPreparedSql) statement)
                    .setVariant(session.preparer()
                            .forValues(
                                    statement.parsed(),
                                    statement.planned(),
                                    context.parameters(),
                                    context.cancellation()));
        }
    }

    @Override
    public void refresh(HostStatement statement, StatementContext context) {
        DefaultPreparedSql prepared = (DefaultPreparedSql) statement;
        try (Pin pin = database().stores().pin()) {
            session.validator().revalidate(prepared, view(), context);
        }
    }

    @Override
    public QueryPlanner planner(
            HostStatement statement,
            StatementContext context,
            PrivilegeCollector privileges,
            PlanGuards guards,
            ReadView view) {
        return session.preparer()
                .planner(statement.parsed(), view, context, privileges, guards)
                .queries();
    }

    @Override
    public ReadView forPlanning(ReadView view) {
        return session.views().forPlanning(view);
    }

    @Override
    public long run(TableModify plan, List<AsOf> versions, String sql, Parameters parameters) {
        long[] count = {0};
        session.executor().runInternal(sql, currentContext().cancellation(), parameters, scope -> {
            // Workers can only read the resolved versions.
            versions.forEach(node -> currentContext().at(node.point(), scope.view()));
            count[0] = plan.run(scope, currentContext()).updateCount();
        });
        return count[0];
    }

    @Override
    public @Nullable String explain(
            String sql, Cancellation cancellation, boolean alone, StatementBody<List<DataStatement>> planner) {
        return session.runner()
                .inTransaction(
                        null,
                        alone,
                        sql,
                        cancellation,
                        planner,
                        (current, text, stop, body) ->
                                Optional.ofNullable(current.migrations().explainBackfill(text, stop, body)))
                .orElse(null);
    }

    @Override
    public Rows materialize(Rows rows) {
        return session.materialize(rows, 0);
    }

    @Override
    public Runnable repeatSavepoint(int id) {
        SettingChanges.Snapshot before = settings().changes().snapshot();
        Runnable changes = session.transaction().savepoints().repeat(id);
        return () -> {
            changes.run();
            settings().changes().rollbackTo(before);
        };
    }

    @Override
    public void replay(Runnable statements) {
        session.executor().replay(statements);
    }

    @Override
    public void restartUnit() {
        session.transaction().rollBackUnit();
    }

    @Override
    public void abort(TarnException error) {
        session.transaction().abort(error);
    }

    @Override
    public boolean tryResize(long fromBytes, long toBytes) {
        return session.retained().tryResize(fromBytes, toBytes);
    }

    @Override
    public MigrationSession.Settings captureSettings() {
        session.transaction().beginNested(currentContext()); // The statements of a stage need an open transaction.
        Consumer<Runnable> settings = session.settings().changes().capture();
        long userId = session.triggers().currentUserId();
        Consumer<Runnable> restrictions = session.checks().captureRestrictions();
        Instant time = currentContext().statementTime();
        return (cancellation, action) -> {
            Runnable statement = () -> session.executor().runInternal("a backfill", cancellation, scope -> {
                currentContext().setStatementTime(time);
                currentContext().setView(null); // Routines must see the catalog of the sandbox instead.
                action.run();
            });
            settings.accept(() -> session.triggers().runAs(userId, () -> restrictions.accept(statement)));
        };
    }
}
