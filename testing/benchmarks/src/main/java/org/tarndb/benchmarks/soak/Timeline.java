package org.tarndb.benchmarks.soak;

import java.awt.BasicStroke;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.markers.SeriesMarkers;
import org.tarndb.benchmarks.compare.Charts;
import org.tarndb.cli.support.Console;

/** The samples and kills of a soak test. Times are minutes since the start. */
final class Timeline {
    /** A measured quantity. It is level if its late median is at most {@code factor * early median + slack}. */
    enum Metric {
        HEAP_MB("Heap after GC (MB)", "live heap", false, 1.1, 2),
        THREADS("Threads and files", "threads", false, 1, 3),
        DESCRIPTORS("Threads and files", "open descriptors", false, 1.1, 10),
        FILES("Threads and files", "files on disk", true, 1.1, 10),
        DATABASE_MB("Disk use (MB)", "database", true, 1.2, 1),
        BACKUPS_MB("Disk use (MB)", "backups", true, 1.2, 1),
        /** A killed publication leaves up to one version as orphan files, which expiry keeps for at least an hour. */
        PUBLICATIONS_MB("Disk use (MB)", "publications", true, 1.5, 1),
        P50_MS("Latency (ms)", "median", false, 2, 2),
        P99_MS("Latency (ms)", "99th percentile", false, 3, 50);

        private final String panel;
        private final String label;
        private final boolean survivesKills;
        private final double factor;
        private final double slack;

        Metric(String panel, String label, boolean survivesKills, double factor, double slack) {
            this.panel = panel;
            this.label = label;
            this.survivesKills = survivesKills;
            this.factor = factor;
            this.slack = slack;
        }
    }

    /** The measurements at the end of a maintenance cycle. {@code life} counts the earlier kills. */
    private record Sample(double minute, int life, Map<Metric, Double> values) {
        double get(Metric metric) {
            return Objects.requireNonNull(values.get(metric));
        }
    }

    private static final int MIN_SAMPLES = 20;

    private final List<Sample> samples = new ArrayList<>();
    private final List<Double> kills = new ArrayList<>();

    void addSample(double minute, Map<Metric, Double> values) {
        samples.add(new Sample(minute, kills.size(), values));
    }

    void addKill(double minute) {
        kills.add(minute);
    }

    /**
     * Prints a comparison of the second and the last quarter of each metric, and returns false if one has grown. A
     * metric that a kill resets is judged within the given life only.
     */
    boolean judge(int longestLife, Console console) {
        List<Sample> life =
                samples.stream().filter(sample -> sample.life() == longestLife).toList();
        if (life.size() < MIN_SAMPLES) {
            console.println(
                    "Growth was not judged: the longest life has %d of the %d samples needed",
                    life.size(), MIN_SAMPLES);
            return true;
        }
        boolean allLevel = true;
        console.println("%-16s %12s %12s %10s", "Median", "2nd quarter", "4th quarter", "Limit");
        for (Metric metric : Metric.values()) {
            List<Sample> judged = metric.survivesKills ? samples : life;
            double early = median(judged, 1, metric);
            double late = median(judged, 3, metric);
            double limit = metric.factor * early + metric.slack;
            allLevel &= late <= limit;
            console.println(
                    "%-16s %12.1f %12.1f %10.1f  %s",
                    metric.name().toLowerCase(Locale.ROOT), early, late, limit, late <= limit ? "level" : "GROWING");
        }
        return allLevel;
    }

    private static double median(List<Sample> samples, int quarter, Metric metric) {
        double[] values = samples.subList(samples.size() * quarter / 4, samples.size() * (quarter + 1) / 4).stream()
                .mapToDouble(sample -> sample.get(metric))
                .sorted()
                .toArray();
        return values[values.length / 2];
    }

    void writeCsv(Path file) throws IOException {
        StringBuilder text = new StringBuilder("minute,life");
        for (Metric metric : Metric.values()) {
            text.append(',').append(metric.name().toLowerCase(Locale.ROOT));
        }
        for (Sample sample : samples) {
            text.append(String.format(Locale.ROOT, "\n%.2f,%d", sample.minute(), sample.life()));
            for (Metric metric : Metric.values()) {
                text.append(String.format(Locale.ROOT, ",%.2f", sample.get(metric)));
            }
        }
        Files.writeString(file, text.append('\n'));
    }

    /** Draws the panels one above the other, with a dashed line at each kill. */
    void plot(String title, double minutes, Path file) throws IOException {
        if (samples.isEmpty()) {
            return;
        }
        List<XYChart> charts = new ArrayList<>();
        for (String panel : Arrays.stream(Metric.values())
                .map(metric -> metric.panel)
                .distinct()
                .toList()) {
            XYChart chart = Charts.create(charts.isEmpty() ? title : "", 340);
            chart.setYAxisTitle(panel);
            boolean latency = panel.equals(Metric.P99_MS.panel);
            chart.setXAxisTitle(latency ? "Minutes (dashed lines mark kills)" : "");
            double max = 0;
            for (Metric metric : Metric.values()) {
                if (metric.panel.equals(panel)) {
                    double[] values = samples.stream()
                            .mapToDouble(sample -> sample.get(metric))
                            .toArray();
                    max = Math.max(max, Arrays.stream(values).max().orElseThrow());
                    chart.addSeries(
                                    metric.label,
                                    samples.stream().mapToDouble(Sample::minute).toArray(),
                                    values)
                            .setMarker(SeriesMarkers.NONE)
                            .setLineStyle(new BasicStroke(3, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
                }
            }
            chart.getStyler()
                    .setYAxisLogarithmic(latency)
                    .setYAxisDecimalPattern("0.#")
                    .setXAxisMin(0.0)
                    .setXAxisMax(minutes)
                    .setYAxisMin(latency ? 0.1 : 0.0)
                    .setYAxisMax(1.2 * max)
                    .setLegendLayout(Styler.LegendLayout.Horizontal)
                    .setAnnotationLineColor(Color.GRAY)
                    .setAnnotationLineStroke(
                            new BasicStroke(1, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 1, new float[] {6, 6}, 0));
            chart.getStyler().setPlotContentSize(0.98);
            kills.forEach(minute -> chart.addAnnotation(new AnnotationLine(minute, true, false)));
            charts.add(chart);
        }
        Charts.write(charts, file);
    }
}
