package org.tarndb.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.knowm.xchart.AnnotationLine;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.XYStyler;

/** The measurements of several databases, presented as a Markdown table and a chart. */
final class Comparison {
    private static final double TOLERATED_RATIO = 3;

    private final List<Engine> engines;
    private final Map<String, Map<Engine, Measurement>> workloads = new LinkedHashMap<>();

    Comparison(List<Engine> engines) {
        this.engines = engines;
    }

    void add(Engine engine, Measurement measurement) {
        workloads
                .computeIfAbsent(measurement.workload(), name -> new EnumMap<>(Engine.class))
                .put(engine, measurement);
    }

    /** Returns whether every answer from Tarn is also the answer of a majority of the databases. */
    boolean answersAgree() {
        return workloads.values().stream().noneMatch(results -> {
            Measurement tarn = results.get(Engine.TARN);
            return tarn != null && isOutvoted(tarn, results.values());
        });
    }

    private static boolean isOutvoted(Measurement measurement, Collection<Measurement> all) {
        long answers = all.stream().filter(other -> !other.answer().isEmpty()).count();
        return !measurement.answer().isEmpty()
                && 2 * all.stream().filter(measurement::agreesWith).count() <= answers;
    }

    /** Returns the table. A peer's cell also shows how many times better Tarn is, in bold if Tarn loses. */
    String table() {
        StringBuilder table = new StringBuilder("| Workload | Unit |");
        engines.forEach(engine -> table.append(" " + engine.label() + " |"));
        table.append("\n|---|---|").append("--:|".repeat(engines.size()));
        workloads.forEach((name, results) -> {
            table.append(
                    "\n| " + name + " | " + results.values().iterator().next().unit() + " |");
            engines.forEach(engine -> table.append(" " + cell(engine, results) + " |"));
        });
        return table.append('\n').toString();
    }

    /** Returns the table of {@link Patterns}, which has one line for both sizes, and a summary of Tarn's results. */
    String patternTable() {
        StringBuilder table = new StringBuilder("| Pattern |");
        engines.forEach(engine -> table.append(" " + engine.label() + " |"));
        table.append(" Ratio, small | Ratio, large | Growth |\n|---|").append("--:|".repeat(engines.size() + 3));
        Map<String, Double> ratios = new LinkedHashMap<>();
        List<String> growing = new ArrayList<>();
        workloads.forEach((workload, large) -> {
            String name = workload.replace(Patterns.LARGE, "");
            Map<Engine, Measurement> small = workloads.get(name + Patterns.SMALL);
            if (small == null) {
                return;
            }
            table.append("\n| " + name + " |");
            for (Engine engine : engines) {
                Measurement result = large.get(engine);
                Measurement smallResult = small.get(engine);
                table.append(result == null ? "" : (result.timedOut() ? " > " : " ") + format(result.value()));
                boolean differs = (result != null && isOutvoted(result, large.values()))
                        || (smallResult != null && isOutvoted(smallResult, small.values()));
                table.append(differs ? ", different answer |" : " |");
            }
            double smallRatio = best(small, true) / best(small, false);
            double largeRatio = best(large, true) / best(large, false);
            double growth = best(large, true) / best(small, true);
            table.append(ratioCell(smallRatio)).append(ratioCell(largeRatio));
            table.append(Double.isNaN(growth) ? " |" : " " + format(growth) + "x |");
            if (!Double.isNaN(smallRatio + largeRatio)) {
                ratios.put(name, Math.max(smallRatio, largeRatio));
            }
            if (growth > TOLERATED_RATIO && largeRatio / smallRatio > TOLERATED_RATIO) {
                growing.add(name);
            }
        });
        table.append(
                        "\n\nTimes are microseconds of CPU time on the large tables. A ratio is Tarn's time divided by the")
                .append(
                        " better peer's.\nGrowth is Tarn's time on the large tables divided by its time on the small ones.\n");
        ratios.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(worst -> table.append(String.format(
                        Locale.ROOT,
                        "\nWithin 3x at both sizes: %d of %d patterns. Beyond 30x: %d. Worst: %s (%sx).\n"
                                + "Growing over 3x more than the better peer: %s.\n",
                        ratios.values().stream()
                                .filter(ratio -> ratio <= TOLERATED_RATIO)
                                .count(),
                        ratios.size(),
                        ratios.values().stream().filter(ratio -> ratio > 30).count(),
                        worst.getKey(),
                        format(worst.getValue()),
                        growing.isEmpty() ? "none" : String.join("; ", growing))));
        return table.toString();
    }

    /** Returns the time of Tarn or of the fastest peer, or NaN if there is none. */
    private static double best(Map<Engine, Measurement> results, boolean tarn) {
        return results.entrySet().stream()
                .filter(result -> result.getKey().isTarn() == tarn)
                .mapToDouble(result -> result.getValue().value())
                .min()
                .orElse(Double.NaN);
    }

    private static String ratioCell(double ratio) {
        String emphasis = ratio > TOLERATED_RATIO ? "**" : "";
        return Double.isNaN(ratio) ? " |" : " " + emphasis + format(ratio) + "x" + emphasis + " |";
    }

    private static String cell(Engine engine, Map<Engine, Measurement> results) {
        Measurement result = results.get(engine);
        if (result == null) {
            return "";
        }
        String text = (result.timedOut() ? "> " : "") + format(result.value());
        Measurement tarn = results.get(Engine.TARN);
        if (tarn != null && engine != Engine.TARN) {
            double advantage = tarn.advantageOver(result);
            text += advantage < 1 ? " (**" + format(advantage) + "x**)" : " (" + format(advantage) + "x)";
        }
        return isOutvoted(result, results.values()) ? text + ", different answer" : text;
    }

    static String format(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%,.0f", value);
    }

    /** Writes a dot plot of Tarn's speed relative to each peer. It omits sizes and the individual TPC-H queries. */
    void writeChart(String title, Path file) throws IOException {
        List<Map<Engine, Measurement>> lines = new ArrayList<>();
        List<String> names = new ArrayList<>();
        workloads.forEach((name, results) -> {
            Measurement tarn = results.get(Engine.TARN);
            if (tarn != null && tarn.unit().matches("ms|.*/s") && !name.startsWith("TPC-H Q")) {
                lines.add(0, results);
                names.add(0, name);
            }
        });
        XYChart chart = Charts.create(title, 240 + 36 * lines.size());
        chart.setXAxisTitle("Tarn's speed as a multiple of the other database's; left of the line, Tarn is slower");
        chart.addAnnotation(new AnnotationLine(1, true, false));
        XYStyler style = chart.getStyler();
        style.setDefaultSeriesRenderStyle(XYSeries.XYSeriesRenderStyle.Scatter);
        style.setXAxisLogarithmic(true).setXAxisDecimalPattern("#,##0.###x");
        style.setPlotGridHorizontalLinesVisible(true)
                .setYAxisTickMarkSpacingHint(28)
                .setMarkerSize(16);
        style.setLegendLayout(Styler.LegendLayout.Horizontal);
        // XChart drops ticks until all labels differ, so each unused tick gets a blank label of its own.
        style.setyAxisTickLabelsFormattingFunction(y -> y % 1 == 0 && y >= 0 && y < names.size()
                ? names.get(y.intValue())
                : " ".repeat(Math.max(0, y.intValue() + 5)));
        engines.stream().filter(engine -> engine != Engine.TARN).forEach(engine -> addSeries(chart, engine, lines));
        Charts.write(chart, file);
    }

    private static void addSeries(XYChart chart, Engine engine, List<Map<Engine, Measurement>> lines) {
        List<Double> advantages = new ArrayList<>();
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            Measurement tarn = lines.get(i).get(Engine.TARN);
            Measurement peer = lines.get(i).get(engine);
            if (tarn != null && peer != null) {
                advantages.add(tarn.advantageOver(peer));
                positions.add(i);
            }
        }
        if (!positions.isEmpty()) {
            chart.addSeries(engine.label(), advantages, positions);
        }
    }
}
