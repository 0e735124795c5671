package org.tarndb.storage.catalog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts, names and dependencies of one schema object. The object {@linkplain SchemaObject#outline declares} them
 * whenever the catalog receives a new definition.
 */
final class Outline {
    record Name(Namespace namespace, ObjectName name) {
        /** Returns the same value in every JVM, unlike an enum's hash code. */
        @Override
        public int hashCode() {
            return name.hashCode() * 31 + namespace.ordinal();
        }
    }

    final SchemaObject object;
    /** The names of the array types, in the order of {@link ArrayTypeNames#elementsOf}. */
    final List<String> arrayNames;
    /** The names of the object and of all its parts. */
    final Map<ObjectAddress, String> parts = new LinkedHashMap<>();

    final Map<Name, ObjectAddress> names = new HashMap<>();
    /** The IDs of the indexes and constraints, each mapped to the object's ID. */
    final Map<Long, Long> partIds = new HashMap<>();
    /** The dependencies of the object and its parts, by referenced object. */
    final Map<ObjectAddress, List<Dependency>> dependencies = new LinkedHashMap<>();
    /** The targets of the internal dependencies, by dependent object. */
    final Map<ObjectAddress, ObjectAddress> owners = new HashMap<>();

    /** The IDs of the objects and schemas whose names or types the definition copies, each mapped to the object's ID. */
    final Map<Long, Long> embedded = new HashMap<>();

    /** Starts with the object, its schema and its columns. {@code before} outlines the replaced definition. */
    Outline(SchemaObject object, List<String> arrayNames, @Nullable Outline before) {
        this.arrayNames = arrayNames;
        this.object = object;
        ObjectAddress address = add(object.kind(), 0, object.name().name(), object.namespace());
        for (String array : arrayNames) {
            names.put(
                    new Name(Namespace.ARRAY_TYPE, new ObjectName(object.name().schema(), array)), address);
        }
        depend(
                address,
                Dependency.Type.NORMAL,
                List.of(ObjectAddress.schema(object.name().schema())));
        for (int i = 0; i < object.columns().size(); i++) {
            ColumnDef definition = object.columns().get(i);
            ObjectAddress column = add(ObjectKind.COLUMN, object.columnNumber(i), definition.name(), null);
            depend(column, Dependency.Type.NORMAL, definition.typeAddresses());
            if (definition.expression() != null && !definition.isIdentity()) {
                ObjectAddress value = add(ObjectKind.DEFAULT, column.part(), definition.name(), null);
                depend(
                        value,
                        definition.isGenerated() ? Dependency.Type.INTERNAL : Dependency.Type.AUTOMATIC,
                        List.of(column));
                depend(value, Dependency.Type.NORMAL, definition.expression().uses());
            }
        }
        for (TriggerDef trigger : object.triggers()) {
            addTrigger(trigger);
        }
        if (before == null || !before.staysSelfContained(object)) {
            findEmbedded();
        }
    }

    /** Returns true only if the object's next definition also embeds nothing, and already has its own current names. */
    boolean staysSelfContained(SchemaObject next) {
        return embedded.isEmpty()
                && object instanceof TableDef table
                && next instanceof TableDef changed
                && changed.hasSameEmbeddings(table);
    }

    /** Records the lookups that refreshing the definition makes. */
    private void findEmbedded() {
        object.withTypes(column -> {
            for (ObjectAddress type : column.typeAddresses()) {
                embedded.put(type.id(), object.id());
            }
            return column;
        });
        NameSource recorder = new NameSource() {
            @Override
            public @Nullable SchemaObject object(long id) {
                embedded.put(id, object.id());
                return null;
            }

            @Override
            public List<String> schemasAt(ObjectAddress literal) {
                embedded.put(literal.part(), object.id());
                return List.of();
            }
        };
        object.resolve(recorder.within(object));
    }

    private void addTrigger(TriggerDef trigger) {
        ObjectAddress address = add(ObjectKind.TRIGGER, trigger.id(), trigger.name(), Namespace.TRIGGER);
        partIds.put(trigger.id(), object.id());
        depend(address, Dependency.Type.AUTOMATIC, List.of(ObjectAddress.of(object)));
        if (trigger.referencedTableId() != 0) {
            depend(address, Dependency.Type.AUTOMATIC, List.of(ObjectAddress.table(trigger.referencedTableId())));
        }
        List<ObjectAddress> uses = new ArrayList<>(
                trigger.condition() == null ? List.of() : trigger.condition().uses());
        trigger.columns().forEach(number -> uses.add(ObjectAddress.of(ObjectKind.COLUMN, 0, number)));
        if (trigger.function() != null) {
            uses.add(trigger.function());
        }
        depend(address, Dependency.Type.NORMAL, uses);
        if (trigger.constraintName() != null) {
            ObjectAddress constraint =
                    add(ObjectKind.CONSTRAINT, trigger.id(), trigger.constraintName(), Namespace.CONSTRAINT);
            depend(constraint, Dependency.Type.AUTOMATIC, List.of(ObjectAddress.of(object)));
            depend(constraint, Dependency.Type.INTERNAL, List.of(address));
        }
    }

    /** Declares a part and returns its address. Without a namespace, the part cannot be looked up by name. */
    ObjectAddress add(ObjectKind kind, long part, String name, @Nullable Namespace namespace) {
        ObjectAddress address = ObjectAddress.of(kind, object.id(), part);
        parts.put(address, name);
        if ((kind == ObjectKind.INDEX || kind == ObjectKind.CONSTRAINT) && part != ForeignKeyDef.PRIMARY_KEY) {
            partIds.put(part, object.id());
        }
        if (namespace != null) {
            names.put(new Name(namespace, new ObjectName(object.name().schema(), name)), address);
        }
        return address;
    }

    void depend(ObjectAddress dependent, Dependency.Type type, List<ObjectAddress> addresses) {
        for (int i = 0; i < addresses.size(); i++) {
            ObjectAddress address = addresses.get(i);
            ObjectAddress referenced = address.kind() == ObjectKind.COLUMN && address.id() == 0
                    ? ObjectAddress.of(ObjectKind.COLUMN, object.id(), address.part())
                    : address;
            dependencies
                    .computeIfAbsent(referenced, unused -> new ArrayList<>(1))
                    .add(new Dependency(dependent, referenced, type));
            if (type == Dependency.Type.INTERNAL) {
                owners.put(dependent, referenced);
            }
        }
    }

    /** Declares that a partition and its inherited parts are dropped with the parent and its parts. */
    void addPartition(TableDef table, PartitionBound bound) {
        depend(ObjectAddress.of(table), Dependency.Type.AUTOMATIC, List.of(ObjectAddress.table(bound.parentId())));
        bound.inherited().forEach((id, parentPart) -> {
            ObjectAddress part = table.addressOfPart(id);
            if (part != null) {
                depend(
                        part,
                        Dependency.Type.PARTITION,
                        List.of(ObjectAddress.of(part.kind(), bound.parentId(), parentPart)));
            }
        });
    }

    /** Declares a check constraint, which is dropped with any column that it reads. */
    void addCheck(CheckDef check) {
        ObjectAddress address = add(ObjectKind.CONSTRAINT, check.id(), check.name(), Namespace.CONSTRAINT);
        List<ObjectAddress> columns = select(check.condition().uses(), true);
        depend(address, Dependency.Type.AUTOMATIC, columns.isEmpty() ? List.of(ObjectAddress.of(object)) : columns);
        if (!check.notNull()) {
            depend(address, Dependency.Type.NORMAL, check.condition().uses());
        }
    }

    /** Declares an index, and its constraint if it implements a primary key or a unique constraint. */
    void addIndex(IndexDef index) {
        ObjectAddress address = add(
                ObjectKind.INDEX, index.id(), index.name(), index.isOwnedByForeignKey() ? null : Namespace.RELATION);
        List<ObjectAddress> columns = object.columnAddresses(index.shape().ordinals());
        List<ObjectAddress> owners = columns.isEmpty() ? List.of(ObjectAddress.of(object)) : columns;
        if (index.isUniqueConstraint()) {
            ObjectAddress constraint = add(ObjectKind.CONSTRAINT, index.id(), index.name(), Namespace.CONSTRAINT);
            depend(constraint, Dependency.Type.AUTOMATIC, owners);
            depend(address, Dependency.Type.INTERNAL, List.of(constraint));
        } else if (!index.isOwnedByForeignKey()) {
            depend(address, Dependency.Type.AUTOMATIC, owners);
        }
        if (!index.isOwnedByForeignKey() && !index.shape().uses().isEmpty()) {
            // As in PostgreSQL, dropping a column that only an expression of a constraint uses needs CASCADE.
            depend(
                    address,
                    index.constraint() ? Dependency.Type.NORMAL : Dependency.Type.AUTOMATIC,
                    select(index.shape().uses(), true));
            depend(address, Dependency.Type.NORMAL, select(index.shape().uses(), false));
        }
    }

    /** Returns either the columns of this object or all other addresses. */
    List<ObjectAddress> select(List<ObjectAddress> addresses, boolean columns) {
        List<ObjectAddress> selected = new ArrayList<>(0);
        for (int i = 0; i < addresses.size(); i++) {
            ObjectAddress address = addresses.get(i);
            if ((address.kind() == ObjectKind.COLUMN && (address.id() == 0 || address.id() == object.id()))
                    == columns) {
                selected.add(address);
            }
        }
        return selected;
    }
}
