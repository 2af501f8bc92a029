package dev.seedlog.simjvm.agent;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A static method that instrumented bytecode calls. */
record StaticCall(String owner, String name, String descriptor) {

    static StaticCall of(Method method) {
        return new StaticCall(Type.getInternalName(method.getDeclaringClass()), method.getName(),
                Type.getMethodDescriptor(method));
    }

    /** The only public method of a class with this name. */
    static StaticCall of(Class<?> owner, String name) {
        return of(Stream.of(owner.getMethods()).filter(each -> each.getName().equals(name)).findAny().orElseThrow());
    }

    Handle handle() {
        return new Handle(Opcodes.H_INVOKESTATIC, owner, name, descriptor, false);
    }

    /** Writes the call, whose arguments are on the stack. */
    void write(MethodVisitor code) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }

    /** Writes the call with the first local variables as its arguments. */
    void writeWithParameters(MethodVisitor code) {
        int slot = 0;
        for (Type parameter : Type.getArgumentTypes(descriptor)) {
            code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
        write(code);
    }

    /** Writes a call that replaces the value on the stack by another one of this type. */
    void writeAsFilter(MethodVisitor code, Type type) {
        write(code);
        if (!type.equals(Type.getReturnType(descriptor))) {
            code.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
        }
    }
}
