package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/** An item of a FROM clause. */
public sealed interface TableReference extends Node permits DerivedTable, Join, JsonTable, NamedTable, TableFunction {

    <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor);

    /** Returns the alias, or null. A join has none, because one with an alias is a {@link DerivedTable}. */
    default @Nullable TableAlias alias() {
        return null;
    }

    /**
     * A table alias with optional column aliases: {@code AS name [(columns)]}.
     *
     * @param written how many of the names the user wrote, counting from the table's. In stored SQL, the others follow
     *     {@link #MARK} and preserve the names from before a change of the table. This affects only the printed
     *     definition.
     */
    record TableAlias(Identifier name, List<Identifier> columns, int written, Position position) implements Node {
        public static final String MARK = "/* tarn:former-names */ ";

        public TableAlias {
            columns = List.copyOf(columns);
        }

        public TableAlias(Identifier name, List<Identifier> columns, Position position) {
            this(name, columns, 1 + columns.size(), position);
        }
    }
}
