package org.tarndb.planner.deparse;

import java.util.Iterator;
import java.util.List;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.expression.RowConstructor;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.TableReference;
import org.tarndb.parser.ast.query.Values;
import org.tarndb.parser.ast.statement.Assignment;
import org.tarndb.parser.ast.statement.Delete;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Insert;
import org.tarndb.parser.ast.statement.Merge;
import org.tarndb.parser.ast.statement.Merge.MergeBranch.Match;
import org.tarndb.parser.ast.statement.Update;
import org.tarndb.parser.print.DmlPrinter;
import org.tarndb.parser.print.SqlPrinter;

/** The differences in PostgreSQL's form of INSERT, UPDATE, DELETE and MERGE. */
final class DmlDeparser extends DmlPrinter {
    private final QueryDeparser out;

    DmlDeparser(QueryDeparser out) {
        super(out);
        this.out = out;
    }

    /** Returns the FROM items of a statement, apart from its target. */
    static List<TableReference> sources(DmlStatement statement) {
        return statement instanceof Update update
                ? update.from()
                : statement instanceof Delete delete
                        ? delete.using()
                        : statement instanceof Merge merge ? List.of(merge.source()) : List.of();
    }

    @Override
    protected SqlPrinter target(String keywords, DmlStatement node, boolean only) {
        return out.start(keywords).addIf(only, "ONLY ").add(() -> out.target(node instanceof Insert ? " AS " : " "));
    }

    @Override
    protected void source(Query rows) {
        if (!(rows instanceof Values values)) {
            super.source(rows);
        } else if (values.rows().size() == 1) {
            out.line("VALUES ", 2).values(values.rows().get(0).values());
        } else {
            out.clause(" VALUES ", values.rows(), row -> out.values(row.values(), ","));
        }
    }

    @Override
    protected void conflictKeys(Insert.ConflictClause clause) {
        out.withoutQualifiers(() -> out.enclosed("(", clause.keys(), out.expressions::indexKey)
                .condition(" WHERE ", 1, clause.predicate()));
    }

    /** Assigns the values of a row constructor one by one. */
    @Override
    protected void assignment(Assignment assignment) {
        if (assignment.byField() && assignment.value() instanceof RowConstructor row) {
            Iterator<Expression> value = row.values().iterator();
            out.list(assignment.columns(), target -> column(target).add(" = ").expression(value.next()));
        } else {
            super.assignment(assignment);
        }
    }

    @Override
    protected boolean namesTarget(Merge merge) {
        return merge.branches().stream().anyMatch(branch -> branch.match() == Match.NOT_MATCHED_BY_SOURCE);
    }
}
