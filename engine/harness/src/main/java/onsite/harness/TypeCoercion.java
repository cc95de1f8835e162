package onsite.harness;

import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.exercise.Type.Scalar;
import org.jspecify.annotations.Nullable;

/// Converts between the Java types that can represent one value: `int[]`, `Integer[]` and `List<Integer>`, or `String`
/// and `char[]`. A solution from another site may use a different one than the signature.
///
/// `int` and `long` are interchangeable. A test fails if its value doesn't fit in an `int`.
record TypeCoercion(ValueCodec codec) {
    private static final List<Class<?>> WHOLE = List.of(int.class, long.class);
    private static final List<Class<?>> TEXTS = List.of(String.class, CharSequence.class, char[].class);

    /// Whether a parameter declared like this accepts values of the type.
    ///
    /// @param takesChars whether a `char` may stand for a string, whose length then has to be 1
    boolean isTaken(onsite.exercise.Type type, Type declared, boolean takesChars) {
        if (type instanceof Scalar scalar) {
            Class<?> bare = unboxed(raw(declared));
            return switch (scalar) {
                case INT -> WHOLE.contains(bare) || bare.equals(double.class);
                case LONG -> WHOLE.contains(bare);
                case STRING -> TEXTS.contains(bare) || (takesChars && bare.equals(char.class));
                default -> bare.equals(codec.classOf(type));
            };
        }
        onsite.exercise.@Nullable Type element = elementOf(type);
        if (element == null) {
            return raw(declared).equals(codec.classOf(type));
        }
        boolean sequence = isArray(declared) || raw(declared).isAssignableFrom(ArrayList.class);
        return sequence
                && !raw(declared).equals(Object.class)
                && elementOf(declared)
                        .map(each -> isTaken(element, each, takesChars))
                        .orElse(true);
    }

    /// Whether a return value declared like this can be serialized as the type.
    boolean isReturned(onsite.exercise.Type type, Type declared) {
        if (type == onsite.exercise.Type.Nothing.VOID) {
            return true;
        }
        if (type instanceof Scalar scalar) {
            Class<?> bare = unboxed(raw(declared));
            return switch (scalar) {
                case INT, LONG -> WHOLE.contains(bare);
                case DOUBLE -> WHOLE.contains(bare) || bare.equals(double.class);
                case BOOLEAN -> bare.equals(boolean.class);
                case STRING -> TEXTS.contains(bare) || bare.equals(char.class);
            };
        }
        onsite.exercise.@Nullable Type element = elementOf(type);
        if (element == null) {
            return codec.classOf(type).isAssignableFrom(raw(declared));
        }
        return (isArray(declared) || Collection.class.isAssignableFrom(raw(declared)))
                && elementOf(declared).map(each -> isReturned(element, each)).orElse(true);
    }

    /// Converts a value to the declared type.
    ///
    /// @throws TypeMismatchException if a number is too large for its declared type
    @Nullable
    Object given(onsite.exercise.Type type, @Nullable Object value, Type declared) {
        onsite.exercise.@Nullable Type element = elementOf(type);
        Class<?> raw = raw(declared);
        if (value == null || raw.isInstance(value) && element == null) {
            return value;
        }
        if (element == null) {
            return scalar(value, unboxed(raw));
        }
        Type each = elementOf(declared).orElse(Object.class);
        var values = new ArrayList<@Nullable Object>();
        if (value instanceof List<?> list) {
            list.forEach(one -> values.add(given(element, one, each)));
        } else {
            for (int i = 0; i < Array.getLength(value); i++) {
                values.add(given(element, Array.get(value, i), each));
            }
        }
        if (!isArray(declared)) {
            return values;
        }
        Object array = Array.newInstance(raw(each), values.size());
        for (int i = 0; i < values.size(); i++) {
            Array.set(array, i, values.get(i));
        }
        return array;
    }

    private static Object scalar(Object value, Class<?> bare) {
        if (value instanceof Integer number && bare.equals(long.class)) {
            return number.longValue();
        }
        if (value instanceof Long number && bare.equals(int.class)) {
            if (number.longValue() != number.intValue()) {
                throw new TypeMismatchException("the input " + number + " doesn't fit in an int: use long");
            }
            return number.intValue();
        }
        if (value instanceof Integer number && bare.equals(double.class)) {
            return number.doubleValue();
        }
        if (value instanceof String text && bare.equals(char.class)) {
            if (text.length() != 1) {
                throw new TypeMismatchException("the input isn't a single character: use String");
            }
            return text.charAt(0);
        }
        return value instanceof String text && bare.equals(char[].class) ? text.toCharArray() : value;
    }

    private static onsite.exercise.@Nullable Type elementOf(onsite.exercise.Type type) {
        if (type instanceof onsite.exercise.Type.ArrayOf array) {
            return array.element();
        }
        return type instanceof onsite.exercise.Type.ListOf list ? list.element() : null;
    }

    /// @return empty for a raw `List`
    private static Optional<Type> elementOf(Type declared) {
        if (declared instanceof GenericArrayType array) {
            return Optional.of(array.getGenericComponentType());
        }
        if (declared instanceof ParameterizedType generic) {
            return Optional.of(generic.getActualTypeArguments()[0]);
        }
        return Optional.ofNullable(raw(declared).getComponentType());
    }

    private static boolean isArray(Type declared) {
        return raw(declared).isArray();
    }

    private static Class<?> raw(Type declared) {
        if (declared instanceof Class<?> type) {
            return type;
        }
        if (declared instanceof ParameterizedType generic) {
            return raw(generic.getRawType());
        }
        return declared instanceof GenericArrayType array
                ? raw(array.getGenericComponentType()).arrayType()
                : Object.class; // a type variable or a wildcard
    }

    private static Class<?> unboxed(Class<?> type) {
        return Objects.requireNonNull(
                java.lang.invoke.MethodType.methodType(type).unwrap().returnType());
    }
}
