package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Namespace;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.error.ErrorCode;

/**
 * Allocator of names for the constraints, indexes and sequences of one table. It generates the same names as
 * PostgreSQL, such as {@code t_pkey} and {@code t_a_b_fkey}, because migration scripts refer to them.
 */
final class ConstraintNames {
    static final String NOT_NULL = "not_null";

    private final ObjectName table;
    private final Catalog catalog;
    private final Set<String> taken = new HashSet<>();

    ConstraintNames(ObjectName table, Catalog catalog) {
        this.table = table;
        this.catalog = catalog;
    }

    void reserve(Identifier name) {
        if (!taken.add(name.text())) {
            throw errorAt(name, ErrorCode.DUPLICATE_OBJECT, "constraint \"" + name + "\" specified more than once");
        }
    }

    /** Reserves an unused name, appending a number to the suffix if necessary. */
    String generate(List<String> columns, String suffix) {
        String joined = String.join("_", columns);
        String name = PgNames.compose(table.name(), joined, suffix);
        for (int i = 1; isTaken(name, suffix); i++) {
            name = PgNames.compose(table.name(), joined, suffix + i);
        }
        taken.add(name);
        return name;
    }

    /** Returns the labels of an index's columns, with a number appended to each repetition. */
    static List<String> distinct(Stream<String> labels) {
        List<String> names = new ArrayList<>();
        labels.forEach(label -> {
            String name = label;
            for (int i = 1; names.contains(name); i++) {
                name = label + i;
            }
            names.add(name);
        });
        return names;
    }

    private boolean isTaken(String name, String suffix) {
        ObjectName qualified = new ObjectName(table.schema(), name);
        boolean avoidsRelations = !suffix.equals(NOT_NULL) && !suffix.equals("check");
        return taken.contains(name)
                || (avoidsRelations && catalog.isNameInUse(qualified))
                || !catalog.find(Namespace.CONSTRAINT, qualified).isEmpty();
    }
}
