package org.tarndb.desugar;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PROTECTED;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.IRETURN;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A rewriter that replaces calls of accessors with reads of their fields, because calls are slow in the interpreter. An
 * accessor is a method that only returns a field and cannot be overridden. It cannot throw, so stack traces stay the
 * same.
 */
final class AccessorInliner {
    private AccessorInliner() {}

    /**
     * Opens the fields of a class's accessors to its package, and returns whether the class has changed. The field of a
     * public accessor becomes public, unless the class belongs to the API or other packages can extend it. A public field
     * could shadow an outer variable in a subclass that is compiled later.
     */
    static boolean openFields(ClassNode owner, Collection<ClassNode> module, boolean isApi) {
        int widest = isApi || isExtensible(owner, module) ? 0 : ACC_PUBLIC;
        boolean changed = false;
        for (MethodNode method : owner.methods) {
            FieldNode field = returnedField(owner, method);
            if (field != null && (field.access & ACC_PRIVATE) != 0) {
                field.access = (field.access & ~ACC_PRIVATE) | (method.access & widest);
                changed = true;
            }
        }
        return changed;
    }

    private static boolean isExtensible(ClassNode owner, Collection<ClassNode> module) {
        if ((owner.access & ACC_FINAL) != 0) {
            return false;
        }
        return owner.methods.stream()
                        .anyMatch(method ->
                                method.name.equals("<init>") && (method.access & (ACC_PUBLIC | ACC_PROTECTED)) != 0)
                || module.stream().anyMatch(other -> owner.name.equals(other.superName) && isExtensible(other, module));
    }

    /** Replaces the calls whose fields are visible to the caller, and returns whether the caller has changed. */
    static boolean inline(ClassNode caller, Function<String, @Nullable ClassNode> classes) {
        boolean changed = false;
        for (MethodNode method : caller.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction instanceof MethodInsnNode call && call.getOpcode() == INVOKEVIRTUAL) {
                    ClassNode owner = classes.apply(call.owner);
                    FieldNode field = owner == null ? null : returnedField(owner, call);
                    if (field != null && isVisible(field, call.owner, caller.name)) {
                        method.instructions.set(call, new FieldInsnNode(GETFIELD, call.owner, field.name, field.desc));
                        changed = true;
                    }
                }
            }
        }
        return changed;
    }

    private static boolean isVisible(FieldNode field, String owner, String caller) {
        return (field.access & ACC_PUBLIC) != 0
                || ((field.access & ACC_PRIVATE) == 0 && packageOf(owner).equals(packageOf(caller)));
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    private static @Nullable FieldNode returnedField(ClassNode owner, MethodInsnNode call) {
        for (MethodNode method : owner.methods) {
            if (method.name.equals(call.name) && method.desc.equals(call.desc)) {
                return returnedField(owner, method);
            }
        }
        return null;
    }

    /** Returns the field of an accessor, or null for any other method. */
    private static @Nullable FieldNode returnedField(ClassNode owner, MethodNode method) {
        if (((owner.access | method.access) & ACC_FINAL) == 0
                || (method.access & (ACC_STATIC | ACC_SYNCHRONIZED)) != 0) {
            return null;
        }
        List<AbstractInsnNode> code = Stream.of(method.instructions.toArray())
                .filter(instruction -> instruction.getOpcode() >= 0)
                .toList();
        if (code.size() == 3
                && code.get(0).getOpcode() == ALOAD
                && code.get(1) instanceof FieldInsnNode read
                && read.getOpcode() == GETFIELD
                && read.owner.equals(owner.name)
                && method.desc.equals("()" + read.desc)
                && code.get(2).getOpcode() == Type.getType(read.desc).getOpcode(IRETURN)) {
            return owner.fields.stream()
                    .filter(field -> field.name.equals(read.name))
                    .findAny()
                    .orElse(null);
        }
        return null;
    }
}
