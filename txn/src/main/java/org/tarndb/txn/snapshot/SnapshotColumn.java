package org.tarndb.txn.snapshot;

import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;

/**
 * A column of a published table.
 *
 * @param type the type of the stored values, whose strings are in code point order
 * @param comparison the {@link #comparisonOf comparison clause} of the source column
 */
public record SnapshotColumn(String name, SqlType type, boolean isNullable, String comparison) {
    /** The start of a clause that has the qualified and quoted name of a collation. */
    public static final String COLLATE = " COLLATE ";

    /** The start of a clause that has the name of an extension's string type, such as {@code citext}. */
    public static final String AS = " AS ";

    public SnapshotColumn(String name, SqlType type, boolean isNullable) {
        this(name, type, isNullable, "");
    }

    /** Returns the clause that describes how the strings of a type compare, which is empty for plain text. */
    public static String comparisonOf(SqlType type) {
        if (ExtensionType.isString(type.baseType())) {
            return AS + type.baseType().shortName();
        }
        Collation collation = Collation.of(type);
        return collation.isDefault() ? "" : COLLATE + quote(collation.schema()) + "." + quote(collation.name());
    }

    private static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
