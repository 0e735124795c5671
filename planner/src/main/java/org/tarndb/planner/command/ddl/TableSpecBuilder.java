package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.statement.ColumnDefinition;
import org.tarndb.parser.ast.statement.ColumnDefinition.Nullability;
import org.tarndb.parser.ast.statement.CreateTable;
import org.tarndb.parser.ast.statement.Option;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.SettingValues;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.analyzer.TypeNames;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.catalog.TableOption;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;
import org.tarndb.txn.ddl.TableSpec;

/** Converter from CREATE TABLE to a validated table specification. Each instance handles one statement. */
final class TableSpecBuilder {
    private final TableName name;
    private final ConstraintNames constraintNames;
    private final List<ColumnDef> columns = new ArrayList<>();
    private TableConstraint.@Nullable PrimaryKey primaryKey;
    private final List<TableConstraint> otherConstraints = new ArrayList<>();
    private final ConstraintSpecs specs;

    /**
     * Creates a builder.
     *
     * @param schema the schema for unqualified names of referenced tables
     */
    TableSpecBuilder(TableName name, Catalog catalog, String schema) {
        this.name = name;
        this.constraintNames = new ConstraintNames(name, catalog);
        this.specs = new ConstraintSpecs(name, columns, constraintNames, schema);
    }

    TableSpec build(CreateTable node) {
        List<TableConstraint> constraints = new ArrayList<>();
        node.columns().forEach(column -> constraints.addAll(column.constraints()));
        constraints.addAll(node.constraints());
        constraints.forEach(this::add);
        Set<String> keyColumns = new HashSet<>();
        if (primaryKey != null) {
            primaryKey.columns().forEach(column -> keyColumns.add(column.text()));
        }
        for (ColumnDefinition column : node.columns()) {
            columns.add(column(name, column, keyColumns.contains(column.name().text())));
        }
        requireDistinct(node.columns().stream().map(ColumnDefinition::name).toList(), "table definition");
        return spec(validateOptions(node.options()));
    }

    private void add(TableConstraint constraint) {
        if (constraint instanceof TableConstraint.PrimaryKey key) {
            if (primaryKey != null) {
                throw errorAt(
                        constraint,
                        ErrorCode.INVALID_DEFINITION,
                        "multiple primary keys for table \"" + name + "\" are not allowed");
            }
            primaryKey = key;
        } else {
            otherConstraints.add(constraint);
        }
    }

    /** Validates and converts a column definition. The table name is used only in error messages. */
    static ColumnDef column(TableName table, ColumnDefinition node, boolean inPrimaryKey) {
        if (node.identity() != null) {
            throw StatementErrors.unsupported("GENERATED AS IDENTITY", node.identity());
        }
        if (node.generatedAs() != null) {
            throw StatementErrors.unsupported("GENERATED ALWAYS AS (expression)", node.generatedAs());
        }
        if (inPrimaryKey && node.nullability() == Nullability.NULLABLE) {
            throw errorAt(
                    node,
                    ErrorCode.INVALID_DEFINITION,
                    "primary key column \"" + node.name() + "\" cannot be declared NULL");
        }
        SqlType type = TypeNames.toSqlType(node.type());
        boolean nullable = node.nullability() != Nullability.NOT_NULL && !inPrimaryKey;
        String label = table + "." + node.name();
        String defaultSql = node.defaultValue() == null ? null : validateDefault(node.defaultValue(), type, label);
        return new ColumnDef(node.name().text(), type, nullable, defaultSql);
    }

    private TableSpec spec(SortedMap<String, String> options) {
        List<Integer> key = List.of();
        Identifier keyName = null;
        if (primaryKey != null) {
            key = specs.ordinals(primaryKey.columns(), "primary key");
            keyName = primaryKey.name();
        }
        String primaryKeyName = constraintNames.primaryKey(keyName);
        List<IndexSpec> uniques = new ArrayList<>();
        List<CheckDef> checks = new ArrayList<>();
        List<ForeignKeySpec> foreignKeys = new ArrayList<>();
        for (TableConstraint constraint : otherConstraints) {
            if (constraint instanceof TableConstraint.Unique unique) {
                uniques.add(specs.unique(unique));
            } else if (constraint instanceof TableConstraint.Check check) {
                checks.add(specs.check(check));
            } else if (constraint instanceof TableConstraint.ForeignKey foreignKey) {
                foreignKeys.add(specs.foreignKey(foreignKey));
            }
        }
        return new TableSpec(name, columns, key, primaryKeyName, uniques)
                .with(checks, foreignKeys)
                .withOptions(options);
    }

    static void requireDistinct(List<Identifier> names, String clause) {
        Set<String> seen = new HashSet<>();
        for (Identifier column : names) {
            if (!seen.add(column.text())) {
                throw errorAt(
                        column, ErrorCode.DUPLICATE_COLUMN, "column \"" + column + "\" appears twice in " + clause);
            }
        }
    }

    /**
     * Validates a default expression and returns the SQL text to store in the catalog.
     *
     * @param column the column name for error messages
     * @throws TarnException if the expression is unsupported or cannot be assigned to the column
     */
    static String validateDefault(Expression node, SqlType type, String column) {
        Expr value = DefaultBinder.require(new ColumnDef(column, type, true, SqlPrinter.print(node)));
        if (value instanceof Literal literal) {
            Casts.assign(literal.value(), literal.type(), type, column, ZoneOffset.UTC);
        }
        return SqlPrinter.print(node);
    }

    /**
     * Returns the unvalidated value of each table option, with null for DEFAULT.
     *
     * @throws TarnException UNDEFINED_OBJECT for an unknown option; INVALID_DEFINITION for a duplicate option
     */
    static Map<TableOption, @Nullable String> parseOptions(List<Option> nodes) {
        Map<TableOption, @Nullable String> options = new EnumMap<>(TableOption.class);
        for (Option node : nodes) {
            TableOption option = TableOption.forName(node.name().text());
            if (options.containsKey(option)) {
                throw errorAt(
                        node, ErrorCode.INVALID_DEFINITION, "option \"" + node.name() + "\" specified more than once");
            }
            options.put(option, SettingValues.of(node.name().text(), node.value()));
        }
        return options;
    }

    /** Returns the validated options of a new table by name. */
    static SortedMap<String, String> validateOptions(List<Option> nodes) {
        SortedMap<String, String> options = new TreeMap<>();
        parseOptions(nodes).forEach((option, value) -> {
            if (value != null) {
                options.put(option.name(), option.validate(value));
            }
        });
        return options;
    }

    /**
     * Returns whether creation should be skipped because the table exists and IF NOT EXISTS was specified.
     *
     * @throws TarnException UNDEFINED_SCHEMA if the schema does not exist; DUPLICATE_TABLE if the table exists and
     *     {@code ifNotExists} is false
     */
    static boolean skipIfExists(TableName name, boolean ifNotExists, Catalog catalog) {
        ObjectNames.requireSchema(name.schema(), catalog);
        if (catalog.table(name) == null) {
            return false;
        }
        if (!ifNotExists) {
            throw new TarnException(ErrorCode.DUPLICATE_TABLE, "table \"" + name + "\" already exists");
        }
        return true;
    }
}
