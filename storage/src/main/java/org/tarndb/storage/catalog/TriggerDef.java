package org.tarndb.storage.catalog;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.format.Stored;

/**
 * A trigger, which is a part of a table or view.
 *
 * @param events the distinct events, in the order of their constants
 * @param columns the {@linkplain SchemaObject#columnNumber numbers} of the columns of UPDATE OF, or an empty list
 * @param condition the WHEN condition, whose columns are qualified with {@code old} or {@code new}
 * @param function the trigger function, or null if it is {@code builtIn}
 * @param oldTable the name of the transition table with the old rows
 * @param constraintName null unless this is a constraint trigger
 * @param referencedTableId the table in a constraint trigger's FROM clause, or 0
 */
public record TriggerDef(
        @Stored(1) long id,
        @Stored(2) String name,
        @Stored(3) Timing timing,
        @Stored(4) List<Event> events,
        @Stored(5) boolean forEachRow,
        @Stored(6) List<Integer> columns,
        @Stored(value = 7, nullable = true) @Nullable StoredSql condition,
        @Stored(value = 8, nullable = true) @Nullable ObjectAddress function,
        @Stored(9) List<String> arguments,
        @Stored(value = 10, nullable = true) @Nullable String oldTable,
        @Stored(value = 11, nullable = true) @Nullable String newTable,
        @Stored(value = 12, nullable = true) @Nullable String constraintName,
        @Stored(13) Deferral deferral,
        @Stored(14) long referencedTableId,
        @Stored(15) Mode mode,
        @Stored(value = 16, nullable = true) @Nullable BuiltIn builtIn)
        implements Deferral.Constraint {
    /** The built-in trigger functions. */
    public enum BuiltIn {
        SUPPRESS_REDUNDANT_UPDATES_TRIGGER(1291),
        TSVECTOR_UPDATE_TRIGGER(3752),
        TSVECTOR_UPDATE_TRIGGER_COLUMN(3753);

        private final long oid;

        BuiltIn(long oid) {
            this.oid = oid;
        }

        /** Returns the OID of the function in PostgreSQL. */
        public long oid() {
            return oid;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public enum Timing {
        BEFORE,
        AFTER,
        INSTEAD_OF;

        public String sql() {
            return name().replace('_', ' ');
        }
    }

    public enum Event {
        INSERT,
        DELETE,
        UPDATE,
        TRUNCATE
    }

    /** The values of {@code session_replication_role} under which a trigger fires. */
    public enum Mode {
        ORIGIN,
        REPLICA,
        ALWAYS,
        DISABLED
    }

    public TriggerDef {
        if (function == null && builtIn == null) {
            // Files from before the field existed
            builtIn = BuiltIn.SUPPRESS_REDUNDANT_UPDATES_TRIGGER;
        }
        events = events.stream().distinct().sorted().toList();
        columns = List.copyOf(columns);
        arguments = List.copyOf(arguments);
    }

    public boolean isEnabled(boolean inReplicaRole) {
        return mode == Mode.ALWAYS || mode == (inReplicaRole ? Mode.REPLICA : Mode.ORIGIN);
    }

    public String level() {
        return forEachRow ? "ROW" : "STATEMENT";
    }

    public boolean hasTransitionTables() {
        return oldTable != null || newTable != null;
    }

    public TriggerDef withName(String changed) {
        return with(changed, condition, constraintName, mode);
    }

    TriggerDef withConstraintName(String changed) {
        return with(name, condition, changed, mode);
    }

    public TriggerDef withMode(Mode changed) {
        return with(name, condition, constraintName, changed);
    }

    /** Returns a copy for another table, given the mapping of the addresses of the columns. */
    public TriggerDef copy(long newId, UnaryOperator<ObjectAddress> mapper) {
        return new TriggerDef(
                newId,
                name,
                timing,
                events,
                forEachRow,
                columns.stream()
                        .map(number -> (int) mapper.apply(ObjectAddress.of(ObjectKind.COLUMN, 0, number))
                                .part())
                        .toList(),
                condition == null ? null : condition.withAddresses(mapper),
                function,
                arguments,
                oldTable,
                newTable,
                constraintName,
                deferral,
                referencedTableId,
                mode,
                builtIn);
    }

    TriggerDef resolve(NameSource names) {
        return condition == null ? this : with(name, condition.resolve(names), constraintName, mode);
    }

    private TriggerDef with(
            String newName, @Nullable StoredSql newCondition, @Nullable String newConstraintName, Mode newMode) {
        return new TriggerDef(
                id,
                newName,
                timing,
                events,
                forEachRow,
                columns,
                newCondition,
                function,
                arguments,
                oldTable,
                newTable,
                newConstraintName,
                deferral,
                referencedTableId,
                newMode,
                builtIn);
    }
}
