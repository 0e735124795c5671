package org.tarndb.planner.upgrade;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.SqlParser;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.constraint.CompiledRowExpression;
import org.tarndb.planner.expr.Expr;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.storage.catalog.Catalog;
import org.tarndb.storage.catalog.IndexEntries;
import org.tarndb.storage.catalog.IndexFill;
import org.tarndb.storage.catalog.RowExpression;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.codec.RowLayout;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.version.LargeValues;

/**
 * The computation of the {@linkplain IndexFill fills} that former rows lack. It needs no session, because an index
 * could only call functions that are inlined. Thread-safe.
 */
final class RowFills {
    private record Compiled(
            IndexEntries index,
            List<RowExpression> keys,
            @Nullable RowExpression condition) {
        @Nullable
        Object @Nullable [] evaluate(RowLayout layout, byte[] row) {
            return condition == null || Boolean.TRUE.equals(condition.evaluate(layout, row))
                    ? keys.stream().map(key -> key.evaluate(layout, row)).toArray()
                    : null;
        }
    }

    private final TableDef table;
    private final List<Compiled> indexes = new ArrayList<>();

    private RowFills(TableDef table, Catalog catalog) {
        this.table = table;
        for (IndexEntries index : table.filledIndexes()) {
            if (index.followsFills()) { // A job computes the others.
                StoredSql condition = index.index().shape().condition();
                indexes.add(new Compiled(
                        index,
                        index.index().columns().stream()
                                .flatMap(part -> Stream.ofNullable(part.sql()))
                                .map(sql -> compile(sql, catalog))
                                .toList(),
                        condition == null ? null : compile(condition, catalog)));
            }
        }
    }

    /** Returns the fills of a bound table. The functions of an index could not be replaced, so they are cached. */
    static RowFills of(TableDef table, Catalog catalog) {
        return table.derive(RowFills.class, same -> new RowFills(same, catalog));
    }

    /** Binds an expression of an index, and inlines its calls. */
    static Expr bind(StoredSql sql, TableDef table, Catalog catalog) {
        BindContext context = Rebinder.newContext(catalog).withOnlyStoredColumns();
        Expr bound = context.inStoredSql(
                sql, () -> Rebinder.binderOf(context, table).bindOperand(new SqlParser().parseExpression(sql.text())));
        if (Exprs.contains(bound, Exprs::isStoredCall)) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED,
                    "cannot evaluate index expression " + StoredSql.withoutIds(sql.text()));
        }
        return bound;
    }

    private RowExpression compile(StoredSql sql, Catalog catalog) {
        return CompiledRowExpression.of(bind(sql, table, catalog));
    }

    boolean isEmpty() {
        return indexes.isEmpty();
    }

    /** Returns a stored row with new fills for the indexes. It keeps the fills of volatile defaults. */
    byte[] fill(byte[] row, LargeValues values) {
        RowLayout layout = table.layout();
        if (layout.largeValues(row).stream().anyMatch(value -> values.find(value) == null)) {
            return row; // Salvage removes this row.
        }
        Map<Long, byte[]> kept = new LinkedHashMap<>(layout.fills(row));
        indexes.forEach(compiled -> kept.remove(compiled.index.fillId()));
        byte[] filled = layout.withFills(row, kept);
        for (Compiled compiled : indexes) {
            filled = compiled.index.fill(
                    filled,
                    null,
                    columns -> values.attach(table, row, columns),
                    (owner, index, input) -> compiled.evaluate(layout, input));
        }
        return filled;
    }
}
