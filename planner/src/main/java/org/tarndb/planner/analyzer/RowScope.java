package org.tarndb.planner.analyzer;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.error.Suggestions;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.catalog.SystemRelation;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.PartitionValue;
import org.tarndb.planner.expr.RowAddress;
import org.tarndb.planner.expr.RowValue;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeOids;

/** The names of the columns of one input row, which is the concatenation of some FROM items. Not thread-safe. */
public final class RowScope implements Scope {
    /**
     * A FROM item.
     *
     * @param name the name that qualifies its columns, or null for a subquery without an alias
     * @param schema the schema that may qualify the name, or null
     * @param table the definition of a base table, otherwise null. For a view that a statement modifies, it is the
     *     underlying table, and the columns are computed from its row.
     * @param source the item's syntax, or null outside a query
     * @param hidden the unnamed columns that follow the others: the encoded key and row of a base table, otherwise a
     *     constant. They are NULL only if an outer join found no row.
     * @param rowType supplies the type of a whole-row value, or null for a record of the columns
     * @param domain the domain of a whole-row value, or null
     * @param version the catalog of a base table that is read with AS OF, or null
     */
    public record Relation(
            @Nullable String name,
            @Nullable String schema,
            @Nullable TableDef table,
            @Nullable TableReference source,
            List<OutputColumn> columns,
            List<Expr> hidden,
            Supplier<@Nullable SqlType> rowType,
            DomainDef.@Nullable Use domain,
            @Nullable Catalog version) {
        /** Creates an item without AS OF. */
        public Relation(
                @Nullable String name,
                @Nullable String schema,
                @Nullable TableDef table,
                @Nullable TableReference source,
                List<OutputColumn> columns,
                List<Expr> hidden,
                Supplier<@Nullable SqlType> rowType,
                DomainDef.@Nullable Use domain) {
            this(name, schema, table, source, columns, hidden, rowType, domain, null);
        }

        /** Creates an item whose whole row has no domain. */
        public Relation(
                @Nullable String name,
                @Nullable String schema,
                @Nullable TableDef table,
                @Nullable TableReference source,
                List<OutputColumn> columns,
                List<Expr> hidden,
                Supplier<@Nullable SqlType> rowType) {
            this(name, schema, table, source, columns, hidden, rowType, null);
        }

        /** Creates an item that is not a view. */
        public Relation(
                @Nullable String name,
                @Nullable String schema,
                @Nullable TableDef table,
                @Nullable TableReference source,
                List<OutputColumn> columns,
                List<Expr> hidden) {
            this(name, schema, table, source, columns, hidden, () -> table == null ? null : table.rowType());
        }

        /** Returns the number of columns that the item adds to the row, apart from the hidden ones. */
        public int width() {
            return table == null ? columns.size() : table.columns().size();
        }

        /** Returns whether the item is a function whose result is not a row. */
        public boolean isScalar() {
            return source instanceof TableFunction function
                    && function.rowsFrom().isEmpty()
                    && function.columnTypes().isEmpty()
                    && columns.size() == 1
                    && rowType.get() == null;
        }

        private boolean matches(QualifiedName qualifier) {
            return matches(qualifier.parts(), qualifier.parts().size());
        }

        private boolean matches(List<Identifier> parts, int count) {
            return parts.get(count - 1).text().equals(name)
                    && (count == 1 || parts.get(count - 2).text().equals(schema));
        }

        /** Returns whether the alias is not the user's. Tables of different schemas may have had the same name. */
        private boolean hasFormerName() {
            return source instanceof NamedTable named
                    && named.alias() != null
                    && named.alias().written() == 0;
        }

        private boolean conflictsWith(Relation other) {
            return name != null
                    && name.equals(other.name)
                    && !hasFormerName()
                    && !other.hasFormerName()
                    && (schema == null || other.schema == null || schema.equals(other.schema));
        }
    }

    private static final Set<String> TABLE_COLUMNS = Set.of("ctid", "tableoid", "xmin");

    private final List<Relation> relations = new ArrayList<>(1);

    /** The hash code of each relation's name, because a wide join compares every qualifier with every name. */
    private int[] nameHashes = new int[4];

    /** The columns that need no qualifier, in the order of {@code *}. */
    private final List<OutputColumn> visible = new ArrayList<>(0);

    private final JoinTree joinTree = new JoinTree();

    /** The join that has merged each USING column. */
    private final Map<OutputColumn, Join> joins = new HashMap<>();

    private int width;

    /** The columns that stored SQL may name, but that the version of their table lacks. */
    private List<Absent> absent = List.of();

    private record Absent(String item, String label, String description) {
        TarnException error() {
            return new TarnException(
                            ErrorCode.UNDEFINED_COLUMN,
                            description + " did not exist at that point, or had another type")
                    .withHint("Use a later point after AS OF, or omit the column.");
        }
    }

    private final List<OutputColumn> systemColumns = new ArrayList<>();

    /** The items whose last columns are omitted from {@code *}. */
    private List<Unexpanded> unexpanded = List.of();

    private record Unexpanded(TableReference item, int count) {}

    /** Creates the scope of one table row, in which a column's index is its ordinal. */
    public static RowScope of(TableDef table) {
        ObjectName name = table.name();
        return new RowScope()
                .add(
                        new Relation(
                                name.name(),
                                name.schema(),
                                table,
                                null,
                                OutputColumn.references(columnsOf(table), 0),
                                List.of()),
                        false);
    }

    /** Creates the scope of a base table in FROM, including its hidden columns. */
    public static RowScope of(NamedTable source, TableDef table) {
        return of(source, source.alias(), table);
    }

    public static RowScope of(NamedTable source, @Nullable TableAlias alias, TableDef table) {
        return of(source, alias, table, table, references(table), hiddenColumnsOf(table));
    }

    /** Creates the scope of a table or view in FROM. The arguments are those of {@link Relation}. */
    static RowScope of(
            NamedTable source,
            @Nullable TableAlias alias,
            SchemaObject relation,
            @Nullable TableDef table,
            List<OutputColumn> columns,
            List<Expr> hidden) {
        return new RowScope()
                .add(
                        new Relation(
                                alias == null
                                        ? relation.name().name()
                                        : alias.name().text(),
                                alias == null ? relation.name().schema() : null,
                                table,
                                source,
                                alias == null ? columns : rename(columns, alias.columns()),
                                hidden,
                                relation::rowType),
                        false);
    }

    /** Records that the scope's only table is read with AS OF. */
    public void setVersion(Catalog version) {
        Relation item = relations.get(0);
        relations.set(
                0,
                new Relation(
                        item.name,
                        item.schema,
                        item.table,
                        item.source,
                        item.columns,
                        item.hidden,
                        item.rowType,
                        item.domain,
                        version));
    }

    /** Returns the encoded key and row that follow the columns in a scan. */
    static List<Expr> hiddenColumnsOf(TableDef table) {
        int count = table.columns().size();
        return List.of(new ColumnRef(count, SqlType.BYTEA, false), new ColumnRef(count + 1, SqlType.BYTEA, false));
    }

    /** Appends a row of a relation whose columns are all nullable, such as OLD in a trigger's condition. */
    public RowScope addRow(String name, SchemaObject relation, boolean qualifiedOnly) {
        List<ResultColumn> columns = Lists.map(
                relation.columns(),
                column -> new ResultColumn(column.name(), column.name(), column.type(), true, relation.name())
                        .withDomain(column.domain()));
        return add(
                new Relation(
                        name, null, null, null, OutputColumn.references(columns, width), List.of(), relation::rowType),
                qualifiedOnly);
    }

    public static List<ResultColumn> columnsOf(TableDef table) {
        return columnsOf(table, table.name());
    }

    static List<ResultColumn> columnsOf(TableDef table, ObjectName origin) {
        return Lists.map(
                table.columns(),
                column -> new ResultColumn(
                        column.name(),
                        column.name(),
                        column.type(),
                        column.nullable(),
                        origin,
                        column.isAutoIncrement(),
                        column.domain()));
    }

    /** Applies a list of column aliases, which may be shorter than the list of columns. */
    public static List<OutputColumn> rename(List<OutputColumn> columns, List<Identifier> aliases) {
        if (aliases.size() > columns.size()) {
            throw errorAt(
                    aliases.get(columns.size()),
                    ErrorCode.INVALID_COLUMN_REFERENCE,
                    "table has " + columns.size() + " columns available but " + aliases.size() + " columns specified");
        }
        if (aliases.isEmpty()) {
            return columns;
        }
        List<OutputColumn> renamed = new ArrayList<>(columns);
        for (int i = 0; i < aliases.size(); i++) {
            renamed.set(i, columns.get(i).withLabel(aliases.get(i).text()));
        }
        return renamed;
    }

    /** Appends an item whose column indexes start at the current width, and returns this scope. */
    public RowScope add(Relation relation, boolean qualifiedOnly) {
        int hash = Objects.hashCode(relation.name);
        for (int i = 0, size = relations.size(); i < size; i++) {
            if (nameHashes[i] == hash && relation.conflictsWith(relations.get(i))) {
                String message = "table name \"" + relation.name + "\" specified more than once";
                throw relation.source == null
                        ? new TarnException(ErrorCode.DUPLICATE_ALIAS, message)
                        : errorAt(relation.source, ErrorCode.DUPLICATE_ALIAS, message);
            }
        }
        if (relations.size() == nameHashes.length) {
            nameHashes = Arrays.copyOf(nameHashes, 2 * nameHashes.length);
        }
        nameHashes[relations.size()] = hash;
        relations.add(relation);
        if (!qualifiedOnly) {
            visible.addAll(relation.columns);
        }
        width += relation.width() + relation.hidden.size();
        return this;
    }

    /**
     * Appends one side of a join and returns its unqualified columns at their new indexes.
     *
     * @param nullExtended whether the join may produce NULLs in place of a row of this side
     */
    public List<OutputColumn> append(RowScope side, boolean nullExtended) {
        int offset = width;
        if (!side.absent.isEmpty()) {
            side.absent.forEach(this::addAbsent);
        }
        if (!side.unexpanded.isEmpty()) {
            unexpanded = Lists.concat(unexpanded, side.unexpanded);
        }
        if (offset == 0 && relations.isEmpty() && !nullExtended) {
            relations.addAll(side.relations);
            nameHashes = Arrays.copyOf(side.nameHashes, side.nameHashes.length);
            width = side.width;
            joinTree.append(side.joinTree, new JoinTree.Side(0, width), false, UnaryOperator.identity());
            joins.putAll(side.joins);
            visible.addAll(side.visible);
            return side.visible;
        }
        UnaryOperator<Expr> shift = expr -> shift(expr, offset, nullExtended);
        UnaryOperator<OutputColumn> shiftColumn = column -> column.withExpr(shift(column.expr(), offset, nullExtended));
        for (Relation item : side.relations) {
            add(
                    new Relation(
                            item.name,
                            item.schema,
                            item.table,
                            item.source,
                            shiftColumns(item, offset, nullExtended, shiftColumn),
                            Lists.map(item.hidden, shift),
                            item.rowType,
                            item.domain,
                            item.version),
                    true);
        }
        width = offset + side.width;
        joinTree.append(side.joinTree, new JoinTree.Side(offset, width), nullExtended, shift);
        side.joins.forEach((column, join) -> joins.put(column.map(shift), join));
        boolean isOneItem = side.relations.size() == 1 && side.visible.equals(side.relations.get(0).columns);
        List<OutputColumn> columns =
                isOneItem ? relations.get(relations.size() - 1).columns : Lists.map(side.visible, shiftColumn);
        visible.addAll(columns);
        return columns;
    }

    /** The columns of a table at some place in the row of a join. */
    private record Placement(int offset, boolean nullExtended, List<OutputColumn> columns) {}

    /** Moves the columns of an item. A table keeps its latest placement, because queries tend to repeat their joins. */
    private static List<OutputColumn> shiftColumns(
            Relation item, int offset, boolean nullExtended, UnaryOperator<OutputColumn> shift) {
        if (item.table == null || item.columns != references(item.table)) {
            return Lists.map(item.columns, shift);
        }
        AtomicReference<Placement> latest = item.table.derive(Placement.class, same -> new AtomicReference<>());
        Placement known = latest.get();
        if (known == null || known.offset != offset || known.nullExtended != nullExtended) {
            known = new Placement(offset, nullExtended, Lists.map(item.columns, shift));
            latest.set(known);
        }
        return known.columns;
    }

    private static Expr shift(Expr expr, int offset, boolean nullExtended) {
        return expr instanceof ColumnRef column
                ? new ColumnRef(column.index() + offset, column.type(), column.nullable() || nullExtended)
                : Exprs.mapChildren(expr, child -> shift(child, offset, nullExtended));
    }

    /**
     * Replaces the two columns that a USING clause compares with one column. {@code position} is its index in
     * {@code SELECT *}.
     */
    public void merge(Join join, OutputColumn left, OutputColumn right, OutputColumn merged, int position) {
        joins.put(merged, join);
        visible.remove(left);
        visible.remove(right);
        visible.add(position, merged);
    }

    @Override
    public RowScope row() {
        return this;
    }

    /** Returns a copy in which an item's names are not visible. All indexes stay the same. */
    public RowScope without(Relation item) {
        RowScope rest = new RowScope();
        rest.append(this, false);
        int position = relations.indexOf(item);
        rest.relations.remove(position);
        System.arraycopy(nameHashes, position + 1, rest.nameHashes, position, rest.relations.size() - position);
        rest.visible.removeAll(item.columns);
        return rest;
    }

    public JoinTree joinTree() {
        return joinTree;
    }

    /** Records the condition of WHERE in the join tree, and returns it. */
    public Expr where(Expr condition) {
        joinTree.addCondition(condition, List.of());
        return condition;
    }

    /** Rejects references to a column that the first item has now, but lacks in the version that is read. */
    public void addAbsent(String label, String description) {
        addAbsent(new Absent(Objects.requireNonNull(relations.get(0).name), label, description));
    }

    private void addAbsent(Absent column) {
        absent = Stream.concat(absent.stream(), Stream.of(column)).toList();
    }

    /** Appends columns that no name refers to. */
    public void addUnnamed(int count) {
        width += count;
    }

    public int width() {
        return width;
    }

    public List<Relation> relations() {
        return relations;
    }

    @Override
    public @Nullable OutputColumn column(QualifiedName name) {
        if (!absent.isEmpty()) {
            rejectAbsent(name);
        }
        if (name.isSimple()) {
            OutputColumn column = find(visible, name.last());
            return column != null || !isTableColumn(name) ? column : tableColumn(name);
        }
        Relation relation = relation(name, name.parts().size() - 1);
        if (relation == null) {
            return null;
        }
        OutputColumn column = find(relation.columns, name.last());
        column = column == null && isTableColumn(name) ? tableColumn(relation, name) : column;
        if (column == null) {
            throw undefinedColumn(name, relation.columns);
        }
        return column;
    }

    private void rejectAbsent(QualifiedName name) {
        for (int i = 0; i < absent.size(); i++) {
            Absent column = absent.get(i);
            if (column.label.equals(name.last().text())
                    && (name.isSimple() || name.texts().get(0).equals(column.item))) {
                throw column.error();
            }
        }
    }

    /** Returns the system column with an unqualified name, or null. */
    private @Nullable OutputColumn tableColumn(QualifiedName name) {
        return find(
                relations.stream()
                        .flatMap(item -> Stream.ofNullable(tableColumn(item, name)))
                        .toList(),
                name.last());
    }

    /** Returns references to the columns of a table. All statements share them. */
    public static List<OutputColumn> references(TableDef table) {
        return table.derive(RowScope.class, same -> List.copyOf(OutputColumn.references(columnsOf(same), 0)));
    }

    private static boolean isTableColumn(QualifiedName name) {
        return TABLE_COLUMNS.contains(name.last().text());
    }

    /** Returns {@code ctid}, {@code tableoid} or {@code xmin}, or null if the item has no such system column. */
    private static @Nullable OutputColumn tableColumn(Relation item, QualifiedName name) {
        ObjectName origin =
                item.columns.isEmpty() ? null : item.columns.get(0).column().table();
        if (origin == null
                || item.hidden.isEmpty()
                || !(item.source instanceof NamedTable named)
                || !named.name().last().text().equals(origin.name())) {
            return null;
        }
        TableDef table = item.table != null && item.table.name().equals(origin) ? item.table : null;
        SystemRelation catalog = origin.schema().equals(Catalog.PG_CATALOG) ? SystemRelation.find(origin.name()) : null;
        if (name.last().text().equals("ctid")) {
            return table == null
                    ? null
                    : tableColumn(
                            "ctid",
                            table.isPartitioned()
                                    ? new PartitionValue(PartitionValue.Kind.CTID, item.hidden, item.version)
                                    : new RowAddress(table.layout(), item.hidden.get(0), item.hidden.get(1)),
                            origin);
        }
        if (name.last().text().equals("xmin")) {
            return catalog == null || catalog.oid() >= SystemRelation.FIRST_VIEW_OID
                    ? null
                    : tableColumn("xmin", unlessMissing(item, Call.of("_pg_catalog_xmin")), origin);
        }
        if (table == null && catalog == null) {
            return null;
        }
        if (table != null && table.isPartitioned()) {
            return tableColumn(
                    "tableoid",
                    new PartitionValue(PartitionValue.Kind.TABLEOID, item.hidden.subList(0, 1), null),
                    origin);
        }
        Expr oid = new Literal(
                SqlType.OID,
                table != null
                        ? TypeOids.ofObject(table.id())
                        : Objects.requireNonNull(catalog).oid());
        return tableColumn("tableoid", unlessMissing(item, oid), origin);
    }

    /** The origin makes reading the column require the privilege on the table. */
    private static OutputColumn tableColumn(String name, Expr value, ObjectName table) {
        return new OutputColumn(value, new ResultColumn(name, name, value.type(), value.nullable(), table));
    }

    /** Makes a system column of the first item available to this scope, but not to its subqueries or to {@code *}. */
    public void addSystemColumn(OutputColumn column) {
        systemColumns.add(column);
    }

    @Nullable
    OutputColumn systemColumn(QualifiedName name) {
        if (systemColumns.isEmpty()) {
            return null;
        }
        OutputColumn systemColumn = find(systemColumns, name.last());
        QualifiedName qualifier = name.qualifier();
        return systemColumn != null
                        && (qualifier == null || relations.get(0).matches(qualifier))
                        && find(relations.get(0).columns, name.last()) == null
                ? systemColumn
                : null;
    }

    /** Returns the FROM item that supplies the result of {@link #column}, which is a join for a USING column. */
    public @Nullable TableReference sourceOf(QualifiedName name, OutputColumn column) {
        QualifiedName qualifier = name.qualifier();
        if (qualifier == null && joins.containsKey(column)) {
            return joins.get(column);
        }
        Expr value = column.expr() instanceof RowAddress address ? address.key() : column.expr();
        for (Relation item : relations) {
            if (qualifier != null
                    ? item.matches(qualifier)
                    : item.hidden.contains(value)
                            || Lists.anyMatch(item.columns, own -> own.expr().equals(column.expr()))
                            || (isTableColumn(name) && !visible.contains(column) && tableColumn(item, name) != null)) {
                return item.source();
            }
        }
        return null;
    }

    /** Throws FEATURE_NOT_SUPPORTED if a name that was not found is that of a system column in PostgreSQL. */
    static void rejectSystemColumn(QualifiedName name) {
        if (ColumnDef.SYSTEM_NAMES.contains(name.last().text())) {
            throw StatementErrors.unsupported("system column \"" + name.last() + "\"", name);
        }
    }

    /** Returns the error for a name that was not found, unless {@link #rejectSystemColumn} throws. */
    static TarnException undefinedColumn(QualifiedName name, List<OutputColumn> candidates) {
        rejectSystemColumn(name);
        return errorAt(
                        name,
                        ErrorCode.UNDEFINED_COLUMN,
                        "column " + (name.isSimple() ? "\"" + name + "\"" : name) + " does not exist")
                .withHint(Suggestions.didYouMean(
                        name.last().text(),
                        candidates.stream().map(OutputColumn::label).toList()));
    }

    /** Returns the column with a label, or null. Throws AMBIGUOUS_COLUMN if there are several. */
    public static @Nullable OutputColumn find(List<OutputColumn> columns, Identifier name) {
        OutputColumn found = null;
        String text = name.text();
        for (int i = 0, size = columns.size(); i < size; i++) {
            if (text.equals(columns.get(i).column().label())) {
                if (found != null) {
                    throw errorAt(name, ErrorCode.AMBIGUOUS_COLUMN, "column reference \"" + name + "\" is ambiguous");
                }
                found = columns.get(i);
            }
        }
        return found;
    }

    /** Returns the item with a name, or null. */
    public @Nullable Relation relation(QualifiedName name) {
        return relation(name, name.parts().size());
    }

    /** Returns the relation that the leading parts of a name denote, or null. */
    private @Nullable Relation relation(QualifiedName name, int count) {
        Relation found = null;
        int hash = name.parts().get(count - 1).text().hashCode();
        for (int i = 0, size = relations.size(); i < size; i++) {
            if (nameHashes[i] == hash && relations.get(i).matches(name.parts(), count)) {
                if (found != null) {
                    throw errorAt(
                            name,
                            ErrorCode.AMBIGUOUS_ALIAS,
                            "table reference \"" + String.join(".", name.texts().subList(0, count))
                                    + "\" is ambiguous");
                }
                found = relations.get(i);
            }
        }
        return found;
    }

    @Override
    public @Nullable List<OutputColumn> columns(@Nullable QualifiedName name) {
        if (name == null) {
            return relations.isEmpty() ? null : expanded(visible);
        }
        Relation relation = relation(name);
        return relation == null ? null : expanded(relation.columns);
    }

    /** Omits the last columns of the only item from {@code *}. They can still be named. */
    public void omitFromStar(int count) {
        unexpanded = List.of(new Unexpanded(Objects.requireNonNull(relations.get(0).source), count));
    }

    private List<OutputColumn> expanded(List<OutputColumn> columns) {
        List<OutputColumn> result = columns;
        for (Unexpanded entry : unexpanded) {
            List<OutputColumn> omitted = lastColumns(entry.item, entry.count);
            result = Lists.filter(result, column -> !omitted.contains(column));
        }
        return result;
    }

    /** Returns the last columns of a FROM item, or an empty list if the item is not in this scope. */
    public List<OutputColumn> lastColumns(TableReference item, int count) {
        return relations.stream()
                .filter(relation -> relation.source == item)
                .findFirst()
                .map(relation -> relation.columns.subList(relation.columns.size() - count, relation.columns.size()))
                .orElse(List.of());
    }

    @Override
    public @Nullable OutputColumn wholeRow(QualifiedName name) {
        Relation relation = relation(name);
        if (relation == null) {
            return null;
        }
        for (Absent column : absent) {
            if (column.item.equals(relation.name)) {
                throw column.error();
            }
        }
        if (relation.isScalar()) {
            OutputColumn value = relation.columns.get(0);
            return OutputColumn.of(name.last().text(), value.expr()).withDomain(value.domain());
        }
        SqlType type = relation.rowType.get();
        Expr row = type == null ? rowOf(relation.columns) : new RowValue(OutputColumn.exprs(relation.columns), type);
        return OutputColumn.of(name.last().text(), unlessMissing(relation, row)).withDomain(relation.domain);
    }

    /** Returns a value that is NULL if an outer join has found no row of an item. */
    private static Expr unlessMissing(Relation relation, Expr row) {
        return relation.hidden.isEmpty() ? row : unlessNull(relation.hidden.get(0), row);
    }

    static Expr unlessNull(Expr marker, Expr row) {
        if (!marker.nullable()) {
            return row;
        }
        Expr present = Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, marker);
        return new Case(List.of(new Case.When(present, row)), Literal.ofNull(row.type()), row.type());
    }

    /** Combines columns into a row value. */
    public static Expr rowOf(List<OutputColumn> fields) {
        return new RowValue(
                fields.stream().map(OutputColumn::expr).toList(),
                SqlType.row(fields.stream()
                        .map(field ->
                                new SqlType.Field(field.label(), field.expr().type(), field.domain()))
                        .toList()));
    }
}
