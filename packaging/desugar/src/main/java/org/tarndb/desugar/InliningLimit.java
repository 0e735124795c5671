package org.tarndb.desugar;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * A limit on the size of HotSpot's compilation units.
 *
 * <p>The optimizing compiler, C2, inlines a frequently called method of up to 325 bytes, however much that method
 * inlines in turn. One unit can then occupy the compiler for half a second, while hundreds of other methods wait in slow
 * code. A library has no annotation or flag to prevent that, so this class pads all but the smallest methods with
 * unreachable code.
 */
final class InliningLimit {
    /** The default of {@code -XX:FreqInlineSize}. */
    private static final int MAX_INLINED_BYTES = 325;

    /** The default of {@code -XX:C1MaxInlineSize}. Padding a smaller method would slow down C1's code too. */
    private static final int SMALL_METHOD_BYTES = 35;

    /** The packages whose methods run once for each value. Their loops are small, and need inlining. */
    private static final Pattern EXEMPT = Pattern.compile("org/tarndb/(storage/(codec|pattern|sort|type)"
            + "|planner/(function|vector|exec/(aggregate|join|setop|sort|window)))/");

    private static final int WIDE_IINC_BYTES = 6;

    private InliningLimit() {}

    /** Pads the methods of a class, and returns whether it has changed. */
    static boolean apply(ClassNode owner) {
        if (EXEMPT.matcher(owner.name).lookingAt()) {
            return false;
        }
        boolean changed = false;
        for (MethodNode method : owner.methods) {
            CodeSizeEvaluator evaluator = new CodeSizeEvaluator(null);
            method.instructions.accept(evaluator);
            int bytes = evaluator.getMinSize();
            if (bytes > SMALL_METHOD_BYTES && bytes <= MAX_INLINED_BYTES && !method.name.equals("<clinit>")) {
                pad(owner, method, MAX_INLINED_BYTES - bytes);
                changed = true;
            }
        }
        return changed;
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
        // At least one instruction must use the slot, or the frame exceeds the computed number of locals.
        for (int added = 0; added < Math.max(1, bytes); added += WIDE_IINC_BYTES) {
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
