package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.ThreadHooks;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Instruments exception handlers so that a killed thread unwinds its stack without side effects. Each handler checks
 * whether the thread was killed before the handler's first call, jump or write. A handler that starts by releasing a
 * lock still releases it, because other processes may share the lock.
 */
final class UnwindRewriter extends MethodVisitor {

    private static final StaticCall CHECK_ALIVE = StaticCall.of(ThreadHooks.class, "checkAlive");
    private static final StaticCall ON_LOOP = StaticCall.of(ThreadHooks.class, "onLoop");
    private static final Set<String> RELEASES =
            Set.of("unlock", "unlockRead", "unlockWrite", "readLock", "writeLock", "fullyUnlock");

    /**
     * Per-label state, stored in {@link Label#info} instead of a hash map. Labels use identity hash codes, which are
     * all equal in this JVM.
     */
    private enum LabelState {
        HANDLER_AHEAD, PASSED
    }

    private final boolean checksLoops;
    private boolean isCheckDue;
    /** Whether JaCoCo has instrumented the method, which then begins by loading its probes. */
    private boolean hasProbes;

    UnwindRewriter(MethodVisitor next, boolean checksLoops) {
        super(Opcodes.ASM9, next);
        this.checksLoops = checksLoops;
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        handler.info = LabelState.HANDLER_AHEAD;
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitLabel(Label label) {
        isCheckDue |= label.info == LabelState.HANDLER_AHEAD;
        label.info = LabelState.PASSED;
        super.visitLabel(label);
    }

    @Override
    public void visitLdcInsn(Object value) {
        hasProbes |= value instanceof ConstantDynamic constant && constant.getName().startsWith("$jacoco");
        super.visitLdcInsn(value);
    }

    /** A probe is a store into an array of booleans, and may come before the release. */
    @Override
    public void visitInsn(int opcode) {
        boolean isWrite =
                opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE && !(hasProbes && opcode == Opcodes.BASTORE);
        if (opcode == Opcodes.ATHROW) {
            isCheckDue = false;
        } else if (isWrite || BodyRewriter.isReturn(opcode) || opcode == Opcodes.MONITORENTER) {
            checkIfDue();
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
            checkIfDue();
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        hasProbes |= name.startsWith("$jacoco");
        if (!RELEASES.contains(name) || !owner.startsWith("java/util/concurrent/")) {
            checkIfDue();
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        checkIfDue();
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        checkIfDue();
        if (checksLoops && target.info == LabelState.PASSED) {
            ON_LOOP.write(mv);
        }
        super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
        checkIfDue();
        super.visitTableSwitchInsn(min, max, otherwise, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
        checkIfDue();
        super.visitLookupSwitchInsn(otherwise, keys, labels);
    }

    private void checkIfDue() {
        if (isCheckDue) {
            isCheckDue = false;
            CHECK_ALIVE.write(mv);
        }
    }
}
