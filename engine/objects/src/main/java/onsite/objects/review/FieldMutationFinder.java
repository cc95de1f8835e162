package onsite.objects.review;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the fields of its own object that a method mutates. `hands…` stands for a collection nested in the collection
/// `hands`.
final class FieldMutationFinder extends TreeScanner<@Nullable Void, @Nullable Void> {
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

    private final Set<String> locals;
    private final Set<String> assigned = new HashSet<>();
    private final Set<String> filled = new HashSet<>();

    private FieldMutationFinder(MethodTree method) {
        locals = locals(method);
        scan(method, null);
    }

    /// Returns the fields that the method assigns, and the collections that it modifies.
    static Set<String> in(MethodTree method) {
        var changes = new FieldMutationFinder(method);
        var all = new HashSet<>(changes.assigned);
        all.addAll(changes.filled);
        return all;
    }

    /// Returns the collections that any method or constructor of the type modifies.
    static Set<String> filled(SourceType type) {
        var all = new HashSet<String>();
        type.constructors().forEach(each -> all.addAll(new FieldMutationFinder(each).filled));
        type.methods().forEach(each -> all.addAll(new FieldMutationFinder(each).filled));
        return all;
    }

    /// Returns the names of parameters and local variables, which shadow fields.
    static Set<String> locals(MethodTree method) {
        var locals = new HashSet<String>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitVariable(VariableTree tree, @Nullable Void nothing) {
                locals.add(tree.getName().toString());
                return super.visitVariable(tree, null);
            }
        }.scan(method, null);
        return locals;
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

    private void assigned(ExpressionTree variable) {
        field(variable, locals).ifPresent(assigned::add);
    }

    @Override
    public @Nullable Void visitAssignment(AssignmentTree tree, @Nullable Void nothing) {
        assigned(tree.getVariable());
        return super.visitAssignment(tree, null);
    }

    @Override
    public @Nullable Void visitCompoundAssignment(CompoundAssignmentTree tree, @Nullable Void nothing) {
        assigned(tree.getVariable());
        return super.visitCompoundAssignment(tree, null);
    }

    @Override
    public @Nullable Void visitUnary(UnaryTree tree, @Nullable Void nothing) {
        switch (tree.getKind()) {
            case POSTFIX_INCREMENT, POSTFIX_DECREMENT, PREFIX_INCREMENT, PREFIX_DECREMENT ->
                assigned(tree.getExpression());
            default -> {}
        }
        return super.visitUnary(tree, null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void nothing) {
        if (tree.getMethodSelect() instanceof MemberSelectTree method
                && CALLS.contains(method.getIdentifier().toString())) {
            field(method.getExpression(), locals).ifPresent(filled::add);
        }
        return super.visitMethodInvocation(tree, null);
    }
}
