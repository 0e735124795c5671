package org.tarndb.desugar;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.BIPUSH;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A class for lambdas with the same interface and the same erased captured types. A field selects the body. The
 * conversions are those of {@link java.lang.invoke.LambdaMetafactory}.
 */
record LambdaClass(Type type, Type implemented, List<Type> captured, List<InvokeDynamicInsnNode> sites) {
    private static final String INDEX = "index";
    private static final String CAPTURED = "captured";
    private static final String FACTORY = "create";

    /** Adds a lambda, and returns the instructions that turn its captured values into an instance. */
    InsnList add(InvokeDynamicInsnNode site) {
        int index = sites.size();
        sites.add(site);
        InsnList code = new InsnList();
        if (captured.isEmpty()) {
            code.add(
                    new FieldInsnNode(GETSTATIC, type.getInternalName(), constant(index), implemented.getDescriptor()));
        } else {
            code.add(new IntInsnNode(BIPUSH, index));
            code.add(new MethodInsnNode(INVOKESTATIC, type.getInternalName(), FACTORY, descriptor(implemented)));
        }
        return code;
    }

    private static String constant(int index) {
        return "LAMBDA" + index;
    }

    /** Returns the descriptor of a method that takes the captured values and the index. */
    private String descriptor(Type result) {
        return Type.getMethodDescriptor(
                result,
                Stream.concat(captured.stream(), Stream.of(Type.INT_TYPE)).toArray(Type[]::new));
    }

    ClassNode generate(ClassNode host) {
        ClassNode node = new ClassNode();
        String[] interfaces = {implemented.getInternalName()};
        int access = ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC;
        node.visit(host.version, access, type.getInternalName(), null, Bytecode.OBJECT.getInternalName(), interfaces);
        node.visitNestHost(host.name);
        addConstructor(node);
        if (captured.isEmpty()) {
            addConstants(node);
        } else {
            GeneratorAdapter code = method(node, ACC_STATIC, FACTORY, descriptor(implemented));
            instantiate(code, code::loadArgs);
            code.returnValue();
        }
        addImplementation(node);
        return node;
    }

    private static GeneratorAdapter method(ClassNode node, int access, String name, String descriptor) {
        return new GeneratorAdapter(access, new Method(name, descriptor), null, null, node);
    }

    private void instantiate(GeneratorAdapter code, Runnable arguments) {
        code.newInstance(type);
        code.dup();
        arguments.run();
        code.invokeConstructor(type, new Method("<init>", descriptor(Type.VOID_TYPE)));
    }

    private void addConstructor(ClassNode node) {
        GeneratorAdapter code = method(node, ACC_PRIVATE, "<init>", descriptor(Type.VOID_TYPE));
        code.loadThis();
        code.invokeConstructor(Bytecode.OBJECT, Method.getMethod("void <init>()"));
        Type[] fields = code.getArgumentTypes();
        // A class with one lambda does not store the index.
        int fieldCount = captured.size() + (sites.size() > 1 ? 1 : 0);
        for (int i = 0; i < fieldCount; i++) {
            String name = i == captured.size() ? INDEX : CAPTURED + i;
            node.visitField(ACC_PRIVATE | ACC_FINAL, name, fields[i].getDescriptor(), null, null);
            code.loadThis();
            code.loadArg(i);
            code.putField(type, name, fields[i]);
        }
        code.returnValue();
    }

    private void addConstants(ClassNode node) {
        GeneratorAdapter code = method(node, ACC_STATIC, "<clinit>", "()V");
        for (int i = 0; i < sites.size(); i++) {
            int index = i;
            node.visitField(ACC_STATIC | ACC_FINAL, constant(index), implemented.getDescriptor(), null, null);
            instantiate(code, () -> code.push(index));
            code.putStatic(type, constant(index), implemented);
        }
        code.returnValue();
    }

    private void addImplementation(ClassNode node) {
        Type erased = (Type) sites.get(0).bsmArgs[0];
        GeneratorAdapter code = method(node, ACC_PUBLIC, sites.get(0).name, erased.getDescriptor());
        Label[] cases = sites.stream().map(site -> new Label()).toArray(Label[]::new);
        if (cases.length > 1) {
            code.loadThis();
            code.getField(type, INDEX, Type.INT_TYPE);
            code.visitTableSwitchInsn(0, cases.length - 1, cases[0], cases);
        }
        for (int i = 0; i < cases.length; i++) {
            if (cases.length > 1) {
                Bytecode.markTarget(code, cases[i]);
            }
            addCall(code, (Handle) sites.get(i).bsmArgs[1], (Type) sites.get(i).bsmArgs[2]);
        }
    }

    /** Calls a lambda's body or the referenced method. {@code generic} is the interface's method before erasure. */
    private void addCall(GeneratorAdapter code, Handle target, Type generic) {
        Type owner = Type.getObjectType(target.getOwner());
        List<Type> parameters = new ArrayList<>(List.of(Type.getArgumentTypes(target.getDesc())));
        Type result = Type.getReturnType(target.getDesc());
        int opcode = INVOKESTATIC;
        if (target.getTag() == H_NEWINVOKESPECIAL) {
            code.newInstance(owner);
            code.dup();
            result = owner;
            opcode = INVOKESPECIAL;
        } else if (target.getTag() != H_INVOKESTATIC) {
            parameters.add(0, owner);
            opcode = target.isInterface() ? INVOKEINTERFACE : INVOKEVIRTUAL;
        }
        for (int i = 0; i < captured.size(); i++) {
            code.loadThis();
            code.getField(type, CAPTURED + i, captured.get(i));
            convert(code, captured.get(i), parameters.get(i));
        }
        Type[] arguments = generic.getArgumentTypes();
        for (int i = 0; i < arguments.length; i++) {
            code.loadArg(i);
            convert(code, code.getArgumentTypes()[i], arguments[i]);
            convert(code, arguments[i], parameters.get(captured.size() + i));
        }
        code.visitMethodInsn(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
        if (code.getReturnType() != Type.VOID_TYPE) {
            convert(code, result, code.getReturnType());
        }
        code.returnValue();
    }

    /** Converts the top of the stack. Casting to a supertype keeps the verifier from loading both types. */
    private static void convert(GeneratorAdapter code, Type from, Type to) {
        if (from.equals(to)) {
            return;
        } else if (Bytecode.isPrimitive(from) && Bytecode.isPrimitive(to)) {
            code.cast(from, to);
        } else if (Bytecode.isPrimitive(from)) {
            code.valueOf(from);
        } else if (!Bytecode.isPrimitive(to)) {
            code.checkCast(to);
        } else if (from.equals(Type.getType(Character.class))) {
            code.unbox(Type.CHAR_TYPE);
            code.cast(Type.CHAR_TYPE, to);
        } else {
            code.unbox(to);
        }
    }
}
