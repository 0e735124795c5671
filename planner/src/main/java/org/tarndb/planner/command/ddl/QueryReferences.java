package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.Identifiers;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.expression.Parameter;
import org.tarndb.parser.ast.expression.WholeRow;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.SelectItem.SelectExpression;
import org.tarndb.parser.ast.query.TableFunction;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.type.TypeName;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.catalog.ColumnLabels;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.SqlReference.Alias;
import org.tarndb.storage.catalog.SqlReference.Listed;
import org.tarndb.storage.catalog.SqlReference.Name;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.error.ErrorCategory;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.CompositeDef;

/**
 * The converter from a bound statement to {@link StoredSql}. It expands each {@code *}, and fixes the names of the FROM
 * items, their columns and the outputs, so that neither a rename nor a new column changes what a name denotes.
 */
class QueryReferences extends ObjectReferences {
    private final boolean hasNaturalJoin;

    /** The aliases of the tables that only their schemas distinguish from another FROM item, by the written name. */
    private final Map<Identifier, Identifier> renamed = new IdentityHashMap<>();

    QueryReferences(BindContext bound) {
        super(bound);
        this.hasNaturalJoin = tree.find(Join.class).stream().anyMatch(Join::natural);
    }

    /** Binds stored text again, to reject columns that cannot be named, as in {@code *} over unnamed subqueries. */
    static void requireUnambiguous(String kind, Runnable binding) {
        try {
            binding.run();
        } catch (TarnException e) {
            String message = "cannot store this " + kind + ": " + e.primaryMessage();
            throw ErrorCategory.of(e) == ErrorCategory.STATEMENT
                    ? new TarnException(ErrorCode.FEATURE_NOT_SUPPORTED, message, e)
                            .withHint("Give each FROM item a distinct alias, and list the columns.")
                    : e;
        }
    }

    /**
     * Throws FEATURE_NOT_SUPPORTED if a new definition determines a CSN itself, instead of taking it from its caller. */
    static void rejectFixedCsn(Node root) {
        for (NamedTable table : find(NamedTable.class, root)) {
            if (table.asOf() instanceof NamedTable.AsOf.AtCsn at && !isArgument(at.csn())) {
                throw StatementErrors.unsupported("AS OF CSN in a stored definition", table)
                        .withDetail("A CSN denotes another commit once a dump has been loaded.")
                        .withHint("Use FOR SYSTEM_TIME AS OF, or pass the CSN to a function.");
            }
        }
    }

    /** An AS OF clause cannot read the columns of its query, so without a table, a name is a routine's parameter. */
    private static boolean isArgument(Node value) {
        return find(TableReference.class, value).isEmpty()
                && !(find(Parameter.class, value).isEmpty()
                        && find(ColumnReference.class, value).isEmpty());
    }

    @Override
    StoredSql store(Node root) {
        List<TableReference> items = find(TableReference.class, root);
        for (TableReference item : items) {
            if (item instanceof NamedTable table
                    && items.stream().anyMatch(other -> other != item && hides(other, table))) {
                String prefix = Identifier.truncate(table.name().last().text(), Identifier.MAX_BYTES - 10);
                renamed.put(table.name().last(), Identifiers.of(prefix + "#" + renamed.size()));
            }
        }
        return super.store(root);
    }

    /** Returns whether a reference to a table could denote another item once it has lost its schema. */
    @SuppressWarnings("ReferenceEquality") // The target of a statement has several nodes, which share their name.
    private boolean hides(TableReference other, NamedTable table) {
        ObjectName relation = tree.of(table.name()).relation;
        if (table.alias() != null
                || relation == null
                || other instanceof Join
                || !ColumnLabels.visibleName(other).equals(relation.name())) {
            return false;
        }
        ObjectName rival =
                other instanceof NamedTable named && other.alias() == null ? tree.of(named.name()).relation : null;
        // The table of another schema hides any qualifier, whereas another kind of item hides only one that has a
        // schema.
        int parts = rival == null ? 2 : 1;
        return !relation.equals(rival)
                && tree.find(QualifiedName.class).stream()
                        .anyMatch(name -> tree.of(name).source instanceof NamedTable source
                                && source.name().last() == table.name().last()
                                && name.parts().size() + (tree.of(name).isRow ? 1 : 0) > parts);
    }

    /** Replaces the name of a {@link #renamed} table in a column or a whole row. */
    @Override
    Expression equivalent(Expression written) {
        Expression node = super.equivalent(written);
        QualifiedName name = node instanceof ColumnReference column
                ? column.name()
                : node instanceof WholeRow row ? row.table() : null;
        Identifier alias = name != null && tree.of(name).source instanceof NamedTable table
                ? renamed.get(table.name().last())
                : null;
        if (name == null || alias == null) {
            return node;
        } else if (node instanceof WholeRow) {
            return new WholeRow(QualifiedName.of(alias), node.position());
        }
        List<Identifier> parts = tree.of(name).isRow ? List.of(alias) : List.of(alias, name.last());
        return new ColumnReference(new QualifiedName(parts, node.position()), node.position());
    }

    private @Nullable SchemaObject relationOf(QualifiedName name) {
        ObjectName relation = tree.of(name).relation;
        return relation == null ? null : names.catalog().object(relation);
    }

    @Override
    protected SqlPrinter relation(QualifiedName name) {
        SchemaObject relation = relationOf(name);
        ObjectName system = tree.of(name).relation;
        return relation != null
                ? add(use(relation, relation.name().name(), false))
                : name(system == null ? name : Identifiers.qualified(List.of(system.schema(), system.name())));
    }

    @Override
    protected SqlPrinter alias(TableReference item) {
        TableAlias alias = item.alias();
        SchemaObject relation = item instanceof NamedTable table ? relationOf(table.name()) : null;
        Identifier unique =
                item instanceof NamedTable table ? renamed.get(table.name().last()) : null;
        if (relation == null) {
            return unique != null
                    ? alias(null, unique.text(), null, List.of())
                    : item instanceof TableFunction function ? functionAlias(function) : super.alias(item);
        }
        List<String> labels = alias == null ? List.of() : ConstraintSpecs.texts(alias.columns());
        return alias(
                alias,
                unique == null ? relation.name().name() : unique.text(),
                referenceTo(relation),
                List.of(Alias.Columns.of(relation, labels)));
    }

    private SqlPrinter functionAlias(TableFunction item) {
        TableAlias alias = item.alias();
        List<OutputColumn> outputs = tree.of(item).columns;
        List<String> labels = outputs.stream().map(OutputColumn::label).toList();
        // In ROWS FROM, a column can have the name of its function.
        boolean namedByRoutines =
                item.items().size() > 1 && item.items().stream().anyMatch(call -> referenceTo(call.name()) != null);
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
        Expression value = item.items().get(0).value();
        Name implied = referenceTo(ColumnLabels.origin(value, this::equivalent));
        if (columns.isEmpty() && !namedByRoutines && implied == null) {
            return super.alias(item);
        }
        int fixed = namedByRoutines
                ? labels.size()
                : alias == null ? 0 : alias.columns().size();
        columns.add(new Alias.Columns(0, labels.subList(end, Math.max(end, fixed))));
        return alias(alias, ColumnLabels.of(value, Map.of()), implied, columns);
    }

    /** Appends the alias of an item that is now called {@code name} without one, and later as {@code implied} says. */
    private SqlPrinter alias(
            @Nullable TableAlias written, String name, @Nullable Name implied, List<Alias.Columns> columns) {
        return add(placeholder(new Alias(
                implied,
                written == null ? name : written.name().text(),
                columns,
                written == null ? 0 : written.written(),
                hasNaturalJoin,
                "")));
    }

    @Override
    public SqlPrinter expression(Expression node) {
        ObjectAddress listed = tree.of(node).address;
        return listed == null
                ? super.expression(node)
                : add(placeholder(new Listed(listed, print(equivalent(node)), "")));
    }

    @Override
    public SqlPrinter values(List<Expression> row) {
        return super.values(tree.expand(row));
    }

    @Override
    protected SqlPrinter selectItems(List<SelectItem> items) {
        return super.selectItems(items.stream().flatMap(this::expandItem).toList());
    }

    private Stream<SelectItem> expandItem(SelectItem item) {
        SelectExpression selected = item instanceof SelectExpression one ? one : null;
        List<Expression> values = tree.of(selected == null ? item : selected.expression()).expansion;
        // A call that stands for a cast keeps its own label.
        return values == null || (selected != null && selected.expression() instanceof FunctionCall)
                ? Stream.of(item)
                : values.stream()
                        .map(value -> new SelectExpression(
                                value, selected == null ? null : selected.alias(), item.position()));
    }

    /** Adds an alias to an output whose label is the name of a function, a type or a field. */
    @Override
    protected SqlPrinter label(SelectExpression item) {
        if (item.alias() != null) {
            return super.label(item);
        }
        String label = ColumnLabels.of(item.expression(), Map.of());
        Node origin = ColumnLabels.origin(item.expression(), this::equivalent);
        Name implied = referenceTo(origin);
        if (implied != null) {
            return alias(null, label, implied, List.of());
        }
        String stored =
                ColumnLabels.text(origin instanceof TypeName type ? TypeNames.expandArrayName(type, names) : origin);
        return stored.equals(label) ? this : add(" AS ").name(Identifiers.of(label));
    }

    /** Removes the schema, which would no longer match once the table is moved or gets an alias. */
    @Override
    protected SqlPrinter column(QualifiedName name) {
        int size = name.parts().size();
        return list(name.parts().subList(Math.max(0, size - 2), size), ".", this::name);
    }
}
