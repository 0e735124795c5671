package org.tarndb.planner.exec.scan;

import java.util.List;
import org.tarndb.planner.exec.ColumnNames;
import org.tarndb.planner.exec.ExecutionContext;
import org.tarndb.planner.exec.Operator;
import org.tarndb.planner.exec.Plan;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/** The scan of a materialized view without data. It can be planned, as for another view, but fails when it runs. */
public record UnpopulatedScan(TableDef view) implements Plan {
    @Override
    public List<SqlType> outputTypes() {
        return view.columns().stream().map(ColumnDef::type).toList();
    }

    @Override
    public String describe(ColumnNames names) {
        return "UnpopulatedScan " + view.name();
    }

    @Override
    public double estimatedRows() {
        return 0;
    }

    @Override
    public Operator createOperator(ExecutionContext context) {
        throw new TarnException(ErrorCode.OBJECT_NOT_IN_STATE, view.describe() + " has not been populated")
                .withHint("Use the REFRESH MATERIALIZED VIEW command.");
    }
}
