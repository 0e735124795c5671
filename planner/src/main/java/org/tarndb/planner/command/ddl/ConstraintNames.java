package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;

/**
 * Allocator of constraint names for one table. Unnamed constraints get PostgreSQL-style names such as {@code t_pkey},
 * {@code t_a_b_key}, {@code t_check} and {@code t_a_b_fkey}.
 */
final class ConstraintNames {
    private final TableName table;
    private final Catalog catalog;
    private final Set<String> taken = new HashSet<>();

    ConstraintNames(TableName table, Catalog catalog) {
        this.table = table;
        this.catalog = catalog;
    }

    String primaryKey(@Nullable Identifier explicitName) {
        return explicitName == null ? generate(table.name() + "_pkey") : reserve(explicitName);
    }

    String unique(@Nullable Identifier explicitName, List<String> columns) {
        return explicitName == null
                ? generate(table.name() + "_" + String.join("_", columns) + "_key")
                : reserve(explicitName);
    }

    String check(@Nullable Identifier explicitName) {
        return explicitName == null ? generate(table.name() + "_check") : reserve(explicitName);
    }

    String foreignKey(@Nullable Identifier explicitName, List<String> columns) {
        return explicitName == null
                ? generate(table.name() + "_" + String.join("_", columns) + "_fkey")
                : reserve(explicitName);
    }

    private String reserve(Identifier explicitName) {
        if (!taken.add(explicitName.text())) {
            throw errorAt(
                    explicitName,
                    ErrorCode.DUPLICATE_OBJECT,
                    "constraint \"" + explicitName + "\" specified more than once");
        }
        return explicitName.text();
    }

    /** Reserves an unused name, appending a number to {@code base} if necessary. */
    private String generate(String base) {
        String name = base;
        for (int i = 1; isTaken(name); i++) {
            name = base + i;
        }
        taken.add(name);
        return name;
    }

    private boolean isTaken(String name) {
        TableName qualified = new TableName(table.schema(), name);
        return taken.contains(name) || catalog.index(qualified) != null || catalog.tableOfConstraint(qualified) != null;
    }
}
