package org.tarndb.storage.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Handle;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Label;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Type;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bytecode analysis that finds waits during which a virtual thread keeps its carrier thread on JDK 21: those inside a
 * monitor, a class initializer, or a callback of a concurrent map or cache. If all carriers are held in this way, the
 * thread that would end the wait never runs.
 *
 * <p>The call graph includes all overriding methods. A lambda counts as called by the method that creates it, unless
 * the method that receives it only stores it. Stored lambdas and the code of libraries are not followed. Reading and
 * writing files is not a wait, because it needs no other thread. Neither is retrying a file operation for a limited
 * time.
 */
public final class PinnedWaits {
    private static final Pattern WAIT = Pattern.compile(String.join(
            "|",
            "java/util/concurrent/locks/.*\\.(lock|lockInterruptibly|park|await).*",
            "java/util/concurrent/\\w*(Future|Latch|Semaphore|Barrier|BlockingQueue|Service)"
                    + "\\.(get\\(|join|await|acquire|take|put|invokeAll).*",
            "java/lang/(Thread\\.(sleep|join)|Object\\.wait|Process\\.waitFor|System\\$Logger\\.log).*",
            "java/io/Print(Stream|Writer)\\.(print|flush).*",
            "java/sql/(DriverManager\\.getConnection|Driver\\.connect|Connection\\.|\\w*Statement\\.execute).*",
            "java/net/(Server)?Socket\\.(accept|connect).*",
            "com/(github/benmanes/caffeine|google/common)/cache/\\w*Cache\\.(get|put|invalidate|cleanUp).*"));
    private static final Pattern MAP_CALLBACK = Pattern.compile("java/util/.*Map\\.(compute|merge).*");
    private static final Pattern CACHE_CALLBACK =
            Pattern.compile("com/(github/benmanes/caffeine|google/common/cache)/.*\\.(get|build)\\(.*");
    private static final Pattern STORES_LAMBDA = Pattern.compile(".*\\.(<init>|execute|submit|add|put|set|of)\\(.*");

    /** Part of the names of the classes that the build generates for lambdas. See {@code packaging/desugar}. */
    private static final String GENERATED = "$$Lambda";

    /** A lambda, and the method that it is passed to. */
    private record Lambda(String id, String creator, String receiver, boolean pinned) {}

    private final List<Lambda> lambdas = new ArrayList<>();
    /** The interface method that each lambda implements, by ID. */
    private final Map<String, String> implemented = new HashMap<>();
    /** The body or referenced method of each lambda, and any conversions, by ID. */
    private final Map<String, Set<String>> bodies = new HashMap<>();

    private final Set<String> concurrentMapUsers = new HashSet<>();

    /** The methods that each method may call. Methods are named {@code owner.name(descriptor)}. */
    private final Map<String, Set<String>> calls = new HashMap<>();
    /** The calls during which each method is pinned. */
    private final Map<String, Set<String>> pinnedCalls = new HashMap<>();

    private final Map<String, List<String>> supertypes = new HashMap<>();
    private final Map<String, List<String>> subtypes = new HashMap<>();

    private PinnedWaits() {}

    /** Asserts that no method in a package can wait while pinned, except for the given {@code Class.method} names. */
    public static void assertNone(String root, String... exempt) throws IOException {
        PinnedWaits analysis = new PinnedWaits();
        for (URL url : Collections.list(PinnedWaits.class.getClassLoader().getResources("org/tarndb"))) {
            if (!url.toString().matches(".*(/test-classes/|-tests\\.jar!).*")) {
                URI uri = URI.create(url.toString());
                try (FileSystem jar =
                        url.getProtocol().equals("jar") ? FileSystems.newFileSystem(uri, Map.of()) : null) {
                    analysis.scan(Path.of(uri));
                }
            }
        }
        assertTrue(analysis.calls.keySet().stream().anyMatch(method -> method.startsWith(root.replace('.', '/'))));
        // This sleep is bounded and waits for no other thread, so it cannot deadlock.
        analysis.calls.forEach((method, targets) -> {
            if (simpleName(method).equals("LocalFileSystem.retryWhileInUse")) {
                targets.removeIf(target -> target.startsWith("java/lang/Thread.sleep"));
            }
        });
        analysis.lambdas.forEach(analysis::link);
        Set<String> chains = new TreeSet<>();
        analysis.pinnedCalls.forEach((method, targets) -> {
            if (method.startsWith(root.replace('.', '/')) && !List.of(exempt).contains(simpleName(method))) {
                analysis.search(method, targets, chains);
            }
        });
        assertEquals("", String.join("\n", chains), "Move the wait, or replace the monitor with a ReentrantLock");
    }

    private void scan(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                new ClassReader(Files.readAllBytes(file)).accept(new TypeScanner(), ClassReader.SKIP_FRAMES);
            }
        }
    }

    private void link(Lambda lambda) {
        String receiver = lambda.receiver;
        String method = Objects.requireNonNull(implemented.get(lambda.id), lambda.id);
        boolean called = receiver.startsWith("org/tarndb/")
                ? mayCall(receiver, method, 3)
                : !STORES_LAMBDA.matcher(receiver).matches();
        if (!called) {
            return;
        }
        calls.computeIfAbsent(lambda.creator, unused -> new HashSet<>()).addAll(bodies.get(lambda.id));
        if (lambda.pinned
                || CACHE_CALLBACK.matcher(receiver).matches()
                || (MAP_CALLBACK.matcher(receiver).matches() && concurrentMapUsers.contains(owner(lambda.creator)))
                || pinnedCalls.getOrDefault(receiver, Set.of()).contains(method)) {
            pinnedCalls
                    .computeIfAbsent(lambda.creator, unused -> new TreeSet<>())
                    .addAll(bodies.get(lambda.id));
        }
    }

    private boolean mayCall(String method, String target, int depth) {
        return method.equals(target)
                || (depth > 0 && callees(method).stream().anyMatch(next -> mayCall(next, target, depth - 1)));
    }

    private static String owner(String method) {
        return method.substring(0, method.indexOf('.'));
    }

    private void search(String method, Set<String> targets, Set<String> chains) {
        Map<String, String> callers = new HashMap<>();
        Deque<String> queue = new ArrayDeque<>(targets);
        targets.forEach(target -> callers.put(target, ""));
        while (!queue.isEmpty()) {
            String called = queue.remove();
            if (WAIT.matcher(called).matches()) {
                String chain = "";
                for (String link = called; !link.isEmpty(); link = callers.getOrDefault(link, "")) {
                    chain = " > " + simpleName(link) + chain;
                }
                chains.add(simpleName(method) + chain);
                return;
            }
            for (String next : callees(called)) {
                if (callers.putIfAbsent(next, called) == null) {
                    queue.add(next);
                }
            }
        }
    }

    private static String simpleName(String method) {
        return method.replaceAll("\\(.*", "").replaceAll(".*/", "");
    }

    /** Returns the calls of every body that a call may reach: the declared or inherited one, and its overrides. */
    private Set<String> callees(String method) {
        String owner = owner(method);
        String signature = method.substring(owner.length());
        Set<String> found = new TreeSet<>(calls.getOrDefault(method, Set.of()));
        if (!calls.containsKey(method)) {
            related(owner, supertypes).forEach(type -> found.addAll(calls.getOrDefault(type + signature, Set.of())));
        }
        if (supertypes.containsKey(owner) && !signature.startsWith(".<")) {
            related(owner, subtypes).stream()
                    .map(type -> type + signature)
                    .filter(calls::containsKey)
                    .forEach(found::add);
        }
        return found;
    }

    private static List<String> related(String type, Map<String, List<String>> edges) {
        List<String> types = new ArrayList<>(edges.getOrDefault(type, List.of()));
        for (int i = 0; i < types.size(); i++) {
            types.addAll(edges.getOrDefault(types.get(i), List.of()));
        }
        return types;
    }

    private final class TypeScanner extends ClassVisitor {
        private String type = "";
        private String lambdaInterface = "";

        TypeScanner() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            type = name;
            if (name.contains(GENERATED)) {
                lambdaInterface = interfaces[0];
                return;
            }
            List<String> parents = new ArrayList<>(List.of(interfaces));
            parents.add(parent);
            supertypes.put(name, parents);
            parents.forEach(other ->
                    subtypes.computeIfAbsent(other, unused -> new ArrayList<>()).add(name));
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            if (type.contains(GENERATED)) {
                return access == Opcodes.ACC_PUBLIC
                        ? new BodyScanner(type, lambdaInterface + "." + name + descriptor)
                        : null;
            }
            return new MethodScanner(
                    type + "." + name + descriptor,
                    (access & Opcodes.ACC_SYNCHRONIZED) != 0 || name.equals("<clinit>"));
        }
    }

    /** Records the lambdas of a generated class. Each one is a case of its method. */
    private final class BodyScanner extends MethodVisitor {
        private final String type;
        private final String method;
        private int index;

        BodyScanner(String type, String method) {
            super(Opcodes.ASM9);
            this.type = type;
            this.method = method;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String id = type + ".LAMBDA" + index;
            implemented.put(id, method);
            bodies.computeIfAbsent(id, unused -> new HashSet<>()).add(owner + "." + name + descriptor);
        }

        @Override
        public void visitInsn(int opcode) {
            index += opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN ? 1 : 0;
        }
    }

    private final class MethodScanner extends MethodVisitor {
        private final Set<String> all = new HashSet<>();
        private final Set<String> pinned = new TreeSet<>();
        private final String method;
        private final boolean alwaysPinned;
        /** The IDs of the lambdas that the next call is assumed to receive. */
        private final Set<String> created = new HashSet<>();
        /** The handlers of {@code finally} and {@code synchronized} blocks, by the start of the covered code. */
        private final Map<Label, Label> handlers = new HashMap<>();
        /** The handlers that release the monitors that are held. The compiler places each at the end of its block. */
        private final Set<Label> monitors = new HashSet<>();

        private boolean entering;
        /** The last small constant, which selects the lambda in a call of a generated class. */
        private int constant;

        MethodScanner(String method, boolean alwaysPinned) {
            super(Opcodes.ASM9);
            this.method = method;
            this.alwaysPinned = alwaysPinned;
            calls.put(method, all);
            pinnedCalls.put(method, pinned);
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String exception) {
            if (exception == null) {
                handlers.put(start, handler); // Outer blocks are listed last.
            }
        }

        @Override
        public void visitInsn(int opcode) {
            entering = opcode == Opcodes.MONITORENTER;
        }

        @Override
        public void visitLabel(Label label) {
            monitors.remove(label);
            if (entering) {
                monitors.add(handlers.get(label));
                entering = false;
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().endsWith("LambdaMetafactory") && arguments[1] instanceof Handle body) {
                String id = String.valueOf(implemented.size());
                bodies.put(id, Set.of(body.getOwner() + "." + body.getName() + body.getDesc()));
                implemented.put(id, Type.getReturnType(descriptor).getInternalName() + "." + name + arguments[0]);
                created.add(id);
            }
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            constant = operand;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
                created.clear();
            } else if (owner.contains(GENERATED)) {
                created.add(owner + "." + name);
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.contains(GENERATED)) {
                created.add(owner + ".LAMBDA" + constant);
                return;
            }
            String target = owner + "." + name + descriptor;
            boolean isPinned = alwaysPinned || !monitors.isEmpty();
            created.forEach(id -> lambdas.add(new Lambda(id, method, target, isPinned)));
            created.clear();
            all.add(target);
            if (isPinned) {
                pinned.add(target);
            }
            if (owner.startsWith("java/util/concurrent/Concurrent") || name.equals("asMap")) {
                concurrentMapUsers.add(owner(method));
            }
        }
    }
}
