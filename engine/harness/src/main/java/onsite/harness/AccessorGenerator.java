package onsite.harness;

import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Generates bytecode that accesses a submission's members directly, without reflection.
///
/// A reflective call takes about a microsecond in a cold JVM, and large tests have a million nodes or calls. Private
/// members and final fields still need reflection.
final class AccessorGenerator {
    private static final String NAME = "OnsiteDirect";
    private static final ClassDesc OBJECTS = CD_Object.arrayType();

    private AccessorGenerator() {}

    static boolean canUse(Stream<? extends Member> members) {
        return members.noneMatch(member -> Modifier.isPrivate(member.getModifiers())
                || (member instanceof Field && Modifier.isFinal(member.getModifiers())));
    }

    /// Whether a frame of a stack trace belongs to a generated class.
    static boolean isOurs(StackTraceElement frame) {
        return frame.getClassName().endsWith(NAME);
    }

    static NodeAccess nodes(Constructor<?> constructor, Field value, List<Field> links)
            throws ReflectiveOperationException {
        Class<?> type = constructor.getDeclaringClass();
        ClassDesc node = described(type);
        boolean takesValue = constructor.getParameterCount() > 0;
        Consumer<ClassBuilder> methods = made -> {
            method(made, "make", MethodTypeDesc.of(CD_Object, CD_int), code -> {
                code.new_(node).dup();
                if (takesValue) {
                    code.iload(1);
                }
                code.invokespecial(node, INIT_NAME, takesValue ? MethodTypeDesc.of(CD_void, CD_int) : MTD_void)
                        .dup()
                        .iload(1)
                        .putfield(node, value.getName(), CD_int)
                        .areturn();
            });
            method(
                    made,
                    "value",
                    MethodTypeDesc.of(CD_int, CD_Object),
                    code -> code.aload(1)
                            .checkcast(node)
                            .getfield(node, value.getName(), CD_int)
                            .ireturn());
            method(
                    made,
                    "link",
                    MethodTypeDesc.of(CD_Object, CD_Object, CD_int),
                    code -> eachLink(
                            code,
                            links,
                            (name, target) -> code.aload(1)
                                    .checkcast(node)
                                    .getfield(node, name, target)
                                    .areturn()));
            method(
                    made,
                    "link",
                    MethodTypeDesc.of(CD_void, CD_Object, CD_int, CD_Object),
                    code -> eachLink(
                            code,
                            links,
                            (name, target) -> code.aload(1)
                                    .checkcast(node)
                                    .aload(3)
                                    .checkcast(target)
                                    .putfield(node, name, target)
                                    .return_()));
        };
        return generated(type, NodeAccess.class, methods);
    }

    private interface LinkUse {
        void write(String name, ClassDesc type);
    }

    /// Emits code for one link or two, selected by the method's second parameter.
    private static void eachLink(CodeBuilder code, List<Field> links, LinkUse use) {
        if (links.size() > 1) {
            var second = code.newLabel();
            code.iload(2).ifne(second);
            use.write(links.getFirst().getName(), described(links.getFirst().getType()));
            code.labelBinding(second);
        }
        use.write(links.getLast().getName(), described(links.getLast().getType()));
    }

    static MethodAccess method(Method method) throws ReflectiveOperationException {
        ClassDesc owner = described(method.getDeclaringClass());
        var type = MethodTypeDesc.of(
                described(method.getReturnType()),
                Arrays.stream(method.getParameterTypes())
                        .map(AccessorGenerator::described)
                        .toList());
        boolean isStatic = Modifier.isStatic(method.getModifiers());
        Consumer<CodeBuilder> body = code -> {
            if (!isStatic) {
                code.aload(1).checkcast(owner);
            }
            for (int i = 0; i < method.getParameterCount(); i++) {
                code.aload(2).loadConstant(i).aaload();
                unbox(code, method.getParameterTypes()[i]);
            }
            if (isStatic) {
                code.invokestatic(owner, method.getName(), type);
            } else {
                code.invokevirtual(owner, method.getName(), type);
            }
            box(code, method.getReturnType());
            code.areturn();
        };
        return generated(
                method.getDeclaringClass(),
                MethodAccess.class,
                made -> method(made, "call", MethodTypeDesc.of(CD_Object, CD_Object, OBJECTS), body));
    }

    private static void unbox(CodeBuilder code, Class<?> type) {
        ClassDesc boxed = boxOf(type);
        code.checkcast(boxed);
        if (type.isPrimitive()) {
            code.invokevirtual(boxed, type.getName() + "Value", MethodTypeDesc.of(described(type)));
        }
    }

    private static void box(CodeBuilder code, Class<?> type) {
        if (type == void.class) {
            code.aconst_null();
        } else if (type.isPrimitive()) {
            ClassDesc boxed = boxOf(type);
            code.invokestatic(boxed, "valueOf", MethodTypeDesc.of(boxed, described(type)));
        }
    }

    private static ClassDesc boxOf(Class<?> type) {
        return described(MethodType.methodType(type).wrap().returnType());
    }

    private static ClassDesc described(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    private static void method(ClassBuilder made, String name, MethodTypeDesc type, Consumer<CodeBuilder> body) {
        made.withMethodBody(name, type, ACC_PUBLIC, body);
    }

    /// Defines and instantiates a class in the same package as `neighbor`.
    private static <T> T generated(Class<?> neighbor, Class<T> implemented, Consumer<ClassBuilder> methods)
            throws ReflectiveOperationException {
        if (!(neighbor.getClassLoader() instanceof MemoryClassLoader loader)) {
            throw new IllegalArgumentException(neighbor + " is not a submission's");
        }
        String name = loader.freeName(neighbor.getPackageName(), NAME);
        byte[] bytes = ClassFile.of().build(ClassDesc.of(name), made -> {
            made.withFlags(ACC_FINAL | ACC_SYNTHETIC).withInterfaceSymbols(described(implemented));
            method(
                    made,
                    INIT_NAME,
                    MTD_void,
                    code -> code.aload(0)
                            .invokespecial(CD_Object, INIT_NAME, MTD_void)
                            .return_());
            methods.accept(made);
        });
        Constructor<?> constructor = loader.define(name, bytes).getDeclaredConstructor();
        constructor.setAccessible(true);
        return implemented.cast(constructor.newInstance());
    }
}
