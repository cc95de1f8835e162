package onsite.objectdesign.review;

import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the fields of its own object that a method mutates. `hands…` stands for a collection nested in the collection
/// `hands`.
final class FieldMutationFinder {
    private static final String WITHIN = "…";
    private static final Set<String> LOOKUPS = Set.of("get", "getOrDefault", "computeIfAbsent");
    private static final Set<String> CALLS = Set.of(
            "add",
            "addAll",
            "addFirst",
            "addLast",
            "clear",
            "computeIfAbsent",
            "merge",
            "offer",
            "poll",
            "pollFirst",
            "pollLast",
            "pop",
            "push",
            "put",
            "putAll",
            "putIfAbsent",
            "remove",
            "removeAll",
            "removeFirst",
            "removeIf",
            "removeLast",
            "retainAll",
            "set",
            "sort");

    private FieldMutationFinder() {}

    /// Returns the fields that the method assigns, and the collections that it modifies.
    static Set<String> in(MethodTree method) {
        Set<String> locals = locals(method);
        Stream<String> assigned = SyntaxTrees.assigned(method).flatMap(each -> field(each, locals).stream());
        return Stream.concat(assigned, filled(method)).collect(Collectors.toSet());
    }

    /// Returns the collections that any method or constructor of the type modifies.
    static Set<String> filled(DeclaredType type) {
        return type.constructorsAndMethods().stream()
                .flatMap(FieldMutationFinder::filled)
                .collect(Collectors.toSet());
    }

    private static Stream<String> filled(MethodTree method) {
        Set<String> locals = locals(method);
        return SyntaxTrees.calledMembers(method)
                .filter(call -> CALLS.contains(call.getIdentifier().toString()))
                .flatMap(call -> field(call.getExpression(), locals).stream());
    }

    /// Returns the names of parameters and local variables, which shadow fields.
    static Set<String> locals(MethodTree method) {
        return SyntaxTrees.find(method, VariableTree.class)
                .map(variable -> variable.getName().toString())
                .collect(Collectors.toSet());
    }

    /// Returns `hands` for `this.hands`, and `hands…` for `hands.get(player)`.
    static Optional<String> field(ExpressionTree tree, Set<String> locals) {
        return switch (tree) {
            case IdentifierTree field -> Optional.of(field.getName().toString()).filter(name -> !locals.contains(name));
            case MemberSelectTree field
            when field.getExpression().toString().equals("this") ->
                Optional.of(field.getIdentifier().toString());
            case MethodInvocationTree call
            when call.getMethodSelect() instanceof MemberSelectTree method
                    && LOOKUPS.contains(method.getIdentifier().toString()) ->
                field(method.getExpression(), locals)
                        .filter(name -> !name.endsWith(WITHIN))
                        .map(name -> name + WITHIN);
            default -> Optional.empty();
        };
    }
}
