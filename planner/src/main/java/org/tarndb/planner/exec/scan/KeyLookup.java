package org.tarndb.planner.exec.scan;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.expr.CompiledExpr;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.ExprCompiler;
import org.tarndb.planner.function.EvaluationContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.KeyCodec;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.view.TableView;

/**
 * A lookup of at most one row by primary key.
 *
 * @param key one expression per key column, with no column references and a type that {@link KeyBounds#isSearchable}
 *     accepts
 * @param columns the output columns, numbered as in {@link TableColumns}
 */
public record KeyLookup(
        TableDef table,
        List<CompiledExpr> key,
        List<Integer> columns,
        @Nullable String alias) implements Plan.Scan {
    public KeyLookup {
        key = List.copyOf(key);
        columns = List.copyOf(columns);
    }

    public static KeyLookup of(
            TableDef table, List<? extends Expr> key, List<Integer> columns, @Nullable String alias) {
        return new KeyLookup(table, ExprCompiler.compileAll(key), columns, alias);
    }

    @Override
    public double estimatedRows() {
        return 1;
    }

    @Override
    public List<SqlType> outputTypes() {
        return TableColumns.types(table, columns);
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        return TableColumns.outputNames(table, columns, names);
    }

    @Override
    public String relationName() {
        return table.name().name();
    }

    @Override
    public String describe(ColumnNames names) {
        return "KeyLookup " + names.relation(table.name()) + " (" + TableColumns.names(table, columns) + ") key = "
                + names.of(key);
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        return new SingleBatchOperator(() -> {
            Batch found = read(table, encodeKey(context), columns, context);
            context.activity().onLookup(table, null, found != null);
            return found;
        });
    }

    /** Reads the row with an encoded key. Returns null if there is none, or the key is null. */
    static @Nullable Batch read(
            TableDef table, byte @Nullable [] key, List<Integer> outputs, ExecutionContext context) {
        TableView view = context.table(table);
        byte[] row = key == null ? null : view.get(key);
        if (key == null || row == null) {
            return null;
        }
        context.onRowsRead(1);
        RowDecoder decoder = new RowDecoder(table, view.largeValues(), outputs);
        ColumnVector[] columns = new ColumnVector[decoder.columnCount()];
        Batch batch = Batch.of(columns, 1);
        byte[][] keys = {key};
        byte[][] rows = {row};
        decoder.begin(keys, rows, 1);
        for (int i = 0; i < columns.length; i++) {
            columns[i] = decoder.decode(i, batch, keys, rows);
        }
        return batch;
    }

    /** Evaluates and encodes the key. Returns null if no row can match. */
    public byte @Nullable [] encodeKey(EvaluationContext context) {
        KeyCodec codec = table.keyCodec();
        @Nullable Object[] values = new @Nullable Object[key.size()];
        for (int i = 0; i < values.length; i++) {
            CompiledExpr expr = key.get(i);
            Object rawValue = expr.value(context);
            values[i] = rawValue == null
                    ? null
                    : Bound.equal(codec.part(i).type(), expr.source().type(), rawValue);
            if (values[i] == null) {
                return null;
            }
        }
        return codec.encode(values);
    }
}
