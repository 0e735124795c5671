package org.tarndb.planner.session;

import java.lang.ref.WeakReference;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlTokens;
import org.tarndb.parser.StatementShape;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.collect.LruCache;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.scan.InvertedScan;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlanCache;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/**
 * Plans that are shared by statements that differ only in their literals. Thread-safe.
 *
 * <p>The first statements of a {@link StatementShape} get custom plans for their own literals. If the generic plan,
 * which takes the literals as parameters, has the same operators as those plans, later statements skip parsing and
 * planning.
 */
final class GenericPlans {
    private static final int CAPACITY = 512;
    private static final int REQUIRED_MATCHES = 2;
    /** The number of statements to skip before a rejected generic plan is considered again. */
    private static final int RETRY_INTERVAL = 100;

    private record Key(SearchPath path, String text, List<@Nullable SqlType> types) {}

    /**
     * The state of a shape. The references are weak, so that only the {@link PlanCache} retains plans.
     *
     * @param matches the number of custom plans that matched, or the negated number of statements to skip
     */
    private record Candidate(
            WeakReference<ParsedStatement> parsed, WeakReference<PlannedStatement> planned, int matches) {
        Candidate(@Nullable ParsedStatement parsed, @Nullable PlannedStatement planned, int matches) {
            this(new WeakReference<>(parsed), new WeakReference<>(planned), matches);
        }
    }

    private final LruCache<Key, Candidate> candidates =
            new LruCache<>(CAPACITY, key -> PlanCache.slots(key.path, key.text, key.types.size()));

    /** Prepares a statement whose text is not in the plan cache. */
    DefaultPreparedSql prepare(StatementPreparer preparer, String sql, Cancellation cancellation) {
        SqlTokens tokens = new SqlTokens(sql);
        StatementShape shape = StatementShape.of(tokens);
        if (shape == null) {
            return preparer.prepareCustom(tokens, cancellation);
        }
        List<@Nullable SqlType> types = new ArrayList<>();
        for (Object value : shape.values()) {
            types.add(typeOf(value));
        }
        Key key = new Key(preparer.settings().searchPath(), shape.text(), types);
        Candidate candidate = candidates.get(key);
        DefaultPreparedSql instance = candidate == null ? null : instantiate(candidate, preparer, sql, shape.values());
        if (instance != null) {
            preparer.engine().countPlanHit();
            return instance;
        }
        DefaultPreparedSql custom = preparer.prepareCustom(tokens, cancellation);
        candidates.put(key, candidate == null ? skipping(0) : evaluate(candidate, key, custom, shape, cancellation));
        return custom;
    }

    private static Candidate skipping(int statements) {
        return new Candidate((ParsedStatement) null, null, -statements);
    }

    /** Returns the type of a number, or null for a string, whose type depends on its context. */
    private static @Nullable SqlType typeOf(Object value) {
        if (value instanceof String) {
            return null;
        }
        return value instanceof Integer ? SqlType.INTEGER : value instanceof Long ? SqlType.BIGINT : SqlType.NUMERIC;
    }

    private static @Nullable DefaultPreparedSql instantiate(
            Candidate candidate, StatementPreparer preparer, String sql, List<Object> values) {
        ParsedStatement parsed = candidate.parsed().get();
        PlannedStatement planned = candidate.planned().get();
        if (parsed == null || planned == null || candidate.matches() < REQUIRED_MATCHES || !preparer.canUse(planned)) {
            return null;
        }
        Parameters literals = toParameters(values, planned);
        return literals == null
                ? null
                : DefaultPreparedSql.withGenericPlan(preparer, parsed.withSql(sql), planned, literals);
    }

    private static @Nullable Parameters toParameters(List<Object> values, PlannedStatement planned) {
        List<SqlType> types = planned.plan().parameterTypes();
        Parameters literals = new Parameters(values.size());
        for (int i = 0; i < values.size(); i++) {
            Object value = types.size() == values.size()
                    ? convert(
                            values.get(i),
                            types.get(i),
                            planned.parameterTargets().get(i))
                    : null;
            if (value == null) {
                return null;
            }
            // Each execution converts the text in its own time zone.
            boolean zoned = types.get(i).dependsOnZone();
            literals.set(i, zoned ? SqlType.UNKNOWN : types.get(i), zoned ? values.get(i) : value);
        }
        return literals;
    }

    /**
     * Returns a parameter value, or null if the analyzer must see the literal, as with {@code 'today'}.
     *
     * <p>A string that is not parsed here in its final type needs a target. Without one, the analyzer may convert a
     * literal further by rules that do not apply to a parameter, as in {@code 'today'::text::date}. A literal can
     * also have several types at once, as the operand of BETWEEN or IN, whereas a parameter has one.
     *
     * @param target the type that the parameter is compared with, stored in or passed as
     */
    private static @Nullable Object convert(Object literal, SqlType type, @Nullable ColumnDef target) {
        if (!(literal instanceof String text)) {
            return literal instanceof Integer number ? (Object) number.longValue() : literal;
        }
        if (ParameterTypes.UNKNOWN.equals(target) || TextStyle.isAmbiguous(text, type)) {
            return null;
        }
        try {
            return switch (type.kind()) {
                case BOOLEAN, UUID, ENUM, DATE, TIMESTAMP, TIMESTAMP_WITH_TIME_ZONE ->
                    Casts.cast(text, SqlType.UNKNOWN, type, ZoneOffset.UTC);
                case VARCHAR, TEXT -> target == null ? null : Casts.cast(text, SqlType.UNKNOWN, type, ZoneOffset.UTC);
                case BIGINT ->
                    target == null
                            ? null
                            : Casts.cast(text, SqlType.UNKNOWN, target.type().unconstrained(), ZoneOffset.UTC);
                default -> null;
            };
        } catch (TarnException e) {
            return null;
        }
    }

    private static Candidate evaluate(
            Candidate candidate, Key key, DefaultPreparedSql custom, StatementShape shape, Cancellation cancellation) {
        if (candidate.matches() < 0) {
            return skipping(-candidate.matches() - 1);
        }
        if (!custom.planned().asOfNodes().isEmpty()
                || !custom.planned().snapshotSources().isEmpty()) {
            return skipping(RETRY_INTERVAL);
        }
        SqlEngine engine = custom.preparer().engine();
        try {
            ParsedStatement parsed = engine.withParameterTypes(
                    engine.parse(key.text(), key.path(), cancellation), ParameterTypes.declarations(key.types()));
            PlannedStatement planned = custom.preparer().plan(parsed, cancellation);
            Parameters literals = toParameters(shape.values(), planned);
            PlannedStatement variant =
                    literals == null ? null : custom.preparer().forValues(parsed, planned, literals, cancellation);
            PlannedStatement earlier = candidate.planned().get();
            boolean again = earlier != null && earlier.variants() == planned.variants();
            return variant != null
                            && describe(variant.plan())
                                    .equals(describe(custom.planned().plan()))
                    ? new Candidate(parsed, variant, again ? Math.min(candidate.matches() + 1, REQUIRED_MATCHES) : 1)
                    : skipping(RETRY_INTERVAL);
        } catch (TarnException e) {
            // The statement needs some of its literals.
            return skipping(RETRY_INTERVAL);
        }
    }

    /** Returns the properties that the generic plan must have in common with a custom plan. */
    private static List<Object> describe(StatementPlan plan) {
        List<Object> properties = new ArrayList<>();
        plan.columns().forEach(column -> properties.add(column.type()));
        nodes(plan.operators()).forEach(node -> properties.add(accessPath(node)));
        return properties;
    }

    private static Object accessPath(Plan node) {
        if (node instanceof VirtualScan scan && scan.search() != null) {
            return scan.search().column();
        }
        if (node instanceof InvertedScan scan) {
            return scan.condition().terms().map(term -> term.index().id()).toList();
        }
        if (!(node instanceof TableScan scan)) {
            return node.getClass();
        }
        return scan.index() == null
                ? List.of(scan.table().id(), scan.bounds().isAll())
                : scan.index().id();
    }

    private static Stream<Plan> nodes(@Nullable Plan root) {
        return root == null
                ? Stream.empty()
                : Stream.concat(Stream.of(root), root.inputs().stream().flatMap(GenericPlans::nodes));
    }
}
