package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.parser.print.SqlRewriter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.Coercer;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.planner.constraint.TriggerConditions;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.SearchPath;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;
import org.tarndb.txn.ddl.TableAlteration;
import org.tarndb.txn.schema.SchemaEditor;

/**
 * The SQL expressions that the catalog stores for columns, checks and indexes. They refer to columns by name, so
 * ALTER TABLE must inspect and rewrite them.
 */
final class StoredExpressions {
    /** The column ordinal that marks an expression as the condition of a trigger. */
    private static final int TRIGGER_CONDITION = -2;

    private StoredExpressions() {}

    /** Replaces one column of a locked table and rewrites all of the table's expressions, preserving their meaning. */
    static void rewrite(SchemaEditor schema, TableDef table, int ordinal, ColumnDef replacement, SqlRewriter rewriter) {
        rewrite(schema, table, ordinal, replacement, (expression, column) -> rewriter);
    }

    /** Rewrites all expressions of a locked table, preserving their meaning. */
    static void rewrite(SchemaEditor schema, TableDef table, SqlRewriter rewriter) {
        rewrite(schema, table, (expression, column) -> rewriter);
    }

    private static void rewrite(SchemaEditor schema, TableDef table, Rewriters rewriters) {
        if (!table.columns().isEmpty()) {
            rewrite(schema, table, 0, table.columns().get(0), rewriters);
        } else if (table.checks().isEmpty() && table.indexes().isEmpty()) {
            TriggerCommands.rewrite(schema, table, sql -> rewriters.rewrite(sql, TRIGGER_CONDITION));
        } else {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot change the expressions of " + table.describe() + " because it has no columns");
        }
    }

    /** A source of rewriters that depend on the expression. */
    @FunctionalInterface
    private interface Rewriters {
        /**
         * Returns the rewriter for an expression. {@code column} is the ordinal that it is assigned to, or negative.
         */
        SqlRewriter of(Expression expression, int column);

        default String rewrite(String sql, int column) {
            Expression expression = new SqlParser().parseExpression(sql);
            return SqlPrinter.rewrite(expression, of(expression, column));
        }
    }

    /** Rewrites all expressions of a locked table, after binding them in a catalog that contains {@code table}. */
    static void rewriteBound(
            DdlContext ddl, TableDef table, Catalog catalog, Function<Coercer, SqlRewriter> rewriters) {
        BindContext context = BindContext.of(
                catalog,
                new SearchPath(
                        List.of(Catalog.DEFAULT_SCHEMA),
                        ddl.session().searchPath().temporarySchema()));
        ExpressionBinder binder = new ExpressionBinder(context, RowScope.of(table, null), "stored expressions");
        rewrite(ddl.schema(), ddl.current(table), (expression, column) -> {
            if (column == TRIGGER_CONDITION) {
                TriggerConditions.bind(expression, table, context);
            } else {
                context.inStoredSql(() -> column < 0
                        ? binder.bind(expression)
                        : binder.bindAssigned(expression, table.columns().get(column)));
            }
            return rewriters.apply(context.coercer());
        });
    }

    private static void rewrite(
            SchemaEditor schema, TableDef table, int ordinal, ColumnDef replacement, Rewriters rewriters) {
        UnaryOperator<String> rewrite = sql -> rewriters.rewrite(sql, -1);
        List<CheckDef> checks = table.checks().stream()
                .filter(check -> !check.notNull())
                .map(check -> check.rewrite(rewrite))
                .toList();
        SortedMap<Long, IndexShape> shapes = new TreeMap<>();
        table.indexes().forEach(index -> shapes.put(index.id(), index.shape().withExpressions(rewrite)));
        TableDef current =
                schema.alterTable(table, new TableAlteration.ChangeColumn(ordinal, replacement, checks, shapes));
        for (int i = 0; i < current.columns().size(); i++) {
            ColumnDef column = current.columns().get(i);
            if (column.expression() != null) {
                String sql = rewriters.rewrite(column.expression().text(), i);
                current = schema.alterTable(
                        current,
                        new TableAlteration.ChangeColumn(
                                i, column.withDefault(column.expression().rewrite(old -> sql))));
            }
        }
        TriggerCommands.rewrite(schema, current, sql -> rewriters.rewrite(sql, TRIGGER_CONDITION));
    }

    /** Rejects conversions between text and dates or intervals, except in functions that are declared immutable. */
    static void rejectStyledCasts(BindContext context, TableDef table, String description, Expression node) {
        Expr bound = new ExpressionBinder(context.withoutInlining(), RowScope.of(table, null), description)
                .bindOperand(node);
        rejectStyledCasts(bound, description, node);
    }

    private static void rejectStyledCasts(Expr bound, String description, Expression node) {
        Exprs.forEach(bound, part -> {
            if (part instanceof CastExpr cast
                    && Exprs.usesColumns(cast)
                    && Casts.dependsOnStyle(cast.operand().type(), cast.type())
                    && (TextStyle.appliesToInput(cast.operand().type()) || TextStyle.appliesToInput(cast.type()))) {
                throw StatementErrors.errorAt(
                                node, ErrorCode.INVALID_OBJECT_DEFINITION, description + " is not deterministic")
                        .withDetail("Its result depends on DateStyle or IntervalStyle.");
            }
        });
    }

    /**
     * Checks that the index expressions that reference a column remain valid if the column's type changes.
     *
     * @throws TarnException if an expression no longer compiles
     */
    static void validateIndexes(TableDef table, int ordinal, SqlType type) {
        List<ColumnDef> columns = new ArrayList<>(table.columns());
        columns.set(ordinal, columns.get(ordinal).withType(type));
        TableDef changed =
                TableDef.builder(table.id(), table.name()).columns(columns).build();
        for (IndexEntries index : table.entries()) {
            if (index.usesColumn(ordinal)) {
                validateExpressions(changed, index.index());
                if (!index.isTask()) {
                    validateKeys(table, changed, index);
                }
            }
        }
    }

    /**
     * Checks that the method of an index has a class for each new type, and that these need the same structure. Also
     * rejects a collation change if a key names its old collation, because PostgreSQL would drop that COLLATE clause.
     */
    private static void validateKeys(TableDef table, TableDef changed, IndexEntries index) {
        IndexShape shape = index.index().shape();
        boolean inverted = false;
        for (IndexColumn part : shape.columns()) {
            SqlType type = typeOf(changed, shape, part);
            if (part.collation() != null) {
                Collation named = Collation.named(part.collation());
                boolean keepsName = type.baseType().kind().isCharacter() && named == Collation.of(type);
                if (!keepsName && named == Collation.of(typeOf(table, shape, part))) {
                    throw cannotConvert(index);
                }
                TypeNames.collate(type, Collation.DEFAULT);
            }
            if (shape.method() != IndexMethod.BTREE || part.operatorClass() != null) {
                inverted |= !OperatorClasses.isOrdered(OperatorClasses.find(
                        OperatorClasses.of(shape.uses()), shape.method(), part.operatorClass(), type));
            }
        }
        if (inverted != shape.isInverted()) {
            throw cannotConvert(index);
        }
    }

    private static SqlType typeOf(TableDef table, IndexShape shape, IndexColumn part) {
        return part.expression() == null
                ? table.columns().get(part.ordinal()).type()
                : new RowExpressionService()
                        .compile(table, part.expression(), shape.routines())
                        .type();
    }

    private static TarnException cannotConvert(IndexEntries index) {
        return new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "cannot convert index \"" + index + "\" to the new type")
                .withHint("Drop the index, alter the column, and recreate the index.");
    }

    private static void validateExpressions(TableDef changed, IndexDef index) {
        try {
            for (IndexColumn part : index.columns()) {
                if (part.expression() != null) {
                    new RowExpressionService()
                            .compile(changed, part.expression(), index.shape().routines());
                }
            }
            String predicate = index.shape().predicate();
            if (predicate != null) {
                new RowExpressionBinder(
                                changed,
                                "index predicate",
                                new SqlParser().parseExpression(predicate),
                                index.shape().routines())
                        .bindCondition();
                new RowExpressionService()
                        .compile(changed, predicate, index.shape().routines());
            }
            for (String sql : index.shape().routines().isEmpty() ? index.shape().expressions() : List.<String>of()) {
                Expression node = new SqlParser().parseExpression(sql);
                rejectStyledCasts(
                        new RowExpressionBinder(changed, "index expression", node)
                                .bind()
                                .expr(),
                        "index expression",
                        node);
            }
        } catch (TarnException e) {
            throw e.wrap(
                            e.code(),
                            "cannot convert index \"" + index.name() + "\" to the new type: " + e.primaryMessage())
                    .withHint("Drop the index, alter the column, and recreate the index.");
        }
    }
}
