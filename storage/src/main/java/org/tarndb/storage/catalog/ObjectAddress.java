package org.tarndb.storage.catalog;

import org.tarndb.storage.format.Stored;

/**
 * A reference to anything in the catalog that can have a comment or dependents.
 *
 * @param id the object's ID, the ID of the table or view that contains it, or 0 for a schema
 * @param name the name of a schema, column, constraint or index; otherwise empty
 */
public record ObjectAddress(
        @Stored(1) ObjectKind kind,
        @Stored(2) long id,
        @Stored(3) String name) {
    public static final ObjectAddress DATABASE = new ObjectAddress(ObjectKind.DATABASE, 0, Catalog.SQL_NAME);

    public static ObjectAddress of(SchemaObject object) {
        return new ObjectAddress(object.kind(), object.id(), "");
    }

    public static ObjectAddress table(long id) {
        return new ObjectAddress(ObjectKind.TABLE, id, "");
    }

    public static ObjectAddress schema(String name) {
        return new ObjectAddress(ObjectKind.SCHEMA, 0, name);
    }

    public static ObjectAddress column(SchemaObject relation, String name) {
        return new ObjectAddress(ObjectKind.COLUMN, relation.id(), name);
    }

    public static ObjectAddress constraint(TableDef table, String name) {
        return new ObjectAddress(ObjectKind.CONSTRAINT, table.id(), name);
    }

    public static ObjectAddress index(IndexDef index) {
        return new ObjectAddress(ObjectKind.INDEX, index.tableId(), index.name());
    }

    public ObjectAddress withName(String newName) {
        return new ObjectAddress(kind, id, newName);
    }

    /** Returns the kind and the unqualified name for messages, such as {@code table orders}. */
    public String describe(Catalog catalog) {
        SchemaObject object = name.isEmpty() ? catalog.object(id) : null;
        return kind.label() + " " + (object == null ? name : object.name().name());
    }

    public boolean existsIn(Catalog catalog) {
        SchemaObject object = catalog.object(id);
        return switch (kind) {
            case DATABASE -> true;
            case SCHEMA -> catalog.schemas().contains(name);
            case TABLE, VIEW, SEQUENCE, TYPE -> object != null;
            case COLUMN -> object != null && object.ordinalOf(name) >= 0;
            case CONSTRAINT -> object instanceof TableDef table && table.hasConstraint(name);
            case INDEX ->
                object instanceof TableDef table
                        && table.indexes().stream()
                                .anyMatch(index -> index.name().equals(name));
        };
    }
}
