package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.LogHooks;
import dev.seedlog.simjvm.hook.ThreadHooks;
import dev.seedlog.simjvm.hook.ValueHooks;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites bytecode to redirect method calls, method references and field reads to their hooks. Also notifies the
 * simulator before each monitor entry.
 */
final class CallRewriter extends MethodVisitor {

    private static final StaticCall BEFORE_MONITOR_ENTER = StaticCall.of(ThreadHooks.class, "beforeMonitorEnter");
    private static final StaticCall ON_HASH_CODE = StaticCall.of(ValueHooks.class, "onHashCode");
    private static final Handle LINK_SLEEP = StaticCall.of(ThreadHooks.class, "linkSleep").handle();
    private static final Handle LINK_LOG = StaticCall.of(LogHooks.class, "linkLog").handle();
    private static final Set<String> MONITOR_METHODS = Set.of("wait", "notify", "notifyAll");
    private static final Set<String> LOGGERS =
            Set.of("org/slf4j/Logger", "org/apache/commons/logging/Log", "org/apache/logging/log4j/Logger");
    private static final Map<String, Level> LEVELS = Map.of(
            "trace", Level.TRACE, "isTraceEnabled", Level.TRACE,
            "debug", Level.DEBUG, "isDebugEnabled", Level.DEBUG,
            "info", Level.INFO, "isInfoEnabled", Level.INFO,
            "warn", Level.WARNING, "isWarnEnabled", Level.WARNING,
            "error", Level.ERROR, "isErrorEnabled", Level.ERROR);

    private final HookTable hooks;
    private final Treatment treatment;
    private final boolean canLink;

    /** {@code canLink} says whether the class may get {@code invokedynamic} instructions. */
    CallRewriter(MethodVisitor next, HookTable hooks, Treatment treatment, boolean canLink) {
        super(Opcodes.ASM9, next);
        this.hooks = hooks;
        this.treatment = treatment;
        this.canLink = canLink;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean isStatic = opcode == Opcodes.INVOKESTATIC;
        boolean isOfMonitor = !isStatic && MONITOR_METHODS.contains(name);
        StaticCall hook = hooks.ofUse(isOfMonitor ? "java/lang/Object" : owner, name, descriptor);
        Level level = opcode == Opcodes.INVOKEINTERFACE && LOGGERS.contains(owner) ? LEVELS.get(name) : null;
        if (hook != null) {
            hook.write(mv);
        } else if (treatment == Treatment.APPLICATION && !isStatic && opcode != Opcodes.INVOKESPECIAL
                && name.equals("hashCode") && descriptor.equals("()I")) {
            super.visitInsn(Opcodes.DUP);
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            ON_HASH_CODE.write(mv);
        } else if (canLink && level != null) {
            super.visitInvokeDynamicInsn(level.name(), "(L" + owner + ";" + descriptor.substring(1), LINK_LOG,
                    new Handle(Opcodes.H_INVOKEINTERFACE, owner, name, descriptor, true));
        } else if (canLink && isStatic && name.equals("sleep") && descriptor.startsWith("(J")) {
            super.visitInvokeDynamicInsn(name, descriptor, LINK_SLEEP,
                    new Handle(Opcodes.H_INVOKESTATIC, owner, name, descriptor, isInterface));
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof Handle reference && reference.getTag() == Opcodes.H_INVOKESTATIC) {
                StaticCall hook = hooks.ofUse(reference.getOwner(), reference.getName(), reference.getDesc());
                arguments[i] = hook == null ? reference : hook.handle();
            }
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        StaticCall hook = opcode == Opcodes.GETSTATIC ? hooks.ofUse(owner, name, descriptor) : null;
        if (hook != null) {
            hook.writeAsFilter(mv, Type.getType(descriptor));
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.MONITORENTER && treatment.includes(Treatment.BLOCKS)) {
            super.visitInsn(Opcodes.DUP);
            BEFORE_MONITOR_ENTER.write(mv);
        }
        super.visitInsn(opcode);
    }
}
