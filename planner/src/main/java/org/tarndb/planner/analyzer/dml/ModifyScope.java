package org.tarndb.planner.analyzer.dml;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tarndb.planner.analyzer.ExpressionBinder;
import org.tarndb.planner.analyzer.OutputColumn;
import org.tarndb.planner.analyzer.Projection;
import org.tarndb.planner.analyzer.RowScope;
import org.tarndb.planner.analyzer.RowScope.Relation;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.ModifyLayout;
import org.tarndb.planner.exec.modify.Recheck;
import org.tarndb.planner.exec.modify.TableWriter;
import org.tarndb.planner.expr.Call;
import org.tarndb.planner.expr.Case;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.Literal;
import org.tarndb.planner.expr.Logical;
import org.tarndb.planner.expr.PartitionValue;
import org.tarndb.planner.expr.RowAddress;
import org.tarndb.planner.function.Intrinsic;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.SystemType;

/** The names that a data-modifying statement can use, and their translation to a {@link ModifyLayout}. */
final class ModifyScope {
    private final RowScope from;
    private final Relation target;
    private final ModifyLayout layout;

    /** The index of the first column of the table in {@link #from}. */
    private final int firstColumn;

    private final Projection source = new Projection();

    /** Creates a scope in which {@code target}, an item of {@code from}, is the modified table. */
    ModifyScope(RowScope from, Relation target) {
        this.from = from;
        this.target = target;
        this.layout = new ModifyLayout(target.width());
        this.firstColumn =
                target.hidden().isEmpty() ? 0 : ((ColumnRef) target.hidden().get(0)).index() - target.width();
        source.addAll(target.hidden());
    }

    /** Creates the scope of MERGE, and reserves the output {@link TableWriter#HAS_SOURCE} of the source. */
    static ModifyScope ofMerge(RowScope from, Relation target) {
        ModifyScope scope = new ModifyScope(from, target);
        Expr hasSource = Logical.or(Lists.map(from.without(target).relations(), ModifyScope::isPresent));
        if (scope.source.add(hasSource) != TableWriter.HAS_SOURCE) {
            throw TarnException.internal("unexpected outputs in the source of MERGE");
        }
        return scope;
    }

    private static Expr isPresent(Relation item) {
        Expr marker = item.hidden().get(0);
        return marker.nullable() ? Call.of(Intrinsic.IS_NOT_NULL, SqlType.BOOLEAN, marker) : Literal.TRUE;
    }

    RowScope from() {
        return from;
    }

    Relation target() {
        return target;
    }

    /** Returns the outputs that the source plan must have for the expressions translated so far. */
    List<Expr> sourceColumns() {
        return source.expressions();
    }

    /** Returns the {@link #sourceColumns} followed by all columns of a view's stand-in, which has no encoded rows. */
    List<Expr> sourceColumnsAndRow(TableDef standIn) {
        List<Expr> outputs = new ArrayList<>(sourceColumns());
        for (int i = 0; i < layout.columnCount(); i++) {
            outputs.add(new ColumnRef(firstColumn + i, standIn.columns().get(i).type(), true));
        }
        return outputs;
    }

    /** Creates the recheck of the source. Must follow the translation of all expressions. */
    Recheck recheck(boolean isMerge) {
        // The source begins with the target's hidden columns.
        Recheck.LockedTable table = new Recheck.LockedTable(Objects.requireNonNull(target.table()), firstColumn, 0, 1);
        return from.joinTree().recheck(from.width(), List.of(table), source, isMerge);
    }

    /** Returns a reference to an output of the source plan. */
    Expr sourceColumn(int index, SqlType type) {
        return new ColumnRef(layout.source(index), type, true);
    }

    /** Moves an expression into the source plan, where it is vectorized and its subqueries can become joins. */
    Expr computeInSource(Expr expr) {
        return Exprs.remapColumns(source.referenceSeparately(expr), layout::source);
    }

    /** Translates an expression that is evaluated before the change. */
    Expr beforeChange(Expr expr) {
        return translate(expr, ModifyLayout.OLD);
    }

    Expr afterChange(Expr expr) {
        return translate(withReturnedAddress(expr), ModifyLayout.RETURNED);
    }

    private Expr withReturnedAddress(Expr expr) {
        if (expr instanceof PartitionValue value
                && target.hidden().contains(value.children().get(0))) {
            return value.kind() == PartitionValue.Kind.CTID ? returnedAddress() : returnedTable();
        }
        return expr instanceof RowAddress address && target.hidden().contains(address.key())
                ? returnedAddress()
                : Exprs.mapChildren(expr, this::withReturnedAddress);
    }

    private Expr returnedTable() {
        return layoutColumn(layout.returnedTable(), SqlType.OID);
    }

    private Expr returnedAddress() {
        return layoutColumn(layout.returnedAddress(), SystemType.TID);
    }

    private Expr translate(Expr expr, int targetImage) {
        return Exprs.replaceColumns(expr, column -> {
            if (column.index() >= from.width()) {
                return Exprs.remapColumns(column, index -> index - from.width());
            }
            // A whole-row reference tests a hidden column to see whether the row exists.
            if (targetImage == ModifyLayout.RETURNED && target.hidden().contains(column)) {
                return Literal.TRUE;
            }
            int ordinal = column.index() - firstColumn;
            return ordinal < 0 || ordinal >= layout.columnCount()
                    ? computeInSource(column)
                    : Exprs.remapColumns(column, index -> layout.column(targetImage, ordinal));
        });
    }

    /** Returns the names for ON CONFLICT DO UPDATE. */
    RowScope withExcluded() {
        return copy().add(image("excluded", ModifyLayout.NEW), false);
    }

    /** Returns the names for RETURNING, including {@code old} and {@code new} unless a FROM item has the same name. */
    RowScope forReturning(boolean merge, boolean insertsIntoTable) {
        RowScope scope = copy();
        if (insertsIntoTable) {
            // Clients test xmax to detect whether ON CONFLICT has updated the row. Only zero or nonzero matters.
            Expr updated = layoutColumn(layout.column(ModifyLayout.OLD, layout.columnCount()), SqlType.BOOLEAN);
            scope.addSystemColumn(OutputColumn.of("ctid", returnedAddress()));
            scope.addSystemColumn(OutputColumn.of("tableoid", returnedTable()));
            scope.addSystemColumn(OutputColumn.of(
                    "xmax",
                    new Case(
                            List.of(new Case.When(updated, new Literal(SqlType.BIGINT, 1L))),
                            new Literal(SqlType.BIGINT, 0L),
                            SqlType.BIGINT)));
        }
        for (Relation image : List.of(image("old", ModifyLayout.OLD), image("new", ModifyLayout.NEW))) {
            if (from.relations().stream().noneMatch(item -> Objects.equals(item.name(), image.name()))) {
                scope.add(image, true);
            }
        }
        OutputColumn action = OutputColumn.of("action", layoutColumn(layout.action(), SqlType.TEXT));
        return merge
                ? scope.add(
                        new Relation(ExpressionBinder.MERGE_ACTION, null, null, null, List.of(action), List.of()), true)
                : scope;
    }

    private RowScope copy() {
        RowScope scope = new RowScope();
        scope.append(from, false);
        return scope;
    }

    private Relation image(String name, int image) {
        Expr exists = layoutColumn(layout.column(image, layout.columnCount()), SqlType.BOOLEAN);
        List<OutputColumn> columns = new ArrayList<>();
        for (OutputColumn column : target.columns()) {
            Expr value = Exprs.replaceColumns(
                    column.expr(), used -> layoutColumn(layout.column(image, used.index() - firstColumn), used.type()));
            columns.add(column.withExpr(
                    value instanceof ColumnRef // Only a view has other columns, which are NULL without a row.
                            ? value
                            : new Case(
                                    List.of(new Case.When(exists, value)),
                                    Literal.ofNull(value.type()),
                                    value.type())));
        }
        return new Relation(name, null, null, null, columns, List.of(exists), target.rowType());
    }

    /**
     * Returns a reference to a layout column that is not in FROM. {@link #translate} recognizes it by its high index.
     */
    private Expr layoutColumn(int layoutIndex, SqlType type) {
        return new ColumnRef(from.width() + layoutIndex, type, true);
    }
}
