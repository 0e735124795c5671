package org.tarndb.planner.session;

import java.util.List;
import java.util.Objects;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.catalog.ConcurrentDdl;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.Transaction;
import org.tarndb.txn.view.ReadView;

/** The check, in each attempt of a statement, that its plan is current and permitted, and that it stays so. */
record PlanValidator(
        SessionTransaction transaction, SessionSettings settings, StatementPreparer preparer, AccessChecks checks) {
    /** Returns a plan that is valid for the view and that the user may run, replanning if necessary. */
    StatementPlan currentPlan(DefaultPreparedSql prepared, ReadView read, StatementContext context) {
        PlannedStatement planned = revalidate(prepared, read, context);
        // CREATE TABLE AS plans its query again.
        transaction
                .views()
                .openDefinitions(planned, !(planned.plan() instanceof CreateTableAsPlan), context.cancellation());
        return planned.executable();
    }

    /** Acts like {@link #currentPlan} but leaves opening the views and routines to the caller. */
    PlannedStatement revalidate(DefaultPreparedSql prepared, ReadView read, StatementContext context) {
        Statement statement = prepared.parsed().statement();
        ReadView view = statement instanceof Commit || statement instanceof Rollback
                ? read
                : transaction.views().forPlanning(read);
        if (prepared.fixedParameters() != null || prepared.hasStaleTypes(view.catalog())) {
            followTypes(prepared, view, context);
        }
        PlannedStatement planned = prepared.planned();
        if (!planned.isValidFor(view, context) || prepared.parsed().statement() instanceof SessionStatement) {
            planned = replan(prepared, view, context);
        }
        if (!planned.guards().isEmpty()) {
            planned = preparer.forValues(prepared.parsed(), planned, view, context);
            prepared.setVariant(planned);
        }
        if (!settings.identity().isBuiltIn() || !planned.privileges().usesOnlyPlainTables()) {
            checks.authorize(prepared.parsed().statement(), view);
            checks.authorize(planned.privileges(), view.catalog());
        }
        transaction.views().requireNoRewrite(planned);
        if (!context.isOutermost()) {
            transaction.views().requireUsable(planned);
        }
        context.setTables(planned);
        return planned;
    }

    private PlannedStatement replan(DefaultPreparedSql prepared, ReadView view, StatementContext context) {
        ParsedStatement parsed = prepared.parsedForReplanning(view.catalog(), context.cancellation());
        PlannedStatement planned = preparer.plan(parsed, view, context);
        // The old plan stays if this fails, so that an automatic retry cannot hide the error from the client.
        DefaultPreparedSql.requireSameEncoding(prepared.planned(), planned);
        prepared.setPlanned(parsed, planned);
        return planned;
    }

    /** Updates or verifies the parameter types, which depend on the catalog. */
    private void followTypes(DefaultPreparedSql prepared, ReadView view, StatementContext context) {
        if (prepared.hasStaleTypes(view.catalog())) {
            prepared.retype(
                    context.parameters(),
                    parsed -> preparer.planOrPlaceholder(parsed, view, context),
                    context.cancellation());
        }
        if (prepared.fixedParameters() != null) {
            prepared.requireSameInference(view.catalog(), source -> preparer.planOrPlaceholder(source, view, context));
        }
    }

    /** Returns a writing statement's plan after locking its tables, which may restart it (rule S3). */
    StatementPlan lockedPlan(DefaultPreparedSql prepared, StatementScope scope, StatementContext context) {
        StatementPlan plan;
        try {
            plan = revalidate(prepared, scope.view(), context).executable();
        } catch (TarnException e) {
            TableDef target = StatementPreparer.targetOf(prepared.parsed(), scope::view, e);
            if (target != null) {
                scope.lockTarget(target, settings.searchPath());
            }
            throw e;
        }
        Transaction current = Objects.requireNonNull(transaction.writing());
        if (current.isReadOnlyNow()) {
            requireWritable(current, prepared); // The new plan may have other targets.
        }
        // The plan may have newer domains than the rows that it copies, so the locks verify the view's definitions.
        PlannedStatement planned = prepared.planned();
        Catalog read = scope.view().catalog();
        boolean hasSources = !planned.sources().isEmpty();
        if (hasSources) {
            lockSources(planned, scope, true); // A migration drops a view before it alters the table.
        }
        List<TableDef> targets = planned.targets();
        for (int i = 0, count = targets.size(); i < count; i++) {
            TableDef target = targets.get(i);
            scope.lockTarget(
                    read == planned.catalog() ? target : Objects.requireNonNull(read.table(target.id())),
                    settings.searchPath());
        }
        if (hasSources) {
            lockSources(planned, scope, false);
        }
        transaction.views().openDefinitions(planned, true, context.cancellation());
        context.setView(scope.view());
        ConcurrentDdl ddl = context.isOutermost() ? null : transaction.views().concurrentDdl(context);
        if (ddl != null) {
            requireCurrentArguments(context.parameters(), ddl);
        }
        return plan;
    }

    /** Locks either the views or the tables that a plan reads. */
    private void lockSources(PlannedStatement planned, StatementScope scope, boolean views) {
        Catalog read = scope.view().catalog();
        for (int i = 0; i < planned.sources().size(); i++) {
            SchemaObject source = planned.sources().get(i);
            if ((source instanceof ViewDef) == views) {
                scope.lockSource(
                        read == planned.catalog() ? source : Objects.requireNonNull(read.object(source.id())),
                        settings.searchPath());
            }
        }
    }

    /** Throws SCHEMA_CHANGED if a nested statement has received a row of an outdated type. */
    private static void requireCurrentArguments(Parameters arguments, ConcurrentDdl ddl) {
        try {
            for (int i = 0; i < arguments.count(); i++) {
                ddl.requireCurrent(Objects.requireNonNullElse(arguments.type(i), SqlType.UNKNOWN), null);
            }
        } catch (TarnException e) {
            // A conflict would restart this statement with the same arguments.
            throw e.wrap(ErrorCode.SCHEMA_CHANGED, e.primaryMessage());
        }
    }

    /** Rejects a write in a read-only transaction, unless other sessions cannot see its changes. */
    void requireWritable(Transaction current, DefaultPreparedSql prepared) {
        if (!prepared.planned().writesOnlyTemporaryTables()
                && !transaction.modes().ignoresAccessMode(prepared.parsed().statement())) {
            String command = prepared.planned().plan() instanceof LockingPlan
                    ? "SELECT with locks or changes"
                    : StatementTable.tag(prepared.parsed().statement()).replace("INSERT 0", "INSERT");
            throw new TarnException(
                            ErrorCode.READ_ONLY_TRANSACTION,
                            "cannot execute " + command + " in a read-only transaction")
                    .withHint("Use a read-write connection and a READ WRITE transaction.");
        }
        current.allowPrivateWrites();
    }
}
