package org.tarndb.desugar;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A limit on the size of HotSpot's compilation units.
 *
 * <p>The optimizing compiler, C2, inlines a frequently called method of up to 325 bytes, however much that method
 * inlines in turn. One unit can then occupy the compiler for half a second, while hundreds of other methods wait in slow
 * code. This class applies the limit to a method together with its callees. A library has no annotation or flag for
 * that, so a method that exceeds the limit is padded with unreachable code.
 */
final class InliningLimit {
    /** The default of {@code -XX:FreqInlineSize}. */
    private static final int MAX_INLINED_BYTES = 325;

    /** The default of {@code -XX:C1MaxInlineSize}. Padding a smaller method would slow down C1's code too. */
    private static final int SMALL_METHOD_BYTES = 35;

    /** The assumed size of a method of Tarn that is abstract, inherited or in another module. Most are accessors. */
    private static final int UNKNOWN_METHOD_BYTES = 15;

    /** The assumed size of a library's method, such as {@code HashMap.get}, with its callees. */
    private static final int LIBRARY_METHOD_BYTES = 120;

    private static final int WIDE_IINC_BYTES = 6;

    private record Member(ClassNode owner, MethodNode method) {}

    private final Map<String, Member> members = new HashMap<>();
    private final Map<MethodNode, Integer> inlinedBytes = new HashMap<>();
    private final Consumer<ClassNode> onChange;

    private InliningLimit(Consumer<ClassNode> onChange) {
        this.onChange = onChange;
    }

    /** Pads the methods of one module, and reports the classes that have changed. */
    static void apply(List<ClassNode> classes, Consumer<ClassNode> onChange) {
        InliningLimit limit = new InliningLimit(onChange);
        for (ClassNode owner : classes) {
            for (MethodNode method : owner.methods) {
                if (method.instructions.size() > 0) {
                    limit.members.put(owner.name + '.' + method.name + method.desc, new Member(owner, method));
                }
            }
        }
        for (ClassNode owner : classes) {
            owner.methods.forEach(method -> limit.visit(owner, method));
        }
    }

    /** Pads a method and its callees as needed. Returns the bytes that a call of it adds to a compilation unit. */
    private int visit(ClassNode owner, MethodNode method) {
        // The provisional value makes every recursion exceed the limit.
        Integer known = inlinedBytes.putIfAbsent(method, MAX_INLINED_BYTES);
        if (known != null) {
            return known;
        }
        CodeSizeEvaluator evaluator = new CodeSizeEvaluator(null);
        method.instructions.accept(evaluator);
        int ownBytes = evaluator.getMinSize();
        int bytes = ownBytes;
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && !isNegligible(call)) {
                Member callee = members.get(call.owner + '.' + call.name + call.desc);
                bytes += callee != null
                        ? visit(callee.owner, callee.method)
                        : call.owner.startsWith("org/tarndb/") ? UNKNOWN_METHOD_BYTES : LIBRARY_METHOD_BYTES;
            }
        }
        if (bytes > MAX_INLINED_BYTES && ownBytes > SMALL_METHOD_BYTES) {
            bytes = 0;
            if (ownBytes <= MAX_INLINED_BYTES && !method.name.equals("<clinit>")) {
                pad(owner, method, MAX_INLINED_BYTES - ownBytes);
                onChange.accept(owner);
            }
        }
        inlinedBytes.put(method, bytes);
        return bytes;
    }

    /**
     * Returns whether a call probably adds little. The methods of {@code java.lang} are mostly intrinsics or build error
     * messages, and C2 omits code that has never run.
     */
    private static boolean isNegligible(MethodInsnNode call) {
        return call.owner.startsWith("java/lang/")
                || call.owner.endsWith("Exception")
                || Type.getReturnType(call.desc).getClassName().endsWith("Exception");
    }

    /** Appends more than the given number of bytes. Wide instructions reduce the number to verify. */
    private static void pad(ClassNode owner, MethodNode method, int bytes) {
        // Agents that use Byte Buddy reject a frame that does not start with the parameters.
        List<Object> locals = new ArrayList<>();
        if ((method.access & Opcodes.ACC_STATIC) == 0) {
            locals.add(owner.name);
        }
        int slot = locals.size();
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            locals.add(frameType(parameter));
            slot += parameter.getSize();
        }
        locals.add(Opcodes.INTEGER);
        method.visitLabel(new Label());
        method.visitFrame(Opcodes.F_FULL, locals.size(), locals.toArray(), 1, new Object[] {Opcodes.NULL});
        for (int added = 0; added < bytes; added += WIDE_IINC_BYTES) {
            method.visitIincInsn(slot, Short.MAX_VALUE);
        }
        method.visitInsn(Opcodes.ATHROW);
    }

    private static Object frameType(Type type) {
        return switch (type.getSort()) {
            case Type.OBJECT, Type.ARRAY -> type.getInternalName();
            case Type.LONG -> Opcodes.LONG;
            case Type.FLOAT -> Opcodes.FLOAT;
            case Type.DOUBLE -> Opcodes.DOUBLE;
            default -> Opcodes.INTEGER;
        };
    }
}
