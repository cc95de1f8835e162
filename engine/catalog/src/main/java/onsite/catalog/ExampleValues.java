package onsite.catalog;

import onsite.exercise.Type;

/// Example values of each type, for error messages.
final class ExampleValues {
    private ExampleValues() {}

    static String of(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case INT, LONG -> "a whole number like 42";
                    case DOUBLE -> "a number like 0.5";
                    case BOOLEAN -> "true or false";
                    case STRING -> "a string in double quotes like \"abc\"";
                };
            case Type.Linked linked ->
                switch (linked) {
                    case LIST_NODE -> "the values of the nodes like [1,2,3]";
                    case TREE_NODE -> "the values level by level like [3,9,20,null,7]";
                    case GRAPH_NODE -> "the neighbors of each node like [[1],[0]]";
                    case RANDOM_NODE -> "the value of each node and the index that it points to like " + literal(type);
                };
            case Type.ArrayOf list -> "a list like " + literal(type);
            case Type.ListOf list -> "a list like " + literal(type);
            case Type.Nothing nothing -> "null";
        };
    }

    /// An example value of the type, as JSON.
    static String literal(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case INT, LONG -> "1";
                    case DOUBLE -> "0.5";
                    case BOOLEAN -> "true";
                    case STRING -> "\"abc\"";
                };
            case Type.Linked linked ->
                switch (linked) {
                    case LIST_NODE -> "[1,2,3]";
                    case TREE_NODE -> "[3,9,20,null,7]";
                    case GRAPH_NODE -> "[[1],[0]]";
                    case RANDOM_NODE -> "[[7,null],[4,0]]";
                };
            case Type.ArrayOf(Type element) -> list(element);
            case Type.ListOf(Type element) -> list(element);
            case Type.Nothing nothing -> "null";
        };
    }

    private static String list(Type element) {
        return element == Type.Scalar.INT || element == Type.Scalar.LONG
                ? "[1,2,3]"
                : "[" + literal(element) + "," + literal(element) + "]";
    }
}
