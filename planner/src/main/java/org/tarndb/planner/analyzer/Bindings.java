package org.tarndb.planner.analyzer;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;

/**
 * What the analyzer found for the nodes of a syntax tree, by identity.
 *
 * @param columns the outputs of each query, and the columns of each FROM item and {@code *}
 * @param sources the FROM item of each column name, which is a join for a USING column
 * @param parameters the parameter that receives each argument of a routine, with its polymorphic type resolved
 * @param commonTables the definition that each reference to a WITH query denotes
 * @param scalarFunctions the FROM items whose name denotes their only column instead of a row
 * @param aggregates the aggregate and GROUPING calls of each grouped query
 */
public record Bindings(
        Map<Expression, Expr> expressions,
        Map<Node, List<OutputColumn>> columns,
        Map<QualifiedName, @Nullable TableReference> sources,
        Map<Expression, ColumnDef> parameters,
        Map<TableReference, Node> commonTables,
        Set<TableReference> scalarFunctions,
        Map<Select, List<FunctionCall>> aggregates) {
    public Bindings() {
        this(
                new IdentityHashMap<>(),
                new IdentityHashMap<>(),
                new IdentityHashMap<>(),
                new IdentityHashMap<>(),
                new IdentityHashMap<>(),
                Collections.newSetFromMap(new IdentityHashMap<>()),
                new IdentityHashMap<>());
    }

    public List<OutputColumn> columnsOf(Node node) {
        return columns.getOrDefault(node, List.of());
    }
}
