package org.tarndb.desugar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;

/** Compares HotSpot's own inlining decisions before and after the rewrite. */
class InliningLimitTest {
    private static final Pattern INLINED = Pattern.compile("Calls::(\\w+) \\(\\d+ bytes\\) +inline \\(hot\\)");

    @TempDir
    Path root;

    @Test
    void compilerInlinesOnlySmallMethods() throws Exception {
        assumeTrue(System.getProperty("java.vm.name").contains("Server VM"));
        String name = Calls.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(root.resolve(name).getParent());
        Files.copy(Path.of(Calls.class.getResource("/" + name).toURI()), root.resolve(name));
        assertEquals(Set.of("arithmetic", "forwarder", "lookups", "lookup", "recursion"), inlinedMethods());

        Desugarer.run(root, ClassLoader.getPlatformClassLoader(), type -> false);

        assertEquals(Set.of("forwarder"), inlinedMethods());
    }

    /** Byte Buddy's advice, which monitoring agents apply to JDBC drivers, requires this. */
    @Test
    void frameOfPaddingStartsWithParameters() throws Exception {
        ClassNode node = new ClassNode();
        new ClassReader(Calls.class.getResourceAsStream("InliningLimitTest$Calls.class")).accept(node, 0);

        InliningLimit.apply(node);

        assertEquals(
                List.of(List.of(Opcodes.LONG, Opcodes.INTEGER)),
                node.methods.stream()
                        .filter(method -> method.name.equals("lookups"))
                        .flatMap(method -> Stream.of(method.instructions.toArray()))
                        .filter(FrameNode.class::isInstance)
                        .map(frame -> ((FrameNode) frame).local)
                        .toList());
    }

    private Set<String> inlinedMethods() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xbatch",
                        "-XX:-TieredCompilation",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:CompileCommand=PrintInlining,*::caller",
                        "-XX:InlineSmallCode=100000",
                        "-cp",
                        root.toString(),
                        Calls.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return INLINED.matcher(output).results().map(match -> match.group(1)).collect(Collectors.toSet());
    }

    /** A program with one hot call of each kind. */
    public static final class Calls {
        private static final Map<Long, Long> VALUES = new HashMap<>();

        private Calls() {}

        public static void main(String[] args) {
            for (int i = 0; i < 30_000; i++) {
                caller(i);
            }
        }

        static long caller(long n) {
            return arithmetic(n) + forwarder(n) + recursion(n % 3);
        }

        static long arithmetic(long n) {
            if (n < 0) {
                throw new IllegalArgumentException("value " + n + " is negative");
            }
            return Math.max(n * 31, 7) + Math.min(n * 17, 9) + Math.abs(n - 5);
        }

        static long forwarder(long n) {
            return lookups(n);
        }

        static long lookups(long n) {
            return lookup(n + 2) * 3 + lookup(n + 4) * 5 + lookup(n + 6) * 7;
        }

        static long lookup(long n) {
            return VALUES.getOrDefault(n, 0L);
        }

        static long recursion(long n) {
            return n <= 0 ? 1 : recursion(n - 1) * 31 + n * 17 + n / 3 + n % 7;
        }
    }
}
