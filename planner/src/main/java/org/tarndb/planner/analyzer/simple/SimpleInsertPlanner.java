package org.tarndb.planner.analyzer.simple;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.expression.DefaultValue;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.analyzer.ParameterTypes;
import org.tarndb.planner.analyzer.SimpleBinder;
import org.tarndb.planner.analyzer.StoreAssignment;
import org.tarndb.planner.analyzer.simple.InsertValuesPlan.ValueSource;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableDefaults;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Literal;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;

/**
 * Planner for {@code INSERT ... VALUES} with constants, parameters, defaults and simple expressions. Methods return
 * null if the statement needs the Calcite planner.
 */
final class SimpleInsertPlanner {
    private final TableDef table;
    private final ParameterTypes parameters;
    private final SimpleBinder binder;
    private final RowAssembler assembler;

    private SimpleInsertPlanner(TableDef table, ParameterTypes parameters) {
        this.table = table;
        this.parameters = parameters;
        this.binder = new SimpleBinder(null, parameters);
        this.assembler = new RowAssembler(table);
    }

    static @Nullable StatementPlan plan(Insert node, String schema, Catalog catalog, ParameterTypes parameters) {
        TableDef table = ObjectNames.find(node.table(), schema, catalog);
        boolean plain =
                node.onConflict() == null && node.returning().isEmpty() && node.overriding() == Overriding.UNSPECIFIED;
        return table == null || !plain ? null : new SimpleInsertPlanner(table, parameters).plan(node);
    }

    private @Nullable StatementPlan plan(Insert node) {
        int[] targets = node.source() == null ? new int[0] : targets(node.columns());
        List<RowConstructor> rows = rows(node);
        if (targets == null || rows == null) {
            return null;
        }
        List<ValueSource[]> sources = new ArrayList<>();
        for (RowConstructor row : rows) {
            ValueSource[] bound = row(row.values(), targets);
            if (bound == null) {
                return null;
            }
            sources.add(bound);
        }
        TableDefaults defaults = defaults(targets);
        return defaults == null
                ? null
                : new InsertValuesPlan(assembler, sources, targets, defaults, parameters.toList());
    }

    /** Returns the rows to insert. DEFAULT VALUES is treated as one row without columns. */
    private static @Nullable List<RowConstructor> rows(Insert node) {
        if (node.source() == null) {
            return List.of(new RowConstructor(List.of(), node.position()));
        }
        return node.source() instanceof Values values ? values.rows() : null;
    }

    private int @Nullable [] targets(List<Identifier> columns) {
        if (columns.isEmpty()) {
            return IntStream.range(0, table.columns().size()).toArray();
        }
        BitSet seen = new BitSet();
        int[] targets = new int[columns.size()];
        for (int i = 0; i < targets.length; i++) {
            int ordinal = ObjectNames.requireColumn(table, columns.get(i));
            if (seen.get(ordinal)) {
                return null;
            }
            seen.set(ordinal);
            targets[i] = ordinal;
        }
        return targets;
    }

    private ValueSource @Nullable [] row(List<Expression> values, int[] targets) {
        if (values.size() != targets.length) {
            return null;
        }
        ValueSource[] sources = new ValueSource[targets.length];
        for (int i = 0; i < sources.length; i++) {
            ColumnDef column = table.columns().get(targets[i]);
            Expr value = values.get(i) instanceof DefaultValue
                    ? DefaultBinder.bind(column)
                    : binder.bindAssigned(values.get(i), column.type());
            if (value == null || !StoreAssignment.isAllowed(value, column.type())) {
                return null;
            }
            sources[i] = ValueSource.of(value, targets[i], assembler);
        }
        return sources;
    }

    private @Nullable TableDefaults defaults(int[] targets) {
        BitSet assigned = new BitSet();
        for (int target : targets) {
            assigned.set(target);
        }
        for (int i = 0; i < table.columns().size(); i++) {
            if (!assigned.get(i) && DefaultBinder.bind(table.columns().get(i)) == null) {
                return null;
            }
        }
        return new TableDefaults(assembler, assigned, SimpleInsertPlanner::bindSimple);
    }

    private static Expr bindSimple(ColumnDef column) {
        Expr bound = DefaultBinder.bind(column);
        return bound == null ? Literal.ofNull(column.type()) : bound;
    }
}
