package org.tarndb.benchmarks.soak;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.tarndb.benchmarks.compare.Jvm;
import org.tarndb.benchmarks.compare.ResultsPage;
import org.tarndb.cli.support.BaseCommand;
import org.tarndb.cli.support.TemporaryDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code tarn bench soak} command. */
@Command(name = "soak", description = "Check that a long run with kills loses no data and leaks no resources.")
public final class SoakCommand extends BaseCommand {
    private static final List<String> JVM_OPTIONS = List.of("-Xmx256m");

    @Option(names = "--minutes", paramLabel = "N", description = "Duration of the run (default: 60).")
    double minutes = 60;

    @Option(names = "--kills", paramLabel = "N", description = "Kills, of which the last ends the run (default: 21).")
    int kills = 21; // One for each maintenance step.

    @Option(names = "--seed", paramLabel = "N", description = "Seed of the kills and the transaction mix (default: 1).")
    long seed = 1;

    @Option(names = "--rows", paramLabel = "N", description = "Rows in the largest table (default: 50000).")
    int rows = 50_000;

    @Option(names = "--rate", paramLabel = "N", description = "Synced commits per second (default: 100).")
    int rate = 100;

    @Option(
            names = "--cycle",
            paramLabel = "SECONDS",
            description = "Length of a maintenance cycle; 0 for no pauses (default: 30).")
    int cycleSeconds = 30;

    @Option(names = "--properties", paramLabel = "TEXT", description = "Connection properties, such as sync=off.")
    String properties = "";

    @Option(names = "--plot", paramLabel = "FILE", description = "Plot the samples as a PNG image.")
    @Nullable
    Path plot;

    @Option(names = "--csv", paramLabel = "FILE", description = "Write the samples as CSV.")
    @Nullable
    Path csv;

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        require(minutes > 0 && kills > 0 && rate > 0, "--minutes, --kills and --rate must be positive");
        require(rows >= 100, "--rows must be at least 100");
        require(cycleSeconds >= 0 && cycleSeconds <= 600, "--cycle must be between 0 and 600");
        requireOutputFile("--plot", plot);
        requireOutputFile("--csv", csv);
        TemporaryDirectory directory = TemporaryDirectory.create();
        console().println("Working in %s, which is kept if the test fails", directory.path());
        Bank bank = new Bank(Files.createDirectory(directory.path().resolve("bank")), rows);
        bank.create();
        Timeline timeline = new Timeline();
        Supervisor supervisor = new Supervisor(bank, timeline, console());
        SplittableRandom random = new SplittableRandom(seed);
        try {
            for (int life = 0; life < kills; life++) {
                Process worker = Jvm.start(
                        JVM_OPTIONS,
                        Jvm.CLASS_PATH,
                        Worker.class,
                        bank.directory(),
                        rows,
                        properties.isEmpty() ? "" : ";" + properties,
                        rate,
                        cycleSeconds,
                        random.nextLong());
                supervisor.follow(worker, killMinute(life, random), seed + life, random);
                supervisor.verify();
            }
        } finally {
            if (csv != null) {
                timeline.writeCsv(csv);
            }
            if (plot != null) {
                String title =
                        rate + " commits per second with online changes, backups and publications in a 256 MB heap";
                timeline.plot(title, supervisor.minute(), plot);
            }
        }
        console().println("%n%s", supervisor.totals());
        if (!timeline.judge(kills / 2, console())) {
            return 1;
        }
        new ResultsPage(commandLine()).record(supervisor.totals());
        directory.close();
        return 0;
    }

    /** Returns the end of a life. A kill hides leaks in the process, so the middle life takes half of the run. */
    private double killMinute(int life, SplittableRandom random) {
        if (life == kills - 1) {
            return minutes;
        }
        double shortLife = minutes / 2 / (kills - 1);
        double end = life < kills / 2 ? (life + 1) * shortLife : life * shortLife + minutes / 2;
        return end + random.nextDouble(-0.3, 0.3) * shortLife;
    }
}
