package onsite.runner.go;

import java.util.Map;
import java.util.Optional;
import onsite.exercise.Type;

/// Maps signature types to the Go types that can represent them: `int`, `int64` or `uint32`, `string` or `[]byte`. The
/// harness has functions that read and write each of them.
final class GoTypeMapping {
    static final String HARNESS = "onsiteHarness";

    private static final Map<Type.Scalar, Map<String, String>> SCALARS = Map.of(
            Type.Scalar.INT,
                    Map.of(
                            "int", "Int",
                            "int32", "Int32",
                            "int64", "IntAsInt64",
                            "uint32", "Uint32"),
            Type.Scalar.LONG,
                    Map.of(
                            "int", "LongAsInt",
                            "int32", "LongAsInt32",
                            "int64", "Int64",
                            "uint32", "LongAsUint32"),
            Type.Scalar.DOUBLE, Map.of("float64", "Float64"),
            Type.Scalar.BOOLEAN, Map.of("bool", "Bool"),
            Type.Scalar.STRING, Map.of("string", "String", "[]byte", "Bytes"));

    private GoTypeMapping() {}

    /// Whether the declared type can stand in for the type. A test fails if its value doesn't fit.
    static boolean fits(Type type, String declared) {
        return codec("Read", type, declared).isPresent();
    }

    /// The function that reads a column of the declared type. If there is none, the one for the
    /// signature's type, so that the compiler reports the difference.
    static String reader(Type type, String declared) {
        return codec("Read", type, declared)
                .orElseGet(() -> codec("Read", type, name(type)).orElseThrow());
    }

    static String writer(Type type, String declared) {
        return codec("Write", type, declared)
                .orElseGet(() -> codec("Write", type, name(type)).orElseThrow());
    }

    private static Optional<String> codec(String verb, Type type, String declared) {
        return switch (type) {
            case Type.Scalar scalar ->
                Optional.ofNullable(SCALARS.getOrDefault(scalar, Map.of()).get(declared))
                        .map(suffix -> HARNESS + "." + verb + suffix);
            case Type.ArrayOf(Type element) -> slice(verb, element, declared);
            case Type.ListOf(Type element) -> slice(verb, element, declared);
            case Type.Linked linked -> {
                boolean matches = declared.equals(name(type)) || declared.equals("*" + linked.knownAs());
                yield matches ? Optional.of("onsite" + linked + "." + verb) : Optional.empty();
            }
            case Type.Nothing nothing -> Optional.empty();
        };
    }

    private static Optional<String> slice(String verb, Type element, String declared) {
        return declared.startsWith("[]")
                ? codec(verb, element, declared.substring(2)).map(each -> HARNESS + "." + verb + "Slice(" + each + ")")
                : Optional.empty();
    }

    /// The type's name in Go; empty for `void`.
    static String name(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case INT -> "int";
                    case LONG -> "int64";
                    case DOUBLE -> "float64";
                    case BOOLEAN -> "bool";
                    case STRING -> "string";
                };
            case Type.ArrayOf(Type element) -> "[]" + name(element);
            case Type.ListOf(Type element) -> "[]" + name(element);
            case Type.Linked linked -> "*" + linked;
            case Type.Nothing nothing -> "";
        };
    }
}
