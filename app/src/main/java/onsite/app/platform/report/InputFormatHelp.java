package onsite.app.platform.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Parameter;
import onsite.exercise.ShownCall;
import onsite.exercise.Signature;
import onsite.exercise.Type;

/// Explains how to write an input for a problem.
public final class InputFormatHelp {
    private InputFormatHelp() {}

    /// @return sentences; empty if an example says enough
    public static String of(Signature signature) {
        List<String> sentences = new ArrayList<>();
        List<Type> types = switch (signature) {
            case Signature.Function(var tested, var _) -> {
                Signature.Method method =
                        tested.shownAs().map(ShownCall::method).orElse(tested);
                if (method.parameters().size() > 1) {
                    sentences.add("Write one argument per line.");
                }
                yield method.parameters().stream().map(Parameter::type).toList();
            }
            case Signature.ClassOf type -> {
                sentences.add("Write one call per line, starting with the constructor.");
                yield Stream.concat(
                                type.constructor().stream(),
                                type.methods().stream().flatMap(method -> method.parameters().stream()))
                        .map(Parameter::type)
                        .toList();
            }
        };
        if (types.stream().anyMatch(type -> has(type, Type.Scalar.STRING))) {
            sentences.add("Put strings in double quotes.");
        }
        if (types.stream().anyMatch(type -> has(type, Type.Linked.LIST_NODE))) {
            sentences.add("Write a linked list as its values. An empty list is [].");
        }
        if (types.stream().anyMatch(type -> has(type, Type.Linked.TREE_NODE))) {
            sentences.add("Write a tree level by level, with null for a missing child. An empty tree is [].");
        }
        if (types.stream().anyMatch(type -> has(type, Type.Linked.GRAPH_NODE))) {
            sentences.add("Write a graph as a list of neighbors for each node, from node 0.");
        }
        if (types.stream().anyMatch(type -> has(type, Type.Linked.RANDOM_NODE))) {
            sentences.add(
                    "Write each node as [value, index]. The index is the position of the node that random points to, or null.");
        }
        return String.join(" ", sentences);
    }

    private static boolean has(Type type, Type wanted) {
        return switch (type) {
            case Type.ArrayOf(Type element) -> has(element, wanted);
            case Type.ListOf(Type element) -> has(element, wanted);
            case Type.Scalar _, Type.Linked _, Type.Nothing _ -> type.equals(wanted);
        };
    }
}
