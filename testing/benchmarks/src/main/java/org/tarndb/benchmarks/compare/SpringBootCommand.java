package org.tarndb.benchmarks.compare;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tarndb.cli.support.BaseCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code tarn bench spring-boot} command, which starts the example in new JVMs that differ only in the URL. */
@Command(name = "spring-boot", description = "Measure the start-up time of the Spring Boot example on Tarn and H2.")
public final class SpringBootCommand extends BaseCommand {
    @Option(names = "--class-path", required = true, hidden = true)
    String exampleClassPath = "";

    @Option(names = "--runs", paramLabel = "N", description = "Starts per database (default: 5).")
    int runs = 5;

    @Option(names = "--rows", paramLabel = "N", description = "Rows that the migration inserts (default: 100).")
    int rows = 100;

    @Override
    public Integer call() throws Exception {
        require(runs > 0, "--runs must be positive");
        Path h2 = Path.of(Class.forName("org.h2.Driver")
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        Comparison results = new Comparison();
        for (Engine engine : List.of(Engine.TARN, Engine.H2)) {
            List<Double> seconds = new ArrayList<>();
            for (int i = 0; i < runs; i++) {
                String scheme = engine.name().toLowerCase(Locale.ROOT);
                seconds.add(startMillis(scheme, exampleClassPath + File.pathSeparator + h2) / 1e3);
            }
            results.add(engine, "Median start", "s", Trial.median(seconds));
        }
        console().println("%n%s", results.table());
        new ResultsPage(commandLine()).record(results.table());
        return 0;
    }

    private long startMillis(String engine, String classPath) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        Process shop = Jvm.start(
                List.of(),
                classPath,
                "org.tarndb.examples.shop.ShopApplication",
                "--server.port=0",
                "--shop.online-migration=false",
                "--spring.flyway.placeholders.customers=" + rows,
                "--spring.datasource.url=jdbc:" + engine + ":mem:shop");
        try (BufferedReader log = shop.inputReader()) {
            if (log.lines().noneMatch(line -> line.contains("Started ShopApplication"))) {
                throw new IOException("the example did not start on " + engine);
            }
            return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        } finally {
            shop.destroyForcibly().waitFor();
        }
    }
}
