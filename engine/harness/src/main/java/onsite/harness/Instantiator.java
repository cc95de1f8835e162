package onsite.harness;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Instantiates a submission's class. Each instance of an inner class gets a new enclosing instance.
final class Instantiator {
    private final Constructor<?> constructor;
    private final @Nullable Instantiator outer;

    private Instantiator(Constructor<?> constructor, @Nullable Instantiator outer) {
        this.constructor = constructor;
        this.outer = outer;
    }

    /// @param takes whether a constructor with these parameters is suitable; they don't include
    ///   parameters that the compiler adds
    /// @return empty if there is no such constructor, or if the class can't be instantiated
    static Optional<Instantiator> of(Class<?> type, Predicate<Class<?>[]> takes) {
        if (type.isInterface() || Modifier.isAbstract(type.getModifiers())) {
            return Optional.empty();
        }
        boolean inner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        Optional<Instantiator> outer = Optional.empty();
        if (inner) {
            outer = of(type.getEnclosingClass(), parameters -> parameters.length == 0);
            if (outer.isEmpty()) {
                return Optional.empty();
            }
        }
        for (Constructor<?> each : type.getDeclaredConstructors()) {
            Class<?>[] parameters = each.getParameterTypes();
            if (takes.test(inner ? Arrays.copyOfRange(parameters, 1, parameters.length) : parameters)) {
                each.setAccessible(true);
                return Optional.of(new Instantiator(each, outer.orElse(null)));
            }
        }
        return Optional.empty();
    }

    /// The constructor, if it takes no enclosing object.
    Optional<Constructor<?>> alone() {
        return outer == null ? Optional.of(constructor) : Optional.empty();
    }

    /// @throws InvocationTargetException wraps whatever the submission threw
    Object make(@Nullable Object... arguments) throws InvocationTargetException {
        try {
            if (outer == null) {
                return constructor.newInstance(arguments);
            }
            @Nullable Object[] all = new @Nullable Object[arguments.length + 1];
            all[0] = outer.make();
            System.arraycopy(arguments, 0, all, 1, arguments.length);
            return constructor.newInstance(all);
        } catch (InstantiationException | IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
