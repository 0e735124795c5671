package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.AlterTableAction;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.DropBehavior;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.Coercions;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.TableAlteration;

/** Executor of one ALTER TABLE action inside the session's transaction. */
final class AlterTableExecutor {
    private final StatementScope scope;
    private final StatementContext context;
    private final TableDef table;
    private final String schema;

    /**
     * Creates an executor.
     *
     * @param schema the schema for unqualified names of referenced tables
     */
    AlterTableExecutor(StatementScope scope, StatementContext context, TableDef table, String schema) {
        this.scope = scope;
        this.context = context;
        this.table = table;
        this.schema = schema;
    }

    void run(AlterTableAction action) {
        if (action instanceof AlterTableAction.AddColumn add) {
            addColumn(add);
        } else if (action instanceof AlterTableAction.AddConstraint add) {
            addConstraints(table, List.of(add.constraint()));
        } else if (action instanceof AlterTableAction.DropColumn drop) {
            dropColumn(drop);
        } else if (action instanceof AlterTableAction.RenameColumn rename) {
            renameColumn(rename);
        } else if (action instanceof AlterTableAction.RenameConstraint rename) {
            scope.schema()
                    .renameConstraint(
                            table, rename.constraint().text(), rename.newName().text());
        } else if (action instanceof AlterTableAction.RenameTable rename) {
            TableName name =
                    new TableName(table.name().schema(), rename.newName().text());
            scope.schema()
                    .alterTable(table, new TableAlteration.Rename(name, StoredExpressions.unqualifyChecks(table)));
        } else if (action instanceof AlterTableAction.SetDataType setType) {
            changeType(setType);
        } else {
            changeColumn(action);
        }
    }

    private String qualify(String column) {
        return table.name() + "." + column;
    }

    private void addColumn(AlterTableAction.AddColumn add) {
        ColumnDefinition node = add.column();
        if (table.ordinalOf(node.name().text()) >= 0) {
            if (add.ifNotExists()) {
                return;
            }
            throw duplicate(node.name());
        }
        boolean isKey = node.constraints().stream().anyMatch(TableConstraint.PrimaryKey.class::isInstance);
        ColumnDef column = TableSpecBuilder.column(table.name(), node, isKey);
        TableDef altered =
                scope.schema().alterTable(table, new TableAlteration.AddColumn(column, defaultValue(column)));
        addConstraints(altered, node.constraints());
    }

    /** Evaluates a new column's default once. All existing rows get this value. */
    private @Nullable Object defaultValue(ColumnDef column) {
        Expr value = DefaultBinder.require(column);
        return Casts.assign(
                ExprCompiler.compile(value).value(context),
                value.type(),
                column.type(),
                qualify(column.name()),
                context.session().zone());
    }

    private TarnException duplicate(Identifier name) {
        return errorAt(
                name,
                ErrorCode.DUPLICATE_COLUMN,
                "column \"" + name + "\" of table \"" + table.name() + "\" already exists");
    }

    private void dropColumn(AlterTableAction.DropColumn drop) {
        if (drop.ifExists() && table.ordinalOf(drop.column().text()) < 0) {
            return;
        }
        int ordinal = ObjectNames.requireColumn(table, drop.column());
        boolean cascade = drop.behavior() == DropBehavior.CASCADE;
        List<String> checks = StoredExpressions.checksReferencing(table, ordinal);
        if (!cascade && !checks.isEmpty()) {
            throw StoredExpressions.dependentChecksError(
                    table, ordinal, checks, "Drop the constraints first, or use DROP COLUMN ... CASCADE.");
        }
        scope.schema().alterTable(table, new TableAlteration.DropColumn(ordinal, checks, cascade));
    }

    private void renameColumn(AlterTableAction.RenameColumn rename) {
        int ordinal = ObjectNames.requireColumn(table, rename.column());
        Identifier name = rename.newName();
        if (table.ordinalOf(name.text()) >= 0) {
            throw duplicate(name);
        }
        scope.schema()
                .alterTable(
                        table,
                        new TableAlteration.ChangeColumn(
                                ordinal,
                                table.columns().get(ordinal).withName(name.text()),
                                StoredExpressions.renameInChecks(table, ordinal, name),
                                StoredExpressions.renameInIndexes(table, ordinal, name)));
    }

    private void changeType(AlterTableAction.SetDataType setType) {
        int ordinal = ObjectNames.requireColumn(table, setType.column());
        ColumnDef column = table.columns().get(ordinal);
        SqlType type = TypeNames.toSqlType(setType.type());
        if (column.type().equals(type)) {
            return;
        }
        if (!Coercions.isAllowed(column.type(), type, Coercions.Context.ASSIGNMENT)) {
            throw errorAt(
                    setType,
                    ErrorCode.DATATYPE_MISMATCH,
                    "column \"" + qualify(column.name()) + "\" cannot be cast automatically from type " + column.type()
                            + " to type " + type);
        }
        List<String> checks = StoredExpressions.checksReferencing(table, ordinal);
        if (!checks.isEmpty()) {
            throw StoredExpressions.dependentChecksError(
                    table, ordinal, checks, "Drop the constraints, alter the column, and add them again.");
        }
        StoredExpressions.validateIndexes(table, ordinal, type);
        String defaultSql = column.defaultSql();
        if (defaultSql != null) {
            TableSpecBuilder.validateDefault(new SqlParser().parseExpression(defaultSql), type, qualify(column.name()));
        }
        scope.schema()
                .alterTable(
                        table,
                        new TableAlteration.ChangeType(
                                ordinal, type, context.session().zone()));
    }

    private void changeColumn(AlterTableAction action) {
        Identifier name = columnOf(action);
        int ordinal = ObjectNames.requireColumn(table, name);
        ColumnDef column = applyAction(action, table.columns().get(ordinal));
        scope.schema().alterTable(table, new TableAlteration.ChangeColumn(ordinal, column));
    }

    private static Identifier columnOf(AlterTableAction action) {
        if (action instanceof AlterTableAction.SetDefault set) {
            return set.column();
        }
        if (action instanceof AlterTableAction.DropDefault drop) {
            return drop.column();
        }
        if (action instanceof AlterTableAction.SetNotNull set) {
            return set.column();
        }
        if (action instanceof AlterTableAction.DropNotNull drop) {
            return drop.column();
        }
        throw TarnException.internal("unexpected ALTER TABLE action: " + action.getClass());
    }

    private ColumnDef applyAction(AlterTableAction action, ColumnDef column) {
        if (action instanceof AlterTableAction.SetDefault set) {
            return column.withDefault(
                    TableSpecBuilder.validateDefault(set.value(), column.type(), qualify(column.name())));
        }
        if (action instanceof AlterTableAction.DropDefault) {
            return column.withDefault(null);
        }
        return column.withNullable(action instanceof AlterTableAction.DropNotNull);
    }

    /** Adds constraints and validates them against the existing rows. */
    private void addConstraints(TableDef target, List<TableConstraint> constraints) {
        ConstraintNames names = new ConstraintNames(target.name(), scope.view().catalog());
        ConstraintSpecs specs = new ConstraintSpecs(target.name(), target.columns(), names, schema);
        TableDef current = target;
        // The primary key comes first, because it rewrites the rows that the other constraints are checked against.
        for (TableConstraint constraint : constraints) {
            if (constraint instanceof TableConstraint.PrimaryKey key) {
                List<Integer> ordinals = specs.ordinals(key.columns(), "primary key");
                String name = names.primaryKey(key.name());
                current = scope.schema().alterTable(current, new TableAlteration.ChangePrimaryKey(ordinals, name));
            }
        }
        for (TableConstraint constraint : constraints) {
            if (constraint instanceof TableConstraint.Check check) {
                scope.schema().addCheck(current, specs.check(check));
            } else if (constraint instanceof TableConstraint.ForeignKey key) {
                scope.schema().addForeignKey(current, specs.foreignKey(key));
            } else if (constraint instanceof TableConstraint.Unique unique) {
                scope.schema().addUnique(current, specs.unique(unique));
            }
        }
    }
}
