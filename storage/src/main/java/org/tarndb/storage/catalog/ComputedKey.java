package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.codec.KeyWriter;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.codec.RowReader;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** The compiled key expressions and predicate of an index. Immutable. */
final class ComputedKey {
    private final KeyCodec codec;
    /** The expression for each key part, or null for a plain column. */
    private final @Nullable RowExpression[] parts;

    private final @Nullable RowExpression predicate;

    private ComputedKey(KeyCodec codec, @Nullable RowExpression[] parts, @Nullable RowExpression predicate) {
        this.codec = codec;
        this.parts = parts;
        this.predicate = predicate;
    }

    static ComputedKey compile(TableDef table, IndexDef index) {
        List<SqlType> types = new ArrayList<>();
        @Nullable
        RowExpression[] parts = new @Nullable RowExpression[index.columns().size()];
        for (int i = 0; i < parts.length; i++) {
            String sql = index.columns().get(i).expression();
            if (sql != null) {
                RowExpression expression = CompilerHolder.COMPILER.compile(
                        table, sql, index.shape().routines());
                parts[i] = expression;
                types.add(expression.type());
            }
        }
        String condition = index.shape().predicate();
        RowExpression predicate = condition == null
                ? null
                : CompilerHolder.COMPILER.compile(
                        table, condition, index.shape().routines());
        if (predicate != null && predicate.type().kind() != TypeKind.BOOLEAN) {
            throw new IllegalArgumentException("predicate of index \"" + index.name() + "\" is not boolean");
        }
        return new ComputedKey(codec(table, index, types), parts, predicate);
    }

    /**
     * Creates the key codec. Every part is encoded as nullable, so DROP NOT NULL does not invalidate existing entries.
     *
     * @param expressionTypes the result types of the expression parts, in key order
     */
    static KeyCodec codec(TableDef table, IndexDef index, List<SqlType> expressionTypes) {
        List<KeyPart> parts = new ArrayList<>();
        int expressions = 0;
        for (IndexColumn column : index.columns()) {
            SqlType type = column.isExpression()
                    ? expressionTypes.get(expressions++)
                    : table.columns().get(column.ordinal()).type();
            parts.add(new KeyPart(type, true, column.descending(), column.nullsFirst()));
        }
        return KeyCodec.of(
                parts, index.columns().stream().map(IndexColumn::ordinal).toList());
    }

    static RowExpressionCompiler compiler() {
        return CompilerHolder.COMPILER;
    }

    KeyCodec codec() {
        return codec;
    }

    @Nullable
    RowExpression expression(int part) {
        return parts[part];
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

    boolean accepts(RowLayout layout, byte[] row) {
        RowExpression condition = predicate;
        return condition == null || Boolean.TRUE.equals(condition.evaluate(layout, row));
    }

    byte[] keyOf(RowLayout layout, byte[] row) {
        KeyWriter writer = new KeyWriter();
        write(writer, layout, row);
        return writer.toBytes();
    }

    void write(KeyWriter writer, RowLayout layout, byte[] row) {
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
    private static final class CompilerHolder {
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
