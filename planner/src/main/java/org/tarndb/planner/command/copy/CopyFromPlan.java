package org.tarndb.planner.command.copy;

import java.io.IOException;
import java.io.Reader;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.analyzer.DefaultBinder;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.modify.TableDefaults;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.vector.Batch;
import org.tarndb.planner.vector.ColumnVector;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.Casts;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.StatementScope;

/** The plan for COPY FROM. */
record CopyFromPlan(
        TableDef table, List<Integer> ordinals, @Nullable String file, CopyOptions options) implements DmlPlan {
    @Override
    public long run(StatementScope scope, StatementContext context) {
        scope.rows().lockTable(table);
        try (Reader opened = file == null ? null : CopyFiles.open(file, options.encoding, context)) {
            Reader input = opened == null ? context.takeCopyInput() : opened;
            return load(
                    options.csv ? new CsvRecordReader(input, options) : new TextRecordReader(input, options),
                    scope,
                    context);
        } catch (IOException e) {
            throw new TarnException(ErrorCode.IO_ERROR, "could not read COPY data: " + e.getMessage(), e);
        }
    }

    private long load(RecordReader records, StatementScope scope, StatementContext context) throws IOException {
        RowAssembler assembler = new RowAssembler(table);
        BitSet assigned = new BitSet();
        ordinals.forEach(assigned::set);
        TableDefaults defaults = new TableDefaults(assembler, assigned, DefaultBinder::require);
        ZoneId zone = context.session().zone();
        long count = 0;
        String column = null;
        try {
            records.readHeader();
            for (; records.next(); count++) {
                context.cancellation().throwIfCancelled();
                @Nullable
                Object[] values = defaults.evaluate(Batch.of(new ColumnVector[0], 1), context)
                        .valuesAt(0);
                for (int i = 0; i < ordinals.size(); i++) {
                    column = options.columns.get(i);
                    SqlType type = table.columns().get(ordinals.get(i)).type();
                    SqlType parsed = type.unconstrained();
                    values[ordinals.get(i)] = assembler.assign(
                            ordinals.get(i), Casts.cast(records.field(i), SqlType.VARCHAR, parsed, zone), parsed, zone);
                }
                column = null;
                scope.rows().insert(table, assembler.encode(values));
            }
        } catch (TarnException e) {
            throw e.wrap(
                    e.code(),
                    e.primaryMessage() + " (COPY " + table.name().name() + ", line " + records.line()
                            + (column == null ? "" : ", column " + column) + ")");
        }
        return count;
    }

    @Override
    public List<String> explain(Explainer explainer) {
        return List.of("Copy " + table.name());
    }
}
