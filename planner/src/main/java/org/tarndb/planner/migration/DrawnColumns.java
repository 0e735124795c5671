package org.tarndb.planner.migration;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.analyzer.query.TableLinks.Column;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Filter;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;

/**
 * The columns in which stages have stored values from sequences. These values need not be in the order of a serial
 * execution, which matters only if a later statement orders them, as a deduplication by {@code id} does. Not
 * thread-safe.
 */
final class DrawnColumns {
    private final Set<ObjectAddress> columns = new HashSet<>();
    private boolean areOrdered;

    boolean areOrdered() {
        return areOrdered;
    }

    void clear() {
        columns.clear();
        areOrdered = false;
    }

    private boolean contains(TableDef table, int ordinal) {
        return ordinal < table.columns().size() && columns.contains(ObjectAddress.column(table, ordinal));
    }

    /** @param values the assigned values, by ordinal */
    void addStage(Catalog catalog, TableDef target, TableLinks links, Map<Integer, Column> values) {
        areOrdered |= Lists.anyMatch(
                links.references(),
                reference -> IntStream.range(0, reference.table.columns().size())
                        .anyMatch(ordinal -> reference.orders(ordinal) && contains(reference.table, ordinal)));
        values.forEach((ordinal, value) -> {
            // Random numbers and UUIDs have no order to keep, and times have rules of their own.
            boolean mayBeDrawn = value.isVolatile()
                    && links.callsChangingFunction()
                    && !TimeUses.isUuid(target, ordinal)
                    && !value.readsTime();
            if (mayBeDrawn
                    || value.inputs().stream()
                            .anyMatch(input -> contains(input.reference().table, ((ColumnRef) input.expr()).index()))) {
                TimeUses.columnsOf(catalog, target, ordinal).forEach(columns::add);
            }
        });
    }

    /** Reports a statement that is not a stage. The usual {@code setval} with {@code max(id)} suits any order. */
    void beforeOrdinary(PlannedStatement planned) {
        areOrdered |= !columns.isEmpty()
                && !(planned.plan() instanceof EagerQueryPlan)
                && relatesRows(planned.executable().operators())
                && planned.privileges().requirements().stream()
                        .filter(required -> required.privilege() == Privilege.SELECT)
                        .flatMap(required -> required.addresses())
                        .anyMatch(columns::contains);
    }

    /** Returns false if a plan only filters and projects the rows of one scan. */
    private static boolean relatesRows(@Nullable Plan node) {
        return node instanceof Project || node instanceof Filter
                ? relatesRows(node.inputs().get(0))
                : node != null && !node.inputs().isEmpty();
    }
}
