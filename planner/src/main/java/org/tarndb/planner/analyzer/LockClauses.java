package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.JsonTable;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.LockClause.WaitPolicy;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.exec.modify.LockRows;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.lock.LockMode;

/** The resolution of the locking clauses, such as FOR UPDATE. Only base tables can be locked. */
public final class LockClauses {
    /** The wait policies, strictest first. PostgreSQL also prefers NOWAIT to SKIP LOCKED. */
    private static final List<WaitPolicy> STRICTNESS =
            List.of(WaitPolicy.NOWAIT, WaitPolicy.SKIP_LOCKED, WaitPolicy.WAIT, WaitPolicy.UNSPECIFIED);

    private LockClauses() {}

    /**
     * Returns the tables to lock, in clause order and then in FROM order, or null if there are none.
     *
     * @param input the input of the locking node, to which this method adds columns of {@code row}
     */
    public static LockRows.@Nullable Locks resolve(
            List<LockClause> clauses, RowScope row, BindContext context, Projection input) {
        Map<Relation, List<LockClause>> byTable = new LinkedHashMap<>();
        for (LockClause clause : clauses) {
            context.recordLocking();
            for (Relation relation : relations(clause, row)) {
                byTable.computeIfAbsent(relation, unused -> new ArrayList<>()).add(clause);
            }
        }
        if (byTable.isEmpty()) {
            return null;
        }
        List<LockRows.Target> targets = new ArrayList<>();
        ExpressionBinder binder = new ExpressionBinder(context, new RowScope(), "WAIT");
        byTable.forEach((relation, locks) -> {
            LockClause strictest =
                    Collections.min(locks, Comparator.comparingInt(lock -> STRICTNESS.indexOf(lock.policy())));
            LockClause.Strength strength = Collections.max(locks, Comparator.comparing(LockClause::strength))
                    .strength();
            Expression seconds = strictest.waitSeconds();
            context.privileges().add(table(relation, strictest), Privilege.UPDATE);
            targets.add(new LockRows.Target(
                    Objects.requireNonNull(relation.name()),
                    switch (strength) {
                        case KEY_SHARE -> LockMode.FOR_KEY_SHARE;
                        case SHARE -> LockMode.FOR_SHARE;
                        case NO_KEY_UPDATE -> LockMode.FOR_NO_KEY_UPDATE;
                        case UPDATE -> LockMode.FOR_UPDATE;
                    },
                    strictest.policy(),
                    seconds == null ? null : ExprCompiler.compile(binder.bind(seconds, SqlType.DOUBLE))));
        });
        return new LockRows.Locks(targets, row.recheck(List.copyOf(byTable.keySet()), input, true));
    }

    /** Throws FEATURE_NOT_SUPPORTED, naming a construct whose rows are not table rows, if there is a locking clause. */
    public static void rejectWith(List<LockClause> clauses, String construct) {
        if (!clauses.isEmpty()) {
            throw StatementErrors.unsupported(
                    "FOR " + clauses.get(0).strength() + " with " + construct, clauses.get(0));
        }
    }

    static List<Relation> relations(LockClause clause, RowScope row) {
        if (clause.tables().isEmpty()) {
            return row.relations().stream()
                    .filter(relation -> !(relation.source() instanceof JsonTable))
                    .filter(relation -> !(relation.source() instanceof TableFunction function)
                            || SnapshotArguments.isSnapshot(function))
                    .toList();
        }
        List<Relation> relations = new ArrayList<>();
        for (QualifiedName name : clause.tables()) {
            Relation relation = name.isSimple() ? row.relation(name) : null;
            if (relation == null) {
                throw errorAt(
                                name,
                                ErrorCode.UNDEFINED_TABLE,
                                "table \"" + name + "\" in locking clause not found in FROM clause")
                        .withHint("Use the unqualified name or alias that the table has in FROM.");
            }
            relations.add(relation);
        }
        return relations;
    }

    private static TableDef table(Relation relation, LockClause clause) {
        Node source = Objects.requireNonNull(relation.source());
        if (Catalog.INFORMATION_SCHEMA.equals(relation.schema())) {
            throw errorAt(
                    source, ErrorCode.WRONG_OBJECT_TYPE, "cannot lock rows in system view \"" + relation.name() + "\"");
        }
        if (relation.table() == null) {
            throw StatementErrors.unsupported("FOR " + clause.strength() + " of a subquery, view or function", source)
                    .withHint("Use OF to list the tables to lock.");
        }
        if (relation.table().query() != null) {
            throw errorAt(
                    source,
                    ErrorCode.WRONG_OBJECT_TYPE,
                    "cannot lock rows in " + relation.table().describe());
        }
        if (source instanceof NamedTable named && named.asOf() != null) {
            throw StatementErrors.unsupported("FOR " + clause.strength() + " of a table AS OF an earlier time", source);
        }
        return relation.table();
    }
}
