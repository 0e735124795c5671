package org.tarndb.planner.exec.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.exec.BatchBuilder;
import org.tarndb.planner.exec.BatchCursor;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.vector.Batch;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.version.LargeValues;

/**
 * A node that reads table columns with large values, after a sort has ordered or discarded their rows. It produces one
 * row at a time, so that a batch does not exceed the memory for one row.
 *
 * @param ordinals the table column for each input column that holds the encoded row in its place
 */
public record FetchValues(Plan input, TableDef table, SortedMap<Integer, Integer> ordinals) implements Plan.Unary {
    public FetchValues {
        ordinals = new TreeMap<>(ordinals);
    }

    @Override
    public List<SqlType> outputTypes() {
        List<SqlType> types = new ArrayList<>(input.outputTypes());
        ordinals.forEach((column, ordinal) -> types.set(column, TableColumns.type(table, ordinal)));
        return types;
    }

    @Override
    public List<String> outputNames(ColumnNames names) {
        List<String> output = new ArrayList<>(names.row());
        ordinals.forEach((column, ordinal) -> output.set(
                column, TableColumns.outputNames(table, List.of(ordinal), names).get(0)));
        return output;
    }

    @Override
    public String describe(ColumnNames names) {
        return "FetchValues " + table.name() + " (" + TableColumns.names(table, List.copyOf(ordinals.values())) + ")";
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        LargeValues values = context.table(table).largeValues();
        BatchBuilder output = new BatchBuilder(outputTypes());
        BatchCursor rows = new BatchCursor(input.open(context));
        return Operator.of(
                () -> {
                    context.cancellation().throwIfCancelled();
                    Batch batch = rows.next(1);
                    if (batch == null) {
                        return null;
                    }
                    @Nullable Object[] row = batch.row(0);
                    ordinals.forEach((column, ordinal) -> row[column] =
                            values.get(table.layout(), (byte[]) Objects.requireNonNull(row[column]), ordinal));
                    output.add(row);
                    return output.build();
                },
                rows::close);
    }
}
