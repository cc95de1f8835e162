package onsite.runner.cpp;

import static java.util.stream.Collectors.joining;

import java.util.List;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.exercise.text.HumanFormat;

/// Writes signatures and their types in C++.
public final class CppSignatures {
    private static final String KEYWORDS =
            "and|auto|default|friend|namespace|new|not|operator|or|register|signed|template|union|using|xor";
    private static final String INTEGER = "(?:(?:unsigned|signed|long|int|short)\\b ?)++|(?:u?int(?:16|32|64)|size)_t";

    private CppSignatures() {}

    static String starter(Signature signature) {
        return switch (signature) {
            case Signature.Function function -> "class Solution {\npublic:\n" + methods(function.methods());
            case Signature.ClassOf type ->
                "class %1$s {\npublic:\n    %1$s%2$s {\n    }\n\n%3$s"
                        .formatted(type.name(), parameters(type.constructor()), methods(type.methods()));
        };
    }

    private static String methods(List<Signature.Method> methods) {
        return methods.stream().map(CppSignatures::method).collect(joining("\n", "", "};\n"));
    }

    private static String method(Signature.Method method) {
        String renamed = name(method.name()).equals(method.name())
                ? ""
                : "    // This is %s, which is a keyword in C++.\n".formatted(method.name());
        String body = switch (method.result()) {
            case Type.Nothing _ -> "";
            case Type.Linked _ -> "nullptr";
            case Type.Scalar.BOOLEAN -> "false";
            case Type.Scalar.STRING -> "\"\"";
            case Type.Scalar _ -> "0";
            case Type.ArrayOf _, Type.ListOf _ -> "{}";
        };
        return "%s    %s {\n%s    }\n"
                .formatted(renamed, head(method), body.isEmpty() ? "" : "        return " + body + ";\n");
    }

    static String head(Signature.Method method) {
        return type(method.result()) + " " + name(method.name()) + parameters(method.parameters());
    }

    static String parameters(List<Parameter> parameters) {
        return parameters.stream()
                .map(each -> type(each.type()).replaceFirst(">$", ">&") + " " + name(each.name()))
                .collect(joining(", ", "(", ")"));
    }

    /// Avoids keywords.
    public static String name(String name) {
        return name.equals("delete") ? "erase" : name.matches(KEYWORDS) ? name + "_" : name;
    }

    public static String type(Type type) {
        return switch (type) {
            case Type.Scalar.LONG -> "long long";
            case Type.Scalar.BOOLEAN -> "bool";
            case Type.Scalar _, Type.Nothing _ -> type.toString();
            case Type.Linked _ -> type + "*";
            case Type.ArrayOf(Type element) -> "vector<" + type(element) + ">";
            case Type.ListOf(Type element) -> "vector<" + type(element) + ">";
        };
    }

    /// A regular expression for the types that a submission may declare for this one, as [CppOutline] writes them.
    static String accepted(Type type) {
        return switch (type) {
            case Type.Scalar.INT, Type.Scalar.LONG -> INTEGER;
            case Type.Scalar.DOUBLE -> "(?:long )?double|float";
            case Type.Scalar.STRING -> "string\\b|char\\b|vector<char>";
            case Type.Scalar.BOOLEAN -> "bool";
            case Type.Nothing _ -> ".*";
            case Type.Linked linked -> "(?:" + linked + "|" + linked.knownAs() + ")\\*";
            case Type.ArrayOf(Type element) -> "vector<(?:" + accepted(element) + ")>";
            case Type.ListOf(Type element) -> "vector<(?:" + accepted(element) + ")>";
        };
    }

    /// The type's tag in `prelude.hpp`.
    static String wire(Type type) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> "onsite::List<" + wire(element) + ">";
            case Type.ListOf(Type element) -> "onsite::List<" + wire(element) + ">";
            case Type.Scalar _, Type.Linked _, Type.Nothing _ -> "onsite::" + HumanFormat.capitalize(type.toString());
        };
    }
}
