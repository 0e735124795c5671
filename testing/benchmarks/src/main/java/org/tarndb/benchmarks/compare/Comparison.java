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
