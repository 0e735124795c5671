package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.TableConstraint;
import org.tarndb.parser.ast.statement.TableConstraint.Deferrability;
import org.tarndb.parser.ast.statement.TableConstraint.MatchType;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.constraint.CheckCondition;
import org.tarndb.storage.catalog.CheckDef;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.IndexColumn;
import org.tarndb.storage.catalog.IndexShape;
import org.tarndb.storage.catalog.ReferentialAction;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.txn.ddl.ForeignKeySpec;
import org.tarndb.txn.ddl.IndexSpec;

/** Converter from the constraint clauses of a new or existing table to validated specifications. */
final class ConstraintSpecs {
    private final TableName table;
    private final List<ColumnDef> columns;
    private final ConstraintNames names;
    private final String schema;

    /**
     * Creates a converter for constraint definitions.
     *
     * @param schema the schema for unqualified names of referenced tables
     */
    ConstraintSpecs(TableName table, List<ColumnDef> columns, ConstraintNames names, String schema) {
        this.table = table;
        this.columns = columns;
        this.names = names;
        this.schema = schema;
    }

    IndexSpec unique(TableConstraint.Unique node) {
        List<IndexColumn> parts = ordinals(node.columns(), "unique constraint").stream()
                .map(ordinal -> new IndexColumn(ordinal, false, false))
                .toList();
        return new IndexSpec(
                names.unique(node.name(), texts(node.columns())),
                new IndexShape(parts, true).withNullsDistinct(node.nullsDistinct()),
                true,
                Collections.emptySortedMap());
    }

    CheckDef check(TableConstraint.Check node) {
        CheckCondition.compile(
                node.condition(), TableDef.builder(0, table).columns(columns).build());
        return new CheckDef(names.check(node.name()), SqlPrinter.print(node.condition()));
    }

    ForeignKeySpec foreignKey(TableConstraint.ForeignKey node) {
        if (node.match() != MatchType.SIMPLE) {
            throw StatementErrors.unsupported("MATCH " + node.match(), node);
        }
        TableSpecBuilder.requireDistinct(node.referencedColumns(), "referenced key");
        return new ForeignKeySpec(
                names.foreignKey(node.name(), texts(node.columns())),
                ordinals(node.columns(), "foreign key"),
                ObjectNames.resolve(node.table(), schema),
                texts(node.referencedColumns()),
                action(node.onDelete()),
                action(node.onUpdate()),
                node.deferrability() != Deferrability.NOT_DEFERRABLE,
                node.deferrability() == Deferrability.INITIALLY_DEFERRED);
    }

    private static ReferentialAction action(TableConstraint.ReferentialAction action) {
        return switch (action) {
            case UNSPECIFIED, NO_ACTION -> ReferentialAction.NO_ACTION;
            case RESTRICT -> ReferentialAction.RESTRICT;
            case CASCADE -> ReferentialAction.CASCADE;
            case SET_NULL -> ReferentialAction.SET_NULL;
            case SET_DEFAULT -> ReferentialAction.SET_DEFAULT;
        };
    }

    private static List<String> texts(List<Identifier> identifiers) {
        return identifiers.stream().map(Identifier::text).toList();
    }

    List<Integer> ordinals(List<Identifier> identifiers, String clause) {
        TableSpecBuilder.requireDistinct(identifiers, clause);
        List<Integer> ordinals = new ArrayList<>();
        for (Identifier column : identifiers) {
            ordinals.add(ordinalOf(column, clause));
        }
        return ordinals;
    }

    private int ordinalOf(Identifier column, String clause) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(column.text())) {
                return i;
            }
        }
        throw errorAt(
                column,
                ErrorCode.UNDEFINED_COLUMN,
                "column \"" + column + "\" named in " + clause + " does not exist in table \"" + table + "\"");
    }
}
