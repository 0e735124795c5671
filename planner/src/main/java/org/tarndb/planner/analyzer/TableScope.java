package org.tarndb.planner.analyzer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.planner.expr.ColumnRef;
import org.tarndb.planner.expr.Expr;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/**
 * The name scope of a single table. It also tracks the referenced columns, so that the scan produces only those, in
 * order of first use. Not thread-safe.
 */
public final class TableScope {
    private final TableDef table;
    private final @Nullable Identifier alias;
    private final List<Integer> usedColumns = new ArrayList<>();

    /**
     * Creates a scope with no referenced columns.
     *
     * @param alias the table's alias in the statement, or null if it has none
     */
    public TableScope(TableDef table, @Nullable Identifier alias) {
        this.table = table;
        this.alias = alias;
    }

    public TableDef table() {
        return table;
    }

    /** Returns the ordinals of the referenced columns in scan output order. */
    public List<Integer> usedColumns() {
        return usedColumns;
    }

    /**
     * Adds a column to the scan output if it is absent, and returns a reference to it. Negative ordinals denote the
     * pseudo-columns for the row key and the encoded row.
     */
    public ColumnRef use(int ordinal) {
        int outputIndex = usedColumns.indexOf(ordinal);
        if (outputIndex < 0) {
            outputIndex = usedColumns.size();
            usedColumns.add(ordinal);
        }
        if (ordinal < 0) {
            return new ColumnRef(outputIndex, SqlType.BYTEA, false);
        }
        ColumnDef column = table.columns().get(ordinal);
        return new ColumnRef(outputIndex, column.type(), column.nullable());
    }

    /** Returns a reference to the named column, or null if the name does not resolve to this table. */
    @Nullable
    Expr column(QualifiedName name) {
        int ordinal = ordinal(name);
        return ordinal < 0 ? null : use(ordinal);
    }

    /** Returns the ordinal of the named column, or -1 if the name does not resolve to this table. */
    public int ordinal(QualifiedName name) {
        QualifiedName qualifier = name.qualifier();
        if (qualifier != null && !isThisTable(qualifier)) {
            return -1;
        }
        return table.ordinalOf(name.last().text());
    }

    /** Returns whether a column qualifier refers to this table. An alias hides the table's own name. */
    public boolean isThisTable(QualifiedName qualifier) {
        if (alias != null) {
            return qualifier.isSimple() && qualifier.last().text().equals(alias.text());
        }
        if (!qualifier.last().text().equals(table.name().name())) {
            return false;
        }
        QualifiedName schema = qualifier.qualifier();
        return schema == null
                || (schema.isSimple()
                        && schema.last().text().equals(table.name().schema()));
    }
}
