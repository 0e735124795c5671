package org.tarndb.planner.optimizer.predicate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.NormalForm;
import org.tarndb.planner.function.SessionInfo;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TimeZones;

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

    /** The number of hidden fields (the encoded key and row) that follow the columns of a table. */
    private static final int HIDDEN_FIELDS = 2;

    private final List<SqlType> columns;
    private final Map<Expr, Integer> termsByExpression = new HashMap<>();
    private final Map<Integer, SqlType> types = new HashMap<>();
    /** For each term that is indexed only in another order, the term of such an index that has the same equality. */
    private final Map<Integer, Integer> equalityTerms = new HashMap<>();

    private final Map<Long, int[]> termsByIndex = new HashMap<>();
    private final Map<Long, List<Expr>> predicates = new HashMap<>();

    /** For each index that has any, the conditions under which a session computes the values that the index stores. */
    private final Map<Long, Predicate<SessionInfo>> requirements = new HashMap<>();

    private TableTerms(List<SqlType> columns) {
        this.columns = List.copyOf(columns);
    }

    /** Returns the terms of a relation with the specified column types and no indexes. */
    public static TableTerms ofColumns(List<SqlType> types) {
        return new TableTerms(types);
    }

    /** Returns the terms of a table, ignoring expression indexes and partial indexes. */
    public static TableTerms ofColumns(TableDef table) {
        return new TableTerms(table.columnTypes());
    }

    /** Returns the terms of a table. {@code binder} binds index expressions and predicates. */
    public static TableTerms of(TableDef table, Function<StoredSql, Expr> binder) {
        TableTerms result = ofColumns(table);
        for (IndexDef index : table.indexes()) {
            if (index.isActive()
                    && (index.shape().isComputed()
                            || Lists.anyMatch(index.columns(), part -> table.orderedColumn(part) < 0))) {
                result.add(table, index, binder.andThen(expr -> result.addRequirements(index, expr)));
            }
        }
        return result;
    }

    /** Records that an index converts text in the default style, and gives zone abbreviations their usual meaning. */
    private Expr addRequirements(IndexDef index, Expr expr) {
        Exprs.forEach(expr, part -> {
            if (part instanceof CastExpr cast
                    && Casts.dependsOnStyle(cast.operand().type(), cast.type())) {
                for (SqlType type : List.of(cast.operand().type(), cast.type())) {
                    requirements.merge(index.id(), session -> !session.style().affects(type), Predicate::and);
                }
            } else if (part instanceof Call call && call.zoneArgument() != null) {
                Expr zone = call.zoneArgument();
                requirements.merge(index.id(), session -> hasUsualMeaning(zone, session), Predicate::and);
            }
        });
        return expr;
    }

    private static boolean hasUsualMeaning(Expr zone, SessionInfo session) {
        Set<String> redefined = TimeZones.redefinedBy(session.zone());
        return zone instanceof Literal literal
                ? !redefined.contains(String.valueOf(literal.value()).toLowerCase(Locale.ROOT))
                : redefined.isEmpty();
    }

    /** Returns these terms without the indexes whose requirement on the session is not met. */
    public TableTerms usable(Predicate<Predicate<SessionInfo>> isMet) {
        if (requirements.isEmpty() || requirements.values().stream().allMatch(isMet)) {
            return this;
        }
        TableTerms result = new TableTerms(columns);
        result.termsByExpression.putAll(termsByExpression);
        result.types.putAll(types);
        result.equalityTerms.putAll(equalityTerms);
        result.termsByIndex.putAll(termsByIndex);
        result.predicates.putAll(predicates);
        requirements.forEach((index, requirement) -> {
            if (!isMet.test(requirement)) {
                result.termsByIndex.remove(index);
                result.predicates.remove(index);
            }
        });
        return result;
    }

    private void add(TableDef table, IndexDef index, Function<StoredSql, Expr> binder) {
        IndexEntries entries = table.entries(index);
        if (entries.isOutdated()) {
            return;
        }
        int[] partTerms = new int[index.columns().size()];
        for (int part = 0; part < partTerms.length; part++) {
            IndexColumn column = index.columns().get(part);
            SqlType type = entries.type(part);
            SqlType keyType =
                    entries.isInverted() ? type : entries.codec().part(part).type();
            Expr value =
                    column.sql() == null ? new ColumnRef(column.ordinal(), type, true) : binder.apply(column.sql());
            int own = column.sql() == null ? column.ordinal() : register(value, type);
            partTerms[part] = Collation.haveSameOrder(type, keyType)
                    ? own
                    : register(new CastExpr(value, Collation.of(keyType).applyTo(value.type())), keyType);
            if (partTerms[part] != own
                    && Collation.of(keyType).hasEqualityOf(Collation.of(type))
                    && !isOrderedBy(table, own)) {
                equalityTerms.putIfAbsent(own, partTerms[part]);
            }
        }
        termsByIndex.put(index.id(), partTerms);
        StoredSql sql = index.shape().condition();
        Expr predicate = sql == null ? Literal.TRUE : binder.apply(sql);
        if (!Exprs.dependsOnSession(predicate)) {
            predicates.put(index.id(), Exprs.conjuncts(predicate));
        }
    }

    private static boolean isOrderedBy(TableDef table, int term) {
        return table.primaryKey().contains(term)
                || Lists.anyMatch(
                        table.indexes(),
                        index -> Lists.anyMatch(index.columns(), part -> table.orderedColumn(part) == term));
    }

    /**
     * Assigns a number to an indexed expression. Returns {@link #NONE} if a query could compute a different value than
     * the index stores, because of the session time zone or a type conversion.
     */
    private int register(Expr expression, SqlType keyType) {
        Expr expr = normalize(expression);
        if (Exprs.dependsOnSession(expr)
                || !isStoredUnchanged(Collation.of(keyType).applyTo(expression.type()), keyType)) {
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
    public int term(Expr node) {
        if (node instanceof ColumnRef column) {
            return column.index();
        }
        if (termsByExpression.isEmpty() || !Exprs.usesColumns(node)) {
            return NONE;
        }
        return termsByExpression.getOrDefault(normalize(node), NONE);
    }

    /** Returns a normal form in which only the order of the outermost collation remains, and not its name. */
    private static Expr normalize(Expr expr) {
        Expr value = expr;
        while (value instanceof CastExpr cast && cast.isCollation()) {
            value = cast.operand();
        }
        Expr normal = NormalForm.of(value);
        return Collation.haveSameOrder(value.type(), expr.type())
                ? normal
                : new CastExpr(normal, expr.type().orderType());
    }

    /** Returns the term in which to search for a value of another. */
    int equalityTerm(int term) {
        return equalityTerms.isEmpty() ? term : equalityTerms.getOrDefault(term, term);
    }

    public boolean hasExpressions() {
        return !termsByExpression.isEmpty();
    }

    /** Returns whether no usable index has an expression, a predicate or its own collation. */
    public boolean isPlain() {
        return termsByExpression.isEmpty() && termsByIndex.isEmpty();
    }

    /** Returns the normal forms of the indexed expressions. */
    public Set<Expr> expressions() {
        return Collections.unmodifiableSet(termsByExpression.keySet());
    }

    /** Returns the term number of an index key part. */
    public int term(IndexDef index, int part) {
        int[] partTerms = termsByIndex.isEmpty() ? null : termsByIndex.get(index.id());
        return partTerms == null ? index.columns().get(part).orderedColumn(columns::get) : partTerms[part];
    }

    /** Returns the key columns of an index's entries, which end with the primary key. {@code index} may be null. */
    public static List<IndexColumn> entryColumns(TableDef table, @Nullable IndexDef index) {
        List<IndexColumn> key = table.hasPrimaryKey() ? table.primaryKeyIndex().columns() : List.of();
        return index == null ? key : Lists.concat(index.columns(), key);
    }

    /** Returns the term number of each of the {@link #entryColumns}. */
    public List<Integer> entryTerms(TableDef table, @Nullable IndexDef index) {
        if (index == null) {
            return table.primaryKey();
        }
        List<Integer> key =
                new ArrayList<>(index.columns().size() + table.primaryKey().size());
        for (int part = 0; part < index.columns().size(); part++) {
            key.add(term(index, part));
        }
        for (int i = 0; i < table.primaryKey().size(); i++) {
            key.add(table.primaryKey().get(i));
        }
        return key;
    }

    public SqlType type(int term) {
        if (term < columns.size()) {
            return columns.get(term);
        }
        return types.getOrDefault(term, SqlType.BYTEA); // The hidden fields are BYTEA.
    }

    /**
     * Returns the conjuncts of a partial index predicate. Returns an empty list if the index is not partial, and null
     * if the predicate is unavailable or depends on the session.
     */
    public @Nullable List<Expr> predicate(IndexDef index) {
        List<Expr> existing = predicates.get(index.id());
        return existing == null && index.shape().predicate() == null ? List.of() : existing;
    }
}
