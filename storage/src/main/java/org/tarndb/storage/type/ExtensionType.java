package org.tarndb.storage.type;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.type.DataType.Cast;
import org.tarndb.storage.type.DataType.CastContext;

/**
 * The SQL type for a {@link DataType}. Its identity and OID depend only on the names of the type and its extension, so
 * it is the same type in every database, and can be bound without a catalog. The schema serves only to print the name.
 */
public final class ExtensionType extends SqlType {
    /** The number of object IDs of an extension: its own, and one for each type. */
    public static final int IDS_PER_EXTENSION = 16;

    private static final long FIRST_ID = 1 << 27;
    private static final int ID_SLOTS = 1 << 22;

    /** The {@link ServiceLoader} service through which the planner lists the extensions on the class path. */
    public interface Finder {
        /** Returns the types of each extension by its name. */
        Map<String, List<DataType>> types();
    }

    /** @param schema the schema of the extension, or empty if the type does not come from a catalog */
    public record Name(
            @Stored(1) String extension,
            @Stored(2) String schema,
            @Stored(3) String type) {}

    private static final class FinderHolder {
        static final Finder FINDER = ServiceLoader.load(Finder.class, Finder.class.getClassLoader())
                .findFirst()
                .orElse(Map::of);
    }

    private final Name name;
    private final List<String> identity;
    private final DataType implementation;
    private final long id;

    private ExtensionType(Name name, DataType implementation, long id, int modifier) {
        super(TypeKind.EXTENSION, modifier, 0);
        this.name = name;
        this.identity = List.of(name.extension, name.type);
        this.implementation = implementation;
        this.id = id;
    }

    /**
     * The type of a dropped column, which old rows and restore points still describe after its provider has been removed.
     * A value is its encoding, so that a checkpoint can store it again.
     */
    private record Missing(String extension, String name) implements DataType {
        @Override
        public Class<?> javaClass() {
            return ByteBuffer.class;
        }

        @Override
        public Object decode(byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }

        @Override
        public byte[] encode(Object value) {
            return ((ByteBuffer) value).array();
        }

        @Override
        public Object parse(String text) {
            throw error();
        }

        @Override
        public String format(Object value) {
            throw error();
        }

        @Override
        public byte[] sortKey(Object value) {
            throw error();
        }

        private TarnException error() {
            return missing("type \"" + name + "\" of extension \"" + extension + "\"");
        }
    }

    /** Returns a type. If the class path lacks it, using a value throws FILE_FORMAT_UNKNOWN. */
    public static ExtensionType of(Name name) {
        List<DataType> types = FinderHolder.FINDER.types().getOrDefault(name.extension, List.of());
        for (int i = 0; i < types.size(); i++) {
            if (types.get(i).name().equals(name.type)) {
                return new ExtensionType(name, types.get(i), idOf(name.extension) + 1 + i, UNSPECIFIED);
            }
        }
        return new ExtensionType(name, new Missing(name.extension, name.type), idOf(name.extension), UNSPECIFIED);
    }

    /** Throws FILE_FORMAT_UNKNOWN unless the class path has an extension with some types. */
    public static void requireProvider(String extension, List<String> types) {
        if (!FinderHolder.FINDER.types().containsKey(extension)) {
            throw missing("extension \"" + extension + "\"");
        }
        for (String type : types) {
            if (of(new Name(extension, "", type)).implementation instanceof Missing) {
                throw missing("type \"" + type + "\" of extension \"" + extension + "\"");
            }
        }
    }

    private static TarnException missing(String subject) {
        return new TarnException(
                        ErrorCode.FILE_FORMAT_UNKNOWN,
                        "the database needs " + subject + ", which is not on the class path")
                .withHint("Add the jar that provides it.");
    }

    /** Returns the types of all extensions on the class path. */
    public static Stream<ExtensionType> all() {
        return FinderHolder.FINDER.types().entrySet().stream()
                .flatMap(entry -> entry.getValue().stream().map(type -> of(new Name(entry.getKey(), "", type.name()))));
    }

    /** Returns the object ID of an extension, which lies far above the IDs that a database assigns. */
    public static long idOf(String extension) {
        return FIRST_ID + (long) IDS_PER_EXTENSION * Math.floorMod(extension.hashCode(), ID_SLOTS);
    }

    /** Returns the type or array type with an OID, or null. */
    static @Nullable SqlType withOid(int oid) {
        return TypeOids.objectIdOf(oid) < FIRST_ID
                ? null
                : all().flatMap(type -> Stream.of(type, array(type)))
                        .filter(type -> TypeOids.of(type) == oid)
                        .findFirst()
                        .orElse(null);
    }

    public Name name() {
        return name;
    }

    public DataType implementation() {
        return implementation;
    }

    /** Returns this type with a valid {@linkplain DataType#modifier modifier}, or with {@link #UNSPECIFIED}. */
    public ExtensionType withModifier(int modifier) {
        return modifier == precision() ? this : new ExtensionType(name, implementation, id, modifier);
    }

    /** Returns this type with the modifiers that follow its name in SQL, if there are any. */
    public ExtensionType withModifiers(List<Integer> written) {
        return written.isEmpty() ? this : withModifier(implementation.modifier(written));
    }

    @Override
    public SqlType unconstrained() {
        return withModifier(UNSPECIFIED);
    }

    long id() {
        return id;
    }

    /** Returns whether a type is an extension's {@linkplain DataType#isString string type}. */
    public static boolean isString(SqlType type) {
        return type instanceof ExtensionType added && added.implementation.isString();
    }

    /** Returns the context that an extension declares for a cast between different types, or null. */
    public static @Nullable CastContext castContext(SqlType from, SqlType to) {
        Cast cast = declaredCast(from, to);
        if (cast != null) {
            return cast.context();
        }
        if (isString(from) && (to.kind() == TypeKind.TEXT || to.kind() == TypeKind.VARCHAR)) {
            return CastContext.IMPLICIT;
        }
        return isString(to) && from.kind() != TypeKind.UNKNOWN ? CastContext.ASSIGNMENT : null;
    }

    /** Returns whether a cast from a type does nothing but {@link #parse(String, Runnable)}. */
    public boolean parses(SqlType from) {
        return from.kind().isCharacter() && !implementation.isString() && declaredCast(from, this) == null;
    }

    static @Nullable Cast declaredCast(SqlType from, SqlType to) {
        Cast cast = from instanceof ExtensionType source ? find(source.implementation.castsTo(), to) : null;
        return cast == null && to instanceof ExtensionType target
                ? find(target.implementation.castsFrom(), from)
                : cast;
    }

    private static @Nullable Cast find(List<Cast> casts, SqlType other) {
        for (Cast cast : casts) {
            if (cast.other().equals(other.unconstrained())) {
                return cast;
            }
        }
        return null;
    }

    static Object apply(Cast cast, Object value) {
        try {
            return Objects.requireNonNull(cast.function().apply(value));
        } catch (RuntimeException e) {
            throw failure("cast", e);
        }
    }

    private static TarnException failure(String action, RuntimeException e) {
        return e instanceof TarnException own
                ? own
                : new TarnException(ErrorCode.EXTERNAL_ROUTINE_FAILED, action + " failed: " + e, e);
    }

    @Override
    Object input(String text, ZoneId zone) {
        return parse(text, () -> {});
    }

    /** See {@link DataType#parse(String, Runnable)}. */
    public Object parse(String text, Runnable poll) {
        try {
            return constrain(Objects.requireNonNull(implementation.parse(text, poll)), false);
        } catch (IllegalArgumentException e) {
            throw invalidInput(text).withDetail(e.getMessage());
        } catch (RuntimeException e) {
            throw failure("input of type " + this, e);
        }
    }

    @Override
    public String format(Object value, ZoneId zone) {
        return implementation.format(value);
    }

    @Override
    boolean canConvert(SqlType from) {
        return identity.equals(from.identity()) || implementation.isString();
    }

    @Override
    Object convert(Object value, SqlType from, ZoneId zone) {
        return identity.equals(from.identity()) ? value : input((String) TEXT.convert(value, from, zone), zone);
    }

    @Override
    Object constrain(Object value, boolean truncate) {
        if (precision() != UNSPECIFIED) {
            implementation.check(value, precision());
        }
        return value;
    }

    @Override
    boolean includes(SqlType other) {
        return equals(other) || equals(other.unconstrained());
    }

    @Override
    public int compare(Object a, Object b) {
        return implementation.compare(a, b);
    }

    @Override
    public Object hashKey(Object value) {
        return new String(encodeKey(value), StandardCharsets.ISO_8859_1);
    }

    @Override
    public long heapBytes(Object value) {
        return implementation.heapBytes(value);
    }

    @Override
    public byte[] encode(Object value) {
        return implementation.encode(value);
    }

    @Override
    public Object decode(byte[] bytes, int from, int to) {
        return implementation.decode(Arrays.copyOfRange(bytes, from, to));
    }

    @Override
    public byte[] send(Object value) {
        return encode(value);
    }

    @Override
    public Object receive(ByteBuffer data) {
        byte[] bytes = new byte[data.remaining()];
        data.get(bytes);
        return constrain(implementation.receive(bytes), false);
    }

    @Override
    public byte[] encodeKey(Object value) {
        return implementation.sortKey(value);
    }

    @Override
    public Object decodeKey(byte[] key) {
        return implementation.fromSortKey(key);
    }

    @Override
    public boolean hasLosslessKey() {
        return false;
    }

    @Override
    Object identity() {
        return identity;
    }

    @Override
    public Object version() {
        return List.of(name, precision());
    }

    @Override
    public String shortName() {
        return name.type;
    }

    @Override
    public String toString() {
        return printName(name.schema.isEmpty() || name.schema.equals("pg_catalog") ? "public" : name.schema, name.type)
                + precisionSuffix();
    }
}
