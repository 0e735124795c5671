package org.tarndb.planner.exec.modify;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.RowText;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.PlainValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * Converter from values to a table's row format. It applies assignment casts, computes generated columns
 * and enforces NOT NULL. Immutable and
 * thread-safe.
 */
public final class RowAssembler {
    /**
     * The size limit of a row. It leaves room in the heap for the copies made while the row is encoded and committed.
     */
    private static final long MAX_ROW_BYTES = Runtime.getRuntime().maxMemory() / 8;

    /** The columns of the row that is being encoded, including those that an update keeps. */
    interface NewRow {
        @Nullable
        Object newValue(int ordinal);
    }

    final ModifyLayout layout;
    final @Nullable PartitionTargets partitions;
    private final TableDef table;
    private final ColumnDef[] columns;
    private final @Nullable String[] labels;
    private final List<ColumnValue> generated;
    /** The domain check of each column, or null. */
    private final @Nullable RowExpr[] checks;

    /** Creates an assembler that checks no domains. */
    public RowAssembler(TableDef table, List<ColumnValue> generated) {
        this(table, generated, Map.of(), null);
    }

    /**
     * Creates an assembler. Column references in {@code generated} and keys of {@code domainChecks} are ordinals.
     *
     * @param partitions null unless the table is partitioned or a partition
     */
    public RowAssembler(
            TableDef table,
            List<ColumnValue> generated,
            Map<Integer, RowExpr> domainChecks,
            @Nullable PartitionTargets partitions) {
        this.partitions = partitions;
        this.checks = new RowExpr[table.columns().size()];
        for (Map.Entry<Integer, RowExpr> check : domainChecks.entrySet()) {
            checks[check.getKey()] = check.getValue();
        }
        this.generated = List.copyOf(generated);
        this.table = table;
        this.layout = new ModifyLayout(table.columns().size());
        // The row checks omit a NOT NULL constraint as soon as a concurrent transaction has validated it.
        List<ColumnDef> defs = table.declaredColumns();
        this.columns = defs.toArray(new ColumnDef[0]);
        this.labels = new String[columns.length];
    }

    /** Returns the name of a column for error messages. A race only creates it twice. */
    private String label(int ordinal) {
        String label = labels[ordinal];
        if (label == null) {
            label = table.name() + "." + columns[ordinal].name();
            labels[ordinal] = label;
        }
        return label;
    }

    boolean hasGeneratedColumns() {
        return !generated.isEmpty();
    }

    /** Returns whether the table or any of its partitions has triggers. */
    boolean hasTriggers() {
        return partitions == null ? !table.triggers().isEmpty() : partitions.hasTriggers;
    }

    public TableDef table() {
        return table;
    }

    /**
     * Converts a value to the type of a column.
     *
     * @throws TarnException a conversion error such as STRING_TOO_LONG or NUMERIC_OUT_OF_RANGE
     */
    public @Nullable Object assign(int ordinal, @Nullable Object value, SqlType from, SessionInfo session) {
        ColumnDef column = columns[ordinal];
        if (value == null) {

            return null;
        }
        return fits(value, from, column.type())
                ? value
                : Casts.assign(value, from, column.type(), label(ordinal), session.zone(), session.style());
    }

    /**
     * Evaluates an expression and stores the converted result in {@code row}. */
    public void assign(ColumnValue column, RowExpr.Input input, @Nullable Object[] row, EvaluationContext context) {
        int ordinal = column.ordinal();
        Expr expr = column.value().source();
        SessionInfo session = context.session();
        if (expr instanceof ParameterRef parameter
                && canSkipParameterCast(
                        parameter.type().kind(), columns[ordinal].type().kind())) {
            // Skips the cast to the parameter's type, which would not change the result.
            Parameters parameters = context.parameters();
            row[ordinal] = assign(
                    ordinal,
                    parameters.value(parameter.index()),
                    Objects.requireNonNull(parameters.type(parameter.index())),
                    session);
        } else {
            row[ordinal] = assign(ordinal, column.value().evaluate(input, context), expr.type(), session);
        }
        // A generated column holds a placeholder until the row is encoded.
        RowExpr check = column.domainCheck();
        if (check != null && (!columns[ordinal].isGenerated() || generated.contains(column))) {
            check.evaluate(unused -> row[ordinal], context);
        }
    }

    public boolean checksDomain(int ordinal) {
        return checks[ordinal] != null;
    }

    /** Checks an assigned value against the domain of its column. Throws CHECK_VIOLATION or NOT_NULL_VIOLATION. */
    public void checkDomain(int ordinal, @Nullable Object[] row, EvaluationContext context) {
        RowExpr check = checks[ordinal];
        if (check != null) {
            check.evaluate(unused -> row[ordinal], context);
        }
    }

    private static boolean canSkipParameterCast(TypeKind parameter, TypeKind column) {
        return (parameter == column && column != TypeKind.ARRAY)
                || (parameter == TypeKind.BIGINT && column.isInteger());
    }

    /**
     * Returns whether the value can be stored without conversion. This is a fast path and may return false negatives.
     */
    private static boolean fits(Object value, SqlType from, SqlType to) {
        return from.kind() == to.kind()
                && switch (to.kind()) {
                    case BOOLEAN, SMALLINT, INTEGER, DOUBLE_PRECISION, REAL, DATE, UUID -> true;
                    case BIGINT, TEXT -> to.precision() == SqlType.UNSPECIFIED;
                    case VARCHAR ->
                        to.precision() == SqlType.UNSPECIFIED || ((String) value).length() <= to.precision();
                    case DECIMAL ->
                        value instanceof BigDecimal number
                                && number.scale() == to.scale()
                                && number.scale() >= 0
                                && number.precision() <= to.precision();
                    default -> false;
                };
    }

    /** Fills in the generated columns of a row of converted values, and encodes it. Throws NOT_NULL_VIOLATION. */
    public byte[] encode(@Nullable Object[] values, EvaluationContext context) {
        generate(values, ordinal -> values[ordinal], context);
        return encode(values, null, ordinal -> values[ordinal], 0);
    }

    /**
     * Encodes a row like {@link #encode(Object[], EvaluationContext)} for a table without generated columns, but returns
     * null if it violates NOT NULL. The values may be {@link PlainValue}s, which an error could not show.
     */
    public byte @Nullable [] tryEncode(@Nullable Object[] values, int stampBytes) {
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && !columns[i].nullable()) {
                return null;
            }
        }
        return encode(values, null, ordinal -> values[ordinal], stampBytes);
    }

    /** Computes the generated columns, which read the row through {@code input}. */
    void generate(@Nullable Object[] values, NewRow input, EvaluationContext context) {
        for (int i = 0; i < generated.size(); i++) {
            assign(generated.get(i), input::newValue, values, context);
        }
    }

    /** Encodes a complete new row, or the {@link RowLayout#valuesToUpdate} of an old one. */
    byte[] encode(@Nullable Object[] values, byte @Nullable [] oldRow, NewRow input, int stampBytes) {
        validate(values, input);
        return table.layout().encode(values, oldRow, stampBytes);
    }

    /** Throws NOT_NULL_VIOLATION, or LIMIT_EXCEEDED if a row is too large. */
    void validate(@Nullable Object[] values, NewRow input) {
        long bytes = 0;
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null && !columns[i].nullable()) {
                for (int kept = 0; kept < values.length; kept++) {
                    values[kept] = values[kept] == RowLayout.UNCHANGED ? input.newValue(kept) : values[kept];
                }
                throw notNullError(table, i, values);
            }
            bytes += values[i] instanceof String text
                    ? text.length()
                    : values[i] instanceof byte[] data
                            ? data.length
                            : values[i] instanceof LargeValue large ? large.sizeBytes() : 0;
        }
        if (bytes > MAX_ROW_BYTES) {
            throw new TarnException(
                    ErrorCode.LIMIT_EXCEEDED, "row is too big: size " + bytes + ", maximum size " + MAX_ROW_BYTES);
        }
    }

    public static TarnException notNullError(TableDef table, int ordinal, @Nullable Object[] values) {
        String name = table.columns().get(ordinal).name();
        return new TarnException(
                        ErrorCode.NOT_NULL_VIOLATION,
                        "null value in column \"" + name + "\" of relation \""
                                + table.name().name() + "\" violates not-null constraint")
                .withSubject(table.name().columnSubject(name))
                .withDetail(RowText.failingRow(table, values));
    }
}
