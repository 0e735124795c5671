package org.tarndb.planner.command.ddl;

import java.util.ArrayList;
import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.SyntaxCache;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.constraint.RowExpressionBinder;
import org.tarndb.planner.constraint.RowExpressionService;
import org.tarndb.planner.expr.CastExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.function.builtin.OperatorClasses;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexDef;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.index.IndexMethod;
import org.tarndb.storage.index.OperatorClass;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.Collation;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TextStyle;

/** The checks that the expressions of indexes and generated columns are valid for the types of their columns. */
final class StoredExpressions {

    private StoredExpressions() {}

    /** Rejects conversions between text and dates or intervals, except in functions that are declared immutable. */
    static void rejectStyledCasts(BindContext context, TableDef table, String description, Expression node) {
        Expr bound = new ExpressionBinder(context.withoutInlining(), RowScope.of(table), description).bindOperand(node);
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
        TableDef changed = TableDef.builder(table.id(), table.name())
                .columns(columns)
                .icuLocale(table.icuLocale())
                .build();
        for (IndexEntries index : table.entries()) {
            if (index.usesColumn(ordinal)) {
                if (index.fillId() == 0) { // Otherwise a change of an input drops the index first.
                    validateExpressions(changed, index.index());
                }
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
        List<IndexColumn> parts = shape.declaredColumns();
        for (IndexColumn part : parts) {
            SqlType type = typeOf(changed, index, part);
            if (part.collation() != null) {
                long named = part.collation().oid();
                boolean keepsName = type.baseType().kind().isCharacter()
                        && named == Collation.of(type).oid();
                if (!keepsName
                        && named == Collation.of(typeOf(table, index, part)).oid()) {
                    throw cannotConvert(index);
                }
                TypeNames.collate(type, Collation.DEFAULT);
            }
            if (shape.method() != IndexMethod.BTREE || part.operatorClass() != null) {
                OperatorClass found = OperatorClasses.find(
                        OperatorClasses.of(shape.uses()), shape.method(), part.operatorClass(), type);
                found.check(type);
                if (shape.unique()) {
                    OperatorClasses.requireOwn(found, type);
                }
                inverted |= !OperatorClasses.isOrdered(found);
            }
            if (shape.isExclusion()) {
                IndexShapeBuilder.requireOperator(shape, shape.operators().get(parts.indexOf(part)), type);
            }
        }
        if (inverted != shape.isInverted()) {
            throw cannotConvert(index);
        }
    }

    private static SqlType typeOf(TableDef table, IndexEntries index, IndexColumn part) {
        if (part.expression() == null) {
            return table.columns().get(part.ordinal()).type();
        }
        return index.fillId() != 0
                ? index.type(index.index().columns().indexOf(part))
                : new RowExpressionService().compile(table, part.expression()).type();
    }

    private static TarnException cannotConvert(IndexEntries index) {
        return new TarnException(
                        ErrorCode.FEATURE_NOT_SUPPORTED, "cannot convert index \"" + index + "\" to the new type")
                .withHint("Drop the index, alter the column, and recreate the index.");
    }

    private static void validateExpressions(TableDef changed, IndexDef index) {
        try {
            for (String sql : index.shape().expressions()) {
                Expression node = SyntaxCache.expression(sql);
                if (sql.equals(index.shape().predicate())) {
                    new RowExpressionBinder(changed, "index predicate", sql).bindCondition();
                }
                new RowExpressionService().compile(changed, sql);
                rejectStyledCasts(
                        new RowExpressionBinder(changed, "index expression", sql).bind(), "index expression", node);
            }
        } catch (TarnException e) {
            throw e.wrap(
                            e.code(),
                            "cannot convert index \"" + index.name() + "\" to the new type: " + e.primaryMessage())
                    .withHint("Drop the index, alter the column, and recreate the index.");
        }
    }
}
