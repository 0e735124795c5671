package org.tarndb.parser.ast.query;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/**
 * A reference to a table or view by name, with an optional AS OF clause.
 *
 * @param only whether ONLY precedes the name, which excludes the rows of partitions
 */
public record NamedTable(
        QualifiedName name,
        boolean only,
        @Nullable AsOf asOf,
        @Nullable TableAlias alias,
        Position position) implements TableReference {

    public NamedTable(QualifiedName name, @Nullable AsOf asOf, @Nullable TableAlias alias, Position position) {
        this(name, false, asOf, alias, position);
    }

    @Override
    public <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor) {
        return visitor.visitNamedTable(this);
    }

    /** The point in time at which a table is read. */
    public sealed interface AsOf extends Node {

        /** {@code FOR SYSTEM_TIME AS OF time}. */
        record SystemTime(Expression time, Position position) implements AsOf {}

        /** {@code AS OF CSN csn}, where CSN is a commit sequence number. */
        record AtCsn(Expression csn, Position position) implements AsOf {}
    }
}
