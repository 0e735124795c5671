package org.tarndb.planner.optimizer.predicate;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * A numbering of the <em>terms</em> of a table: its columns and its indexed expressions.
 *
 * <p>Terms let the optimizer treat {@code lower(name)} like a column when an index is defined on it. A column's number
 * is its ordinal, and expressions are numbered after the columns. Query expressions are matched by their
 * {@link NormalForm}. Immutable and thread-safe.
 */
public final class TableTerms {
    /** The number returned for an expression that is not a term. */
    public static final int NONE = -1;

    /** The number of hidden fields (the encoded key and row) that follow the columns of a DML target. */
    private static final int HIDDEN_FIELDS = 2;

    /**
     * The expressions of an index, over the fields of its table.
     *
     * @param parts the expression of each key part, or null for a plain column
     * @param predicate the conjuncts of the WHERE clause; empty unless the index is partial
     */
    public record IndexConditions(List<@Nullable RexNode> parts, List<RexNode> predicate) {}

    private final List<SqlType> columns;
    private final Map<Expr, Integer> termsByExpression = new HashMap<>();
    private final Map<Integer, SqlType> types = new HashMap<>();
    private final Map<Long, int[]> termsByIndex = new HashMap<>();
    private final Map<Long, List<RexNode>> predicates = new HashMap<>();

    private TableTerms(List<SqlType> columns) {
        this.columns = List.copyOf(columns);
    }

    /** Returns the terms of a relation with the specified column types and no indexes. */
    public static TableTerms ofColumns(List<SqlType> types) {
        return new TableTerms(types);
    }

    /** Returns the terms of a table, ignoring expression indexes and partial indexes. */
    public static TableTerms ofColumns(TableDef table) {
        return of(table, Map.of());
    }

    /** Returns the terms of a table. {@code indexes} describes its expression and partial indexes by index ID. */
    public static TableTerms of(TableDef table, Map<Long, IndexConditions> indexes) {
        TableTerms result =
                new TableTerms(table.columns().stream().map(ColumnDef::type).toList());
        for (IndexDef index : table.indexes()) {
            IndexConditions conditions = indexes.get(index.id());
            if (conditions != null) {
                result.add(table, index, conditions);
            }
        }
        return result;
    }

    private void add(TableDef table, IndexDef index, IndexConditions conditions) {
        int[] partTerms = new int[index.columns().size()];
        for (int part = 0; part < partTerms.length; part++) {
            RexNode expression = conditions.parts().get(part);
            partTerms[part] = expression == null
                    ? index.columns().get(part).ordinal()
                    : register(expression, table.indexCodec(index).part(part).type());
        }
        termsByIndex.put(index.id(), partTerms);
        if (conditions.predicate().stream()
                .noneMatch(conjunct -> Exprs.dependsOnSession(normalize(conjunct, CorrelationScope.root())))) {
            predicates.put(index.id(), List.copyOf(conditions.predicate()));
        }
    }

    /**
     * Assigns a number to an indexed expression. Returns {@link #NONE} if a query could compute a different value than
     * the index stores, because of the session time zone or a type conversion.
     */
    private int register(RexNode expression, SqlType keyType) {
        Expr expr = normalize(expression, CorrelationScope.root());
        if (Exprs.dependsOnSession(expr) || !isStoredUnchanged(expr.type(), keyType)) {
            return NONE;
        }
        Integer existing = termsByExpression.get(expr);
        if (existing == null) {
            existing = columns.size() + HIDDEN_FIELDS + termsByExpression.size();
            termsByExpression.put(expr, existing);
            types.put(existing, keyType);
        }
        return existing;
    }

    /** Returns whether values of a type are stored unchanged in a key of {@code keyType}. */
    private static boolean isStoredUnchanged(SqlType type, SqlType keyType) {
        return type.equals(keyType)
                || (type.kind() == keyType.kind()
                        && switch (type.kind()) {
                            case CHAR, DECIMAL, ARRAY -> false;
                            default -> true;
                        });
    }

    /** Returns the term number of an expression, or {@link #NONE} if it is neither a column nor indexed. */
    public int term(RexNode node) {
        if (node instanceof RexInputRef column) {
            return column.getIndex();
        }
        if (termsByExpression.isEmpty() || !(node instanceof RexCall) || !RexFields.usesOnlyInput(node)) {
            return NONE;
        }
        return termsByExpression.getOrDefault(normalize(node, CorrelationScope.root()), NONE);
    }

    /** Returns the term number of an index key part. */
    public int term(IndexDef index, int part) {
        int[] partTerms = termsByIndex.get(index.id());
        return partTerms == null ? index.columns().get(part).ordinal() : partTerms[part];
    }

    public SqlType type(int term) {
        if (term < columns.size()) {
            return columns.get(term);
        }
        return types.getOrDefault(term, SqlType.BYTEA); // The hidden fields are VARBINARY.
    }

    /**
     * Returns the conjuncts of a partial index predicate. Returns an empty list if the index is not partial, and null
     * if the predicate is unavailable or depends on the session.
     */
    public @Nullable List<RexNode> predicate(IndexDef index) {
        List<RexNode> existing = predicates.get(index.id());
        return existing == null && index.shape().predicate() == null ? List.of() : existing;
    }

    /** Returns whether a condition equals the entire predicate of a partial index. */
    public boolean isPredicate(IndexDef index, RexNode condition) {
        List<RexNode> predicate = predicate(index);
        return predicate != null
                && predicate.size() == 1
                && RexFields.usesOnlyInput(condition)
                && normalize(predicate.get(0), CorrelationScope.root())
                        .equals(normalize(condition, CorrelationScope.root()));
    }

    /** Converts a Calcite expression to normal form. */
    static Expr normalize(RexNode node, CorrelationScope scope) {
        return NormalForm.of(new RexToExpr(scope).convert(node));
    }
}
