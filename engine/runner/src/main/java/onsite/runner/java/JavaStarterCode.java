package onsite.runner.java;

import java.util.List;
import java.util.stream.Collectors;
import onsite.exercise.Signature;
import onsite.exercise.Type;
import onsite.harness.JavaSignatures;
import onsite.runner.language.SignatureTypeCollector;

/// Starter code in Java, and the provided node classes.
final class JavaStarterCode {
    private JavaStarterCode() {}

    static String of(Signature signature) {
        String imports = usesList(signature) ? "import java.util.List;\n\n" : "";
        return imports
                + switch (signature) {
                    case Signature.Function function -> "class Solution {\n" + methods(function.methods()) + "}\n";
                    case Signature.ClassOf type -> {
                        String constructor = type.name() + JavaSignatures.parameters(type.constructor());
                        yield "class %s {\n\n    %s {\n    }\n\n%s}\n"
                                .formatted(type.name(), constructor, methods(type.methods()));
                    }
                };
    }

    private static String methods(List<Signature.Method> methods) {
        return methods.stream().map(JavaStarterCode::method).collect(Collectors.joining("\n"));
    }

    private static boolean usesList(Signature signature) {
        return SignatureTypeCollector.all(signature)
                .anyMatch(type -> type.toString().contains("list<"));
    }

    private static String method(Signature.Method method) {
        String body =
                method.result() == Type.Nothing.VOID ? "" : "        return " + emptyValue(method.result()) + ";\n";
        return "    " + JavaSignatures.of(method) + " {\n" + body + "    }\n";
    }

    private static String emptyValue(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                switch (scalar) {
                    case INT, LONG -> "0";
                    case DOUBLE -> "0.0";
                    case BOOLEAN -> "false";
                    case STRING -> "\"\"";
                };
            case Type.ArrayOf array -> "new " + arrayCreation(array);
            case Type.ListOf list -> "List.of()";
            case Type.Linked linked -> "null";
            case Type.Nothing nothing -> "";
        };
    }

    private static String arrayCreation(Type.ArrayOf array) {
        String whole = JavaSignatures.name(array);
        int bracket = whole.indexOf("[]");
        return whole.substring(0, bracket) + "[0]" + whole.substring(bracket + 2);
    }

    /// @param name our name for the type, or its well-known one
    /// @param packageLine the submission's package declaration, so that the node class is in the same package
    static String node(Type.Linked type, String name, String packageLine) {
        return packageLine + declaration(type).replace(type.toString(), name);
    }

    private static String declaration(Type.Linked type) {
        return switch (type) {
            case LIST_NODE -> """
                    class ListNode {
                        int val;
                        ListNode next;
                        ListNode() {}
                        ListNode(int val) { this.val = val; }
                        ListNode(int val, ListNode next) { this.val = val; this.next = next; }
                    }
                    """;
            case TREE_NODE -> """
                    class TreeNode {
                        int val;
                        TreeNode left;
                        TreeNode right;
                        TreeNode() {}
                        TreeNode(int val) { this.val = val; }
                        TreeNode(int val, TreeNode left, TreeNode right) {
                            this.val = val;
                            this.left = left;
                            this.right = right;
                        }
                    }
                    """;
            case GRAPH_NODE -> """
                    class GraphNode {
                        int val;
                        java.util.List<GraphNode> neighbors = new java.util.ArrayList<>();
                        GraphNode() {}
                        GraphNode(int val) { this.val = val; }
                        GraphNode(int val, java.util.List<GraphNode> neighbors) {
                            this.val = val;
                            this.neighbors = neighbors;
                        }
                    }
                    """;
            case RANDOM_NODE -> """
                    class RandomNode {
                        int val;
                        RandomNode next;
                        RandomNode random;
                        RandomNode() {}
                        RandomNode(int val) { this.val = val; }
                    }
                    """;
        };
    }
}
