package org.tarndb.importer;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tarndb.storage.error.Plurals;

/** Creates a source's objects in the target, in an order that satisfies their dependencies. */
final class Importer {
    private static final Set<String> MISSING_DEPENDENCY = Set.of("42P01", "42704", "42883", "3F000");
    private static final Set<String> NAME_IN_USE = Set.of("42P07", "42710");
    private static final Set<String> VIOLATED_BY_ROWS = Set.of("23503", "23514");

    private final Source source;
    private final Target target;
    private final Monitor monitor;

    Importer(Source source, Target target, Monitor monitor) {
        this.source = source;
        this.target = target;
        this.monitor = monitor;
    }

    TarnImport.Result run() throws SQLException {
        target.execute("SET TIME ZONE 'UTC'");
        target.differences.addAll(source.changes);
        List<Step> steps = new ArrayList<>(runSteps(source.before()).keySet());
        Map<String, Long> rows = new LinkedHashMap<>();
        for (Table table : source.tables()) {
            try {
                long count = new TableCopier(source, table, target, monitor).copy();
                rows.put(table.name, count);
                monitor.report("copied and verified table " + table.name + ": " + Plurals.count(count, "row"));
            } catch (SQLException e) {
                monitor.check();
                String state = e.getSQLState() == null ? "58030" : e.getSQLState();
                String advice = NAME_IN_USE.contains(state)
                        ? ". In Tarn, a table cannot have the name of a sequence, type or primary key; rename one of them in the source"
                        : "";
                throw new SQLException(
                        "could not copy table " + table.name + ": " + Target.reason(e) + advice, state, e);
            }
        }
        source.copyOtherData(target, monitor);
        monitor.report("creating indexes, constraints and views");
        steps.addAll(source.after());
        runSteps(steps).forEach(this::omit);
        target.execute("CHECKPOINT");
        return new TarnImport.Result(Collections.unmodifiableMap(rows), List.copyOf(target.differences));
    }

    /** Runs steps until no more succeed. Returns those that still lack an object, with their errors. */
    private Map<Step, SQLException> runSteps(List<Step> steps) throws SQLException {
        Map<Step, SQLException> waiting = new LinkedHashMap<>();
        for (Step step : steps) {
            String sql = step.sql();
            if (sql == null) {
                target.report(step.object(), "omitted: not supported by the import");
                continue;
            }
            monitor.working("creating " + step.object(), 0);
            SQLException error = target.attempt(sql);
            if (error == null) {
                compareView(step);
            } else if (MISSING_DEPENDENCY.contains(error.getSQLState())) {
                waiting.put(step, error);
            } else if (VIOLATED_BY_ROWS.contains(error.getSQLState()) && target.attempt(sql + " NOT VALID") == null) {
                target.report(step.object(), "added as NOT VALID: " + Target.reason(error));
            } else {
                omit(step, error);
            }
        }
        return waiting.size() == steps.size() ? waiting : runSteps(List.copyOf(waiting.keySet()));
    }

    private void compareView(Step step) throws SQLException {
        Step.View view = step.view();
        String problem =
                view == null ? null : ViewComparison.compare(view, source.connection, target.connection, monitor);
        if (view != null && problem != null) {
            target.execute("DROP VIEW " + view.name());
            target.report(step.object(), "omitted: " + problem);
        }
    }

    private void omit(Step step, SQLException error) {
        target.report(step.object(), "omitted: " + Target.reason(error));
    }
}
