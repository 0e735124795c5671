package org.tarndb.benchmarks.driver;

import java.awt.BasicStroke;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.markers.SeriesMarkers;
import org.tarndb.benchmarks.compare.Charts;
import org.tarndb.cli.workload.Latencies;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.WriteStatistics;

/** A plot of write latency over time, with one line per measurement. All operations start at time zero. */
final class LatencyPlot {
    private LatencyPlot() {}

    static void write(String title, List<RunResult> results, Path file) throws IOException {
        XYChart chart = Charts.create(title, 640);
        chart.setXAxisTitle("Seconds since the statement started");
        chart.setYAxisTitle("Slowest write per " + Latencies.INTERVAL_MILLIS + " ms (log scale)");
        chart.getStyler().setYAxisLogarithmic(true).setYAxisDecimalPattern("#,##0.### ms");
        boolean severalOperations =
                results.stream().map(RunResult::name).distinct().count() > 1;
        for (RunResult result : results) {
            WriteStatistics writes = result.writes();
            if (writes != null && !result.expectedFailure() && result.problems().isEmpty()) {
                SortedMap<Double, Double> timeline = writes.latencies().timeline();
                String label = String.format(
                        Locale.ROOT,
                        "%s: statement took %.2f s, slowest write %,.0f ms",
                        result.database() + (severalOperations ? ", " + result.name() : ""),
                        result.millis() / 1000,
                        Collections.max(timeline.values()));
                chart.addSeries(label, List.copyOf(timeline.keySet()), List.copyOf(timeline.values()))
                        .setMarker(SeriesMarkers.NONE)
                        .setLineStyle(new BasicStroke(2, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
            }
        }
        Charts.write(chart, file);
    }
}
