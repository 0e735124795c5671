package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;

/** {@code UPDATE table SET ... [FROM ...] [WHERE ...] [RETURNING ...]}. */
public record Update(
        QualifiedName table,
        boolean only,
        @Nullable TableAlias alias,
        List<Assignment> assignments,
        List<TableReference> from,
        @Nullable Expression where,
        List<SelectItem> returning,
        Position position)
        implements DmlStatement {
    public Update {
        assignments = List.copyOf(assignments);
        from = List.copyOf(from);
        returning = List.copyOf(returning);
    }
}
