package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.DerivedTable;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.ExtensionDef;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectKind;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.type.CompositeDef;
import org.tarndb.storage.type.SqlType;

/** The tables, views and columns that a statement names directly. Not thread-safe. */
public final class References {
    /** The columns that a {@code *} stands for, and the row that they come from. */
    private record Star(List<OutputColumn> columns, RowScope row) {}

    private final Map<SelectItem, Star> stars = new IdentityHashMap<>(2);
    private final IdentityHashMap<Expression, List<Expression>> expansions = new IdentityHashMap<>(0);
    private final Set<TableDef> groupedByKey = new LinkedHashSet<>();
    private final Map<ObjectName, Set<String>> relations = new LinkedHashMap<>();
    private final Map<NamedTable, ObjectName> tables = new IdentityHashMap<>(2);
    private final List<OutputColumn> wholeRowColumns = new ArrayList<>(0);
    private final List<ObjectAddress> rowTypeUses = new ArrayList<>(0);

    /** The nodes that list the columns of aliased joins. */
    private final Set<Node> joinLists = Collections.newSetFromMap(new IdentityHashMap<>(0));

    private final List<ResultColumn> listedColumns = new ArrayList<>(0);

    private final Set<String> extensions = new LinkedHashSet<>(0);
    private final IdentityHashMap<Node, ObjectAddress> addresses = new IdentityHashMap<>(0);
    /** The names of the fields that are selected from records. */
    private final Set<String> recordFields = new LinkedHashSet<>(0);

    private final IdentityHashMap<DerivedTable, Set<Integer>> computedColumns = new IdentityHashMap<>(0);
    private @Nullable Unprintable unprintable;

    /** Records a construct that prevents storing the statement. Null allows storing text that is never printed. */
    public void setUnprintable(@Nullable Unprintable construct) {
        unprintable = construct;
    }

    /** Throws FEATURE_NOT_SUPPORTED if the statement contains an {@link Unprintable} construct. */
    public void requirePrintable() {
        if (unprintable != null) {
            throw unprintable.error();
        }
    }

    /** Returns the positions of the USING columns of an aliased join that need COALESCE or a cast. Modifiable. */
    public Set<Integer> computedColumns(DerivedTable join) {
        return computedColumns.computeIfAbsent(join, unused -> new LinkedHashSet<>());
    }

    /**
     * Returns the names of the used columns of each table or view. As in PostgreSQL, a whole row uses none, unless a
     * field of the same name is selected from a row value whose origin is unknown.
     */
    public Map<ObjectName, Set<String>> relations() {
        addRecordFields();
        return relations;
    }

    private void addRecordFields() {
        wholeRowColumns.stream()
                .filter(column -> recordFields.contains(column.label()))
                .forEach(this::add);
    }

    /** Returns the columns of tables and views that aliased joins contain, whether or not they are used. */
    public List<ResultColumn> listedColumns() {
        return listedColumns;
    }

    /** Records the select list that stands for an aliased join, before it is bound. */
    public void addJoinList(List<SelectItem> items) {
        items.forEach(item ->
                joinLists.add(item instanceof SelectItem.SelectExpression selected ? selected.expression() : item));
    }

    /** Returns whether the statement reads any column of a table or view, even as part of a whole row. */
    public boolean readsColumnsOf(ObjectName relation) {
        return !relations.getOrDefault(relation, Set.of()).isEmpty()
                || listedColumns.stream().anyMatch(column -> relation.equals(column.table()))
                || wholeRowColumns.stream()
                        .anyMatch(column -> relation.equals(column.column().table()));
    }

    public boolean usesWholeRow() {
        return !wholeRowColumns.isEmpty();
    }

    /** Returns the table or view that each FROM item names, by identity of the item. */
    public Map<NamedTable, ObjectName> tables() {
        return tables;
    }

    /** Returns the tables whose primary key makes ungrouped columns valid in a grouped query. Modifiable. */
    public Set<TableDef> groupedByKey() {
        return groupedByKey;
    }

    void addStar(SelectItem item, List<OutputColumn> columns, RowScope row) {
        stars.put(item, new Star(columns, row));
    }

    /** Records the columns of a FROM item that a {@code *} or a field selection stands for. */
    void addColumns(Expression node, QualifiedName relation, List<OutputColumn> columns) {
        columns.forEach(this::add);
        expansions.put(
                node,
                columns.stream()
                        .<Expression>map(
                                column -> new ColumnReference(nameOf(relation.texts(), column), node.position()))
                        .toList());
    }

    /** Records the form in which stored SQL must write an expression. */
    void addEquivalent(Expression node, Expression equivalent) {
        expansions.put(node, List.of(equivalent));
    }

    void addWholeRow(List<OutputColumn> columns) {
        wholeRowColumns.addAll(columns);
    }

    /** Records the fields that {@code (row).field} or {@code (row).*} stands for. */
    void addFields(FieldSelection node, SqlType row, List<OutputColumn> fields) {
        if (node.field() != null) {
            addField(row, node.field());
            return;
        }
        expansions.put(
                node,
                fields.stream()
                        .<Expression>map(field -> new FieldSelection(
                                node.operand(), addField(row, Identifiers.of(field.label())), node.position()))
                        .toList());
    }

    /** Records the use of a field, and returns its name. */
    Identifier addField(SqlType row, Identifier name) {
        if (row.isPseudoType()) {
            recordFields.add(name.text());
        }
        CompositeDef type = row.compositeDef();
        for (int i = 0; type != null && i < row.fields().size(); i++) {
            if (row.fields().get(i).name().equals(name.text())) {
                addField(row, i, true);
                addresses.put(name, ObjectAddress.of(ObjectKind.COLUMN, type.id(), type.numberOf(i)));
            }
        }
        return name;
    }

    /** Returns the name of a column that {@code *} stands for, which may be a field of a routine's parameter. */
    private QualifiedName nameOf(List<String> qualifier, OutputColumn column) {
        QualifiedName name = Identifiers.qualified(
                Stream.concat(qualifier.stream(), Stream.of(column.label())).toList());
        if (column.expr() instanceof RowField field && field.row() instanceof ParameterRef) {
            addField(field.row().type(), name.last());
        }
        return name;
    }

    private void addField(SqlType row, int index, boolean used) {
        CompositeDef type = row.compositeDef();
        if (type != null) {
            ObjectAddress column = ObjectAddress.of(ObjectKind.COLUMN, type.id(), type.numberOf(index));
            rowTypeUses.addAll(TypeDef.addressesOf(row));
            rowTypeUses.addAll(List.of(used ? column : column.inColumnList(), column.inRowValue()));
        }
    }

    /** Records a literal or a record that is converted to a named row type. */
    public void addConstructor(SqlType type) {
        type.withNestedTypes()
                .flatMap(nested -> TypeDef.addressesOf(nested).stream())
                .forEach(address -> rowTypeUses.addAll(List.of(address, address.inRowValue())));
    }

    /** Returns the named row types and their fields that the statement relies on. */
    public List<ObjectAddress> rowTypeUses() {
        addRecordFields();
        return rowTypeUses;
    }

    void addExtension(String name) {
        extensions.add(name);
    }

    /** Returns the extensions whose functions or operators the statement calls. */
    public List<ObjectAddress> extensions() {
        return extensions.stream().map(ExtensionDef::address).toList();
    }

    void setExtension(QualifiedName function, ExtensionDef extension) {
        addresses.put(function, ObjectAddress.of(extension));
    }

    /** Returns the extension of a function's name or the column of a field's name, or null. Compares by identity. */
    public @Nullable ObjectAddress addressOf(Node name) {
        return addresses.get(name);
    }

    private List<Expression> expansion(Expression node) {
        return expansions.getOrDefault(node, List.of(node));
    }

    /** Returns an equivalent expression that names the columns that it takes from a FROM item. */
    public Expression expand(Expression node) {
        if (node instanceof RowConstructor row) {
            return new RowConstructor(expand(row.values()), row.position());
        }
        return expansion(node).get(0);
    }

    /** Returns the values of a row, with explicit references in place of each {@code *}. */
    public List<Expression> expand(List<Expression> row) {
        return row.stream().flatMap(value -> expansion(value).stream()).toList();
    }

    /** Returns explicit column references that are equivalent to a {@code *}. Any other item is returned as is. */
    public List<SelectItem> expand(SelectItem item) {
        if (item instanceof SelectItem.SelectExpression selected) {
            return expansion(selected.expression()).stream()
                    .<SelectItem>map(value -> new SelectItem.SelectExpression(value, selected.alias(), item.position()))
                    .toList();
        }
        Star star = stars.get(item);
        if (star == null) {
            return List.of(item);
        }
        QualifiedName qualifier = ((SelectItem.AllColumns) item).qualifier();
        List<SelectItem> items = new ArrayList<>();
        for (OutputColumn column : star.columns) {
            RowScope.Relation source = star.row.relations().stream()
                    .filter(relation -> relation.columns().contains(column))
                    .findFirst()
                    .orElse(null);
            String table = qualifier != null ? qualifier.last().text() : source == null ? null : source.name();
            if (table == null
                    || source == null
                    || !hasRepeatedLabels(source)
                    || Collections.indexOfSubList(star.columns, source.columns()) < 0) {
                QualifiedName name = nameOf(table == null ? List.of() : List.of(table), column);
                items.add(new SelectItem.SelectExpression(
                        new ColumnReference(name, item.position()), null, item.position()));
            } else if (source.columns().indexOf(column) == 0) {
                items.add(new SelectItem.AllColumns(Identifiers.qualified(List.of(table)), item.position()));
            }
        }
        return items;
    }

    private static boolean hasRepeatedLabels(RowScope.Relation relation) {
        return relation.columns().stream().map(OutputColumn::label).distinct().count()
                < relation.columns().size();
    }

    public void add(NamedTable reference, ObjectName relation) {
        tables.put(reference, relation);
        relations.putIfAbsent(relation, new LinkedHashSet<>());
    }

    /** Records the use of a column if it comes from a table, a view or a row type. */
    public void add(OutputColumn column) {
        add(column, null);
    }

    /** Records a column that a node names. The list of an aliased join does not count as a use. */
    void add(OutputColumn output, @Nullable Node node) {
        ResultColumn column = output.column();
        RowField field = output.field();
        boolean used = !joinLists.contains(node);
        if (column.table() == null) {
            if (field != null) {
                addField(field.row().type(), field.index(), used);
            }
        } else if (used) {
            relations
                    .computeIfAbsent(column.table(), unused -> new LinkedHashSet<>())
                    .add(column.name());
        } else {
            listedColumns.add(column);
        }
    }
}
