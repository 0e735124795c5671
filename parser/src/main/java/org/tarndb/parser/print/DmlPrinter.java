package org.tarndb.parser.print;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Node;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.Query;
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

/** The part of {@link SqlPrinter} for INSERT, UPDATE, DELETE and MERGE. */
public class DmlPrinter {

    private final SqlPrinter out;

    protected DmlPrinter(SqlPrinter out) {
        this.out = out;
    }

    public final SqlPrinter print(DmlStatement statement) {
        if (statement instanceof Insert node) {
            target("INSERT INTO ", node, false);
            columns(node, node.columns(), node.overriding());
            if (node.source() == null) {
                out.add(" DEFAULT VALUES");
            } else {
                source(node.source());
            }
            conflict(node.onConflict());
        } else if (statement instanceof Update node) {
            target("UPDATE ", node, node.only())
                    .clause(" SET ", node.assignments(), this::assignment)
                    .from(" FROM ", node.from())
                    .condition(" WHERE ", 1, node.where());
        } else if (statement instanceof Delete node) {
            target("DELETE FROM ", node, node.only())
                    .from(" USING ", node.using())
                    .condition(" WHERE ", 1, node.where());
        } else if (statement instanceof Merge node) {
            target("MERGE INTO ", node, node.only())
                    .from(" USING ", List.of(node.source()))
                    .condition(" ON ", 2, node.on());
            node.branches().forEach(branch -> branch(node, branch));
        }
        return statement.returning().isEmpty() ? out : out.line(" RETURNING", 1).selectItems(statement.returning());
    }

    protected SqlPrinter target(String keywords, DmlStatement node, boolean only) {
        return out.start(keywords).table(new NamedTable(node.table(), only, null, node.alias(), node.position()));
    }

    private void columns(Node insert, List<ColumnTarget> listed, Overriding overriding) {
        out.enclosed(" (", out.insertedColumns(insert, listed), this::column)
                .addIf(overriding != Overriding.UNSPECIFIED, " OVERRIDING " + overriding + " VALUE");
    }

    protected void source(Query rows) {
        out.add(" ").query(rows);
    }

    private void conflict(@Nullable ConflictClause clause) {
        if (clause == null) {
            return;
        }
        out.add(" ON CONFLICT");
        conflictKeys(clause);
        if (clause.constraint() != null) {
            out.add(" ON CONSTRAINT ").name(clause.constraint());
        }
        out.add(clause.updates().isEmpty() ? " DO NOTHING" : " DO UPDATE SET ")
                .list(clause.updates(), this::assignment)
                .condition(" WHERE ", 1, clause.where());
    }

    protected void conflictKeys(ConflictClause clause) {
        out.enclosed(" (", clause.keys(), out::expression).clause(" WHERE ", clause.predicate());
    }

    protected void assignment(Assignment assignment) {
        out.addIf(assignment.byField(), "(")
                .list(assignment.columns(), this::column)
                .add(assignment.byField() ? ") = " : " = ")
                .expression(assignment.value());
    }

    protected final SqlPrinter column(ColumnTarget target) {
        out.name(target.column());
        for (Expression step : target.steps()) {
            if (!(step instanceof FieldSelection selection)) {
                out.subscript(step);
            } else if (selection.field() == null) {
                out.add(".*");
            } else {
                out.add(".").name(selection.field());
            }
        }
        return out;
    }

    /** Returns whether {@code WHEN NOT MATCHED} has the optional words {@code BY TARGET}. */
    protected boolean namesTarget(Merge merge) {
        return false;
    }

    private void branch(Merge merge, MergeBranch branch) {
        out.line(" WHEN ", 2)
                .add(
                        branch.match() == MergeBranch.Match.NOT_MATCHED_BY_TARGET && !namesTarget(merge)
                                ? "NOT MATCHED"
                                : SqlPrinter.words(branch.match()))
                .condition(" AND ", 3, branch.condition())
                .line(" THEN ", 3);
        if (branch.action() instanceof MergeAction.MergeUpdate update) {
            out.add("UPDATE SET ").list(update.assignments(), this::assignment);
        } else if (branch.action() instanceof MergeAction.MergeInsert insert) {
            out.add("INSERT");
            columns(insert, insert.columns(), insert.overriding());
            if (insert.values().isEmpty()) {
                out.add(" DEFAULT VALUES");
            } else {
                out.line(" VALUES ", 4).values(insert.values());
            }
        } else {
            out.add(branch.action() instanceof MergeAction.MergeDelete ? "DELETE" : "DO NOTHING");
        }
    }
}
