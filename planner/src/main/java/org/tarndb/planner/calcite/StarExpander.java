package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.planner.analyzer.locking.LockClauses;

/** The expansion of {@code *} to the columns of a FROM clause (ISO/IEC 9075-2, subclauses 7.10 and 7.16). */
final class StarExpander {
    private final QueryExpression query;
    private final Function<TableReference, @Nullable List<String>> columnNames;

    /**
     * One column, or a wildcard for a table whose columns are not known before validation.
     *
     * @param table the table name, or null for a column merged by USING or NATURAL
     * @param name the column name, or null for a wildcard
     */
    private record Column(
            @Nullable Identifier table, @Nullable Identifier name) {}

    /** Creates an expander for a query. {@code columnNames} returns the columns of a FROM item, or null if unknown. */
    StarExpander(QueryExpression query, Function<TableReference, @Nullable List<String>> columnNames) {
        this.query = query;
        this.columnNames = columnNames;
    }

    /** Returns the select items that replace {@code *} or {@code table.*}. */
    List<SelectItem> expand(SelectItem.AllColumns all, List<TableReference> from) {
        List<SelectItem> items = new ArrayList<>();
        for (Column column : all.qualifier() == null ? columnsOf(from) : columnsOfTable(all.qualifier(), from)) {
            items.add(item(column, all));
        }
        return items;
    }

    private static SelectItem item(Column column, SelectItem.AllColumns original) {
        Position position = original.position();
        if (column.name == null) {
            return column.table == null
                    ? original
                    : new SelectItem.AllColumns(QualifiedName.of(column.table), position);
        }
        QualifiedName name = column.table == null
                ? QualifiedName.of(column.name)
                : new QualifiedName(List.of(column.table, column.name), position);
        return new SelectItem.SelectExpression(new ColumnReference(name, position), null, position);
    }

    private List<Column> columnsOf(List<TableReference> from) {
        List<Column> columns = new ArrayList<>();
        from.forEach(reference -> columns.addAll(columnsOf(reference)));
        return columns;
    }

    private List<Column> columnsOfTable(QualifiedName qualifier, List<TableReference> from) {
        for (TableReference reference : from) {
            List<Column> found = reference instanceof Join join
                    ? columnsOfTable(qualifier, List.of(join.left(), join.right()))
                    : columnsOf(reference);
            if (!found.isEmpty()
                    && found.get(0).table != null
                    && found.get(0).table.sameName(qualifier.last())) {
                return found;
            }
        }
        return List.of(new Column(qualifier.last(), null)); // The validator reports the unknown table.
    }

    private List<Column> columnsOf(TableReference reference) {
        if (reference instanceof Join join) {
            return columnsOf(join);
        }
        Identifier table = FromItems.name(reference);
        if (table == null) {
            throw LockClauses.unsupportedWith(query, "* and an unaliased subquery in FROM");
        }
        List<Identifier> names = names(reference);
        return names == null
                ? List.of(new Column(table, null))
                : names.stream().map(name -> new Column(table, name)).toList();
    }

    private List<Column> columnsOf(Join join) {
        List<Column> left = columnsOf(join.left());
        List<Column> right = columnsOf(join.right());
        List<Identifier> common = join.natural() ? naturalJoinColumns(left, right) : join.using();
        List<Column> columns = new ArrayList<>();
        Set<String> merged = new HashSet<>();
        for (Identifier name : common) {
            columns.add(new Column(null, name));
            merged.add(name.text());
        }
        columns.addAll(left);
        columns.addAll(right);
        if (!merged.isEmpty()) {
            if (columns.stream().anyMatch(column -> column.name == null)) {
                throw LockClauses.unsupportedWith(query, "* and USING with a subquery in FROM");
            }
            int first = merged.size();
            List<Column> rest = columns.subList(first, columns.size());
            rest.removeIf(column -> column.name != null && merged.contains(column.name.text()));
        }
        return columns;
    }

    /** Returns the columns that a NATURAL join compares. */
    List<Identifier> naturalJoinColumns(Join join) {
        return naturalJoinColumns(columnsOf(join.left()), columnsOf(join.right()));
    }

    private List<Identifier> naturalJoinColumns(List<Column> left, List<Column> right) {
        List<Identifier> shared = new ArrayList<>();
        for (Column column : left) {
            for (Column other : right) {
                if (column.name == null || other.name == null) {
                    throw LockClauses.unsupportedWith(query, "NATURAL and a subquery in FROM");
                }
                if (column.name.sameName(other.name)) {
                    shared.add(column.name);
                }
            }
        }
        return shared;
    }

    /** Returns the column names of a FROM item, or null if they are not known before validation. */
    private @Nullable List<Identifier> names(TableReference leaf) {
        TableAlias alias = FromItems.alias(leaf);
        if (alias != null && !alias.columns().isEmpty()) {
            return alias.columns();
        }
        List<String> names = leaf instanceof NamedTable named && isCommonTable(named) ? null : columnNames.apply(leaf);
        return names == null
                ? null
                : names.stream()
                        .map(name -> new Identifier(name, true, leaf.position()))
                        .toList();
    }

    private boolean isCommonTable(NamedTable table) {
        return LockClauses.isCommonTable(query, table);
    }
}
