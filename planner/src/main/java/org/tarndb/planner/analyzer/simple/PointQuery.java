package org.tarndb.planner.analyzer.simple;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.scan.KeyLookup;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.RowsPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.storage.catalog.Partitions;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.view.ReadView;
import org.tarndb.txn.view.TableView;

/**
 * A primary key lookup that bypasses the operator pipeline. It falls back to the general plan if a parameter value
 * cannot be encoded directly.
 */
public final class PointQuery implements QueryPlan {
    private final RowsPlan fallback;
    private final TableDef table;
    private final KeyTemplate key;
    private final int[] ordinals;

    private PointQuery(RowsPlan fallback, TableDef table, KeyTemplate key, int[] ordinals) {
        this.fallback = fallback;
        this.table = table;
        this.key = key;
        this.ordinals = ordinals;
    }

    /** Returns a point query if a plan is a primary key lookup of plain columns, and otherwise the plan itself. */
    public static QueryPlan ifPossible(RowsPlan plan) {
        KeyLookup lookup = lookupOf(plan.operators());
        if (lookup == null) {
            return plan;
        }
        int[] ordinals = new int[lookup.columns().size()];
        for (int i = 0; i < ordinals.length; i++) {
            ordinals[i] = lookup.columns().get(i);
            if (ordinals[i] < 0) {
                return plan;
            }
        }
        KeyTemplate key = KeyTemplate.of(lookup.table().keyCodec(), Lists.map(lookup.key(), CompiledExpr::source));
        return key == null ? plan : new PointQuery(plan, lookup.table(), key, ordinals);
    }

    private static @Nullable KeyLookup lookupOf(Plan plan) {
        if (plan instanceof Project project && project.input() instanceof PartitionScan scan) {
            KeyLookup lookup = scan.lookup();
            return lookup == null
                    ? null
                    : new KeyLookup(
                            lookup.table(),
                            lookup.key(),
                            Lists.map(
                                    project.expressions(),
                                    output -> output.source() instanceof ColumnRef column
                                            ? lookup.columns().get(column.index())
                                            : TableColumns.UNUSED),
                            null);
        }
        return plan instanceof PartitionScan scan ? scan.lookup() : plan instanceof KeyLookup lookup ? lookup : null;
    }

    /** Returns the equivalent plan that runs operators. */
    public RowsPlan fallback() {
        return fallback;
    }

    @Override
    public boolean isPointLookup() {
        return true;
    }

    @Override
    public Rows open(ReadView view, StatementContext context) {
        @Nullable Object[] values = key.values(context.parameters());
        if (values == null) {
            return fallback.open(view, context);
        }
        byte[] encoded = key.codec.encode(values);
        return table.isPartitioned()
                ? openPartition(values, encoded, view, context)
                : open(table, encoded, ordinals, view, context);
    }

    private Rows openPartition(@Nullable Object[] values, byte[] encoded, ReadView view, StatementContext context) {
        TableDef leaf =
                Partitions.route(table, ordinal -> values[table.primaryKey().indexOf(ordinal)], id -> view.catalog());
        if (view.tracksReads()) {
            view.catalog().withAncestors(leaf).forEach(view::table); // It has read their sets of partitions.
        }
        if (leaf.isPartitioned()) {
            return fallback.open(view, context);
        }
        int[] translated = new int[ordinals.length];
        Arrays.setAll(translated, i -> leaf.ordinalOf(table, ordinals[i]));
        return open(leaf, encoded, translated, view, context);
    }

    private Rows open(TableDef table, byte[] encoded, int[] ordinals, ReadView view, StatementContext context) {
        TableView rows = view.table(table);
        byte[] row = rows.get(encoded);
        context.activity().onLookup(table, null, row != null);
        @Nullable Object[] values = null;
        if (row != null && LargeValue.isReferencedBy(row)) {
            // The result may outlive the files that hold the large values.
            values = new @Nullable Object[ordinals.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = rows.largeValues().get(table.layout(), row, ordinals[i]);
            }
        }
        return new SingleRowResult(fallback.columns(), table.layout(), ordinals, row, values);
    }

    @Override
    public List<ResultColumn> columns() {
        return fallback.columns();
    }

    @Override
    public List<SqlType> parameterTypes() {
        return fallback.parameterTypes();
    }

    @Override
    public Explainer.@Nullable Node explain() {
        return fallback.explain();
    }

    /** A lookup key that consists of constants and parameters. Immutable and thread-safe. */
    private static final class KeyTemplate {
        private final KeyCodec codec;
        /** The parameter index of each key column, or -1 for a constant. */
        private final int[] parameters;

        private final @Nullable Object[] constants;

        private KeyTemplate(KeyCodec codec, int[] parameters, @Nullable Object[] constants) {
            this.codec = codec;
            this.parameters = parameters;
            this.constants = constants;
        }

        /** Creates a template. Returns null unless every value is a parameter or a constant that needs no conversion. */
        static @Nullable KeyTemplate of(KeyCodec codec, List<Expr> values) {
            int[] parameters = new int[values.size()];
            @Nullable Object[] constants = new @Nullable Object[values.size()];
            for (int i = 0; i < parameters.length; i++) {
                Expr value = values.get(i);
                if (value instanceof ParameterRef parameter) {
                    parameters[i] = parameter.index();
                } else if (value instanceof Literal literal
                        && isExact(
                                literal.value(), literal.type(), codec.part(i).type())) {
                    parameters[i] = -1;
                    constants[i] = literal.value();
                } else {
                    return null;
                }
            }
            return new KeyTemplate(codec, parameters, constants);
        }

        /** Returns the values of the key, or null if a parameter is NULL, is out of range or needs conversion. */
        @Nullable
        Object @Nullable [] values(Parameters arguments) {
            @Nullable Object[] values = new @Nullable Object[parameters.length];
            for (int i = 0; i < values.length; i++) {
                int parameter = parameters[i];
                values[i] = parameter < 0 ? constants[i] : arguments.value(parameter);
                if (parameter >= 0
                        && !isExact(
                                values[i],
                                arguments.type(parameter),
                                codec.part(i).type())) {
                    return null;
                }
            }
            return values;
        }

        /** Returns whether SQL equality with the column is equivalent to equality of the encoded keys for this value. */
        private static boolean isExact(@Nullable Object value, @Nullable SqlType from, SqlType column) {
            if (value == null || from == null) {
                return false;
            }
            TypeKind kind = column.kind();
            return switch (kind) {
                case SMALLINT -> from.kind().isInteger() && (short) (long) (Long) value == (Long) value;
                case INTEGER -> from.kind().isInteger() && (int) (long) (Long) value == (Long) value;
                case BIGINT -> from.kind().isInteger();
                case VARCHAR, TEXT -> from.kind() == TypeKind.VARCHAR || from.kind() == TypeKind.TEXT;
                case BOOLEAN, BYTEA, DATE, UUID -> from.kind() == kind;
                default -> false;
            };
        }
    }

    /** A result of zero or one row that decodes columns on demand. */
    private static final class SingleRowResult implements Rows {
        private final List<ResultColumn> columns;
        private final RowLayout layout;
        private final int[] ordinals;
        /** The encoded row, or null if there is no row or the cursor has moved past it. */
        private byte @Nullable [] row;

        /** The decoded columns of a row that has large values. */
        private @Nullable Object @Nullable [] values;

        private boolean started;

        SingleRowResult(
                List<ResultColumn> columns,
                RowLayout layout,
                int[] ordinals,
                byte @Nullable [] row,
                @Nullable Object @Nullable [] values) {
            this.columns = columns;
            this.layout = layout;
            this.ordinals = ordinals;
            this.row = row;
            this.values = values;
        }

        @Override
        public List<ResultColumn> columns() {
            return columns;
        }

        @Override
        public boolean next() {
            if (started) {
                close();
            }
            started = true;
            return row != null;
        }

        @Override
        public boolean isStreaming() {
            return false;
        }

        @Override
        public long bufferedCount() {
            return row == null ? 0 : 1;
        }

        @Override
        public @Nullable Rows tryDuplicate(int maxBytes) {
            return values == null && (row == null || row.length <= maxBytes)
                    ? new SingleRowResult(columns, layout, ordinals, row, null)
                    : null;
        }

        private byte[] current() {
            byte[] bytes = row;
            if (bytes == null || !started) {
                throw TarnException.internal("result is not positioned on a row");
            }
            return bytes;
        }

        @Override
        public boolean isNull(int column) {
            return layout.isNull(current(), ordinals[column]);
        }

        @Override
        public boolean getBoolean(int column) {
            return layout.getBoolean(current(), ordinals[column]);
        }

        @Override
        public long getLong(int column) {
            return layout.getLong(current(), ordinals[column]);
        }

        @Override
        public double getDouble(int column) {
            return layout.getDouble(current(), ordinals[column]);
        }

        @Override
        public Object getObject(int column) {
            return values == null ? layout.getObject(current(), ordinals[column]) : Objects.requireNonNull(get(column));
        }

        @Override
        public @Nullable Object get(int column) {
            byte[] bytes = current();
            return values == null ? layout.get(bytes, ordinals[column]) : values[column];
        }

        @Override
        public void close() {
            started = true;
            row = null;
            values = null;
        }
    }
}
