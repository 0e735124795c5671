package org.tarndb.planner.exec.modify;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.ColumnDef;

/**
 * The default values for the columns that an INSERT omits. Constants are converted once, and other expressions are
 * evaluated for each row. Immutable and thread-safe.
 */
public final class TableDefaults {
    private static final ColumnVector[] NO_VECTORS = {};

    private final RowAssembler assembler;
    /** The constant defaults by column ordinal, converted to the column types. All other entries are null. */
    private final @Nullable Object[] constants;

    private final List<Computed> computed = new ArrayList<>();
    /** The ordinal of the first omitted NOT NULL column whose default is NULL, or -1. */
    private int missingNotNullColumn = -1;

    private record Computed(int ordinal, CompiledExpr value) {}

    /** A binder for default expressions, which reference no columns or parameters. */
    @FunctionalInterface
    public interface Binder {
        /** Returns the column's default, or a NULL literal if it has none. */
        Expr bind(ColumnDef column);
    }

    /**
     * Binds the defaults of the omitted columns.
     *
     * @param assigned the ordinals of the columns that the statement assigns explicitly
     */
    public TableDefaults(RowAssembler assembler, BitSet assigned, Binder binder) {
        this.assembler = assembler;
        List<ColumnDef> columns = assembler.table().columns();
        this.constants = new @Nullable Object[columns.size()];
        for (int i = 0; i < columns.size(); i++) {
            if (!assigned.get(i)) {
                add(i, columns.get(i), binder.bind(columns.get(i)));
            }
        }
    }

    private void add(int ordinal, ColumnDef column, Expr value) {
        if (value instanceof Literal literal && literal.value() == null) {
            if (!column.nullable() && missingNotNullColumn < 0) {
                missingNotNullColumn = ordinal;
            }
        } else if (value instanceof Literal literal && assembler.isIndependentOfZone(ordinal, literal.type())) {
            constants[ordinal] = assembler.assign(ordinal, literal.value(), literal.type(), ZoneOffset.UTC);
        } else {
            computed.add(new Computed(ordinal, ExprCompiler.compile(value)));
        }
    }

    /**
     * Evaluates the defaults for every row of a batch.
     *
     * @throws TarnException NOT_NULL_VIOLATION if an omitted NOT NULL column has no default
     */
    public BatchDefaults evaluate(Batch batch, EvaluationContext context) {
        if (missingNotNullColumn >= 0) {
            throw assembler.notNull(missingNotNullColumn);
        }
        if (computed.isEmpty()) {
            return new BatchDefaults(NO_VECTORS, context.session().zone());
        }
        ColumnVector[] vectors = new ColumnVector[computed.size()];
        for (int i = 0; i < vectors.length; i++) {
            vectors[i] = computed.get(i).value.evaluate(batch, context);
        }
        return new BatchDefaults(vectors, context.session().zone());
    }

    /** The evaluated defaults of one batch. */
    public final class BatchDefaults {
        private final ColumnVector[] vectors;
        private final ZoneId zone;

        private BatchDefaults(ColumnVector[] vectors, ZoneId zone) {
            this.vectors = vectors;
            this.zone = zone;
        }

        /**
         * Returns a new row that contains the defaults for a batch position and null in the explicitly assigned
         * columns.
         */
        public @Nullable Object[] valuesAt(int position) {
            @Nullable Object[] values = constants.clone();
            for (int i = 0; i < vectors.length; i++) {
                Computed column = computed.get(i);
                values[column.ordinal] = assembler.assign(
                        column.ordinal,
                        vectors[i].get(position),
                        column.value.source().type(),
                        zone);
            }
            return values;
        }
    }
}
