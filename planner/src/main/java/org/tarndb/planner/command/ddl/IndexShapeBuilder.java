package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SortItem;
import org.tarndb.parser.ast.query.SortItem.NullOrder;
import org.tarndb.parser.ast.statement.CreateIndex;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.NameResolver;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ObjectAddress;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyPart;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.TypeKind;

/**
 * Converter from CREATE INDEX to the index's key, included columns and predicate.
 *
 * <p>Expressions are compiled here so that compilation does not happen under the commit latch. The catalog stores them
 * as normalized SQL text, without column qualifiers or unnecessary quotes.
 */
final class IndexShapeBuilder {

    private final TableDef table;
    private final EvaluationContext statement;
    private final List<ObjectAddress> uses = new ArrayList<>();
    private final List<RoutineDef> routines = new ArrayList<>();

    IndexShapeBuilder(TableDef table, EvaluationContext statement) {
        this.table = table;
        this.statement = statement;
    }

    /**
     * Validates an index definition and returns its shape.
     *
     * @throws TarnException DUPLICATE_COLUMN or UNDEFINED_COLUMN for an invalid column list; INVALID_OBJECT_DEFINITION
     *     or DATATYPE_MISMATCH for an expression that is not allowed in an index
     */
    IndexShape shape(CreateIndex node) {
        if (!node.nullsDistinct() && !node.unique()) {
            throw errorAt(node, ErrorCode.INVALID_DEFINITION, "NULLS NOT DISTINCT requires a unique index")
                    .withHint("Use CREATE UNIQUE INDEX or remove the clause.");
        }
        return new IndexShape(columns(node), node.unique())
                .withNullsDistinct(node.nullsDistinct())
                .withIncluded(included(node))
                .withPredicate(node.where() == null ? null : predicate(node.where()))
                .withUses(uses)
                .withRoutines(routines);
    }

    private List<IndexColumn> columns(CreateIndex node) {
        List<IndexColumn> columns = new ArrayList<>();
        Set<Object> seen = new HashSet<>();
        for (SortItem key : node.keys()) {
            IndexColumn column = column(key);
            String expression = column.expression();
            if (!seen.add(expression == null ? column.ordinal() : expression)) {
                throw duplicate(
                        expression == null
                                ? "column \""
                                        + table.columns().get(column.ordinal()).name() + "\""
                                : "expression " + expression,
                        key);
            }
            columns.add(column);
        }
        return columns;
    }

    /** Converts one key part. As in ORDER BY, nulls sort above all other values by default. */
    private IndexColumn column(SortItem key) {
        boolean nullsFirst =
                key.nullOrder() == NullOrder.UNSPECIFIED ? key.descending() : key.nullOrder() == NullOrder.FIRST;
        if (key.expression() instanceof ColumnReference reference) {
            return new IndexColumn(ordinal(reference), key.descending(), nullsFirst);
        }
        String sql = store(
                "index expression",
                key.expression(),
                binder -> KeyPart.requireIndexable(binder.bind().expr().type()));
        return new IndexColumn(sql, key.descending(), nullsFirst);
    }

    /** Checks an expression, compiles it into the shared cache, and returns its normalized text. */
    private String store(String description, Expression node, Consumer<RowExpressionBinder> check) {
        // Binding with the whole catalog first distinguishes a missing type from one that an index cannot name.
        Catalog catalog = statement.session().services().catalog().catalog();
        BindContext whole = BindContext.of(catalog, statement.session().searchPath());
        whole.coercer().fixLiterals(statement);
        new ExpressionBinder(whole, RowScope.of(table, null), description).bindOperand(node);
        StoredSql sql;
        if (whole.coercer().routines().isEmpty()) {
            RowExpressionBinder binder = new RowExpressionBinder(table, description, node);
            binder.coercer().fixLiterals(statement);
            check.accept(binder);
            sql = ObjectReferences.inRowExpression(
                    node, table, NameResolver.ofTypes(table.columns()), binder.coercer());
        } else {
            sql = ObjectReferences.inRowExpression(node, table, whole.names(), whole.coercer());
            whole.coercer().routines().forEach(routine -> add(routine, sql.text(), node));
            check.accept(
                    new RowExpressionBinder(table, description, new SqlParser().parseExpression(sql.text()), routines));
        }
        new RowExpressionService().compile(table, sql.text(), List.copyOf(routines));
        uses.addAll(sql.uses());
        return sql.text();
    }

    /**
     * Adds a function to the index. Its copy cannot follow changes to a type. Only an enum argument is safe, because
     * its labels keep their keys.
     */
    private void add(RoutineDef routine, String sql, Node node) {
        if (routine.parametersAndResult()
                .anyMatch(parameter -> !parameter.value().typeAddresses().isEmpty()
                        && (parameter.mode().isOutput()
                                || parameter.value().domain() != null
                                || parameter.value().type().kind() != TypeKind.ENUM))) {
            throw StatementErrors.unsupported("a function of user-defined types in an index", node);
        }
        if (routine.name().isTemporary() && !table.name().isTemporary()) {
            throw StatementErrors.unsupported("a temporary function in the index of a permanent table", node);
        }
        // The optimizer identifies the expressions of a table by their text.
        if (table.indexes().stream()
                .map(IndexDef::shape)
                .anyMatch(other ->
                        other.expressions().contains(sql) && !other.uses().contains(ObjectAddress.of(routine)))) {
            throw StatementErrors.unsupported("indexing one expression with different overloads", node);
        }
        if (!routines.contains(routine)) {
            routines.add(routine);
            uses.add(ObjectAddress.of(routine));
        }
    }

    private int ordinal(ColumnReference reference) {
        int ordinal = RowScope.of(table, null).column(reference.name()) == null
                ? -1
                : table.ordinalOf(reference.name().last().text());
        return ordinal >= 0 ? ordinal : NameResolver.requireColumn(table, flatten(reference));
    }

    /** Joins the parts of an unresolved name, so that the error message also shows the qualifier. */
    private static Identifier flatten(ColumnReference reference) {
        return new Identifier(reference.name().toString(), true, reference.position());
    }

    /**
     * Resolves the INCLUDE list. Key columns are allowed, because not every value can be recovered from its key
     * encoding.
     */
    private List<Integer> included(CreateIndex node) {
        List<Integer> included = new ArrayList<>();
        for (Identifier name : node.include()) {
            int ordinal = NameResolver.requireColumn(table, name);
            if (included.contains(ordinal)) {
                throw duplicate("included column \"" + name + "\"", name);
            }
            included.add(ordinal);
        }
        return included;
    }

    private static TarnException duplicate(String description, Node node) {
        return errorAt(node, ErrorCode.DUPLICATE_COLUMN, description + " appears twice in index");
    }

    private String predicate(Expression node) {
        return store("index predicate", node, RowExpressionBinder::bindCondition);
    }
}
