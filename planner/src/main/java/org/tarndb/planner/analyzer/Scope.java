package org.tarndb.planner.analyzer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.Expr;

/** The names and constructs that an expression may use. */
public interface Scope {
    /** Returns the FROM items of the innermost query. */
    RowScope row();
    /** Returns a column, or null if neither it nor its qualifier is in scope. */
    @Nullable
    OutputColumn column(QualifiedName name);

    /** Returns the columns of a FROM item, or all columns for a null name. Returns null if there is no such item. */
    @Nullable
    List<OutputColumn> columns(@Nullable QualifiedName relation);

    /** Returns the current row of a FROM item as one value, or null if there is no such item. */
    @Nullable
    OutputColumn wholeRow(QualifiedName relation);

    /** Analyzes a subquery. Returns null if subqueries are not allowed. */
    default @Nullable BoundSubquery subquery(Query query) {
        return null;
    }

    /** Binds a call of a function that is not scalar. Returns null if such a call is not allowed. */
    default @Nullable Expr call(FunctionCall call, CallKind kind) {
        return null;
    }

    /** An analyzed subquery, which can be turned into an expression once. */
    interface BoundSubquery {
        List<ResultColumn> columns();

        Expr scalar();

        Expr exists();

        Expr array();

        /** Returns an array of all rows as row values. */
        Expr rows();

        /** Returns ANY of a test whose columns are the operands, followed by the subquery's columns. */
        Expr any(List<Expr> operands, Expr test);

        /** Returns the only row as a row value, or NULL if there is no row. */
        Expr row();
    }
}
