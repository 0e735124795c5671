package org.tarndb.planner.session;

import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.dml.TargetTable;
import org.tarndb.planner.constraint.CheckProofs;
import org.tarndb.planner.constraint.TableChecks;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.settings.SessionSettings;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEvaluator;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.txn.statement.RowCheck;
import org.tarndb.txn.statement.RowEvaluator;
import org.tarndb.txn.statement.TriggerEvaluator;

/**
 * The evaluator of check constraints, defaults and generated columns for one session. Confined to the session's thread.
 */
final class SessionRowEvaluator implements RowEvaluator {

    private final SessionTransaction transaction;
    private final SessionSettings settings;
    private final StatementStack stack;
    private final SessionTriggers triggers;
    private final SessionIndexes indexes;

    /** The assembler of the table that a referential action last updated. */
    private @Nullable RowAssembler lastAssembler;

    private @Nullable NameResolver lastNames;

    SessionRowEvaluator(
            SessionTransaction transaction,
            SessionSettings settings,
            StatementStack stack,
            SessionTriggers triggers,
            SessionIndexes indexes) {
        this.transaction = transaction;
        this.settings = settings;
        this.stack = stack;
        this.triggers = triggers;
        this.indexes = indexes;
    }

    private EvaluationContext context() {
        return stack.currentContext();
    }

    @Override
    public boolean isReplica() {
        return settings.isReplica();
    }

    @Override
    public void runAs(long userId, SchemaObject relation, Runnable action) {
        triggers().runAs(userId, relation, action);
    }

    @Override
    public void runAsOwner(long ownerId, Runnable action) {
        triggers().runAsOwner(ownerId, action);
    }

    @Override
    public TriggerEvaluator triggers() {
        return triggers;
    }

    @Override
    public IndexEvaluator indexEvaluator(boolean builds) {
        return indexes.evaluator(builds);
    }

    @Override
    public TextStyle style() {
        return context().session().style();
    }

    @Override
    public ZoneId zone() {
        return context().session().zone();
    }

    @Override
    public long nowMicros() {
        return DateTimes.toMicros(Objects.requireNonNullElseGet(transaction.startTime(), context()::statementTime));
    }

    @Override
    public RowCheck checkOf(TableDef table) {
        return TableChecks.of(table, context());
    }

    @Override
    public boolean readsTime(TableDef table) {
        return TableChecks.readsTime(table, context());
    }

    @Override
    public boolean provesNotNull(TableDef table, int ordinal) {
        return CheckProofs.provesNotNull(table, ordinal);
    }

    @Override
    public boolean provesBound(TableDef table, Catalog catalog, TableDef partition, boolean inside) {
        return CheckProofs.provesBound(table, catalog, partition, inside);
    }

    @Override
    public @Nullable Object[] defaults(TableDef table, List<Integer> ordinals) {
        RowAssembler assembler = new RowAssembler(table, List.of());
        EvaluationContext evaluation = context();
        @Nullable Object[] values = new @Nullable Object[ordinals.size()];
        for (int i = 0; i < values.length; i++) {
            int ordinal = ordinals.get(i);
            Expr expr = DefaultBinder.bind(
                    table.columns().get(ordinal),
                    BindContext.of(
                            transaction.views().latestCatalog(),
                            evaluation.session().searchPath()));
            Object value = ExprCompiler.compile(expr).value(evaluation);
            values[i] = assembler.assign(ordinal, value, expr.type(), evaluation.session());
        }
        return values;
    }

    @Override
    public byte[] generate(Catalog catalog, TableDef table, List<Integer> assigned, @Nullable Object[] values) {
        NameResolver names = new NameResolver(catalog, context().session().searchPath());
        if (lastAssembler == null || lastAssembler.table() != table || !names.equals(lastNames)) {
            lastAssembler = new TargetTable(table, BindContext.of(catalog, names.path())).assembler();
            lastNames = names;
        }
        for (int ordinal : assigned) {
            lastAssembler.checkDomain(ordinal, values, context());
        }
        return lastAssembler.encode(values, context());
    }
}
