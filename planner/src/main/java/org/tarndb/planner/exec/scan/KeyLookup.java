package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * A lookup of at most one row by primary key.
 *
 * @param key one expression per key column, with no column references and a type that {@link KeyBounds#isSearchable} accepts
 * @param columns the output columns, numbered as in {@link TableColumns}
 */
public record KeyLookup(TableDef table, List<CompiledExpr> key, List<Integer> columns) implements Plan {
    public KeyLookup {
        key = List.copyOf(key);
        columns = List.copyOf(columns);
    }

    public static KeyLookup of(TableDef table, List<? extends Expr> key, List<Integer> columns) {
        return new KeyLookup(table, ExprCompiler.compileAll(key), columns);
    }

    @Override
    public double estimatedRows() {
        return 1;
    }

    @Override
    public List<Plan> inputs() {
        return List.of();
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public String describe() {
        return "KeyLookup " + table.name() + " (" + TableColumns.names(table, columns) + ") key = " + key;
    }

    @Override
    public Operator open(ExecutionContext context) {
        return new SingleBatchOperator(() -> KeyLookupOperation.find(this, context));
    }
}
