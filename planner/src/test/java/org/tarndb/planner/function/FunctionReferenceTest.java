package org.tarndb.planner.function;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tarndb.planner.function.Declarations.Declaration;
import org.tarndb.planner.function.builtin.BuiltinFunctions;

/** Generates the function reference and the index of the libraries. Run it with {@code -Drecord=true} to update them. */
class FunctionReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/functions.md");
    private static final Path INDEX = Path.of("src/main/resources/org/tarndb/planner/function/builtin/libraries.txt");
    private static final String MARKER = "<!-- The rest of this page is generated from the function registry. -->\n";
    private static final int WIDTH = 120;
    private static final Map<String, String> HEADINGS = Map.ofEntries(
            Map.entry("BitStringFunctions", "Bit strings"),
            Map.entry("NetworkFunctions", "Network addresses"),
            Map.entry("MoneyFunctions", "Money"),
            Map.entry("TransactionFunctions", "Transaction IDs and snapshots"),
            Map.entry("UndoFunctions", "Undoing migrations"),
            Map.entry("PointFunctions", "Points"),
            Map.entry("RangeFunctions", "Ranges and multiranges"),
            Map.entry("CoreOperators", "Comparison and arithmetic"),
            Map.entry("AggregateFunctions", "Aggregate and window functions"),
            Map.entry("SystemFunctions", "Conditionals, clock and session"),
            Map.entry("ReplicationFunctions", "Change streams"),
            Map.entry("ClusterFunctions", "Cluster administration"),
            Map.entry("ConnectionFunctions", "Connections"),
            Map.entry("CatalogFunctions", "Sequences and schemas"),
            Map.entry("TextFunctions", "Strings"),
            Map.entry("PatternFunctions", "Pattern matching"),
            Map.entry("MathFunctions", "Mathematics"),
            Map.entry("DateTimeFunctions", "Dates and times"),
            Map.entry("FormattingFunctions", "Formatting"),
            Map.entry("BinaryFunctions", "Binary strings and hashes"),
            Map.entry("ArrayFunctions", "Arrays"),
            Map.entry("JsonFunctions", "JSON"),
            Map.entry("JsonPathFunctions", "JSON paths"),
            Map.entry("TextSearchOperators", "Text search values"),
            Map.entry("TextSearchFunctions", "Text search parsing"),
            Map.entry("EnumFunctions", "Enums"),
            Map.entry("SeriesFunctions", "Series"),
            Map.entry("ObjectFunctions", "Catalog objects"),
            Map.entry("InformationFunctions", "Types, indexes and transaction numbers"),
            Map.entry("PrivilegeFunctions", "Privileges"),
            Map.entry("LargeObjectFunctions", "Large objects"),
            Map.entry("AdvisoryLockFunctions", "Advisory locks"));

    @Test
    void referenceIsCurrent() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(MARKER))).append(MARKER);
        for (FunctionLibrary library : BuiltinFunctions.LIBRARIES) {
            expected.append("\n## ")
                    .append(Objects.requireNonNull(HEADINGS.get(className(library)), "missing heading"))
                    .append("\n\n");
            Declarations.of(library).stream()
                    .filter(declaration -> !Signature.isInternal(declaration.signature))
                    .forEach(declaration -> expected.append(entry(declaration)));
        }
        if (Boolean.getBoolean("record")) {
            Files.writeString(PAGE, expected);
        }
        assertTrue(
                Files.readString(PAGE).contentEquals(expected),
                "functions.md is outdated; run this test with -Drecord=true");
    }

    @Test
    void indexListsTheNamesOfEachLibrary() throws IOException {
        StringBuilder expected = new StringBuilder();
        for (FunctionLibrary library : BuiltinFunctions.LIBRARIES) {
            expected.append(className(library)).append('\n');
            Declarations.of(library).stream()
                    .flatMap(declaration -> Signature.parseAll(declaration.signature, null, null).stream())
                    .map(Signature::name)
                    .distinct()
                    .sorted()
                    .forEach(name -> expected.append("  ").append(name).append('\n'));
        }
        if (Boolean.getBoolean("record")) {
            Files.writeString(INDEX, expected);
        }
        assertTrue(
                Files.readString(INDEX).contentEquals(expected),
                "libraries.txt is outdated; run this test with -Drecord=true");
    }

    private static String className(FunctionLibrary library) {
        return ((FunctionRegistry.IndexedLibrary) library).className();
    }

    private static String entry(Declaration declaration) {
        String signatures = Stream.of(declaration.signature.split(";", -1))
                .map(signature -> "`" + signature.strip() + "`")
                .collect(Collectors.joining(", "));
        String volatility = switch (declaration.volatility) {
            case IMMUTABLE -> "";
            case STABLE -> " *Stable.*";
            case VOLATILE -> " *Volatile.*";
        };
        return wrap("- " + signatures + ": " + declaration.description + volatility);
    }

    private static String wrap(String line) {
        int end = line.lastIndexOf(' ', WIDTH);
        return line.length() <= WIDTH ? line + "\n" : line.substring(0, end) + "\n" + wrap(" " + line.substring(end));
    }
}
