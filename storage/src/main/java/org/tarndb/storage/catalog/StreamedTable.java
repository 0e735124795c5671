package org.tarndb.storage.catalog;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.storage.catalog.LogicalPublication.Action;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.StoredAs;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;

/**
 * A table as the publications of one catalog present it. It suffices to decode the table's rows without that catalog,
 * and is therefore stored with captured changes. Immutable.
 */
@StoredAs(StreamedTable.Form.class)
public final class StreamedTable {
    /**
     * The way in which one publication presents the table.
     *
     * @param targetId the table under whose name the rows appear: the table itself or an ancestor
     * @param height the number of levels from the table up to the target
     * @param key the target's primary key, or an empty list if it has none or the columns omit part of it
     * @param fullIdentity whether the target has {@code REPLICA IDENTITY FULL}
     * @param filter the row filter, or an empty string
     */
    public record Route(
            @Stored(1) String publication,
            @Stored(2) long targetId,
            @Stored(3) ObjectName name,
            @Stored(4) int height,
            @Stored(5) List<String> columns,
            @Stored(6) List<String> key,
            @Stored(7) boolean fullIdentity,
            @Stored(8) String filter,
            @Stored(9) List<Action> actions) {
        /** Returns whether its readers receive only what statements have done, and never the result of a comparison. */
        public boolean needsOperations() {
            return !actions.contains(Action.UPDATE)
                    && (actions.contains(Action.INSERT) || actions.contains(Action.DELETE));
        }

        /** Returns whether values stay the same for the readers. In Java, the class of an integer depends on its size. */
        public boolean isSameType(SqlType earlier, SqlType later) {
            return hasSameMeaning(earlier, later)
                    && (!ChangeStreams.isPublicationOfSlot(publication)
                            || bigints(earlier).equals(bigints(later)));
        }

        private static List<Boolean> bigints(SqlType type) {
            return type.withNestedTypes()
                    .map(part -> part.kind() == TypeKind.BIGINT)
                    .toList();
        }

        public boolean hasSameTarget(Route other) {
            return targetId == other.targetId && name.equals(other.name);
        }
    }

    record Form(@Stored(1) TableDef table, @Stored(2) List<Route> routes) implements Supplier<StreamedTable> {
        Form(StreamedTable published) {
            this(published.table, published.routes);
        }

        @Override
        public StreamedTable get() {
            return new StreamedTable(table, routes);
        }
    }

    private final TableDef table;
    private final List<Route> routes;
    private final boolean needsOldValues;
    private volatile byte @Nullable [] encoded;

    /** The result of {@link #hash}, or 0. */
    private volatile long hash;

    private StreamedTable(TableDef table, List<Route> routes) {
        this.table = table;
        this.routes = List.copyOf(routes);
        this.needsOldValues = routes.stream()
                .anyMatch(route -> route.fullIdentity
                        || route.key.isEmpty()
                        || !route.filter.isEmpty()
                        || ChangeStreams.isPublicationOfSlot(route.publication));
    }

    /** Computes the result of {@link Catalog#published}. */
    static Optional<StreamedTable> of(Catalog catalog, long tableId) {
        if (!(catalog.object(tableId) instanceof TableDef table) || !LogicalPublication.isPublishable(table)) {
            return Optional.empty();
        }
        List<TableDef> path = catalog.withAncestors(table);
        List<Route> routes = new ArrayList<>();
        catalog.streams().publications().forEach((name, publication) -> {
            int top = path.size() - 1;
            while (top >= 0 && !publication.includes(catalog, path.get(top))) {
                top--;
            }
            if (top >= 0 && (publication.viaRoot() || !table.isPartitioned())) {
                int height = publication.viaRoot() ? top : 0;
                routes.add(route(catalog, name, publication, path.get(height), height));
            }
        });
        return routes.isEmpty()
                ? Optional.empty()
                : Optional.of(new StreamedTable(
                        table.rowsOnly(tableId).toBuilder()
                                .icuLocale(table.icuLocale())
                                .build(),
                        routes));
    }

    private static Route route(
            Catalog catalog, String name, LogicalPublication publication, TableDef target, int height) {
        LogicalPublication.Member member =
                publication.includesSchema(catalog, target.name().schema()) ? null : publication.member(target.id());
        List<String> columns = new ArrayList<>();
        for (int i = 0; i < target.columns().size(); i++) {
            ColumnDef column = target.columns().get(i);
            if (member != null && !member.columnNumbers().isEmpty()
                    ? member.columnNumbers().contains(target.columnNumber(i))
                    : !column.isGenerated()
                            || publication.isHidden()
                            || (publication.generatedColumns() && column.generation() == ColumnDef.Generation.STORED)) {
                columns.add(column.name());
            }
        }
        List<String> key = target.primaryKey().stream()
                .map(i -> target.columns().get(i).name())
                .toList();
        return new Route(
                name,
                target.id(),
                target.name(),
                height,
                columns,
                columns.containsAll(key) ? key : List.of(),
                "FULL".equals(target.option(TableOption.REPLICA_IDENTITY)),
                Objects.requireNonNullElse(member == null ? null : member.filterIn(catalog, target), ""),
                publication.actions());
    }

    /** Returns the definition without indexes and constraints. */
    public TableDef table() {
        return table;
    }

    public List<Route> routes() {
        return routes;
    }

    public @Nullable Route route(String publication) {
        return routes.stream()
                .filter(route -> route.publication.equals(publication))
                .findFirst()
                .orElse(null);
    }

    /** Returns the stored form, which must not be modified. */
    public byte[] encode() {
        byte[] known = encoded;
        if (known == null) {
            ByteWriter out = new ByteWriter();
            RecordCodec.write(out, StreamedTable.class, this);
            known = out.toBytes();
            encoded = known;
        }
        return known;
    }

    /** Returns the first bits of the SHA-256 digest of the encoding. The result is never 0. */
    public long hash() {
        long known = hash;
        if (known == 0) {
            try {
                known = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(encode()))
                                .getLong()
                        | 1;
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
            hash = known;
        }
        return known;
    }

    /** Compiles the filter of one of the routes. */
    public RowExpression compileFilter(Route route) {
        return ComputedKey.CompilerHolder.COMPILER.compile(table, route.filter);
    }

    /** Returns whether a reader may need the large values of an old row, which an update might not change. */
    public boolean needsOldValues() {
        return needsOldValues;
    }

    /**
     * Returns whether a row that was not rewritten has the same values as through an earlier route. Each column must
     * have kept its values, possibly under another name, or be new and NULL in all rows.
     *
     * @param isSameType tests whether an earlier type has the values of a later one
     */
    public boolean hasSameValues(
            Route route, StreamedTable earlier, Route earlierRoute, BiPredicate<SqlType, SqlType> isSameType) {
        for (String name : route.columns) {
            int ordinal = table.ordinalOf(name);
            int source = earlier.table.ordinalOfSameColumn(table, ordinal);
            if ((earlierRoute.columns.contains(name) && earlier.table.ordinalOf(name) != source)
                    || (source < 0
                            ? table.missingValue(ordinal) != null
                            : !isSameType.test(
                                    earlier.table.columns().get(source).type(),
                                    table.columns().get(ordinal).type()))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the values of a type keep their meaning and text in a later one. */
    public static boolean hasSameMeaning(SqlType earlier, SqlType later) {
        List<SqlType> before = earlier.withNestedTypes().toList();
        List<SqlType> after = later.withNestedTypes().toList();
        return before.size() == after.size()
                && IntStream.range(0, after.size()).allMatch(i -> hasSameText(before.get(i), after.get(i)));
    }

    private static boolean hasSameText(SqlType before, SqlType after) {
        return switch (after.kind()) {
            case SMALLINT, INTEGER, BIGINT ->
                EnumSet.of(TypeKind.SMALLINT, TypeKind.INTEGER, TypeKind.BIGINT).contains(before.kind());
            case VARCHAR, TEXT -> before.kind() == TypeKind.VARCHAR || before.kind() == TypeKind.TEXT;
            case ENUM -> before.kind() == TypeKind.ENUM && after.enumDef().includes(before.enumDef());
            case ARRAY -> before.kind() == TypeKind.ARRAY;
            case DECIMAL -> before.kind() == TypeKind.DECIMAL && before.scale() == after.scale();
            default -> before.equals(after);
        };
    }
}
