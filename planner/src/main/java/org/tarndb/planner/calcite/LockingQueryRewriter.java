package org.tarndb.planner.calcite;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.query.Join;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.QueryExpression;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.planner.analyzer.locking.LockedTable;
import org.tarndb.planner.calcite.schema.CatalogTable;

/**
 * The rewrite of a FOR UPDATE or FOR SHARE query to a plain query that also selects the encoded key and row of each
 * locked table. {@code *} and NATURAL are expanded first so that they do not include these hidden columns.
 */
final class LockingQueryRewriter {
    private final QueryExpression query;
    private final List<LockedTable> tables;
    private final StarExpander starExpander;

    /** Creates a rewriter. {@code columnNames} returns the columns of a FROM item, or null if they are unknown. */
    LockingQueryRewriter(
            QueryExpression query,
            List<LockedTable> tables,
            Function<TableReference, @Nullable List<String>> columnNames) {
        this.query = query;
        this.tables = tables;
        this.starExpander = new StarExpander(query, columnNames);
    }

    QueryExpression rewrite() {
        return new QueryExpression(
                query.with(),
                select((Select) query.body()),
                query.orderBy(),
                query.limit(),
                List.of(),
                query.position());
    }

    private Select select(Select select) {
        List<SelectItem> items = new ArrayList<>();
        for (SelectItem item : select.items()) {
            if (item instanceof SelectItem.AllColumns all) {
                items.addAll(starExpander.expand(all, select.from()));
            } else {
                items.add(item);
            }
        }
        for (LockedTable table : tables) {
            items.add(hiddenColumn(table, CatalogTable.KEY_COLUMN));
            items.add(hiddenColumn(table, CatalogTable.ROW_COLUMN));
        }
        return new Select(
                false,
                List.of(),
                items,
                select.from().stream().map(this::reference).toList(),
                select.where(),
                null,
                null,
                List.of(),
                null,
                select.position());
    }

    private static SelectItem hiddenColumn(LockedTable table, String column) {
        Position position = table.reference().position();
        QualifiedName name = new QualifiedName(
                List.of(new Identifier(table.alias(), true, position), new Identifier(column, true, position)),
                position);
        return new SelectItem.SelectExpression(new ColumnReference(name, position), null, position);
    }

    private TableReference reference(TableReference reference) {
        if (reference instanceof Join join) {
            List<Identifier> using = join.natural() ? starExpander.naturalJoinColumns(join) : join.using();
            boolean cross = join.natural() && using.isEmpty();
            return new Join(
                    cross ? Join.Type.CROSS : join.type(),
                    false,
                    reference(join.left()),
                    reference(join.right()),
                    join.on(),
                    using,
                    join.position());
        }
        for (LockedTable table : tables) {
            if (table.reference() == reference) {
                return target(table);
            }
        }
        return reference;
    }

    private static NamedTable target(LockedTable table) {
        NamedTable original = table.reference();
        Position position = original.position();
        List<Identifier> path = CatalogSchema.targetPath(table.table()).stream()
                .map(part -> new Identifier(part, true, position))
                .toList();
        return new NamedTable(new QualifiedName(path, position), null, alias(table, position), position);
    }

    private static TableAlias alias(LockedTable table, Position position) {
        TableAlias original = table.reference().alias();
        List<Identifier> columns = new ArrayList<>();
        if (original != null && !original.columns().isEmpty()) {
            columns.addAll(original.columns());
            columns.add(new Identifier(CatalogTable.KEY_COLUMN, true, position));
            columns.add(new Identifier(CatalogTable.ROW_COLUMN, true, position));
        }
        return new TableAlias(new Identifier(table.alias(), true, position), columns, position);
    }
}
