package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** {@code DELETE FROM table [USING ...] [WHERE ...] [RETURNING ...]}. */
public record Delete(
        QualifiedName table,
        boolean only,
        @Nullable TableAlias alias,
        List<TableReference> using,
        @Nullable Expression where,
        List<SelectItem> returning,
        Position position)
        implements DmlStatement {
    public Delete {
        using = List.copyOf(using);
        returning = List.copyOf(returning);
    }
}
