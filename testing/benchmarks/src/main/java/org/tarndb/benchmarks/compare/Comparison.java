package org.tarndb.benchmarks.compare;

import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import javax.imageio.ImageIO;

/**
 * The measurements of several databases, presented as a Markdown table and a chart. Rows and columns are in the order
 * of their first measurement, and ratios compare the first column of Tarn with the others.
 */
public final class Comparison {
    private static final double TOLERATED_RATIO = 3;
    private static final String TPCH_QUERY = "TPC-H Q";
    private static final int LABEL_WIDTH = 460;
    private static final int CELL_HEIGHT = 36;

    private final Set<Engine> engines = new LinkedHashSet<>();
    private final Map<String, Map<Engine, Measurement>> workloads = new LinkedHashMap<>();

    public void add(Engine engine, String workload, String unit, double value) {
        add(engine, new Measurement(workload, unit, value));
    }

    /** Adds a line of {@link Measurement#encode}. Returns false for other output, such as that of a profiler. */
    boolean addEncoded(String line) {
        String[] fields = line.split("\t", 2);
        if (fields.length == 2) {
            add(Engine.valueOf(fields[0]), Measurement.decode(fields[1]));
        }
        return fields.length == 2;
    }

    void addAll(Comparison other) {
        engines.addAll(other.engines);
        other.workloads.values().forEach(results -> results.forEach(this::add));
    }

    void add(Engine engine, Measurement measurement) {
        engines.add(engine);
        workloads
                .computeIfAbsent(measurement.workload(), name -> new EnumMap<>(Engine.class))
                .put(engine, measurement);
    }

    /** Returns whether there are results of Tarn and of another engine. */
    boolean hasPeers() {
        return engines.contains(Engine.TARN) && engines.size() > 1;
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
    public String table() {
        return table(name -> true);
    }

    /** Returns the table without the individual TPC-H queries. */
    String summary() {
        return table(name -> !name.startsWith(TPCH_QUERY));
    }

    private String table(Predicate<String> included) {
        StringBuilder table = new StringBuilder("| Workload | Unit |");
        engines.forEach(engine -> table.append(" " + engine.label() + " |"));
        table.append("\n|---|---|").append("--:|".repeat(engines.size()));
        workloads.forEach((name, results) -> {
            if (included.test(name)) {
                table.append("\n| " + name + " | "
                        + results.values().iterator().next().unit() + " |");
                engines.forEach(engine -> table.append(" " + cell(engine, results) + " |"));
            }
        });
        return table.append('\n').toString();
    }

    /**
     * The results of {@link Patterns}.
     *
     * @param table one line for each pattern, with both sizes
     * @param summary a table of Tarn's worst results
     */
    record PatternReport(String table, String summary) {}

    PatternReport patternReport() {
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
        List<String> slow = ratios.entrySet().stream()
                .filter(ratio -> ratio.getValue() > TOLERATED_RATIO)
                .map(ratio -> ratio.getKey() + " (**" + format(ratio.getValue()) + "x**)")
                .toList();
        String summary = "| Compared with the better peer | Patterns |\n|---|---|\n"
                + "| Within 3x at both sizes | " + (ratios.size() - slow.size()) + " of " + ratios.size() + " |\n"
                + "| Slower | " + listOrNone(slow) + " |\n"
                + "| Growing over 3x more with the table | " + listOrNone(growing) + " |\n";
        return new PatternReport(table.toString(), summary);
    }

    private static String listOrNone(List<String> names) {
        return names.isEmpty() ? "none" : String.join("; ", names);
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

    private String cell(Engine engine, Map<Engine, Measurement> results) {
        Measurement result = results.get(engine);
        if (result == null) {
            return "";
        }
        String value = result.unit().equals("count")
                ? String.format(Locale.ROOT, "%,.0f", result.value())
                : format(result.value());
        String text = (result.timedOut() ? "> " : "") + value;
        Engine subject = engines.stream().filter(Engine::isTarn).findFirst().orElse(Engine.TARN);
        Measurement tarn = results.get(subject);
        if (tarn != null && engine != subject) {
            double advantage = tarn.advantageOver(result);
            String ratio = format(advantage) + "x";
            if (Double.isFinite(advantage)) {
                text += advantage < 1 && !ratio.equals("1.00x") ? " (**" + ratio + "**)" : " (" + ratio + ")";
            }
        }
        return isOutvoted(result, results.values()) ? text + ", different answer" : text;
    }

    static String format(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%,.0f", value);
    }

    /**
     * Writes a table of colored cells that say how much faster or slower Tarn is than each peer. It omits sizes,
     * cold rates and the individual TPC-H queries.
     */
    void writeChart(String title, Path file) throws IOException {
        Map<String, Map<Engine, Measurement>> lines = new LinkedHashMap<>(workloads);
        lines.entrySet().removeIf(line -> {
            Measurement tarn = line.getValue().get(Engine.TARN);
            return tarn == null
                    || !tarn.unit().matches("ms|.*/s")
                    || line.getKey().startsWith(TPCH_QUERY)
                    || (line.getKey().startsWith(Measurement.COLD)
                            && tarn.unit().endsWith("/s"));
        });
        List<Engine> peers =
                engines.stream().filter(engine -> engine != Engine.TARN).toList();
        Font font = Charts.FONT;
        int width = (Charts.WIDTH - LABEL_WIDTH) / peers.size();
        BufferedImage image =
                new BufferedImage(Charts.WIDTH, (lines.size() + 2) * CELL_HEIGHT, BufferedImage.TYPE_INT_RGB);
        Graphics2D canvas = image.createGraphics();
        canvas.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        canvas.setBackground(Color.WHITE);
        canvas.clearRect(0, 0, image.getWidth(), image.getHeight());
        canvas.setFont(font.deriveFont(Font.BOLD));
        drawCell(canvas, 0, 0, Charts.WIDTH, Color.WHITE, title);
        for (int i = 0; i < peers.size(); i++) {
            drawCell(
                    canvas,
                    1,
                    LABEL_WIDTH + i * width,
                    width,
                    Color.WHITE,
                    "Against " + peers.get(i).label());
        }
        canvas.setFont(font.deriveFont(18f));
        int row = 2;
        for (Map.Entry<String, Map<Engine, Measurement>> line : lines.entrySet()) {
            drawCell(canvas, row, 0, LABEL_WIDTH, Color.WHITE, line.getKey());
            for (int i = 0; i < peers.size(); i++) {
                Measurement tarn = line.getValue().get(Engine.TARN);
                Measurement peer = line.getValue().get(peers.get(i));
                if (tarn != null && peer != null) {
                    double advantage = tarn.advantageOver(peer);
                    double factor = Math.max(advantage, 1 / advantage);
                    String text = String.format(
                            Locale.ROOT,
                            factor < 10 ? "Tarn %s%.1fx %s" : "Tarn %s%,.0fx %s",
                            peer.timedOut() || tarn.timedOut() ? "> " : "",
                            factor,
                            advantage < 1 ? "slower" : "faster");
                    int opacity = (int) Math.min(150, 20 + 65 * Math.log10(factor));
                    Color color = advantage < 1 ? new Color(213, 94, 0, opacity) : new Color(0, 114, 178, opacity);
                    drawCell(canvas, row, LABEL_WIDTH + i * width, width, color, text);
                }
            }
            row++;
        }
        canvas.dispose();
        ImageIO.write(image, "png", file.toFile());
    }

    private static void drawCell(Graphics2D canvas, int row, int x, int width, Color color, String text) {
        canvas.setColor(color);
        canvas.fillRect(x, row * CELL_HEIGHT, width - 3, CELL_HEIGHT - 3);
        canvas.setColor(Color.BLACK);
        canvas.drawString(text, x + 12, row * CELL_HEIGHT + 23);
    }
}
