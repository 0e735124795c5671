package org.tarndb.parser.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tarndb.parser.script.ScriptSplitter;
import org.tarndb.parser.script.ScriptStatement;

/** The sample statements in {@code statements.sql} and {@code trees.txt}. */
public final class Samples {

    private Samples() {}

    public static List<String> statements() {
        return Stream.concat(
                        ScriptSplitter.split(read("statements.sql")).stream().map(ScriptStatement::text),
                        trees().map(block -> block.lines().findFirst().orElseThrow()))
                .toList();
    }

    /** Returns blocks of two lines: a statement and its formatted tree. */
    public static Stream<String> trees() {
        return Arrays.stream(read("trees.txt").strip().split("\n\n"));
    }

    private static String read(String name) {
        try (InputStream in = Samples.class.getResourceAsStream("/org/tarndb/parser/" + name)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
