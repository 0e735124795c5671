package org.tarndb.cli.workload;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;
import org.tarndb.cli.support.Console;
import org.tarndb.cli.workload.Latencies.Phase;
import picocli.CommandLine.ExitCode;

/** The final report of a workload, as text and as JSON. The JSON fields are listed in docs/reference/cli.md. */
public final class Report {
    private static final List<Phase> PHASES = List.of(Phase.BEFORE, Phase.DURING, Phase.AFTER);
    private static final int MAX_PROBLEMS_SHOWN = 10;

    private Report() {}

    /** Prints the summary, writes the JSON file if one was requested, and returns the exit code. */
    public static int write(List<RunResult> results, Orders orders, WorkloadOptions options, Console console)
            throws IOException {
        if (options.writers > 0 && results.stream().anyMatch(result -> result.writes() != null)) {
            printLatencies(results, console);
            printCounters(results, console);
        }
        List<String> problems =
                results.stream().flatMap(result -> result.problems().stream()).toList();
        problems.stream().limit(MAX_PROBLEMS_SHOWN).forEach(problem -> console.println("PROBLEM  %s", problem));
        if (problems.isEmpty()) {
            console.println("OK: no write was lost, and every index matches the table.");
        } else {
            console.println("FAILED: %,d problem(s) found.", problems.size());
        }
        Path jsonFile = options.json;
        if (jsonFile != null) {
            ObjectMapper mapper = new ObjectMapper();
            ObjectNode root = mapper.createObjectNode();
            ArrayNode builds = root.putArray("builds");
            results.forEach(result -> putResult(builds.addObject(), result, orders.count(), options.writers));
            mapper.writerWithDefaultPrettyPrinter().writeValue(jsonFile.toFile(), root);
        }
        return problems.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    private static void printLatencies(List<RunResult> results, Console console) {
        boolean severalDatabases =
                results.stream().map(RunResult::database).distinct().count() > 1;
        console.println("%n%-27s %9s %9s %9s %9s %9s", "Write latency (ms)", "writes/s", "p50", "p99", "p99.9", "max");
        String database = "";
        for (RunResult result : results) {
            WriteStatistics writes = result.writes();
            if (writes == null || result.expectedFailure()) {
                continue;
            }
            if (severalDatabases && !database.equals(result.database())) {
                database = result.database();
                console.println("%s", database);
            }
            for (Phase phase : PHASES) {
                Histogram nanos = writes.latencies.histogram(phase);
                console.println(
                        "  %-18s %-6s %,9.0f %,9.2f %,9.2f %,9.2f %,9.2f",
                        phase == Phase.BEFORE ? result.name() : "",
                        label(phase),
                        writes.latencies.writesPerSecond(phase),
                        nanos.getValueAtPercentile(50) / 1e6,
                        nanos.getValueAtPercentile(99) / 1e6,
                        nanos.getValueAtPercentile(99.9) / 1e6,
                        nanos.getMaxValue() / 1e6);
            }
        }
    }

    private static void printCounters(List<RunResult> results, Console console) {
        console.println(
                "%nDuplicates rejected: %,d. GC time in \"during\" phases: %,d ms.",
                sum(results, writes -> writes.duplicatesRejected.sum()),
                results.stream().mapToLong(RunResult::gcMillis).sum());
        int journalFailures =
                results.stream().mapToInt(result -> result.faults().total()).sum();
        long rollbacks = sum(results, WriteStatistics::rollbackCount);
        if (journalFailures > 0 || rollbacks > 0) {
            console.println("Journal failures injected: %,d. Writes rolled back: %,d.", journalFailures, rollbacks);
        }
        long overdue = sum(results, writes -> writes.overdue.sum());
        if (overdue > 0) {
            console.println("Writes still behind schedule at the end: %,d.", overdue);
        }
    }

    private static long sum(List<RunResult> results, ToLongFunction<WriteStatistics> counter) {
        long sum = 0;
        for (RunResult result : results) {
            WriteStatistics writes = result.writes();
            sum += writes == null ? 0 : counter.applyAsLong(writes);
        }
        return sum;
    }

    private static void putResult(ObjectNode json, RunResult result, int rows, int writers) {
        json.put("database", result.database())
                .put("index", result.name())
                .put("unique", result.name().equals(OrderIndex.UNIQUE.indexName()))
                .put("rows", rows)
                .put("writers", writers)
                .put("build_ms", result.millis())
                .put("verified", result.verification().problems().isEmpty())
                .put("rows_checked", result.verification().rowsChecked());
        WriteStatistics writes = result.writes();
        if (writes == null) {
            return;
        }
        json.put("expected_failure", result.expectedFailure())
                .put("expected_duplicates", writes.duplicatesRejected.sum())
                .put("duplicates_rolled_back", writes.duplicatesRolledBack.sum())
                .put("duplicates_committed", writes.duplicatesCommitted.sum())
                .put("rolled_back", writes.rollbackCount())
                .put("journal_failures", result.faults().total())
                .put("journal_failures_on_steps", result.faults().onBuildSteps())
                .put("overdue", writes.overdue.sum())
                .put("unexpected_errors", writes.errors.size())
                .put(
                        "longest_stall_us",
                        writes.latencies.histogram(Phase.DURING).getMaxValue() / 1e3)
                .put("gc_ms", result.gcMillis());
        for (Phase phase : PHASES) {
            Histogram nanos = writes.latencies.histogram(phase);
            json.putObject(label(phase))
                    .put("ops_per_s", writes.latencies.writesPerSecond(phase))
                    .put("p50_us", nanos.getValueAtPercentile(50) / 1e3)
                    .put("p99_us", nanos.getValueAtPercentile(99) / 1e3)
                    .put("p999_us", nanos.getValueAtPercentile(99.9) / 1e3)
                    .put("max_us", nanos.getMaxValue() / 1e3);
        }
    }

    private static String label(Phase phase) {
        return phase.name().toLowerCase(Locale.ROOT);
    }
}
