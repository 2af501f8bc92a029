package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.StaticFields;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Instruments a class by passing each method through the bytecode rewriters that its {@link Treatment} requires. */
final class ClassRewriter extends ClassVisitor {

    private static final int VERSION_POSITION = 6;
    private static final Set<String> RESET_TYPES = Set.of(Type.getDescriptor(AtomicInteger.class),
            Type.getDescriptor(AtomicLong.class), Type.getDescriptor(Random.class));
    private static final StaticCall BEGIN_INITIALIZER = StaticCall.of(StaticFields.class, "beginInitializer");
    private static final StaticCall END_INITIALIZER = StaticCall.of(StaticFields.class, "endInitializer");
    private static final StaticCall BEGIN_OWN_INITIALIZER = StaticCall.of(StaticFields.class, "beginOwnInitializer");
    private static final StaticCall END_OWN_INITIALIZER = StaticCall.of(StaticFields.class, "endOwnInitializer");
    private static final StaticCall REGISTER = StaticCall.of(StaticFields.class, "register");

    private final String className;
    private final int version;
    private final Treatment treatment;
    private final StaticsScope scope;
    private final HookTable hooks;
    /** The descriptors of the static counters and generators, by name. */
    private final Map<String, String> resetFields = new LinkedHashMap<>();

    private ClassRewriter(ClassWriter writer, String className, int version, Treatment treatment, StaticsScope scope,
            HookTable hooks) {
        super(Opcodes.ASM9, writer);
        this.className = className;
        this.version = version;
        this.treatment = treatment;
        this.scope = scope;
        this.hooks = hooks;
    }

    static byte[] rewrite(byte[] original, Treatment treatment, StaticsScope scope, HookTable hooks) {
        short version = ByteBuffer.wrap(original).getShort(VERSION_POSITION);
        // The user's class path decides the version of ASM, and an older one rejects newer class files unseen.
        ClassReader reader = new ClassReader(withVersion(original.clone(), Math.min(version, Opcodes.V16)));
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new ClassRewriter(writer, reader.getClassName(), version, treatment, scope, hooks), 0);
        return withVersion(writer.toByteArray(), version);
    }

    private static byte[] withVersion(byte[] classFile, int version) {
        return ByteBuffer.wrap(classFile).putShort(VERSION_POSITION, (short) version).array();
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        // Kafka's producers size their batches by the ratios that all earlier producers of the JVM have seen.
        boolean isEstimate = className.endsWith("/CompressionRatioEstimator") && name.equals("COMPRESSION_RATIO");
        if ((access & Opcodes.ACC_STATIC) != 0 && (RESET_TYPES.contains(descriptor) || isEstimate)) {
            resetFields.put(name, descriptor);
        }
        return super.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        if ((access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT)) != 0) {
            return super.visitMethod(access, name, descriptor, signature, thrown);
        }
        Treatment extent = treatment.ofMethod(className, name);
        boolean isApplication = extent == Treatment.APPLICATION;
        // Class constants, the monitors of static methods, came with Java 5.
        boolean locks = isApplication && (access & Opcodes.ACC_SYNCHRONIZED) != 0 && version >= Opcodes.V1_5;
        MethodVisitor code = super.visitMethod(locks ? access & ~Opcodes.ACC_SYNCHRONIZED : access, name, descriptor,
                signature, thrown);
        if (extent.includes(Treatment.CALLS)) {
            code = new CallRewriter(code, hooks, extent, isApplication && version >= Opcodes.V1_7);
        }
        if (locks) {
            code = asSynchronizedBlock(code, (access & Opcodes.ACC_STATIC) != 0);
        } else if (isApplication && name.equals("<clinit>")) {
            code = scope == StaticsScope.LIFE ? asOwnInitializer(code) : asInitializer(code);
        }
        if (isApplication && scope == StaticsScope.APPLICATION && !name.equals("<clinit>")) {
            code = new StaticAccessRewriter(code);
        }
        if (extent.includes(Treatment.BLOCKS)) {
            code = new UnwindRewriter(code, isApplication);
        }
        if (isApplication) {
            code = new LocalRandomRewriter(code, className);
        }
        if (isApplication && JdbcRewriter.mayConnect(access, name, descriptor)) {
            code = new JdbcRewriter(code);
        }
        HookTable.Entry entry = hooks.ofBody(className, name, descriptor);
        return entry == null ? code : new BodyRewriter(code, entry, descriptor, (access & Opcodes.ACC_STATIC) != 0);
    }

    /** The JVM would enter the monitor of a synchronized method before any hook runs. */
    private MethodVisitor asSynchronizedBlock(MethodVisitor next, boolean isStatic) {
        return new TryFinally(next, version, isStatic ? new Object[0] : new Object[] {className}) {
            @Override
            void writeBegin() {
                writeMonitor(Opcodes.MONITORENTER);
            }

            @Override
            void writeFinally() {
                writeMonitor(Opcodes.MONITOREXIT);
            }

            private void writeMonitor(int opcode) {
                if (isStatic) {
                    next.visitLdcInsn(Type.getObjectType(className));
                } else {
                    next.visitVarInsn(Opcodes.ALOAD, 0);
                }
                next.visitInsn(opcode);
            }
        };
    }

    private MethodVisitor asOwnInitializer(MethodVisitor next) {
        return new TryFinally(next, version, new Object[0]) {
            @Override
            void writeBegin() {
                BEGIN_OWN_INITIALIZER.write(next);
            }

            @Override
            void writeFinally() {
                END_OWN_INITIALIZER.write(next);
            }
        };
    }

    private MethodVisitor asInitializer(MethodVisitor next) {
        return new TryFinally(next, version, new Object[0]) {
            @Override
            void writeBegin() {
                next.visitLdcInsn(className);
                BEGIN_INITIALIZER.write(next);
            }

            @Override
            void writeFinally() {
                for (Map.Entry<String, String> field : resetFields.entrySet()) {
                    next.visitFieldInsn(Opcodes.GETSTATIC, className, field.getKey(), field.getValue());
                    next.visitLdcInsn(className + "." + field.getKey());
                    REGISTER.write(next);
                }
                END_INITIALIZER.write(next);
            }
        };
    }
}
