package org.tarndb.txn.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexState;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.TableAlterations;
import org.tarndb.storage.catalog.TableBuilder;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.RangeType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.capture.BulkChange;
import org.tarndb.txn.capture.ChangeLog;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableChange;

/** Round trips of every type that the catalog, its changes or the change log can contain, found by reflection. */
class StoredFormatTest {
    static Set<Class<?>> storedTypes() {
        Set<Class<?>> found = new LinkedHashSet<>();
        collect(Catalog.class, found);
        collect(CatalogChange.class, found);
        collect(StreamedTable.class, found);
        collect(BulkChange.class, found);
        Stream.of(ChangeLog.class.getDeclaredClasses()).filter(Class::isRecord).forEach(type -> collect(type, found));
        return found;
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> collect(argument, found));
        } else if (type instanceof Class<?> raw && raw.getPackageName().startsWith("org.tarndb") && found.add(raw)) {
            if (raw.isSealed() && raw.isInterface()) {
                Stream.of(raw.getPermittedSubclasses()).forEach(subclass -> collect(subclass, found));
            }
            components(raw).forEach(component -> collect(component.getGenericType(), found));
        }
    }

    private static List<RecordComponent> components(Class<?> type) {
        StoredAs form = type.getAnnotation(StoredAs.class);
        Class<?> stored = form == null ? type : form.value();
        return stored.isRecord() ? List.of(stored.getRecordComponents()) : List.of();
    }

    @ParameterizedTest
    @MethodSource("storedTypes")
    @Tag("slow")
    <T> void roundTripsRandomValues(Class<T> type) throws ReflectiveOperationException {
        for (long seed = 0; seed < 50; seed++) {
            T value = type.cast(randomValue(type, new Random(seed)));
            ByteWriter out = new ByteWriter();
            RecordCodec.write(out, type, value);
            ByteReader in = new ByteReader(out.toBytes(), "the test");
            assertEquals(contents(value), contents(RecordCodec.read(in, type)), "seed " + seed);
            in.requireEnd();
        }
    }

    /** A change to an existing line of the list makes existing databases unreadable, unless it only renames a field. */
    @Test
    void matchesDocumentedNumbers() throws IOException {
        Set<String> declared = new TreeSet<>();
        for (Class<?> type : storedTypes()) {
            String name = type.getName().replaceAll(".*\\.", "").replace('$', '.');
            if (type.isAnnotationPresent(Stored.class)) {
                declared.add(
                        name + " is kind " + type.getAnnotation(Stored.class).value());
            }
            for (RecordComponent component : components(type)) {
                Stored stored = component.getAnnotation(Stored.class);
                declared.add(String.format(
                        Locale.ROOT,
                        "%s %2d %s: %s%s%s",
                        name,
                        stored.value(),
                        component.getName(),
                        component
                                .getGenericType()
                                .getTypeName()
                                .replaceAll("\\w+\\.", "")
                                .replace('$', '.'),
                        stored.nullable() ? " nullable" : "",
                        stored.optional() ? " optional" : ""));
            }
            for (Object constant : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
                boolean first = constant.equals(type.getEnumConstants()[0]);
                declared.add(name + " " + ((Enum<?>) constant).name() + (first ? " (default)" : ""));
            }
        }
        Path list = Path.of("../docs/internals/stored-fields.txt");
        if (Boolean.getBoolean("record")) {
            Files.write(list, declared);
        }
        List<String> documented = Files.readAllLines(list);
        List<String> differences = new ArrayList<>();
        documented.stream().filter(line -> !declared.contains(line)).forEach(line -> differences.add("- " + line));
        declared.stream().filter(line -> !documented.contains(line)).forEach(line -> differences.add("+ " + line));
        assertEquals(List.of(), differences, "edit " + list + ", or run this test with -Drecord=true");
    }

    @Test
    void declaresNullableFieldsAsNullable() {
        Set<String> wrong = new HashSet<>();
        for (Class<?> type : storedTypes()) {
            for (RecordComponent component : components(type)) {
                if (isNullable(component)
                        != component.getAnnotation(Stored.class).nullable()) {
                    wrong.add(type.getSimpleName() + "." + component.getName());
                }
            }
        }
        assertEquals(Set.of(), wrong);
    }

    /** A field that is added to a class but not to its stored form would be lost at the next restart. */
    @Test
    void storesEveryFieldOfTableBuilder() {
        List<String> stored = components(TableDef.class).stream()
                .map(RecordComponent::getName)
                .toList();
        for (var field : TableBuilder.class.getDeclaredFields()) {
            assertTrue(stored.contains(field.getName()) || field.getName().equals("schemas"), field::toString);
        }
    }

    private static boolean isNullable(RecordComponent component) {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    /** Returns a value that can be compared even if it contains classes without {@code equals}. */
    private static @Nullable Object contents(@Nullable Object value) throws ReflectiveOperationException {
        List<@Nullable Object> parts = new ArrayList<>();
        if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        } else if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                parts.add(contents(element));
            }
        } else if (value instanceof Map<?, ?> map) {
            return contents(List.of(map.keySet(), map.values()));
        } else if (value instanceof Record) {
            parts.add(value.getClass());
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                var accessor = component.getAccessor();
                accessor.setAccessible(true);
                parts.add(contents(accessor.invoke(value)));
            }
        } else if (value != null && value.getClass().isAnnotationPresent(StoredAs.class)) {
            Constructor<?> form =
                    value.getClass().getAnnotation(StoredAs.class).value().getDeclaredConstructor(value.getClass());
            form.setAccessible(true);
            return contents(form.newInstance(value));
        } else {
            return value;
        }
        return parts;
    }

    private static Object randomValue(Type type, Random random) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            Map<Object, Object> map = new LinkedHashMap<>();
            for (int i = random.nextInt(3); i > 0; i--) {
                map.put(randomValue(arguments[0], random), randomValue(arguments[arguments.length - 1], random));
            }
            if (arguments.length == 1) {
                return generic.getRawType() == Set.class ? map.keySet() : List.copyOf(map.keySet());
            }
            return generic.getRawType() == Map.class ? map : new TreeMap<>(map);
        }
        Class<?> raw = (Class<?>) type;
        if (raw == long.class || raw == Long.class) {
            return new long[] {0, 1, -1, 300, Long.MIN_VALUE, Long.MAX_VALUE}[random.nextInt(6)];
        } else if (raw == int.class || raw == Integer.class) {
            return new int[] {0, 1, -1, 300, Integer.MIN_VALUE, Integer.MAX_VALUE}[random.nextInt(6)];
        } else if (raw == boolean.class) {
            return random.nextBoolean();
        } else if (raw == String.class) {
            return "ü".repeat(random.nextInt(4));
        } else if (raw == byte[].class) {
            return new byte[random.nextInt(3)];
        } else if (raw.isEnum()) {
            return raw.getEnumConstants()[random.nextInt(raw.getEnumConstants().length)];
        } else if (raw == SqlType.class) {
            return randomType(random);
        } else if (raw == SqlType.Domain.class) {
            return randomValue(DomainDef.Use.class, random);
        } else if (raw == TableDef.class) {
            return randomTable(random);
        } else if (raw == TableChange.AddColumn.class) {
            return new TableChange.AddColumn(
                    random.nextInt(3), new ColumnDef("c", SqlType.TEXT, true, null), random.nextBoolean() ? null : "");
        } else if (raw.isAnnotationPresent(StoredAs.class)) {
            return randomInstance(raw.getAnnotation(StoredAs.class).value(), random);
        } else if (raw.isSealed()) {
            Class<?> subclass = raw.getPermittedSubclasses()[random.nextInt(raw.getPermittedSubclasses().length)];
            return randomValue(subclass == ExtensionDef.class ? raw : subclass, random);
        }
        return randomInstance(raw, random);
    }

    /** Creates a record, or the object that a stored form represents, from the first arguments that are valid. */
    private static Object randomInstance(Class<?> type, Random random) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Constructor<?> constructor = type.getDeclaredConstructor(
                Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        for (int attempt = 0; ; attempt++) {
            @Nullable Object[] arguments = new Object[components.length];
            for (int i = 0; i < arguments.length; i++) {
                boolean absent = isNullable(components[i]) && random.nextBoolean();
                arguments[i] = absent ? null : randomValue(components[i].getGenericType(), random);
            }
            try {
                Object record = constructor.newInstance(arguments);
                return record instanceof Supplier<?> form ? form.get() : record;
            } catch (InvocationTargetException | RuntimeException e) {
                if (attempt == 1_000) {
                    throw e;
                }
            }
        }
    }

    private static SqlType randomType(Random random) {
        TypeKind kind = TypeKind.values()[random.nextInt(TypeKind.values().length)];
        return switch (kind) {
            case EXTENSION -> ExtensionType.of(new ExtensionType.Name("e", "s", "t"));
            case ENUM -> SqlType.enumOf(EnumDef.of(5, "s", "e", List.of("a", "b")));
            case RANGE ->
                new RangeType.Definition(SqlType.TIME, new RangeType.Name(6, "s", "r"), new RangeType.Name(7, "s", "m"))
                        .type(random.nextBoolean());
            case ARRAY -> random.nextBoolean() ? SqlType.INT2VECTOR : SqlType.array(SqlType.varchar(3));
            case ROW -> randomTable(random).rowType();
            default -> SqlType.of(kind);
        };
    }

    private static TableDef randomTable(Random random) {
        long id = 1 + random.nextInt(1_000);
        IndexDef index =
                new IndexDef(id + 1, "i", id, List.of(new IndexColumn(0, true, true)), true, false, IndexState.ACTIVE);
        TableDef table = TableDef.builder(id, new ObjectName("s", "t" + id))
                .columns(List.of(
                        new ColumnDef("a", SqlType.BIGINT, false, null), new ColumnDef("b", SqlType.DATE, true, null)))
                .primaryKey(List.of(0), "p")
                .indexes(List.of(index))
                .build();
        ColumnDef added = new ColumnDef("c", SqlType.TEXT, true, null);
        return random.nextBoolean()
                ? table
                : TableAlterations.withoutColumn(TableAlterations.withColumn(table, added, "missing"), 1);
    }
}
