package org.tarndb.planner.analyzer;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A recorder of the places in a statement that convert between instants and local times, using the session's time zone.
 * A place has the same description in plans that differ only in the types of parameters. Not thread-safe.
 */
public final class ZoneConversions {
    private final Set<String> places;

    /** The number of syntax nodes that binding has entered, which identifies the current one. */
    private int position;

    /** Creates a recorder that adds to a set. */
    public ZoneConversions(Set<String> places) {
        this.places = places;
    }

    void nextNode() {
        position++;
    }

    /** Records a conversion of a value, or with null an operator's operands, if it depends on the time zone. */
    void add(@Nullable Expr value, SqlType from, SqlType to) {
        if (isTemporal(from) && isTemporal(to) && from.dependsOnZone() != to.dependsOnZone()) {
            places.add(position + " " + value + " " + from.dependsOnZone());
        }
    }

    private static boolean isTemporal(SqlType type) {
        TypeKind kind = type.baseType().kind();
        return kind.isDateTime() || kind.isTimeOfDay() || kind == TypeKind.ROW;
    }
}
