package org.tarndb.desugar;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A rewriter that replaces the {@code invokedynamic} instructions of lambdas, and of the {@code equals} and {@code
 * hashCode} methods of records, with ordinary bytecode. Lambdas that need bridge methods or further interfaces,
 * such as {@code Serializable}, are not rewritten.
 */
final class Desugarer {
    private static final String LAMBDA = "$$Lambda";
    private static final String SUFFIX = ".class";

    /** Sharing a class saves space and loading time. The limit keeps its method small enough for the JIT to inline. */
    private static final int LAMBDAS_PER_CLASS = 8;

    private final Path root;
    private final Map<String, ClassNode> classes = new HashMap<>();
    private final Set<ClassNode> changed = new LinkedHashSet<>();

    private Desugarer(Path root) {
        this.root = root;
    }

    /** Rewrites the classes in a directory. A second run changes nothing. */
    static void run(Path root) throws IOException {
        new Desugarer(root).run();
    }

    private void run() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
        List<ClassNode> nodes = new ArrayList<>();
        for (Path file : files) {
            ClassNode node = parse(Files.readAllBytes(file));
            classes.put(node.name, node);
            nodes.add(node);
        }
        // Maven recompiles a class without deleting what an earlier run has generated for it.
        for (ClassNode node : nodes) {
            if (node.name.contains(LAMBDA) && !isNestMember(node)) {
                Files.delete(root.resolve(node.name + SUFFIX));
            }
        }
        nodes.removeIf(node -> node.name.contains(LAMBDA));
        nodes.forEach(this::rewrite);
        // In this order, no class refers to a missing one, so the next run completes an interrupted run.
        List<ClassNode> ordered = new ArrayList<>(changed);
        ordered.sort(
                Comparator.comparingInt(node -> node.name.contains(LAMBDA) ? 0 : node.nestHostClass == null ? 1 : 2));
        for (ClassNode node : ordered) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            node.accept(writer);
            Path temporary = Files.write(root.resolve(node.name + ".tmp"), writer.toByteArray());
            Files.move(temporary, root.resolve(node.name + SUFFIX), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static ClassNode parse(byte[] file) {
        ClassNode node = new ClassNode();
        new ClassReader(file).accept(node, 0);
        return node;
    }

    private boolean isNestMember(ClassNode node) {
        ClassNode host = classes.get(node.nestHostClass);
        return host != null && host.nestMembers != null && host.nestMembers.contains(node.name);
    }

    private void rewrite(ClassNode owner) {
        List<LambdaClass> lambdas = new ArrayList<>();
        for (MethodNode method : owner.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (!(instruction instanceof InvokeDynamicInsnNode site)) {
                    continue;
                }
                if (site.bsm.getName().equals("metafactory")) {
                    method.instructions.insert(
                            site, classFor(site, owner, lambdas).add(site));
                    method.instructions.remove(site);
                    changed.add(owner);
                } else if (site.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
                        && !site.name.equals("toString")) {
                    RecordMethods.rewrite(owner, method);
                    changed.add(owner);
                }
            }
        }
        for (LambdaClass lambda : lambdas) {
            // A member of the nest may call private methods.
            ClassNode host =
                    owner.nestHostClass == null ? owner : Objects.requireNonNull(classes.get(owner.nestHostClass));
            ClassNode generated = lambda.generate(host);
            if (!isNestMember(generated)) {
                host.visitNestMember(generated.name);
            }
            changed.add(host);
            changed.add(generated);
        }
    }

    /**
     * Returns the class for a lambda. Two owners never share a class. Otherwise, one thread could initialize that class
     * while another initializes an interface with a constant lambda, and each would wait for the other.
     */
    private static LambdaClass classFor(InvokeDynamicInsnNode site, ClassNode owner, List<LambdaClass> lambdas) {
        Type implemented = Type.getReturnType(site.desc);
        List<Type> captured = Stream.of(Type.getArgumentTypes(site.desc))
                .map(type -> Bytecode.isPrimitive(type) ? type : Bytecode.OBJECT)
                .toList();
        for (LambdaClass lambda : lambdas) {
            if (lambda.implemented().equals(implemented)
                    && lambda.captured().equals(captured)
                    && lambda.sites().size() < LAMBDAS_PER_CLASS) {
                return lambda;
            }
        }
        Type type = Type.getObjectType(owner.name + LAMBDA + lambdas.size());
        lambdas.add(new LambdaClass(type, implemented, captured, new ArrayList<>()));
        return lambdas.get(lambdas.size() - 1);
    }
}
