package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** An item of a select list or a RETURNING clause. */
public sealed interface SelectItem extends Node {

    /** {@code *} or {@code t.*}. */
    record AllColumns(@Nullable QualifiedName qualifier, Position position) implements SelectItem {}

    /** {@code expression [AS alias]}. */
    record SelectExpression(Expression expression, @Nullable Identifier alias, Position position)
            implements SelectItem {}
}
