package org.tarndb.planner.optimizer.statistics;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.aggregate.Aggregate;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.setop.UnionAll;
import org.tarndb.planner.exec.sort.Limit;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.CorrelationRef;
import org.tarndb.planner.expr.DomainCheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.function.ConstantContext;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.Function;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.planner.optimizer.predicate.KeyAccess;
import org.tarndb.storage.env.Entropy;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.view.ReadView;

/**
 * The optimizer's only access to the values of one execution, such as its parameters and the current time. Each
 * observation is recorded as a {@link Guard}, which later executions repeat to find out whether the plan suits them.
 * This follows Graefe and Ward, "Dynamic Query Evaluation Plans", SIGMOD 1989, but alternatives are planned only when
 * an execution needs them. Not thread-safe.
 */
public final class PlanGuards {
    /** The factor by which a count may differ from the one that the plan was chosen for. */
    public static final double TOLERANCE = 4;

    /** Smaller counts are not distinguished. */
    static final double MIN_COUNT = 8;

    private static final double FEW_ROWS = 64;

    /** Further estimates go unguarded, which bounds the work for each execution. */
    private static final int MAX_ESTIMATES = 32;

    /** An observation. Cached plans retain it, so it must not refer to a read snapshot or to the planner. */
    @FunctionalInterface
    interface Probe {
        double measure(ReadView view, EvaluationContext values);
    }

    /** The kinds of observations. */
    enum Kind {
        /** A test that the plan relies on. With the other kinds, a different outcome only makes the plan slow. */
        DECISION,
        SIZE,
        ROWS
    }

    /** An observation and its outcome during planning. Immutable and thread-safe. */
    public static final class Guard {
        private final Probe probe;
        private final double expected;
        private final Kind kind;

        /** The search whose rows are counted, or null. */
        private final @Nullable KeyAccess search;

        private Guard(Probe probe, double expected, Kind kind, @Nullable KeyAccess search) {
            this.search = search;
            this.probe = probe;
            this.expected = expected;
            this.kind = kind;
        }

        private boolean countsKeysOf(TableScan scan) {
            return search != null && search.table() == scan.table() && search.index() == scan.index();
        }
    }

    private final ReadView view;
    private final EvaluationContext execution;
    private final List<Guard> guards = new ArrayList<>();
    private final Map<Object, Double> outcomes = new HashMap<>();
    private int estimates;
    private boolean hidesRows;
    private boolean assumesFewRows;

    /** Observes an execution. While a statement is only being prepared, its parameters are unknown. */
    public PlanGuards(ReadView view, EvaluationContext execution) {
        this.view = view;
        this.execution = execution;
    }

    /** Requests a plan for the repair of a stage, in which only the earlier versions of tables are large. */
    public void assumeFewRows() {
        assumesFewRows = true;
    }

    boolean assumesFewRows() {
        return assumesFewRows;
    }

    /** Returns an instance for a plan that must be correct for every execution. */
    public static PlanGuards withoutValues(ReadView view) {
        return new PlanGuards(view, ConstantContext.INSTANCE);
    }

    /** Returns the values, for a part of the plan that observes them with guards of its own. */
    public EvaluationContext execution() {
        return execution;
    }

    /** Stops counting the rows for particular values, because the plan would reveal those that the user cannot see. */
    public void hideRows() {
        hidesRows = true;
    }

    public boolean hidesRows() {
        return hidesRows;
    }

    /** Returns the guards that a finished plan needs. */
    public List<Guard> neededBy(@Nullable Plan plan) {
        if (guards.isEmpty()) {
            return List.of();
        }
        boolean suitsAnyCount = plan != null && readsOnlyItsResult(plan, false);
        Set<Guard> own = new HashSet<>();
        boolean ignoresOtherPaths = suitsAnyCount || (plan != null && readsFewRows(plan, own));
        return Lists.filter(guards, guard -> guard.kind != Kind.ROWS || !ignoresOtherPaths || own.contains(guard));
    }

    /**
     * Returns whether a plan is so cheap that no other is worth looking for, as long as the guards of its own scans hold.
     * Adds these guards to a set.
     */
    private boolean readsFewRows(Plan plan, Set<Guard> own) {
        if (plan instanceof Limit limit
                && limit.offset() == null
                && fetchesFewRows(limit)
                && readsOnlyItsResult(limit, false)) {
            return true; // The limit alone bounds the work, as at the head of a queue.
        }
        if (plan instanceof TableScan scan) {
            List<Guard> counts = Lists.filter(guards, guard -> guard.countsKeysOf(scan));
            own.addAll(counts);
            if (counts.isEmpty() ? scan.filter() != null : Lists.anyMatch(counts, guard -> guard.expected > FEW_ROWS)) {
                return false;
            }
        }
        return !(plan instanceof InvertedScan)
                && plan.estimatedRows() <= FEW_ROWS
                && Lists.allMatch(plan.inputs(), input -> readsFewRows(input, own));
    }

    private static boolean fetchesFewRows(Limit limit) {
        CompiledExpr fetch = limit.fetch();
        return fetch != null && fetch.source() instanceof Literal literal && literal.value() instanceof Long rows
                ? rows <= FEW_ROWS
                : limit.estimatedRows() <= FEW_ROWS && limit.input().estimatedRows() > FEW_ROWS;
    }

    /** Returns whether no other plan could read fewer rows, or read them much faster, whatever the tables hold. */
    private static boolean readsOnlyItsResult(Plan plan, boolean limited) {
        if (plan instanceof TableScan scan) {
            return scan.filter() == null && (limited || scan.index() == null || scan.indexOnly());
        }
        if (plan instanceof Limit limit) {
            return readsOnlyItsResult(limit.input(), limit.fetch() != null);
        }
        boolean isTotal =
                plan instanceof Aggregate total && total.groupColumns().isEmpty() && !limited;
        return (plan instanceof Project || plan instanceof UnionAll || isTotal)
                && Lists.allMatch(plan.inputs(), input -> readsOnlyItsResult(input, limited));
    }

    /**
     * Returns the largest factor by which an execution's counts differ from those of a plan, or infinity if the plan
     * must not be used.
     */
    public static double deviation(List<Guard> guards, ReadView view, EvaluationContext execution) {
        double worst = 1;
        for (int i = 0; i < guards.size(); i++) {
            Guard guard = guards.get(i);
            double actual = measure(guard.probe, view, execution);
            if (guard.kind == Kind.DECISION && Double.compare(actual, guard.expected) != 0) {
                return Double.POSITIVE_INFINITY;
            }
            if (guard.kind != Kind.DECISION && !Double.isNaN(actual)) {
                double ratio = Math.max(actual, MIN_COUNT) / Math.max(guard.expected, MIN_COUNT);
                worst = Math.max(worst, Math.max(ratio, 1 / ratio));
            }
        }
        return worst;
    }

    /** Returns NaN if a value is missing or fails. The execution reports the error if it needs that value. */
    private static double measure(Probe probe, ReadView view, EvaluationContext execution) {
        try {
            return probe.measure(view, new Values(execution, false));
        } catch (TarnException e) {
            return Double.NaN;
        }
    }

    static boolean usesParameters(Expr expr) {
        return Exprs.contains(expr, node -> node instanceof ParameterRef);
    }

    /** Returns whether a statement with parameters has no values yet. Evaluating them would raise an error. */
    static boolean isPreparing(EvaluationContext values) {
        return values.parameters().count() == 0;
    }

    /** Returns whether the execution that is being planned has no parameter values. */
    boolean lacksParameters() {
        try {
            return isPreparing(execution);
        } catch (TarnException e) {
            return true; // The plan is not for any execution.
        }
    }

    /** Returns whether an expression can be evaluated before the statement runs, cheaply and without any effect. */
    public static boolean isObservable(Expr expr) {
        return !Exprs.usesColumns(expr) && isObservableForRow(expr);
    }

    /** Returns whether an expression is {@linkplain #isObservable observable}, given the values of its columns. */
    static boolean isObservableForRow(Expr expr) {
        return !Exprs.contains(
                        expr,
                        node -> node instanceof CorrelationRef
                                || node instanceof Subquery
                                || node instanceof DomainCheck
                                || (node instanceof Call call
                                        && call.function().input().compareTo(Function.Input.CLOCK) > 0))
                && !Exprs.isVolatile(expr);
    }

    /** Returns whether a condition is TRUE, or null if that is unknown. The plan may rely on the answer. */
    public @Nullable Boolean isTrue(Expr condition) {
        if (!isObservable(condition) || Exprs.mayReadTime(condition)) {
            return null;
        }
        CompiledExpr compiled = ExprCompiler.compile(condition);
        // Unlike a call, OR and CASE may not need their parameters.
        return decide(
                condition,
                condition instanceof Call && usesParameters(condition),
                values -> Boolean.TRUE.equals(compiled.value(values)));
    }

    /** Returns a setting of the session, or null if there is no session. No guard records this observation. */
    public @Nullable String setting(String name) {
        try {
            return execution.session().services().setting(name);
        } catch (TarnException e) {
            return null;
        }
    }

    /** Returns whether the session is known to pass a test. Tests with equal keys are recorded once. */
    public boolean decideBySession(Object key, Predicate<SessionInfo> test) {
        return Boolean.TRUE.equals(decide(key, values -> test.test(values.session())));
    }

    /** Returns the outcome of a test, or null if it is unknown. Tests with equal keys are recorded once. */
    @Nullable
    Boolean decide(Object key, Predicate<EvaluationContext> test) {
        return decide(key, false, test);
    }

    private @Nullable Boolean decide(Object key, boolean needsParameters, Predicate<EvaluationContext> test) {
        double outcome = outcomes.computeIfAbsent(key, unused -> {
            Probe probe = (ignored, values) ->
                    needsParameters && isPreparing(values) ? Double.NaN : test.test(new Values(values, true)) ? 1 : 0;
            double measured = needsParameters ? Double.NaN : measure(probe, view, ConstantContext.INSTANCE);
            if (Double.isNaN(measured)) {
                measured = measure(probe, view, execution);
                guards.add(0, new Guard(probe, measured, Kind.DECISION, null)); // These are cheaper than counts.
            }
            return measured;
        });
        return Double.isNaN(outcome) ? null : outcome == 1;
    }

    /** Returns the size of an expression's value, such as a row count or an array length, or else the fallback. */
    double size(Expr expr, ToDoubleFunction<@Nullable Object> size, double fallback) {
        if (expr instanceof Literal literal) {
            double known = size.applyAsDouble(literal.value());
            return Double.isNaN(known) ? fallback : known;
        }
        if (!isObservable(expr)) {
            return fallback;
        }
        CompiledExpr compiled = ExprCompiler.compile(expr);
        boolean usesParameters = usesParameters(expr);
        return estimate(
                expr,
                Kind.SIZE,
                Exprs.dependsOnSession(expr),
                (ignored, values) ->
                        usesParameters && isPreparing(values) ? Double.NaN : size.applyAsDouble(compiled.value(values)),
                () -> fallback);
    }

    /** Returns how many rows of a large result the caller reads. */
    public double rowsRead(double resultRows) {
        return estimate(
                "rows read",
                Kind.SIZE,
                true,
                (ignored, values) -> values.maxRows() == 0 ? resultRows : Math.min(resultRows, values.maxRows()),
                () -> resultRows);
    }

    /** Returns a count, or the fallback if it is unknown. Counts with equal keys are recorded once. */
    double estimate(Object key, Kind kind, boolean varies, Probe probe, DoubleSupplier fallback) {
        if (hidesRows && kind == Kind.ROWS) {
            return fallback.getAsDouble();
        }
        Double outcome = outcomes.get(key);
        if (outcome == null) {
            double measured = measure(probe, view, execution);
            outcome = Double.isNaN(measured) ? fallback.getAsDouble() : measured;
            outcomes.put(key, outcome);
            if (varies && estimates++ < MAX_ESTIMATES) {
                guards.add(new Guard(probe, outcome, kind, key instanceof KeyAccess search ? search : null));
            }
        }
        return outcome;
    }

    /**
     * The part of an execution that a probe can see. In particular, a function cannot run statements in it.
     *
     * @param isExact whether the result of the statement relies on the probe
     */
    private record Values(EvaluationContext execution, boolean isExact) implements EvaluationContext {
        @Override
        public Parameters parameters() {
            return execution.parameters();
        }

        @Override
        public Instant statementTime() {
            return execution.statementTime();
        }

        @Override
        public Instant transactionTime() {
            // Only the execution may read the time, which a migration tracks and can still replace.
            return isExact ? ConstantContext.INSTANCE.transactionTime() : statementTime();
        }

        @Override
        public SessionInfo session() {
            return execution.session();
        }

        @Override
        public Cancellation cancellation() {
            return execution.cancellation();
        }

        @Override
        public int maxRows() {
            return execution.maxRows();
        }

        @Override
        public Entropy entropy() {
            return ConstantContext.INSTANCE.entropy();
        }

        @Override
        public @Nullable Object correlation(int correlationId, int index) {
            return ConstantContext.INSTANCE.correlation(correlationId, index);
        }
    }
}
