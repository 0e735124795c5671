package org.tarndb.parser.ast.statement;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;

/** The clauses that declare partitioned tables and their partitions. */
public interface Partitioning {
    /** {@code PARTITION BY strategy (keys)}. */
    record By(Identifier strategy, List<CreateIndex.Key> keys, Position position) implements Node {}

    /** {@code PARTITION OF parent (...) bound}. The column options and constraints are expressed as actions. */
    record Of(QualifiedName parent, List<AlterTableAction> actions, Bound bound, Position position) implements Node {}

    /**
     * {@code DEFAULT}, or {@code FOR VALUES {IN (values) | FROM (values) TO (upper) | WITH (...)}}.
     *
     * @param modulus -1 unless the bound has {@code WITH}
     */
    record Bound(List<Expression> values, List<Expression> upper, int modulus, int remainder, Position position)
            implements Node {}
}
