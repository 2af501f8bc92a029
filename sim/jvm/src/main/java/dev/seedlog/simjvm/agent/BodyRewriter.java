package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.Hook.At;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites the body of an intercepted method so that it calls the simulator's hook for that method. */
final class BodyRewriter extends MethodVisitor {

    private final HookTable.Entry entry;
    private final Type returnType;
    private final Type[] parameters;
    private final boolean isStatic;

    BodyRewriter(MethodVisitor next, HookTable.Entry entry, String descriptor, boolean isStatic) {
        super(Opcodes.ASM9, next);
        this.entry = entry;
        this.returnType = Type.getReturnType(descriptor);
        this.parameters = Type.getArgumentTypes(descriptor);
        this.isStatic = isStatic;
    }

    static boolean isReturn(int opcode) {
        return opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (entry.at() == At.ENTRY) {
            entry.hook().writeWithParameters(mv);
        } else if (entry.at() == At.ARGUMENT) {
            filterArgument();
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

    private void filterArgument() {
        int slot = isStatic ? 0 : 1;
        for (Type parameter : parameters) {
            if (parameter.equals(Type.getReturnType(entry.hook().descriptor()))) {
                super.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
                entry.hook().write(mv);
                super.visitVarInsn(parameter.getOpcode(Opcodes.ISTORE), slot);
                return;
            }
            slot += parameter.getSize();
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
