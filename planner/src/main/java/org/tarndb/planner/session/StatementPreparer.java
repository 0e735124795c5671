package org.tarndb.planner.session;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlTokens;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.UntypedPlan;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.view.ReadView;

/** The part of a session that turns SQL text into plans . Not thread-safe. */
final class StatementPreparer {
    private final DefaultSession session;
    private final SqlEngine engine;
    private final SessionTransaction transaction;

    StatementPreparer(DefaultSession session) {
        this.session = session;
        this.engine = session.engine();
        this.transaction = session.transaction();
    }

    /** Prepares one statement or a script. */
    PreparedSql prepare(String sql, long timeoutNanos, Cancellation cancellation) {
        cancellation.throwIfCancelled();

        PreparedScript script = PreparedScript.of(sql);
        if (script != null) {
            return script;
        }
        long limitNanos = session.executor().limitNanos(timeoutNanos);
        if (limitNanos == 0) {
            return engine.prepare(session, sql, cancellation);
        }
        Cancellation timed = cancellation.newChild();
        try (Cancellation.Registration timer = engine.timer().schedule(timed, limitNanos)) {
            return engine.prepare(session, sql, timed);
        }
    }

    /** Prepares a statement with a plan for its own literals. */
    DefaultPreparedSql prepareCustom(SqlTokens sql, Cancellation cancellation) {
        return prepare(engine.parse(sql, session.searchPath(), cancellation), cancellation);
    }

    DefaultPreparedSql prepare(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return new DefaultPreparedSql(session, parsed, plan(parsed, cancellation));
        } catch (TarnException e) {
            session.stack().afterError(e);
            return new DefaultPreparedSql(
                    session,
                    parsed,
                    placeholder(
                            UntypedPlan.orThrow(parsed, e), transaction.views().view()));
        }
    }

    private static PlannedStatement placeholder(UntypedPlan plan, ReadView view) {
        return PlannedStatement.of(
                plan, Map.of(), view, List.of(), RequiredPrivileges.NONE, List.of(), new PlanVariants<>());
    }

    PlannedStatement planOrPlaceholder(ParsedStatement parsed, ReadView view, StatementContext context) {
        try {
            return engine.plan(session, parsed, view, context);
        } catch (TarnException e) {
            return placeholder(UntypedPlan.orThrow(parsed, e), view);
        }
    }

    /** Plans a statement. An error does not affect the transaction. */
    PlannedStatement plan(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return planOnLocalState(parsed, cancellation);
        } catch (TarnException e) {
            transaction
                    .views()
                    .awaitDependencies(cancellation); // The error may rest on DDL that is about to roll back.
            // The statement may be valid for the definition that a running migration is about to commit.
            TableDef target = targetOf(parsed, transaction.views()::view, e);
            if (target != null && transaction.relationLocks().awaitDdl(target, cancellation)) {
                return plan(parsed, cancellation);
            }
            if (!engine.database().isReplicated()
                    || !(parsed.readsReplicatedData() || e.code() == ErrorCode.UNDEFINED_FUNCTION)) {
                throw e;
            }
            // The statement may use an object whose creation has not reached this node yet.
            transaction.views().awaitCurrent(cancellation);
            return planOnLocalState(parsed, cancellation);
        }
    }

    /** Returns the table that a statement writes to, if another definition of it could avoid a planning error. */
    static @Nullable TableDef targetOf(ParsedStatement parsed, Supplier<ReadView> view, TarnException error) {
        Statement body = parsed.statement() instanceof WithStatement with ? with.body() : parsed.statement();
        QualifiedName name = body instanceof DmlStatement dml ? dml.table() : null;
        return name != null
                        && name.parts().size() <= 2
                        && ErrorCategory.of(error).isOneOf(ErrorCategory.DATA, ErrorCategory.STATEMENT)
                        && error.code() != ErrorCode.INSUFFICIENT_PRIVILEGE
                        && new NameResolver(view.get().catalog(), parsed.path()).find(name) instanceof TableDef table
                ? table
                : null;
    }

    private PlannedStatement planOnLocalState(ParsedStatement parsed, Cancellation cancellation) {
        StatementContext context = session.stack().newContext(new Parameters(0), cancellation);
        try (Pin pin = engine.database().stores().pin()) {
            return engine.plan(session, parsed, transaction.views().planningView(parsed), context);
        } finally {
            context.close();
        }
    }

    /** Returns whether a plan is valid for the next statement. */
    boolean canUse(PlannedStatement planned) {
        try {
            return planned.isValidFor(
                    transaction.views().forPlanning(transaction.views().view()));
        } catch (TarnException e) {
            session.stack().afterError(e);
            throw e;
        }
    }

    /** Returns the variant of a valid plan that suits some values, outside an execution. */
    PlannedStatement forValues(
            ParsedStatement parsed, PlannedStatement planned, Parameters values, Cancellation cancellation) {
        StatementContext context = session.stack().newContext(values, cancellation);
        try (Pin pin = engine.database().stores().pin()) {
            ReadView view = transaction.views().forPlanning(transaction.views().view());
            return planned.isValidFor(view) && !planned.guards().isEmpty()
                    ? forValues(parsed, planned, view, context)
                    : planned;
        } finally {
            context.close();
        }
    }

    PlannedStatement forValues(
            ParsedStatement parsed, PlannedStatement planned, ReadView view, StatementContext context) {
        return planned.variants()
                .choose(
                        planned,
                        view,
                        context,
                        known -> known.reuseFor(view, context),
                        () -> engine.planVariant(session, parsed, view, context, planned.variants()));
    }
}
