package org.tarndb.storage.type;

import java.util.ArrayList;
import java.util.Collections;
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

    private static final List<Entry> ENTRIES = new ArrayList<>();
    private static final Map<SqlType, Entry> BY_TYPE = new HashMap<>();
    private static final Map<Integer, SqlType> BY_OID = new HashMap<>();

    static {
        add(16, 1000, 1, SqlType.BOOLEAN);
        add(17, 1001, -1, SqlType.BYTEA);
        add(20, 1016, 8, SqlType.BIGINT);
        add(21, 1005, 2, SqlType.SMALLINT);
        add(22, 0, -1, SqlType.INT2VECTOR);
        add(23, 1007, 4, SqlType.INTEGER);
        add(25, 1009, -1, SqlType.TEXT);
        add(114, 199, -1, SqlType.JSON);
        add(700, 1021, 4, SqlType.REAL);
        add(701, 1022, 8, SqlType.DOUBLE);
        add(705, 0, -2, SqlType.UNKNOWN);
        add(1042, 1014, -1, SqlType.BPCHAR);
        add(1043, 1015, -1, SqlType.VARCHAR);
        add(1082, 1182, 4, SqlType.DATE);
        add(1083, 1183, 8, SqlType.TIME);
        add(1114, 1115, 8, SqlType.TIMESTAMP);
        add(1184, 1185, 8, SqlType.TIMESTAMP_TZ);
        add(1186, 1187, 16, SqlType.INTERVAL);
        add(1700, 1231, -1, SqlType.NUMERIC);
        add(2249, 2287, -1, SqlType.row(List.of()));
        add(2950, 2951, 16, SqlType.UUID);
        add(3802, 3807, -1, SqlType.JSONB);
        for (OidAlias alias : OidAlias.values()) {
            add(alias.oid, alias.arrayOid, 4, alias.type());
        }
        add(new Entry(18, 1002, "char", 1, SqlType.TEXT));
        add(new Entry(19, 1003, "name", 64, SqlType.TEXT));
        add(new Entry(26, 1028, "oid", 4, SqlType.BIGINT));
    }

    private TypeOids() {}

    private static void add(int oid, int arrayOid, int length, SqlType type) {
        add(new Entry(oid, arrayOid, type.shortName(), length, type));
    }

    private static void add(Entry entry) {
        ENTRIES.add(entry);
        BY_TYPE.putIfAbsent(entry.type, entry);
        SqlType type = entry.type.kind() == TypeKind.OID_ALIAS ? SqlType.TEXT : entry.type;
        if (entry.arrayOid != 0 && !type.isPseudoType()) {
            BY_OID.put(entry.oid, type);
            BY_OID.put(entry.arrayOid, SqlType.array(type));
        }
    }

    public static List<Entry> entries() {
        return Collections.unmodifiableList(ENTRIES);
    }

    /** Returns the OID of a catalog object. The next three OIDs are reserved for its parts, such as its array type. */
    public static long ofObject(long objectId) {
        return FIRST_USER_OID + 4 * objectId;
    }

    public static int of(SqlType type) {
        boolean array = type.kind() == TypeKind.ARRAY && type.lowerBound() == 1;
        SqlType base = array ? type.element() : type;
        if (base.kind() == TypeKind.ENUM) {
            return (int) ofObject(base.enumDef().id()) + (array ? 1 : 0);
        }
        return array ? entry(base).arrayOid : entry(base).oid;
    }

    private static Entry entry(SqlType type) {
        SqlType key = switch (type.kind()) {
            case ROW -> SqlType.row(List.of());
            case ARRAY -> type;
            default -> type.unconstrained();
        };
        return Objects.requireNonNull(BY_TYPE.get(key));
    }

    /** Returns the type of a parameter that a client declares with an OID, or null if the type must be inferred. */
    public static @Nullable SqlType builtin(int oid) {
        return BY_OID.get(oid);
    }

    /** Returns {@code pg_type.typlen}. */
    public static int length(SqlType type) {
        return switch (type.kind()) {
            case ARRAY -> -1;
            case ENUM -> Integer.BYTES;
            default -> entry(type).length;
        };
    }

    /** Returns {@code pg_attribute.atttypmod}, which is -1 for a type without modifiers. */
    public static int modifier(SqlType type) {
        SqlType base = type.baseType();
        if (base.equals(base.unconstrained())) {
            return -1;
        }
        return switch (base.kind()) {
            case CHAR, VARCHAR -> base.precision() + HEADER;
            case DECIMAL -> ((base.precision() << 16) | base.scale()) + HEADER;
            case INTERVAL -> (INTERVAL_MASKS.get(base.scale()) << 16) | (base.precision() & NO_PRECISION);
            default -> base.kind().hasFractionalSeconds() ? base.precision() : -1;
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
                        case DECIMAL -> SqlType.decimal((modifier - HEADER) >> 16, (short) (modifier - HEADER));
                        case INTERVAL ->
                            SqlType.of(kind, (short) modifier, Math.max(0, INTERVAL_MASKS.indexOf(modifier >> 16)));
                        default -> kind.hasFractionalSeconds() ? SqlType.of(kind, modifier, 0) : type;
                    };
        } catch (IllegalArgumentException e) {
            return type;
        }
    }
}
