package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SqlReference;
import org.tarndb.storage.catalog.SqlReference.Alias;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CompositeDef;

/**
 * The converter from a bound statement to {@link StoredSql}. It expands each {@code *}, and fixes the names of the FROM
 * items, their columns and the outputs, so that neither a rename nor a new column changes what a name denotes.
 */
class QueryReferences extends ObjectReferences {
    private final boolean hasNaturalJoin;

    QueryReferences(DdlContext ddl, BindContext bound) {
        super(ddl.names(), bound.tree());
        this.hasNaturalJoin = tree.find(Join.class).stream().anyMatch(Join::natural);
    }

    /** Binds stored text again, to reject columns that cannot be named, as in {@code *} over unnamed subqueries. */
    static void requireUnambiguous(String kind, Runnable binding) {
        try {
            binding.run();
        } catch (TarnException e) {
            String message = "cannot store this " + kind + ": " + e.primaryMessage();
            throw e.code().sqlState().startsWith("42")
                    ? new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, message, e)
                            .withHint("Give each FROM item a distinct alias, and list the columns.")
                    : e;
        }
    }

    @Override
    public NamedTable table(NamedTable table) {
        ObjectName name = tree.of(table.name()).relation;
        if (name == null) {
            return table;
        }
        SchemaObject relation = names.catalog().object(name);
        TableAlias alias = table.alias();
        if (relation == null) {
            return table.with(Identifiers.qualified(List.of(name.schema(), name.name())), alias);
        }
        QualifiedName stored = use(relation, name.name(), false);
        List<String> labels = alias == null
                ? List.of()
                : alias.columns().stream().map(Identifier::text).toList();
        return table.with(
                stored, alias(alias, name.name(), stored.last().text(), List.of(Alias.Columns.of(relation, labels))));
    }

    @Override
    public TableFunction tableFunction(TableFunction item) {
        TableAlias alias = item.alias();
        List<OutputColumn> outputs = tree.of(item).columns;
        List<String> labels = outputs.stream().map(OutputColumn::label).toList();
        // In ROWS FROM, a column can have the name of its function.
        boolean namedByRoutines = item.items().size() > 1
                && item.items().stream()
                        .anyMatch(
                                call -> referenceOf(function(call.name()).last().text()) != null);
        List<Alias.Columns> columns = new ArrayList<>();
        int end = 0;
        for (int i = 0; i < outputs.size(); i++) {
            RowField field = outputs.get(i).field();
            CompositeDef row = field == null || field.index() > 0
                    ? null
                    : field.row().type().compositeDef();
            SchemaObject type = row == null ? null : names.catalog().object(row.id());
            if (type != null) {
                columns.add(new Alias.Columns(0, labels.subList(end, i)));
                end = i + type.columns().size();
                columns.add(Alias.Columns.of(type, labels.subList(i, end)));
            }
        }
        TableFunction first = item.items().get(0);
        Expression value = Objects.requireNonNullElseGet(first.expression(), first::call);
        String printed = labelOf(value);
        if (!item.columnTypes().isEmpty() || (columns.isEmpty() && !namedByRoutines && referenceOf(printed) == null)) {
            return item;
        }
        int fixed = namedByRoutines
                ? labels.size()
                : alias == null ? 0 : alias.columns().size();
        columns.add(new Alias.Columns(0, labels.subList(end, Math.max(end, fixed))));
        return new TableFunction(
                item.lateral(),
                item.name(),
                item.arguments(),
                item.rowsFrom(),
                item.withOrdinality(),
                alias(alias, ColumnLabels.of(value, Map.of()), printed, columns),
                List.of(),
                item.position());
    }

    /** Returns the stored alias of an item whose own name is {@code implied}, and is printed as {@code printed}. */
    private TableAlias alias(
            @Nullable TableAlias written, String implied, String printed, List<Alias.Columns> columns) {
        Alias alias = new Alias(
                referenceOf(printed),
                written == null ? implied : written.name().text(),
                columns,
                written == null ? 0 : written.written(),
                hasNaturalJoin,
                "");
        return new TableAlias(marker(alias), List.of(), Position.NONE);
    }

    @Override
    public Expression expression(Expression expression) {
        ObjectAddress listed = tree.of(expression).address;
        if (listed != null) {
            String sql = SqlPrinter.print(expression);
            return new ColumnReference(
                    QualifiedName.of(marker(new SqlReference.Listed(listed, sql, sql))), Position.NONE);
        }
        return super.expression(equivalent(expression));
    }

    /** Returns the form in which an expression is stored. */
    Expression equivalent(Expression expression) {
        return expand(expression);
    }

    private String labelOf(Expression expression) {
        return ColumnLabels.rewritten(expression, this::equivalent, this);
    }

    @Override
    public List<Expression> values(List<Expression> row) {
        return tree.expand(row);
    }

    @Override
    public List<SelectItem> selectItem(SelectItem item) {
        SelectItem.SelectExpression selected = item instanceof SelectItem.SelectExpression one ? one : null;
        List<Expression> values = tree.of(selected == null ? item : selected.expression()).expansion;
        return values == null
                ? List.of(withFixedLabel(item))
                : values.stream()
                        .map(value -> withFixedLabel(new SelectItem.SelectExpression(
                                value, selected == null ? null : selected.alias(), item.position())))
                        .toList();
    }

    /** Adds an alias to an output whose label is the name of a function, a type or a field. */
    private SelectItem withFixedLabel(SelectItem item) {
        if (!(item instanceof SelectItem.SelectExpression selected) || selected.alias() != null) {
            return item;
        }
        String label = ColumnLabels.of(selected.expression(), Map.of());
        String printed = labelOf(selected.expression());
        return printed.isEmpty() || printed.equals(label)
                ? item
                : new SelectItem.SelectExpression(
                        selected.expression(),
                        referenceOf(printed) == null
                                ? Identifiers.of(label)
                                : alias(null, label, printed, List.of()).name(),
                        item.position());
    }

    /** Removes the schema, which would no longer match once the table is moved or gets an alias. */
    @Override
    public QualifiedName column(QualifiedName name) {
        int size = name.parts().size();
        return new QualifiedName(name.parts().subList(Math.max(0, size - 2), size), name.position());
    }
}
