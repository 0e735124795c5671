package org.tarndb.planner.analyzer;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.function.ResolvedCall;
import org.tarndb.planner.function.Routine;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.type.SqlType;

/** The binder's decisions about one node of a {@link ResolvedTree}. A field that does not apply keeps its default. */
public final class ResolvedNode {
    /** The plan of an expression, which has its base type. */
    public @Nullable Expr value;

    public DomainDef.@Nullable Use domain;

    /**
     * The type to which PostgreSQL converts an argument, an assigned value or an element of an IN list. It is
     * {@code unknown} for a parameter that takes the value as it is. The plan may omit the conversion.
     */
    public @Nullable ColumnDef target;

    /** The explicit form of a {@code *}, of a call or field in the other notation, or of the columns of an INSERT. */
    public @Nullable List<Expression> expansion;

    /** The call that a user-defined operator stands for. Stored SQL has the call, which can identify its overload. */
    public @Nullable FunctionCall operatorCall;

    /** The type of an untyped literal, or the named type of a row constructor. */
    public @Nullable SqlType literalType;

    /** The text with which a literal keeps its value. See {@link Coercer#fixLiterals}. */
    public @Nullable String fixedText;

    /** The built-in overload of an operator or of a function's name. */
    public @Nullable ResolvedCall call;

    /** The stored routine that a function's name denotes, with its actual types. */
    public @Nullable Routine routine;

    /** The table or view that a name denotes. */
    public @Nullable ObjectName relation;

    /** The field, assigned column or key that an identifier denotes, or the column of a listed select item. */
    public @Nullable ObjectAddress address;

    /** The WITH query that a FROM item reads. */
    public @Nullable Node commonTable;

    /** The FROM item of a column's name (a join for a USING column), of a whole row's name, or of a DML target. */
    public @Nullable TableReference source;

    /** Whether a name denotes a column of a query, rather than a whole row or a variable. */
    public boolean isColumn;

    /** Whether a name denotes a row in the scope of a query. */
    public boolean isRow;

    /** Whether the name of a FROM item denotes its only column instead of a row. */
    public boolean isScalar;

    /** Whether a select item only lists columns of an aliased join, which does not count as using them. */
    public boolean isListed;

    /** Whether a value of a row constructor contains a call on which the number of the query's rows may depend. */
    public boolean hasNonScalarCall;

    /** The index of the output that a sort or grouping key denotes by name or position, or -1. */
    public int output = -1;

    /** The outputs of a query, or the columns of a FROM item or a {@code *}. */
    public List<OutputColumn> columns = List.of();

    /** The sides that supply each column that a join merges, in the order of the columns. */
    public Map<String, List<TableReference>> merged = Map.of();

    /** The aggregate and GROUPING calls of a grouped query. */
    public @Nullable List<FunctionCall> aggregates;
}
