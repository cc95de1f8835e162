package onsite.runner.go;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;

/// Starter code in Go.
final class GoStarterCode {
    private GoStarterCode() {}

    static String of(Signature signature) {
        return "package solution\n\n"
                + switch (signature) {
                    case Signature.Function function ->
                        function.methods().stream()
                                .map(method -> "func " + method.name() + shape(method) + body(method))
                                .collect(Collectors.joining("\n"));
                    case Signature.ClassOf type ->
                        "type %s struct {\n}\n\n%s {\n\treturn &%s{}\n}\n"
                                        .formatted(type.name(), constructor(type), type.name())
                                + type.methods().stream()
                                        .map(method -> "\n" + head(type, method) + body(method))
                                        .collect(Collectors.joining());
                };
    }

    private static String receiver(Signature.ClassOf type) {
        return type.name().substring(0, 1).toLowerCase(Locale.ROOT);
    }

    /// `func NewLRUCache(capacity int) *LRUCache`.
    static String constructor(Signature.ClassOf type) {
        return "func New" + type.name() + parameters(type.constructor()) + " *" + type.name();
    }

    /// `func (l *LRUCache) Get(key int) int`.
    static String head(Signature.ClassOf type, Signature.Method method) {
        String name = HumanFormat.capitalize(method.name());
        return "func (%s *%s) %s%s".formatted(receiver(type), type.name(), name, shape(method));
    }

    /// The parameters and result: `(key int) int`.
    static String shape(Signature.Method method) {
        String result = GoTypeMapping.name(method.result());
        return parameters(method.parameters()) + (result.isEmpty() ? "" : " " + result);
    }

    private static String body(Signature.Method method) {
        return method.result() == Type.Nothing.VOID
                ? " {\n}\n"
                : " {\n\treturn " + emptyValue(method.result()) + "\n}\n";
    }

    private static String parameters(List<Parameter> parameters) {
        return parameters.stream()
                .map(parameter -> parameter.name() + " " + GoTypeMapping.name(parameter.type()))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static String emptyValue(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case INT, LONG, DOUBLE -> "0";
                    case BOOLEAN -> "false";
                    case STRING -> "\"\"";
                };
            case Type.ArrayOf _, Type.ListOf _, Type.Linked _ -> "nil";
            case Type.Nothing nothing -> "";
        };
    }
}
