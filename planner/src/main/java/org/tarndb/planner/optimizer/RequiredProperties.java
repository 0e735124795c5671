package org.tarndb.planner.optimizer;

import java.util.List;
import org.tarndb.planner.exec.sort.SortKey;

/**
 * The properties that a plan node requests from its input.
 *
 * @param order the required sort order, or an empty list for any order
 * @param rows the number of rows that the parent expects to read. A small number favors plans that start quickly.
 * @param approximate whether a nearly sorted input is acceptable. Only nodes that process single rows pass this on.
 */
record RequiredProperties(List<SortKey> order, double rows, boolean approximate) {
    static final RequiredProperties NONE = new RequiredProperties(List.of(), Double.POSITIVE_INFINITY);

    RequiredProperties {
        order = List.copyOf(order);
    }

    RequiredProperties(List<SortKey> order, double rows) {
        this(order, rows, false);
    }

    RequiredProperties withOrder(List<SortKey> newOrder) {
        return newOrder.isEmpty() && order.isEmpty() ? this : with(newOrder, rows);
    }

    RequiredProperties with(List<SortKey> newOrder, double newRows) {
        return newOrder.isEmpty() && newRows == NONE.rows
                ? NONE
                : new RequiredProperties(newOrder, newRows, approximate && !newOrder.isEmpty());
    }

    boolean hasOrder() {
        return !order.isEmpty();
    }
}
