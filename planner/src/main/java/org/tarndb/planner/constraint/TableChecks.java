package org.tarndb.planner.constraint;

import java.lang.ref.WeakReference;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.StoredTimes;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.tree.KeyRange;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.RowCursor;
import org.tarndb.txn.view.TableView;

/**
 * The compiled check constraints of a table, and the checks that its unique indexes need in a session. Immutable and
 * thread-safe.
 */
public final class TableChecks {
    /** @param condition null for a NOT NULL constraint */
    private record Check(CheckDef def, @Nullable CompiledRowExpression condition, boolean readsTime) {}

    /** An expression of a unique index that names a time zone, for the rows that satisfy a predicate, if any. */
    private record ZonedKey(
            String index,
            CompiledRowExpression value,
            @Nullable RowExpression predicate) {
        boolean reads(int ordinal) {
            return value.columns().contains(ordinal)
                    || (predicate != null && predicate.columns().contains(ordinal));
        }

        /** Throws FEATURE_NOT_SUPPORTED if the session's meaning of an abbreviation would change the index entry. */
        void check(RowLayout layout, byte[] row, ZoneId zone) {
            if (predicate != null && !Boolean.TRUE.equals(predicate.evaluate(layout, row))) {
                return;
            }
            EvaluationContext inZone = new RowEvaluationContext(
                    RowEvaluationContext.INSTANCE.session().withZone(zone), null);
            if (!Literal.isSameValue(value.evaluate(layout, row), value.evaluate(layout, row, inZone))) {
                throw new TarnException(
                                ErrorCode.FEATURE_NOT_SUPPORTED,
                                "the session's time zone redefines an abbreviation in unique index \"" + index + "\"")
                        .withHint("Name a region in AT TIME ZONE, or set another time zone.");
            }
        }
    }

    private final List<Check> checks = new ArrayList<>();
    private final List<ZonedKey> zonedKeys = new ArrayList<>();

    /** The catalog that defines the stored functions of the conditions, or null if they call none. */
    private final @Nullable WeakReference<Catalog> catalog;

    private TableChecks(TableDef table, EvaluationContext context) {
        catalog = Lists.anyMatch(table.checks(), check -> check.condition().callsRoutines())
                ? new WeakReference<>(catalogOf(context))
                : null;
        for (CheckDef check : table.rowChecks()) {
            CompiledRowExpression condition = check.notNull() ? null : compile(check.condition(), table, context);
            checks.add(new Check(check, condition, condition != null && condition.mayReadTime()));
        }
        // As in PostgreSQL, NOT NULL constraints are tested in column order, and then the others in name order.
        if (checks.size() > 1) {
            checks.sort(Comparator.comparing(
                            (Check check) -> check.def.notNull() ? check.def.column(table) : Integer.MAX_VALUE)
                    .thenComparing(check -> check.def.name(), SqlType.TEXT::compare));
        }
        for (IndexDef index : table.indexes()) {
            if (index.unique()) {
                zonedKeys.addAll(zonedKeys(table, index.name(), index.shape()));
            }
        }
    }

    /** Compiles a stored condition. If it calls stored functions, the result is valid only for the session's catalog. */
    public static CompiledRowExpression compile(StoredSql sql, TableDef table, EvaluationContext statement) {
        if (!sql.callsRoutines()) {
            return RowExpressionService.compileCheck(table, sql.text());
        }
        Expression node = SyntaxCache.expression(sql.text());
        // Sessions share the result, but the bodies depend on their search paths and privileges.
        BindContext context = BindContext.ofStoredSql(catalogOf(statement)).withoutInlining();
        return CompiledRowExpression.of(
                context.inStoredSql(sql, new RowExpressionBinder(table, "check constraint", node, context)::bindCheck));
    }

    private static Catalog catalogOf(EvaluationContext statement) {
        return statement.session().services().catalog().catalog();
    }

    /** Throws FEATURE_NOT_SUPPORTED if the session's zone would change the entry of a row in a new unique index. */
    public static void checkZonedKeys(
            TableDef table, String index, IndexShape shape, Supplier<ReadView> view, EvaluationContext context) {
        ZoneId zone = context.session().zone();
        if (!shape.unique()
                || !shape.isComputed()
                || TimeZones.redefinedBy(zone).isEmpty()) {
            return;
        }
        for (ZonedKey key : zonedKeys(table, index, shape)) {
            TableView stored = view.get().table(table);
            for (RowCursor rows = stored.scan(KeyRange.all(), false); rows.next(); ) {
                context.cancellation().throwIfCancelled();
                key.check(table.layout(), stored.largeValues().attach(table, rows.row(), key::reads), zone);
            }
        }
    }

    private static List<ZonedKey> zonedKeys(TableDef table, String index, IndexShape shape) {
        if (!shape.isComputed()) {
            return List.of();
        }
        List<ZonedKey> keys = new ArrayList<>();
        Function<String, CompiledRowExpression> compiler =
                sql -> (CompiledRowExpression) new RowExpressionService().compile(table, sql);
        String predicate = shape.predicate();
        // A fill keeps the values that the writer's session has computed.
        for (String sql : shape.fill() == null ? shape.expressions() : List.<String>of()) {
            CompiledRowExpression value = compiler.apply(sql);
            if (value.namesZone()) {
                keys.add(new ZonedKey(
                        index, value, predicate == null || predicate.equals(sql) ? null : compiler.apply(predicate)));
            }
        }
        return keys;
    }

    /** Returns whether a check constraint of a table depends on the current time. */
    public static boolean readsTime(TableDef table, EvaluationContext context) {
        return new TableChecks(table, context).checks.stream().anyMatch(Check::readsTime);
    }

    /** Returns the row validator of a table. All sessions share the compiled constraints. */
    public static RowCheck of(TableDef table, EvaluationContext context) {
        AtomicReference<@Nullable TableChecks> shared =
                table.derive(TableChecks.class, same -> new AtomicReference<>());
        TableChecks checks = shared.get();
        if (checks == null || (checks.catalog != null && !checks.catalog.refersTo(catalogOf(context)))) {
            checks = new TableChecks(table, context);
            shared.set(checks);
        }
        return checks.validator(table, context);
    }

    private RowCheck validator(TableDef table, EvaluationContext context) {
        return new RowCheck() {
            @Override
            public void check(byte[] key, byte[] row) {
                for (Check check : checks) {
                    if (check.condition == null
                            ? table.layout().isNull(row, check.def.column(table))
                            : !check.condition.isSatisfiedBy(table.layout(), row, context)) {
                        throw violation(table, check, row);
                    }
                    if (check.readsTime && check.condition != null) {
                        StoredTimes times = context.session().services().storedTimes();
                        check.condition.columns().forEach(ordinal -> times.onChecked(table, ordinal));
                    }
                }
                if (!zonedKeys.isEmpty()
                        && !TimeZones.redefinedBy(context.session().zone()).isEmpty()) {
                    zonedKeys.forEach(zoned ->
                            zoned.check(table.layout(), row, context.session().zone()));
                }
            }

            @Override
            public boolean reads(int ordinal) {
                return zonedKeys.stream().anyMatch(zoned -> zoned.reads(ordinal))
                        || checks.stream()
                                .anyMatch(check -> check.condition != null
                                        && check.condition.columns().contains(ordinal));
            }
        };
    }

    private static TarnException violation(TableDef table, Check check, byte[] row) {
        @Nullable Object[] values = table.layout().decodeInline(row);
        if (check.def.notNull()) {
            return RowAssembler.notNullError(table, check.def.column(table), values);
        }
        return new TarnException(
                        ErrorCode.CHECK_VIOLATION,
                        "new row for relation \"" + table.name().name() + "\" violates check constraint \""
                                + check.def.name() + "\"")
                .withSubject(table.name().constraintSubject(check.def.name()))
                .withDetail(RowText.failingRow(table, values));
    }
}
