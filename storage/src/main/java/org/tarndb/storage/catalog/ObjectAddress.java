package org.tarndb.storage.catalog;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import org.tarndb.storage.format.Stored;

/**
 * A reference to anything in the catalog that can have a comment, privileges or dependents. A rename does not change
 * it, except for a schema.
 *
 * @param id the ID of a schema object or of the object that contains a part; otherwise 0
 * @param part the number of a column, the ID of an index or constraint, the ID of a published table, or the OID of a
 *     database; otherwise 0, except for {@link DefaultPrivileges}
 * @param name the name of a schema, publication or database; otherwise empty, except for {@link #inRowValue}
 *     and {@link #inColumnList}
 */
public record ObjectAddress(
        @Stored(1) ObjectKind kind,
        @Stored(2) long id,
        @Stored(4) long part,
        @Stored(3) String name) {
    /** The database to which a catalog belongs, whatever its name. See also {@link DatabaseDef#address}. */
    public static final ObjectAddress DATABASE = new ObjectAddress(ObjectKind.DATABASE, 0, 0, Catalog.SQL_NAME);

    public static ObjectAddress of(SchemaObject object) {
        return of(object.kind(), object.id(), 0);
    }

    public static ObjectAddress of(ObjectKind kind, long id, long part) {
        return new ObjectAddress(kind, id, part, "");
    }

    public static ObjectAddress table(long id) {
        return of(ObjectKind.TABLE, id, 0);
    }

    public static ObjectAddress schema(String name) {
        return new ObjectAddress(ObjectKind.SCHEMA, 0, 0, name);
    }

    public static ObjectAddress column(SchemaObject relation, int ordinal) {
        return of(ObjectKind.COLUMN, relation.id(), relation.columnNumber(ordinal));
    }

    public static ObjectAddress column(SchemaObject relation, String name) {
        return column(relation, relation.ordinalOf(name));
    }

    public static ObjectAddress index(IndexDef index) {
        return of(ObjectKind.INDEX, index.tableId(), index.id());
    }

    /** Returns an immutable list of the first occurrence of each address. */
    static List<ObjectAddress> distinct(List<ObjectAddress> addresses) {
        return List.copyOf(addresses.size() < 2 ? addresses : new LinkedHashSet<>(addresses));
    }

    /** Returns the address of the default of a column, the constraint of an index, or the reverse. */
    public ObjectAddress as(ObjectKind other) {
        return of(other, id, part);
    }

    /**
     * Returns the address on which stored SQL additionally depends if it selects this column from a row value, or if
     * it constructs a value of this object's row type. Such SQL relies on the types of the fields.
     */
    public ObjectAddress inRowValue() {
        return new ObjectAddress(kind, id, part, "row");
    }

    /**
     * Returns the address on which stored SQL depends if it cannot follow the removal of this column, or a change in the
     * number of this row type's fields.
     */
    public ObjectAddress inColumnList() {
        return new ObjectAddress(kind, id, part, "list");
    }

    /** Returns whether this address contains the name of a schema, and exists only as long as that schema. */
    public boolean namesSchema() {
        return kind == ObjectKind.SCHEMA || (kind == ObjectKind.DEFAULT_PRIVILEGES && !name.isEmpty());
    }

    /** Returns the kind and the unqualified name for messages, such as {@code table orders}. */
    public String describe(Catalog catalog) {
        if (kind == ObjectKind.DEFAULT_PRIVILEGES) {
            return DefaultPrivileges.of(this).describe(catalog.access());
        }
        return kind.label() + " " + Objects.requireNonNullElse(catalog.nameOf(this), name);
    }

    /** Returns the same value in every JVM, unlike an enum's hash code. */
    @Override
    public int hashCode() {
        return ((kind.ordinal() * 31 + Long.hashCode(id)) * 1021 + Long.hashCode(part)) * 31 + name.hashCode();
    }
}
