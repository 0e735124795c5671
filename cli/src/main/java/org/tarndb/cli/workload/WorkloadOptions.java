package org.tarndb.cli.workload;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.tarndb.cli.support.BaseCommand;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The command-line options that the demo and the benchmark driver share. */
public final class WorkloadOptions {
    private static final double DEFAULT_DUPLICATE_FRACTION = 0.03;

    @Option(
            names = "--scale",
            paramLabel = "FACTOR",
            description = "TPC-H scale factor (default: 0.1, or 150,000 rows).")
    public double scale = 0.1;

    @Option(names = "--writers", paramLabel = "N", description = "Number of writer threads (default: 2).")
    public int writers = 2;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Writes per second per writer, or 0 for no limit (default: 300).")
    public int rate = 300;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Time to measure before and after each build (default: 2).")
    public double seconds = 2;

    @Option(
            names = "--duplicates",
            paramLabel = "FRACTION",
            converter = FractionConverter.class,
            description = {
                "Fraction of writes that insert a duplicate key, such as 5%% or 0.05 (default: 3%%).",
                "Also adds a unique index build that must fail on committed duplicates."
            })
    public @Nullable Double duplicates;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the results to a JSON file.")
    public @Nullable Path json;

    /** Throws a usage error for the command if an option is out of range. */
    public void validate(BaseCommand command) {
        command.require(scale >= 0.001 && scale <= 100, "--scale must be between 0.001 and 100");
        command.require(writers >= 0 && writers <= 64, "--writers must be between 0 and 64");
        command.require(rate >= 0 && rate <= 1_000_000, "--rate must be between 0 and 1000000");
        command.require(seconds >= 0 && seconds <= 3600, "--seconds must be between 0 and 3600");
        command.require(
                duplicateFraction() >= 0 && duplicateFraction() <= 0.9, "--duplicates must be between 0% and 90%");
        command.requireOutputFile("--json", json);
    }

    public double duplicateFraction() {
        return duplicates == null ? DEFAULT_DUPLICATE_FRACTION : duplicates;
    }

    boolean includesFailingBuild() {
        return writers > 0 && duplicates != null && duplicates > 0;
    }

    /** Describes the writers, for example "2 writers at 300 writes/s each". */
    public String describeWriters() {
        return writers
                + (writers == 1 ? " writer at " : " writers at ")
                + (rate == 0 ? "full speed" : rate + " writes/s each");
    }

    /** A converter that accepts both {@code 5%} and {@code 0.05}. */
    public static final class FractionConverter implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            if (!text.matches("\\d*\\.?\\d+%?")) {
                throw new TypeConversionException("'" + text + "' is not a fraction such as 5% or 0.05");
            }
            return text.endsWith("%") ? Double.parseDouble(text.replace("%", "")) / 100 : Double.parseDouble(text);
        }
    }
}
