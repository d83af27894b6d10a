package io.holdfast.simulation.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads Holdfast's classes for the simulation. In the product's classes it redirects the calls that {@link SimulatedJdk} lists, and
 * replaces thread pools with {@link SimulatedPool}. So the product needs no injected clock or executor, and new code is simulated as it is.
 */
public final class SimulationLoader extends ClassLoader {
    private static final String JDK = Type.getInternalName(SimulatedJdk.class);
    private static final String POOL = Type.getInternalName(SimulatedPool.class);
    private static final Set<String> POOLS =
            Set.of(Type.getInternalName(ScheduledThreadPoolExecutor.class), Type.getInternalName(ThreadPoolExecutor.class));
    /** The owner, name and descriptor of each replacement. */
    private static final Set<String> REPLACED = Stream.of(SimulatedJdk.class.getMethods())
            .filter(method -> method.isAnnotationPresent(SimulatedJdk.Replaces.class))
            .map(method -> Type.getInternalName(method.getAnnotation(SimulatedJdk.Replaces.class).value()) + "." + method.getName()
                    + Type.getMethodDescriptor(method))
            .collect(Collectors.toSet());

    public SimulationLoader() {
        super(SimulationLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.holdfast.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] code = name.startsWith("io.holdfast.simulation.") ? in.readAllBytes() : rewrite(in.readAllBytes());
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] rewrite(byte[] code) {
        ClassWriter out = new ClassWriter(0);
        new ClassReader(code).accept(new ClassVisitor(Opcodes.ASM9, out) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
                return new Redirector(super.visitMethod(access, name, descriptor, signature, exceptions));
            }
        }, 0);
        return out.toByteArray();
    }

    /** The descriptor of the replacement of this method; null if it has none. */
    private static String replacement(boolean isStatic, String owner, String name, String descriptor) {
        String asStatic = isStatic ? descriptor : "(L" + owner + ";" + descriptor.substring(1);
        return REPLACED.contains(owner + "." + name + asStatic) ? asStatic : null;
    }

    private static final class Redirector extends MethodVisitor {
        Redirector(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            super.visitTypeInsn(opcode, opcode == Opcodes.NEW && POOLS.contains(type) ? POOL : type);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String replacement = replacement(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
            if (replacement != null) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, JDK, name, replacement, false);
            } else {
                super.visitMethodInsn(opcode, name.equals("<init>") && POOLS.contains(owner) ? POOL : owner, name, descriptor, isInterface);
            }
        }

        /** Method references, such as {@code CompletableFuture::join}. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            super.visitInvokeDynamicInsn(name, descriptor, bootstrap,
                    Stream.of(arguments).map(argument -> argument instanceof Handle method ? redirect(method) : argument).toArray());
        }

        private static Handle redirect(Handle method) {
            String replacement =
                    replacement(method.getTag() == Opcodes.H_INVOKESTATIC, method.getOwner(), method.getName(), method.getDesc());
            return replacement == null ? method : new Handle(Opcodes.H_INVOKESTATIC, JDK, method.getName(), replacement, false);
        }
    }
}
