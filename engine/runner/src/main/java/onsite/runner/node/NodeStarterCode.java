package onsite.runner.node;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import onsite.exercise.Parameter;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.runner.language.SignatureTypeCollector;

/// Starter code in TypeScript, or in JavaScript with JSDoc.
record NodeStarterCode(Signature signature, boolean typed) {
    private static final String BIGINT_NOTE = """
            // The 64-bit values are passed as bigint, so write constants like 1n. If you declare them as number,
            // you get numbers, and tests with values that a number can't hold fail.
            """;

    String code() {
        String notes = join(List.copyOf(SignatureTypeCollector.linked(signature)), NodeStarterCode::note, "")
                + (hasBigints() ? BIGINT_NOTE : "");
        String code = switch (signature) {
            case Signature.Function function -> join(function.methods(), each -> method("function ", each), "\n");
            case Signature.ClassOf type -> {
                String members = member("constructor", type.constructor(), "") + "\n"
                        + join(type.methods(), each -> method("", each), "\n");
                yield "class " + type.name() + " {\n" + members.replaceAll("(?m)^(?=.)", "    ") + "}\n";
            }
        };
        return notes.isEmpty() ? code : notes + "\n" + code;
    }

    /// Whether the tests exceed 2⁵³. They do in problems about 64-bit values, which are a function of nothing else,
    /// or a class that takes one. Other problems only use `long` for sums.
    private boolean hasBigints() {
        return switch (signature) {
            case Signature.Function function ->
                function.method().parameters().stream().allMatch(NodeStarterCode::isLong);
            case Signature.ClassOf type ->
                type.methods().stream()
                        .flatMap(each -> each.parameters().stream())
                        .anyMatch(NodeStarterCode::isLong);
        };
    }

    private static boolean isLong(Parameter parameter) {
        return parameter.type().toString().contains("long");
    }

    private static String note(Type.Linked kind) {
        String links = switch (kind) {
            case LIST_NODE -> "next";
            case TREE_NODE -> "left, right";
            case GRAPH_NODE -> "neighbors";
            case RANDOM_NODE -> "next, random";
        };
        return "// Already defined: new %s(val, %s), with fields of the same names.\n".formatted(kind, links);
    }

    private String method(String keyword, Signature.Method method) {
        return member(keyword + method.name(), method.parameters(), name(method.result()));
    }

    /// @param result empty for a constructor
    private String member(String head, List<Parameter> parameters, String result) {
        if (typed) {
            String list = join(parameters, each -> each.name() + ": " + name(each.type()), ", ");
            return "%s(%s)%s {\n\n}\n".formatted(head, list, result.isEmpty() ? "" : ": " + result);
        }
        String tags = join(parameters, each -> " * @param {%s} %s\n".formatted(name(each.type()), each.name()), "")
                + (result.isEmpty() ? "" : " * @return {" + result + "}\n");
        return (tags.isEmpty() ? "" : "/**\n" + tags + " */\n")
                + "%s(%s) {\n\n}\n".formatted(head, join(parameters, Parameter::name, ", "));
    }

    private String name(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case LONG -> hasBigints() ? "bigint" : "number";
                    case INT, DOUBLE -> "number";
                    case BOOLEAN, STRING -> scalar.toString();
                };
            case Type.ArrayOf(Type element) ->
                element instanceof Type.Linked ? "Array<" + name(element) + ">" : name(element) + "[]";
            case Type.ListOf(Type element) -> name(new Type.ArrayOf(element));
            case Type.Linked linked -> linked + " | null";
            case Type.Nothing _ -> "void";
        };
    }

    private static <T> String join(List<T> items, Function<T, String> text, String separator) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }
}
