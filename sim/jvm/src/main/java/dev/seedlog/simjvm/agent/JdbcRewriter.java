package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.ProcessHooks;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Instruments JDBC drivers and data sources so that a simulated process can replace the connections they return. */
final class JdbcRewriter extends MethodVisitor {

    private static final Type CONNECTION = Type.getObjectType("java/sql/Connection");
    private static final StaticCall ON_CONNECTION = StaticCall.of(ProcessHooks.class, "onJdbcConnection");

    JdbcRewriter(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** The hook checks the receiver's type, because a rewriter cannot load the supertypes of a class. */
    static boolean mayConnect(int access, String name, String descriptor) {
        return (access & (Opcodes.ACC_STATIC | Opcodes.ACC_PUBLIC)) == Opcodes.ACC_PUBLIC
                && (name.equals("connect") || name.equals("getConnection"))
                && Type.getReturnType(descriptor).equals(CONNECTION);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.ARETURN) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            ON_CONNECTION.writeAsFilter(mv, CONNECTION);
        }
        super.visitInsn(opcode);
    }
}
