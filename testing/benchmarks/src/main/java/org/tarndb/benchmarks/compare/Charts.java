package org.tarndb.benchmarks.compare;

import java.awt.Color;
import java.awt.Font;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.XYStyler;

/** The common style of the benchmark charts. */
public final class Charts {
    /** The Okabe-Ito palette, which is distinguishable with color blindness. */
    private static final int[] COLORS = {0x0072B2, 0xD55E00, 0x009E73, 0xCC79A7, 0xE69F00, 0x56B4E9};

    static final int WIDTH = 1400;
    static final Font FONT;

    static {
        System.setProperty("java.awt.headless", "true");
        FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 20);
    }

    private Charts() {}

    /** Creates an empty chart that is 1,400 pixels wide. */
    public static XYChart create(String title, int height) {
        XYChart chart = new XYChart(WIDTH, height);
        chart.setTitle(title);
        XYStyler style = chart.getStyler();
        style.setChartTitleFont(FONT.deriveFont(Font.BOLD, 22f));
        style.setAxisTitleFont(FONT);
        style.setAxisTickLabelsFont(FONT);
        style.setLegendFont(FONT);
        style.setLegendPosition(Styler.LegendPosition.OutsideS);
        style.setLegendBorderColor(Color.WHITE);
        style.setChartBackgroundColor(Color.WHITE);
        style.setChartPadding(16);
        style.setPlotGridLinesVisible(false);
        style.setSeriesColors(Arrays.stream(COLORS).mapToObj(Color::new).toArray(Color[]::new));
        style.setLocale(Locale.ROOT);
        return chart;
    }

    /** Writes a chart as a PNG image. */
    public static void write(XYChart chart, Path file) throws IOException {
        ImageIO.write(BitmapEncoder.getBufferedImage(chart), "png", file.toFile());
    }

    /** Writes charts of equal size one above the other as a PNG image. */
    public static void write(List<XYChart> charts, Path file) throws IOException {
        int height = charts.get(0).getHeight();
        BufferedImage image =
                new BufferedImage(charts.get(0).getWidth(), height * charts.size(), BufferedImage.TYPE_INT_RGB);
        for (int i = 0; i < charts.size(); i++) {
            image.getGraphics().drawImage(BitmapEncoder.getBufferedImage(charts.get(i)), 0, i * height, null);
        }
        ImageIO.write(image, "png", file.toFile());
    }
}
