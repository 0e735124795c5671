package org.tarndb.planner.command.ddl;

import static org.tarndb.planner.analyzer.StatementErrors.errorAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.Identifier;
import org.tarndb.parser.ast.statement.CreateTableAs;
import org.tarndb.planner.analyzer.ObjectNames;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.exec.modify.RowAssembler;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.catalog.TableName;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.txn.StatementScope;
import org.tarndb.txn.ddl.TableSpec;
import org.tarndb.txn.view.ReadView;

/**
 * The plan for CREATE TABLE AS. It creates a table with the query's columns and, unless WITH NO DATA is specified,
 * inserts the query's rows.
 */
public final class CreateTableAsPlan implements CommandPlan {
    private final CreateTableAs node;
    private final String schema;
    private final List<SqlType> parameterTypes;
    private final QueryPlanner planner;

    /** A callback that plans the source query against the catalog that is current at execution time. */
    @FunctionalInterface
    public interface QueryPlanner {
        QueryPlan plan(ReadView view, StatementContext context);
    }

    /**
     * Creates the plan.
     *
     * @param parameterTypes the parameter types of the source query
     */
    public CreateTableAsPlan(CreateTableAs node, String schema, List<SqlType> parameterTypes, QueryPlanner planner) {
        this.node = node;
        this.schema = schema;
        this.parameterTypes = List.copyOf(parameterTypes);
        this.planner = planner;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameterTypes;
    }

    @Override
    public String command() {
        return "CREATE TABLE";
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        TableName name = ObjectNames.resolve(node.name(), schema);
        session.write(scope -> {
            if (!TableSpecBuilder.skipIfExists(
                    name, node.ifNotExists(), scope.view().catalog())) {
                create(name, scope, session.context());
            }
        });
        return null;
    }

    private void create(TableName name, StatementScope scope, StatementContext context) {
        QueryPlan query = planner.plan(scope.view(), context);
        String primaryKeyName = new ConstraintNames(name, scope.view().catalog()).primaryKey(null);
        TableDef table = scope.schema()
                .createTable(new TableSpec(name, columns(query.columns()), List.of(), primaryKeyName, List.of()));
        if (node.withData()) {
            try (Rows rows = query.open(scope.view(), context)) {
                insertRows(table, rows, scope, context);
            }
        }
    }

    private List<ColumnDef> columns(List<ResultColumn> results) {
        List<Identifier> explicitNames = node.columns();
        if (!explicitNames.isEmpty() && explicitNames.size() != results.size()) {
            throw errorAt(
                    explicitNames.get(0),
                    ErrorCode.INVALID_DEFINITION,
                    "query returns " + results.size() + " columns, but " + explicitNames.size()
                            + " column names were specified");
        }
        List<Identifier> names = new ArrayList<>(explicitNames);
        for (int i = explicitNames.size(); i < results.size(); i++) {
            names.add(new Identifier(results.get(i).label(), true, node.position()));
        }
        TableSpecBuilder.requireDistinct(names, "table definition");
        List<ColumnDef> columns = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            columns.add(new ColumnDef(names.get(i).text(), typeOf(results.get(i)), true, null));
        }
        return columns;
    }

    private static SqlType typeOf(ResultColumn column) {
        if (column.type().kind() == TypeKind.UNKNOWN) {
            throw new TarnException(
                            ErrorCode.INVALID_DEFINITION,
                            "could not determine data type of column \"" + column.label() + "\"")
                    .withHint("Use CAST(NULL AS type).");
        }
        return column.type();
    }

    private static void insertRows(TableDef table, Rows rows, StatementScope scope, StatementContext context) {
        RowAssembler assembler = new RowAssembler(table);
        int count = table.columns().size();
        while (rows.next()) {
            @Nullable Object[] values = new @Nullable Object[count];
            for (int i = 0; i < count; i++) {
                values[i] = assembler.assign(
                        i,
                        rows.get(i),
                        rows.columns().get(i).type(),
                        context.session().zone());
            }
            scope.rows().insert(table, assembler.encode(values));
        }
    }
}
