package org.tarndb.planner.system;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.algebra.VirtualTable.Column;
import org.tarndb.planner.catalog.PgObjects;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.function.SessionServices;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.BuiltinTypes;
import org.tarndb.storage.type.SqlType;

/**
 * A builder for a view that has one row for each object of a stream. A column is declared by its name and its type, as in
 * {@code "relnatts int2"}.
 */
final class ViewBuilder<T> {
    /** The state of one scan. */
    record Scan(ExecutionContext context, PgObjects objects) {
        SessionServices services() {
            return context.session().services();
        }

        @Nullable
        Long schemaOid(ObjectName name) {
            return objects.schemas().get(name.schema());
        }

        long ownerOid(@Nullable SchemaObject object) {
            return PgObjects.userOid(objects.ownerOf(object));
        }

        String ownerName(@Nullable SchemaObject object) {
            return objects.catalog().access().nameOf(objects.ownerOf(object));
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
            Scan scan = new Scan(
                    context,
                    context.session()
                            .services()
                            .catalog()
                            .describe(context.view().catalog()));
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
            } else {
                row[i] = value instanceof Character ? value.toString() : value;
            }
        }
        return row;
    }
}
