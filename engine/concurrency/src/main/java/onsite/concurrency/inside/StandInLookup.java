package onsite.concurrency.inside;

import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the method of [StandIns] or [StaticStandIns] that replaces a JDK method.
final class StandInLookup {
    private static final List<Method> OF_OBJECTS = Stream.of(StandIns.class, FutureStandIns.class)
            .flatMap(type -> Stream.of(type.getMethods()))
            .toList();
    private static final List<Method> OF_CLASSES = List.of(StaticStandIns.class.getMethods());

    private StandInLookup() {}

    /// @param owner the class that has the method to call instead
    record Replacement(ClassDesc owner, MethodTypeDesc types) {}

    /// @param owner the class that declares the method, such as `java/lang/Thread`
    static Optional<Replacement> find(String owner, String name, MethodTypeDesc types, boolean isStatic) {
        if (isStatic) {
            return StaticStandIns.OWNERS.contains(owner)
                    ? named(OF_CLASSES, name)
                            .filter(found -> found.types.equals(types))
                            .findFirst()
                    : Optional.empty();
        }
        return named(OF_OBJECTS, name)
                .filter(found -> found.types.dropParameterTypes(0, 1).equals(types))
                .filter(found -> isA(owner, found.types.parameterType(0)))
                .findFirst();
    }

    private static Stream<Replacement> named(List<Method> methods, String name) {
        return methods.stream()
                .filter(method -> method.getDeclaringClass() != Object.class)
                .filter(method -> method.getName().equals(name))
                .map(method -> new Replacement(type(method.getDeclaringClass()), types(method)));
    }

    private static MethodTypeDesc types(Method method) {
        return MethodTypeDesc.of(
                type(method.getReturnType()),
                Stream.of(method.getParameterTypes()).map(StandInLookup::type).toList());
    }

    private static ClassDesc type(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    private static boolean isA(String owner, ClassDesc type) {
        if (type.equals(java.lang.constant.ConstantDescs.CD_Object)) {
            return true;
        }
        try {
            Class<?> wanted = Class.forName(type.packageName() + "." + type.displayName());
            return wanted.isAssignableFrom(Class.forName(owner.replace('/', '.')));
        } catch (ClassNotFoundException e) {
            return false; // an array, or an interface of the submission
        }
    }
}
