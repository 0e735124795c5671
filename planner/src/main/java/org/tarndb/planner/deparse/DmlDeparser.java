package org.tarndb.planner.deparse;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.FieldSelection;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.NamedTable;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.ColumnTarget;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeAction;
import org.tarndb.parser.ast.statement.Merge.MergeBranch;
import org.tarndb.parser.ast.statement.Merge.MergeBranch.Match;
import org.tarndb.parser.ast.statement.Update;

/** The printer of one INSERT, UPDATE, DELETE or MERGE, up to its RETURNING clause. */
record DmlDeparser(Output out, QueryDeparser queries, ExpressionDeparser expressions, NamedTable target) {
    /** Returns the FROM items of a statement, apart from its target. */
    static List<TableReference> sources(DmlStatement statement) {
        return statement instanceof Update update
                ? update.from()
                : statement instanceof Delete delete
                        ? delete.using()
                        : statement instanceof Merge merge ? List.of(merge.source()) : List.of();
    }

    void print(DmlStatement statement) {
        if (statement instanceof Insert insert) {
            insert(insert);
        } else if (statement instanceof Update update) {
            out.add(" UPDATE ").add(update.only() ? "ONLY " : "").add(() -> queries.target(target, " "));
            assignments(update.assignments());
            queries.from(" FROM ", update.from());
            queries.condition(" WHERE ", 1, update.where());
        } else if (statement instanceof Delete delete) {
            out.add(" DELETE FROM ").add(delete.only() ? "ONLY " : "").add(() -> queries.target(target, " "));
            queries.from(" USING ", delete.using());
            queries.condition(" WHERE ", 1, delete.where());
        } else {
            merge((Merge) statement);
        }
    }

    private void insert(Insert node) {
        out.add(" INSERT INTO ").add(() -> queries.target(target, " AS "));
        if (node.source() == null) {
            out.add(" DEFAULT VALUES");
        } else if (node.source() instanceof Values values) {
            columns(node.columns(), node.overriding());
            if (values.rows().size() == 1) {
                out.clause("VALUES ", 2);
                row(values.rows().get(0).values(), ", ");
            } else {
                out.add(" VALUES ").list(values.rows(), ", ", row -> row(row.values(), ","));
            }
        } else {
            columns(node.columns(), node.overriding());
            out.add(" ");
            queries.query(node.source(), List.of(), List.of(), false);
        }
        Insert.ConflictClause conflict = node.onConflict();
        if (conflict == null) {
            return;
        }
        out.add(" ON CONFLICT");
        if (conflict.constraint() != null) {
            out.add(" ON CONSTRAINT "
                    + expressions.names.quote(conflict.constraint().text()));
        } else if (!conflict.keys().isEmpty()) {
            queries.withoutQualifiers(() -> {
                out.add("(").list(conflict.keys(), ", ", expressions::indexKey).add(")");
                queries.condition(" WHERE ", 1, conflict.predicate());
            });
        }
        if (conflict.updates().isEmpty()) {
            out.add(" DO NOTHING");
        } else {
            out.add(" DO UPDATE");
            assignments(conflict.updates());
            queries.condition(" WHERE ", 1, conflict.where());
        }
    }

    private void merge(Merge node) {
        out.add(" MERGE INTO ").add(node.only() ? "ONLY " : "").add(() -> queries.target(target, " "));
        queries.from(" USING ", List.of(node.source()));
        queries.condition(" ON ", 2, node.on());
        boolean bySource = node.branches().stream().anyMatch(branch -> branch.match() == Match.NOT_MATCHED_BY_SOURCE);
        for (MergeBranch branch : node.branches()) {
            out.clause(" WHEN ", 2)
                    .add(
                            branch.match() == Match.NOT_MATCHED_BY_TARGET && !bySource
                                    ? "NOT MATCHED"
                                    : branch.match().name().replace('_', ' '));
            queries.condition(" AND ", 3, branch.condition());
            out.clause(" THEN ", 3);
            if (branch.action() instanceof MergeAction.MergeUpdate update) {
                out.add("UPDATE");
                assignments(update.assignments());
            } else if (!(branch.action() instanceof MergeAction.MergeInsert insert)) {
                out.add(branch.action() instanceof MergeAction.MergeDelete ? "DELETE" : "DO NOTHING");
            } else if (insert.values().isEmpty()) {
                out.add("INSERT DEFAULT VALUES");
            } else {
                out.add("INSERT");
                columns(insert.columns(), insert.overriding());
                out.clause(" VALUES ", 4);
                row(insert.values(), ", ");
            }
        }
    }

    private void columns(List<ColumnTarget> columns, Insert.Overriding overriding) {
        out.add(columns.isEmpty() ? "" : " (")
                .list(columns, ", ", this::column)
                .add(columns.isEmpty() ? "" : ")")
                .add(overriding == Insert.Overriding.UNSPECIFIED ? "" : " OVERRIDING " + overriding + " VALUE");
    }

    private void row(List<Expression> values, String separator) {
        out.add("(")
                .list(values, separator, value -> out.add(expressions.selected(value, expressions.assigned(value))))
                .add(")");
    }

    private void assignments(List<Assignment> assignments) {
        out.add(" SET ").list(assignments, ", ", assignment -> {
            List<ColumnTarget> columns = assignment.columns();
            if (assignment.byField() && !(assignment.value() instanceof RowConstructor)) {
                out.add("(")
                        .list(columns, ", ", this::column)
                        .add(") = ")
                        .add(expressions.assigned(assignment.value(), null));
                return;
            }
            Iterator<Expression> value = (assignment.byField()
                            ? ((RowConstructor) assignment.value()).values()
                            : List.of(assignment.value()))
                    .iterator();
            out.list(columns, ", ", column -> {
                column(column);
                out.add(" = ").add(expressions.assigned(value.next()));
            });
        });
    }

    private void column(ColumnTarget column) {
        out.add(expressions.names.quote(column.column().text()));
        for (Expression step : column.steps()) {
            if (step instanceof FieldSelection selection) {
                out.add("."
                        + expressions.names.quote(
                                Objects.requireNonNull(selection.field()).text()));
            } else {
                expressions.subscript(step, false);
            }
        }
    }
}
