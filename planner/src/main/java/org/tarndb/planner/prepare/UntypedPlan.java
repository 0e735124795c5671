package org.tarndb.planner.prepare;

import java.util.Collections;
import java.util.List;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.statement.DmlStatement;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.ast.statement.WithStatement;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;

/**
 * A placeholder for a statement, such as {@code SELECT ? + ?}, that can be planned only when its parameters have
 * values.
 */
public record UntypedPlan(StatementKind kind, List<SqlType> parameterTypes) implements CommandPlan {
    /**
     * Returns a placeholder if explicit parameter types might resolve a planning error, and otherwise throws the error.
     */
    public static UntypedPlan orThrow(ParsedStatement parsed, TarnException error) {
        boolean inferred =
                parsed.parameterTypes().isEmpty() && parsed.variables() == null && ParameterTyping.isTypeError(error);
        int parameters = inferred ? parsed.parameterCount() : 0;
        if (parameters == 0) {
            throw error;
        }
        return new UntypedPlan(kindOf(parsed.statement()), Collections.nCopies(parameters, SqlType.TEXT));
    }

    private static StatementKind kindOf(Statement statement) {
        Statement body = statement instanceof WithStatement with ? with.body() : statement;
        if (body instanceof DmlStatement dml) {
            return dml.returning().isEmpty() ? StatementKind.DML : StatementKind.QUERY;
        }
        return body instanceof Query || body instanceof Explain ? StatementKind.QUERY : StatementKind.COMMAND;
    }

    @Override
    public Rows run(SessionControl session) {
        throw TarnException.internal("statement was not planned for its parameter types");
    }
}
