package onsite.objectdesign.review;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Flattens syntax trees, so that rules can search them with streams and patterns.
final class SyntaxTrees {

    private SyntaxTrees() {}

    /// The root and everything below it, in preorder.
    ///
    /// @param isLeaf whether to skip what's below a node
    static List<Tree> nodes(@Nullable Tree root, Predicate<Tree> isLeaf) {
        var nodes = new ArrayList<Tree>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void nothing) {
                if (tree == null) {
                    return null;
                }
                nodes.add(tree);
                return isLeaf.test(tree) ? null : super.scan(tree, null);
            }
        }.scan(root, null);
        return nodes;
    }

    static List<Tree> nodes(@Nullable Tree root) {
        return nodes(root, _ -> false);
    }

    /// The nodes directly below this one.
    static List<Tree> children(Tree parent) {
        List<Tree> nodes = nodes(parent, node -> !node.equals(parent));
        return nodes.subList(1, nodes.size());
    }

    /// The nodes of one kind, in preorder.
    static <T extends Tree> Stream<T> find(@Nullable Tree root, Class<T> kind) {
        return nodes(root).stream().filter(kind::isInstance).map(kind::cast);
    }

    /// The variables that are assigned, incremented or decremented.
    static Stream<ExpressionTree> assigned(Tree root) {
        return nodes(root).stream().flatMap(node -> switch (node) {
            case AssignmentTree assignment -> Stream.of(assignment.getVariable());
            case CompoundAssignmentTree assignment -> Stream.of(assignment.getVariable());
            case UnaryTree unary ->
                switch (unary.getKind()) {
                    case POSTFIX_INCREMENT, POSTFIX_DECREMENT, PREFIX_INCREMENT, PREFIX_DECREMENT ->
                        Stream.of(unary.getExpression());
                    default -> Stream.empty();
                };
            default -> Stream.empty();
        });
    }

    /// The `object.method` of each call that names its object.
    static Stream<MemberSelectTree> calledMembers(Tree root) {
        return find(root, MethodInvocationTree.class)
                .map(MethodInvocationTree::getMethodSelect)
                .filter(MemberSelectTree.class::isInstance)
                .map(MemberSelectTree.class::cast);
    }

    /// Whether it declares a type with a name. Rules check those separately, unlike anonymous classes.
    static boolean isNamedType(Tree tree) {
        return tree instanceof ClassTree type && !type.getSimpleName().isEmpty();
    }
}
