package org.tarndb.storage.catalog;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.env.Env;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.storage.type.TypeKind;

/**
 * The deterministic mapping from a table's rows to the rows of a job's target. Errors of SQLSTATE classes 22 and 23
 * concern the row, and do not name its key. Thread-safe.
 */
@StoredAs(RowConversion.StoredConversion.class)
public final class RowConversion {
    /**
     * One rewrite of all rows. Changes that only affect the catalog need no step, because a later definition can read
     * the rows of an earlier one.
     *
     * @param ordinal the column that gets a new value or type, or {@link #NO_COLUMN} if the primary key changes
     * @param using the new value as an expression over the row before this step, or null to convert the stored value
     * @param fillId an object ID if {@code using} is a volatile default, and otherwise 0. The leader evaluates such a
     *     default and {@linkplain RowConversion#fill appends} the value to the row, from where the step reads it.
     */
    public record Step(
            @Stored(1) TableDef before,
            @Stored(2) TableDef after,
            @Stored(3) int ordinal,
            @Stored(value = 4, nullable = true) @Nullable String using,
            @Stored(5) JobDef.Environment environment,
            @Stored(6) long fillId) {
        public static final int NO_COLUMN = -1;

        public boolean isFill() {
            return fillId != 0;
        }

        /** Returns the sequences that the step may advance, which are none unless it is a fill. */
        public List<SequenceDef> sequences() {
            return environment.objects().stream()
                    .filter(object -> isFill() && object instanceof SequenceDef)
                    .map(SequenceDef.class::cast)
                    .toList();
        }

        /** Returns whether the step can change the key under which a row is stored. */
        public boolean changesRowKey() {
            return ordinal == NO_COLUMN || after.primaryKey().contains(ordinal);
        }

        /** Returns whether a key can denote another row after the step. */
        public boolean mayReassignKeys() {
            return changesRowKey() && (ordinal == NO_COLUMN || !preservesValues());
        }

        /** Returns whether the step rewrites the column with a {@linkplain TableDef#columnNumber number}. */
        public boolean rewrites(int columnNumber) {
            return ordinal != NO_COLUMN && after.columnNumber(ordinal) == columnNumber;
        }

        /** Returns whether each converted value equals the old one, so that foreign keys on the column still hold. */
        public boolean preservesValues() {
            return ordinal == NO_COLUMN
                    || (using == null
                            && RowConversion.preservesValues(
                                    before.columns().get(ordinal).type(),
                                    after.columns().get(ordinal).type()));
        }

        /**
         * Returns the function that converts a row.
         *
         * @param value computes the column's new value, or null to use the stored value
         * @param valueType the type of that function's result
         */
        public UnaryOperator<byte[]> converter(
                @Nullable Function<byte[], @Nullable Object> value, @Nullable SqlType valueType) {
            BinaryOperator<byte[]> converter = converterFrom(value, valueType, true);
            return row -> converter.apply(row, row);
        }

        /** Returns a function of the row to convert and of the argument of {@code value}. */
        private BinaryOperator<byte[]> converterFrom(
                @Nullable Function<byte[], @Nullable Object> value, @Nullable SqlType valueType, boolean checksNulls) {
            ZoneId zone = environment.zone();
            ColumnDef column = ordinal == NO_COLUMN ? null : after.columns().get(ordinal);
            String label = column == null ? "" : after.name() + "." + column.name();
            SqlType from = valueType != null || column == null
                    ? valueType
                    : before.columns().get(ordinal).type();
            BiFunction<byte[], @Nullable Object, byte[]> copier =
                    before.layout().copierTo(after.layout(), ordinal);
            int[] required = checksNulls ? requiredColumns(after) : new int[0];
            return (row, argument) -> {
                Object assigned = column == null
                        ? null
                        : Casts.assign(
                                value == null ? before.layout().get(row, ordinal) : value.apply(argument),
                                Objects.requireNonNull(from),
                                column.type(),
                                label,
                                zone,
                                TextStyle.DEFAULT);
                byte[] converted = copier.apply(row, assigned);
                requireValues(after, required, converted);
                return converted;
            };
        }

        /**
         * Returns a function of the row before this step and of the stored row.
         *
         * @param stored the layout of the stored row, or null to leave filled columns null
         */
        private BinaryOperator<byte[]> compile(@Nullable RowLayout stored) {
            if (isFill()) {
                RowLayout valueLayout = valueLayout();
                return converterFrom(
                        original -> {
                            if (stored == null) {
                                return null;
                            }
                            byte[] value = stored.fill(original, fillId);
                            if (value == null) {
                                throw nullValueError(after, ordinal);
                            }
                            return valueLayout.get(value, 0);
                        },
                        valueLayout.type(0),
                        stored != null);
            }
            RowExpression value = using == null
                    ? null
                    : ComputedKey.compiler()
                            .compile(before, using, after.columns().get(ordinal), environment);
            BinaryOperator<byte[]> converter = value == null
                    ? converterFrom(null, null, stored != null)
                    : converterFrom(row -> value.evaluate(before.layout(), row), value.type(), stored != null);
            return (row, original) -> converter.apply(row, row);
        }

        /**
         * Returns the ordinals of the columns whose values the step needs. It keeps the others without reading them.
         */
        private List<Integer> inputs() {
            if (ordinal == NO_COLUMN || isFill()) {
                return List.of();
            }
            return using == null
                    ? List.of(ordinal)
                    : ComputedKey.compiler()
                            .compile(before, using, after.columns().get(ordinal), environment)
                            .columns();
        }

        private RowLayout valueLayout() {
            return new RowLayout(List.of(after.columns().get(ordinal).type()));
        }

        private Fill compileFill() {
            return new Fill(
                    fillId,
                    valueLayout(),
                    ComputedKey.compiler().compileDefault(after, ordinal, Objects.requireNonNull(using), environment));
        }
    }

    record StoredConversion(
            @Stored(1) List<Step> steps,
            @Stored(2) TableDef target,
            @Stored(3) List<CheckDef> checks,
            @Stored(4) JobDef.Environment environment)
            implements Supplier<RowConversion> {
        StoredConversion(RowConversion conversion) {
            this(conversion.steps, conversion.target, conversion.checks, conversion.environment);
        }

        @Override
        public RowConversion get() {
            return new RowConversion(steps, target, checks, environment);
        }
    }

    private record Fill(long id, RowLayout layout, RowExpressionCompiler.VolatileDefault value) {}

    private record Compiled(
            List<BinaryOperator<byte[]>> steps,
            List<BinaryOperator<byte[]>> stepsWithoutFills,
            List<Fill> fills,
            List<RowExpression> checks) {}

    @SuppressWarnings("ArrayRecordComponent") // equals() is not used.
    private record Converted(byte[] row, byte[] result) {}

    private static final int CACHE_STRIPES = 32;

    /** The references in one cache line, so that threads do not write to the same one. */
    private static final int STRIPE_SLOTS = 16;

    private final List<Step> steps;
    private final boolean hasFills;
    private final TableDef target;
    private final int[] required;
    private final List<CheckDef> checks;
    private final JobDef.Environment environment;

    /** Compiled lazily, so that a catalog can be loaded without an expression compiler. */
    private volatile @Nullable Compiled compiled;

    /** The IDs of the columns that the steps and the checks read. Only rows with large values need them. */
    private volatile @Nullable Set<Integer> inputIds;

    /** The two latest results of each thread, since each task converts both versions of a row. A race causes a miss. */
    private final @Nullable Converted[] recent = new Converted[CACHE_STRIPES * STRIPE_SLOTS];

    /** @param checks the constraints of the target that rows are not known to satisfy */
    public RowConversion(List<Step> steps, TableDef target, List<CheckDef> checks, JobDef.Environment environment) {
        this.steps = List.copyOf(steps);
        this.hasFills = steps.stream().anyMatch(Step::isFill);
        this.target = target;
        this.required = requiredColumns(target);
        this.checks = List.copyOf(checks);
        this.environment = environment;
    }

    /** Returns whether a cast between two types either fails or returns an equal value. */
    public static boolean preservesValues(SqlType from, SqlType to) {
        return (Casts.isIdentity(from, to) && Collation.of(from).hasEqualityOf(Collation.of(to)))
                || (from.kind().isInteger()
                        && (to.kind().isInteger() || (to.kind() == TypeKind.DECIMAL && to.scale() >= 0)));
    }

    public List<Step> steps() {
        return steps;
    }

    public TableDef target() {
        return target;
    }

    /** Returns a copy for a target that has the same columns and checks. */
    public RowConversion withTarget(TableDef changed) {
        return new RowConversion(steps, changed, checks, environment);
    }

    JobDef.Environment environment() {
        return environment;
    }

    /** Compiles the expressions now. Throws FEATURE_NOT_SUPPORTED if the result for a row could vary. */
    public void compile() {
        compiled();
    }

    private Compiled compiled() {
        Compiled result = compiled;
        if (result == null) {
            List<RowExpression> conditions = new ArrayList<>();
            for (CheckDef check : checks) {
                if (check.condition().callsRoutines()) {
                    throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            StoredSql.withoutIds(check.sql()) + " calls a stored function");
                }
                conditions.add(ComputedKey.compiler().compile(target, check.sql(), null, environment));
            }
            result = new Compiled(
                    steps.stream().map(step -> step.compile(storedLayout())).toList(),
                    hasFills ? steps.stream().map(step -> step.compile(null)).toList() : List.of(),
                    steps.stream().filter(Step::isFill).map(Step::compileFill).toList(),
                    conditions);
            compiled = result;
        }
        return result;
    }

    /** Returns whether converting or checking a row needs the value of the column with an ID. */
    boolean reads(int columnId) {
        Set<Integer> found = inputIds;
        if (found == null) {
            Set<Integer> ids = new HashSet<>();
            steps.forEach(step -> step.inputs().forEach(ordinal -> ids.add(step.before.columnId(ordinal))));
            compiled().checks.forEach(check -> check.columns().forEach(ordinal -> ids.add(target.columnId(ordinal))));
            found = ids;
            inputIds = found;
        }
        return found.contains(columnId);
    }

    /** Returns the IDs of the columns that get new values. A converted row refers to no large value of these. */
    public List<Integer> rewrittenColumnIds() {
        return steps.stream()
                .filter(step -> step.ordinal != Step.NO_COLUMN)
                .map(step -> step.before.columnId(step.ordinal))
                .toList();
    }

    private RowLayout storedLayout() {
        return steps.get(0).before.layout();
    }

    public boolean hasFills() {
        return hasFills;
    }

    /** Returns the sequences that fills may advance, including those that exist only from the cut-over on. */
    public List<SequenceDef> sequences() {
        return steps.stream().flatMap(step -> step.sequences().stream()).toList();
    }

    /**
     * Returns a stamped row with the value of each volatile default, or the same array if it has them all.
     *
     * @param oldRow the replaced version of the row, whose values are kept, or null
     */
    public byte[] fill(byte[] row, byte @Nullable [] oldRow, Env env, ToLongFunction<SequenceDef> nextValue) {
        byte[] filled = row;
        for (Fill fill : compiled().fills) {
            if (storedLayout().fill(row, fill.id) == null) {
                byte[] value = oldRow == null ? null : storedLayout().fill(oldRow, fill.id);
                if (value == null) {
                    value = fill.layout.encode(new @Nullable Object[] {fill.value.evaluate(env, nextValue)});
                }
                filled = RowLayout.withFill(filled, fill.id, value);
            }
        }
        return filled;
    }

    /** Returns a row that the target's layout can read. */
    byte[] convert(byte[] row) {
        if (steps.isEmpty()) {
            return row;
        }
        int slot = (int) (Thread.currentThread().getId() % CACHE_STRIPES) * STRIPE_SLOTS;
        Converted first = recent[slot];
        Converted second = recent[slot + 1];
        if (first != null && first.row == row) {
            return first.result;
        }
        if (second != null && second.row == row) {
            return second.result;
        }
        byte[] result = row;
        for (BinaryOperator<byte[]> step : compiled().steps) {
            result = step.apply(result, row);
        }
        if (!target.filledIndexes().isEmpty()) {
            result = target.withIndexFills(result, storedLayout().fills(row));
        }
        recent[slot + 1] = first;
        recent[slot] = new Converted(row, result);
        return result;
    }

    /** Converts a row that may lack its fills. Only the columns that cannot depend on one are correct. */
    byte[] convertWithoutFills(byte[] row) {
        byte[] result = row;
        for (BinaryOperator<byte[]> step : compiled().stepsWithoutFills) {
            result = step.apply(result, row);
        }
        return result;
    }

    /** Returns whether a column of the target is filled, or is computed after a fill. */
    boolean mayDependOnFill(int ordinal) {
        return steps.stream()
                .dropWhile(step -> !step.isFill())
                .anyMatch(step -> step.using != null && step.rewrites(target.columnNumber(ordinal)));
    }

    /** Checks a converted row against the target's NOT NULL and CHECK constraints. */
    void check(byte[] row) {
        requireValues(target, required, row);
        List<RowExpression> conditions = compiled().checks;
        for (int i = 0; i < conditions.size(); i++) {
            if (Boolean.FALSE.equals(conditions.get(i).evaluate(target.layout(), row))) {
                throw checkError(target, checks.get(i).name());
            }
        }
    }

    private static int[] requiredColumns(TableDef table) {
        return IntStream.range(0, table.columns().size())
                .filter(i -> !table.columns().get(i).nullable())
                .toArray();
    }

    /** Throws NOT_NULL_VIOLATION unless a row has a value in each of some columns. */
    public static void requireValues(TableDef table, int[] ordinals, byte[] row) {
        for (int ordinal : ordinals) {
            if (table.layout().isNull(row, ordinal)) {
                throw nullValueError(table, ordinal);
            }
        }
    }

    /** Creates the error for a stored row that violates a new or changed check constraint. */
    public static TarnException checkError(TableDef table, String check) {
        return new TarnException(
                        ErrorCode.CHECK_VIOLATION,
                        "check constraint \"" + check + "\" of " + table.describeRelation()
                                + " is violated by some row")
                .withSubject(table.name().constraintSubject(check));
    }

    public static TarnException nullValueError(TableDef table, int ordinal) {
        String column = table.columns().get(ordinal).name();
        return new TarnException(
                        ErrorCode.NOT_NULL_VIOLATION,
                        "column \"" + column + "\" of " + table.describeRelation() + " contains null values")
                .withSubject(table.name().columnSubject(column));
    }

    /** Returns whether an error was caused by the values of a row. */
    public static boolean isRowError(TarnException error) {
        return ErrorCategory.of(error).isOneOf(ErrorCategory.DATA, ErrorCategory.CONSTRAINT);
    }

    /** Returns an error that also names the row that caused it. */
    public static TarnException inRow(TarnException error, TableDef table, byte[] rowKey) {
        String row = "The failing row is " + RowText.key(table, rowKey) + " of " + table.describe() + ".";
        return error.withDetail(error.detail() == null ? row : error.detail() + " " + row);
    }
}
