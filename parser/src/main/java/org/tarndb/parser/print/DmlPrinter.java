package org.tarndb.parser.print;

import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.Slice;
import org.tarndb.parser.ast.expression.Subscript;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Insert.ConflictClause;
import org.tarndb.parser.ast.statement.Insert.Overriding;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Merge.MergeBranch;
import org.tarndb.parser.ast.statement.Update;

/** Printer for INSERT, UPDATE, DELETE and MERGE. */
final class DmlPrinter {

    private final SqlBuffer out;

    DmlPrinter(SqlBuffer out) {
        this.out = out;
    }

    SqlBuffer print(DmlStatement statement) {
        if (statement instanceof Insert node) {
            return insert(node);
        }
        if (statement instanceof Update node) {
            return update(node);
        }
        return statement instanceof Delete node ? delete(node) : merge((Merge) statement);
    }

    private SqlBuffer insert(Insert node) {
        table("INSERT INTO ", node, false);
        targets(out.rewriter.insertedColumns(node, node.columns()));
        overriding(node.overriding());
        if (node.source() == null) {
            out.add(" DEFAULT VALUES");
        } else {
            out.add(" ").query(node.source());
        }
        if (node.onConflict() != null) {
            conflict(node.onConflict());
        }
        return returning(node.returning());
    }

    private SqlBuffer update(Update node) {
        table("UPDATE ", node, node.only())
                .add(" SET ")
                .list(node.assignments(), this::assignment)
                .clause(" FROM ", node.from(), out::table)
                .clause(" WHERE ", node.where());
        return returning(node.returning());
    }

    private SqlBuffer delete(Delete node) {
        table("DELETE FROM ", node, node.only())
                .clause(" USING ", node.using(), out::table)
                .clause(" WHERE ", node.where());
        return returning(node.returning());
    }

    private SqlBuffer merge(Merge node) {
        table("MERGE INTO ", node, node.only())
                .add(" USING ")
                .table(node.source())
                .add(" ON ")
                .expression(node.on());
        node.branches().forEach(this::mergeBranch);
        return returning(node.returning());
    }

    private SqlBuffer table(String keywords, DmlStatement node, boolean only) {
        return out.add(keywords).table(new NamedTable(node.table(), only, null, node.alias(), node.position()));
    }

    private void overriding(Overriding overriding) {
        out.addIf(overriding != Overriding.UNSPECIFIED, " OVERRIDING " + overriding + " VALUE");
    }

    private void conflict(ConflictClause clause) {
        out.add(" ON CONFLICT")
                .clause(" (", clause.keys(), out::expression)
                .addIf(!clause.keys().isEmpty(), ")")
                .clause(" WHERE ", clause.predicate());
        if (clause.constraint() != null) {
            out.add(" ON CONSTRAINT ").name(clause.constraint());
        }
        if (clause.updates().isEmpty()) {
            out.add(" DO NOTHING");
        } else {
            out.add(" DO UPDATE SET ").list(clause.updates(), this::assignment).clause(" WHERE ", clause.where());
        }
    }

    private void assignment(Assignment assignment) {
        if (!assignment.byField()) {
            target(assignment.columns().get(0));
        } else {
            out.add("(").list(assignment.columns(), this::target).add(")");
        }
        out.add(" = ").expression(assignment.value());
    }

    private void targets(List<ColumnTarget> targets) {
        out.clause(" (", targets, this::target).addIf(!targets.isEmpty(), ")");
    }

    private void target(ColumnTarget target) {
        out.name(target.column());
        for (Expression step : target.steps()) {
            if (step instanceof Subscript subscript) {
                out.add("[").expression(subscript.index()).add("]");
            } else if (step instanceof Slice slice) {
                out.add("[")
                        .clause("", slice.lower())
                        .add(":")
                        .clause("", slice.upper())
                        .add("]");
            } else if (step instanceof FieldSelection selection && selection.field() != null) {
                out.add(".").name(selection.field());
            } else {
                out.add(".*");
            }
        }
    }

    private SqlBuffer returning(List<SelectItem> items) {
        return out.selectItems(" RETURNING ", items);
    }

    private void mergeBranch(MergeBranch branch) {
        out.add(
                switch (branch.match()) {
                    case MATCHED -> " WHEN MATCHED";
                    case NOT_MATCHED_BY_TARGET -> " WHEN NOT MATCHED";
                    case NOT_MATCHED_BY_SOURCE -> " WHEN NOT MATCHED BY SOURCE";
                });
        out.clause(" AND ", branch.condition()).add(" THEN ");
        if (branch.action() instanceof MergeAction.MergeUpdate update) {
            out.add("UPDATE SET ").list(update.assignments(), this::assignment);
        } else if (branch.action() instanceof MergeAction.MergeInsert insert) {
            out.add("INSERT");
            targets(out.rewriter.insertedColumns(insert, insert.columns()));
            overriding(insert.overriding());
            if (insert.values().isEmpty()) {
                out.add(" DEFAULT VALUES");
            } else {
                out.add(" VALUES ").values(insert.values());
            }
        } else {
            out.add(branch.action() instanceof MergeAction.MergeDelete ? "DELETE" : "DO NOTHING");
        }
    }
}
