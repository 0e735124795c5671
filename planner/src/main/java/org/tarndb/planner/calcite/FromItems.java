package org.tarndb.planner.calcite;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** Accessors for the names of FROM items other than joins. */
final class FromItems {
    private FromItems() {}

    static @Nullable TableAlias alias(TableReference leaf) {
        if (leaf instanceof NamedTable table) {
            return table.alias();
        }
        if (leaf instanceof TableFunction function) {
            return function.alias();
        }
        return leaf instanceof DerivedTable derived ? derived.alias() : null;
    }

    /** Returns the name that qualifies the columns of a FROM item, or null for an unaliased subquery. */
    static @Nullable Identifier name(TableReference leaf) {
        TableAlias alias = alias(leaf);
        if (alias != null) {
            return alias.name();
        }
        if (leaf instanceof NamedTable table) {
            return table.name().last();
        }
        return leaf instanceof TableFunction function ? function.name().last() : null;
    }
}
