package org.tarndb.benchmarks.driver;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.SeriesMarkers;
import org.tarndb.cli.workload.Latencies;
import org.tarndb.cli.workload.RunResult;
import org.tarndb.cli.workload.WriteStatistics;

/** A plot of write latency over time, with one line per measurement. All operations start at time zero. */
final class LatencyPlot {
    /** The Okabe-Ito palette, which is distinguishable with color blindness. */
    private static final Color[] COLORS = IntStream.of(0x0072B2, 0xD55E00, 0x009E73, 0xCC79A7, 0xE69F00, 0x56B4E9)
            .mapToObj(Color::new)
            .toArray(Color[]::new);

    private LatencyPlot() {}

    static void write(String title, List<RunResult> results, Path file) throws IOException {
        System.setProperty("java.awt.headless", "true");
        XYChart chart = new XYChart(1400, 640);
        chart.setTitle(title);
        chart.setXAxisTitle("Seconds since the statement started");
        chart.setYAxisTitle("Slowest write per " + Latencies.INTERVAL_MILLIS + " ms (log scale)");
        applyStyle(chart.getStyler());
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
        ImageIO.write(BitmapEncoder.getBufferedImage(chart), "png", file.toFile());
    }

    private static void applyStyle(XYStyler style) {
        Font font = new Font(Font.SANS_SERIF, Font.PLAIN, 20);
        style.setChartTitleFont(font.deriveFont(Font.BOLD, 22f));
        style.setAxisTitleFont(font);
        style.setAxisTickLabelsFont(font);
        style.setLegendFont(font);
        style.setLegendPosition(Styler.LegendPosition.OutsideS);
        style.setLegendBorderColor(Color.WHITE);
        style.setChartBackgroundColor(Color.WHITE);
        style.setChartPadding(16);
        style.setPlotGridLinesVisible(false);
        style.setSeriesColors(COLORS);
        style.setLocale(Locale.ROOT);
        style.setYAxisLogarithmic(true);
        style.setYAxisDecimalPattern("#,##0.### ms");
    }
}
