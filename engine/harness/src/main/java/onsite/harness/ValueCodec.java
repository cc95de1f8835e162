package onsite.harness;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import onsite.exercise.Type;
import org.jspecify.annotations.Nullable;

/// Maps each signature type to its Java class, and serializes its values as JSON.
///
/// Avoids `switch` over types: the JVM generates a class for each one on first use, and this runs in a fresh process
/// every time.
@SuppressWarnings("IfChainToSwitch") // as said above
record ValueCodec(NodeRepresentation nodes) {
    Class<?> classOf(Type type) {
        if (type instanceof Type.Scalar scalar) {
            return switch (scalar) {
                case INT -> int.class;
                case LONG -> long.class;
                case DOUBLE -> double.class;
                case BOOLEAN -> boolean.class;
                case STRING -> String.class;
            };
        }
        if (type instanceof Type.ArrayOf array) {
            return classOf(array.element()).arrayType();
        }
        if (type instanceof Type.Linked linked) {
            return nodes.classOf(linked);
        }
        return type instanceof Type.ListOf ? List.class : void.class;
    }

    /// @throws TypeMismatchException if the value is not of the type
    void write(Type type, @Nullable Object value, StringBuilder out) {
        if (value == null) {
            out.append(type instanceof Type.Linked ? "[]" : "null");
        } else if (type instanceof Type.Scalar scalar) {
            writeScalar(scalar, value, out);
        } else if (type instanceof Type.ArrayOf array) {
            writeElements(array.element(), value, out);
        } else if (type instanceof Type.ListOf list) {
            writeElements(list.element(), value, out);
        } else if (type instanceof Type.Linked linked) {
            nodes.write(linked, value, out);
        } else {
            out.append("null");
        }
    }

    private static void writeScalar(Type.Scalar type, Object value, StringBuilder out) {
        if (value instanceof Integer number && type != Type.Scalar.STRING) {
            out.append(number.intValue());
        } else if (value instanceof Long number && (type == Type.Scalar.LONG || type == Type.Scalar.INT)) {
            out.append(number.longValue());
        } else if (value instanceof Double number && type == Type.Scalar.DOUBLE) {
            JsonWriter.real(out, number);
        } else if (value instanceof Boolean truth && type == Type.Scalar.BOOLEAN) {
            out.append(truth.booleanValue());
        } else if (value instanceof String text && type == Type.Scalar.STRING) {
            JsonWriter.string(out, text);
        } else if (value instanceof char[] letters && type == Type.Scalar.STRING) {
            JsonWriter.string(out, new String(letters));
        } else if (type == Type.Scalar.STRING && (value instanceof Character || value instanceof CharSequence)) {
            JsonWriter.string(out, value.toString());
        } else {
            throw new TypeMismatchException(
                    "the answer holds a " + value.getClass().getSimpleName() + " where " + type + " is asked for");
        }
    }

    /// The value may be an array or a collection, from a submission or an author.
    private void writeElements(Type element, Object value, StringBuilder out) {
        if (value instanceof int[] ints) {
            writeInts(ints, out);
            return;
        }
        out.append('[');
        if (value instanceof Collection<?> values) {
            boolean first = true;
            for (Object each : values) {
                out.append(first ? "" : ",");
                first = false;
                write(element, each, out);
            }
        } else if (value.getClass().isArray()) {
            int length = Array.getLength(value);
            for (int i = 0; i < length; i++) {
                out.append(i == 0 ? "" : ",");
                write(element, Array.get(value, i), out);
            }
        } else {
            throw new TypeMismatchException(
                    "the answer holds a " + value.getClass().getSimpleName() + " where a list is asked for");
        }
        out.append(']');
    }

    static void writeInts(int[] values, StringBuilder out) {
        out.append('[');
        for (int i = 0; i < values.length; i++) {
            out.append(i == 0 ? "" : ",").append(values[i]);
        }
        out.append(']');
    }
}
