package org.tarndb.parser.ast.query;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;

/** An item of a FROM clause. */
public sealed interface TableReference extends Node permits DerivedTable, Join, JsonTable, NamedTable, TableFunction {

    <R extends @Nullable Object> R accept(TableReferenceVisitor<R> visitor);

    /** A table alias with optional column aliases: {@code AS name [(columns)]}. */
    record TableAlias(Identifier name, List<Identifier> columns, Position position) implements Node {
        public TableAlias {
            columns = List.copyOf(columns);
        }

        /**
         * Returns whether the first column alias is quoted. In stored SQL, this marks a list that only preserves the
         * names from before a change of the table. The mark affects the printed definition, but never its meaning.
         */
        public boolean preservesNames() {
            return !columns.isEmpty() && columns.get(0).quoted();
        }
    }
}
