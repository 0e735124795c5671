package org.tarndb.planner.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.tarndb.parser.ast.statement.Explain;
import org.tarndb.parser.ast.statement.Refresh;
import org.tarndb.planner.analyzer.StatementErrors;
import org.tarndb.planner.api.ListRows;
import org.tarndb.planner.api.ResultColumn;
import org.tarndb.planner.api.Rows;
import org.tarndb.planner.command.ddl.CreateTableAsPlan;
import org.tarndb.planner.command.ddl.DdlCommand;
import org.tarndb.planner.command.ddl.OnlineDmlPlan;
import org.tarndb.planner.command.ddl.WriterWaits;
import org.tarndb.planner.exec.Explainer;
import org.tarndb.planner.exec.Plan;
import org.tarndb.planner.exec.Profile;
import org.tarndb.planner.exec.scan.PartitionScan;
import org.tarndb.planner.exec.statement.CommandPlan;
import org.tarndb.planner.exec.statement.DmlPlan;
import org.tarndb.planner.exec.statement.ExportPlan;
import org.tarndb.planner.exec.statement.LockingPlan;
import org.tarndb.planner.exec.statement.QueryPlan;
import org.tarndb.planner.exec.statement.SessionControl;
import org.tarndb.planner.exec.statement.StatementContext;
import org.tarndb.planner.exec.statement.StatementPlan;
import org.tarndb.storage.catalog.SchemaObject;
import org.tarndb.storage.type.SqlType;
import org.tarndb.txn.memory.MemoryAccount;
import org.tarndb.txn.memory.QueryMemory;
import org.tarndb.txn.schema.OnlineDdl;

/**
 * The plan for EXPLAIN, which returns one row per line of text, or one JSON document. It accepts the parameters of the
 * explained statement because their types affect the plan, but only EXPLAIN ANALYZE requires values for them.
 *
 * @param name the text to show for a statement that has no operators
 * @param hidesRows whether the operators read rows that the user cannot see, so that their counts must not be shown
 */
public record ExplainPlan(Explain options, StatementPlan explained, String name, boolean hidesRows)
        implements CommandPlan {
    private static final List<ResultColumn> COLUMNS = List.of(ListRows.text("QUERY PLAN"));

    @Override
    public List<ResultColumn> columns() {
        return options.json() ? List.of(ResultColumn.of("QUERY PLAN", SqlType.JSON)) : COLUMNS;
    }

    @Override
    public List<SqlType> parameterTypes() {
        return explained.parameterTypes();
    }

    @Override
    public boolean needsParameters() {
        return options.analyze();
    }

    @Override
    public boolean hasEffects() {
        return options.analyze() && !(explained instanceof QueryPlan);
    }

    @Override
    public @Nullable Plan operators() {
        return explained.operators();
    }

    @Override
    public @Nullable Rows run(SessionControl session) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (String line : options.analyze() ? analyze(session) : describe(session)) {
            rows.add(new @Nullable Object[] {line});
        }
        return new ListRows(columns(), rows);
    }

    private List<String> describe(SessionControl session) {
        PartitionScan.choosePlans(explained.operators(), session::view, session.context());
        List<String> lines = new ArrayList<>();
        if (explained instanceof DdlCommand ddl) {
            lines.addAll(ddl.explain(session, options.costs()));
        } else if (explained instanceof LockTablesPlan lock) {
            lines.addAll(lock.explain(session));
        } else if (explained instanceof OnlineDmlPlan online) {
            lines.add(online.explainWriters(session));
        } else if (explained instanceof CreateTableAsPlan
                || (explained instanceof DmlPlan && session.onlineDdl() != OnlineDdl.OFF)) {
            String reason = session.blockingReason(options.statement());
            SchemaObject routine = reason == null && explained instanceof DmlPlan ? session.findRoutine() : null;
            lines.add(WriterWaits.line(session, reason == null ? WriterWaits.NONE : WriterWaits.untilEnd(reason))
                    + (routine == null
                            ? ""
                            : ", but the statement may block if " + routine.describe() + " uses a table"));
        }
        return format(explained, null, lines, lines.isEmpty() ? Map.of() : Map.of("Notes", lines));
    }

    /** Formats a plan, followed by a summary that is given in both formats. */
    private List<String> format(
            StatementPlan plan, @Nullable Profile profile, List<String> lines, Map<String, Object> properties) {
        Explainer explainer = new Explainer(options.costs(), options.timing(), profile);
        Explainer.Node root = Objects.requireNonNullElse(plan.explain(), Explainer.Node.heading(name));
        return options.json()
                ? List.of(new JsonExplainer(explainer).format(root, properties))
                : Stream.concat(explainer.format(root).stream(), lines.stream()).toList();
    }

    private List<String> analyze(SessionControl session) {
        try (Profile profile = session.context().startProfile()) {
            return analyze(session, profile);
        }
    }

    private List<String> analyze(SessionControl session, Profile profile) {
        LongSupplier clock = session.database().env().clock()::nanoTime;
        long start = clock.getAsLong();
        StatementPlan executed = runExplained(session, profile);
        long nanos = clock.getAsLong() - start;
        List<String> lines = new ArrayList<>();
        Map<String, Object> properties = new LinkedHashMap<>();
        QueryMemory memory = session.context().memory();
        if (!hidesRows && (memory.peakBytes() > 0 || memory.spilledBytes() > 0)) {
            lines.add("Memory: peak=" + MemoryAccount.formatSize(memory.peakBytes()) + " spilled="
                    + MemoryAccount.formatSize(memory.spilledBytes()));
            properties.put("Peak Memory Usage", memory.peakBytes() / 1024);
            properties.put("Disk Usage", memory.spilledBytes() / 1024);
        }
        if (options.timing() && executed instanceof DmlPlan && !hidesRows) {
            lines.add("Write time: " + Profile.formatTime(profile.writeNanos()));
            properties.put("Write Time", Profile.millis((double) profile.writeNanos()));
        }
        if (options.timing()) {
            lines.add("Execution time: " + Profile.formatTime(nanos));
        }
        properties.put("Execution Time", Profile.millis((double) nanos));
        return format(executed, hidesRows ? null : profile, lines, properties);
    }

    /** Returns the plan that ran, which is a new one if the statement waited for DDL. */
    private StatementPlan runExplained(SessionControl session, Profile profile) {
        StatementContext context = session.context();
        if (explained instanceof ExportPlan) {
            throw StatementErrors.unsupported("EXPLAIN ANALYZE of COPY TO", options);
        } else if (explained instanceof CommandPlan command) {
            // Clients roll back to undo EXPLAIN ANALYZE, which has no effect on most utility statements.
            if (!(command instanceof DdlCommand
                    || command instanceof CreateTableAsPlan
                    || options.statement() instanceof Refresh)) {
                throw StatementErrors.unsupported("EXPLAIN ANALYZE of " + name, options);
            }
            discard(command.run(session));
        } else if (explained instanceof QueryPlan query) {
            discard(query.open(session.view(), context));
        } else {
            AtomicReference<StatementPlan> executed = new AtomicReference<>(explained);
            session.write(scope -> {
                StatementPlan plan = ((ExplainPlan) session.lockedPlan(scope)).explained;
                executed.set(plan);
                if (plan instanceof DmlPlan dml) {
                    profile.measureWrites(dml.operators(), () -> dml.run(scope, context));
                } else if (plan instanceof LockingPlan locking) {
                    discard(locking.open(scope, context));
                } else {
                    discard(((QueryPlan) plan).open(scope.view(), context));
                }
            });
            return Objects.requireNonNull(executed.get());
        }
        return explained;
    }

    private static void discard(@Nullable Rows rows) {
        try (rows) {
            boolean more = rows != null;
            while (more) {
                more = Objects.requireNonNull(rows).next();
            }
        }
    }
}
