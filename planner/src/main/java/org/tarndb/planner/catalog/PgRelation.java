package org.tarndb.planner.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.JsonExpression;
import org.tarndb.parser.ast.statement.ColumnTuning.Kind;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ForeignKeyDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.PartitionBound;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/**
 * A table, view, sequence, index or composite type.
 *
 * @param systemColumns the columns of a system view, or an empty list
 * @param object the object itself, the table of an index, or null for a system view
 * @param index the definition of an index or primary key, or null
 */
public record PgRelation(
        long oid,
        ObjectName name,
        List<ColumnDef> systemColumns,
        @Nullable SchemaObject object,
        @Nullable IndexDef index) {
    private static final List<ColumnDef> SEQUENCE_COLUMNS = List.of(
            new ColumnDef("last_value", SqlType.BIGINT, false, null),
            new ColumnDef("log_cnt", SqlType.BIGINT, false, null),
            new ColumnDef("is_called", SqlType.BOOLEAN, false, null));

    static PgRelation of(SchemaObject object) {
        return new PgRelation(TypeOids.ofObject(object.id()), object.name(), List.of(), object, null);
    }

    static PgRelation of(TableDef table, IndexDef index) {
        ObjectName name = new ObjectName(table.name().schema(), index.name());
        return new PgRelation(indexOid(table.id(), index.id()), name, List.of(), table, index);
    }

    public List<ColumnDef> columns() {
        if (index == null) {
            return object == null
                    ? systemColumns
                    : object.kind() == ObjectKind.SEQUENCE ? SEQUENCE_COLUMNS : object.declaredColumns();
        }
        TableDef table = table();
        List<ColumnDef> columns = new ArrayList<>();
        for (int ordinal : ordinals(index)) {
            int part = columns.size();
            if (ordinal == IndexColumn.EXPRESSION) {
                columns.add(new ColumnDef(
                                unique(label(index.shape().declaredColumns().get(part)), columns),
                                table.entries(index).type(index.shape().partAt(part)),
                                true,
                                null)
                        .withTuning(index.shape().declaredColumns().get(part).tuning()));
            } else {
                ColumnDef column = table.columns().get(ordinal);
                columns.add(new ColumnDef(unique(column.name(), columns), column.type(), true, null)
                        .withDomain(column.domain())
                        .withDimensions(column.dimensions())
                        .withTuning(PgTuning.only(column.tuning(), Kind.STORAGE, Kind.COMPRESSION)));
            }
        }
        return columns;
    }

    private static String label(IndexColumn part) {
        return ColumnLabels.ofIndexKey(new SqlParser().parseExpression(Objects.requireNonNull(part.expression())));
    }

    private static String unique(String label, List<ColumnDef> others) {
        List<String> taken = others.stream().map(ColumnDef::name).toList();
        String name = label;
        for (int i = 1; taken.contains(name); i++) {
            name = label + i;
        }
        return name;
    }

    static long indexOid(long tableId, long indexId) {
        return indexId == ForeignKeyDef.PRIMARY_KEY ? TypeOids.ofObject(tableId) + 1 : TypeOids.ofObject(indexId);
    }

    /** Returns the table columns of an index's key parts and included columns, with -1 for an expression. */
    public static List<Integer> ordinals(IndexDef index) {
        return Stream.concat(
                        index.shape().declaredColumns().stream().map(IndexColumn::ordinal),
                        index.shape().included().stream())
                .toList();
    }

    /** Returns {@code pg_attribute.attnum} of a column. */
    public int columnNumber(int ordinal) {
        return object != null && index == null ? object.columnNumber(ordinal) : ordinal + 1;
    }

    public List<Integer> droppedColumnNumbers() {
        return object != null && index == null ? object.droppedColumnNumbers() : List.of();
    }

    /** Returns {@code pg_class.relkind}. */
    public char relkind() {
        return !isPartitioned() ? kind() : index == null ? 'p' : 'I';
    }

    /** Returns whether this is a partitioned table or one of its indexes. */
    public boolean isPartitioned() {
        return object instanceof TableDef table && table.isPartitioned();
    }

    /** Returns the partitioned table or index of which this is a partition, or null. */
    public @Nullable PgRelation parent(Catalog catalog) {
        TableDef parent = catalog.parentOf(object);
        if (parent == null || index == null) {
            return parent == null ? null : of(parent);
        }
        ObjectAddress source = catalog.inheritedFrom(ObjectAddress.index(index));
        return source == null ? null : of(parent, indexOf(parent, source.part()));
    }

    /** Returns the direct partitions of a table or index. */
    public List<PgRelation> partitions(Catalog catalog) {
        return !isPartitioned()
                ? List.of()
                : catalog.partitionsOf(table()).stream()
                        .filter(partition ->
                                index == null || partition.inheritedPart(index.id()) != PartitionBound.NO_PART)
                        .map(partition -> index == null
                                ? of(partition)
                                : of(partition, indexOf(partition, partition.inheritedPart(index.id()))))
                        .toList();
    }

    private static IndexDef indexOf(TableDef table, long id) {
        return Objects.requireNonNullElseGet(table.index(id), table::primaryKeyIndex);
    }

    /** Returns the {@link #relkind} that the relation would have without partitions. */
    public char kind() {
        return index != null
                ? 'i'
                : object == null
                        ? (oid < SystemRelation.FIRST_VIEW_OID ? 'r' : 'v')
                        : object.kind().isRelation() ? object.kind().relkind() : 'c';
    }

    /** Returns the table of a relation that is a table or an index. */
    public TableDef table() {
        return (TableDef) Objects.requireNonNull(object);
    }

    /** Returns whether the relation is a table or a materialized view. */
    public boolean isStored() {
        return index == null && object instanceof TableDef;
    }

    /** Returns the query of a view or materialized view, or null. That of a system view only selects from the view. */
    public @Nullable String query(Definitions definitions, boolean pretty, int wrap) {
        if (object == null && kind() == 'v') {
            return columns().stream()
                    .map(column -> definitions.quote(column.name()))
                    .collect(Collectors.joining(
                            ",\n    ",
                            " SELECT ",
                            "\n   FROM " + name.schema() + "." + name.name() + " /* built in, not defined in SQL */;"));
        }
        return index != null || object == null || object.query() == null
                ? null
                : definitions.query(object, pretty, wrap);
    }

    public IndexDef requireIndex() {
        return Objects.requireNonNull(index);
    }

    /** Returns the key parts of an index as they were declared. */
    public List<IndexColumn> parts() {
        return requireIndex().shape().declaredColumns();
    }

    public boolean isPrimaryKey() {
        return index != null
                && (index.id() == ForeignKeyDef.PRIMARY_KEY || index.shape().primary());
    }

    /** Returns the column name or expression at a zero-based position of an index. */
    public String indexColumn(int position, Definitions definitions, boolean pretty) {
        List<IndexColumn> key = parts();
        String sql = position < key.size() ? key.get(position).expression() : null;
        if (sql == null) {
            return definitions.quote(table().columns()
                    .get(ordinals(requireIndex()).get(position))
                    .name());
        }
        String printed = definitions.expression(sql, object, null, pretty);
        Expression node = new SqlParser().parseExpression(sql);
        return node instanceof FunctionCall || node instanceof JsonExpression.PathQuery ? printed : "(" + printed + ")";
    }

    /** Returns the CREATE INDEX statement in PostgreSQL's format, from which psql extracts the part after USING. */
    public String indexDefinition(PgNames names, Definitions definitions, boolean pretty) {
        IndexShape shape = requireIndex().shape();
        return "CREATE " + (shape.isKey() ? "UNIQUE " : "") + "INDEX " + definitions.quote(name.name())
                + (isPartitioned() ? " ON ONLY " : " ON ")
                + (pretty
                        ? names.printRelation(table().name())
                        : table().name().schema().equals(names.path().temporarySchema())
                                ? names.quote(SearchPath.TEMPORARY_ALIAS) + "."
                                        + definitions.quote(table().name().name())
                                : names.qualified(table().name()))
                + " USING "
                + names.quote(shape.method().sqlName()) + " "
                + IntStream.range(0, shape.columns().size())
                        .mapToObj(i -> keyPart(i, definitions, pretty))
                        .collect(Collectors.joining(", ", "(", ")"))
                + included(table(), shape, definitions) + indexOptions(table(), shape, definitions, pretty);
    }

    /** Returns an exclusion constraint without its deferrability, given the text of each declared key part. */
    public static String exclusion(
            TableDef table, IndexShape shape, IntFunction<String> keyPart, Definitions definitions, boolean pretty) {
        return "EXCLUDE USING " + definitions.quote(shape.method().sqlName())
                + IntStream.range(0, shape.columns().size())
                        .mapToObj(i ->
                                keyPart.apply(i) + " WITH " + shape.operators().get(i))
                        .collect(Collectors.joining(", ", " (", ")"))
                + included(table, shape, definitions)
                + indexOptions(table, shape.withPredicate(null), definitions, pretty)
                + (shape.predicate() == null
                        ? ""
                        : " WHERE (" + definitions.expression(shape.predicate(), table, null, pretty) + ")");
    }

    /** Returns the INCLUDE clause of an index or key after a space, or an empty string. */
    public static String included(TableDef table, IndexShape shape, Definitions definitions) {
        return shape.included().isEmpty() ? "" : " INCLUDE " + columnList(table, shape.included(), definitions);
    }

    /** Returns the clauses of CREATE INDEX that follow INCLUDE. */
    public static String indexOptions(TableDef table, IndexShape shape, Definitions definitions, boolean pretty) {
        return (shape.nullsDistinct() ? "" : " NULLS NOT DISTINCT")
                + (shape.parameters().isEmpty() ? "" : " WITH (" + parameters(shape.parameters(), definitions) + ")")
                + (shape.predicate() == null
                        ? ""
                        : " WHERE " + definitions.expression(shape.predicate(), table, null, pretty));
    }

    String keyPart(int position, Definitions definitions, boolean pretty) {
        IndexColumn part = parts().get(position);
        return indexColumn(position, definitions, pretty)
                + keyOptions(hasOwnCollation(position) ? part : part.withCollations(null, List.of()), definitions);
    }

    /** Returns whether a key part has another collation than its column or expression, whose type may have changed. */
    private boolean hasOwnCollation(int position) {
        Collation own = parts().get(position).collation();
        return own != null
                && own.oid() != Collation.of(columns().get(position).type()).oid();
    }

    /** Returns the collation, operator class and order of a key part, each after a space unless it is the default. */
    public static String keyOptions(IndexColumn part, Definitions definitions) {
        return (part.collation() == null ? "" : " COLLATE " + definitions.collation(part.collation()))
                + (part.operatorClass() == null ? "" : " " + definitions.operatorClass(part.operatorClass()))
                + (part.classParameters().isEmpty() ? "" : " (" + parameters(part.classParameters(), definitions) + ")")
                + (part.descending() ? " DESC" : "")
                + (part.nullsFirst() == part.descending() ? "" : part.nullsFirst() ? " NULLS FIRST" : " NULLS LAST");
    }

    /** Formats a list of {@code name=value} as SQL. The values have been validated, so they contain no quotes. */
    private static String parameters(List<String> parameters, Definitions definitions) {
        return parameters.stream()
                .map(parameter -> parameter.split("=", 2))
                .map(sides -> definitions.quote(sides[0]) + "="
                        + (definitions.quote(sides[1]).equals(sides[1]) ? sides[1] : "'" + sides[1] + "'"))
                .collect(Collectors.joining(", "));
    }

    public static String columnList(TableDef table, List<Integer> ordinals, Definitions definitions) {
        return ordinals.stream()
                .map(ordinal -> definitions.quote(table.columns().get(ordinal).name()))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
