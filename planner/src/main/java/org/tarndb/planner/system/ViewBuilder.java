package org.tarndb.planner.system;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.DateTimes;
import org.tarndb.storage.type.SqlType;

/**
 * A builder for a view that has one row for each object of a stream. A column is declared by its name and its type, as in
 * {@code "relnatts int2"}.
 */
final class ViewBuilder<T> {
    /** The state of one scan. */
    static final class Scan {
        private final ExecutionContext context;
        private @Nullable PgObjects objects;

        Scan(ExecutionContext context) {
            this.context = context;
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

        /** Returns the objects of one class, if the user owns them or has a privilege on them. */
        <O extends SchemaObject> Stream<O> visible(Class<O> type) {
            return catalog().objects(type).stream()
                    .filter(object -> context.session()
                            .searchPath()
                            .canAccess(object.name().schema()))
                    .filter(object -> services().authorizer().canSee(ObjectAddress.of(object)));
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
    private final List<Column> columns = new ArrayList<>();
    private final List<ScanProperty<T>> properties = new ArrayList<>();

    private ViewBuilder(String name, Function<Scan, Stream<T>> source) {
        this.name = name;
        this.source = source;
    }

    static <T> ViewBuilder<T> view(String name, Function<Scan, Stream<T>> source) {
        return new ViewBuilder<>(name, source);
    }

    ViewBuilder<T> column(String declaration, Property<T> property) {
        return column(declaration, (item, scan) -> property.of(item));
    }

    ViewBuilder<T> column(String declaration, ScanProperty<T> property) {
        columns.add(parse(declaration));
        properties.add(property);
        return this;
    }

    /** Adds a string column. One that holds identifiers truncates the literals that it is compared with. */
    ViewBuilder<T> text(String column, Property<T> property) {
        boolean identifier = column.matches(".*_(catalog|schema|name)|grant(or|ee)");
        return column(column + (identifier ? " name" : " varchar"), property);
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
        return text(prefix + "_catalog", optional(name, found -> Catalog.SQL_NAME))
                .text(prefix + "_schema", optional(name, ObjectName::schema))
                .text(prefix + "_name", optional(name, ObjectName::name));
    }

    /** Adds the number, SQLSTATE and message of an error. */
    ViewBuilder<T> error(Function<T, @Nullable TarnException> error) {
        return bigint("error_code", optional(error, e -> e.code().number()))
                .text("sql_state", optional(error, e -> e.code().sqlState()))
                .text("error", optional(error, TarnException::getMessage));
    }

    /** Returns a property of a part of the item, which is NULL if the part is absent. */
    static <T, P> Property<T> optional(Function<T, @Nullable P> part, Property<P> property) {
        return item -> {
            P found = part.apply(item);
            return found == null ? null : property.of(found);
        };
    }

    /** Adds comma-separated columns that are NULL, or have the value after an equals sign, in every row. */
    ViewBuilder<T> constants(String declarations) {
        for (String declaration : declarations.split(",", -1)) {
            String[] sides = declaration.strip().split("=", 2);
            Object value = sides.length == 1 ? null : parse(sides[0]).type().parse(sides[1], ZoneOffset.UTC);
            column(sides[0], item -> value);
        }
        return this;
    }

    private static Column parse(String declaration) {
        String[] words = declaration.split(" ", 2);
        SqlType type = words[1].equals("int2vector")
                ? SqlType.INT2VECTOR
                : Objects.requireNonNull(BuiltinTypes.parse(words[1]));
        return new Column(words[0], words[1].matches("int2vector|name|oid") ? type : type.unconstrained());
    }

    VirtualTable build() {
        return new VirtualTable(name, columns, context -> {
            Scan scan = new Scan(context);
            List<@Nullable Object[]> rows = new ArrayList<>();
            source.apply(scan).forEach(item -> rows.add(row(item, scan)));
            return rows;
        });
    }

    private @Nullable Object[] row(T item, Scan scan) {
        scan.context.cancellation().throwIfCancelled();
        @Nullable Object[] row = new @Nullable Object[properties.size()];
        for (int i = 0; i < row.length; i++) {
            Object value = properties.get(i).of(item, scan);
            if (value instanceof Integer number) {
                row[i] = number.longValue();
            } else if (value instanceof Instant instant) {
                row[i] = DateTimes.toMicros(instant);
            } else {
                row[i] = value instanceof Character ? value.toString() : value;
            }
        }
        return row;
    }
}
