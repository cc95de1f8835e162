package onsite.harness;

import java.util.List;
import java.util.stream.Collectors;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Formats a signature as a Java method header: `int[] twoSum(int[] nums, int target)`.
public final class JavaSignatures {
    private JavaSignatures() {}

    public static String of(Signature.Method method) {
        return name(method.result()) + " " + method.name() + parameters(method.parameters());
    }

    /// `(int[] nums, int target)`.
    public static String parameters(List<Parameter> parameters) {
        return parameters.stream()
                .map(parameter -> name(parameter.type()) + " " + parameter.name())
                .collect(Collectors.joining(", ", "(", ")"));
    }

    public static String name(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar == Type.Scalar.STRING ? "String" : scalar.toString();
            case Type.Linked linked -> linked.toString();
            case Type.ArrayOf(Type element) -> name(element) + "[]";
            case Type.ListOf(Type element) -> "List<" + boxed(element) + ">";
            case Type.Nothing nothing -> "void";
        };
    }

    private static String boxed(Type type) {
        if (type instanceof Type.Scalar scalar) {
            return switch (scalar) {
                case INT -> "Integer";
                case LONG -> "Long";
                case DOUBLE -> "Double";
                case BOOLEAN -> "Boolean";
                case STRING -> "String";
            };
        }
        return name(type);
    }
}
