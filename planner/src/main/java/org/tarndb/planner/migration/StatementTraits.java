package org.tarndb.planner.migration;

import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.expression.FunctionCall;
import org.tarndb.parser.ast.query.Query;
import org.tarndb.parser.ast.query.Select;
import org.tarndb.parser.ast.query.SelectItem;
import org.tarndb.parser.ast.statement.CallProcedure;
import org.tarndb.parser.ast.statement.Commit;
import org.tarndb.parser.ast.statement.Copy;
import org.tarndb.parser.ast.statement.DoBlock;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.ReleaseSavepoint;
import org.tarndb.parser.ast.statement.Rollback;
import org.tarndb.parser.ast.statement.Savepoint;
import org.tarndb.parser.ast.statement.SessionStatement;
import org.tarndb.parser.ast.statement.SetSchema;
import org.tarndb.parser.ast.statement.SetTransaction;
import org.tarndb.parser.ast.statement.SetVariable;
import org.tarndb.parser.ast.statement.ShowVariable;
import org.tarndb.parser.ast.statement.StartTransaction;
import org.tarndb.parser.ast.statement.Statement;
import org.tarndb.planner.collect.Lists;
import org.tarndb.planner.exec.modify.TableModify;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.expr.Exprs;
import org.tarndb.planner.expr.ParameterRef;
import org.tarndb.planner.prepare.ParsedStatement;
import org.tarndb.planner.prepare.PlannedStatement;
import org.tarndb.storage.catalog.TableDef;
import org.tarndb.storage.type.SqlType;

/** What a migration must know about a planned statement. A prepared statement keeps it between executions. Immutable. */
public final class StatementTraits {
    private final PlannedStatement planned;

    final boolean isQuery;
    final boolean isCommand;
    final boolean isExplain;
    final boolean isShow;
    final boolean readsTable;

    /** Whether it may select rows by any time that it reads. */
    final boolean maySelectByTime;

    /** The table that it changes, and the same unless that is temporary. Null unless it is a data statement. */
    final @Nullable Long targetId;

    final @Nullable Long sharedTargetId;

    /** Whether it may put a value anywhere, unlike a query, or a DO block apart from its statements. */
    final boolean mayStore;

    /** Whether it has no effect on the transaction, or one that the session reports itself. */
    final boolean isOutsideLog;

    /** Whether it uses a stream, or an object of the session that a rollback does not restore. */
    final boolean cannotRepeat;

    /** Whether it is a command that matters to a replay even if it has used no table. */
    final boolean runsCode;

    /** Whether it is a query or a write that runs no other statement, and so cannot contain DDL. */
    final boolean isPlain;

    /** Whether it is such a write without a result, and so can pass a time only to its target. */
    final boolean isPlainWrite;

    /** Whether it is a data statement whose source rows and variables cannot pass it a time. */
    final boolean hasTimelessInputs;

    /** Whether it is a query whose only result is that of {@code setval}. */
    final boolean onlySetsSequence;

    final ResultValues values;

    public StatementTraits(ParsedStatement parsed, PlannedStatement planned) {
        Statement node = parsed.statement();
        this.planned = planned;
        boolean onlyReads =
                planned.plan() instanceof QueryPlan && planned.targets().isEmpty();
        isQuery = node instanceof Query;
        isCommand = planned.plan() instanceof CommandPlan;
        isExplain = node instanceof Explain;
        isShow = node instanceof ShowVariable;
        TableDef target = planned.executable() instanceof TableModify plan ? plan.table() : null;
        targetId = target == null ? null : target.id();
        sharedTargetId = target == null || target.name().isTemporary() ? null : targetId;
        readsTable = !planned.sizes().isEmpty() || Lists.anyMatch(planned.sources(), TableDef.class::isInstance);
        maySelectByTime = readsTable || (planned.executable() instanceof TableModify plan && TimeUses.maySelect(plan));
        mayStore = !onlyReads && !(node instanceof DoBlock);
        isOutsideLog = node instanceof StartTransaction
                || node instanceof Commit
                || node instanceof Rollback
                || node instanceof Savepoint
                || node instanceof ReleaseSavepoint
                || node instanceof SetTransaction
                || (node instanceof Explain explain && !explain.analyze());
        cannotRepeat = node instanceof Copy
                || node instanceof SessionStatement.Declare
                || node instanceof SessionStatement.Fetch
                || node instanceof SessionStatement.Deallocate
                || node instanceof SessionStatement.Discard;
        runsCode = node instanceof DoBlock
                || node instanceof CallProcedure
                || node instanceof SetVariable
                || node instanceof SetSchema
                || node instanceof SessionStatement.Execute;
        isPlain = !planned.privileges().callsRoutines()
                && (planned.plan() instanceof TableModify plan ? firesNoTriggers(plan) : onlyReads);
        isPlainWrite = isPlain && planned.plan().columns().isEmpty();
        hasTimelessInputs = planned.plan() instanceof TableModify plan
                && (parsed.variables() == null || !mayStoreVariable(plan))
                && (plan.operators() == null || ResultValues.of(plan.operators()) != ResultValues.ANY);
        onlySetsSequence = !planned.privileges().callsRoutines()
                && node instanceof Select select
                && select.items().size() == 1
                && select.items().get(0) instanceof SelectItem.SelectExpression item
                && item.expression() instanceof FunctionCall call
                && call.name().last().text().equals("setval");
        // A replay does not compare the result of a query that uses no table.
        boolean isVoid =
                Lists.allMatch(planned.plan().columns(), column -> column.type().equals(SqlType.VOID));
        values = isVoid || isExplain
                ? ResultValues.COUNTS
                : isQuery && !readsTable ? ResultValues.ANY : ResultValues.of(planned.plan());
    }

    private static boolean mayStoreVariable(TableModify plan) {
        return plan.operation() != TableModify.Operation.UPDATE
                || plan.actions().stream()
                        .flatMap(action -> action.values().stream())
                        .anyMatch(value -> Exprs.contains(value.value().source(), ParameterRef.class::isInstance));
    }

    private static boolean firesNoTriggers(TableModify plan) {
        boolean onlyInserts = plan.operation() == TableModify.Operation.INSERT
                && plan.onConflict() == null
                && !plan.table().isPartitioned();
        return plan.table().triggers().isEmpty() && (onlyInserts || !plan.mayChangeKeys());
    }

    public boolean describes(PlannedStatement current) {
        return planned == current;
    }

    PlannedStatement planned() {
        return planned;
    }
}
