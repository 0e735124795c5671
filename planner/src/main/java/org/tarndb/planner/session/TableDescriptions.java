package org.tarndb.planner.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.algebra.VirtualTable;
import org.tarndb.planner.api.TableInfo;
import org.tarndb.planner.system.InformationSchema;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.txn.view.ReadView;

/** Factory methods that resolve the IDs and ordinals of catalog entries into {@link TableInfo}. */
final class TableDescriptions {
    private TableDescriptions() {}

    static TableInfo withoutParts(Catalog catalog, SchemaObject object) {
        ObjectName name = object.name();
        String comment = catalog.comment(ObjectAddress.of(object));
        return new TableInfo(
                name.schema(),
                name.name(),
                typeOf(object),
                comment,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                () -> 0);
    }

    private static String typeOf(SchemaObject object) {
        return (object.name().isTemporary()
                        ? "TEMPORARY "
                        : object instanceof TableDef table && table.isPartitioned() ? "PARTITIONED " : "")
                + object.kind();
    }

    static TableInfo describe(ReadView view, SchemaObject object) {
        ObjectName name = object.name();
        String type = typeOf(object);
        String comment = view.catalog().comment(ObjectAddress.of(object));
        List<TableInfo.Column> columns = object.declaredColumns().stream()
                .map(column ->
                        describeColumn(column, view.catalog().comment(ObjectAddress.column(object, column.name()))))
                .toList();
        List<TableInfo.Grant> grants = InformationSchema.grants(view.catalog(), object);
        if (!(object instanceof TableDef table)) {
            return new TableInfo(
                    name.schema(), name.name(), type, comment, columns, List.of(), List.of(), grants, () -> 0);
        }
        List<TableInfo.Index> indexes = new ArrayList<>();
        if (table.hasPrimaryKey()) {
            indexes.add(describePrimaryKey(table));
        }
        table.indexes().stream()
                .filter(IndexDef::isActive)
                .forEach(index ->
                        indexes.add(index.shape().primary() ? 0 : indexes.size(), describeIndex(table, index)));
        return new TableInfo(
                name.schema(),
                name.name(),
                type,
                comment,
                columns,
                indexes,
                table.foreignKeys().stream()
                        .filter(ForeignKeyDef::isActive)
                        .map(key -> describeForeignKey(view.catalog(), table, key))
                        .toList(),
                grants,
                () -> view.statistics(table).count());
    }

    static TableInfo describe(VirtualTable view) {
        List<TableInfo.Column> columns = view.columns().stream()
                .map(column -> new TableInfo.Column(column.name(), column.type(), true, null, false, false, null, null))
                .toList();
        return new TableInfo(
                TableInfo.SYSTEM_SCHEMA, view.name(), "VIEW", null, columns, List.of(), List.of(), List.of(), () -> 0);
    }

    static Stream<SchemaObject> find(Catalog catalog, TableInfo.Filter filter) {
        return (filter.exactName() == null ? catalog.objects() : catalog.objectsWithName(filter.exactName()))
                .stream()
                        .filter(object -> object.kind().isRelation()
                                && filter.condition()
                                        .test(
                                                object.name().schema(),
                                                object.name().name()));
    }

    static Stream<SchemaObject> findReferencing(Catalog catalog, TableInfo.Filter filter) {
        return find(catalog, filter)
                .flatMap(table -> catalog.referencesTo(table.id()).stream())
                .map(reference -> reference.table().id())
                .distinct()
                .map(id -> Objects.requireNonNull(catalog.object(id)));
    }

    private static TableInfo.Column describeColumn(ColumnDef column, @Nullable String comment) {
        DomainDef domain = column.scalarDomain();
        return new TableInfo.Column(
                column.name(),
                column.type(),
                column.isReportedNullable(),
                StoredSql.display(column.isGenerated() ? column.defaultSql() : column.displayedDefault()),
                column.isAutoIncrement(),
                column.isGenerated(),
                comment,
                domain == null ? null : domain.name().name());
    }

    private static TableInfo.KeyPart describeKeyColumn(TableDef table, int ordinal, boolean descending) {
        ColumnDef column = table.columns().get(ordinal);
        return new TableInfo.KeyPart(column.name(), describeColumn(column, null), descending);
    }

    private static TableInfo.Index describePrimaryKey(TableDef table) {
        List<TableInfo.KeyPart> key = table.primaryKey().stream()
                .map(ordinal -> describeKeyColumn(table, ordinal, false))
                .toList();
        return new TableInfo.Index(table.primaryKeyName(), true, true, key, null, "btree");
    }

    private static TableInfo.Index describeIndex(TableDef table, IndexDef index) {
        List<TableInfo.KeyPart> key = index.shape().declaredColumns().stream()
                .map(part -> part.isExpression()
                        ? new TableInfo.KeyPart(
                                StoredSql.withoutIds(Objects.requireNonNull(part.expression())),
                                null,
                                part.descending())
                        : describeKeyColumn(table, part.ordinal(), part.descending()))
                .toList();
        return new TableInfo.Index(
                index.name(),
                index.shape().primary(),
                index.shape().isKey(),
                key,
                StoredSql.display(index.shape().predicate()),
                index.shape().method().sqlName());
    }

    private static TableInfo.ForeignKey describeForeignKey(Catalog catalog, TableDef table, ForeignKeyDef key) {
        TableDef referenced = Objects.requireNonNull(catalog.table(key.referencedTableId()));
        IndexDef index = referenced.index(key.referencedIndexId());
        return new TableInfo.ForeignKey(
                key.name(),
                names(table, key.inDeclaredOrder(key.columns())),
                referenced.name().schema(),
                referenced.name().name(),
                index == null ? referenced.primaryKeyName() : index.name(),
                names(referenced, key.inDeclaredOrder(referenced.referencedColumns(key))),
                key.onUpdate().sql(),
                key.onDelete().sql(),
                key.deferrable(),
                key.initiallyDeferred());
    }

    private static List<String> names(TableDef table, List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> table.columns().get(ordinal).name())
                .toList();
    }
}
