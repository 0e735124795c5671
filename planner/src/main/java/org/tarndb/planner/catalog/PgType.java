package org.tarndb.planner.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.SqlType;

/**
 * A built-in type, an enum, a domain, a row type, or an array of one of these.
 *
 * @param arrayOid the OID of the array type, or 0
 * @param element the element type of an array, or null
 * @param definition the object that defines this type or its element, or null
 * @param relationOid the OID of the relation whose columns are the fields of this type, or 0
 */
public record PgType(
        long oid,
        ObjectName name,
        SqlType type,
        int length,
        long arrayOid,
        @Nullable PgType element,
        @Nullable SchemaObject definition,
        long relationOid) {
    /** Creates a type that is not an array or a row type. */
    PgType(long oid, ObjectName name, SqlType type, int length, long arrayOid, @Nullable SchemaObject definition) {
        this(oid, name, type, length, arrayOid, null, definition, 0);
    }

    PgType array(ObjectName arrayName) {
        return new PgType(arrayOid, arrayName, SqlType.array(type), -1, 0, this, definition, 0);
    }

    /** Returns whether this is a composite type or the row type of a relation. */
    public boolean isComposite() {
        return relationOid != 0;
    }

    /** Returns the definition if this type is a domain, or null. */
    public @Nullable DomainDef domain() {
        return element == null && definition instanceof DomainDef domain ? domain : null;
    }
}
