package org.tarndb.storage.format;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;

/**
 * The encoding of records as {@linkplain Stored numbered fields}, specified in docs/internals/file-format.md.
 *
 * <p>A field can be an int, long, boolean, string, byte array, enum, record, sealed type or {@link StoredAs} class, or
 * a list, set or map of these. Thread-safe.
 */
public final class RecordCodec {
    /** The encoding of one Java type. Records and sealed types have no {@code empty} value and are always written. */
    private record Codec(
            BiConsumer<ByteWriter, Object> writer,
            Function<ByteReader, Object> reader,
            @Nullable Object empty) {}

    private record Component(int position, Stored stored, Field field, Type type) {
        @Nullable
        Object defaultValue() {
            return stored.nullable() ? null : codec(type).empty;
        }
    }

    private static final Map<Type, Codec> CODECS = new ConcurrentHashMap<>();

    private RecordCodec() {}

    /**
     * Writes a value of a declared type.
     *
     * @throws IllegalStateException if a component or subclass has no unique number, or its type is not supported
     */
    public static <T> void write(ByteWriter out, Class<T> type, T value) {
        codec(type).writer.accept(out, value);
    }

    /** Reads a value. Throws FILE_FORMAT_UNKNOWN for an unknown required field, kind or constant, or FILE_CORRUPTED. */
    public static <T> T read(ByteReader in, Class<T> type) {
        return type.cast(codec(type).reader.apply(in));
    }

    /** Creates codecs on first use, which allows recursive types and keeps unused classes from loading. */
    private static Codec codec(Type type) {
        Codec codec = CODECS.get(type);
        if (codec == null) {
            try {
                codec = type instanceof ParameterizedType generic ? container(generic) : create((Class<?>) type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot store " + type, e);
            }
            if (codec.empty == null) {
                codec = substitutable((Class<?>) type, codec);
            }
            CODECS.put(type, codec);
        }
        return codec;
    }

    private static Codec substitutable(Class<?> type, Codec standard) {
        return new Codec(
                standard.writer,
                in -> in.substitution == null
                        ? standard.reader.apply(in)
                        : in.substitution.read(in, type, () -> standard.reader.apply(in)),
                null);
    }

    private static Codec create(Class<?> type) throws ReflectiveOperationException {
        if (type == long.class || type == Long.class) {
            return new Codec((out, value) -> out.putVarint((Long) value), ByteReader::getVarint, 0L);
        } else if (type == int.class || type == Integer.class) {
            return new Codec((out, value) -> out.putVarint((Integer) value), ByteReader::getSignedInt, 0);
        } else if (type == boolean.class) {
            return new Codec((out, value) -> out.putBoolean((Boolean) value), ByteReader::getBoolean, false);
        } else if (type == String.class) {
            return new Codec((out, value) -> out.putString((String) value), ByteReader::getString, "");
        } else if (type == byte[].class) {
            return new Codec((out, value) -> out.putBytes((byte[]) value), ByteReader::getBytes, new byte[0]);
        } else if (type.isEnum()) {
            return new Codec(
                    (out, value) -> out.putString(((Enum<?>) value).name()),
                    in -> readConstant(in, type),
                    type.getEnumConstants()[0]);
        } else if (type.isAnnotationPresent(StoredAs.class)) {
            return substitute(type, type.getAnnotation(StoredAs.class).value());
        } else if (type.isAnnotationPresent(ImplementedBy.class)) {
            return codec(Class.forName(type.getAnnotation(ImplementedBy.class).value()));
        } else if (type.isSealed()) {
            return sealed(type);
        } else if (type.isRecord()) {
            return record(type);
        }
        throw new IllegalStateException("cannot store " + type);
    }

    private static Object readConstant(ByteReader in, Class<?> type) {
        String name = in.getString();
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw in.unsupportedError(type.getSimpleName() + " " + name);
    }

    private static Codec container(ParameterizedType type) {
        Type raw = type.getRawType();
        Codec first = codec(type.getActualTypeArguments()[0]);
        if (raw == List.class || raw == Set.class) {
            return new Codec(
                    (out, value) -> {
                        out.putVarint(((Collection<?>) value).size());
                        ((Collection<?>) value).forEach(element -> first.writer.accept(out, element));
                    },
                    in -> {
                        Collection<Object> elements = raw == Set.class ? new LinkedHashSet<>() : new ArrayList<>();
                        for (int i = in.getCount(); i > 0; i--) {
                            elements.add(first.reader.apply(in));
                        }
                        return elements;
                    },
                    raw == Set.class ? Set.of() : List.of());
        } else if (raw == Map.class || raw == SortedMap.class) {
            Codec second = codec(type.getActualTypeArguments()[1]);
            return new Codec(
                    (out, value) -> {
                        out.putVarint(((Map<?, ?>) value).size());
                        ((Map<?, ?>) value).forEach((key, mapped) -> {
                            first.writer.accept(out, key);
                            second.writer.accept(out, mapped);
                        });
                    },
                    in -> {
                        Map<Object, Object> map = raw == Map.class ? new LinkedHashMap<>() : new TreeMap<>();
                        for (int i = in.getCount(); i > 0; i--) {
                            map.put(first.reader.apply(in), second.reader.apply(in));
                        }
                        return map;
                    },
                    raw == Map.class ? Map.of() : Collections.emptySortedMap());
        }
        throw new IllegalStateException("cannot store " + type);
    }

    private static Codec substitute(Class<?> type, Class<?> form) throws ReflectiveOperationException {
        Constructor<?> constructor = form.getDeclaredConstructor(type);
        constructor.setAccessible(true);
        return new Codec(
                (out, value) -> codec(form).writer.accept(out, instantiate(constructor, value)),
                in -> validated(in, type, (Supplier<?>) codec(form).reader.apply(in)),
                null);
    }

    private static Codec sealed(Class<?> type) {
        Map<Long, Class<?>> kinds = new HashMap<>();
        for (Class<?> subclass : type.getPermittedSubclasses()) {
            kinds.put(newNumber(kinds, subclass.getAnnotation(Stored.class), subclass), subclass);
        }
        return new Codec(
                (out, value) -> {
                    out.putVarint(value.getClass().getAnnotation(Stored.class).value());
                    codec(value.getClass()).writer.accept(out, value);
                },
                in -> {
                    long kind = in.getVarint();
                    Class<?> subclass = kinds.get(kind);
                    if (subclass == null) {
                        throw in.unsupportedError("kind " + kind + " of " + type.getSimpleName());
                    }
                    return codec(subclass).reader.apply(in);
                },
                null);
    }

    private static long newNumber(Map<Long, ?> used, @Nullable Stored stored, Object element) {
        if (stored == null || stored.value() < 1 || used.containsKey((long) stored.value())) {
            throw new IllegalStateException(element + " needs a unique @Stored number");
        }
        return stored.value();
    }

    private static Codec record(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] declared = type.getRecordComponents();
        Class<?>[] parameters = new Class<?>[declared.length];
        Map<Long, Component> components = new TreeMap<>();
        for (int i = 0; i < declared.length; i++) {
            Field field = type.getDeclaredField(declared[i].getName());
            field.setAccessible(true);
            parameters[i] = field.getType();
            Stored stored = declared[i].getAnnotation(Stored.class);
            components.put(
                    newNumber(components, stored, field), new Component(i, stored, field, field.getGenericType()));
        }
        Constructor<?> constructor = type.getDeclaredConstructor(parameters);
        constructor.setAccessible(true);
        return new Codec(
                (out, value) -> {
                    components.values().forEach(component -> writeField(out, component, value));
                    out.putVarint(0);
                },
                in -> readRecord(in, components, constructor),
                null);
    }

    private static void writeField(ByteWriter out, Component component, Object record) {
        Object value;
        try {
            value = component.field.get(record);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        if (value == null && !component.stored.nullable()) {
            throw new IllegalStateException(component.field + " is not stored as nullable");
        }
        if (value == null || Objects.deepEquals(value, component.defaultValue())) {
            return;
        }
        boolean optional = component.stored.optional();
        out.putVarint(2L * component.stored.value() + (optional ? 1 : 0));
        ByteWriter target = optional ? new ByteWriter() : out;
        codec(component.type).writer.accept(target, value);
        if (optional) {
            out.putBytes(target.toBytes());
        }
    }

    private static Object readRecord(ByteReader in, Map<Long, Component> components, Constructor<?> constructor) {
        Class<?> type = constructor.getDeclaringClass();
        @Nullable Object[] values = new Object[components.size()];
        for (long tag = in.getVarint(); tag != 0; tag = in.getVarint()) {
            Component component = components.get(tag >>> 1);
            boolean optional = (tag & 1) != 0;
            ByteReader source = optional ? in.getNested() : in;
            if (component != null) {
                values[component.position] = codec(component.type).reader.apply(source);
            } else if (!optional) {
                throw in.unsupportedError("field " + (tag >>> 1) + " of " + type.getSimpleName());
            }
        }
        for (Component component : components.values()) {
            if (values[component.position] == null && !component.stored.nullable()) {
                values[component.position] = component.defaultValue();
                if (values[component.position] == null) {
                    throw in.corruptionError(type.getSimpleName() + " has no " + component.field.getName());
                }
            }
        }
        return validated(in, type, () -> instantiate(constructor, values));
    }

    /** Creates an object, and reports values that its constructor rejects as corruption. */
    private static Object validated(ByteReader in, Class<?> type, Supplier<?> factory) {
        try {
            return factory.get();
        } catch (RuntimeException e) {
            if (e instanceof TarnException missing && missing.code() == ErrorCode.FILE_FORMAT_UNKNOWN) {
                throw e;
            }
            throw in.corruptionError("invalid " + type.getSimpleName() + ": " + e.getMessage());
        }
    }

    private static Object instantiate(Constructor<?> constructor, @Nullable Object... arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }
}
