package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.RowField;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.DomainDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.ViewDef;
import org.tarndb.storage.type.SqlType;

/**
 * A named value: an item of a select list, or a column that a FROM clause makes visible.
 *
 * @param field the field of a table function's result from which the column comes, or null
 */
public record OutputColumn(
        Expr expr, ResultColumn column, @Nullable RowField field) {
    public OutputColumn(Expr expr, ResultColumn column) {
        this(expr, column, null);
    }

    /** Creates a column that does not come from a table. */
    public static OutputColumn of(String label, Expr expr) {
        return new OutputColumn(expr, new ResultColumn(label, label, expr.type(), expr.nullable(), null));
    }

    /** Creates a column of a view from the value that its query computes. */
    public static OutputColumn ofView(ViewDef view, ObjectName origin, int ordinal, Expr value) {
        ColumnDef column = view.columns().get(ordinal);
        return new OutputColumn(
                value,
                new ResultColumn(column.name(), column.name(), value.type(), value.nullable(), origin)
                        .withDomain(column.domain()));
    }

    public DomainDef.@Nullable Use domain() {
        return column.domain();
    }

    public OutputColumn withDomain(DomainDef.@Nullable Use domain) {
        return domain == null && column.domain() == null
                ? this
                : new OutputColumn(expr, column.withDomain(domain), field);
    }

    public OutputColumn withField(RowField origin) {
        return new OutputColumn(expr, column, origin);
    }

    /** Returns a reference to each column of a row, the first of which has the index {@code offset}. */
    public static List<OutputColumn> references(List<ResultColumn> columns, int offset) {
        List<OutputColumn> references = new ArrayList<>(columns.size());
        for (ResultColumn column : columns) {
            references.add(new OutputColumn(
                    new ColumnRef(offset + references.size(), column.type(), column.nullable()), column));
        }
        return references;
    }

    /** Returns a column for each field of a row value. */
    public static List<OutputColumn> fieldsOf(Expr row) {
        List<OutputColumn> fields = new ArrayList<>();
        for (Expr field : RowField.all(row)) {
            SqlType.Field declared = row.type().fields().get(fields.size());
            fields.add(of(declared.name(), field).withDomain((DomainDef.Use) declared.domain()));
        }
        return fields;
    }

    public static List<Expr> exprs(List<OutputColumn> columns) {
        return Lists.map(columns, OutputColumn::expr);
    }

    public static List<ResultColumn> columns(List<OutputColumn> columns) {
        return Lists.map(columns, OutputColumn::column);
    }

    public String label() {
        return column.label();
    }

    public OutputColumn withLabel(String label) {
        return new OutputColumn(
                expr,
                new ResultColumn(
                        label,
                        column.table() == null ? label : column.name(),
                        column.type(),
                        column.nullable(),
                        column.table(),
                        column.autoIncrement(),
                        column.domain()),
                field);
    }

    public OutputColumn map(UnaryOperator<Expr> change) {
        return withExpr(change.apply(expr));
    }

    /** Returns a column with the same name and origin that is computed by another expression. */
    public OutputColumn withExpr(Expr value) {
        if (value.type() == column.type() && value.nullable() == column.nullable()) {
            return value == expr ? this : new OutputColumn(value, column, field);
        }
        return new OutputColumn(value, describe(value), field);
    }

    private ResultColumn describe(Expr value) {
        return new ResultColumn(
                label(),
                column.name(),
                value.type(),
                value.nullable(),
                column.table(),
                column.autoIncrement(),
                value.type().equals(column.type()) ? column.domain() : null);
    }
}
