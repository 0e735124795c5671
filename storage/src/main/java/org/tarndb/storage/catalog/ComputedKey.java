package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.DistanceClass;
import org.tarndb.storage.index.InvertedKeys;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The compiled key expressions, predicate and operator classes of an index. Immutable. */
final class ComputedKey {
    private final KeyCodec codec;
    /** The expression for each key part, or null for a plain column. */
    private final @Nullable RowExpression[] parts;

    private final @Nullable RowExpression predicate;

    private final List<SqlType> types;

    /** Empty unless the index is inverted. */
    private final List<OperatorClass> classes;

    private final List<IndexColumn> columns;

    /** The outdated collations, under which the expressions could compute keys that differ from the stored ones. */
    private final List<Collation> outdated;

    private ComputedKey(
            TableDef table, IndexDef index, @Nullable RowExpression[] parts, @Nullable RowExpression predicate) {
        this.columns = index.columns();
        this.types = IntStream.range(0, parts.length)
                .mapToObj(i -> parts[i] == null
                        ? table.columns().get(columns.get(i).ordinal()).type()
                        : Objects.requireNonNull(parts[i]).type())
                .toList();
        this.classes = IntStream.range(0, index.shape().isInverted() ? parts.length : 0)
                .mapToObj(i -> operatorClass(index, i, types.get(i)))
                .toList();
        this.codec = codec(
                table,
                index,
                Arrays.stream(parts)
                        .filter(Objects::nonNull)
                        .map(RowExpression::type)
                        .toList());
        this.parts = parts;
        this.predicate = predicate;
        this.outdated = columns.get(0).usedCollations().stream()
                .filter(Collation::isOutdated)
                .toList();
    }

    static ComputedKey compile(TableDef table, IndexDef index) {
        @Nullable
        RowExpression[] parts = new @Nullable RowExpression[index.columns().size()];
        IndexFill fill = index.shape().fill();
        if (fill != null) {
            RowLayout values = layoutOf(fill);
            List<Integer> inputs = index.shape().uses().stream()
                    .filter(used -> used.kind() == ObjectKind.COLUMN && (used.id() == 0 || used.id() == table.id()))
                    .map(used -> table.ordinalOfNumber(used.part()))
                    .toList();
            for (int i = 0, position = 0; i < parts.length; i++) {
                if (index.columns().get(i).isExpression()) {
                    parts[i] = new Filled(fill.id(), values, position++, inputs);
                }
            }
            return new ComputedKey(table, index, parts, new Filled(fill.id(), values, Filled.PREDICATE, inputs));
        }
        for (int i = 0; i < parts.length; i++) {
            String sql = index.columns().get(i).expression();
            parts[i] = sql == null ? null : CompilerHolder.COMPILER.compile(table, sql);
        }
        String condition = index.shape().predicate();
        RowExpression predicate = condition == null ? null : CompilerHolder.COMPILER.compile(table, condition);
        if (predicate != null && predicate.type().kind() != TypeKind.BOOLEAN) {
            throw new IllegalArgumentException("predicate of index \"" + index.name() + "\" is not boolean");
        }
        return new ComputedKey(table, index, parts, predicate);
    }

    static RowLayout layoutOf(IndexFill fill) {
        return new RowLayout(fill.values().stream().map(ColumnDef::type).toList());
    }

    /** A result that is read from a row's fill. The predicate is false if that fill is missing or empty. */
    private record Filled(long id, RowLayout values, int position, List<Integer> columns) implements RowExpression {
        static final int PREDICATE = -1;

        @Override
        public SqlType type() {
            return position == PREDICATE ? SqlType.BOOLEAN : values.type(position);
        }

        @Override
        public @Nullable Object evaluate(RowLayout layout, byte[] row) {
            byte[] fill = layout.fill(row, id);
            return position == PREDICATE
                    ? (Object) (fill != null && fill.length > 0)
                    : values.get(Objects.requireNonNull(fill), position);
        }
    }

    private static OperatorClass operatorClass(IndexDef index, int part, SqlType type) {
        try {
            OperatorClass found = CompilerHolder.COMPILER.operatorClass(index.shape(), part, type);
            return found instanceof DistanceClass distances
                    ? distances.withCentroids(index.shape().centroids())
                    : found;
        } catch (TarnException e) {
            // Recovery reports this code as a missing library rather than as a damaged journal.
            throw e.code() == ErrorCode.UNDEFINED_OBJECT ? e.wrap(ErrorCode.UNDEFINED_FUNCTION, e.primaryMessage()) : e;
        }
    }

    /**
     * Creates the key codec. Every part is encoded as nullable, so DROP NOT NULL does not invalidate existing entries.
     *
     * @param expressionTypes the result types of the expression parts, in key order
     */
    static KeyCodec codec(TableDef table, IndexDef index, List<SqlType> expressionTypes) {
        if (index.shape().isInverted()) {
            return index.shape().method().isBuiltIn() ? InvertedKeys.CODEC : InvertedKeys.SKETCH_CODEC;
        }
        List<KeyPart> parts = new ArrayList<>(index.columns().size());
        List<Integer> ordinals = new ArrayList<>(index.columns().size());
        int expressions = 0;
        for (IndexColumn column : index.columns()) {
            SqlType type = column.isExpression()
                    ? Collation.ofDatabase(table.icuLocale()).passTo(expressionTypes.get(expressions++))
                    : table.columns().get(column.ordinal()).type();
            parts.add(new KeyPart(column.keyType(type), true, column.descending(), column.nullsFirst()));
            ordinals.add(column.ordinal());
        }
        return KeyCodec.of(parts, ordinals);
    }

    static RowExpressionCompiler compiler() {
        return CompilerHolder.COMPILER;
    }

    KeyCodec codec() {
        return codec;
    }

    SqlType type(int part) {
        return types.get(part);
    }

    OperatorClass operatorClass(int part) {
        return classes.get(part);
    }

    /** Evaluates the key parts. */
    @Nullable
    Object[] values(RowLayout layout, byte[] row) {
        requireCurrentCollations();
        @Nullable Object[] values = new @Nullable Object[parts.length];
        for (int i = 0; i < parts.length; i++) {
            RowExpression expression = parts[i];
            values[i] =
                    expression == null ? layout.get(row, columns.get(i).ordinal()) : expression.evaluate(layout, row);
        }
        return values;
    }

    /** Passes the encoded keys of an inverted index for some {@link #values} to an action. */
    void forEachKey(@Nullable Object[] values, Consumer<KeyWriter> action) {
        KeyWriter writer = new KeyWriter();
        for (int i = 0; i < parts.length; i++) {
            int part = i;
            Object value = values[i];
            try {
                if (value != null) {
                    classes.get(i).keys(types.get(i), value, key -> {
                        InvertedKeys.write(writer, part, key, !(classes.get(part) instanceof DistanceClass));
                        action.accept(writer);
                    });
                }
            } catch (RuntimeException e) {
                // A data exception would mean that the row has no entries, but the action may have received some.
                if (e instanceof TarnException error && ErrorCategory.of(error) != ErrorCategory.DATA) {
                    throw e;
                }
                throw new TarnException(
                        ErrorCode.EXTERNAL_ROUTINE_FAILED,
                        "operator class \"" + classes.get(i).name() + "\" failed: " + e.getMessage(),
                        e);
            }
        }
    }

    boolean uses(int ordinal) {
        RowExpression condition = predicate;
        if (condition != null && condition.columns().contains(ordinal)) {
            return true;
        }
        for (RowExpression part : parts) {
            if (part != null && part.columns().contains(ordinal)) {
                return true;
            }
        }
        return false;
    }

    boolean dependsOnZoneRules() {
        return Stream.concat(Arrays.stream(parts), Stream.ofNullable(predicate))
                .anyMatch(expression -> expression != null && expression.dependsOnZoneRules());
    }

    private void requireCurrentCollations() {
        if (!outdated.isEmpty()) {
            outdated.get(0).collator();
        }
    }

    boolean accepts(RowLayout layout, byte[] row) {
        requireCurrentCollations();
        RowExpression condition = predicate;
        return condition == null || Boolean.TRUE.equals(condition.evaluate(layout, row));
    }

    byte[] keyOf(RowLayout layout, byte[] row) {
        KeyWriter writer = new KeyWriter();
        write(writer, layout, row);
        return writer.toBytes();
    }

    void write(KeyWriter writer, RowLayout layout, byte[] row) {
        requireCurrentCollations();
        RowReader reader = layout.reader(row);
        for (int i = 0; i < parts.length; i++) {
            RowExpression expression = parts[i];
            if (expression == null) {
                writer.putColumn(codec.part(i), reader, row, codec.column(i));
            } else {
                writer.putValue(codec.part(i), expression.evaluate(layout, row));
            }
        }
    }

    /** A holder that defers loading the compiler, because most databases have no index expressions. */
    static final class CompilerHolder {
        static final RowExpressionCompiler COMPILER = ServiceLoader.load(
                        RowExpressionCompiler.class, RowExpressionCompiler.class.getClassLoader())
                .findFirst()
                .orElse(CompilerHolder::missing);

        private static RowExpression missing(TableDef table, String sql) {
            throw new TarnException(
                            ErrorCode.FEATURE_NOT_SUPPORTED,
                            "cannot compile index expression " + sql + " of table \"" + table.name() + "\"")
                    .withHint("Add tarn-planner to the class path.");
        }
    }
}
