package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.ValueHooks;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Instruments {@code ThreadLocalRandom} calls to tell the simulator which class is calling. Kafka clients make such
 * calls in every poll, which is too often to identify the caller by walking the stack.
 */
final class LocalRandomRewriter extends MethodVisitor {

    private static final StaticCall ON_LOCAL_RANDOM = StaticCall.of(ValueHooks.class, "onLocalRandom");

    private final String className;

    LocalRandomRewriter(MethodVisitor next, String className) {
        super(Opcodes.ASM9, next);
        this.className = className;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals("java/util/concurrent/ThreadLocalRandom")) {
            super.visitLdcInsn(className);
            ON_LOCAL_RANDOM.write(mv);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }
}
