package dev.seedlog.simjvm.agent;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Wraps the body of a method in a try block with a finally block. */
abstract class TryFinally extends MethodVisitor {

    private final boolean hasFrames;
    private final Object[] locals;
    /** The starts and ends of the covered ranges. A return is not covered, because its finally block has run. */
    private final List<Label> bounds = new ArrayList<>();

    /** {@code locals} has the types of the local variables that the finally block reads. */
    TryFinally(MethodVisitor next, int classVersion, Object[] locals) {
        super(Opcodes.ASM9, next);
        this.hasFrames = classVersion >= Opcodes.V1_6;
        this.locals = locals;
    }

    abstract void writeBegin();

    abstract void writeFinally();

    @Override
    public void visitCode() {
        super.visitCode();
        writeBegin();
        addBound();
    }

    @Override
    public void visitInsn(int opcode) {
        if (BodyRewriter.isReturn(opcode)) {
            writeFinally();
            addBound();
            super.visitInsn(opcode);
            addBound();
        } else {
            super.visitInsn(opcode);
        }
    }

    /** The handler is declared last, so that the method's own handlers come first. */
    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        addBound();
        Label handler = new Label();
        for (int i = 0; i < bounds.size(); i += 2) {
            if (bounds.get(i).getOffset() != bounds.get(i + 1).getOffset()) {
                super.visitTryCatchBlock(bounds.get(i), bounds.get(i + 1), handler, null);
            }
        }
        super.visitLabel(handler);
        if (hasFrames) {
            super.visitFrame(Opcodes.F_FULL, locals.length, locals, 1, new Object[] {"java/lang/Throwable"});
        }
        writeFinally();
        super.visitInsn(Opcodes.ATHROW);
        super.visitMaxs(maxStack, maxLocals);
    }

    private void addBound() {
        Label bound = new Label();
        super.visitLabel(bound);
        bounds.add(bound);
    }
}
