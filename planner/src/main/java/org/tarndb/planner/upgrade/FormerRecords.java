package org.tarndb.planner.upgrade;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.Deferral;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.JobDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.format.ByteReader;
import org.tarndb.storage.format.ByteWriter;
import org.tarndb.storage.format.RecordCodec;
import org.tarndb.storage.format.Stored;
import org.tarndb.storage.format.Substitution;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.EnumDef;
import org.tarndb.storage.type.ExtensionType;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.ddl.CatalogChange;
import org.tarndb.txn.ddl.TableChange;

/**
 * The decoder for the numbered fields of catalog version 7. Its results have plain SQL text, which {@link Rebinder} must
 * still bind. Not thread-safe.
 */
final class FormerRecords implements Substitution {
    /** The fill ID of an index that calls routines, until it is bound. Such an index compiles no expression. */
    private static final long UNBOUND_FILL = -1;

    private static final int SET_QUERY_KIND = 65;
    private static final int PG_C_UTF8 = 5;
    private static final int EXPLICIT_PG_C_UTF8 = 6;

    private record Sql(@Stored(1) String text, @Stored(2) List<ObjectAddress> uses) {}

    private record Column(
            @Stored(1) int ordinal,
            @Stored(value = 2, nullable = true) @Nullable String expression,
            @Stored(3) boolean descending,
            @Stored(4) boolean nullsFirst,
            @Stored(value = 5, nullable = true) @Nullable String operatorClass,
            @Stored(6) List<String> classParameters,
            @Stored(value = 7, nullable = true) @Nullable String collation,
            @Stored(8) List<String> tuning) {
        IndexColumn upgrade(List<ObjectAddress> uses) {
            return new IndexColumn(
                    ordinal,
                    plain(expression, uses),
                    descending,
                    nullsFirst,
                    operatorClass,
                    classParameters,
                    collation,
                    null,
                    List.of(),
                    tuning);
        }
    }

    private record Shape(
            @Stored(1) List<Column> columns,
            @Stored(2) boolean unique,
            @Stored(3) boolean nullsDistinct,
            @Stored(4) List<Integer> included,
            @Stored(value = 5, nullable = true) @Nullable String predicate,
            @Stored(6) List<ObjectAddress> uses,
            @Stored(7) Deferral deferral,
            @Stored(8) boolean primary,
            @Stored(9) List<RoutineDef> routines,
            @Stored(value = 10, nullable = true) IndexShape.@Nullable Using using) {
        IndexShape upgrade() {
            List<ColumnDef> values = columns.stream()
                    .filter(column -> column.expression != null)
                    .map(column -> new ColumnDef("value", SqlType.TEXT, true, null))
                    .toList();
            return new IndexShape(
                    Lists.map(columns, column -> column.upgrade(uses)),
                    unique,
                    nullsDistinct,
                    included,
                    plain(predicate, uses),
                    uses,
                    deferral,
                    primary,
                    routines.isEmpty() ? null : new IndexFill(UNBOUND_FILL, values, new TreeMap<>(), true, ""),
                    using);
        }
    }

    private record Type(
            @Stored(1) TypeKind kind,
            @Stored(2) int modifier,
            @Stored(3) int scale,
            @Stored(value = 4, nullable = true) @Nullable SqlType element,
            @Stored(value = 5, nullable = true) @Nullable EnumDef enumDef,
            @Stored(6) boolean vector,
            @Stored(value = 7, nullable = true) @Nullable CompositeDef compositeDef,
            @Stored(value = 8, nullable = true) ExtensionType.@Nullable Name extension) {
        SqlType upgrade() {
            int collation = kind.isCharacter() && scale == EXPLICIT_PG_C_UTF8 ? PG_C_UTF8 : scale;
            Type current = new Type(kind, modifier, collation, element, enumDef, vector, compositeDef, extension);
            return RecordCodec.read(encode(Type.class, current), SqlType.class);
        }
    }

    private record SetQuery(@Stored(1) StoredSql query) {}

    /** The queries of the changes that replaced the text of a materialized view, by the change that stands in for each. */
    private final Map<TableChange, StoredSql> queries = new IdentityHashMap<>();

    @Override
    public Object read(ByteReader in, Class<?> type, Supplier<Object> standard) {
        if (type == StoredSql.class) {
            Sql sql = RecordCodec.read(in, Sql.class);
            return new StoredSql(sql.text, sql.uses, List.of());
        } else if (type == IndexShape.class) {
            return RecordCodec.read(in, Shape.class).upgrade();
        } else if (type == SqlType.class) {
            return RecordCodec.read(in, Type.class).upgrade();
        } else if (type == TableChange.class) {
            return readTableChange(in);
        }
        Object value = standard.get();
        if (value instanceof JobDef.Completion completion) {
            ByteReader encoded = new ByteReader(completion.changes(), "changes of a job").substituting(this);
            List<CatalogChange> changes =
                    RecordCodec.read(encoded, CatalogChange.Batch.class).changes();
            // By the cut-over, each materialized view is bound and follows the changes by itself.
            return withChanges(completion, Lists.filter(changes, change -> queryOf(change) == null));
        }
        return value;
    }

    private Object readTableChange(ByteReader in) {
        long kind = in.getVarint();
        if (kind == SET_QUERY_KIND) {
            TableChange standIn = new TableChange.SetPopulated(false);
            queries.put(standIn, RecordCodec.read(in, SetQuery.class).query);
            return standIn;
        }
        for (Class<?> subclass : TableChange.class.getPermittedSubclasses()) {
            if (subclass.getAnnotation(Stored.class).value() == kind) {
                return RecordCodec.read(in, subclass);
            }
        }
        throw in.unsupportedError("kind " + kind + " of TableChange");
    }

    private @Nullable StoredSql queryOf(CatalogChange change) {
        return change instanceof CatalogChange.AlterTable alter ? queries.get(alter.change()) : null;
    }

    /** Returns the decoded changes of a commit that follows a catalog, without the stand-ins. */
    List<CatalogChange> resolve(List<CatalogChange> changes, Catalog before) {
        if (queries.isEmpty()) {
            return changes;
        }
        List<CatalogChange> resolved = new ArrayList<>();
        Catalog catalog = before;
        for (CatalogChange change : changes) {
            StoredSql query = queryOf(change);
            CatalogChange current = change;
            if (query != null) {
                TableDef view = catalog.requireTable(change.tableId());
                current = new CatalogChange.PutObject(view.toBuilder()
                        .materialization(new TableDef.Materialization(query, view.isPopulated()))
                        .build());
            }
            resolved.add(current);
            catalog = current.applyTo(catalog);
        }
        return resolved;
    }

    static JobDef.Completion withChanges(JobDef.Completion old, List<CatalogChange> changes) {
        return new JobDef.Completion(CatalogChange.encode(changes), old.lockedIds(), old.usedIds(), old.names());
    }

    /** Returns a reader for the encoding of a value. */
    static <T> ByteReader encode(Class<T> type, T value) {
        ByteWriter out = new ByteWriter();
        RecordCodec.write(out, type, value);
        return new ByteReader(out.toBytes(), "upgraded " + type.getSimpleName());
    }

    private static @Nullable StoredSql plain(@Nullable String text, List<ObjectAddress> uses) {
        return text == null ? null : new StoredSql(text, uses, List.of());
    }
}
