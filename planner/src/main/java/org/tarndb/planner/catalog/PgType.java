package org.tarndb.planner.catalog;

import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A built-in type, an enum, or an array of either.
 *
 * @param arrayOid the OID of the array type, or 0
 * @param element the element type of an array, or null
 */
public record PgType(
        long oid,
        ObjectName name,
        SqlType type,
        int length,
        long arrayOid,
        @Nullable PgType element) {
    PgType array() {
        return new PgType(arrayOid, new ObjectName(name.schema(), "_" + name.name()), SqlType.array(type), -1, 0, this);
    }

    /** Returns the enum that this type or its element is, or null for a built-in type. */
    public @Nullable TypeDef definition() {
        return type.baseType().kind() == TypeKind.ENUM
                ? new TypeDef(type.baseType().enumDef())
                : null;
    }
}
