package org.tarndb.planner.command.ddl;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.QualifiedName;
import org.tarndb.parser.ast.expression.Expression;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.print.SqlPrinter;
import org.tarndb.planner.analyzer.BindContext;
import org.tarndb.planner.analyzer.QueryPlanner;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.RoutineDef;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.StoredSql;
import org.tarndb.storage.catalog.TableDef;

/** The conversion of bound SQL to {@link StoredSql}, without locks. Each context must have a complete tree. */
public final class StoredForms {
    private StoredForms() {}

    /** Converts a bound expression of an object. {@code row} is the table whose columns it can read, or null. */
    public static StoredSql ofExpression(Expression node, ObjectName owner, @Nullable TableDef row, BindContext bound) {
        return ObjectReferences.inRowExpression(node, owner, row, bound);
    }

    /** Converts a bound WHEN condition. */
    public static StoredSql ofTriggerCondition(Expression condition, SchemaObject relation, BindContext bound) {
        return new ObjectReferences(bound) {
            @Override
            protected SqlPrinter column(QualifiedName name) {
                name(name.parts().get(0)).add(".");
                // A whole row is written as old.*, which no later column can hide.
                return name.isSimple() ? add("*") : columnOf(relation, relation.id(), name.last());
            }
        }.store(condition);
    }

    /** Analyzes and converts the query of a view. */
    public static StoredSql ofQuery(Query query, QueryPlanner planner) {
        planner.analyze(query);
        return new QueryReferences(planner.context()).store(query);
    }

    /** Analyzes and converts a statement in the unquoted body of a routine. */
    public static StoredSql ofStatement(Statement statement, RoutineDef.Form form, QueryPlanner planner) {
        CreateRoutinePlan.analyze(statement, planner);
        SelectItem result = form == RoutineDef.Form.ATOMIC
                ? null
                : ((Select) statement).items().get(0);
        return new CreateRoutinePlan.BodyReferences(planner.context(), result).store(statement);
    }
}
