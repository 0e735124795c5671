package org.tarndb.planner.migration;

import static org.tarndb.planner.migration.TimeUses.ordinalsOf;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.tarndb.planner.analyzer.query.TableLinks;
import org.tarndb.planner.analyzer.query.TableLinks.Column;
import org.tarndb.planner.analyzer.query.TableLinks.Reference;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.Privilege;
import org.tarndb.storage.catalog.TableDef;

/**
 * The columns in which stages may have stored values from sequences. These values need not be in the order of a serial
 * execution, which matters if something orders them, as a deduplication by {@code id} does. They count as ordered once
 * anything but a stage reads them. Not thread-safe.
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

    void onOrdered(TableDef table, int ordinal) {
        areOrdered |= contains(table, ordinal);
    }

    /** Reports that any of the values may reach a place where nothing follows them. */
    void onEscape() {
        areOrdered |= !columns.isEmpty();
    }

    /**
     * Adds a stage.
     *
     * @param values the assigned values, by ordinal
     * @param hasTriggers whether triggers fire, which may draw or copy a value into any column
     */
    void addStage(
            Catalog catalog, TableModify plan, TableLinks links, Map<Integer, Column> values, boolean hasTriggers) {
        TableDef target = plan.table();
        // The links do not describe DO UPDATE.
        boolean isUpsert = plan.onConflict() != null && plan.onConflict().updateMode() != null;
        for (Reference reference : links.references()) {
            ordinalsOf(reference.table)
                    .filter(isUpsert ? reference::reads : reference::orders)
                    .forEach(ordinal -> onOrdered(reference.table, ordinal));
        }
        ordinalsOf(target).filter(ordinal -> isUpsert).forEach(ordinal -> onOrdered(target, ordinal));
        for (int ordinal = 0; ordinal < target.columns().size(); ordinal++) {
            Column value = values.getOrDefault(ordinal, Column.OPAQUE);
            boolean mayBeDrawn = hasTriggers
                    || isUpsert
                    || target.columns().get(ordinal).isGenerated()
                    || (value.isVolatile() && links.callsChangingFunction());
            if ((mayBeDrawn && !TimeUses.isUuid(target, ordinal))
                    || value.inputs().stream()
                            .anyMatch(input -> contains(input.reference().table, ((ColumnRef) input.expr()).index()))) {
                TimeUses.columnsOf(catalog, target, ordinal).forEach(columns::add);
            }
        }
    }

    /** Reports a statement that is not a stage. The usual {@code setval} with {@code max(id)} suits any order. */
    void beforeOrdinary(StatementTraits statement) {
        PlannedStatement planned = statement.planned();
        if (!columns.isEmpty() && !statement.onlySetsSequence) {
            areOrdered |= planned.privileges().requirements().stream()
                    .filter(required -> required.privilege() == Privilege.SELECT)
                    .flatMap(required -> required.addresses())
                    .anyMatch(columns::contains);
            planned.targets().stream()
                    .filter(table -> !table.triggers().isEmpty())
                    .forEach(table -> ordinalsOf(table).forEach(ordinal -> onOrdered(table, ordinal)));
        }
    }
}
