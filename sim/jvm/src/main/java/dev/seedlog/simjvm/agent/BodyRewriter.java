package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.Hook.At;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Inserts a hook into the method that it names. */
final class BodyRewriter extends MethodVisitor {

    private final HookTable.Entry entry;
    private final Type returnType;

    BodyRewriter(MethodVisitor next, HookTable.Entry entry, Type returnType) {
        super(Opcodes.ASM9, next);
        this.entry = entry;
        this.returnType = returnType;
    }

    static boolean isReturn(int opcode) {
        return opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (entry.at() == At.ENTRY) {
            entry.hook().writeWithParameters(mv);
        } else if (entry.at() == At.BODY) {
            Label original = new Label();
            entry.guard().writeWithParameters(mv);
            super.visitJumpInsn(Opcodes.IFEQ, original);
            entry.hook().writeWithParameters(mv);
            super.visitInsn(returnType.getOpcode(Opcodes.IRETURN));
            super.visitLabel(original);
            super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            // The original code may begin with a frame, and an instruction has at most one.
            super.visitInsn(Opcodes.NOP);
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (isReturn(opcode) && entry.at() == At.EXIT) {
            entry.hook().writeWithParameters(mv);
        } else if (isReturn(opcode) && entry.at() == At.RESULT) {
            entry.hook().writeAsFilter(mv, returnType);
        }
        super.visitInsn(opcode);
    }
}
