package org.tarndb.planner.system;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.planner.catalog.Definitions;
import org.tarndb.planner.catalog.PgNames;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.catalog.PgObjects.Selection;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.scan.VirtualScan;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.ArrayShape;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.NamedOid;

/**
 * A builder for a view that has one row for each object of a stream. A {@link SystemRelation} declares the columns
 * of PostgreSQL's views, and the builder computes those of them that it names. A column of another view is added by its
 * name and its type, as in {@code "position int4"}.
 *
 * <p>A view whose stream starts from {@link Scan#selected} can declare {@linkplain #key keys}. A search for a key's
 * value then runs the same stream on only the schema objects that can have such a row.
 */
final class ViewBuilder<T> {
    private static final Pattern IDENTIFIER_COLUMN = Pattern.compile(".*_(catalog|schema|name)|grant(or|ee)");

    /** The ways to find the schema objects whose rows can have a value in a column. */
    enum Key {
        /** The OID of the object or of one of its parts. */
        OID,
        /** The unqualified name of the object or of one of its indexes or constraints. */
        NAME,
        /** The OID of the object or of something that it depends on. */
        REFERENCED_OID,
        /** The name of the object or of something that it depends on. */
        REFERENCED_NAME,
        /** Like {@link #OID}, in a column that also holds 0 or the hashed OIDs of defaults. */
        OPTIONAL_OID;

        /** Returns null if any object might have the value. */
        @Nullable
        Selection select(PgObjects objects, Object value) {
            if (value instanceof Long oid && this != OID && !PgObjects.isDerivedFromId(oid)) {
                return null;
            }
            Selection named = value instanceof Long oid
                    ? objects.withOid(oid)
                    : value instanceof VirtualScan.Range range
                            ? objects.withNames(range.start(), range.contains()::test)
                            : objects.withName((String) value);
            return this == REFERENCED_OID || this == REFERENCED_NAME ? named.withDependents() : named;
        }
    }

    /** The state of one scan. */
    static final class Scan {
        private final ExecutionContext context;
        private @Nullable PgObjects objects;
        private @Nullable Selection selection;

        Scan(ExecutionContext context) {
            this.context = context;
            services().onCatalogRead();
        }

        ExecutionContext context() {
            return context;
        }

        Catalog catalog() {
            return context.view().catalog();
        }

        PgObjects objects() {
            if (objects == null) {
                objects = services().catalog().describe(catalog());
            }
            return objects;
        }

        /** Returns the objects whose rows this scan reads. */
        Selection selected() {
            return selection == null ? objects().all() : selection;
        }

        /** Returns the selected objects of one class. */
        <O extends SchemaObject> Stream<O> selected(Class<O> type) {
            return selected().objects().filter(type::isInstance).map(type::cast);
        }

        /** Returns the selected objects of one class, if the user owns them or has a privilege on them. */
        <O extends SchemaObject> Stream<O> visible(Class<O> type) {
            return selected(type)
                    .filter(object -> context.session()
                            .searchPath()
                            .canAccess(object.name().schema()))
                    .filter(object -> services().authorizer().canSee(ObjectAddress.of(object))
                            || catalog().access().columnsWithAcl(object.id()).stream()
                                    .anyMatch(services().authorizer()::canSeeColumn));
        }

        /** Returns whether the user has the privileges of an object's owner. */
        boolean owns(SchemaObject object) {
            return services().authorizer().owns(ObjectAddress.of(object));
        }

        PgNames names() {
            return context.session().names(objects());
        }

        Definitions definitions() {
            return services().catalog().definitions(names());
        }

        SessionServices services() {
            return context.session().services();
        }

        @Nullable
        Long schemaOid(ObjectName name) {
            return objects().schemas().get(name.schema());
        }

        long ownerOid(@Nullable SchemaObject object) {
            return PgObjects.userOid(objects().ownerOf(object));
        }

        String ownerName(@Nullable SchemaObject object) {
            return catalog().access().nameOf(objects().ownerOf(object));
        }
    }

    @FunctionalInterface
    interface Property<T> {
        @Nullable
        Object of(T item);
    }

    @FunctionalInterface
    interface ScanProperty<T> {
        @Nullable
        Object of(T item, Scan scan);
    }

    private final String name;
    private final Function<Scan, Stream<T>> source;
    private final boolean declared;
    private final List<Column> columns = new ArrayList<>();
    private final List<ScanProperty<T>> properties = new ArrayList<>();
    private final Map<Integer, Key> keys = new LinkedHashMap<>();
    private boolean small;

    private ViewBuilder(String name, Function<Scan, Stream<T>> source) {
        this.name = name;
        this.source = source;
        SystemRelation relation = SystemRelation.find(name);
        declared = relation != null;
        for (SystemRelation.Column column : relation == null ? List.<SystemRelation.Column>of() : relation.columns()) {
            columns.add(new Column(column.name(), column.type(), column.domain()));
            properties.add((item, scan) -> column.constant());
        }
    }

    static <T> ViewBuilder<T> view(String name, Function<Scan, Stream<T>> source) {
        return new ViewBuilder<>(name, source);
    }

    /** Returns a declared relation that has no builder. */
    static VirtualTable empty(String name) {
        return view(name, scan -> Stream.empty()).build();
    }

    ViewBuilder<T> column(String declaration, Property<T> property) {
        return column(declaration, (item, scan) -> property.of(item));
    }

    ViewBuilder<T> column(String declaration, ScanProperty<T> property) {
        String[] words = declaration.split(" ", 2);
        if (!declared) {
            columns.add(new Column(words[0], Objects.requireNonNull(BuiltinTypes.parse(words[1])), null));
            properties.add(property);
        }
        for (int i = 0; declared && i < columns.size(); i++) {
            if (columns.get(i).name().equals(words[0])) {
                properties.set(i, property);
            }
        }
        return this;
    }

    /** Declares existing columns as keys. If a query restricts several keys, the earlier one is searched. */
    ViewBuilder<T> key(Key key, String... names) {
        List<String> all = columns.stream().map(Column::name).toList();
        for (String column : names) {
            keys.put(Objects.checkIndex(all.indexOf(column), all.size()), key);
        }
        return this;
    }

    /** Declares that a view with keys has few rows even in a large schema, so that joins start from it. */
    ViewBuilder<T> small() {
        small = true;
        return this;
    }

    /** Adds a string column. One that holds identifiers truncates the literals that it is compared with. */
    ViewBuilder<T> text(String column, Property<T> property) {
        return column(column + (IDENTIFIER_COLUMN.matcher(column).matches() ? " name" : " varchar"), property);
    }

    /** Adds the column {@code data_type}, which holds the SQL name of a type. */
    ViewBuilder<T> dataType(ScanProperty<T> name) {
        return column(
                "data_type",
                (item, scan) -> name.of(item, scan) instanceof String text
                        ? scan.names().quoteBuiltIn(text)
                        : null);
    }

    ViewBuilder<T> bigint(String column, Property<T> property) {
        return column(column + " int8", property);
    }

    /** Adds a column for an {@link Instant} or for microseconds since the epoch. */
    ViewBuilder<T> timestamp(String column, Property<T> property) {
        return column(column + " timestamptz", property);
    }

    ViewBuilder<T> yesNo(String column, Predicate<T> condition) {
        return text(column, item -> condition.test(item) ? "YES" : "NO");
    }

    /** Adds the catalog, schema and name of an object as three columns with a common prefix. */
    ViewBuilder<T> name(String prefix, Function<T, @Nullable ObjectName> name) {
        return catalogName(prefix + "_catalog", item -> name.apply(item) != null)
                .text(prefix + "_schema", optional(name, ObjectName::schema))
                .text(prefix + "_name", optional(name, ObjectName::name));
    }

    /** Adds a column with the name of the database, which is NULL for the items that fail a test. */
    ViewBuilder<T> catalogName(String column, Predicate<T> present) {
        return column(
                column + " name",
                (item, scan) ->
                        present.test(item) ? scan.catalog().access().database().name() : null);
    }

    /** Adds the number, SQLSTATE and message of an error. */
    ViewBuilder<T> error(Function<T, @Nullable TarnException> error) {
        return error(error, (item, scan) -> true);
    }

    /** Adds an error whose message is NULL unless the user may see the values that it can quote. */
    ViewBuilder<T> error(Function<T, @Nullable TarnException> error, BiPredicate<T, Scan> showsMessage) {
        Property<T> message = optional(error, TarnException::getMessage);
        return bigint("error_code", optional(error, e -> e.code().number()))
                .text("sql_state", optional(error, e -> e.code().sqlState()))
                .column("error varchar", (item, scan) -> showsMessage.test(item, scan) ? message.of(item) : null);
    }

    /** Returns a property of a part of the item, which is NULL if the part is absent. */
    static <T, P> Property<T> optional(Function<T, @Nullable P> part, Property<P> property) {
        return item -> {
            P found = part.apply(item);
            return found == null ? null : property.of(found);
        };
    }

    VirtualTable build() {
        return new VirtualTable(name, columns, List.copyOf(keys.keySet()), !keys.isEmpty() && !small, this::rows);
    }

    private @Nullable List<@Nullable Object[]> rows(
            ExecutionContext context, List<Integer> fields, int keyField, @Nullable Object keyValue) {
        Scan scan = new Scan(context);
        Stream<T> items;
        if (keyValue == null) {
            items = source.apply(scan);
        } else {
            Key key = keys.get(keyField);
            scan.selection = key == null ? null : key.select(scan.objects(), keyValue);
            if (scan.selection == null) {
                return null;
            }
            items = source.apply(scan).filter(item -> {
                Object value = value(item, keyField, scan);
                return keyValue instanceof VirtualScan.Range range
                        ? value != null && range.contains().test(value)
                        : keyValue.equals(value);
            });
        }
        List<@Nullable Object[]> rows = new ArrayList<>();
        items.forEach(item -> {
            context.cancellation().throwIfCancelled();
            @Nullable Object[] row = new @Nullable Object[fields.size()];
            for (int i = 0; i < row.length; i++) {
                row[i] = value(item, fields.get(i), scan);
            }
            rows.add(row);
        });
        return rows;
    }

    private @Nullable Object value(T item, int field, Scan scan) {
        Object value = properties.get(field).of(item, scan);
        if (value instanceof Integer number) {
            return number.longValue();
        }
        if (value instanceof List<?> elements && columns.get(field).type().isVector()) {
            return ArrayShape.startingAt(0, elements.size()).apply(elements);
        }
        if (value instanceof NamedOid named && scan.context().session().style().quotesAll()) {
            return new NamedOid(named.oid(), scan.names().quoteBuiltIn(named.name()));
        }
        if (value instanceof Instant instant) {
            return DateTimes.toMicros(instant);
        }
        return value instanceof Character ? value.toString() : value;
    }
}
