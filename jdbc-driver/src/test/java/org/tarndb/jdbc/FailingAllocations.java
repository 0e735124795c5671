package org.tarndb.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A class loader with its own copy of Tarn, in which any allocation on any thread can throw OutOfMemoryError. */
public final class FailingAllocations extends ClassLoader {
    /** The methods of the JDK's collections that usually allocate. */
    private static final Set<String> ALLOCATING = Set.of("iterator", "stream", "add", "addLast", "put", "copyOf");

    private static final AtomicLong FAILURES = new AtomicLong();

    /** The number of allocations that fail next on this thread. Error handling must also survive a full heap. */
    private static final ThreadLocal<int[]> BURST = ThreadLocal.withInitial(() -> new int[1]);

    private static final ThreadLocal<int[]> COUNTDOWN = ThreadLocal.withInitial(() -> new int[1]);

    private static volatile int period;

    FailingAllocations() {
        super(FailingAllocations.class.getClassLoader());
    }

    /** Makes one in {@code allocations} start a series of failures, or none if the argument is 0. */
    static void failEvery(int allocations) {
        period = allocations;
    }

    /** Makes only one allocation of this thread fail, counted from 1, or none if the argument is 0. */
    static void failOnly(int allocation) {
        COUNTDOWN.get()[0] = allocation;
    }

    static long failureCount() {
        return FAILURES.get();
    }

    /** Called by the instrumented classes. */
    public static void allocate() {
        int bound = period;
        int[] countdown = COUNTDOWN.get();
        int[] burst = BURST.get();
        if (countdown[0] > 0 && --countdown[0] == 0) {
            burst[0] = 1;
        } else if (bound == 0) {
            return;
        } else if (burst[0] == 0 && ThreadLocalRandom.current().nextInt(bound) == 0) {
            burst[0] = 1 << ThreadLocalRandom.current().nextInt(4);
        }
        // The JVM never repeats a failed class initialization, so no library can survive one.
        if (burst[0] > 0
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.noneMatch(frame -> frame.getMethodName().equals("<clinit>")))) {
            burst[0]--;
            FAILURES.incrementAndGet();
            throw new OutOfMemoryError("injected");
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.tarndb.") || name.equals(FailingAllocations.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = instrument(new ClassReader(in));
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static byte[] instrument(ClassReader reader) {
        ClassWriter writer = new ClassWriter(0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(int access, String name, String type, String sig, String[] ex) {
                        return new Instrumenter(super.visitMethod(access, name, type, sig, ex));
                    }
                },
                0);
        return writer.toByteArray();
    }

    private static final class Instrumenter extends MethodVisitor {
        Instrumenter(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        private void mayFail(boolean allocates) {
            if (allocates) {
                String owner = Type.getInternalName(FailingAllocations.class);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, "allocate", "()V", false);
            }
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(opcode, type); // First, because stack map frames refer to the offset of NEW.
            mayFail(opcode == Opcodes.NEW || opcode == Opcodes.ANEWARRAY);
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            mayFail(opcode == Opcodes.NEWARRAY);
            super.visitIntInsn(opcode, operand);
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String type, Handle bootstrap, Object... arguments) {
            mayFail(!type.startsWith("()"));
            super.visitInvokeDynamicInsn(name, type, bootstrap, arguments);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            mayFail(owner.startsWith("java/util/") && !owner.contains("atomic") && ALLOCATING.contains(name));
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }
    }
}
