package org.tarndb.planner.analyzer;

import java.util.List;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.ColumnReference;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SelectItem;

/** References to the encoded key and row that every base table in FROM exposes after its own columns. */
public final class HiddenColumns {
    /** The NUL prefix keeps these names apart from user columns. */
    static final List<String> NAMES = List.of("\0key", "\0row");

    private HiddenColumns() {}

    public static Expression key(Identifier table) {
        return reference(table, NAMES.get(0));
    }

    public static Expression row(Identifier table) {
        return reference(table, NAMES.get(1));
    }

    /** Returns whether a select item is a hidden column, which implies that its query feeds a modification. */
    public static boolean isHidden(SelectItem item) {
        return item instanceof SelectItem.SelectExpression selected
                && selected.expression() instanceof ColumnReference column
                && NAMES.contains(column.name().last().text());
    }

    private static Expression reference(Identifier table, String column) {
        Position position = table.position();
        return new ColumnReference(
                new QualifiedName(List.of(table, new Identifier(column, true, position)), position), position);
    }
}
