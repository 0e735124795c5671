package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.planner.calcite.operator.CoalesceOperator;

/**
 * The resolution of columns merged by USING and NATURAL joins (ISO/IEC 9075-2, subclause 7.10).
 *
 * <p>Calcite resolves these columns only in the select list. This class rewrites an unqualified name to the column of
 * the preserved side of the join, or to a COALESCE of both sides for a full join.
 */
final class JoinUsingColumns {
    private final Function<TableReference, @Nullable List<String>> columnNames;
    private final Map<String, List<String>> tablesByColumn = new LinkedHashMap<>();

    private JoinUsingColumns(Function<TableReference, @Nullable List<String>> columnNames) {
        this.columnNames = columnNames;
    }

    static JoinUsingColumns of(
            List<TableReference> from, Function<TableReference, @Nullable List<String>> columnNames) {
        JoinUsingColumns columns = new JoinUsingColumns(columnNames);
        from.forEach(columns::collect);
        return columns;
    }

    /** Returns the expression for a merged column, or null if the name does not refer to one. */
    @Nullable
    SqlNode reference(Identifier name) {
        List<String> tables = tablesByColumn.get(name.text());
        if (tables == null) {
            return null;
        }
        SqlParserPos pos = SqlNodes.position(name);
        List<SqlNode> columns = new ArrayList<>();
        tables.forEach(table -> columns.add(new SqlIdentifier(List.of(table, name.text()), pos)));
        return columns.size() == 1 ? columns.get(0) : CoalesceOperator.INSTANCE.createCall(pos, columns);
    }

    private void collect(TableReference reference) {
        if (!(reference instanceof Join join)) {
            return;
        }
        collect(join.left());
        collect(join.right());
        for (String column : join.natural() ? naturalJoinColumns(join) : names(join.using())) {
            List<String> left = tablesWithColumn(join.left(), column);
            List<String> right = tablesWithColumn(join.right(), column);
            if (left.isEmpty() || right.isEmpty()) {
                continue;
            }
            switch (join.type()) {
                case RIGHT -> tablesByColumn.put(column, right);
                case FULL -> {
                    List<String> both = new ArrayList<>(left);
                    both.addAll(right);
                    tablesByColumn.put(column, both);
                }
                default -> tablesByColumn.put(column, left);
            }
        }
    }

    private static List<String> names(List<Identifier> identifiers) {
        return identifiers.stream().map(Identifier::text).toList();
    }

    /** Returns the tables that supply a column on one side of a join, or an empty list if they cannot be determined. */
    private List<String> tablesWithColumn(TableReference side, String column) {
        if (side instanceof Join) {
            List<String> merged = tablesByColumn.get(column);
            if (merged != null) {
                return merged;
            }
        }
        List<String> found = new ArrayList<>();
        for (TableReference leaf : leaves(side, new ArrayList<>())) {
            String name = nameOf(leaf);
            List<String> columns = columnsOf(leaf);
            boolean soleTable = !(side instanceof Join) && columns == null;
            if (name != null && (soleTable || (columns != null && columns.contains(column)))) {
                found.add(name);
            }
        }
        return found.size() == 1 ? found : List.of();
    }

    private List<String> naturalJoinColumns(Join join) {
        List<String> shared = new ArrayList<>();
        for (TableReference left : leaves(join.left(), new ArrayList<>())) {
            List<String> columns = columnsOf(left);
            if (columns == null) {
                return List.of();
            }
            shared.addAll(columns);
        }
        List<String> right = new ArrayList<>();
        for (TableReference leaf : leaves(join.right(), new ArrayList<>())) {
            List<String> columns = columnsOf(leaf);
            if (columns == null) {
                return List.of();
            }
            right.addAll(columns);
        }
        shared.retainAll(right);
        return shared;
    }

    private static List<TableReference> leaves(TableReference reference, List<TableReference> leaves) {
        if (reference instanceof Join join) {
            leaves(join.left(), leaves);
            leaves(join.right(), leaves);
        } else {
            leaves.add(reference);
        }
        return leaves;
    }

    private static @Nullable String nameOf(TableReference leaf) {
        Identifier name = FromItems.name(leaf);
        return name == null ? null : name.text();
    }

    /** Returns the column names of a FROM item, or null if they are not known before validation. */
    private @Nullable List<String> columnsOf(TableReference leaf) {
        TableAlias alias = FromItems.alias(leaf);
        return alias != null && !alias.columns().isEmpty() ? names(alias.columns()) : columnNames.apply(leaf);
    }
}
