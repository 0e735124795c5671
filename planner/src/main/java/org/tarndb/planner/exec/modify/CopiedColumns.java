package org.tarndb.planner.exec.modify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Project;
import org.tarndb.planner.exec.modify.TableModify.Action;
import org.tarndb.planner.exec.scan.TableColumns;
import org.tarndb.planner.exec.scan.TableScan;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowCopier;
import org.tarndb.storage.type.SqlType;

/**
 * The columns that an INSERT takes unchanged from a table scan, so that their bytes can be copied from the stored rows.
 *
 * @param source a plan like the statement's source, which returns the stored row in place of each copied column
 * @param rowOutput the position of one such output
 * @param others the assignments of the remaining columns
 */
record CopiedColumns(TableScan scan, Plan source, int rowOutput, RowCopier copier, Action others) {
    /** Fewer rows do not repay the analysis. */
    private static final int MIN_ROWS = 256;

    /** Returns the copied columns of an INSERT's action, or null if there are none. */
    static @Nullable CopiedColumns find(RowAssembler target, Action action, Plan source) {
        Project project = source instanceof Project found ? found : null;
        if (!((project == null ? source : project.input()) instanceof TableScan scan)
                || scan.indexOnly()
                || scan.estimatedRows() < MIN_ROWS) {
            return null;
        }
        List<SqlType> types = scan.outputTypes();
        List<Expr> outputs = new ArrayList<>();
        for (int i = 0; i < source.outputTypes().size(); i++) {
            outputs.add(
                    project == null
                            ? new ColumnRef(i, types.get(i), true)
                            : project.expressions().get(i).source());
        }

        // A column of the scan is copied only if nothing needs its value.
        BitSet decoded = new BitSet();
        if (scan.filter() != null) {
            forEachColumn(scan.filter().source(), decoded::set);
        }
        outputs.stream()
                .filter(output -> !(output instanceof ColumnRef))
                .forEach(output -> forEachColumn(output, decoded::set));
        int firstOutput = target.layout.source(0);
        TableDef table = target.table();
        int[] inputs = new int[table.columns().size()];
        Arrays.fill(inputs, -1);
        for (ColumnValue value : action.values()) {
            if (value.domainCheck() == null
                    && value.value().source() instanceof ColumnRef output
                    && outputs.get(output.index() - firstOutput) instanceof ColumnRef input
                    && scan.columns().get(input.index()) >= 0
                    && types.get(input.index())
                            .equals(table.columns().get(value.ordinal()).type())) {
                inputs[value.ordinal()] = input.index();
            } else {
                forEachColumn(
                        value.value().source(),
                        output -> forEachColumn(outputs.get(output - firstOutput), decoded::set));
            }
        }

        List<Integer> scanned = new ArrayList<>(scan.columns());
        int[] columns = new int[inputs.length];
        BitSet copied = new BitSet();
        for (int i = 0; i < inputs.length; i++) {
            boolean isCopied = inputs[i] >= 0 && !decoded.get(inputs[i]);
            columns[i] = isCopied ? scan.columns().get(inputs[i]) : -1;
            if (isCopied) {
                copied.set(inputs[i]);
                scanned.set(inputs[i], TableColumns.UNUSED);
            }
        }
        if (copied.isEmpty()) {
            return null;
        }
        int rowInput = copied.nextSetBit(0);
        scanned.set(rowInput, TableColumns.ROW);
        int rowOutput = -1;
        for (int i = 0; i < outputs.size(); i++) {
            if (outputs.get(i) instanceof ColumnRef input && copied.get(input.index())) {
                outputs.set(i, new ColumnRef(rowInput, SqlType.BYTEA, false));
                rowOutput = i;
            }
        }

        return new CopiedColumns(
                scan,
                Project.of(scan.withColumns(scanned), outputs),
                rowOutput,
                new RowCopier(scan.table().layout(), table.layout(), columns),
                new Action(
                        action.kind(),
                        action.condition(),
                        Lists.filter(action.values(), value -> columns[value.ordinal()] < 0)));
    }

    private static void forEachColumn(Expr expr, IntConsumer action) {
        Expr unused = Exprs.replaceColumns(expr, column -> {
            action.accept(column.index());
            return column;
        });
    }
}
