package org.tarndb.parser.ast.statement;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.Position;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.TableReference.TableAlias;
import org.tarndb.parser.ast.statement.Insert.Overriding;

/** A MERGE statement. For each row, the first matching branch applies. */
public record Merge(
        QualifiedName table,
        boolean only,
        @Nullable TableAlias alias,
        TableReference source,
        Expression on,
        List<MergeBranch> branches,
        List<SelectItem> returning,
        Position position)
        implements DmlStatement {
    public Merge {
        branches = List.copyOf(branches);
        returning = List.copyOf(returning);
    }

    /** {@code WHEN [NOT] MATCHED [AND condition] THEN action}. */
    public record MergeBranch(Match match, @Nullable Expression condition, MergeAction action, Position position)
            implements Node {

        public enum Match {
            MATCHED,
            NOT_MATCHED_BY_TARGET,
            NOT_MATCHED_BY_SOURCE
        }
    }

    /** The action after THEN in a MERGE branch. */
    public sealed interface MergeAction extends Node {

        /** {@code UPDATE SET ...}. */
        record MergeUpdate(List<Assignment> assignments, Position position) implements MergeAction {
            public MergeUpdate {
                assignments = List.copyOf(assignments);
            }
        }

        /** {@code INSERT [(columns)] VALUES (...)}. */
        record MergeInsert(
                List<ColumnTarget> columns, Overriding overriding, List<Expression> values, Position position)
                implements MergeAction {
            public MergeInsert {
                columns = List.copyOf(columns);
                values = List.copyOf(values);
            }
        }

        /** {@code DELETE}. */
        record MergeDelete(Position position) implements MergeAction {}

        /** {@code DO NOTHING}. */
        record MergeNothing(Position position) implements MergeAction {}
    }
}
