package org.tarndb.planner.session;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.SqlTokens;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.PrivilegeCollector;
import org.tarndb.planner.analyzer.RequiredPrivileges;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.PreparedSql;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.function.Variables;
import org.tarndb.planner.optimizer.statistics.PlanGuards;
import org.tarndb.planner.optimizer.statistics.PlanVariants;
import org.tarndb.planner.portal.Portals;
import org.tarndb.planner.prepare.ParameterTyping;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.UntypedPlan;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.run.Pin;
import org.tarndb.txn.view.ReadView;

/** The part of a session that turns SQL text into plans. Not thread-safe. */
final class StatementPreparer {
    private final SqlEngine engine;
    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;
    private final NamedStatements statements;
    private final Portals portals;

    StatementPreparer(
            SqlEngine engine,
            SessionTransaction transaction,
            SessionSettings settings,
            StatementStack stack,
            NamedStatements statements,
            Portals portals) {
        this.engine = engine;
        this.transaction = transaction;
        this.settings = settings;
        this.stack = stack;
        this.statements = statements;
        this.portals = portals;
    }

    SqlEngine engine() {
        return engine;
    }

    SessionTransaction transaction() {
        return transaction;
    }

    SessionSettings settings() {
        return settings;
    }

    private SessionReadViews views() {
        return transaction.views();
    }

    /** Prepares one statement or a script. */
    PreparedSql prepare(String sql, long timeoutNanos, Cancellation cancellation) {
        cancellation.throwIfCancelled();

        PreparedScript script = PreparedScript.of(sql);
        if (script != null) {
            return script;
        }
        long limitNanos = StatementExecutor.limitNanos(timeoutNanos, settings);
        if (limitNanos == 0) {
            return prepare(sql, cancellation);
        }
        Cancellation timed = cancellation.newChild();
        try (Cancellation.Registration timer = engine.timer().schedule(timed, limitNanos)) {
            return prepare(sql, timed);
        }
    }

    /** Prepares one statement, reusing the plan for its text or its shape if there is one. */
    DefaultPreparedSql prepare(String sql, Cancellation cancellation) {
        ParsedStatement cached = engine.cached(sql, settings.searchPath());
        return cached != null
                ? prepare(cached, cancellation)
                : engine.genericPlans().prepare(this, sql, cancellation);
    }

    /** Prepares a statement with a plan for its own literals. */
    DefaultPreparedSql prepareCustom(SqlTokens sql, Cancellation cancellation) {
        return prepare(engine.parse(sql, settings.searchPath(), cancellation), cancellation);
    }

    DefaultPreparedSql prepare(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return new DefaultPreparedSql(this, parsed, plan(parsed, cancellation));
        } catch (TarnException e) {
            stack.afterError(e);
            return new DefaultPreparedSql(this, parsed, placeholder(UntypedPlan.orThrow(parsed, e), views().view()));
        }
    }

    private static PlannedStatement placeholder(UntypedPlan plan, ReadView view) {
        return PlannedStatement.of(
                plan, Map.of(), view, List.of(), RequiredPrivileges.NONE, List.of(), new PlanVariants<>());
    }

    PlannedStatement planOrPlaceholder(ParsedStatement parsed, ReadView view, StatementContext context) {
        try {
            return plan(parsed, view, context);
        } catch (TarnException e) {
            return placeholder(UntypedPlan.orThrow(parsed, e), view);
        }
    }

    /** Plans a statement. An error does not affect the transaction. */
    PlannedStatement plan(ParsedStatement parsed, Cancellation cancellation) {
        try {
            return planOnLocalState(parsed, cancellation);
        } catch (TarnException e) {
            transaction.requireRunnable(parsed.statement()); // The abort may have undone the DDL that it needs.
            views().awaitDependencies(cancellation); // The error may rest on DDL that is about to roll back.
            // The statement may be valid for the definition that a running migration is about to commit.
            TableDef target = targetOf(parsed, views()::view, e);
            if (target != null && transaction.relationLocks().awaitDdl(target, cancellation)) {
                return plan(parsed, cancellation);
            }
            if (!engine.database().isReplicated()
                    || !(parsed.readsReplicatedData() || e.code() == ErrorCode.UNDEFINED_FUNCTION)) {
                throw e;
            }
            // The statement may use an object whose creation has not reached this node yet.
            views().awaitCurrent(cancellation);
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
        StatementContext context = stack.newContext(new Parameters(0), cancellation);
        try (Pin pin = engine.database().stores().pin()) {
            return plan(parsed, views().planningView(parsed), context);
        } finally {
            context.close();
        }
    }

    /** Returns whether a plan is valid for the next statement. */
    boolean canUse(PlannedStatement planned) {
        try {
            return planned.isValidFor(views().forPlanning(views().view()));
        } catch (TarnException e) {
            stack.afterError(e);
            throw e;
        }
    }

    /** Returns the variant of a valid plan that suits some values, outside an execution. */
    PlannedStatement forValues(
            ParsedStatement parsed, PlannedStatement planned, Parameters values, Cancellation cancellation) {
        StatementContext context = stack.newContext(values, cancellation);
        try (Pin pin = engine.database().stores().pin()) {
            ReadView view = views().forPlanning(views().view());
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
                        () -> planVariant(parsed, view, context, planned.variants()));
    }

    /** Returns the cached plan if it is valid for this execution, or else plans the statement. */
    PlannedStatement plan(ParsedStatement parsed, ReadView view, StatementContext context) {
        PlannedStatement planned = parsed.planFor(view, context);
        if (planned != null) {
            engine.countPlanHit();
            return planned;
        }
        try {
            planned = planVariant(parsed, view, context, new PlanVariants<>());
        } catch (TarnException e) {
            ReadView newest = ErrorCategory.of(e).isOneOf(ErrorCategory.DATA, ErrorCategory.STATEMENT)
                    ? views().newerDefinitions(view)
                    : null;
            // Clients retry a serialization failure, but not an error that only the read snapshot's schema causes.
            throw newest != null && avoidsError(parsed, newest, context, e)
                    ? NewestDefinitions.conflict("In the read snapshot, " + e.primaryMessage() + ".")
                    : e;
        }
        // A plan for a catalog with uncommitted changes is of no use to other sessions.
        if (!(parsed.statement() instanceof SessionStatement)
                && planned.isBoundTo(engine.database().confirmed().catalog())) {
            parsed.setPlan(planned);
        }
        return planned;
    }

    private boolean avoidsError(ParsedStatement parsed, ReadView view, StatementContext context, TarnException error) {
        try {
            planVariant(parsed, view, context, new PlanVariants<>());
            return true;
        } catch (TarnException e) {
            // The values of parameters can still resolve a type error.
            return ParameterTyping.isTypeError(e) && !ParameterTyping.isTypeError(error);
        }
    }

    /** Plans a statement for the values of an execution. */
    private PlannedStatement planVariant(
            ParsedStatement parsed, ReadView view, StatementContext context, PlanVariants<PlannedStatement> variants) {
        engine.beforePlanning(parsed);
        try {
            PrivilegeCollector privileges = new PrivilegeCollector();
            PlanGuards guards = new PlanGuards(view, context);
            context.zoneConversions().clear();
            StatementPlan plan =
                    planner(parsed, view, context, privileges, guards).plan(withCurrentNames(parsed, view.catalog()));
            RequiredPrivileges required = privileges.result();
            parsed.literals().dependOn(required, view.catalog(), parsed.path());
            PlannedStatement planned = PlannedStatement.of(
                    plan,
                    context.parameterTargets(),
                    view,
                    context.snapshotSources(),
                    required,
                    guards.neededBy(plan.operators()),
                    variants);
            planned.zoneConversions().addAll(context.zoneConversions());
            return isPortable(parsed, privileges, planned) ? planned.asPortableIn(view.catalog()) : planned;
        } catch (StackOverflowError e) {
            // The nesting limits assume a thread stack of the default size. Planning changes no shared state.
            throw new TarnException(ErrorCode.STATEMENT_TOO_COMPLEX, "statement is too complex")
                    .withDetail("The stack depth limit was exceeded.");
        }
    }

    /** Returns the statement to plan. A running body has old names if an object was renamed after the call began. */
    private Statement withCurrentNames(ParsedStatement parsed, Catalog catalog) {
        Variables variables = parsed.variables();
        StoredSql body = variables == null ? null : variables.body();
        StoredSql current = body == null ? null : body.resolve(catalog);
        if (body == null || current == null || current.equals(body)) {
            return parsed.statement();
        }
        int position = ScriptSplitter.split(body.text()).stream()
                .map(ScriptStatement::text)
                .toList()
                .indexOf(parsed.sql());
        return new SqlParser()
                .parse(ScriptSplitter.split(current.text()).get(position).text());
    }

    /** Returns whether a plan depends only on definitions, and not on its database or the time of planning. */
    private static boolean isPortable(ParsedStatement parsed, PrivilegeCollector privileges, PlannedStatement planned) {
        Statement statement = parsed.statement();
        return (statement instanceof Query || statement instanceof DmlStatement || statement instanceof WithStatement)
                && !privileges.readsSystemView()
                && !parsed.literals().found()
                && planned.asOfNodes().isEmpty()
                && planned.snapshotSources().isEmpty()
                && planned.snapshotScans().isEmpty();
    }

    StatementPlanner planner(
            ParsedStatement parsed,
            ReadView view,
            StatementContext context,
            PrivilegeCollector privileges,
            PlanGuards guards) {
        return new StatementPlanner(this, statements, portals, parsed, view, context, privileges, guards);
    }
}
