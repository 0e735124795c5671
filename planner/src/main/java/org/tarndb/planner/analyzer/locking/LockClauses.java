package org.tarndb.planner.analyzer.locking;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.LockClause;
import org.tarndb.parser.ast.query.LockClause.Strength;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.txn.lock.LockMode;

/**
 * Resolver for the FOR UPDATE and FOR SHARE clauses of a query. Only base tables can be locked, and each result row
 * must correspond to a single row of each locked table.
 */
public final class LockClauses {
    private final QueryExpression query;
    private final String schema;
    private final Catalog catalog;
    private final List<LockedTable> tables = new ArrayList<>();

    private LockClauses(QueryExpression query, String schema, Catalog catalog) {
        this.query = query;
        this.schema = schema;
        this.catalog = catalog;
    }

    /**
     * Returns the tables to lock, in clause order and then in FROM order.
     *
     * @param query a query with at least one locking clause
     * @param schema the schema for unqualified names
     * @throws TarnException FEATURE_NOT_SUPPORTED if the query cannot lock rows; UNDEFINED_TABLE, UNDEFINED_SCHEMA or
     *     WRONG_OBJECT_TYPE if a name does not refer to a base table
     */
    public static List<LockedTable> resolve(QueryExpression query, String schema, Catalog catalog) {
        LockClauses clauses = new LockClauses(query, schema, catalog);
        clauses.add(clauses.requireLockableSelect());
        return List.copyOf(clauses.tables);
    }

    /** Creates the error for a SQL construct that cannot be combined with a locking clause. */
    public static TarnException unsupportedWith(QueryExpression query, String construct) {
        LockClause first = query.locks().get(0);
        return StatementErrors.unsupported("FOR " + first.strength() + " with " + construct, first);
    }

    private Select requireLockableSelect() {
        if (!(query.body() instanceof Select select)) {
            throw unsupportedWith(query, "UNION, INTERSECT, EXCEPT, VALUES or TABLE");
        }
        String unsupportedConstruct = unsupportedConstruct(select);
        if (unsupportedConstruct != null) {
            throw unsupportedWith(query, unsupportedConstruct);
        }
        return select;
    }

    private @Nullable String unsupportedConstruct(Select select) {
        if (select.distinct()) {
            return "DISTINCT";
        }
        if (select.groupBy() != null || select.having() != null) {
            return "GROUP BY or HAVING";
        }
        if (!select.windows().isEmpty() || select.qualify() != null) {
            return "window functions";
        }
        if (select.from().isEmpty()) {
            return "no table in FROM";
        }
        return query.limit() != null && query.limit().withTies() ? "WITH TIES" : null;
    }

    private void add(Select select) {
        List<TableReference> leaves = new ArrayList<>();
        select.from().forEach(reference -> collect(reference, leaves));
        for (LockClause clause : query.locks()) {
            if (clause.tables().isEmpty()) {
                leaves.forEach(leaf -> add(leaf, clause));
            }
            for (QualifiedName name : clause.tables()) {
                add(find(name, leaves), clause);
            }
        }
    }

    private static void collect(TableReference reference, List<TableReference> leaves) {
        if (reference instanceof Join join) {
            collect(join.left(), leaves);
            collect(join.right(), leaves);
        } else {
            leaves.add(reference);
        }
    }

    private static TableReference find(QualifiedName name, List<TableReference> leaves) {
        for (TableReference leaf : leaves) {
            if (name.isSimple() && name.last().text().equals(aliasOf(leaf))) {
                return leaf;
            }
        }
        throw errorAt(
                        name,
                        ErrorCode.UNDEFINED_TABLE,
                        "table \"" + name + "\" in locking clause not found in FROM clause")
                .withHint("Use the unqualified name or alias that the table has in FROM.");
    }

    private static @Nullable String aliasOf(TableReference leaf) {
        if (leaf instanceof NamedTable table) {
            return nameOf(table);
        }
        if (leaf instanceof TableFunction function) {
            return function.alias() == null
                    ? function.name().last().text()
                    : function.alias().name().text();
        }
        return leaf instanceof DerivedTable derived && derived.alias() != null
                ? derived.alias().name().text()
                : null;
    }

    static String nameOf(NamedTable table) {
        return table.alias() == null
                ? table.name().last().text()
                : table.alias().name().text();
    }

    private void add(TableReference leaf, LockClause clause) {
        LockMode mode = clause.strength() == Strength.UPDATE ? LockMode.EXCLUSIVE : LockMode.SHARED;
        RowWaitPolicy wait = RowWaitPolicy.of(clause);
        for (int i = 0; i < tables.size(); i++) {
            if (tables.get(i).reference() == leaf) {
                tables.set(i, tables.get(i).merge(mode, wait));
                return;
            }
        }
        if (!(leaf instanceof NamedTable named) || isCommonTable(query, named)) {
            throw StatementErrors.unsupported("FOR " + clause.strength() + " of a subquery, view or function", leaf)
                    .withHint("Use OF to list the tables to lock.");
        }
        if (named.asOf() != null) {
            throw StatementErrors.unsupported("FOR " + clause.strength() + " of a table AS OF an earlier time", named);
        }
        tables.add(new LockedTable(named, table(named), mode, wait));
    }

    /** Returns whether the table name refers to a common table expression of the query. */
    public static boolean isCommonTable(QueryExpression query, NamedTable table) {
        return query.with() != null
                && table.name().isSimple()
                && query.with().tables().stream()
                        .anyMatch(common -> common.name().sameName(table.name().last()));
    }

    private TableDef table(NamedTable named) {
        TableDef table = ObjectNames.find(named.name(), schema, catalog);
        if (table == null) {
            throw errorAt(
                    named, ErrorCode.WRONG_OBJECT_TYPE, "cannot lock rows in system view \"" + named.name() + "\"");
        }
        return table;
    }
}
