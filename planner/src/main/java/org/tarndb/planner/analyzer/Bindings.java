package org.tarndb.planner.analyzer;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.planner.expr.Expr;

/**
 * What the analyzer found for the nodes of a syntax tree, by identity.
 *
 * @param columns the outputs of each query and the columns of each FROM item
 * @param sources the FROM item of each column name, or null for a column that a full join merges
 */
public record Bindings(
        Map<Expression, Expr> expressions,
        Map<Node, List<OutputColumn>> columns,
        Map<QualifiedName, @Nullable TableReference> sources) {
    public Bindings() {
        this(new IdentityHashMap<>(), new IdentityHashMap<>(), new IdentityHashMap<>());
    }
}
