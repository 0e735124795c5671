package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.LockClause.WaitPolicy;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.planner.analyzer.JoinTree.Lock;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockMode;

/**
 * The locking clauses, such as FOR UPDATE, that apply to one query: its own, and those that enclosing queries apply to
 * it. A clause locks the tables of a FROM clause and, recursively, those of its subqueries and views. As in PostgreSQL,
 * a subquery that only joins, filters and projects rows is merged into the {@link JoinTree} of the enclosing query,
 * which locks and rechecks the rows. Any other subquery does so itself. Not thread-safe.
 */
public final class LockClauses {
    /** The wait policies, strictest first. PostgreSQL also prefers NOWAIT to SKIP LOCKED. */
    private static final List<WaitPolicy> STRICTNESS =
            List.of(WaitPolicy.NOWAIT, WaitPolicy.SKIP_LOCKED, WaitPolicy.WAIT, WaitPolicy.UNSPECIFIED);

    /** A clause as it applies to one item, or to all items if the name is null. */
    private record Request(LockClause clause, @Nullable QualifiedName name) {}

    /** The condition under which a simple subquery is merged into the enclosing query. */
    private enum Merging {
        NEVER,
        /** Only if it has a volatile condition, which a recheck must test even for an unchanged row. */
        IF_VOLATILE,
        ALWAYS
    }

    private final List<Request> requests;

    /** The requests whose name has matched an item. An aliased join shares them with its query. */
    private final Set<Request> matched;

    private final Merging merging;
    private final boolean inView;
    private boolean hasLockedItem;
    private BiPredicate<JoinTree, List<Expr>> mergeTest = (tree, outputs) -> true;

    private LockClauses(List<Request> requests, Set<Request> matched, Merging merging, boolean inView) {
        this.requests = requests;
        this.matched = matched;
        this.merging = merging;
        this.inView = inView;
    }

    /** Returns the clauses of a query that no enclosing query locks. */
    public static LockClauses none() {
        return new LockClauses(List.of(), Set.of(), Merging.NEVER, false);
    }

    /** Returns the clauses of the source of UPDATE, DELETE or MERGE, which locks the target's rows itself. */
    public static LockClauses forModification() {
        return new LockClauses(List.of(), Set.of(), Merging.IF_VOLATILE, false);
    }

    /** Adds the query's own clauses to those of the enclosing queries. */
    public LockClauses with(List<LockClause> own) {
        if (own.isEmpty()) {
            return this;
        }
        List<Request> all = new ArrayList<>();
        for (LockClause clause : own) {
            if (clause.tables().isEmpty()) {
                all.add(new Request(clause, null));
            }
            for (QualifiedName name : clause.tables()) {
                if (!name.isSimple()) {
                    throw errorAt(
                            name,
                            ErrorCode.SYNTAX_ERROR,
                            "FOR " + clause.strength() + " must specify unqualified relation names");
                }
                all.add(new Request(clause, name));
            }
        }
        all.addAll(requests);
        return new LockClauses(all, Collections.newSetFromMap(new IdentityHashMap<>()), Merging.NEVER, inView);
    }

    public boolean isEmpty() {
        return requests.isEmpty();
    }

    /** Returns whether the enclosing query wants to merge this one, if it is simple enough. */
    public boolean isMergeable(JoinTree tree, List<Expr> outputs) {
        boolean wanted = merging == Merging.ALWAYS || (merging == Merging.IF_VOLATILE && tree.hasVolatileCondition());
        return wanted && outputs.stream().noneMatch(Exprs::isVolatile) && mergeTest.test(tree, outputs);
    }

    /** Allows merging only if the query's join tree and outputs pass a test. */
    public void mergeOnlyIf(BiPredicate<JoinTree, List<Expr>> test) {
        mergeTest = test;
    }

    /** Returns the requests for the next FROM item. A name denotes only the first item that has it. */
    private List<Request> take(@Nullable String item) {
        List<Request> taken = new ArrayList<>();
        for (Request request : requests) {
            if (request.name == null || (request.name.last().text().equals(item) && matched.add(request))) {
                taken.add(request);
            }
        }
        return taken;
    }

    /** Skips an item that has no table rows. Throws FEATURE_NOT_SUPPORTED if a clause names it. */
    public void skip(@Nullable String item, String kind) {
        for (Request request : take(item)) {
            if (request.name != null) {
                throw StatementErrors.unsupported("FOR " + request.clause.strength() + " of " + kind, request.name);
            }
        }
    }

    /** Throws an error if a clause applies to an item whose rows cannot be locked. */
    public void reject(String item, ErrorCode code, String description) {
        List<Request> taken = take(item);
        if (!taken.isEmpty()) {
            throw errorAt(taken.get(0).clause, code, "cannot lock rows in " + description);
        }
    }

    /** Applies the clauses to the scope of a table or materialized view, and returns whether its rows are locked. */
    public boolean lockTable(RowScope row, BindContext context, @Nullable RowPolicies policies) {
        if (isEmpty()) {
            return false;
        }
        Relation item = row.relations().get(0);
        TableDef table = Objects.requireNonNull(item.table());
        String name = Objects.requireNonNull(item.name());
        if (table.query() != null) {
            reject(name, ErrorCode.WRONG_OBJECT_TYPE, table.describe());
        } else if (item.source() instanceof NamedTable named && named.asOf() != null) {
            reject(name, ErrorCode.FEATURE_NOT_SUPPORTED, "a table AS OF an earlier time");
        }
        List<Request> taken = take(name);
        if (!taken.isEmpty()) {
            hasLockedItem = true;
            context.privileges().add(table, Privilege.UPDATE, List.of(), policies);
            row.joinTree()
                    .addLock(new Lock(name, table, item.width(), clausesOf(taken), requests.indexOf(taken.get(0))));
        }
        return !taken.isEmpty();
    }

    private static List<LockClause> clausesOf(List<Request> requests) {
        return Lists.map(requests, Request::clause);
    }

    /** Returns the clauses for a subquery. Even an unlocked one is merged, because it may refer to a locked row. */
    public LockClauses forSubquery(@Nullable String item) {
        return inherit(take(item), isEmpty() ? merging : Merging.ALWAYS, inView);
    }

    /** Returns the clauses for the query of a view. */
    public LockClauses forView(String item, ViewDef view, BindContext context) {
        List<Request> taken = take(item);
        if (!taken.isEmpty()) {
            context.privileges().add(view, Privilege.UPDATE);
        }
        if (view.isSecurityBarrier() || (isEmpty() && merging == Merging.NEVER)) {
            return inherit(taken, Merging.NEVER, true);
        }
        return inherit(taken, taken.isEmpty() ? Merging.IF_VOLATILE : Merging.ALWAYS, true);
    }

    /** Returns the clauses for a join whose alias hides its items from everything but OF. */
    public LockClauses forAliasedJoin() {
        hasLockedItem = true;
        return new LockClauses(requests, matched, isEmpty() ? merging : Merging.ALWAYS, inView);
    }

    private LockClauses inherit(List<Request> taken, Merging inner, boolean belowView) {
        hasLockedItem |= !taken.isEmpty();
        List<Request> inherited =
                taken.stream().map(request -> new Request(request.clause, null)).toList();
        return new LockClauses(inherited, Set.of(), inner, belowView);
    }

    /** Records in the scope of this query's FROM item that the query has not been merged. */
    public void markUnmerged(RowScope item) {
        if (!isEmpty()) {
            item.joinTree().addLock(new Lock("", null, 0, clausesOf(requests), 0));
        }
    }

    /**
     * Throws FEATURE_NOT_SUPPORTED, naming a construct whose rows are not table rows, if a clause applies. Like
     * PostgreSQL, it accepts a view in whose FROM clause there is nothing to lock.
     */
    public void rejectWith(String construct) {
        if (!inView || hasLockedItem) {
            rejectWith(clausesOf(requests), construct);
        }
    }

    /** Throws FEATURE_NOT_SUPPORTED, naming a construct whose rows are not table rows, if there is a locking clause. */
    public static void rejectWith(List<LockClause> clauses, String construct) {
        if (!clauses.isEmpty()) {
            throw StatementErrors.unsupported(
                    "FOR " + clauses.get(0).strength() + " with " + construct, clauses.get(0));
        }
    }

    /**
     * Returns the locks of a query that is not merged, or null if it has no tables to lock.
     *
     * @param input the input of the locking node, to which this method adds columns of {@code row}
     */
    public LockRows.@Nullable Locks resolve(RowScope row, BindContext context, Projection input) {
        if (isEmpty()) {
            return null;
        }
        for (Request request : requests) {
            if (request.name != null && !matched.contains(request)) {
                throw errorAt(
                                request.name,
                                ErrorCode.UNDEFINED_TABLE,
                                "table \"" + request.name + "\" in locking clause not found in FROM clause")
                        .withHint("Use the name or alias that the table has in FROM.");
            }
        }
        row.joinTree().reduceOuterJoins();
        List<LockRows.Target> targets = new ArrayList<>();
        List<Recheck.LockedTable> tables = new ArrayList<>();
        for (Lock lock : row.joinTree().lockedTables()) {
            TableDef table = Objects.requireNonNull(lock.table());
            targets.add(target(lock, context));
            tables.add(new Recheck.LockedTable(
                    table,
                    lock.column() - table.columns().size(),
                    input.add(lock.encoded(false)),
                    input.add(lock.encoded(true))));
        }
        if (targets.isEmpty()) {
            return null;
        }
        context.recordLocking();
        return new LockRows.Locks(targets, row.joinTree().recheck(row.width(), tables, input, false));
    }

    private static LockRows.Target target(Lock lock, BindContext context) {
        LockClause strictest =
                Collections.min(lock.clauses(), Comparator.comparingInt(clause -> STRICTNESS.indexOf(clause.policy())));
        LockClause strongest = Collections.max(lock.clauses(), Comparator.comparing(LockClause::strength));
        Expression seconds = strictest.waitSeconds();
        return new LockRows.Target(
                lock.alias(),
                switch (strongest.strength()) {
                    case KEY_SHARE -> LockMode.FOR_KEY_SHARE;
                    case SHARE -> LockMode.FOR_SHARE;
                    case NO_KEY_UPDATE -> LockMode.FOR_NO_KEY_UPDATE;
                    case UPDATE -> LockMode.FOR_UPDATE;
                },
                strictest.policy(),
                seconds == null
                        ? null
                        : ExprCompiler.compile(
                                new ExpressionBinder(context, new RowScope(), "WAIT").bind(seconds, SqlType.DOUBLE)));
    }
}
