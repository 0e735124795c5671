package org.tarndb.planner.session;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.parser.script.Highlighter;
import org.tarndb.parser.script.TokenClass;
import org.tarndb.planner.api.CopyFormat;
import org.tarndb.planner.api.NamedStatement;
import org.tarndb.planner.api.Parameters;
import org.tarndb.planner.api.Result;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.StatementKind;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.EagerQueryPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.portal.PortalStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.planner.prepare.RetainedMemory.Footprint;
import org.tarndb.storage.catalog.ColumnDef;
import org.tarndb.storage.catalog.ObjectName;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.catalog.TypeDef;
import org.tarndb.storage.error.Cancellation;
import org.tarndb.storage.error.ErrorCode;
import org.tarndb.storage.error.TarnException;
import org.tarndb.storage.type.SqlType;
import org.tarndb.storage.type.TypeKind;
import org.tarndb.storage.type.TypeOids;
import org.tarndb.txn.statement.RowTracker;

/** The implementation of {@link NamedStatement}, created by PREPARE or by the protocol's Parse message. */
final class DefaultNamedStatement implements PortalStatement {
    /** A rough estimate of the syntax tree and plan, per character of SQL outside string literals. */
    private static final long BYTES_PER_CHARACTER = 32;

    /** The upper bound of the estimate, which follows from the parser's token limit. */
    private static final long MAX_PLAN_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final StatementExecutor executor;
    private final @Nullable DefaultPreparedSql prepared;
    private final @Nullable FixedParameters parameters;

    private long planBytes;

    // The numbers of executions whose plan was chosen without and with regard to the parameter values.
    long genericPlans;
    long customPlans;

    /** Wraps a statement, which is null if the text is empty. */
    DefaultNamedStatement(StatementExecutor executor, @Nullable DefaultPreparedSql prepared) {
        this(executor, prepared, prepared == null ? null : prepared.fixedParameters());
    }

    DefaultNamedStatement(
            StatementExecutor executor, @Nullable DefaultPreparedSql prepared, @Nullable FixedParameters parameters) {
        this.executor = executor;
        this.prepared = prepared;
        this.parameters = parameters;
    }

    List<ColumnDef> declarations() {
        return parameters == null ? List.of() : parameters.declarations();
    }

    @Nullable
    DefaultPreparedSql prepared() {
        return prepared;
    }

    @Override
    public @Nullable Statement syntax() {
        return prepared == null ? null : prepared.parsed().statement();
    }

    @Override
    public boolean mayWriteAndReturnRows() {
        return prepared != null
                && (prepared.planned().plan() instanceof EagerQueryPlan
                        || (!(prepared.planned().plan() instanceof QueryPlan)
                                && !columns().isEmpty()));
    }

    @Override
    public void fixResultType() {
        if (prepared != null) {
            prepared.resultTypeMayChange = false;
        }
    }

    /** Returns the estimated size. Sessions share the syntax tree and plan of a cached statement. */
    @Override
    public Footprint footprint() {
        if (planBytes == 0) {
            planBytes = estimatePlanBytes(sql());
        }
        return new Footprint(
                BYTES_PER_CHARACTER * declarations().size(), prepared == null ? null : prepared.parsed(), planBytes);
    }

    private static long estimatePlanBytes(String sql) {
        long quoted = countLiteralCharacters(sql);
        return Math.min(MAX_PLAN_BYTES, BYTES_PER_CHARACTER * (sql.length() - quoted) + Character.BYTES * quoted);
    }

    /** Omits dollar-quoted strings, which often contain code that is parsed too. */
    private static long countLiteralCharacters(String sql) {
        if (sql.indexOf('\'') < 0) {
            return 0;
        }
        return Highlighter.scan(sql)
                .filter(token -> token.kind() == TokenClass.STRING && sql.charAt(token.start()) != '$')
                .mapToLong(token -> token.end() - token.start())
                .sum();
    }

    @Override
    public Result execute(Parameters arguments, Cancellation cancellation, boolean onDemand) {
        if (prepared == null) {
            return Result.ofCount(0);
        }
        if (prepared.parameterTypes().isEmpty() || prepared.planned().guards().isEmpty()) {
            genericPlans++;
        } else {
            customPlans++;
        }
        // Lazy locks and side effects need a transaction that lasts until the last row is fetched.
        StatementExecutor.Mode mode = new StatementExecutor.Mode(
                false, onDemand && !prepared.preparer().transaction().commitsEachStatement());
        return executor.execute(prepared, arguments, StatementExecutor.NO_TIMEOUT, cancellation, mode, null, 0);
    }

    @Override
    public String command() {
        if (prepared == null) {
            return "";
        }
        return prepared.planned().plan() instanceof SessionCommands.Delegation plan && plan.tag() != null
                ? plan.tag()
                : StatementTable.tag(prepared.parsed().statement());
    }

    @Override
    public String sql() {
        return prepared == null ? "" : prepared.sql();
    }

    @Override
    public List<ResultColumn> columns() {
        return prepared == null ? List.of() : prepared.columns();
    }

    @Override
    public boolean returnsRows() {
        return prepared != null
                && (prepared.kind() == StatementKind.QUERY || !columns().isEmpty());
    }

    @Override
    public List<SqlType> parameterTypes() {
        return parameters == null ? List.of() : parameters.types();
    }

    @Override
    public int parameterOid(int index) {
        return (int) declarations().get(index).typeOid();
    }

    @Override
    public Origin origin(ResultColumn column) {
        ObjectName name = column.table();
        SchemaObject table = prepared == null || name == null
                ? null
                : prepared.planned().catalog().object(name);
        for (int i = 0; table != null && i < table.columns().size(); i++) {
            if (table.columns().get(i).name().equals(column.name())) {
                return new Origin((int) TypeOids.ofObject(table.id()), table.columnNumber(i));
            }
        }
        return new Origin(0, 0);
    }

    @Override
    public @Nullable CopyFormat copyFormat() {
        return prepared == null ? null : prepared.planned().plan().copyFormat();
    }

    @Override
    public @Nullable PlannedStatement query() {
        return prepared != null && prepared.isSelect() ? prepared.planned() : null;
    }

    @Override
    public @Nullable RowTracker tracker() {
        return prepared == null ? null : prepared.tracker();
    }

    @Override
    public boolean isCommand() {
        return prepared != null && prepared.planned().plan() instanceof CommandPlan;
    }

    @Override
    public TarnException redact(TarnException error) {
        return executor.redact(error, Objects.requireNonNull(prepared));
    }

    /** Checks the statement of a cursor. EXECUTE cannot start a cycle, because it checks its own target. */
    @Override
    public void requireFetchable() {
        if (!(syntax() instanceof SessionStatement.Execute)) {
            requireNotNested();
        }
    }

    /** Prevents cycles, which the protocol could create by naming an EXECUTE or FETCH. */
    void requireNotNested() {
        if (syntax() instanceof SessionStatement || syntax() instanceof Copy) {
            throw new TarnException(
                    ErrorCode.FEATURE_NOT_SUPPORTED, "EXECUTE or FETCH of this utility statement is not supported");
        }
    }

    @Override
    public void requireCurrentTypes() {
        for (ResultColumn column : columns()) {
            for (SqlType type : column.type().withNestedTypes().toList()) {
                SqlType now = TypeDef.refresh(
                        type,
                        Objects.requireNonNull(prepared)
                                .preparer()
                                .transaction()
                                .views()
                                .latestCatalog());
                if (type.kind() == TypeKind.ENUM
                        ? !now.enumDef().includes(type.enumDef())
                        : type.compositeDef() != null && !numbersOf(type).equals(numbersOf(now))) {
                    throw new TarnException(
                                    ErrorCode.FEATURE_NOT_SUPPORTED,
                                    "cannot fetch from a held cursor after type " + now + " has changed")
                            .withHint("Declare the cursor again.");
                }
            }
        }
    }

    private static List<Integer> numbersOf(SqlType row) {
        return IntStream.range(0, row.fields().size())
                .mapToObj(Objects.requireNonNull(row.compositeDef())::numberOf)
                .toList();
    }
}
