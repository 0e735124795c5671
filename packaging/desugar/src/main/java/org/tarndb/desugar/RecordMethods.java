package org.tarndb.desugar;

import static org.objectweb.asm.Opcodes.IADD;
import static org.objectweb.asm.Opcodes.IMUL;

import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.RecordComponentNode;

/** A generator of {@code equals} and {@code hashCode} with the results of {@link java.lang.runtime.ObjectMethods}. */
final class RecordMethods {
    private RecordMethods() {}

    static void rewrite(ClassNode record, MethodNode method) {
        method.instructions.clear();
        method.localVariables = null;
        GeneratorAdapter code = new GeneratorAdapter(method, method.access, method.name, method.desc);
        List<RecordComponentNode> components = record.recordComponents == null ? List.of() : record.recordComponents;
        if (method.name.equals("equals")) {
            addEquals(code, Type.getObjectType(record.name), components);
        } else {
            addHashCode(code, Type.getObjectType(record.name), components);
        }
    }

    private static void addEquals(GeneratorAdapter code, Type record, List<RecordComponentNode> components) {
        Label same = new Label();
        Label different = new Label();
        code.loadThis();
        code.loadArg(0);
        code.ifCmp(record, GeneratorAdapter.EQ, same);
        code.loadArg(0);
        code.instanceOf(record);
        code.ifZCmp(GeneratorAdapter.EQ, different);
        for (RecordComponentNode component : components) {
            Type type = Type.getType(component.descriptor);
            code.loadThis();
            code.getField(record, component.name, type);
            code.loadArg(0);
            code.checkCast(record);
            code.getField(record, component.name, type);
            if (!Bytecode.isPrimitive(type)) {
                code.invokeStatic(helper(type), Method.getMethod("boolean equals(Object, Object)"));
                code.ifZCmp(GeneratorAdapter.EQ, different);
            } else if (type == Type.FLOAT_TYPE || type == Type.DOUBLE_TYPE) {
                code.invokeStatic(helper(type), new Method("compare", Type.INT_TYPE, new Type[] {type, type}));
                code.ifZCmp(GeneratorAdapter.NE, different);
            } else {
                code.ifCmp(type, GeneratorAdapter.NE, different);
            }
        }
        Bytecode.markTarget(code, same);
        code.push(true);
        code.returnValue();
        Bytecode.markTarget(code, different);
        code.push(false);
        code.returnValue();
    }

    private static void addHashCode(GeneratorAdapter code, Type record, List<RecordComponentNode> components) {
        code.push(0);
        for (RecordComponentNode component : components) {
            Type type = Type.getType(component.descriptor);
            code.push(31);
            code.visitInsn(IMUL);
            code.loadThis();
            code.getField(record, component.name, type);
            Type[] parameter = {Bytecode.isPrimitive(type) ? type : Bytecode.OBJECT};
            code.invokeStatic(helper(type), new Method("hashCode", Type.INT_TYPE, parameter));
            code.visitInsn(IADD);
        }
        code.returnValue();
    }

    /** Returns the class whose static methods compare and hash the values of a type. */
    private static Type helper(Type type) {
        return Type.getType(
                switch (type.getSort()) {
                    case Type.BOOLEAN -> Boolean.class;
                    case Type.CHAR -> Character.class;
                    case Type.BYTE -> Byte.class;
                    case Type.SHORT -> Short.class;
                    case Type.INT -> Integer.class;
                    case Type.LONG -> Long.class;
                    case Type.FLOAT -> Float.class;
                    case Type.DOUBLE -> Double.class;
                    default -> Objects.class;
                });
    }
}
