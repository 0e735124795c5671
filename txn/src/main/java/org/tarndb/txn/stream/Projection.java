package org.tarndb.txn.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.ChangeStreams;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.StreamedTable;
import org.tarndb.storage.catalog.StreamedTable.Route;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.LargeValue;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.LargeValues;

/** One version of a table through all publications of a reader. Immutable. */
final class Projection {
    final StreamedTable source;

    /** One of the routes, which all have the same target and columns. */
    final Route route;

    final StreamEvent.Relation relation;

    /** Whether the reader is a Java subscription, which gets all values and knows a table only by its name. */
    final boolean followsNames;

    private final List<Route> routes;
    private final List<@Nullable RowExpression> filters = new ArrayList<>();
    private final int[] ordinals;

    private Projection(StreamedTable source, List<Route> routes) {
        this.source = source;
        this.routes = routes;
        this.route = routes.get(0);
        this.followsNames = ChangeStreams.isPublicationOfSlot(route.publication());
        TableDef table = source.table();
        for (Route other : routes) {
            if (!other.columns().equals(route.columns())) {
                throw new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED,
                        "cannot use different column lists for table \"" + route.name()
                                + "\" in different publications");
            }
            filters.add(other.filter().isEmpty() ? null : source.compileFilter(other));
        }
        this.ordinals = route.columns().stream().mapToInt(table::ordinalOf).toArray();
        this.relation = new StreamEvent.Relation(
                route.targetId(),
                route.name(),
                Arrays.stream(ordinals).mapToObj(table.columns()::get).toList(),
                route.key().stream().map(route.columns()::indexOf).toList(),
                route.fullIdentity() || route.key().isEmpty());
    }

    /** Returns null if none of the publications includes the table. The route with the topmost target prevails. */
    static @Nullable Projection of(StreamedTable source, List<String> publications) {
        List<Route> routes = source.routes().stream()
                .filter(route -> publications.contains(route.publication()))
                .toList();
        int height = routes.stream().mapToInt(Route::height).max().orElse(0);
        return routes.isEmpty()
                ? null
                : new Projection(
                        source,
                        routes.stream()
                                .filter(route -> route.height() == height)
                                .toList());
    }

    /** Returns whether the table appears under its own name. */
    boolean isTarget() {
        return route.height() == 0;
    }

    boolean publishes(Action action) {
        for (Route each : routes) {
            if (each.actions().contains(action)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the consumer receives all that it needs to keep a copy of the rows. */
    boolean mirrors() {
        return publishes(Action.INSERT) && publishes(Action.UPDATE) && publishes(Action.DELETE);
    }

    /** Returns whether the consumer receives rows, but none from a comparison. */
    boolean needsOperations() {
        return !publishes(Action.UPDATE) && routes.stream().anyMatch(Route::needsOperations);
    }

    /** Returns whether a publication sends an action for a row. */
    boolean matches(Action action, StreamedRow row) {
        for (int i = 0; i < routes.size(); i++) {
            RowExpression filter = filters.get(i);
            if (routes.get(i).actions().contains(action) && (filter == null || test(filter, row))) {
                return true;
            }
        }
        return false;
    }

    private boolean test(RowExpression filter, StreamedRow row) {
        TableDef table = source.table();
        byte[] attached = LargeValue.isReferencedBy(row.bytes())
                ? LargeValues.attach(table, row.bytes(), filter.columns()::contains, value -> load(row, value))
                : row.bytes();
        return Boolean.TRUE.equals(filter.evaluate(table.layout(), attached));
    }

    /** Returns whether the consumer takes this for the same table as an earlier projection. */
    boolean continues(Projection earlier) {
        return followsNames ? route.hasSameTarget(earlier.route) : route.targetId() == earlier.route.targetId();
    }

    boolean hasSameValues(Projection earlier) {
        return route.filter().equals(earlier.route.filter())
                && source.hasSameValues(route, earlier.source, earlier.route, route::isSameType);
    }

    /** Returns whether both tables store their rows under the same columns, in the same encoding. */
    boolean hasSameRowKeys(Projection earlier) {
        TableDef table = source.table();
        TableDef old = earlier.source.table();
        return table.primaryKey().size() == old.primaryKey().size()
                && IntStream.range(0, table.primaryKey().size()).allMatch(i -> {
                    int ordinal = table.primaryKey().get(i);
                    int oldOrdinal = old.primaryKey().get(i);
                    return old.ordinalOfSameColumn(table, ordinal) == oldOrdinal
                            && route.isSameType(
                                    old.columns().get(oldOrdinal).type(),
                                    table.columns().get(ordinal).type());
                });
    }

    boolean hasSameDefinition(Projection earlier) {
        int[] sources = sourcesIn(earlier);
        return route.name().equals(earlier.route.name())
                && route.columns().equals(earlier.route.columns())
                && IntStream.range(0, sources.length)
                        .allMatch(i -> sources[i] == i
                                && type(i).toString().equals(earlier.type(i).toString()));
    }

    /** Returns, for each column, the index of the same column in an earlier projection, or -1. */
    int[] sourcesIn(Projection earlier) {
        List<Integer> earlierOrdinals = Arrays.stream(earlier.ordinals).boxed().toList();
        return Arrays.stream(ordinals)
                .map(ordinal ->
                        earlierOrdinals.indexOf(earlier.source.table().ordinalOfSameColumn(source.table(), ordinal)))
                .toArray();
    }

    @Nullable
    Object[] earlierNames(Projection earlier) {
        return Arrays.stream(sourcesIn(earlier))
                .mapToObj(index -> index < 0 ? null : earlier.route.columns().get(index))
                .toArray();
    }

    SqlType type(int column) {
        return relation.columns().get(column).type();
    }

    void insert(StreamedRow row, Consumer<StreamEvent> events) {
        if (matches(Action.INSERT, row)) {
            events.accept(StreamEvent.of(StreamEvent.Kind.INSERT, relation, null, decode(row)));
        }
    }

    void delete(StreamedRow row, Consumer<StreamEvent> events) {
        if (matches(Action.DELETE, row)) {
            events.accept(StreamEvent.of(StreamEvent.Kind.DELETE, relation, decodeOld(row), null));
        }
    }

    @Nullable
    Object[] decode(StreamedRow row) {
        @Nullable Object[] values = new @Nullable Object[ordinals.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = get(row, i);
        }
        return values;
    }

    /** Returns whether the consumer receives the old value of a column. */
    boolean sendsOld(int column) {
        return followsNames || relation.fullIdentity() || relation.key().contains(column);
    }

    @Nullable
    Object[] decodeOld(StreamedRow row) {
        @Nullable Object[] values = new @Nullable Object[ordinals.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = sendsOld(i) ? get(row, i) : null;
        }
        return values;
    }

    /** Decodes the new row of an update, without reading the large values that the consumer has under their names. */
    @Nullable
    Object[] decodeNew(StreamedRow row, Projection old, StreamedRow oldRow, @Nullable Object[] oldValues) {
        @Nullable Object[] values = new @Nullable Object[ordinals.length];
        for (int i = 0; i < values.length; i++) {
            LargeValue large = largeValue(row, i);
            int namesake = large == null
                    ? -1
                    : old.route.columns().indexOf(route.columns().get(i));
            if (large == null
                    || large.isAttached() // The values that one transaction writes to a row can have equal references.
                    || namesake < 0
                    || !large.equals(old.largeValue(oldRow, namesake))
                    || !route.isSameType(old.type(namesake), type(i))) {
                values[i] = get(row, i);
            } else {
                values[i] = followsNames || relation.key().contains(i) ? oldValues[i] : StreamEvent.UNCHANGED;
            }
        }
        return values;
    }

    @Nullable
    LargeValue largeValue(StreamedRow row, int column) {
        return LargeValue.isReferencedBy(row.bytes())
                ? source.table().layout().largeValue(row.bytes(), ordinals[column])
                : null;
    }

    @Nullable
    Object get(StreamedRow row, int column) {
        return getStored(row, ordinals[column]);
    }

    /** Reads a column by its ordinal in the table, whether or not it is published. */
    @Nullable
    Object getStored(StreamedRow row, int ordinal) {
        RowLayout layout = source.table().layout();
        LargeValue large = LargeValue.isReferencedBy(row.bytes()) ? layout.largeValue(row.bytes(), ordinal) : null;
        return large == null
                ? layout.get(row.bytes(), ordinal)
                : load(row, large).decode(layout.type(ordinal));
    }

    private LargeValue load(StreamedRow row, LargeValue value) {
        LargeValue found = row.values().apply(value);
        if (found == null) {
            throw cannotStream(
                    "A transaction has changed a row with a large value before it changed the table's replica identity or row filter.");
        }
        return found;
    }

    /** Returns the error for a change that this reader cannot receive. */
    TarnException cannotStream(String reason) {
        return new TarnException(
                        ErrorCode.OBJECT_NOT_IN_STATE, "cannot stream a change of table \"" + route.name() + "\"")
                .withDetail(reason);
    }
}
