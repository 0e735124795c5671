package org.tarndb.planner.function;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/** A type in a function signature: a SQL type or one of PostgreSQL's pseudo-types. */
sealed interface DeclaredType {
    /** @param domainOid the OID of a domain whose base is {@code type}, or 0 */
    record Concrete(SqlType type, long domainOid) implements DeclaredType {

        Concrete(SqlType type) {
            this(type, 0);
        }

        @Override
        public String toString() {
            return type.toString();
        }
    }

    enum Pseudo implements DeclaredType {
        ANY,
        ANYELEMENT,
        ANYNONARRAY,
        ANYENUM,
        ANYARRAY,
        ANYRANGE,
        ANYMULTIRANGE,
        ANYCOMPATIBLE,
        ANYCOMPATIBLENONARRAY,
        ANYCOMPATIBLEARRAY,
        ANYCOMPATIBLERANGE,
        ANYCOMPATIBLEMULTIRANGE,
        RECORD;

        boolean isArray() {
            return this == ANYARRAY || this == ANYCOMPATIBLEARRAY;
        }

        boolean isRange() {
            return this == ANYRANGE || this == ANYCOMPATIBLERANGE || isMultirange();
        }

        boolean isMultirange() {
            return this == ANYMULTIRANGE || this == ANYCOMPATIBLEMULTIRANGE;
        }

        /** Returns whether the arguments need only a common type, rather than the same type. */
        boolean isCompatible() {
            return name().startsWith("ANYCOMPATIBLE");
        }

        boolean accepts(SqlType type) {
            TypeKind kind = type.kind();
            return switch (this) {
                case ANY, ANYELEMENT, ANYCOMPATIBLE -> true;
                case ANYNONARRAY, ANYCOMPATIBLENONARRAY -> kind != TypeKind.ARRAY;
                case RECORD -> kind == TypeKind.ROW;
                case ANYENUM -> kind == TypeKind.ENUM;
                case ANYARRAY, ANYCOMPATIBLEARRAY -> kind == TypeKind.ARRAY;
                case ANYRANGE, ANYMULTIRANGE, ANYCOMPATIBLERANGE, ANYCOMPATIBLEMULTIRANGE ->
                    type instanceof RangeType range && range.isMultirange() == isMultirange();
            };
        }
    }

    /** Parses the name of a built-in type, or of one that {@code extension} can use. */
    static DeclaredType parse(String name, @Nullable AvailableExtension extension) {
        return name.startsWith("any") || name.equals("record")
                ? Pseudo.valueOf(name.toUpperCase(Locale.ROOT))
                : new Concrete(sqlType(name, extension));
    }

    private static SqlType sqlType(String name, @Nullable AvailableExtension extension) {
        if (name.endsWith("[]")) {
            return SqlType.array(sqlType(name.substring(0, name.length() - 2), extension));
        }
        SqlType type = name.equals("unknown") ? SqlType.UNKNOWN : BuiltinTypes.find(name, List.of());
        if (type == null && extension != null) {
            type = extension.type(name);
        }
        if (type == null) {
            throw new IllegalArgumentException("unknown type \"" + name + "\"");
        }
        return type.equals(SqlType.INT2VECTOR) ? type : type.unconstrained();
    }
}
