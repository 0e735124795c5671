package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's object identifiers (OIDs) for types, as {@code pg_type} and the wire protocol report them. Thread-safe. */
public final class TypeOids {
    /** The lowest OID of a user-defined object. */
    public static final int FIRST_USER_OID = 16384;

    /** The size of PostgreSQL's length header, which some type modifiers include. */
    private static final int HEADER = 4;
    /** The number of bits for the signed scale in the modifier of a NUMERIC. */
    private static final int SCALE_BITS = 11;

    private static final int SCALE_MASK = (1 << SCALE_BITS) - 1;

    private static final int OIDS_PER_OBJECT = 8;
    private static final int NO_PRECISION = 0xFFFF;
    /** PostgreSQL's field masks for {@link BuiltinTypes#INTERVAL_NAMES}. */
    private static final List<Integer> INTERVAL_MASKS =
            List.of(0x7FFF, 4, 2, 8, 0x400, 0x800, 0x1000, 6, 0x408, 0xC08, 0x1C08, 0xC00, 0x1C00, 0x1800);

    /**
     * A built-in PostgreSQL type.
     *
     * @param arrayOid the OID of its array type, or 0
     * @param length the size of a value in bytes, or a negative number if it varies
     * @param type the Tarn type that represents it
     */
    public record Entry(int oid, int arrayOid, String name, int length, SqlType type) {}

    static {
        // A database opens through this class. Two threads could deadlock if one started with a subclass of SqlType.
        Objects.requireNonNull(SqlType.UNKNOWN);
    }

    private TypeOids() {}

    /** The table of the built-in types, which loads all their classes. */
    private static final class BuiltIn {
        private static final List<Entry> ENTRIES = new ArrayList<>();
        private static final Map<SqlType, Entry> BY_TYPE = new HashMap<>();
        private static final Map<Integer, SqlType> BY_OID = new HashMap<>();

        static {
            for (TypeKind kind : TypeKind.values()) {
                if (kind.oid != 0) {
                    add(
                            kind.oid,
                            kind.arrayOid,
                            kind.length,
                            kind == TypeKind.ROW ? SqlType.row(List.of()) : SqlType.of(kind));
                }
            }
            add(22, 0, -1, SqlType.INT2VECTOR);
            ENTRIES.sort(Comparator.comparingInt(Entry::oid));
            for (OidAlias alias : OidAlias.values()) {
                add(alias.oid, alias.arrayOid, 4, alias.type());
            }
            add(18, 1002, 1, SqlType.BYTE_CHAR);
            add(19, 1003, 64, SqlType.NAME);
            add(26, 1028, 4, SqlType.OID);
            add(30, 0, -1, SqlType.OIDVECTOR);
            for (SystemType type : SystemType.NAMED) {
                add(type.oid, type.arrayOid, type.length, type);
            }
            SystemType any = SystemType.ANYELEMENT;
            BY_TYPE.put(any, new Entry(any.oid, any.arrayOid, any.shortName(), any.length, any));
        }

        private static void add(int oid, int arrayOid, int length, SqlType type) {
            add(new Entry(oid, arrayOid, type.shortName(), length, type));
        }

        private static void add(Entry entry) {
            ENTRIES.add(entry);
            BY_TYPE.putIfAbsent(entry.type, entry);
            if (entry.type.isVector() || entry.type.kind() == TypeKind.VOID) {
                BY_OID.put(entry.oid, entry.type);
            } else if (entry.arrayOid != 0 && entry.type.kind() != TypeKind.ROW) {
                BY_OID.put(entry.oid, entry.type);
                BY_OID.put(entry.arrayOid, SqlType.array(entry.type));
            }
        }
    }

    public static List<Entry> entries() {
        return Collections.unmodifiableList(BuiltIn.ENTRIES);
    }

    /** Returns the OID of a catalog object. The next seven OIDs are reserved for its parts, such as its array type. */
    public static long ofObject(long objectId) {
        return FIRST_USER_OID + OIDS_PER_OBJECT * objectId;
    }

    /** Returns the OID of the row type of a relation or composite type. The next OID is that of its array type. */
    public static long ofRowType(long objectId) {
        return ofObject(objectId) + OIDS_PER_OBJECT / 2;
    }

    /** Returns the ID of the object from which an OID derives, or 0 for a built-in OID. */
    public static long objectIdOf(long oid) {
        return Math.max(0, oid - FIRST_USER_OID) / OIDS_PER_OBJECT;
    }

    public static int of(SqlType type) {
        boolean array = type.kind() == TypeKind.ARRAY && !type.isVector();
        SqlType base = array ? type.element() : type;
        if (base.kind() == TypeKind.ENUM) {
            return (int) ofObject(base.enumDef().id()) + (array ? 1 : 0);
        }
        if (base.kind() == TypeKind.RANGE) {
            return (int) ofObject(((RangeType) base).name().id()) + (array ? 1 : 0);
        }
        if (base instanceof ExtensionType added) {
            return (int) ofObject(added.id()) + (array ? 1 : 0);
        }
        if (base instanceof RowType row && row.systemName != null) {
            return row.systemName.oid() + (array ? 1 : 0);
        }
        CompositeDef composite = base.compositeDef();
        if (composite != null) {
            return (int) ofRowType(composite.id()) + (array ? 1 : 0);
        }
        return array ? entry(base).arrayOid : entry(base).oid;
    }

    private static Entry entry(SqlType type) {
        SqlType key = switch (type.kind()) {
            case ROW -> SqlType.row(List.of());
            case ARRAY -> type;
            default -> type.unconstrained();
        };
        return Objects.requireNonNull(BuiltIn.BY_TYPE.get(key));
    }

    /** Returns the type of a parameter that a client declares with an OID, or null if the type must be inferred. */
    public static @Nullable SqlType builtin(int oid) {
        return oid < FIRST_USER_OID ? BuiltIn.BY_OID.get(oid) : ExtensionType.withOid(oid);
    }

    /** Returns {@code pg_type.typlen}. */
    public static int length(SqlType type) {
        return type.kind().oid == 0 && type.kind() != TypeKind.SYSTEM ? type.kind().length : entry(type).length;
    }

    /** Returns {@code pg_attribute.atttypmod}, which is -1 for a type without modifiers. */
    public static int modifier(SqlType type) {
        SqlType base = type.baseType();
        if (base.equals(base.unconstrained())) {
            return -1;
        }
        return switch (base.kind()) {
            case CHAR, VARCHAR -> base.precision() == SqlType.UNSPECIFIED ? -1 : base.precision() + HEADER;
            case EXTENSION -> base.precision();
            case DECIMAL -> ((base.precision() << 16) | (base.scale() & SCALE_MASK)) + HEADER;
            case INTERVAL -> (INTERVAL_MASKS.get(base.scale()) << 16) | (base.precision() & NO_PRECISION);
            default -> base.kind().hasFractionalSeconds() || base.kind().isBitString() ? base.precision() : -1;
        };
    }

    /** Applies a {@link #modifier} to a scalar type. An invalid modifier is ignored. */
    public static SqlType withModifier(SqlType type, int modifier) {
        TypeKind kind = type.kind();
        try {
            return modifier < 0
                    ? type
                    : switch (kind) {
                        case CHAR, VARCHAR -> SqlType.of(kind, modifier - HEADER, 0);
                        case EXTENSION -> ((ExtensionType) type).withModifier(modifier);
                        case DECIMAL ->
                            SqlType.decimal(
                                    (modifier - HEADER) >> 16,
                                    (modifier - HEADER) << (Integer.SIZE - SCALE_BITS) >> (Integer.SIZE - SCALE_BITS));
                        case INTERVAL ->
                            SqlType.of(kind, (short) modifier, Math.max(0, INTERVAL_MASKS.indexOf(modifier >> 16)));
                        default ->
                            kind.hasFractionalSeconds() || kind.isBitString() ? SqlType.of(kind, modifier, 0) : type;
                    };
        } catch (IllegalArgumentException e) {
            return type;
        }
    }
}
