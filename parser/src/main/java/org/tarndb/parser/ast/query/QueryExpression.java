package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/**
 * A query with at least one clause that applies to its whole result: WITH, ORDER BY, a row limit or a locking clause.
 * The parser combines the clauses inside and outside parentheses, so the body is not another {@code QueryExpression}.
 */
public record QueryExpression(
        @Nullable With with,
        Query body,
        List<SortItem> orderBy,
        @Nullable RowLimit limit,
        List<LockClause> locks,
        Position position)
        implements Query {
    public QueryExpression {
        orderBy = List.copyOf(orderBy);
        locks = List.copyOf(locks);
    }

    @Override
    public <R extends @Nullable Object> R accept(QueryVisitor<R> visitor) {
        return visitor.visitQueryExpression(this);
    }

    /** {@code WITH [RECURSIVE] ...}. */
    public record With(boolean recursive, List<CommonTable> tables, Position position) implements Node {
        public With {
            tables = List.copyOf(tables);
        }
    }

    /** A common table expression: {@code name [(columns)] AS [[NOT] MATERIALIZED] (query)}. */
    public record CommonTable(
            Identifier name,
            List<Identifier> columns,
            @Nullable Boolean materialized,
            Query query,
            @Nullable Search search,
            @Nullable Cycle cycle,
            Position position)
            implements Node {
        public CommonTable {
            columns = List.copyOf(columns);
        }
    }

    /** {@code SEARCH {DEPTH | BREADTH} FIRST BY columns SET sequence}. */
    public record Search(boolean depthFirst, List<Identifier> columns, Identifier sequence, Position position)
            implements Node {
        public Search {
            columns = List.copyOf(columns);
        }
    }

    /**
     * {@code CYCLE columns SET mark [TO value DEFAULT value] USING path}.
     *
     * @param values the marks of a row with and without a cycle, or an empty list for true and false
     */
    public record Cycle(
            List<Identifier> columns, Identifier mark, List<Expression> values, Identifier path, Position position)
            implements Node {
        public Cycle {
            columns = List.copyOf(columns);
            values = List.copyOf(values);
        }
    }

    /**
     * The LIMIT, OFFSET and FETCH FIRST clauses.
     *
     * @param count the maximum number of rows, or null if there is only an offset; LIMIT ALL is LIMIT NULL
     * @param withTies whether to include rows that sort equal to the last row
     */
    public record RowLimit(
            @Nullable Expression offset, @Nullable Expression count, boolean withTies, Position position)
            implements Node {}
}
