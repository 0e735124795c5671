package org.tarndb.desugar;

import static org.objectweb.asm.Opcodes.F_SAME;

import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Helpers for generating bytecode. */
final class Bytecode {
    static final Type OBJECT = Type.getType(Object.class);

    private Bytecode() {}

    static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }

    /** Marks a branch target at which the stack is empty and the only variables are the parameters. */
    static void markTarget(GeneratorAdapter code, Label label) {
        code.mark(label);
        code.getDelegate().visitFrame(F_SAME, 0, null, 0, null); // The adapter rejects compressed frames.
    }
}
