package org.tarndb.parser.ast.query;

import java.util.List;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.expression.Expression;

/** An element of a GROUP BY clause. */
public sealed interface GroupingElement extends Node {

    /**
     * A single expression, a list {@code (a, b)}, or the empty set {@code ()}. A select-list position is a numeric
     * literal.
     */
    record GroupingSet(List<Expression> expressions, Position position) implements GroupingElement {
        public GroupingSet {
            expressions = List.copyOf(expressions);
        }
    }

    /** {@code ROLLUP (a, (b, c))}. */
    record Rollup(List<GroupingSet> sets, Position position) implements GroupingElement {
        public Rollup {
            sets = List.copyOf(sets);
        }
    }

    /** {@code CUBE (a, (b, c))}. */
    record Cube(List<GroupingSet> sets, Position position) implements GroupingElement {
        public Cube {
            sets = List.copyOf(sets);
        }
    }

    /** {@code GROUPING SETS (...)}. */
    record GroupingSets(List<GroupingElement> elements, Position position) implements GroupingElement {
        public GroupingSets {
            elements = List.copyOf(elements);
        }
    }
}
