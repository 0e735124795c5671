package org.tarndb.planner.undo;

import static org.tarndb.parser.Identifiers.quote;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.tarndb.planner.command.ddl.DdlGenerator;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.Dependency;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SequenceDef;
import org.tarndb.storage.catalog.TableDef;

/**
 * The objects and parts that an undo drops, each after its dependents. Unlike CASCADE, this never reaches a table or a
 * column with values, or an object that a later migration has created.
 */
final class Drops {
    /** The addresses that need a statement, in order. */
    final List<ObjectAddress> ordered = new ArrayList<>();

    private final Catalog catalog;
    private final Predicate<ObjectAddress> isNew;
    private final LongPredicate isDetached;
    private final Set<ObjectAddress> dropped = new HashSet<>();
    private final Set<ObjectAddress> converted = new HashSet<>();

    /**
     * @param catalog the catalog after the migration
     * @param isNew selects the objects and columns that the migration has created
     * @param isDetached selects the partitions that the undo detaches after dropping foreign keys, and before the rest
     */
    Drops(Catalog catalog, Predicate<ObjectAddress> isNew, LongPredicate isDetached) {
        this.isDetached = isDetached;
        this.catalog = catalog;
        this.isNew = isNew;
    }

    /** Returns the address under which a dump defines a part. A key is an index, and a trigger's constraint a trigger. */
    static ObjectAddress unitOf(Catalog catalog, ObjectAddress address) {
        if (address.kind() == ObjectKind.CONSTRAINT) {
            for (ObjectKind kind : List.of(ObjectKind.INDEX, ObjectKind.TRIGGER)) {
                if (catalog.contains(address.as(kind))) {
                    return address.as(kind);
                }
            }
        }
        return address;
    }

    boolean contains(ObjectAddress address) {
        SchemaObject container = catalog.object(address.id());
        return dropped.contains(unitOf(catalog, address))
                || (container != null && dropped.contains(ObjectAddress.of(container)));
    }

    /** Returns whether a column stays, but gets another type. */
    boolean converts(ObjectAddress column) {
        return converted.contains(column) && !contains(column);
    }

    boolean hasNewSequence(TableDef table, String column) {
        SequenceDef sequence = catalog.sequenceOf(table, column);
        return sequence != null && isNew.test(ObjectAddress.of(sequence));
    }

    /** Returns the IDs of the objects that are dropped, or lose a part. */
    Set<Long> objectIds() {
        Set<Long> ids = new HashSet<>();
        dropped.forEach(address -> ids.add(address.id()));
        return ids;
    }

    void add(ObjectAddress address) {
        ObjectAddress unit = unitOf(catalog, address);
        if (!contains(unit)) {
            dropped.add(unit);
            addDependents(unit);
            ordered.add(unit);
        }
    }

    /** Drops what keeps a column from changing its type, or would check its values while they are merged. */
    void convert(ObjectAddress column) {
        TableDef table = catalog.requireTable(column.id());
        if (converted.add(column)) {
            for (Dependency edge : catalog.dependentsOf(column)) {
                ObjectAddress dependent = unitOf(catalog, edge.dependent());
                boolean stays = dependent.kind() == ObjectKind.SEQUENCE
                        || edge.type() == Dependency.Type.INTERNAL
                        || dependent.equals(ObjectAddress.index(table.primaryKeyIndex()))
                        || (dependent.kind() == ObjectKind.CONSTRAINT
                                && table.checks().stream()
                                        .anyMatch(check -> check.notNull() && check.id() == dependent.part()));
                if (!stays) {
                    addDependent(dependent);
                }
            }
        }
    }

    private void addDependents(ObjectAddress address) {
        List<Dependency> edges = new ArrayList<>(catalog.dependentsOf(address));
        if (address.kind() == ObjectKind.INDEX) {
            edges.addAll(catalog.dependentsOf(address.as(ObjectKind.CONSTRAINT)));
        }
        catalog.partsOf(address).forEach(part -> edges.addAll(catalog.dependentsOf(part)));
        List<ObjectAddress> implied = new ArrayList<>();
        for (Dependency edge : edges) { // The statement also drops these.
            ObjectAddress dependent = unitOf(catalog, edge.dependent());
            boolean isKept = (dependent.kind() == ObjectKind.TABLE || dependent.kind() == ObjectKind.SEQUENCE)
                    && !isNew.test(dependent);
            isKept |= edge.type() == Dependency.Type.PARTITION
                    && isDetached.test(dependent.id())
                    && !isForeignKey(address);
            if (edge.type() != Dependency.Type.NORMAL && !isKept && !contains(dependent)) {
                dropped.add(dependent);
                implied.add(dependent);
            }
        }
        implied.forEach(this::addDependents);
        edges.stream()
                .filter(edge -> edge.type() == Dependency.Type.NORMAL)
                .forEach(edge -> addDependent(edge.dependent()));
    }

    boolean isForeignKey(ObjectAddress address) {
        return address.kind() == ObjectKind.CONSTRAINT
                && catalog.object(address.id()) instanceof TableDef table
                && table.foreignKey(address.part()) != null;
    }

    private void addDependent(ObjectAddress dependent) {
        if (dependent.id() == 0 || !catalog.contains(dependent) || contains(dependent)) {
            return;
        }
        SchemaObject container = catalog.containerOf(dependent);
        boolean isTable = container.kind() == ObjectKind.TABLE;
        ObjectAddress inherited = catalog.inheritedFrom(dependent);
        if (inherited != null) {
            add(inherited);
        } else if (dependent.kind() == ObjectKind.COLUMN && !isTable) {
            add(ObjectAddress.of(container));
        } else if (dependent.kind() == ObjectKind.DEFAULT && isTable && catalog.ownerOf(dependent) != null) {
            add(dependent.as(ObjectKind.COLUMN)); // A generated column is computed again.
        } else if (!isTable || isNew.test(dependent)) {
            add(dependent);
        } else if (dependent.kind() == ObjectKind.COLUMN) {
            convert(dependent);
        } else if (dependent.kind().isPart()) {
            add(dependent);
        }
    }

    /** Returns the statement that drops an object or part. */
    String statement(ObjectAddress address, DdlGenerator ddl) {
        SchemaObject container = catalog.containerOf(address);
        String alter = "ALTER " + (container.kind() == ObjectKind.TYPE ? "DOMAIN" : container.kind()) + " "
                + DdlGenerator.name(container);
        String name = quote(Objects.requireNonNull(catalog.nameOf(address)));
        IndexDef index = container instanceof TableDef table ? table.index(address.part()) : null;
        boolean isKey = address.kind() == ObjectKind.INDEX
                && (address.part() == ForeignKeyDef.PRIMARY_KEY || (index != null && index.isUniqueConstraint()));
        return switch (isKey ? ObjectKind.CONSTRAINT : address.kind()) {
            case COLUMN -> alter + " DROP COLUMN " + name;
            case CONSTRAINT -> alter + " DROP CONSTRAINT " + name;
            case DEFAULT -> alter + (container.kind() == ObjectKind.TYPE ? "" : " ALTER " + name) + " DROP DEFAULT";
            case FUNCTION ->
                (((RoutineDef) container).isAggregate() ? "DROP AGGREGATE " : "DROP FUNCTION ") + ddl.address(address);
            default -> "DROP " + address.kind() + " " + ddl.address(address);
        };
    }
}
