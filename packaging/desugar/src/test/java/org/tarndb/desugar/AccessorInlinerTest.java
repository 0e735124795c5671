package org.tarndb.desugar;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Builds two modules, with and without the rewrite. The second is compiled against the first. */
class AccessorInlinerTest {
    private static final String LIBRARY = """
            package org.tarndb.library;
            public class Library {
                public record Point(long x, String label) {}
                public record Api(int documented) {}
                public static final class Counter {
                    private int count;
                    private final String text = new String("text");
                    public int count() { return count; }
                    public int next() { return ++count; }
                    public synchronized int locked() { return count; }
                    public Object widened() { return text; }
                    public int ofOther(Counter other) { return other.count; }
                }
                public static class Base extends Root {}
                public static class Root {
                    Root() {}
                    private int size = 1;
                    private int shadowed = 2;
                    public int overridden() { return size; }
                    public final int shadowed() { return shadowed; }
                }
            }
            """;

    private static final String CLIENT = """
            package org.tarndb.client;
            import org.tarndb.library.Library.*;
            public class Client {
                record Local(double own) {}
                public static Object run() {
                    int shadowed = 3;
                    Base base = new Base() { public int overridden() { return shadowed; } };
                    Counter counter = new Counter();
                    Point point = new Point(1L << 40, "p");
                    return java.util.List.of(
                            point.x(), point.label(), new Local(0.5).own(), counter.count(), counter.next(),
                            counter.count(), counter.locked(), counter.widened(), counter.ofOther(new Counter()),
                            base.overridden(), base.shadowed(), new Api(4).documented());
                }
            }
            """;

    @TempDir
    Path root;

    @Test
    void inlinesOnlyAccessorsAndKeepsResults() throws Exception {
        assertEquals(buildAndRun(root.resolve("plain"), false), buildAndRun(root, true));

        ClassNode client = new ClassNode();
        new ClassReader(Files.readAllBytes(root.resolve("Client/org/tarndb/client/Client.class"))).accept(client, 0);
        assertEquals(
                List.of("next", "locked", "widened", "ofOther", "overridden", "shadowed", "documented"),
                client.methods.stream()
                        .flatMap(method -> Stream.of(method.instructions.toArray()))
                        .filter(MethodInsnNode.class::isInstance)
                        .map(MethodInsnNode.class::cast)
                        .filter(call -> call.owner.startsWith("org/tarndb/") && !call.name.equals("<init>"))
                        .map(call -> call.name)
                        .toList());
    }

    private static Object buildAndRun(Path directory, boolean rewrites) throws Exception {
        List<URL> modules = new ArrayList<>();
        for (String name : List.of("Library", "Client")) {
            Path module = compile(directory, name, name.equals("Library") ? LIBRARY : CLIENT);
            if (rewrites) {
                try (URLClassLoader dependencies = new URLClassLoader(modules.toArray(URL[]::new), null)) {
                    Desugarer.run(module, dependencies, type -> type.endsWith("$Api"));
                }
            }
            modules.add(module.toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(modules.toArray(URL[]::new), null)) {
            return loader.loadClass("org.tarndb.client.Client").getMethod("run").invoke(null);
        }
    }

    private static Path compile(Path directory, String name, String source) throws IOException {
        Path module = Files.createDirectories(directory.resolve(name));
        Path file = Files.writeString(directory.resolve(name + ".java"), source);
        String[] arguments = {
            "--release", "17", "-cp", directory.resolve("Library").toString(), "-d", module.toString(), file.toString()
        };
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments));
        return module;
    }
}
