package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.modify.Recheck.Part;
import org.tarndb.planner.expr.AnyElement;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Subquery;
import org.tarndb.planner.optimizer.predicate.ImplicationProver;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * The derivation of a FROM row from table rows, which locking and {@link Recheck} need. It includes the subqueries and
 * views that a locking query has merged, whose own FROM columns are unnamed columns of the row. Not thread-safe.
 */
public final class JoinTree {
    /** The columns of one side of a join. {@code end} is exclusive. */
    public record Side(int start, int end) {
        private Side shift(int offset) {
            return new Side(start + offset, end + offset);
        }

        public boolean contains(int column) {
            return column >= start && column < end;
        }
    }

    /**
     * A FROM item to which locking clauses apply.
     *
     * @param table the table, or null for a subquery or view that locks its own rows
     * @param column the column with a table's encoded key, or any column of a subquery
     * @param rank the position of the first of the clauses in their query. Merged items follow all others.
     */
    record Lock(String alias, @Nullable TableDef table, int column, List<LockClause> clauses, int rank) {
        /** Returns the encoded key of a table's row, or the encoded row itself. */
        Expr encoded(boolean row) {
            return new ColumnRef(row ? column + 1 : column, SqlType.BYTEA, true);
        }
    }

    /**
     * A condition that rejects the row if it fails, unless it can set some sides to NULL instead.
     *
     * @param confined whether the condition is in or below an outer, semi or anti join, and so cannot be applied later
     */
    private record Condition(Expr test, List<Side> nullable, boolean confined) {}

    /** The value of an output of a merged subquery. {@code marker} is NULL if an outer join has found no row. */
    private record Definition(Expr value, Expr marker) {}

    /** The conditions, with those of a join before those of an enclosing one. */
    private final List<Condition> conditions = new ArrayList<>(1);

    private final Map<Integer, Definition> definitions = new HashMap<>();
    private final List<Lock> locks = new ArrayList<>();

    /** Whether a FROM item has a volatile condition that PostgreSQL would recheck, and that the tree lacks. */
    private boolean hasHiddenGuard;

    /** Records a volatile condition in a union, which only a restart of the statement evaluates again. */
    public void addHiddenGuard() {
        hasHiddenGuard = true;
    }

    /** Records a condition of WHERE or a join. An outer join lists the sides that it can extend with NULLs. */
    public void addCondition(Expr test, List<Side> nullable) {
        conditions.add(new Condition(test, nullable, false));
    }

    /** Records that an outer, semi or anti join encloses the conditions that have been added so far. */
    public void confineConditions() {
        conditions.replaceAll(
                condition -> condition.confined ? condition : new Condition(condition.test, condition.nullable, true));
    }

    /** Returns the conjuncts of the conditions, in {@linkplain #expand expanded} form. */
    public List<Expr> conjuncts(boolean onlyConfined) {
        return conditions.stream()
                .filter(condition -> condition.confined || !onlyConfined)
                .flatMap(condition -> Exprs.conjuncts(expand(condition.test)).stream())
                .toList();
    }

    /** Returns whether a condition of WHERE or a join is volatile. */
    public boolean hasVolatileCondition() {
        return Lists.anyMatch(conditions, condition -> Exprs.isVolatile(condition.test));
    }

    void addLock(Lock lock) {
        locks.add(lock);
    }

    /**
     * Adds the tree of one side of a join.
     *
     * @param shift converts an expression over the side's own row
     */
    void append(JoinTree tree, Side side, boolean nullExtended, UnaryOperator<Expr> shift) {
        if (tree.conditions.isEmpty() && tree.definitions.isEmpty() && tree.locks.isEmpty() && !tree.hasHiddenGuard) {
            return;
        }
        append(tree, side.start, nullExtended ? List.of(side) : List.of(), false, shift);
    }

    /**
     * Adds the tree of a subquery to that of its FROM item, whose row has the outputs, a marker and the subquery's row.
     */
    public void merge(JoinTree subquery, List<Expr> outputs, Expr marker) {
        int offset = outputs.size() + 1;
        UnaryOperator<Expr> shift = expr -> Exprs.remapColumns(expr, column -> column + offset);
        append(subquery, offset, List.of(), true, shift);
        for (int i = 0; i < outputs.size(); i++) {
            definitions.put(i, new Definition(shift.apply(outputs.get(i)), marker));
        }
    }

    private void append(JoinTree tree, int offset, List<Side> enclosing, boolean merged, UnaryOperator<Expr> shift) {
        hasHiddenGuard |= tree.hasHiddenGuard;
        for (Condition condition : tree.conditions) {
            Expr test = shift.apply(condition.test);
            conditions.add(
                    offset == 0 && enclosing.isEmpty() && test == condition.test
                            ? condition
                            : new Condition(
                                    test,
                                    condition.nullable.isEmpty()
                                            ? enclosing
                                            : Lists.map(condition.nullable, side -> side.shift(offset)),
                                    condition.confined));
        }
        tree.definitions.forEach((column, definition) -> definitions.put(
                column + offset, new Definition(shift.apply(definition.value), shift.apply(definition.marker))));
        for (Lock lock : merged ? tree.locksInOrder() : tree.locks) {
            int rank = merged ? Integer.MAX_VALUE : lock.rank;
            addLock(new Lock(lock.alias, lock.table, lock.column + offset, lock.clauses, rank));
        }
    }

    /** Rewrites all expressions, to replace the lateral references of merged subqueries with columns. */
    public void rewrite(UnaryOperator<Expr> rewrite) {
        conditions.replaceAll(
                condition -> new Condition(rewrite.apply(condition.test), condition.nullable, condition.confined));
        definitions.replaceAll(
                (column, definition) -> new Definition(rewrite.apply(definition.value), definition.marker));
    }

    private List<Lock> locksInOrder() {
        return locks.stream().sorted(Comparator.comparingInt(Lock::rank)).toList();
    }

    /** Returns the locks on tables, in the order in which PostgreSQL takes them. */
    List<Lock> lockedTables() {
        return locksInOrder().stream().filter(lock -> lock.table != null).toList();
    }

    /**
     * Removes from the outer joins each side whose NULL extension an enclosing condition rejects. Throws
     * FEATURE_NOT_SUPPORTED if a side that remains is locked.
     */
    void reduceOuterJoins() {
        List<Expr> required = new ArrayList<>();
        for (int i = conditions.size() - 1; i >= 0; i--) {
            Condition condition = conditions.get(i);
            List<Side> remaining = condition.nullable.stream()
                    .filter(side -> !isRejected(side, required))
                    .toList();
            for (Lock lock : locks) {
                if (remaining.stream().anyMatch(side -> side.contains(lock.column))) {
                    LockClause clause = lock.clauses.get(0);
                    throw StatementErrors.unsupported(
                                    "FOR " + clause.strength() + " on the nullable side of an outer join", clause)
                            .withHint("Use OF to list the tables to lock.");
                }
            }
            if (remaining.isEmpty()) {
                required.addAll(Exprs.conjuncts(condition.test));
            }
            // Rechecking a one-sided join as written has the same result, even if isRejected has guessed.
            if (condition.nullable.size() > 1) {
                conditions.set(i, new Condition(condition.test, remaining, condition.confined));
            }
        }
    }

    /** Returns whether a condition fails if a side is NULL. Subqueries, ANY and ALL are assumed to compare their inputs. */
    private boolean isRejected(Side side, List<Expr> conjuncts) {
        BitSet nulls = new BitSet();
        nulls.set(side.start, side.end);
        Predicate<Expr> isNull = expr -> expr instanceof ColumnRef column
                ? nulls.get(column.index())
                : (expr instanceof Subquery || expr instanceof AnyElement)
                        && columnsOf(expr).intersects(nulls);
        for (int known = -1; known != nulls.cardinality(); ) {
            known = nulls.cardinality();
            definitions.forEach((column, definition) -> {
                if (ImplicationProver.isStrict(definition.value, isNull)) {
                    nulls.set(column);
                }
            });
        }
        return conjuncts.stream().anyMatch(conjunct -> ImplicationProver.rejectsNull(conjunct, isNull));
    }

    private static BitSet columnsOf(Expr expr) {
        BitSet columns = new BitSet();
        Exprs.collectColumns(expr, columns);
        return columns;
    }

    /**
     * Creates the recheck of a projection of the row, adding the columns that it needs.
     *
     * @param isMerge whether the tree joins the source of MERGE with its target. Its last condition is then that of ON.
     */
    public Recheck recheck(int width, List<Recheck.LockedTable> tables, Projection outputs, boolean isMerge) {
        Predicate<Side> isLocked = side -> Lists.anyMatch(tables, table -> side.contains(table.firstColumn()));
        List<Recheck.Condition> tests = new ArrayList<>();
        boolean needsRestart = hasHiddenGuard;
        for (int i = 0; i < conditions.size(); i++) {
            Condition condition = conditions.get(i);
            Expr test = expand(condition.test);
            Part part = Part.JOIN;
            if (isMerge && i < conditions.size() - 1) { // The target's columns follow those of the source.
                part = columnsOf(test).length() > tables.get(0).firstColumn() ? Part.TARGET : Part.SOURCE;
            }
            Side side = isMerge || condition.nullable.isEmpty() ? new Side(0, 0) : condition.nullable.get(0);
            // A matched row has passed ON. As in PostgreSQL, a source on the nullable side is not rechecked.
            boolean passed = (isMerge ? part == Part.JOIN : condition.nullable.size() == 1)
                    || Lists.allMatch(condition.nullable, isLocked);
            needsRestart |= !passed && condition.nullable.size() > 1 && Subquery.isVolatileInRecheck(test);
            tests.add(new Recheck.Condition(test, part, side.start, side.end, passed));
        }
        return new Recheck(
                width, tables, tests, Lists.map(outputs.expressions(), this::expand), needsRestart, outputs::add);
    }

    /** Replaces the outputs of merged subqueries with their definitions. */
    public Expr expand(Expr expr) {
        if (definitions.isEmpty()) {
            return expr;
        }
        Expr expanded = Exprs.replaceColumns(expr, column -> {
            Definition definition = definitions.get(column.index());
            return definition == null ? column : RowScope.unlessNull(definition.marker, expand(definition.value));
        });
        BindContext.checkLimit(Exprs.size(expanded), BindContext.MAX_EXPANSION, "operations in a view column");
        return expanded;
    }
}
